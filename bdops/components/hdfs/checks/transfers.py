"""Checks of DataNodes that hold up others: too many threads read and write blocks there, or it or a disk is slow."""

from __future__ import annotations

from math import ceil
from statistics import median

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.hdfs.checks.datanodes import finding_of, live_datanodes
from bdops.components.hdfs.facts.versions import slows_with_age
from bdops.components.hdfs.facts.volumes import KINDS, by_kind
from bdops.components.hdfs.state import DataNodeState, HdfsState, name_of
from bdops.core.units import format_list, plural

MANY = 500
"""Fewer threads are nothing to look at, however few the others have."""
TIMES = 10
"""With so many times more threads than is usual a DataNode may not get done with them. Where HBase runs on a few hosts
that is usual too: it counts in versions alone that are known for it."""
AVOIDED = 2
"""DataNodes with so many times more threads than the average get no new blocks, unless the NameNode is told otherwise
(dfs.namenode.redundancy.considerLoad.factor, BlockPlacementPolicyDefault.excludeNodeByLoad)."""
LOADED = 100
"""With fewer threads a DataNode is above the average for a moment only."""
ROOM = 1 << 30
"""Bytes. A volume with less takes few blocks or none."""
COPIES = 3
"""So many DataNodes a new block wants by default (dfs.replication)."""
Loads = list[tuple[DataNodeState, int]]


def _transfers(state: HdfsState, limits: Limits) -> Verdict:
    live = live_datanodes(state)
    if not live:
        return Verdict("no DataNode is live")
    told = [(d, d.transfers) for d in live if d.transfers is not None]
    if not told:
        return Verdict("how many threads read and write blocks is not known", severity=Severity.UNKNOWN)
    usual = median(count for _, count in told)
    findings, hanging = [], []
    for d, count in told:
        detail = f"{plural(count, 'thread')} read and write blocks"
        severity = limits["transfers"].severity(count)
        far_more = len(told) > 2 and count >= max(MANY, TIMES * usual)
        if severity is Severity.OK and far_more and slows_with_age(d.version):
            severity = Severity.WARNING
            detail += f", and {usual:.0f} on a usual DataNode: they may hang"
            hanging.append(d)
        if severity is not Severity.OK:
            findings.append(finding_of(state, d, severity, detail))
    most = max(count for _, count in told)
    hint = _of_hanging(findings, hanging[0].version) if hanging and len(hanging) == len(findings) else None
    avoided, advice = _passed_over(state, live)
    return Verdict(
        f"at most {plural(most, 'thread')} of a DataNode read and write blocks",
        (*findings, *avoided),
        (limits["transfers"].metric(most),),
        hint=advice if avoided else hint,
    )


def _passed_over(state: HdfsState, live: list[DataNodeState]) -> tuple[list[Finding], str | None]:
    """What it costs that the NameNode gives no blocks to DataNodes above twice the average load, and what to do."""
    serving = [d for d in live if d.admin_state == "normal"]
    loads = [(d, d.transfers) for d in serving if d.transfers is not None]
    total = sum(count for _, count in loads)
    if len(loads) < len(serving) or total <= 0:  # without an average above 0 the NameNode passes over none
        return [], None
    average = total / len(loads)
    if miscounted := _miscounted(state, loads, average):
        return miscounted, "start it: `bdops hdfs start NAME`. It also ends when the NameNode counts it as dead"
    avoided, factor = _avoided(loads, average)
    return avoided, _of_avoided(state, factor)


def _miscounted(state: HdfsState, loads: Loads, average: float) -> list[Finding]:
    """DataNodes whose last heartbeat told a load below zero, where fewer than three others get blocks for that."""
    others = [count for _, count in loads if count >= 0]
    busy = sum(count > AVOIDED * average for count in others)
    if not busy or len(others) - busy >= COPIES:
        return []
    harm = f"By default the NameNode then finds {busy} of the {len(others)} others too busy, and writes can fail"
    return [
        finding_of(state, d, Severity.WARNING, f"it reported a load of {count} as it shut down. {harm}")
        for d, count in loads
        if count < 0
    ]


def _avoided(loads: Loads, average: float) -> tuple[list[Finding], int]:
    """Storage types of which every DataNode with room has too many threads to get new blocks, and the factor that
    would let them have some. Files that want such a type cannot be written, though nothing is full or broken."""
    roomy: dict[str, Loads] = {}
    for d, count in loads:
        for kind in _kinds_with_room(d):
            roomy.setdefault(kind, []).append((d, count))
    findings, factor = [], AVOIDED
    for kind, those in sorted(roomy.items()):
        least = min(count for _, count in those)
        if KINDS[kind] or least < LOADED or least <= AVOIDED * average:
            continue
        detail = (
            f"{plural(len(those), 'DataNode')} with room there, each with {least} threads or more, and the average is "
            f"{average:.0f}. By default new blocks avoid those with twice the average: {kind} takes no new files then"
        )
        findings.append(Finding(f"storage type {kind}", Severity.WARNING, detail))
        factor = max(factor, ceil(max(count for _, count in those) / average) + 1)
    return findings, factor


def _kinds_with_room(datanode: DataNodeState) -> list[str]:
    if not datanode.volumes:  # a state that was written by hand
        return ["DISK"] if datanode.remaining_bytes >= ROOM else []
    return [kind for kind, volumes in by_kind(datanode).items() if any(v.remaining_bytes >= ROOM for v in volumes)]


def _of_avoided(state: HdfsState, factor: int) -> str:
    setting = f"dfs.namenode.redundancy.considerLoad.factor={factor}"
    if any((n.version or "").startswith("2.") for n in state.namenodes or ()):
        setting = "dfs.namenode.replication.considerLoad=false"
    return (
        f"set {setting} on the NameNodes, then restart them, the standby first: `bdops hdfs restart`. If it is so "
        "already, mute this. `bdops hdfs datanodes` shows who has room"
    )


def _slow(state: HdfsState, limits: Limits) -> Verdict | None:
    """What DataNodes say of each other. One alone may say so for its own network."""
    if state.slow_servers is None:
        # Without an active NameNode there is worse to look at.
        why = state.unread.get("slow_servers") if any(n.state == "active" for n in state.namenodes or ()) else None
        return Verdict(f"not known: {why}", severity=Severity.UNKNOWN) if why else None
    findings = []
    names = {d.address: name_of(state, d) for d in live_datanodes(state)}
    for slow in state.slow_servers:
        name = names.get(slow.address, slow.address)
        took = f", {slow.latency_ms:.0f} ms" if slow.latency_ms is not None else ""
        if slow.disk:
            detail = f"its disk is far slower than its others{took}"
            findings.append(Finding(f"{name} {slow.disk}", Severity.WARNING, detail, (name,)))
        elif limits["said_by"].severity(slow.said_by) is not Severity.OK:
            detail = f"{plural(slow.said_by, 'DataNode')} find it far slower than others{took}"
            findings.append(Finding(name, Severity.WARNING, detail, (name,)))
    return Verdict(f"{plural(len(findings), 'slow DataNode or disk', 'slow DataNodes or disks')}", tuple(findings))


def _of_hanging(findings: list[Finding], version: str | None) -> str:
    return (
        f"see what the threads do: `jstack PID` on {format_list([f.object for f in findings])}. If they "
        f"hang, or only use "
        f"the processor, restart it: a DataNode of Hadoop {version} may get slower the longer it runs, until 3.2.3 "
        "and 3.3.2"
    )


CHECKS: tuple[Check[HdfsState], ...] = (
    Check(
        "HDFS_DATANODE_BUSY",
        _transfers,
        needs=("datanodes",),
        uses=("namenodes",),
        thresholds=(Threshold("transfers", "", 3700, None),),
    ),
    Check(
        "HDFS_DATANODE_SLOW", _slow, uses=("slow_servers", "datanodes"), thresholds=(Threshold("said_by", "", 2, None),)
    ),
)
