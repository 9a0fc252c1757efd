"""Bring the remaining nodes into their bands with single moves and swaps, starting with the worst node.

Every step reduces the total relative band violation, so the search terminates.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.placement.rows import added, any_in
from bdops.placement.workspace import Workspace

_NEAR, _SMALL, _SPACED, _FRESH = 16, 6, 12, 16
"""How many of a node's copies are tried: closest to the needed size, smallest, evenly spaced, and newly placed."""
_PARTNERS = 8
_GOOD = 0.5
"""A cheaper step is preferred if it gains at least this fraction of the best gain."""
_MIN_GAIN = 1e-9
_PATIENCE, _REQUIRED_PROGRESS = 200, 0.98
"""The search stops unless this many steps reduce the violation to this fraction."""


def repair(work: Workspace, steps: int) -> None:
    """Improve `work` in at most `steps` steps."""
    if work.relative_violation().max() <= _MIN_GAIN:
        return
    repairer = _Repairer(work)
    stuck: set[tuple[int, int]] = set()
    before = np.inf
    for step in range(steps):
        violation = work.relative_violation()
        if step % _PATIENCE == 0:
            now = float(violation.sum())
            if now > _REQUIRED_PROGRESS * before:
                return
            before = now
        for aim, node in stuck:
            violation[aim, node] = 0.0
        aim, node = divmod(int(np.argmax(violation)), violation.shape[1])
        if violation[aim, node] <= _MIN_GAIN:
            return
        touched = repairer.improve(aim, node)
        if touched:
            stuck = {entry for entry in stuck if entry[1] not in touched}
        else:
            stuck.add((aim, node))


def undo_needless_moves(work: Workspace) -> None:
    """Undo unnecessary moves, largest first, as long as no node leaves its band or gets further from it."""
    slots = _undo_candidates(work)
    slots = slots[np.lexsort((slots, -work.size[slots // work.width]))]
    rows, homes = slots // work.width, work.origin[slots // work.width]
    # A row's original node needs no disk room, and only the row's own moves change where it is allowed.
    allowed = np.stack([work.allowed_on(slots, homes[:, column]) for column in range(work.width)], axis=1)
    load, low, high = (table.T.tolist() for table in (work.load, work.low, work.high))
    changed: set[int] = set()
    for slot, now, row, weight, back, is_allowed in zip(
        slots.tolist(),
        work.flat[slots].tolist(),
        rows.tolist(),
        work.weights[:, rows].T.tolist(),
        homes.tolist(),
        allowed.tolist(),
        strict=True,
    ):
        if any(current - part < least for current, part, least in zip(load[now], weight, low[now], strict=True)):
            continue
        for home, possible in zip(back, is_allowed, strict=True):
            if home < 0 or not (possible or row in changed):
                continue
            if any(current + part > most for current, part, most in zip(load[home], weight, high[home], strict=True)):
                continue
            if work.request.ceiling_bytes is not None and work.size[row] > work.spare(back=True)[home]:
                continue
            if row in changed and not work.allowed_on(np.array([slot], dtype=np.int64), home)[0]:
                continue
            work.move(slot, home)
            changed.add(row)
            load[now], load[home] = work.load[:, now].tolist(), work.load[:, home].tolist()
            break


def _undo_candidates(work: Workspace) -> NDArray[np.int64]:
    """Return the moved slots, except those that the bands keep in place whatever else is undone."""
    slots = work.fresh_slots()
    rows, at = slots // work.width, work.flat[slots]
    homes, weights = work.origin[rows], work.weights[:, rows]
    left = added(work.copies[rows], homes)
    nodes = work.load.shape[1]
    may_gain, may_lose = np.bincount(homes[left], minlength=nodes) > 0, np.bincount(at, minlength=nodes) > 0
    goes = may_gain[at] | (work.load[:, at] - weights >= work.low[:, at]).all(axis=0)
    for column, home in enumerate(homes.T):
        left[:, column] &= may_lose[home] | (work.load[:, home] + weights <= work.high[:, home]).all(axis=0)
    return slots[goes & any_in(left)]


@dataclass(slots=True)
class _Step:
    """A candidate step: its gain, its cost and its moves."""

    gain: float
    cost: float
    moves: tuple[tuple[int, int], ...]


@dataclass(frozen=True, slots=True)
class _NodeSlots:
    """A node's slots sorted by size, their weights [aims, slots], and which of them are new on the node."""

    slots: NDArray[np.int64]
    weights: NDArray[np.float64]
    fresh: NDArray[np.int64]


class _Repairer:
    def __init__(self, work: Workspace) -> None:
        self.work = work
        work.sort()
        self.arrived: dict[int, list[int]] = {}
        self.held: dict[int, _NodeSlots] = {}
        slots = work.fresh_slots()
        cost = work.cost(slots)
        self.fresh_bytes = np.bincount(work.flat[slots], weights=cost, minlength=work.load.shape[1])
        self.spread = np.maximum(work.shares, 1e-9)

    def improve(self, aim: int, node: int) -> set[int]:
        """Take one step towards a node's band for one aim. Return the nodes changed, or none if nothing helps."""
        work = self.work
        over = float(work.load[aim, node] - work.high[aim, node])
        if over > 0:
            best = self._move_out(aim, node, over)
        else:
            best = self._move_in(aim, node, -over)
        # Swaps are slow to search and keep counts unchanged, so for counts they are a last resort.
        if best is None or (best.cost > 0 and work.aims[aim].name != "count"):
            swap = self._swap(aim, node, over)
            if best is None or (swap is not None and swap.cost * best.gain < best.cost * swap.gain):
                best = swap
        if best is None:
            return set()
        touched = set()
        for slot, to in best.moves:
            touched |= {int(work.flat[slot]), to}
            work.move(slot, to)
            self.arrived.setdefault(to, []).append(slot)
        for index in touched:
            self.held.pop(index, None)
        return touched

    def _held(self, node: int) -> _NodeSlots:
        """Return a node's current slots, cached until they change."""
        if node not in self.held:
            work = self.work
            slots = work.slots_of(node)
            arrived = [slot for slot in dict.fromkeys(self.arrived.get(node, ())) if work.flat[slot] == node]
            if arrived:
                slots = np.concatenate([slots, np.array(arrived, dtype=np.int64)])
                slots = slots[np.lexsort((slots, work.size[slots // work.width]))]
                slots = slots[np.append(True, slots[1:] != slots[:-1])]
            rows = slots // work.width
            fresh = np.flatnonzero(work.cost(slots) > 0)
            self.held[node] = _NodeSlots(slots=slots, weights=work.weights[:, rows], fresh=fresh)
        return self.held[node]

    def _candidates(self, aim: int, node: int, amount: float) -> NDArray[np.int64]:
        """Return the slots worth trying, sorted by size. A small node returns all of them."""
        held = self._held(node)
        count = len(held.slots)
        if count <= _NEAR + _SMALL + _SPACED + 2 * _FRESH:
            return held.slots
        near = np.argpartition(np.abs(held.weights[aim] - amount), _NEAR)[:_NEAR]
        chosen = [near, np.arange(_SMALL), np.arange(_SPACED) * (count - 1) // (_SPACED - 1)]
        fresh = held.fresh
        if len(fresh) > 2 * _FRESH:
            away = np.abs(held.weights[aim, fresh] - amount)
            chosen.append(fresh[np.argpartition(away, _FRESH)[:_FRESH]])
            fresh = fresh[np.arange(_FRESH) * (len(fresh) - 1) // (_FRESH - 1)]
        chosen.append(fresh)
        return held.slots[np.unique(np.concatenate(chosen))]

    def _penalty(self, nodes: NDArray[np.int64], load: NDArray[np.float64]) -> NDArray[np.float64]:
        """Return [..., nodes] the total relative band violation for the loads [aims, ..., nodes]."""
        work = self.work
        shape = (len(work.aims),) + (1,) * (load.ndim - 2) + (len(nodes),)
        low, high = work.low[:, nodes].reshape(shape), work.high[:, nodes].reshape(shape)
        out = np.maximum(np.maximum(load - high, low - load), 0.0)
        return np.asarray((out / self.spread[:, nodes].reshape(shape)).sum(axis=0))

    def _pick(
        self, gain: NDArray[np.float64], cost: NDArray[np.float64], possible: NDArray[np.bool_]
    ) -> tuple[int, ...] | None:
        gain = np.where(possible, gain, -np.inf)
        top = float(gain.max(initial=-np.inf))
        if top <= _MIN_GAIN:
            return None
        good = gain >= max(_GOOD * top, _MIN_GAIN)
        least = np.where(good, cost, np.inf)
        level = float(least.min())
        index = int(np.argmax(np.where(good & (least <= level), gain, -np.inf)))
        return tuple(int(part) for part in np.unravel_index(index, gain.shape))

    def _move_out(self, aim: int, node: int, amount: float) -> _Step | None:
        work = self.work
        slots = self._candidates(aim, node, amount)
        if not len(slots):
            return None
        everyone = np.arange(work.load.shape[1])
        allowed = work.allowed(slots)
        weight = work.weights[:, slots // work.width]
        here = np.array([node])
        before = self._penalty(here, work.load[:, here])[0] + self._penalty(everyone, work.load)
        after = self._penalty(here, (work.load[:, here] - weight)[:, :, None])
        after = after + self._penalty(everyone, work.load[:, None, :] + weight[:, :, None])
        gain, cost = before - after, self.work.cost_of_moving(slots[:, None], everyone)
        choice = self._pick(gain, cost, allowed)
        if choice is None:
            return None
        slot, to = choice
        return _Step(float(gain[slot, to]), float(cost[slot, to]), ((int(slots[slot]), to),))

    def _partners(self, aim: int, node: int, spare: NDArray[np.float64]) -> list[int]:
        """Return the receivers with the most to spare: overall, in the same zone, and among those with new copies."""
        work = self.work
        spare = np.where(work.topology.receivers, spare / self.spread[aim], -np.inf)
        spare[node] = -np.inf
        order = np.argsort(-spare, kind="stable")
        same = order[work.topology.zone[order] == work.topology.zone[node]]
        fresh = order[self.fresh_bytes[order] > 0]
        near = same[self.fresh_bytes[same] > 0]
        half = _PARTNERS // 2
        chosen = dict.fromkeys([*order[:half].tolist(), *same[:half].tolist(), *fresh[:half].tolist(), *near[:half]])
        return [int(index) for index in chosen if np.isfinite(spare[index])]

    def _donors(self, aim: int, node: int) -> list[int]:
        return self._partners(aim, node, self.work.load[aim] - self.work.low[aim])

    def _recipients(self, aim: int, node: int) -> list[int]:
        return self._partners(aim, node, self.work.high[aim] - self.work.load[aim])

    def _move_in(self, aim: int, node: int, amount: float) -> _Step | None:
        work = self.work
        parts = [self._candidates(aim, donor, amount) for donor in self._donors(aim, node)]
        slots = np.concatenate(parts) if parts else np.zeros(0, dtype=np.int64)
        if not len(slots):
            return None
        here = np.array([node])
        allowed = work.allowed_on(slots, node)[:, None]
        weight = work.weights[:, slots // work.width]
        source = work.flat[slots].astype(np.int64)
        before = self._penalty(source, work.load[:, source]) + self._penalty(here, work.load[:, here])[0]
        after = self._penalty(source, work.load[:, source] - weight)
        after = after + self._penalty(here, (work.load[:, here] + weight)[:, :, None])[:, 0]
        gain, cost = (before - after)[:, None], self.work.cost_of_moving(slots[:, None], here)
        choice = self._pick(gain, cost, allowed)
        if choice is None:
            return None
        return _Step(float(gain[choice]), float(cost[choice]), ((int(slots[choice[0]]), node),))

    def _swap(self, aim: int, node: int, over: float) -> _Step | None:
        """Return the cheapest good swap of two copies with one of the likeliest partners."""
        work = self.work
        partners = self._recipients(aim, node) if over > 0 else self._donors(aim, node)
        ours = self._candidates(aim, node, abs(over))
        if not len(ours):
            return None
        our_weight = work.weights[:, ours // work.width]
        here = np.array([node])
        best: _Step | None = None
        for partner in partners:
            there = np.array([partner])
            theirs = self._candidates(aim, partner, abs(over))
            if not len(theirs):
                continue
            change = work.weights[:, theirs // work.width][:, None, :] - our_weight[:, :, None]
            before = self._penalty(here, work.load[:, here])[0] + self._penalty(there, work.load[:, there])[0]
            after = self._penalty(here, (work.load[:, here][:, :, None] + change)[..., None])[..., 0]
            after = after + self._penalty(there, (work.load[:, there][:, :, None] - change)[..., None])[..., 0]
            possible = work.allowed_on(ours, partner)[:, None] & work.allowed_on(theirs, node)[None, :]
            possible &= (ours // work.width)[:, None] != (theirs // work.width)[None, :]
            gain = before - after
            cost = self.work.cost_of_moving(ours[:, None], there) + self.work.cost_of_moving(theirs[:, None], here).T
            choice = self._pick(gain, cost, possible)
            if choice is None:
                continue
            value = float(gain[choice])
            if best is None or (value >= _GOOD * best.gain and float(cost[choice]) < best.cost):
                moves = ((int(ours[choice[0]]), partner), (int(theirs[choice[1]]), node))
                best = _Step(value, float(cost[choice]), moves)
        return best
