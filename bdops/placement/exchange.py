"""Balance bytes by exchanging large copies for small ones, so that each node keeps its number of copies.

This is for clusters whose counts are already even. Single moves would unbalance the counts, and a count-based balancer
such as Elasticsearch's would undo them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from bdops.placement.rows import moved_bytes
from bdops.placement.workspace import Workspace

Slots = NDArray[np.int64]


class _Search(NamedTuple):
    """The scope of one search: which partners, by need, and how deep into their smallest copies."""

    partners: slice
    depth: int


_LARGE, _SMALL = 24, 4
"""How many of a node's copies are tried: near the wanted size, and among the smallest."""
_NARROW, _WIDE, _DEEP = _Search(slice(32), 1), _Search(slice(32, 250), 1), _Search(slice(32), 16)
"""The smallest copies often belong to a few groups that may not move. A deep search looks beyond them."""
_NEAR_MISS = 0.005
"""Deep exchanges move more bytes, so they are used only when every node is this close to its band."""
_MAX_FAILURES = 12
"""After this many consecutive failures only the first search is tried, because the others are much slower."""
_WASTE_MARGIN = 1.05
"""A step also makes exchanges with other partners that waste at most this multiple of the best one."""
_MIN_PROGRESS = 2e-4
"""The fraction of a node's distance from its band that an exchange must close.

Without this limit, a node with one oversized copy would trade all its other copies for ever smaller ones.
"""
_MAX_STEPS = 20_000
"""A safety limit on the number of steps. Each step makes progress, so the search normally ends much earlier."""
_MAX_COST_RATIO = 100
"""The most bytes moved per useful byte, unless the exchange brings both nodes into their bands."""
_ONE_SIDED = 0.1
"""The value of a byte that helps one node without reducing the lower bound."""

_FEW_COPIES, _NEAR = 10_000, 1.05
"""Plans with more copies, or within this factor of the lower bound, are not worth optimizing further."""
_TRIES, _PATIENCE, _UNDONE = 60, 15, 12
"""The limits on attempts, on consecutive failed attempts, and on moves undone per attempt."""

_BYTES, _COUNT = 0, 1
"""Indexes into `Workspace.aims` when bytes and counts are both balanced."""


def exchange(work: Workspace) -> None:
    """Balance counts by moving the smallest copies, then balance bytes by exchanges.

    If the per-group limits block every exchange, they are relaxed step by step.
    """
    search_space = _Exchanger(work)
    _improve(work, _COUNT, search_space.even_count, (_NARROW, _DEEP, _WIDE))
    while not _improve(work, _BYTES, search_space.exchange):
        if not work.crowding or not work.crowding.relax():
            if work.relative_violation()[_BYTES].max() <= _NEAR_MISS:
                _improve(work, _BYTES, search_space.exchange, (_NARROW, _DEEP))
            return


def reduce_cost(work: Workspace, floor: int) -> None:
    """Reduce the cost of a valid exchange plan that is far above the lower bound `floor`.

    With few nodes, one poor exchange is expensive. So this repeatedly undoes a few random moves, searches again and
    keeps the cheaper plan. The seed is fixed, so the same layout always gives the same plan.
    """
    if len(work.flat) > _FEW_COPIES:
        return
    rng = np.random.default_rng(0)
    best, cost, idle = work.copies.copy(), moved_bytes(work.origin, work.copies, work.size), 0
    for _ in range(_TRIES):
        if cost <= _NEAR * floor or idle == _PATIENCE:
            return
        undone = rng.integers(2, _UNDONE + 1)
        for slot in rng.permutation(work.fresh_slots())[:undone].tolist():
            home = int(work.origin.flat[slot])
            fits = home >= 0 and work.size[slot // work.width] <= work.spare(back=True)[home]
            if fits and work.allowed_on(np.array([slot]), home)[0]:
                work.move(slot, home)
        search_space = _Exchanger(work)
        is_balanced = _improve(work, _COUNT, search_space.even_count) and _improve(work, _BYTES, search_space.exchange)
        now = moved_bytes(work.origin, work.copies, work.size)
        if is_balanced and now < cost:
            best, cost, idle = work.copies.copy(), now, 0
        else:
            work.restore(best)
            idle += 1


def _improve(
    work: Workspace,
    aim: int,
    improve: Callable[[int, _Search], set[int]],
    searches: Sequence[_Search] = (_NARROW, _WIDE),
) -> bool:
    """Repeatedly improve the node that is furthest from its band. Return whether all nodes end in their bands.

    Each search is tried only if the previous ones found nothing.
    """
    stuck = np.zeros(work.load.shape[1], dtype=np.bool_)
    negligible, failures = 1e-9 * work.shares[aim].max(), 0
    for _ in range(_MAX_STEPS):
        away = np.where(stuck, 0.0, work.band_violation()[aim])
        node = int(np.argmax(away))
        if away[node] <= negligible:
            break
        tried = searches if failures < _MAX_FAILURES else searches[:1]
        touched = next(filter(None, (improve(node, search) for search in tried)), set())
        stuck[list(touched) or node] = not touched
        failures = 0 if touched else failures + 1
    return not stuck.any()


class _SortedSlots:
    """Every receiver's slots, sorted by size, in one table so that many nodes can be searched at once."""

    def __init__(self, work: Workspace) -> None:
        work.sort()
        self._work = work
        held = {node: work.slots_of(node) for node in np.flatnonzero(work.topology.receivers).tolist()}
        self._count = np.zeros(len(work.topology.receivers), dtype=np.int64)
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
        """Return [nodes, count] each node's smallest slots, padded with -1."""
        return self._slots[nodes, :count]

    def nearest(self, nodes: Slots, amounts: NDArray[np.float64]) -> Slots:
        """Return [nodes, _LARGE] each node's slots that are closest in size to its amount, padded with -1."""
        count = self._count[nodes]
        # Binary search on all nodes at once.
        at = np.zeros_like(count)
        for bit in reversed(range(int(count.max(initial=0)).bit_length())):
            further = np.minimum(at + (1 << bit), count)
            at = np.where(self._size(self._slots[nodes, further - 1]) < amounts, further, at)
        start = np.maximum(np.minimum(at - _LARGE // 2, count - _LARGE), 0)
        return self._slots[nodes[:, None], start[:, None] + np.arange(_LARGE)]

    def move(self, slot: int, source: int, target: int) -> None:
        """Record that a copy has moved."""
        if self._count[target] == self._slots.shape[1]:
            self._slots = np.pad(self._slots, ((0, 0), (0, self._slots.shape[1] // 4)), constant_values=-1)
        row = self._slots[source, : self._count[source]]
        row[:-1], row[-1] = row[row != slot], -1
        row = self._slots[target, : self._count[target] + 1]
        at = np.searchsorted(self._size(row[:-1]), self._size(slot))
        row[at + 1 :], row[at] = row[at:-1], slot
        self._count[source] -= 1
        self._count[target] += 1

    def _size(self, slots: Slots | int) -> Any:
        return self._work.size[slots // self._work.width]


class _Step:
    """A batch of moves that were all validated before the first was made.

    Each pair of nodes and each group is used once, so the moves interact only through disk room.
    """

    def __init__(self, work: Workspace, held: _SortedSlots) -> None:
        self._work, self._held = work, held
        self._pairs: set[int] = set()
        self._groups: set[int] = set()
        self.touched: set[int] = set()

    @property
    def made(self) -> int:
        """The number of pairs that have traded."""
        return len(self._pairs)

    def candidates(self, scores: NDArray[np.float64], slots: Slots) -> Iterator[tuple[int, int]]:
        """Yield (pair, column) by ascending finite score, skipping pairs and groups that were already used."""
        finite = np.flatnonzero(np.isfinite(scores))
        pairs, columns = np.divmod(finite[np.argsort(scores.flat[finite], kind="stable")], scores.shape[1])
        groups = self._group(slots[pairs, columns])
        for pair, column, group in zip(pairs.tolist(), columns.tolist(), groups.tolist(), strict=True):
            if pair not in self._pairs and group not in self._groups:
                yield pair, column

    def apply(self, pair: int, *moves: tuple[int, int]) -> bool:
        """Move each slot's copy to its node, or none of them. Return whether they were moved."""
        work = self._work
        groups = {int(self._group(slot)) for slot, _ in moves}
        if self.made and (groups & self._groups or not all(self._fits(*move) for move in moves)):
            return False
        self._pairs.add(pair)
        self._groups |= groups
        for slot, target in moves:
            source = int(work.flat[slot])
            self._held.move(slot, source, target)
            work.move(slot, target)
            self.touched |= {source, target}
        return True

    def _fits(self, slot: int, node: int) -> bool:
        work = self._work
        return bool(work.size[slot // work.width] <= min(work.room[node], work.spare()[node]))

    def _group(self, slots: Slots | int) -> Any:
        """Return the group of each slot. Without per-group limits, each row is its own group."""
        rows, crowding = slots // self._work.width, self._work.crowding
        return crowding.group[rows] if crowding else rows


class _Exchanger:
    """Searches for exchanges. `further` estimates the minimum waste of one additional exchange."""

    def __init__(self, work: Workspace) -> None:
        self.work, self.held = work, _SortedSlots(work)
        smallest = self.held.smallest(np.flatnonzero(work.topology.receivers), 1)
        sizes = work.size[smallest[smallest >= 0] // work.width]
        self.further = 2 * float(np.median(sizes)) if len(sizes) else 0.0

    def even_count(self, node: int, search: _Search) -> set[int]:
        """Move the smallest copies that bring a node's count towards its band. Return the nodes changed.

        A node far from its band trades with several partners in one step, if they are outside their bands too.
        """
        work = self.work
        giver, taker = self._pairs(node, _COUNT, search.partners, self._may_differ)
        if not len(giver):
            return set()
        # Balancing counts does not justify moving large copies.
        small = self.held.smallest(giver, max(_LARGE, min(_LARGE * search.depth, self.held.usual_count // 3)))
        fits = work.size[small // work.width] <= work.spare()[taker][:, None]
        size = np.where(self._may_go(small, taker) & fits, work.cost_of_moving(small, taker[:, None]), np.inf)
        beyond, step = work.band_violation()[_COUNT], _Step(work, self.held)
        partner_is_out = (np.minimum(beyond[giver], beyond[taker]) >= 1).tolist()
        for pair, column in step.candidates(size, small):
            if not step.made or partner_is_out[pair]:
                step.apply(pair, (int(small[pair, column]), int(taker[pair])))
            if step.made >= min(int(beyond[node]), sum(partner_is_out) // 2):
                break
        return step.touched

    def exchange(self, node: int, search: _Search) -> set[int]:
        """Make the least wasteful exchanges that bring a node's bytes towards its band. Return the nodes changed."""
        work = self.work
        load, low, high, weight = (table[_BYTES] for table in (work.load, work.low, work.high, work.weights))
        # Neither node may overshoot the other end of its band.
        may_lose, may_gain = load - low, np.minimum(high - load, work.spare())
        giver, taker = self._pairs(node, _BYTES, search.partners, lambda g, t: (may_lose[g] > 0) & (may_gain[t] > 0))
        if not len(giver):
            return set()
        over, lack = np.maximum(load - high, 0.0), np.maximum(low - load, 0.0)
        most = np.minimum(may_lose[giver], may_gain[taker])
        small = self._returnable(taker, giver, search.depth)
        # The large copy must also make up for the small one that comes back.
        least_back = np.where(small[:, 0] >= 0, weight[small[:, 0] // work.width], 0.0) * (search.depth > 1)
        large = self.held.nearest(giver, np.minimum(most, np.maximum(over[giver], lack[taker])) + least_back)
        # The arrays below are [pairs, large, small]. The last small column means that nothing comes back.
        has_return = small >= 0
        back = has_return | self._may_differ(giver, taker)[:, None]
        possible = self._may_go(large, taker)[:, :, None] & back[:, None, :]
        possible &= (large // work.width)[:, :, None] != (small // work.width)[:, None, :]
        returned = np.where(has_return, weight[small // work.width], 0.0)
        change = weight[large // work.width][:, :, None] - returned[:, None, :]
        needed = over[node] + lack[node]
        possible &= (change > _MIN_PROGRESS * needed) & (change <= most[:, None, None])
        cost = (
            work.cost_of_moving(large, taker[:, None])[:, :, None]
            + np.where(has_return, work.cost_of_moving(small, giver[:, None]), 0.0)[:, None, :]
        )
        waste = np.where(possible, self._waste(change, cost, (over, giver), (lack, taker)), np.inf)
        columns, waste, step = waste.argmin(axis=2), waste.min(axis=2), _Step(work, self.held)
        for pair, row in step.candidates(np.where(waste <= _WASTE_MARGIN * waste.min(), waste, np.inf), large):
            column = columns[pair, row]
            amount = change[pair, row, column]
            # A node's final exchanges are made one per step, so that they match the remaining need.
            if step.made and 2 * amount > needed:
                break
            moves = [(int(large[pair, row]), int(taker[pair])), (int(small[pair, column]), int(giver[pair]))]
            if has_return[pair, column]:
                needed -= amount * step.apply(pair, *moves)
            elif self._may_differ(giver[pair], taker[pair]):
                needed -= amount * step.apply(pair, moves[0])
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
        """Return [pairs, large, small] the cost of each exchange per useful byte, or infinity if it is too high.

        `over` is (each node's surplus, each pair's giver). `lack` is (each node's deficit, each pair's taker).
        """
        (all_over, giver), (all_lack, taker) = over, lack
        goes, comes = all_over[giver][:, None, None], all_lack[taker][:, None, None]
        # A remaining surplus or deficit takes another exchange.
        left = (change < goes).astype(float) + (change < comes)
        goes, comes = np.minimum(change, goes), np.minimum(change, comes)
        useful = (goes + comes > 0) & ((left == 0) | (cost <= _MAX_COST_RATIO * (goes + comes)))
        # The lower bound is the larger of the two sums, so bytes that reduce it count in full.
        floor = np.maximum(all_over.sum() - goes, all_lack.sum() - comes)
        worth = max(all_over.sum(), all_lack.sum()) - floor + _ONE_SIDED * (goes + comes)
        return np.where(useful, (np.maximum(cost, 1.0) + self.further * left) / np.maximum(worth, 1e-9), np.inf)

    def _pairs(
        self, node: int, aim: int, partners: slice, may_trade: Callable[[Slots, Slots], NDArray[np.bool_]]
    ) -> tuple[Slots, Slots]:
        """Return (givers, takers) that pair the node with each possible partner, the neediest first."""
        work = self.work
        gives = bool(work.load[aim, node] > work.high[aim, node])
        room = (work.load[aim] - work.high[aim]) if gives else (work.low[aim] - work.load[aim])
        others = np.argsort(room / np.maximum(work.shares[aim], 1e-9), kind="stable")
        source = np.full(len(others), node)
        giver, taker = (source, others) if gives else (others, source)
        useful = work.topology.receivers[others] & (others != node) & self.held.has_any(giver) & may_trade(giver, taker)
        return giver[useful][partners], taker[useful][partners]

    def _may_go(self, slots: Slots, target: Slots) -> NDArray[np.bool_]:
        """Return [nodes, slots] whether each copy may move to the node given for its line."""
        return (slots >= 0) & self.work.allowed_on(slots, target[:, None])

    def _may_differ(self, giver: Slots, taker: Slots) -> NDArray[np.bool_]:
        """Return whether the giver may lose a copy and the taker may gain one."""
        load, low, high = (table[_COUNT] for table in (self.work.load, self.work.low, self.work.high))
        return (load[giver] - 1 >= low[giver]) & (load[taker] + 1 <= high[taker])
