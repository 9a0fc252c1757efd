"""Place rows independently of each other when zones and update domains cross.

No single flow can express both kinds of domain for all rows, but it can for one row: a copy flows through a zone to a
receiver and on to an update domain. Each of these small flows is exact.
"""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from bdops.placement.flow import arcs_of, cheapest_flow
from bdops.placement.placement import Placement
from bdops.placement.rows import pair_hash

MAX_ARCS = 250_000
"""The most (row, receiver) pairs per batch. This only limits memory, because the rows are independent."""
_TIES = 16


def place_alone(problem: Placement, at: NDArray[np.bool_], rows: NDArray[np.int64]) -> NDArray[np.bool_]:
    """Return `at` with each of `rows` at its cheapest placement, ignoring loads. Ties keep the placement in `at`.

    The problem must have one level of zones and one crossing level. Unavoidable zone violations are minimized.
    """
    out = at.copy()
    step = max(MAX_ARCS // max(at.shape[1], 1), 1)
    for start in range(0, len(rows), step):
        batch = rows[start : start + step]
        out[batch] = _cheapest(problem, at, batch)
    return out


def _cheapest(problem: Placement, at: NDArray[np.bool_], rows: NDArray[np.int64]) -> NDArray[np.bool_]:
    (zone,), (update,) = problem.levels, problem.crossing
    need, count = problem.need[rows], len(rows)
    zones, updates = zone.room.shape[1], update.room.shape[1]
    row, receiver = (index.astype(np.int64) for index in np.nonzero(problem.open[rows]))
    cost = np.where(problem.home[rows[row], receiver], 0, problem.cost[rows[row]])
    if problem.leader is not None:
        cost = cost - problem.leader_worth * (problem.leader[rows[row]] == receiver)
    # Break ties by a hash, so that rows with the same options choose different receivers.
    tie = np.where(at[rows[row], receiver], 0, 1 + pair_hash(rows[row], receiver) % (_TIES - 1))
    most = int(need.max(initial=0)) + 1
    beyond_update = int(update.price[rows].max(initial=0))
    beyond_zone = most * (beyond_update + int(problem.cost[rows].max(initial=0)) + problem.leader_worth)
    # The vertices are the rows, each row's zones, each row's update domains, and the sink.
    of_zone = count + np.arange(count * zones)
    of_update = count * (1 + zones) + np.arange(count * updates)
    end = count * (1 + zones + updates)
    from_zone, to_update = of_zone[row * zones + zone.of[receiver]], of_update[row * updates + update.of[receiver]]
    owner, last = np.repeat(np.arange(count), zones), np.full(len(of_update), end)
    parts = [(from_zone, to_update, np.ones_like(row), cost * (_TIES * most) + tie)]
    for tail, head, level, price in ((owner, of_zone, zone, beyond_zone), (of_update, last, update, beyond_update)):
        room, any_more = level.room[rows].ravel(), np.repeat(need, level.room.shape[1])
        parts.append((tail, head, room, np.zeros_like(room)))
        parts.append((tail, head, any_more, np.full_like(room, price * _TIES * most)))
    flow = cheapest_flow(np.concatenate([need, np.zeros(end - count, dtype=np.int64), [-need.sum()]]), arcs_of(*parts))
    assert flow is not None, "every row has as many receivers open as it needs"
    placed = np.zeros((count, at.shape[1]), dtype=np.bool_)
    placed[row, receiver] = flow.amount[: len(row)] > 0
    return placed
