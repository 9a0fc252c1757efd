"""Prove that a placement is the cheapest, or improve it until it is, by canceling negative cycles.

A cheaper placement differs from the current one by a set of cycles: a copy moves from u to v, another from v to w, and
so on, or the loads of two receivers change. So the residual network, with its hundreds of thousands of vertices, folds
into a graph of the receivers alone. The edge u -> v costs as much as the cheapest row that can shift a copy from u to
v, and one extra vertex stands for the loads. If that graph has no negative cycle, no cheaper placement exists (Klein
1967). All arithmetic is in integers and covers all rows and receivers, whichever arcs the solver was given.
"""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from bdops.placement.placement import LIMIT, Placement


def cancel_cycles(problem: Placement, at: NDArray[np.bool_], *, max_cycles: int) -> tuple[NDArray[np.bool_], bool]:
    """Cancel up to `max_cycles` negative cycles. Return the placement and whether it is proven optimal.

    `problem` must have no group rooms. With crossing levels this is only a local search, and proves nothing.
    """
    graph = _Graph(problem, at)
    for _ in range(max_cycles):
        cycle = graph.negative_cycle()
        if cycle is None:
            return graph.at > 0, not problem.crossing
        if not problem.crossing:
            graph.shift(cycle)
            continue
        before = graph.at > 0
        graph.shift(cycle)
        if total_cost(problem, graph.at > 0) >= total_cost(problem, before):
            return before, False
    return graph.at > 0, not problem.crossing and graph.negative_cycle() is None


def total_cost(problem: Placement, at: NDArray[np.bool_]) -> int:
    """Return the cost of a placement: copies moved, copies over domain limits, and slots used."""
    cost = _exact_sum(problem.cost, (at & ~problem.home).sum(axis=1))
    if problem.leader is not None:
        leads = np.flatnonzero(problem.leader >= 0)
        cost -= problem.leader_worth * int(at[leads, problem.leader[leads]].sum())
    for level in (*problem.levels, *problem.crossing):
        beyond = np.maximum(domain_counts(at, level.of, level.room.shape[1]) - level.room, 0).sum(axis=1)
        cost += _exact_sum(level.price, beyond)
    slots = problem.slots
    starts = slots.least[:, None] + np.cumsum(slots.size, axis=1) - slots.size
    filled = np.clip(at.sum(axis=0)[:, None] - starts, 0, slots.size)
    return cost + _exact_sum(slots.price, filled)


def _exact_sum(prices: NDArray[np.int64], amounts: NDArray[np.int64]) -> int:
    """Return the exact sum of prices times amounts. The amounts must total less than 2**31.

    The sum can overflow 64 bits, so the high and low halves of the prices are summed separately.
    """
    high, low = prices >> 32, prices & 0xFFFFFFFF
    return (int((high * amounts).sum()) << 32) + int((low * amounts).sum())


def domain_counts(at: NDArray[np.bool_] | NDArray[np.int64], of: NDArray[np.int64], domains: int) -> NDArray[np.int64]:
    """Count the copies of each row in each domain."""
    counts = np.zeros((len(at), domains), dtype=np.int64)
    for receiver, domain in enumerate(of):
        counts[:, domain] += at[:, receiver]
    return counts


def shift_prices(problem: Placement, amount: NDArray[np.int64]) -> NDArray[np.int64]:
    """Return [receivers, receivers] the least cost of shifting one copy of load from u to v (LIMIT if impossible).

    `amount` [rows, receivers] must be the cheapest placement for its loads.
    """
    distance = _Graph(problem, amount).weight[: amount.shape[1], : amount.shape[1]].copy()
    for middle in range(len(distance)):
        np.minimum(distance, distance[:, middle, None] + distance[middle], out=distance)
    return distance


class _Graph:
    """The residual graph: one vertex per receiver, followed by one load vertex per pool."""

    def __init__(self, problem: Placement, at: NDArray[np.bool_] | NDArray[np.int64]) -> None:
        self.problem = problem
        self.times = np.ones(len(at), dtype=np.int64) if problem.times is None else problem.times
        self.at = at.copy()
        self.receivers = at.shape[1]
        self.load = at.sum(axis=0).astype(np.int64)
        self.levels = (*problem.levels, *problem.crossing)
        self.used = [domain_counts(self.at, level.of, level.room.shape[1]) for level in self.levels]
        pool = problem.slots.pool
        self.pool = self.receivers + (np.zeros(self.receivers, dtype=np.int64) if pool is None else pool)
        vertices = int(self.pool.max(initial=self.receivers)) + 1
        self.weight = np.full((vertices, vertices), LIMIT, dtype=np.int64)
        self.row = np.full((self.receivers, self.receivers), -1, dtype=np.int64)
        for receiver in range(self.receivers):
            self._edges_from(receiver)
        self._edges_of_loads()

    def _edges_from(self, receiver: int) -> None:
        problem = self.problem
        rows = np.flatnonzero(self.at[:, receiver])
        weight, row = self.weight[receiver, : self.receivers], self.row[receiver]
        weight[:] = LIMIT
        row[:] = -1
        if not len(rows):
            return
        times = self.times[rows][:, None]
        allowed = problem.open[rows] & (self.at[rows] < times)
        own = np.where(problem.home[rows, receiver], 0, problem.cost[rows])
        price = np.where(problem.home[rows], 0, problem.cost[rows][:, None])
        if problem.leader is not None:
            leader = problem.leader[rows]
            own = own - problem.leader_worth * (leader == receiver)
            led = np.flatnonzero(leader >= 0)
            price[led, leader[led]] -= problem.leader_worth
        price -= own[:, None]
        for level, used in zip(self.levels, self.used, strict=True):
            domain = level.of[receiver]
            beyond = level.price[rows]
            room = level.room[rows] * times
            gain = np.where(used[rows, domain] > room[:, domain], beyond, 0)
            extra = np.where(used[rows] >= room, beyond[:, None], 0)
            allowed &= ((extra < LIMIT) | (np.arange(extra.shape[1]) == domain))[:, level.of]
            change = extra - gain[:, None]
            change[:, domain] = 0
            price += np.where(change >= LIMIT, 0, change)[:, level.of]
        price[~allowed] = LIMIT
        best = price.argmin(axis=0)
        weight[:] = price[best, np.arange(self.receivers)]
        row[:] = rows[best]

    def _edges_of_loads(self) -> None:
        receivers = np.arange(self.receivers)
        price, room = self.problem.slots.next_price(self.load)
        self.weight[receivers, self.pool] = np.where(room, price, LIMIT)
        price, may_leave = self.problem.slots.last_price(self.load)
        self.weight[self.pool, receivers] = np.where(may_leave, -price, LIMIT)

    def negative_cycle(self) -> list[int] | None:
        """Return the vertices of a negative cycle with the fewest edges, or None.

        The shifts of a shortest cycle never conflict. Two that conflicted in one row would split it into two shorter
        cycles, one of them negative.
        """
        if not has_negative_cycle(self.weight):
            return None
        vertices = len(self.weight)
        steps = [self.weight.copy()]
        before: list[NDArray[np.int64]] = []
        while not (steps[-1].diagonal() < 0).any():
            if len(steps) > vertices:
                raise AssertionError("a negative cycle longer than the graph")
            step, last = np.full_like(self.weight, LIMIT), np.zeros(self.weight.shape, dtype=np.int64)
            for middle in range(vertices):
                through = np.minimum(steps[-1][:, middle, None] + self.weight[middle], LIMIT)
                better = through < step
                step[better] = through[better]
                last[better] = middle
            steps.append(step)
            before.append(last)
        start = int(steps[-1].diagonal().argmin())
        cycle = [start]
        for last in reversed(before):
            cycle.append(int(last[start, cycle[-1]]))
        return cycle[::-1]

    def shift(self, cycle: list[int]) -> None:
        """Apply a cycle. An edge between receivers moves one copy, and an edge of a load vertex moves nothing."""
        touched: set[int] = set()
        for source, target in zip(cycle, cycle[1:] + cycle[:1], strict=True):
            if max(source, target) >= self.receivers:
                continue
            row = int(self.row[source, target])
            touched |= {int(r) for r in np.flatnonzero(self.at[row])} | {target}
            self.at[row, source] = False
            self.at[row, target] = True
            for level, used in zip(self.levels, self.used, strict=True):
                used[row, level.of[source]] -= 1
                used[row, level.of[target]] += 1
        self.load = self.at.sum(axis=0).astype(np.int64)
        for receiver in sorted(touched):
            self._edges_from(receiver)
        self._edges_of_loads()


def has_negative_cycle(weight: NDArray[np.int64]) -> bool:
    """Return whether a graph ([from, to], LIMIT for no edge) has a negative cycle.

    Runs Bellman-Ford from all vertices at once. A cycle among the predecessors is a negative one.
    """
    count = len(weight)
    distance, before = np.zeros(count, dtype=np.int64), np.full(count + 1, count)
    changed = np.arange(count)
    while len(changed):
        through = distance[changed, None] + weight[changed]
        best = through.argmin(axis=0)
        nearer = np.flatnonzero(through[best, np.arange(count)] < distance)
        distance[nearer], before[nearer] = through[best[nearer], nearer], changed[best[nearer]]
        origin, changed = before, nearer
        for _ in range(count.bit_length()):
            origin = origin[origin]
        if (origin != count).any():
            return True
    return False
