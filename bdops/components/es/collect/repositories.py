"""Reads the repositories of a cluster and their snapshots: each for itself, so that a dead one hides no other."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from bdops.collect.parallel import describe_error, read_all
from bdops.components.es.client.names import escape
from bdops.components.es.client.snapshot_errors import fallback_params
from bdops.components.es.collect import parse
from bdops.components.es.collect.snapshot_records import FAILED_MARKS, PROVED_MARKS, drill_results
from bdops.components.es.facts.snapshot_coverage import is_coverage_settled, user_indices
from bdops.components.es.state import Index, Repository, Snapshot
from bdops.errors import BdopsError, StateUnknown
from bdops.snapshots.record import SnapshotRecord
from bdops.snapshots.restore_tests import unresolved_failure

SNAPSHOT_PAGE = 25
SNAPSHOT_PAGES = 8
LAST_MOMENT_S = 0.15
"""So much longer than for its requests is waited for a repository: what it told until then counts."""

Params = Mapping[str, str | int]
NEWEST_FIRST: Params = {"sort": "start_time", "order": "desc"}


def described(name: str, body: Mapping[str, Any]) -> Repository:
    """One entry of `GET _snapshot`: what it is, where, and whether this cluster writes to it.

    Elasticsearch Guide, "Snapshot repositories": one cluster writes to a repository, all others have it read-only.
    """
    settings, kind = body.get("settings", {}), body["type"]
    where = [settings.get(key) for key in ("endpoint", "client", "bucket", "container", "location", "url", "uri")]
    path = settings.get("base_path") or settings.get("path")
    found = [str(part) for part in (*where, path) if part]
    return Repository(
        name=name,
        type=kind,
        location=f"{kind} {' '.join(found)}" if found else None,
        read_only=kind == "url" or str(settings.get("readonly", "false")).lower() == "true",
    )


@dataclass(frozen=True, slots=True)
class RepositoryReader:
    """`ask` gets a path of the cluster and gives the answer to a parser; `indices` are those that live."""

    ask: Callable[[str, Params, Callable[[Any], Any]], Any]
    indices: Callable[[], Sequence[Index]]
    left_s: Callable[[], float]

    def read(self) -> tuple[Repository, ...]:
        registered: list[Repository] = self.ask(
            "_snapshot", {}, lambda body: [described(name, body[name]) for name in sorted(body)]
        )
        got = read_all({r.name: self._reading(r) for r in registered}, timeout_s=self.left_s() + LAST_MOMENT_S)
        return tuple(got.values.get(r.name) or replace(r, error=got.unread[r.name], complete=False) for r in registered)

    def _reading(self, repository: Repository) -> Callable[[], Repository]:
        def read() -> Repository:
            # First, for the snapshots may take all the time that there is.
            drills = self._drills(repository.name)
            found = self._with_snapshots(repository, {record.id for record in drills if record.failed_drill})
            if found.error:
                return found
            proved_at = max((record.proved_at for record in drills if record.proved_at), default=None)
            return replace(
                found, proved_at=proved_at, failed_drill=unresolved_failure(drills), lacks=self._lacks(found.name)
            )

        return read

    def _with_snapshots(self, repository: Repository, failed_drill: Collection[str]) -> Repository:
        """The newest snapshots as far back as the newest good one with each index that lives, in pages.

        Those that have failed a restore test are left out, so that no check and no deletion of an index relies on them.
        """
        found: list[Snapshot] = []
        params: Params = {**NEWEST_FIRST, "size": SNAPSHOT_PAGE}
        error = damaged = None
        complete = False
        try:
            for _ in range(SNAPSHOT_PAGES):
                body, params, why = self._ask_for(repository.name, "*", params, parse.snapshots)
                damaged = damaged or why
                found += (snapshot for snapshot in body["snapshots"] if snapshot.name not in failed_drill)
                if not body.get("next") or is_coverage_settled(found, user_indices(self.indices())):
                    complete = True
                    break
                params = {**params, "after": body["next"]}
        except BdopsError as e:
            # That older ones do not come in time, when there is a good one, is no fault of the repository.
            error = None if is_coverage_settled(found, ()) else describe_error(e)
        newest_first = tuple(sorted(found, key=lambda s: s.started_at, reverse=True))
        return replace(repository, error=error, damaged=damaged, snapshots=newest_first, complete=complete)

    def _ask_for(
        self, name: str, pattern: str, params: Params, parser: Callable[[Any], Any]
    ) -> tuple[Any, Params, str | None]:
        """The answer, the parameters that the server took, and what it said of a snapshot that had to be left out."""
        damaged = None
        while True:
            try:
                return self.ask(f"_snapshot/{escape(name)}/{pattern}", params, parser), params, damaged
            except StateUnknown as e:
                again = fallback_params(name, params, e.message)
                if again is None:
                    raise
                # Where none is like the pattern, some versions say that the pattern is missing.
                if len(again) > len(params) and f"[{name}:{pattern}]" not in e.message:
                    damaged = e.message.partition(" failed: ")[2]
                params = again

    def _lacks(self, name: str) -> tuple[str, ...]:
        """The names alone are asked for, which are in one file of the repository; a failure says nothing of them."""
        mounted = [i for i in self.indices() if (i.mounted_from or "").startswith(f"{name}/")]
        if not mounted:
            return ()
        params = {"verbose": "false", "filter_path": "snapshots.snapshot"}
        with suppress(BdopsError):
            found: tuple[str, ...] = self.ask(
                f"_snapshot/{escape(name)}/_all", params, lambda body: parse.lacking(name, mounted, body)
            )
            return found
        return ()

    def _drills(self, name: str) -> list[SnapshotRecord]:
        """Return the results of the last restore test that passed, and of the latest that failed."""

        def marks(pattern: str, size: int) -> list[SnapshotRecord]:
            found: list[SnapshotRecord] = self._ask_for(name, pattern, {**NEWEST_FIRST, "size": size}, drill_results)[0]
            return found

        latest = {record.id: record for record in (*marks(PROVED_MARKS, 1), *marks(FAILED_MARKS, SNAPSHOT_PAGE))}
        return list(latest.values())
