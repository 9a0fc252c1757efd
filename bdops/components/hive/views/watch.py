"""Defines what `bdops watch` lists for Hive, and what `bdops changes` compares."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.hive.state import HiveState
from bdops.components.hive.views import lists
from bdops.diagnosis.attributes import Attributes, ChangeTracking
from bdops.plugin.listing import Listing, Values


def _instances_for_row(state: HiveState, row: Values) -> list[str]:
    return [server.name for server in state.servers or () if server.short == row["server"]]


LISTS: tuple[Listing[HiveState], ...] = (
    Listing("status", lists.status, servers=_instances_for_row),
    Listing("queries", lists.queries, servers=_instances_for_row),
    Listing("sessions", lists.sessions, servers=_instances_for_row),
)


def _attributes(state: HiveState) -> Iterator[Attributes]:
    return (Attributes("setting", server.short, dict(server.conf)) for server in state.servers or () if server.conf)


CHANGE_TRACKING: ChangeTracking[HiveState] = ChangeTracking(
    attributes=_attributes, not_compared="bdops compares no tables, and few of Hive's settings"
)
