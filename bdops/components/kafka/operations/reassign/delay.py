"""Measure the replication delay that producers with acks=all experience, without producing."""

from __future__ import annotations

import statistics
import time
from collections.abc import Callable, Iterable
from functools import partial
from typing import Any, TypeVar

from bdops.collect.parallel import read_all
from bdops.components.kafka.client import queries
from bdops.components.kafka.client.connection import Connection
from bdops.components.kafka.state import KafkaState

MAX_DELAY_S = 2.0
"""The largest delay that is measured."""
MAX_BROKERS, MAX_PARTITIONS = 12, 100
"""The sample size: brokers, and led partitions per broker."""
ROUNDS = 3
READ_S = 10.0

T = TypeVar("T")
WithConnection = Callable[..., Any]
"""The type of `KafkaDriver._with_connection`."""


def sample_partitions(state: KafkaState, brokers: Iterable[int]) -> dict[int, tuple[str, ...]]:
    """Choose an evenly spread sample of the replicated partitions that these brokers lead."""
    led: dict[int, list[str]] = {b: [] for b in _spread(sorted(set(brokers)), MAX_BROKERS)}
    for topic, p in state.partitions():
        if p.leader in led and len(p.isr) > 1:
            led[p.leader].append(f"{topic.name}-{p.id}")
    return {b: tuple(_spread(names, MAX_PARTITIONS)) for b, names in led.items() if names}


def replication_delay_s(with_connection: WithConnection, led: dict[int, tuple[str, ...]]) -> float | None:
    """Return how long the high watermark takes to reach the current log end (KIP-101), or None if no leader responds.

    The result is the median over ROUNDS of the slowest partition, and at least one request's round trip.
    """
    waits = []
    for _ in range(ROUNDS):
        deadline = time.monotonic() + READ_S
        tasks = {
            str(b): partial(with_connection, deadline, partial(_wait_s, names=names, deadline=deadline), b)
            for b, names in led.items()
        }
        results = read_all(tasks, timeout_s=READ_S).values
        waits += [max(results.values())] if results else []
    return statistics.median(waits) if waits else None


def _wait_s(connection: Connection, names: Iterable[str], deadline: float) -> float:
    pending = queries.log_ends(connection, names, deadline, unreplicated=True)
    began = time.monotonic()
    while pending and time.monotonic() - began < MAX_DELAY_S:
        watermarks = queries.log_ends(connection, pending, deadline)
        # A partition that is missing from the response has a new leader.
        pending = {name: end for name, end in pending.items() if watermarks.get(name, end) < end}
    return time.monotonic() - began


def _spread(items: list[T], limit: int) -> list[T]:
    return items if len(items) <= limit else [items[i * len(items) // limit] for i in range(limit)]
