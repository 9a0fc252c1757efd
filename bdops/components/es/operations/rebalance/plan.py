"""Plans a rebalance: for each pool of nodes, the fewest bytes whose move balances it.

Nodes keep their shard counts where possible, and no index is concentrated. Elasticsearch balances both, and would undo
a plan that upsets them.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache
from math import ceil

import numpy as np
from numpy.typing import NDArray

from bdops.components.es.facts.movement import Movement, describe_refusal
from bdops.components.es.operations.rebalance.goals import (
    Goal,
    describe_lack_of_space,
    nodes_over_limit,
    weighted_by_writes,
    with_loads,
)
from bdops.components.es.operations.rebalance.moves import ShardMove
from bdops.components.es.operations.rebalance.pools import Pool, build_pools
from bdops.components.es.operations.rebalance.weights import Factors, balance_factors, stable_threshold
from bdops.components.es.state import EsState
from bdops.core.units import format_list, format_size, plural
from bdops.errors import Refused
from bdops.placement.approximate import propose_bytes
from bdops.placement.capacity import bytes_until
from bdops.placement.domains import domains, requested_band
from bdops.placement.figures import PlanFigures, loads_before, plan_figures, shares_of
from bdops.placement.model import Bound, Layout, Request, Solution
from bdops.placement.rows import pad_to_width

DISK_DECIDER = "disk_threshold"
NO_LIMIT = 1000.0
"""A tolerance that every node meets."""
_MAX_COUNT_DIFFERENCE = 3
"""Shard counts may differ by this much if a node's disk cannot otherwise approach its share."""
_NEAR_MISS = 0.01
"""A plan that misses the bands by less than this fraction of a share in total has failed by chance."""
_ROUNDS = 4
"""A plan is continued or recomputed at most this many times."""
_HALVINGS = 7
"""The number of bisection steps to find the best plan within `max_move_bytes`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The plan for each pool.

    Elasticsearch leaves the result alone from the balance threshold `alone_from`. `notes` describe unmet goals, in
    addition to the solver's notes for each pool.
    """

    parts: tuple[tuple[Pool, PlanFigures], ...]
    by: Factors
    alone_from: float
    notes: tuple[str, ...] = ()

    @property
    def moved_bytes(self) -> int:
        return sum(figures.change.moved_bytes for _, figures in self.parts)

    @property
    def moves(self) -> tuple[ShardMove, ...]:
        return tuple(move for pool, figures in self.parts for move in _moves(pool, figures))

    @property
    def undone(self) -> bool:
        """Return whether Elasticsearch would move shards again after this plan."""
        return self.alone_from > self.by.threshold and any(figures.change.moved_copies for _, figures in self.parts)


def plan_rebalance(state: EsState, goal: Goal, refused: Collection[tuple[str, int]] = ()) -> Plan:
    """Return the plan. The `refused` shards, given as (index, number), stay where they are.

    Raises StateUnknown if the placement is unknown, and Refused if disks are over `until` and no move helps.
    """
    return plan_for_pools(state, build_pools(state), goal, refused)


def plan_for_pools(
    state: EsState, node_pools: Sequence[Pool], goal: Goal, refused: Collection[tuple[str, int]] = ()
) -> Plan:
    """Return the plan for pools that the caller has already built."""
    assert state.settings is not None
    weights = balance_factors(state.settings)
    plan = _plan(node_pools, weights, goal, refused)
    if goal.until is not None:
        plan = _note_full_disks(plan, node_pools, goal.until)
    plan = replace(plan, notes=(*plan.notes, *_held_by_moves(state, plan), *_held_by_watermark(plan)))
    if goal.max_move_bytes is None or plan.moved_bytes <= goal.max_move_bytes:
        return plan
    return _within_budget(plan, goal, lambda less: _plan([pool for pool, _ in plan.parts], weights, less, refused))


def _held_by_moves(state: EsState, plan: Plan) -> Iterator[str]:
    """Explain a plan that falls short because it leaves relocating shards alone."""
    moving = {(s.index, s.shard) for s in state.shards or () if s.relocating_to}
    if moving and any(figures.solution.residual and _among(moving, pool.layout).any() for pool, figures in plan.parts):
        yield (
            f"running relocations of {plural(len(moving), 'shard')} count as done, and this plan leaves those shards "
            "alone. Plan again when they have finished"
        )


def _held_by_watermark(plan: Plan) -> Iterator[str]:
    """Explain a plan that falls short because underfull nodes have no space for a typical copy."""
    for pool, figures in plan.parts:
        if not figures.solution.residual or (ceiling := pool.ceiling_bytes) is None:
            continue
        request = Request(exclude=pool.shut, repair_zones=False)
        lacks = [figures.after[m] + 1 < shares_of(pool.layout, request, m) for m in ("bytes", "count")]
        full = (lacks[0] | lacks[1]) & (ceiling - figures.after["bytes"] < np.median(pool.layout.size_bytes))
        if names := [name for n, name in enumerate(pool.names) if full[n] and n not in pool.shut]:
            yield (
                f"the low watermark leaves no space on {format_list(names, 3)}. Free disk space there, and plan again"
            )


def _note_full_disks(plan: Plan, every: Sequence[Pool], until: float) -> Plan:
    after = {pool.names: figures.solution.copies for pool, figures in plan.parts}
    notes = tuple(
        describe_lack_of_space(pool, until)
        or f"{format_list(full, 3)} cannot be brought below {100 * until:g}%: no shard that would help can move"
        for pool in every
        if (full := nodes_over_limit(pool, after.get(pool.names, pool.layout.copies), until))
    )
    if notes and not plan.moved_bytes:
        hint = (
            "Add a node, raise --until, or omit it to balance the disks. If you delete old indices instead, their "
            "documents are lost."
        )
        raise Refused("; ".join(notes), hint=hint, code="ES_MOVE_NO_ROOM")
    return replace(plan, notes=notes)


def _within_budget(full_plan: Plan, goal: Goal, plan_for: Callable[[Goal], Plan]) -> Plan:
    """Bisect between the goal and the current state for the strictest goal within the byte budget."""
    assert goal.max_move_bytes is not None
    target, now = goal.tolerance, max(figures.imbalance(after=False) for _, figures in full_plan.parts)
    if goal.until is not None:
        disks = [pool.layout.nodes for pool, _ in full_plan.parts]
        target, now = goal.until, max(float((1 - d.usable_bytes / d.total_bytes).max()) for d in disks)
    best, outcome = None, "nothing can be improved"
    for _ in range(_HALVINGS):
        middle = (target + now) / 2
        plan = plan_for(replace(goal, tolerance=middle) if goal.until is None else replace(goal, until=middle))
        if plan.moved_bytes > goal.max_move_bytes:
            target = middle
            continue
        best, now = plan, middle
        if plan.moved_bytes:
            outcome = f"{'the tolerance' if goal.until is None else 'the goal for the fullest disk'} is {middle:.1%}"
    note = (
        f"within {format_size(goal.max_move_bytes)} {outcome}; the full goal needs {format_size(full_plan.moved_bytes)}"
    )
    return replace(best or plan_for(replace(goal, balance=(), until=None)), notes=(*full_plan.notes, note))


def _has_work(pool: Pool, goal: Goal) -> bool:
    if len(pool.names) <= len(pool.shut) + 1:
        return False
    if goal.loads is not None:
        return bool(np.any(with_loads(pool.layout, goal.loads).bytes_in))
    if goal.until is not None:
        return bool(nodes_over_limit(pool, pool.layout.copies, goal.until)) and not describe_lack_of_space(
            pool, goal.until
        )
    return True


def _plan(node_pools: Sequence[Pool], weights: Factors, goal: Goal, refused: Collection[tuple[str, int]]) -> Plan:
    part = _plan_pool if goal.loads is None else _plan_pool_by_writes
    parts = tuple((pool, part(pool, goal, refused)) for pool in node_pools if _has_work(pool, goal))
    alone_from = max((stable_threshold(pool, part.solution.copies, weights) for pool, part in parts), default=0.0)
    return Plan(parts=parts, by=weights, alone_from=ceil(100 * alone_from + 0.5) / 100)


def plan_around_refusals(
    state: EsState, goal: Goal, refused_of: Callable[[Sequence[ShardMove]], Mapping[ShardMove, tuple[str, str]]]
) -> tuple[Plan, tuple[str, ...]]:
    """Return a plan without the moves that the cluster refuses, and a note about them.

    `refused_of` returns the decider and reason for each refused move. A full disk is not a refusal here: it may have
    space once large copies have left, and the gate checks that.
    """
    node_pools = build_pools(state)
    plan, reasons = plan_for_pools(state, node_pools, goal), dict[ShardMove, str]()
    for _ in range(_ROUNDS):
        refused = {m: f"{rule}: {why}" for m, (rule, why) in refused_of(plan.moves).items() if rule != DISK_DECIDER}
        if not refused:
            break
        reasons |= refused
        plan = plan_for_pools(state, node_pools, goal, {(move.index, move.shard) for move in reasons})
    if not reasons:
        return plan, ()
    move, why = next(iter(reasons.items()))
    return plan, (
        f"planned around {plural(len(reasons), 'move')} that the cluster refuses, for example {move.name}: {why}",
    )


def simulate_refusals(state: EsState, moves: Sequence[ShardMove]) -> dict[ShardMove, tuple[str, str]]:
    """Simulate the cluster's answer to these moves in order, for planning from a saved state."""
    movement, indices = Movement(state), {move.index for move in moves}
    at = {(s.index, s.shard, s.node): s for s in movement.shards if s.index in indices}
    refused: dict[ShardMove, tuple[str, str]] = {}
    for move in moves:
        shard = at[move.index, move.shard, move.source]
        refusal = movement.answers(shard, [move.target]).get(move.target)
        if refusal and refusal.sure and refusal.decider != DISK_DECIDER:
            refused[move] = refusal.decider, describe_refusal(refusal)
        else:
            movement.place(shard, move.target)
    return refused


def _plan_pool(pool: Pool, goal: Goal, refused: Collection[tuple[str, int]]) -> PlanFigures:
    """Plan one pool, and continue from the result until nothing improves."""
    layout, pinned = pool.layout, pool.pinned | _among(refused, pool.layout)
    requests = [_request(pool, goal, pinned, differ) for differ in range(_MAX_COUNT_DIFFERENCE + 1)]
    if (pool.disks_differ or _too_full_for_even_counts(pool)) and "disk" in goal.balance:
        # Even counts would overfill some disks: as a last resort, ignore the counts.
        requests.append(replace(requests[0], tolerance={**requests[0].tolerance, "count": NO_LIMIT}))
    solution = _best(layout, requests)
    for _ in range(_ROUNDS if solution.residual else 0):
        further = _best(_after(layout, solution.copies), requests)
        if (further.copies == solution.copies).all():
            break
        solution = replace(solution, copies=further.copies, optimal=False, residual=further.residual)
    return plan_figures(layout, requests[0], solution)


def _too_full_for_even_counts(pool: Pool) -> bool:
    """Return whether a node lacks many shards, and has no space for them below the low watermark."""
    if (ceiling := pool.ceiling_bytes) is None:
        return False
    layout, held = pool.layout, loads_before(pool.layout)
    lacks = shares_of(layout, Request(exclude=pool.shut, repair_zones=False), "count") - held["count"]
    short = (lacks > _MAX_COUNT_DIFFERENCE) & (lacks * np.median(layout.size_bytes) > ceiling - held["bytes"])
    return bool(np.delete(short, sorted(pool.shut)).any())


def _plan_pool_by_writes(pool: Pool, goal: Goal, refused: Collection[tuple[str, int]]) -> PlanFigures:
    """Plan one pool's write load. There is no lower bound for it."""
    layout = with_loads(pool.layout, goal.loads or {})
    figures = _plan_pool(replace(pool, layout=weighted_by_writes(layout)), goal, refused)
    short = (
        ("the write load cannot be balanced within the tolerance, because a shard cannot be split",)
        if figures.solution.residual
        else ()
    )
    unproved = Bound(moved_copies=0, moved_bytes=0, why="none for a write load")
    request = Request(balance=("bytes-in",), tolerance={"bytes-in": goal.tolerance}, exclude=pool.shut)
    return plan_figures(layout, request, replace(figures.solution, bound=unproved, optimal=False, residual=short))


def _request(pool: Pool, goal: Goal, pinned: NDArray[np.bool_], differ: int) -> Request:
    """Return the solver's request, in which shard counts may differ by `differ`."""
    mean = int(pool.layout.factors.sum()) / max(len(pool.names) - len(pool.shut), 1)
    return Request(
        balance=("bytes", "count"),
        tolerance={
            "bytes": goal.tolerance if "disk" in goal.balance else NO_LIMIT,
            "count": differ / max(mean, 1.0) if "count" in goal.balance else NO_LIMIT,
        },
        exclude=pool.shut,
        pinned=pinned,
        watermark=1.0,
        repair_zones=False,
        avoid_crowded_zones=True,
        most_held=pool.most_held,
        keep_spread="count" in goal.balance,
        most_bytes=None if goal.until is None else bytes_until(pool.layout, goal.until),
        ceiling_bytes=pool.ceiling_bytes,
    )


def _best(layout: Layout, requests: Sequence[Request]) -> Solution:
    """Return the solution of the first request that is met, or else the closest one.

    Nothing moves if the layout already meets the last request, which is the least strict.
    """
    if not _out_of_band(layout, requests[-1]):
        return propose_bytes(layout, requests[-1])

    @cache
    def attempt(number: int) -> tuple[float, Solution]:
        solution = propose_bytes(layout, requests[number])
        return _out_of_band(_after(layout, solution.copies), requests[number]), solution

    results: list[tuple[float, Solution]] = []
    for number in range(len(requests)):
        # If counts that differ by `_DIFFER` are not nearly enough, a smaller difference is not enough either.
        if (
            0 < number < _MAX_COUNT_DIFFERENCE
            and results[0][0] > _NEAR_MISS
            and attempt(_MAX_COUNT_DIFFERENCE)[0] > _NEAR_MISS
        ):
            continue
        results.append(attempt(number))
        if not results[-1][0]:
            break
    return min(results, key=lambda result: result[0])[1]


def _out_of_band(layout: Layout, request: Request) -> float:
    """Return how far the nodes are outside their bands, in fractions of their shares."""
    where, loads, far = domains(layout, request), loads_before(layout), 0.0
    for measure in request.balance:
        share = shares_of(layout, request, measure)
        low, high = requested_band(request, measure, share, where.receivers)
        away = np.maximum(np.maximum(loads[measure] - high, low - loads[measure]), 0.0)
        far += float((away / np.maximum(share, 1e-9))[where.receivers].sum())
    return far


def _among(shards: Collection[tuple[str, int]], layout: Layout) -> NDArray[np.bool_]:
    """Return a mask of the rows that are these shards."""
    if not shards:
        return np.zeros(len(layout), dtype=np.bool_)
    names = (layout.groups[group] for group in layout.group_of())
    return np.array([key in shards for key in zip(names, layout.numbers.tolist(), strict=True)], dtype=np.bool_)


def _after(layout: Layout, copies: NDArray[np.int16]) -> Layout:
    return replace(layout, copies=copies, leader=copies[:, 0].copy())


def _moves(pool: Pool, figures: PlanFigures) -> Iterator[ShardMove]:
    """Yield each move, in the order of a shard's copies."""
    layout = figures.layout
    width = max(layout.copies.shape[1], figures.solution.copies.shape[1])
    old, new = pad_to_width(layout.copies, width), pad_to_width(figures.solution.copies, width)
    group = layout.group_of()
    for row in figures.change.rows.tolist():
        before, after = ([n for n in copies[row].tolist() if n >= 0] for copies in (old, new))
        gone, come = [n for n in before if n not in after], [n for n in after if n not in before]
        for source, target in _paired(gone, come, layout.nodes.zone):
            yield ShardMove(
                index=layout.groups[group[row]],
                shard=int(layout.numbers[row]),
                source=pool.names[source],
                target=pool.names[target],
                size_bytes=int(layout.size_bytes[row]),
            )


def _paired(gone: Sequence[int], come: Sequence[int], zone: NDArray[np.int16]) -> list[tuple[int, int]]:
    """Pair each source with a target, in the same zone if possible.

    The cluster evaluates each move alone, and refuses one into a zone that another copy has yet to leave.
    """
    left, pairs = list(come), dict[int, int]()
    for source in gone:
        if near := [n for n in left if zone[n] == zone[source]]:
            pairs[source] = near[0]
            left.remove(near[0])
    return [(source, pairs[source] if source in pairs else left.pop(0)) for source in gone]
