"""Commit new offsets for a group without members, clamped to the current logs."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from bdops.components.kafka.client import queries
from bdops.components.kafka.operations.offsets.plan import clamp_to_logs
from bdops.components.kafka.snapshots import requests
from bdops.components.kafka.snapshots.collect import Brokers
from bdops.components.kafka.snapshots.queries import describe_topics
from bdops.core.units import format_list
from bdops.errors import BdopsError, OperationFailed, StateUnknown

PAUSE_S = 0.3


def commit(
    brokers: Brokers, group: str, offsets: Mapping[str, int], say: Callable[[str], None], deadline: float
) -> None:
    """Set a group's offsets, and report those that had to be adjusted.

    This waits for leader and coordinator elections. Raises OperationFailed (GROUP_HAS_MEMBERS), StateUnknown or
    Unreachable.
    """
    while True:
        try:
            topics = brokers.any(describe_topics, deadline)
            clamped = clamp_to_logs(offsets, partition_counts(topics), *log_bounds(brokers, topics, offsets, deadline))
            if not clamped or _try_commit(brokers, group, clamped, deadline):
                break
            error: BdopsError = OperationFailed(f"group {group} has no coordinator", where=group, code="NO_COORDINATOR")
        except StateUnknown as e:
            error = e
        if time.monotonic() + PAUSE_S > deadline:
            raise error
        time.sleep(PAUSE_S)
    if moved := [p for p, offset in clamped.items() if offset != offsets[p]]:
        say(f"{group}: {format_list(moved, 3)} set to the nearest offset that still exists")
    if gone := sorted(offsets.keys() - clamped.keys()):
        say(f"{group}: {format_list(gone, 3)} skipped, because these partitions were deleted")


def _try_commit(brokers: Brokers, group: str, offsets: Mapping[str, int], deadline: float) -> bool:
    """Commit, and return False if the coordinator has changed or is not ready."""
    return requests.commit_offsets(brokers.coordinator(group, deadline)[1], group, offsets, deadline)


def partition_counts(topics: Mapping[str, Any]) -> dict[str, int]:
    return {name: len(topic["partitions"]) for name, topic in topics.items()}


def log_bounds(
    brokers: Brokers, topics: Mapping[str, Any], partitions: Iterable[str], deadline: float
) -> tuple[dict[str, int], dict[str, int]]:
    """Return the log start and end offsets of the partitions whose leaders respond."""
    starts, ends = (
        {p: at for p, (at, _) in brokers.offsets_at(topics, dict.fromkeys(partitions, when), deadline).items()}
        for when in (queries.EARLIEST, queries.LATEST)
    )
    return starts, ends
