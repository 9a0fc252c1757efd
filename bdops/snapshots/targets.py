"""Targets of jobs that make, prune, hold, restore and prove snapshots: the same for every component. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime
from types import MappingProxyType

from bdops.core.plan import Target
from bdops.core.step_arguments import as_json
from bdops.core.units import format_list
from bdops.errors import OperationFailed, Refused, UsageError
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
    """The record of an id, or of an unambiguous part of one; without one, the newest good. Raises UsageError."""
    known = list(records)
    if id is None:
        if (newest := newest_with(known, lambda record: True)) is None:
            raise UsageError(
                "there is no good snapshot",
                hint="`snapshot list` shows what there is. If it was made with --destination, give the same here",
                code="NO_BACKUP",
            )
        return newest
    found = [r for r in known if r.id == id] or [r for r in known if id in r.id]
    if len(found) != 1:
        what = "no snapshot" if not found else f"{len(found)} snapshots"
        raise UsageError(f"{what} is called {id!r}", hint="`snapshot list` shows what there is", code="NO_BACKUP")
    return found[0]


def find_good(
    records: Iterable[SnapshotRecord],
    id: str | None,
    *,
    having: str | None = None,
    has: Callable[[SnapshotRecord], bool] = lambda record: True,
) -> SnapshotRecord:
    """As find_record, of one that counts: another cannot be restored. Raises UsageError.

    Without an id it is the newest that `has` what is wanted; `having` is that in words, None for nothing.
    """
    known = list(records)
    if id is None and having is not None and any(r.good for r in known):
        if (found := newest_with(known, has)) is None:
            raise UsageError(
                f"no good snapshot has {having}", hint="`snapshot list` shows what there is", code="NO_BACKUP"
            )
        return found
    record = find_record(known, id)
    if not record.good:
        why = f": {record.error}" if record.error else ""
        raise UsageError(
            f"{record.id} is {record.status}, and cannot be used{why}",
            hint="`snapshot list` shows what there is",
            code="NO_BACKUP",
        )
    return record


def require_new(records: Iterable[SnapshotRecord], id: str) -> None:
    """Before one is made: a job would find one of this name, and take it for its own. Raises Refused."""
    for record in records:
        if record.id == id:
            raise Refused(
                f"there is a snapshot {id} already", where=record.destination, hint="--name", code="SNAPSHOT_EXISTS"
            )


def is_as_planned(record: SnapshotRecord | None, planned: DatedArgs) -> bool:
    return record is not None and planned.taken_at in (None, record.taken_at.isoformat())


def require_as_planned(record: SnapshotRecord | None, planned: DatedArgs) -> None:
    """Raises OperationFailed if the snapshot is gone, or another one was made under its name."""
    if not is_as_planned(record, planned):
        now = f"the one of that name is of {record.taken_at:%Y-%m-%d %H:%M:%S}" if record else "it was deleted"
        raise OperationFailed(
            f"the planned snapshot {planned.id} is gone: {now}",
            where=planned.destination,
            hint="end this job with `bdops jobs abort`, and plan again",
            code="SNAPSHOT_CHANGED",
        )


def require_unneeded(
    record: SnapshotRecord,
    known: Iterable[SnapshotRecord],
    planned: DeleteArgs,
    *,
    free: str = "`snapshot need --none` first",
) -> None:
    """Before one goes: since the plan was made somebody may have said that it stays, it may have become the last good
    one of something, or be another one that was made under its name. `free`: how a need ends.

    Raises OperationFailed.
    """
    if why := record.held or record.in_use:
        what, hint = ("held", "release it first") if record.held else ("needed", free)
        raise OperationFailed(
            f"{record.id} must not go: it is {what}, {why}", where=record.destination, hint=hint, code="SNAPSHOT_HELD"
        )
    require_as_planned(record, planned)
    others = [r for r in known if (r.trusted if record.trusted else r.good) and r.id != record.id]
    alone = not_among(record.content, {*content_of(others), *planned.lost})
    if record.good and (alone or not others):
        of = f" with {format_list(alone, 3)}" if others else ""
        raise OperationFailed(
            f"{record.id} must not go: it is the last good one{of}",
            where=record.destination,
            hint="abort this job, make a new one, and prune anew",
            code="SNAPSHOT_LAST",
        )


def create_target(args: SnapshotArgs, note: str) -> Target:
    return Target(name=args.id, acts=(CREATE,), role="backup", note=note, args=as_json(args))


def lost_with(fates: Iterable[Fate], records: Iterable[SnapshotRecord]) -> dict[str, list[str]]:
    """By each snapshot that goes: what is in no good one any more when all of these are gone. `records` are all."""
    known = [r for r in records if r.good]
    going = {f.snapshot.id for f in fates if not f.stays}
    in_good = content_of(r for r in known if r.id not in going)
    in_trusted = content_of(r for r in known if r.id not in going and r.trusted)
    lost = {r.id: not_among(r.content, in_trusted if r.trusted else in_good) for r in known if r.id in going}
    return {id: things for id, things in lost.items() if things}


def prune_targets(
    fates: Iterable[Fate],
    destination: str,
    lost: Mapping[str, Sequence[str]] = MappingProxyType({}),
    kept: Mapping[str, tuple[str, ...]] = MappingProxyType({}),
) -> tuple[Target, ...]:
    """One for each that goes, the oldest first. `lost`: see lost_with; `kept`: the snapshots that replace each."""
    going = sorted((f for f in fates if not f.stays), key=lambda f: (f.snapshot.taken_at, f.snapshot.id))
    return tuple(
        Target(
            name=f.snapshot.id,
            acts=(DELETE,),
            rank=number,
            role="backup",
            note="; ".join((*f.reasons, *told_lost(lost.get(f.snapshot.id, ())))),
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


def told_lost(things: Sequence[str]) -> tuple[str, ...]:
    """In words for a plan; none for nothing."""
    return (f"in no good one any more: {format_list(things, 6)}",) if things else ()


def hold_target(record: SnapshotRecord, reason: str) -> Target:
    return mark_target(record, {"kind": "hold", "reason": reason}, f"held: {reason}")


def mark_target(record: SnapshotRecord, mark: Mapping[str, str], note: str) -> Target:
    """Note something of a snapshot: see record.marked."""
    args = MarkArgs(id=record.id, destination=record.destination, taken_at=record.taken_at.isoformat(), mark=mark)
    return Target(name=record.id, acts=(MARK,), role="backup", note=note, args=as_json(args))


def restore_target(args: SnapshotArgs, note: str) -> Target:
    return Target(name=args.id, acts=(RESTORE,), role="backup", note=note, args=as_json(args))


def restore_test_target(
    record: SnapshotRecord,
    args: SnapshotArgs,
    note: str,
    at: datetime,
    how: str = "restored beside and compared",
    *,
    limits: Sequence[str] = (),
) -> Target:
    """Return the step that restores a snapshot, compares the copy, records the result as `how`, and cleans up.

    `limits` describe each thing that keeps the test from covering everything, such as `--topic 'a*'`.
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
