"""How much each node is to give and to get, so that what is moved equals the floor.

Both sides are equal by construction: where more must leave than is lacked the receivers are filled to a level inside
their bands, where more is lacked than must leave the fullest give down to one.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.placement.domains import pour
from bdops.placement.workspace import Work
from bdops.placement.zones import ZoneFlow, zone_flow, zone_limits

_MARGIN = 1e-4
"""What a receiver is given above the lower edge of its band, in parts of its share: copies do not add up exactly."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Quotas:
    """Of the first aim, by node: what leaves it and what comes to it."""

    out: NDArray[np.float64]
    into: NDArray[np.float64]


def quotas(work: Work, pending: float) -> Quotas:
    """The quotas, `pending` being what has been taken out of nodes already (or is new) and must be placed too."""
    load, low, high, share = work.load[0], work.low[0], work.high[0], work.shares[0]
    take_part = work.where.receivers
    low = np.where(low > 0, np.minimum(low + _MARGIN * share, high), low)
    surplus = np.where(take_part, np.maximum(load - high, 0.0), 0.0)
    lack = np.where(take_part, np.maximum(low - load, 0.0), 0.0)
    ceiling = np.where(take_part, np.minimum(high, 2.0 * share.sum() + load), 0.0)
    may_get = np.maximum(ceiling - load, 0.0)
    if work.aims[0].name == "bytes":
        lack, may_get = np.minimum(lack, work.room), np.minimum(may_get, work.room)
    may_give = np.where(take_part, np.maximum(load - low, 0.0), 0.0)
    zone, zones = work.where.zone, len(work.where.zone_sizes)
    leaves = max(float(surplus.sum()), float(lack.sum()) - pending)
    into = pour(share, load, may_get, leaves + pending)

    def by_zone(values: NDArray[np.float64]) -> NDArray[np.float64]:
        return np.bincount(zone, weights=values, minlength=zones).astype(np.float64)

    flow = zone_flow(
        zone_limits(work, work.aims[0].weight),
        by_zone(load),
        by_zone(lack),
        by_zone(surplus),
        by_zone(may_get),
        by_zone(may_give),
        by_zone(into),
    )
    if flow is None:
        return Quotas(out=pour(share, -load, may_give, leaves), into=into)
    return _within_zones(work, flow, may_get, may_give)


def _within_zones(work: Work, flow: ZoneFlow, may_get: NDArray[np.float64], may_give: NDArray[np.float64]) -> Quotas:
    load, share, zone = work.load[0], work.shares[0], work.where.zone
    out, into = np.zeros_like(load), np.zeros_like(load)
    for number in range(len(flow.added)):
        here = np.flatnonzero((zone == number) & work.where.receivers)
        if len(here):
            into[here] = pour(share[here], load[here], may_get[here], float(flow.added[number]))
            out[here] = pour(share[here], -load[here], may_give[here], float(flow.removed[number]))
    return Quotas(out=out, into=into)
