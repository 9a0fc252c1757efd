"""The check that the compaction initiator, cleaner and workers are running."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.hive.checks.verdicts import diagnosed_verdict
from bdops.components.hive.facts import cluster, waits
from bdops.components.hive.settings import METASTORE
from bdops.components.hive.state import HiveState, Server
from bdops.core.units import format_list

WEEK_S = 7 * 24 * 3600
MANY_WRITES = 10_000


def check_compactor(state: HiveState, limits: Limits) -> Verdict | None:
    if not state.transactions or not state.transactions.newest_id:
        return None
    metastores = cluster.servers(state, METASTORE)
    initiators = [m for m in metastores if cluster.runs_initiator(m)]
    if not initiators and (unreported := [m.short for m in metastores if cluster.INITIATOR not in m.conf]):
        return Verdict(f"no initiator found; {format_list(unreported)} reported no settings", severity=Severity.UNKNOWN)
    diagnoses = dict(_initiator_problems(metastores, initiators))
    if initiators:
        diagnoses.update(_cleaner_problems(metastores))
    if cluster.compaction_workers(state) == 0:
        finding = Finding("workers", Severity.CRITICAL, "no running server has a worker, so nothing is compacted")
        diagnoses[finding] = [Advice("hive.compactor.no_workers")]
    summary = f"the initiator runs in {format_list(m.short for m in initiators)}"
    return diagnosed_verdict(diagnoses, summary, notices=[_idle_initiator(state)])


def _initiator_problems(metastores: list[Server], initiators: list[Server]) -> Iterator[tuple[Finding, list[Advice]]]:
    if not initiators:
        finding = Finding("initiator", Severity.CRITICAL, "not running in any metastore, so no compaction is scheduled")
        is_enabled = any(m.conf.get(cluster.INITIATOR, "").lower() == "true" for m in metastores)
        yield (
            finding,
            [Advice("hive.compactor.not_on_leader") if is_enabled else Advice("hive.compactor.initiator_off")],
        )
    elif initiators[1:] and any(m.conf.get(cluster.ELECTION) != "lock" for m in initiators):
        detail = f"running in {len(initiators)} metastores instead of one: {format_list(m.short for m in initiators)}"
        yield Finding("initiator", Severity.WARNING, detail), [Advice("hive.compactor.several_initiators")]


def _cleaner_problems(metastores: list[Server]) -> Iterator[tuple[Finding, list[Advice]]]:
    if all(m.conf.get(cluster.CLEANER, "").lower() == "false" for m in metastores):
        detail = "not running in any metastore, so compacted files are never deleted"
        yield Finding("cleaner", Severity.WARNING, detail), [Advice("hive.cleaner.off")]
    elif disabled := [m.short for m in metastores if _is_electable_but_disabled(m)]:
        detail = f"the initiator or cleaner is off in {format_list(disabled)}, which can be elected leader"
        yield Finding("election", Severity.WARNING, detail), [Advice("hive.compactor.off_in_electable")]


def _is_electable_but_disabled(metastore: Server) -> bool:
    switches = (metastore.conf.get(key, "").lower() for key in (cluster.INITIATOR, cluster.CLEANER))
    return metastore.conf.get(cluster.ELECTION) == "lock" and "false" in switches


def _idle_initiator(state: HiveState) -> Advice | None:
    """Detect an initiator that is enabled but does nothing. Each write leaves a row until it is compacted."""
    writes = state.database.rows.get("COMPLETED_TXN_COMPONENTS", 0) if state.database else 0
    if state.compactions is None or writes < MANY_WRITES:
        return None
    is_idle = all(waits.age_s(state, c.started_at or c.queued_at) >= WEEK_S for c in state.compactions)
    return Advice("hive.compactor.idle", writes=writes) if is_idle else None


CHECKS = (
    Check("HIVE_COMPACTOR", check_compactor, needs=("servers", "transactions"), uses=("compactions", "database")),
)
