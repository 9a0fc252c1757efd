"""Shards that are too few or too large for any placing of them to be even. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.components.es.operations.rebalance.pools import Pool
from bdops.components.es.operations.rebalance.weights import shards_on
from bdops.core.units import format_list, format_size, plural

_CURE = "No move mends that: more shards do (in the template, or by `POST INDEX/_split/NEW` once writes are blocked)"


@dataclass(frozen=True, slots=True, kw_only=True)
class Coarse:
    """What is to be said of the pool, and of each node that it explains."""

    sentence: str
    nodes: Mapping[str, str]


def too_coarse(pool: Pool, most_bytes: NDArray[np.float64]) -> Coarse | None:
    """None: the shards are many and small enough. With up to `most_bytes` a node counts as even."""
    layout, names = pool.layout, pool.names
    held = shards_on(pool, layout.copies)
    inside = [n for n in range(len(names)) if n not in pool.shut]
    # What is on its way or has no node may yet come to the empty nodes.
    if not inside or pool.pinned.any():
        return None
    if held.max() <= 1 and held.sum() < len(inside):
        few = f"{plural(int(held.sum()), 'copy', 'copies')} of shards for {plural(len(inside), 'node')}"
        empty = format_list((names[n] for n in inside if not held[n]), 3)
        return Coarse(
            sentence=f"there are too few shards, so none is left for {empty}: {few}. {_CURE}, or more replicas",
            nodes=dict.fromkeys(names, f"only {few}"),
        )
    large = layout.size_bytes > most_bytes[inside].max()
    if not large.any():
        return None
    holders = [names[n] for n in np.unique(layout.copies[large]) if n >= 0]
    size = format_size(int(layout.size_bytes.max()))
    return Coarse(
        sentence=f"a shard of {size} is larger than any node's share (on {format_list(holders, 3)}). {_CURE}",
        nodes={},
    )
