"""From a request to a proposal: is it possible at all, which planner makes it, and what fits a budget."""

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
    domains,
    first_gone,
    free_rows,
    lasting_caps,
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
EXACT_PAIRS_APART = 15_000_000
"""Partitions in question times receivers up to which the exact flow is built: with counts to be evened out, where it
takes minutes and gigabytes beyond; and where partitions do not compete, so that a part of the arcs is enough."""

SEARCH_STEPS = 8
"""Halvings of the tolerance in search of the best plan within a budget: to 1/256 of the present imbalance."""

SETTLING_ROUNDS = 4
"""How often at most a plan that falls short is gone on with. One that does not fall short costs no further round."""

_MORE_ROOM = "free some space, or add brokers; --watermark 95% lets disks be fuller; bdops kafka log-dirs shows them"

DEFAULT_TOLERANCE: dict[Measure, float] = {"count": 0.0, "leaders": 0.0, "bytes": 0.05, "bytes-in": 0.05}


@dataclass(frozen=True, slots=True, kw_only=True)
class FrontierPoint:
    """One plan of the curve: how even it makes the first measure asked for, and what it moves for that."""

    tolerance: float
    imbalance: float
    moved_replicas: int
    moved_bytes: int


def propose(layout: Layout, request: Request) -> Solution:
    """The plan for a request, within its budget.

    Raises UsageError when the request cannot be: brokers that are not there, more replicas than brokers, nobody left
    to receive, rates that are not known; Refused when the disks have no room for what has to move. What can be done
    in part is done, and told in `residual`.
    """
    request, notes = possible(layout, request)
    unbounded = replace(request, max_moves=None, max_move_bytes=None)
    if request.max_moves is None and request.max_move_bytes is None:
        _require_room(layout, request)
    plan = _planned(layout, unbounded)
    if _fits(layout, plan, request):
        plan = _with_all_that_must_move(layout, request, plan)
    else:
        plan = _within_budget(layout, unbounded, request)
    told = (*_racks_told(layout, request, plan), *_idle_told(layout, request, plan))
    told += (*_replacement_told(layout, request, plan), *_writes_paused_by_moves(layout, plan))
    return replace(plan, residual=(*notes, *told, *plan.residual))


def _racks_told(layout: Layout, request: Request, plan: Solution) -> list[str]:
    """What the plan does about partitions that have too many copies in a rack, or leaves."""
    where, factors = domains(layout, request), wanted_factors(layout, request)
    if not (layout.nodes.zone >= 0).any():
        return []
    caps = spread_caps(layout.copies, factors, where, where.zone, where.zone_sizes)
    free = free_rows(layout, request)
    if told := _crowding_told(layout, request, where, plan):
        return [told]
    after = free & (violations(plan.copies, where.zone, caps) > 0)
    if not request.repair_zones:
        left = int(after.sum())
        many = f"{plural(left, 'partition')} {'has' if left == 1 else 'have'} more copies in one rack than needed"
        return [f"{many}, and the plan leaves that: --repair-racks spreads them"] if left else []
    change = changes(layout, plan.copies)
    alone = free & ~_demanded(layout, request, layout.copies) & (violations(layout.copies, where.zone, caps) > 0)
    mended = (alone & ~after)[change.rows]
    copies = change.added.sum(axis=1)[mended]
    if not copies.sum():
        return []
    size = format_size(int(copies @ layout.size_bytes[change.rows[mended]]))
    return [f"of what moves, {plural(int(copies.sum()), 'replica')} ({size}) only spread partitions over racks"]


def _crowding_told(layout: Layout, request: Request, where: Domains, plan: Solution) -> str | None:
    """Whether the plan takes copies out of a rack of their own, as no broker of that rack may have them."""
    there = layout.nodes.live & ~where.leaving
    caps = row_caps(wanted_factors(layout, request), np.bincount(where.zone[there], minlength=len(where.zone_sizes)))
    excess = violations(plan.copies, where.zone, caps) > violations(layout.copies, where.zone, caps)
    rows = np.flatnonzero(excess & free_rows(layout, request))
    if not len(rows):
        return None
    before = layout.copies[rows]
    lost = np.unique(layout.nodes.zone[before[(before >= 0) & where.leaving[before]]])
    racks = format_list((layout.nodes.zones[zone] for zone in lost if zone >= 0), 3)
    told = f"{plural(len(rows), 'partition')} will have more copies in one rack than now, and lose them together"
    if not racks:
        return told
    ways = "name one with --to" if request.to else "exclude fewer"
    return f"{told}: no broker of rack {racks} may take one. Is there another? Then {ways}"


def _idle_told(layout: Layout, request: Request, plan: Solution) -> list[str]:
    """Brokers that get replicas, and lead none of what they hold, as new ones and replacements do."""
    if "leaders" in request.balance:
        return []
    came = changes(layout, plan.copies).in_bytes > 0
    leads = np.bincount(plan.copies[:, 0], minlength=len(layout.nodes))
    fair = len(layout) >= int(domains(layout, request).receivers.sum())
    idle = np.flatnonzero(came & (leads == 0)) if fair else ()
    if not len(idle):
        return []
    return [f"broker {name_nodes(layout, idle)} will lead nothing: bdops kafka leaders balance evens that out"]


def _replacement_told(layout: Layout, request: Request, plan: Solution) -> list[str]:
    """A plain drain goes by counts, so it may fill old brokers though an empty one is there to take over."""
    if not request.drain or request.to or request.balance:
        return []
    came = changes(layout, plan.copies).in_bytes > 0
    empty = np.bincount(layout.copies[layout.copies >= 0], minlength=len(layout.nodes)) == 0
    if not (came & empty).any() or not (came & ~empty).any():
        return []
    new = ",".join(map(str, layout.nodes.ids[came & empty]))
    old = name_nodes(layout, np.flatnonzero(came & ~empty))
    return [f"replicas also go to broker {old}, by their number and not their size. To replace a broker: --to {new}"]


def propose_leaders(layout: Layout, request: Request) -> Solution:
    """The plan that changes leaders alone: no replica moves. Raises UsageError like `propose`."""
    from bdops.components.kafka.operations.planner.leaders import place_leaders

    request, notes = possible(layout, replace(request, balance=request.balance or ("leaders",)))
    placed = place_leaders(layout, layout.copies, request)
    return Solution(
        copies=placed.replicas,
        bound=Bound(moved_copies=0, moved_bytes=0, why="no replica moves"),
        optimal=placed.optimal,
        method=f"flow of leaders: {placed.changes} change, no fewer than {placed.least_changes} can",
        residual=(*notes, *placed.residual),
    )


def frontier(layout: Layout, request: Request, points: int = 8) -> list[FrontierPoint]:
    """The curve of bytes moved against imbalance, from what is asked for to what is forced, best first.

    The imbalance is that of the first measure of `request.balance`. Points that another one beats in both are left
    out. Budgets are not looked at. Raises UsageError like `propose`, and when nothing is to be evened out.
    """
    request, _ = possible(layout, replace(request, max_moves=None, max_move_bytes=None))
    if not request.balance:
        raise UsageError("a frontier is of something that is made even", hint="--balance bytes")
    measure = request.balance[0]
    shares = shares_of(layout, request, measure)
    found = []
    for step in range(points):
        widened = _widened(layout, request, step / max(points - 1, 1))
        replicas = _planned(layout, widened).copies
        change = changes(layout, replicas)
        found.append(
            FrontierPoint(
                tolerance=widened.tolerance[measure],
                imbalance=imbalance(loads_after(layout, replicas)[measure], shares),
                moved_replicas=change.moved_copies,
                moved_bytes=change.moved_bytes,
            )
        )
    best: list[FrontierPoint] = []
    for point in sorted(found, key=lambda p: (p.imbalance, p.moved_bytes, p.tolerance)):
        if not best or point.moved_bytes < best[-1].moved_bytes:
            best.append(point)
    return best


def possible(layout: Layout, request: Request) -> tuple[Request, tuple[str, ...]]:
    """The request with its defaults filled in, and what of it has to be left out, one sentence each.

    Rows of which no copy is on a live broker are pinned: there is nothing to copy them from. Raises UsageError when
    the request as a whole cannot be.
    """
    _check_words(layout, request)
    orphans = ~layout.nodes.live[layout.copies] & (layout.copies >= 0)
    dead = count_in(orphans) == layout.factors
    notes = []
    if dead.any():
        names = format_list((layout.row_name(int(row)) for row in np.flatnonzero(dead)), 3)
        many = f"{plural(int(dead.sum()), 'partition')} {'has' if dead.sum() == 1 else 'have'}"
        notes.append(f"{many} no copy on a live broker and {'stays' if dead.sum() == 1 else 'stay'}: {names}")
        request = replace(request, pinned=dead if request.pinned is None else request.pinned | dead)
    notes += _left_on_dead(layout, request)
    notes += _moving_told(layout, request)
    notes += _writes_at_risk(layout, request)
    tolerance = {m: request.tolerance.get(m, DEFAULT_TOLERANCE[m]) for m in request.balance}
    request = replace(request, tolerance=tolerance)
    where = domains(layout, request)
    if not where.receivers.any() and (request.balance or request.drain or request.factors):
        _refuse("no broker is left to receive replicas: all are dead, draining or excluded", "drain fewer brokers")
    _check_room(layout, request, where)
    return request, tuple(notes)


def _left_on_dead(layout: Layout, request: Request) -> list[str]:
    """Brokers that are down and keep their copies: to even out the others does not replace those."""
    held = np.bincount(layout.copies[layout.copies >= 0], minlength=len(layout.nodes))
    down = np.flatnonzero(~layout.nodes.live & (held > 0))
    left = [int(n) for n in down if n not in request.drain]
    if not left or not {"bytes", "count"}.intersection(request.balance):
        return []
    names = name_nodes(layout, left, len(left))
    many = plural(int(held[left].sum()), "replica")
    drain = f"`{command('bdops kafka drain', names.replace(' ', ''))}`"
    return [f"down, and left with {many}: broker {names}. Is it gone for good? Then {drain} gives them to others"]


def _moving_told(layout: Layout, request: Request) -> list[str]:
    """Partitions that the request is about, and that are left alone, as they are being moved already."""
    if layout.busy is None:
        return []
    settled = replace(layout, busy=None)
    asked = (wanted_factors(settled, request) != layout.factors) | (
        domains(layout, request).leaving[layout.copies] & (layout.copies >= 0)
    ).any(axis=1)
    left = np.flatnonzero(asked & layout.busy & free_rows(settled, request))
    if not len(left):
        return []
    names = format_list((layout.row_name(int(row)) for row in left), 3)
    told = f"being moved already, and left as they are: {names}; plan again when those moves have ended"
    held = layout.copies[left]
    if (~layout.nodes.live[held] & (held >= 0)).any():
        told += ". A move to a broker that is down never ends: `bdops kafka check` names it; cancel it first"
    return [told]


def _writes_at_risk(layout: Layout, request: Request) -> list[str]:
    """Topics that are to have no more copies than min.insync.replicas demands, one sentence for each way."""
    if layout.min_in_sync is None:
        return []
    changed = np.flatnonzero(layout.factors != wanted_factors(layout, request))
    found: dict[tuple[int, bool], list[str]] = {}
    for topic in np.unique(layout.group_of()[changed]).tolist():
        factor, least = request.factors[topic], int(layout.min_in_sync[topic])
        if factor <= least:
            found.setdefault((least, factor < least), []).append(layout.groups[topic])
    return [
        f"{format_list(topics, 3)}: fewer copies than min.insync.replicas ({least}): writes with acks=all will fail"
        " when any broker with one stops, and always before Kafka 3.7"
        if fewer
        else f"{format_list(topics, 3)}: as many copies as min.insync.replicas ({least}): when any broker with "
        f"one stops,"
        " writes with acks=all fail"
        for (least, fewer), topics in found.items()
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


def _check_words(layout: Layout, request: Request) -> None:
    count = len(layout.nodes)
    for broker in sorted(request.drain | request.exclude | request.to):
        if not 0 <= broker < count:
            _refuse(f"there is no broker with index {broker}", f"there are {count}")
    for topic, factor in sorted(request.factors.items()):
        if not 0 <= topic < len(layout.groups):
            _refuse(f"there is no topic with index {topic}", f"there are {len(layout.groups)}")
        if factor < 1:
            _refuse(f"{layout.groups[topic]}: a replication factor of {factor}", "it is at least 1")
    if not 0 < request.watermark <= 1:
        _refuse(f"a watermark of {request.watermark:.0%}", "it is between 1% and 100%")
    for measure, tolerance in request.tolerance.items():
        if not 0 <= tolerance < 1e6:
            _refuse(f"a tolerance of {tolerance} for {measure}", "it is a fraction, such as 5%")
    if "bytes-in" in request.balance and layout.bytes_in is None:
        _refuse(
            "rates are not known, so they cannot be made even", "give a layout with bytes_in, or --rates-since FILE"
        )
    for what, budget in (("replicas", request.max_moves), ("bytes", request.max_move_bytes)):
        if budget is not None and budget < 0:
            _refuse(f"a budget of {budget} {what}", "it is not negative")


def _check_room(layout: Layout, request: Request, where: Domains) -> None:
    """No row may need more brokers than it can have."""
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
            "name more brokers with --to"
            if request.to
            else "drain or exclude fewer brokers, or lower the replication factor first",
        )


def _refuse(message: str, hint: str) -> NoReturn:
    raise UsageError(message, hint=hint)


def _planned(layout: Layout, request: Request) -> Solution:
    """The plan without a budget, leaders placed."""
    from bdops.components.kafka.operations.planner.leaders import place_leaders

    if _by_flow(layout, request):
        from bdops.placement.exact import propose_exact

        plan = propose_exact(first_gone(layout, request), request)
    else:
        plan = _settled(first_gone(layout, request), request)
    plan = _with_room(layout, request, plan)
    placed = place_leaders(layout, plan.copies, request)
    return replace(
        plan,
        copies=placed.replicas,
        optimal=plan.optimal and placed.optimal,
        residual=(*plan.residual, *placed.residual),
    )


def _with_room(layout: Layout, request: Request, plan: Solution) -> Solution:
    """The plan without what no disk has room for: those partitions stay as they are."""
    left, full = without_room(layout, request, plan.copies, _demanded(layout, request, layout.copies))
    if not len(left):
        return plan
    width = max(layout.copies.shape[1], plan.copies.shape[1])
    replicas = pad_to_width(plan.copies, width).copy()
    replicas[left] = pad_to_width(layout.copies[left], width)
    told = (
        f"{plural(len(left), 'partition')} stay as they are: under the watermark of {request.watermark:.0%} the disks"
        f" have no room of broker {name_nodes(layout, full.tolist())}"
    )
    return replace(plan, copies=replicas, optimal=False, residual=(*plan.residual, told))


def _demanded(layout: Layout, request: Request, replicas: NDArray[np.int16]) -> NDArray[np.bool_]:
    """[rows]: those with a replica on a broker that is to be empty, or not as many as are asked for."""
    leaving = any_in(np.append(domains(layout, request).leaving, False)[replicas])
    resized = count_in(replicas >= 0) != wanted_factors(layout, request)
    return free_rows(layout, request) & (leaving | resized)


def _with_all_that_must_move(layout: Layout, request: Request, plan: Solution) -> Solution:
    """The plan; where disks had no room for something that was asked for, one that does this alone.

    Raises Refused when there is none.
    """
    from bdops.components.kafka.operations.planner.leaders import place_leaders
    from bdops.placement.full_disks import squeezed

    undone = np.flatnonzero(_demanded(layout, request, plan.copies))
    if not len(undone):
        return plan
    replicas = squeezed(layout, request, _demanded(layout, request, layout.copies))
    if replicas is not None and _fits(layout, replace(plan, copies=replicas), request):
        placed = place_leaders(layout, replicas, request)
        told = ("the disks are so full that nothing is evened out",) if request.balance else ()
        method = "trying which copies fit which disks"
        return replace(plan, copies=placed.replicas, method=method, optimal=False, residual=(*told, *placed.residual))
    _refuse_without_room(layout, request, plan, undone)
    return plan


def _require_room(layout: Layout, request: Request) -> None:
    """Raise Refused when what must move is more than all disks together can take: no plan need be tried."""
    where = domains(layout, request)
    staying = count_in((layout.copies >= 0) & ~where.leaving[layout.copies])
    new = np.where(free_rows(layout, request), np.maximum(wanted_factors(layout, request) - staying, 0), 0)
    needed, room = int(new @ layout.size_bytes), sum(disk_room(layout, request)[where.receivers].tolist())
    if needed > room:
        raise Refused(
            f"the disks have no room for {plural(int((new > 0).sum()), 'partition')} that must move:"
            f" {format_size(needed)} must be copied, and under the watermark of {request.watermark:.0%} there is room"
            f" for {format_size(room)} on broker {name_nodes(layout, np.flatnonzero(where.receivers).tolist())}",
            hint=_MORE_ROOM,
            code="KAFKA_MOVE_DISK",
        )


def _refuse_without_room(layout: Layout, request: Request, plan: Solution, undone: NDArray[np.int64]) -> None:
    """Raise Refused with the broker that lacks the least, if it is room that rows lack."""
    row = int(undone[np.argmax(layout.size_bytes[undone])])
    room = disk_room(layout, request) - changes(layout, plan.copies).in_bytes
    may = domains(layout, request).receivers.copy()
    may[plan.copies[row][plan.copies[row] >= 0]] = False
    full = np.flatnonzero(may & (room < layout.size_bytes[row]))
    if not len(full):
        return
    broker = full[np.argmax(room[full])]
    raise Refused(
        f"the disks have no room for {plural(len(undone), 'partition')} that must move: broker"
        f" {layout.nodes.ids[broker]} can take {format_size(max(0, int(room[broker])))} more under the watermark of"
        f" {request.watermark:.0%}, and {layout.row_name(row)} has {format_size(int(layout.size_bytes[row]))}",
        hint=_MORE_ROOM,
        code="KAFKA_MOVE_DISK",
    )


def _by_flow(layout: Layout, request: Request) -> bool:
    """Whether the exact planner can do what is asked, and the partitions in question are not too many for it."""
    from bdops.placement.task import task_of

    if {"bytes", "bytes-in"} & set(request.balance):
        return False
    most = EXACT_PAIRS if "count" in request.balance else EXACT_PAIRS_APART
    where = domains(layout, request)
    receivers = int(where.receivers.sum())
    return len(layout) * receivers <= most or len(task_of(layout, request, where).rows) * receivers <= most


def _settled(layout: Layout, request: Request) -> Solution:
    """The plan of the planner of bytes, where it leads anywhere.

    What cannot be brought into its band must not be moved about with every further plan: a plan that is no better
    than the layout is left, and one that falls short is gone on with from where it ends until nothing gets better.
    """
    from bdops.placement.approximate import propose_bytes

    width = max(layout.copies.shape[1], *request.factors.values(), 1)
    best = propose_bytes(layout, request)
    if _faults(layout, request, best.copies) >= _faults(layout, request, layout.copies):
        return replace(best, copies=pad_to_width(layout.copies, width))
    for _ in range(SETTLING_ROUNDS):
        # Judged from where the plan ends: even shares differ once brokers that hold theirs have lost copies.
        after = replace(
            layout,
            copies=best.copies,
            leader=best.copies[:, 0].copy(),
            dirs=None,
            late=None,
            promised=changes(layout, best.copies).in_bytes,
        )
        reached = _faults(after, request, after.copies)
        if not any(reached):
            break
        further = propose_bytes(after, request)
        if _faults(after, request, further.copies) >= reached:
            break
        best = replace(best, copies=further.copies, optimal=False, residual=further.residual)
    return best


def _faults(layout: Layout, request: Request, replicas: NDArray[np.int16]) -> tuple[float, ...]:
    """How far a plan is from what is asked, the worst kind of fault first; all 0 when nothing is left to do."""
    where = domains(layout, request)
    free, factors = free_rows(layout, request), wanted_factors(layout, request)
    rows, there = replicas[free], replicas[free] >= 0
    wanted = factors[free]
    faults = [
        float((where.leaving[rows] & there).sum()),
        float(np.abs(count_in(there) - wanted).sum()),
        float(
            violations(
                rows, where.zone, lasting_caps(layout.copies[free], wanted, where, where.zone, where.zone_sizes)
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
    """The request with every tolerance moved by a part of the way from what was asked to what is there now."""
    before = loads_before(layout)
    tolerance = {}
    for measure in request.balance:
        asked = request.tolerance[measure]
        now = max(imbalance(before[measure], shares_of(layout, request, measure)), asked)
        tolerance[measure] = asked + part * (now - asked)
    return replace(request, tolerance=tolerance)


def _within_budget(layout: Layout, request: Request, budget: Request) -> Solution:
    """The most even plan that keeps to a budget that the whole plan does not fit.

    The tolerance is halved towards what was asked for as long as the plan fits: a larger budget can only end at a
    smaller tolerance, so that more budget never gives a worse plan.
    """
    forced = _planned(layout, replace(request, balance=(), tolerance={}))
    if not _fits(layout, forced, budget):
        return _part_of(layout, request, forced, budget)
    best, reached = forced, 1.0
    low, high = 0.0, 1.0
    for _ in range(SEARCH_STEPS):
        middle = (low + high) / 2
        plan = _planned(layout, _widened(layout, request, middle))
        if _fits(layout, plan, budget):
            best, reached, high = plan, middle, middle
        else:
            low = middle
    widened = _widened(layout, request, reached).tolerance
    told = ", ".join(f"{m} to {widened[m]:.1%}, not {request.tolerance[m]:.1%}" for m in request.balance)
    return replace(
        best,
        optimal=False,
        method=f"{best.method}; the smallest tolerance whose plan fits the budget",
        residual=(*best.residual, f"within {_words(budget)}: {told}"),
    )


def _part_of(layout: Layout, request: Request, forced: Solution, budget: Request) -> Solution:
    """The changes of the forced plan that a budget affords: what was asked for, then repairs; small ones first."""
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
    left = change.rows[order[~fits]]
    done = f"{int(fits.sum())} of the {plural(len(order), 'partition')} that have to change do"
    told = f"within {_words(budget)} {done}; nothing is evened out"
    width = max(layout.copies.shape[1], forced.copies.shape[1])
    replicas = pad_to_width(forced.copies, width).copy()
    replicas[left] = pad_to_width(layout.copies[left], width)
    return replace(
        forced,
        copies=replicas,
        bound=Bound(moved_copies=0, moved_bytes=0, why="none for a part of a plan"),
        optimal=False,
        method=f"{forced.method}; what the budget affords of it",
        residual=(*forced.residual, told),
    )


def _words(budget: Request) -> str:
    parts = []
    if budget.max_moves is not None:
        parts.append(plural(budget.max_moves, "replica"))
    if budget.max_move_bytes is not None:
        parts.append(format_size(budget.max_move_bytes))
    return f"the budget of {' and '.join(parts)}"
