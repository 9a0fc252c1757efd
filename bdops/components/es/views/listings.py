"""The lists that `bdops watch` shows, and the attributes that `bdops changes` compares."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.es.state import EsState
from bdops.components.es.views import tables
from bdops.core.units import plural
from bdops.diagnosis.attributes import PROCESS, SETTING, Attributes, ChangeTracking, StartTime
from bdops.plugin.listing import Listing, Values


def _holders(state: EsState, row: Values) -> list[str]:
    nodes = (row["node"] or "").split(" -> ")
    return [node.instance for node in state.expected or () if node.name in nodes]


LISTS: tuple[Listing[EsState], ...] = (
    Listing("nodes", tables.nodes, servers=_holders),
    Listing("shards", tables.shards, key=lambda row: f"{row['index']}[{row['shard']}] {row['copy']}", servers=_holders),
)


def _attributes(state: EsState) -> Iterator[Attributes]:
    if state.indices is not None:
        yield Attributes(
            "index", "", {i.name: plural(i.shards, "shard") + ("" if i.open else ", closed") for i in state.indices}
        )
    for index in state.indices or ():
        own = {"replicas": str(index.replicas), "blocks": ", ".join(index.blocks), **index.allocation}
        yield Attributes(SETTING, f"index {index.name}", {key: value for key, value in own.items() if value})
    if state.settings:
        yield Attributes(SETTING, "cluster (persistent)", state.settings.persistent)
        yield Attributes(SETTING, "cluster (transient)", state.settings.transient)


def _start_times(state: EsState) -> Iterator[StartTime]:
    yield from (StartTime(PROCESS, s.instance, s.started_at) for s in state.servers or () if s.started_at)
    yield from (StartTime("index", i.name, i.created_at) for i in state.indices or () if i.created_at)


CHANGES: ChangeTracking[EsState] = ChangeTracking(
    attributes=_attributes,
    dated=_start_times,
    not_compared="bdops only compares an index's replicas, blocks and allocation settings, not its mappings or "
    "templates",
)
