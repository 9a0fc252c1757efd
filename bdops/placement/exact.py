"""The exact planner: counts, drains, factor changes and repairs as one minimum-cost flow.

The goals, in order: no violations (zones, drains, factors), counts within the tolerance, fewest bytes moved, fewest
moves, and fewest leader changes if the cost range allows. The flow's limits and prices express the first two, and its
cost the rest. A plan is called optimal if the solver or cycle_canceling.py proves it.
"""

from __future__ import annotations

from dataclasses import dataclass, replace

import numpy as np
from numpy.typing import NDArray

from bdops.placement import domains as rules
from bdops.placement import load_prices
from bdops.placement.capacity import disk_room
from bdops.placement.cycle_canceling import cancel_cycles, domain_counts, total_cost
from bdops.placement.evenness import EvenCounts, most_even
from bdops.placement.groups import MAX_PAIRS, GroupBands, group_bands
from bdops.placement.levels import levels_of, places
from bdops.placement.model import Bound, Layout, Request, Solution, Terms
from bdops.placement.placement import LIMIT, Placed, Placement, Slots, solve
from bdops.placement.rows import pair_hash
from bdops.placement.single_rows import place_alone
from bdops.placement.task import Task, merge_placement, task_of

MAX_ARCS = 250_000
"""The most (row, receiver) pairs for which the whole network is solved. Above that, a subset is solved and proven."""
MAX_CYCLES = 400
_CHOICES = 24
"""How many candidate receivers each row gets in a very large problem without count targets."""
_ROUNDS = 12
"""The most rounds of closing arcs, for constraints that a flow cannot express: disks and crossing domains."""
_SOFT_UNITS, _SOFT_GRADES = 6, 14
_COST_BITS = 59


def propose_exact(layout: Layout, request: Request) -> Solution:
    """Return the plan that moves the fewest bytes.

    It can balance "count", and leaves "leaders" to the caller. Raises ValueError if asked to balance bytes or rates, or
    if a row needs more receivers than exist.
    """
    if not {"bytes", "bytes-in"}.isdisjoint(request.balance):
        raise ValueError("the exact planner cannot balance bytes or rates")
    topology = rules.domains(layout, request)
    task = task_of(layout, request, topology)
    band, even = _band(layout, request, topology, task) if "count" in request.balance else (None, None)
    case = _build_instance(layout, request, topology, task, band, even)
    placed, method = _solve_cheapest(case.problem, independent=band is None)
    if placed is None:
        case = _build_instance(layout, request, topology, task, band, None, soft=True)
        placed, method = _solve_cheapest(case.problem, independent=band is None)
    if placed is None:
        raise AssertionError("no placement found although all limits are soft")
    if case.problem.crossing:
        placed, method = _spread(case.problem, placed, case.words, independent=band is None)
    placed, method = _within_disks(case, placed, method)
    copies = merge_placement(layout, task, case.problem.home, placed.at)
    spread = _uneven_groups(layout, request, case, placed.at)
    # With a price on uneven groups, the flow trades them against bytes, so the result is not proven optimal.
    placed = replace(placed, proved=placed.proved and case.precise and not spread)
    return Solution(
        copies=copies,
        bound=_bound(case, placed),
        optimal=placed.proved,
        method=method,
        residual=(*_residual(layout, request, topology, case, placed.at, copies), *spread),
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class _Band:
    """The lowest and highest count of each receiver."""

    low: NDArray[np.int64]
    high: NDArray[np.int64]
    share: NDArray[np.float64]


@dataclass(frozen=True, slots=True, kw_only=True)
class _Instance:
    """A placement problem with its sizes and disk room. `precise` is False if the costs were rounded."""

    problem: Placement
    task: Task
    size: NDArray[np.int64]
    """[rows]"""
    disk_room: NDArray[np.int64]
    """[receivers]"""
    band: _Band | None
    groups: GroupBands | None
    precise: bool
    words: Terms


def _band(layout: Layout, request: Request, topology: rules.Domains, task: Task) -> tuple[_Band, EvenCounts | None]:
    """Return the count band. With tolerance 0, also return the most even counts and their pools."""
    levels, _ = levels_of(layout, topology, task, step=1)
    even = most_even(task.need, levels, task.base)
    tolerance = request.tolerance.get("count", 0.0)
    if tolerance <= 0:
        return _Band(low=even.low, high=even.high, share=even.share), even
    low, high = rules.band(even.share, np.ones(len(even.share), dtype=np.bool_), tolerance)
    # Widen the band to include the best achievable counts.
    return _Band(low=np.minimum(low, even.low), high=np.maximum(high, even.high), share=even.share), None


def _build_instance(
    layout: Layout,
    request: Request,
    topology: rules.Domains,
    task: Task,
    band: _Band | None,
    even: EvenCounts | None,
    *,
    soft: bool = False,
) -> _Instance:
    size = layout.size_bytes[task.rows]
    home = task.home(layout)
    room = disk_room(layout, request)[task.receivers]
    open_ = home | (size[:, None] <= room[None, :])
    receivers, rows = len(task.receivers), len(task.rows)
    shift, worst = 0, 4 * (_SOFT_UNITS + _SOFT_GRADES + 13)
    keep_leaders = True
    while True:
        if band is None:
            # Rows are independent, so the fewest moves are also the fewest bytes. Ties go to leaders, then evenness.
            leader_worth = load_prices.HEIGHTS
            cost = np.full(rows, 4 * leader_worth, dtype=np.int64)
            step = int(cost.max(initial=0) + leader_worth) * int(task.factors.max(initial=0)) + 1
        else:
            leader_worth = 1 if keep_leaders else 0
            cost = _costs(size >> shift, receivers) * (_dominance_factor(receivers) if keep_leaders else 1)
            step = int(cost.max(initial=0) + leader_worth) * (receivers + 1) + 1
        levels, crossing = levels_of(layout, topology, task, step=step * (worst if soft else 4))
        largest = max((int(level.price[level.price < LIMIT].max(initial=0)) for level in levels + crossing), default=0)
        bits = max(largest, step * (worst if soft else 4)).bit_length()
        if band is not None and keep_leaders and bits + (4 * rows).bit_length() > _COST_BITS:
            # Drop the leader preference rather than round the byte costs.
            keep_leaders = False
            continue
        if bits <= _COST_BITS:
            break
        shift += 1
    # A row that fits no disk is placed as if it did. The caller later leaves it where it is.
    open_[places(levels, open_) < task.need] = True
    if band is None:
        now = task.base + home.sum(axis=0)
        load = load_prices.by_height(task.base, now, added=int(task.need.sum()), most=rows)
    elif soft:
        load = load_prices.priced(band.low, band.high, task.base, most=rows, units=_SOFT_UNITS, grades=_SOFT_GRADES)
        load = Slots(least=load.least, size=load.size, price=load.price * step)
    else:
        load = load_prices.limited(band.low, band.high, task.base)
        if even is not None:
            total = even.total - np.bincount(even.pool, weights=task.base).astype(np.int64)
            load = replace(load, pool=even.pool, total=total)
    problem = Placement(
        need=task.need,
        cost=cost,
        home=home,
        open=open_,
        levels=levels,
        slots=load,
        crossing=crossing,
        leader=task.leader(layout) if leader_worth else None,
        leader_worth=leader_worth,
    )
    groups = None
    if request.group_spread and band is not None and max(rows, len(layout.groups)) * receivers <= MAX_PAIRS:
        groups = group_bands(layout, task, band.share, request.tolerance.get("count", 0.0))
        problem = replace(problem, group=groups.of, group_room=groups.rooms(), group_price=2 * step)
    return _Instance(
        problem=problem,
        task=task,
        size=size,
        disk_room=room,
        band=band,
        groups=groups,
        precise=shift == 0,
        words=layout.words,
    )


def _costs(size: NDArray[np.int64], receivers: int) -> NDArray[np.int64]:
    """Combine bytes and moves into one cost in which bytes dominate.

    A cycle visits each receiver once, so it changes the number of moves by less than `receivers` + 1.
    """
    return size * _dominance_factor(receivers) + 1


def _dominance_factor(receivers: int) -> np.int64:
    """Return a factor larger than the gain of any cycle whose edges each gain 1."""
    return np.int64(1 << (receivers + 1).bit_length())


def _solve_cheapest(problem: Placement, *, independent: bool) -> tuple[Placed | None, str]:
    """Return the cheapest placement, ignoring crossing levels, and the name of the method used.

    A large network is solved over a subset of its arcs and then proven over all. `independent` means that rows do not
    compete, so each row's own minimum is the proof.
    """
    problem = replace(problem, crossing=())
    placed = None
    if problem.open.size > MAX_ARCS and problem.group is None:
        placed = solve(problem, _sampled_arcs(problem) if independent else _likely_arcs(problem))
    if placed is not None:
        method = "minimum-cost flow over the likely arcs, proved over all"
    else:
        method = "minimum-cost flow"
        placed = solve(problem)
        if placed is None or placed.proved or problem.group is not None:
            return placed, method
    if independent:
        least = ((placed.at & ~problem.home).sum(axis=1) <= _forced(problem)).all()
        return replace(placed, proved=bool(least)), method
    at, proved = cancel_cycles(problem, placed.at, max_cycles=MAX_CYCLES)
    return Placed(at=at, proved=proved), method


def _sampled_arcs(problem: Placement) -> NDArray[np.bool_]:
    """Return each row's current arcs plus a sample of about _CHOICES receivers."""
    rows, receivers = problem.open.shape
    every = max(receivers // _CHOICES, 1)
    arcs = pair_hash(np.arange(rows)[:, None], np.arange(receivers)[None, :]) % every == 0
    arcs |= problem.home
    for level in problem.levels:
        # A row that does not fit within its sample gets all arcs.
        near = np.minimum(domain_counts(arcs & problem.open, level.of, level.room.shape[1]), level.room).sum(axis=1)
        arcs[near < problem.need] = True
    return arcs


def _forced(problem: Placement) -> NDArray[np.int64]:
    """Return how many copies of each row must be added, whatever the other rows do."""
    stay = np.minimum(problem.home.sum(axis=1), problem.need)
    for level in problem.levels:
        at_home = domain_counts(problem.home, level.of, level.room.shape[1])
        hard = np.minimum(at_home, level.room).sum(axis=1)
        stay = np.where(level.price < LIMIT, stay, np.minimum(stay, hard))
    return problem.need - stay


def _likely_arcs(problem: Placement) -> NDArray[np.bool_]:
    """Return the arcs that a good plan probably uses: small copies from overloaded to underloaded nodes."""
    home = problem.home
    load = home.sum(axis=0)
    free = problem.slots.price <= 0
    most = problem.slots.least + (problem.slots.size * free).sum(axis=1)
    likely = home.copy()
    for receiver in np.flatnonzero(load > problem.slots.least):
        rows = np.flatnonzero(home[:, receiver])
        excess = max(int(load[receiver] - most[receiver]), 0)
        leaving = rows[np.argsort(problem.cost[rows], kind="stable")][: excess * 3 // 2 + 50]
        likely[leaving] |= (load < most)[None, :]
    likely[home.sum(axis=1) < problem.need] = True
    for level in problem.levels:
        counts = domain_counts(home, level.of, level.room.shape[1])
        likely[(counts > level.room).any(axis=1)] = True
    return likely


def _spread(problem: Placement, placed: Placed, words: Terms, *, independent: bool) -> tuple[Placed, str]:
    """Spread rows over update domains that cross zones, which a single flow cannot express.

    Independent rows are each solved exactly. Otherwise, the arcs that caused a violation are closed and the flow is
    solved again, followed by cycle canceling. That is proven optimal only if it costs no more than ignoring update
    domains.
    """
    if independent:
        (level,) = problem.crossing
        crowded = (domain_counts(placed.at, level.of, level.room.shape[1]) > level.room).any(axis=1)
        at = place_alone(problem, placed.at, np.flatnonzero(crowded))
        method = f"minimum-cost flow, per {words.row} where update domains cross {words.zones}"
        return replace(placed, at=at), method
    bound, proved = total_cost(replace(problem, crossing=()), placed.at), placed.proved
    best, least = placed.at, total_cost(problem, placed.at)
    open_ = problem.open.copy()
    for _ in range(_ROUNDS):
        if least == bound:
            break
        at = placed.at
        for level in problem.crossing:
            counts = domain_counts(at, level.of, level.room.shape[1])
            for domain in range(counts.shape[1]):
                inside = level.of == domain
                rows = np.flatnonzero(counts[:, domain] > level.room[:, domain])
                if not len(rows):
                    continue
                # Close the arcs of new copies. If all copies were there before, close those beyond the limit.
                arrived = at[rows] & ~problem.home[rows] & inside
                stay = at[rows] & problem.home[rows] & inside
                stay &= np.cumsum(stay, axis=1) > level.room[rows, domain][:, None]
                closed = np.where(arrived.any(axis=1)[:, None], inside & ~problem.home[rows], stay)
                open_[rows] &= ~closed
        none = open_.sum(axis=1) < problem.need
        open_[none] = problem.open[none]
        resolved, _ = _solve_cheapest(replace(problem, open=open_), independent=False)
        if resolved is None:
            break
        placed = resolved
        cost = total_cost(problem, placed.at)
        if cost < least:
            best, least = placed.at, cost
    at, _ = cancel_cycles(problem, best, max_cycles=MAX_CYCLES)
    done = proved and total_cost(problem, at) == bound
    method = f"minimum-cost flow, then exchanges for update domains that cross {words.zones}"
    return Placed(at=at, proved=done), method


def _within_disks(case: _Instance, placed: Placed, method: str) -> tuple[Placed, str]:
    """Close arcs and solve again until each node's additions fit its disks.

    Disk capacity is a knapsack constraint, so a plan that costs more than the unconstrained one is not called optimal.
    """
    problem, size, room = case.problem, case.size, case.disk_room
    free_cost = total_cost(problem, placed.at)
    for _ in range(_ROUNDS):
        added = placed.at & ~problem.home
        over = np.flatnonzero(size @ added > room)
        if not len(over):
            break
        open_ = problem.open.copy()
        for receiver in over:
            rows = np.flatnonzero(added[:, receiver])
            rows = rows[np.argsort(size[rows], kind="stable")]
            open_[rows[np.cumsum(size[rows]) > room[receiver]], receiver] = False
        short = places(problem.levels, open_) < problem.need
        open_[short] = problem.open[short]
        problem = replace(problem, open=open_)
        resolved, _ = _solve_cheapest(problem, independent=case.band is None)
        if resolved is None:
            break
        if problem.crossing:
            resolved, _ = _spread(problem, resolved, case.words, independent=case.band is None)
        placed = Placed(at=resolved.at, proved=placed.proved and total_cost(problem, resolved.at) == free_cost)
        method = "minimum-cost flow, arcs closed where disks would fill"
    return placed, method


def _bound(case: _Instance, placed: Placed) -> Bound:
    problem, load = case.problem, case.problem.home.sum(axis=0)
    forced = _forced(problem)
    inflow = int(np.maximum(problem.slots.least - load, 0).sum())
    floor_moves, floor_bytes = max(int(forced.sum()), inflow), int(forced @ case.size)
    if not placed.proved:
        why = f"{case.words.copies} that must leave or be added, or are missing on {case.words.nodes} below their band"
        return Bound(moved_copies=floor_moves, moved_bytes=floor_bytes, why=why)
    moved = (placed.at & ~problem.home).sum(axis=1)
    return Bound(moved_copies=floor_moves, moved_bytes=int(moved @ case.size), why="an exact minimum-cost flow")


def _uneven_groups(layout: Layout, request: Request, case: _Instance, at: NDArray[np.bool_]) -> list[str]:
    """Describe the groups that the plan does not spread evenly."""
    if not request.group_spread:
        return []
    if case.groups is not None:
        return case.groups.uneven(layout, case.task, at)
    if case.band is None:
        return [f"{case.words.groups} are spread only when counts are balanced"]
    terms = case.words
    return [
        (
            f"{terms.groups} are not spread: there are more than {MAX_PAIRS} pairs of {terms.row} or "
            f"{terms.group} and {terms.node}"
        )
    ]


def _residual(
    layout: Layout,
    request: Request,
    topology: rules.Domains,
    case: _Instance,
    at: NDArray[np.bool_],
    copies: NDArray[np.int16],
) -> list[str]:
    """Describe what the plan does not achieve."""
    out, terms = [], layout.words
    factors = rules.wanted_factors(layout, request)
    ids = layout.nodes.ids[case.task.receivers]
    for name, domain, sizes in (
        (terms.zone, topology.zone, topology.zone_sizes),
        ("update domain", topology.update, topology.update_sizes),
    ):
        caps = rules.allowed_caps(layout.copies, factors, topology, domain, sizes)
        crowded = int((rules.violations(copies, domain, caps) > 0).sum())
        if crowded:
            out.append(f"{crowded} {terms.rows} have more {terms.copies} in one {name} than an even spread would")
    if case.band is not None:
        load = case.task.base + at.sum(axis=0)
        off = np.flatnonzero((load < case.band.low) | (load > case.band.high))
        if len(off):
            first = off[0]
            out.append(
                f"{len(off)} {terms.nodes} end outside of the counts that {terms.zones} and pins permit; "
                f"{terms.node} {ids[first]}"
                f" with {load[first]} {terms.copies}, outside of {case.band.low[first]} to {case.band.high[first]}"
            )
        elif (
            case.band.high.max(initial=0) - case.band.low.min(initial=2**60) > 1
            and request.tolerance.get("count", 0.0) <= 0
        ):
            out.append(
                f"counts range from {load.min()} to {load.max()}, because {terms.zones}, factors or fixed "
                f"{terms.copies} prevent a more even result"
            )
    return out
