"""Rows by themselves, where zones and update domains cross: the best place of each, whatever the others do.

No flow holds both kinds of domain for all rows together. For one row it does: a copy comes through a zone, is a
receiver's, and ends in an update domain. Rows that do not compete are so many small flows, and each is exact.
"""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from bdops.placement.flow import arcs_of, cheapest_flow
from bdops.placement.placement import Placement
from bdops.placement.rows import scattered

MOST_ARCS = 250_000
"""Pairs of row and receiver that are solved at once: memory alone, as rows have nothing to do with each other."""
_TIES = 16


def place_alone(problem: Placement, at: NDArray[np.bool_], rows: NDArray[np.int64]) -> NDArray[np.bool_]:
    """The placement `at` with each of `rows` at its cheapest, loads aside; among equals it stays as `at` has it.

    The problem has one level, of zones, and one that crosses it. Where a limit of zones cannot be kept, as few copies
    as possible are beyond it.
    """
    out = at.copy()
    step = max(MOST_ARCS // max(at.shape[1], 1), 1)
    for start in range(0, len(rows), step):
        some = rows[start : start + step]
        out[some] = _cheapest(problem, at, some)
    return out


def _cheapest(problem: Placement, at: NDArray[np.bool_], rows: NDArray[np.int64]) -> NDArray[np.bool_]:
    (zone,), (update,) = problem.levels, problem.crossing
    need, count = problem.need[rows], len(rows)
    zones, updates = zone.room.shape[1], update.room.shape[1]
    row, receiver = (index.astype(np.int64) for index in np.nonzero(problem.open[rows]))
    cost = np.where(problem.home[rows[row], receiver], 0, problem.cost[rows[row]])
    if problem.leader is not None:
        cost = cost - problem.leader_worth * (problem.leader[rows[row]] == receiver)
    # Rows that have the same choice are not all to make the same one.
    tie = np.where(at[rows[row], receiver], 0, 1 + scattered(rows[row], receiver) % (_TIES - 1))
    most = int(need.max(initial=0)) + 1
    beyond_update = int(update.price[rows].max(initial=0))
    beyond_zone = most * (beyond_update + int(problem.cost[rows].max(initial=0)) + problem.leader_worth)
    # Vertices: the rows, the zones of each, the update domains of each, and the end of them all.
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
    found = np.zeros((count, at.shape[1]), dtype=np.bool_)
    found[row, receiver] = flow.amount[: len(row)] > 0
    return found
