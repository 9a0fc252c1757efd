"""Converts a repository's snapshot listing into records.

A snapshot's metadata cannot be changed. So bdops stores holds, restore tests and the global state in the metadata of
markers, which are snapshots without an index in the same repository.
"""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from fnmatch import fnmatchcase
from typing import Any

from bdops.components.es.collect.global_state import GlobalState, RecordedState, decode, encode
from bdops.components.es.facts.indices import is_system_index
from bdops.snapshots.record import (
    GLOBAL_STATE,
    IN_PART,
    SETTINGS,
    SnapshotRecord,
    Status,
    content_of,
    newest_with,
    not_among,
    restore_test_limits,
    with_mark,
)
from bdops.snapshots.targets import find_good

MARK_PREFIX = "bdops-mark-"
PROVED_MARKS = f"{MARK_PREFIX}proved-*"
FAILED_MARKS = f"{MARK_PREFIX}failed-*"
CONTENTS = "contents"
"""The kind of marker that holds a snapshot's sequence number and document counts."""
VERSION = 1
"""The format of markers. A marker without a `version` has format 1."""
METADATA = "bdops"
"""bdops' key in a snapshot's metadata, which is limited to 1,024 bytes."""
STATE = "state"
"""The key of the global state's digest when a snapshot began, and the kind of marker that holds that state."""
NOT_INDICES = ("data stream ", "feature ")
"""The prefixes of the entries of `SnapshotRecord.what` that are not indices."""

_STATUS: dict[str, Status] = {
    "SUCCESS": "complete",
    "PARTIAL": "partial",
    "FAILED": "failed",
    "INCOMPATIBLE": "failed",
    "IN_PROGRESS": "running",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class IndexSize:
    """The primary shards and bytes of an index, live or in a snapshot. None means unknown."""

    shards: int | None = None
    size_bytes: int | None = None


def records(repository: str, response: Mapping[str, Any]) -> tuple[SnapshotRecord, ...]:
    """Parse `_snapshot/REPOSITORY/_all`. Markers are merged into the snapshots that they describe."""
    marks = marks_by_snapshot(response)
    result = [
        _record(repository, s, marks.get(s["snapshot"], {})) for s in _listed(response) if not is_mark(s["snapshot"])
    ]
    later = [s["snapshot"] for s in _listed(response) if own_metadata(s).get("version", VERSION) != VERSION]
    return with_unreadable(result, later)


def with_unreadable(known: Iterable[SnapshotRecord], names: Iterable[str]) -> tuple[SnapshotRecord, ...]:
    """Return the records, as unknown where a mark is among these unreadable snapshots: it may be a hold."""
    marks = {name.split("-")[-2]: name for name in names if is_mark(name)}
    return tuple(
        replace(r, status="unknown", error=f"its mark {mark} cannot be read")
        if (mark := marks.get(_digest(r.id)))
        else r
        for r in known
    )


def _listed(response: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    return [s for s in response.get("snapshots", ()) if isinstance(s, dict)]


def marks_by_snapshot(response: Mapping[str, Any]) -> dict[str, dict[str, dict[str, Any]]]:
    """Return the markers' contents by snapshot and kind."""
    marks: dict[str, dict[str, dict[str, Any]]] = {}
    result = (s for s in _listed(response) if is_mark(s["snapshot"]))
    for mark in sorted(result, key=lambda s: s.get("start_time_in_millis", 0)):
        metadata = own_metadata(mark)
        if mark.get("state") == "SUCCESS" and "of" in metadata:
            # A later marker replaces an earlier one of its kind that has not been deleted yet.
            marks.setdefault(metadata["of"], {})[metadata.get("kind", "")] = metadata
    return marks


def state_marks(snapshot: str, state: GlobalState, at: datetime) -> dict[str, dict[str, Any]]:
    """Return the name and content of each marker that records a snapshot's global state."""
    texts = encode(state)
    result = {}
    for number, text in enumerate(texts, 1):
        kind = f"{STATE}-{number}"
        result[mark_name(snapshot, kind, at)] = {
            "of": snapshot,
            "kind": kind,
            "parts": len(texts),
            "at": at.isoformat(timespec="seconds"),
            "data": text,
        }
    return result


def recorded_state(response: Mapping[str, Any], snapshot: str) -> RecordedState | None:
    """Return a snapshot's recorded global state, or None if it is missing or incomplete."""
    marks = marks_by_snapshot(response).get(snapshot, {})
    if (first := marks.get(f"{STATE}-1")) is None:
        return None
    result = [marks.get(f"{STATE}-{number}") for number in range(1, first["parts"] + 1)]
    texts = [m["data"] for m in result if m is not None and m["at"] == first["at"]]
    state = decode(texts) if len(texts) == len(result) else None
    if state is None:
        return None
    begun = next((own_metadata(s).get(STATE) for s in _listed(response) if s["snapshot"] == snapshot), None)
    return RecordedState(state=state, changed=begun is not None and begun != state.digest)


def create_body(
    indices: Sequence[str], ours: Mapping[str, Any], *, global_state: bool = False, partial: bool = False
) -> dict[str, Any]:
    """Return the request body for a snapshot. `ours` is bdops' metadata; empty values are omitted."""
    return {
        "indices": ",".join(indices),
        "include_global_state": global_state,
        "partial": partial,
        "ignore_unavailable": False,
        "metadata": {METADATA: {k: v for k, v in ours.items() if v}},
    }


def shards_by_status(response: Mapping[str, Any]) -> dict[str, IndexSize]:
    """Return each index's shard count from one snapshot's `_status`."""
    return {
        name: IndexSize(shards=status["shards_stats"]["total"] or None, size_bytes=None)
        for snapshot in response.get("snapshots", ())
        for name, status in snapshot.get("indices", {}).items()
    }


def index_sizes(response: Mapping[str, Any], snapshot: str) -> dict[str, IndexSize]:
    """Return a snapshot's indices from a response with `index_details`, which exists since Elasticsearch 7.13."""
    body = next((s for s in _listed(response) if s["snapshot"] == snapshot), {})
    details = body.get("index_details") or {}
    feature_indices = _feature_indices(body)
    return {
        name: IndexSize(
            shards=details.get(name, {}).get("shard_count"), size_bytes=details.get(name, {}).get("size_in_bytes")
        )
        for name in body.get("indices", ())
        if name not in feature_indices
    }


def _feature_indices(body: Mapping[str, Any]) -> set[str]:
    """Return the system indices, which are restored with their feature and never by name."""
    return {index for feature in body.get("feature_states") or () for index in feature.get("indices", ())}


def marks_of(response: Mapping[str, Any], snapshot: str, kind: str | None = None) -> tuple[str, ...]:
    """Return the names of a snapshot's markers, of one kind or of all."""
    return tuple(
        s["snapshot"]
        for s in response.get("snapshots", ())
        if is_mark(s["snapshot"])
        and own_metadata(s).get("of") == snapshot
        and kind in (None, own_metadata(s).get("kind"))
    )


def restore_test_results(response: Mapping[str, Any]) -> list[SnapshotRecord]:
    """Return what a page of marks says about restore tests, as one bare record for each tested snapshot."""
    return [
        with_mark(
            SnapshotRecord(
                id=id,
                destination="",
                what=(),
                taken_at=datetime.fromisoformat(mark.get("taken_at", mark["at"])),
                status="complete",
            ),
            mark,
        )
        for id, marks in marks_by_snapshot(response).items()
        for kind, mark in marks.items()
        if kind in ("failed", "proved")
    ]


def is_mark(name: str) -> bool:
    return name.startswith(MARK_PREFIX)


def marks_like(snapshot: str, kind: str = "*") -> str:
    """Return the pattern that matches a snapshot's markers."""
    return f"{MARK_PREFIX}{kind}-{_digest(snapshot)}-*"


def mark_name(snapshot: str, kind: str, at: datetime) -> str:
    """Return a marker's name. It holds a digest of the snapshot's name, which may be long."""
    return f"{MARK_PREFIX}{kind}-{_digest(snapshot)}-{at:%Y%m%d%H%M%S%f}"


def _digest(snapshot: str) -> str:
    return hashlib.sha256(snapshot.encode()).hexdigest()[:12]


def indices_of(record: SnapshotRecord) -> list[str]:
    """Return the indices that can be restored by name."""
    return [name for name in record.what if not name.startswith(NOT_INDICES)]


def skipped_system_indices(record: SnapshotRecord, patterns: Sequence[str] | None) -> list[str]:
    """Return the system indices to skip, which is all that no pattern with a leading dot selects.

    They would fail the whole restore: Elasticsearch 8 rejects a request that names one of its own (`RestoreService`),
    and OpenSearch one that names its security index.
    """
    indices = indices_of(record)
    system = [i for i in indices if is_system_index(i)]
    if len(system) == len(indices):
        return []
    dotted = [p for p in patterns or () if p.startswith(".")]
    return [i for i in system if not (dotted and is_selected(i, dotted))]


def complete_indices(record: SnapshotRecord, indices: Iterable[str]) -> list[str]:
    """Return those of the indices whose shards are all in the snapshot."""
    return [i for i in indices if i not in record.state.get(IN_PART, ())]


def deleted_contents(records: Iterable[SnapshotRecord], live: Collection[str]) -> dict[str, bool]:
    """Return what exists in snapshots but not in the cluster, and whether it is user data.

    Features always count as existing.
    """
    missing = not_among(content_of(records) - {SETTINGS}, live)
    return {thing: not is_system_index(thing) for thing in missing if not thing.startswith("feature ")}


def own_metadata(snapshot: Mapping[str, Any]) -> dict[str, Any]:
    """Return bdops' part of a snapshot's metadata."""
    result = (snapshot.get("metadata") or {}).get(METADATA)
    return result if isinstance(result, dict) else {}


def _has_complete_index(body: Mapping[str, Any], in_part: Sequence[str]) -> bool:
    """Return whether a PARTIAL snapshot from another tool (SLM, Curator) has a complete index."""
    return bool(in_part and set(body.get("indices", ())).difference(in_part))


def incomplete_indices(body: Mapping[str, Any]) -> tuple[str, ...] | None:
    """Return the indices with failed shards, or None if that is not reported."""
    failures = body.get("failures")
    return None if failures is None else tuple(sorted({str(f["index"]) for f in failures if f.get("index")}))


def is_selected(name: str, patterns: Sequence[str] | None) -> bool:
    """Return whether an index matches the patterns. No pattern matches all, and a leading `-` excludes."""
    wanted = [p for p in patterns or () if not p.startswith("-")] or ["*"]
    unwanted = [p[1:] for p in patterns or () if p.startswith("-")]
    return any(fnmatchcase(name, p) for p in wanted) and not any(fnmatchcase(name, p) for p in unwanted)


def select_snapshot(
    records: Iterable[SnapshotRecord], id: str | None, patterns: Sequence[str] | None
) -> SnapshotRecord:
    """Return the named snapshot, or else the newest usable one that matches each pattern. Raises UsageError.

    A snapshot in which those indices are complete is preferred.
    """
    wanted = [p for p in patterns or () if not p.startswith("-")]
    known = list(records)

    def has(record: SnapshotRecord) -> bool:
        return all(any(fnmatchcase(i, p) for i in indices_of(record)) for p in wanted)

    def has_whole(record: SnapshotRecord) -> bool:
        return has(record) and not any(is_selected(i, patterns) for i in record.state.get(IN_PART, ()))

    if id is None and wanted and (complete := newest_with(known, has_whole)):
        return complete
    return find_good(known, id, having=f"an index like {' and '.join(wanted)}" if wanted else None, has=has)


def only_in_other_snapshots(
    record: SnapshotRecord, records: Iterable[SnapshotRecord], patterns: Sequence[str] | None
) -> list[str]:
    """Return the selected indices that are only in other usable snapshots."""
    others = {i for r in records if r.good for i in indices_of(r)}.difference(indices_of(record))
    return sorted(i for i in others if is_selected(i, patterns))


def _record(repository: str, body: Mapping[str, Any], marks: Mapping[str, Mapping[str, Any]]) -> SnapshotRecord:
    metadata = own_metadata(body)
    state = body.get("state", "")
    ended_ms = body.get("end_time_in_millis") or 0
    failures: Sequence[Mapping[str, Any]] = body.get("failures") or ()
    in_part = list(incomplete_indices(body) or ())
    hold, proof, feature_indices = marks.get("hold", {}), marks.get("proved", {}), _feature_indices(body)
    failed = marks.get("failed", {})
    return SnapshotRecord(
        id=body["snapshot"],
        destination=repository,
        what=(
            *(i for i in body.get("indices", ()) if i not in feature_indices),
            *(f"data stream {d}" for d in body.get("data_streams", ())),
            *(f"feature {f['feature_name']}" for f in body.get("feature_states") or ()),
        ),
        taken_at=datetime.fromtimestamp(body["start_time_in_millis"] / 1000, UTC),
        status=_STATUS.get(state, "failed"),
        partial_allowed=bool(metadata.get("partial_allowed")) if metadata else _has_complete_index(body, in_part),
        duration_s=(ended_ms - body["start_time_in_millis"]) / 1000 if ended_ms else None,
        state={
            "uuid": body.get("uuid"),
            "version": body.get("version"),
            GLOBAL_STATE: body.get("include_global_state"),
            **({IN_PART: in_part} if in_part else {}),
        },
        by=metadata.get("by"),
        reason=metadata.get("reason"),
        error=body.get("reason") or (f"{failures[0].get('index')}: {failures[0].get('reason')}" if failures else None),
        hold=hold.get("reason") or None,
        proved_at=datetime.fromisoformat(proof["at"]) if proof.get("at") else None,
        proof=proof.get("how"),
        failed_drill=failed.get("error"),
        failed_drill_at=datetime.fromisoformat(failed["at"]) if failed.get("at") else None,
        proved_limits=restore_test_limits(proof),
        failed_limits=restore_test_limits(failed),
        released=tuple(marks.get("released", {}).get("released", "").split()),
        sequence=marks.get(f"{CONTENTS}-1", {}).get("sequence"),
    )
