"""What makes topics as a file has them: the steps, their gate, and the way back. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial

from bdops.components.kafka.facts.min_isr import effective_min_isr
from bdops.components.kafka.facts.retention import POLICY, keeps_less
from bdops.components.kafka.operations.topics.difference import (
    WRITTEN_WITHIN_S,
    Live,
    changed_settings,
    value_now,
    value_wanted,
)
from bdops.components.kafka.operations.topics.file import Wanted, is_internal, same
from bdops.components.kafka.snapshots.restore import MIN_ISR
from bdops.core.gate import Permission, Reason
from bdops.core.plan import GATE, Target, not_undone
from bdops.core.step_arguments import as_json
from bdops.core.units import format_duration, format_list, plural
from bdops.errors import Refused, UsageError

ACTS = CREATE, CHANGE, DELETE = "create-topic", "change-topic", "delete-topic"


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """What a step is told of one topic. `id` is that of the topic which the plan found.

    `partitions`: how many it is to have; None: they stay. `settings` are those that change, `previous` what the topic
    had of its own instead; None is none of its own. `records`: how many the plan found in one that is deleted,
    and `end` where its logs ended (see Live). `planned_at_ms` is the time of the plan, or 0 if it is unknown.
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
    """Raises UsageError for a topic of the file, and for one of Kafka's own."""
    for name in names:
        if name in wanted:
            raise UsageError(f"--delete {name}: the file has this topic", hint="take it out of the file first")
        if is_internal(name):
            raise UsageError(f"--delete {name}: this topic belongs to Kafka itself", hint="bdops does not delete it")


def apply_targets(
    wanted: Mapping[str, Wanted], live: Mapping[str, Live], delete: Sequence[str], now_ms: int = 0
) -> tuple[Target, ...]:
    """One target for each topic that changes; deletions last. Raises UsageError for one of those that is not there."""
    targets = []
    for name, topic in sorted(wanted.items()):
        now = live.get(name)
        if now is None:
            settings = {key: value for key, value in topic.settings.items() if value is not None}
            change = Change(topic=name, partitions=topic.partitions, replicas=topic.replicas, settings=settings)
            copies = plural(topic.replicas, "replica") if topic.replicas else "replicas as the brokers choose"
            told = (f"{key} {value_wanted(key, value)}" for key, value in settings.items())
            targets.append(_target(CREATE, change, ", ".join((plural(topic.partitions, "partition"), copies, *told))))
        elif (changed := changed_settings(topic.settings, now)) or topic.partitions > now.partitions:
            change = _change(
                name, now, changed, topic.partitions if topic.partitions > now.partitions else None, now_ms
            )
            targets.append(_target(CHANGE, change, _told(change, now)))
    for name in dict.fromkeys(delete):
        if name not in live:
            raise UsageError(f"--delete {name}: there is no such topic", hint="bdops kafka topics")
        note = f"with {_records(live[name])} and all groups' offsets of it. This cannot be undone"
        change = Change(topic=name, id=live[name].id, records=live[name].records, end=live[name].end)
        targets.append(_target(DELETE, change, note, rank=1))
    return tuple(targets)


def back_targets(
    changes: Sequence[Change], live: Mapping[str, Live], now_ms: int = 0, *, capped: bool = True
) -> tuple[Target, ...]:
    """Targets that put settings back, where they still are what the steps set. Topics and partitions stay.

    They pass the same gate as any other change.
    """
    targets: list[Target] = []
    for done in changes:
        now = live.get(done.topic)
        if now is None or now.id != done.id:
            continue
        back = {k: v for k, v in done.previous.items() if same(now.settings.get(k), done.settings[k])}
        if harm := _too_few_in_sync(back, now.in_sync, max(now.replicas), capped=capped):
            targets += not_undone([done.topic], f"{harm}. Undo again when more are in sync")
            del back[MIN_ISR]
        if back:
            change = _change(done.topic, now, back, None, now_ms)
            note = _told(change, now) + ("; Kafka may then delete records" if any(_keeps_less(change, now)) else "")
            targets.append(_target(CHANGE, change, note))
    return tuple(targets)


def _change(name: str, now: Live, settings: Mapping[str, str | None], partitions: int | None, now_ms: int) -> Change:
    previous = {key: now.settings.get(key) for key in settings}
    return Change(
        topic=name, id=now.id, partitions=partitions, settings=settings, previous=previous, planned_at_ms=now_ms
    )


def _target(act: str, change: Change, note: str, rank: int = 0) -> Target:
    return Target(name=change.topic, acts=(GATE, act), rank=rank, role="topic", note=note, args=as_json(change))


def _told(change: Change, now: Live) -> str:
    told = [f"{key} from {value_now(key, now)} to {value_wanted(key, v)}" for key, v in change.settings.items()]
    if change.partitions:
        told.append(f"from {now.partitions} to {change.partitions} partitions, for good: keys go to other partitions")
    return "; ".join(told)


def _records(now: Live) -> str:
    # Offsets are counted: compaction and transactions leave gaps between them.
    return "all its records" if now.records is None else f"up to {plural(now.records, 'record')}"


def is_done(act: str, change: Change, now: Live | None) -> bool:
    """Whether the topic is as the step wants it. One that was made anew after its deletion is another topic."""
    if act == DELETE:
        return now is None or now.id != change.id
    if now is None:
        # A topic that was deleted meanwhile needs no change, and must not block the other topics.
        return act == CHANGE
    return now.partitions >= (change.partitions or 0) and not changed_settings(change.settings, now)


def against(
    act: str, change: Change, now: Live | None, readers: Sequence[str] | str = (), *, capped: bool = True
) -> Iterator[Reason]:
    """Why a step must not be carried out now. `readers`: groups whose members read it, or why that is unknown."""
    refuse = partial(Reason, verdict=Permission.REFUSE, objects=(change.topic,))
    if is_done(act, change, now):
        return
    if meanwhile := _meanwhile(act, change, now):
        yield refuse(rule="KAFKA_TOPIC_CHANGED", harm=f"{meanwhile}; abort the job, and apply the file again")
        return
    if act == DELETE and readers:
        harm = (
            f"who reads it is not known: {readers}"
            if isinstance(readers, str)
            else f"read by {format_list(readers, 3)}"
        )
        yield refuse(rule="KAFKA_TOPIC_IN_USE", harm=harm, acceptable=True)
    if act == DELETE and now is not None and (writes := _writes(change, now)):
        yield refuse(rule="KAFKA_TOPIC_IN_USE", harm=writes, acceptable=True)
    in_sync, replicas = (change.replicas, change.replicas) if now is None else (now.in_sync, max(now.replicas))
    if harm := _too_few_in_sync(change.settings, in_sync, replicas, capped=capped):
        yield refuse(rule="KAFKA_TOPIC_MIN_ISR", harm=harm, acceptable=True)
    if now is None or now.records == 0:
        return
    for key in _keeps_less(change, now):
        what = f"{key} from {value_now(key, now)} to {value_wanted(key, change.settings[key])}"
        harm = f"with {what} Kafka may delete records for good; the topic has {_records(now)}"
        yield refuse(rule="KAFKA_TOPIC_RETENTION", harm=harm.replace("all its ", ""), acceptable=True)
    if (change.partitions or 0) > now.partitions and "compact" in now.effective.get(POLICY, ""):
        harm = "it is compacted: with more partitions a key goes to another one, and its old value stays for ever"
        yield refuse(rule="KAFKA_TOPIC_KEYS", harm=harm, acceptable=True)


def _too_few_in_sync(
    settings: Mapping[str, str | None], in_sync: int | None, replicas: int | None, *, capped: bool
) -> str:
    least = settings.get(MIN_ISR) or ""
    if not least.isdigit() or in_sync is None or replicas is None:
        return ""
    if effective_min_isr(int(least), replicas, capped=capped) > in_sync:
        return f"{MIN_ISR} {least} with {plural(in_sync, 'replica')} in sync: writes with acks=all fail"
    return ""


def require_same_topics(ids: Mapping[str, str | None], *, attempt: int) -> None:
    """Raises Refused before a deletion by name is sent again: a client may have made the topic anew since."""
    if attempt > 1 and (nameless := [name for name, id in ids.items() if not id]):
        raise Refused(
            f"{format_list(nameless, 3)} may have been deleted by this job and made anew: before Kafka 2.8 "
            f"nothing tells",
            hint="`bdops jobs abort`; then run the command again, if the topic is still to go",
            code="KAFKA_TOPIC_CHANGED",
        )


def _writes(change: Change, now: Live) -> str | None:
    """What shows a producer. Records may carry old times, and retention may delete as many as are written."""
    pairs = ((change.end, now.end), (change.records, now.records))
    if (more := max((b - a for a, b in pairs if a is not None and b is not None), default=0)) > 0:
        return f"somebody writes to it: it has got {plural(more, 'record')} since the plan"
    if now.is_written is None:
        return "whether somebody writes to it is not known: not all its leaders answer"
    return f"it was written to in the last {format_duration(WRITTEN_WITHIN_S)}" if now.is_written else None


def _meanwhile(act: str, change: Change, now: Live | None) -> str | None:
    """What somebody else has done to the topic since the plan."""
    if act == CREATE:
        return None if now is None else "it is there by now, and not as the file has it"
    if now is None or now.id != change.id:
        return "it was deleted since the plan was made"
    if change.id is None and change.end is not None and now.end is not None and now.end < change.end:
        return "its logs are shorter than the plan found them: it may have been made anew"
    for key, value in change.settings.items():
        if not same(now.settings.get(key), value) and not same(now.settings.get(key), change.previous[key]):
            return f"{key} is {value_now(key, now)} by now"
    return None


def _keeps_less(change: Change, now: Live) -> Iterator[str]:
    return keeps_less(changed_settings(change.settings, now), now.effective)
