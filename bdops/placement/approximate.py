"""The heuristic planner for bytes, rates and very large clusters.

Balancing bytes is NP-hard. This planner proves a lower bound (bound.py), sets quotas that meet it (quotas.py), selects
copies (forced.py, sampling.py), places them (greedy.py) and repairs what remains (repair.py). If zone limits make
greedy placement fail, a linear program selects and places instead (fluid.py).
"""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from bdops.core.units import plural
from bdops.placement.bound import lower_bound
from bdops.placement.exchange import exchange, reduce_cost
from bdops.placement.fluid import MAX_ZONES, flow_round
from bdops.placement.forced import take_forced
from bdops.placement.greedy import place, place_anywhere
from bdops.placement.model import Layout, Request, Solution
from bdops.placement.quotas import quotas
from bdops.placement.repair import repair, undo_needless_moves
from bdops.placement.rows import any_in, count_in, moved_bytes
from bdops.placement.sampling import sample_all
from bdops.placement.workspace import Workspace, name_nodes

_REPAIR_STEPS = 3000
_PASSES = 3
_GREEDY_FAILURE = 0.002
"""The mean relative band violation above which greedy placement counts as failed."""
_FLUID_ROUNDS = 6
_MIN_LP_SLOTS = 1000
"""Below this many slots the linear relaxation is too coarse, and repair tries nearly every copy anyway."""
_MAX_COMPARED_SLOTS = 200_000
"""Above this many slots the greedy plan is not repaired for comparison. That is slow and does not win."""
_REQUIRED_PROGRESS = 0.95
"""A pass must reduce the band violation to this fraction, so that planning again finds nothing more to do."""
_IN_BAND = 1e-9
_MAX_COUNT_MOVES = 1000
"""The most copies that are moved individually to balance counts before bytes are exchanged."""
_EXCHANGES = "exchanges of large copies for small ones"


def propose_bytes(layout: Layout, request: Request) -> Solution:
    """Return a plan that moves close to the minimum of bytes and is never worse than doing nothing.

    An added copy takes the position of the one it replaces. Raises ValueError if bytes-in is to be balanced and the
    layout has no rates.
    """
    work = Workspace(layout, request)
    bound = lower_bound(work)
    violations, beyond = work.count_violations(), work.band_violation().sum(axis=1)
    methods: list[str] = []
    for _ in range(_PASSES):
        if _is_solved(work):
            break
        start, state = work.copies.copy(), _score(work)
        method = _one_pass(work)
        if not _is_better(_score(work), state):
            work.restore(start)
            break
        methods.append(method)
    if methods[-1:] == [_EXCHANGES] and _is_solved(work):
        reduce_cost(work, bound.moved_bytes)
    if methods:
        undo_needless_moves(work)
        if work.count_violations() >= violations and (work.band_violation().sum(axis=1) >= beyond - _IN_BAND).all():
            # The violation has only moved to a node with a larger share, where it looks smaller.
            work.restore(work.origin)
            methods = []
    moved = moved_bytes(work.origin, work.copies, work.size)
    residual = _residual(work)
    return Solution(
        copies=_compact(work),
        bound=bound,
        optimal=not residual and moved <= bound.moved_bytes,
        method=", then ".join(dict.fromkeys(methods)) or "nothing to do",
        residual=tuple(residual),
    )


def _one_pass(work: Workspace) -> str:
    """Run one planning pass on the current placement, and return the name of the method used."""
    if work.crowding:
        exchange(work)
        return _EXCHANGES
    if not _only_bytes_are_uneven(work):
        return _place_again(work)
    start = work.copies.copy()
    exchange(work)
    if not _is_solved(work):
        work.restore(start)
        return _place_again(work)
    exchanged, cost = work.copies.copy(), moved_bytes(work.origin, work.copies, work.size)
    if (work.high[1] - work.low[1]).max() > 1:
        # If counts may vary, single moves can be cheaper than exchanges.
        work.restore(start)
        method = _place_again(work)
        if _is_solved(work) and moved_bytes(work.origin, work.copies, work.size) <= cost:
            return method
        work.restore(exchanged)
    return _EXCHANGES


def _place_again(work: Workspace) -> str:
    """Remove and re-place copies by quotas or by a linear program, and return the name of the method used."""
    start = work.copies.copy()
    _greedy(work)
    greedy_failed = float(work.relative_violation().sum()) > _GREEDY_FAILURE * int(work.topology.receivers.sum())
    if not greedy_failed or len(work.topology.zone_sizes) > MAX_ZONES or len(work.flat) < _MIN_LP_SLOTS:
        repair(work, _REPAIR_STEPS)
        return "largest first by quotas"
    greedy = work.copies.copy()
    work.restore(start)
    if not _fluid(work):
        work.restore(greedy)
        repair(work, _REPAIR_STEPS)
        return "largest first by quotas"
    repair(work, _REPAIR_STEPS)
    if _is_solved(work) and len(work.flat) > _MAX_COMPARED_SLOTS:
        return f"a linear program over {work.layout.words.zones}"
    fluid = work.copies.copy()
    rank = (*_score(work), moved_bytes(work.origin, work.copies, work.size))
    work.restore(greedy)
    repair(work, _REPAIR_STEPS)
    if (*_score(work), moved_bytes(work.origin, work.copies, work.size)) <= rank:
        return "largest first by quotas"
    work.restore(fluid)
    return f"a linear program over {work.layout.words.zones}"


def _only_bytes_are_uneven(work: Workspace) -> bool:
    """Return whether all constraints hold and counts are nearly balanced, so that exchanges are the right tool."""
    names = [aim.name for aim in work.aims]
    return (
        names == ["bytes", "count"]
        and not any(work.count_violations())
        and work.band_violation()[1].sum() <= _MAX_COUNT_MOVES
    )


def _greedy(work: Workspace) -> None:
    slots = take_forced(work)
    quota = quotas(work, float(work.weights[0, slots // work.width].sum()))
    chosen = sample_all(work, quota.out)
    work.take(chosen)
    _put_back(work, place_anywhere(work, place(work, np.concatenate([slots, chosen]), quota.into)))


def _fluid(work: Workspace) -> bool:
    """Run rounds of the linear program until they stop helping. Return False if it cannot be solved at all."""
    slots = take_forced(work)
    before = np.inf
    for index in range(_FLUID_ROUNDS):
        start = work.copies.copy()
        unplaced = flow_round(work, slots)
        if unplaced is None:
            if index == 0:
                return False
            break
        _put_back(work, unplaced)
        slots = np.zeros(0, dtype=np.int64)
        violation = float(work.relative_violation().sum())
        if violation > before:
            work.restore(start)
            break
        if violation > 0.5 * before:
            break
        before = violation
    return True


def _put_back(work: Workspace, slots: NDArray[np.int64]) -> None:
    """Return unplaced copies to a node that held their row before. Unplaced new copies are dropped.

    A draining node is preferred to a zone violation, because the plan reports it.
    """
    for slot in slots.tolist():
        row, single = slot // work.width, np.array([slot], dtype=np.int64)
        free = [node for node in work.origin[row].tolist() if node >= 0 and node not in work.copies[row]]
        if free:
            fits = {node: bool(work.allowed_on(single, node)[0]) for node in free}
            work.move(slot, min(free, key=lambda node: (not fits[node], not work.topology.leaving[node])))


def _score(work: Workspace) -> tuple[int, int, int, float]:
    return (*work.count_violations(), float(work.relative_violation().sum()))


def _is_solved(work: Workspace) -> bool:
    return _score(work) <= (0, 0, 0, _IN_BAND)


def _is_better(after: tuple[int, int, int, float], before: tuple[int, int, int, float]) -> bool:
    return after[:3] < before[:3] or (after[:3] == before[:3] and after[3] <= _REQUIRED_PROGRESS * before[3] - _IN_BAND)


def _compact(work: Workspace) -> NDArray[np.int16]:
    """Close the gaps in each row, keeping the order, and trim unused columns."""
    copies, empty = work.copies.copy(), work.copies < 0
    rows = np.flatnonzero(any_in(empty))
    copies[rows] = np.take_along_axis(copies[rows], np.argsort(empty[rows], axis=1, kind="stable"), axis=1)
    return np.ascontiguousarray(copies[:, : int(count_in(~empty).max(initial=1))])


def _residual(work: Workspace) -> list[str]:
    messages, terms = [], work.layout.words
    count, crowded, update = work.count_violations()
    if count:
        messages.append(
            f"{count} {terms.copies} are missing, surplus, or still on {terms.nodes} that are being drained"
        )
    if crowded:
        messages.append(f"{crowded} {terms.copies} exceed the limit per {terms.zone} for their {terms.row}")
    if update:
        messages.append(f"{update} {terms.copies} exceed the limit per update domain for their {terms.row}")
    full = np.flatnonzero(work.room < 0)
    if len(full):
        messages.append(f"the disk watermark is exceeded on {name_nodes(work.layout, full.tolist())}")
    violation = work.relative_violation()
    for index, aim in enumerate(work.aims):
        out = np.flatnonzero(violation[index] > _IN_BAND)
        if len(out):
            worst, names = int(np.argmax(violation[index])), name_nodes(work.layout, out.tolist())
            messages.append(
                f"{aim.name}: {plural(len(out), terms.node, terms.nodes)} outside the tolerance ({names}), "
                f"the worst is {work.layout.nodes.name(worst)}, off by {violation[index, worst]:.2%} of its share"
                + (_explain_full_disks(work, index) if aim.name == "count" else "")
            )
    return messages


def _explain_full_disks(work: Workspace, aim: int) -> str:
    """Return an explanation if full disks keep nodes below their count band, else ""."""
    lacking = work.topology.receivers & (work.load[aim] < work.low[aim])
    full = np.flatnonzero(lacking & (work.room < work.size.mean()))
    if not len(full):
        return ""
    return (
        f". The watermark of {work.request.watermark:.0%} leaves no room for more on {work.layout.words.node}"
        f" {name_nodes(work.layout, full.tolist())}: plan again once there is room"
    )
