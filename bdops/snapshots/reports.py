"""What there is to see of snapshots: records in, reports out."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from bdops.core.report import Column, Report, Table
from bdops.core.units import format_duration, plural
from bdops.errors import BdopsError, ConfigError
from bdops.snapshots.directory import SnapshotDirectory
from bdops.snapshots.planning import PrunePlan
from bdops.snapshots.record import SnapshotRecord, newest_tested, newest_trusted, oldest_first
from bdops.snapshots.retention import DELETED
from bdops.snapshots.targets import find_record, told_lost


def difference_report(
    rows: Sequence[Mapping[str, Any]], between: tuple[str, str], not_compared: Iterable[str], **facts: str | None
) -> Report:
    """What differs between two: part, name, change, what, before, after. Unknown when not all was compared."""
    missing = "; ".join(not_compared)
    columns = tuple(Column(name) for name in ("part", "name", "change", "what", "before", "after"))
    return Report(
        facts={"before": between[0], "after": between[1], **facts, "not compared": missing or None},
        tables=(Table(name="differences", columns=columns, rows=rows, empty="no differences"),),
        summary=plural(len(rows), "difference") + (", and not all could be compared" if missing else ""),
        status="unknown" if missing else "ok",
    )


def verified_report(
    records: Sequence[SnapshotRecord],
    verify: Callable[[SnapshotRecord], Mapping[str, Any]],
    columns: Sequence[Column] = (),
    facts: Mapping[str, Any] | None = None,
) -> Report:
    """Whether each is whole, the newest first. `verify` reads one to its end, and gives what `columns` show of it."""
    rows = []
    for record in sorted(records, key=lambda r: (r.taken_at, r.id), reverse=True):
        whole = None if record.status == "unknown" else record.good
        row: dict[str, Any] = {"snapshot": record.id, "whole": whole, "why": record.error}
        if record.good:
            try:
                row |= verify(record)
            except ConfigError as e:  # what cannot be read now is not known to be damaged
                row |= {"whole": None, "why": e.message}
            except BdopsError as e:
                row |= {"whole": False, "why": e.message}
        rows.append(row)
    found = {r["whole"] for r in rows}
    shown = (Column("snapshot"), Column("whole"), *columns, Column("why"))
    return Report(
        status="failed" if False in found else "unknown" if None in found else "ok",
        facts=dict(facts or {}),
        tables=(Table(name="snapshots", columns=shown, rows=rows, empty="no snapshots"),),
        summary=f"{sum(r['whole'] is True for r in rows)} of {len(rows)} snapshots are whole",
    )


def verification_report(
    files: SnapshotDirectory,
    id: str | None,
    verify: Callable[[SnapshotRecord], Mapping[str, Any]],
    columns: Sequence[str],
) -> Report:
    """As verified_report, of one snapshot or (None) of all in a folder; with the files there that are of none."""
    every = files.records()
    chosen = (find_record(every, id),) if id else every
    facts = {"destination": str(files.folder), "files of no backup": ", ".join(files.strays()) or None}
    found = verified_report(chosen, verify, tuple(map(Column, columns)), facts)
    if files.folder.is_dir():
        return found
    return replace(
        found, status="unknown", summary="that folder is not there: is it mounted? --destination names another"
    )


def records_report(records: Sequence[SnapshotRecord], now: datetime, destination: str) -> Report:
    """One row a snapshot, the newest first, and where they were looked for."""
    ordered = oldest_first(records)[::-1]
    rows = [
        {
            "snapshot": r.id,
            "status": r.status,
            "counts": r.trusted,
            "taken_at": r.taken_at.isoformat(timespec="seconds"),
            "age_s": round((now - r.taken_at).total_seconds()),
            "duration_s": r.duration_s,
            "size_bytes": r.size_bytes,
            "what": len(r.what),
            "hold": r.held,
            "proved_at": r.proved_at.isoformat(timespec="seconds") if r.proved_at else None,
            "error": r.error or (r.failed_drill and f"its last drill failed: {r.failed_drill}"),
        }
        for r in ordered
    ]
    good, proved = newest_trusted(ordered), newest_tested(ordered)
    columns = (
        Column("snapshot"), Column("status"), Column("taken_at", unit="time", minor=True),
        Column("age_s", "age", unit="s"), Column("duration_s", "took", unit="s", minor=True),
        Column("size_bytes", "size", unit="bytes"), Column("what", "parts", minor=True),
        Column("hold"), Column("proved_at", "proved"), Column("error"), Column("counts", wide=True),
    )  # fmt: skip
    facts = {
        "destination": destination,
        "newest good": f"{good.id}, {format_duration((now - good.taken_at).total_seconds())} old" if good else None,
        "newest proved": proved.id if proved else None,
    }
    return Report(
        facts=facts,
        tables=(Table(name="snapshots", columns=columns, rows=rows, empty=f"no snapshots in {destination}"),),
        summary=f"{sum(r.trusted for r in ordered)} of {len(ordered)} snapshots are good",
    )


def record_report(record: SnapshotRecord) -> Report:
    """All that is known of one."""
    facts: dict[str, Any] = {
        "snapshot": record.id,
        "destination": record.destination,
        "status": record.status,
        "counts": record.trusted,
        "taken_at": record.taken_at.isoformat(timespec="seconds"),
        "duration_s": record.duration_s,
        "size_bytes": record.size_bytes,
        "what": list(record.what),
        "by": record.by,
        "reason": record.reason,
        "hold": record.held,
        "proved_at": record.proved_at.isoformat(timespec="seconds") if record.proved_at else None,
        "proof": record.proof,
        **({"failed_drill": record.failed_drill} if record.failed_drill else {}),
        "error": record.error,
        **{f"state {k}": v for k, v in record.state.items()},
    }
    return Report(facts=facts)


def pruning_report(found: PrunePlan) -> Report:
    """Why each snapshot stays or goes."""
    rows = [
        {
            "snapshot": f.snapshot.id,
            "taken_at": f.snapshot.taken_at.isoformat(timespec="seconds"),
            "good": f.snapshot.good and not f.snapshot.is_doubted,
            "fate": "stays" if f.stays else "goes",
            "why": "; ".join((*f.reasons, *told_lost(found.lost.get(f.snapshot.id, ())))),
        }
        for f in found.fates
    ]
    past = sum(1 for f in found.fates if f.stays and all(reason.endswith(DELETED) for reason in f.reasons))
    facts = {
        "left alone": f"{found.others} that bdops has not made; --match PATTERN takes them too"
        if found.others
        else None,
        "last copies": f"{plural(past, 'snapshot')} only for what is deleted since; --forget-deleted lets them go"
        if past
        else None,
        "restore tests": [f"{test.name}: {test.note}" for test in found.tests] or None,
        "in no good snapshot any more": sorted({thing for things in found.lost.values() for thing in things}) or None,
    }
    columns = (Column("snapshot"), Column("taken_at"), Column("good"), Column("fate"), Column("why"))
    return Report(
        facts=facts,
        tables=(Table(name="snapshots", columns=columns, rows=rows, empty="no snapshots"),),
        summary=f"{found.going} of {len(found.fates)} snapshots go",
    )
