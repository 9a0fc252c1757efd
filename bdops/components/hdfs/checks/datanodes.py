"""Checks of the DataNodes: gone, silent, unknown, leaving. Failed disks are in `disks`, full ones in `room`."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from math import ceil

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hdfs.checks.logs import by_logs, of_stopped
from bdops.components.hdfs.facts.placement import finds_no_place
from bdops.components.hdfs.facts.status import STALE_S, unresponsive_datanodes
from bdops.components.hdfs.operations.decommission.agreement import conflicts
from bdops.components.hdfs.operations.decommission.feasibility import address
from bdops.components.hdfs.operations.decommission.stalls import held_up_by_writers, how_to_go_on
from bdops.components.hdfs.state import (
    RUNS,
    DataNodeState,
    HdfsState,
    instance_of,
    name_of,
)
from bdops.core.units import format_duration, format_list, plural

LEAVING_WORDS = {
    "decommissioning": "is being decommissioned",
    "decommissioned": "is decommissioned and still runs",
    "entering_maintenance": "is entering maintenance",
    "in_maintenance": "is in maintenance",
}

UNHEARD = (
    "a DataNode that runs and is not heard of may look for the NameNode where it was before, have failed to register "
    "once, or hang on a disk (`dmesg`, `iostat -x`). If that does not help: its log, and the network to the NameNode"
)
ENDS_SOON = (
    "start the DataNode, or give it more time: `bdops hdfs maintenance DATANODE --for 2h`. If it is still down at the "
    "end, HDFS copies all its blocks anew"
)
DISPUTED = (
    "Do not switch the DataNode off. Repeat `bdops hdfs decommission` or `maintenance` for it, or end that with "
    "`bdops hdfs recommission`."
)
LONG_DELETED = 100_000
"""Blocks that a DataNode is to delete: minutes of work, as it is told of 1000 with a heartbeat."""
MANY_BLOCKS = 500_000
"""With more a DataNode may want more heap than it has: 1 GB for each million, and half of one for itself."""


def _all(state: HdfsState) -> tuple[DataNodeState, ...]:
    return state.datanodes or ()


def live_datanodes(state: HdfsState) -> list[DataNodeState]:
    return [d for d in _all(state) if d.live]


def _expected_to_run(state: HdfsState) -> list[DataNodeState]:
    """Leave out the decommissioned DataNodes that were stopped. The NameNode lists them as live for ten minutes."""
    stopped = {p.instance for p in state.datanode_probes or () if p.error_kind == "not_running"}

    def is_removed(d: DataNodeState) -> bool:
        return d.admin_state == "decommissioned" and (name_of(state, d) in stopped or (d.contact_age_s or 0) >= STALE_S)

    return [d for d in live_datanodes(state) if not is_removed(d)]


def finding_of(state: HdfsState, datanode: DataNodeState, severity: Severity, detail: str) -> Finding:
    name = name_of(state, datanode)
    return Finding(name, severity, detail, (name,))


def _silence(state: HdfsState, datanode: DataNodeState, severity: Severity, detail: str) -> Finding:
    """Return a finding that began with the DataNode's last heartbeat."""
    age_s = datanode.contact_age_s
    since = None if age_s is None else state.taken_at - timedelta(seconds=age_s)
    return replace(finding_of(state, datanode, severity, detail), since=since)


def _dead(state: HdfsState, limits: Limits) -> Verdict:
    # A decommissioned one that is stopped was meant to go. Who has lost its disks has come back under another
    # identity, and the old one stays listed until the NameNode is restarted.
    alive = {e.name for d in live_datanodes(state) if (e := instance_of(state, d))}
    counted = [d for d in _all(state) if d.live or d.admin_state in ("normal", "decommissioning")]
    gone = [d for d in counted if not d.live]
    dead = [d for d in gone if name_of(state, d) not in alive]
    counted = [d for d in counted if d.live or name_of(state, d) not in alive]
    share = 100 * len(dead) / len(counted) if counted else 0.0
    severity = max(limits["dead"].severity(len(dead)), limits["dead_share"].severity(share), key=lambda s: s.rank)
    taken_out = _taken_out(state, dead)
    if taken_out and severity is Severity.CRITICAL:
        severity = Severity.WARNING
    findings = []
    for d in dead:
        age = (
            f"last heard of {format_duration(d.contact_age_s)} ago" if d.contact_age_s is not None else "never heard of"
        )
        findings.append(_silence(state, d, severity, f"dead, {age}" + (f"; {d.probe}" if d.probe else "")))
    former = len(gone) - len(dead)
    running = [name_of(state, d) for d in dead if (d.probe or "").startswith(RUNS)]
    return Verdict(
        f"{len(dead)} of {plural(len(counted), 'DataNode')} dead"
        + (f"; {plural(former, 'entry', 'entries')} of former identities of live ones" if former else ""),
        tuple(findings),
        (limits["dead"].metric(len(dead)), limits["dead_share"].metric(round(share, 1))),
        severity=severity,
        hint=taken_out
        or by_logs(state, (name_of(state, d) for d in dead))
        or of_stopped(state, [name_of(state, d) for d in dead])
        or (f"restart {format_list(running)}: {UNHEARD}{_again(state)}" if running else _of_rack(state, dead)),
    )


def _taken_out(state: HdfsState, dead: list[DataNodeState]) -> str | None:
    """That the inventory has none of the dead, and all that live: somebody has taken them away for good."""
    live = live_datanodes(state)
    # Without any that lives, it is the inventory that is wrong.
    if not (dead and live) or any(instance_of(state, d) for d in dead) or not all(instance_of(state, d) for d in live):
        return None
    return (
        "the inventory does not have them. Are they gone for good? See that HDFS_MISSING_BLOCKS is OK. Then put them "
        "into the file of `dfs.hosts.exclude`, and `hdfs dfsadmin -refreshNodes`: they count as decommissioned. "
        "Without such a file the NameNodes forget them when they are restarted. Decommission the next one first"
    )


def _of_rack(state: HdfsState, dead: list[DataNodeState]) -> str | None:
    """That all of a rack are dead, and nobody else: that is its switch or its power."""
    racks = {d.rack for d in dead}
    live = live_datanodes(state)
    if len(dead) < 2 or len(racks) != 1 or None in racks or not live or any(d.rack in racks for d in live):
        return None
    return (
        f"look at the switch and the power of rack {dead[0].rack} first: all its DataNodes are dead, and no other. "
        "Their blocks count again when they are back"
    )


def _stale(state: HdfsState, limits: Limits) -> Verdict:
    findings, ages, silent = [], [], []
    hanging = unresponsive_datanodes(state)
    for d in _expected_to_run(state):
        if d.contact_age_s is None:
            findings.append(finding_of(state, d, Severity.UNKNOWN, "when it was last heard of is not known"))
            continue
        ages.append(d.contact_age_s)
        severity = limits["contact_age"].severity(d.contact_age_s)
        if severity is not Severity.OK:
            detail = f"last heard of {format_duration(d.contact_age_s)} ago"
            findings.append(_silence(state, d, severity, detail))
            silent.append(d)
        elif d.admin_state == "normal" and (error := hanging.get(name_of(state, d))):
            findings.append(finding_of(state, d, Severity.UNKNOWN, f"its last heartbeat is recent, but: {error}"))
    oldest = max(ages, default=0.0)
    return Verdict(
        f"{plural(len(silent), 'stale DataNode')}; oldest heartbeat {format_duration(oldest)} ago",
        tuple(findings),
        (limits["contact_age"].metric(oldest), Metric("stale", len(silent))),
        hint=_of_ended(state, silent)
        or _of_namenode(state, silent)
        or _of_network(state, silent)
        or _of_deletions(state, silent)
        or _of_many_blocks(silent),
    )


def _of_ended(state: HdfsState, stale: list[DataNodeState]) -> str | None:
    """That they do not run any more: the NameNode takes ten minutes to call them dead."""
    refused = {p.instance for p in state.datanode_probes or () if p.error_kind == "not_running"}
    ended = [name for d in stale if (name := name_of(state, d)) in refused]
    # A few that ended do not explain why many are late.
    if len(ended) * 2 <= len(stale):
        return None
    return (
        by_logs(state, ended)
        or of_stopped(state, ended)
        or (
            f"nothing listens on {format_list(ended, 2)}: read the end of its log, and `dmesg -T` for a "
            f"kill for want of "
            "memory. Then start it"
        )
    )


def _of_namenode(state: HdfsState, stale: list[DataNodeState]) -> str | None:
    """That most of all DataNodes are heard of late: the one who hears them does not keep up."""
    if len(stale) < 3 or len(stale) * 2 <= len(live_datanodes(state)):
        return None
    return (
        "no DataNode is to blame where most are late at once: restart none. The active NameNode does not keep up, or "
        "its network: see HDFS_RPC_QUEUE, HDFS_NAMENODE_PAUSES and HDFS_NAMENODE_HEAP"
    )


def _of_network(state: HdfsState, stale: list[DataNodeState]) -> str | None:
    """That most DataNodes of one rack are silent, and nobody else: that is its network, and none of its hosts."""
    silent = [*stale, *(d for d in _all(state) if not d.live and d.admin_state == "normal")]
    racks = {d.rack for d in silent}
    here = [d for d in _all(state) if d.rack in racks]
    if not stale or len(silent) < 2 or len(racks) != 1 or len(silent) * 2 < len(here) or len(here) == len(_all(state)):
        return None
    return (
        f"look at the network of rack {silent[0].rack} first: {len(silent)} of its {len(here)} DataNodes are silent, "
        "and no other. `mtr` from a NameNode's host shows lost packets"
    )


def _of_deletions(state: HdfsState, silent: list[DataNodeState]) -> str | None:
    """That they may be busy with deleting: before Hadoop 3.4 heartbeats wait for that (HDFS-16898)."""
    if not silent or not state.pending or state.pending.deletion < LONG_DELETED * len(live_datanodes(state)):
        return None
    return (
        f"wait, and do not restart them: {state.pending.deletion} blocks are to be deleted, and heartbeats may come "
        "late for that. To ease it lower dfs.block.invalidate.limit on the NameNodes. Does the number not fall? Then "
        "look for hung disk I/O, and at the network"
    )


def _heap_for(blocks: int) -> str:
    return (
        f"with {blocks} blocks a DataNode wants about {ceil(blocks / 1_000_000 + 0.5)} GB of heap at least (-Xmx in "
        "HDFS_DATANODE_OPTS; Hadoop 2: HADOOP_...). Fewer and larger files help for good"
    )


def _again(state: HdfsState) -> str:
    """What a DataNode may lack that runs and was given up. How many blocks it has, only the others tell."""
    blocks = max((d.blocks for d in live_datanodes(state)), default=0)
    return f". If it was garbage collection: {_heap_for(blocks)}" if blocks >= MANY_BLOCKS else ""


def _of_many_blocks(silent: list[DataNodeState]) -> str | None:
    """That DataNodes may stand still for want of memory, where all that are silent have very many blocks."""
    if not silent or any(d.blocks < MANY_BLOCKS for d in silent):
        return None
    return (
        f"see in its garbage collection log whether it stands still: {_heap_for(max(d.blocks for d in silent))}. If it "
        "does not stand still: hung disk I/O, or the network"
    )


def _leaving(state: HdfsState, limits: Limits) -> Verdict:
    away = [d for d in _all(state) if not d.live and d.admin_state.endswith("maintenance")]  # stopped, to come back
    running, conflicting = _expected_to_run(state), conflicts(state)
    disputed = [d for d in running if address(d) in conflicting]
    leaving = [d for d in running if d.admin_state != "normal" and address(d) not in conflicting] + away
    leaving += [d for d in _all(state) if not d.live and d.admin_state == "decommissioning"]
    left = limits["maintenance_left"]
    late = {
        d for d in away if d.maintenance_left_s is not None and left.severity(d.maintenance_left_s) is not Severity.OK
    }
    findings = tuple(
        finding_of(state, d, Severity.CRITICAL if d in late else Severity.WARNING, _how_far(state, d) + _its_end(d))
        for d in leaving
    ) + tuple(finding_of(state, d, Severity.WARNING, conflicting[address(d)]) for d in disputed)
    return Verdict(
        f"{plural(len(findings), 'DataNode')} decommissioned, in maintenance, or on the way",
        findings,
        hint=ENDS_SOON if late else DISPUTED if disputed else how_to_go_on(state, leaving),
    )


def _its_end(datanode: DataNodeState) -> str:
    if not datanode.admin_state.endswith("maintenance"):
        return ""
    if datanode.maintenance_left_s is None:
        return "" if datanode.live else "; when it ends is not known"
    return f"; it ends in {format_duration(datanode.maintenance_left_s)}"


def _how_far(state: HdfsState, datanode: DataNodeState) -> str:
    """What is left to do, and what it waits for. The blocks on it stay there: their number says nothing."""
    word, left = LEAVING_WORDS[datanode.admin_state], datanode.leaving
    if not datanode.live:
        age = datanode.contact_age_s
        return f"{word}, and down" + (f" for {format_duration(age)}" if age is not None else "")
    if (
        left is None
        or left.low_redundancy is None
        or datanode.admin_state not in ("decommissioning", "entering_maintenance")
    ):
        return word
    since = f" for {format_duration(left.for_s)}" if left.for_s else ""
    if not left.low_redundancy:
        if datanode.block_report_age_s is None:
            return f"{word}{since}: it does not end before the DataNode has sent its first block report"
        # The count is zero as well while the NameNode has not looked at its blocks (DatanodeAdminManager.pendingNodes).
        return f"{word}{since}: nothing is known to be left to copy; it is about to end, or has not begun"
    text = f"{word}{since}: {plural(left.low_redundancy, 'block')} still to be copied"
    if left.only_copies:
        text += f", {left.only_copies} with no copy on a DataNode that stays"
    if left.open_files:
        text += f", {left.open_files} of open files"
    if held_up_by_writers(datanode):
        return f"{text}: it waits for their writers"
    if finds_no_place(state, datanode):
        return f"{text}, and no copies are being made: too few DataNodes, racks or room for that many copies"
    return text


def _block_reports(state: HdfsState, limits: Limits) -> Verdict:
    findings, ages = [], []
    for d in _expected_to_run(state):
        if d.block_report_age_s is None:
            findings.append(finding_of(state, d, Severity.WARNING, "has not sent a block report yet"))
            continue
        ages.append(d.block_report_age_s)
        severity = limits["age"].severity(d.block_report_age_s)
        if severity is not Severity.OK:
            detail = f"last block report {format_duration(d.block_report_age_s)} ago"
            findings.append(finding_of(state, d, severity, detail))
    oldest = max(ages, default=0.0)
    return Verdict(
        f"oldest block report {format_duration(oldest)} ago", tuple(findings), (limits["age"].metric(round(oldest)),)
    )


CHECKS: tuple[Check[HdfsState], ...] = (
    Check(
        "HDFS_DATANODE_DEAD",
        _dead,
        needs=("datanodes",),
        uses=("logs",),
        thresholds=(Threshold("dead", "", 1, None), Threshold("dead_share", "%", None, 10)),
    ),
    Check(
        "HDFS_DATANODE_STALE",
        _stale,
        needs=("datanodes",),
        uses=("pending", "logs"),
        thresholds=(Threshold("contact_age", "s", STALE_S, None),),
    ),
    Check(
        "HDFS_DATANODE_LEAVING",
        _leaving,
        needs=("datanodes",),
        uses=("pending", "degraded_blocks", "ec_groups", "namenodes", "logs"),
        thresholds=(Threshold("maintenance_left", "s", None, 900, bad="below"),),
    ),
    Check(
        "HDFS_BLOCK_REPORT_AGE",
        _block_reports,
        needs=("datanodes",),
        # dfs.blockreport.intervalMsec is six hours.
        thresholds=(Threshold("age", "s", 13 * 3600, 25 * 3600),),
    ),
)
