"""Which rows a plan is about, what of them stays where it is, and the new rows that come of it."""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.placement import domains as rules
from bdops.placement.model import Layout, Request
from bdops.placement.rows import pad_to_width


@dataclass(frozen=True, slots=True, kw_only=True)
class Task:
    """Rows in question, numbered from 0, and the nodes that may take copies, numbered likewise.

    `number` gives each node's number among `receivers`, -1 for others. `kept` [rows, width] are the copies on nodes
    that hold what they have; `need` of each row's copies are to be placed on receivers. `base` counts the copies of
    other rows on each receiver.
    """

    rows: NDArray[np.int64]
    receivers: NDArray[np.int64]
    number: NDArray[np.int64]
    kept: NDArray[np.bool_]
    need: NDArray[np.int64]
    factors: NDArray[np.int16]
    base: NDArray[np.int64]

    def leader(self, layout: Layout) -> NDArray[np.int64]:
        """[rows]: the receiver that leads each row now and holds it, -1 for none."""
        leader = rules.current_leaders(layout)[self.rows]
        holds = (layout.copies[self.rows] == leader[:, None]).any(axis=1)
        return np.where(holds, self.number[leader], -1)

    def home(self, layout: Layout) -> NDArray[np.bool_]:
        """[rows, receivers]: where copies are now and may stay."""
        current = layout.copies[self.rows]
        at = self.number[current]
        row, column = np.nonzero((current >= 0) & (at >= 0))
        out = np.zeros((len(self.rows), len(self.receivers)), dtype=np.bool_)
        out[row, at[row, column]] = True
        return out


def task_of(layout: Layout, request: Request, where: rules.Domains) -> Task:
    """The rows to be looked at: all that are free when counts are to be even, else those with something wrong.

    Raises ValueError when a row needs more nodes than may take copies.
    """
    free = rules.free_rows(layout, request)
    factors = rules.wanted_factors(layout, request)
    receivers = np.flatnonzero(where.receivers)
    number = np.full(len(layout.nodes), -1, dtype=np.int64)
    number[receivers] = np.arange(len(receivers))
    copies = layout.copies
    if "count" not in request.balance:
        goes = (copies >= 0) & where.leaving[copies]
        stays = np.where(goes, np.int16(-1), copies)
        wrong = goes.any(axis=1) | (layout.factors != factors)
        for domain, sizes in ((where.zone, where.zone_sizes), (where.update, where.update_sizes)):
            wrong |= rules.violations(stays, domain, rules.lasting_caps(copies, factors, where, domain, sizes)) > 0
        free = free & wrong
    rows = np.flatnonzero(free)
    kept = rules.kept_copies(layout, request, where)[rows]
    need = factors[rows].astype(np.int64) - kept.sum(axis=1)
    short = np.flatnonzero(need > len(receivers))
    if len(short):
        row, w = int(rows[short[0]]), layout.words
        raise ValueError(
            f"{layout.row_name(row)} needs {need[short[0]]} {w.nodes} that may take {w.copies};"
            f" there are {len(receivers)} ({len(short)} {w.rows} in all)"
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


def arranged(layout: Layout, task: Task, home: NDArray[np.bool_], at: NDArray[np.bool_]) -> NDArray[np.int16]:
    """All rows, those of the task with their copies `at` receivers: as wide as the widest factor.

    What stays keeps its order; what is added takes the places of what goes, then the end.
    """
    width = max(layout.copies.shape[1], int(task.factors.max(initial=0)))
    out = pad_to_width(layout.copies, width).copy()
    current = layout.copies[task.rows]
    there = current >= 0
    number = task.number[current]
    rows = np.arange(len(current))[:, None]
    stays = task.kept | (there & (number >= 0) & at[rows, number]) if at.shape[1] else task.kept
    row, receiver = np.nonzero(at & ~home)
    rank = np.arange(len(row)) - np.searchsorted(row, row)
    added = np.full((len(current), int(rank.max(initial=-1)) + 1), -1, dtype=np.int16)
    added[row, rank] = task.receivers[receiver]
    gone = there & ~stays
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
