"""What a repository says of its snapshots, as records. Pure.

What bdops has to remember of a snapshot (that it is held, that a restore of it was proved, which global state is in
it) is kept in the repository itself: as the metadata of marks, snapshots without an index. A snapshot's own metadata
cannot be changed.
"""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from fnmatch import fnmatchcase
from typing import Any

from bdops.components.es.collect.global_state import GlobalState, Noted, decode, encode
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
"""The kind of the marks with a snapshot's sequence number and document counts."""
VERSION = 1
"""The format of marks. Those without a `version` have format 1."""
METADATA = "bdops"
"""The key of our part of a snapshot's metadata, which may have 1,024 bytes."""
STATE = "state"
"""Our key of the digest of the global state as a snapshot was begun, and the kind of the marks that have the state."""
NOT_INDICES = ("data stream ", "feature ")
"""What is in a snapshot that is no index, by what `SnapshotRecord.what` calls it."""

_STATUS: dict[str, Status] = {
    "SUCCESS": "complete",
    "PARTIAL": "partial",
    "FAILED": "failed",
    "INCOMPATIBLE": "failed",
    "IN_PROGRESS": "running",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class IndexSize:
    """An index in a snapshot, or a live one: its primary shards and their bytes; None where that is not known."""

    shards: int | None = None
    size_bytes: int | None = None


def records(repository: str, answer: Mapping[str, Any]) -> tuple[SnapshotRecord, ...]:
    """From `_snapshot/REPOSITORY/_all`: every snapshot but the marks, with what the marks say of it."""
    marks = marks_by_snapshot(answer)
    found = [
        _record(repository, s, marks.get(s["snapshot"], {})) for s in _listed(answer) if not is_mark(s["snapshot"])
    ]
    later = [s["snapshot"] for s in _listed(answer) if mine(s).get("version", VERSION) != VERSION]
    return with_unreadable(found, later)


def with_unreadable(known: Iterable[SnapshotRecord], names: Iterable[str]) -> tuple[SnapshotRecord, ...]:
    """Return the records, as unknown where a mark is among these unreadable snapshots: it may be a hold."""
    marks = {name.split("-")[-2]: name for name in names if is_mark(name)}
    return tuple(
        replace(r, status="unknown", error=f"its mark {mark} cannot be read")
        if (mark := marks.get(_digest(r.id)))
        else r
        for r in known
    )


def _listed(answer: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    return [s for s in answer.get("snapshots", ()) if isinstance(s, dict)]


def marks_by_snapshot(answer: Mapping[str, Any]) -> dict[str, dict[str, dict[str, Any]]]:
    """By the snapshot that they are of, and their kind."""
    marks: dict[str, dict[str, dict[str, Any]]] = {}
    found = (s for s in _listed(answer) if is_mark(s["snapshot"]))
    for mark in sorted(found, key=lambda s: s.get("start_time_in_millis", 0)):
        ours = mine(mark)
        if mark.get("state") == "SUCCESS" and "of" in ours:
            # A later mark of a kind replaces an earlier one: that one could not be deleted yet.
            marks.setdefault(ours["of"], {})[ours.get("kind", "")] = ours
    return marks


def state_marks(snapshot: str, state: GlobalState, at: datetime) -> dict[str, dict[str, Any]]:
    """The marks that note the global state of a snapshot: what each is called, and what is in it."""
    texts = encode(state)
    found = {}
    for number, text in enumerate(texts, 1):
        kind = f"{STATE}-{number}"
        found[mark_name(snapshot, kind, at)] = {
            "of": snapshot,
            "kind": kind,
            "parts": len(texts),
            "at": at.isoformat(timespec="seconds"),
            "data": text,
        }
    return found


def noted_state(answer: Mapping[str, Any], snapshot: str) -> Noted | None:
    """The global state that is noted of a snapshot; None when none is, or not all of it is there."""
    marks = marks_by_snapshot(answer).get(snapshot, {})
    if (first := marks.get(f"{STATE}-1")) is None:
        return None
    found = [marks.get(f"{STATE}-{number}") for number in range(1, first["parts"] + 1)]
    texts = [m["data"] for m in found if m is not None and m["at"] == first["at"]]
    state = decode(texts) if len(texts) == len(found) else None
    if state is None:
        return None
    begun = next((mine(s).get(STATE) for s in _listed(answer) if s["snapshot"] == snapshot), None)
    return Noted(state=state, changed=begun is not None and begun != state.digest)


def create_body(
    indices: Sequence[str], ours: Mapping[str, Any], *, global_state: bool = False, partial: bool = False
) -> dict[str, Any]:
    """What asks Elasticsearch for a snapshot. `ours` is what bdops notes in it; what is not known is left out."""
    return {
        "indices": ",".join(indices),
        "include_global_state": global_state,
        "partial": partial,
        "ignore_unavailable": False,
        "metadata": {METADATA: {k: v for k, v in ours.items() if v}},
    }


def shards_by_status(answer: Mapping[str, Any]) -> dict[str, IndexSize]:
    """The shards of each index, from `_status` of one snapshot."""
    return {
        name: IndexSize(shards=told["shards_stats"]["total"] or None, size_bytes=None)
        for snapshot in answer.get("snapshots", ())
        for name, told in snapshot.get("indices", {}).items()
    }


def index_sizes(answer: Mapping[str, Any], snapshot: str) -> dict[str, IndexSize]:
    """The indices of a snapshot, from an answer with `index_details` (Elasticsearch 7.13; none before)."""
    body = next((s for s in _listed(answer) if s["snapshot"] == snapshot), {})
    details = body.get("index_details") or {}
    of_features = _of_features(body)
    return {
        name: IndexSize(
            shards=details.get(name, {}).get("shard_count"), size_bytes=details.get(name, {}).get("size_in_bytes")
        )
        for name in body.get("indices", ())
        if name not in of_features
    }


def _of_features(body: Mapping[str, Any]) -> set[str]:
    """System indices: they are restored with their feature, never by name."""
    return {index for feature in body.get("feature_states") or () for index in feature.get("indices", ())}


def marks_of(answer: Mapping[str, Any], snapshot: str, kind: str | None = None) -> tuple[str, ...]:
    """The names of a snapshot's marks, of one kind or of all."""
    return tuple(
        s["snapshot"]
        for s in answer.get("snapshots", ())
        if is_mark(s["snapshot"]) and mine(s).get("of") == snapshot and kind in (None, mine(s).get("kind"))
    )


def drill_results(answer: Mapping[str, Any]) -> list[SnapshotRecord]:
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
        for id, marks in marks_by_snapshot(answer).items()
        for kind, mark in marks.items()
        if kind in ("failed", "proved")
    ]


def is_mark(name: str) -> bool:
    return name.startswith(MARK_PREFIX)


def marks_like(snapshot: str, kind: str = "*") -> str:
    """The pattern of the names of a snapshot's marks, of all kinds or of those like one."""
    return f"{MARK_PREFIX}{kind}-{_digest(snapshot)}-*"


def mark_name(snapshot: str, kind: str, at: datetime) -> str:
    """A mark's name: the snapshot's may be long, so a digest stands for it."""
    return f"{MARK_PREFIX}{kind}-{_digest(snapshot)}-{at:%Y%m%d%H%M%S%f}"


def _digest(snapshot: str) -> str:
    return hashlib.sha256(snapshot.encode()).hexdigest()[:12]


def indices_of(record: SnapshotRecord) -> list[str]:
    """The indices that can be restored by name."""
    return [name for name in record.what if not name.startswith(NOT_INDICES)]


def kept_out(record: SnapshotRecord, patterns: Sequence[str] | None) -> list[str]:
    """The indices that Elasticsearch and Kibana made for themselves, where no pattern begins with a dot as they do.

    They would stop the restore of all others: Elasticsearch 8 refuses a request that names one of its own
    (`RestoreService`), OpenSearch one that names its security index.
    """
    every = indices_of(record)
    own = [i for i in every if is_system_index(i)]
    if len(own) == len(every):
        return []
    asked = [p for p in patterns or () if p.startswith(".")]
    return [i for i in own if not (asked and asked_for(i, asked))]


def whole_ones(record: SnapshotRecord, indices: Iterable[str]) -> list[str]:
    """Those of these indices of which the snapshot has every shard."""
    return [i for i in indices if i not in record.state.get(IN_PART, ())]


def gone(records: Iterable[SnapshotRecord], live: Collection[str]) -> dict[str, bool]:
    """What is in snapshots, and not among what lives; whether it could be missed. See Vault.gone.

    Whether a feature is in use is not asked: it counts as alive.
    """
    missing = not_among(content_of(records) - {SETTINGS}, live)
    return {thing: not is_system_index(thing) for thing in missing if not thing.startswith("feature ")}


def mine(snapshot: Mapping[str, Any]) -> dict[str, Any]:
    """Our part of a snapshot's metadata."""
    found = (snapshot.get("metadata") or {}).get(METADATA)
    return found if isinstance(found, dict) else {}


def _is_of_use(body: Mapping[str, Any], in_part: Sequence[str]) -> bool:
    """Whether a PARTIAL snapshot that others made (SLM, Curator) has an index that is whole."""
    return bool(in_part and set(body.get("indices", ())).difference(in_part))


def in_part_of(body: Mapping[str, Any]) -> tuple[str, ...] | None:
    """The indices of a snapshot of which shards failed; None where that is not told."""
    failures = body.get("failures")
    return None if failures is None else tuple(sorted({str(f["index"]) for f in failures if f.get("index")}))


def asked_for(name: str, patterns: Sequence[str] | None) -> bool:
    """Whether an index is like one of the patterns (any if there is none), and like none of those with a - first."""
    wanted = [p for p in patterns or () if not p.startswith("-")] or ["*"]
    unwanted = [p[1:] for p in patterns or () if p.startswith("-")]
    return any(fnmatchcase(name, p) for p in wanted) and not any(fnmatchcase(name, p) for p in unwanted)


def newest_of(records: Iterable[SnapshotRecord], id: str | None, patterns: Sequence[str] | None) -> SnapshotRecord:
    """The snapshot of a name; without one the newest good one with an index like each of the patterns, and whole ones
    before those that have some shards of it. Raises UsageError."""
    wanted = [p for p in patterns or () if not p.startswith("-")]
    known = list(records)

    def has(record: SnapshotRecord) -> bool:
        return all(any(fnmatchcase(i, p) for i in indices_of(record)) for p in wanted)

    def has_whole(record: SnapshotRecord) -> bool:
        return has(record) and not any(asked_for(i, patterns) for i in record.state.get(IN_PART, ()))

    if id is None and wanted and (whole := newest_with(known, has_whole)):
        return whole
    return find_good(known, id, having=f"an index like {' and '.join(wanted)}" if wanted else None, has=has)


def left_behind(record: SnapshotRecord, records: Iterable[SnapshotRecord], patterns: Sequence[str] | None) -> list[str]:
    """Indices that are asked for, and are in other good snapshots than this one."""
    there = {i for r in records if r.good for i in indices_of(r)}.difference(indices_of(record))
    return sorted(i for i in there if asked_for(i, patterns))


def _record(repository: str, body: Mapping[str, Any], marks: Mapping[str, Mapping[str, Any]]) -> SnapshotRecord:
    ours = mine(body)
    state = body.get("state", "")
    ended_ms = body.get("end_time_in_millis") or 0
    failures: Sequence[Mapping[str, Any]] = body.get("failures") or ()
    in_part = list(in_part_of(body) or ())
    hold, proof, of_features = marks.get("hold", {}), marks.get("proved", {}), _of_features(body)
    failed = marks.get("failed", {})
    return SnapshotRecord(
        id=body["snapshot"],
        destination=repository,
        what=(
            *(i for i in body.get("indices", ()) if i not in of_features),
            *(f"data stream {d}" for d in body.get("data_streams", ())),
            *(f"feature {f['feature_name']}" for f in body.get("feature_states") or ()),
        ),
        taken_at=datetime.fromtimestamp(body["start_time_in_millis"] / 1000, UTC),
        status=_STATUS.get(state, "failed"),
        partial_allowed=bool(ours.get("partial_allowed")) if ours else _is_of_use(body, in_part),
        duration_s=(ended_ms - body["start_time_in_millis"]) / 1000 if ended_ms else None,
        state={
            "uuid": body.get("uuid"),
            "version": body.get("version"),
            GLOBAL_STATE: body.get("include_global_state"),
            **({IN_PART: in_part} if in_part else {}),
        },
        by=ours.get("by"),
        reason=ours.get("reason"),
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
