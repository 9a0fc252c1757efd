"""Collects repositories and their snapshots separately, so that an unreachable one hides no other."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from bdops.collect.parallel import describe_error, read_all
from bdops.components.es.client.names import escape
from bdops.components.es.client.snapshot_errors import fallback_params
from bdops.components.es.collect import parse
from bdops.components.es.collect.snapshot_records import FAILED_MARKS, PROVED_MARKS, restore_test_results
from bdops.components.es.facts.snapshot_coverage import is_coverage_settled, user_indices
from bdops.components.es.state import Index, Repository, Snapshot
from bdops.errors import BdopsError, StateUnknown
from bdops.snapshots.record import SnapshotRecord
from bdops.snapshots.restore_tests import unresolved_failure

SNAPSHOT_PAGE = 25
SNAPSHOT_PAGES = 8
LAST_MOMENT_S = 0.15
"""A repository gets this much longer than its requests, so that its partial result still counts."""

Params = Mapping[str, str | int]
NEWEST_FIRST: Params = {"sort": "start_time", "order": "desc"}


def parse_repository(name: str, body: Mapping[str, Any]) -> Repository:
    """Parse one entry of `GET _snapshot`. Only one cluster may write to a repository; others have it read-only."""
    settings, kind = body.get("settings", {}), body["type"]
    where = [settings.get(key) for key in ("endpoint", "client", "bucket", "container", "location", "url", "uri")]
    path = settings.get("base_path") or settings.get("path")
    location_parts = [str(part) for part in (*where, path) if part]
    return Repository(
        name=name,
        type=kind,
        location=f"{kind} {' '.join(location_parts)}" if location_parts else None,
        read_only=kind == "url" or str(settings.get("readonly", "false")).lower() == "true",
    )


@dataclass(frozen=True, slots=True)
class RepositoryReader:
    """Collects repositories. `ask` requests a path and parses the response, and `indices` returns the live indices."""

    ask: Callable[[str, Params, Callable[[Any], Any]], Any]
    indices: Callable[[], Sequence[Index]]
    left_s: Callable[[], float]

    def read(self) -> tuple[Repository, ...]:
        registered: list[Repository] = self.ask(
            "_snapshot", {}, lambda body: [parse_repository(name, body[name]) for name in sorted(body)]
        )
        got = read_all({r.name: self._task(r) for r in registered}, timeout_s=self.left_s() + LAST_MOMENT_S)
        return tuple(got.values.get(r.name) or replace(r, error=got.unread[r.name], complete=False) for r in registered)

    def _task(self, repository: Repository) -> Callable[[], Repository]:
        def read() -> Repository:
            # The restore tests come first, because listing the snapshots may use up all the time.
            drills = self._restore_tests(repository.name)
            result = self._with_snapshots(repository, {record.id for record in drills if record.failed_drill})
            if result.error:
                return result
            proved_at = max((record.proved_at for record in drills if record.proved_at), default=None)
            return replace(
                result,
                proved_at=proved_at,
                failed_drill=unresolved_failure(drills),
                lacks=self._missing_snapshots(result.name),
            )

        return read

    def _with_snapshots(self, repository: Repository, failed_drill: Collection[str]) -> Repository:
        """Page through the snapshots, newest first, until each live index has a usable one.

        Snapshots that failed a restore test are left out, so that no check or index deletion relies on them.
        """
        snapshots: list[Snapshot] = []
        params: Params = {**NEWEST_FIRST, "size": SNAPSHOT_PAGE}
        error = damaged = None
        complete = False
        try:
            for _ in range(SNAPSHOT_PAGES):
                body, params, skipped = self._list(repository.name, "*", params, parse.snapshots)
                damaged = damaged or skipped
                snapshots += (snapshot for snapshot in body["snapshots"] if snapshot.name not in failed_drill)
                if not body.get("next") or is_coverage_settled(snapshots, user_indices(self.indices())):
                    complete = True
                    break
                params = {**params, "after": body["next"]}
        except BdopsError as e:
            # Once a usable snapshot is known, a timeout on older ones is not an error of the repository.
            error = None if is_coverage_settled(snapshots, ()) else describe_error(e)
        newest_first = tuple(sorted(snapshots, key=lambda s: s.started_at, reverse=True))
        return replace(repository, error=error, damaged=damaged, snapshots=newest_first, complete=complete)

    def _list(
        self, name: str, pattern: str, params: Params, parser: Callable[[Any], Any]
    ) -> tuple[Any, Params, str | None]:
        """Return the parsed response, the parameters that the server accepted, and the error of a skipped snapshot."""
        damaged = None
        while True:
            try:
                return self.ask(f"_snapshot/{escape(name)}/{pattern}", params, parser), params, damaged
            except StateUnknown as e:
                again = fallback_params(name, params, e.message)
                if again is None:
                    raise
                # If nothing matches the pattern, some versions report the pattern itself as missing.
                if len(again) > len(params) and f"[{name}:{pattern}]" not in e.message:
                    damaged = e.message.partition(" failed: ")[2]
                params = again

    def _missing_snapshots(self, name: str) -> tuple[str, ...]:
        """Return the missing snapshots of mounted indices. Only names are requested, and an error proves nothing."""
        mounted = [i for i in self.indices() if (i.mounted_from or "").startswith(f"{name}/")]
        if not mounted:
            return ()
        params = {"verbose": "false", "filter_path": "snapshots.snapshot"}
        with suppress(BdopsError):
            result: tuple[str, ...] = self.ask(
                f"_snapshot/{escape(name)}/_all", params, lambda body: parse.missing_snapshots(name, mounted, body)
            )
            return result
        return ()

    def _restore_tests(self, name: str) -> list[SnapshotRecord]:
        """Return the results of the last restore test that passed, and of the latest that failed."""

        def marks(pattern: str, size: int) -> list[SnapshotRecord]:
            result: list[SnapshotRecord] = self._list(
                name, pattern, {**NEWEST_FIRST, "size": size}, restore_test_results
            )[0]
            return result

        latest = {record.id: record for record in (*marks(PROVED_MARKS, 1), *marks(FAILED_MARKS, SNAPSHOT_PAGE))}
        return list(latest.values())
