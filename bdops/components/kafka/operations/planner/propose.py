"""Validate a request, choose the solver, and fit the result to the budget."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import NoReturn

import numpy as np
from numpy.typing import NDArray

from bdops.core.shell import command
from bdops.core.units import format_list, format_size, plural
from bdops.errors import Refused, UsageError
from bdops.placement.capacity import disk_room, without_room
from bdops.placement.domains import (
    Domains,
    allowed_caps,
    domains,
    drop_lagging_copies,
    free_rows,
    requested_band,
    row_caps,
    spread_caps,
    violations,
    wanted_factors,
)
from bdops.placement.figures import changes, imbalance, loads_after, loads_before, shares_of
from bdops.placement.model import Bound, Layout, Measure, Request, Solution
from bdops.placement.rows import any_in, count_in, pad_to_width
from bdops.placement.workspace import name_nodes

EXACT_PAIRS = 7_000_000
EXACT_PAIRS_INDEPENDENT = 15_000_000
"""The largest product of partitions and receivers for the exact flow.

The first applies when counts are balanced; beyond it the flow takes minutes and gigabytes. The second applies when
partitions do not compete, so that a subset of the arcs is enough.
"""

SEARCH_STEPS = 8
"""The bisection steps in the search for the best plan within a budget, which resolve 1/256 of the imbalance."""

SETTLING_ROUNDS = 4
"""The maximum number of times that a plan is continued from where it fell short."""

_NO_SPACE_HINT = "Free some space, add brokers, or allow fuller disks with --watermark 95%. See `bdops kafka log-dirs`."

DEFAULT_TOLERANCE: dict[Measure, float] = {"count": 0.0, "leaders": 0.0, "bytes": 0.05, "bytes-in": 0.05}


@dataclass(frozen=True, slots=True, kw_only=True)
class FrontierPoint:
    """One point of the trade-off between the imbalance of the first measure and the amount moved."""

    tolerance: float
    imbalance: float
    moved_replicas: int
    moved_bytes: int


def propose(layout: Layout, request: Request) -> Solution:
    """Return the plan for a request, within its budget. What it cannot achieve is listed in `residual`.

    Raises UsageError for an impossible request, and Refused if the disks cannot take what must move.
    """
    request, notes = validate_request(layout, request)
    unbounded = replace(request, max_moves=None, max_move_bytes=None)
    if request.max_moves is None and request.max_move_bytes is None:
        _require_space(layout, request)
    plan = _solve(layout, unbounded)
    if _fits(layout, plan, request):
        plan = _with_all_that_must_move(layout, request, plan)
    else:
        plan = _within_budget(layout, unbounded, request)
    messages = (*_rack_notes(layout, request, plan), *_idle_broker_notes(layout, request, plan))
    messages += (*_replacement_notes(layout, request, plan), *_writes_paused_by_moves(layout, plan))
    return replace(plan, residual=(*notes, *messages, *plan.residual))


def _rack_notes(layout: Layout, request: Request, plan: Solution) -> list[str]:
    """Describe what the plan does about partitions with too many replicas in one rack."""
    where, factors = domains(layout, request), wanted_factors(layout, request)
    if not (layout.nodes.zone >= 0).any():
        return []
    caps = spread_caps(layout.copies, factors, where, where.zone, where.zone_sizes)
    free = free_rows(layout, request)
    if messages := _crowding_note(layout, request, where, plan):
        return [messages]
    after = free & (violations(plan.copies, where.zone, caps) > 0)
    if not request.repair_zones:
        remaining = int(after.sum())
        subject = (
            f"{plural(remaining, 'partition')} {'has' if remaining == 1 else 'have'} more replicas in one rack "
            f"than needed"
        )
        return [f"{subject}, which the plan does not change: add --repair-racks"] if remaining else []
    change = changes(layout, plan.copies)
    alone = free & ~_must_change(layout, request, layout.copies) & (violations(layout.copies, where.zone, caps) > 0)
    repaired = (alone & ~after)[change.rows]
    copies = change.added.sum(axis=1)[repaired]
    if not copies.sum():
        return []
    size = format_size(int(copies @ layout.size_bytes[change.rows[repaired]]))
    return [f"{plural(int(copies.sum()), 'moved replica')} ({size}) only spread partitions over racks"]


def _crowding_note(layout: Layout, request: Request, where: Domains, plan: Solution) -> str | None:
    """Warn if the plan concentrates replicas in a rack because no broker of their own rack may take them."""
    present = layout.nodes.live & ~where.leaving
    caps = row_caps(wanted_factors(layout, request), np.bincount(where.zone[present], minlength=len(where.zone_sizes)))
    excess = violations(plan.copies, where.zone, caps) > violations(layout.copies, where.zone, caps)
    rows = np.flatnonzero(excess & free_rows(layout, request))
    if not len(rows):
        return None
    before = layout.copies[rows]
    lost = np.unique(layout.nodes.zone[before[(before >= 0) & where.leaving[before]]])
    racks = format_list((layout.nodes.zones[zone] for zone in lost if zone >= 0), 3)
    messages = (
        f"{plural(len(rows), 'partition')} will have more replicas in one rack than now, and can lose them together"
    )
    if not racks:
        return messages
    advice = "name one with --to" if request.to else "exclude fewer"
    return f"{messages}: no broker of rack {racks} may take one. If there is another broker there, {advice}"


def _idle_broker_notes(layout: Layout, request: Request, plan: Solution) -> list[str]:
    """Warn of brokers that receive replicas but lead none, such as new and replacement brokers."""
    if "leaders" in request.balance:
        return []
    receives = changes(layout, plan.copies).in_bytes > 0
    leads = np.bincount(plan.copies[:, 0], minlength=len(layout.nodes))
    fair = len(layout) >= int(domains(layout, request).receivers.sum())
    idle = np.flatnonzero(receives & (leads == 0)) if fair else ()
    if not len(idle):
        return []
    return [f"broker {name_nodes(layout, idle)} will lead nothing: run `bdops kafka leaders balance` afterwards"]


def _replacement_notes(layout: Layout, request: Request, plan: Solution) -> list[str]:
    """Warn if a drain fills old brokers although an empty one could take over, because it balances counts."""
    if not request.drain or request.to or request.balance:
        return []
    receives = changes(layout, plan.copies).in_bytes > 0
    empty = np.bincount(layout.copies[layout.copies >= 0], minlength=len(layout.nodes)) == 0
    if not (receives & empty).any() or not (receives & ~empty).any():
        return []
    new = ",".join(map(str, layout.nodes.ids[receives & empty]))
    old = name_nodes(layout, np.flatnonzero(receives & ~empty))
    return [f"replicas also go to broker {old}, by count and not by size. To replace a broker, use --to {new}"]


def propose_leaders(layout: Layout, request: Request) -> Solution:
    """Return a plan that changes only leaders. Raises UsageError."""
    from bdops.components.kafka.operations.planner.leaders import place_leaders

    request, notes = validate_request(layout, replace(request, balance=request.balance or ("leaders",)))
    placed = place_leaders(layout, layout.copies, request)
    return Solution(
        copies=placed.replicas,
        bound=Bound(moved_copies=0, moved_bytes=0, why="no replica moves"),
        optimal=placed.optimal,
        method=f"flow of leaders: {placed.changes} changes, lower bound {placed.least_changes}",
        residual=(*notes, *placed.residual),
    )


def frontier(layout: Layout, request: Request, points: int = 8) -> list[FrontierPoint]:
    """Return the trade-off between bytes moved and the imbalance of the first measure, most balanced first.

    Dominated points are omitted, and budgets are ignored. Raises UsageError.
    """
    request, _ = validate_request(layout, replace(request, max_moves=None, max_move_bytes=None))
    if not request.balance:
        raise UsageError("--frontier needs a measure to balance", hint="--balance bytes")
    measure = request.balance[0]
    shares = shares_of(layout, request, measure)
    candidates = []
    for step in range(points):
        widened = _widened(layout, request, step / max(points - 1, 1))
        replicas = _solve(layout, widened).copies
        change = changes(layout, replicas)
        candidates.append(
            FrontierPoint(
                tolerance=widened.tolerance[measure],
                imbalance=imbalance(loads_after(layout, replicas)[measure], shares),
                moved_replicas=change.moved_copies,
                moved_bytes=change.moved_bytes,
            )
        )
    best: list[FrontierPoint] = []
    for point in sorted(candidates, key=lambda p: (p.imbalance, p.moved_bytes, p.tolerance)):
        if not best or point.moved_bytes < best[-1].moved_bytes:
            best.append(point)
    return best


def validate_request(layout: Layout, request: Request) -> tuple[Request, tuple[str, ...]]:
    """Validate a request and fill in its defaults. Also return notes on what must be left out. Raises UsageError.

    Rows without a replica on a live broker are pinned, because there is no source to copy from.
    """
    _check_values(layout, request)
    orphans = ~layout.nodes.live[layout.copies] & (layout.copies >= 0)
    dead = count_in(orphans) == layout.factors
    notes = []
    if dead.any():
        names = format_list((layout.row_name(int(row)) for row in np.flatnonzero(dead)), 3)
        subject = f"{plural(int(dead.sum()), 'partition')} {'has' if dead.sum() == 1 else 'have'}"
        notes.append(f"{subject} no replica on a live broker and {'stays' if dead.sum() == 1 else 'stay'}: {names}")
        request = replace(request, pinned=dead if request.pinned is None else request.pinned | dead)
    notes += _dead_broker_notes(layout, request)
    notes += _busy_notes(layout, request)
    notes += _writes_at_risk(layout, request)
    tolerance = {m: request.tolerance.get(m, DEFAULT_TOLERANCE[m]) for m in request.balance}
    request = replace(request, tolerance=tolerance)
    where = domains(layout, request)
    if not where.receivers.any() and (request.balance or request.drain or request.factors):
        _refuse("no broker is left to receive replicas: all are dead, draining or excluded", "Drain fewer brokers.")
    _check_broker_count(layout, request, where)
    return request, tuple(notes)


def _dead_broker_notes(layout: Layout, request: Request) -> list[str]:
    """Warn of dead brokers that keep their replicas, because balancing the others does not replace them."""
    held = np.bincount(layout.copies[layout.copies >= 0], minlength=len(layout.nodes))
    down = np.flatnonzero(~layout.nodes.live & (held > 0))
    remaining = [int(n) for n in down if n not in request.drain]
    if not remaining or not {"bytes", "count"}.intersection(request.balance):
        return []
    names = name_nodes(layout, remaining, len(remaining))
    subject = plural(int(held[remaining].sum()), "replica")
    drain = f"`{command('bdops kafka drain', names.replace(' ', ''))}`"
    return [f"broker {names} is down and keeps {subject}. If it is permanently gone, run {drain}"]


def _busy_notes(layout: Layout, request: Request) -> list[str]:
    """Name the requested partitions that are skipped because they are already being moved."""
    if layout.busy is None:
        return []
    settled = replace(layout, busy=None)
    requested = (wanted_factors(settled, request) != layout.factors) | (
        domains(layout, request).leaving[layout.copies] & (layout.copies >= 0)
    ).any(axis=1)
    remaining = np.flatnonzero(requested & layout.busy & free_rows(settled, request))
    if not len(remaining):
        return []
    names = format_list((layout.row_name(int(row)) for row in remaining), 3)
    messages = f"skipped, because they are already being moved: {names}; plan again when those moves have ended"
    held = layout.copies[remaining]
    if (~layout.nodes.live[held] & (held >= 0)).any():
        messages += ". A move to a dead broker never ends: find it with `bdops kafka check`, and cancel it first"
    return [messages]


def _writes_at_risk(layout: Layout, request: Request) -> list[str]:
    """Warn of topics whose new replication factor does not exceed min.insync.replicas."""
    if layout.min_in_sync is None:
        return []
    changed = np.flatnonzero(layout.factors != wanted_factors(layout, request))
    by_minimum: dict[tuple[int, bool], list[str]] = {}
    for topic in np.unique(layout.group_of()[changed]).tolist():
        factor, minimum = request.factors[topic], int(layout.min_in_sync[topic])
        if factor <= minimum:
            by_minimum.setdefault((minimum, factor < minimum), []).append(layout.groups[topic])
    return [
        f"{format_list(topics, 3)}: fewer replicas than min.insync.replicas ({minimum}): writes with "
        f"acks=all will fail when any of their brokers stops, and always before Kafka 3.7"
        if fewer
        else f"{format_list(topics, 3)}: as many replicas as min.insync.replicas ({minimum}): writes with "
        f"acks=all will fail when any of their brokers stops"
        for (minimum, fewer), topics in by_minimum.items()
    ]


def _writes_paused_by_moves(layout: Layout, plan: Solution) -> list[str]:
    """Warn where a move raises the cap on min.insync.replicas: new replicas count before they are in sync."""
    if layout.min_in_sync is None:
        return []
    change = changes(layout, plan.copies)
    rows = change.rows[change.added.any(axis=1)]
    topics = layout.group_of()[rows]
    names = [layout.groups[t] for t in np.unique(topics[layout.factors[rows] < layout.min_in_sync[topics]])]
    if not names:
        return []
    cause = f"{format_list(names, 3)}: min.insync.replicas is above the replica count"
    return [f"{cause}, so writes with acks=all fail while a partition is copied. Lower it first"]


def _check_values(layout: Layout, request: Request) -> None:
    count = len(layout.nodes)
    for broker in sorted(request.drain | request.exclude | request.to):
        if not 0 <= broker < count:
            _refuse(f"there is no broker with index {broker}", f"there are {count}")
    for topic, factor in sorted(request.factors.items()):
        if not 0 <= topic < len(layout.groups):
            _refuse(f"there is no topic with index {topic}", f"there are {len(layout.groups)}")
        if factor < 1:
            _refuse(f"{layout.groups[topic]}: a replication factor of {factor}", "It must be at least 1.")
    if not 0 < request.watermark <= 1:
        _refuse(f"a watermark of {request.watermark:.0%}", "It must be between 1% and 100%.")
    for measure, tolerance in request.tolerance.items():
        if not 0 <= tolerance < 1e6:
            _refuse(f"a tolerance of {tolerance} for {measure}", "Use a percentage, such as 5%.")
    if "bytes-in" in request.balance and layout.bytes_in is None:
        _refuse(
            "write rates are unknown, so they cannot be balanced", "Use --rates-since FILE, or a layout with bytes_in."
        )
    for unit, budget in (("replicas", request.max_moves), ("bytes", request.max_move_bytes)):
        if budget is not None and budget < 0:
            _refuse(f"a budget of {budget} {unit}", "It must not be negative.")


def _check_broker_count(layout: Layout, request: Request, where: Domains) -> None:
    """Raise UsageError if a row needs more brokers than are available."""
    factors = wanted_factors(layout, request)
    present = layout.copies >= 0
    kept = count_in(where.holding[layout.copies] & present)
    leaving = any_in(where.leaving[layout.copies] & present)
    free = free_rows(layout, request)
    short = free & (leaving | (factors > layout.factors)) & (factors - kept > int(where.receivers.sum()))
    if short.any():
        row = int(short.argmax())
        _refuse(
            f"{layout.row_name(row)} is to have {plural(int(factors[row]), 'replica')}, and only"
            f" {plural(int(where.receivers.sum()) + int(kept[row]), 'broker')} can hold one"
            f" ({plural(int(short.sum()), 'partition')} in all)",
            "Name more brokers with --to."
            if request.to
            else "Drain or exclude fewer brokers, or lower the replication factor first.",
        )


def _refuse(message: str, hint: str) -> NoReturn:
    raise UsageError(message, hint=hint)


def _solve(layout: Layout, request: Request) -> Solution:
    """Return the plan without a budget, with its leaders placed."""
    from bdops.components.kafka.operations.planner.leaders import place_leaders

    if _suits_exact_solver(layout, request):
        from bdops.placement.exact import propose_exact

        plan = propose_exact(drop_lagging_copies(layout, request), request)
    else:
        plan = _solve_until_stable(drop_lagging_copies(layout, request), request)
    plan = _revert_without_space(layout, request, plan)
    placed = place_leaders(layout, plan.copies, request)
    return replace(
        plan,
        copies=placed.replicas,
        optimal=plan.optimal and placed.optimal,
        residual=(*plan.residual, *placed.residual),
    )


def _revert_without_space(layout: Layout, request: Request, plan: Solution) -> Solution:
    """Revert the moves for which no disk has space."""
    remaining, full = without_room(layout, request, plan.copies, _must_change(layout, request, layout.copies))
    if not len(remaining):
        return plan
    width = max(layout.copies.shape[1], plan.copies.shape[1])
    replicas = pad_to_width(plan.copies, width).copy()
    replicas[remaining] = pad_to_width(layout.copies[remaining], width)
    messages = (
        f"{plural(len(remaining), 'partition')} will not move: broker {name_nodes(layout, full.tolist())} has "
        f"no space below the watermark of {request.watermark:.0%}"
    )
    return replace(plan, copies=replicas, optimal=False, residual=(*plan.residual, messages))


def _must_change(layout: Layout, request: Request, replicas: NDArray[np.int16]) -> NDArray[np.bool_]:
    """Mark the rows that must change, because of a drain or a new replication factor."""
    leaving = any_in(np.append(domains(layout, request).leaving, False)[replicas])
    resized = count_in(replicas >= 0) != wanted_factors(layout, request)
    return free_rows(layout, request) & (leaving | resized)


def _with_all_that_must_move(layout: Layout, request: Request, plan: Solution) -> Solution:
    """Return the plan or, if required moves did not fit, one with only those. Raises Refused if there is none."""
    from bdops.components.kafka.operations.planner.leaders import place_leaders
    from bdops.placement.full_disks import search_placement

    undone = np.flatnonzero(_must_change(layout, request, plan.copies))
    if not len(undone):
        return plan
    replicas = search_placement(layout, request, _must_change(layout, request, layout.copies))
    if replicas is not None and _fits(layout, replace(plan, copies=replicas), request):
        placed = place_leaders(layout, replicas, request)
        messages = ("the disks are too full for any balancing",) if request.balance else ()
        method = "a search for replicas that fit the disks"
        return replace(
            plan, copies=placed.replicas, method=method, optimal=False, residual=(*messages, *placed.residual)
        )
    _refuse_without_space(layout, request, plan, undone)
    return plan


def _require_space(layout: Layout, request: Request) -> None:
    """Raise Refused early if the required moves exceed the free space of all disks together."""
    where = domains(layout, request)
    staying = count_in((layout.copies >= 0) & ~where.leaving[layout.copies])
    new = np.where(free_rows(layout, request), np.maximum(wanted_factors(layout, request) - staying, 0), 0)
    needed, space = int(new @ layout.size_bytes), sum(disk_room(layout, request)[where.receivers].tolist())
    if needed > space:
        receivers = name_nodes(layout, np.flatnonzero(where.receivers).tolist())
        raise Refused(
            f"the disks have no space for {plural(int((new > 0).sum()), 'partition')} that must move: "
            f"{format_size(needed)} must be copied, and broker {receivers} can take {format_size(space)} below the "
            f"watermark of {request.watermark:.0%}",
            hint=_NO_SPACE_HINT,
            code="KAFKA_MOVE_DISK",
        )


def _refuse_without_space(layout: Layout, request: Request, plan: Solution, undone: NDArray[np.int64]) -> None:
    """Raise Refused if a lack of space blocks the rows, naming the broker that comes closest."""
    row = int(undone[np.argmax(layout.size_bytes[undone])])
    space = disk_room(layout, request) - changes(layout, plan.copies).in_bytes
    may = domains(layout, request).receivers.copy()
    may[plan.copies[row][plan.copies[row] >= 0]] = False
    full = np.flatnonzero(may & (space < layout.size_bytes[row]))
    if not len(full):
        return
    broker = full[np.argmax(space[full])]
    raise Refused(
        f"the disks have no space for {plural(len(undone), 'partition')} that must move: broker "
        f"{layout.nodes.ids[broker]} can take {format_size(max(0, int(space[broker])))} more below the watermark of "
        f"{request.watermark:.0%}, and {layout.row_name(row)} has {format_size(int(layout.size_bytes[row]))}",
        hint=_NO_SPACE_HINT,
        code="KAFKA_MOVE_DISK",
    )


def _suits_exact_solver(layout: Layout, request: Request) -> bool:
    """Return whether the exact solver supports the request and its size."""
    from bdops.placement.task import task_of

    if {"bytes", "bytes-in"} & set(request.balance):
        return False
    most = EXACT_PAIRS if "count" in request.balance else EXACT_PAIRS_INDEPENDENT
    where = domains(layout, request)
    receivers = int(where.receivers.sum())
    return len(layout) * receivers <= most or len(task_of(layout, request, where).rows) * receivers <= most


def _solve_until_stable(layout: Layout, request: Request) -> Solution:
    """Run the approximate solver until it converges.

    A load that cannot reach its band must not be shuffled by every further plan. So a plan that is no better than the
    layout is discarded, and one that falls short is continued until it stops improving.
    """
    from bdops.placement.approximate import propose_bytes

    width = max(layout.copies.shape[1], *request.factors.values(), 1)
    best = propose_bytes(layout, request)
    if _violations(layout, request, best.copies) >= _violations(layout, request, layout.copies):
        return replace(best, copies=pad_to_width(layout.copies, width))
    for _ in range(SETTLING_ROUNDS):
        # Evaluate from the plan's end state, because shares change once brokers have lost replicas.
        after = replace(
            layout,
            copies=best.copies,
            leader=best.copies[:, 0].copy(),
            dirs=None,
            late=None,
            promised=changes(layout, best.copies).in_bytes,
        )
        reached = _violations(after, request, after.copies)
        if not any(reached):
            break
        further = propose_bytes(after, request)
        if _violations(after, request, further.copies) >= reached:
            break
        best = replace(best, copies=further.copies, optimal=False, residual=further.residual)
    return best


def _violations(layout: Layout, request: Request, replicas: NDArray[np.int16]) -> tuple[float, ...]:
    """Return a plan's distance from the request, the most serious violation first. All values are 0 if it is met."""
    where = domains(layout, request)
    free, factors = free_rows(layout, request), wanted_factors(layout, request)
    rows, present = replicas[free], replicas[free] >= 0
    wanted = factors[free]
    faults = [
        float((where.leaving[rows] & present).sum()),
        float(np.abs(count_in(present) - wanted).sum()),
        float(
            violations(
                rows, where.zone, allowed_caps(layout.copies[free], wanted, where, where.zone, where.zone_sizes)
            ).sum()
        ),
    ]
    carried = loads_after(layout, replicas)
    for measure in request.balance:
        if measure != "leaders":
            low, high = requested_band(request, measure, shares_of(layout, request, measure), where.receivers)
            outside = np.maximum(carried[measure] - high, low - carried[measure])
            faults.append(float(np.maximum(outside, 0)[where.receivers].sum()))
    return tuple(faults)


def _fits(layout: Layout, plan: Solution, request: Request) -> bool:
    change = changes(layout, plan.copies)
    return (request.max_moves is None or change.moved_copies <= request.max_moves) and (
        request.max_move_bytes is None or change.moved_bytes <= request.max_move_bytes
    )


def _widened(layout: Layout, request: Request, part: float) -> Request:
    """Relax every tolerance by a fraction of the distance to the current imbalance."""
    before = loads_before(layout)
    tolerance = {}
    for measure in request.balance:
        requested = request.tolerance[measure]
        now = max(imbalance(before[measure], shares_of(layout, request, measure)), requested)
        tolerance[measure] = requested + part * (now - requested)
    return replace(request, tolerance=tolerance)


def _within_budget(layout: Layout, request: Request, budget: Request) -> Solution:
    """Return the most balanced plan within a budget that the full plan exceeds.

    This bisects the tolerance, so a larger budget never gives a worse plan.
    """
    forced = _solve(layout, replace(request, balance=(), tolerance={}))
    if not _fits(layout, forced, budget):
        return _truncate_to_budget(layout, request, forced, budget)
    best, reached = forced, 1.0
    low, high = 0.0, 1.0
    for _ in range(SEARCH_STEPS):
        middle = (low + high) / 2
        plan = _solve(layout, _widened(layout, request, middle))
        if _fits(layout, plan, budget):
            best, reached, high = plan, middle, middle
        else:
            low = middle
    widened = _widened(layout, request, reached).tolerance
    messages = ", ".join(f"{m} to {widened[m]:.1%}, not {request.tolerance[m]:.1%}" for m in request.balance)
    return replace(
        best,
        optimal=False,
        method=f"{best.method}; the smallest tolerance whose plan fits the budget",
        residual=(*best.residual, f"within {_describe_budget(budget)}: {messages}"),
    )


def _truncate_to_budget(layout: Layout, request: Request, forced: Solution, budget: Request) -> Solution:
    """Keep the required changes that fit the budget: requested ones before repairs, and small ones first."""
    change = changes(layout, forced.copies)
    copies = change.added.sum(axis=1)
    cost = copies * layout.size_bytes[change.rows]
    where = domains(layout, request)
    old = layout.copies[change.rows]
    leaving = (where.leaving[old] & (old >= 0)).any(axis=1)
    resized = wanted_factors(layout, request)[change.rows] != layout.factors[change.rows]
    order = np.lexsort((change.rows, cost, ~(leaving | resized)))
    most_moves = np.inf if budget.max_moves is None else budget.max_moves
    most_bytes = np.inf if budget.max_move_bytes is None else budget.max_move_bytes
    fits = (np.cumsum(copies[order]) <= most_moves) & (np.cumsum(cost[order]) <= most_bytes)
    remaining = change.rows[order[~fits]]
    done = f"{int(fits.sum())} of the {plural(len(order), 'partition')} that must change do so"
    messages = f"within {_describe_budget(budget)}, {done}; nothing is balanced"
    width = max(layout.copies.shape[1], forced.copies.shape[1])
    replicas = pad_to_width(forced.copies, width).copy()
    replicas[remaining] = pad_to_width(layout.copies[remaining], width)
    return replace(
        forced,
        copies=replicas,
        bound=Bound(moved_copies=0, moved_bytes=0, why="none for a part of a plan"),
        optimal=False,
        method=f"{forced.method}; the part that fits the budget",
        residual=(*forced.residual, messages),
    )


def _describe_budget(budget: Request) -> str:
    parts = []
    if budget.max_moves is not None:
        parts.append(plural(budget.max_moves, "replica"))
    if budget.max_move_bytes is not None:
        parts.append(format_size(budget.max_move_bytes))
    return f"the budget of {' and '.join(parts)}"
