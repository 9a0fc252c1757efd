"""Which index is in which snapshot: one answer for what is read of a repository, and for the checks. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import datetime

from bdops.components.es.facts.indices import is_internal
from bdops.components.es.state import EsState, Index, Repository, Snapshot, SnapshotPolicy

GOOD, PARTIAL = "SUCCESS", "PARTIAL"

Held = tuple[Repository, Snapshot]


def to_back_up(indices: Iterable[Index]) -> list[Index]:
    """Those that somebody would miss: not what Elasticsearch keeps for itself, nor what lies in a repository anyway."""
    return [i for i in indices if not is_internal(i.name) and not i.from_snapshot]


def of_this_cluster(state: EsState) -> tuple[Repository, ...]:
    """The repositories whose snapshots are of this cluster. One that it does not write to has those of another, with
    perhaps the same names of indices, unless the inventory names it."""
    named = (state.snapshot_policy or SnapshotPolicy()).repositories
    return tuple(r for r in state.repositories or () if not r.read_only or r.name in named)


def newest_good(repositories: Iterable[Repository]) -> Held | None:
    return next(iter(_good(repositories)), None)


def newest_with(repositories: Iterable[Repository], indices: Iterable[Index]) -> dict[str, Held]:
    """The newest snapshot with each of these indices whole; what is in none is absent.

    One that does not tell what is in it is taken to have all that there was.
    """
    left = {i.name: i for i in indices}
    found: dict[str, Held] = {}
    for held in _good(repositories):
        started, inside = held[1].started_at, _whole(held[1])
        names = [n for n, i in left.items() if _existed(i, started)] if inside is None else inside
        found |= {name: held for name in names if left.pop(name, None)}
        if not left:
            break
    return found


def read_enough(snapshots: Sequence[Snapshot], indices: Iterable[Index]) -> bool:
    """Whether no older snapshot need be read, to know the newest good one with each of these indices."""
    here = [Repository(name="", snapshots=tuple(snapshots))]
    if not (good := list(_good(here))):
        return False
    # What is younger than the oldest one that was read is in no older one.
    oldest = good[-1][1].started_at
    there = [i for i in indices if _existed(i, oldest)]
    return len(newest_with(here, there)) == len(there)


def holds_something(snapshot: Snapshot) -> bool:
    """Whether a snapshot has an index that can be restored whole. Of a PARTIAL one Elasticsearch restores those of
    which no shard failed (RestoreService.checkPartial), of a FAILED one nothing (SnapshotState)."""
    if snapshot.state == PARTIAL:
        return snapshot.in_part is not None and len(snapshot.in_part) < len(snapshot.indices or ())
    return snapshot.state == GOOD and snapshot.indices != ()


def _whole(snapshot: Snapshot) -> Iterable[str] | None:
    """None: not told."""
    return set(snapshot.indices or ()).difference(snapshot.in_part) if snapshot.in_part else snapshot.indices


def _good(repositories: Iterable[Repository]) -> list[Held]:
    """The newest first. The data is as old as the start: what was written later is not in it."""
    good = [(r, s) for r in repositories for s in r.snapshots if holds_something(s)]
    return sorted(good, key=lambda held: held[1].started_at, reverse=True)


def _existed(index: Index, at: datetime) -> bool:
    return index.created_at is None or index.created_at <= at
