"""The members of a group, with the partitions that each has and its lag on them."""

from __future__ import annotations

import time
from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from bdops.components.kafka.client.groups import Member, members_of
from bdops.components.kafka.operations.offsets.commit import logs
from bdops.components.kafka.operations.offsets.plan import Now, is_there, no_such_group
from bdops.components.kafka.operations.offsets.reset import ASK_S, group_now
from bdops.components.kafka.snapshots.collect import opened_brokers
from bdops.components.kafka.snapshots.queries import described_topics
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
    "not in the lag. Its member began at the end (auto.offset.reset=latest) and nothing came since, or it is stuck, or "
    "does not commit. To read what is there: `bdops kafka reset-offsets GROUP --to earliest --topic TOPIC:N`"
)


def members(deployment: Deployment, group: str, timeout_s: float = ASK_S) -> Report:
    """Ask the group's coordinator. Raises UsageError for no such group, StateUnknown where members are not told."""
    deadline = time.monotonic() + timeout_s
    with opened_brokers(deployment, timeout_s) as brokers:
        topics = brokers.any(described_topics, deadline)
        now = group_now(brokers, group, topics, deadline)
        if now.group is None:
            raise no_such_group(group)
        found = members_of(brokers.coordinator(group, deadline)[1], now.group, deadline)
        if found is None:
            raise StateUnknown(
                f"bdops cannot read the members of {group}: it is a group of the type {now.group.type}",
                hint=command("kafka-streams-groups.sh --describe --members --group", group),
            )
        held = {p for m in found for p in m.partitions or () if is_there(p, now.topics)}
        starts, ends = logs(brokers, topics, {*now.committed, *held}, deadline)
    return members_report(found, replace(now, starts=starts, ends=ends))


def members_report(found: Sequence[Member], now: Now) -> Report:
    """One row a member. A lag is None where a log's end is not known, or nothing of it is committed. Pure."""
    assert now.group is not None
    rows = [_row(m, now) for m in sorted(found, key=lambda m: (m.client, m.host, m.id))]
    facts: dict[str, Any] = {"group": now.group.name, "state": now.group.state, "_type": now.group.type}
    summary = plural(len(found), "member")
    if now.group.assigns_itself:
        summary += "; consumers that choose their partitions themselves, as Flink and Spark do, are no members"
    elif any(m.partitions is None for m in found):
        summary += "; who gets which partitions is not decided yet: ask again"
    elif found:
        held = {p for m in found for p in m.partitions or ()}
        topics = {split_partition(p)[0] for p in (*held, *now.committed)}
        every = (partition_name(t, n) for t in topics for n in range(now.topics.get(t, 0)))
        facts["no member has"] = _by_topics(p for p in every if p not in held) or None
        if never := [p for p in held - now.committed.keys() if not _is_empty(p, now)]:
            facts["no commit of"] = f"{_by_topics(never)}: {_NO_COMMIT}"
        if idle := sum(not m.partitions for m in found):
            summary += f", {idle} without a partition"
            facts["why some have none"] = "; ".join(
                dict.fromkeys(_why_idle(m, found, now) for m in found if not m.partitions)
            )
    return Report(summary=summary, facts=facts, tables=(Table(name="members", columns=_COLUMNS, rows=rows, empty=""),))


def _is_empty(partition: str, now: Now) -> bool:
    """False where its leader did not tell."""
    return partition in now.ends and now.ends[partition] <= now.starts.get(partition, 0)


def _why_idle(member: Member, found: Sequence[Member], now: Now) -> str:
    if now.group and now.group.state != "Stable":
        return "the group has not settled: ask again"
    if not member.topics:
        return "their topics are not told, or are a pattern: it may match nothing, or too few partitions for all"
    wanted = set(member.topics)
    if not wanted & now.topics.keys():
        return (
            f"there is no topic {format_list(sorted(wanted), 3)} that this login sees: look at the name, and "
            f"at the ACLs"
        )
    theirs = [[p for p in m.partitions or () if split_partition(p)[0] in wanted] for m in found]
    partitions = sum(now.topics.get(topic, 0) for topic in wanted)
    if sum(map(len, theirs)) < partitions:
        return "no member has some partitions of their topics: the clients may not see them (ACLs), or not yet"
    if any(len(some) > 1 for some in theirs):
        return (
            "the assignor gives others several; `range` shares out each topic by itself, `roundrobin` and the sticky "
            "ones all together (partition.assignment.strategy, or group.remote.assignor)"
        )
    rivals = sum(bool(some or wanted.intersection(m.topics or ())) for m, some in zip(found, theirs, strict=True))
    return (
        f"{rivals} members share {plural(partitions, 'partition')}, and each goes to one; the rest stand by. "
        "For more at work, add partitions (`bdops kafka topics apply`). If each is to get every record, give each its "
        "own group.id"
    )


def _row(member: Member, now: Now) -> dict[str, Any]:
    mine = [p for p in member.partitions or () if p in now.committed and is_there(p, now.topics)]
    known = bool(mine) and all(p in now.ends for p in mine)
    lags = (max(0, now.ends[p] - max(now.committed[p], now.starts.get(p, 0))) for p in mine)
    return {
        "client": member.client,
        "host": member.host,
        "partitions": None if member.partitions is None else len(member.partitions),
        "lag": sum(lags) if known else None,
        "consumes": _by_topics(member.partitions or ()) or None,
        "instance": member.instance,
        "member": member.id,
    }


def _by_topics(partitions: Iterable[str]) -> str:
    """`clicks:4 orders:0,2`, as `--topic` takes them."""
    found = by_topic(dict.fromkeys(sorted(partitions, key=split_partition)))
    return " ".join(f"{topic}:{','.join(str(n) for n, _ in numbers)}" for topic, numbers in found.items())
