"""What stays on a node though no rule of allocation keeps it there. Pure."""

from __future__ import annotations

from collections.abc import Collection

from bdops.components.es.state import EsState
from bdops.core.units import format_list, plural

_WITHOUT_DATA = ("INDEX_CREATED", "NEW_INDEX_RESTORED")
"""Why a primary has no node that never had one."""
AFTER_SNAPSHOT = (
    "wait for the snapshot: `GET _snapshot/_status` shows whether it gets on. If that cannot wait, "
    "`DELETE _snapshot/REPOSITORY/NAME` ends it, and it is lost"
)
OPEN_THEM = "Open closed indices (`POST INDEX/_open`), so that they move; for the others see `bdops es why INDEX`"


def lost(state: EsState, nodes: Collection[str]) -> list[str]:
    """The shards without a copy that works, of which these nodes' disks may have the last one."""
    return LostShards(state).on(nodes)


class LostShards:
    """The shards without a working copy, found once for questions about many nodes.

    An index that was closed before version 7.2 has no copies at all until it is opened. Where the node of a primary
    has left, any other may have had a replica: stale or not, that is all that the cluster still has.
    """

    def __init__(self, state: EsState) -> None:
        indices = {i.name: i for i in state.indices or ()}
        mounted = {name for name, index in indices.items() if index.from_snapshot}
        there = {m.name for m in state.members or ()}
        replicated = {name for name, index in indices.items() if index.replicas}
        # Each shard's name, and the only node that may have it. None stands for any node.
        self._holders: list[tuple[str, str | None]] = []
        for s in state.shards or ():
            if s.primary and s.unassigned and s.index not in mounted and s.unassigned.reason not in _WITHOUT_DATA:
                last = s.unassigned.last_node
                self._holders.append((s.name, None if last not in there and s.index in replicated else last))
        routed = {s.index for s in state.shards or ()}
        closed = (name for name, index in indices.items() if not index.open and name not in routed)
        self._holders += [(f"{name} (closed)", None) for name in closed]

    def on(self, nodes: Collection[str]) -> list[str]:
        """Return the shards of which these nodes' disks may have the last copy."""
        return [name for name, holder in self._holders if holder is None or holder in nodes]

    def describe(self, nodes: Collection[str]) -> str | None:
        """Return a sentence on those shards, or None if there are none."""
        left = self.on(nodes)
        return f"the last copy of {format_list(left, 3)} may be on disk there, and does not move" if left else None


def only_there(state: EsState, down: Collection[str], live: Collection[str]) -> dict[str, list[str]]:
    """Return, for each node that is down, the shards of which it may have the last copy.

    The cluster names a node that has left by its id, or not at all, and the node of a replica may have the last copy
    as well as that of the primary. Until the cluster misses a node, its copies are listed as started.
    """
    active = [s for s in state.shards or () if s.is_active and not s.search_only]
    safe = {(s.index, s.shard) for s in active if s.node in live}
    mounted = {i.name for i in state.indices or () if i.from_snapshot}
    alone: dict[str, list[str]] = {node: [] for node in down}
    for shard in active:
        if shard.node in alone and (shard.index, shard.shard) not in safe and shard.index not in mounted:
            alone[shard.node].append(shard.name)
    last = {s.unassigned.last_node for s in state.shards or () if s.unassigned and s.unassigned.last_node}
    anywhere = lost(state, last)
    return {node: [*names, *anywhere] for node, names in alone.items()}


def left_on_disks(state: EsState, nodes: Collection[str]) -> str | None:
    """A sentence on what these nodes may hold that no count of shards shows; None: nothing, or it was not read."""
    return None if state.shards is None else LostShards(state).describe(nodes)


def snapshotted(state: EsState, nodes: Collection[str]) -> set[tuple[str, str]]:
    """The shards, each with its node, that a running snapshot still has to write on these nodes."""
    return {
        (shard, node)
        for running in state.running_snapshots or ()
        for node in nodes
        for shard in running.writing.get(node, ())
    }


def held_by_snapshot(state: EsState, nodes: Collection[str]) -> str | None:
    """A sentence on those shards, which do not move (`SnapshotInProgressAllocationDecider`); None: there are none."""
    if not (held := snapshotted(state, nodes)):
        return None
    holders = {node for _, node in held}
    names = (f"{r.repository}/{r.name}" for r in state.running_snapshots or () if holders & r.writing.keys())
    return (
        f"{plural(len(held), 'shard')} of {format_list(sorted(holders), 3)} may not move until written to the snapshot "
        f"{format_list(names, 2)}"
    )
