"""A proven lower bound on what any plan must move to bring bytes, rates or counts into their bands."""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.placement.model import Bound
from bdops.placement.rows import any_in, count_in
from bdops.placement.workspace import Aim, Workspace
from bdops.placement.zones import zone_flow, zone_limits

_SOLVER_TOLERANCE = 1e-6
"""The error allowed in a linear program's value, relative to the total load."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Forced:
    """The changes that are required regardless of balancing.

    `added` [rows] counts each row's new copies. `leaving` [rows, width] marks copies on draining nodes. `kept` [rows,
    width] marks copies that are neither leaving nor over a zone cap.
    """

    added: NDArray[np.int64]
    leaving: NDArray[np.bool_]
    kept: NDArray[np.bool_]


def lower_bound(work: Workspace) -> Bound:
    """Return a lower bound on the bytes and copies moved by any plan that fulfills the request.

    For one measure, let A be the total added to nodes and R the total removed. A plan changes the overall sum by a
    known amount D (zero unless factors change), so A = R + D. Each of the following is a lower bound, and the largest
    is returned:

    - A receiver below its band must gain its deficit, so A >= the sum of deficits.
    - A receiver above its band must lose its surplus, and a draining node all its movable copies. A copy over a zone
      cap must go too, and counts separately if no node of its row in that zone is already counted. So A >= the sum of
      these + D.
    - The same holds per zone, where the zone caps limit what a zone can end up with. The minimum total is a linear
      program that relaxes every plan, so its value (minus the solver's tolerance) is a bound.
    - A row needs at least (factor - copies that can stay) new copies.
    - For rates and counts, a node with a surplus loses at least the bytes of the cheapest fractional choice among its
      copies (a knapsack), plus D.

    The bound on copies uses counts directly. For bytes and rates it uses the fewest copies that cover each node's
    surplus.
    """
    forced, terms = _forced(work), work.layout.words
    extra_rows = work.factors.astype(np.int64) - count_in(work.origin >= 0)
    size = work.size.astype(np.float64)
    bounds = [(float(forced.added @ size), f"the {terms.copies} that must move anyway")]
    counts = [float(forced.added.sum())]
    for index, aim in enumerate(work.aims):
        deficit, surplus = _deficit(work, index), _surplus(work, index)
        zone_excess = _uncounted_excess(work, forced, surplus > 0)
        rest = (count_in(zone_excess) + count_in(forced.leaving)).astype(np.float64)
        gained = float(extra_rows @ aim.weight)
        if aim.name in ("bytes", "count"):
            out = float(surplus.sum()) + float(rest @ aim.weight)
            value = max(float(deficit.sum()), out + gained)
            by_zone = _by_zone(work, aim, deficit, surplus, forced, zone_excess)
            if aim.name == "bytes":
                bounds.append((value, f"the deficits and surpluses of the {terms.nodes}"))
                bounds.append((by_zone, f"the deficits of the {terms.zones} and their {terms.nodes}"))
            else:
                counts += [value, by_zone]
        cheapest, fewest = _knapsacks(work, aim, surplus)
        counts.append(fewest + float(rest.sum()) + float(extra_rows.sum()))
        if aim.name != "bytes":
            bounds.append(
                (cheapest + float(rest @ size) + float(extra_rows @ size), f"the cheapest way to balance {aim.name}")
            )
    best, why = max(bounds, key=lambda floor: floor[0])
    return Bound(
        moved_copies=max(0, int(np.ceil(max(counts) - 1e-6))),
        moved_bytes=max(0, int(np.ceil(best - 1e-6))),
        why=f"the largest of {len(bounds)} lower bounds: {why}",
    )


def _forced(work: Workspace) -> _Forced:
    """Compute the required changes. Rows that cannot be fixed at all, as with too few nodes, require none."""
    origin = work.origin
    at = np.append(work.topology.zone, np.int64(-1))[origin]
    leaving = np.append(work.topology.leaving, False)[origin]
    holding = np.append(work.topology.holding, False)[origin]
    receiving = np.append(work.topology.receivers, False)[origin]
    possible = work.possible
    strict = possible & ~any_in(holding)
    kept = (origin >= 0) & ~leaving
    for column in range(1, work.width):
        earlier = count_in((at[:, :column] == at[:, column : column + 1]) & kept[:, :column])
        kept[:, column] &= ~(strict & receiving[:, column] & (earlier >= work.caps))
    staying = np.minimum(count_in(kept), work.factors)
    return _Forced(
        added=np.where(possible, work.factors - staying, 0).astype(np.int64),
        leaving=leaving & possible[:, None],
        kept=kept,
    )


def _deficit(work: Workspace, aim: int) -> NDArray[np.float64]:
    return np.where(work.topology.receivers, np.maximum(work.low[aim] - work.load[aim], 0.0), 0.0)


def _surplus(work: Workspace, aim: int) -> NDArray[np.float64]:
    """Return each receiver's movable load above its band."""
    stuck = np.zeros_like(work.load[aim])
    if not work.free.all():
        held = work.origin[~work.free]
        weight = np.repeat(work.weights[aim, ~work.free], work.width)
        stuck = np.bincount((held.astype(np.int64) + 1).reshape(-1), weights=weight, minlength=len(stuck) + 1)[1:]
    over = np.maximum(work.load[aim] - np.maximum(work.high[aim], stuck), 0.0)
    return np.where(work.topology.receivers, over, 0.0)


def _uncounted_excess(work: Workspace, forced: _Forced, over: NDArray[np.bool_]) -> NDArray[np.bool_]:
    """Mark [rows, width] the copies over a zone cap that no node's surplus or drain already accounts for."""
    excess = (work.origin >= 0) & ~forced.kept & ~np.append(work.topology.leaving, False)[work.origin]
    uncounted = np.zeros_like(excess)
    rows = np.flatnonzero(any_in(excess))
    zone, counted = work.topology.zone, over | work.topology.leaving
    for row in rows.tolist():
        nodes = work.origin[row][work.origin[row] >= 0]
        for column in np.flatnonzero(excess[row]):
            near = nodes[zone[nodes] == zone[work.origin[row, column]]]
            uncounted[row, column] = not counted[near].any()
    return uncounted


def _by_zone(
    work: Workspace,
    aim: Aim,
    deficit: NDArray[np.float64],
    surplus: NDArray[np.float64],
    forced: _Forced,
    zone_excess: NDArray[np.bool_],
) -> float:
    zone, zones = work.topology.zone, len(work.topology.zone_sizes)
    index = work.aims.index(aim)
    leaving = np.zeros(len(zone))
    for column in range(work.width):
        gone = forced.leaving[:, column]
        leaving += np.bincount(work.origin[gone, column], weights=aim.weight[gone], minlength=len(zone))
    # A copy over a zone cap is attributed to the zone of the node that holds it.
    must_leave = surplus + leaving
    for row in np.flatnonzero(count_in(zone_excess) == 1).tolist():
        must_leave[work.origin[row, np.argmax(zone_excess[row])]] += aim.weight[row]
    now, lacking, leaving_zones = (
        np.bincount(zone, weights=values, minlength=zones).astype(np.float64)
        for values in (work.load[index], deficit, must_leave)
    )
    flow = zone_flow(zone_limits(work, aim.weight), now, lacking, leaving_zones)
    if flow is None:
        return 0.0
    return float(flow.added.sum()) - _SOLVER_TOLERANCE * float(work.load[index].sum())


def _knapsacks(work: Workspace, aim: Aim, surplus: NDArray[np.float64]) -> tuple[float, float]:
    """Return the fewest bytes and the fewest copies that cover every node's surplus."""
    cheapest, fewest = 0.0, 0.0
    for node in np.flatnonzero(surplus > 0).tolist():
        rows = work.slots_of(node) // work.width
        if not len(rows):
            continue
        weight, size = aim.weight[rows], work.size[rows].astype(np.float64)
        heavy = np.cumsum(np.sort(weight)[::-1])
        fewest += min(int(np.searchsorted(heavy, surplus[node] * (1 - 1e-12))) + 1, len(rows))
        if aim.name == "bytes":
            continue
        order = np.argsort(size / np.maximum(weight, 1e-12), kind="stable")
        reached = np.cumsum(weight[order])
        last = int(np.searchsorted(reached, surplus[node]))
        spent = np.concatenate([[0.0], np.cumsum(size[order])])
        if last >= len(rows):
            cheapest += float(spent[-1])
            continue
        part = (surplus[node] - (reached[last - 1] if last else 0.0)) / weight[order[last]]
        cheapest += float(spent[last] + part * size[order[last]])
    return cheapest, fewest
