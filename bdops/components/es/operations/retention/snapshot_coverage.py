"""Whether a snapshot still has all of an index, or the index was written after it.

No API reports the time of the last write. Every write goes to the translog, though, and the flush that empties the
translog begins a new file. A shard with an empty translog was therefore last written before that file was created.
A restart, a relocation or a merge also begins a new file: the index then counts as changed until the next snapshot.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from bdops.components.es.client.http import Node
from bdops.components.es.client.names import escape
from bdops.components.es.operations.job_marker import TemplateStore
from bdops.components.es.operations.retention.selection import OUTDATED, DatedIndex
from bdops.components.es.snapshots.indices import CALL_S, live_indices
from bdops.components.es.snapshots.primaries import primary_stats
from bdops.components.es.state import EsState
from bdops.errors import BdopsError

TOLERANCE_MS = 5000
"""The age of a translog and the master's time come from two requests."""
COMMIT_BYTES = ((150, 60), (1000, 500))
"""The least and the most that `segments_N`, which the segments API omits, takes for each shard and each segment."""
SMALLEST_SEGMENT_BYTES = 1000


@dataclass(frozen=True, slots=True, kw_only=True)
class Translog:
    """A primary's translog. `created_ms` is when its oldest file was last modified, by the master's clock."""

    operations: int
    uncommitted: int
    created_ms: int


@dataclass(frozen=True)
class StoredSnapshot:
    """A snapshot, given as `repository/name`. Each part is read once, when it is needed."""

    node: Node
    name: str

    @cached_property
    def period_ms(self) -> tuple[int, int]:
        (snapshot,) = self.node.get(self._path, timeout_s=CALL_S)["snapshots"]
        return snapshot["start_time_in_millis"], snapshot["end_time_in_millis"]

    @cached_property
    def index_bytes(self) -> dict[str, int]:
        details = self.node.request("GET", self._path, {"index_details": "true"}, timeout_s=CALL_S)
        if details.status == 200:
            return {n: index["size_in_bytes"] for n, index in details.body["snapshots"][0]["index_details"].items()}
        # OpenSearch, and Elasticsearch before 7.13, report sizes only here. It reads a file for each shard.
        params = {"filter_path": "snapshots.indices.*.stats.total.size_in_bytes"}
        snapshots = self.node.get(f"{self._path}/_status", params, timeout_s=CALL_S).get("snapshots", ())
        return {n: index["stats"]["total"]["size_in_bytes"] for s in snapshots for n, index in s["indices"].items()}

    @property
    def _path(self) -> str:
        return "_snapshot/" + "/".join(map(escape, self.name.split("/", 1)))


def with_outdated(node: Node, state: EsState, indices: Iterable[DatedIndex]) -> list[DatedIndex]:
    """Return the indices, with OUTDATED in place of each snapshot that may lack some of their writes."""
    # A mounted index cannot be written.
    mounted, indices = {index.name for index in state.indices or () if index.mounted_from}, list(indices)
    snapshots = {
        index.facts.name: index.snapshot for index in indices if index.in_snapshot and index.facts.name not in mounted
    }
    changed = changed_since(node, snapshots)
    return [replace(index, snapshot=OUTDATED) if index.facts.name in changed else index for index in indices]


def changed_since(node: Node, snapshots: Mapping[str, str]) -> set[str]:
    """Return the indices that are not provably the same as in their snapshot (`repository/name`, by index)."""
    stored = {name: StoredSnapshot(node, name) for name in snapshots.values()}
    changed = set(snapshots)
    for name, index in live_indices(node, snapshots).items():
        is_unchanged = _closed_is_unchanged if index.closed else _open_is_unchanged
        with suppress(BdopsError):
            if is_unchanged(node, name, index.shards, stored[snapshots[name]]):
                changed.remove(name)
    return changed


def _open_is_unchanged(node: Node, index: str, shards: int, snapshot: StoredSnapshot) -> bool:
    stats = {number: copy["translog"] for _, number, copy in primary_stats(node, [index], "translog")}
    if len(stats) < shards:
        return False
    now_ms = TemplateStore(node).now_ms()
    translogs = [
        Translog(
            operations=entry["operations"],
            uncommitted=entry["uncommitted_operations"],
            created_ms=now_ms - entry["earliest_last_modified_age"],
        )
        for entry in stats.values()
    ]
    verdict = evaluate_translogs(translogs, *snapshot.period_ms)
    if verdict is None:
        return segments_fit(_segment_bytes(node, index), shards, snapshot.index_bytes.get(index, 0))
    return verdict


def evaluate_translogs(translogs: Collection[Translog], started_ms: int, ended_ms: int) -> bool | None:
    """Return whether the last write came before a snapshot, or None if the last flush came during the snapshot."""
    if any(translog.uncommitted or translog.created_ms > ended_ms + TOLERANCE_MS for translog in translogs):
        return False
    if all(not translog.operations and translog.created_ms < started_ms - TOLERANCE_MS for translog in translogs):
        return True
    return None


def segments_fit(segment_bytes: Sequence[int], shards: int, snapshot_bytes: int) -> bool:
    """Return whether these segments, with the commit files of their shards, are as large as the snapshot's files."""
    least, most = (shards * per_shard + len(segment_bytes) * per_segment for per_shard, per_segment in COMMIT_BYTES)
    return least <= snapshot_bytes - sum(segment_bytes) <= most


def _segment_bytes(node: Node, index: str) -> list[int]:
    """Store statistics would be simpler, but are cached for ten seconds."""
    shards: Mapping[str, Any] = node.get(f"{escape(index)}/_segments", timeout_s=CALL_S)["indices"][index]["shards"]
    primaries = (copy for copies in shards.values() for copy in copies if copy["routing"]["primary"])
    return [entry["size_in_bytes"] for copy in primaries for entry in copy["segments"].values() if entry["committed"]]


def _closed_is_unchanged(node: Node, index: str, shards: int, snapshot: StoredSnapshot) -> bool:
    """A closed index reports neither the age of its translog nor its segments. Its files do not change, though."""
    sizes = {number: copy["store"]["size_in_bytes"] for _, number, copy in primary_stats(node, [index], "store")}
    if len(sizes) < shards or index not in snapshot.index_bytes:
        return False
    return abs(sum(sizes.values()) - snapshot.index_bytes[index]) < SMALLEST_SEGMENT_BYTES
