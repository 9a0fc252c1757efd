"""The planner's workbench: the copies as they will be, the loads that follow from them, and what moves cost.

A *slot* is one place of one row: `row * width + column`. Nothing here decides anything.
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
    current_leaders,
    domains,
    even_shares,
    free_rows,
    lasting_caps,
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
    """One measure: what a copy of each row weighs, each node's even share, and the band around it."""

    name: Measure
    weight: NDArray[np.float64]
    share: NDArray[np.float64]
    low: NDArray[np.float64]
    high: NDArray[np.float64]


def aims(layout: Layout, request: Request, where: Domains) -> tuple[Aim, ...]:
    """The aims of a request that moves can serve: bytes, then rates, then counts (leaders are placed later).

    Where it asks for none of them there is one of bytes without a band, so that what must move is spread well. Raises
    ValueError when bytes-in is asked for and the layout has no rates.
    """
    found: list[Aim] = []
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
        share = even_shares(layout, request, where, weight, by_capacity=name == "bytes")
        low, high = requested_band(request, name, share, where.receivers)
        found.append(
            Aim(name=name, weight=weight, share=share, low=low.astype(np.float64), high=high.astype(np.float64))
        )
    if not found:
        weight = layout.size_bytes.astype(np.float64)
        share = even_shares(layout, request, where, weight, by_capacity=True)
        found.append(
            Aim(name="bytes", weight=weight, share=share, low=np.zeros_like(share), high=np.full_like(share, np.inf))
        )
    return tuple(found)


class Work:
    """Copies being changed, with the load of every aim and the room on every disk kept in step.

    `factors` are the wanted ones as far as there are nodes for them; `possible` marks the free rows that receivers (and
    what others hold) suffice for. `caps` is how many copies of a row one zone may hold, `even_caps` how many when they
    are spread; they differ where zones are not to be repaired. New places keep to the latter if they can. `origin` is
    the layout's own (as wide as the widest wanted factor), `copies` what they are now; a slot that was taken out is -1
    until it is placed. `load` is [aims, nodes].
    """

    def __init__(self, layout: Layout, request: Request) -> None:
        self.layout, self.request = layout, request
        self.where = domains(layout, request)
        self.free = free_rows(layout, request)
        self.factors, self.possible = _reachable(layout, request, self.where)
        self.even_caps = spread_caps(layout.copies, self.factors, self.where, self.where.zone, self.where.zone_sizes)
        self.even_update_caps = spread_caps(
            layout.copies, self.factors, self.where, self.where.update, self.where.update_sizes
        )
        self.caps = lasting_caps(layout.copies, self.factors, self.where, self.where.zone, self.where.zone_sizes)
        self.update_caps = lasting_caps(
            layout.copies, self.factors, self.where, self.where.update, self.where.update_sizes
        )
        self.two_levels = bool((layout.nodes.update_domain >= 0).any())
        self.width = max(layout.copies.shape[1], int(self.factors.max(initial=1)))
        self.origin = np.ascontiguousarray(pad_to_width(layout.copies, self.width))
        self.copies = self.origin.copy()
        self.flat = self.copies.reshape(-1)
        self.size = layout.size_bytes
        self.leader = current_leaders(layout)
        self.aims = aims(layout, request, self.where)
        self.weights = np.stack([a.weight for a in self.aims])
        nodes = len(layout.nodes)
        self.shares = np.stack([a.share for a in self.aims])
        self.low, self.high = np.stack([a.low for a in self.aims]), np.stack([a.high for a in self.aims])
        self.load = np.zeros((len(self.aims), nodes))
        by_group = request.keep_spread or request.most_held is not None
        self.crowding = Crowding(layout, request, self.where) if by_group else None
        self.room = disk_room(layout, request).astype(np.float64)
        self.recount()
        self._bytes_before = self.load[0].copy()
        self._order: NDArray[np.int64] | None = None

    def recount(self) -> None:
        """The loads, from the copies."""
        nodes = len(self.layout.nodes)
        self.load[:] = 0
        for column in range(self.width):
            at = self.copies[:, column].astype(np.int64) + 1
            for number, aim in enumerate(self.aims):
                self.load[number] += np.bincount(at, weights=aim.weight, minlength=nodes + 1)[1:]
        if self.crowding:
            self.crowding.recount(self.copies)

    def restore(self, copies: NDArray[np.int16]) -> None:
        """Go back to these copies (a copy taken earlier), loads and room with them."""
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
        """The slots of a node, smallest size first: of those it held when the order was last made, the ones left."""
        if self._order is None:
            self.sort()
        assert self._order is not None
        slots = self._order[self._starts[node] : self._starts[node + 1]]
        return slots[self.flat[slots] == node]

    def sort(self) -> None:
        """Make the order behind `slots_of` anew: by node, then size, then slot; slots of free rows alone."""
        slots = (self._by_size[:, None] * self.width + np.arange(self.width)).reshape(-1)
        nodes = self.flat[slots]
        self._order = slots[np.argsort(nodes, kind="stable")]
        # Empty slots (-1) come first.
        self._starts = np.cumsum(np.bincount(nodes + 1, minlength=len(self.layout.nodes) + 1))

    @cached_property
    def _by_size(self) -> NDArray[np.int64]:
        """The free rows, smallest first."""
        order = np.argsort(self.size, kind="stable")
        return order[self.free[order]]

    def take(self, slots: NDArray[np.int64]) -> NDArray[np.int16]:
        """Take copies out of their nodes (slots without one twice); returns where they were."""
        was = self.flat[slots].copy()
        rows = slots // self.width
        for number in range(len(self.aims)):
            self.load[number] -= np.bincount(was, weights=self.weights[number, rows], minlength=self.load.shape[1])
        fresh = self.cost(slots)
        np.add.at(self.room, was, fresh)
        self.flat[slots] = -1
        return was

    def move(self, slot: int, to: int) -> None:
        """Put a slot's copy (or the one that was taken out of it) on a node; room on disks follows."""
        row = slot // self.width
        was = int(self.flat[slot])
        size, origin = float(self.size[row]), self.origin[row].tolist()
        if was >= 0:
            self.load[:, was] -= self.weights[:, row]
            if was not in origin:
                self.room[was] += size
        self.load[:, to] += self.weights[:, row]
        if to not in origin:
            self.room[to] -= size
        if self.crowding:
            self.crowding.move(row, was, to)
        self.flat[slot] = to

    def allowed(self, slots: NDArray[np.int64], *, update_domains: bool = True) -> NDArray[np.bool_]:
        """[slots, nodes]: where each slot's copy may go: distinct, zones and update domains within their caps.

        And on a receiver with room on its disk. Its own node is not among them; its own place does not count. Without
        `update_domains` these are not looked at.
        """
        rows, columns = slots // self.width, slots % self.width
        others = self.copies[rows].astype(np.int64)
        index = np.arange(len(slots))
        others[index, columns] = -1
        there = np.zeros((len(slots), len(self.layout.nodes) + 1), dtype=np.bool_)
        there[index[:, None], others + 1] = True
        there[index, self.flat[slots].astype(np.int64) + 1] = True
        fits = ~there[:, 1:] & self.where.receivers
        fits &= self._below(rows, others, self.where.zone, self.even_caps[rows], self.caps[rows])
        if self.two_levels and update_domains:
            fits &= self._below(rows, others, self.where.update, self.even_update_caps[rows], self.update_caps[rows])
        back = np.zeros_like(there)
        back[index[:, None], self.origin[rows].astype(np.int64) + 1] = True
        return fits & ((self.size[rows][:, None] <= self.room) | back[:, 1:])

    def allowed_on(self, slots: NDArray[np.int64], node: int | NDArray[np.integer]) -> NDArray[np.bool_]:
        """Return whether each slot's copy may go to its node, by the same rules. `node` is broadcast to the slots."""
        rows, here = slots // self.width, self.flat[slots].astype(np.intp)
        copies, origin = by_column(self.copies, rows), by_column(self.origin, rows)
        is_home = (origin == node).any(axis=0)
        fits = ~(copies == node).any(axis=0) & self.where.receivers[node]
        if self.crowding:
            fits &= self.crowding.allows(rows, here, node)
        levels = [(self.where.zone, self.even_caps, self.caps)]
        if self.two_levels:
            levels.append((self.where.update, self.even_update_caps, self.update_caps))
        for domain, even, caps in levels:
            domain_of = np.append(domain, _NO_DOMAIN)
            target = domain[node]
            others = (domain_of[copies] == target).sum(axis=0) - (domain_of[here] == target)
            most = even[rows]
            if not self.where.repair:
                staying = np.append(np.where(self.where.leaving, _NO_DOMAIN, domain), _NO_DOMAIN)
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
        """[rows, nodes]: whether the domain of each node may have one more; none more than now beyond `even`."""
        most = even[:, None]
        if not self.where.repair:
            origin = self.origin[rows]
            there = (origin >= 0) & ~self.where.leaving[origin]
            most = np.clip(_held(origin, there, domain), most, caps[:, None])[:, domain]
        return _held(others, others >= 0, domain)[:, domain] < most

    def spare(self, *, back: bool = False) -> NDArray[np.float64]:
        """[nodes]: the bytes that each may gain below the request's ceiling. Bytes must be an aim where it has one.

        `back`: for moves that are taken back, by which a node may become as full as it was.
        """
        if (ceiling := self.request.ceiling_bytes) is None:
            return np.full(self.load.shape[1], np.inf)
        return np.maximum(np.maximum(ceiling, self._bytes_before if back else 0.0) - self.load[0], 0.0)

    def fresh_slots(self) -> NDArray[np.int64]:
        """The slots whose copies cost bytes as they stand, ascending."""
        return np.flatnonzero(added(self.origin, self.copies) & (self.size > 0)[:, None])

    def cost(self, slots: NDArray[np.int64]) -> NDArray[np.float64]:
        """Bytes that each slot's copy costs as it stands: its size where it was not before, 0 where it was."""
        rows = slots // self.width
        here = (by_column(self.origin, rows) == self.flat[slots]).any(axis=0)
        return np.where(here, 0.0, self.size[rows])

    def cost_of_moving(self, slots: NDArray[np.int64], nodes: NDArray[np.int64]) -> NDArray[np.float64]:
        """Bytes that moving each slot to its node costs more than leaving it where it is. `nodes` is broadcast."""
        rows = slots // self.width
        home = (by_column(self.origin, rows) == nodes).any(axis=0)
        return np.where(home, 0.0, self.size[rows].astype(np.float64)) - self.cost(slots)

    def wrong(self) -> tuple[int, int, int]:
        """What is not as it must be in free rows, in the order in which it counts.

        Copies that are missing, too many, or on leaving nodes; in excess in a zone; in excess in an update domain.
        """
        count = np.abs(count_in(self.copies >= 0) - self.factors)
        count += count_in(np.append(self.where.leaving, False)[self.copies])
        crowded = violations(self.copies, self.where.zone, self.caps)
        update = violations(self.copies, self.where.update, self.update_caps) @ self.free if self.two_levels else 0
        return int(count @ self.free), int(crowded @ self.free), int(update)

    def beyond(self) -> NDArray[np.float64]:
        """[aims, nodes]: how far each load is out of its band; receivers only."""
        out = np.maximum(np.maximum(self.load - self.high, self.low - self.load), 0.0)
        return np.where(self.where.receivers, out, 0.0)

    def astray(self) -> NDArray[np.float64]:
        """The same as a fraction of the share."""
        return self.beyond() / np.maximum(self.shares, 1e-9)


def _held(copies: NDArray[Any], there: NDArray[np.bool_], domain: NDArray[np.int32]) -> NDArray[np.int64]:
    """[rows, domains]: how many of the copies that are `there` each domain has."""
    held = np.zeros((len(copies), int(domain.max(initial=-1)) + 2), dtype=np.int64)
    np.add.at(held, (np.arange(len(copies))[:, None], np.where(there, domain[copies], -1)), 1)
    return held


def _reachable(layout: Layout, request: Request, where: Domains) -> tuple[NDArray[np.int16], NDArray[np.bool_]]:
    wanted, now = wanted_factors(layout, request), layout.factors
    holding = count_in(np.append(where.holding, False)[layout.copies])
    reach = int(where.receivers.sum()) + holding
    factors = np.minimum(wanted, np.maximum(now, reach)).astype(np.int16)
    return factors, free_rows(layout, request) & (reach >= factors)


def name_nodes(layout: Layout, indexes: Iterable[int], most: int = 5) -> str:
    """`1, 2, 3 and 4 more`: nodes for sentences."""
    return format_list((layout.nodes.name(index) for index in indexes), most)
