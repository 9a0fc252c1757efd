"""Sample data for the lab's Kafka: topics with keyed records, and consumer groups with some lag."""

from __future__ import annotations

import json
import random
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from bdops.components.kafka.lab import client

if TYPE_CHECKING:
    from bdops.lab.lab import Lab
    from bdops.lab.model import ProgressCallback

BROKERS = 4


@dataclass(frozen=True, slots=True)
class LoadTopic:
    """A sample topic. `records` is the count at load factor 1."""

    name: str
    partitions: int
    records: int
    size_bytes: int
    compacted: bool = False


TOPICS = (
    LoadTopic("orders", 12, 6000, 250),
    LoadTopic("payments", 8, 3000, 150),
    LoadTopic("clicks", 16, 12000, 120),
    LoadTopic("customers", 8, 2000, 300, compacted=True),
)

GROUPS = {"billing": ("orders", 0), "shipping": ("orders", 20), "analytics": ("clicks", 35), "ledger": ("payments", 0)}
"""Each group's topic and its lag per partition. The lag is below the thresholds of the checks."""


def assignment(partitions: int, shift: int = 0) -> list[list[int]]:
    """Assign each partition to three of the four brokers, evenly and across both racks (1, 2 and 3, 4)."""
    order = (1, 3, 2, 4)
    return [[order[(n + shift + k) % BROKERS] for k in range(3)] for n in range(partitions)]


def load(lab: Lab, factor: float, say: ProgressCallback) -> None:
    """Create the topics, produce records and commit group offsets. Each further call adds more records."""
    rng = random.Random(1)
    for topic in TOPICS:
        configs = {"cleanup.policy": "compact"} if topic.compacted else {}
        client.create_topic(lab, topic.name, assignment(topic.partitions), configs)
    total = 0
    with client.producer(lab, acks="all") as producer:
        for topic in TOPICS:
            count = int(topic.records * factor)
            keys = max(1, count // 10)
            for n in range(count):
                producer.send(topic.name, key=f"{topic.name}-{rng.randrange(keys)}".encode(), value=_record(topic, n))
            total += count
    say(f"Kafka: {total} records in {len(TOPICS)} topics")
    for group, (name, behind) in GROUPS.items():
        ends = client.log_ends(lab, name)
        client.commit(lab, group, name, {n: max(0, end - behind) for n, end in ends.items()})
    say(f"Kafka: {len(GROUPS)} consumer groups, {sum(behind > 0 for _, behind in GROUPS.values())} of them behind")


def _record(topic: LoadTopic, number: int) -> bytes:
    head = json.dumps({"topic": topic.name, "number": number}).encode()
    return head + b" " * max(0, topic.size_bytes - len(head))


def fill(lab: Lab, topic: str, partitions: Sequence[int], records: int, size_bytes: int = 100) -> None:
    """Produce `records` records to each partition. They are readable when this returns."""
    # Only acks=all waits for the high watermark, against which lag is measured.
    with client.producer(lab, acks="all", enable_idempotence=False) as producer:
        for _ in range(records):
            for partition in partitions:
                producer.send(topic, partition=partition, value=b"x" * size_bytes)
