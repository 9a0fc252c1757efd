"""Finds the newest usable snapshot of each index, for the collector and for the checks."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import datetime

from bdops.components.es.facts.indices import is_system_index
from bdops.components.es.state import EsState, Index, Repository, Snapshot, SnapshotPolicy

SUCCESS, PARTIAL = "SUCCESS", "PARTIAL"

StoredSnapshot = tuple[Repository, Snapshot]


def user_indices(indices: Iterable[Index]) -> list[Index]:
    """Return the indices that need snapshots. System indices and searchable snapshots do not."""
    return [i for i in indices if not is_system_index(i.name) and not i.from_snapshot]


def own_repositories(state: EsState) -> tuple[Repository, ...]:
    """Return the repositories with this cluster's snapshots.

    A read-only repository holds another cluster's snapshots, possibly with the same index names, unless the inventory
    names it.
    """
    named = (state.snapshot_policy or SnapshotPolicy()).repositories
    return tuple(r for r in state.repositories or () if not r.read_only or r.name in named)


def newest_usable(repositories: Iterable[Repository]) -> StoredSnapshot | None:
    return next(iter(_usable_snapshots(repositories)), None)


def newest_by_index(repositories: Iterable[Repository], indices: Iterable[Index]) -> dict[str, StoredSnapshot]:
    """Return the newest snapshot that holds each index completely. Indices without one are omitted.

    A snapshot that does not list its indices is assumed to hold all that existed.
    """
    remaining = {i.name: i for i in indices}
    newest: dict[str, StoredSnapshot] = {}
    for entry in _usable_snapshots(repositories):
        started, complete = entry[1].started_at, _complete_indices(entry[1])
        names = [n for n, i in remaining.items() if _existed(i, started)] if complete is None else complete
        newest |= {name: entry for name in names if remaining.pop(name, None)}
        if not remaining:
            break
    return newest


def is_coverage_settled(snapshots: Sequence[Snapshot], indices: Iterable[Index]) -> bool:
    """Return whether these snapshots settle the newest usable snapshot of each index."""
    repositories_read = [Repository(name="", snapshots=tuple(snapshots))]
    if not (usable := list(_usable_snapshots(repositories_read))):
        return False
    # An index that was created after the oldest of these snapshots is in no older one.
    oldest = usable[-1][1].started_at
    existing = [i for i in indices if _existed(i, oldest)]
    return len(newest_by_index(repositories_read, existing)) == len(existing)


def is_usable(snapshot: Snapshot) -> bool:
    """Return whether at least one index can be restored completely.

    Elasticsearch restores the indices without failed shards from a PARTIAL snapshot (`RestoreService.checkPartial`),
    and nothing from a FAILED one.
    """
    if snapshot.state == PARTIAL:
        return snapshot.in_part is not None and len(snapshot.in_part) < len(snapshot.indices or ())
    return snapshot.state == SUCCESS and snapshot.indices != ()


def _complete_indices(snapshot: Snapshot) -> Iterable[str] | None:
    """Return the indices without failed shards, or None if they are not reported."""
    return set(snapshot.indices or ()).difference(snapshot.in_part) if snapshot.in_part else snapshot.indices


def _usable_snapshots(repositories: Iterable[Repository]) -> list[StoredSnapshot]:
    """Return the usable snapshots, newest first. A snapshot's data is as old as its start."""
    usable = [(r, s) for r in repositories for s in r.snapshots if is_usable(s)]
    return sorted(usable, key=lambda entry: entry[1].started_at, reverse=True)


def _existed(index: Index, at: datetime) -> bool:
    return index.created_at is None or index.created_at <= at
