"""How many copies of a group each node has, and may have: what exchanges must not spoil."""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from bdops.placement.domains import Domains
from bdops.placement.model import Layout, Request

_MOST_BEYOND = 3
"""So many more copies of a group than an even spread gives may a node get, at most."""


class Crowding:
    """The copies of each group on each node, kept in step with the workbench's."""

    def __init__(self, layout: Layout, request: Request, where: Domains) -> None:
        self._beyond = 0
        self.group, self._request = layout.group_of(), request
        self._held = np.zeros((len(layout.groups), len(layout.nodes)), dtype=np.int32)
        places = np.full(len(layout.groups), where.receivers.sum())
        if request.most_held is not None:
            places = ((request.most_held > 0) & where.receivers).sum(axis=1)
        copies = np.bincount(self.group, weights=layout.factors, minlength=len(layout.groups))
        self._even = np.ceil(copies / np.maximum(places, 1))

    def relax(self) -> bool:
        """Let nodes get one more copy of groups that are not to be crowded together; False when that is the limit."""
        if not self._request.keep_spread or self._beyond >= _MOST_BEYOND:
            return False
        self._beyond += 1
        return True

    def recount(self, copies: NDArray[np.int16]) -> None:
        """Count the copies anew."""
        row, column = np.nonzero(copies >= 0)
        self._held[:] = 0
        np.add.at(self._held, (self.group[row], copies[row, column]), 1)

    def move(self, row: int, here: int, there: int) -> None:
        """A copy of a row has moved."""
        self._held[self.group[row], here] -= 1
        self._held[self.group[row], there] += 1

    def allows(
        self, rows: NDArray[np.int64], here: NDArray[np.integer], there: int | NDArray[np.integer]
    ) -> NDArray[np.bool_]:
        """Whether a copy of each row may go from one node to the other."""
        group = self.group[rows]
        held, allowed = self._held[group, there], np.ones(rows.shape, dtype=np.bool_)
        if self._request.most_held is not None:
            allowed &= held < self._request.most_held[group, there]
        if self._request.keep_spread:
            allowed &= held < np.maximum(self._held[group, here], self._even[group] + self._beyond)
        return allowed
