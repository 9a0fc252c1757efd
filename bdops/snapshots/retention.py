"""Decides which snapshots to keep, with one rule format for all components.

`24h 7d 4w 12m 3y` keeps the newest good snapshot of each of the last 24 hours that have one, of the last 7 such days,
and so on. Periods without a snapshot do not count, so a pause in the schedule deletes nothing.

Snapshots may hold different items, such as indices or directories. So the rule also applies to the snapshots of each
item, and the newest good copy of each item is always kept.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, tzinfo

from bdops.core.units import format_list

DELETED = ", deleted since"
"""The end of the reason for keeping the last copy of an item that no longer exists."""

Bucket = Callable[[datetime], Hashable]

UNITS: Mapping[str, tuple[str, Bucket]] = {
    # An hour that the clock shows twice, when summer time ends, is two hours.
    "h": ("hour", lambda t: (t.date(), t.hour, t.utcoffset())),
    "d": ("day", lambda t: t.date()),
    "w": ("week", lambda t: t.isocalendar()[:2]),
    "m": ("month", lambda t: (t.year, t.month)),
    "y": ("year", lambda t: t.year),
}
"""Each unit's name, and a function that returns the same value for two times within one period."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Keep:
    """The number of periods to keep, by letter of UNITS. No count is zero."""

    counts: Mapping[str, int]

    def __str__(self) -> str:
        return " ".join(f"{self.counts[u]}{u}" for u in UNITS if u in self.counts)


def parse_keep(text: str) -> Keep:
    """Parse a rule like `24h 7d 4w 12m`, with each unit at most once. Raises ValueError."""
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
    """A snapshot as retention sees it. `taken_at` has a time zone.

    `content` names its items. `good` means that it can be restored, and `proved` that it passed a restore test. `hold`
    is why it is held, and `needed` why something else depends on it. `is_doubted` means that it cannot replace others,
    because its restore test failed or it was not found.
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
    """Whether a snapshot is kept, and why. `for_deleted` means that it is kept only for items that no longer exist."""

    snapshot: Candidate
    stays: bool
    reasons: tuple[str, ...]
    for_deleted: bool = False


def decide(
    snapshots: Iterable[Candidate],
    keep: Keep,
    *,
    min_good: int,
    zone: tzinfo | None = None,
    gone: Collection[str] = frozenset(),
) -> tuple[Fate, ...]:
    """Return the fate of every snapshot, newest first. Days begin in `zone`, or else in the local time zone.

    The result does not depend on the input order, and what is kept once is kept the next time. For each existing item,
    and for all together, `keep` and `min_good` apply. The newest good copy of a `gone` item is kept, as is the newest
    tested snapshot. A bad snapshot is deleted once a newer one is good, unless it has the only copy of an item.
    Whatever would be kept without the doubted snapshots is kept too.
    """
    ordered = sorted(snapshots, key=lambda candidate: (candidate.taken_at, candidate.id), reverse=True)
    fates = _fates(ordered, keep, min_good, zone, gone)
    trusted = [candidate for candidate in ordered if not candidate.is_doubted]
    if len(trusted) == len(ordered):
        return fates
    return either(fates, _fates(trusted, keep, min_good, zone, gone), "a newer snapshot does not count, and without it")


def either(fates: Sequence[Fate], others: Iterable[Fate], why: str) -> tuple[Fate, ...]:
    """Return these fates, with every snapshot kept that stays in `others`. `why` introduces its reason there."""
    kept = {fate.snapshot.id: replace(fate, reasons=(f"{why}: {fate.reasons[0]}",)) for fate in others if fate.stays}
    return tuple(
        replace(kept[fate.snapshot.id], snapshot=fate.snapshot) if not fate.stays and fate.snapshot.id in kept else fate
        for fate in fates
    )


def _fates(
    ordered: Sequence[Candidate], keep: Keep, min_good: int, zone: tzinfo | None, gone: Collection[str]
) -> tuple[Fate, ...]:
    good = [candidate for candidate in ordered if candidate.good]
    reasons: dict[str, list[str]] = {candidate.id: [] for candidate in ordered}
    _by_rule(good, keep, zone, reasons, "")
    for id, reason in (*_newest_snapshots(good), *_protected_snapshots(ordered, good)):
        reasons[id].append(reason)
    for_deleted = _newest_of_each(ordered, gone, reasons)
    series = [(holders, f" with {format_list(items, 2)}") for holders, items in _series(good, gone)]
    for holders, of in series:
        _by_rule(holders, keep, zone, reasons, of)
    for holders, of in ((good, ""), *series):
        _at_least(holders, min_good, reasons, of)
    return tuple(
        Fate(
            snapshot=candidate,
            stays=True,
            reasons=tuple(reasons[candidate.id]),
            for_deleted=candidate.id in for_deleted,
        )
        if reasons[candidate.id]
        else Fate(snapshot=candidate, stays=False, reasons=("not good" if not candidate.good else f"not among {keep}",))
        for candidate in ordered
    )


def _newest_snapshots(good: Sequence[Candidate]) -> Iterator[tuple[str, str]]:
    if good:
        yield good[0].id, "the newest good one"
    if tested := next((candidate for candidate in good if candidate.proved), None):
        yield tested.id, "the newest that passed a restore test"
    if (
        in_full := next((candidate for candidate in good if candidate.proved and not candidate.proved_in_part), None)
    ) and in_full is not tested:
        yield in_full.id, "the newest that passed a full restore test"


def _protected_snapshots(ordered: Sequence[Candidate], good: Sequence[Candidate]) -> Iterator[tuple[str, str]]:
    for snapshot in ordered:
        if snapshot.hold:
            yield snapshot.id, f"held: {snapshot.hold}"
        if snapshot.needed:
            yield snapshot.id, f"needed: {snapshot.needed}"
        if not snapshot.good and (not good or snapshot.taken_at > good[0].taken_at):
            yield snapshot.id, "not good, and no good one is newer"


def keep_newer_than_kept(fates: Sequence[Fate], others: Iterable[datetime], why: str) -> tuple[Fate, ...]:
    """Also keep every good snapshot that is newer than a kept one. `others` are the times of ignored snapshots."""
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
    """Keep the newest snapshot of each period. `of` describes the subset, if these are not all snapshots."""
    periods: dict[str, list[str]] = {}
    for unit, count in keep.counts.items():
        name, bucket = UNITS[unit]
        newest: dict[Hashable, Candidate] = {}
        for snapshot in good:
            newest.setdefault(bucket(snapshot.taken_at.astimezone(zone)), snapshot)
            if len(newest) > count:
                break
        for number, snapshot in enumerate(list(newest.values())[:count], 1):
            periods.setdefault(snapshot.id, []).append(f"{name} {number} of {count}{of}")
    for id, why in periods.items():
        if not of or not reasons[id]:
            reasons[id] += why


def _newest_of_each(ordered: Sequence[Candidate], gone: Collection[str], reasons: dict[str, list[str]]) -> set[str]:
    """Keep the newest copy of each item, preferring good ones. Return the snapshots kept only for `gone` items."""
    held: set[str] = set()
    for_deleted = set()
    for snapshot in (
        *(candidate for candidate in ordered if candidate.good),
        *(candidate for candidate in ordered if not candidate.good),
    ):
        new = snapshot.content - held
        held |= new
        if not new or reasons[snapshot.id]:
            continue
        what = "the newest good one with" if snapshot.good else "not good, and no other one has"
        if alive := sorted(new.difference(gone)):
            reasons[snapshot.id].append(f"{what} {format_list(alive, 3)}")
        if deleted := sorted(new.intersection(gone)):
            reasons[snapshot.id].append(f"{what} {format_list(deleted, 3)}{DELETED}")
        if not alive:
            for_deleted.add(snapshot.id)
    return for_deleted


def _series(good: Sequence[Candidate], gone: Collection[str]) -> list[tuple[list[Candidate], list[str]]]:
    """Return the good snapshots of each existing item, newest first. Items with the same snapshots are grouped."""
    holders: dict[str, list[int]] = {}
    for number, snapshot in enumerate(good):
        for item in snapshot.content.difference(gone):
            holders.setdefault(item, []).append(number)
    together: dict[tuple[int, ...], list[str]] = {}
    for item in sorted(holders):
        together.setdefault(tuple(holders[item]), []).append(item)
    return [([good[n] for n in numbers], items) for numbers, items in together.items() if len(numbers) < len(good)]


def _at_least(good: Sequence[Candidate], min_good: int, reasons: dict[str, list[str]], of: str) -> None:
    staying = sum(1 for candidate in good if reasons[candidate.id])
    for snapshot in good:
        if staying >= min_good:
            break
        if not reasons[snapshot.id]:
            staying += 1
            reasons[snapshot.id].append(f"one of at least {min_good} good ones{of}")
