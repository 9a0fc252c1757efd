"""How much each snapshot holds, and which snapshots are the last from before a loss.

A snapshot of a wiped cluster is as good as any other, so a few of them would push out the last one with the data.
Each repository measures its snapshots in its own terms, and this module compares the measurements.
"""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, replace
from itertools import pairwise
from typing import Literal

LOST_SHARE = 0.5
"""Less than this share of the peak is a loss."""
STEADY_SHARE = 0.95
"""At least this share of the peak may be ordinary churn, or the start of a slow loss."""
MAX_UNCERTAIN = 5
"""Changes that may be ordinary churn keep at most twice this many snapshots for each kind, however many objects."""
EVERY_LOSS = "*"
"""The token that releases a snapshot from all losses."""


@dataclass(frozen=True, slots=True)
class Measurement:
    """The `amount` of `unit` that a snapshot has of one `object`, such as `index orders`. None means unknown.

    `identity` changes when the object is deleted and created again.
    An `exact` amount counts objects that are not measured themselves, so every decrease is a deletion.
    A `part` may be emptied in ordinary use, so `create` puts no hold on the snapshot before that.
    A `rough` amount varies without any loss, as the size of an index does with merges, so only a fall by half counts.
    `thing` is the object's name in a record's content, if it has one.
    `refilled` means that most of what the previous snapshot had was deleted, whatever the amount is: see `is_refilled`.
    """

    object: str
    unit: str = ""
    amount: int | None = None
    identity: str | None = None
    exact: bool = False
    part: bool = False
    rough: bool = False
    thing: str | None = None
    refilled: bool = False


@dataclass(frozen=True, slots=True)
class Measurements:
    """The measures of one snapshot, or the `error` that kept it from being read.

    The snapshot lists every object whose name starts with `lists_all`, so an unlisted object did not exist.
    """

    measures: Sequence[Measurement] = ()
    lists_all: str | None = None
    error: str | None = None


Kind = Literal["deleted", "recreated", "refilled", "fallen", "declining", "slight", "overwritten", "unknown"]
"""`fallen` is to less than half, `declining` by over 5 %, and `slight` may be churn.
`overwritten` is `refilled` for a part."""


@dataclass(frozen=True, slots=True)
class Drop:
    """Why a `snapshot` has something that the newer snapshot `seen_in` lacks. `measure` is the older one.

    `--forget-deleted` disregards a `forgettable` drop, whose object does not exist any more.
    `share` is how much of the amount is left.
    """

    kind: Kind
    snapshot: str
    seen_in: str
    measure: Measurement
    reason: str
    forgettable: bool = False
    share: float = 0

    @property
    def object(self) -> str:
        return self.measure.object

    @property
    def definite(self) -> bool:
        """Whether it is a loss, which becomes a hold before the snapshots that show it are deleted."""
        return self.kind in ("deleted", "recreated", "refilled", "fallen")

    @property
    def token(self) -> str:
        """The name under which a release of the object is recorded."""
        return short_digest(self.object)


def short_digest(text: str) -> str:
    """Return a short digest for a mark: Elasticsearch stores only 1,024 bytes."""
    return hashlib.sha256(text.encode(errors="backslashreplace")).hexdigest()[:8]


def is_refilled(before: int | None, left: int) -> bool:
    """Return whether less than half is `left` of the very items that the previous snapshot had."""
    return before is not None and before > 0 and left < LOST_SHARE * before


Series = Sequence[tuple[str, Measurement]]
"""The measures of one object in one unit, each with its snapshot, the oldest first."""


def drops(measurements: Mapping[str, Measurements], before_losses: Collection[str] = ()) -> list[Drop]:
    """Return every drop among these snapshots, which are given the oldest first.

    `before_losses` are the snapshots that precede a loss which no remaining snapshot shows.
    """
    series: dict[tuple[str, str], list[tuple[str, Measurement]]] = {}
    for id, snapshot in measurements.items():
        for measure in snapshot.measures:
            series.setdefault((measure.object, measure.unit), []).append((id, measure))
    detected = list(_deleted(measurements))
    for measures in series.values():
        detected += (*_recreated(measures), *_refilled(measures), *_decreased(measures), *_unknown(measures))
        detected += _decreased_since_losses(measures, before_losses)
    return _with_forgettable(
        _limited(list(dict.fromkeys(detected)), {id: number for number, id in enumerate(measurements)}), measurements
    )


def _limited(detected: Sequence[Drop], place: Mapping[str, int]) -> list[Drop]:
    """Keep the newest of the drops that may be churn. A slow loss soon becomes one of the deepest, which stay too."""
    slight = [drop for drop in detected if drop.kind == "slight"]
    peaks = list(dict.fromkeys(drop.snapshot for drop in sorted(slight, key=lambda drop: drop.share)))
    kept = {*peaks[:MAX_UNCERTAIN], *sorted(peaks, key=place.__getitem__)[-MAX_UNCERTAIN:]}
    overwrites = {drop.seen_in for drop in detected if drop.kind == "overwritten"}
    latest = sorted(overwrites, key=place.__getitem__)[-MAX_UNCERTAIN:]
    return [
        drop
        for drop in detected
        if (drop.kind != "slight" or drop.snapshot in kept) and (drop.kind != "overwritten" or drop.seen_in in latest)
    ]


def _with_forgettable(detected: Sequence[Drop], measurements: Mapping[str, Measurements]) -> list[Drop]:
    """Mark the drops of objects that are still deleted, and the slight declines of a total that these explain."""
    last_in = {measure.object: id for id, snapshot in measurements.items() for measure in snapshot.measures}
    deleted = {d.object for d in detected if d.kind == "deleted" and d.snapshot == last_in[d.object]}
    with_deleted = {id for id, snapshot in measurements.items() if any(m.object in deleted for m in snapshot.measures)}

    def is_forgettable(drop: Drop) -> bool:
        is_explained = drop.kind == "slight" and not drop.measure.part and drop.snapshot in with_deleted
        return drop.object in deleted or drop.measure.exact or is_explained

    return [replace(drop, forgettable=True) if is_forgettable(drop) else drop for drop in detected]


def _deleted(measurements: Mapping[str, Measurements]) -> Iterator[Drop]:
    last_in: dict[str, tuple[str, Measurement]] = {}
    for id, snapshot in measurements.items():
        present = {measure.object: (id, measure) for measure in snapshot.measures}
        if snapshot.lists_all is not None:
            for name in sorted(n for n in last_in.keys() - present if n.startswith(snapshot.lists_all)):
                last, measure = last_in.pop(name)
                yield Drop("deleted", last, id, measure, f"{name} is missing in {id}")
        last_in |= present


def _recreated(series: Series) -> Iterator[Drop]:
    known = [(id, measure) for id, measure in series if measure.identity is not None]
    for (id, before), (later, after) in pairwise(known):
        if before.identity != after.identity:
            yield Drop("recreated", id, later, before, f"{before.object} was recreated before {later}")


def _refilled(series: Series) -> Iterator[Drop]:
    """An object that is refilled before every snapshot, as a queue is, has lost something only the first time."""
    for (id, before), (later, after) in pairwise(series):
        if after.refilled and not before.refilled and (after.amount or 0) >= LOST_SHARE * (before.amount or 0):
            reason = f"most {before.unit} of {before.object} were replaced between {id} and {later}"
            yield Drop("overwritten" if before.part else "refilled", id, later, before, reason)
            if before.part:  # No hold records this drop, so the snapshot that shows it must stay too.
                yield Drop("overwritten", later, later, after, reason)


def _decreased(series: Series) -> Iterator[Drop]:
    """Compare each amount with the peak since the last loss, so that a gradual loss is found too.

    The `crest` is where the latest decline began. It has data that the peak lacks if the amount grew in between.
    """
    run = [(id, measure.amount) for id, measure in series if measure.amount is not None]
    if not run:
        return
    by_id, measure = dict(series), series[-1][1]
    lost, steady = (1.0, 1.0) if measure.exact else (LOST_SHARE, STEADY_SHARE)

    def drops_of(kind: Kind, anchors: Set[tuple[str, int]], after: tuple[str, int]) -> Iterator[Drop]:
        if kind == "slight" and measure.unit == "bytes":  # Sizes vary with every write.
            return
        for id, amount in sorted(anchors):
            reason = f"{measure.object} has {amount:,} {measure.unit} in {id}, and {after[1]:,} in {after[0]}"
            yield Drop(kind, id, after[0], by_id[id], reason, share=after[1] / amount)

    peak = last_steady = crest = run[0]
    for previous, current in pairwise(run):
        if current[1] < lost * peak[1]:
            anchors = {last_steady} if previous == last_steady else {peak, last_steady}
            if current[1] < lost * previous[1]:
                anchors.add(previous)
            yield from drops_of("fallen", anchors, current)
            yield from drops_of("slight", {peak, crest} - anchors, current)
            peak = last_steady = crest = current
        elif current[1] >= peak[1]:
            peak = last_steady = current
        elif current[1] >= steady * peak[1]:
            last_steady = current
        if current[1] > previous[1] or (current[1] == previous[1] and crest == previous):
            crest = current
    # A prune between any two snapshots of a gradual loss must not delete the peak.
    declining = {peak} if last_steady != run[-1] and not measure.rough else set()
    yield from drops_of("declining", declining, run[-1])
    yield from drops_of("slight", {peak, crest} - declining - {run[-1]}, run[-1])


def _decreased_since_losses(series: Series, before_losses: Collection[str]) -> Iterator[Drop]:
    """The peak from before a loss has none of the later data, so it must not hide a lower peak after that loss."""
    starts = [
        number
        for number, ((id, before), (_, after)) in enumerate(pairwise(series), 1)
        if id in before_losses or before.identity != after.identity
    ]
    for start, end in pairwise((*starts, len(series))):
        for drop in _decreased(series[start:end]):
            yield replace(drop, kind="slight") if drop.kind == "declining" else drop


def _unknown(series: Series) -> Iterator[Drop]:
    newest, measure = series[-1]
    known = [(id, earlier) for id, earlier in series if earlier.amount is not None]
    if known and measure.amount is None and not measure.rough:
        id, last = known[-1]
        yield Drop("unknown", id, newest, last, f"the {measure.unit} of {measure.object} in {newest} are unknown")
