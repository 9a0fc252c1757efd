"""Plans for bytes, rates and very many copies: near the floor, in seconds.

Evening out bytes is NP-hard, so this is not exact: a floor is proved (bound.py), quotas that meet it are set
(quotas.py), copies are chosen (forced.py, sampling.py) and placed (greedy.py), and what is left over is repaired
(repair.py). Where zones are so tight that the placing fails, a linear program over zones does both (fluid.py). The gap
to the floor is what a plan is judged by.
"""

from __future__ import annotations

import numpy as np
from numpy.typing import NDArray

from bdops.core.units import plural
from bdops.placement.bound import lower_bound
from bdops.placement.exchange import cheapen, exchange
from bdops.placement.fluid import MOST_ZONES, flow_round
from bdops.placement.forced import take_forced
from bdops.placement.greedy import place, place_anywhere
from bdops.placement.model import Layout, Request, Solution
from bdops.placement.quotas import quotas
from bdops.placement.repair import repair, take_back
from bdops.placement.rows import any_in, count_in, moved_bytes
from bdops.placement.sampling import sample_all
from bdops.placement.workspace import Work, name_nodes

_STEPS = 3000
_PASSES = 3
_TIGHT = 0.002
"""What receivers are out of their bands on average, in parts of their shares, when placing largest first has failed."""
_FLUID_ROUNDS = 6
_SMALL = 1000
"""Slots below which copies are too few to be taken for a fluid; repair tries nearly all of them anyway."""
_LARGE = 200_000
"""Slots above which what was not placed well is not repaired for comparison: it takes long and does not win."""
_WORTH_IT = 0.95
"""A plan that only makes things better must bring what is out of band down to this part: else nothing is done, so that
what one plan has left a second one leaves too."""
_IN_BAND = 1e-9
_FEW = 1000
"""So many copies, at most, are moved one by one to even out counts before bytes are exchanged."""
_EXCHANGES = "exchanges of large copies for small ones"


def propose_bytes(layout: Layout, request: Request) -> Solution:
    """A plan that moves close to the fewest bytes; never worse than doing nothing, unchanged where all is well.

    The order of each row is kept: what is added takes the place of what is removed. Raises ValueError when bytes-in is
    to be balanced and the layout has no rates.
    """
    work = Work(layout, request)
    bound = lower_bound(work)
    wrong, beyond = work.wrong(), work.beyond().sum(axis=1)
    methods: list[str] = []
    for _ in range(_PASSES):
        if _all_well(work):
            break
        start, state = work.copies.copy(), _state(work)
        method = _one_pass(work)
        if not _better(_state(work), state):
            work.restore(start)
            break
        methods.append(method)
    if methods[-1:] == [_EXCHANGES] and _all_well(work):
        cheapen(work, bound.moved_bytes)
    if methods:
        take_back(work)
        if work.wrong() >= wrong and (work.beyond().sum(axis=1) >= beyond - _IN_BAND).all():
            # As much is out of band as before, only on a node with a larger share, of which it is a smaller part.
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


def _one_pass(work: Work) -> str:
    """Plan once from where things stand; says how."""
    if work.crowding:
        exchange(work)
        return _EXCHANGES
    if not _only_bytes_are_uneven(work):
        return _placed_anew(work)
    start = work.copies.copy()
    exchange(work)
    if not _all_well(work):
        work.restore(start)
        return _placed_anew(work)
    exchanged, cost = work.copies.copy(), moved_bytes(work.origin, work.copies, work.size)
    if (work.high[1] - work.low[1]).max() > 1:
        # Where counts may differ, single moves may cost less.
        work.restore(start)
        method = _placed_anew(work)
        if _all_well(work) and moved_bytes(work.origin, work.copies, work.size) <= cost:
            return method
        work.restore(exchanged)
    return _EXCHANGES


def _placed_anew(work: Work) -> str:
    """Copies are taken out and placed by quotas, or by a linear program; says how."""
    start = work.copies.copy()
    _greedy(work)
    tight = float(work.astray().sum()) > _TIGHT * int(work.where.receivers.sum())
    if not tight or len(work.where.zone_sizes) > MOST_ZONES or len(work.flat) < _SMALL:
        repair(work, _STEPS)
        return "largest first by quotas"
    greedy = work.copies.copy()
    work.restore(start)
    if not _fluid(work):
        work.restore(greedy)
        repair(work, _STEPS)
        return "largest first by quotas"
    repair(work, _STEPS)
    if _all_well(work) and len(work.flat) > _LARGE:
        return f"a linear program over {work.layout.words.zones}"
    fluid = work.copies.copy()
    rank = (*_state(work), moved_bytes(work.origin, work.copies, work.size))
    work.restore(greedy)
    repair(work, _STEPS)
    if (*_state(work), moved_bytes(work.origin, work.copies, work.size)) <= rank:
        return "largest first by quotas"
    work.restore(fluid)
    return f"a linear program over {work.layout.words.zones}"


def _only_bytes_are_uneven(work: Work) -> bool:
    """Every row is as it must be, and the counts are nearly in their bands, which single moves would spoil."""
    names = [aim.name for aim in work.aims]
    return names == ["bytes", "count"] and not any(work.wrong()) and work.beyond()[1].sum() <= _FEW


def _greedy(work: Work) -> None:
    slots = take_forced(work)
    quota = quotas(work, float(work.weights[0, slots // work.width].sum()))
    chosen = sample_all(work, quota.out)
    work.take(chosen)
    _put_back(work, place_anywhere(work, place(work, np.concatenate([slots, chosen]), quota.into)))


def _fluid(work: Work) -> bool:
    """Rounds of the linear program until they help no more; False when there is none that can be solved."""
    slots = take_forced(work)
    before = np.inf
    for number in range(_FLUID_ROUNDS):
        start = work.copies.copy()
        left = flow_round(work, slots)
        if left is None:
            if number == 0:
                return False
            break
        _put_back(work, left)
        slots = np.zeros(0, dtype=np.int64)
        now = float(work.astray().sum())
        if now > before:
            work.restore(start)
            break
        if now > 0.5 * before:
            break
        before = now
    return True


def _put_back(work: Work, slots: NDArray[np.int64]) -> None:
    """What has no place goes back to where the row was before the plan; new copies are left out.

    Rather to a node that is to be empty, which is seen and told, than to one more in a zone.
    """
    for slot in slots.tolist():
        row, single = slot // work.width, np.array([slot], dtype=np.int64)
        free = [was for was in work.origin[row].tolist() if was >= 0 and was not in work.copies[row]]
        if free:
            fits = {was: bool(work.allowed_on(single, was)[0]) for was in free}
            work.move(slot, min(free, key=lambda was: (not fits[was], not work.where.leaving[was])))


def _state(work: Work) -> tuple[int, int, int, float]:
    return (*work.wrong(), float(work.astray().sum()))


def _all_well(work: Work) -> bool:
    return _state(work) <= (0, 0, 0, _IN_BAND)


def _better(after: tuple[int, int, int, float], before: tuple[int, int, int, float]) -> bool:
    return after[:3] < before[:3] or (after[:3] == before[:3] and after[3] <= _WORTH_IT * before[3] - _IN_BAND)


def _compact(work: Work) -> NDArray[np.int16]:
    """Rows without gaps, their order kept, as wide as the widest."""
    copies, empty = work.copies.copy(), work.copies < 0
    rows = np.flatnonzero(any_in(empty))
    copies[rows] = np.take_along_axis(copies[rows], np.argsort(empty[rows], axis=1, kind="stable"), axis=1)
    return np.ascontiguousarray(copies[:, : int(count_in(~empty).max(initial=1))])


def _residual(work: Work) -> list[str]:
    said, w = [], work.layout.words
    count, crowded, update = work.wrong()
    if count:
        said.append(f"{count} {w.copies} are missing, too many, or still on {w.nodes} that are to be empty")
    if crowded:
        said.append(f"{crowded} {w.copies} are more than their {w.zone} should hold of their {w.row}")
    if update:
        said.append(f"{update} {w.copies} are more than their update domain should hold of their {w.row}")
    full = np.flatnonzero(work.room < 0)
    if len(full):
        said.append(f"the disk watermark is passed on {name_nodes(work.layout, full.tolist())}")
    astray = work.astray()
    for number, aim in enumerate(work.aims):
        out = np.flatnonzero(astray[number] > _IN_BAND)
        if len(out):
            worst, names = int(np.argmax(astray[number])), name_nodes(work.layout, out.tolist())
            said.append(
                f"{aim.name}: {plural(len(out), w.node, w.nodes)} out of band ({names}), "
                f"the worst, {work.layout.nodes.name(worst)}, by {astray[number, worst]:.2%} of its share"
                + (_too_full(work, number) if aim.name == "count" else "")
            )
    return said


def _too_full(work: Work, aim: int) -> str:
    """Why nodes end with too few copies, where it is their disks: the room that a plan makes comes too late for it."""
    lacking = work.where.receivers & (work.load[aim] < work.low[aim])
    full = np.flatnonzero(lacking & (work.room < work.size.mean()))
    if not len(full):
        return ""
    return (
        f". The watermark of {work.request.watermark:.0%} leaves no room for more on {work.layout.words.node}"
        f" {name_nodes(work.layout, full.tolist())}: plan again once there is room"
    )
