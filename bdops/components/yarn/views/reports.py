"""The lists of YARN: a state in, a report out. Pure."""

from __future__ import annotations

from collections import Counter
from typing import Any

from bdops.checks.engine import ABSENT
from bdops.components.yarn import facts as standing
from bdops.components.yarn.checks.app_failures import advice_for, failure_of
from bdops.components.yarn.checks.app_pending import Reasons, memory, queue_of, waited_s, waiting
from bdops.components.yarn.checks.notices import one_line
from bdops.components.yarn.facts import DRAINED, Worker
from bdops.components.yarn.state import App, Manager, Queue, YarnState
from bdops.core.report import Column, Report, Status, Table
from bdops.core.shell import command
from bdops.core.units import format_duration, plural
from bdops.errors import StateUnknown, UsageError

Row = dict[str, Any]


def _require(state: YarnState, reading: str) -> None:
    if getattr(state, reading) is None:
        raise StateUnknown(
            f"the {reading} are not known: {state.unread.get(reading, ABSENT)}",
            where=f"{state.cluster}/yarn",
            hint=command("bdops why", f"{state.cluster}/yarn"),
        )


def _bytes(mb: int | None) -> int | None:
    return None if mb is None else mb * 2**20


def _state_of(worker: Worker) -> str:
    if worker.ended and worker.state in standing.REGISTERED:
        return "not running"
    return {"DECOMMISSIONING": "draining", DRAINED: "drained"}.get(
        worker.state or "", worker.state or "unknown"
    ).lower()


def status(state: YarnState) -> Report:
    """The ResourceManagers, and how many nodes, applications and how much memory there are."""
    _require(state, "managers")
    managers, active, totals = state.managers or (), standing.actives(state), state.totals
    nodes = Counter(map(_state_of, standing.workers(state))) if state.nodes is not None else None
    facts = {
        "nodes": nodes and ", ".join(f"{count} {how}" for how, count in nodes.most_common()),
        "_nodes": nodes,
        "apps_running": totals and totals.apps_running,
        "apps_waiting": totals and totals.apps_waiting,
        "containers": totals and totals.containers,
        "memory": f"{memory(totals.used_mb or 0)} of {memory(totals.total_mb)}" if totals and totals.total_mb else None,
    }
    how: Status = "unknown" if any(m.error_kind == "refused" for m in managers) else "critical"
    summary = f"{len(active)} ResourceManagers are active" if active else YarnState.NO_LEADER
    if len(active) == 1:
        whole = not any(m.error for m in managers) and set(nodes or ()) == {"running"}
        how, summary = "ok" if whole else "warning", f"{standing.short(active[0].instance)} is active"
    elif how == "unknown":
        summary = "not known which ResourceManager is active"
    columns = (
        Column("server"),
        Column("state"),
        Column("uptime_s", "up", "s"),
        Column("heap_percent", "heap", "%"),
        Column("version", minor=True),
        Column("problem"),
    )
    table = Table(name="resourcemanagers", columns=columns, rows=[_manager_row(state, m) for m in managers])
    return Report(status=how, summary=summary, facts=facts, tables=(table,))


def _manager_row(state: YarnState, manager: Manager) -> Row:
    return {
        "server": standing.short(manager.instance),
        "state": manager.ha_state,
        "uptime_s": manager.started_at and (state.taken_at - manager.started_at).total_seconds(),
        "heap_percent": manager.heap_percent,
        "version": manager.version,
        "problem": None if manager.ha_state == "active" else standing.why_no_heir(manager),
    }


def nodes(state: YarnState) -> Report:
    """Each node, those that take no work first."""
    _require(state, "nodes")
    workers = sorted(standing.workers(state), key=lambda w: w.takes_work)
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
    node, live = worker.node, worker.node if worker.state in standing.REGISTERED else None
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


def _ended_badly(state: YarnState) -> list[App]:
    return [*state.ended.failed, *(state.ended.killed or ())] if state.ended else []


def _paths(state: YarnState) -> dict[str, str]:
    """The path of each queue, by what applications call it."""
    names = {app.queue for app in (*(state.apps or ()), *_ended_badly(state))}
    return {name: queue.path if (queue := queue_of(state, name)) else name for name in names}


def queues(state: YarnState) -> Report:
    """Each queue that takes applications: what it may use, what it uses, and what holds those that wait."""
    _require(state, "queues")
    paths, reasons = _paths(state), Reasons(state)
    counts = Counter((paths[a.queue], a.state == "RUNNING") for a in state.apps or ())
    held = {paths[a.queue]: reasons.of(a).limit for a in reversed(waiting(state))}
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
            "problem": "stopped" if q.state == "STOPPED" else held.get(q.path) or _at_limit(reasons, q),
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
        Column("masters_limit_bytes", "their limit", "bytes", minor=True),
        Column("pending", "containers wanted", wide=True),
        Column("labels", wide=True),
        Column("problem", "held by"),
    )
    summary = f"{plural(len(rows), 'queue')}; the percentages are of the whole cluster"
    return Report(summary=summary, tables=(Table(name="queues", columns=columns, rows=rows),))


def _at_limit(reasons: Reasons, queue: Queue) -> str | None:
    why = reasons.of_queue(queue) if queue.pending else None
    return why.limit if why else None


_APP = (Column("application"), Column("name", minor=True), Column("user"), Column("queue"))


def _app_row(app: App) -> Row:
    return {"application": app.id, "name": app.name, "user": app.user, "queue": app.queue, "state": app.state.lower()}


def _chosen(state: YarnState, found: list[App], queue: str | None, user: str | None) -> list[App]:
    """Raises StateUnknown, and UsageError for a queue that there is not."""
    _require(state, "apps")
    paths = _paths(state)
    if queue and state.queues is not None and not any(_is_in(q.path, queue) for q in state.queues):
        raise UsageError(f"there is no queue {queue}", hint="bdops yarn queues")
    return [a for a in found if user in (None, a.user) and (not queue or _is_in(paths[a.queue], queue))]


def _is_in(path: str, queue: str) -> bool:
    return f".{queue}." in f".{path}."


def apps(state: YarnState, queue: str | None = None, user: str | None = None) -> Report:
    """The applications that run or wait, the largest first."""
    found = _chosen(state, sorted(state.apps or (), key=lambda a: -(a.used_mb or 0)), queue, user)
    rows = [
        {**_app_row(a), "age_s": a.age_s, "containers": a.containers, "used_bytes": _bytes(a.used_mb), "type": a.kind}
        for a in found
    ]
    columns = (
        *_APP,
        Column("state"),
        Column("age_s", "age", "s"),
        Column("containers", minor=True),
        Column("used_bytes", "memory", "bytes"),
        Column("type", wide=True),
    )
    running = sum(a.state == "RUNNING" for a in found)
    return Report(
        summary=f"{running} running, {len(found) - running} waiting",
        tables=(Table(name="applications", columns=columns, rows=rows, empty=""),),
    )


def waiting_apps(state: YarnState, queue: str | None = None, user: str | None = None) -> Report:
    """The applications that wait, the longest first, each with what holds it; and what to do about each reason."""
    found, reasons = _chosen(state, waiting(state), queue, user), Reasons(state)
    rows = [{**_app_row(a), "waited_s": waited_s(a), "why": reasons.words(a), "said": a.diagnostics} for a in found]
    columns = (
        *_APP,
        Column("waited_s", "waits", "s"),
        Column("why", "held by"),
        Column("said", "YARN says", wide=True),
    )
    first = {(a.queue, reasons.of(a)): a for a in reversed(found)}
    remedies = [{"queue": a.queue, "remedy": one_line(reasons.remedy(a))} for a in reversed(first.values())]
    return Report(
        summary=f"{plural(len(found), 'application')} waiting" if found else "no application waits",
        tables=(
            Table(name="applications", columns=columns, rows=rows, empty=""),
            Table(name="remedies", columns=(Column("queue"), Column("remedy", "what to do")), rows=remedies, empty=""),
        ),
    )


def failed_apps(state: YarnState, queue: str | None = None, user: str | None = None) -> Report:
    """The applications that have just failed or were killed, each with its cause; and what to do about each cause."""
    _require(state, "ended")
    assert state.ended is not None
    found = _chosen(state, _ended_badly(state), queue, user)
    rows = [
        {**_app_row(a), "age_s": a.age_s, "node": a.node, "why": failure_of(a), "said": a.diagnostics} for a in found
    ]
    columns = (
        *_APP,
        Column("age_s", "ran", "s", minor=True),
        Column("node", "master on", wide=True),
        Column("why", "ended of"),
        Column("said", "YARN says", wide=True),
    )
    steps = [
        {"application": a.id, "remedy": one_line(advice_for(a))} for a in {failure_of(a): a for a in found}.values()
    ]
    remedies = Table(name="remedies", columns=(_APP[0], Column("remedy", "what to do")), rows=steps, empty="")
    return Report(
        summary=f"{plural(len(found), 'application')} failed or killed in {format_duration(state.ended.window_s)}",
        tables=(Table(name="applications", columns=columns, rows=rows, empty=""), remedies),
    )
