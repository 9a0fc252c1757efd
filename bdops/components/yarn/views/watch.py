"""The tables of `bdops watch`, and the attributes that `bdops changes` compares."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.yarn import facts
from bdops.components.yarn.state import YarnState
from bdops.components.yarn.views import reports
from bdops.diagnosis.attributes import PROCESS, SETTING, Attributes, ChangeTracking, StartTime
from bdops.plugin.listing import Listing, Values


def _manager(state: YarnState, row: Values) -> list[str]:
    return [m.instance for m in state.managers or () if facts.short_name(m.instance) == row["server"]]


def _node(state: YarnState, row: Values) -> list[str | None]:
    return [w.instance for w in facts.workers(state) if w.name == row["node"]]


LISTS: tuple[Listing[YarnState], ...] = (
    Listing("status", reports.status, servers=_manager),
    Listing("nodes", reports.nodes, servers=_node),
    Listing("queues", reports.queues),
    Listing("apps", reports.apps),
)


def _attributes(state: YarnState) -> Iterator[Attributes]:
    if len(active := facts.active_managers(state)) == 1:
        yield Attributes("failover", "", {"active": facts.short_name(active[0].instance)})
    if state.nodes is not None:
        yield Attributes("node", "", {w.name: w.state for w in facts.workers(state) if w.state})
    if state.queues is not None:
        yield Attributes("queue", "", {q.path: q.state or "" for q in state.queues})
    for server in facts.servers(state):
        if server.settings is not None:
            yield Attributes(SETTING, facts.short_name(server.instance), server.settings)


def _start_times(state: YarnState) -> Iterator[StartTime]:
    # ResourceManagers are left out, because their start time resets when they become standby.
    return (StartTime(PROCESS, n.instance, n.started_at) for n in state.nodemanagers or () if n.started_at)


CHANGE_TRACKING: ChangeTracking[YarnState] = ChangeTracking(
    attributes=_attributes, dated=_start_times, not_compared="Queue limits and most of yarn-site.xml are not compared"
)
