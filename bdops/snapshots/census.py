"""How much each snapshot holds, and which snapshots are the last from before a loss. Pure.

A snapshot of a wiped cluster is as good as any other, so a few of them would push out the last one with the data.
Each vault measures its snapshots in its own terms, and this module compares the measurements.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise

LOST_SHARE = 0.5
"""Less than this share of the peak is a loss."""
STEADY_SHARE = 0.95
"""At least this share of the peak is ordinary churn."""
EVERY_LOSS = "*"
"""The token that releases a snapshot from all losses."""


@dataclass(frozen=True, slots=True)
class Measure:
    """The `amount` of `unit` that a snapshot has of one `object`, such as `index orders`. None means unknown.

    `identity` changes when the object is deleted and created again. With `exact`, every decrease is a loss.
    A `part` may come and go in ordinary use, so `--forget-deleted` disregards its decrease.
    A `rough` amount varies without any loss, as the size of an index does with merges, so only a fall by half counts.
    `thing` is the object's name in a record's content, if it has one.
    """

    object: str
    unit: str = ""
    amount: int | None = None
    identity: str | None = None
    exact: bool = False
    part: bool = False
    rough: bool = False
    thing: str | None = None


@dataclass(frozen=True, slots=True)
class Census:
    """The measures of one snapshot, or the `error` that kept it from being read.

    The snapshot lists every object whose name starts with `lists_all`, so an unlisted object did not exist.
    """

    measures: Sequence[Measure] = ()
    lists_all: str | None = None
    error: str | None = None


@dataclass(frozen=True, slots=True)
class Drop:
    """Why a `snapshot` has something that the newer snapshot `seen_in` lacks.

    A `definite` drop is a loss, and becomes a hold. `--forget-deleted` disregards a `forgettable` drop.
    """

    snapshot: str
    seen_in: str
    object: str
    reason: str
    definite: bool
    forgettable: bool
    thing: str | None = None

    @property
    def token(self) -> str:
        """The name under which a release of the object is recorded."""
        return token_of(self.object)


def token_of(text: str) -> str:
    """Return a short digest for a mark: Elasticsearch stores only 1,024 bytes."""
    return hashlib.sha256(text.encode(errors="backslashreplace")).hexdigest()[:8]


Series = Sequence[tuple[str, Measure]]
"""The measures of one object in one unit, each with its snapshot, the oldest first."""


def drops(censuses: Mapping[str, Census]) -> list[Drop]:
    """Return every drop among these snapshots, which are given the oldest first."""
    series: dict[tuple[str, str], list[tuple[str, Measure]]] = {}
    for id, census in censuses.items():
        for measure in census.measures:
            series.setdefault((measure.object, measure.unit), []).append((id, measure))
    found = list(_deleted(censuses))
    for measures in series.values():
        found += (*_recreated(measures), *_decreased(measures))
    return found


def _deleted(censuses: Mapping[str, Census]) -> Iterator[Drop]:
    last_in: dict[str, str] = {}
    for id, census in censuses.items():
        present = {measure.object for measure in census.measures}
        if census.lists_all is not None:
            for name in sorted(n for n in last_in.keys() - present if n.startswith(census.lists_all)):
                yield Drop(last_in.pop(name), id, name, f"{name} is missing in {id}", definite=True, forgettable=True)
        last_in |= dict.fromkeys(present, id)


def _recreated(series: Series) -> Iterator[Drop]:
    known = [(id, measure) for id, measure in series if measure.identity is not None]
    for (id, before), (later, after) in pairwise(known):
        if before.identity != after.identity:
            reason = f"{before.object} was recreated before {later}"
            yield Drop(id, later, before.object, reason, definite=True, forgettable=True, thing=before.thing)


def _decreased(series: Series) -> Iterator[Drop]:
    """Compare each amount with the peak since the last loss, so that a gradual loss is found too."""
    run = [(id, measure.amount) for id, measure in series if measure.amount is not None]
    if not run:
        return
    newest, measure = series[-1]
    lost, steady = (1.0, 1.0) if measure.exact else (LOST_SHARE, STEADY_SHARE)

    def drop(before: tuple[str, int], after: tuple[str, int], *, definite: bool) -> Drop:
        reason = f"{measure.object} has {before[1]:,} {measure.unit} in {before[0]}, and {after[1]:,} in {after[0]}"
        return Drop(
            before[0],
            after[0],
            measure.object,
            reason,
            definite=definite,
            forgettable=measure.part,
            thing=measure.thing,
        )

    peak = last_steady = run[0]
    for previous, current in pairwise(run):
        if current[1] < lost * peak[1]:
            anchors = {last_steady} if previous == last_steady else {peak, last_steady}
            if current[1] < lost * previous[1]:
                anchors.add(previous)
            yield from (drop(anchor, current, definite=True) for anchor in sorted(anchors))
            peak = last_steady = current
        elif current[1] >= peak[1]:
            peak = last_steady = current
        elif current[1] >= steady * peak[1]:
            last_steady = current
    if measure.rough:
        return
    # A prune between any two snapshots of a gradual loss must not delete the peak.
    if last_steady != run[-1]:
        yield drop(peak, run[-1], definite=False)
    if measure.amount is None:
        reason = f"the {measure.unit} of {measure.object} in {newest} are unknown"
        yield Drop(run[-1][0], newest, measure.object, reason, definite=False, forgettable=True, thing=measure.thing)
