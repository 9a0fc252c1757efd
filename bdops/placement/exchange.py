"""Exchanges: a large copy for a small one. Bytes come into their bands, and every node keeps its number of copies.

For clusters whose counts are even, or nearly so. To move single copies would spoil that, and a balancer that goes by
counts, as Elasticsearch's does, would undo it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from bdops.placement.rows import moved_bytes
from bdops.placement.workspace import Work

Slots = NDArray[np.int64]


class _Search(NamedTuple):
    """Where one step looks: which of the nodes that need it most, and among how many of their smallest copies."""

    partners: slice
    depth: int


_LARGE, _SMALL = 24, 4
"""How many of a node's copies are tried: those that weigh nearly what is wanted, and the smallest that may go."""
_NARROW, _WIDE, _DEEP = _Search(slice(32), 1), _Search(slice(32, 250), 1), _Search(slice(32), 16)
"""The smallest copies often belong to a few groups that may not go. A deep search looks beyond them."""
_NEAR_MISS = 0.005
"""Deep exchanges move more bytes than others. They only finish a plan whose nodes are all this near to their bands."""
_HOPELESS = 12
"""After so many nodes in a row that no search could help, only the first search is tried. Each of the others costs
several times as much, and a cluster in which little may move would pay that for every node."""
_AS_GOOD = 1.05
"""A step also makes the exchanges with other partners that waste at most this many times as much as the best."""
_LEAST_HELP = 2e-4
"""The part of a node's distance from its band that an exchange must close. Without this limit, a node with one
oversized copy would trade all its other copies for ever smaller ones."""
_MOST = 20_000
"""Exchanges, at most: each brings a node nearer to its band, so that it ends long before."""
_MOST_COST = 100
"""An exchange that moves more bytes than this for each that helps is not made, unless it ends all that is amiss."""
_ONE_SIDED = 0.1
"""What a byte is worth that helps a node, and not those together that are furthest from their bands."""

_FEW_COPIES, _NEAR = 10_000, 1.05
"""Plans for more copies, or within this factor of the floor, are not made cheaper: there is little to gain."""
_TRIES, _PATIENCE, _UNDONE = 60, 15, 12
"""How often at most that is tried, how often in a row in vain, and how many moves at most are taken back each time."""

_BYTES, _COUNT = 0, 1
"""The aims of a request for both, by their places."""


def exchange(work: Work) -> None:
    """Bring the counts into their bands with the smallest copies, then the bytes by exchanges, as far as that goes.

    The aims are bytes and counts. Where groups are spread so evenly that nothing can go, nodes may have some more.
    """
    bench = _Bench(work)
    _improve(work, _COUNT, bench.even_count, (_NARROW, _DEEP, _WIDE))
    while not _improve(work, _BYTES, bench.exchange):
        if not work.crowding or not work.crowding.relax():
            if work.astray()[_BYTES].max() <= _NEAR_MISS:
                _improve(work, _BYTES, bench.exchange, (_NARROW, _DEEP))
            return


def cheapen(work: Work, floor: int) -> None:
    """Make a plan of exchanges cheaper that has all in their bands, and is far above the `floor` of bytes.

    Where nodes are few, one unlucky exchange costs much. So a few moves are taken back and others are looked for, again
    and again, and what is cheaper is kept. Chance picks them, with a fixed seed: the same layout gives the same plan.
    """
    if len(work.flat) > _FEW_COPIES:
        return
    chance = np.random.default_rng(0)
    best, cost, idle = work.copies.copy(), moved_bytes(work.origin, work.copies, work.size), 0
    for _ in range(_TRIES):
        if cost <= _NEAR * floor or idle == _PATIENCE:
            return
        undone = chance.integers(2, _UNDONE + 1)
        for slot in chance.permutation(work.fresh_slots())[:undone].tolist():
            home = int(work.origin.flat[slot])
            fits = home >= 0 and work.size[slot // work.width] <= work.spare(back=True)[home]
            if fits and work.allowed_on(np.array([slot]), home)[0]:
                work.move(slot, home)
        bench = _Bench(work)
        well = _improve(work, _COUNT, bench.even_count) and _improve(work, _BYTES, bench.exchange)
        now = moved_bytes(work.origin, work.copies, work.size)
        if well and now < cost:
            best, cost, idle = work.copies.copy(), now, 0
        else:
            work.restore(best)
            idle += 1


def _improve(
    work: Work, aim: int, improve: Callable[[int, _Search], set[int]], searches: Sequence[_Search] = (_NARROW, _WIDE)
) -> bool:
    """Improve the node that is furthest from its band, again and again; whether all are in theirs.

    Each of the searches is tried if those before it find nothing.
    """
    stuck = np.zeros(work.load.shape[1], dtype=np.bool_)
    negligible, failures = 1e-9 * work.shares[aim].max(), 0
    for _ in range(_MOST):
        away = np.where(stuck, 0.0, work.beyond()[aim])
        node = int(np.argmax(away))
        if away[node] <= negligible:
            break
        tried = searches if failures < _HOPELESS else searches[:1]
        touched = next(filter(None, (improve(node, search) for search in tried)), set())
        stuck[list(touched) or node] = not touched
        failures = 0 if touched else failures + 1
    return not stuck.any()


class _Held:
    """The slots of every receiver, smallest copy first: one table, so that many nodes are searched at once."""

    def __init__(self, work: Work) -> None:
        work.sort()
        self._work = work
        held = {node: work.slots_of(node) for node in np.flatnonzero(work.where.receivers).tolist()}
        self._count = np.zeros(len(work.where.receivers), dtype=np.int64)
        self._count[list(held)] = [len(slots) for slots in held.values()]
        self._slots = np.full((len(self._count), int(self._count.max()) + _LARGE), -1, dtype=np.int64)
        for node, slots in held.items():
            self._slots[node, : len(slots)] = slots

    @property
    def usual_count(self) -> int:
        """The mean number of copies that may move, on the nodes that have any."""
        return int(self._count.sum()) // max(1, int(np.count_nonzero(self._count)))

    def has_any(self, nodes: Slots) -> NDArray[np.bool_]:
        """Return whether each node has a copy that may move."""
        return self._count[nodes] > 0

    def smallest(self, nodes: Slots, count: int) -> Slots:
        """[nodes, count], -1 for none."""
        return self._slots[nodes, :count]

    def nearest(self, nodes: Slots, amounts: NDArray[np.float64]) -> Slots:
        """[nodes, _LARGE]: of each node the slots whose copies are nearly so large; -1 for none."""
        count = self._count[nodes]
        # How many are smaller, bit by bit.
        at = np.zeros_like(count)
        for bit in reversed(range(int(count.max(initial=0)).bit_length())):
            further = np.minimum(at + (1 << bit), count)
            at = np.where(self._size(self._slots[nodes, further - 1]) < amounts, further, at)
        start = np.maximum(np.minimum(at - _LARGE // 2, count - _LARGE), 0)
        return self._slots[nodes[:, None], start[:, None] + np.arange(_LARGE)]

    def move(self, slot: int, here: int, there: int) -> None:
        """A copy has moved."""
        if self._count[there] == self._slots.shape[1]:
            self._slots = np.pad(self._slots, ((0, 0), (0, self._slots.shape[1] // 4)), constant_values=-1)
        row = self._slots[here, : self._count[here]]
        row[:-1], row[-1] = row[row != slot], -1
        row = self._slots[there, : self._count[there] + 1]
        at = np.searchsorted(self._size(row[:-1]), self._size(slot))
        row[at + 1 :], row[at] = row[at:-1], slot
        self._count[here] -= 1
        self._count[there] += 1

    def _size(self, slots: Slots | int) -> Any:
        return self._work.size[slots // self._work.width]


class _Step:
    """Makes several moves that were all found possible before the first was made.

    Each pair of nodes and each group is used once. Such moves affect each other only through the room on a disk.
    """

    def __init__(self, work: Work, held: _Held) -> None:
        self._work, self._held = work, held
        self._pairs: set[int] = set()
        self._groups: set[int] = set()
        self.touched: set[int] = set()

    @property
    def made(self) -> int:
        """How many pairs have traded."""
        return len(self._pairs)

    def candidates(self, scores: NDArray[np.float64], slots: Slots) -> Iterator[tuple[int, int]]:
        """Yield (pair, column) of the finite scores, the lowest first, unless that pair or slot's group was used."""
        finite = np.flatnonzero(np.isfinite(scores))
        pairs, columns = np.divmod(finite[np.argsort(scores.flat[finite], kind="stable")], scores.shape[1])
        groups = self._group(slots[pairs, columns])
        for pair, column, group in zip(pairs.tolist(), columns.tolist(), groups.tolist(), strict=True):
            if pair not in self._pairs and group not in self._groups:
                yield pair, column

    def carry(self, pair: int, *moves: tuple[int, int]) -> bool:
        """Move each slot's copy to its node, or none of them. Return whether they were moved."""
        work = self._work
        groups = {int(self._group(slot)) for slot, _ in moves}
        if self.made and (groups & self._groups or not all(self._fits(*move) for move in moves)):
            return False
        self._pairs.add(pair)
        self._groups |= groups
        for slot, there in moves:
            here = int(work.flat[slot])
            self._held.move(slot, here, there)
            work.move(slot, there)
            self.touched |= {here, there}
        return True

    def _fits(self, slot: int, node: int) -> bool:
        work = self._work
        return bool(work.size[slot // work.width] <= min(work.room[node], work.spare()[node]))

    def _group(self, slots: Slots | int) -> Any:
        """Without limits by group, each row is a group of its own."""
        rows, crowding = slots // self._work.width, self._work.crowding
        return crowding.group[rows] if crowding else rows


class _Bench:
    """`further`: what one more exchange will waste, at the least."""

    def __init__(self, work: Work) -> None:
        self.work, self.held = work, _Held(work)
        smallest = self.held.smallest(np.flatnonzero(work.where.receivers), 1)
        sizes = work.size[smallest[smallest >= 0] // work.width]
        self.further = 2 * float(np.median(sizes)) if len(sizes) else 0.0

    def even_count(self, node: int, search: _Search) -> set[int]:
        """Move the smallest copies that help a node whose count is out of its band; return the nodes it touched.

        A node that is far from its band trades with several partners in one step, if these are out of theirs too.
        """
        work = self.work
        giver, taker = self._pairs(node, _COUNT, search.partners, self._may_differ)
        if not len(giver):
            return set()
        # Even counts are not worth moving large copies for.
        small = self.held.smallest(giver, max(_LARGE, min(_LARGE * search.depth, self.held.usual_count // 3)))
        fits = work.size[small // work.width] <= work.spare()[taker][:, None]
        size = np.where(self._may_go(small, taker) & fits, work.cost_of_moving(small, taker[:, None]), np.inf)
        beyond, step = work.beyond()[_COUNT], _Step(work, self.held)
        partner_is_out = (np.minimum(beyond[giver], beyond[taker]) >= 1).tolist()
        for pair, column in step.candidates(size, small):
            if not step.made or partner_is_out[pair]:
                step.carry(pair, (int(small[pair, column]), int(taker[pair])))
            if step.made >= min(int(beyond[node]), sum(partner_is_out) // 2):
                break
        return step.touched

    def exchange(self, node: int, search: _Search) -> set[int]:
        """Exchange copies of a node whose bytes are out of their band, at the least waste; the nodes it touched."""
        work = self.work
        load, low, high, weight = (of[_BYTES] for of in (work.load, work.low, work.high, work.weights))
        # Neither of the two may leave its band by it, on the other side.
        may_lose, may_gain = load - low, np.minimum(high - load, work.spare())
        giver, taker = self._pairs(node, _BYTES, search.partners, lambda g, t: (may_lose[g] > 0) & (may_gain[t] > 0))
        if not len(giver):
            return set()
        over, lack = np.maximum(load - high, 0.0), np.maximum(low - load, 0.0)
        most = np.minimum(may_lose[giver], may_gain[taker])
        small = self._returnable(taker, giver, search.depth)
        # What comes back is subtracted from what goes.
        least_back = np.where(small[:, 0] >= 0, weight[small[:, 0] // work.width], 0.0) * (search.depth > 1)
        large = self.held.nearest(giver, np.minimum(most, np.maximum(over[giver], lack[taker])) + least_back)
        # [pairs, large, small]. Where counts may differ none comes back, which is the last.
        there = small >= 0
        back = there | self._may_differ(giver, taker)[:, None]
        possible = self._may_go(large, taker)[:, :, None] & back[:, None, :]
        possible &= (large // work.width)[:, :, None] != (small // work.width)[:, None, :]
        returned = np.where(there, weight[small // work.width], 0.0)
        change = weight[large // work.width][:, :, None] - returned[:, None, :]
        needed = over[node] + lack[node]
        possible &= (change > _LEAST_HELP * needed) & (change <= most[:, None, None])
        cost = (
            work.cost_of_moving(large, taker[:, None])[:, :, None]
            + np.where(there, work.cost_of_moving(small, giver[:, None]), 0.0)[:, None, :]
        )
        waste = np.where(possible, self._waste(change, cost, (over, giver), (lack, taker)), np.inf)
        columns, waste, step = waste.argmin(axis=2), waste.min(axis=2), _Step(work, self.held)
        for pair, row in step.candidates(np.where(waste <= _AS_GOOD * waste.min(), waste, np.inf), large):
            column = columns[pair, row]
            amount = change[pair, row, column]
            # The last exchanges of a node get a step each: they must fit what is still needed.
            if step.made and 2 * amount > needed:
                break
            moves = [(int(large[pair, row]), int(taker[pair])), (int(small[pair, column]), int(giver[pair]))]
            if there[pair, column]:
                needed -= amount * step.carry(pair, *moves)
            elif self._may_differ(giver[pair], taker[pair]):
                needed -= amount * step.carry(pair, moves[0])
        return step.touched

    def _returnable(self, taker: Slots, giver: Slots, depth: int) -> Slots:
        """Return [pairs, _SMALL + 1]: the taker's smallest slots that may go to the giver, padded with -1."""
        small = self.held.smallest(taker, _SMALL * depth)
        allowed = self._may_go(small, giver)
        first = np.argsort(~allowed, axis=1, kind="stable")[:, :_SMALL]
        chosen = np.full((len(taker), _SMALL + 1), -1)
        chosen[:, :_SMALL] = np.take_along_axis(np.where(allowed, small, -1), first, axis=1)
        return chosen

    def _waste(
        self,
        change: NDArray[np.float64],
        cost: NDArray[np.float64],
        over: tuple[NDArray[np.float64], Slots],
        lack: tuple[NDArray[np.float64], Slots],
    ) -> NDArray[np.float64]:
        """[pairs, large, small]: what exchanges cost for each byte that they are worth; endless where that is too much.

        `over` is what every node has too much of, and who gives in each pair; `lack` what nodes lack, and who takes.
        """
        (all_over, giver), (all_lack, taker) = over, lack
        goes, comes = all_over[giver][:, None, None], all_lack[taker][:, None, None]
        # What is left over, or lacking, takes another exchange.
        left = (change < goes).astype(float) + (change < comes)
        goes, comes = np.minimum(change, goes), np.minimum(change, comes)
        useful = (goes + comes > 0) & ((left == 0) | (cost <= _MOST_COST * (goes + comes)))
        # The floor is the larger of both sums: what lowers that is worth its bytes.
        floor = np.maximum(all_over.sum() - goes, all_lack.sum() - comes)
        worth = max(all_over.sum(), all_lack.sum()) - floor + _ONE_SIDED * (goes + comes)
        return np.where(useful, (np.maximum(cost, 1.0) + self.further * left) / np.maximum(worth, 1e-9), np.inf)

    def _pairs(
        self, node: int, aim: int, partners: slice, may_trade: Callable[[Slots, Slots], NDArray[np.bool_]]
    ) -> tuple[Slots, Slots]:
        """Who gives and who takes: the node, and each that may help it, beginning with those that need it most."""
        work = self.work
        gives = bool(work.load[aim, node] > work.high[aim, node])
        room = (work.load[aim] - work.high[aim]) if gives else (work.low[aim] - work.load[aim])
        others = np.argsort(room / np.maximum(work.shares[aim], 1e-9), kind="stable")
        here = np.full(len(others), node)
        giver, taker = (here, others) if gives else (others, here)
        useful = work.where.receivers[others] & (others != node) & self.held.has_any(giver) & may_trade(giver, taker)
        return giver[useful][partners], taker[useful][partners]

    def _may_go(self, slots: Slots, there: Slots) -> NDArray[np.bool_]:
        """[nodes, slots]: whether each copy may go to the node of its row."""
        return (slots >= 0) & self.work.allowed_on(slots, there[:, None])

    def _may_differ(self, giver: Slots, taker: Slots) -> NDArray[np.bool_]:
        """Whether the one may have a copy less, and the other one more."""
        load, low, high = (of[_COUNT] for of in (self.work.load, self.work.low, self.work.high))
        return (load[giver] - 1 >= low[giver]) & (load[taker] + 1 <= high[taker])
