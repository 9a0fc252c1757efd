"""Which snapshots stay and which may go: one grammar for all components. Pure.

`24h 7d 4w 12m 3y`: of the last 24 hours that have a snapshot the newest of each stays, of the last 7 days likewise, and
so on. Hours and days without a snapshot do not count, so that a pause in taking them deletes nothing. Only good ones
count, whatever else there is.

A snapshot may hold other things than the next one: an index, a directory. So the rule is applied to each thing,
to the snapshots that hold it; and the newest good one of each thing stays, whatever the rule.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, tzinfo

from bdops.core.units import format_list

DELETED = ", deleted since"
"""How the reason ends of a snapshot that stays for something that does not exist any more."""

Bucket = Callable[[datetime], Hashable]

UNITS: Mapping[str, tuple[str, Bucket]] = {
    # An hour that the clock shows twice, when summer time ends, is two hours.
    "h": ("hour", lambda t: (t.date(), t.hour, t.utcoffset())),
    "d": ("day", lambda t: t.date()),
    "w": ("week", lambda t: t.isocalendar()[:2]),
    "m": ("month", lambda t: (t.year, t.month)),
    "y": ("year", lambda t: t.year),
}
"""By letter, from the shortest on: its name, and what is the same for two moments within one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Keep:
    """How many of each unit: `counts` by letter of UNITS, none of them zero."""

    counts: Mapping[str, int]

    def __str__(self) -> str:
        return " ".join(f"{self.counts[u]}{u}" for u in UNITS if u in self.counts)


def parse_keep(text: str) -> Keep:
    """`24h 7d 4w 12m`, in any order, each unit once. Raises ValueError with what is wrong."""
    counts: dict[str, int] = {}
    for word in text.replace(",", " ").split():
        match = re.fullmatch(r"(\d{1,6})([hdwmy])", word)
        if match is None:
            raise ValueError(f"{word!r} is not a number with h, d, w, m or y, such as 7d")
        unit, count = match[2], int(match[1])
        if unit in counts:
            raise ValueError(f"{word!r}: {UNITS[unit][0]}s are given twice")
        counts[unit] = count
    if not any(counts.values()):
        raise ValueError("nothing would be kept: give at least one number, such as 7d")
    return Keep(counts={u: n for u, n in counts.items() if n})


@dataclass(frozen=True, slots=True, kw_only=True)
class Candidate:
    """One snapshot as retention sees it. `taken_at` knows its zone.

    `content`: the things that it holds, by name. `good`: complete, so that it can be restored; `proved`: a restore of
    it was proved; `hold`: why somebody wants it kept; `needed`: why another thing cannot do without it (the next
    incremental copy). `is_doubted`: it cannot replace others, as its restore test failed or it was not found.
    """

    id: str
    taken_at: datetime
    good: bool
    content: frozenset[str] = frozenset()
    proved: bool = False
    proved_in_part: bool = False
    is_doubted: bool = False
    hold: str | None = None
    needed: str | None = None
    size_bytes: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Fate:
    """Whether a snapshot stays, with every reason; one that goes has one as well."""

    snapshot: Candidate
    stays: bool
    reasons: tuple[str, ...]


def decide(
    snapshots: Iterable[Candidate],
    keep: Keep,
    *,
    min_good: int,
    zone: tzinfo | None = None,
    gone: Collection[str] = frozenset(),
) -> tuple[Fate, ...]:
    """The fate of every snapshot, the newest first. `zone` is where days begin; None: this machine's, with the summer
    time of each moment. `gone`: things that do not exist any more.

    The same snapshots in another order have the same fates; what stays once, stays the next time. Of everything
    that exists, and of all together, as many stay as `keep` says, and at least `min_good`, if there are as many. Of
    what is gone the newest good one stays. So does the newest that is proved. One that is not good goes as soon as a
    newer one is good, unless it has the only copy of something. What would stay without the doubted ones
    stays too.
    """
    ordered = sorted(snapshots, key=lambda b: (b.taken_at, b.id), reverse=True)
    fates = _fates(ordered, keep, min_good, zone, gone)
    sure = [one for one in ordered if not one.is_doubted]
    if len(sure) == len(ordered):
        return fates
    return either(fates, _fates(sure, keep, min_good, zone, gone), "a newer snapshot does not count, and without it")


def either(fates: Sequence[Fate], others: Iterable[Fate], why: str) -> tuple[Fate, ...]:
    """Return these fates, with every snapshot kept that stays in `others`. `why` introduces its reason there."""
    kept = {fate.snapshot.id: (f"{why}: {fate.reasons[0]}",) for fate in others if fate.stays}
    return tuple(
        replace(fate, stays=True, reasons=kept[fate.snapshot.id])
        if not fate.stays and fate.snapshot.id in kept
        else fate
        for fate in fates
    )


def _fates(
    ordered: Sequence[Candidate], keep: Keep, min_good: int, zone: tzinfo | None, gone: Collection[str]
) -> tuple[Fate, ...]:
    good = [b for b in ordered if b.good]
    reasons: dict[str, list[str]] = {b.id: [] for b in ordered}
    _by_rule(good, keep, zone, reasons, "")
    if good:
        reasons[good[0].id].append("the newest good one")
    proved = next((b for b in good if b.proved), None)
    if proved:
        reasons[proved.id].append("the newest that a restore has proved")
    if (in_full := next((b for b in good if b.proved and not b.proved_in_part), None)) and in_full is not proved:
        reasons[in_full.id].append("the newest that passed a full restore test")
    for snapshot in ordered:
        if snapshot.hold:
            reasons[snapshot.id].append(f"held: {snapshot.hold}")
        if snapshot.needed:
            reasons[snapshot.id].append(f"needed: {snapshot.needed}")
        if not snapshot.good and (not good or snapshot.taken_at > good[0].taken_at):
            reasons[snapshot.id].append("not good, and no good one is newer")
    _newest_of_each(ordered, gone, reasons)
    series = [(holders, f" with {format_list(things, 2)}") for holders, things in _series(good, gone)]
    for holders, of in series:
        _by_rule(holders, keep, zone, reasons, of)
    for holders, of in ((good, ""), *series):
        _at_least(holders, min_good, reasons, of)
    return tuple(
        Fate(snapshot=b, stays=True, reasons=tuple(reasons[b.id]))
        if reasons[b.id]
        else Fate(snapshot=b, stays=False, reasons=("not good" if not b.good else f"not among {keep}",))
        for b in ordered
    )


def oldest_alone(fates: Sequence[Fate], others: Iterable[datetime], why: str) -> tuple[Fate, ...]:
    """These fates, where a good snapshot may only go when no older one stays. `others`: when those were taken that are
    not asked about, and stay."""
    first = min((*others, *(f.snapshot.taken_at for f in fates if f.stays and f.snapshot.good)), default=None)
    return tuple(
        replace(f, stays=True, reasons=(why,))
        if first is not None and not f.stays and f.snapshot.good and f.snapshot.taken_at > first
        else f
        for f in fates
    )


def _by_rule(
    good: Sequence[Candidate], keep: Keep, zone: tzinfo | None, reasons: dict[str, list[str]], of: str
) -> None:
    """The newest of each of the last hours, days and so on stays. `of`: which snapshots these are, where not all."""
    found: dict[str, list[str]] = {}
    for unit, count in keep.counts.items():
        name, bucket = UNITS[unit]
        newest: dict[Hashable, Candidate] = {}
        for snapshot in good:
            newest.setdefault(bucket(snapshot.taken_at.astimezone(zone)), snapshot)
            if len(newest) > count:
                break
        for number, snapshot in enumerate(list(newest.values())[:count], 1):
            found.setdefault(snapshot.id, []).append(f"{name} {number} of {count}{of}")
    for id, why in found.items():
        if not of or not reasons[id]:
            reasons[id] += why


def _newest_of_each(ordered: Sequence[Candidate], gone: Collection[str], reasons: dict[str, list[str]]) -> None:
    """The newest good snapshot of each thing stays; where there is none, the newest of all that have some of it."""
    held: set[str] = set()
    for snapshot in (*(b for b in ordered if b.good), *(b for b in ordered if not b.good)):
        new = snapshot.content - held
        held |= new
        if not new or reasons[snapshot.id]:
            continue
        what = "the newest good one with" if snapshot.good else "not good, and no other one has"
        if alive := sorted(new.difference(gone)):
            reasons[snapshot.id].append(f"{what} {format_list(alive, 3)}")
        if deleted := sorted(new.intersection(gone)):
            reasons[snapshot.id].append(f"{what} {format_list(deleted, 3)}{DELETED}")


def _series(good: Sequence[Candidate], gone: Collection[str]) -> list[tuple[list[Candidate], list[str]]]:
    """The good snapshots of each thing that exists, the newest first; things that are in the same ones are together."""
    holders: dict[str, list[int]] = {}
    for number, snapshot in enumerate(good):
        for thing in snapshot.content.difference(gone):
            holders.setdefault(thing, []).append(number)
    together: dict[tuple[int, ...], list[str]] = {}
    for thing in sorted(holders):
        together.setdefault(tuple(holders[thing]), []).append(thing)
    return [([good[n] for n in numbers], things) for numbers, things in together.items() if len(numbers) < len(good)]


def _at_least(good: Sequence[Candidate], min_good: int, reasons: dict[str, list[str]], of: str) -> None:
    staying = sum(1 for b in good if reasons[b.id])
    for snapshot in good:
        if staying >= min_good:
            break
        if not reasons[snapshot.id]:
            staying += 1
            reasons[snapshot.id].append(f"one of at least {min_good} good ones{of}")
