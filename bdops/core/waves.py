"""Waves: which instances go down together, and in which order. Pure; the same input gives the same waves.

First by rank (unready ones, followers, the leader); within a rank as many at once as the gate proves safe
*together*. Packing instances into the fewest waves is graph colouring; a few greedy orders are tried and the
best is taken.
"""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import Literal

from bdops.core.constraints import Constraints, Selection
from bdops.core.gate import GateFacts

WaveMode = Literal["auto", "serial", "rack"]

MAX_SEARCH_WORK = 1_500_000
"""The search for the largest safe set ends after about so many bit-set operations, with the best set found."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Candidate:
    """An instance that is to go down. Lower ranks go first; `rack` is its failure domain, if it has one."""

    name: str
    rank: int = 0
    rack: str | None = None


@dataclass(frozen=True, slots=True)
class SafeSet:
    """A set that may go down together; `proved`: no larger one exists."""

    names: tuple[str, ...]
    proved: bool


def plan_waves(
    candidates: Sequence[Candidate],
    facts: GateFacts,
    *,
    mode: WaveMode = "auto",
    max_parallel: int | None = None,
    canary: bool = False,
    accepted: Collection[str] = (),
) -> tuple[tuple[str, ...], ...]:
    """Every candidate in exactly one wave, ranks in order.

    `auto` packs each rank into the fewest waves found; `rack` keeps the racks apart and packs each; `serial`
    is one by one. `canary` makes the first wave one instance. An instance that may not go down even alone
    gets a wave of its own: the gate before its act decides.
    """
    limit = 1 if mode == "serial" else max(1, max_parallel or len(candidates))
    waves: list[tuple[str, ...]] = []
    ordered = sorted(candidates, key=lambda c: c.rank)
    if canary and ordered:
        waves.append((ordered[0].name,))
        ordered = ordered[1:]
    constraints = Constraints(facts, [c.name for c in ordered], accepted)
    for _, same in groupby(ordered, key=lambda c: c.rank):
        rank = list(same)
        for group in _by_rack(rank) if mode == "rack" else [rank]:
            waves += _pack(group, constraints, limit)
    return tuple(waves)


def largest_safe_set(candidates: Sequence[str], facts: GateFacts, accepted: Collection[str] = ()) -> SafeSet:
    """The most candidates that may go down together; of equally large ones the first found.

    Exact by branch and bound while that takes little work, else the best that was found, unproved.
    """
    constraints = Constraints(facts, candidates, accepted)
    allowed = [name for name in candidates if constraints.allows(constraints.empty, name)]
    if not allowed:
        return SafeSet((), proved=True)
    greedy = (_take_wave(deque(order), constraints, len(order)) for order in constraints.orders(allowed))
    best, proved = _search(constraints, max(greedy, key=len))
    return SafeSet(constraints.names_in(best), proved)


def _search(constraints: Constraints, best: Selection) -> tuple[Selection, bool]:
    """Return the largest selection found, and whether the search was complete."""
    pending = [constraints.empty]
    work_limit = constraints.work + MAX_SEARCH_WORK
    while pending and constraints.work <= work_limit:
        selection = pending.pop()
        if len(selection) > len(best):
            best = selection
        if constraints.may_grow_beyond(selection, len(best)):
            name = constraints.first_allowed(selection)
            pending += (constraints.exclude(selection, name), constraints.add(selection, name))
    return best, not pending


def _by_rack(candidates: Sequence[Candidate]) -> list[list[Candidate]]:
    racks: dict[str | None, list[Candidate]] = defaultdict(list)
    for candidate in candidates:
        racks[candidate.rack].append(candidate)
    return list(racks.values())


def _pack(candidates: Sequence[Candidate], constraints: Constraints, limit: int) -> list[tuple[str, ...]]:
    names = [c.name for c in candidates]
    if limit == 1:
        return [(name,) for name in names]
    by_rack = tuple(c.name for rack in _by_rack(candidates) for c in rack)
    orders = dict.fromkeys((by_rack, *constraints.orders(names)))
    packings = (_first_fit(order, constraints, limit) for order in orders)
    return [constraints.names_in(wave) for wave in min(packings, key=len)]


def _first_fit(order: Sequence[str], constraints: Constraints, limit: int) -> list[Selection]:
    waiting, remaining, waves = deque(order), constraints.bits(order), []
    while waiting:
        waves.append(_take_wave(waiting, constraints, limit, remaining))
        remaining &= ~waves[-1].chosen
    return waves


def _take_wave(waiting: deque[str], constraints: Constraints, limit: int, remaining: int = -1) -> Selection:
    """Remove one wave from `waiting`. The first instance always goes, by itself if the gate forbids its stop.

    `remaining` has the bits of `waiting`, so that the scan ends as soon as none of them fits.
    """
    wave = constraints.add(constraints.empty, waiting.popleft())
    skipped = []
    while wave.allowed & remaining and len(wave) < limit:
        name = waiting.popleft()
        if constraints.allows(wave, name):
            wave = constraints.add(wave, name)
        else:
            skipped.append(name)
    waiting.extendleft(reversed(skipped))
    return wave
