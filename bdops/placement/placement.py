"""The placement problem and its flow network.

One unit of flow is one copy. It flows from its row through the row's domains, which limit the copies per zone, to a
receiver. It leaves the receiver through *slots* of non-decreasing price, which limit and price the load. Domains nest,
so this is a network flow and the optimum is integral.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.placement.flow import arcs_of, cheapest_flow

Column = NDArray[np.int64]

LIMIT = np.int64(2**61)
"""The price that means forbidden."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DomainLevel:
    """One kind of domain: each receiver's domain (`of`), and how many copies of each row a domain may hold (`room`).

    `price` is a row's cost per copy beyond the room, or LIMIT if that is forbidden.
    """

    of: NDArray[np.int64]
    """[receivers]"""
    room: NDArray[np.int64]
    """[rows, domains]"""
    price: NDArray[np.int64]
    """[rows]"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Slots:
    """The load that each receiver may take: `least` for free, then `size` [receivers, slots] more at each `price`.

    Prices rise from slot to slot. If receivers have a `pool`, `total` [pools] is the exact load of each pool.
    """

    least: NDArray[np.int64]
    size: NDArray[np.int64]
    price: NDArray[np.int64]
    pool: NDArray[np.int64] | None = None
    total: NDArray[np.int64] | None = None

    def next_price(self, load: NDArray[np.int64]) -> tuple[NDArray[np.int64], NDArray[np.bool_]]:
        """Return the price of one more unit on each receiver, and whether there is room for it."""
        ends = self.least[:, None] + np.cumsum(self.size, axis=1)
        slot = (ends <= load[:, None]).sum(axis=1)
        room = slot < self.size.shape[1]
        return self.price[np.arange(len(load)), np.minimum(slot, self.size.shape[1] - 1)], room

    def last_price(self, load: NDArray[np.int64]) -> tuple[NDArray[np.int64], NDArray[np.bool_]]:
        """Return the price of the last unit on each receiver, and whether it may be removed."""
        price, _ = self.next_price(load - 1)
        return price, load > self.least


@dataclass(frozen=True, slots=True, kw_only=True)
class Placement:
    """A placement problem, with rows and receivers numbered from 0.

    - `need`: the copies to place for each row
    - `home` [rows, receivers]: where a row is now. A copy is free there, and costs its row's `cost` elsewhere
    - `open` [rows, receivers]: where a row may be
    - `levels`: nested domains, widest first
    - `crossing`: levels that do not nest. The flow ignores them, and cycle_canceling.py handles them
    - `leader`: each row's current leader, or -1. Keeping a copy there gains `leader_worth`
    - `times`: how many identical rows each row stands for (default 1)
    - `group_room` [groups, receivers, 3]: copies of a `group` that gain, ignore and cost `group_price`
    """

    need: NDArray[np.int64]
    cost: NDArray[np.int64]
    home: NDArray[np.bool_]
    open: NDArray[np.bool_]
    levels: tuple[DomainLevel, ...]
    slots: Slots
    times: NDArray[np.int64] | None = None
    crossing: tuple[DomainLevel, ...] = ()
    leader: NDArray[np.int64] | None = None
    leader_worth: int = 0
    group: NDArray[np.int64] | None = None
    group_room: NDArray[np.int64] | None = None
    group_price: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Placed:
    """A placement `at` [rows, receivers], and whether it is proven to be the cheapest."""

    at: NDArray[np.bool_]
    proved: bool


def solve(problem: Placement, arcs: NDArray[np.bool_] | None = None) -> Placed | None:
    """Return the cheapest placement over `arcs` [rows, receivers] (default: all open ones), or None."""
    solved = amounts(problem, arcs)
    return None if solved is None else Placed(at=solved[0] > 0, proved=solved[1])


def amounts(problem: Placement, arcs: NDArray[np.bool_] | None = None) -> tuple[NDArray[np.int64], bool] | None:
    """Like `solve`, but return the number of copies [rows, receivers] and whether they are proven cheapest."""
    usable = problem.open if arcs is None else problem.open & arcs
    rows, receivers = usable.shape
    times = np.ones(rows, dtype=np.int64) if problem.times is None else problem.times
    # Rows without a choice stay out of the network. Their copies become inflow at their receivers.
    settled = (usable.sum(axis=1) == problem.need) & (problem.group is None)
    amount = np.where(settled[:, None], usable * times[:, None], 0)
    inflow = amount.sum(axis=0)
    usable = usable & ~settled[:, None]
    row, receiver = (index.astype(np.int64) for index in np.nonzero(usable))
    cost = np.where(problem.home[row, receiver], 0, problem.cost[row])
    if problem.leader is not None:
        cost = cost - problem.leader_worth * (problem.leader[row] == receiver)
    vertices = rows
    parts: list[tuple[Column, Column, Column, Column]] = []
    above = row
    for level in problem.levels:
        sizes = np.bincount(level.of, minlength=level.room.shape[1])
        # A domain that cannot be overfilled needs no vertex of its own.
        gated = (level.room < sizes[None, :]) & (level.room < problem.need[:, None])
        within = level.of[receiver]
        through = gated[row, within]
        number = np.full(gated.shape, -1, dtype=np.int64)
        used = np.zeros(gated.shape, dtype=np.bool_)
        used[row[through], within[through]] = True
        count = int(used.sum())
        number[used] = vertices + np.arange(count)
        parent = np.zeros(count, dtype=np.int64)
        parent[number[row[through], within[through]] - vertices] = above[through]
        vertex = vertices + np.arange(count)
        room = (level.room * times[:, None])[used]
        parts.append((parent, vertex, room, np.zeros(count, dtype=np.int64)))
        price = np.broadcast_to(level.price[:, None], used.shape)[used]
        more = price < LIMIT
        if more.any():
            spare = np.broadcast_to((problem.need * times)[:, None], used.shape)[used]
            parts.append((parent[more], vertex[more], spare[more], price[more]))
        above = np.where(through, number[row, within], above)
        vertices += count
    gate = vertices + np.arange(receivers)
    vertices += receivers
    below = gate[receiver]
    if problem.group is not None and problem.group_room is not None:
        groups = problem.group_room.shape[0]
        below = vertices + problem.group[row] * receivers + receiver
        cells = vertices + np.arange(groups * receivers)
        for grade, factor in enumerate((-1, 0, 1)):
            price = np.full(len(cells), factor * problem.group_price, dtype=np.int64)
            parts.append((cells, np.tile(gate, groups), problem.group_room[:, :, grade].ravel(), price))
        vertices += len(cells)
    first = sum(len(part[0]) for part in parts)
    parts.append((above, below, times[row], cost))
    slots = problem.slots
    pool = np.zeros(receivers, dtype=np.int64) if slots.pool is None else slots.pool
    total = np.array([(problem.need * times).sum()]) if slots.total is None else slots.total
    for slot in range(slots.size.shape[1]):
        parts.append((gate, vertices + pool, slots.size[:, slot], slots.price[:, slot]))
    supply = np.zeros(vertices + len(total), dtype=np.int64)
    supply[:rows] = np.where(settled, 0, problem.need * times)
    supply[gate] += inflow - slots.least
    supply[vertices:] = np.bincount(pool, weights=slots.least, minlength=len(total)).astype(np.int64) - total
    if (supply[vertices:] > 0).any() or supply.sum() != 0:
        return None
    flow = cheapest_flow(supply, arcs_of(*parts))
    if flow is None:
        return None
    amount[row, receiver] = flow.amount[first : first + len(row)]
    return amount, flow.proved
