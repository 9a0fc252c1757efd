"""Compute how much each node gives and receives, so that the total moved equals the lower bound.

The two sides always match. If surpluses exceed deficits, the emptiest receivers fill to a common level. Otherwise the
fullest drain to one.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.placement.domains import pour
from bdops.placement.workspace import Workspace
from bdops.placement.zones import ZoneFlow, zone_flow, zone_limits

_MARGIN = 1e-4
"""How far above its lower edge a receiver is filled, as a fraction of its share. This absorbs rounding."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Quotas:
    """The amount of the first aim that leaves and enters each node."""

    out: NDArray[np.float64]
    into: NDArray[np.float64]


def quotas(work: Workspace, pending: float) -> Quotas:
    """Compute the quotas. `pending` is the load that is already removed or new, and must also be placed."""
    load, low, high, share = work.load[0], work.low[0], work.high[0], work.shares[0]
    receivers = work.topology.receivers
    low = np.where(low > 0, np.minimum(low + _MARGIN * share, high), low)
    surplus = np.where(receivers, np.maximum(load - high, 0.0), 0.0)
    deficit = np.where(receivers, np.maximum(low - load, 0.0), 0.0)
    ceiling = np.where(receivers, np.minimum(high, 2.0 * share.sum() + load), 0.0)
    may_get = np.maximum(ceiling - load, 0.0)
    if work.aims[0].name == "bytes":
        deficit, may_get = np.minimum(deficit, work.room), np.minimum(may_get, work.room)
    may_give = np.where(receivers, np.maximum(load - low, 0.0), 0.0)
    zone, zones = work.topology.zone, len(work.topology.zone_sizes)
    leaves = max(float(surplus.sum()), float(deficit.sum()) - pending)
    into = pour(share, load, may_get, leaves + pending)

    def by_zone(values: NDArray[np.float64]) -> NDArray[np.float64]:
        return np.bincount(zone, weights=values, minlength=zones).astype(np.float64)

    flow = zone_flow(
        zone_limits(work, work.aims[0].weight),
        by_zone(load),
        by_zone(deficit),
        by_zone(surplus),
        by_zone(may_get),
        by_zone(may_give),
        by_zone(into),
    )
    if flow is None:
        return Quotas(out=pour(share, -load, may_give, leaves), into=into)
    return _within_zones(work, flow, may_get, may_give)


def _within_zones(
    work: Workspace, flow: ZoneFlow, may_get: NDArray[np.float64], may_give: NDArray[np.float64]
) -> Quotas:
    load, share, zone = work.load[0], work.shares[0], work.topology.zone
    out, into = np.zeros_like(load), np.zeros_like(load)
    for number in range(len(flow.added)):
        here = np.flatnonzero((zone == number) & work.topology.receivers)
        if len(here):
            into[here] = pour(share[here], load[here], may_get[here], float(flow.added[number]))
            out[here] = pour(share[here], -load[here], may_give[here], float(flow.removed[number]))
    return Quotas(out=out, into=into)
