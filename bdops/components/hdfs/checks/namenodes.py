"""Checks that a NameNode is active and out of safe mode, and that the NameNodes and failover controllers are up."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.hdfs.checks.common import (
    instance_finding,
    started_namenodes,
    unknown_because_of,
    unknown_metric,
)
from bdops.components.hdfs.checks.logs import diagnose_from_logs
from bdops.components.hdfs.facts.nodes import (
    active_namenodes,
    failover_candidates,
    in_rolling_upgrade,
    lagging_journalnodes,
)
from bdops.components.hdfs.facts.safe_mode import diagnose_safe_mode
from bdops.components.hdfs.facts.status import HdfsView, severity_of
from bdops.components.hdfs.state import (
    HdfsState,
    NameNodeState,
)
from bdops.core.quorum import Quorum
from bdops.core.units import format_list, plural


def check_active(state: HdfsState, limits: Limits) -> Verdict:
    nodes, active = state.namenodes or (), active_namenodes(state)
    metrics = (Metric("active", len(active)),)
    if len(active) == 1:
        return Verdict(f"{active[0].instance} is active", (), metrics)
    roles = ", ".join(f"{n.instance} is {n.state or 'unreachable'}" for n in nodes) or "the inventory has none"
    if active:
        findings = tuple(instance_finding(n.instance, Severity.CRITICAL, "active, and so is another") for n in active)
        return Verdict(
            f"{len(active)} NameNodes are active: {roles}", findings, metrics, advice=[diagnose_split_brain(active)]
        )
    findings = tuple(
        instance_finding(
            n.instance,
            severity_of(n, Severity.CRITICAL),
            f"no NameNode is active; this one is {n.state}" if n.state else n.error or "unknown",
        )
        for n in nodes
        if n.state != "observer"
    )
    if any(n.error_kind == "refused" for n in nodes):
        refused = tuple(f for f in findings if f.severity is Severity.UNKNOWN)
        return Verdict("the active NameNode is unknown", refused, severity=Severity.UNKNOWN)
    advice = diagnose_no_active(state)
    return Verdict(f"no NameNode is active: {roles}", findings, metrics, severity=Severity.CRITICAL, advice=advice)


def diagnose_split_brain(active: Sequence[NameNodeState]) -> Advice | None:
    """Name the NameNode to stop. The JournalNodes accept only the newer epoch, so the other one writes nothing."""
    written = sorted((n.last_txid, n.instance) for n in active if n.last_txid is not None)
    if not written or written[0][0] == written[-1][0]:
        return None
    (stale_txid, stale), (current_txid, current) = written[0], written[-1]
    return Advice(
        "hdfs.active.split_brain", stale=stale, stale_txid=stale_txid, current=current, current_txid=current_txid
    )


def diagnose_no_active(state: HdfsState) -> list[Advice | Hint | None]:
    """Name the first thing that keeps a NameNode from becoming active."""
    nodes, journals = failover_candidates(state), state.journalnodes or ()
    journals_down = [j.instance for j in journals if j.error]
    if (
        journals_down
        and not Quorum.of((j.instance for j in journals), (j.instance for j in journals if not j.error)).has_majority
    ):
        return [Advice("hdfs.active.journal_quorum_lost", nodes=journals_down)]
    loading = [n.instance for n in nodes if n.state == "initializing"]
    if loading and not any(n.state == "standby" for n in nodes):
        return [Advice("hdfs.active.loading", nodes=loading)]
    if nodes and all(n.error_kind == "not_running" for n in nodes):
        return diagnose_all_exited(state)
    return [diagnose_election(state, [n for n in nodes if not n.error])]


def diagnose_all_exited(state: HdfsState) -> list[Advice | Hint | None]:
    namenodes, journals = state.namenodes or (), state.journalnodes or ()
    # A JournalNode that is down is the likelier cause, whatever the NameNode logs say.
    trust_logs = all(n.error_kind == "not_running" for n in namenodes) and not any(j.error for j in journals)
    if trust_logs and (logged := diagnose_from_logs(state, (n.instance for n in namenodes))):
        return [logged]
    if not journals:
        return [Advice("hdfs.active.namenodes_down")]
    differ = Advice("hdfs.active.journals_differ") if lagging_journalnodes(journals) else None
    return [Advice("hdfs.active.namenodes_exited"), differ]


def diagnose_election(state: HdfsState, running: Sequence[NameNodeState]) -> Advice | None:
    """Explain why none of the running NameNodes is elected."""
    if running and all(n.safe_mode for n in running):
        return Advice("hdfs.active.safe_mode")
    if not running or state.zkfcs is None:
        return None
    if not state.zkfcs:
        nn_ids = {e.name: e.nn_id for e in state.expected_of("namenode")}
        return Advice("hdfs.active.manual_failover", nn_id=nn_ids.get(running[0].instance) or "ID")
    if down := [z.instance for z in state.zkfcs if z.error]:
        return Advice("hdfs.active.zkfc_down", nodes=down)
    return Advice("hdfs.active.no_election")


def check_down(state: HdfsState, limits: Limits) -> Verdict:
    nodes = state.namenodes or ()
    if not nodes:
        return Verdict("the inventory has no NameNode", severity=Severity.UNKNOWN)
    can_fail_over = bool(active_namenodes(state)) and any(n.state == "standby" and not n.safe_mode for n in nodes)
    when_down = Severity.WARNING if can_fail_over else Severity.CRITICAL
    findings = []
    for node in nodes:
        if node.error:
            findings.append(instance_finding(node.instance, severity_of(node, when_down), node.error))
        elif node.state == "initializing":
            detail = f"still starting: {node.not_ready_reason}" if node.not_ready_reason else "still starting"
            findings.append(instance_finding(node.instance, Severity.WARNING, detail))
    up = sum(1 for n in nodes if n.state and n.state != "initializing")
    metrics = (Metric("namenodes_up", up), Metric("namenodes", len(nodes)))
    summary = availability_summary(findings, len(nodes), "NameNode")
    return Verdict(summary, tuple(findings), metrics, advice=diagnose_down(state))


def availability_summary(findings: Sequence[Finding], total: int, noun: str) -> str:
    if not findings:
        return f"{total} of {plural(total, noun)} up"
    status = "could not be queried" if all(f.severity is Severity.UNKNOWN for f in findings) else "unavailable"
    return f"{len(findings)} of {plural(total, noun)} {status}: {format_list(f.object for f in findings)}"


def diagnose_down(state: HdfsState) -> list[Advice | Hint | None]:
    failed = [n for n in state.namenodes or () if n.error]
    if not failed:
        return [Advice("hdfs.namenode.starting")]
    upgrading = Advice("hdfs.namenode.down_in_rolling_upgrade") if in_rolling_upgrade(state) else None
    if logged := diagnose_from_logs(state, (n.instance for n in failed)):
        return [logged, upgrading]
    kinds = {n.error_kind for n in failed} - {"refused"}
    if not kinds:
        return []
    if kinds == {"silent"}:
        return [Advice("hdfs.namenode.not_responding")]
    if "answered" in kinds:
        return [Advice("hdfs.namenode.returns_error")]
    if not active_namenodes(state):
        return [Advice("hdfs.namenode.down_without_active", instance=failed[0].instance), upgrading]
    return [upgrading or Advice("hdfs.namenode.standby_down", instance=failed[0].instance)]


def check_safe_mode(state: HdfsState, limits: Limits) -> Verdict:
    nodes = started_namenodes(state)
    if not nodes:
        return unknown_because_of("HDFS_NAMENODE_DOWN", "no NameNode responds")
    view = HdfsView(state)
    findings, advice = [], {}
    for node in nodes:
        if safe_mode := diagnose_safe_mode(view, node):
            severity = Severity.CRITICAL if node.state == "active" else Severity.WARNING
            detail = f"{node.state}, in safe mode: {safe_mode.detail.rstrip('.')}"
            findings.append(Finding(node.instance, severity, detail, safe_mode.waits_for or (node.instance,)))
            advice[safe_mode.advice.id] = safe_mode.advice
        elif node.safe_mode is None:
            findings.append(unknown_metric(node, "safe mode status"))
    count = sum(1 for n in nodes if n.safe_mode)
    metrics = (Metric("in_safe_mode", count),)
    return Verdict(f"{plural(count, 'NameNode')} in safe mode", tuple(findings), metrics, advice=[*advice.values()])


def check_zkfc(state: HdfsState, limits: Limits) -> Verdict:
    controllers = state.zkfcs or ()
    if not controllers:
        return Verdict("no failover controllers in the inventory")
    down = [z for z in controllers if z.error]
    severity = Severity.CRITICAL if len(down) == len(controllers) else Severity.WARNING
    findings = tuple(instance_finding(z.instance, severity_of(z, severity), z.error or "") for z in down)
    stopped = [z.instance for z in down if z.error_kind != "refused"]
    advice = [diagnose_from_logs(state, stopped) or Advice("hdfs.zkfc.down", instance=stopped[0])] if stopped else []
    return Verdict(availability_summary(findings, len(controllers), "failover controller"), findings, advice=advice)


CHECKS: tuple[Check[HdfsState], ...] = (
    Check("HDFS_ACTIVE_NAMENODE", check_active, needs=("namenodes",), uses=("zkfcs", "journalnodes", "logs")),
    Check("HDFS_NAMENODE_DOWN", check_down, needs=("namenodes",), uses=("rolling_upgrade", "logs")),
    Check(
        "HDFS_SAFE_MODE",
        check_safe_mode,
        needs=("namenodes",),
        uses=("datanodes", "replicated_blocks", "zkfcs", "journalnodes"),
    ),
    Check("HDFS_ZKFC_DOWN", check_zkfc, needs=("zkfcs",), uses=("logs",)),
)
