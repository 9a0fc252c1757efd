"""The tables of `bdops yarn status`, `nodes`, `queues` and `apps`."""

from __future__ import annotations

from collections import Counter
from typing import Any

from bdops.components.yarn import facts
from bdops.components.yarn.checks.app_failures import advise_failure, failure_cause
from bdops.components.yarn.checks.app_pending import PendingAnalysis, find_queue, format_mb, pending_apps, waited_s
from bdops.components.yarn.checks.pending_advice import advise_app
from bdops.components.yarn.facts import DRAINED, Worker
from bdops.components.yarn.state import App, Manager, Queue, YarnState
from bdops.components.yarn.views.describe import advice_text
from bdops.core.report import Column, Report, Status, Table
from bdops.core.shell import command
from bdops.core.units import format_duration, plural
from bdops.errors import StateUnknown, UsageError

Row = dict[str, Any]


def _require(state: YarnState, field: str) -> None:
    if getattr(state, field) is None:
        raise StateUnknown(
            f"the {field} are unknown: {state.unread.get(field, 'not in the state')}",
            where=f"{state.cluster}/yarn",
            hint=command("bdops why", f"{state.cluster}/yarn"),
        )


def _bytes(mb: int | None) -> int | None:
    return None if mb is None else mb * 2**20


def _state_of(worker: Worker) -> str:
    if worker.ended and worker.state in facts.REGISTERED:
        return "not running"
    return {"DECOMMISSIONING": "draining", DRAINED: "drained"}.get(
        worker.state or "", worker.state or "unknown"
    ).lower()


def status(state: YarnState) -> Report:

    _require(state, "managers")
    managers, totals = state.managers or (), state.totals
    nodes = Counter(map(_state_of, facts.workers(state))) if state.nodes is not None else None
    totals_row = {
        "nodes": nodes and ", ".join(f"{count} {status}" for status, count in nodes.most_common()),
        "_nodes": nodes,
        "apps_running": totals and totals.apps_running,
        "apps_waiting": totals and totals.apps_waiting,
        "containers": totals and totals.containers,
        "memory": f"{format_mb(totals.used_mb or 0)} of {format_mb(totals.total_mb)}"
        if totals and totals.total_mb
        else None,
    }
    columns = (
        Column("server"),
        Column("state"),
        Column("uptime_s", "up", "s"),
        Column("heap_percent", "heap", "%"),
        Column("version", minor=True),
        Column("problem"),
    )
    table = Table(name="resourcemanagers", columns=columns, rows=[_manager_row(state, m) for m in managers])
    level, summary = _overall_status(state, set(nodes or ()))
    return Report(status=level, summary=summary, facts=totals_row, tables=(table,))


def _overall_status(state: YarnState, node_states: set[str]) -> tuple[Status, str]:
    managers, active = state.managers or (), facts.active_managers(state)
    if len(active) == 1:
        is_healthy = not any(m.error for m in managers) and node_states == {"running"}
        return "ok" if is_healthy else "warning", f"{facts.short_name(active[0].instance)} is active"
    if any(m.error_kind == "refused" for m in managers):
        return "unknown", "the active ResourceManager is unknown"
    return "critical", f"{len(active)} ResourceManagers are active" if active else YarnState.NO_LEADER


def _manager_row(state: YarnState, manager: Manager) -> Row:
    return {
        "server": facts.short_name(manager.instance),
        "state": manager.ha_state,
        "uptime_s": manager.started_at and (state.taken_at - manager.started_at).total_seconds(),
        "heap_percent": manager.heap_percent,
        "version": manager.version,
        "problem": None if manager.ha_state == "active" else facts.failover_obstacle(manager),
    }


def nodes(state: YarnState) -> Report:
    """List the nodes, starting with those that take no work."""
    _require(state, "nodes")
    workers = sorted(facts.workers(state), key=lambda w: w.takes_work)
    columns = (
        Column("node"),
        Column("state"),
        Column("containers"),
        Column("used_bytes", "used", "bytes"),
        Column("free_bytes", "free", "bytes"),
        Column("rack", minor=True),
        Column("problem"),
        Column("labels", wide=True),
        Column("version", wide=True),
        Column("id", wide=True),
    )
    return Report(
        summary=f"{sum(w.takes_work for w in workers)} of {plural(len(workers), 'node')} take work",
        tables=(Table(name="nodes", columns=columns, rows=[_node_row(w) for w in workers]),),
    )


def _node_row(worker: Worker) -> Row:
    node, live = worker.node, worker.node if worker.state in facts.REGISTERED else None
    problems = (
        node and node.health,
        worker.state != DRAINED and worker.own and worker.own.error,
        not worker.expected and "not in the inventory",
    )
    return {
        "node": worker.name,
        "state": _state_of(worker),
        "containers": live and live.containers,
        "used_bytes": live and _bytes(live.used_mb),
        "free_bytes": live and _bytes(live.free_mb),
        "rack": node and node.rack,
        "problem": "; ".join(str(p) for p in problems if p) or None,
        "labels": node and list(node.labels),
        "version": node and node.version,
        "id": node and node.id,
    }


def _queue_paths(state: YarnState) -> dict[str, str]:
    """Map the queue names that applications use to full paths."""
    names = {app.queue for app in (*(state.apps or ()), *facts.failed_or_killed(state))}
    return {name: queue.path if (queue := find_queue(state, name)) else name for name in names}


def queues(state: YarnState) -> Report:
    """List the leaf queues with their capacity, usage and the limit that they have reached."""
    _require(state, "queues")
    paths, analysis = _queue_paths(state), PendingAnalysis(state)
    counts = Counter((paths[a.queue], a.state == "RUNNING") for a in state.apps or ())
    blocked = {paths[a.queue]: analysis.app_reason(a).value for a in reversed(pending_apps(state))}
    rows = [
        {
            "queue": q.path,
            "running": None if state.apps is None else counts[q.path, True],
            "waiting": None if state.apps is None else counts[q.path, False],
            "used_percent": q.used_percent,
            "share_percent": q.share_percent,
            "most_percent": q.most_percent,
            "used_bytes": _bytes(q.used_mb),
            "masters_bytes": _bytes(q.masters_mb),
            "masters_limit_bytes": _bytes(q.masters_limit_mb),
            "pending": q.pending,
            "labels": [
                f"{label.label} {label.used_percent or 0:.0f}% of {label.share_percent or 0:.0f}%" for label in q.labels
            ],
            "problem": "stopped" if q.state == "STOPPED" else blocked.get(q.path) or _at_limit(analysis, q),
        }
        for q in state.queues or ()
    ]
    columns = (
        Column("queue"),
        Column("running"),
        Column("waiting"),
        Column("used_percent", "used", "%"),
        Column("share_percent", "share", "%"),
        Column("most_percent", "max", "%", minor=True),
        Column("used_bytes", "memory", "bytes", wide=True),
        Column("masters_bytes", "masters", "bytes", minor=True),
        Column("masters_limit_bytes", "masters limit", "bytes", minor=True),
        Column("pending", "pending containers", wide=True),
        Column("labels", wide=True),
        Column("problem", "reason"),
    )
    summary = f"{plural(len(rows), 'queue')}; the percentages are of the whole cluster"
    return Report(summary=summary, tables=(Table(name="queues", columns=columns, rows=rows),))


def _at_limit(analysis: PendingAnalysis, queue: Queue) -> str | None:
    why = analysis.queue_reason(queue) if queue.pending else None
    return why.value if why else None


_APP = (Column("application"), Column("name", minor=True), Column("user"), Column("queue"))


def _app_row(app: App) -> Row:
    return {"application": app.id, "name": app.name, "user": app.user, "queue": app.queue, "state": app.state.lower()}


def _filter(state: YarnState, selected: list[App], queue: str | None, user: str | None) -> list[App]:
    """Filter applications. Raises UsageError for an unknown queue."""
    _require(state, "apps")
    paths = _queue_paths(state)
    if queue and state.queues is not None and not any(_is_in(q.path, queue) for q in state.queues):
        raise UsageError(f"there is no queue {queue}", hint="bdops yarn queues")
    return [a for a in selected if user in (None, a.user) and (not queue or _is_in(paths[a.queue], queue))]


def _is_in(path: str, queue: str) -> bool:
    return f".{queue}." in f".{path}."


def apps(state: YarnState, queue: str | None = None, user: str | None = None) -> Report:
    """List the running and waiting applications, the largest first."""
    selected = _filter(state, sorted(state.apps or (), key=lambda a: -(a.used_mb or 0)), queue, user)
    rows = [
        {**_app_row(a), "age_s": a.age_s, "containers": a.containers, "used_bytes": _bytes(a.used_mb), "type": a.kind}
        for a in selected
    ]
    columns = (
        *_APP,
        Column("state"),
        Column("age_s", "age", "s"),
        Column("containers", minor=True),
        Column("used_bytes", "memory", "bytes"),
        Column("type", wide=True),
    )
    running = sum(a.state == "RUNNING" for a in selected)
    return Report(
        summary=f"{running} running, {len(selected) - running} waiting",
        tables=(Table(name="applications", columns=columns, rows=rows, empty=""),),
    )


def waiting_apps(state: YarnState, queue: str | None = None, user: str | None = None) -> Report:
    """List the waiting applications, the longest first, with advice for each reason."""
    selected, analysis = _filter(state, pending_apps(state), queue, user), PendingAnalysis(state)
    rows = [
        {**_app_row(a), "waited_s": waited_s(a), "why": analysis.describe(a), "said": a.diagnostics} for a in selected
    ]
    columns = (
        *_APP,
        Column("waited_s", "waits", "s"),
        Column("why", "reason"),
        Column("said", "diagnostics", wide=True),
    )
    first = {(a.queue, analysis.app_reason(a)): a for a in reversed(selected)}
    remedies = [{"queue": a.queue, "remedy": advice_text(advise_app(analysis, a))} for a in reversed(first.values())]
    return Report(
        summary=f"{plural(len(selected), 'application')} waiting" if selected else "no application is waiting",
        tables=(
            Table(name="applications", columns=columns, rows=rows, empty=""),
            Table(name="remedies", columns=(Column("queue"), Column("remedy", "what to do")), rows=remedies, empty=""),
        ),
    )


def failed_apps(state: YarnState, queue: str | None = None, user: str | None = None) -> Report:
    """List the applications that failed or were killed recently, with advice for each cause."""
    _require(state, "ended")
    assert state.ended is not None
    selected = _filter(state, facts.failed_or_killed(state), queue, user)
    rows = [
        {**_app_row(a), "age_s": a.age_s, "node": a.node, "why": failure_cause(a), "said": a.diagnostics}
        for a in selected
    ]
    columns = (
        *_APP,
        Column("age_s", "ran", "s", minor=True),
        Column("node", "master on", wide=True),
        Column("why", "error"),
        Column("said", "diagnostics", wide=True),
    )
    steps = [
        {"application": a.id, "remedy": advice_text(advise_failure(a))}
        for a in {failure_cause(a): a for a in selected}.values()
    ]
    remedies = Table(name="remedies", columns=(_APP[0], Column("remedy", "what to do")), rows=steps, empty="")
    return Report(
        summary=f"{plural(len(selected), 'application')} failed or killed in {format_duration(state.ended.window_s)}",
        tables=(Table(name="applications", columns=columns, rows=rows, empty=""), remedies),
    )
