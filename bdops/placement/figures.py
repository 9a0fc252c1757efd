"""Statistics of a plan: what moves, loads before and after, imbalance, peak disk use and duration."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.placement.domains import Domains, current_leaders, domains, even_shares, requested_band
from bdops.placement.model import Layout, Measure, Request, Solution
from bdops.placement.rows import added, any_in, count_in, pad_to_width

Loads = dict[Measure, NDArray[np.float64]]
"""The load per node, for each known measure."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Changes:
    """The difference between a layout and a plan.

    `rows` are the rows whose copies change in any way, and `added` [len(rows), width] marks their new copies.
    `in_bytes` is what each node fetches, and `out_bytes` what it serves as leader. `leader_rows` get a new leader.
    """

    rows: NDArray[np.int64]
    added: NDArray[np.bool_]
    moved_copies: int
    moved_bytes: int
    in_bytes: NDArray[np.int64]
    out_bytes: NDArray[np.int64]
    leader_rows: NDArray[np.int64]

    @property
    def leader_changes(self) -> int:
        return len(self.leader_rows)

    def duration_s(self, bytes_per_s: float) -> float:
        """Return the minimum duration at the given rate per node. The busiest node determines it."""
        busiest = max(int(self.in_bytes.max(initial=0)), int(self.out_bytes.max(initial=0)))
        return busiest / bytes_per_s


def changes(layout: Layout, copies: NDArray[np.int16]) -> Changes:
    """Compare the planned copies with the layout."""
    width = max(layout.copies.shape[1], copies.shape[1])
    old, new = pad_to_width(layout.copies, width), pad_to_width(copies, width)
    rows = np.flatnonzero(any_in(old != new))
    old, new = old[rows], new[rows]
    fresh = added(old, new)
    sizes = layout.size_bytes[rows]
    added_per_row = count_in(fresh)
    nodes = len(layout.nodes)
    leaders = current_leaders(layout)
    return Changes(
        rows=rows,
        added=fresh,
        moved_copies=int(added_per_row.sum()),
        moved_bytes=int((added_per_row * sizes).sum()),
        in_bytes=_sums(new[fresh], np.repeat(sizes, added_per_row), nodes),
        out_bytes=_sums(leaders[rows], added_per_row * sizes, nodes),
        leader_rows=np.flatnonzero(copies[:, 0] != leaders),
    )


def loads(layout: Layout, copies: NDArray[np.int16], leaders: NDArray[np.int16]) -> Loads:
    """Return each node's load for the given copies and leaders."""
    nodes = len(layout.nodes)
    present = copies >= 0
    held = copies[present]
    factors = count_in(present)
    totals: Loads = {
        "count": np.bincount(held, minlength=nodes).astype(np.float64),
        "bytes": _sums(held, np.repeat(layout.size_bytes, factors), nodes).astype(np.float64),
        "leaders": np.bincount(leaders, minlength=nodes).astype(np.float64),
    }
    if layout.bytes_in is not None:
        rates = np.repeat(layout.bytes_in, factors)
        totals["bytes-in"] = np.bincount(held, weights=rates, minlength=nodes).astype(np.float64)
    return totals


def loads_before(layout: Layout) -> Loads:
    """Return each node's current load."""
    return loads(layout, layout.copies, current_leaders(layout))


def loads_after(layout: Layout, copies: NDArray[np.int16]) -> Loads:
    """Return each node's load after the plan, with the first copy of each row as leader."""
    return loads(layout, copies, copies[:, 0])


def shares_of(layout: Layout, request: Request, measure: Measure) -> NDArray[np.float64]:
    """Return each node's even share of a measure, or 0 for non-receivers."""
    where = domains(layout, request)
    if measure == "leaders":
        share = len(layout) / max(int(where.receivers.sum()), 1)
        return np.where(where.receivers, share, 0.0)
    weights: dict[Measure, NDArray[np.int64] | NDArray[np.float64] | None] = {
        "count": np.ones(len(layout), dtype=np.int64),
        "bytes": layout.size_bytes,
        "bytes-in": layout.bytes_in,
    }
    weight = weights[measure]
    assert weight is not None, "rates are not known"
    return even_shares(layout, request, where, weight, by_capacity=measure == "bytes")


def imbalance(load: NDArray[np.float64], shares: NDArray[np.float64]) -> float:
    """Return the largest deviation of a node from its share, as a fraction of that share."""
    has_share = shares > 0
    if not has_share.any():
        return 0.0
    return float((np.abs(load[has_share] - shares[has_share]) / shares[has_share]).max())


def imbalance_now(layout: Layout, request: Request) -> float:
    """Return the current imbalance in the request's first measure."""
    measure = _first_measure(request)
    return imbalance(loads_before(layout)[measure], shares_of(layout, request, measure))


def _first_measure(request: Request) -> Measure:
    return request.balance[0] if request.balance else "count"


def peak_bytes(layout: Layout, change: Changes) -> NDArray[np.int64]:
    """Return each node's peak disk use: its current use plus everything that the plan adds."""
    nodes = layout.nodes
    return nodes.total_bytes - nodes.usable_bytes + change.in_bytes


@dataclass(frozen=True, slots=True, kw_only=True)
class PlanFigures:
    """A solution with its statistics, per node and measure. `bands` are the requested (lowest, highest) loads."""

    layout: Layout
    request: Request
    solution: Solution
    where: Domains
    change: Changes
    before: Loads
    after: Loads
    shares: Loads
    bands: dict[Measure, tuple[NDArray[np.int64], NDArray[np.int64]]]

    @property
    def gap(self) -> float | None:
        """The bytes moved above the lower bound, as a fraction of it. See `gap`."""
        return gap(self.change.moved_bytes, self.solution.bound.moved_bytes)

    @property
    def gap_copies(self) -> float | None:
        """The copies moved above the lower bound, as a fraction of it."""
        return gap(self.change.moved_copies, self.solution.bound.moved_copies)

    @property
    def measure(self) -> Measure:
        """The first requested measure, for which imbalance is reported."""
        return _first_measure(self.request)

    def imbalance(self, *, after: bool, measure: Measure | None = None) -> float:
        """Return the largest deviation of a node from its share, as a fraction of that share."""
        measure = measure or self.measure
        return imbalance((self.after if after else self.before)[measure], self.shares[measure])


def plan_figures(layout: Layout, request: Request, solution: Solution) -> PlanFigures:
    """Compute a solution's statistics. `request` must have a tolerance for each balanced measure."""
    where = domains(layout, request)
    before = loads_before(layout)
    shares = {measure: shares_of(layout, request, measure) for measure in before}
    return PlanFigures(
        layout=layout,
        request=request,
        solution=solution,
        where=where,
        change=changes(layout, solution.copies),
        before=before,
        after=loads_after(layout, solution.copies),
        shares=shares,
        bands={m: requested_band(request, m, shares[m], where.receivers) for m in request.balance},
    )


def gap(moved: int, bound: int) -> float | None:
    """Return how far `moved` exceeds `bound`, as a fraction of the bound.

    Return None if the bound is zero although something moves, or if the plan moves less than a complete one must.
    """
    if moved < bound or (moved and not bound):
        return None
    return (moved - bound) / bound if bound else 0.0


def format_gap(gap: float | None, *, optimal: bool) -> str:
    """Describe how far a plan is above its lower bound."""
    if optimal:
        return "nothing (optimal)"
    if gap is None:
        return "unknown (no bound was proven, or the plan is incomplete)"
    if gap > 1:
        return "over 100% (the bound may be far too low, because copies cannot be split)"
    return f"{gap:.2%} of bytes"


def zones_of(layout: Layout) -> Iterator[tuple[str, NDArray[np.int64]]]:
    """Yield each zone with its node indexes. Nodes without a zone come last, as `-`."""
    for n, name in enumerate((*layout.nodes.zones, "-")):
        members = np.flatnonzero(layout.nodes.zone == (n if n < len(layout.nodes.zones) else -1))
        if len(members):
            yield name, members


def _sums(index: NDArray[np.int16], values: NDArray[np.int64], length: int) -> NDArray[np.int64]:
    """Sum integers by index exactly. The floats of bincount would lose precision above 2^53."""
    totals = np.zeros(length, dtype=np.int64)
    np.add.at(totals, index, values)
    return totals
