"""The hand-written Kafka states in tests/unit/components/kafka/data."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from bdops.collect.state_file import load_state
from bdops.components.kafka.state import KafkaState
from bdops.snapshots.status import SnapshotStatus

DATA = Path(__file__).parents[2] / "unit/components/kafka/data"


def of(topic: str, *numbers: int) -> set[str]:
    return {f"{topic}-{n}" for n in numbers}


MISSING_4 = of("orders", 1, 2, 3) | of("__consumer_offsets", 1, 2, 3)


def state(name: str) -> KafkaState:
    cluster_state = load_state(DATA / f"{name}.json", {"kafka": KafkaState})
    assert isinstance(cluster_state, KafkaState)
    # No backups are configured, except in the minimal states, where that is unknown too.
    return cluster_state if name in ("bare", "topics_only") else replace(cluster_state, backups=SnapshotStatus())
