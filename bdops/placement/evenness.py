"""Find the most even counts that zones, factors and fixed copies permit, before choosing any copies.

Identical rows (same need, same room per domain) are merged, which leaves a tiny flow. Its loads with the least sum of
squares are the most even in every sense (Frank and Murota, "Decreasing minimization on M-convex sets", 2018). Optima
differ only by shifts between nodes that can trade load and differ by one. So each pool of such nodes has a fixed total
and each node one of two counts, and a flow can express both limits.
"""

from __future__ import annotations

from dataclasses import dataclass, replace

import numpy as np
from numpy.typing import NDArray

from bdops.placement.cycle_canceling import shift_prices
from bdops.placement.placement import LIMIT, DomainLevel, Placement, Slots, amounts

_REACH = 24
"""How many steps above and below the current loads each round considers."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EvenCounts:
    """Each receiver's lowest and highest count over all most-even placements, its pool, and the pool totals.

    Counts include fixed copies. `share` is the mean count of the receiver's pool.
    """

    low: NDArray[np.int64]
    high: NDArray[np.int64]
    pool: NDArray[np.int64]
    total: NDArray[np.int64]
    share: NDArray[np.float64]


def most_even(need: NDArray[np.int64], levels: tuple[DomainLevel, ...], base: NDArray[np.int64]) -> EvenCounts:
    """Return the most even counts for rows that each need `need` copies, on receivers that already hold `base`.

    Minimizing violations of priced levels takes priority over evenness.
    """
    receivers = len(base)
    keys = [need[:, None]] + [np.concatenate([level.room, (level.price < LIMIT)[:, None]], axis=1) for level in levels]
    first, times = _distinct_rows(np.concatenate(keys, axis=1))
    # The price of a violation must outweigh any difference in evenness.
    heavy = [
        np.where(level.price[first] < LIMIT, np.int64(2 ** (40 + 4 * i)), LIMIT)
        for i, level in enumerate(_ranked(levels))
    ]
    prices = dict(zip(map(id, _ranked(levels)), heavy, strict=True))
    classes = tuple(DomainLevel(of=level.of, room=level.room[first], price=prices[id(level)]) for level in levels)
    problem = Placement(
        need=need[first],
        cost=np.zeros(len(first), dtype=np.int64),
        home=np.zeros((len(first), receivers), dtype=np.bool_),
        open=np.ones((len(first), receivers), dtype=np.bool_),
        levels=classes,
        slots=_slots(base, base, 1, int(need.sum())),
        times=times.astype(np.int64),
    )
    load = np.full(receivers, (int(base.sum()) + int(need.sum())) // max(receivers, 1), dtype=np.int64)
    step = 1
    while step * _REACH * 2 < int(load.max(initial=0)) + int(base.max(initial=0)):
        step *= _REACH
    while True:
        problem = replace(problem, slots=_slots(base, load, step, int(need.sum())))
        solved = amounts(problem)
        if solved is None:
            raise AssertionError("no placement found for rows that fit their domains")
        amount = solved[0]
        new_load = base + amount.sum(axis=0)
        settled = (np.abs(new_load - load) < step * (_REACH - 2)) | (new_load == base)
        load = new_load
        if step > 1:
            step //= _REACH
        elif settled.all():
            return _pools(problem, amount, load)


def _distinct_rows(keys: NDArray[np.int64]) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Return the index of one row of each distinct kind, and the number of rows of that kind."""
    mixed = np.zeros(len(keys), dtype=np.int64)
    for column in range(keys.shape[1]):
        mixed = mixed * np.int64(6364136223846793005) + keys[:, column]
    _, first, kind, times = np.unique(mixed, return_index=True, return_inverse=True, return_counts=True)
    if not (keys[first[kind]] == keys).all():  # Hash collision.
        _, first, times = np.unique(keys, axis=0, return_index=True, return_counts=True)
    return first, times


def _ranked(levels: tuple[DomainLevel, ...]) -> list[DomainLevel]:
    """Sort the levels by ascending price."""
    return sorted(levels, key=lambda level: int(np.where(level.price < LIMIT, level.price, 0).max(initial=0)))


def _slots(base: NDArray[np.int64], load: NDArray[np.int64], step: int, limit: int) -> Slots:
    """Return slots of `step` copies around the loads, each priced by the height that it reaches."""
    start = (load // step - _REACH) * step
    ends = np.maximum(start[:, None] + step * np.arange(2 * _REACH + 1, dtype=np.int64), 0)
    price = np.concatenate([np.zeros((len(load), 1), dtype=np.int64), ends], axis=1)
    ends = np.clip(ends - base[:, None], 0, limit)
    ends = np.concatenate([ends, np.full((len(load), 1), limit, dtype=np.int64)], axis=1)
    return Slots(least=np.zeros_like(base), size=np.diff(ends, axis=1, prepend=0), price=price)


def _pools(problem: Placement, amount: NDArray[np.int64], load: NDArray[np.int64]) -> EvenCounts:
    """Group into pools the receivers that are connected by free trades between loads that differ by one."""
    free = shift_prices(problem, amount) == 0
    trade = free & (load[:, None] == load[None, :] + 1)
    linked = trade | trade.T
    pool = np.arange(len(load))
    while True:
        lowest = np.where(linked, pool[None, :], len(load)).min(axis=1, initial=len(load))
        new = np.minimum(pool, lowest)
        if (new == pool).all():
            break
        pool = new
    _, pool = np.unique(pool, return_inverse=True)
    total = np.bincount(pool, weights=load).astype(np.int64)
    return EvenCounts(
        low=load - trade.any(axis=1),
        high=load + trade.any(axis=0),
        pool=pool.astype(np.int64),
        total=total,
        share=(total / np.bincount(pool))[pool],
    )
