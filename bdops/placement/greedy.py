"""Place removed copies, largest first, on the feasible node with the largest fraction of its quota left.

Using the absolute amount instead would send all large copies to new nodes.
"""

from __future__ import annotations

import heapq

import numpy as np
from numpy.typing import NDArray

from bdops.placement.workspace import Workspace

_BLOCK = 256
"""How many unplaced copies are examined in one batch."""
_REOPEN = 0.7
"""A node that rejected a copy as too large is tried again once copies have shrunk to this fraction."""


def place(
    work: Workspace,
    slots: NDArray[np.int64],
    into: NDArray[np.float64],
    preferred: NDArray[np.int64] | None = None,
    of_large: NDArray[np.float64] | None = None,
) -> NDArray[np.int64]:
    """Place slots according to the quotas `into` (of the first aim). Return the slots that found no place.

    `preferred` has each slot's target zone, or -1. Large copies are placed first, with the part of each quota that
    keeps the node's count in its band, or with `of_large` if given. Small copies fill the rest.
    """
    if not len(slots):
        return slots
    rows = slots // work.width
    weight = work.weights[0, rows]
    order = np.lexsort((slots, -weight))
    slots, rows, weight = slots[order], rows[order], weight[order]
    zones = np.full(len(slots), -1, dtype=np.int64) if preferred is None else preferred[order]
    large = int(np.searchsorted(-weight, -float(work.weights[0].mean()), side="right"))
    target = work.load[0] + into
    quota = _large_part(work, into, weight[:large], weight[large:]) if of_large is None else of_large
    unplaced = [_place_class(work, slots[:large], zones[:large], quota)]
    rest = np.where(into > 0, np.maximum(target - work.load[0], 0.0), 0.0)
    unplaced.append(_place_class(work, slots[large:], zones[large:], rest))
    return np.concatenate(unplaced)


def _large_part(
    work: Workspace, into: NDArray[np.float64], large: NDArray[np.float64], small: NDArray[np.float64]
) -> NDArray[np.float64]:
    """Return how much of each quota to fill with large copies so that the counts end within their bands."""
    total_large, total_small = float(large.sum()), float(small.sum())
    if not total_large:
        return np.zeros_like(into)
    even = total_large / (total_large + total_small)
    counts = next((number for number, aim in enumerate(work.aims) if aim.name == "count"), None)
    if counts is None or not total_small or counts == 0:
        return into * even
    per_large, per_small = total_large / len(large), total_small / len(small)
    natural = into * (even / per_large + (1 - even) / per_small)
    load, low, high = work.load[counts], work.low[counts], work.high[counts]
    inset = 0.1 * (high - low)
    wanted = np.clip(natural, low + inset - load, high - inset - load)
    # For a quota q, solve x / per_large + (q - x) / per_small = wanted.
    part = (into / per_small - wanted) / (1 / per_small - 1 / per_large) if per_large > per_small else into * even
    part = np.clip(part, 0.0, into)
    for _ in range(20):
        assigned = float(part.sum())
        if assigned <= 0 or abs(assigned - total_large) <= 1e-6 * total_large:
            break
        if assigned > total_large:
            part *= total_large / assigned
        else:
            open_ = into - part
            part += open_ * min(1.0, (total_large - assigned) / max(float(open_.sum()), 1e-9))
    return part


def _place_class(
    work: Workspace, slots: NDArray[np.int64], preferred: NDArray[np.int64], quota: NDArray[np.float64]
) -> NDArray[np.int64]:
    """Place slots in the given order, and return those that found no place."""
    rows = slots // work.width
    unique, inverse = np.unique(rows, return_inverse=True)
    copies = work.copies[unique].tolist()
    caps, update_caps = work.even_caps[unique].tolist(), work.even_update_caps[unique].tolist()
    weights, sizes = work.weights[0, rows].tolist(), work.size[rows].tolist()
    columns = (slots % work.width).tolist()
    queue = _NodeQueue(work, quota)
    placed, unplaced = [-1] * len(slots), []
    for number, (index, weight, size, zone) in enumerate(
        zip(inverse.tolist(), weights, sizes, np.minimum(preferred, queue.zoneless).tolist(), strict=True)
    ):
        row = copies[index]
        others = [node for node in row if node >= 0]
        best = queue.find_best(weight, size, others, zone, caps[index], update_caps[index])
        if best is None:
            unplaced.append(number)
            continue
        queue.charge(best, weight, size)
        row[columns[number]] = placed[number] = best[1]
    _write(work, slots, np.array(placed, dtype=np.int64))
    return slots[unplaced]


_Entry = tuple[float, int]
"""A node in a heap: (minus the fraction of its quota that is left, node)."""


class _NodeQueue:
    """The nodes with quota left, in one heap per zone. It uses lists because this is the planner's inner loop."""

    def __init__(self, work: Workspace, quota: NDArray[np.float64]) -> None:
        self._zone_of, zones = _zones_of(work)
        self.zoneless = zones - 1
        self._update = work.topology.update.tolist() if work.two_levels else None
        self._quota, self._remaining, self._room = quota.tolist(), quota.tolist(), work.room.tolist()
        slack = np.maximum(0.25 * (work.high[0] - np.maximum(work.low[0], 0.0)), 0.0)
        self._slack = np.where(np.isfinite(slack), slack, np.inf).tolist()
        self._heaps: list[list[_Entry]] = [[] for _ in range(zones)]
        for node in np.flatnonzero((quota > 0) & work.topology.receivers).tolist():
            heapq.heappush(self._heaps[self._zone_of[node]], (-1.0, node))
        # A lower bound on each zone's best key, so that most zones can be skipped.
        self._tops = [-1.0] * zones
        # Nodes with too little quota for the current copies, each with the weight at which to retry it.
        self._parked: list[tuple[float, _Entry]] = []

    def find_best(
        self, weight: float, size: int, others: list[int], preferred_zone: int, cap: int, update_cap: int
    ) -> _Entry | None:
        """Return the best feasible node for a copy whose row is already on the nodes `others`."""
        if self._parked and weight < self._parked[0][0]:
            self._unpark()
        held = [self._zone_of[node] for node in others]
        closed = set(held) if cap == 1 else {zone for zone in held if held.count(zone) >= cap}
        closed.discard(self.zoneless)
        tops = self._tops
        use_preferred = preferred_zone >= 0 and preferred_zone not in closed
        best: _Entry | None = None
        for zone in [preferred_zone] if use_preferred else sorted(range(len(tops)), key=tops.__getitem__):
            if best is not None and tops[zone] > best[0]:
                break
            if zone not in closed:
                entry = self._best_in_zone(zone, weight, size, others, update_cap)
                if entry is not None and (best is None or entry < best):
                    best = entry
        return best

    def charge(self, entry: _Entry, weight: float, size: int) -> None:
        """Deduct a placed copy from its node's quota and disk room."""
        node = entry[1]
        self._remaining[node] -= weight
        self._room[node] -= size
        zone = self._zone_of[node]
        heap, updated = self._heaps[zone], (-self._remaining[node] / self._quota[node], node)
        # Skipped nodes were pushed back, so the entry may no longer be on top.
        if heap[0] == entry:
            heapq.heapreplace(heap, updated)
        else:
            heap.remove(entry)
            heap.append(updated)
            heapq.heapify(heap)
        self._tops[zone] = heap[0][0]

    def _unpark(self) -> None:
        for _weight, entry in self._parked:
            heapq.heappush(self._heaps[self._zone_of[entry[1]]], entry)
        self._parked.clear()
        self._tops = [-1.0] * len(self._tops)

    def _best_in_zone(self, zone: int, weight: float, size: int, others: list[int], update_cap: int) -> _Entry | None:
        heap, update = self._heaps[zone], self._update
        best: _Entry | None = None
        skipped: list[_Entry] = []
        while heap and best is None:
            node = heap[0][1]
            if weight > self._remaining[node] + self._slack[node]:
                self._parked.append((weight * _REOPEN, heapq.heappop(heap)))
            elif node in others or size > self._room[node] or (update and _crowds(update, others, node, update_cap)):
                skipped.append(heapq.heappop(heap))
            else:
                best = heap[0]
        for entry in skipped:
            heapq.heappush(heap, entry)
        self._tops[zone] = heap[0][0] if heap else np.inf
        return best


def _zones_of(work: Workspace) -> tuple[list[int], int]:
    """Return each node's zone and the number of zones. The last zone holds the nodes that have none."""
    zone = work.layout.nodes.zone
    zones = int(zone.max(initial=-1)) + 1
    return np.where(zone >= 0, zone, zones).astype(np.int64).tolist(), zones + 1


def _crowds(update: list[int], others: list[int], node: int, cap: int) -> bool:
    domain = update[node]
    return sum(update[other] == domain for other in others) >= cap


def _write(work: Workspace, slots: NDArray[np.int64], placed: NDArray[np.int64]) -> None:
    done = placed >= 0
    slots, placed = slots[done], placed[done]
    rows = slots // work.width
    nodes = work.load.shape[1]
    back = (work.origin[rows] == placed[:, None]).any(axis=1)
    for number in range(len(work.aims)):
        work.load[number] += np.bincount(placed, weights=work.weights[number, rows], minlength=nodes)
    work.room -= np.bincount(placed, weights=np.where(back, 0, work.size[rows]), minlength=nodes)
    work.flat[slots] = placed


def place_anywhere(work: Workspace, slots: NDArray[np.int64]) -> NDArray[np.int64]:
    """Place slots on the emptiest allowed node, ignoring quotas. Return those that have no allowed node."""
    slots = slots[np.lexsort((slots, -work.size[slots // work.width]))]
    spread = np.maximum(work.shares[0], 1e-9)
    unplaced = []
    for start in range(0, len(slots), _BLOCK):
        block = slots[start : start + _BLOCK]
        seen: set[int] = set()
        for slot, allowed in zip(block.tolist(), work.allowed(block), strict=True):
            row, single = slot // work.width, np.array([slot], dtype=np.int64)
            if row in seen:
                allowed = work.allowed(single)[0]
            else:
                # Earlier rows of this block have used disk room. A row needs none on a node that held it before.
                fits = work.size[row] <= work.room
                fits[work.origin[row][work.origin[row] >= 0]] = True
                allowed = allowed & fits
            seen.add(row)
            if not allowed.any() and work.two_levels:
                # Violating an update domain is better than violating a zone or staying on a draining node.
                allowed = work.allowed(single, update_domains=False)[0]
            if not allowed.any():
                unplaced.append(slot)
                continue
            after = (work.load[0] + work.weights[0, row]) / spread
            work.move(slot, int(np.argmin(np.where(allowed, after, np.inf))))
    return np.array(unplaced, dtype=np.int64)
