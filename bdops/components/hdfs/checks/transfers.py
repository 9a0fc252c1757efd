"""Checks of DataNodes that slow down clients: too many transfer threads, or a slow host or disk."""

from __future__ import annotations

from math import ceil
from statistics import median

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.hdfs.checks.common import (
    datanode_finding,
    instance_finding,
)
from bdops.components.hdfs.facts.nodes import (
    active_namenodes,
    live_datanodes,
)
from bdops.components.hdfs.facts.placement import DEFAULT_REPLICATION
from bdops.components.hdfs.facts.versions import slows_with_uptime
from bdops.components.hdfs.facts.volumes import STORAGE_TYPES, volumes_by_type
from bdops.components.hdfs.state import (
    DataNodeState,
    HdfsState,
    name_of,
)
from bdops.core.units import plural

OUTLIER_THREADS, OUTLIER_FACTOR = 500, 10
"""A DataNode with this many threads, and this multiple of the median, may be hung. HBase on a few hosts looks the same,
so it counts only in versions with a known bug."""
CONSIDER_LOAD_FACTOR = 2
"""By default a DataNode with this multiple of the average load gets no new blocks
(dfs.namenode.redundancy.considerLoad.factor)."""
SUSTAINED_THREADS = 100
"""A DataNode with fewer threads is above the average only for a moment."""
MIN_FREE_BYTES = 1 << 30
"""A volume with less free space accepts few blocks or none."""

Loads = list[tuple[DataNodeState, int]]


def check_transfers(state: HdfsState, limits: Limits) -> Verdict:
    live = live_datanodes(state)
    if not live:
        return Verdict("no DataNode is live")
    loads = [(d, d.transfers) for d in live if d.transfers is not None]
    if not loads:
        return Verdict("the number of transfer threads is unknown", severity=Severity.UNKNOWN)
    busy, busy_advice = evaluate_threads(state, loads, limits["transfers"])
    avoided, avoided_advice = evaluate_placement(state)
    highest = max(count for _, count in loads)
    return Verdict(
        f"DataNodes run up to {plural(highest, 'transfer thread')}",
        (*busy, *avoided),
        (limits["transfers"].metric(highest),),
        advice=[avoided_advice, busy_advice],
    )


def evaluate_threads(state: HdfsState, loads: Loads, threshold: Threshold) -> tuple[list[Finding], Advice | None]:
    usual = median(count for _, count in loads)
    findings, hung = [], []
    for d, count in loads:
        threads = plural(count, "transfer thread")
        if (severity := threshold.severity(count)) is not Severity.OK:
            findings.append(datanode_finding(state, d, severity, threads))
        elif len(loads) > 2 and count >= max(OUTLIER_THREADS, OUTLIER_FACTOR * usual) and slows_with_uptime(d.version):
            findings.append(
                datanode_finding(state, d, Severity.WARNING, f"{threads} that may be hung; the median is {usual:.0f}")
            )
            hung.append(d)
    if not hung or len(hung) < len(findings):
        return findings, None
    return findings, Advice("hdfs.busy.slows_with_uptime", nodes=[f.object for f in findings], version=hung[0].version)


def evaluate_placement(state: HdfsState) -> tuple[list[Finding], Advice | None]:
    """Report writes that fail because the NameNode avoids DataNodes with twice the average load."""
    serving = [d for d in live_datanodes(state) if d.admin_state == "normal"]
    loads = [(d, d.transfers) for d in serving if d.transfers is not None]
    total = sum(count for _, count in loads)
    if len(loads) < len(serving) or total <= 0:  # The NameNode avoids nobody unless the average is positive.
        return [], None
    average = total / len(loads)
    if negative := find_negative_loads(state, loads, average):
        return negative, Advice("hdfs.busy.negative_load")
    findings, factor = find_avoided_storage_types(loads, average)
    if not findings:
        return [], None
    if any((n.version or "").startswith("2.") for n in state.namenodes or ()):
        return findings, Advice("hdfs.busy.avoided_hadoop2")
    return findings, Advice("hdfs.busy.avoided", factor=factor)


def find_negative_loads(state: HdfsState, loads: Loads, average: float) -> list[Finding]:
    """Find DataNodes whose negative load lowers the average so far that too few others get new blocks."""
    others = [count for _, count in loads if count >= 0]
    busy = sum(count > CONSIDER_LOAD_FACTOR * average for count in others)
    if not busy or len(others) - busy >= DEFAULT_REPLICATION:
        return []
    effect = f"so the NameNode considers {busy} of the {len(others)} others too busy, and writes can fail"
    return [
        datanode_finding(state, d, Severity.WARNING, f"reported a load of {count} at shutdown, {effect}")
        for d, count in loads
        if count < 0
    ]


def find_avoided_storage_types(loads: Loads, average: float) -> tuple[list[Finding], int]:
    """Find storage types whose DataNodes with free space are all too busy for new blocks.

    Also return the considerLoad factor that would admit them.
    """
    counts_by_kind: dict[str, list[int]] = {}
    for d, count in loads:
        for kind in _kinds_with_space(d):
            counts_by_kind.setdefault(kind, []).append(count)
    findings, factor = [], CONSIDER_LOAD_FACTOR
    for kind, counts in sorted(counts_by_kind.items()):
        if STORAGE_TYPES[kind] or min(counts) < SUSTAINED_THREADS or min(counts) <= CONSIDER_LOAD_FACTOR * average:
            continue
        detail = (
            f"accepts no new files: every DataNode with free space runs {min(counts)} threads or more, over twice the "
            f"average of {average:.0f}"
        )
        findings.append(Finding(f"storage type {kind}", Severity.WARNING, detail))
        factor = max(factor, ceil(max(counts) / average) + 1)
    return findings, factor


def _kinds_with_space(datanode: DataNodeState) -> list[str]:
    if not datanode.volumes:  # A hand-written state may omit them.
        return ["DISK"] if datanode.remaining_bytes >= MIN_FREE_BYTES else []
    return [
        kind
        for kind, volumes in volumes_by_type(datanode).items()
        if any(v.remaining_bytes >= MIN_FREE_BYTES for v in volumes)
    ]


def check_slow(state: HdfsState, limits: Limits) -> Verdict | None:
    """Report slow peers and disks. A single reporter may itself have the slow network."""
    if state.slow_servers is None:
        reason = state.unread.get("slow_servers") if active_namenodes(state) else None
        return Verdict(f"unknown: {reason}", severity=Severity.UNKNOWN) if reason else None
    findings = []
    names = {d.address: name_of(state, d) for d in live_datanodes(state)}
    for slow in state.slow_servers:
        name = names.get(slow.address, slow.address)
        latency = "" if slow.latency_ms is None else f", {slow.latency_ms:.0f} ms"
        if slow.disk:
            findings.append(
                Finding(f"{name} {slow.disk}", Severity.WARNING, f"far slower than the other disks{latency}", (name,))
            )
        elif limits["said_by"].severity(slow.said_by) is not Severity.OK:
            findings.append(
                instance_finding(
                    name, Severity.WARNING, f"reported as slow by {plural(slow.said_by, 'DataNode')}{latency}"
                )
            )
    return Verdict(plural(len(findings), "slow DataNode or disk", "slow DataNodes or disks"), tuple(findings))


CHECKS: tuple[Check[HdfsState], ...] = (
    Check(
        "HDFS_DATANODE_BUSY",
        check_transfers,
        needs=("datanodes",),
        uses=("namenodes",),
        thresholds=(Threshold("transfers", "", 3700, None),),
    ),
    Check(
        "HDFS_DATANODE_SLOW",
        check_slow,
        uses=("slow_servers", "datanodes"),
        thresholds=(Threshold("said_by", "", 2, None),),
    ),
)
