"""The figures of a plan: what moves, loads before and after, imbalance, the fullest disks, the time it takes."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.placement.domains import Domains, current_leaders, domains, even_shares, requested_band
from bdops.placement.model import Layout, Measure, Request, Solution
from bdops.placement.rows import added, any_in, count_in, pad_to_width

Loads = dict[Measure, NDArray[np.float64]]
"""Per node, of each measure that is known."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Changes:
    """What differs between a layout and the new copies of its rows.

    `rows` are those whose list of copies changes in any way; `added` [len(rows), width] marks the places of the new row
    that are copies to be made. `in_bytes` and `out_bytes` are per node: what it fetches, and what it serves as the
    leader that others fetch from. `leader_rows` are those that are led by another node after.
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
        """The least time at a rate that each node may fetch and serve, by the busiest node on either side."""
        busiest = max(int(self.in_bytes.max(initial=0)), int(self.out_bytes.max(initial=0)))
        return busiest / bytes_per_s


def changes(layout: Layout, copies: NDArray[np.int16]) -> Changes:
    """Compare the new copies of every row with the layout's."""
    width = max(layout.copies.shape[1], copies.shape[1])
    old, new = pad_to_width(layout.copies, width), pad_to_width(copies, width)
    rows = np.flatnonzero(any_in(old != new))
    old, new = old[rows], new[rows]
    fresh = added(old, new)
    sizes = layout.size_bytes[rows]
    many = count_in(fresh)
    nodes = len(layout.nodes)
    leaders = current_leaders(layout)
    return Changes(
        rows=rows,
        added=fresh,
        moved_copies=int(many.sum()),
        moved_bytes=int((many * sizes).sum()),
        in_bytes=_sums(new[fresh], np.repeat(sizes, many), nodes),
        out_bytes=_sums(leaders[rows], many * sizes, nodes),
        leader_rows=np.flatnonzero(copies[:, 0] != leaders),
    )


def loads(layout: Layout, copies: NDArray[np.int16], leaders: NDArray[np.int16]) -> Loads:
    """What every node carries under these copies and leaders."""
    nodes = len(layout.nodes)
    present = copies >= 0
    held = copies[present]
    factors = count_in(present)
    found: Loads = {
        "count": np.bincount(held, minlength=nodes).astype(np.float64),
        "bytes": _sums(held, np.repeat(layout.size_bytes, factors), nodes).astype(np.float64),
        "leaders": np.bincount(leaders, minlength=nodes).astype(np.float64),
    }
    if layout.bytes_in is not None:
        rates = np.repeat(layout.bytes_in, factors)
        found["bytes-in"] = np.bincount(held, weights=rates, minlength=nodes).astype(np.float64)
    return found


def loads_before(layout: Layout) -> Loads:
    """What every node carries now."""
    return loads(layout, layout.copies, current_leaders(layout))


def loads_after(layout: Layout, copies: NDArray[np.int16]) -> Loads:
    """What every node carries once the plan is carried out and the first of each row leads."""
    return loads(layout, copies, copies[:, 0])


def shares_of(layout: Layout, request: Request, measure: Measure) -> NDArray[np.float64]:
    """Each node's even share of a measure under a request; 0 for those that receive nothing."""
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
    """How far the worst node is from its even share, as a fraction of it. 0 when nobody has a share."""
    having = shares > 0
    if not having.any():
        return 0.0
    return float((np.abs(load[having] - shares[having]) / shares[having]).max())


def imbalance_now(layout: Layout, request: Request) -> float:
    """The imbalance of a layout as it is, in the first measure of a request."""
    measure = _first_measure(request)
    return imbalance(loads_before(layout)[measure], shares_of(layout, request, measure))


def _first_measure(request: Request) -> Measure:
    return request.balance[0] if request.balance else "count"


def peak_bytes(layout: Layout, change: Changes) -> NDArray[np.int64]:
    """What is used of each node's disks at the worst: all that is there now, and all that is added."""
    nodes = layout.nodes
    return nodes.total_bytes - nodes.usable_bytes + change.in_bytes


@dataclass(frozen=True, slots=True, kw_only=True)
class PlanFigures:
    """A solution with its figures, all from the layout and the new copies alone. Per node, by measure.

    `shares` are the even shares and `bands` the (lowest, highest) loads that were asked for.
    """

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
        """How much more is moved than the proven bound, as a fraction of the bound, in bytes; 0 is the optimum.

        None when nothing is proved to have to move, or the plan falls short of what was asked.
        """
        return gap(self.change.moved_bytes, self.solution.bound.moved_bytes)

    @property
    def gap_copies(self) -> float | None:
        """The same of copies."""
        return gap(self.change.moved_copies, self.solution.bound.moved_copies)

    @property
    def measure(self) -> Measure:
        """The measure that the imbalance is told of: the first that was asked for."""
        return _first_measure(self.request)

    def imbalance(self, *, after: bool, measure: Measure | None = None) -> float:
        """The worst node's distance from its share, as a fraction of the share."""
        measure = measure or self.measure
        return imbalance((self.after if after else self.before)[measure], self.shares[measure])


def plan_figures(layout: Layout, request: Request, solution: Solution) -> PlanFigures:
    """Work out a solution's figures. `request` has a tolerance for each measure of `balance`."""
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
    """How much more is moved than a bound, as a fraction of it.

    None when there is no telling: nothing is proved to have to move, or less is moved than all that was asked needs.
    """
    if moved < bound or (moved and not bound):
        return None
    return (moved - bound) / bound if bound else 0.0


def format_gap(gap: float | None, *, optimal: bool) -> str:
    """How far a plan is above its bound."""
    if optimal:
        return "nothing: this is the optimum"
    if gap is None:
        return "not known: no bound is proved, or the plan falls short of what was asked"
    if gap > 1:
        return "more than the bound itself, which may be far too low: copies move whole"
    return f"{gap:.2%} of bytes"


def zones_of(layout: Layout) -> Iterator[tuple[str, NDArray[np.int64]]]:
    """Every zone with the indexes of its nodes; those without one come last, together, as `-`."""
    for n, name in enumerate((*layout.nodes.zones, "-")):
        members = np.flatnonzero(layout.nodes.zone == (n if n < len(layout.nodes.zones) else -1))
        if len(members):
            yield name, members


def _sums(index: NDArray[np.int16], values: NDArray[np.int64], length: int) -> NDArray[np.int64]:
    """Exact integer sums by index; bincount's floats would lose bytes above 2^53."""
    found = np.zeros(length, dtype=np.int64)
    np.add.at(found, index, values)
    return found
