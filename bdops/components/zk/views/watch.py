"""What `bdops watch` lists of ZooKeeper, and what `bdops changes` compares. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.zk.facts import ensemble
from bdops.components.zk.state import ZkState
from bdops.components.zk.views import reports
from bdops.plugin.changes import Attributes, ChangeTracking
from bdops.plugin.listing import Listing, Values


def _server(state: ZkState, row: Values) -> list[str]:
    return [server.name for server in state.expected or () if ensemble.short(server.name) == row["server"]]


LISTS: tuple[Listing[ZkState], ...] = (
    Listing("status", reports.status, servers=_server),
    Listing("members", reports.config, key=lambda row: row["server"], servers=_server),
)


def _traits(state: ZkState) -> Iterator[Attributes]:
    copy = ensemble.reference(state)
    if copy and copy.members is not None:
        # Not every server tells its observers.
        voters = (member for member in copy.members if member.role == "participant")
        yield Attributes("voter", "", {f"server.{member.id}": "" for member in voters})
    if len(leaders := ensemble.leaders(state)) == 1:
        yield Attributes("failover", "", {"leader": ensemble.short(leaders[0].name)})


TRACES: ChangeTracking[ZkState] = ChangeTracking(traits=_traits, blind="bdops does not compare znodes or zoo.cfg")
