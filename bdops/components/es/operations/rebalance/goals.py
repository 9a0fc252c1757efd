"""What may be asked of a rebalance, and what the planner is given for it. Pure."""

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
"""What the writes of a pool weigh together, where they stand in for bytes."""
_TIE = 1e-6
"""What its bytes weigh beside that: of two shards that nobody writes to the smaller one is moved."""

Loads = Mapping[tuple[str, int], float]
"""The seconds that a copy of each shard (index, number) spends on writes in a second."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Asked:
    """What is to be even (of BALANCES), and how near to its share the bytes of each node are to be.

    `until`: instead of that, no disk is to be fuller (0.8). `loads`: these are made even instead of the bytes.
    `max_move_bytes`: less is aimed at where the plan would copy more.
    """

    balance: Collection[str] = BALANCES
    tolerance: float = 0.05
    until: float | None = None
    loads: Loads | None = None
    max_move_bytes: int | None = None


def with_loads(layout: Layout, loads: Loads) -> Layout:
    """The layout with these as the rates of its rows."""
    keys = zip((layout.groups[group] for group in layout.group_of()), layout.numbers.tolist(), strict=True)
    return replace(layout, bytes_in=np.array([loads.get(key, 0.0) for key in keys], dtype=np.float64))


def weighed_by_writes(layout: Layout) -> Layout:
    """A layout of `with_loads` with the loads as sizes: exchanges then trade a busy shard for a quiet one.

    It has no disks, so that all nodes have the same share. The cluster's rules and the gate look at the room.
    """
    assert layout.bytes_in is not None
    part = layout.bytes_in / layout.bytes_in.sum() + _TIE * layout.size_bytes / layout.size_bytes.sum()
    none = np.zeros_like(layout.nodes.total_bytes)
    nodes = replace(layout.nodes, total_bytes=none, usable_bytes=none)
    return replace(layout, nodes=nodes, size_bytes=(_ALL_WRITES * part).astype(np.int64), bytes_in=None)


def too_full(pool: Pool, copies: NDArray[np.int16], until: float) -> list[str]:
    """The nodes whose disks are over `until` with these copies. Raises StateUnknown where their size is not known."""
    layout = pool.layout
    if not layout.nodes.total_bytes.all():
        raise StateUnknown(
            f"how full the disks of {format_list(pool.names, 3)} are is not known", hint="bdops es nodes"
        )
    more = loads_after(layout, copies)["bytes"] - loads_before(layout)["bytes"]
    used = layout.nodes.total_bytes - layout.nodes.usable_bytes + more
    over = np.flatnonzero(used > np.ceil(until * layout.nodes.total_bytes)).tolist()
    return [pool.names[node] for node in over if node not in pool.shut]


def no_room(pool: Pool, until: float) -> str | None:
    """Why no plan can bring the pool below `until`, in a sentence; None: there is room for all, taken together."""
    open_ = [node for node in range(len(pool.names)) if node not in pool.shut]
    lack = int((loads_before(pool.layout)["bytes"] - np.maximum(bytes_until(pool.layout, until), 0))[open_].sum())
    if lack <= 0:
        return None
    names = format_list((pool.names[node] for node in open_), 3)
    return f"{names} hold {format_size(lack)} more than fits below {100 * until:g}%, however it is shared"
