"""Lookup tables over a state, so that a rule for one node or index does not scan all shards. Do not modify them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from operator import attrgetter

from bdops.components.es.state import EsState, Shard
from bdops.core.indexes import group_by, per_state


@per_state
def shards_by_index(state: EsState) -> Mapping[str, Sequence[Shard]]:
    """Return all shard copies of each index."""
    return group_by(state.shards or (), attrgetter("index"))


@per_state
def shards_by_node(state: EsState) -> Mapping[str | None, Sequence[Shard]]:
    """Return the shard copies on each node. The unassigned copies are under None."""
    return group_by(state.shards or (), attrgetter("node"))


@per_state
def shard_holders(state: EsState) -> frozenset[str | None]:
    """Return the nodes that hold a shard copy or are receiving one."""
    return frozenset(node for shard in state.shards or () for node in (shard.node, shard.relocating_to))


@per_state
def bytes_by_node(state: EsState) -> Mapping[str, int]:
    """Return the size of all shard copies on each node that reported any."""
    sizes = Counter[str]()
    for size in state.sizes or ():
        sizes[size.node] += size.store_bytes
    return dict(sizes)


@per_state
def instances_by_node(state: EsState) -> Mapping[str, str]:
    """Return the inventory's instance for each node name."""
    return {n.name: n.instance for n in state.expected or ()} | {s.name: s.instance for s in state.servers or ()}
