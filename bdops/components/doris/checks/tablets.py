"""DORIS_TABLETS_UNHEALTHY: tablets that lack replicas, and why the scheduler does not repair them."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import advise_before_start
from bdops.components.doris.checks.scheduler import SCHEDULER_OFF, diagnose_failure, diagnose_loop, most_common_failure
from bdops.components.doris.state import (
    Database,
    DorisState,
)
from bdops.core.units import format_list, plural

MANY_REDUNDANT = 500
"""Every balancing move leaves a redundant replica for a moment."""


def check_tablets(state: DorisState, limits: Limits) -> Verdict | None:
    if state.shares_storage:
        return None
    databases = state.databases or ()
    unhealthy = sum(sum(_needing_repair(db).values()) for db in databases)
    lost = _count(state, facts.LOST) + len(facts.sourceless_colocated_tablets(state))
    findings = (*_tablet_findings(state, limits["unhealthy"]), *_colocation_findings(state))
    totals = f"{unhealthy} of {plural(sum(db.tablets for db in databases), 'tablet')} need repair, {lost} unrecoverable"
    summary = "; ".join(filter(None, (totals, *facts.describe_views(state), facts.unread_colocations(state))))
    metrics = (limits["unhealthy"].metric(unhealthy), Metric("unrecoverable", lost))
    notices = list(_notices(state))
    if not findings and (facts.has_unread_views(state) or facts.unread_colocations(state)):
        return Verdict(
            summary, (), metrics, severity=Severity.UNKNOWN, advice=[Advice("doris.query.timeout")], notices=notices
        )
    return Verdict(summary, findings, metrics, advice=list(_diagnose(state, lost, unhealthy)), notices=notices)


def _count(state: DorisState, kind: str) -> int:
    return sum(db.counts.get(kind, 0) for db in state.databases or ())


def _needing_repair(database: Database) -> dict[str, int]:
    """Colocated tablets are misplaced whenever their group is rebalanced, so they do not count."""
    return {kind: count for kind, count in facts.under_replicated(database).items() if kind != facts.COLOCATE_MOVE}


def _tablet_findings(state: DorisState, limit: Threshold) -> Iterator[Finding]:
    # Doris does not report which BE a tablet is missing from, so every dead BE is blamed.
    dead = facts.dead_backends(state)
    blames = tuple(name for be in dead for name in be.blames)
    context = _context(state)
    for db in state.databases or ():
        kinds, total = _needing_repair(db), plural(db.tablets, "tablet")
        if lost := db.counts.get(facts.LOST):
            yield Finding(
                db.name, Severity.CRITICAL, f"{lost} of {total} have no good replica, so queries fail{context}", blames
            )
        if (severity := limit.severity(sum(kinds.values()))) is not Severity.OK:
            counts = ", ".join(f"{kind} {count}" for kind, count in kinds.items())
            yield Finding(db.name, severity, f"{sum(kinds.values())} of {total} unhealthy ({counts}){context}", blames)
        if inconsistent := db.counts.get(facts.INCONSISTENT):
            yield Finding(db.name, Severity.WARNING, f"the replicas of {plural(inconsistent, 'tablet')} differ")
    if sourceless := facts.sourceless_colocated_tablets(state):
        tablets = format_list(map(str, sourceless), 3)
        detail = f"no good replica of {tablets}, which this release does not count as lost{context}"
        yield Finding("colocated tablets", Severity.CRITICAL, detail, blames)
    for view in state.views or ():
        severity = Severity.CRITICAL if view.lost else limit.severity(view.unhealthy)
        if severity is not Severity.OK:
            detail = (
                f"{plural(view.unhealthy - view.lost, 'tablet')} unhealthy, {view.lost} with no good replica{context}"
            )
            yield Finding(view.name, severity, detail, blames)


def _context(state: DorisState) -> str:
    """Name the dead BEs or the setting. `why` links a finding to a setting by its name."""
    if dead := facts.dead_backends(state):
        return f"; down: {format_list((be.name for be in dead), 3)}"
    return f"; {SCHEDULER_OFF} is on" if facts.is_on(state, SCHEDULER_OFF) else ""


def _colocation_findings(state: DorisState) -> Iterator[Finding]:
    for group in state.colocations or ():
        if dropped := format_list(map(str, facts.dropped_backends(state, group)), 3):
            yield Finding(
                group.name, Severity.WARNING, f"this colocation group has buckets on a dropped BE ({dropped})"
            )


def _diagnose(state: DorisState, lost: int, unhealthy: int) -> Iterator[Advice | None]:
    if facts.dead_backends(state) or not state.backends:
        yield advise_before_start(state)
        yield Advice("doris.tablets.backend_down")
        yield Advice("doris.scheduler.disabled") if facts.is_on(state, SCHEDULER_OFF) else None
        return
    if lost:
        yield Advice("doris.tablets.empty_tablets_enabled") if facts.is_on(state, facts.EMPTY_TABLETS) else None
        yield Advice("doris.tablets.lost")
    elif unhealthy:
        yield _diagnose_repair(state)
    if _count(state, facts.INCONSISTENT):
        yield Advice("doris.tablets.inconsistent")
    if any(view.unhealthy for view in state.views or ()):
        yield Advice("doris.tablets.view")
    if any(_colocation_findings(state)):
        yield Advice("doris.tablets.group_on_dropped_backend")


def _diagnose_repair(state: DorisState) -> Advice:
    """Explain why tablets are still unhealthy although no BE is down."""
    if facts.is_on(state, SCHEDULER_OFF):
        return Advice("doris.scheduler.disabled")
    if _count(state, "ReplicaMissingForTag"):
        return Advice("doris.tablets.wrong_tag")
    targets = facts.replica_targets(state)
    usable = [be for be in targets if facts.accepts_repairs(state, be)]
    replica_missing = _count(state, "ReplicaMissing")
    if replica_missing and len(usable) < min(len(targets), facts.SAFE_REPLICAS):
        return Advice("doris.scheduler.no_space")
    if loop := diagnose_loop(state):
        return loop
    if any(repair.state == "FINISHED" for repair in state.repairs or ()):
        return Advice("doris.tablets.repairing")
    if failure := most_common_failure(state):
        return diagnose_failure(state, failure)
    if replica_missing and facts.count_hosts(targets) < facts.SAFE_REPLICAS:
        return Advice("doris.scheduler.too_few_hosts")
    return Advice("doris.tablets.not_repaired")


def _notices(state: DorisState) -> Iterator[Advice]:
    if count := _count(state, facts.COLOCATE_MOVE):
        yield Advice("doris.tablets.misplaced", count=count)
    if count := _count(state, "ReplicaCompactionTooSlow"):
        yield Advice("doris.tablets.slow_compaction", count=count)
    if (count := _count(state, "Redundant")) >= MANY_REDUNDANT:
        yield Advice("doris.tablets.redundant", count=count)
    if count := _count(state, "Oversize"):
        yield Advice("doris.tablets.oversize", count=count)
    if unstable := [group.name for group in state.colocations or () if not group.is_stable]:
        yield Advice("doris.tablets.unstable_group", groups=unstable)


CHECKS = (
    Check(
        "DORIS_TABLETS_UNHEALTHY",
        check_tablets,
        needs=("databases",),
        uses=("backends", "disks", "repairs", "colocations", "views"),
        thresholds=(Threshold("unhealthy", "", 1, None),),
    ),
)
