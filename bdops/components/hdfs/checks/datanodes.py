"""Checks of DataNodes that are dead, stale, leaving service, or late with their block reports."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from math import ceil

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict, worst
from bdops.components.hdfs.checks.common import (
    datanode_finding,
)
from bdops.components.hdfs.checks.logs import diagnose_from_logs, diagnose_sigterm
from bdops.components.hdfs.facts.nodes import (
    live_datanodes,
)
from bdops.components.hdfs.facts.placement import is_replication_stalled
from bdops.components.hdfs.facts.status import STALE_S, unresponsive_datanodes
from bdops.components.hdfs.operations.decommission.agreement import conflicts
from bdops.components.hdfs.operations.decommission.feasibility import address
from bdops.components.hdfs.operations.decommission.stalls import IN_PROGRESS, diagnose_leaving, is_blocked_by_open_files
from bdops.components.hdfs.state import (
    DataNodeState,
    HdfsState,
    instance_of,
    name_of,
)
from bdops.core.units import format_duration, format_list, plural

ADMIN_STATE_LABELS = {
    "decommissioning": "decommissioning",
    "decommissioned": "decommissioned and still running",
    "entering_maintenance": "entering maintenance",
    "in_maintenance": "in maintenance",
}
MANY_DELETIONS_PER_DATANODE = 100_000
"""This many deletions take minutes, because a DataNode receives 1,000 per heartbeat."""
MANY_BLOCKS = 500_000
"""A DataNode with more blocks may need more than the default heap."""


def _stopped_datanodes(state: HdfsState) -> set[str]:
    return {p.instance for p in state.datanode_probes or () if p.error_kind == "not_running"}


def _expected_to_run(state: HdfsState) -> list[DataNodeState]:
    """Leave out the decommissioned DataNodes that were stopped. The NameNode lists them as live for ten minutes."""
    stopped = _stopped_datanodes(state)

    def is_removed(d: DataNodeState) -> bool:
        return d.admin_state == "decommissioned" and (name_of(state, d) in stopped or (d.contact_age_s or 0) >= STALE_S)

    return [d for d in live_datanodes(state) if not is_removed(d)]


def _last_heartbeat(datanode: DataNodeState) -> str:
    age_s = datanode.contact_age_s
    return "no heartbeat received" if age_s is None else f"last heartbeat {format_duration(age_s)} ago"


def _finding_since_heartbeat(state: HdfsState, datanode: DataNodeState, severity: Severity, detail: str) -> Finding:
    age_s = datanode.contact_age_s
    since = None if age_s is None else state.taken_at - timedelta(seconds=age_s)
    return replace(datanode_finding(state, datanode, severity, detail), since=since)


def find_dead(state: HdfsState) -> list[DataNodeState]:
    """Return the dead DataNodes that should be in service.

    A DataNode that lost its disks registers under a new identity. The old one stays listed until the NameNode restarts.
    """
    alive = {e.name for d in live_datanodes(state) if (e := instance_of(state, d))}
    return [
        d
        for d in state.datanodes or ()
        if not d.live and d.admin_state in ("normal", "decommissioning") and name_of(state, d) not in alive
    ]


def check_dead(state: HdfsState, limits: Limits) -> Verdict:
    dead = find_dead(state)
    total = len(dead) + len(live_datanodes(state))
    percent = 100 * len(dead) / total if total else 0.0
    severity = worst((limits["dead"].severity(len(dead)), limits["dead_share"].severity(percent)))
    if severity is Severity.CRITICAL and _were_removed(state, dead):
        severity = Severity.WARNING
    findings = tuple(
        _finding_since_heartbeat(
            state, d, severity, f"dead, {_last_heartbeat(d)}" + (f"; {d.probe}" if d.probe else "")
        )
        for d in dead
    )
    summary = f"{len(dead)} of {plural(total, 'DataNode')} dead"
    return Verdict(
        f"{summary}: {format_list(f.object for f in findings)}" if dead else summary,
        findings,
        (limits["dead"].metric(len(dead)), limits["dead_share"].metric(round(percent, 1))),
        severity=severity,
        advice=diagnose_dead(state, dead),
    )


def _were_removed(state: HdfsState, dead: Sequence[DataNodeState]) -> bool:
    """Return whether the inventory has all live DataNodes and none of the dead ones."""
    live = live_datanodes(state)
    # Without any live DataNode, the inventory itself is probably wrong.
    return (
        bool(dead and live)
        and all(instance_of(state, d) for d in live)
        and not any(instance_of(state, d) for d in dead)
    )


def diagnose_dead(state: HdfsState, dead: Sequence[DataNodeState]) -> list[Advice | Hint | None]:
    if _were_removed(state, dead):
        return [Advice("hdfs.datanode.removed")]
    names, live = [name_of(state, d) for d in dead], live_datanodes(state)
    if logged := diagnose_from_logs(state, names) or diagnose_sigterm(state, names):
        return [logged]
    if running := _running_datanodes(state, dead):
        # The NameNode reports no block count for a dead DataNode, so the others serve as an estimate.
        return [
            Advice("hdfs.datanode.running_but_dead", nodes=running),
            diagnose_heap(max((d.blocks for d in live), default=0)),
        ]
    known = [e.name for d in dead if (e := instance_of(state, d))]
    return [diagnose_dead_rack(dead, live) or (Advice("hdfs.datanode.dead", instance=known[0]) if known else None)]


def _running_datanodes(state: HdfsState, dead: Sequence[DataNodeState]) -> list[str]:
    responding = {p.instance for p in state.datanode_probes or () if not p.error}
    return [name for d in dead if d.probe and (name := name_of(state, d)) in responding]


def diagnose_dead_rack(dead: Sequence[DataNodeState], live: Sequence[DataNodeState]) -> Advice | None:
    racks = {d.rack for d in dead}
    if len(dead) < 2 or len(racks) != 1 or None in racks or not live or any(d.rack in racks for d in live):
        return None
    return Advice("hdfs.datanode.rack_down", rack=dead[0].rack)


def diagnose_heap(blocks: int) -> Advice | None:
    """Suggest 1 GB of heap per million blocks, plus half a GB."""
    if blocks < MANY_BLOCKS:
        return None
    return Advice("hdfs.datanode.many_blocks", blocks=blocks, heap_gb=ceil(blocks / 1_000_000 + 0.5))


def check_stale(state: HdfsState, limits: Limits) -> Verdict:
    findings, stale, oldest = [], [], 0.0
    unresponsive = unresponsive_datanodes(state)
    for d in _expected_to_run(state):
        if d.contact_age_s is None:
            findings.append(datanode_finding(state, d, Severity.UNKNOWN, "the time of its last heartbeat is unknown"))
            continue
        oldest = max(oldest, d.contact_age_s)
        if (severity := limits["contact_age"].severity(d.contact_age_s)) is not Severity.OK:
            findings.append(_finding_since_heartbeat(state, d, severity, _last_heartbeat(d)))
            stale.append(d)
        elif d.admin_state == "normal" and (error := unresponsive.get(name_of(state, d))):
            findings.append(datanode_finding(state, d, Severity.UNKNOWN, f"its last heartbeat is recent, but: {error}"))
    return Verdict(
        f"{plural(len(stale), 'stale DataNode')}; oldest heartbeat {format_duration(oldest)} ago",
        tuple(findings),
        (limits["contact_age"].metric(oldest), Metric("stale", len(stale))),
        advice=[diagnose_stale(state, stale) if stale else None],
    )


def diagnose_stale(state: HdfsState, stale: Sequence[DataNodeState]) -> Advice | Hint | None:
    stopped, live_count = _stopped_datanodes(state), len(live_datanodes(state))
    exited = [name for d in stale if (name := name_of(state, d)) in stopped]
    if len(exited) * 2 > len(stale):  # A few exits do not explain many late heartbeats.
        return (
            diagnose_from_logs(state, exited)
            or diagnose_sigterm(state, exited)
            or Advice("hdfs.datanode.exited", nodes=exited)
        )
    if len(stale) >= 3 and len(stale) * 2 > live_count:
        return Advice("hdfs.datanode.namenode_overloaded")
    if network := diagnose_rack_network(state, stale):
        return network
    if state.pending and state.pending.deletion >= MANY_DELETIONS_PER_DATANODE * live_count:
        return Advice("hdfs.datanode.deleting", blocks=state.pending.deletion)
    return diagnose_heap(max(d.blocks for d in stale)) if all(d.blocks >= MANY_BLOCKS for d in stale) else None


def diagnose_rack_network(state: HdfsState, stale: Sequence[DataNodeState]) -> Advice | None:
    """Recognize that most DataNodes of one rack are not responding, and no others."""
    datanodes = state.datanodes or ()
    silent = [*stale, *(d for d in datanodes if not d.live and d.admin_state == "normal")]
    racks = {d.rack for d in silent}
    in_rack = sum(d.rack in racks for d in datanodes)
    if len(silent) < 2 or len(racks) != 1 or len(silent) * 2 < in_rack or in_rack == len(datanodes):
        return None
    return Advice("hdfs.datanode.rack_network", rack=silent[0].rack, silent=len(silent), total=in_rack)


def check_leaving(state: HdfsState, limits: Limits) -> Verdict:
    running, conflicting = _expected_to_run(state), conflicts(state)
    down = [d for d in state.datanodes or () if not d.live]
    leaving = [d for d in running if d.admin_state != "normal" and address(d) not in conflicting]
    leaving += [d for d in down if d.admin_state.endswith("maintenance")]
    leaving += [d for d in down if d.admin_state == "decommissioning"]
    findings = [evaluate_leaving(state, d, limits["maintenance_left"]) for d in leaving]
    disputed = [
        datanode_finding(state, d, Severity.WARNING, conflicting[address(d)])
        for d in running
        if address(d) in conflicting
    ]
    if any(f.severity is Severity.CRITICAL for f in findings):
        advice = [Advice("hdfs.leaving.maintenance_ending")]
    else:
        advice = [Advice("hdfs.leaving.namenodes_disagree")] if disputed else diagnose_leaving(state, leaving)
    summary = f"{plural(len(findings) + len(disputed), 'DataNode')} out of service or leaving service"
    return Verdict(summary, (*findings, *disputed), advice=advice)


def evaluate_leaving(state: HdfsState, datanode: DataNodeState, time_left: Threshold) -> Finding:
    """Return a warning, or a critical finding if the DataNode is still down shortly before its maintenance ends."""
    severity, detail, left_s = Severity.WARNING, describe_progress(state, datanode), datanode.maintenance_left_s
    if datanode.admin_state.endswith("maintenance"):
        if left_s is not None:
            detail += f"; maintenance ends in {format_duration(left_s)}"
            if not datanode.live and time_left.severity(left_s) is not Severity.OK:
                severity = Severity.CRITICAL
        elif not datanode.live:
            detail += "; the end of the maintenance is unknown"
    return datanode_finding(state, datanode, severity, detail)


def describe_progress(state: HdfsState, datanode: DataNodeState) -> str:
    label, left = ADMIN_STATE_LABELS[datanode.admin_state], datanode.leaving
    if not datanode.live:
        return f"{label} and down, {_last_heartbeat(datanode)}"
    if left is None or left.low_redundancy is None or datanode.admin_state not in IN_PROGRESS:
        return label
    if left.for_s:
        label += f" for {format_duration(left.for_s)}"
    if not left.low_redundancy:
        if datanode.block_report_age_s is None:
            return f"{label}: waiting for its first block report"
        # The count is also zero until the NameNode has scanned its blocks (DatanodeAdminManager.pendingNodes).
        return f"{label}: no blocks known to be left, so it is nearly done or has not begun"
    facts = (
        f"{plural(left.low_redundancy, 'block')} left to replicate",
        f"{left.only_copies} with no replica in service" if left.only_copies else None,
        f"{left.open_files} in open files" if left.open_files else None,
        "no replication in progress"
        if is_replication_stalled(state, datanode) and not is_blocked_by_open_files(datanode)
        else None,
    )
    return f"{label}: {', '.join(filter(None, facts))}"


def check_block_reports(state: HdfsState, limits: Limits) -> Verdict:
    findings, oldest = [], 0.0
    for d in _expected_to_run(state):
        if d.block_report_age_s is None:
            findings.append(datanode_finding(state, d, Severity.WARNING, "has not sent a block report yet"))
            continue
        oldest = max(oldest, d.block_report_age_s)
        if (severity := limits["age"].severity(d.block_report_age_s)) is not Severity.OK:
            findings.append(
                datanode_finding(state, d, severity, f"last block report {format_duration(d.block_report_age_s)} ago")
            )
    summary = (
        f"{plural(len(findings), 'DataNode')} without a recent block report"
        if findings
        else f"oldest block report {format_duration(oldest)} ago"
    )
    return Verdict(summary, tuple(findings), (limits["age"].metric(round(oldest)),))


CHECKS: tuple[Check[HdfsState], ...] = (
    Check(
        "HDFS_DATANODE_DEAD",
        check_dead,
        needs=("datanodes",),
        uses=("logs",),
        thresholds=(Threshold("dead", "", 1, None), Threshold("dead_share", "%", None, 10)),
    ),
    Check(
        "HDFS_DATANODE_STALE",
        check_stale,
        needs=("datanodes",),
        uses=("pending", "logs"),
        thresholds=(Threshold("contact_age", "s", STALE_S, None),),
    ),
    Check(
        "HDFS_DATANODE_LEAVING",
        check_leaving,
        needs=("datanodes",),
        uses=("pending", "degraded_blocks", "ec_groups", "namenodes", "logs"),
        thresholds=(Threshold("maintenance_left", "s", None, 900, bad="below"),),
    ),
    Check(
        "HDFS_BLOCK_REPORT_AGE",
        check_block_reports,
        needs=("datanodes",),
        # dfs.blockreport.intervalMsec is six hours.
        thresholds=(Threshold("age", "s", 13 * 3600, 25 * 3600),),
    ),
)
