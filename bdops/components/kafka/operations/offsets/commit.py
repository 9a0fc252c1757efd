"""The commit of other offsets for a group without members: by its coordinator, and inside the logs as they are now."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from bdops.components.kafka.client import queries
from bdops.components.kafka.operations.offsets.plan import as_logs_are
from bdops.components.kafka.snapshots import requests
from bdops.components.kafka.snapshots.collect import Brokers
from bdops.components.kafka.snapshots.queries import described_topics
from bdops.core.units import format_list
from bdops.errors import BdopsError, OperationFailed, StateUnknown

PAUSE_S = 0.3


def commit(
    brokers: Brokers, group: str, offsets: Mapping[str, int], say: Callable[[str], None], deadline: float
) -> None:
    """Set offsets of a group, and say what is not as it was asked for.

    A leader or a coordinator that is just being elected is waited for. Raises OperationFailed (GROUP_HAS_MEMBERS),
    StateUnknown, Unreachable.
    """
    while True:
        try:
            topics = brokers.any(described_topics, deadline)
            there = as_logs_are(offsets, counts(topics), *logs(brokers, topics, offsets, deadline))
            if not there or _taken(brokers, group, there, deadline):
                break
            error: BdopsError = OperationFailed(f"group {group} has no coordinator", where=group, code="NO_COORDINATOR")
        except StateUnknown as e:
            error = e
        if time.monotonic() + PAUSE_S > deadline:
            raise error
        time.sleep(PAUSE_S)
    if moved := [p for p, offset in there.items() if offset != offsets[p]]:
        say(f"{group}: {format_list(moved, 3)} set to the nearest offset whose record is still there")
    if gone := sorted(offsets.keys() - there.keys()):
        say(f"{group}: {format_list(gone, 3)} left out, as these partitions are deleted")


def _taken(brokers: Brokers, group: str, offsets: Mapping[str, int], deadline: float) -> bool:
    """Whether the coordinator has taken them; False when it is another one by now, or not ready yet."""
    return requests.commit_offsets(brokers.coordinator(group, deadline)[1], group, offsets, deadline)


def counts(topics: Mapping[str, Any]) -> dict[str, int]:
    """How many partitions each topic has."""
    return {name: len(topic["partitions"]) for name, topic in topics.items()}


def logs(
    brokers: Brokers, topics: Mapping[str, Any], chosen: Iterable[str], deadline: float
) -> tuple[dict[str, int], dict[str, int]]:
    """Where the logs of partitions begin and end; those whose leader does not answer are left out."""
    starts, ends = (
        {p: at for p, (at, _) in brokers.offsets_at(topics, dict.fromkeys(chosen, when), deadline).items()}
        for when in (queries.EARLIEST, queries.LATEST)
    )
    return starts, ends
