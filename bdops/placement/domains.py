"""Rules shared by all planners: which nodes may take copies, the cap per domain, and each node's even share.

A node without a zone or update domain is a domain of its own. Only receivers have shares and bands.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from itertools import combinations

import numpy as np
from numpy.typing import NDArray

from bdops.placement.model import Layout, Measure, Request
from bdops.placement.rows import any_in, count_in

# Keeps floating-point error in a share from pushing a floor or ceiling to the next integer.
_ROUNDING = 1e-6


@dataclass(frozen=True, slots=True, kw_only=True)
class Domains:
    """The role of each node in a plan, and its zone and update domain.

    `may_lead` nodes are live and neither drained nor excluded, and `receivers` are those of them that may be given
    copies. `leaving` nodes are being drained. All others (dead, excluded) keep their copies, and `staying` marks the
    live ones among them.

    `zone` and `update` give each node's domain. `zone_sizes` and `update_sizes` count the receivers per domain. With
    `repair`, rows that have too many copies in one domain must be spread.
    """

    receivers: NDArray[np.bool_]
    may_lead: NDArray[np.bool_]
    leaving: NDArray[np.bool_]
    staying: NDArray[np.bool_]
    zone: NDArray[np.int32]
    zone_sizes: NDArray[np.int64]
    update: NDArray[np.int32]
    update_sizes: NDArray[np.int64]
    repair: bool = True

    @property
    def holding(self) -> NDArray[np.bool_]:
        """The nodes that keep their copies and receive none."""
        return ~self.receivers & ~self.leaving


def domains(layout: Layout, request: Request) -> Domains:
    """Classify the nodes of a layout for a request."""
    nodes = layout.nodes
    leaving = _flags(request.drain, len(nodes))
    may_lead = nodes.live & ~leaving & ~_flags(request.exclude, len(nodes))
    receivers = may_lead & _flags(request.to, len(nodes)) if request.to else may_lead
    zone = _number_unknown_domains(nodes.zone, len(nodes.zones))
    update = _number_unknown_domains(nodes.update_domain, len(nodes.update_domains))
    return Domains(
        receivers=receivers,
        may_lead=may_lead,
        leaving=leaving,
        staying=nodes.live & ~receivers & ~leaving,
        zone=zone,
        zone_sizes=np.bincount(zone[receivers], minlength=int(zone.max(initial=-1)) + 1),
        update=update,
        update_sizes=np.bincount(update[receivers], minlength=int(update.max(initial=-1)) + 1),
        repair=request.repair_zones,
    )


def free_rows(layout: Layout, request: Request) -> NDArray[np.bool_]:
    """Mark the rows that may be changed: those neither pinned nor already moving."""
    free = np.ones(len(layout), dtype=np.bool_)
    if request.pinned is not None:
        free &= ~request.pinned
    if layout.busy is not None:
        free &= ~layout.busy
    return free


def wanted_factors(layout: Layout, request: Request) -> NDArray[np.int16]:
    """Return each row's number of copies after the plan. Only free rows get a requested factor."""
    factors = layout.factors
    if request.factors:
        by_group = np.full(len(layout.groups), -1, dtype=np.int16)
        for group, factor in request.factors.items():
            by_group[group] = factor
        wanted = by_group[layout.group_of()]
        factors = np.where((wanted >= 0) & free_rows(layout, request), wanted, factors)
    return factors


def current_leaders(layout: Layout) -> NDArray[np.int16]:
    """Return each row's current leader, or its first copy if it has no leader."""
    return np.where(layout.leader >= 0, layout.leader, layout.copies[:, 0])


def drop_lagging_copies(layout: Layout, request: Request) -> Layout:
    """Return the layout without the offline, then out-of-sync, copies of rows whose factor is reduced.

    A system may wait until all remaining copies are in sync, which never happens if one is offline.
    """
    if not request.factors:
        return layout
    present = layout.copies >= 0
    leaving = present & _flags(request.drain, len(layout.nodes))[layout.copies]
    late = np.where(present & ~leaving & ~layout.nodes.live[layout.copies], np.int8(2), np.int8(0))
    if layout.late is not None:
        late = np.where(leaving, 0, np.maximum(late, layout.late))
    surplus = present.sum(axis=1) - leaving.sum(axis=1) - wanted_factors(layout, request)
    rows = np.flatnonzero((surplus > 0) & late.any(axis=1))
    if not len(rows):
        return layout
    # Offline copies first, then out-of-sync ones. Among equals, the last in the row.
    rank = np.argsort(np.argsort(-late[rows, ::-1], axis=1, kind="stable"), axis=1)[:, ::-1]
    left = np.where((late[rows] > 0) & (rank < surplus[rows, None]), np.int16(-1), layout.copies[rows])
    copies = layout.copies.copy()
    copies[rows] = np.take_along_axis(left, np.argsort(left < 0, axis=1, kind="stable"), axis=1)
    return replace(layout, copies=copies, dirs=None, late=None)


def kept_copies(layout: Layout, request: Request, topology: Domains) -> NDArray[np.bool_]:
    """Mark [rows, width] the copies that remain on dead or excluded nodes.

    A row whose factor is reduced drops copies in this order: on draining nodes, on dead nodes (so that readable copies
    remain), on receivers, on excluded nodes. On dead and excluded nodes the last copies of a row go first, and the
    leader last.
    """
    present = layout.copies >= 0
    if not topology.holding.any():
        return np.zeros_like(present)
    held = present & topology.holding[layout.copies]
    leaving = present & topology.leaving[layout.copies]
    surplus = present.sum(axis=1) - leaving.sum(axis=1) - wanted_factors(layout, request)
    rows = np.flatnonzero((surplus > 0) & held.any(axis=1))
    if not len(rows):
        return held
    copies, kept, to_drop = layout.copies[rows], held[rows], surplus[rows]
    leads = copies == current_leaders(layout)[rows, None]
    dead = kept & ~layout.nodes.live[copies]
    given = (present[rows] & topology.receivers[copies]).sum(axis=1)
    for candidates, number in ((dead, to_drop), (kept & ~dead, to_drop - dead.sum(axis=1) - given)):
        followers = candidates & ~leads
        rank = np.cumsum(followers[:, ::-1], axis=1)[:, ::-1]
        rank = np.where(leads, candidates.sum(axis=1)[:, None], rank)
        kept = kept & ~(candidates & (rank <= number[:, None]))
    held[rows] = kept
    return held


def domain_cap(factor: int, sizes: NDArray[np.int64]) -> int:
    """Return the lowest cap on copies per domain under which a row of this factor fits.

    `sizes` counts the receivers per domain. The cap is ceil(factor / domains) if every domain is large enough, higher
    if small ones fill up, and the factor itself if there are too few receivers.
    """
    for cap in range(1, factor):
        if int(np.minimum(sizes, cap).sum()) >= factor:
            return cap
    return max(factor, 1)


def row_caps(factors: NDArray[np.int16], sizes: NDArray[np.int64]) -> NDArray[np.int64]:
    """Return the `domain_cap` of every row."""
    table = np.array([domain_cap(factor, sizes) for factor in range(int(factors.max(initial=0)) + 1)], dtype=np.int64)
    return table[factors]


def spread_caps(
    copies: NDArray[np.int16],
    factors: NDArray[np.int16],
    topology: Domains,
    domain: NDArray[np.int32],
    sizes: NDArray[np.int64],
) -> NDArray[np.int64]:
    """Return each row's cap per domain when it is spread as widely as possible.

    Unlike `row_caps`, this counts copies that stay on live non-receivers. If two of three copies stay in two zones, one
    receiver in the third zone is enough.
    """
    caps = row_caps(factors, sizes)
    if not topology.staying.any():
        return caps
    staying = (copies >= 0) & topology.staying[copies]
    rows = np.flatnonzero(any_in(staying) & (caps > 1))
    if not len(rows):
        return caps
    at = np.where(staying[rows], domain[copies[rows]], -1)
    same = (at[:, :, None] == at[:, None, :]) & (at >= 0)[:, :, None]
    held = same.sum(axis=2)
    first = (at >= 0) & (np.argmax(same, axis=2) == np.arange(at.shape[1]))
    needed = factors[rows] - ((copies[rows] >= 0) & topology.holding[copies[rows]]).sum(axis=1)
    least = caps[rows]
    for cap in range(int(least.max()) - 1, 0, -1):
        taken = np.minimum(sizes[at], cap) - np.minimum(sizes[at], np.maximum(cap - held, 0))
        places = int(np.minimum(sizes, cap).sum()) - np.where(first, taken, 0).sum(axis=1)
        least = np.where((places >= needed) & (held.max(axis=1) <= cap), np.minimum(least, cap), least)
    caps[rows] = least
    return caps


def allowed_caps(
    copies: NDArray[np.int16],
    factors: NDArray[np.int16],
    topology: Domains,
    domain: NDArray[np.int32],
    sizes: NDArray[np.int64],
) -> NDArray[np.int64]:
    """Return `spread_caps`, raised to allow a row's existing copies if zones are not being repaired."""
    caps = spread_caps(copies, factors, topology, domain, sizes)
    if topology.repair:
        return caps
    present = (copies >= 0) & ~topology.leaving[copies]
    earlier = _count_earlier(copies, domain, present)
    stay = np.minimum(count_in(present), factors)
    for cap in range(1, copies.shape[1]):
        short = np.flatnonzero(count_in(present & (earlier < cap)) < stay)
        caps[short] = np.maximum(caps[short], cap + 1)
    return caps


def violations(copies: NDArray[np.int16], domain: NDArray[np.int32], caps: NDArray[np.int64]) -> NDArray[np.int64]:
    """Count each row's copies that exceed its cap in some domain."""
    if not len(domain):
        return np.zeros(len(copies), dtype=np.int64)
    earlier = _count_earlier(copies, domain, copies >= 0)
    return count_in((earlier > 0) & (earlier >= caps[:, None]))


def _count_earlier(
    copies: NDArray[np.int16], domain: NDArray[np.int32], present: NDArray[np.bool_]
) -> NDArray[np.int16]:
    """Count [rows, width], for each marked copy, the marked copies before it in the same row and domain."""
    at = [np.where(present[:, column], domain[copies[:, column]], -1) for column in range(copies.shape[1])]
    counts = np.zeros(copies.shape, dtype=np.int16, order="F")
    for before, column in combinations(range(len(at)), 2):
        counts[:, column] += (at[before] == at[column]) & present[:, column]
    return counts


def capacities(layout: Layout, topology: Domains) -> NDArray[np.float64]:
    """Return each receiver's disk size relative to the mean, and 0 for other nodes.

    If any receiver's size is unknown, all receivers count as 1.
    """
    weight, size = np.where(topology.receivers, 1.0, 0.0), layout.nodes.total_bytes
    known = topology.receivers.any() and (size[topology.receivers] > 0).all()
    return weight * (size / size[topology.receivers].mean()) if known else weight


def even_shares(
    layout: Layout,
    request: Request,
    topology: Domains,
    weights: NDArray[np.int64] | NDArray[np.float64],
    *,
    by_capacity: bool = False,
) -> NDArray[np.float64]:
    """Return each node's even share of a measure, given the weight of one copy of each row.

    Shares are as even as the zone caps permit (water-filling), and 0 for non-receivers. With `by_capacity` they are
    proportional to `capacities`. Copies that stay on non-receivers count against their zone's cap.
    """
    factors, free = wanted_factors(layout, request), free_rows(layout, request)
    row_cap = allowed_caps(layout.copies, factors, topology, topology.zone, topology.zone_sizes)
    most = int(row_cap.max(initial=0)) + 1
    name = factors * most + row_cap
    used = np.bincount(name) > 0
    names, row_class = np.flatnonzero(used), (np.cumsum(used) - 1)[name]
    classes, caps = names // most, (names % most).astype(np.float64)
    zones = len(topology.zone_sizes)
    kept = kept_copies(layout, request, topology)
    stays = np.zeros((len(classes), zones), dtype=np.float64)
    for column in range(0 if topology.receivers.all() else layout.copies.shape[1]):
        node = layout.copies[:, column]
        fixed = np.where(free, kept[:, column], (node >= 0) & ~topology.receivers[node])
        cell = row_class[fixed] * zones + topology.zone[node[fixed]]
        stays += np.bincount(cell, weights=weights[fixed], minlength=stays.size).reshape(stays.shape)
    of_class = np.bincount(row_class, weights=weights, minlength=len(classes)).astype(np.float64)
    # Copies that stay count against the cap of their zone, but each receiver still has room for one copy.
    room = np.maximum(caps[:, None] * of_class[:, None] - stays, 0.0)
    limit = np.minimum(room, topology.zone_sizes * of_class[:, None])
    need = np.maximum(classes * of_class - stays.sum(axis=1), 0.0)
    part = capacities(layout, topology) if by_capacity else np.where(topology.receivers, 1.0, 0.0)
    of_zone = np.bincount(topology.zone, weights=part, minlength=zones).astype(np.float64)
    by_zone = _water_fill(of_zone, limit, need.astype(np.float64))
    return np.asarray(part * (by_zone / np.where(of_zone > 0, of_zone, 1.0))[topology.zone])


def band(
    shares: NDArray[np.float64], receivers: NDArray[np.bool_], tolerance: float
) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Return the lowest and highest load within the tolerance of each share, or 0 for non-receivers.

    A tolerance of 0 gives the integers just below and above the share.
    """
    low = np.floor((1 - tolerance) * shares + _ROUNDING).astype(np.int64)
    high = np.ceil((1 + tolerance) * shares - _ROUNDING).astype(np.int64)
    return np.where(receivers, np.maximum(low, 0), 0), np.where(receivers, np.maximum(high, 0), 0)


def requested_band(
    request: Request, measure: Measure, shares: NDArray[np.float64], receivers: NDArray[np.bool_]
) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Return the band that a request allows each node: up to `most_bytes` if set, else by the tolerance."""
    if measure == "bytes" and request.most_bytes is not None:
        return np.zeros(len(shares), dtype=np.int64), np.where(receivers, request.most_bytes, 0)
    return band(shares, receivers, request.tolerance.get(measure, 0.0))


def _flags(indexes: frozenset[int], length: int) -> NDArray[np.bool_]:
    flags = np.zeros(length, dtype=np.bool_)
    flags[sorted(indexes)] = True
    return flags


def _number_unknown_domains(domain: NDArray[np.int16], known: int) -> NDArray[np.int32]:
    """Give each node with domain -1 a domain of its own, numbered after the known ones."""
    own = domain.astype(np.int32)
    unknown = own < 0
    first = max(known, int(own.max(initial=-1)) + 1)
    own[unknown] = first + np.arange(int(unknown.sum()), dtype=np.int32)
    return own


def _water_fill(
    sizes: NDArray[np.float64], limit: NDArray[np.float64], need: NDArray[np.float64]
) -> NDArray[np.float64]:
    """Distribute load over zones to minimize sum(load^2 / size), within the limits of each class of rows.

    `limit` is [classes, zones] and `need` is [classes]. Classes are refilled in turn until nothing changes. The
    objective is convex and the constraints are separate per class, so this converges to the optimum.
    """
    put = np.zeros_like(limit)
    tiny = 1e-13 * max(float(need.sum()), 1e-300)
    for _ in range(1000):
        moved = 0.0
        for index in range(len(need)):
            others = put.sum(axis=0) - put[index]
            filled = pour(sizes, others, limit[index], need[index])
            moved = max(moved, float(np.abs(filled - put[index]).max(initial=0.0)))
            put[index] = filled
        if moved <= tiny or len(need) == 1:
            break
    return np.asarray(put.sum(axis=0))


def pour(
    sizes: NDArray[np.float64], under: NDArray[np.float64], limit: NDArray[np.float64], need: float
) -> NDArray[np.float64]:
    """Distribute `need` by water-filling: raise (under + added) / size to a common level, adding at most `limit`.

    `under` is the existing load. If the limits total less than `need`, each gets its limit.
    """
    open_ = (limit > 0) & (sizes > 0)
    poured = np.zeros_like(limit)
    if not open_.any() or need <= 0:
        return poured
    size, base, top = sizes[open_], under[open_], limit[open_]
    if need >= top.sum():
        poured[open_] = top
        return poured
    levels = np.concatenate([base / size, (base + top) / size])
    order = np.argsort(levels, kind="stable")
    slopes = np.cumsum(np.concatenate([size, -size])[order])
    levels = levels[order]
    volume = np.concatenate([[0.0], np.cumsum(slopes[:-1] * np.diff(levels))])
    at = min(int(np.searchsorted(volume, need, side="right")) - 1, len(levels) - 2)
    level = levels[at] + (need - volume[at]) / slopes[at] if slopes[at] > 0 else levels[at]
    poured[open_] = np.clip(level * size - base, 0.0, top)
    return poured
