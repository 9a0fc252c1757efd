"""Describes one application or queue for `bdops why`."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace

from bdops.checks.advice import Advice, Hint, render_all
from bdops.components.yarn import facts
from bdops.components.yarn.checks.app_failures import advise_failure, failure_cause
from bdops.components.yarn.checks.app_pending import PendingAnalysis, pending_apps, queue_names
from bdops.components.yarn.checks.pending_advice import advise_app
from bdops.components.yarn.state import App, Queue, YarnState
from bdops.core.units import format_duration, plural
from bdops.diagnosis.causes import Work

MAX_MATCHES = 5


def describe_work(state: YarnState, word: str) -> list[Work]:
    """Describe the queue with this path, or the newest applications with this ID, MapReduce job ID or name.

    A queue needs its full path, because the last part may also name a cluster or a system.
    """
    if queue := next((q for q in state.queues or () if q.path == word and "." in word), None):
        return [_describe_queue(state, queue)]
    app_id = re.sub(r"^job_", "application_", word)
    ended = facts.failed_or_killed(state)
    apps = [app for app in (*ended, *(state.apps or ())) if app.id == app_id or app.name == word][-MAX_MATCHES:]
    if apps or not re.fullmatch(r"application_\d+_\d+", app_id):
        return [_describe_ended(app) if app in ended else _describe_unfinished(state, app) for app in apps]
    is_known = state.apps is not None and state.ended is not None
    status = "is not running, waiting or recently failed" if is_known else "could not be looked up"
    return [
        Work(
            names=(),
            said=f"{app_id} {status}. {advice_text([Advice('yarn.app.not_found', app=app_id)])}",
            is_well=False,
        )
    ]


def advice_text(advice: Iterable[Advice | Hint | None]) -> str:
    """Render advice as one line."""
    return " ".join(" ".join(map(str, render_all(advice))).split())


def _describe_queue(state: YarnState, queue: Queue) -> Work:
    apps = tuple(app for app in state.apps or () if app.queue in queue_names(queue))
    waiting = pending_apps(replace(state, apps=apps))
    if queue.used_percent is None or queue.share_percent is None:
        text = f"{queue.path} does not report its usage"
    else:
        text = (
            f"{queue.path} uses {queue.used_percent:.0f}% of the cluster, with a capacity of {queue.share_percent:.0f}%"
        )
    if state.apps is not None:
        text += f": {len(apps) - len(waiting)} running, {len(waiting)} waiting"
    if waiting:
        text += f". Reason for the first: {PendingAnalysis(state).describe(waiting[0])}"
    return Work(names=(queue.path,), said=text, is_well=True)


def _work(app: App, status: str, advice: Iterable[Advice | Hint | None], *, is_healthy: bool = False) -> Work:
    return Work(names=(app.id,), said=f"{app.id} {status.rstrip('.')}. {advice_text(advice)}", is_well=is_healthy)


def _describe_ended(app: App) -> Work:
    return _work(
        app, f"{'was killed' if app.state == 'KILLED' else 'failed'}: {failure_cause(app)}", advise_failure(app)
    )


def _describe_unfinished(state: YarnState, app: App) -> Work:
    if app.state != "RUNNING":
        analysis = PendingAnalysis(state)
        return _work(app, f"is waiting in {app.queue}: {analysis.describe(app)}", advise_app(analysis, app))
    if "killed by user" in app.diagnostics and (app.attempt or 1) == 1:
        return _work(app, "was killed, but has not ended", [Advice("yarn.app.kill_not_stored")])
    host = next((w for w in facts.workers(state) if w.node and w.node.host == app.node), None)
    if host and host.own and host.own.error_kind in ("not_running", "silent") and host.state == "RUNNING":
        status = f"has its master on {host.name}, whose NodeManager is not responding"
        return _work(app, status, [Advice("yarn.app.master_node_down")])
    only_master = Advice("yarn.app.only_master") if app.containers == 1 and not app.wants else None
    return _work(app, _running_status(app), [only_master, Advice("yarn.app.slow", app=app.id)], is_healthy=True)


def _running_status(app: App) -> str:
    details = (
        f"({app.name}) is running in {app.queue}",
        app.containers is not None and plural(app.containers, "container"),
        app.age_s is not None and f"submitted {format_duration(app.age_s)} ago",
        (app.attempt or 1) > 1 and f"attempt {app.attempt}",
        facts.describe_progress(app),
        app.diagnostics and f"diagnostics: {failure_cause(app)}",
    )
    return ", ".join(detail for detail in details if detail)
