"""Checks of the standby NameNodes: can they take over, and do they make checkpoints."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from math import inf

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hdfs.checks.common import (
    instance_finding,
    unknown_because_of,
    unknown_metric,
)
from bdops.components.hdfs.facts.nodes import (
    active_namenodes,
)
from bdops.components.hdfs.facts.safe_mode import one_line
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.settings import HdfsRules
from bdops.components.hdfs.state import (
    HdfsState,
    NameNodeState,
)
from bdops.core.units import format_duration, plural

RETAINED_TXNS = 2_000_000
"""Edits are kept from a million transactions before the previous image (dfs.namenode.num.extra.edits.retained), and an
image is written every million (dfs.namenode.checkpoint.txns)."""


def check_lag(state: HdfsState, limits: Limits) -> Verdict:
    standbys = [n for n in state.namenodes or () if n.state in ("standby", "observer")]
    if not standbys:
        return Verdict("no standby responds")
    edits_age = limits["edits_age"]
    max_edits_age_s = min((s for s in (edits_age.warning, edits_age.critical) if s is not None), default=inf)
    view = HdfsView(state, HdfsRules(standby_edits_age_s=max_edits_age_s))
    findings = tuple(f for node in standbys for f in evaluate_standby(view, node, limits))
    if view.last_txid is None:
        if not view.active:
            return replace(
                unknown_because_of("HDFS_ACTIVE_NAMENODE", "unknown: no NameNode is active"), findings=findings
            )
        return Verdict("the last transaction of the active NameNode is unknown", findings, severity=Severity.UNKNOWN)
    lag = max((view.lag_txns(n.instance) or 0 for n in standbys if not view.why_foreign(n.instance)), default=0)
    summary = (
        f"{findings[0].object}: {findings[0].detail}"
        if findings
        else f"the standby is {plural(lag, 'transaction')} behind"
    )
    return Verdict(summary, findings, (limits["transactions"].metric(lag),), advice=diagnose_lag(findings))


def evaluate_standby(view: HdfsView, node: NameNodeState, limits: Limits) -> Iterator[Finding]:
    name = node.instance
    if foreign := view.why_foreign(name):
        yield Finding(name, Severity.CRITICAL, foreign, (name,), cause="hdfs.standby.foreign_namespace")
        return
    if not node.safe_mode:
        yield from evaluate_readiness(view, node)
    if stalled := view.why_not_tailing(name):
        severity = limits["edits_age"].severity(node.edits_age_s or 0)
        yield Finding(name, severity, stalled, (name,), cause="hdfs.standby.not_tailing")
    if node.last_txid is None:
        yield unknown_metric(node, "last transaction")
    elif (lag := view.lag_txns(name)) is not None:
        detail = f"{plural(lag, 'transaction')} behind the active NameNode"
        if (severity := limits["transactions"].severity(lag)) is not Severity.OK:
            yield instance_finding(name, severity, detail)
        elif node.state == "observer" and (severity := limits["observer"].severity(lag)) is not Severity.OK:
            detail = f"{detail}, so it rejects the reads of clients that have seen newer ones"
            yield Finding(name, severity, detail, (name,), cause="hdfs.standby.observer_lag")


def evaluate_readiness(view: HdfsView, node: NameNodeState) -> Iterator[Finding]:
    name, reported = node.instance, node.reported_datanodes
    expected = max((n.reported_datanodes or 0 for n in active_namenodes(view.state)), default=0)
    if node.ready is False:
        reason = one_line(node.not_ready_reason) or "no reason reported"
        yield instance_finding(name, Severity.WARNING, f"not ready to become active: {reason}")
    elif reported is not None and reported < expected:
        detail = (
            f"has block reports from {reported} of {expected} DataNodes, so blocks would be missing after a failover"
        )
        yield Finding(name, Severity.WARNING, detail, (name,), cause="hdfs.standby.block_reports_missing")


def diagnose_lag(findings: Iterable[Finding]) -> list[Advice]:
    causes = {f.cause for f in findings}
    by_urgency = (
        Advice("hdfs.standby.foreign_namespace"),
        Advice("hdfs.standby.not_tailing"),
        Advice("hdfs.standby.block_reports_missing"),
        Advice("hdfs.standby.observer_lag"),
    )
    return [advice for advice in by_urgency if advice.id in causes]


def check_checkpoint(state: HdfsState, limits: Limits) -> Verdict:
    nodes, threshold = state.namenodes or (), limits["age"]
    candidates = active_namenodes(state) or [n for n in nodes if n.state]
    checkpoints = [(n.checkpoint_at, n) for n in candidates if n.checkpoint_at]
    if not checkpoints:
        unknown = tuple(unknown_metric(n, "checkpoint age") for n in nodes)
        return Verdict("the age of the newest checkpoint is unknown", unknown, severity=Severity.UNKNOWN)
    written_at, newest = max(checkpoints, key=lambda checkpoint: checkpoint[0])
    age_s = max(0.0, (state.taken_at - written_at).total_seconds())
    summary = f"the newest checkpoint is {format_duration(age_s)} old"
    metrics = [threshold.metric(age_s, "checkpoint_age")]
    if newest.last_txid is not None and newest.checkpoint_txid is not None:
        behind = max(0, newest.last_txid - newest.checkpoint_txid)
        summary = f"{summary}, {plural(behind, 'transaction')} since"
        metrics.append(Metric("transactions_since_checkpoint", behind))
    outdated = tuple(find_outdated_images(nodes, newest, threshold))
    severity = threshold.severity(age_s)
    if severity is Severity.OK:
        summary = f"{plural(len(outdated), 'NameNode')} with an outdated image" if outdated else summary
        return Verdict(summary, outdated, tuple(metrics), advice=[Advice("hdfs.checkpoint.image_too_old")])
    # The standby makes the checkpoints, so it is to blame for the age of the active NameNode's image.
    blames = tuple(n.instance for n in nodes if n.state != "active") or (newest.instance,)
    findings = (Finding(newest.instance, severity, summary, blames), *outdated)
    return Verdict(summary, findings, tuple(metrics), advice=[diagnose_checkpoint(state)])


def find_outdated_images(nodes: Iterable[NameNodeState], newest: NameNodeState, age: Threshold) -> Iterator[Finding]:
    """Find NameNodes that run, but would not start again because the edits after their image are purged.

    With several standbys, one may receive no image for a long time (HDFS-17821). On a busy cluster, one checkpoint can
    span many transactions, so an image that is only slightly older is fine.
    """
    for node in nodes:
        behind = (newest.checkpoint_txid or 0) - node.checkpoint_txid if node.checkpoint_txid else 0
        if behind > RETAINED_TXNS and not _is_nearly_as_new(node, newest, age):
            detail = f"its image is {behind} transactions behind {newest.instance}, so it may not start again"
            yield instance_finding(node.instance, Severity.WARNING, detail)


def _is_nearly_as_new(node: NameNodeState, newest: NameNodeState, age: Threshold) -> bool:
    if node.checkpoint_at is None or newest.checkpoint_at is None:
        return False
    return age.severity((newest.checkpoint_at - node.checkpoint_at).total_seconds()) is Severity.OK


def diagnose_checkpoint(state: HdfsState) -> Advice | None:
    nodes, active = state.namenodes or (), active_namenodes(state)
    if failed := sorted(n.instance for n in nodes if n.failed_name_dirs):
        return Advice("hdfs.checkpoint.failed_name_dirs", nodes=failed)
    if len(nodes) == 1:
        return Advice("hdfs.checkpoint.secondary_namenode")
    if not active:
        return None
    if standbys := [n for n in nodes if n.state == "standby"]:
        return diagnose_checkpointer(standbys, max(n.checkpoint_txid or 0 for n in active))
    return Advice("hdfs.checkpoint.standby_down")


def diagnose_checkpointer(standbys: Sequence[NameNodeState], active_txid: int) -> Advice:
    """Tell a failed upload from a failed checkpoint. A standby saves its image first, then uploads it."""
    if ahead := [n.instance for n in standbys if (n.checkpoint_txid or 0) > active_txid]:
        return Advice("hdfs.checkpoint.upload_fails", nodes=ahead)
    if in_safe_mode := [n.instance for n in standbys if n.safe_mode]:
        return Advice("hdfs.checkpoint.standby_in_safe_mode", nodes=in_safe_mode)
    return Advice("hdfs.checkpoint.standby_fails", nodes=[n.instance for n in standbys])


CHECKS: tuple[Check[HdfsState], ...] = (
    Check(
        "HDFS_STANDBY_LAG",
        check_lag,
        needs=("namenodes",),
        thresholds=(
            Threshold("transactions", "", 1_000_000, 10_000_000),
            # GlobalStateIdContext.receiveRequestState allows 80% of 20 s at 10,000 transactions per second.
            Threshold("observer", "", 160_000, None),
            Threshold("edits_age", "s", HdfsRules().standby_edits_age_s, None),
        ),
    ),
    # dfs.namenode.checkpoint.period is one hour by default.
    Check(
        "HDFS_CHECKPOINT_AGE",
        check_checkpoint,
        needs=("namenodes",),
        thresholds=(Threshold("age", "s", 3 * 3600, 12 * 3600),),
    ),
)
