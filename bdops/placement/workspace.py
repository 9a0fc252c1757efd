"""The heuristic planner's working state: the planned copies, the resulting loads, and the cost of moves.

A *slot* is one position in one row, numbered `row * width + column`. This module makes no planning decisions.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Any

import numpy as np
from numpy.typing import NDArray

from bdops.core.units import format_list
from bdops.placement.capacity import disk_room
from bdops.placement.crowding import Crowding
from bdops.placement.domains import (
    Domains,
    allowed_caps,
    current_leaders,
    domains,
    even_shares,
    free_rows,
    requested_band,
    spread_caps,
    violations,
    wanted_factors,
)
from bdops.placement.model import Layout, Measure, Request
from bdops.placement.rows import added, by_column, count_in, pad_to_width

_NO_DOMAIN = -2
"""The domain of an empty slot. It equals no node's domain."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Aim:
    """A measure to balance: the weight of one copy of each row, and each node's share and band."""

    name: Measure
    weight: NDArray[np.float64]
    share: NDArray[np.float64]
    low: NDArray[np.float64]
    high: NDArray[np.float64]


def aims(layout: Layout, request: Request, topology: Domains) -> tuple[Aim, ...]:
    """Return the aims of a request in priority order: bytes, rates, counts. Leaders are placed later.

    If nothing is balanced, return one aim of bytes without a band, so that required moves are still spread evenly.
    Raises ValueError if bytes-in is requested and the layout has no rates.
    """
    result: list[Aim] = []
    for name in ("bytes", "bytes-in", "count"):
        if name not in request.balance:
            continue
        weight: NDArray[np.float64] = layout.size_bytes.astype(np.float64)
        if name == "count":
            weight = np.ones(len(layout))
        elif name == "bytes-in":
            if layout.bytes_in is None:
                raise ValueError("bytes-in: the layout has no rates")
            weight = layout.bytes_in.astype(np.float64)
        share = even_shares(layout, request, topology, weight, by_capacity=name == "bytes")
        low, high = requested_band(request, name, share, topology.receivers)
        result.append(
            Aim(name=name, weight=weight, share=share, low=low.astype(np.float64), high=high.astype(np.float64))
        )
    if not result:
        weight = layout.size_bytes.astype(np.float64)
        share = even_shares(layout, request, topology, weight, by_capacity=True)
        result.append(
            Aim(name="bytes", weight=weight, share=share, low=np.zeros_like(share), high=np.full_like(share, np.inf))
        )
    return tuple(result)


class Workspace:
    """The copies being planned, with each aim's load and each node's disk room kept up to date.

    - `origin`: the layout's copies, padded to the largest wanted factor
    - `copies`: the planned copies. A removed slot is -1 until it is placed again
    - `factors`: the wanted factors, limited by the available nodes
    - `possible`: the free rows for which there are enough nodes
    - `caps`: the most copies of each row per zone
    - `even_caps`: the same when fully spread, which new copies aim for. Lower only if zones are not repaired
    - `load`: [aims, nodes]
    """

    def __init__(self, layout: Layout, request: Request) -> None:
        self.layout, self.request = layout, request
        self.topology = domains(layout, request)
        self.free = free_rows(layout, request)
        self.factors, self.possible = _reachable(layout, request, self.topology)
        self.even_caps = spread_caps(
            layout.copies, self.factors, self.topology, self.topology.zone, self.topology.zone_sizes
        )
        self.even_update_caps = spread_caps(
            layout.copies, self.factors, self.topology, self.topology.update, self.topology.update_sizes
        )
        self.caps = allowed_caps(
            layout.copies, self.factors, self.topology, self.topology.zone, self.topology.zone_sizes
        )
        self.update_caps = allowed_caps(
            layout.copies, self.factors, self.topology, self.topology.update, self.topology.update_sizes
        )
        self.two_levels = bool((layout.nodes.update_domain >= 0).any())
        self.width = max(layout.copies.shape[1], int(self.factors.max(initial=1)))
        self.origin = np.ascontiguousarray(pad_to_width(layout.copies, self.width))
        self.copies = self.origin.copy()
        self.flat = self.copies.reshape(-1)
        self.size = layout.size_bytes
        self.leader = current_leaders(layout)
        self.aims = aims(layout, request, self.topology)
        self.weights = np.stack([a.weight for a in self.aims])
        nodes = len(layout.nodes)
        self.shares = np.stack([a.share for a in self.aims])
        self.low, self.high = np.stack([a.low for a in self.aims]), np.stack([a.high for a in self.aims])
        self.load = np.zeros((len(self.aims), nodes))
        by_group = request.keep_spread or request.most_held is not None
        self.crowding = Crowding(layout, request, self.topology) if by_group else None
        self.room = disk_room(layout, request).astype(np.float64)
        self.recount()
        self._bytes_before = self.load[0].copy()
        self._order: NDArray[np.int64] | None = None

    def recount(self) -> None:
        """Recompute the loads from the copies."""
        nodes = len(self.layout.nodes)
        self.load[:] = 0
        for column in range(self.width):
            at = self.copies[:, column].astype(np.int64) + 1
            for number, aim in enumerate(self.aims):
                self.load[number] += np.bincount(at, weights=aim.weight, minlength=nodes + 1)[1:]
        if self.crowding:
            self.crowding.recount(self.copies)

    def restore(self, copies: NDArray[np.int16]) -> None:
        """Reset the copies to an earlier snapshot of them, and recompute loads and disk room."""
        self.copies[:] = copies
        self.recount()
        fresh = added(self.origin, self.copies)
        at = np.where(fresh, self.copies, -1).astype(np.int64) + 1
        taken = np.zeros(self.load.shape[1])
        for column in range(self.width):
            taken += np.bincount(at[:, column], weights=self.size, minlength=len(taken) + 1)[1:]
        self.room = disk_room(self.layout, self.request) - taken
        self._order = None

    def slots_of(self, node: int) -> NDArray[np.int64]:
        """Return the slots that a node held at the last `sort` and still holds, smallest first."""
        if self._order is None:
            self.sort()
        assert self._order is not None
        slots = self._order[self._starts[node] : self._starts[node + 1]]
        return slots[self.flat[slots] == node]

    def sort(self) -> None:
        """Rebuild the index behind `slots_of`: the slots of free rows by node, size and slot number."""
        slots = (self._by_size[:, None] * self.width + np.arange(self.width)).reshape(-1)
        nodes = self.flat[slots]
        self._order = slots[np.argsort(nodes, kind="stable")]
        # Empty slots (-1) come first.
        self._starts = np.cumsum(np.bincount(nodes + 1, minlength=len(self.layout.nodes) + 1))

    @cached_property
    def _by_size(self) -> NDArray[np.int64]:
        """The free rows, sorted by size."""
        order = np.argsort(self.size, kind="stable")
        return order[self.free[order]]

    def take(self, slots: NDArray[np.int64]) -> NDArray[np.int16]:
        """Remove the copies in these distinct slots from their nodes, and return those nodes."""
        source = self.flat[slots].copy()
        rows = slots // self.width
        for number in range(len(self.aims)):
            self.load[number] -= np.bincount(source, weights=self.weights[number, rows], minlength=self.load.shape[1])
        fresh = self.cost(slots)
        np.add.at(self.room, source, fresh)
        self.flat[slots] = -1
        return source

    def move(self, slot: int, to: int) -> None:
        """Put a slot's copy on a node, and update loads and disk room."""
        row = slot // self.width
        source = int(self.flat[slot])
        size, origin = float(self.size[row]), self.origin[row].tolist()
        if source >= 0:
            self.load[:, source] -= self.weights[:, row]
            if source not in origin:
                self.room[source] += size
        self.load[:, to] += self.weights[:, row]
        if to not in origin:
            self.room[to] -= size
        if self.crowding:
            self.crowding.move(row, source, to)
        self.flat[slot] = to

    def allowed(self, slots: NDArray[np.int64], *, update_domains: bool = True) -> NDArray[np.bool_]:
        """Return [slots, nodes] where each slot's copy may move.

        The target must be a receiver with disk room that has no copy of the row, and must respect the zone caps. With
        `update_domains` it must respect those caps too.
        """
        rows, columns = slots // self.width, slots % self.width
        others = self.copies[rows].astype(np.int64)
        index = np.arange(len(slots))
        others[index, columns] = -1
        present = np.zeros((len(slots), len(self.layout.nodes) + 1), dtype=np.bool_)
        present[index[:, None], others + 1] = True
        present[index, self.flat[slots].astype(np.int64) + 1] = True
        fits = ~present[:, 1:] & self.topology.receivers
        fits &= self._below(rows, others, self.topology.zone, self.even_caps[rows], self.caps[rows])
        if self.two_levels and update_domains:
            fits &= self._below(rows, others, self.topology.update, self.even_update_caps[rows], self.update_caps[rows])
        back = np.zeros_like(present)
        back[index[:, None], self.origin[rows].astype(np.int64) + 1] = True
        return fits & ((self.size[rows][:, None] <= self.room) | back[:, 1:])

    def allowed_on(self, slots: NDArray[np.int64], node: int | NDArray[np.integer]) -> NDArray[np.bool_]:
        """Like `allowed`, but for one target per slot. `node` is broadcast to the slots."""
        rows, here = slots // self.width, self.flat[slots].astype(np.intp)
        copies, origin = by_column(self.copies, rows), by_column(self.origin, rows)
        is_home = (origin == node).any(axis=0)
        fits = ~(copies == node).any(axis=0) & self.topology.receivers[node]
        if self.crowding:
            fits &= self.crowding.allows(rows, here, node)
        levels = [(self.topology.zone, self.even_caps, self.caps)]
        if self.two_levels:
            levels.append((self.topology.update, self.even_update_caps, self.update_caps))
        for domain, even, caps in levels:
            domain_of = np.append(domain, _NO_DOMAIN)
            target = domain[node]
            others = (domain_of[copies] == target).sum(axis=0) - (domain_of[here] == target)
            most = even[rows]
            if not self.topology.repair:
                staying = np.append(np.where(self.topology.leaving, _NO_DOMAIN, domain), _NO_DOMAIN)
                before = (staying[origin] == target).sum(axis=0)
                if self.request.avoid_crowded_zones:
                    fits &= (before <= most) | is_home
                most = np.minimum(np.maximum(before, most), caps[rows])
            fits &= others < most
        return fits & ((self.size[rows] <= self.room[node]) | is_home)

    def _below(
        self,
        rows: NDArray[np.int64],
        others: NDArray[np.int64],
        domain: NDArray[np.int32],
        even: NDArray[np.int64],
        caps: NDArray[np.int64],
    ) -> NDArray[np.bool_]:
        """Return [rows, nodes] whether each node's domain may take another copy. Existing excess may not grow."""
        most = even[:, None]
        if not self.topology.repair:
            origin = self.origin[rows]
            present = (origin >= 0) & ~self.topology.leaving[origin]
            most = np.clip(_count_per_domain(origin, present, domain), most, caps[:, None])[:, domain]
        return _count_per_domain(others, others >= 0, domain)[:, domain] < most

    def spare(self, *, back: bool = False) -> NDArray[np.float64]:
        """Return the bytes that each node may gain below the request's ceiling. A ceiling requires an aim of bytes.

        With `back`, for undoing moves, a node may also return to its original size.
        """
        if (ceiling := self.request.ceiling_bytes) is None:
            return np.full(self.load.shape[1], np.inf)
        return np.maximum(np.maximum(ceiling, self._bytes_before if back else 0.0) - self.load[0], 0.0)

    def fresh_slots(self) -> NDArray[np.int64]:
        """Return the slots whose copies currently cost bytes, in ascending order."""
        return np.flatnonzero(added(self.origin, self.copies) & (self.size > 0)[:, None])

    def cost(self, slots: NDArray[np.int64]) -> NDArray[np.float64]:
        """Return the current cost of each slot: its size if its node is new to the row, else 0."""
        rows = slots // self.width
        here = (by_column(self.origin, rows) == self.flat[slots]).any(axis=0)
        return np.where(here, 0.0, self.size[rows])

    def cost_of_moving(self, slots: NDArray[np.int64], nodes: NDArray[np.int64]) -> NDArray[np.float64]:
        """Return the extra bytes that moving each slot to its node would cost. `nodes` is broadcast."""
        rows = slots // self.width
        home = (by_column(self.origin, rows) == nodes).any(axis=0)
        return np.where(home, 0.0, self.size[rows].astype(np.float64)) - self.cost(slots)

    def count_violations(self) -> tuple[int, int, int]:
        """Count the constraint violations in free rows, most important first.

        These are copies that are missing, surplus or on draining nodes, then copies over a zone cap, then copies over
        an update domain cap.
        """
        count = np.abs(count_in(self.copies >= 0) - self.factors)
        count += count_in(np.append(self.topology.leaving, False)[self.copies])
        crowded = violations(self.copies, self.topology.zone, self.caps)
        update = violations(self.copies, self.topology.update, self.update_caps) @ self.free if self.two_levels else 0
        return int(count @ self.free), int(crowded @ self.free), int(update)

    def band_violation(self) -> NDArray[np.float64]:
        """Return [aims, nodes] how far each receiver's load is outside its band."""
        out = np.maximum(np.maximum(self.load - self.high, self.low - self.load), 0.0)
        return np.where(self.topology.receivers, out, 0.0)

    def relative_violation(self) -> NDArray[np.float64]:
        """Return `band_violation` as a fraction of each node's share."""
        return self.band_violation() / np.maximum(self.shares, 1e-9)


def _count_per_domain(copies: NDArray[Any], present: NDArray[np.bool_], domain: NDArray[np.int32]) -> NDArray[np.int64]:
    """Count [rows, domains] the marked copies in each domain."""
    held = np.zeros((len(copies), int(domain.max(initial=-1)) + 2), dtype=np.int64)
    np.add.at(held, (np.arange(len(copies))[:, None], np.where(present, domain[copies], -1)), 1)
    return held


def _reachable(layout: Layout, request: Request, topology: Domains) -> tuple[NDArray[np.int16], NDArray[np.bool_]]:
    wanted, now = wanted_factors(layout, request), layout.factors
    holding = count_in(np.append(topology.holding, False)[layout.copies])
    reach = int(topology.receivers.sum()) + holding
    factors = np.minimum(wanted, np.maximum(now, reach)).astype(np.int16)
    return factors, free_rows(layout, request) & (reach >= factors)


def name_nodes(layout: Layout, indexes: Iterable[int], most: int = 5) -> str:
    """Format nodes for a message, such as `1, 2, 3 and 4 more`."""
    return format_list((layout.nodes.name(index) for index in indexes), most)
