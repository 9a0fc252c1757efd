"""The goals of a rebalance, and their translation for the placement solver."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace

import numpy as np
from numpy.typing import NDArray

from bdops.components.es.operations.rebalance.pools import Pool
from bdops.core.units import format_list, format_size
from bdops.errors import StateUnknown
from bdops.placement.capacity import bytes_until
from bdops.placement.figures import loads_after, loads_before
from bdops.placement.model import Layout

BALANCES = ("disk", "count")
WRITE_LOAD = "write-load"
_ALL_WRITES = 1e15
"""The total weight of a pool's writes, when they take the place of bytes."""
_TIE = 1e-6
"""The relative weight of bytes, so that the smaller of two idle shards is moved."""

Loads = Mapping[tuple[str, int], float]
"""The seconds per second that one copy of each (index, shard) spends on indexing."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Goal:
    """What to balance (from BALANCES), and how close each node must come to its share.

    `until` is a maximum disk usage, such as 0.8, and replaces the tolerance. `loads` are balanced instead of bytes. The
    goal is relaxed if the plan would copy more than `max_move_bytes`.
    """

    balance: Collection[str] = BALANCES
    tolerance: float = 0.05
    until: float | None = None
    loads: Loads | None = None
    max_move_bytes: int | None = None


def with_loads(layout: Layout, loads: Loads) -> Layout:
    """Return the layout with these loads as the write rates of its rows."""
    keys = zip((layout.groups[group] for group in layout.group_of()), layout.numbers.tolist(), strict=True)
    return replace(layout, bytes_in=np.array([loads.get(key, 0.0) for key in keys], dtype=np.float64))


def weighted_by_writes(layout: Layout) -> Layout:
    """Return a layout of `with_loads` that uses the loads as sizes, so that busy shards are swapped with quiet ones.

    It has no disks, so all nodes get the same share. The cluster's deciders and the gate check the free space.
    """
    assert layout.bytes_in is not None
    part = layout.bytes_in / layout.bytes_in.sum() + _TIE * layout.size_bytes / layout.size_bytes.sum()
    none = np.zeros_like(layout.nodes.total_bytes)
    nodes = replace(layout.nodes, total_bytes=none, usable_bytes=none)
    return replace(layout, nodes=nodes, size_bytes=(_ALL_WRITES * part).astype(np.int64), bytes_in=None)


def nodes_over_limit(pool: Pool, copies: NDArray[np.int16], until: float) -> list[str]:
    """Return the nodes whose disks are fuller than `until` with this placement. Raises StateUnknown."""
    layout = pool.layout
    if not layout.nodes.total_bytes.all():
        raise StateUnknown(f"the disk usage of {format_list(pool.names, 3)} is unknown", hint="bdops es nodes")
    more = loads_after(layout, copies)["bytes"] - loads_before(layout)["bytes"]
    used = layout.nodes.total_bytes - layout.nodes.usable_bytes + more
    over = np.flatnonzero(used > np.ceil(until * layout.nodes.total_bytes)).tolist()
    return [pool.names[node] for node in over if node not in pool.shut]


def describe_lack_of_space(pool: Pool, until: float) -> str | None:
    """Return why no plan can bring the pool below `until`, or None if its total space suffices."""
    open_ = [node for node in range(len(pool.names)) if node not in pool.shut]
    lack = int((loads_before(pool.layout)["bytes"] - np.maximum(bytes_until(pool.layout, until), 0))[open_].sum())
    if lack <= 0:
        return None
    names = format_list((pool.names[node] for node in open_), 3)
    return f"{names} hold {format_size(lack)} more than fits below {100 * until:g}%, however it is distributed"
