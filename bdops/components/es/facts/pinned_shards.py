"""Finds shards that stay on a node although no allocation rule keeps them there."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from bdops.components.es.state import EsState
from bdops.core.units import format_list, plural

_WITHOUT_DATA = ("INDEX_CREATED", "NEW_INDEX_RESTORED")
"""A primary that is unassigned for one of these reasons has never held data."""
OPEN_CLOSED_INDICES = (
    "Open closed indices with `POST INDEX/_open` so that they move. For the others, see `bdops es why INDEX`"
)


def lost_shards_on(state: EsState, nodes: Collection[str]) -> list[str]:
    """Return the shards without an active copy whose last copy may be on these nodes' disks."""
    return LostShards(state).on(nodes)


class LostShards:
    """The shards without an active copy, computed once for queries about many nodes.

    An index that was closed before version 7.2 has no routing until it is opened. If a primary's node has left, any
    other node may hold a replica, which is all that the cluster still has even if it is stale.
    """

    def __init__(self, state: EsState) -> None:
        routed = {shard.index for shard in state.shards or ()}
        closed = (index.name for index in state.indices or () if not index.open and index.name not in routed)
        # Each shard's name, and the only node that may have it. None stands for any node.
        self._holders = [*_unassigned_primaries(state), *((f"{name} (closed)", None) for name in closed)]

    def on(self, nodes: Collection[str]) -> list[str]:
        """Return the shards of which these nodes' disks may have the last copy."""
        return [name for name, holder in self._holders if holder is None or holder in nodes]

    def describe(self, nodes: Collection[str]) -> str | None:
        """Return a sentence on those shards, or None if there are none."""
        shards = self.on(nodes)
        return f"the last copy of {format_list(shards, 3)} may be on its disk, and does not move" if shards else None


def _unassigned_primaries(state: EsState) -> Iterator[tuple[str, str | None]]:
    """Yield each unassigned primary that held data, with the only node that may have it, or None for any node."""
    mounted = {index.name for index in state.indices or () if index.from_snapshot}
    replicated = {index.name for index in state.indices or () if index.replicas}
    members = {member.name for member in state.members or ()}
    for s in state.shards or ():
        if s.primary and s.unassigned and s.index not in mounted and s.unassigned.reason not in _WITHOUT_DATA:
            last = s.unassigned.last_node
            yield s.name, None if last not in members and s.index in replicated else last


def last_copies_by_node(state: EsState, down: Collection[str], live: Collection[str]) -> dict[str, list[str]]:
    """Return, for each node that is down, the shards of which it may have the last copy.

    The cluster names a node that has left by its ID, or not at all, and a replica's node may have the last copy as well
    as the primary's. Until the cluster notices that a node is gone, its copies are listed as started.
    """
    active = [s for s in state.shards or () if s.is_active and not s.search_only]
    safe = {(s.index, s.shard) for s in active if s.node in live}
    mounted = {i.name for i in state.indices or () if i.from_snapshot}
    sole_copies: dict[str, list[str]] = {node: [] for node in down}
    for shard in active:
        if shard.node in sole_copies and (shard.index, shard.shard) not in safe and shard.index not in mounted:
            sole_copies[shard.node].append(shard.name)
    last = {s.unassigned.last_node for s in state.shards or () if s.unassigned and s.unassigned.last_node}
    anywhere = lost_shards_on(state, last)
    return {node: [*names, *anywhere] for node, names in sole_copies.items()}


def shards_being_snapshotted(state: EsState, nodes: Collection[str]) -> set[tuple[str, str]]:
    """Return the (shard, node) pairs that a running snapshot has yet to write on these nodes."""
    return {
        (shard, node)
        for running in state.running_snapshots or ()
        for node in nodes
        for shard in running.writing.get(node, ())
    }


def describe_snapshot_hold(state: EsState, nodes: Collection[str]) -> str | None:
    """Describe the shards that cannot move because of a snapshot (`SnapshotInProgressAllocationDecider`)."""
    if not (held := shards_being_snapshotted(state, nodes)):
        return None
    holders = {node for _, node in held}
    names = (f"{r.repository}/{r.name}" for r in state.running_snapshots or () if holders & r.writing.keys())
    return (
        f"{plural(len(held), 'shard')} on {format_list(sorted(holders), 3)} cannot move until written to the snapshot "
        f"{format_list(names, 2)}"
    )
