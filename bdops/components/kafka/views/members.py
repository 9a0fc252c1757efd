"""The report of `bdops kafka members`: each member's partitions and lag."""

from __future__ import annotations

import time
from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from bdops.components.kafka.client.groups import Member, fetch_members
from bdops.components.kafka.operations.offsets.commit import log_bounds
from bdops.components.kafka.operations.offsets.plan import GroupOffsets, no_such_group, partition_exists
from bdops.components.kafka.operations.offsets.reset import TIMEOUT_S, fetch_group
from bdops.components.kafka.snapshots.collect import opened_brokers
from bdops.components.kafka.snapshots.queries import describe_topics
from bdops.components.kafka.state import by_topic, partition_name, split_partition
from bdops.core.report import Column, Report, Table
from bdops.core.shell import command
from bdops.core.units import format_list, plural
from bdops.errors import StateUnknown

if TYPE_CHECKING:
    from bdops.core.model import Deployment

_COLUMNS = (
    Column("client"),
    Column("host"),
    Column("partitions"),
    Column("lag"),
    Column("consumes"),
    Column("instance", wide=True),
    Column("member", wide=True),
)
_NO_COMMIT = (
    "not counted in the lag. The member started at the end and nothing has arrived since, or it is stuck, or "
    "it does not commit. To read the existing records: `bdops kafka reset-offsets GROUP --to earliest --topic TOPIC:N`"
)


def members(deployment: Deployment, group: str, timeout_s: float = TIMEOUT_S) -> Report:
    """Query the group's coordinator.

    Raises UsageError for an unknown group, and StateUnknown for an unsupported type.
    """
    deadline = time.monotonic() + timeout_s
    with opened_brokers(deployment, timeout_s) as brokers:
        topics = brokers.any(describe_topics, deadline)
        now = fetch_group(brokers, group, topics, deadline)
        if now.group is None:
            raise no_such_group(group)
        group_members = fetch_members(brokers.coordinator(group, deadline)[1], now.group, deadline)
        if group_members is None:
            raise StateUnknown(
                f"bdops cannot list the members of {group}, because it is a {now.group.type} group",
                hint=command("kafka-streams-groups.sh --describe --members --group", group),
            )
        assigned = {p for m in group_members for p in m.partitions or () if partition_exists(p, now.topics)}
        starts, ends = log_bounds(brokers, topics, {*now.committed, *assigned}, deadline)
    return members_report(group_members, replace(now, starts=starts, ends=ends))


def members_report(members: Sequence[Member], now: GroupOffsets) -> Report:
    """Return one row per member. Its lag is None if a log end is unknown or nothing is committed."""
    assert now.group is not None
    rows = [_row(m, now) for m in sorted(members, key=lambda m: (m.client, m.host, m.id))]
    facts: dict[str, Any] = {"group": now.group.name, "state": now.group.state, "_type": now.group.type}
    summary = plural(len(members), "member")
    if now.group.is_self_assigned:
        summary += "; consumers that assign their own partitions, such as Flink and Spark, are not members"
    elif any(m.partitions is None for m in members):
        summary += "; the group is rebalancing, so try again"
    elif members:
        facts |= _assignment_facts(members, now)
        if idle := sum(not m.partitions for m in members):
            summary += f", {idle} without a partition"
    return Report(summary=summary, facts=facts, tables=(Table(name="members", columns=_COLUMNS, rows=rows, empty=""),))


def _assignment_facts(members: Sequence[Member], now: GroupOffsets) -> dict[str, str | None]:
    assigned = {p for m in members for p in m.partitions or ()}
    topics = {split_partition(p)[0] for p in (*assigned, *now.committed)}
    partitions = (partition_name(t, n) for t in topics for n in range(now.topics.get(t, 0)))
    facts = {"no member has": _format_partitions(p for p in partitions if p not in assigned) or None}
    if uncommitted := [p for p in assigned - now.committed.keys() if not _is_empty(p, now)]:
        facts["no commit of"] = f"{_format_partitions(uncommitted)}: {_NO_COMMIT}"
    if reasons := dict.fromkeys(_idle_reason(m, members, now) for m in members if not m.partitions):
        facts["why some have none"] = "; ".join(reasons)
    return facts


def _is_empty(partition: str, now: GroupOffsets) -> bool:
    """Return whether a partition is known to be empty."""
    return partition in now.ends and now.ends[partition] <= now.starts.get(partition, 0)


def _idle_reason(member: Member, members: Sequence[Member], now: GroupOffsets) -> str:
    if now.group and now.group.state != "Stable":
        return "the group is rebalancing, so try again"
    if not member.topics:
        return "their subscription is unknown or a pattern, which may match too few partitions"
    wanted = set(member.topics)
    if not wanted & now.topics.keys():
        return f"this user sees no topic {format_list(sorted(wanted), 3)}: check the name and the ACLs"
    assignments = [[p for p in m.partitions or () if split_partition(p)[0] in wanted] for m in members]
    partitions = sum(now.topics.get(topic, 0) for topic in wanted)
    if sum(map(len, assignments)) < partitions:
        return "some partitions of their topics are unassigned: the clients may lack ACLs, or have stale metadata"
    if any(len(assigned) > 1 for assigned in assignments):
        return (
            "the assignor gives other members several partitions: `range` assigns each topic separately, while "
            "`roundrobin` and the sticky assignors spread all topics (partition.assignment.strategy, "
            "group.remote.assignor)"
        )
    subscribers = sum(
        bool(assigned or wanted.intersection(m.topics or ())) for m, assigned in zip(members, assignments, strict=True)
    )
    return (
        f"{subscribers} members share {plural(partitions, 'partition')}, so the rest stand by. Add partitions "
        f"with `bdops kafka topics apply`, or give each member its own group.id if all need every record"
    )


def _row(member: Member, now: GroupOffsets) -> dict[str, Any]:
    committed = [p for p in member.partitions or () if p in now.committed and partition_exists(p, now.topics)]
    known = bool(committed) and all(p in now.ends for p in committed)
    lags = (max(0, now.ends[p] - max(now.committed[p], now.starts.get(p, 0))) for p in committed)
    return {
        "client": member.client,
        "host": member.host,
        "partitions": None if member.partitions is None else len(member.partitions),
        "lag": sum(lags) if known else None,
        "consumes": _format_partitions(member.partitions or ()) or None,
        "instance": member.instance,
        "member": member.id,
    }


def _format_partitions(partitions: Iterable[str]) -> str:
    """Format partitions as `clicks:4 orders:0,2`, the syntax of `--topic`."""
    grouped = by_topic(dict.fromkeys(sorted(partitions, key=split_partition)))
    return " ".join(f"{topic}:{','.join(str(n) for n, _ in numbers)}" for topic, numbers in grouped.items())
