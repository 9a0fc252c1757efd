"""Limits on how many copies of one group a node may hold. Exchanges must respect them."""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from bdops.placement.domains import Domains
from bdops.placement.model import Layout, Request

_MAX_EXTRA_COPIES = 3
"""The most copies of a group that a node may get beyond an even spread."""


class Crowding:
    """The number of copies of each group on each node, kept in sync with the workspace."""

    def __init__(self, layout: Layout, request: Request, topology: Domains) -> None:
        self._beyond = 0
        self.group, self._request = layout.group_of(), request
        self._held = np.zeros((len(layout.groups), len(layout.nodes)), dtype=np.int32)
        places = np.full(len(layout.groups), topology.receivers.sum())
        if request.most_held is not None:
            places = ((request.most_held > 0) & topology.receivers).sum(axis=1)
        copies = np.bincount(self.group, weights=layout.factors, minlength=len(layout.groups))
        self._even = np.ceil(copies / np.maximum(places, 1))

    def relax(self) -> bool:
        """Allow one more copy of a group per node. Return False if the limit cannot be relaxed further."""
        if not self._request.keep_spread or self._beyond >= _MAX_EXTRA_COPIES:
            return False
        self._beyond += 1
        return True

    def recount(self, copies: NDArray[np.int16]) -> None:
        """Recompute the counts from `copies`."""
        row, column = np.nonzero(copies >= 0)
        self._held[:] = 0
        np.add.at(self._held, (self.group[row], copies[row, column]), 1)

    def move(self, row: int, source: int, target: int) -> None:
        """Record that a copy of `row` has moved."""
        self._held[self.group[row], source] -= 1
        self._held[self.group[row], target] += 1

    def allows(
        self, rows: NDArray[np.int64], source: NDArray[np.integer], target: int | NDArray[np.integer]
    ) -> NDArray[np.bool_]:
        """Return whether a copy of each row may move between the given nodes."""
        group = self.group[rows]
        held, allowed = self._held[group, target], np.ones(rows.shape, dtype=np.bool_)
        if self._request.most_held is not None:
            allowed &= held < self._request.most_held[group, target]
        if self._request.keep_spread:
            allowed &= held < np.maximum(self._held[group, source], self._even[group] + self._beyond)
        return allowed
