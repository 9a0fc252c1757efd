"""The plan of a rebalance: for each pool of nodes the fewest bytes that even them out. Pure.

Nodes keep their number of shards, as far as that can be, and no index is crowded together: Elasticsearch goes by both,
and would undo what spoils them.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache
from math import ceil

import numpy as np
from numpy.typing import NDArray

from bdops.components.es.facts.movement import Movement, with_cure
from bdops.components.es.operations.rebalance.goals import Asked, no_room, too_full, weighed_by_writes, with_loads
from bdops.components.es.operations.rebalance.moves import ShardMove
from bdops.components.es.operations.rebalance.pools import Pool, pools
from bdops.components.es.operations.rebalance.weights import Factors, factors, left_alone_from
from bdops.components.es.state import EsState
from bdops.core.units import format_list, format_size, plural
from bdops.errors import Refused
from bdops.placement.approximate import propose_bytes
from bdops.placement.capacity import bytes_until
from bdops.placement.domains import domains, requested_band
from bdops.placement.figures import PlanFigures, loads_before, plan_figures, shares_of
from bdops.placement.model import Bound, Layout, Request, Solution
from bdops.placement.rows import pad_to_width

FULL = "disk_threshold"
"""The cluster's rule that looks at the room on disks."""
ANY = 1000.0
"""A tolerance that no node is out of."""
_DIFFER = 3
"""So many shards more, or less, than others may a node get where its disk cannot be brought near to its share else."""
_NEAR_MISS = 0.01
"""A plan whose nodes are out of their bands by less than this part of a share, all together, has failed by chance."""
_ROUNDS = 4
"""How often at most a plan is gone on with, so that a second one has nothing left to do, or made anew."""
_HALVINGS = 7
"""So many plans are tried for the best one that keeps to `max_move_bytes`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """What was planned for each pool, and from which threshold on Elasticsearch leaves the result alone.

    `notes`: what of the aim is not reached, beside what the planner says of each pool.
    """

    parts: tuple[tuple[Pool, PlanFigures], ...]
    by: Factors
    alone_from: float
    notes: tuple[str, ...] = ()

    @property
    def moved_bytes(self) -> int:
        return sum(found.change.moved_bytes for _, found in self.parts)

    @property
    def moves(self) -> tuple[ShardMove, ...]:
        return tuple(move for pool, found in self.parts for move in _moves(pool, found))

    @property
    def undone(self) -> bool:
        """Whether Elasticsearch would move shards of the result by itself."""
        return self.alone_from > self.by.threshold and any(found.change.moved_copies for _, found in self.parts)


def planned(state: EsState, asked: Asked, refused: Collection[tuple[str, int]] = ()) -> Plan:
    """The plan for a state, without these shards (index, number), which the cluster refuses to move.

    Raises StateUnknown when it is not known who holds what; Refused when disks are over `until`, and no move helps.
    """
    return plan_for_pools(state, pools(state), asked, refused)


def plan_for_pools(
    state: EsState, found: Sequence[Pool], asked: Asked, refused: Collection[tuple[str, int]] = ()
) -> Plan:
    """As `planned`, for a caller that has the state's pools already."""
    assert state.settings is not None
    by = factors(state.settings)
    plan = _plan(found, by, asked, refused)
    if asked.until is not None:
        plan = _with_what_stays_full(plan, found, asked.until)
    plan = replace(plan, notes=(*plan.notes, *_held_by_moves(state, plan), *_held_by_watermark(plan)))
    if asked.max_move_bytes is None or plan.moved_bytes <= asked.max_move_bytes:
        return plan
    return _within_budget(plan, asked, lambda less: _plan([pool for pool, _ in plan.parts], by, less, refused))


def _held_by_moves(state: EsState, plan: Plan) -> Iterator[str]:
    """Why a plan falls short while moves run: all copies of those shards are left alone."""
    moving = {(s.index, s.shard) for s in state.shards or () if s.relocating_to}
    if moving and any(found.solution.residual and _among(moving, pool.layout).any() for pool, found in plan.parts):
        yield (
            f"moves of {plural(len(moving), 'shard')} are under way, and count as done. This plan leaves all copies "
            "of those shards alone: plan again when the moves are over, which may get further"
        )


def _held_by_watermark(plan: Plan) -> Iterator[str]:
    """Why a plan falls short where nodes that lack shards or bytes have no room for a usual copy."""
    for pool, found in plan.parts:
        if not found.solution.residual or (ceiling := pool.ceiling_bytes) is None:
            continue
        request = Request(exclude=pool.shut, repair_zones=False)
        lacks = [found.after[m] + 1 < shares_of(pool.layout, request, m) for m in ("bytes", "count")]
        full = (lacks[0] | lacks[1]) & (ceiling - found.after["bytes"] < np.median(pool.layout.size_bytes))
        if names := [name for n, name in enumerate(pool.names) if full[n] and n not in pool.shut]:
            yield (
                f"the low watermark leaves no room for more on {format_list(names, 3)}: make room there, and plan again"
            )


def _with_what_stays_full(plan: Plan, every: Sequence[Pool], until: float) -> Plan:
    after = {pool.names: found.solution.copies for pool, found in plan.parts}
    notes = tuple(
        no_room(pool, until)
        or f"{format_list(full, 3)} cannot be brought below {100 * until:g}%: no shard that would help may leave"
        for pool in every
        if (full := too_full(pool, after.get(pool.names, pool.layout.copies), until))
    )
    if notes and not plan.moved_bytes:
        hint = (
            "add a node, raise --until, or delete old indices that nobody needs (their documents are lost); without "
            "--until the disks are made even"
        )
        raise Refused("; ".join(notes), hint=hint, code="ES_MOVE_NO_ROOM")
    return replace(plan, notes=notes)


def _within_budget(whole: Plan, asked: Asked, plan_for: Callable[[Asked], Plan]) -> Plan:
    """The plan for the strictest aim that keeps to the budget: the way from what is asked to what is, halved."""
    assert asked.max_move_bytes is not None
    aim, now = asked.tolerance, max(found.imbalance(after=False) for _, found in whole.parts)
    if asked.until is not None:
        disks = [pool.layout.nodes for pool, _ in whole.parts]
        aim, now = asked.until, max(float((1 - d.usable_bytes / d.total_bytes).max()) for d in disks)
    best, told = None, "nothing can be made better"
    for _ in range(_HALVINGS):
        middle = (aim + now) / 2
        plan = plan_for(replace(asked, tolerance=middle) if asked.until is None else replace(asked, until=middle))
        if plan.moved_bytes > asked.max_move_bytes:
            aim = middle
            continue
        best, now = plan, middle
        if plan.moved_bytes:
            told = f"{'the tolerance' if asked.until is None else 'the aim for the fullest disk'} is {middle:.1%}"
    note = (
        f"within {format_size(asked.max_move_bytes)} {told}; all that is asked takes {format_size(whole.moved_bytes)}"
    )
    return replace(best or plan_for(replace(asked, balance=(), until=None)), notes=(*whole.notes, note))


def _has_work(pool: Pool, asked: Asked) -> bool:
    if len(pool.names) <= len(pool.shut) + 1:
        return False
    if asked.loads is not None:
        return bool(np.any(with_loads(pool.layout, asked.loads).bytes_in))
    if asked.until is not None:
        return bool(too_full(pool, pool.layout.copies, asked.until)) and not no_room(pool, asked.until)
    return True


def _plan(found: Sequence[Pool], by: Factors, asked: Asked, refused: Collection[tuple[str, int]]) -> Plan:
    part = _part if asked.loads is None else _part_by_writes
    parts = tuple((pool, part(pool, asked, refused)) for pool in found if _has_work(pool, asked))
    alone_from = max((left_alone_from(pool, part.solution.copies, by) for pool, part in parts), default=0.0)
    return Plan(parts=parts, by=by, alone_from=ceil(100 * alone_from + 0.5) / 100)


def planned_around(
    state: EsState, asked: Asked, refused_of: Callable[[Sequence[ShardMove]], Mapping[ShardMove, tuple[str, str]]]
) -> tuple[Plan, tuple[str, ...]]:
    """A plan without what the cluster refuses (each move with the rule and why), and a sentence on that.

    A disk that is too full for a copy now may have room once the large ones have left it: the gate looks at that.
    """
    found = pools(state)
    plan, told = plan_for_pools(state, found, asked), dict[ShardMove, str]()
    for _ in range(_ROUNDS):
        refused = {m: f"{rule}: {why}" for m, (rule, why) in refused_of(plan.moves).items() if rule != FULL}
        if not refused:
            break
        told |= refused
        plan = plan_for_pools(state, found, asked, {(move.index, move.shard) for move in told})
    if not told:
        return plan, ()
    move, why = next(iter(told.items()))
    return plan, (
        f"planned around {plural(len(told), 'move')} that the cluster refuses, for instance {move.name}: {why}",
    )


def refused_by_rules(state: EsState, moves: Sequence[ShardMove]) -> dict[ShardMove, tuple[str, str]]:
    """What `planned_around` asks, where there is no cluster to ask: one move after the other, as it would answer."""
    movement, indices = Movement(state), {move.index for move in moves}
    at = {(s.index, s.shard, s.node): s for s in movement.shards if s.index in indices}
    refused: dict[ShardMove, tuple[str, str]] = {}
    for move in moves:
        shard = at[move.index, move.shard, move.source]
        no = movement.answers(shard, [move.target]).get(move.target)
        if no and no.sure and no.decider != FULL:
            refused[move] = no.decider, with_cure(no)
        else:
            movement.place(shard, move.target)
    return refused


def _part(pool: Pool, asked: Asked, refused: Collection[tuple[str, int]]) -> PlanFigures:
    """The plan for one pool, gone on with from where it ends until nothing gets better."""
    layout, pinned = pool.layout, pool.pinned | _among(refused, pool.layout)
    requests = [_request(pool, asked, pinned, differ) for differ in range(_DIFFER + 1)]
    if (pool.disks_differ or _too_full_for_even_counts(pool)) and "disk" in asked.balance:
        # Even counts would overfill some disks: the last resort is to let the counts go.
        requests.append(replace(requests[0], tolerance={**requests[0].tolerance, "count": ANY}))
    solution = _best(layout, requests)
    for _ in range(_ROUNDS if solution.residual else 0):
        further = _best(_after(layout, solution.copies), requests)
        if (further.copies == solution.copies).all():
            break
        solution = replace(solution, copies=further.copies, optimal=False, residual=further.residual)
    return plan_figures(layout, requests[0], solution)


def _too_full_for_even_counts(pool: Pool) -> bool:
    """Whether a node lacks many shards, and has no room below the low watermark for as many usual ones."""
    if (ceiling := pool.ceiling_bytes) is None:
        return False
    layout, held = pool.layout, loads_before(pool.layout)
    lacks = shares_of(layout, Request(exclude=pool.shut, repair_zones=False), "count") - held["count"]
    short = (lacks > _DIFFER) & (lacks * np.median(layout.size_bytes) > ceiling - held["bytes"])
    return bool(np.delete(short, sorted(pool.shut)).any())


def _part_by_writes(pool: Pool, asked: Asked, refused: Collection[tuple[str, int]]) -> PlanFigures:
    """The plan for one pool's write load. No least of bytes is proved for it."""
    layout = with_loads(pool.layout, asked.loads or {})
    found = _part(replace(pool, layout=weighed_by_writes(layout)), asked, refused)
    short = ("the write load cannot be made as even as asked: a shard is not split",) if found.solution.residual else ()
    unproved = Bound(moved_copies=0, moved_bytes=0, why="none for a write load")
    request = Request(balance=("bytes-in",), tolerance={"bytes-in": asked.tolerance}, exclude=pool.shut)
    return plan_figures(layout, request, replace(found.solution, bound=unproved, optimal=False, residual=short))


def _request(pool: Pool, asked: Asked, pinned: NDArray[np.bool_], differ: int) -> Request:
    """What is asked of the planner, if nodes may have so many shards more, or less, than the others."""
    mean = int(pool.layout.factors.sum()) / max(len(pool.names) - len(pool.shut), 1)
    return Request(
        balance=("bytes", "count"),
        tolerance={
            "bytes": asked.tolerance if "disk" in asked.balance else ANY,
            "count": differ / max(mean, 1.0) if "count" in asked.balance else ANY,
        },
        exclude=pool.shut,
        pinned=pinned,
        watermark=1.0,
        repair_zones=False,
        avoid_crowded_zones=True,
        most_held=pool.most_held,
        keep_spread="count" in asked.balance,
        most_bytes=None if asked.until is None else bytes_until(pool.layout, asked.until),
        ceiling_bytes=pool.ceiling_bytes,
    )


def _best(layout: Layout, requests: Sequence[Request]) -> Solution:
    """The plan of the first request that brings all into their bands; where none does, the one that comes nearest.

    Nothing moves where all is within the bands of the last one, which is the least strict.
    """
    if not _out_of_band(layout, requests[-1]):
        return propose_bytes(layout, requests[-1])

    @cache
    def attempt(number: int) -> tuple[float, Solution]:
        solution = propose_bytes(layout, requests[number])
        return _out_of_band(_after(layout, solution.copies), requests[number]), solution

    found: list[tuple[float, Solution]] = []
    for number in range(len(requests)):
        # If counts that differ by `_DIFFER` are not nearly enough, a smaller difference is not enough either.
        if 0 < number < _DIFFER and found[0][0] > _NEAR_MISS and attempt(_DIFFER)[0] > _NEAR_MISS:
            continue
        found.append(attempt(number))
        if not found[-1][0]:
            break
    return min(found, key=lambda one: one[0])[1]


def _out_of_band(layout: Layout, request: Request) -> float:
    """How far nodes are out of their bands, in parts of their shares."""
    where, loads, far = domains(layout, request), loads_before(layout), 0.0
    for measure in request.balance:
        share = shares_of(layout, request, measure)
        low, high = requested_band(request, measure, share, where.receivers)
        away = np.maximum(np.maximum(loads[measure] - high, low - loads[measure]), 0.0)
        far += float((away / np.maximum(share, 1e-9))[where.receivers].sum())
    return far


def _among(shards: Collection[tuple[str, int]], layout: Layout) -> NDArray[np.bool_]:
    """Which rows are these shards."""
    if not shards:
        return np.zeros(len(layout), dtype=np.bool_)
    names = (layout.groups[group] for group in layout.group_of())
    return np.array([key in shards for key in zip(names, layout.numbers.tolist(), strict=True)], dtype=np.bool_)


def _after(layout: Layout, copies: NDArray[np.int16]) -> Layout:
    return replace(layout, copies=copies, leader=copies[:, 0].copy())


def _moves(pool: Pool, found: PlanFigures) -> Iterator[ShardMove]:
    """Each copy that goes, with the node that gets it: those of a shard in the order of its copies."""
    layout = found.layout
    width = max(layout.copies.shape[1], found.solution.copies.shape[1])
    old, new = pad_to_width(layout.copies, width), pad_to_width(found.solution.copies, width)
    group = layout.group_of()
    for row in found.change.rows.tolist():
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
    """Each node that gives a copy with one that gets it, of its own zone where there is one.

    The cluster judges each move by itself: it refuses one into a zone that another copy has yet to leave.
    """
    left, pairs = list(come), dict[int, int]()
    for source in gone:
        if near := [n for n in left if zone[n] == zone[source]]:
            pairs[source] = near[0]
            left.remove(near[0])
    return [(source, pairs[source] if source in pairs else left.pop(0)) for source in gone]
