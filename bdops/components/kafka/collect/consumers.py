"""Watches groups for some seconds: their offsets again and again, the logs' ends before and after."""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Callable, Collection, Mapping
from functools import partial
from typing import TYPE_CHECKING, Any

from kafka.protocol.consumer import ListOffsetsRequest

from bdops.collect.parallel import read_all
from bdops.components.kafka.client import groups as group_questions
from bdops.components.kafka.client import queries
from bdops.components.kafka.facts.groups import group_lags
from bdops.components.kafka.facts.lag import Condition, Rules
from bdops.components.kafka.operations.offsets.commit import logs
from bdops.components.kafka.snapshots.collect import Brokers, opened_brokers
from bdops.components.kafka.snapshots.queries import described_topics
from bdops.components.kafka.snapshots.timestamps import find_timestamps, in_turns
from bdops.components.kafka.views import lists
from bdops.components.kafka.views.lag import Pace, lag_report, pace_of
from bdops.core.patterns import matcher
from bdops.core.units import format_duration, plural
from bdops.errors import UsageError

if TYPE_CHECKING:
    from bdops.components.kafka.state import Group, KafkaState
    from bdops.core.model import Deployment
    from bdops.core.report import Report

LOOK_EVERY_S = 0.5
ROUNDS = 80
"""Every second one halves the time in which a record is looked for: 40 halvings get from 30 years to 1 ms."""


def lag(
    deployment: Deployment,
    state: KafkaState,
    pattern: str | None,
    *,
    over_s: float,
    each_partition: bool,
    timeout_s: float,
    say: Callable[[str], None],
) -> Report:
    """The groups of a state with `lists.GROUP_READINGS`, watched for `over_s` (0: one look, and no rates).

    Topics that a group has left do not count, as in the list of groups. Raises UsageError when no group is meant.
    """
    lists.require(state, "groups", "group_samples")
    is_meant = matcher(pattern, (g.name for g in state.groups or ()))
    meant = [g for g in group_lags(state, Rules()) if is_meant(g.group.name)]
    uncommitted = {g.group.name: [p.partition for p in g.partitions if p.committed is None] for g in meant}
    wanted = {
        g.group: [p.partition for p in g.partitions if p.condition is not Condition.LEFT and p.committed is not None]
        for g in meant
    }
    wanted = {group: partitions for group, partitions in wanted.items() if partitions}
    unread = [key.partition("/")[2] for key in state.unread if key.startswith("groups/")]
    if pattern and not wanted and not unread:
        raise UsageError(f"--group {pattern}: no such group has committed offsets", hint="bdops kafka groups")
    if wanted and over_s:
        say(f"watching {plural(len(wanted), 'group')} for {format_duration(over_s)}; --over 0 does without rates")
    with opened_brokers(deployment, timeout_s) as brokers:
        found = _watched(brokers, wanted, over_s, timeout_s) if wanted else {}
    return lag_report(found, over_s, each_partition=each_partition, unread=unread, uncommitted=uncommitted)


def _watched(
    brokers: Brokers, wanted: Mapping[Group, Collection[str]], over_s: float, timeout_s: float
) -> dict[Group, dict[str, Pace]]:
    topics = brokers.any(described_topics, time.monotonic() + timeout_s)
    names = {name for partitions in wanted.values() for name in partitions}
    committed: dict[tuple[str, str], list[tuple[float, int]]] = defaultdict(list)
    ends: dict[str, list[tuple[float, int]]] = defaultdict(list)

    def look_at_groups() -> None:
        at = time.monotonic()
        for group, offsets in _committed(brokers, wanted, timeout_s).items():
            for name, offset in offsets.items():
                committed[group, name].append((at, offset))

    def look_at_logs() -> tuple[dict[str, int], dict[str, int]]:
        begins, now = logs(brokers, topics, names, time.monotonic() + timeout_s)
        at = time.monotonic()
        for name, end in now.items():
            ends[name].append((at, end))
        return begins, now

    look_at_groups()
    starts, last = look_at_logs()
    if over_s:
        until, took_s = time.monotonic() + over_s, 0.0
        while (left_s := until - time.monotonic()) > 0:
            # Many groups take long to tell: their coordinators are left alone for most of the time.
            time.sleep(min(left_s, max(LOOK_EVERY_S, 3 * took_s)))
            began = time.monotonic()
            look_at_groups()
            took_s = time.monotonic() - began
        # A leader may have changed meanwhile.
        topics = brokers.any(described_topics, time.monotonic() + timeout_s)
        starts, last = look_at_logs()
    now_s = time.time()
    nexts = {key: (key[1], max(seen[-1][1], starts.get(key[1], 0))) for key, seen in committed.items()}
    unread = {(name, offset) for name, offset in nexts.values() if offset < last.get(name, 0)}
    times = _times(brokers, topics, unread, last, time.monotonic() + timeout_s)

    def pace(group: str, name: str) -> Pace:
        time_ms = times.get(nexts[group, name]) if (group, name) in nexts else None
        age_s = None if time_ms is None or time_ms <= 0 else now_s - time_ms / 1000
        return pace_of(committed[group, name], ends[name] if name in last else (), starts.get(name, 0), age_s)

    return {group: {name: pace(group.name, name) for name in mine} for group, mine in wanted.items()}


def _committed(brokers: Brokers, groups: Collection[Group], timeout_s: float) -> dict[str, dict[str, int]]:
    """The offsets of the groups whose coordinators answer."""
    deadline = time.monotonic() + timeout_s
    tasks = {
        str(number): partial(group_questions.committed_offsets, connection, mine, deadline)
        for number, connection in brokers.connections.items()
        if (mine := [g.name for g in groups if g.coordinator == number])
    }
    answers = read_all(tasks, timeout_s=timeout_s)
    return {group: offsets for found, _ in answers.values.values() for group, offsets in found.items()}


def _times(
    brokers: Brokers,
    topics: Mapping[str, Any],
    places: Collection[tuple[str, int]],
    ends: Mapping[str, int],
    deadline: float,
) -> dict[tuple[str, int], int]:
    """The time in ms of the record at each (partition, offset), as far as it is found by the deadline."""

    def ask(times: Mapping[str, int]) -> dict[str, tuple[int, int]]:
        told = brokers.offsets_at(topics, times, deadline, with_none=True)
        return {p: (ends[p], times[p]) if at == queries.NO_RECORD else (at, ms) for p, (at, ms) in told.items()}

    names = {name for name, _ in places}
    if all(c.knows(ListOffsetsRequest, 7) for c in brokers.connections.values()):
        newest = brokers.offsets_at(topics, dict.fromkeys(names, queries.MAX_TIMESTAMP), deadline)
    else:
        # Before Kafka 3.0 no broker tells the newest record (KIP-734): it is taken to be from before tomorrow.
        newest = {name: (ends[name], int(time.time() + 86400) * 1000) for name in names}
    return {
        (name, turn[name]): time_ms
        for turn in in_turns(places)
        for name, time_ms in find_timestamps(turn, newest, ask, ROUNDS).items()
    }
