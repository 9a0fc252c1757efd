"""Cost functions for a node's load: bands as hard limits, bands as prices, and plain evenness."""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from bdops.placement.placement import Slots

HEIGHTS = 16
"""How many load levels are distinguished when evenness only breaks ties."""

_WINDOW = 24
"""Narrow bands within this range of each other are priced by absolute load, which keeps violations even too.

Within a wider band, all loads have the same price.
"""


def limited(low: NDArray[np.int64], high: NDArray[np.int64], base: NDArray[np.int64]) -> Slots:
    """Return slots that keep each node's load between `low` and `high`, including the fixed load `base`."""
    least = np.maximum(low - base, 0)
    size = np.maximum(high - base - least, 0)[:, None]
    return Slots(least=least, size=size, price=np.zeros_like(size))


def priced(
    low: NDArray[np.int64], high: NDArray[np.int64], base: NDArray[np.int64], *, most: int, units: int, grades: int
) -> Slots:
    """Return slots in which load outside the band costs 1, 2, 3, ... per copy with increasing distance.

    There are `units` steps of one copy, then `grades` steps of 1, 2, 4, ... copies. A node may get at most `most`
    copies. The caller scales the prices.
    """
    reach = np.cumsum(np.concatenate([np.ones(units, dtype=np.int64), 2 ** np.arange(grades, dtype=np.int64)]))
    bottom, top = (int(low.min()), int(high.max())) if len(low) else (0, 0)
    if top - bottom <= _WINDOW and (high - low <= 1).all():
        inner = np.arange(bottom, top + 1, dtype=np.int64)
        common = np.concatenate([bottom - reach[::-1], inner, top + reach])
        ends = np.broadcast_to(common, (len(low), len(common))) - base[:, None]
        zero = len(reach) + len(inner) // 2
    else:
        ends = np.concatenate([low[:, None] - reach[::-1], low[:, None], high[:, None], high[:, None] + reach], axis=1)
        ends = ends - base[:, None]
        zero = len(reach) + 1
    ends = np.clip(ends, 0, most)
    ends[:, -1] = most
    size = np.diff(ends, axis=1, prepend=0)
    price = np.arange(size.shape[1], dtype=np.int64) - zero
    return Slots(least=np.zeros(len(low), dtype=np.int64), size=size, price=np.broadcast_to(price, size.shape).copy())


def by_height(base: NDArray[np.int64], now: NDArray[np.int64], *, added: int, most: int) -> Slots:
    """Return slots whose price rises with the load in HEIGHTS steps.

    `base` is the fixed load, `now` the current load, and `added` the total number of copies to place.
    """
    mean = (int(base.sum()) + added) / max(len(base), 1)
    start = min(int(now.min(initial=0)), int(mean))
    width = max(1, int(np.ceil((max(mean, float(now.max(initial=0))) - start + 1) / (HEIGHTS - 2))))
    ends = start + width * np.arange(1, HEIGHTS + 1, dtype=np.int64)
    ends = np.clip(ends[None, :] - base[:, None], 0, most)
    ends[:, -1] = most
    size = np.diff(ends, axis=1, prepend=0)
    price = np.broadcast_to(np.arange(HEIGHTS, dtype=np.int64), size.shape).copy()
    return Slots(least=np.zeros(len(base), dtype=np.int64), size=size, price=price)
