"""The job steps that create, prune, hold, restore and test snapshots, for every component."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime
from types import MappingProxyType

from bdops.core.plan import Target
from bdops.core.step_arguments import as_json
from bdops.core.units import format_list
from bdops.errors import OperationFailed, Refused, StepBlocked, UsageError
from bdops.snapshots.arguments import DatedArgs, DeleteArgs, MarkArgs, SnapshotArgs
from bdops.snapshots.loss_detection import short_digest
from bdops.snapshots.record import (
    CLEAN_UP,
    COMPARE,
    CREATE,
    DELETE,
    LIMITS,
    MARK,
    RESTORE,
    RESTORE_TEST,
    SnapshotRecord,
    content_of,
    newest_with,
    not_among,
)
from bdops.snapshots.retention import Fate


def find_record(records: Iterable[SnapshotRecord], id: str | None) -> SnapshotRecord:
    """Find a record by its ID or a unique part of it. Without an ID, return the newest good one. Raises UsageError."""
    known = list(records)
    if id is None:
        if (newest := newest_with(known, lambda record: True)) is None:
            raise UsageError(
                "there is no good snapshot",
                hint="Run `snapshot list`. If it was made with --destination, give the same one here.",
                code="NO_BACKUP",
            )
        return newest
    matches = [r for r in known if r.id == id] or [r for r in known if id in r.id]
    if len(matches) != 1:
        what = "no snapshot" if not matches else f"{len(matches)} snapshots"
        raise UsageError(f"{what} is called {id!r}", hint="Run `snapshot list` to see the snapshots.", code="NO_BACKUP")
    return matches[0]


def find_good(
    records: Iterable[SnapshotRecord],
    id: str | None,
    *,
    having: str | None = None,
    has: Callable[[SnapshotRecord], bool] = lambda record: True,
) -> SnapshotRecord:
    """Like `find_record`, but the snapshot must be good. Raises UsageError.

    Without an ID, return the newest one for which `has` is true. `having` describes that condition.
    """
    known = list(records)
    if id is None and having is not None and any(r.good for r in known):
        if (matches := newest_with(known, has)) is None:
            raise UsageError(
                f"no good snapshot has {having}", hint="Run `snapshot list` to see the snapshots.", code="NO_BACKUP"
            )
        return matches
    record = find_record(known, id)
    if not record.good:
        why = f": {record.error}" if record.error else ""
        raise UsageError(
            f"{record.id} is {record.status}, and cannot be used{why}",
            hint="Run `snapshot list` to see the snapshots.",
            code="NO_BACKUP",
        )
    return record


def require_new(records: Iterable[SnapshotRecord], id: str) -> None:
    """Raise Refused if the name is taken, because a job would mistake that snapshot for its own."""
    for record in records:
        if record.id == id:
            raise Refused(
                f"there is a snapshot {id} already",
                where=record.destination,
                hint="Use another --name.",
                code="SNAPSHOT_EXISTS",
            )


def is_as_planned(record: SnapshotRecord | None, planned: DatedArgs) -> bool:
    return record is not None and planned.taken_at in (None, record.taken_at.isoformat())


def require_as_planned(record: SnapshotRecord | None, planned: DatedArgs) -> None:
    """Raises OperationFailed if the snapshot is gone, or another one was made under its name."""
    if not is_as_planned(record, planned):
        now = (
            f"the snapshot with that name dates from {record.taken_at:%Y-%m-%d %H:%M:%S}"
            if record
            else "it was deleted"
        )
        raise StepBlocked(
            f"the planned snapshot {planned.id} is gone: {now}",
            where=planned.destination,
            hint="End this job with `bdops jobs abort`, and plan again.",
            code="SNAPSHOT_CHANGED",
        )


def require_unneeded(
    record: SnapshotRecord,
    known: Iterable[SnapshotRecord],
    planned: DeleteArgs,
    *,
    free: str = "Run `snapshot need --none` first.",
) -> None:
    """Raise OperationFailed if, since the plan was made, the snapshot was held, replaced, or became a last good copy.

    `free` is the hint for a snapshot that is needed.
    """
    if why := record.held or record.in_use:
        what, hint = ("held", "Release it first.") if record.held else ("needed", free)
        raise OperationFailed(
            f"{record.id} must not be deleted: it is {what}, {why}",
            where=record.destination,
            hint=hint,
            code="SNAPSHOT_HELD",
        )
    require_as_planned(record, planned)
    others = [r for r in known if (r.trusted if record.trusted else r.good) and r.id != record.id]
    unique = not_among(record.content, {*content_of(others), *planned.lost})
    if record.good and (unique or not others):
        of = f" with {format_list(unique, 3)}" if others else ""
        raise StepBlocked(
            f"{record.id} must not be deleted: it is the last good one{of}",
            where=record.destination,
            hint="Abort this job, take a new snapshot, and prune again.",
            code="SNAPSHOT_LAST",
        )


def create_target(args: SnapshotArgs, note: str) -> Target:
    return Target(name=args.id, acts=(CREATE,), role="backup", note=note, args=as_json(args))


def lost_with(fates: Iterable[Fate], records: Iterable[SnapshotRecord]) -> dict[str, list[str]]:
    """Map each deleted snapshot to its items that no good snapshot will have. `records` are all snapshots."""
    known = [r for r in records if r.good]
    going = {f.snapshot.id for f in fates if not f.stays}
    in_good = content_of(r for r in known if r.id not in going)
    in_trusted = content_of(r for r in known if r.id not in going and r.trusted)
    lost = {r.id: not_among(r.content, in_trusted if r.trusted else in_good) for r in known if r.id in going}
    return {id: items for id, items in lost.items() if items}


def prune_targets(
    fates: Iterable[Fate],
    destination: str,
    lost: Mapping[str, Sequence[str]] = MappingProxyType({}),
    kept: Mapping[str, tuple[str, ...]] = MappingProxyType({}),
) -> tuple[Target, ...]:
    """Return the deletions, oldest first. `lost` comes from `lost_with`, and `kept` has each one's replacements."""
    going = sorted((f for f in fates if not f.stays), key=lambda f: (f.snapshot.taken_at, f.snapshot.id))
    return tuple(
        Target(
            name=f.snapshot.id,
            acts=(DELETE,),
            rank=number,
            role="backup",
            note="; ".join((*f.reasons, *describe_lost(lost.get(f.snapshot.id, ())))),
            args=as_json(
                DeleteArgs(
                    id=f.snapshot.id,
                    destination=destination,
                    taken_at=f.snapshot.taken_at.isoformat(),
                    lost=tuple(lost.get(f.snapshot.id, ())),
                    size_bytes=f.snapshot.size_bytes,
                    kept=kept.get(f.snapshot.id),
                )
            ),
        )
        for number, f in enumerate(going, 1)
    )


def describe_lost(items: Sequence[str]) -> tuple[str, ...]:
    """Describe the lost items for a plan, if there are any."""
    return (f"no good copy will remain of: {format_list(items, 6)}",) if items else ()


def hold_target(record: SnapshotRecord, reason: str) -> Target:
    return mark_target(record, {"kind": "hold", "reason": reason}, f"held: {reason}")


def mark_target(record: SnapshotRecord, mark: Mapping[str, str], note: str) -> Target:
    """Return the step that records a mark: see `record.with_mark`."""
    args = MarkArgs(id=record.id, destination=record.destination, taken_at=record.taken_at.isoformat(), mark=mark)
    return Target(name=record.id, acts=(MARK,), role="backup", note=note, args=as_json(args))


def restore_target(args: SnapshotArgs, note: str) -> Target:
    return Target(name=args.id, acts=(RESTORE,), role="backup", note=note, args=as_json(args))


def restore_test_target(
    record: SnapshotRecord,
    args: SnapshotArgs,
    note: str,
    at: datetime,
    how: str = "restored to a temporary location and compared",
    *,
    limits: Sequence[str] = (),
) -> Target:
    """Return the step that restores a snapshot, compares the copy, records the result as `how`, and cleans up.

    `limits` describe each restriction that keeps the test from covering everything, such as `--topic 'a*'`.
    """
    mark = {"kind": "proved", "at": at.isoformat(timespec="seconds"), "how": how}
    if limits:
        mark["how"] += f" ({', '.join(limits)[:200]})"
        mark[LIMITS] = " ".join(sorted(map(short_digest, limits)))
    proved = MarkArgs(id=args.id, destination=args.destination, taken_at=record.taken_at.isoformat(), mark=mark)
    return Target(
        name=args.id,
        acts=(RESTORE_TEST, COMPARE, MARK, CLEAN_UP),
        role="backup",
        note=note,
        args=as_json(args) | as_json(proved),
    )
