"""From where a consumer group is to go on, partition by partition. Pure."""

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
ACCEPTED = (
    "earliest, latest, a time (2h: two hours ago; 2026-12-24T08:00), an offset (1200), so many records on (+10, -10), "
    "or where another group is (group:NAME)"
)
_TIMES_S = range(10**9, 4 * 10**9)
"""From 2001 to 2096, in seconds since 1970."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Reset:
    """What a step is told: a group's new offsets, and those it had. A partition without one is not in `previous`."""

    group: str
    offsets: Mapping[str, int]
    previous: Mapping[str, int]
    topic_ids: Ids = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Deletion:
    """What a step is told: the offsets that go. `whole`: they are all, and the group goes with them."""

    group: str
    previous: Mapping[str, int]
    whole: bool
    topic_ids: Ids = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Place:
    """Where in a log: its first or last record, an offset, so many records from the committed one, a time in ms, or
    where the other `group` is.
    """

    kind: Literal["earliest", "latest", "offset", "shift", "time", "group"]
    value: int = 0
    group: str = ""

    @classmethod
    def parse(cls, text: str, now: datetime) -> Place:
        """Raises UsageError."""
        if text in ("earliest", "latest"):
            return cls(kind=text)  # type: ignore[arg-type]
        if other := re.fullmatch(r"group:(.+)", text):
            return cls(kind="group", group=other[1])
        if re.fullmatch(r"[+-]\d+", text):
            return cls(kind="shift", value=int(text))
        if re.fullmatch(r"\d+", text):
            return cls(kind="offset", value=int(text))
        try:
            moment = parse_moment(text, now)
        except ValueError:
            raise UsageError(f"--to {text}: no place in a log", hint=ACCEPTED) from None
        if moment > now:
            raise UsageError(f"--to {text}: that is still to come, and all records would be skipped", hint=ACCEPTED)
        return cls(kind="time", value=int(moment.timestamp() * 1000))


@dataclass(frozen=True, slots=True, kw_only=True)
class Now:
    """A group and the logs that it may read. `group` is None where the cluster has none of that name.

    topics: how many partitions each has. starts, ends, since: by partition where the log begins and ends, and the
    first offset of the time that was asked for; those whose leader did not answer are left out.
    subscribed: the topics that its members want; None where that was not asked, or not told.
    of_other: the offsets of the group that it is to follow; None where there is no such wish.
    """

    group: Group | None
    committed: Mapping[str, int]
    topics: Mapping[str, int]
    starts: Mapping[str, int] = field(default_factory=dict)
    ends: Mapping[str, int] = field(default_factory=dict)
    since: Mapping[str, int] = field(default_factory=dict)
    subscribed: frozenset[str] | None = None
    of_other: Mapping[str, int] | None = None
    topic_ids: Ids = field(default_factory=dict)

    def ids_for(self, partitions: Collection[str]) -> Ids:
        """Of the topics of these partitions."""
        return {topic: self.topic_ids.get(topic) for topic, _ in map(split_partition, partitions)}


def is_there(partition: str, topics: Mapping[str, int]) -> bool:
    """Whether a partition exists: a topic may have been deleted, or made anew with fewer of them."""
    topic, number = split_partition(partition)
    return number < topics.get(topic, 0)


def partitions(now: Now, name: str, wanted: Sequence[str]) -> tuple[str, ...]:
    """The partitions that `--topic orders` and `--topic orders:0,2` mean; without any, those that have an offset.

    Raises UsageError for what is not there.
    """
    if not wanted and now.of_other is not None:
        return tuple(p for p in sorted(now.of_other) if is_there(p, now.topics))
    if not wanted:
        if not now.committed:
            raise UsageError(
                f"group {name} has no committed offsets",
                hint="is the name right? `bdops kafka groups` lists the groups. For a new group, give --topic",
            )
        if there := tuple(p for p in sorted(now.committed) if is_there(p, now.topics)):
            return there
        raise UsageError(f"group {name} has only read topics that are deleted", hint="--topic names what to read")
    found: dict[str, None] = {}
    for word in wanted:
        topic, colon, numbers = word.partition(":")
        if topic not in now.topics:
            near = get_close_matches(topic, now.topics, n=1)
            hint = f"did you mean {near[0]}?" if near else "bdops kafka topics"
            raise UsageError(f"--topic {word}: there is no topic {topic}", hint=hint)
        count = now.topics[topic]
        try:
            chosen = [int(n) for n in numbers.split(",")] if colon else list(range(count))
        except ValueError:
            raise UsageError(f"--topic {word}: not numbers of partitions", hint="--topic orders:0,2") from None
        if beyond := [n for n in chosen if not 0 <= n < count]:
            raise UsageError(f"--topic {word}: {topic} has no partition {beyond[0]}, only 0 to {count - 1}")
        found |= {partition_name(topic, n): None for n in chosen}
    return tuple(found)


def reset_targets(name: str, place: Place, chosen: Collection[str], now: Now) -> tuple[Target, ...]:
    """One target for each topic; none where the group is there already.

    Raises Refused while the group has members: they would write their own offsets over these. StateUnknown when a
    leader did not tell of its log. UsageError for an offset that none of the logs has, or a group that has none.
    """
    if place.kind == "group":
        asked, chosen = chosen, [p for p in chosen if p in (now.of_other or {})]
        if not chosen:
            raise UsageError(
                f"group {place.group} has no offset of {format_list(asked, 3) or 'any topic'}",
                hint="is the name right? `bdops kafka groups --partitions` lists the groups and their offsets",
            )
    require_ends(chosen, now.starts, now.ends)
    if beyond := [p for p in chosen if (now.of_other or {}).get(p, 0) > now.ends[p]]:
        raise Refused(
            f"group {place.group} is beyond the end of {format_list(beyond, 3)}: all records there would be skipped",
            hint="the topic is new, or has lost records. Name the others with --topic; for it use --to earliest",
            code="GROUP_BEYOND_END",
        )
    # As a time in milliseconds is: all records would be skipped.
    if place.kind == "offset" and chosen and place.value > (last := max(now.ends[p] for p in chosen)):
        raise _beyond_all(place.value, last)
    return offset_targets(name, {p: _offset(place, p, now) for p in chosen}, now)


def _beyond_all(number: int, last: int) -> UsageError:
    """Of an offset that no log has. Kafka's APIs take times in milliseconds, and `date +%s` gives seconds."""
    said = f"--to {number}: no log is so long, they end at {last} or before"
    for unit, per_s in (("seconds", 1), ("milliseconds", 1000)):
        if number // per_s in _TIMES_S:
            moment = datetime.fromtimestamp(0, UTC) + timedelta(milliseconds=number * 1000 // per_s)
            written = moment.isoformat(timespec=unit).replace("+00:00", "Z")
            return UsageError(
                f"{said}. The number looks like a time, in {unit} since 1970",
                hint=f"a bare number is an offset. For that time write `--to {written}`",
            )
    return UsageError(said, hint=ACCEPTED)


def offset_targets(name: str, offsets: Mapping[str, int], now: Now) -> tuple[Target, ...]:
    """One target for each topic; none where the group is there already. Raises Refused while it has members."""
    # Some services do not tell the state. The coordinator refuses then, while there are members.
    if now.group is not None and now.group.has_members and now.group.state != UNKNOWN_GROUP_STATE:
        raise Refused(
            f"group {name} has members ({now.group.state}): they would go on where they are",
            hint="stop its clients first, and wait until `bdops kafka groups` says Empty",
            code="GROUP_HAS_MEMBERS",
        )
    by_topic: dict[str, dict[str, int]] = {}
    for partition, offset in offsets.items():
        if offset != now.committed.get(partition):
            by_topic.setdefault(split_partition(partition)[0], {})[partition] = offset
    return tuple(_target(name, topic, those, now) for topic, those in by_topic.items())


def require_ends(chosen: Collection[str], starts: Mapping[str, int], ends: Mapping[str, int]) -> None:
    """Raises StateUnknown for partitions whose log's begin or end was not told."""
    if unread := [p for p in chosen if p not in starts or p not in ends]:
        raise StateUnknown(f"where the log of {format_list(unread, 3)} begins and ends: its leader does not answer")


def inside(offset: int, start: int, end: int) -> int:
    """The nearest offset in a log: outside of it a consumer begins where its auto.offset.reset says."""
    return min(max(offset, start), end)


def as_logs_are(
    offsets: Mapping[str, int], topics: Mapping[str, int], starts: Mapping[str, int], ends: Mapping[str, int]
) -> dict[str, int]:
    """Planned offsets as they can be set now: a job may be resumed, or undone, after its records were deleted.

    Partitions that are gone are left out. Raises StateUnknown.
    """
    there = [p for p in offsets if is_there(p, topics)]
    require_ends(there, starts, ends)
    return {p: inside(offsets[p], starts[p], ends[p]) for p in there}


def _offset(place: Place, partition: str, now: Now) -> int:
    start, end = now.starts[partition], now.ends[partition]
    if place.kind == "earliest":
        return start
    if place.kind == "latest":
        return end
    if place.kind == "time":
        if partition not in now.since:
            raise StateUnknown(f"the offset of that time in {partition}: its leader does not answer")
        return now.since[partition]
    offset = (now.of_other or {})[partition] if place.kind == "group" else place.value
    if place.kind == "shift":
        if partition not in now.committed:
            raise UsageError(f"there is nothing to go on from: the group has no offset of {partition}")
        offset += now.committed[partition]
    return inside(offset, start, end)


def _target(group: str, topic: str, offsets: Mapping[str, int], now: Now) -> Target:
    previous = {p: now.committed[p] for p in offsets if p in now.committed}
    return Target(
        name=topic,
        acts=(RESET,),
        role="offsets",
        note=f"{_told(offsets, now)}. Offsets: {_old_and_new(offsets, previous)}",
        args=as_json(Reset(group=group, offsets=offsets, previous=previous, topic_ids=now.ids_for(offsets))),
    )


def _old_and_new(offsets: Mapping[str, int], previous: Mapping[str, int]) -> str:
    """`orders-0 50 -> 10, orders-1 none -> 10`."""
    return format_list(
        (f"{p} {previous.get(p, 'none')} -> {offsets[p]}" for p in sorted(offsets, key=split_partition)), 12
    )


def _told(offsets: Mapping[str, int], now: Now) -> str:
    """What the consumers will notice, counted in the records that are still there."""
    again = skipped = 0
    for partition, offset in offsets.items():
        before = now.committed.get(partition)
        if before is not None:
            before = inside(before, now.starts[partition], now.ends[partition])
            again += max(0, before - offset)
            skipped += max(0, offset - before)
    told = [f"reads {plural(again, 'record')} again"] if again else []
    told += [f"skips {plural(skipped, 'record')}"] if skipped else []
    if new := sum(p not in now.committed for p in offsets):
        told.append(f"{plural(new, 'partition')} had no offset")
    what = f"{plural(len(offsets), 'partition')}: {', '.join(told) or 'nothing is read again or skipped'}"
    if now.group is None:
        return f"{what}; the cluster has no such group yet"
    if now.group.is_self_assigned:
        return f"{what}; Kafka cannot tell whether its clients are stopped. Flink goes on from its own checkpoint"
    return what


def no_such_group(name: str) -> UsageError:
    return UsageError(f"there is no consumer group {name}", hint="bdops kafka groups")


def deletion_targets(name: str, wanted: Sequence[str], now: Now) -> tuple[Target, ...]:
    """One target that deletes the group, or its offsets of what `--topic` names; none where it has none of those.

    Raises UsageError for a group, a topic or a partition that is not there.
    """
    if now.group is None:
        raise no_such_group(name)
    chosen = partitions(now, name, wanted) if wanted else sorted(now.committed)
    previous = {p: now.committed[p] for p in chosen if p in now.committed}
    if wanted and not previous:
        return ()
    topics = format_list(sorted({split_partition(p)[0] for p in previous}), 3) or "no topic"
    note = (
        f"{'' if wanted else 'the group and its '}{plural(len(previous), 'offset')} of {topics}. A consumer that comes "
        "then begins where its auto.offset.reset says, by default at the end"
    )
    if now.group.is_self_assigned:
        note += "; Kafka cannot tell whether its clients are stopped"
    args = as_json(Deletion(group=name, previous=previous, whole=not wanted, topic_ids=now.ids_for(previous)))
    return (Target(name=name, acts=(GATE, DELETE), role="offsets", note=note, args=args),)


def against_deletion(deletion: Deletion, now: Now) -> Iterator[Reason]:
    """Why the offsets must not be deleted now. Members may run while those of a topic go that they do not want."""
    mine = {p: at for p, at in now.committed.items() if deletion.whole or p in deletion.previous}
    if now.group is None or not (mine or deletion.whole):
        return
    topics = {split_partition(p)[0] for p in mine}
    has_members = now.group.has_members and now.group.state != UNKNOWN_GROUP_STATE
    if has_members and (deletion.whole or now.subscribed is None):
        harm = f"it has members ({now.group.state}): stop its clients first"
    elif has_members and (read := sorted(topics.intersection(now.subscribed or ()))):
        harm = f"its members read {format_list(read, 3)}: stop them first"
    elif moved := sorted(p for p, at in mine.items() if deletion.previous.get(p) != at):
        harm = f"it has committed {format_list(moved, 3)} since the plan was made: stop its clients, and plan again"
    else:
        return
    yield Reason(rule="KAFKA_GROUP_AT_WORK", verdict=Permission.REFUSE, objects=(deletion.group,), harm=harm)


def offsets_before(steps: Sequence[Step]) -> dict[str, tuple[dict[str, int], Ids]]:
    """The offsets that groups had before these steps, and of which topics. Where there was none, the new one stays."""
    found: dict[str, tuple[dict[str, int], Ids]] = {}
    for step in steps:
        if RESET in step.acts or DELETE in step.acts:
            done: Reset | Deletion = (
                step_arguments(step, Reset) if RESET in step.acts else step_arguments(step, Deletion)
            )
            if done.previous:
                offsets, ids = found.get(done.group, ({}, {}))
                found[done.group] = {**offsets, **done.previous}, {**ids, **done.topic_ids}
    return found


def back_targets(group: str, offsets: Mapping[str, int], ids: Ids, now: Now) -> tuple[Target, ...]:
    """Give a group its old offsets, but not in a topic that was made anew: they would skip its records.

    Without an id, only a log that is too short hints at that. Raises as `offset_targets`, and StateUnknown.
    """
    anew = recreated_topics(ids, now.topic_ids)
    beyond = (split_partition(p)[0] for p, offset in offsets.items() if offset > now.ends.get(p, offset))
    short = {topic for topic in beyond if not ids.get(topic)}
    fitting = {p: offset for p, offset in offsets.items() if split_partition(p)[0] not in (*anew, *short)}
    way = "Choose where it goes on with `bdops kafka reset-offsets`"
    return (
        *offset_targets(group, as_logs_are(fitting, now.topics, now.starts, now.ends), now),
        *not_undone(anew, f"made anew since, so the old offsets of {group} would skip records. {way}"),
        *not_undone(short, f"an old offset of {group} is beyond the end, so the topic may be a new one. {way}"),
    )
