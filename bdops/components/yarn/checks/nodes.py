"""Checks of nodes that are lost, unhealthy or draining."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.yarn.checks.app_failures import failed_on_node
from bdops.components.yarn.checks.logs import idle_server_causes
from bdops.components.yarn.checks.node_notices import is_localhost, node_notices
from bdops.components.yarn.facts import DRAINED, DRAINING, REGISTERED, Worker, drain_blockers, not_included, workers
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.state import YarnState
from bdops.core.units import format_list, plural
from bdops.logs.check import exit_hint, log_hints

SHARE = Threshold("share", "%", 0, 30)
_BAD_DIRS = re.compile(r"\d+/\d+ (?:local|log)-dirs")
_RELEASED = re.compile(r"exitCode: -100\b|released on a \*lost\* node")
"""YARN reports this for every node that leaves with containers, also for a drained or unhealthy one."""
_DISK_ERRORS = {
    r"Read-only file system|Input/output error": Advice("yarn.health.disk_broken"),
    r"not (?:writable|readable|executable)|Permission denied|Not a directory|Cannot create directory": Advice(
        "yarn.health.directory_unusable"
    ),
    r"usable space is below|used space above|free space below|No space left": Advice("yarn.health.disk_full"),
}


def _workers_in_service(state: YarnState) -> list[Worker]:
    """Leave out the nodes that were taken out on purpose."""
    return [w for w in workers(state) if w.state != DRAINED and (w.expected or w.state != "SHUTDOWN")]


def _node_finding(state: YarnState, worker: Worker, severity: Severity, detail: str) -> Finding:
    """Name the applications that failed when the node left. They are too few for YARN_APPS_FAILING."""
    if ids := [app.id for app in failed_on_node(state, worker) if _RELEASED.search(app.diagnostics)]:
        detail += f"; {format_list(ids, 3)} failed because the master ran there"
    return Finding(worker.name, severity, detail, worker.blames)


def _evaluate_share(
    state: YarnState, limits: Limits, bad: Sequence[tuple[Worker, str]], total: int
) -> tuple[tuple[Finding, ...], tuple[Metric, ...]]:
    percent = 100 * len(bad) / total if total else 0
    severity = limits["share"].severity(percent)
    findings = tuple(_node_finding(state, w, severity, detail) for w, detail in bad if severity is not Severity.OK)
    return findings, (limits["share"].metric(percent), Metric("nodes", len(bad)))


def check_nodes_lost(state: YarnState, limits: Limits) -> Verdict:
    nodes = _workers_in_service(state)
    if not nodes:
        advice = Advice("yarn.node.all_out_of_service") if state.nodes else Advice("yarn.node.none_registered")
        return Verdict("YARN has no working node", severity=Severity.CRITICAL, advice=[advice])
    lost = [(worker, reason) for worker in nodes if (reason := _why_lost(worker))]
    findings, metrics = _evaluate_share(state, limits, lost, len(nodes))
    unread = tuple(
        Finding(w.name, Severity.UNKNOWN, f"{w.state} in YARN, but the query failed: {w.own.error}", w.blames)
        for w in nodes
        if w.state in REGISTERED and w.own and w.own.error and not w.ended
    )
    if lost:
        summary = f"{len(lost)} of {plural(len(nodes), 'node')} lost: {format_list(w.name for w, _ in lost)}"
        return Verdict(summary, findings + unread, metrics, advice=[_diagnose_lost(state, [w for w, _ in lost])])
    if unread:
        return Verdict(f"could not query {len(unread)} of {plural(len(nodes), 'node')}", unread, metrics)
    return Verdict(f"{plural(len(nodes), 'node')}, none lost", metrics=metrics, notices=node_notices(state, nodes))


def _why_lost(worker: Worker) -> str | None:
    if worker.state in REGISTERED:
        return f"its NodeManager is not running; YARN still lists it as {worker.state}" if worker.ended else None
    status = f"{worker.state} in YARN" if worker.state else "unknown to the ResourceManager"
    if not worker.expected:
        return f"{status}, and not in the inventory"
    if worker.ended:
        return f"{status}; its NodeManager is not running"
    return f"{status}, although its NodeManager responds" if worker.own and worker.own.error is None else status


def _diagnose_lost(state: YarnState, lost: Sequence[Worker]) -> Advice | Hint | None:
    listed_nodes = {worker.instance: worker for worker in lost if worker.instance}
    if not listed_nodes:
        return Advice("yarn.node.lost_unlisted")
    nodes, running = list(listed_nodes.values()), idle_server_causes(state)
    return (
        _diagnose_name(state, nodes)
        or _diagnose_include_file(state, nodes)
        or exit_hint(state.logs, LOG_RULES, listed_nodes.keys() - running.keys())
        or next(
            iter(log_hints({name: cause for name, cause in running.items() if cause and name in listed_nodes})), None
        )
        or (Advice("yarn.node.not_registering") if all(w.own and w.own.error is None for w in nodes) else None)
        or _diagnose_timeouts(state, nodes)
    )


def _diagnose_name(state: YarnState, lost: Sequence[Worker]) -> Advice | None:
    """Explain nodes that have registered under a wrong name."""
    local = [w for w in workers(state) if not w.expected and w.takes_work and is_localhost(w.name)]
    if local and any(w.node is None and not w.ended for w in lost):
        return Advice("yarn.node.localhost", node=local[0].name)
    ids = Counter(n.node_id for n in state.nodemanagers or () if n.node_id)
    shared = [w.own.node_id for w in lost if w.own and w.own.node_id and ids[w.own.node_id] > 1]
    return Advice("yarn.node.duplicate_id", id=shared[0]) if shared else None


def _diagnose_include_file(state: YarnState, nodes: Sequence[Worker]) -> Advice | None:
    missing = not_included(state, nodes)
    return Advice("yarn.node.not_included", nodes=[w.name for w in missing]) if missing else None


def _diagnose_timeouts(state: YarnState, lost: Sequence[Worker]) -> Advice | None:
    """A stopped process refuses connections. A timeout means a dead host, a network fault or a hung process."""
    if not all(w.own and w.own.error_kind == "silent" for w in lost):
        return None
    racks = {w.node.rack if w.node else None for w in lost}
    working = {node.rack for node in state.nodes or () if node.state == "RUNNING"}
    if len(lost) > 1 and len(racks) == 1 and all(racks) and working and not racks & working:
        return Advice("yarn.node.rack_down", rack=racks.pop())
    return Advice("yarn.node.not_responding")


def check_nodes_unhealthy(state: YarnState, limits: Limits) -> Verdict:
    nodes = _workers_in_service(state)
    bad = [(w, w.node.health or "no reason reported") for w in nodes if w.node and w.state == "UNHEALTHY"]
    summary = f"{len(bad)} of {plural(len(nodes), 'node')} unhealthy"
    findings, metrics = _evaluate_share(state, limits, bad, len(nodes))
    return Verdict(summary, findings, metrics, advice=_diagnose_health([report for _, report in bad]))


def check_local_dirs(state: YarnState, limits: Limits) -> Verdict:
    bad = [
        (w, w.node.health)
        for w in workers(state)
        if w.node and w.state in ("RUNNING", DRAINING) and _BAD_DIRS.search(w.node.health)
    ]
    if not bad:
        return Verdict("no running node reports a bad directory")
    findings = tuple(Finding(w.name, Severity.WARNING, report, w.blames) for w, report in bad)
    advice = _diagnose_health([report for _, report in bad])
    return Verdict(f"{plural(len(bad), 'running node')} with a bad directory", findings, advice=advice)


def _diagnose_health(reports: Sequence[str]) -> list[Advice]:
    return list({advice.id: advice for report in reports for advice in _health_causes(report)}.values())


def _health_causes(report: str) -> Iterator[Advice]:
    if "Container Executor reached unrecoverable" in report:
        yield Advice("yarn.health.container_executor")
    elif _BAD_DIRS.search(report):
        causes = [advice for pattern, advice in _DISK_ERRORS.items() if re.search(pattern, report)]
        yield from causes or [Advice("yarn.health.bad_directories")]
    elif "health script timed out" in report:
        yield Advice("yarn.health.script_timeout")
    else:
        yield Advice("yarn.health.script_failed")


def check_node_draining(state: YarnState, limits: Limits) -> Verdict:
    nodes = [w for w in workers(state) if w.state == DRAINING or (w.state == DRAINED and w.expected)]
    if not nodes:
        return Verdict("no node is draining or drained")
    findings = tuple(_node_finding(state, w, Severity.WARNING, _drain_progress(w)) for w in nodes)
    draining = [w for w in nodes if w.state == DRAINING]
    advice = [
        _diagnose_include_file(state, nodes),
        Advice("yarn.node.out_of_service", nodes=[w.name for w in nodes[:3]]),
        Advice("yarn.node.draining") if draining else None,
        drain_blockers(state, draining),
    ]
    return Verdict(f"out of service: {format_list(w.name for w in nodes)}", findings, advice=advice)


def _drain_progress(worker: Worker) -> str:
    if worker.state == DRAINED or worker.node is None:
        return "drained by the exclude file or the include file, but still in the inventory"
    if worker.node.containers == 0:
        return "draining: no container is left, but YARN waits for the applications that ran there"
    return f"draining: {plural(worker.node.containers, 'container')} left" if worker.node.containers else "draining"


CHECKS: tuple[Check[YarnState], ...] = (
    Check(
        "YARN_NODES_LOST",
        check_nodes_lost,
        needs=("nodes",),
        uses=("nodemanagers", "logs", "ended", "included"),
        thresholds=(SHARE,),
    ),
    Check("YARN_NODES_UNHEALTHY", check_nodes_unhealthy, needs=("nodes",), uses=("ended",), thresholds=(SHARE,)),
    Check("YARN_LOCAL_DIRS", check_local_dirs, needs=("nodes",)),
    Check("YARN_NODE_DRAINING", check_node_draining, needs=("nodes",), uses=("ended", "apps", "included")),
)
