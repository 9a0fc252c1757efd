"""Checks of the coordinator and the workers: whether they serve, drain, or differ in version."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.trino.checks.common import unknown_verdict, with_subject
from bdops.components.trino.checks.load import coordinator_notices, restart_notice, worker_notices
from bdops.components.trino.facts.memory import held_by_ended
from bdops.components.trino.facts.queries import running_s
from bdops.components.trino.facts.servers import (
    Member,
    Rejection,
    ServerStatus,
    coordinator,
    members,
    wanted_workers,
    workers,
)
from bdops.components.trino.gates import waits_for
from bdops.components.trino.log_lines import LOG_RULES
from bdops.components.trino.state import (
    NO_WORKERS,
    Memory,
    TrinoState,
)
from bdops.core.units import format_duration, format_list, plural
from bdops.logs.check import exit_hint

MISSING = Threshold("missing", "%", 0, 21)
LATE_BY = Threshold("late_by", "s", 1800, None)
LONG_START_S = 300


def _diagnose_members(state: TrinoState, failing: Sequence[Member]) -> list[Advice | Hint]:
    """Return the advice for the first member with each cause. Servers that are down come first."""
    by_cause: dict[str, Advice | Hint] = {}
    for member in sorted(failing, key=lambda member: member.status is not ServerStatus.DOWN):
        advice = _diagnose_member(state, member)
        by_cause.setdefault(advice.id, advice)
    return list(by_cause.values())


def _diagnose_member(state: TrinoState, member: Member) -> Advice | Hint:
    match member.status:
        case ServerStatus.DOWN:
            return exit_hint(state.logs, LOG_RULES, [member.name]) or Advice("trino.server.down", server=member.name)
        case ServerStatus.OUTSIDE:
            return _diagnose_outside(member)
        case ServerStatus.SILENT:
            return Advice("trino.server.not_responding", server=member.name)
        case ServerStatus.DRAINING:
            return Advice("trino.server.draining", server=member.name)
        case ServerStatus.STARTING if member.server and (member.server.uptime_s or 0) >= LONG_START_S:
            return Advice("trino.server.start_hangs")
        case ServerStatus.STARTING:
            return Advice("trino.server.starting")
    return Advice("check.query_failed", target=f"{state.cluster}/trino")


def _diagnose_outside(member: Member) -> Advice:
    if member.rejection is Rejection.CLOCK_SKEW:
        return Advice("trino.worker.clock_skew")
    if member.rejection is Rejection.DUPLICATE_ID:
        return Advice("trino.worker.duplicate_id")
    if member.coordinator:
        return Advice("trino.coordinator.wrong_role")
    if not member.expected and member.node and member.node.state == "inactive":
        return Advice("trino.worker.inactive")
    return Advice("trino.worker.not_joined")


def _member_finding(member: Member, severity: Severity) -> Finding:
    severity = Severity.UNKNOWN if member.status is ServerStatus.UNKNOWN else severity
    return Finding(member.short_name, severity, member.reason, member.blames)


def check_coordinator(state: TrinoState, limits: Limits) -> Verdict:
    coordinators = [member for member in members(state) if member.coordinator]
    if not coordinators:
        missing = Advice("trino.coordinator.not_in_inventory")
        return Verdict("the inventory has no coordinator", severity=Severity.UNKNOWN, advice=[missing])
    leader = coordinator(coordinators)
    failing = [member for member in coordinators if member.status is not ServerStatus.ACTIVE]
    role_findings, role_advice = _role_problems(state, coordinators)
    severity = Severity.WARNING if leader else Severity.CRITICAL
    findings = (*(_member_finding(member, severity) for member in failing), *role_findings)
    advice: list[Advice | Hint | None] = [*_diagnose_members(state, failing), role_advice]
    if leader is None:
        is_known = all(member.status is not ServerStatus.UNKNOWN for member in coordinators)
        summary = "no coordinator is serving, so no query runs" if is_known else "unknown: the coordinator's status"
        return Verdict(summary, findings, advice=advice)
    summary = f"{leader.short_name} is serving"
    metrics: tuple[Metric, ...] = ()
    if leader.server and (uptime_s := leader.server.uptime_s) is not None:
        summary, metrics = f"{summary}, up for {format_duration(uptime_s)}", (Metric("uptime", uptime_s, "s"),)
    return Verdict(summary, findings, metrics, advice=advice, notices=list(coordinator_notices(state, leader)))


def _role_problems(state: TrinoState, coordinators: Sequence[Member]) -> tuple[list[Finding], Advice | None]:
    """Find workers that run as coordinators, or else a second coordinator in the cluster."""
    if misconfigured := [member for member in coordinators if member.expected and not member.expected.coordinator]:
        detail = "it runs as a coordinator, but the inventory lists it as a worker"
        findings = [Finding(member.short_name, Severity.WARNING, detail, member.blames) for member in misconfigured]
        return findings, Advice("trino.coordinator.wrong_role")
    # After a restart without a fixed node.id, the old row stays for a while with the same address.
    uris = sorted({node.uri for node in state.nodes or () if node.coordinator and node.state == "active"})
    if len(uris) > 1:
        finding = Finding("coordinators", Severity.WARNING, f"{format_list(uris)} are in one cluster")
        return [finding], Advice("trino.coordinator.several")
    return [], None


def check_workers(state: TrinoState, limits: Limits) -> Verdict:
    all_members = members(state)
    pool, wanted = workers(all_members), wanted_workers(state, all_members)
    if state.unread.get("nodes") == NO_WORKERS:
        return _no_query_runs(state, pool)
    if state.nodes is None and (wanted > len(pool) or all(member.status is ServerStatus.UNKNOWN for member in pool)):
        return unknown_verdict(state, "nodes")
    if wanted:
        return _count_workers(state, pool, wanted, limits[MISSING.name])
    if any(member.coordinator and member.expected and member.expected.worker for member in all_members):
        return Verdict("the coordinator works alone")
    return Verdict("no worker has joined", severity=Severity.CRITICAL, advice=[Advice("trino.worker.none")])


def _no_query_runs(state: TrinoState, pool: Sequence[Member]) -> Verdict:
    known = [member for member in pool if member.status is not ServerStatus.UNKNOWN]
    findings = tuple(_member_finding(member, Severity.CRITICAL) for member in known)
    advice = _diagnose_members(state, known) or [Advice("trino.worker.none")]
    if all(member.status is ServerStatus.OUTSIDE for member in known):
        advice.append(Advice("trino.worker.no_discovery"))
    return Verdict(
        "queries wait for workers", findings or (Finding("workers", Severity.CRITICAL, NO_WORKERS),), advice=advice
    )


def _count_workers(state: TrinoState, pool: Sequence[Member], wanted: int, limit: Threshold) -> Verdict:
    counts = Counter(member.status for member in pool)
    active, unknown = counts[ServerStatus.ACTIVE], counts[ServerStatus.UNKNOWN]
    # Workers with an unknown status may all be active.
    missing_percent = 100 * (wanted - active - unknown) / wanted
    severity = limit.severity(missing_percent)
    failing = [
        member
        for member in pool
        if member.status is not ServerStatus.ACTIVE and (member.expected or member.status is not ServerStatus.DRAINING)
    ]
    findings = [_member_finding(member, severity) for member in failing]
    advice = _diagnose_members(state, failing)
    if (absent := wanted - active - len(failing)) > 0:
        findings.append(Finding("workers", severity, f"{absent} of {wanted} are not in the coordinator's list"))
        advice.append(Advice("trino.worker.too_few"))
    summary = f"{active} of {plural(wanted, 'worker')} active"
    if failing:
        summary += f"; {format_list((f'{member.short_name} {member.status.value}' for member in failing), 3)}"
    return Verdict(
        summary,
        tuple(finding for finding in findings if finding.severity is not Severity.OK),
        (Metric("active", active), limit.metric(missing_percent)),
        advice=advice,
        notices=[None if failing else restart_notice(members(state)), *worker_notices(state)],
    )


def check_draining(state: TrinoState, limits: Limits) -> Verdict:
    pool = workers(members(state))
    draining = [member for member in pool if member.status is ServerStatus.DRAINING]
    if not draining:
        all_report = pool and all(member.server and member.server.state for member in pool)
        return (
            Verdict("no worker is draining")
            if state.nodes is not None or all_report
            else unknown_verdict(state, "nodes")
        )
    late = [
        (member, finding) for member in draining if (finding := _drain_finding(state, member, limits[LATE_BY.name]))
    ]
    overdue = [member for member, finding in late if finding.severity is not Severity.UNKNOWN]
    return Verdict(
        f"{plural(len(draining), 'worker')} draining: {format_list(member.short_name for member in draining)}",
        tuple(finding for _, finding in late),
        advice=[_diagnose_drain(state, member) for member in overdue] or [Advice("trino.drain.start_unknown")],
        notices=[] if overdue else [_drain_notice(state, draining)],
    )


def _drain_finding(state: TrinoState, member: Member, limit: Threshold) -> Finding | None:
    draining_s = member.server.draining_s if member.server else None
    if draining_s is None:
        # Workers outside the inventory come and go, and their logs cannot be read.
        severity, since = Severity.UNKNOWN if member.expected else Severity.OK, "since an unknown time"
    else:
        severity, since = limit.severity(draining_s - 2 * state.grace_period_s), f"for {format_duration(draining_s)}"
    detail = f"{member.reason} {since}{_describe_remaining(state, member.memory)}"
    return None if severity is Severity.OK else Finding(member.short_name, severity, detail, member.blames)


def _describe_remaining(state: TrinoState, memory: Memory | None) -> str:
    if memory is None:
        return ""
    if not memory.by_query:
        return "; no query holds memory on it"
    queries = format_list(sorted(memory.by_query), 3)
    if held_by_ended(state, memory) == memory.by_query:
        return f"; it holds memory of queries that have ended ({queries})"
    return f"; it waits for {queries}"


def _diagnose_drain(state: TrinoState, member: Member) -> Advice:
    coordinators = [other for other in members(state) if other.coordinator]
    if coordinators and all(other.serves is False for other in coordinators):
        return Advice("trino.drain.no_coordinator")
    server, memory = member.server, member.memory
    if server and server.state == "DRAINED":
        return Advice("trino.drain.drained", server=member.name)
    if not (server and server.state == "SHUTTING_DOWN" and memory and held_by_ended(state, memory) == memory.by_query):
        return Advice("trino.drain.waits_for_query")
    if older := [query.id for query in state.queries or () if (running_s(query) or 0) > (server.draining_s or 0)]:
        return Advice("trino.drain.may_wait_for_query", queries=format_list(older, 3))
    return Advice("trino.drain.stuck", server=member.name)


def _drain_notice(state: TrinoState, draining: Sequence[Member]) -> Advice | Hint | None:
    if blocking_query := waits_for(state, draining):
        return with_subject(f"A worker is draining, and {blocking_query}", Advice("trino.drain.waits_for_query"))
    unlisted = [member.short_name for member in draining if not member.expected]
    return Advice("trino.drain.leaving", servers=format_list(unlisted, 3)) if unlisted else None


def check_versions(state: TrinoState, limits: Limits) -> Verdict:
    known = [member for member in members(state) if member.version]
    if not known:
        advice = Advice("check.query_failed", target=f"{state.cluster}/trino")
        return Verdict("unknown: no server reports its version", severity=Severity.UNKNOWN, advice=[advice])
    leader = next((member for member in known if member.coordinator), None)
    usual = leader.version if leader else Counter(member.version for member in known).most_common(1)[0][0]
    reference = f"{'the coordinator has' if leader else 'most have'} {usual}"
    findings = tuple(
        Finding(member.short_name, Severity.WARNING, f"it has version {member.version}, and {reference}", member.blames)
        for member in known
        if member.version != usual
    )
    if not findings:
        unknown = len(members(state)) - len(known)
        return Verdict(
            f"{plural(len(known), 'server')} on version {usual}" + (f"; {unknown} unknown" if unknown else "")
        )
    others = [member.version for member in known if member is not leader]
    only_coordinator = leader and len(others) > 1 and len(set(others)) == 1
    advice = Advice("trino.version.coordinator_differs") if only_coordinator else Advice("trino.version.worker_differs")
    return Verdict(
        f"{len(findings)} of {plural(len(known), 'server')} not on version {usual}", findings, advice=[advice]
    )


CHECKS: tuple[Check[TrinoState], ...] = (
    Check("TRINO_COORDINATOR", check_coordinator, needs=("servers",), uses=("logs",)),
    Check("TRINO_WORKERS", check_workers, needs=("servers",), uses=("nodes", "logs"), thresholds=(MISSING,)),
    Check(
        "TRINO_NODE_DRAINING",
        check_draining,
        needs=("servers",),
        uses=("nodes", "queries", "logs"),
        thresholds=(LATE_BY,),
    ),
)
VERSION_SKEW = Check(
    "TRINO_VERSION_SKEW", check_versions, needs=("servers",), uses=("nodes",), expected_in_rollout=True
)
