"""Spread each group's copies over the nodes, with a (group, node) vertex between row and node in the flow.

Each row belongs to one group, so this is still a single-commodity flow. The group bands are prices and not limits,
because they may conflict with even counts, which take priority.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.placement.domains import band
from bdops.placement.model import Layout
from bdops.placement.task import Task

MAX_PAIRS = 4_000_000
"""The most (row or group, node) pairs for which groups are spread. Spreading needs the whole network."""


@dataclass(frozen=True, slots=True, kw_only=True)
class GroupBands:
    """The groups of a task's rows, and how many copies of each group a receiver should hold.

    `groups` are indexes into the layout, and `of` gives each row's group. `low`, `high` and `fixed` are [groups,
    receivers]. `fixed` counts the copies of rows outside the task.
    """

    groups: NDArray[np.int64]
    of: NDArray[np.int64]
    low: NDArray[np.int64]
    high: NDArray[np.int64]
    fixed: NDArray[np.int64]

    def rooms(self) -> NDArray[np.int64]:
        """Return `Placement.group_room` [groups, receivers, 3]: the copies wanted, those tolerated, and the excess."""
        low, high = np.maximum(self.low - self.fixed, 0), np.maximum(self.high - self.fixed, 0)
        most = np.full(low.shape, max(len(self.of), 1), dtype=np.int64)
        return np.stack([low, high - low, most], axis=2)

    def uneven(self, layout: Layout, task: Task, at: NDArray[np.bool_]) -> list[str]:
        """Return a message about the groups that a placement leaves unevenly spread, if there are any."""
        count = self.fixed.copy()
        np.add.at(count, self.of, at)
        off = (count < self.low) | (count > self.high)
        if not off.any():
            return []
        group, receiver = (int(index) for index in np.argwhere(off)[0])
        terms = layout.words
        message = (
            f"{int(off.any(axis=1).sum())} {terms.groups} are not spread evenly; "
            f"{layout.groups[self.groups[group]]} has"
            f" {count[group, receiver]} {terms.copies} on {terms.node} "
            f"{layout.nodes.ids[task.receivers[receiver]]}, outside of"
            f" {self.low[group, receiver]} to {self.high[group, receiver]}"
        )
        return [message]


def group_bands(layout: Layout, task: Task, share: NDArray[np.float64], tolerance: float) -> GroupBands:
    """Return the band of each group on each receiver, in proportion to the receivers' shares of all copies."""
    group_of = layout.group_of()
    groups, of = np.unique(group_of[task.rows], return_inverse=True)
    other = np.ones(len(layout), dtype=np.bool_)
    other[task.rows] = False
    other &= np.isin(group_of, groups)
    fixed = np.zeros((len(groups), len(task.receivers)), dtype=np.int64)
    rows = np.flatnonzero(other)
    number = np.where(layout.copies[rows] >= 0, task.number[layout.copies[rows]], -1)
    row, column = np.nonzero(number >= 0)
    np.add.at(fixed, (np.searchsorted(groups, group_of[rows[row]]), number[row, column]), 1)
    total = fixed.sum(axis=1) + np.bincount(of, weights=task.need, minlength=len(groups))
    part = total[:, None] * (share / max(float(share.sum()), 1e-9))[None, :]
    low, high = band(part, np.ones(part.shape, dtype=np.bool_), tolerance)
    return GroupBands(
        groups=groups.astype(np.int64),
        of=of.astype(np.int64),
        low=low,
        high=high,
        fixed=fixed,
    )
