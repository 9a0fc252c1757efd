"""Plans the waves of a rolling restart. The same input always gives the same waves.

Instances go by rank: unready servers, followers, the leader. Each wave has as many instances of one rank as the gate
allows together. Finding the fewest waves is graph coloring, so several greedy orders are tried.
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
"""The search for the largest safe set ends after about this many bit-set operations."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Candidate:
    """An instance to stop. Lower ranks go first. `rack` is its failure domain."""

    name: str
    rank: int = 0
    rack: str | None = None


@dataclass(frozen=True, slots=True)
class SafeSet:
    """Instances that may stop together. `proved` means that no larger set exists."""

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
    """Put every candidate into exactly one wave, in the order of their ranks.

    `auto` packs each rank into few waves, `rack` does so for each rack, and `serial` takes one instance at a time. With
    `canary`, the first wave has one instance. An instance that may not stop even alone gets its own wave, and the
    safety check before its action decides.
    """
    limit = 1 if mode == "serial" else max(1, max_parallel or len(candidates))
    waves: list[tuple[str, ...]] = []
    ordered = sorted(candidates, key=lambda candidate: candidate.rank)
    if canary and ordered:
        waves.append((ordered[0].name,))
        ordered = ordered[1:]
    constraints = Constraints(facts, [candidate.name for candidate in ordered], accepted)
    for _, same in groupby(ordered, key=lambda candidate: candidate.rank):
        rank = list(same)
        for group in _group_by_rack(rank) if mode == "rack" else [rank]:
            waves += _pack(group, constraints, limit)
    return tuple(waves)


def largest_safe_set(candidates: Sequence[str], facts: GateFacts, accepted: Collection[str] = ()) -> SafeSet:
    """Return the largest set of candidates that may stop together.

    The search is exact (branch and bound) within MAX_SEARCH_WORK, and otherwise returns the best set so far.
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


def _group_by_rack(candidates: Sequence[Candidate]) -> list[list[Candidate]]:
    racks: dict[str | None, list[Candidate]] = defaultdict(list)
    for candidate in candidates:
        racks[candidate.rack].append(candidate)
    return list(racks.values())


def _pack(candidates: Sequence[Candidate], constraints: Constraints, limit: int) -> list[tuple[str, ...]]:
    names = [candidate.name for candidate in candidates]
    if limit == 1:
        return [(name,) for name in names]
    by_rack = tuple(candidate.name for rack in _group_by_rack(candidates) for candidate in rack)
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
