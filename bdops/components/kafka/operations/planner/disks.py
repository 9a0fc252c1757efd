"""Balance the log directories of each broker (JBOD), moving the fewest bytes.

This is number partitioning, so only small brokers are solved optimally. For larger ones, subsets of replicas are fitted
to the required amounts, which comes close because there are many replicas. The lower bound is the directories' total
excess or deficit against their bands.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.core.units import format_size, plural
from bdops.errors import StateUnknown, UsageError
from bdops.placement.capacity import room_under
from bdops.placement.domains import free_rows
from bdops.placement.figures import gap, imbalance
from bdops.placement.model import Layout, Request

DEFAULT_TOLERANCE = 0.05

MAX_EXACT_SIZE = 120
"""The largest product of replicas and directories for which a broker is solved optimally."""
EXACT_EFFORT = 2.0
"""The solver's deterministic time per broker, which is the same on every machine."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DiskMove:
    """The move of a row's replica between two log directories (indexes into `layout.data_dirs`)."""

    row: int
    source: int
    target: int


@dataclass(frozen=True, slots=True, kw_only=True)
class DisksPlan:
    """A plan of moves within brokers. `before`, `after` and the target `share` are bytes per directory."""

    layout: Layout
    moves: tuple[DiskMove, ...]
    before: NDArray[np.int64]
    after: NDArray[np.int64]
    share: NDArray[np.float64]
    bound_bytes: int
    optimal: bool
    residual: tuple[str, ...] = ()

    @property
    def moved_bytes(self) -> int:
        return int(sum(int(self.layout.size_bytes[m.row]) for m in self.moves))

    @property
    def gap(self) -> float | None:
        """The excess over the lower bound as a fraction of it, or None if the bound is 0."""
        return gap(self.moved_bytes, self.bound_bytes)

    def imbalance(self, *, after: bool) -> float:
        """Return the largest relative deviation of a directory from its share."""
        return imbalance((self.after if after else self.before).astype(np.float64), self.share)


def propose_disks(layout: Layout, request: Request, cordoned: Collection[int] = ()) -> DisksPlan:
    """Plan the moves that give each log directory its share of its broker's bytes, within the tolerance.

    Shares are proportional to the volume sizes if all are known, and otherwise equal. Offline and `cordoned`
    directories are excluded, pinned and busy partitions stay, and the watermark is respected. Raises StateUnknown if
    the layout has no directories, and UsageError for an invalid tolerance.
    """
    dirs = layout.data_dirs
    if dirs is None or layout.dirs is None:
        raise StateUnknown(
            "the layout does not show each replica's log directory",
            hint="Save a complete state with `bdops kafka state save FILE`.",
        )
    tolerance = request.tolerance.get("bytes", DEFAULT_TOLERANCE)
    if not 0 <= tolerance < 1e6 or not 0 < request.watermark <= 1:
        raise UsageError("the tolerance and the watermark are fractions, such as 5% and 85%")
    held = np.flatnonzero(layout.dirs.ravel() >= 0)
    row_of, dir_of = held // layout.dirs.shape[1], layout.dirs.ravel()[held]
    sizes = layout.size_bytes[row_of]
    movable = free_rows(layout, request)[row_of]
    before = np.zeros(len(dirs), dtype=np.int64)
    np.add.at(before, dir_of, sizes)
    order = np.argsort(dir_of, kind="stable")
    starts = np.searchsorted(dir_of[order], np.arange(len(dirs) + 1))
    share = np.zeros(len(dirs))
    moves: list[DiskMove] = []
    residual: list[str] = []
    bound, optimal = 0, True
    for members in _brokers(layout, request, cordoned):
        own = np.concatenate([order[starts[d] : starts[d + 1]] for d in members])
        loads = before[members]
        share[members] = _shares(dirs.total_bytes[members], int(loads.sum()))
        low = np.floor((1 - tolerance) * share[members]).clip(min=0).astype(np.int64)
        high = np.ceil((1 + tolerance) * share[members]).astype(np.int64)
        own = own[movable[own] & (sizes[own] > 0)]
        problem = _BrokerProblem(
            row=row_of[own],
            at=np.searchsorted(members, dir_of[own]),
            size=sizes[own],
            load=loads,
            low=low,
            high=high,
            room=_capacity(layout, members, request.watermark),
        )
        target, floor, proved = _solve(problem)
        bound += floor
        optimal = optimal and proved
        for n in np.flatnonzero(target != problem.at):
            moves.append(
                DiskMove(row=int(problem.row[n]), source=int(members[problem.at[n]]), target=int(members[target[n]]))
            )
        residual += _residual_notes(layout, members, problem, target)
    after = before.copy()
    for move in moves:
        after[move.source] -= layout.size_bytes[move.row]
        after[move.target] += layout.size_bytes[move.row]
    if dirs.offline.any():
        residual.append(
            f"skipped {plural(int(dirs.offline.sum()), 'offline log directory', 'offline log directories')}"
        )
    return DisksPlan(
        layout=layout,
        moves=tuple(moves),
        before=before,
        after=after,
        share=share,
        bound_bytes=bound,
        optimal=optimal,
        residual=tuple(residual),
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class _BrokerProblem:
    """One broker's problem: its movable replicas (row, directory, size) and its directories (load, band, capacity)."""

    row: NDArray[np.int64]
    at: NDArray[np.int64]
    size: NDArray[np.int64]
    load: NDArray[np.int64]
    low: NDArray[np.int64]
    high: NDArray[np.int64]
    room: NDArray[np.int64]


def _brokers(layout: Layout, request: Request, cordoned: Collection[int]) -> Iterator[NDArray[np.int64]]:
    """Yield the sorted indexes of the usable directories of each live broker that has at least two."""
    dirs = layout.data_dirs
    assert dirs is not None
    for broker in range(len(layout.nodes)):
        members = np.flatnonzero((dirs.node == broker) & ~dirs.offline)
        members = members[~np.isin(members, list(cordoned))]
        if len(members) > 1 and layout.nodes.live[broker] and broker not in request.exclude:
            yield members


def _shares(total: NDArray[np.int64], load: int) -> NDArray[np.float64]:
    weights = total.astype(np.float64) if (total > 0).all() else np.ones(len(total))
    return load * weights / weights.sum()


def _capacity(layout: Layout, members: NDArray[np.int64], watermark: float) -> NDArray[np.int64]:
    """Return the bytes that each directory can take."""
    assert layout.data_dirs is not None
    return room_under(watermark, layout.data_dirs.total_bytes[members], layout.data_dirs.usable_bytes[members])


def _lower_bound(problem: _BrokerProblem) -> int:
    """Return the lower bound: the total excess over the bands or the total deficit, whichever is larger."""
    over = np.maximum(problem.load - problem.high, 0).sum()
    under = np.maximum(problem.low - problem.load, 0).sum()
    return int(max(over, under))


def _solve(problem: _BrokerProblem) -> tuple[NDArray[np.int64], int, bool]:
    """Return each replica's new directory, the lower bound in bytes, and whether the plan is optimal."""
    floor = _lower_bound(problem)
    if not floor:
        return problem.at, 0, True
    target = _fitted(problem)
    moved = int(problem.size[target != problem.at].sum())
    if moved == floor and _is_balanced(problem, target):
        return target, floor, True
    if len(problem.size) * len(problem.load) <= MAX_EXACT_SIZE:
        exact = _exact(problem)
        if exact is not None:
            return exact
    return target, floor, False


def _loads(problem: _BrokerProblem, target: NDArray[np.int64]) -> NDArray[np.int64]:
    load = problem.load.copy()
    moved_away = target != problem.at
    np.subtract.at(load, problem.at[moved_away], problem.size[moved_away])
    np.add.at(load, target[moved_away], problem.size[moved_away])
    return load


def _is_balanced(problem: _BrokerProblem, target: NDArray[np.int64]) -> bool:
    load = _loads(problem, target)
    return bool(((load >= problem.low) & (load <= problem.high)).all())


def _exact(problem: _BrokerProblem) -> tuple[NDArray[np.int64], int, bool] | None:
    """Solve with CP-SAT. Return None if there is no solution, or none is found in time."""
    from ortools.sat.python import cp_model

    model = cp_model.CpModel()
    count, width = len(problem.size), len(problem.load)
    at = [[model.new_bool_var("") for _ in range(width)] for _ in range(count)]
    sizes = problem.size.tolist()
    fixed = _loads(problem, problem.at)
    np.subtract.at(fixed, problem.at, problem.size)
    for n in range(count):
        model.add_exactly_one(at[n])
        model.add_hint(at[n][int(problem.at[n])], 1)
    moved = sum(sizes[n] * (1 - at[n][int(problem.at[n])]) for n in range(count))
    for d in range(width):
        load = sum(sizes[n] * at[n][d] for n in range(count)) + int(fixed[d])
        model.add(load >= int(problem.low[d]))
        model.add(load <= int(problem.high[d]))
        added = sum(sizes[n] * at[n][d] for n in range(count) if problem.at[n] != d)
        if problem.room[d] < 2**61:
            model.add(added <= int(problem.room[d]))
    model.minimize(moved)
    solver = cp_model.CpSolver()
    solver.parameters.num_workers = 1
    solver.parameters.random_seed = 1
    solver.parameters.max_deterministic_time = EXACT_EFFORT
    status = solver.solve(model)
    if status not in (cp_model.OPTIMAL, cp_model.FEASIBLE):
        return None
    target = np.array([next(d for d in range(width) if solver.boolean_value(at[n][d])) for n in range(count)])
    return target, max(int(solver.best_objective_bound), _lower_bound(problem)), status == cp_model.OPTIMAL


def _fitted(problem: _BrokerProblem) -> NDArray[np.int64]:
    """Fit subsets of replicas to the amounts that must move between pairs of directories."""
    target = problem.at.copy()
    room = problem.room.copy()
    load = problem.load.copy()
    for _ in range(4):  # a replica that does not fit one pair may fit another
        progress = False
        for source, sink, amount in _transfers(load, problem.low, problem.high):
            own = np.flatnonzero((target == source) & (problem.at == source))
            most = int(min(problem.high[sink] - load[sink], load[source] - problem.low[source], room[sink]))
            chosen = own[subset(problem.size[own], amount, most)]
            moved = int(problem.size[chosen].sum())
            target[chosen] = sink
            load[source] -= moved
            load[sink] += moved
            room[sink] -= moved
            progress = progress or moved > 0
        if not progress:
            break
    return target


def _transfers(load: NDArray[np.int64], low: NDArray[np.int64], high: NDArray[np.int64]) -> list[tuple[int, int, int]]:
    """Return the smallest transfers (from, to, bytes) that bring all directories into their bands, largest first."""
    out, into = np.maximum(load - high, 0), np.maximum(low - load, 0)
    missing = int(out.sum() - into.sum())
    give, take = load - low - out, high - load - into
    for n in np.argsort(-take, kind="stable"):
        if missing > 0 and out[n] == 0 and take[n] > 0:
            more = min(missing, int(take[n]))
            into[n] += more
            missing -= more
    for n in np.argsort(-give, kind="stable"):
        if missing < 0 and into[n] == 0 and give[n] > 0:
            more = min(-missing, int(give[n]))
            out[n] += more
            missing += more
    transfers = []
    while out.any() and into.any():
        source, sink = int(out.argmax()), int(into.argmax())
        amount = int(min(out[source], into[sink]))
        transfers.append((source, sink, amount))
        out[source] -= amount
        into[sink] -= amount
    return transfers


def subset(sizes: NDArray[np.int64], least: int, most: int) -> NDArray[np.int64]:
    """Choose sizes with a small sum between `least` and `most`.

    This takes the largest that fit, then closes the gap by adding one or swapping one for a larger one. If that fails,
    it returns the largest sum below `least`.
    """
    if not len(sizes) or most <= 0:
        return np.zeros(0, dtype=np.int64)
    order = np.argsort(-sizes, kind="stable")
    chosen, rest, total = [], [], 0
    goal = min(least, most)
    for n in order:
        if total + int(sizes[n]) <= goal:
            chosen.append(int(n))
            total += int(sizes[n])
        else:
            rest.append(int(n))
    if total < least and rest:
        best = _completion(sizes, chosen, rest, least - total, most - total)
        if best is not None:
            given, taken = best
            chosen = [n for n in chosen if n != given] + [taken]
    return np.array(sorted(chosen), dtype=np.int64)


def _completion(
    sizes: NDArray[np.int64], chosen: list[int], rest: list[int], least: int, most: int
) -> tuple[int, int] | None:
    """Return the cheapest swap (index to drop or -1, index to add) that gains between `least` and `most`, or None."""
    candidates = np.array(rest)
    candidates = candidates[np.argsort(sizes[candidates], kind="stable")]
    ordered = sizes[candidates]
    best: tuple[int, int, int] | None = None
    for given in (-1, *chosen):
        base = 0 if given < 0 else int(sizes[given])
        at = int(np.searchsorted(ordered, base + least))
        if at < len(ordered):
            gain = int(ordered[at]) - base
            if gain <= most and (best is None or gain < best[0]):
                best = (gain, given, int(candidates[at]))
    return None if best is None else best[1:]


def _residual_notes(
    layout: Layout, members: NDArray[np.int64], problem: _BrokerProblem, target: NDArray[np.int64]
) -> Iterator[str]:
    """Describe the directories that stay outside their bands."""
    assert layout.data_dirs is not None
    load = _loads(problem, target)
    for n, member in enumerate(members):
        if not problem.low[n] <= load[n] <= problem.high[n]:
            yield (
                f"broker {layout.nodes.ids[layout.data_dirs.node[member]]} {layout.data_dirs.paths[member]} ends with"
                f" {format_size(int(load[n]))}, outside of {format_size(int(problem.low[n]))}"
                f" to {format_size(int(problem.high[n]))}"
            )
