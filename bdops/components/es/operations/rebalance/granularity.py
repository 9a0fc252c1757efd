"""Detects shards that are too few or too large to be balanced."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.components.es.operations.rebalance.pools import Pool
from bdops.components.es.operations.rebalance.weights import shards_on
from bdops.core.units import format_list, format_size, plural

_REMEDY = "No move fixes that. Use more shards (in the template, or `POST INDEX/_split/NEW` after blocking writes)"


@dataclass(frozen=True, slots=True, kw_only=True)
class GranularityProblem:
    """The explanation for the pool, and for each node that it affects."""

    sentence: str
    nodes: Mapping[str, str]


def find_granularity_problem(pool: Pool, max_bytes: NDArray[np.float64]) -> GranularityProblem | None:
    """Return why no placement is balanced, or None. A node counts as balanced up to `max_bytes`."""
    layout, names = pool.layout, pool.names
    counts = shards_on(pool, layout.copies)
    active = [n for n in range(len(names)) if n not in pool.shut]
    # Recovering and unassigned copies may still go to the empty nodes.
    if not active or pool.pinned.any():
        return None
    if counts.max() <= 1 and counts.sum() < len(active):
        few = f"{plural(int(counts.sum()), 'copy', 'copies')} of shards for {plural(len(active), 'node')}"
        empty = format_list((names[n] for n in active if not counts[n]), 3)
        return GranularityProblem(
            sentence=f"there are too few shards, so none is left for {empty}: {few}. {_REMEDY}, or more replicas",
            nodes=dict.fromkeys(names, f"only {few}"),
        )
    large = layout.size_bytes > max_bytes[active].max()
    if not large.any():
        return None
    holders = [names[n] for n in np.unique(layout.copies[large]) if n >= 0]
    size = format_size(int(layout.size_bytes.max()))
    return GranularityProblem(
        sentence=f"a shard of {size} is larger than any node's share (on {format_list(holders, 3)}). {_REMEDY}",
        nodes={},
    )
