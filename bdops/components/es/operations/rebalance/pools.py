"""Converts a cluster into solver layouts, one for each pool of nodes that can exchange shards.

Each tier is a pool. Tiers are merged if an index is allowed on both.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from operator import attrgetter

import numpy as np
from numpy.typing import NDArray

from bdops.components.es.facts.allocation import INDEX_SHARDS_LIMIT, Allocation
from bdops.components.es.facts.devices import distinct_disks
from bdops.components.es.facts.movement import are_moves_exhausted
from bdops.components.es.facts.shard_copies import copy_sizes, incoming_bytes, settled_copies
from bdops.components.es.facts.shutdowns import effective_shutdowns
from bdops.components.es.facts.watermarks import enforced_watermarks
from bdops.components.es.operations.rebalance.targets import closed_nodes_by_index
from bdops.components.es.state import EsState, Member, Shard
from bdops.core.gate import unknown_reason
from bdops.core.units import format_list, plural
from bdops.errors import StateUnknown
from bdops.placement.figures import loads_before
from bdops.placement.model import Layout, NodeColumns, Terms

PLANNING_FIELDS = frozenset({"members", "servers", "shards", "indices", "settings", "sizes", "shutdowns"})
"""The state fields that planning needs."""

TERMS = Terms(copies="copies", row="shard", rows="shards", group="index", groups="indices")
_ANY = np.iinfo(np.int16).max
_node = attrgetter("node")
_ALIKE = 1.25
"""Disks count as equal until the largest is this many times the smallest."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Pool:
    """Nodes that can exchange shards, and their shards.

    `most_held` [indices, nodes] limits each index's copies on each node. `pinned` marks shards that stay, because a
    copy is recovering, unassigned, misplaced or has failed to move too often. `shut` are the nodes being drained.
    `low_free_bytes` [nodes] is the space that the low watermark keeps free, if it is enforced.
    """

    layout: Layout
    most_held: NDArray[np.int16]
    pinned: NDArray[np.bool_]
    shut: frozenset[int]
    low_free_bytes: NDArray[np.int64] | None = None

    @property
    def names(self) -> tuple[str, ...]:
        return self.layout.nodes.names

    @property
    def ceiling_bytes(self) -> NDArray[np.int64] | None:
        """Return the shard bytes at which each node reaches the low watermark. No move may exceed them."""
        if self.low_free_bytes is None or not self.layout.nodes.total_bytes.all():
            return None
        return (
            loads_before(self.layout)["bytes"].astype(np.int64) + self.layout.nodes.usable_bytes - self.low_free_bytes
        )

    @property
    def disks_differ(self) -> bool:
        """Return whether disk sizes differ too much for equal shard counts to fill them equally."""
        total = np.delete(self.layout.nodes.total_bytes, sorted(self.shut))
        return bool(len(total) and total.max() > _ALIKE * total.min())


def build_pools(state: EsState) -> tuple[Pool, ...]:
    """Return the pools that hold data. Raises StateUnknown if the placement is unknown."""
    if missing := unknown_reason(state, sorted(PLANNING_FIELDS - {"shutdowns"}), ""):
        raise StateUnknown(f"the placement of the shards is unknown: {missing.harm}", where=f"{state.cluster}/es")
    sizes, rules = copy_sizes(state), Allocation(state)
    _, shards = settled_copies(state)
    _require_sizes(state, shards)
    places = {index: rules.places(index) for index in {index for index, _ in shards}}
    marked = rules.barred | {s.node for s in effective_shutdowns(state) if s.type != "RESTART"}
    result = []
    for names in _merge_overlapping(places.values()):
        # A shard without any copy in the pool, because all are lost or misplaced, is left out.
        covered = {nodes for nodes in set(places.values()) if nodes and nodes <= names}
        keys = sorted(
            key for key, held in shards.items() if places[key[0]] in covered and not names.isdisjoint(map(_node, held))
        )
        if any(map(sizes.get, keys)):
            members = [m for m in state.members or () if m.name in names]
            _require_disks(state, names)
            result.append(_pool(state, rules, members, marked, [(key, shards[key], sizes.get(key, 0)) for key in keys]))
    return tuple(result)


def _require_sizes(state: EsState, shards: Iterable[tuple[str, int]]) -> None:
    """Raise StateUnknown if a shard's size is unknown. It must not count as zero."""
    unknown = {name: why for name, why in state.unread.items() if name.startswith("sizes/")}
    if unknown and (lost := sorted(set(shards) - {(s.index, s.shard) for s in state.sizes or ()})):
        names = format_list((f"{index}[{number}]" for index, number in lost), 3)
        raise StateUnknown(
            f"the sizes of {plural(len(lost), 'shard')} are unknown ({names}): {next(iter(unknown.values()))}",
            where=next(iter(unknown)),
            hint="bdops es nodes",
        )


def _require_disks(state: EsState, names: Collection[str]) -> None:
    """Raise StateUnknown if a disk's size is unknown. Shares depend on it, so the disk could be overfilled."""
    reported = {s.name for s in state.servers or () if any(d.total_bytes for d in s.disks or ())} & set(names)
    if reported and (unknown := sorted(set(names) - reported)):
        raise StateUnknown(
            f"the disk size of {format_list(unknown, 3)} is unknown, and the shares depend on it",
            where=f"{state.cluster}/es",
            hint="bdops es nodes",
        )


def _merge_overlapping(places: Iterable[frozenset[str]]) -> list[frozenset[str]]:
    """Merge the node sets that overlap."""
    result: list[frozenset[str]] = []
    for nodes in set(places):
        apart = [pool for pool in result if pool.isdisjoint(nodes)]
        tied = [pool for pool in result if not pool.isdisjoint(nodes)]
        result = [*apart, nodes.union(*tied)] if nodes else result
    return sorted(result, key=min)


def _pool(
    state: EsState,
    rules: Allocation,
    members: Sequence[Member],
    marked: frozenset[str],
    rows: Sequence[tuple[tuple[str, int], Sequence[Shard], int]],
) -> Pool:
    number = {m.name: n for n, m in enumerate(members)}
    indices = sorted({index for (index, _), _, _ in rows})
    copies, pinned = _placement([held for _, held, _ in rows], number)
    first = np.searchsorted([index for (index, _), _, _ in rows], [*indices, "\U0010ffff"])
    return Pool(
        layout=Layout(
            nodes=_nodes(state, members, rules.aware_of),
            groups=tuple(indices),
            first=first.astype(np.int64),
            numbers=np.array([shard for (_, shard), _, _ in rows], dtype=np.int32),
            copies=copies,
            leader=copies[:, 0].copy(),
            size_bytes=np.array([size for _, _, size in rows], dtype=np.int64),
            cluster=state.cluster,
            words=TERMS,
        ),
        most_held=_most_held(state, rules, indices, list(number)),
        pinned=pinned,
        shut=frozenset(number[name] for name in marked & number.keys()),
        low_free_bytes=_low_free_bytes(state, members),
    )


def _placement(
    shards: Sequence[Sequence[Shard]], number: Mapping[str, int]
) -> tuple[NDArray[np.int16], NDArray[np.bool_]]:
    """Return the nodes of each shard, the primary first because others copy from it, and which shards must stay."""
    all_copies = [copy for copies in shards for copy in copies]
    counts = np.array([len(copies) for copies in shards])
    row = np.repeat(np.arange(len(shards)), counts)
    node = np.array([number.get(copy.node or "", -1) for copy in all_copies])
    replica = np.array([not copy.primary for copy in all_copies])
    stays = (node < 0) | np.array([copy.state != "STARTED" or are_moves_exhausted(copy) for copy in all_copies])
    column = np.arange(len(all_copies)) - (np.cumsum(counts) - counts)[row]
    placed = np.full((len(shards), counts.max()), -1, dtype=np.int16)
    placed[row, column] = node[np.lexsort((replica, node < 0, row))]
    return placed, np.bincount(row, weights=stays) > 0


def _most_held(state: EsState, rules: Allocation, indices: Sequence[str], names: Sequence[str]) -> NDArray[np.int16]:
    """Return [indices, nodes]: how many copies each node may hold. Most indices share one of a few rows."""
    limits = {index.name: int(index.allocation.get(INDEX_SHARDS_LIMIT, -1)) for index in state.indices or ()}
    closed = closed_nodes_by_index(state)
    kinds: dict[tuple[frozenset[str], frozenset[str], int], int] = {}
    kind_of_index = [
        kinds.setdefault((rules.places(index), closed.get(index, frozenset()), limits.get(index, -1)), len(kinds))
        for index in indices
    ]
    table = [
        [(limit if 0 < limit < _ANY else _ANY) if name in places and name not in barred else 0 for name in names]
        for places, barred, limit in kinds
    ]
    return np.array(table, dtype=np.int16)[kind_of_index]


def _low_free_bytes(state: EsState, members: Sequence[Member]) -> NDArray[np.int64] | None:
    if (marks := enforced_watermarks(state.settings)) is None:
        return None
    free = {
        s.name: sum(marks.low.free_needed_bytes(d.total_bytes) for d in distinct_disks(s)) for s in state.servers or ()
    }
    return np.array([free.get(m.name, 0) for m in members], dtype=np.int64)


def _nodes(state: EsState, members: Sequence[Member], aware_of: Sequence[str]) -> NodeColumns:
    """Return the nodes with their disks and their first two awareness attributes."""
    disks = {s.name: distinct_disks(s) for s in state.servers or ()}
    zones, updates = (_domains(members, attribute) for attribute in (*aware_of, None, None)[:2])
    total = np.array([sum(d.total_bytes for d in disks.get(m.name) or ()) for m in members], dtype=np.int64)
    coming = incoming_bytes(state)
    free = [sum(d.available_bytes for d in disks.get(m.name) or ()) - coming[m.name] for m in members]
    return NodeColumns(
        ids=np.arange(len(members), dtype=np.int32),
        live=np.ones(len(members), dtype=np.bool_),
        zone=zones[0],
        update_domain=updates[0],
        total_bytes=total,
        usable_bytes=np.array(free, dtype=np.int64).clip(0, total),
        zones=zones[1],
        update_domains=updates[1],
        names=tuple(m.name for m in members),
    )


def _domains(members: Sequence[Member], attribute: str | None) -> tuple[NDArray[np.int16], tuple[str, ...]]:
    values = [m.attributes.get(attribute) if attribute else None for m in members]
    names = tuple(sorted({v for v in values if v is not None}))
    return np.array([-1 if v is None else names.index(v) for v in values], dtype=np.int16), names
