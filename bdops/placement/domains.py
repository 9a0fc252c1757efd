"""Who may take copies, how many of a row one zone may hold, and each node's even share.

The rules that all planners share. A *domain* is a zone (a node without one is a zone of its own) or an update domain.
The *receivers* are the nodes that may be given copies; shares and bands are theirs alone.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from itertools import combinations

import numpy as np
from numpy.typing import NDArray

from bdops.placement.model import Layout, Measure, Request
from bdops.placement.rows import any_in, count_in

# Shares come out of floating-point sums; an error of this size must not push a floor or a ceiling to the next integer.
_ROUNDING = 1e-6


@dataclass(frozen=True, slots=True, kw_only=True)
class Domains:
    """Nodes by what may be done with them, and by zone and update domain.

    `may_lead` are live and neither drained nor excluded; `receivers` those of them that may be given copies; `leaving`
    are to be emptied; all others (dead, excluded) hold what they have, and of those `staying` are live. `zone` and
    `update` give each node's domain, numbered from 0 without gaps other than those of zones without nodes;
    `zone_sizes` and `update_sizes` count the receivers of each domain. `repair`: rows with too many copies in a domain
    are to be spread.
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
        """Nodes that keep what they have and get nothing."""
        return ~self.receivers & ~self.leaving


def domains(layout: Layout, request: Request) -> Domains:
    """The domains of a layout under a request."""
    nodes = layout.nodes
    leaving = _flags(request.drain, len(nodes))
    may_lead = nodes.live & ~leaving & ~_flags(request.exclude, len(nodes))
    receivers = may_lead & _flags(request.to, len(nodes)) if request.to else may_lead
    zone = _own_where_unknown(nodes.zone, len(nodes.zones))
    update = _own_where_unknown(nodes.update_domain, len(nodes.update_domains))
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
    """Rows that may be changed: neither pinned nor on their way already."""
    free = np.ones(len(layout), dtype=np.bool_)
    if request.pinned is not None:
        free &= ~request.pinned
    if layout.busy is not None:
        free &= ~layout.busy
    return free


def wanted_factors(layout: Layout, request: Request) -> NDArray[np.int16]:
    """How many copies every row has after the plan: as asked for, else as now; as now where not free."""
    factors = layout.factors
    if request.factors:
        by_group = np.full(len(layout.groups), -1, dtype=np.int16)
        for group, factor in request.factors.items():
            by_group[group] = factor
        wanted = by_group[layout.group_of()]
        factors = np.where((wanted >= 0) & free_rows(layout, request), wanted, factors)
    return factors


def current_leaders(layout: Layout) -> NDArray[np.int16]:
    """Who leads each row now; the first of the row where nobody does."""
    return np.where(layout.leader >= 0, layout.leader, layout.copies[:, 0])


def first_gone(layout: Layout, request: Request) -> Layout:
    """The layout without the copies that go first where a row is to have fewer: offline ones, then those not in sync.

    A system may wait until all that stay are in sync, and would for ever if one of them were offline.
    """
    if not request.factors:
        return layout
    there = layout.copies >= 0
    leaving = there & _flags(request.drain, len(layout.nodes))[layout.copies]
    late = np.where(there & ~leaving & ~layout.nodes.live[layout.copies], np.int8(2), np.int8(0))
    if layout.late is not None:
        late = np.where(leaving, 0, np.maximum(late, layout.late))
    surplus = there.sum(axis=1) - leaving.sum(axis=1) - wanted_factors(layout, request)
    rows = np.flatnonzero((surplus > 0) & late.any(axis=1))
    if not len(rows):
        return layout
    # The latest first; among equals the last in the row.
    rank = np.argsort(np.argsort(-late[rows, ::-1], axis=1, kind="stable"), axis=1)[:, ::-1]
    left = np.where((late[rows] > 0) & (rank < surplus[rows, None]), np.int16(-1), layout.copies[rows])
    copies = layout.copies.copy()
    copies[rows] = np.take_along_axis(left, np.argsort(left < 0, axis=1, kind="stable"), axis=1)
    return replace(layout, copies=copies, dirs=None, late=None)


def kept_copies(layout: Layout, request: Request, where: Domains) -> NDArray[np.bool_]:
    """[rows, width]: copies on nodes that hold what they have (dead, excluded) and that stay there.

    A row that is to have fewer copies than the leaving nodes leave it parts with dead ones first: what is left must not
    be the copies that nobody can read. Then receivers part with theirs, and excluded nodes last. Of those that hold
    theirs the last ones in a row go, the leader's after the others.
    """
    there = layout.copies >= 0
    if not where.holding.any():
        return np.zeros_like(there)
    held = there & where.holding[layout.copies]
    leaving = there & where.leaving[layout.copies]
    surplus = there.sum(axis=1) - leaving.sum(axis=1) - wanted_factors(layout, request)
    rows = np.flatnonzero((surplus > 0) & held.any(axis=1))
    if not len(rows):
        return held
    copies, kept, goes = layout.copies[rows], held[rows], surplus[rows]
    leads = copies == current_leaders(layout)[rows, None]
    dead = kept & ~layout.nodes.live[copies]
    given = (there[rows] & where.receivers[copies]).sum(axis=1)
    for some, number in ((dead, goes), (kept & ~dead, goes - dead.sum(axis=1) - given)):
        followers = some & ~leads
        rank = np.cumsum(followers[:, ::-1], axis=1)[:, ::-1]
        rank = np.where(leads, some.sum(axis=1)[:, None], rank)
        kept = kept & ~(some & (rank <= number[:, None]))
    held[rows] = kept
    return held


def domain_cap(factor: int, sizes: NDArray[np.int64]) -> int:
    """The most copies of a row of this factor that one domain must hold, given the receivers of each domain.

    The lowest cap under which the row fits at all: ceil(factor / domains that take copies) when each of them has nodes
    enough, more when the small ones are full. The factor itself when there are too few receivers.
    """
    for cap in range(1, factor):
        if int(np.minimum(sizes, cap).sum()) >= factor:
            return cap
    return max(factor, 1)


def row_caps(factors: NDArray[np.int16], sizes: NDArray[np.int64]) -> NDArray[np.int64]:
    """`domain_cap` of every row, by its factor."""
    table = np.array([domain_cap(factor, sizes) for factor in range(int(factors.max(initial=0)) + 1)], dtype=np.int64)
    return table[factors]


def spread_caps(
    copies: NDArray[np.int16],
    factors: NDArray[np.int16],
    where: Domains,
    domain: NDArray[np.int32],
    sizes: NDArray[np.int64],
) -> NDArray[np.int64]:
    """How many copies of each row one domain may hold when they are spread as far as the receivers permit.

    What stays on live nodes that get nothing has its place already, so that only the rest needs receivers: with two of
    three copies staying in two zones, one receiver in the third is enough. `row_caps` would take it for too few.
    """
    caps = row_caps(factors, sizes)
    if not where.staying.any():
        return caps
    staying = (copies >= 0) & where.staying[copies]
    rows = np.flatnonzero(any_in(staying) & (caps > 1))
    if not len(rows):
        return caps
    at = np.where(staying[rows], domain[copies[rows]], -1)
    same = (at[:, :, None] == at[:, None, :]) & (at >= 0)[:, :, None]
    held = same.sum(axis=2)
    first = (at >= 0) & (np.argmax(same, axis=2) == np.arange(at.shape[1]))
    needed = factors[rows] - ((copies[rows] >= 0) & where.holding[copies[rows]]).sum(axis=1)
    least = caps[rows]
    for cap in range(int(least.max()) - 1, 0, -1):
        taken = np.minimum(sizes[at], cap) - np.minimum(sizes[at], np.maximum(cap - held, 0))
        places = int(np.minimum(sizes, cap).sum()) - np.where(first, taken, 0).sum(axis=1)
        least = np.where((places >= needed) & (held.max(axis=1) <= cap), np.minimum(least, cap), least)
    caps[rows] = least
    return caps


def lasting_caps(
    copies: NDArray[np.int16],
    factors: NDArray[np.int16],
    where: Domains,
    domain: NDArray[np.int32],
    sizes: NDArray[np.int64],
) -> NDArray[np.int64]:
    """`spread_caps`; where rows are not to be spread, as many as those copies need that can stay where they are."""
    caps = spread_caps(copies, factors, where, domain, sizes)
    if where.repair:
        return caps
    there = (copies >= 0) & ~where.leaving[copies]
    earlier = _earlier(copies, domain, there)
    stay = np.minimum(count_in(there), factors)
    for cap in range(1, copies.shape[1]):
        short = np.flatnonzero(count_in(there & (earlier < cap)) < stay)
        caps[short] = np.maximum(caps[short], cap + 1)
    return caps


def violations(copies: NDArray[np.int16], domain: NDArray[np.int32], caps: NDArray[np.int64]) -> NDArray[np.int64]:
    """How many copies of each row ([rows, width], -1 padded) are in excess of its cap in a domain of `domain`."""
    if not len(domain):
        return np.zeros(len(copies), dtype=np.int64)
    earlier = _earlier(copies, domain, copies >= 0)
    return count_in((earlier > 0) & (earlier >= caps[:, None]))


def _earlier(copies: NDArray[np.int16], domain: NDArray[np.int32], there: NDArray[np.bool_]) -> NDArray[np.int16]:
    """[rows, width]: of each copy that is `there`, how many before it in its row are there and in its domain."""
    at = [np.where(there[:, column], domain[copies[:, column]], -1) for column in range(copies.shape[1])]
    found = np.zeros(copies.shape, dtype=np.int16, order="F")
    for before, column in combinations(range(len(at)), 2):
        found[:, column] += (at[before] == at[column]) & there[:, column]
    return found


def capacities(layout: Layout, where: Domains) -> NDArray[np.float64]:
    """How much of the bytes each receiver is to have: by the size of its disks, 1 on average; 0 for non-receivers.

    1 for each where the size of one is not known.
    """
    weight, size = np.where(where.receivers, 1.0, 0.0), layout.nodes.total_bytes
    known = where.receivers.any() and (size[where.receivers] > 0).all()
    return weight * (size / size[where.receivers].mean()) if known else weight


def even_shares(
    layout: Layout,
    request: Request,
    where: Domains,
    weights: NDArray[np.int64] | NDArray[np.float64],
    *,
    by_capacity: bool = False,
) -> NDArray[np.float64]:
    """The even share of each node of a measure, `weights` being that of one copy of each row; 0 for non-receivers.

    `by_capacity`: in proportion to what `capacities` says, not the same for each. As even over the receivers as the
    zone caps permit (water-filling: a zone at its cap gets no more, and its receivers share that evenly). What stays on
    nodes that hold theirs counts against the caps of their zones.
    """
    factors, free = wanted_factors(layout, request), free_rows(layout, request)
    row_cap = lasting_caps(layout.copies, factors, where, where.zone, where.zone_sizes)
    most = int(row_cap.max(initial=0)) + 1
    name = factors * most + row_cap
    used = np.bincount(name) > 0
    names, row_class = np.flatnonzero(used), (np.cumsum(used) - 1)[name]
    classes, caps = names // most, (names % most).astype(np.float64)
    zones = len(where.zone_sizes)
    kept = kept_copies(layout, request, where)
    stays = np.zeros((len(classes), zones), dtype=np.float64)
    for column in range(0 if where.receivers.all() else layout.copies.shape[1]):
        node = layout.copies[:, column]
        fixed = np.where(free, kept[:, column], (node >= 0) & ~where.receivers[node])
        cell = row_class[fixed] * zones + where.zone[node[fixed]]
        stays += np.bincount(cell, weights=weights[fixed], minlength=stays.size).reshape(stays.shape)
    of_class = np.bincount(row_class, weights=weights, minlength=len(classes)).astype(np.float64)
    # What stays counts against the cap of its zone, not against its receivers, each of which has room for a copy.
    room = np.maximum(caps[:, None] * of_class[:, None] - stays, 0.0)
    limit = np.minimum(room, where.zone_sizes * of_class[:, None])
    need = np.maximum(classes * of_class - stays.sum(axis=1), 0.0)
    part = capacities(layout, where) if by_capacity else np.where(where.receivers, 1.0, 0.0)
    of_zone = np.bincount(where.zone, weights=part, minlength=zones).astype(np.float64)
    by_zone = _water_fill(of_zone, limit, need.astype(np.float64))
    return np.asarray(part * (by_zone / np.where(of_zone > 0, of_zone, 1.0))[where.zone])


def band(
    shares: NDArray[np.float64], receivers: NDArray[np.bool_], tolerance: float
) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """The lowest and highest load within the tolerance of each share; both 0 for nodes that are not receivers.

    A tolerance of 0 is the whole numbers below and above the share.
    """
    low = np.floor((1 - tolerance) * shares + _ROUNDING).astype(np.int64)
    high = np.ceil((1 + tolerance) * shares - _ROUNDING).astype(np.int64)
    return np.where(receivers, np.maximum(low, 0), 0), np.where(receivers, np.maximum(high, 0), 0)


def requested_band(
    request: Request, measure: Measure, shares: NDArray[np.float64], receivers: NDArray[np.bool_]
) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """The lowest and highest load that a request allows each node: up to `most_bytes`, else by the tolerance."""
    if measure == "bytes" and request.most_bytes is not None:
        return np.zeros(len(shares), dtype=np.int64), np.where(receivers, request.most_bytes, 0)
    return band(shares, receivers, request.tolerance.get(measure, 0.0))


def _flags(indexes: frozenset[int], length: int) -> NDArray[np.bool_]:
    flags = np.zeros(length, dtype=np.bool_)
    flags[sorted(indexes)] = True
    return flags


def _own_where_unknown(domain: NDArray[np.int16], known: int) -> NDArray[np.int32]:
    """A domain of its own, numbered after the known ones, for every node whose domain is -1."""
    own = domain.astype(np.int32)
    unknown = own < 0
    first = max(known, int(own.max(initial=-1)) + 1)
    own[unknown] = first + np.arange(int(unknown.sum()), dtype=np.int32)
    return own


def _water_fill(
    sizes: NDArray[np.float64], limit: NDArray[np.float64], need: NDArray[np.float64]
) -> NDArray[np.float64]:
    """What each zone gets so that sum(got^2 / size) is least: as even per node as the limits of each class permit.

    `limit` is [classes, zones], `need` [classes]. Class by class against what the others put there, until nothing
    changes; the objective is convex and each class has its own constraints, so this ends in the optimum.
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
    """Water-filling: what each vessel gets of `need`, to one common level of (under + got) / size, at most `limit`.

    `under` is what they hold already. When the limits are too tight for `need` every vessel gets its limit.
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
