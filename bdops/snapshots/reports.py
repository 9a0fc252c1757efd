"""The tables of the snapshot commands."""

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
from bdops.snapshots.targets import describe_lost, find_record


def difference_report(
    rows: Sequence[Mapping[str, Any]], between: tuple[str, str], not_compared: Iterable[str], **facts: str | None
) -> Report:
    """Report the differences between two snapshots. The status is unknown if not everything was compared."""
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
    """Report whether each snapshot is intact, newest first. `verify` reads one and returns the values of `columns`."""
    rows = []
    for record in sorted(records, key=lambda r: (r.taken_at, r.id), reverse=True):
        is_intact = None if record.status == "unknown" else record.good
        row: dict[str, Any] = {"snapshot": record.id, "whole": is_intact, "why": record.error}
        if record.good:
            try:
                row |= verify(record)
            except ConfigError as e:  # An unreadable snapshot is not known to be damaged.
                row |= {"whole": None, "why": e.message}
            except BdopsError as e:
                row |= {"whole": False, "why": e.message}
        rows.append(row)
    outcomes = {r["whole"] for r in rows}
    shown = (Column("snapshot"), Column("whole", "intact"), *columns, Column("why"))
    return Report(
        status="failed" if False in outcomes else "unknown" if None in outcomes else "ok",
        facts=dict(facts or {}),
        tables=(Table(name="snapshots", columns=shown, rows=rows, empty="no snapshots"),),
        summary=f"{sum(r['whole'] is True for r in rows)} of {len(rows)} snapshots are intact",
    )


def verification_report(
    files: SnapshotDirectory,
    id: str | None,
    verify: Callable[[SnapshotRecord], Mapping[str, Any]],
    columns: Sequence[str],
) -> Report:
    """Verify one snapshot of a directory, or all, and list the files that belong to none."""
    every = files.records()
    chosen = (find_record(every, id),) if id else every
    facts = {"destination": str(files.folder), "files of no backup": ", ".join(files.strays()) or None}
    report = verified_report(chosen, verify, tuple(map(Column, columns)), facts)
    if files.folder.is_dir():
        return report
    return replace(
        report, status="unknown", summary="the directory does not exist; mount it, or choose another with --destination"
    )


def records_report(records: Sequence[SnapshotRecord], now: datetime, destination: str) -> Report:
    """List the snapshots, newest first."""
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
            "error": r.error or (r.failed_drill and f"its last restore test failed: {r.failed_drill}"),
        }
        for r in ordered
    ]
    good, tested = newest_trusted(ordered), newest_tested(ordered)
    columns = (
        Column("snapshot"), Column("status"), Column("taken_at", unit="time", minor=True),
        Column("age_s", "age", unit="s"), Column("duration_s", "took", unit="s", minor=True),
        Column("size_bytes", "size", unit="bytes"), Column("what", "parts", minor=True),
        Column("hold"), Column("proved_at", "tested"), Column("error"), Column("counts", wide=True),
    )  # fmt: skip
    facts = {
        "destination": destination,
        "newest good": f"{good.id}, {format_duration((now - good.taken_at).total_seconds())} old" if good else None,
        "newest tested": tested.id if tested else None,
        "_newest proved": tested.id if tested else None,  # The established JSON key.
    }
    return Report(
        facts=facts,
        tables=(Table(name="snapshots", columns=columns, rows=rows, empty=f"no snapshots in {destination}"),),
        summary=f"{sum(r.trusted for r in ordered)} of {len(ordered)} snapshots are good",
    )


def record_report(record: SnapshotRecord) -> Report:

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


def pruning_report(plan: PrunePlan) -> Report:
    """List why each snapshot is kept or deleted."""
    rows = [
        {
            "snapshot": f.snapshot.id,
            "taken_at": f.snapshot.taken_at.isoformat(timespec="seconds"),
            "good": f.snapshot.good and not f.snapshot.is_doubted,
            "fate": "stays" if f.stays else "goes",
            "why": "; ".join((*f.reasons, *describe_lost(plan.lost.get(f.snapshot.id, ())))),
        }
        for f in plan.fates
    ]
    for_deleted = sum(1 for f in plan.fates if f.stays and f.for_deleted)
    facts = {
        "left alone": f"{plan.others} that bdops did not make; --match PATTERN includes them" if plan.others else None,
        "last copies": f"{plural(for_deleted, 'snapshot')} kept only for deleted objects; --forget-deleted deletes them"
        if for_deleted
        else None,
        "restore tests": [f"{test.name}: {test.note}" for test in plan.tests] or None,
        "in no good snapshot any more": sorted({thing for things in plan.lost.values() for thing in things}) or None,
    }
    columns = (Column("snapshot"), Column("taken_at"), Column("good"), Column("fate"), Column("why"))
    return Report(
        facts=facts,
        tables=(Table(name="snapshots", columns=columns, rows=rows, empty="no snapshots"),),
        summary=f"{plan.going} of {len(plan.fates)} snapshots will be deleted",
    )
