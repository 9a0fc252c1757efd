"""Check that partitions have a leader, are fully replicated and accept writes."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict, worst
from bdops.components.kafka.checks.broker_ids import diagnose_removed, diagnose_renumbered
from bdops.components.kafka.checks.common import bootstrap_server, format_count_of_total, impact_note, labels
from bdops.components.kafka.checks.lagging_replicas import diagnose_lagging_replicas
from bdops.components.kafka.checks.last_replica import diagnose_down_last_replica, diagnose_failed_disks
from bdops.components.kafka.facts.cluster import (
    adding_replicas,
    blamed_instances,
    broker_labels,
    down_brokers,
    expected_broker_count,
    instance_names,
    min_isr,
    partition_key,
    required_in_sync,
)
from bdops.components.kafka.facts.partitions import leaderless, partition_count, under_replicated
from bdops.components.kafka.state import KafkaState, Partition, Topic
from bdops.core.indexes import per_state
from bdops.core.units import plural

_Evaluate = Callable[[KafkaState, Limits], Verdict | None]


@per_state
def isolated_leader(state: KafkaState) -> int | None:
    """Return the one leader that has lost all its followers, although they are in sync with every other leader.

    The fault is then in that leader's disk, network or log, and not in the missing followers.
    """
    leaders: set[int] = set()
    followers: set[int] = set()
    for _, p, missing in under_replicated(state):
        if p.leader is None or len(p.isr) > 1 or set(missing) & set(p.offline):
            return None
        leaders.add(p.leader)
        followers.update(missing)
    if len(leaders) != 1 or len(followers) < 2 or followers & down_brokers(state):
        return None
    in_sync_elsewhere = {b for _, p in state.partitions() if p.leader not in leaders for b in p.isr if b != p.leader}
    return leaders.pop() if followers <= in_sync_elsewhere else None


def _blame_missing(state: KafkaState, missing: tuple[int, ...]) -> tuple[str, ...]:
    leader = isolated_leader(state) if missing else None
    return blamed_instances(missing if leader is None else (leader,), instance_names(state))


def _diagnose_isolated_leader(state: KafkaState) -> list[Advice]:
    leader = isolated_leader(state)
    return [] if leader is None else [Advice("kafka.partitions.isolated_leader", broker=labels(state, [leader])[0])]


def _diagnose_missing_replicas(state: KafkaState, missing: set[int]) -> list[Advice]:
    if advice := diagnose_removed(state, missing) or _diagnose_isolated_leader(state):
        return advice
    lagging = diagnose_lagging_replicas(state, missing)
    return [lagging] if lagging else []


def _missing_brokers(state: KafkaState) -> set[int]:
    return {b for _, _, missing in under_replicated(state) for b in missing}


def _unknown_without_controller(evaluate: _Evaluate) -> _Evaluate:
    """Wrap a check so that it is never OK without an active controller, because brokers then serve stale metadata."""

    def wrapped(state: KafkaState, limits: Limits) -> Verdict | None:
        verdict = evaluate(state, limits)
        if verdict is None or state.quorum is None or state.quorum.leader_id is not None:
            return verdict
        last_known = verdict.severity or worst(f.severity for f in verdict.findings)
        return replace(
            verdict,
            summary=f"no controller is active; last known: {verdict.summary}",
            severity=worst((Severity.UNKNOWN, last_known)),
            advice=[Advice("kafka.partitions.no_controller")] if last_known is Severity.OK else verdict.advice,
        )

    return wrapped


def _check_under_replicated(state: KafkaState, limits: Limits) -> Verdict:
    names, total = instance_names(state), partition_count(state)
    partitions = under_replicated(state)
    metrics = (limits["partitions"].metric(len(partitions), "under_replicated"),)
    if not partitions:
        return Verdict(f"{plural(total, 'partition')} in sync", metrics=metrics)
    severity = limits["partitions"].severity(len(partitions))
    findings = tuple(
        Finding(
            partition_key(t, p),
            severity,
            f"{len(p.isr)} of {len(p.expected_isr)} replicas in sync; missing: {broker_labels(missing, names)}",
            # Followers cannot fetch without a leader, so blame the brokers that could lead.
            _blame_missing(state, missing) if p.has_leader else blamed_instances(_offline_culprits(state, p), names),
        )
        for t, p, missing in partitions
    )
    brokers = _missing_brokers(state)
    advice = diagnose_renumbered(state, brokers) or _diagnose_missing_replicas(state, brokers)
    if not advice and not any(p.has_leader for _, p, _ in partitions):
        advice = [Advice("kafka.partitions.no_leader_to_follow")]
    return Verdict(
        f"{format_count_of_total(len(partitions), total, 'partition')} under-replicated",
        findings,
        metrics,
        advice=advice,
    )


def _offline_culprits(state: KafkaState, p: Partition) -> tuple[int, ...]:
    """Return the unavailable replicas of an offline partition, preferring those that can lead without data loss."""
    down = down_brokers(state)
    unavailable = tuple(b for b in p.replicas if b in down or b in p.offline) or p.replicas
    return tuple(b for b in unavailable if b in p.isr) or unavailable


def _describe_offline(state: KafkaState, p: Partition) -> str:
    down = down_brokers(state)
    groups = {
        "replicas": p.replicas,
        "down": [b for b in p.replicas if b in down],
        "on a failed disk": [b for b in p.offline if b not in down],
        "last in sync": p.isr if len(p.isr) < len(p.replicas) else (),
    }
    return "; ".join(f"{title}: {broker_labels(ids, instance_names(state))}" for title, ids in groups.items() if ids)


def _check_offline(state: KafkaState, limits: Limits) -> Verdict:
    findings = []
    brokers: set[int] = set()
    for topic, p in leaderless(state):
        culprits = _offline_culprits(state, p)
        brokers.update(culprits)
        detail = f"no leader; {_describe_offline(state, p)}{impact_note(topic)}"
        blames = blamed_instances(culprits, instance_names(state))
        findings.append(Finding(partition_key(topic, p), Severity.CRITICAL, detail, blames))
    total, metrics = partition_count(state), (limits["partitions"].metric(len(findings), "offline"),)
    if not findings:
        return Verdict(f"{plural(total, 'partition')} online", metrics=metrics)
    advice = (
        diagnose_failed_disks(state)
        or diagnose_renumbered(state, brokers)
        or diagnose_removed(state, brokers)
        or diagnose_down_last_replica(state, brokers)
    )
    return Verdict(
        f"{format_count_of_total(len(findings), total, 'partition')} offline", tuple(findings), metrics, advice=advice
    )


def _near_min_isr(state: KafkaState) -> Iterator[tuple[Topic, Partition, int]]:
    """Yield the online partitions with no in-sync replica to spare, each with the ISR size that its writes need."""
    for topic in state.topics or ():
        if (minimum := min_isr(state, topic.name)) is None:
            continue
        for p in topic.partitions:
            if len(p.isr) <= minimum and p.has_leader:
                yield topic, p, required_in_sync(state, topic.name, len(p.replicas)) or minimum


def _out_of_sync(partition: Partition) -> tuple[int, ...]:
    return tuple(b for b in partition.expected_isr if b not in partition.isr)


def _min_isr_finding(state: KafkaState, topic: Topic, p: Partition, severity: Severity, effect: str) -> Finding:
    minimum = min_isr(state, topic.name)
    detail = f"{len(p.isr)} of {plural(len(p.replicas), 'replica')} in sync, min.insync.replicas {minimum}: {effect}"
    return Finding(partition_key(topic, p), severity, detail, _blame_missing(state, _out_of_sync(p)))


def _min_isr_verdict(
    state: KafkaState, summary: str, findings: Sequence[Finding], metric: Metric, advice: Sequence[Advice]
) -> Verdict | None:
    """Add the topics whose min.insync.replicas is unknown. Return None for a service that has no such setting."""
    unknown = [t.name for t in state.topics or () if min_isr(state, t.name) is None]
    if state.kept_back and len(unknown) == len(state.topics or ()) > 0:
        return None
    if unknown:
        summary += f"; min.insync.replicas is unknown for {plural(len(unknown), 'topic')}"
    if unknown and not findings:
        advice = [Advice("kafka.min_isr.unknown", topic=unknown[0], server=bootstrap_server(state))]
    unknown_findings = (Finding(t, Severity.UNKNOWN, "min.insync.replicas is not in the state") for t in unknown)
    return Verdict(summary, (*findings, *unknown_findings), (metric,), advice=advice)


def _check_under_min_isr(state: KafkaState, limits: Limits) -> Verdict | None:
    partitions = [(t, p) for t, p, required in _near_min_isr(state) if len(p.isr) < required]
    findings = [
        _min_isr_finding(state, t, p, Severity.CRITICAL, f"writes with acks=all are rejected{impact_note(t)}")
        for t, p in partitions
    ]
    summary = f"{format_count_of_total(len(findings), partition_count(state), 'partition')} below min.insync.replicas"
    metric = limits["partitions"].metric(len(findings), "under_min_isr")
    return _min_isr_verdict(state, summary, findings, metric, _diagnose_under_min_isr(state, partitions))


def _diagnose_under_min_isr(state: KafkaState, partitions: Sequence[tuple[Topic, Partition]]) -> list[Advice]:
    if not partitions:
        return []
    adding = adding_replicas(state)
    if all(partition_key(t, p) in adding for t, p in partitions) and not under_replicated(state):
        return [Advice("kafka.min_isr.raised_by_reassignment")]
    if any(_out_of_sync(p) for _, p in partitions):
        return _diagnose_missing_replicas(state, _missing_brokers(state))
    brokers, topic = expected_broker_count(state), partitions[0][0].name
    if brokers and all((min_isr(state, t.name) or 0) > brokers for t, _ in partitions):
        minimum, server = max(1, brokers - 1), bootstrap_server(state)
        return [
            Advice("kafka.min_isr.above_broker_count", brokers=brokers, topic=topic, minimum=minimum, server=server)
        ]
    return [Advice("kafka.min_isr.above_factor", topic=topic, factor=min_isr(state, topic))]


def _check_at_min_isr(state: KafkaState, limits: Limits) -> Verdict | None:
    # A partition with exactly min.insync.replicas replicas is always at the minimum. KAFKA_RF_LOW reports that.
    partitions = [(t, p) for t, p, required in _near_min_isr(state) if required == len(p.isr) < len(p.expected_isr)]
    findings = [_min_isr_finding(state, t, p, Severity.WARNING, "one more failure stops writes") for t, p in partitions]
    summary = f"{format_count_of_total(len(findings), partition_count(state), 'partition')} at min.insync.replicas"
    metric = limits["partitions"].metric(len(findings), "at_min_isr")
    return _min_isr_verdict(state, summary, findings, metric, _diagnose_at_min_isr(state, partitions))


def _diagnose_at_min_isr(state: KafkaState, partitions: Sequence[tuple[Topic, Partition]]) -> list[Advice]:
    if not partitions:
        return []
    if advice := _diagnose_isolated_leader(state):
        return advice
    # Only a broker that is missing from all these partitions can be restarted safely.
    common = set.intersection(*(set(_out_of_sync(p)) for _, p in partitions))
    if not common:
        return []
    return diagnose_removed(state, common) or [
        Advice("kafka.min_isr.broker_out_of_sync", brokers=labels(state, common))
    ]


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_OFFLINE_PARTITIONS",
        _unknown_without_controller(_check_offline),
        needs=("topics",),
        uses=("brokers", "quorum"),
        thresholds=(Threshold("partitions", "", None, 1),),
    ),
    Check(
        "KAFKA_UNDER_MIN_ISR",
        _unknown_without_controller(_check_under_min_isr),
        needs=("topics", "topic_configs"),
        uses=("brokers", "quorum", "reassignments", "servers", "broker_configs", "log_dirs"),
        thresholds=(Threshold("partitions", "", None, 1),),
    ),
    Check(
        "KAFKA_UNDER_REPLICATED",
        _unknown_without_controller(_check_under_replicated),
        needs=("topics",),
        uses=("brokers", "quorum", "reassignments", "servers", "topic_configs", "broker_configs", "log_dirs"),
        thresholds=(Threshold("partitions", "", 1, None),),
    ),
    Check(
        "KAFKA_AT_MIN_ISR",
        _unknown_without_controller(_check_at_min_isr),
        needs=("topics", "topic_configs"),
        uses=("brokers", "quorum", "reassignments", "servers"),
        thresholds=(Threshold("partitions", "", 1, None),),
    ),
)
