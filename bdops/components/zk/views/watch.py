"""The tables of `bdops watch`, and the attributes that `bdops changes` compares."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.zk.facts import ensemble
from bdops.components.zk.state import ZkState
from bdops.components.zk.views import reports
from bdops.diagnosis.attributes import Attributes, ChangeTracking
from bdops.plugin.listing import Listing, Values


def _server(state: ZkState, row: Values) -> list[str]:
    return [server.name for server in state.expected or () if ensemble.short_name(server.name) == row["server"]]


LISTS: tuple[Listing[ZkState], ...] = (
    Listing("status", reports.status, servers=_server),
    Listing("members", reports.config, key=lambda row: row["server"], servers=_server),
)


def _attributes(state: ZkState) -> Iterator[Attributes]:
    source = ensemble.config_source(state)
    if source and source.members is not None:
        # Not every server reports its observers.
        voters = (member for member in source.members if member.role == "participant")
        yield Attributes("voter", "", {f"server.{member.id}": "" for member in voters})
    if len(leaders := ensemble.leaders(state)) == 1:
        yield Attributes("failover", "", {"leader": ensemble.short_name(leaders[0].name)})


CHANGE_TRACKING: ChangeTracking[ZkState] = ChangeTracking(
    attributes=_attributes, not_compared="Znodes and zoo.cfg are not compared"
)
