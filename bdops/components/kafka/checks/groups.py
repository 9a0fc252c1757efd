"""Consumer groups: stopped, stalled, rewound, lagging."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.kafka.checks.configuration import offsets_kept_s
from bdops.components.kafka.checks.coordinators import hint_of_commits, hint_of_shared, refused
from bdops.components.kafka.checks.offsets_out_of_range import hint_of_outside
from bdops.components.kafka.facts.cluster import not_answering, partition_key, unavailable_findings
from bdops.components.kafka.facts.lag import Condition, GroupLag, Rules, judged_groups, window_s
from bdops.components.kafka.facts.tool_commands import reset_offsets
from bdops.components.kafka.state import (
    OFFSETS_TOPIC,
    TRANSACTIONS_TOPIC,
    GroupSample,
    KafkaState,
    OpenTransaction,
    split_partition,
)
from bdops.core.indexes import per_state
from bdops.core.shell import command
from bdops.core.units import format_duration, format_list, plural


def lag_rules(limits: Limits) -> Rules:
    """The rules with the limits of a check."""
    default = Rules()

    def limit(name: str, otherwise: float) -> float:
        return limits[name].warning if name in limits and limits[name].warning is not None else otherwise  # type: ignore[return-value]

    return Rules(
        floor=int(limit("floor", default.floor)),
        window_s=limit("window", default.window_s),
        enough_s=limit("enough", default.enough_s),
    )


def group_lags(state: KafkaState, rules: Rules) -> tuple[GroupLag, ...]:
    """Every group of the state, judged."""
    known = _lags_by_rules(state)
    if rules not in known:
        known[rules] = judged_groups(state.groups or (), _samples_of_what_is_there(state), rules)
    return known[rules]


@per_state
def _lags_by_rules(state: KafkaState) -> dict[Rules, tuple[GroupLag, ...]]:
    """Return the state's cache for `group_lags`."""
    return {}


def _samples_of_what_is_there(state: KafkaState) -> tuple[GroupSample, ...]:
    """The samples without partitions that topics have no more.

    A topic that is made anew with fewer partitions leaves groups with offsets of the others. Nobody can read those, and
    they have no log end to be asked for.
    """
    samples = state.group_samples or ()
    newest = samples[-1].offsets.values() if samples and state.topics is not None else ()
    endless = {name for offsets in newest for name, (_, end) in offsets.items() if end is None}
    if not endless:
        return samples
    topics = {split_partition(name)[0] for name in endless}
    gone = endless - {partition_key(t, p) for t in state.topics or () if t.name in topics for p in t.partitions}
    if not gone:
        return samples
    return tuple(
        replace(s, offsets={g: {n: o for n, o in mine.items() if n not in gone} for g, mine in s.offsets.items()})
        for s in samples
    )


def _hint_of_unlisted(state: KafkaState) -> str | None:
    """What to do where groups are not listed for want of a leader: bdops did ask."""
    if not _unlisted(state):
        return None
    return "those groups cannot commit or join either: bring the partition's leader back, see KAFKA_OFFLINE_PARTITIONS"


def _judge(condition: Condition, severity: Severity) -> Callable[[KafkaState, Limits], Verdict]:
    def judge(state: KafkaState, limits: Limits) -> Verdict:
        lags = group_lags(state, lag_rules(limits))
        found = [g for g in lags if any(p.condition is condition for p in g.notable)]
        # Whose offsets move can commit.
        unkept = {} if condition in _COMMITS else refused(state, OFFSETS_TOPIC, (g.group.name for g in found))
        findings = [_finding(g, condition, severity, unkept.get(g.group.name)) for g in found]
        bad = len(findings)
        summary = (
            f"{bad} of {plural(len(lags), 'group')} {condition.value}"
            if bad
            else f"none of {plural(len(lags), 'group')} {condition.value}"
        )
        summary += f" ({_window(state)}"
        short = sum(g.condition is Condition.SHORT_WINDOW for g in lags)
        if short and condition is not Condition.STOPPED:
            summary += f", too short to judge {plural(short, 'group')} yet"
        summary += ")" + (_left(lags) if condition is Condition.STOPPED else "")
        return Verdict(
            summary,
            (*findings, *_unknown_ends(state, lags), *_unlisted(state), *unavailable_findings(state, "groups")),
            (Metric(f"groups_{condition.value}", bad), Metric("lag", sum(g.lag for g in lags))),
            hint=(
                _hint_of_unkept(unkept)
                or _hint_of_one_record(found, condition)
                or _hint_of_rebalancing(lags, condition)
                or _hint_of_never_read(found, condition)
                or _hint_of_stopped(state, condition)
                or _hint_of_coordinator(state, found, condition)
            )
            if bad
            else _hint_of_unlisted(state),
        )

    return judge


def _left(lags: Iterable[GroupLag]) -> str:
    """Topics that groups have left behind: no alarm, as most did so on purpose."""
    found = [f"{topic} ({g.group.name})" for g in lags for topic in g.left]
    return f"; not consumed any more: {format_list(found, 3)}" if found else ""


_COMMITS = frozenset({Condition.LAGGING, Condition.REWOUND})


def _hint_of_unkept(unkept: Mapping[str, str]) -> str | None:
    """What to do where it is Kafka that does not take the offsets of a group."""
    if not unkept:
        return None
    group, partition = next(iter(unkept.items()))
    return (
        f"{group} is not at fault: it cannot join or commit before {partition} takes writes again. Bring back the "
        "replicas that are missing there, see KAFKA_UNDER_MIN_ISR"
    )


def _hint_of_coordinator(state: KafkaState, found: Sequence[GroupLag], condition: Condition) -> str | None:
    if condition is not Condition.STALLED:
        return None
    return hint_of_shared([g.group for g in found], state.groups or ()) or hint_of_commits(found[0].group)


def _hint_of_stopped(state: KafkaState, condition: Condition) -> str | None:
    """Until when to start an application: Kafka keeps the offsets of a group without members for a time (KIP-211)."""
    kept_s = offsets_kept_s(state)
    if condition is not Condition.STOPPED or kept_s is None:
        return None
    return (
        f"start the application. Kafka forgets where it was {format_duration(kept_s)} after it stopped "
        "(offsets.retention.minutes). It would then skip what is there, or read all of it again\n"
        "If it runs, its consumers hang or were put out of the group (`max.poll.interval.ms`): read its log, and "
        "restart it"
    )


_REBALANCING = frozenset({"PreparingRebalance", "CompletingRebalance", "Assigning", "Reconciling"})


def _hint_of_rebalancing(lags: Iterable[GroupLag], condition: Condition) -> str | None:
    """What to do where a group that gets nowhere is handing out its partitions at this moment."""
    found = [g.group for g in lags if g.condition is condition and g.group.state in _REBALANCING]
    if condition is not Condition.STALLED or not found:
        return None
    return (
        f"{found[0].name} is {found[0].state}: it rebalances again and again. Its members restart, or need longer than "
        "max.poll.interval.ms for what they fetch: let them fetch less (max.poll.records), or give them more time"
    )


def _hint_of_one_record(found: Iterable[GroupLag], condition: Condition) -> str | None:
    """What to do where one partition of a group stands still, and the others do not: most often it is one record."""
    stuck = [(g, p) for g in found for p in g.partitions if p.condition is condition]
    if condition is not Condition.STALLED or len(stuck) != 1:
        return None
    ((group, p),) = stuck
    if p.committed is None:
        return None
    topic, number = split_partition(p.partition)
    if p.deleted:
        return (
            f"offset {p.committed} of {p.partition} is deleted, and the application does not go on with what is left. "
            f"Stop it, then `{reset_offsets(group.group.name, topic, [number], 'earliest')}`, and start it"
        )
    if len(group.partitions) < _SOME:
        return None
    record = ("--partition", number, "--offset", p.committed, "--max-messages", 1)
    return (
        f"only {p.partition} stands still. Is there a record that the application cannot take? Look at it: "
        f"`{command('kafka-console-consumer.sh --topic', topic, *record)}`. "
        f"To skip it, stop the group, then `{reset_offsets(group.group.name, topic, [number], '+1')}`. "
        "Else the member that has this partition hangs: restart it"
    )


_SOME = 3
"""Of fewer partitions one that stands still says little about the others."""


def _hint_of_never_read(found: Iterable[GroupLag], condition: Condition) -> str | None:
    """What to do where members have not heard of new partitions. Most begin at the end, and skip what is there."""
    new = [(g.group.name, p.partition) for g in found for p in g.partitions if p.condition is condition]
    never = [(g.group.name, p.partition) for g in found for p in g.partitions if p.committed is None]
    if not never or len(never) < len(new):
        return None
    group, (topic, _) = never[0][0], split_partition(never[0][1])
    # All of them: what is left out is skipped when the consumers start.
    parts = [split_partition(partition) for name, partition in never if name == group]
    reset = reset_offsets(group, topic, (number for of, number in parts if of == topic), "earliest")
    return (
        f"has {topic} got new partitions? Stop the consumers of {group}, then `{reset}`, and start them. "
        "A restart alone may skip what is there (auto.offset.reset=latest)"
    )


def _window(state: KafkaState) -> str:
    span_s = window_s(state.group_samples or ())
    return f"window {format_duration(span_s)}" if span_s else "one sample: no window yet"


def _unknown_ends(state: KafkaState, lags: Iterable[GroupLag]) -> list[Finding]:
    endless = {g.group.name: {p.partition for p in g.notable if p.condition is Condition.UNKNOWN} for g in lags}
    return [
        Finding(
            group,
            Severity.UNKNOWN,
            f"the log end of {plural(len(partitions), 'partition')} is not known",
            not_answering(state, partitions),
        )
        for group, partitions in endless.items()
        if partitions
    ]


def _finding(group: GroupLag, condition: Condition, severity: Severity, unkept: str | None) -> Finding:
    bad = [p for p in group.partitions if p.condition is condition]
    worst = max(bad, key=lambda p: p.lag or 0)
    return Finding(
        group.group.name,
        severity,
        f"{len(bad)} of {plural(len(group.partitions), 'partition')}, lag {group.lag}; worst {worst.partition}: "
        f"{worst.why}" + (f"; its offsets are kept in {unkept}, which takes no writes" if unkept else ""),
    )


def _judge_outside(state: KafkaState, limits: Limits) -> Verdict:
    lags = group_lags(state, lag_rules(limits))
    findings = []
    for group in lags:
        consumed = [p for p in group.notable if p.condition is not Condition.LEFT]
        if bad := [p for p in consumed if p.beyond]:
            worst = max(bad, key=lambda p: p.beyond)
            text = f"{plural(len(bad), 'partition')} committed beyond the log's end; {worst.partition}: {worst.why}"
            findings.append(Finding(group.group.name, Severity.WARNING, text))
        if bad := [p for p in consumed if p.deleted]:
            worst = max(bad, key=lambda p: p.deleted)
            count = plural(sum(p.deleted for p in bad), "record")
            text = (
                f"{count} deleted unread in {plural(len(bad), 'partition')}; most in {worst.partition}: {worst.deleted}"
            )
            findings.append(Finding(group.group.name, Severity.WARNING, text))
    bad_groups = len({f.object for f in findings})
    summary = (
        f"{bad_groups} of {plural(len(lags), 'group')} with offsets outside the log"
        if findings
        else f"the offsets of {plural(len(lags), 'group')} are inside the log"
    )
    return Verdict(
        summary,
        (*findings, *_unknown_ends(state, lags), *_unlisted(state), *unavailable_findings(state, "groups")),
        (Metric("groups_outside_log", bad_groups),),
        hint=hint_of_outside(lags) if bad_groups else _hint_of_unlisted(state),
    )


def _judge_transactions(state: KafkaState, limits: Limits) -> Verdict:
    limit = limits["open"]
    findings = []
    found = state.group_samples[-1].transactions if state.group_samples else ()
    unkept = refused(state, TRANSACTIONS_TOPIC, (t.name for t in found if t.name))
    for t in found:
        age_s = (state.taken_at - t.since).total_seconds()
        severity = Severity.CRITICAL if t.hanging else limit.severity(age_s)
        if severity is Severity.OK:
            continue
        whose = f"producer {t.producer}" + (f" ({t.name})" if t.name else "")
        what = "hangs: no coordinator knows it; last written" if t.hanging else "is open; begun"
        held = f"{plural(t.held, 'record')} behind offset {t.start} held back"
        if t.name and t.name in unkept:
            held += f"; it is kept in {unkept[t.name]}, which takes no writes"
        findings.append(
            Finding(t.partition, severity, f"a transaction of {whose} {what} {format_duration(age_s)} ago; {held}")
        )
    unread = next((why for key, why in state.unread.items() if key.partition("/")[0] == "transactions"), None)
    summary = (
        f"{plural(len(findings), 'open transaction')} holding consumers back"
        if findings
        else f"not known: {unread}"
        if unread
        else "no transaction holds consumers back for long"
    )
    hanging = [t for t in found if t.hanging]
    return Verdict(
        summary,
        (*findings, *unavailable_findings(state, "transactions")),
        (Metric("transactions", len(findings)),),
        hint=_hint_of_hanging(hanging[0]) if hanging else _hint_of_unkept(unkept) if findings else None,
    )


def _hint_of_hanging(transaction: OpenTransaction) -> str:
    return (
        f"nobody will end it: `{command('bdops kafka transactions abort', transaction.partition, '--dry-run')}`. "
        "What it wrote is then never read by read_committed consumers"
    )


def _unlisted(state: KafkaState) -> tuple[Finding, ...]:
    """Groups whose coordinator's partition has no leader are listed by nobody."""
    return tuple(
        Finding(
            f"{t.name}-{p.id}",
            Severity.UNKNOWN,
            "it has no leader, so the groups that are kept in it are not listed",
            not_answering(state, {partition_key(t, p)}),
        )
        for t in state.topics or ()
        if t.name == OFFSETS_TOPIC
        for p in t.partitions
        if not p.is_led
    )


_KEPT = ("topics", "topic_configs", "broker_configs")
"""What tells whether offsets and transactions can be written, and for how long offsets stay."""
_FLOOR = Threshold("floor", "", 100, None)
_WINDOW = Threshold("window", "s", 600, None)
_ENOUGH = Threshold("enough", "s", 60, None)

TRANSACTION_OPEN: Check[KafkaState] = Check(
    "KAFKA_TRANSACTION_OPEN",
    _judge_transactions,
    needs=("group_samples",),
    uses=_KEPT,
    thresholds=(Threshold("open", "s", 300, 3600),),
)
CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_GROUP_STOPPED",
        _judge(Condition.STOPPED, Severity.CRITICAL),
        needs=("groups", "group_samples"),
        uses=_KEPT,
        thresholds=(_FLOOR, _WINDOW, _ENOUGH),
    ),
    Check(
        "KAFKA_GROUP_STALLED",
        _judge(Condition.STALLED, Severity.CRITICAL),
        needs=("groups", "group_samples"),
        uses=_KEPT,
        thresholds=(_FLOOR, _WINDOW, _ENOUGH),
    ),
    Check(
        "KAFKA_GROUP_REWOUND",
        _judge(Condition.REWOUND, Severity.CRITICAL),
        needs=("groups", "group_samples"),
        uses=("topics",),
        thresholds=(_FLOOR, _WINDOW, _ENOUGH),
    ),
    Check(
        "KAFKA_GROUP_LAGGING",
        _judge(Condition.LAGGING, Severity.WARNING),
        needs=("groups", "group_samples"),
        uses=("topics",),
        thresholds=(_FLOOR, _WINDOW, _ENOUGH),
    ),
    Check(
        "KAFKA_GROUP_SILENT",
        _judge(Condition.SILENT, Severity.WARNING),
        needs=("groups", "group_samples"),
        uses=_KEPT,
        thresholds=(_FLOOR, _WINDOW, _ENOUGH),
    ),
    Check(
        "KAFKA_GROUP_OUTSIDE_LOG",
        _judge_outside,
        needs=("groups", "group_samples"),
        uses=("topics",),
        thresholds=(_FLOOR, _WINDOW, _ENOUGH),
    ),
    TRANSACTION_OPEN,
)
