"""The Doris tables of `bdops watch`, and the attributes that `bdops changes` compares."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.doris import facts
from bdops.components.doris.state import DorisState, short_name
from bdops.components.doris.views import lists
from bdops.diagnosis.attributes import PROCESS, SETTING, Attributes, ChangeTracking, StartTime
from bdops.plugin.listing import Listing, Values


def _server(state: DorisState, row: Values) -> list[str]:
    return [server.name for server in state.expected or () if short_name(server.name) == row["server"]]


LISTS: tuple[Listing[DorisState], ...] = (
    Listing("status", lists.status, servers=_server),
    Listing("tablets", lists.tablets),
)


def _attributes(state: DorisState) -> Iterator[Attributes]:
    if master := facts.find_master(state):
        yield Attributes("failover", "", {"master": master.name})
        yield Attributes("frontend", "", {fe.address: "" for fe in state.frontends or ()})
    if state.backends is not None:
        yield Attributes("backend", "", {be.address: "" for be in state.backends})
    yield from (
        Attributes(SETTING, short_name(s.name), s.settings) for s in state.servers or () if s.settings is not None
    )


def _start_times(state: DorisState) -> Iterator[StartTime]:
    members = facts.all_members(state)
    return (
        StartTime(PROCESS, member.instance, member.started_at)
        for member in members
        if member.instance and member.started_at
    )


CHANGES: ChangeTracking[DorisState] = ChangeTracking(
    attributes=_attributes,
    dated=_start_times,
    not_compared="bdops does not compare tables, and only a few settings of the FEs",
)
