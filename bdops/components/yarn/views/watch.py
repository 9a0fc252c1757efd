"""What `bdops watch` lists of YARN, what `changes` compares, and what `why` says of an application. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace

from bdops.components.yarn import facts
from bdops.components.yarn.checks.app_failures import advice_for, failure_of
from bdops.components.yarn.checks.app_pending import Reasons, waiting
from bdops.components.yarn.checks.app_running import Seen, how_far
from bdops.components.yarn.checks.notices import look
from bdops.components.yarn.state import App, Queue, YarnState
from bdops.components.yarn.views import reports
from bdops.core.shell import command
from bdops.core.units import format_duration, plural
from bdops.diagnosis.causes import Work
from bdops.plugin.changes import PROCESS, SETTING, Attributes, ChangeTracking, StartTime
from bdops.plugin.listing import Listing, Values

SHOWN_ALIKE = 5
_FORGOTTEN = (
    "If YARN does not know it: it keeps only yarn.resourcemanager.max-completed-applications, and none over a restart "
    "without recovery. A history server may still have it"
)


def _manager(state: YarnState, row: Values) -> list[str]:
    return [m.instance for m in state.managers or () if facts.short(m.instance) == row["server"]]


def _node(state: YarnState, row: Values) -> list[str | None]:
    return [w.instance for w in facts.workers(state) if w.name == row["node"]]


LISTS: tuple[Listing[YarnState], ...] = (
    Listing("status", reports.status, servers=_manager),
    Listing("nodes", reports.nodes, servers=_node),
    Listing("queues", reports.queues),
    Listing("apps", reports.apps),
)


def _traits(state: YarnState) -> Iterator[Attributes]:
    if len(active := facts.actives(state)) == 1:
        yield Attributes("failover", "", {"active": facts.short(active[0].instance)})
    if state.nodes is not None:
        yield Attributes("node", "", {w.name: w.state for w in facts.workers(state) if w.state})
    if state.queues is not None:
        yield Attributes("queue", "", {q.path: q.state or "" for q in state.queues})
    for server in facts.servers(state):
        if server.settings is not None:
            yield Attributes(SETTING, facts.short(server.instance), server.settings)


def _dated(state: YarnState) -> Iterator[StartTime]:
    # A ResourceManager's own time begins anew when it becomes a standby.
    return (StartTime(PROCESS, n.instance, n.started_at) for n in state.nodemanagers or () if n.started_at)


TRACES: ChangeTracking[YarnState] = ChangeTracking(
    traits=_traits, dated=_dated, blind="bdops does not compare the limits of queues, and only a few of yarn-site.xml"
)


def work(state: YarnState, word: str) -> list[Work]:
    """The newest applications with this id or name. A MapReduce job has the number of its application.

    A queue goes by its whole path: the last part may be the name of a cluster or a system too.
    """
    if queue := next((q for q in state.queues or () if q.path == word and "." in word), None):
        return [_of_queue(state, queue)]
    app_id = re.sub(r"^job_", "application_", word)
    ended = (*state.ended.failed, *(state.ended.killed or ())) if state.ended else ()
    found = [(app, app in ended) for app in (*ended, *(state.apps or ())) if app.id == app_id or app.name == word]
    if found or not re.fullmatch(r"application_\d+_\d+", app_id):
        return [_ended(app) if has_ended else _unfinished(state, app) for app, has_ended in found[-SHOWN_ALIKE:]]
    is_told = state.apps is not None and state.ended is not None
    said = "it does not run or wait, and has not just failed" if is_told else "the applications are not known"
    step = f"`{command('yarn application -status', app_id)}` has its end\n{_FORGOTTEN}"
    return [Work(names=(), said=look(app_id, said, step), is_well=False)]


def _of_queue(state: YarnState, queue: Queue) -> Work:
    its = [a for a in state.apps or () if a.queue in (queue.path, queue.path.rpartition(".")[2])]
    held, said = waiting(replace(state, apps=tuple(its))), queue.path
    if queue.used_percent is None or queue.share_percent is None:
        said += " does not tell what it uses"
    else:
        said += f" uses {queue.used_percent:.0f}% of the cluster, and its share is {queue.share_percent:.0f}%"
    if state.apps is not None:
        said += f": {len(its) - len(held)} running, {len(held)} waiting"
    if held:
        said += f". What holds the first: {Reasons(state).words(held[0])}"
    return Work(names=(queue.path,), said=said, is_well=True)


def _ended(app: App) -> Work:
    how = "it was killed" if app.state == "KILLED" else "it failed"
    said = look(app.id, f"{how}: {failure_of(app).rstrip('.')}", advice_for(app))
    return Work(names=(app.id,), said=said, is_well=False)


def _unfinished(state: YarnState, app: App) -> Work:
    if app.state != "RUNNING":
        reasons = Reasons(state)
        said = look(app.id, f"it waits in {app.queue}: {reasons.words(app)}", reasons.remedy(app))
        return Work(names=(app.id,), said=said, is_well=False)
    has = "" if app.containers is None else f" with {plural(app.containers, 'container')}"
    age = "" if app.age_s is None else f", {format_duration(app.age_s)} after it was submitted"
    said = f"{app.id} ({app.name}) runs in {app.queue}{has}{age}{how_far(app)}"
    if trouble := _not_as_it_seems(state, app):
        return Work(names=(app.id,), said=look(app.id, *trouble), is_well=False)
    return Work(names=(app.id,), said=". ".join((said, *_beside(app))), is_well=True)


def _not_as_it_seems(state: YarnState, app: App) -> Seen | None:
    """YARN calls these RUNNING too."""
    if "killed by user" in app.diagnostics and (app.attempt or 1) == 1:
        return "it was killed, and has not ended", "YARN must store its end first: `bdops zk check`, `bdops yarn check`"
    home = next((w for w in facts.workers(state) if w.node and w.node.host == app.node), None)
    if home and home.own and home.own.error_kind in ("not_running", "silent") and home.state == "RUNNING":
        return (
            f"its master is on {home.name}, whose NodeManager does not answer",
            "if that is down, YARN notices it after ten minutes, and starts a new master if attempts are left",
        )
    return None


def _beside(app: App) -> Iterator[str]:
    """What no check tells of one that runs, and where to look for what YARN cannot see."""
    if (app.attempt or 1) > 1:
        yield f"This is its attempt {app.attempt}"
    if app.diagnostics:
        yield f"YARN says: {failure_of(app).rstrip('.')}"
    if app.containers == 1 and not app.wants:
        yield "It has only its master: an idle session, a driver that works alone or hangs, or containers that fail"
    yield (
        "If it is slow or hangs, YARN does not see why: its page shows its tasks, and "
        f"`{command('yarn logs -applicationId', app.id)}` what they write"
    )
