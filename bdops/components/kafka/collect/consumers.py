"""Measure consumer lag and rates by sampling offsets for a few seconds."""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Callable, Collection, Mapping
from functools import partial
from typing import TYPE_CHECKING, Any

from kafka.protocol.consumer import ListOffsetsRequest

from bdops.collect.parallel import read_all
from bdops.components.kafka.client import groups as group_queries
from bdops.components.kafka.client import queries
from bdops.components.kafka.facts.groups import group_lags
from bdops.components.kafka.facts.lag import Condition, GroupLag, LagRules
from bdops.components.kafka.operations.offsets.commit import log_bounds
from bdops.components.kafka.snapshots.collect import Brokers, opened_brokers
from bdops.components.kafka.snapshots.queries import describe_topics
from bdops.components.kafka.snapshots.timestamps import find_timestamps, split_into_batches
from bdops.components.kafka.views import lists
from bdops.components.kafka.views.lag import LagRate, lag_report, partition_rate
from bdops.core.patterns import matcher
from bdops.core.units import format_duration, plural
from bdops.errors import UsageError

if TYPE_CHECKING:
    from bdops.components.kafka.state import Group, KafkaState
    from bdops.core.model import Deployment
    from bdops.core.report import Report

SAMPLE_INTERVAL_S = 0.5
ROUNDS = 80
"""The search rounds for a record's timestamp.

Every second round halves the range: 40 halvings reach 1 ms from 30 years.
"""


def lag(
    deployment: Deployment,
    state: KafkaState,
    pattern: str | None,
    *,
    over_s: float,
    each_partition: bool,
    timeout_s: float,
    progress: Callable[[str], None],
) -> Report:
    """Measure the matching groups for `over_s`, or take one sample without rates if it is 0.

    Topics that a group no longer consumes are excluded. Raises UsageError if no group matches.
    """
    lists.require(state, "groups", "group_samples")
    is_selected = matcher(pattern, (g.name for g in state.groups or ()))
    selected = [g for g in group_lags(state, LagRules()) if is_selected(g.group.name)]
    uncommitted = {g.group.name: [p.partition for p in g.partitions if p.committed is None] for g in selected}
    wanted = {g.group: partitions for g in selected if (partitions := _consumed_partitions(g))}
    unread = [key.partition("/")[2] for key in state.unread if key.startswith("groups/")]
    if pattern and not wanted and not unread:
        raise UsageError(f"--group {pattern}: no such group has committed offsets", hint="bdops kafka groups")
    if wanted and over_s:
        progress(f"measuring {plural(len(wanted), 'group')} for {format_duration(over_s)}; --over 0 skips the rates")
    with opened_brokers(deployment, timeout_s) as brokers:
        rates = _measure(brokers, wanted, over_s, timeout_s) if wanted else {}
    return lag_report(rates, over_s, each_partition=each_partition, unread=unread, uncommitted=uncommitted)


def _consumed_partitions(group: GroupLag) -> list[str]:
    return [p.partition for p in group.partitions if p.condition is not Condition.LEFT and p.committed is not None]


def _measure(
    brokers: Brokers, wanted: Mapping[Group, Collection[str]], over_s: float, timeout_s: float
) -> dict[Group, dict[str, LagRate]]:
    topics = brokers.any(describe_topics, time.monotonic() + timeout_s)
    names = {name for partitions in wanted.values() for name in partitions}
    committed: dict[tuple[str, str], list[tuple[float, int]]] = defaultdict(list)
    ends: dict[str, list[tuple[float, int]]] = defaultdict(list)

    def sample_groups() -> None:
        at = time.monotonic()
        for group, offsets in _committed(brokers, wanted, timeout_s).items():
            for name, offset in offsets.items():
                committed[group, name].append((at, offset))

    def sample_logs() -> tuple[dict[str, int], dict[str, int]]:
        begins, now = log_bounds(brokers, topics, names, time.monotonic() + timeout_s)
        at = time.monotonic()
        for name, end in now.items():
            ends[name].append((at, end))
        return begins, now

    sample_groups()
    starts, last = sample_logs()
    if over_s:
        until, took_s = time.monotonic() + over_s, 0.0
        while (left_s := until - time.monotonic()) > 0:
            # Fetching many groups is slow, so leave the coordinators idle for most of the time.
            time.sleep(min(left_s, max(SAMPLE_INTERVAL_S, 3 * took_s)))
            began = time.monotonic()
            sample_groups()
            took_s = time.monotonic() - began
        # A leader may have changed meanwhile.
        topics = brokers.any(describe_topics, time.monotonic() + timeout_s)
        starts, last = sample_logs()
    now_s = time.time()
    next_records = {key: (key[1], max(seen[-1][1], starts.get(key[1], 0))) for key, seen in committed.items()}
    unread = {(name, offset) for name, offset in next_records.values() if offset < last.get(name, 0)}
    times = _record_timestamps(brokers, topics, unread, last, time.monotonic() + timeout_s)

    def pace(group: str, name: str) -> LagRate:
        time_ms = times.get(next_records[group, name]) if (group, name) in next_records else None
        age_s = None if time_ms is None or time_ms <= 0 else now_s - time_ms / 1000
        return partition_rate(committed[group, name], ends[name] if name in last else (), starts.get(name, 0), age_s)

    return {group: {name: pace(group.name, name) for name in names} for group, names in wanted.items()}


def _committed(brokers: Brokers, groups: Collection[Group], timeout_s: float) -> dict[str, dict[str, int]]:
    """Return the offsets of the groups whose coordinators respond."""
    deadline = time.monotonic() + timeout_s
    tasks = {
        str(number): partial(group_queries.committed_offsets, connection, names, deadline)
        for number, connection in brokers.connections.items()
        if (names := [g.name for g in groups if g.coordinator == number])
    }
    results = read_all(tasks, timeout_s=timeout_s)
    return {group: offsets for committed, _ in results.values.values() for group, offsets in committed.items()}


def _record_timestamps(
    brokers: Brokers,
    topics: Mapping[str, Any],
    positions: Collection[tuple[str, int]],
    ends: Mapping[str, int],
    deadline: float,
) -> dict[tuple[str, int], int]:
    """Return the timestamp (ms) of the record at each (partition, offset), as far as the deadline allows."""

    def ask(times: Mapping[str, int]) -> dict[str, tuple[int, int]]:
        offsets = brokers.offsets_at(topics, times, deadline, with_none=True)
        return {p: (ends[p], times[p]) if at == queries.NO_RECORD else (at, ms) for p, (at, ms) in offsets.items()}

    names = {name for name, _ in positions}
    if all(c.supports(ListOffsetsRequest, 7) for c in brokers.connections.values()):
        newest = brokers.offsets_at(topics, dict.fromkeys(names, queries.MAX_TIMESTAMP), deadline)
    else:
        # Before Kafka 3.0 brokers do not report the newest timestamp (KIP-734), so use tomorrow as the upper bound.
        newest = {name: (ends[name], int(time.time() + 86400) * 1000) for name in names}
    return {
        (name, turn[name]): time_ms
        for turn in split_into_batches(positions)
        for name, time_ms in find_timestamps(turn, newest, ask, ROUNDS).items()
    }
