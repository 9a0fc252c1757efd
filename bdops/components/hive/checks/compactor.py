"""Do the initiator, the cleaner and the workers of compaction run? Pure."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.hive.checks.verdicts import remarked, verdict
from bdops.components.hive.facts import cluster, waits
from bdops.components.hive.settings import METASTORE
from bdops.components.hive.state import HiveState, Server
from bdops.core.units import format_list, plural

NO_WORKER = (
    "No server that serves has a worker. Set `hive.compactor.worker.threads` above 0 in the servers that "
    "`hive.metastore.runworker.in` names (before Hive 4: in a metastore), and restart them."
)
BY_CHORE = {
    "initiator": "Turn `hive.compactor.initiator.on` off in all metastores but one, and restart those.",
    "election": "Set `hive.compactor.initiator.on` and `metastore.compactor.cleaner.on` in every metastore, and "
    "restart those that lacked them.",
    "cleaner": "Is it off on purpose, as after a restore? Else set `metastore.compactor.cleaner.on` to true in each "
    "metastore that has the initiator on, and restart it.",
    "workers": NO_WORKER,
}
"""Where an initiator runs."""
NOT_THE_LEADER = (
    "It is turned on, but only the metastore that `metastore.housekeeping.leader.hostname` names runs it. Set that to "
    "the host of one that has it on, exactly as that names itself, and restart that one."
)
QUIET_S = 7 * 24 * 3600
MANY_WRITES = 10_000


def _none_begun(state: HiveState) -> Iterator[str]:
    """The settings say that the initiator is on, not that it lives. Each write leaves a row until it is compacted."""
    writes = state.database.rows.get("COMPLETED_TXN_COMPONENTS", 0) if state.database else 0
    moments = [compaction.started_at or compaction.queued_at for compaction in state.compactions or ()]
    if state.compactions is None or writes < MANY_WRITES or not all(moments):
        return
    if all(waits.age_s(state, at) >= QUIET_S for at in moments):
        yield (
            f"about {writes:,} writes are not compacted, and no compaction of the last week is listed. Look for "
            "`Initiator` in the metastore's log, and for `no_auto_compaction` in `bdops hive tables --problems`"
        )


def _would_lead_badly(metastore: Server) -> bool:
    chores = (metastore.conf.get(key, "").lower() for key in (cluster.INITIATOR, cluster.CLEANER))
    return metastore.conf.get(cluster.ELECTION) == "lock" and "false" in chores


def judge_compactor(state: HiveState, limits: Limits) -> Verdict | None:
    every = cluster.servers(state, METASTORE)
    if not state.transactions or not state.transactions.newest_id:
        return None
    on = [m for m in every if cluster.initiates(m)]
    if not on and (silent := [m.short for m in every if cluster.INITIATOR not in m.conf]):
        return Verdict(f"no initiator is known; {format_list(silent)} did not tell", severity=Severity.UNKNOWN)
    findings = []
    if not on:
        findings.append(Finding("initiator", Severity.CRITICAL, "it runs in no metastore: no compaction is begun"))
    elif on[1:] and any(m.conf.get(cluster.ELECTION) != "lock" for m in on):
        detail = f"it runs in {plural(len(on), 'metastore')}, {format_list(m.short for m in on)}, and one is enough"
        findings.append(Finding("initiator", Severity.WARNING, detail))
    if on and all(m.conf.get(cluster.CLEANER, "").lower() == "false" for m in every):
        findings.append(
            Finding("cleaner", Severity.WARNING, "it runs in no metastore: compacted files are never deleted")
        )
    elif on and (off := [m.short for m in every if _would_lead_badly(m)]):
        detail = f"the initiator or the cleaner is off in {format_list(off)}: it stops if that is elected as the leader"
        findings.append(Finding("election", Severity.WARNING, detail))
    if cluster.compaction_workers(state) == 0:
        findings.append(Finding("workers", Severity.CRITICAL, "no server that serves has one: nothing is compacted"))
    found = verdict(findings, remarked(f"the initiator runs in {format_list(m.short for m in on)}", _none_begun(state)))
    is_passed_over = not on and any(m.conf.get(cluster.INITIATOR, "").lower() == "true" for m in every)
    if on and len(findings) == 1:
        return replace(found, hint=BY_CHORE[findings[0].object])
    return replace(found, hint=NOT_THE_LEADER) if is_passed_over else found


CHECKS = (
    Check("HIVE_COMPACTOR", judge_compactor, needs=("servers", "transactions"), uses=("compactions", "database")),
)
