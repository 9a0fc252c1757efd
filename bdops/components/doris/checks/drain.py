"""DORIS_DRAIN_STUCK: decommissions whose tablets do not move."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import advise_blocking_load
from bdops.components.doris.checks.scheduler import SCHEDULER_OFF, diagnose_failure, diagnose_loop, most_common_failure
from bdops.components.doris.state import (
    Backend,
    DorisState,
)
from bdops.core.units import format_duration, format_list, format_size, plural

COLOCATE_OFF = "disable_colocate_balance"
IN_PLACE_REPAIRS = ("VERSION_INCOMPLETE", "REPLICA_COMPACTION_TOO_SLOW")
"""Repairs of these kinds move no replica off a decommissioning BE."""


@dataclass(frozen=True, slots=True)
class Blocker:
    """The reason why a decommission makes no progress. `advice` is None if its progress is unknown."""

    evidence: str
    advice: Advice | None


def check_drain(state: DorisState, limits: Limits) -> Verdict:
    leaving = [be for be in state.backends or () if be.draining]
    if not leaving:
        return Verdict("no BE is being decommissioned")
    names = format_list(be.name for be in leaving)
    if state.shares_storage:
        summary = f"the progress of the decommission of {names} is unknown"
        return Verdict(summary, severity=Severity.UNKNOWN, advice=[Advice("doris.drain.shared_storage")])
    blockers = {be: blocker for be in leaving if be.tablets and (blocker := _find_blocker(state, be))}
    findings = tuple(
        Finding(
            be.name,
            Severity.WARNING if blocker.advice else Severity.UNKNOWN,
            f"{plural(be.tablets, 'tablet')} left: {blocker.evidence}",
        )
        for be, blocker in blockers.items()
    )
    left = sum(be.tablets for be in leaving)
    return Verdict(
        f"the decommission of {names} has {plural(left, 'tablet')} left",
        findings,
        (Metric("tablets_left", left),),
        advice=[blocker.advice for blocker in blockers.values()],
        notices=[] if left else [Advice("doris.drain.empty_but_listed", servers=[be.name for be in leaving])],
    )


def _find_blocker(state: DorisState, be: Backend) -> Blocker | None:
    """Return the blocker with the strongest evidence, or None while the decommission makes progress."""
    targets = [target for target in facts.replica_targets(state) if target.group == be.group]
    if facts.is_on(state, SCHEDULER_OFF):
        return Blocker(f"{SCHEDULER_OFF} is on", Advice("doris.scheduler.disabled"))
    if not targets:
        return Blocker(
            f"no other BE of the group {be.group} can take replicas", Advice("doris.scheduler.too_few_hosts")
        )
    no_space = _no_space(state, targets)
    if no_space and not any(facts.accepts_repairs(state, target) for target in targets):
        return no_space
    if state.repairs == () and _nothing_to_move(state):
        return _skipped_tablets(state, be)
    return _too_few_hosts(state, be) or no_space or _scheduler_blocker(state, be)


def _no_space(state: DorisState, targets: Sequence[Backend]) -> Blocker | None:
    if any(facts.has_free_space(state, target) for target in targets):
        return None
    evidence = (
        f"every disk of {format_list((target.name for target in targets), 3)} "
        f"is over {facts.watermark(state):.0f} % full or has less than {format_size(facts.MIN_FREE_BYTES)} free"
    )
    return Blocker(evidence, Advice("doris.drain.no_space"))


def _too_few_hosts(state: DorisState, be: Backend) -> Blocker | None:
    """A table's replicas may span resource groups, so the hosts of all groups count."""
    hosts = facts.count_hosts(
        [other for other in state.backends or () if not other.draining and not other.only_computes]
    )
    replicas = {
        table.table: table.most_replicas or table.replicas or 0
        for table in state.spreads or ()
        if table.may_be_on(be.id)
    }
    if tables := [table for table, count in replicas.items() if count > hosts]:
        evidence = (
            f"{plural(hosts, 'host')} will remain for the {max(replicas.values())} replicas of {format_list(tables, 3)}"
        )
        return Blocker(evidence, Advice("doris.scheduler.too_few_hosts"))
    return None


def _scheduler_blocker(state: DorisState, be: Backend) -> Blocker | None:
    """The scheduler does not report which BE a move is for, so any move counts as progress for all."""
    if state.repairs is None:
        return Blocker(f"progress is unknown: {state.unread.get('repairs', 'not read')}", None)
    if loop := diagnose_loop(state):
        return Blocker("the same tablets are repaired over and over", loop)
    if any(repair.state in ("RUNNING", "FINISHED") and repair.need not in IN_PLACE_REPAIRS for repair in state.repairs):
        return None
    if failure := most_common_failure(state):
        return Blocker(f"the scheduler reports `{failure.error}`", diagnose_failure(state, failure))
    if _nothing_to_move(state):
        return _skipped_tablets(state, be)
    return _likely_blocker(state, be)


def _likely_blocker(state: DorisState, be: Backend) -> Blocker:
    if not be.alive:
        return Blocker("the BE is down", Advice("doris.drain.backend_down", server=be.name))
    if lost := sum(db.counts.get(facts.LOST, 0) for db in state.databases or ()):
        return Blocker(f"{plural(lost, 'tablet')} with no good replica", Advice("doris.drain.lost_tablets"))
    if load := advise_blocking_load(state):
        return Blocker("a replica is dropped only after earlier loads have ended", load)
    idle = Blocker(
        f"no tablet was moved in the last {format_duration(facts.RECENT.total_seconds())}", Advice("doris.drain.idle")
    )
    return _busy_tables(state) or _colocation_blocker(state) or idle


def _busy_tables(state: DorisState) -> Blocker | None:
    kinds = ("schema change", "rollup", "restore", "table state")
    jobs = [job for job in state.jobs or () if job.kind in kinds and job.state not in (None, "CANCELLED")]
    if names := format_list((f"{job.database}.{job.name} ({job.state})" for job in jobs), 3):
        return Blocker(f"tables are being altered or restored: {names}", Advice("doris.scheduler.table_busy"))
    return None


def _colocation_blocker(state: DorisState) -> Blocker | None:
    if facts.is_on(state, COLOCATE_OFF) and state.colocations != ():
        return Blocker(f"{COLOCATE_OFF} is on", Advice("doris.drain.colocate_balance_disabled"))
    if group := next((group for group in state.colocations or () if not group.is_stable), None):
        return Blocker(f"the colocation group {group.name} is not stable", Advice("doris.drain.colocated"))
    return None


def _skipped_tablets(state: DorisState, be: Backend) -> Blocker:
    """Explain tablets that Doris does not count as needing a move: colocated, new or dropped ones."""
    if blocker := _colocation_blocker(state) or _busy_tables(state):
        return blocker
    if tables := [table.table for table in state.spreads or () if be.id in (table.leaving or table.backends or ())]:
        advice = Advice("doris.drain.skipped") if state.colocations == () else Advice("doris.drain.colocated")
        return Blocker(f"Doris does not try to move the replicas of {format_list(tables, 3)}", advice)
    return Blocker(
        "Doris has no tablet to move, so these may belong to dropped tables", Advice("doris.drain.recycle_bin")
    )


def _nothing_to_move(state: DorisState) -> bool:
    return state.databases is not None and not any(
        facts.LOST in db.counts or facts.under_replicated(db) or facts.MOVING & db.counts.keys()
        for db in state.databases
    )


CHECKS = (
    Check(
        "DORIS_DRAIN_STUCK",
        check_drain,
        needs=("backends",),
        uses=("disks", "repairs", "databases", "commits", "loads", "jobs", "colocations"),
    ),
)
