"""A small linear program for how much each zone must gain and lose, used by both the bound and the plan."""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.placement.domains import domain_cap
from bdops.placement.linear import LinearProgram, minimize
from bdops.placement.rows import any_in
from bdops.placement.workspace import Workspace

_MAX_ZONES = 400
"""With more zones than this, no cap is close to binding and the program is not worth solving."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ZoneLimits:
    """How much of a measure the zones can hold: `most` is [classes, zones], and `total` is [classes].

    A class is the rows with one factor. The last class has the rows that zone caps do not constrain (pinned, busy,
    short of nodes, not being repaired, or with copies on non-receivers).
    """

    most: NDArray[np.float64]
    total: NDArray[np.float64]


def zone_limits(work: Workspace, weight: NDArray[np.float64]) -> ZoneLimits:
    """Return the zone limits for a measure, given the weight of one copy of each row."""
    loose = ~work.possible | (work.caps > work.even_caps)
    holding = np.append(work.topology.holding, False)
    loose |= any_in(holding[work.origin])
    factors = np.flatnonzero(np.bincount(work.factors[~loose]))
    sizes = work.topology.zone_sizes
    most, total = [], []
    for factor in factors:
        of_class = float(weight[~loose & (work.factors == factor)].sum())
        cap = domain_cap(int(factor), sizes)
        most.append(np.minimum(cap, sizes) * of_class)
        total.append(int(factor) * of_class)
    anywhere = float((weight * work.factors)[loose].sum())
    most.append(np.full(len(sizes), anywhere))
    total.append(anywhere)
    return ZoneLimits(most=np.stack(most), total=np.array(total))


@dataclass(frozen=True, slots=True, kw_only=True)
class ZoneFlow:
    """The amount added to and removed from each zone."""

    added: NDArray[np.float64]
    removed: NDArray[np.float64]


def zone_flow(
    limits: ZoneLimits,
    load: NDArray[np.float64],
    lack: NDArray[np.float64],
    surplus: NDArray[np.float64],
    most_added: NDArray[np.float64] | None = None,
    most_removed: NDArray[np.float64] | None = None,
    natural: NDArray[np.float64] | None = None,
) -> ZoneFlow | None:
    """Minimize the total added, given that each zone gains at least `lack` and loses at least `surplus`.

    All arrays are per zone. The final loads must respect `limits`. Ties are broken towards the additions in `natural`.
    Return None if there is no solution or there are too many zones.
    """
    classes, zones = limits.most.shape
    if zones > _MAX_ZONES:
        return None
    scale = max(float(limits.total.sum()), 1e-9)
    unlimited = np.full(zones, np.inf)
    top_added = unlimited if most_added is None else np.maximum(most_added, lack) / scale
    top_removed = unlimited if most_removed is None else np.maximum(most_removed, surplus) / scale
    away = 0 if natural is None else zones
    each, unit = np.arange(zones), np.ones(zones)
    held = 2 * zones + np.arange(classes * zones)
    beyond = 2 * zones + classes * zones + np.arange(away)
    # Each zone: added - removed - held = -load. Each class: held in all zones = total.
    rows = [each, each, np.tile(each, classes), zones + np.repeat(np.arange(classes), zones)]
    columns = [each, zones + each, held, held]
    values = [unit, -unit, -np.ones(len(held)), np.ones(len(held))]
    row_low = [-load / scale, limits.total / scale]
    row_high = [-load / scale, limits.total / scale]
    if natural is not None:
        # Bound the distance from the natural additions on both sides.
        for side, sign in enumerate((-1.0, 1.0)):
            number = zones + classes + side * zones + each
            rows += [number, number]
            columns += [each, beyond]
            values += [unit, sign * unit]
        row_low += [np.full(zones, -np.inf), natural / scale]
        row_high += [natural / scale, np.full(zones, np.inf)]
    solution = minimize(
        LinearProgram(
            cost=np.concatenate([unit, np.zeros(zones + len(held)), np.full(away, 1e-3)]),
            low=np.concatenate([lack / scale, surplus / scale, np.zeros(len(held) + away)]),
            high=np.concatenate([top_added, top_removed, limits.most.reshape(-1) / scale, np.full(away, np.inf)]),
            rows=np.concatenate(rows),
            columns=np.concatenate(columns),
            values=np.concatenate(values),
            row_low=np.concatenate(row_low),
            row_high=np.concatenate(row_high),
        )
    )
    if solution is None:
        return None
    added, removed = solution[:zones] * scale, solution[zones : 2 * zones] * scale
    return ZoneFlow(added=np.maximum(added, 0.0), removed=np.maximum(removed, 0.0))
