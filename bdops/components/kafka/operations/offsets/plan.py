"""Plan a consumer group's new offsets, partition by partition."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from difflib import get_close_matches
from typing import Literal

from bdops.components.kafka.facts.topic_ids import Ids, recreated_topics
from bdops.components.kafka.state import UNKNOWN_GROUP_STATE, Group, partition_name, split_partition
from bdops.core.gate import Permission, Reason
from bdops.core.plan import GATE, Step, Target, not_undone
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.times import parse_moment
from bdops.core.units import format_list, plural
from bdops.errors import Refused, StateUnknown, UsageError

RESET, DELETE = "reset-offsets", "delete-offsets"
POSITION_HINT = (
    "Use earliest, latest, a time (2h for two hours ago, or 2026-12-24T08:00), an offset (1200), a shift (+10, "
    "-10), or another group's position (group:NAME)."
)
_TIMES_S = range(10**9, 4 * 10**9)
"""From 2001 to 2096, in seconds since 1970."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Reset:
    """The arguments of a reset step. `previous` omits the partitions that had no offset."""

    group: str
    offsets: Mapping[str, int]
    previous: Mapping[str, int]
    topic_ids: Ids = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Deletion:
    """The arguments of a deletion step. `whole` deletes the group itself."""

    group: str
    previous: Mapping[str, int]
    whole: bool
    topic_ids: Ids = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Position:
    """A position in a log: the start, the end, an offset, a shift, a time in ms, or the position of another `group`."""

    kind: Literal["earliest", "latest", "offset", "shift", "time", "group"]
    value: int = 0
    group: str = ""

    @classmethod
    def parse(cls, text: str, current: datetime) -> Position:
        """Parse the value of `--to`. Raises UsageError."""
        if text in ("earliest", "latest"):
            return cls(kind=text)  # type: ignore[arg-type]
        if other := re.fullmatch(r"group:(.+)", text):
            return cls(kind="group", group=other[1])
        if re.fullmatch(r"[+-]\d+", text):
            return cls(kind="shift", value=int(text))
        if re.fullmatch(r"\d+", text):
            return cls(kind="offset", value=int(text))
        try:
            moment = parse_moment(text, current)
        except ValueError:
            raise UsageError(f"--to {text}: not a valid position", hint=POSITION_HINT) from None
        if moment > current:
            raise UsageError(
                f"--to {text}: that time is in the future, so all records would be skipped", hint=POSITION_HINT
            )
        return cls(kind="time", value=int(moment.timestamp() * 1000))


@dataclass(frozen=True, slots=True, kw_only=True)
class GroupOffsets:
    """A group and the logs that it may read. `group` is None if it does not exist.

    - `topics` has each topic's partition count.
    - `starts`, `ends` and `since` (the offset of the requested time) omit partitions whose leader did not respond.
    - `subscribed` has the members' topics, or is None if unknown.
    - `of_other` has the offsets of the group to copy from, if any.
    """

    group: Group | None
    committed: Mapping[str, int]
    topics: Mapping[str, int]
    starts: Mapping[str, int] = field(default_factory=dict)
    ends: Mapping[str, int] = field(default_factory=dict)
    since: Mapping[str, int] = field(default_factory=dict)
    subscribed: frozenset[str] | None = None
    source_offsets: Mapping[str, int] | None = None
    topic_ids: Ids = field(default_factory=dict)

    def ids_for(self, partitions: Collection[str]) -> Ids:
        """Return the topic IDs for these partitions."""
        return {topic: self.topic_ids.get(topic) for topic, _ in map(split_partition, partitions)}


def partition_exists(partition: str, topics: Mapping[str, int]) -> bool:
    """Return whether a partition exists. Its topic may have been deleted, or recreated with fewer partitions."""
    topic, number = split_partition(partition)
    return number < topics.get(topic, 0)


def partitions(current: GroupOffsets, name: str, wanted: Sequence[str]) -> tuple[str, ...]:
    """Resolve `--topic orders` and `--topic orders:0,2`.

    The default is every partition with an offset. Raises UsageError.
    """
    if not wanted and current.source_offsets is not None:
        return tuple(p for p in sorted(current.source_offsets) if partition_exists(p, current.topics))
    if not wanted:
        if not current.committed:
            raise UsageError(
                f"group {name} has no committed offsets",
                hint="Check the name with `bdops kafka groups`. For a new group, add --topic.",
            )
        if existing := tuple(p for p in sorted(current.committed) if partition_exists(p, current.topics)):
            return existing
        raise UsageError(f"group {name} has offsets only for deleted topics", hint="Name a topic with --topic.")
    selected: dict[str, None] = {}
    for word in wanted:
        topic, colon, numbers = word.partition(":")
        if topic not in current.topics:
            near = get_close_matches(topic, current.topics, n=1)
            hint = f"Did you mean {near[0]}?" if near else "bdops kafka topics"
            raise UsageError(f"--topic {word}: there is no topic {topic}", hint=hint)
        count = current.topics[topic]
        try:
            chosen = [int(n) for n in numbers.split(",")] if colon else list(range(count))
        except ValueError:
            raise UsageError(f"--topic {word}: invalid partition numbers", hint="--topic orders:0,2") from None
        if beyond := [n for n in chosen if not 0 <= n < count]:
            raise UsageError(f"--topic {word}: {topic} has no partition {beyond[0]}, only 0 to {count - 1}")
        selected |= {partition_name(topic, n): None for n in chosen}
    return tuple(selected)


def reset_targets(name: str, position: Position, chosen: Collection[str], current: GroupOffsets) -> tuple[Target, ...]:
    """Return one target for each topic whose offsets change.

    Raises Refused while the group has members, which would overwrite the offsets. Raises StateUnknown if a leader did
    not respond, and UsageError for an offset beyond all logs.
    """
    if position.kind == "group":
        requested, chosen = chosen, [p for p in chosen if p in (current.source_offsets or {})]
        if not chosen:
            raise UsageError(
                f"group {position.group} has no offset for {format_list(requested, 3) or 'any topic'}",
                hint="Check the name with `bdops kafka groups --partitions`.",
            )
    require_ends(chosen, current.starts, current.ends)
    if beyond := [p for p in chosen if (current.source_offsets or {}).get(p, 0) > current.ends[p]]:
        raise Refused(
            f"group {position.group} is beyond the end of {format_list(beyond, 3)}: all records there would be skipped",
            hint="That topic is new or has lost records. Reset it with --to earliest, and select the others "
            "with --topic.",
            code="GROUP_BEYOND_END",
        )
    # A timestamp given as an offset would skip all records.
    if position.kind == "offset" and chosen and position.value > (last := max(current.ends[p] for p in chosen)):
        raise _beyond_all_logs_error(position.value, last)
    return offset_targets(name, {p: _offset(position, p, current) for p in chosen}, current)


def _beyond_all_logs_error(number: int, last: int) -> UsageError:
    """Return the error for an offset beyond all logs. It may be a timestamp in seconds or milliseconds."""
    message = f"--to {number}: all logs end at {last} or before"
    for unit, per_s in (("seconds", 1), ("milliseconds", 1000)):
        if number // per_s in _TIMES_S:
            moment = datetime.fromtimestamp(0, UTC) + timedelta(milliseconds=number * 1000 // per_s)
            written = moment.isoformat(timespec=unit).replace("+00:00", "Z")
            return UsageError(
                f"{message}. The number looks like a time, in {unit} since 1970",
                hint=f"A bare number is an offset. For that time, use `--to {written}`.",
            )
    return UsageError(message, hint=POSITION_HINT)


def offset_targets(name: str, offsets: Mapping[str, int], current: GroupOffsets) -> tuple[Target, ...]:
    """Return one target for each topic whose offsets change. Raises Refused while the group has members."""
    # Some services do not report the state. Their coordinator rejects the commit while there are members.
    if current.group is not None and current.group.has_members and current.group.state != UNKNOWN_GROUP_STATE:
        raise Refused(
            f"group {name} has members ({current.group.state}), which would ignore the new offsets",
            hint="Stop its clients, and wait until `bdops kafka groups` shows Empty.",
            code="GROUP_HAS_MEMBERS",
        )
    by_topic: dict[str, dict[str, int]] = {}
    for partition, offset in offsets.items():
        if offset != current.committed.get(partition):
            by_topic.setdefault(split_partition(partition)[0], {})[partition] = offset
    return tuple(_target(name, topic, changed, current) for topic, changed in by_topic.items())


def require_ends(chosen: Collection[str], starts: Mapping[str, int], ends: Mapping[str, int]) -> None:
    """Raise StateUnknown unless the log start and end of every partition are known."""
    if unread := [p for p in chosen if p not in starts or p not in ends]:
        raise StateUnknown(f"cannot read the log offsets of {format_list(unread, 3)}: the leader does not respond")


def clamp(offset: int, start: int, end: int) -> int:
    """Clamp an offset to the log. Out of range, a consumer would fall back to auto.offset.reset."""
    return min(max(offset, start), end)


def clamp_to_logs(
    offsets: Mapping[str, int], topics: Mapping[str, int], starts: Mapping[str, int], ends: Mapping[str, int]
) -> dict[str, int]:
    """Clamp planned offsets to the current logs, which may have changed before a resume or undo.

    Deleted partitions are omitted. Raises StateUnknown.
    """
    existing = [p for p in offsets if partition_exists(p, topics)]
    require_ends(existing, starts, ends)
    return {p: clamp(offsets[p], starts[p], ends[p]) for p in existing}


def _offset(position: Position, partition: str, current: GroupOffsets) -> int:
    start, end = current.starts[partition], current.ends[partition]
    if position.kind == "earliest":
        return start
    if position.kind == "latest":
        return end
    if position.kind == "time":
        if partition not in current.since:
            raise StateUnknown(f"cannot look up that time in {partition}: the leader does not respond")
        return current.since[partition]
    offset = (current.source_offsets or {})[partition] if position.kind == "group" else position.value
    if position.kind == "shift":
        if partition not in current.committed:
            raise UsageError(f"cannot shift {partition}: the group has no offset for it")
        offset += current.committed[partition]
    return clamp(offset, start, end)


def _target(group: str, topic: str, offsets: Mapping[str, int], current: GroupOffsets) -> Target:
    previous = {p: current.committed[p] for p in offsets if p in current.committed}
    return Target(
        name=topic,
        acts=(RESET,),
        role="offsets",
        note=f"{_describe_effect(offsets, current)}. Offsets: {_old_and_new(offsets, previous)}",
        args=as_json(Reset(group=group, offsets=offsets, previous=previous, topic_ids=current.ids_for(offsets))),
    )


def _old_and_new(offsets: Mapping[str, int], previous: Mapping[str, int]) -> str:
    """Format the changes as `orders-0 50 -> 10, orders-1 none -> 10`."""
    return format_list(
        (f"{p} {previous.get(p, 'none')} -> {offsets[p]}" for p in sorted(offsets, key=split_partition)), 12
    )


def _describe_effect(offsets: Mapping[str, int], current: GroupOffsets) -> str:
    """Describe how many existing records the consumers will reread or skip."""
    again = skipped = 0
    for partition, offset in offsets.items():
        before = current.committed.get(partition)
        if before is not None:
            before = clamp(before, current.starts[partition], current.ends[partition])
            again += max(0, before - offset)
            skipped += max(0, offset - before)
    parts = [f"reads {plural(again, 'record')} again"] if again else []
    parts += [f"skips {plural(skipped, 'record')}"] if skipped else []
    if new := sum(p not in current.committed for p in offsets):
        parts.append(f"{plural(new, 'partition')} had no offset")
    summary = f"{plural(len(offsets), 'partition')}: {', '.join(parts) or 'nothing is read again or skipped'}"
    if current.group is None:
        return f"{summary}; the group does not exist yet"
    if current.group.is_self_assigned:
        return f"{summary}; Kafka does not know whether its clients are stopped. Flink resumes from its own checkpoint"
    return summary


def no_such_group(name: str) -> UsageError:
    return UsageError(f"there is no consumer group {name}", hint="bdops kafka groups")


def deletion_targets(name: str, wanted: Sequence[str], current: GroupOffsets) -> tuple[Target, ...]:
    """Return the target that deletes the group, or its offsets for the `--topic` values. Raises UsageError."""
    if current.group is None:
        raise no_such_group(name)
    chosen = partitions(current, name, wanted) if wanted else sorted(current.committed)
    previous = {p: current.committed[p] for p in chosen if p in current.committed}
    if wanted and not previous:
        return ()
    topics = format_list(sorted({split_partition(p)[0] for p in previous}), 3) or "no topic"
    note = (
        f"{'' if wanted else 'the group and its '}{plural(len(previous), 'offset')} of {topics}. A later "
        f"consumer starts according to auto.offset.reset, by default at the end"
    )
    if current.group.is_self_assigned:
        note += "; Kafka does not know whether its clients are stopped"
    args = as_json(Deletion(group=name, previous=previous, whole=not wanted, topic_ids=current.ids_for(previous)))
    return (Target(name=name, acts=(GATE, DELETE), role="offsets", note=note, args=args),)


def deletion_obstacles(deletion: Deletion, current: GroupOffsets) -> Iterator[Reason]:
    """Yield the reasons against a deletion. Members may keep running if they do not subscribe to the topic."""
    committed = {p: at for p, at in current.committed.items() if deletion.whole or p in deletion.previous}
    if current.group is None or not (committed or deletion.whole):
        return
    topics = {split_partition(p)[0] for p in committed}
    has_members = current.group.has_members and current.group.state != UNKNOWN_GROUP_STATE
    if has_members and (deletion.whole or current.subscribed is None):
        harm = f"it has members ({current.group.state}): stop its clients first"
    elif has_members and (read := sorted(topics.intersection(current.subscribed or ()))):
        harm = f"its members read {format_list(read, 3)}: stop them first"
    elif moved := sorted(p for p, at in committed.items() if deletion.previous.get(p) != at):
        harm = f"it has committed {format_list(moved, 3)} since the plan was made: stop its clients, and plan again"
    else:
        return
    yield Reason(rule="KAFKA_GROUP_AT_WORK", verdict=Permission.REFUSE, objects=(deletion.group,), harm=harm)


def offsets_before(steps: Sequence[Step]) -> dict[str, tuple[dict[str, int], Ids]]:
    """Return the offsets and topic IDs that groups had before these steps. An offset without a predecessor is kept."""
    previous: dict[str, tuple[dict[str, int], Ids]] = {}
    for step in steps:
        if RESET in step.acts or DELETE in step.acts:
            done: Reset | Deletion = (
                step_arguments(step, Reset) if RESET in step.acts else step_arguments(step, Deletion)
            )
            if done.previous:
                offsets, ids = previous.get(done.group, ({}, {}))
                previous[done.group] = {**offsets, **done.previous}, {**ids, **done.topic_ids}
    return previous


def undo_targets(group: str, offsets: Mapping[str, int], ids: Ids, current: GroupOffsets) -> tuple[Target, ...]:
    """Plan the return to a group's old offsets, except in recreated topics, where they would skip records.

    Without topic IDs, only a log that is too short shows this. Raises Refused or StateUnknown.
    """
    recreated = recreated_topics(ids, current.topic_ids)
    beyond = (split_partition(p)[0] for p, offset in offsets.items() if offset > current.ends.get(p, offset))
    short = {topic for topic in beyond if not ids.get(topic)}
    fitting = {p: offset for p, offset in offsets.items() if split_partition(p)[0] not in (*recreated, *short)}
    advice = "Choose a position with `bdops kafka reset-offsets`"
    return (
        *offset_targets(group, clamp_to_logs(fitting, current.topics, current.starts, current.ends), current),
        *not_undone(recreated, f"the topic was recreated, so the old offsets of {group} would skip records. {advice}"),
        *not_undone(short, f"an old offset of {group} is beyond the log end, so the topic may be new. {advice}"),
    )
