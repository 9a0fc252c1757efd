"""Select the rows that the exact planner works on, and merge its result back into the layout."""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.placement import domains as rules
from bdops.placement.model import Layout, Request
from bdops.placement.rows import pad_to_width


@dataclass(frozen=True, slots=True, kw_only=True)
class Task:
    """The rows to plan and the receivers, both renumbered from 0.

    `number` maps a node to its index among `receivers`, or -1. `kept` [rows, width] marks copies that stay on
    non-receivers. `need` is each row's number of copies to place. `base` counts the copies of other rows on each
    receiver.
    """

    rows: NDArray[np.int64]
    receivers: NDArray[np.int64]
    number: NDArray[np.int64]
    kept: NDArray[np.bool_]
    need: NDArray[np.int64]
    factors: NDArray[np.int16]
    base: NDArray[np.int64]

    def leader(self, layout: Layout) -> NDArray[np.int64]:
        """Return the receiver that currently leads each row, or -1."""
        leader = rules.current_leaders(layout)[self.rows]
        holds = (layout.copies[self.rows] == leader[:, None]).any(axis=1)
        return np.where(holds, self.number[leader], -1)

    def home(self, layout: Layout) -> NDArray[np.bool_]:
        """Mark [rows, receivers] where each row currently has a copy."""
        current = layout.copies[self.rows]
        at = self.number[current]
        row, column = np.nonzero((current >= 0) & (at >= 0))
        out = np.zeros((len(self.rows), len(self.receivers)), dtype=np.bool_)
        out[row, at[row, column]] = True
        return out


def task_of(layout: Layout, request: Request, topology: rules.Domains) -> Task:
    """Select all free rows if counts are balanced, else only the rows that must change.

    Raises ValueError if a row needs more receivers than exist.
    """
    free = rules.free_rows(layout, request)
    factors = rules.wanted_factors(layout, request)
    receivers = np.flatnonzero(topology.receivers)
    number = np.full(len(layout.nodes), -1, dtype=np.int64)
    number[receivers] = np.arange(len(receivers))
    copies = layout.copies
    if "count" not in request.balance:
        leaving = (copies >= 0) & topology.leaving[copies]
        stays = np.where(leaving, np.int16(-1), copies)
        must_change = leaving.any(axis=1) | (layout.factors != factors)
        for domain, sizes in ((topology.zone, topology.zone_sizes), (topology.update, topology.update_sizes)):
            must_change |= (
                rules.violations(stays, domain, rules.allowed_caps(copies, factors, topology, domain, sizes)) > 0
            )
        free = free & must_change
    rows = np.flatnonzero(free)
    kept = rules.kept_copies(layout, request, topology)[rows]
    need = factors[rows].astype(np.int64) - kept.sum(axis=1)
    short = np.flatnonzero(need > len(receivers))
    if len(short):
        row, terms = int(rows[short[0]]), layout.words
        raise ValueError(
            f"{layout.row_name(row)} needs {need[short[0]]} {terms.nodes} that may take {terms.copies};"
            f" there are {len(receivers)} ({len(short)} {terms.rows} in all)"
        )
    other = np.ones(len(layout), dtype=np.bool_)
    other[rows] = False
    fixed = copies[other]
    return Task(
        rows=rows,
        receivers=receivers,
        number=number,
        kept=kept,
        need=need,
        factors=factors[rows],
        base=np.bincount(fixed[fixed >= 0], minlength=len(layout.nodes))[receivers],
    )


def merge_placement(layout: Layout, task: Task, home: NDArray[np.bool_], at: NDArray[np.bool_]) -> NDArray[np.int16]:
    """Return the copies of all rows, with the task's rows placed as in `at`.

    Remaining copies keep their order. New ones fill the positions of removed ones, then go at the end.
    """
    width = max(layout.copies.shape[1], int(task.factors.max(initial=0)))
    out = pad_to_width(layout.copies, width).copy()
    current = layout.copies[task.rows]
    present = current >= 0
    number = task.number[current]
    rows = np.arange(len(current))[:, None]
    stays = task.kept | (present & (number >= 0) & at[rows, number]) if at.shape[1] else task.kept
    row, receiver = np.nonzero(at & ~home)
    rank = np.arange(len(row)) - np.searchsorted(row, row)
    added = np.full((len(current), int(rank.max(initial=-1)) + 1), -1, dtype=np.int16)
    added[row, rank] = task.receivers[receiver]
    gone = present & ~stays
    padded = np.concatenate([added, np.full(current.shape, -1, dtype=np.int16)], axis=1)
    turn = np.maximum(np.cumsum(gone, axis=1) - 1, 0)
    new = np.where(stays, current, np.where(gone, np.take_along_axis(padded, turn, axis=1), np.int16(-1)))
    late = np.arange(added.shape[1])[None, :] >= gone.sum(axis=1)[:, None]
    new = np.concatenate([new, np.where(late, added, np.int16(-1))], axis=1)
    order = np.argsort(new < 0, axis=1, kind="stable")
    new = np.take_along_axis(new, order, axis=1)[:, :width]
    out[task.rows] = -1
    out[task.rows, : new.shape[1]] = new
    return out
