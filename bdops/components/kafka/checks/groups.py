"""Check consumer groups and the open transactions that block them."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import partial

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.kafka.checks.common import bootstrap_server, format_count_of_total, unavailable_findings
from bdops.components.kafka.facts.cluster import blamed_instances, instance_names, partition_key
from bdops.components.kafka.facts.groups import group_lags, offsets_retention_s, unable_to_commit
from bdops.components.kafka.facts.lag import Condition, GroupLag, LagRules, PartitionLag, window_s
from bdops.components.kafka.facts.tool_commands import reset_offsets_arguments
from bdops.components.kafka.state import (
    OFFSETS_TOPIC,
    TRANSACTIONS_TOPIC,
    KafkaState,
    OpenTransaction,
    Partition,
    split_partition,
)
from bdops.core.indexes import per_state
from bdops.core.units import format_duration, plural

_REBALANCING = frozenset({"PreparingRebalance", "CompletingRebalance", "Assigning", "Reconciling"})
_MIN_SAMPLE = 3
"""With fewer groups or partitions than this, a pattern among them may be chance."""


def lag_rules(limits: Limits) -> LagRules:
    """Return the lag rules for a check's thresholds."""
    default = LagRules()

    def limit(name: str, fallback: float) -> float:
        value = limits[name].warning if name in limits else None
        return fallback if value is None else value

    return LagRules(
        floor=int(limit("floor", default.floor)),
        window_s=limit("window", default.window_s),
        enough_s=limit("enough", default.enough_s),
    )


def _check_condition(condition: Condition, severity: Severity, state: KafkaState, limits: Limits) -> Verdict:
    lags = group_lags(state, lag_rules(limits))
    affected = [g for g in lags if any(p.condition is condition for p in g.notable)]
    # A group whose offsets change is able to commit.
    commits = condition in (Condition.LAGGING, Condition.REWOUND)
    blocked = {} if commits else unable_to_commit(state, OFFSETS_TOPIC, (g.group.name for g in affected))
    findings = [_group_finding(g, condition, severity, blocked.get(g.group.name)) for g in affected]
    summary = f"{format_count_of_total(len(affected), len(lags), 'group')} {condition.value}"
    if not affected:
        summary += f" ({_describe_window(state, lags, condition)})"
    abandoned = (
        [f"{topic} ({g.group.name})" for g in lags for topic in g.left] if condition is Condition.STOPPED else []
    )
    return Verdict(
        summary,
        (*findings, *_unknown_findings(state, lags)),
        (Metric(f"groups_{condition.value}", len(affected)), Metric("lag", sum(g.lag for g in lags))),
        advice=[_diagnose_condition(state, affected, condition, blocked) if affected else _diagnose_unlisted(state)],
        notices=[Advice("kafka.group.topics_abandoned", topics=abandoned)] if abandoned else [],
    )


def _describe_window(state: KafkaState, lags: Sequence[GroupLag], condition: Condition) -> str:
    span_s = window_s(state.group_samples or ())
    window = f"window {format_duration(span_s)}" if span_s else "one sample, no window yet"
    undecided = sum(g.condition is Condition.SHORT_WINDOW for g in lags)
    if undecided and condition is not Condition.STOPPED:
        return f"{window}, too short to evaluate {plural(undecided, 'group')}"
    return window


def _group_finding(group: GroupLag, condition: Condition, severity: Severity, unwritable: str | None) -> Finding:
    affected = [p for p in group.partitions if p.condition is condition]
    largest = max(affected, key=lambda p: p.lag or 0)
    note = f"; its offsets partition {unwritable} rejects writes" if unwritable else ""
    detail = (
        f"{len(affected)} of {plural(len(group.partitions), 'partition')}, lag {group.lag}; "
        f"worst {largest.partition}: {largest.why}{note}"
    )
    return Finding(group.group.name, severity, detail)


def _diagnose_condition(
    state: KafkaState, affected: Sequence[GroupLag], condition: Condition, blocked: Mapping[str, str]
) -> Advice | None:
    if blocked:
        return _diagnose_blocked_commits(blocked)
    if condition is Condition.STALLED:
        return _diagnose_stalled(state, affected)
    if condition is Condition.STOPPED and (retention_s := offsets_retention_s(state)) is not None:
        return Advice("kafka.group.stopped", retention=retention_s)
    return None


def _diagnose_blocked_commits(blocked: Mapping[str, str]) -> Advice:
    client, partition = next(iter(blocked.items()))
    return Advice("kafka.group.commits_rejected", client=client, partition=partition)


def _diagnose_stalled(state: KafkaState, groups: Sequence[GroupLag]) -> Advice | None:
    stalled = [(g, p) for g in groups for p in g.partitions if p.condition is Condition.STALLED]
    if len(stalled) == 1 and (advice := _diagnose_one_partition(state, *stalled[0])):
        return advice
    for lag in groups:
        if lag.condition is Condition.STALLED and lag.group.state in _REBALANCING:
            return Advice("kafka.group.rebalancing", group=lag.group.name)
    if all(p.committed is None for _, p in stalled):
        group, topic = groups[0].group.name, split_partition(stalled[0][1].partition)[0]
        arguments = _reset_arguments([(g.group.name, p.partition) for g, p in stalled])
        return Advice("kafka.group.new_partitions", group=group, topic=topic, arguments=arguments)
    return _diagnose_coordinator(state, groups)


def _diagnose_one_partition(state: KafkaState, lag: GroupLag, stalled: PartitionLag) -> Advice | None:
    """Advise if one partition of a group is stalled while the others advance. Usually one record is the cause."""
    if stalled.committed is None:
        return None
    if stalled.deleted:
        arguments = _reset_arguments([(lag.group.name, stalled.partition)])
        return Advice("kafka.group.offset_deleted", partition=stalled.partition, arguments=arguments)
    if len(lag.partitions) < _MIN_SAMPLE:
        return None
    topic, number = split_partition(stalled.partition)
    server = bootstrap_server(state)
    return Advice("kafka.group.poison_record", topic=topic, number=number, offset=stalled.committed, server=server)


def _diagnose_coordinator(state: KafkaState, stalled: Sequence[GroupLag]) -> Advice | None:
    first = stalled[0].group
    if first.coordinator is None:
        return None
    is_shared = len(stalled) >= _MIN_SAMPLE and all(g.group.coordinator == first.coordinator for g in stalled)
    if is_shared and any(g.coordinator not in (first.coordinator, None) for g in state.groups or ()):
        return Advice("kafka.group.shared_coordinator", groups=len(stalled), broker=first.coordinator)
    return Advice("kafka.group.stalled", group=first.name, broker=first.coordinator)


def _reset_arguments(partitions: Sequence[tuple[str, str]], *options: str) -> list[str]:
    """Return the arguments that reset the first group's listed partitions of the first topic to the earliest offset."""
    group, topic = partitions[0][0], split_partition(partitions[0][1])[0]
    own = [split_partition(partition) for name, partition in partitions if name == group]
    return reset_offsets_arguments(
        group, topic, (number for name, number in own if name == topic), "earliest", *options
    )


def _unknown_findings(state: KafkaState, lags: Sequence[GroupLag]) -> Iterator[Finding]:
    """Yield the groups that cannot be evaluated, and the offsets partitions whose groups cannot be listed."""
    for lag in lags:
        if unknown := {p.partition for p in lag.notable if p.condition is Condition.UNKNOWN}:
            detail = f"the log end offset of {plural(len(unknown), 'partition')} is unknown"
            yield Finding(lag.group.name, Severity.UNKNOWN, detail, _blame_unavailable(state, unknown))
    for name in _offline_offsets_partitions(state):
        detail = "offline, so its groups cannot be listed"
        yield Finding(name, Severity.UNKNOWN, detail, _blame_unavailable(state, {name}))
    yield from unavailable_findings(state, "groups")


def _offline_offsets_partitions(state: KafkaState) -> list[str]:
    topics = (t for t in state.topics or () if t.name == OFFSETS_TOPIC)
    return [partition_key(t, p) for t in topics for p in t.partitions if not p.has_leader]


def _diagnose_unlisted(state: KafkaState) -> Advice | None:
    return Advice("kafka.group.offsets_partition_offline") if _offline_offsets_partitions(state) else None


def _blame_unavailable(state: KafkaState, partitions: Collection[str]) -> tuple[str, ...]:
    """Return the instances that keep the leaders of these partitions from responding.

    A new leader reports no log end offset until its followers have caught up (KIP-207), so the out-of-sync replicas are
    to blame. If all are in sync, the leader itself has just stopped.
    """
    by_name = _partitions_by_name(state)
    brokers: set[int] = set()
    for partition in (by_name[name] for name in partitions if name in by_name):
        leader = () if partition.leader is None else (partition.leader,)
        brokers.update({*partition.replicas} - {*partition.isr} or leader)
    return blamed_instances(sorted(brokers), instance_names(state))


@per_state
def _partitions_by_name(state: KafkaState) -> dict[str, Partition]:
    return {partition_key(topic, partition): partition for topic, partition in state.partitions()}


def _consumed(lag: GroupLag) -> list[PartitionLag]:
    return [p for p in lag.notable if p.condition is not Condition.LEFT]


def _out_of_range_findings(lag: GroupLag) -> Iterator[Finding]:
    if beyond := [p for p in _consumed(lag) if p.beyond]:
        largest = max(beyond, key=lambda p: p.beyond)
        detail = f"{plural(len(beyond), 'partition')} committed beyond the log end; {largest.partition}: {largest.why}"
        yield Finding(lag.group.name, Severity.WARNING, detail)
    if deleted := [p for p in _consumed(lag) if p.deleted]:
        largest = max(deleted, key=lambda p: p.deleted)
        detail = (
            f"{plural(sum(p.deleted for p in deleted), 'record')} deleted unread in "
            f"{plural(len(deleted), 'partition')}; "
            f"most in {largest.partition}: {largest.deleted}"
        )
        yield Finding(lag.group.name, Severity.WARNING, detail)


def _check_out_of_range(state: KafkaState, limits: Limits) -> Verdict:
    lags = group_lags(state, lag_rules(limits))
    findings = [finding for lag in lags for finding in _out_of_range_findings(lag)]
    count = len({f.object for f in findings})
    return Verdict(
        f"offsets are out of range for {count} of {plural(len(lags), 'group')}",
        (*findings, *_unknown_findings(state, lags)),
        (Metric("groups_outside_log", count),),
        advice=[_diagnose_out_of_range(lags) if findings else _diagnose_unlisted(state)],
    )


def _diagnose_out_of_range(lags: Sequence[GroupLag]) -> Advice:
    # Offsets beyond the end come first: once the log grows past them, records are skipped without a trace.
    consumed = [(lag.group.name, p) for lag in lags for p in _consumed(lag)]
    if beyond := [(group, p.partition) for group, p in consumed if p.beyond]:
        return Advice("kafka.group.offset_beyond_end", arguments=_reset_arguments(beyond, "--dry-run"))
    deleted = [(group, p.partition) for group, p in consumed if p.deleted]
    return Advice("kafka.group.records_deleted_unread", arguments=_reset_arguments(deleted, "--dry-run"))


def _transaction_finding(
    state: KafkaState, transaction: OpenTransaction, limit: Threshold, blocked: Mapping[str, str]
) -> Finding | None:
    age_s = (state.taken_at - transaction.since).total_seconds()
    severity = Severity.CRITICAL if transaction.hanging else limit.severity(age_s)
    if severity is Severity.OK:
        return None
    producer = f"{transaction.producer} ({transaction.name})" if transaction.name else transaction.producer
    status = "is hanging; last write" if transaction.hanging else "is open; started"
    unwritable = blocked.get(transaction.name or "")
    note = f"; its state partition {unwritable} rejects writes" if unwritable else ""
    detail = (
        f"a transaction of producer {producer} {status} {format_duration(age_s)} ago; "
        f"it blocks {plural(transaction.held, 'record')} from offset {transaction.start}{note}"
    )
    return Finding(transaction.partition, severity, detail)


def _check_transactions(state: KafkaState, limits: Limits) -> Verdict:
    transactions = state.group_samples[-1].transactions if state.group_samples else ()
    blocked = unable_to_commit(state, TRANSACTIONS_TOPIC, (t.name for t in transactions if t.name))
    findings = [f for t in transactions if (f := _transaction_finding(state, t, limits["open"], blocked))]
    unavailable, metrics = unavailable_findings(state, "transactions"), (Metric("transactions", len(findings)),)
    if not findings:
        error = next((error for key, error in state.unread.items() if key.partition("/")[0] == "transactions"), None)
        return Verdict(f"unknown: {error}" if error else "no long transaction blocks consumers", unavailable, metrics)
    if hanging := [t for t in transactions if t.hanging]:
        advice = [Advice("kafka.transaction.hanging", partition=hanging[0].partition)]
    else:
        advice = [_diagnose_blocked_commits(blocked)] if blocked else []
    summary = f"consumers are blocked by {plural(len(findings), 'open transaction')}"
    return Verdict(summary, (*findings, *unavailable), metrics, advice=advice)


_COMMIT_FIELDS = ("topics", "topic_configs", "broker_configs")
"""The state fields that show whether commits can be written, and how long offsets are kept."""


def _group_check(
    code: str, evaluate: Callable[[KafkaState, Limits], Verdict], uses: tuple[str, ...] = ("topics",)
) -> Check[KafkaState]:
    limits = (
        Threshold("floor", "", 100, None),
        Threshold("window", "s", 600, None),
        Threshold("enough", "s", 60, None),
    )
    return Check(code, evaluate, needs=("groups", "group_samples"), uses=uses, thresholds=limits)


TRANSACTION_OPEN: Check[KafkaState] = Check(
    "KAFKA_TRANSACTION_OPEN",
    _check_transactions,
    needs=("group_samples",),
    uses=_COMMIT_FIELDS,
    thresholds=(Threshold("open", "s", 300, 3600),),
)
CHECKS: tuple[Check[KafkaState], ...] = (
    _group_check(
        "KAFKA_GROUP_STOPPED", partial(_check_condition, Condition.STOPPED, Severity.CRITICAL), _COMMIT_FIELDS
    ),
    _group_check(
        "KAFKA_GROUP_STALLED", partial(_check_condition, Condition.STALLED, Severity.CRITICAL), _COMMIT_FIELDS
    ),
    _group_check("KAFKA_GROUP_REWOUND", partial(_check_condition, Condition.REWOUND, Severity.CRITICAL)),
    _group_check("KAFKA_GROUP_LAGGING", partial(_check_condition, Condition.LAGGING, Severity.WARNING)),
    _group_check("KAFKA_GROUP_SILENT", partial(_check_condition, Condition.SILENT, Severity.WARNING), _COMMIT_FIELDS),
    _group_check("KAFKA_GROUP_OUTSIDE_LOG", _check_out_of_range),
    TRANSACTION_OPEN,
)
