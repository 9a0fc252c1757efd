"""Checks of a NameNode's heap, pauses, RPC queue and name directories."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.hdfs.checks.common import (
    instance_finding,
    started_namenodes,
    unknown_because_of,
    unknown_metric,
)
from bdops.components.hdfs.facts.versions import slows_with_uptime
from bdops.components.hdfs.state import (
    HdfsState,
    NameNodeState,
)
from bdops.core.units import format_duration, format_size, plural

STARTUP_PAUSES = 5
"""Loading a large image may cause this many long pauses."""
STARTUP_PERIOD = timedelta(minutes=30)
"""A NameNode may be busy with block reports for this long after it starts."""
LONG_UPTIME = timedelta(days=7)
FULL_HEAP_RATIO = 0.9
SLOW_JOURNAL_S = 1.0


def _host(node: NameNodeState) -> str:
    return node.instance.split("/")[2]


def check_heap(state: HdfsState, limits: Limits) -> Verdict:
    nodes = [n for n in state.namenodes or () if not n.error]
    if not nodes:
        return unknown_because_of("HDFS_NAMENODE_DOWN", "no NameNode responds")
    findings, metrics, percents = [], [], []
    for node in nodes:
        if node.heap_used_bytes is None or not node.heap_max_bytes:
            findings.append(unknown_metric(node, "heap usage"))
            continue
        percent = 100 * node.heap_used_bytes / node.heap_max_bytes
        percents.append(percent)
        metrics.append(limits["used"].metric(round(percent, 1), f"heap_used_{_host(node)}"))
        if (severity := limits["used"].severity(percent)) is not Severity.OK:
            detail = f"{percent:.0f}% of {format_size(node.heap_max_bytes)} heap used"
            findings.append(instance_finding(node.instance, severity, detail))
    summary = f"NameNode heap is up to {max(percents):.0f}% used" if percents else "NameNode heap usage is unknown"
    return Verdict(summary, tuple(findings), tuple(metrics))


def check_pauses(state: HdfsState, limits: Limits) -> Verdict | None:
    reported = [
        (n, n.long_pauses, n.started_at) for n in started_namenodes(state) if n.long_pauses is not None and n.started_at
    ]
    if not reported:
        return None  # HDFS_NAMENODE_HEAP reports a NameNode whose JMX is unreachable.
    findings, highest = [], 0.0
    for node, pauses, started_at in reported:
        days = max(1.0, (state.taken_at - started_at) / timedelta(days=1))
        per_day = max(0, pauses - STARTUP_PAUSES) / days
        highest = max(highest, per_day)
        if (severity := limits["per_day"].severity(per_day)) is not Severity.OK:
            detail = f"{pauses} pauses of ten seconds or more in {days:.0f} days"
            if node.state_since:
                detail += f"; {node.state} for {format_duration((state.taken_at - node.state_since).total_seconds())}"
            findings.append(instance_finding(node.instance, severity, detail))
    metrics = (limits["per_day"].metric(round(highest, 2)),)
    return Verdict(f"{plural(len(findings), 'NameNode')} with long pauses", tuple(findings), metrics)


def check_rpc_queue(state: HdfsState, limits: Limits) -> Verdict:
    nodes = started_namenodes(state)
    if not nodes:
        return unknown_because_of("HDFS_NAMENODE_DOWN", "no NameNode responds")
    findings, metrics, slow = [], [], []
    for node in nodes:
        if node.rpc_wait_ms is None:
            findings.append(unknown_metric(node, "RPC queue time"))
            continue
        wait_s = node.rpc_wait_ms / 1000
        metrics.append(limits["wait"].metric(wait_s, f"rpc_wait_{_host(node)}"))
        if (severity := limits["wait"].severity(wait_s)) is not Severity.OK:
            queued = "" if node.rpc_waiting is None else f", {plural(node.rpc_waiting, 'call')} queued"
            findings.append(
                instance_finding(node.instance, severity, f"RPC queue time {format_duration(wait_s)}{queued}")
            )
            slow.append(node)
    longest = f"{max(m.value for m in metrics):.3g} s" if metrics else "unknown"
    advice = diagnose_rpc_queue(state, slow) if slow else None
    return Verdict(f"the NameNode RPC queue time is {longest}", tuple(findings), tuple(metrics), advice=[advice])


def diagnose_rpc_queue(state: HdfsState, slow: Sequence[NameNodeState]) -> Advice | None:
    if all(n.started_at and state.taken_at - n.started_at < STARTUP_PERIOD for n in slow):
        return Advice("hdfs.rpc_queue.just_started")
    if full := [n.instance for n in slow if _is_heap_full(n)]:
        return Advice("hdfs.rpc_queue.heap_full", nodes=full)
    if all(n.state == "standby" for n in slow):
        return Advice("hdfs.rpc_queue.standby")
    if _is_journal_majority_slow(state):
        return Advice("hdfs.rpc_queue.slow_journals")
    for node in slow:
        if node.started_at and slows_with_uptime(node.version) and state.taken_at - node.started_at > LONG_UPTIME:
            return Advice("hdfs.rpc_queue.slows_with_uptime", version=node.version)
    return None


def _is_heap_full(node: NameNodeState) -> bool:
    return bool(node.heap_max_bytes and (node.heap_used_bytes or 0) > FULL_HEAP_RATIO * node.heap_max_bytes)


def _is_journal_majority_slow(state: HdfsState) -> bool:
    """Return whether so many JournalNodes lag that every write has to wait for one of them."""
    streams = state.journal_streams or ()
    slow = sum(1 for s in streams if s.out_of_sync or s.behind_s >= SLOW_JOURNAL_S)
    return bool(streams) and slow > (len(streams) - 1) // 2


def check_name_dirs(state: HdfsState, limits: Limits) -> Verdict:
    findings = []
    for node in started_namenodes(state):
        if node.failed_name_dirs is None:
            findings.append(unknown_metric(node, "name directory status"))
        findings += [
            Finding(
                f"{node.instance} {path}", Severity.CRITICAL, "no longer used for image and edits", (node.instance,)
            )
            for path in node.failed_name_dirs or ()
        ]
    failed = sum(len(n.failed_name_dirs or ()) for n in state.namenodes or ())
    return Verdict(plural(failed, "failed name directory", "failed name directories"), tuple(findings))


CHECKS: tuple[Check[HdfsState], ...] = (
    Check("HDFS_NAMENODE_HEAP", check_heap, needs=("namenodes",), thresholds=(Threshold("used", "%", 90, 97),)),
    Check(
        "HDFS_NAMENODE_PAUSES", check_pauses, needs=("namenodes",), thresholds=(Threshold("per_day", "", 0.3, None),)
    ),
    Check(
        "HDFS_RPC_QUEUE",
        check_rpc_queue,
        needs=("namenodes",),
        uses=("journal_streams",),
        thresholds=(Threshold("wait", "s", 1, 10),),
    ),
    Check("HDFS_NAME_DIR_FAILED", check_name_dirs, needs=("namenodes",)),
)
