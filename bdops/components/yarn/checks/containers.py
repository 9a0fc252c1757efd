"""YARN_NODE_FAILS_ALL: a node fails most of its containers. It always has free memory, so it gets the most work."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from statistics import median

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.yarn.checks.app_failures import advise_failure, failed_on_node, failure_cause
from bdops.components.yarn.facts import host_of, workers
from bdops.components.yarn.state import App, NodeManager, YarnState
from bdops.core.units import plural

MIN_CONTAINERS = 10
"""With fewer finished containers, the share of failures means nothing."""
OUTLIER_FACTOR = 5
NEARLY_ALL_PERCENT = 80
"""This is below 100 because the other containers of a failed master count as killed."""
RARE_FAILURE_S = 3600
"""The containers of streaming jobs never complete. On their nodes, one failure in this time is normal."""


def check_node_fails_all(state: YarnState, limits: Limits) -> Verdict | None:
    nodes = [n for n in state.nodemanagers or () if n.error is None]
    if not nodes:
        return None
    unread = tuple(
        Finding(host_of(n.instance), Severity.UNKNOWN, f"container counts: {n.untold or 'not reported'}", (n.instance,))
        for n in nodes
        if n.failed is None
    )
    percents = {n.instance: 100 * (n.failed or 0) / _finished(n) for n in nodes if _finished(n)}
    bad = tuple(filter(None, (_evaluate(state, node, percents, limits["failed"]) for node in nodes)))
    if bad:
        advice = _diagnose(state, bad, all_fail=len(bad) == len(percents))
        return Verdict(f"most containers fail on {plural(len(bad), 'node')}", unread + bad, advice=advice)
    if unread:
        return Verdict(f"no container counts from {plural(len(unread), 'node')}", unread)
    return Verdict("no node fails far more containers than the others", notices=[_kill_notice(nodes)])


def _finished(node: NodeManager) -> int:
    return (node.completed or 0) + (node.failed or 0) + (node.killed or 0)


def _evaluate(state: YarnState, node: NodeManager, percents: Mapping[str, float], limit: Threshold) -> Finding | None:
    if (
        _finished(node) < MIN_CONTAINERS
        or (severity := limit.severity(percent := percents[node.instance])) is Severity.OK
    ):
        return None
    others = [other for name, other in percents.items() if name != node.instance]
    detail = f"{percent:.0f}% of {_finished(node)} containers failed since its start"
    if percent >= NEARLY_ALL_PERCENT and _completes_none(state, node):
        detail += ", and none completed"
    elif others and percent >= OUTLIER_FACTOR * median(others):
        detail += f", against {median(others):.0f}% on the other nodes"
    else:
        return None
    if app := _last_failure(state, node.instance):
        detail += f"; the master of {app.id} failed there: {failure_cause(app)}"
    return Finding(host_of(node.instance), severity, detail, (node.instance,))


def _completes_none(state: YarnState, node: NodeManager) -> bool:
    """Return whether the node has done no useful work since its start."""
    if node.completed != 0:
        return False
    # In a cluster of streaming jobs a single node may be empty for a while.
    cluster_is_busy = state.nodes is None or any(n.containers for n in state.nodes)
    uptime_s = (state.taken_at - node.started_at).total_seconds() if node.started_at else 0
    return not (cluster_is_busy and uptime_s > RARE_FAILURE_S * (node.failed or 0))


def _last_failure(state: YarnState, instance: str) -> App | None:
    apps = [app for w in workers(state) if w.instance == instance for app in failed_on_node(state, w)]
    return apps[-1] if apps else None


def _diagnose(state: YarnState, findings: Sequence[Finding], *, all_fail: bool) -> list[Advice | Hint]:
    cause = Advice("yarn.node.all_fail") if all_fail else Advice("yarn.node.fails_containers", node=findings[0].object)
    app = next(filter(None, (_last_failure(state, finding.blames[0]) for finding in findings)), None)
    return [cause, *advise_failure(app)] if app else [cause]


def _kill_notice(nodes: Sequence[NodeManager]) -> Advice | None:
    """Masters kill most of their containers when they finish, so only an outlier matters."""
    percents = {n.instance: 100 * (n.killed or 0) / _finished(n) for n in nodes if _finished(n) >= MIN_CONTAINERS}
    usual = median(percents.values()) if percents else 0
    for instance, percent in percents.items():
        if percent >= max(NEARLY_ALL_PERCENT, OUTLIER_FACTOR * usual):
            return Advice(
                "yarn.node.kills_containers", node=host_of(instance), percent=percent, usual=usual, instance=instance
            )
    return None


CHECKS: tuple[Check[YarnState], ...] = (
    Check(
        "YARN_NODE_FAILS_ALL",
        check_node_fails_all,
        needs=("nodemanagers",),
        uses=("figures", "nodes", "ended"),
        thresholds=(Threshold("failed", "%", 50, None),),
    ),
)
