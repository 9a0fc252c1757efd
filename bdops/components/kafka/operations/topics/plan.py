"""Plan the steps that make topics match a file, with their gate and their undo."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial

from bdops.components.kafka.facts.min_isr import effective_min_isr
from bdops.components.kafka.facts.retention import POLICY, keeps_less
from bdops.components.kafka.operations.topics.difference import (
    WRITTEN_WITHIN_S,
    LiveTopic,
    changed_settings,
    format_current,
    format_wanted,
)
from bdops.components.kafka.operations.topics.file import TopicSpec, is_internal, same_value
from bdops.components.kafka.snapshots.restore import MIN_ISR
from bdops.core.gate import Permission, Reason
from bdops.core.plan import GATE, Target, not_undone
from bdops.core.step_arguments import as_json
from bdops.core.units import format_duration, format_list, plural
from bdops.errors import Refused, UsageError

ACTIONS = CREATE, CHANGE, DELETE = "create-topic", "change-topic", "delete-topic"


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """The arguments of a step on one topic. `id`, `records` and `end` describe it at planning time (see LiveTopic).

    `partitions` is the new count, or None if unchanged. `settings` are the changes and `previous` the old values, with
    None for "not set". `planned_at_ms` is 0 if unknown.
    """

    topic: str
    id: str | None = None
    partitions: int | None = None
    replicas: int | None = None
    records: int | None = None
    end: int | None = None
    planned_at_ms: int = 0
    settings: Mapping[str, str | None] = field(default_factory=dict)
    previous: Mapping[str, str | None] = field(default_factory=dict)


def require_deletable(names: Collection[str], wanted: Collection[str]) -> None:
    """Raise UsageError for a topic that is in the file or internal."""
    for name in names:
        if name in wanted:
            raise UsageError(f"--delete {name}: the file has this topic", hint="Remove it from the file first.")
        if is_internal(name):
            raise UsageError(
                f"--delete {name}: this is an internal topic", hint="bdops does not delete internal topics."
            )


def apply_targets(
    wanted: Mapping[str, TopicSpec], live: Mapping[str, LiveTopic], delete: Sequence[str], now_ms: int = 0
) -> tuple[Target, ...]:
    """Return one target per changed topic, deletions last. Raises UsageError for a deletion of an unknown topic."""
    targets = []
    for name, topic in sorted(wanted.items()):
        current = live.get(name)
        if current is None:
            settings = {key: value for key, value in topic.settings.items() if value is not None}
            change = Change(topic=name, partitions=topic.partitions, replicas=topic.replicas, settings=settings)
            factor = plural(topic.replicas, "replica") if topic.replicas else "the default replication factor"
            parts = (f"{key} {format_wanted(key, value)}" for key, value in settings.items())
            targets.append(_target(CREATE, change, ", ".join((plural(topic.partitions, "partition"), factor, *parts))))
        elif (changed := changed_settings(topic.settings, current)) or topic.partitions > current.partitions:
            change = _change(
                name, current, changed, topic.partitions if topic.partitions > current.partitions else None, now_ms
            )
            targets.append(_target(CHANGE, change, _describe_change(change, current)))
    for name in dict.fromkeys(delete):
        if name not in live:
            raise UsageError(f"--delete {name}: there is no such topic", hint="bdops kafka topics")
        note = f"with {_records(live[name])} and all groups' offsets for it. This cannot be undone"
        change = Change(topic=name, id=live[name].id, records=live[name].records, end=live[name].end)
        targets.append(_target(DELETE, change, note, rank=1))
    return tuple(targets)


def undo_targets(
    changes: Sequence[Change], live: Mapping[str, LiveTopic], now_ms: int = 0, *, capped: bool = True
) -> tuple[Target, ...]:
    """Plan the return to the previous settings, where they are unchanged since. New topics and partitions are kept.

    The targets pass the same gate as any other change.
    """
    targets: list[Target] = []
    for done in changes:
        current = live.get(done.topic)
        if current is None or current.id != done.id:
            continue
        previous = {k: v for k, v in done.previous.items() if same_value(current.settings.get(k), done.settings[k])}
        if harm := _too_few_in_sync(previous, current.in_sync, max(current.replicas), capped=capped):
            targets += not_undone([done.topic], f"{harm}. Undo again when more are in sync")
            del previous[MIN_ISR]
        if previous:
            change = _change(done.topic, current, previous, None, now_ms)
            note = _describe_change(change, current) + (
                "; Kafka may then delete records" if any(_keeps_less(change, current)) else ""
            )
            targets.append(_target(CHANGE, change, note))
    return tuple(targets)


def _change(
    name: str, current: LiveTopic, settings: Mapping[str, str | None], partitions: int | None, now_ms: int
) -> Change:
    previous = {key: current.settings.get(key) for key in settings}
    return Change(
        topic=name, id=current.id, partitions=partitions, settings=settings, previous=previous, planned_at_ms=now_ms
    )


def _target(action: str, change: Change, note: str, rank: int = 0) -> Target:
    return Target(name=change.topic, acts=(GATE, action), rank=rank, role="topic", note=note, args=as_json(change))


def _describe_change(change: Change, current: LiveTopic) -> str:
    parts = [
        f"{key} from {format_current(key, current)} to {format_wanted(key, v)}" for key, v in change.settings.items()
    ]
    if change.partitions:
        parts.append(
            f"from {current.partitions} to {change.partitions} partitions, permanently: keys move to other partitions"
        )
    return "; ".join(parts)


def _records(current: LiveTopic) -> str:
    # This counts offsets, and compaction and transactions leave gaps between them.
    return "all its records" if current.records is None else f"up to {plural(current.records, 'record')}"


def is_done(action: str, change: Change, current: LiveTopic | None) -> bool:
    """Return whether the step's goal is reached. A topic that was recreated after its deletion is a different topic."""
    if action == DELETE:
        return current is None or current.id != change.id
    if current is None:
        # A topic that was deleted meanwhile needs no change, and must not block the other topics.
        return action == CHANGE
    return current.partitions >= (change.partitions or 0) and not changed_settings(change.settings, current)


def change_obstacles(
    action: str, change: Change, current: LiveTopic | None, readers: Sequence[str] | str = (), *, capped: bool = True
) -> Iterator[Reason]:
    """Yield the reasons against a step.

    `readers` are the groups that read the topic, or the reason why that is unknown.
    """
    refuse = partial(Reason, verdict=Permission.REFUSE, objects=(change.topic,))
    if is_done(action, change, current):
        return
    if changed := _changed_since_plan(action, change, current):
        yield refuse(rule="KAFKA_TOPIC_CHANGED", harm=f"{changed}; abort the job, and apply the file again")
        return
    if action == DELETE and readers:
        harm = (
            f"its readers are unknown: {readers}" if isinstance(readers, str) else f"read by {format_list(readers, 3)}"
        )
        yield refuse(rule="KAFKA_TOPIC_IN_USE", harm=harm, acceptable=True)
    if action == DELETE and current is not None and (writes := _producer_evidence(change, current)):
        yield refuse(rule="KAFKA_TOPIC_IN_USE", harm=writes, acceptable=True)
    in_sync, replicas = (
        (change.replicas, change.replicas) if current is None else (current.in_sync, max(current.replicas))
    )
    if harm := _too_few_in_sync(change.settings, in_sync, replicas, capped=capped):
        yield refuse(rule="KAFKA_TOPIC_MIN_ISR", harm=harm, acceptable=True)
    if current is None or current.records == 0:
        return
    for key in _keeps_less(change, current):
        description = f"{key} from {format_current(key, current)} to {format_wanted(key, change.settings[key])}"
        records = "records" if current.records is None else _records(current)
        harm = f"with {description} Kafka may permanently delete records; the topic has {records}"
        yield refuse(rule="KAFKA_TOPIC_RETENTION", harm=harm, acceptable=True)
    if (change.partitions or 0) > current.partitions and "compact" in current.effective.get(POLICY, ""):
        harm = "it is compacted: with more partitions a key moves to another one, and its old value stays forever"
        yield refuse(rule="KAFKA_TOPIC_KEYS", harm=harm, acceptable=True)


def _too_few_in_sync(
    settings: Mapping[str, str | None], in_sync: int | None, replicas: int | None, *, capped: bool
) -> str:
    minimum = settings.get(MIN_ISR) or ""
    if not minimum.isdigit() or in_sync is None or replicas is None:
        return ""
    if effective_min_isr(int(minimum), replicas, capped=capped) > in_sync:
        return f"{MIN_ISR} {minimum} with {plural(in_sync, 'replica')} in sync: writes with acks=all fail"
    return ""


def require_same_topics(ids: Mapping[str, str | None], *, attempt: int) -> None:
    """Raise Refused before a deletion by name is retried, because a client may have recreated the topic."""
    if attempt > 1 and (without_id := [name for name, id in ids.items() if not id]):
        raise Refused(
            f"{format_list(without_id, 3)} may have been deleted by this job and recreated; Kafka before "
            f"2.8 has no topic IDs",
            hint="Run `bdops jobs abort`, then repeat the command if the topic should still be deleted.",
            code="KAFKA_TOPIC_CHANGED",
        )


def _producer_evidence(change: Change, current: LiveTopic) -> str | None:
    """Return the evidence of a producer. Records may have old timestamps, and retention may offset new ones."""
    pairs = ((change.end, current.end), (change.records, current.records))
    if (more := max((b - a for a, b in pairs if a is not None and b is not None), default=0)) > 0:
        return f"it has received {plural(more, 'record')} since the plan was made"
    if current.is_written is None:
        return "unknown whether it has a producer: not all its leaders respond"
    return f"it was written to in the last {format_duration(WRITTEN_WITHIN_S)}" if current.is_written else None


def _changed_since_plan(action: str, change: Change, current: LiveTopic | None) -> str | None:
    """Describe how another client has changed the topic since planning."""
    if action == CREATE:
        return None if current is None else "it now exists, and differs from the file"
    if current is None or current.id != change.id:
        return "it was deleted since the plan was made"
    if change.id is None and change.end is not None and current.end is not None and current.end < change.end:
        return "its logs are shorter than at planning time, so it may have been recreated"
    for key, value in change.settings.items():
        if not same_value(current.settings.get(key), value) and not same_value(
            current.settings.get(key), change.previous[key]
        ):
            return f"{key} is now {format_current(key, current)}"
    return None


def _keeps_less(change: Change, current: LiveTopic) -> Iterator[str]:
    return keeps_less(changed_settings(change.settings, current), current.effective)
