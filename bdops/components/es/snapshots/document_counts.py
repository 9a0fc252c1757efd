"""Records each index's document count and identity in a snapshot.

Elasticsearch records neither, and deleted documents keep using space for a long time. So bdops stores both in markers,
in four bytes per index, because a marker's metadata is limited to 1,024 bytes.
"""

from __future__ import annotations

import base64
import hashlib
import math
import struct
import zlib
from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta
from typing import Any

from bdops.components.es.collect import snapshot_records
from bdops.components.es.facts.indices import is_system_index
from bdops.components.es.snapshots.indices import LiveIndex
from bdops.snapshots.loss_detection import Measurement, Measurements, is_refilled, short_digest
from bdops.snapshots.record import SnapshotRecord, oldest_first

CLOCK_LAG = timedelta(seconds=1)
"""Snapshots are dated by a cached clock (`thread_pool.estimated_time_interval`)."""
PER_MARK = 120
DELETES, DELETES_PER_MARK = "deletes", 24
"""The kind of the marks with each index's counter of deletions, which is negative if the index was refilled."""
_ENTRY = struct.Struct(">HH")
"""A checksum of the index's UUID, and the logarithm of its document count. 0 means unknown for both."""
_STEPS = 1500
"""Steps of the logarithm for each doubling: counts below 2,000 are exact, and larger counts are within 0.03 %."""


def contents_marks(
    record: SnapshotRecord, sequence: int, live: Mapping[str, LiveIndex], documents: Mapping[str, int]
) -> Iterator[dict[str, Any]]:
    """Yield the marks that describe a new snapshot, from the indices as they are just after it."""
    names = _indices(record)
    for number, first in enumerate(range(0, max(1, len(names)), PER_MARK), 1):
        chunk = names[first : first + PER_MARK]
        data = b"".join(_packed(live.get(name), documents.get(name)) for name in chunk)
        yield {
            "kind": f"{snapshot_records.CONTENTS}-{number}",
            "sequence": sequence,
            "names": _digest(chunk),
            "data": base64.b85encode(data).decode(),
        }


def deletes_marks(
    record: SnapshotRecord, known: Sequence[SnapshotRecord], listing: Mapping[str, Any], deletes: Mapping[str, int]
) -> Iterator[dict[str, Any]]:
    """Yield the marks with the counters of the indices that have had deletions. `answer` has the earlier marks.

    A counter starts at 0 again when its shard is opened on a node.
    """
    marks, left, counters = snapshot_records.marks_by_snapshot(listing), {name for name, n in deletes.items() if n}, {}
    for earlier in (r for r in reversed(oldest_first(known)) if left and r.good and r.id != record.id):
        counted, before = _unpacked(earlier, marks.get(earlier.id, {})), _counters(marks.get(earlier.id, {}))
        for name in left.intersection(counted):
            documents, then = counted[name][1], abs(before.get(short_digest(name), 0))
            since = deletes[name] - then if deletes[name] >= then else deletes[name]
            counters[name] = -deletes[name] if is_refilled(documents, (documents or 0) - since) else deletes[name]
        left -= counted.keys()
    entries = sorted((short_digest(name), counters.get(name, count)) for name, count in deletes.items() if count)
    for number, first in enumerate(range(0, len(entries), DELETES_PER_MARK), 1):
        yield {"kind": f"{DELETES}-{number}", "counters": dict(entries[first : first + DELETES_PER_MARK])}


def _counters(marks: Mapping[str, Mapping[str, Any]]) -> dict[str, int]:
    chunks = (mark["counters"] for kind, mark in marks.items() if kind.startswith(DELETES))
    return {token: count for chunk in chunks for token, count in chunk.items()}


def measure_snapshots(
    records: Sequence[SnapshotRecord], listing: Mapping[str, Any], live: Mapping[str, LiveIndex]
) -> dict[str, Measurements]:
    """Measure snapshots, the oldest first, from a listing with `index_details`.

    A snapshot that bdops has not counted is evaluated by its size, and by whether it is older than the live index.
    """
    marks = snapshot_records.marks_by_snapshot(listing)
    details = {s["snapshot"]: s.get("index_details") or {} for s in listing.get("snapshots", ())}
    uncounted: set[str] = set()
    result = {}
    for record in records:
        counted, measures = _unpacked(record, marks.get(record.id, {})), []
        counters = _counters(marks.get(record.id, {}))
        for name in snapshot_records.complete_indices(record, _indices(record)):
            identity, count = counted.get(name, (None, None))
            thing, internal = f"index {name}", is_system_index(name)
            refilled = bool(counters) and counters.get(short_digest(name), 0) < 0
            measures.append(
                Measurement(thing, "documents", count, identity, part=internal, thing=name, refilled=refilled)
            )
            if count is None or name in uncounted:
                size = details.get(record.id, {}).get(name, {}).get("size_in_bytes")
                incarnation = _incarnation(record, live.get(name))
                measures.append(Measurement(thing, "bytes", size, incarnation, part=internal, rough=True, thing=name))
            (uncounted.add if count is None else uncounted.discard)(name)
        result[record.id] = Measurements(measures)
    return result


def _incarnation(record: SnapshotRecord, index: LiveIndex | None) -> str | None:
    """A snapshot from just before the live index was created may have either index, and stands for itself."""
    if index is None or index.created_at is None:
        return None
    if record.taken_at >= index.created_at:
        return "present"
    return "earlier" if record.taken_at + CLOCK_LAG < index.created_at else f"that of {record.id}"


def _indices(record: SnapshotRecord) -> list[str]:
    return sorted(snapshot_records.indices_of(record))


def _digest(names: Sequence[str]) -> str:
    return hashlib.sha256("\n".join(names).encode()).hexdigest()[:8]


def _packed(index: LiveIndex | None, documents: int | None) -> bytes:
    """A restore over an index keeps its UUID, and gives it a new history."""
    identity = 1 + zlib.crc32(f"{index.uuid}{index.history or ''}".encode()) % 0xFFFF if index else 0
    return _ENTRY.pack(identity, 0 if documents is None else 1 + round(_STEPS * math.log2(1 + documents)))


def _unpacked(
    record: SnapshotRecord, marks: Mapping[str, Mapping[str, Any]]
) -> dict[str, tuple[str | None, int | None]]:
    """Return the identity and document count of each index that a mark describes."""
    names, result = _indices(record), {}
    for number, first in enumerate(range(0, len(names), PER_MARK), 1):
        chunk, mark = names[first : first + PER_MARK], marks.get(f"{snapshot_records.CONTENTS}-{number}", {})
        if mark.get("names") == _digest(chunk):
            for name, (identity, steps) in zip(chunk, _ENTRY.iter_unpack(base64.b85decode(mark["data"])), strict=True):
                count = round(2 ** ((steps - 1) / _STEPS)) - 1 if steps else None
                result[name] = (str(identity) if identity else None, count)
    return result
