"""Choose each row's second replica, which leads when the first one's broker fails.

With the leaders fixed, the failures of different brokers x are independent. The best second replicas v are therefore
one flow, row -> (x, v) -> sink, in which each further row on (x, v) costs more as v leads more.
"""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from bdops.placement.domains import Domains
from bdops.placement.flow import arcs_of, cheapest_flow
from bdops.placement.model import Layout


def order_second_replicas(
    layout: Layout, replicas: NDArray[np.int16], where: Domains, free: NDArray[np.bool_]
) -> tuple[NDArray[np.int16], list[str]]:
    """Order the second replicas so that leaders stay balanced after any one broker fails. Also return notes.

    The leaders do not change, and receivers are preferred.
    """
    brokers = len(layout.nodes)
    leads = np.bincount(replicas[:, 0], minlength=brokers)
    if replicas.shape[1] < 2:
        return replicas, []
    eligible = replicas >= 0
    eligible[:, 0] = False
    preferred = eligible & where.receivers[replicas]
    some = preferred.any(axis=1)
    eligible[some] = preferred[some]
    fixed = np.flatnonzero(~free & (replicas[:, 1] >= 0))
    taken = np.bincount(replicas[fixed, 0].astype(np.int64) * brokers + replicas[fixed, 1], minlength=brokers**2)
    rows = np.flatnonzero(free & (eligible.sum(axis=1) > 1))
    lone = np.flatnonzero(free & (eligible.sum(axis=1) == 1))
    only = eligible[lone].argmax(axis=1)
    taken += np.bincount(replicas[lone, 0].astype(np.int64) * brokers + replicas[lone, only], minlength=brokers**2)
    second = np.ones(len(replicas), dtype=np.int64)
    second[lone] = only
    if len(rows):
        second[rows] = _choose_columns(replicas[rows], eligible[rows], leads, taken.reshape(brokers, brokers))
    columns = np.arange(replicas.shape[1])[None, :]
    rank = np.where(columns == second[:, None], 0, columns + 1)
    rank[:, 0] = -1
    placed = np.take_along_axis(replicas, np.argsort(rank, axis=1, kind="stable"), axis=1)
    return placed, _failover_notes(layout, placed, where, leads)


def _choose_columns(
    replicas: NDArray[np.int16], eligible: NDArray[np.bool_], leads: NDArray[np.int64], taken: NDArray[np.int64]
) -> NDArray[np.int64]:
    """Return the column of each row's second replica."""
    brokers, rows = len(leads), len(replicas)
    row, column = np.nonzero(eligible)
    cell = replicas[row, 0].astype(np.int64) * brokers + replicas[row, column]
    cells, at = np.unique(cell, return_inverse=True)
    cell_lost, cell_next = cells // brokers, cells % brokers
    # The current second replica is free, so that planning again changes nothing.
    change = (column != 1).astype(np.int64)
    most = np.bincount(at, minlength=len(cells))
    share = np.bincount(replicas[:, 0], minlength=brokers) // max(brokers - 1, 1)
    under = leads[cell_next] + taken[cell_lost, cell_next]
    floor = np.full(brokers, np.iinfo(np.int64).max)
    np.minimum.at(floor, cell_lost, under)
    height = under - floor[cell_lost]
    nodes = rows + len(cells)
    sink = nodes + brokers
    step = 4 * brokers + 1
    parts = [(row, rows + at, np.ones(len(row), dtype=np.int64), change)]
    remaining = most.copy()
    for unit in range(int(share.max(initial=0)) * 3 + 8):
        open_ = remaining > 0
        if not open_.any():
            break
        parts.append(
            (
                rows + np.flatnonzero(open_),
                nodes + cell_lost[open_],
                np.ones(int(open_.sum()), dtype=np.int64),
                (height[open_] + unit) * step,
            )
        )
        remaining = remaining - open_
    open_ = remaining > 0
    parts.append(
        (
            rows + np.flatnonzero(open_),
            nodes + cell_lost[open_],
            remaining[open_],
            (height[open_] + int(share.max(initial=0)) * 3 + 8) * step,
        )
    )
    lost = np.bincount(replicas[:, 0], minlength=brokers)
    parts.append((nodes + np.arange(brokers), np.full(brokers, sink), lost, np.zeros(brokers, dtype=np.int64)))
    supply = np.zeros(sink + 1, dtype=np.int64)
    supply[:rows], supply[sink] = 1, -rows
    flow = cheapest_flow(supply, arcs_of(*parts))
    if flow is None:
        raise AssertionError("every row has a second")
    taken_arc = flow.amount[: len(row)] > 0
    second = np.ones(rows, dtype=np.int64)
    second[row[taken_arc]] = column[taken_arc]
    return second


def _failover_notes(layout: Layout, placed: NDArray[np.int16], where: Domains, leads: NDArray[np.int64]) -> list[str]:
    """Note the highest leader count after the worst single failure, if it exceeds the share."""
    brokers = len(leads)
    has = placed[:, 1] >= 0
    takeovers = np.bincount(placed[has, 0].astype(np.int64) * brokers + placed[has, 1], minlength=brokers**2).reshape(
        brokers, brokers
    )
    receivers = np.flatnonzero(where.receivers)
    if len(receivers) < 2:
        return []
    after = (leads[None, :] + takeovers)[np.ix_(receivers, receivers)]
    after[np.arange(len(receivers)), np.arange(len(receivers))] = 0
    lost, most = np.unravel_index(int(after.argmax()), after.shape)
    share = int(leads.sum()) / (len(receivers) - 1)
    ids = layout.nodes.ids[receivers]
    if after[lost, most] <= np.ceil(share):
        return []
    note = (
        f"after the loss of broker {ids[lost]}, broker {ids[most]} leads {after[lost, most]} partitions; an "
        f"equal share would be {share:.1f}"
    )
    return [note]
