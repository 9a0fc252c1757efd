"""A prune deletes a snapshot only after it has confirmed the snapshots that replace it."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from bdops.errors import BdopsError, OperationFailed, Refused, StepBlocked
from bdops.plugin.driver import ActionContext
from bdops.snapshots.arguments import DeleteArgs
from bdops.snapshots.holds import drops_of, reason_of
from bdops.snapshots.loss_detection import Drop
from bdops.snapshots.record import IN_PART_SUFFIX, Reliance, Repository, SnapshotRecord, oldest_first
from bdops.snapshots.targets import require_unneeded

UNCONFIRMED = "KEPT_SNAPSHOT_UNCONFIRMED"
GONE, DAMAGED = "BACKUP_GONE", "BACKUP_DAMAGED"
SLOW_S = 2.0
REUSE_FACTOR = 10
"""A confirmation that took longer than SLOW_S holds for this many times its duration: it may read gigabytes."""

_confirmed_until: dict[tuple[str, str, str], float] = {}


def replacements(record: SnapshotRecord, staying: Sequence[SnapshotRecord], min_good: int) -> list[SnapshotRecord]:
    """Return the snapshots that a deletion relies on. `staying` is ordered the oldest first, and includes `record`.

    They are the newest `min_good`, and for each item in `record` the next and the newest snapshot that has it.
    """
    place = next(number for number, other in enumerate(staying) if other.id == record.id)
    trusted = [other for other in reversed(staying) if other.trusted and other.id != record.id]
    newer = [other for other in staying[place + 1 :] if other.trusted]
    chosen = {other.id for other in (*trusted[:min_good], *newer[:1])}
    for candidates in (trusted, newer):
        wanted = set(record.content)
        for other in candidates:
            if wanted and not wanted.isdisjoint(content := other.content):
                chosen.add(other.id)
                wanted -= content
    return [other for other in trusted if other.id in chosen]


def reliances(ordered: Sequence[SnapshotRecord], going: Collection[str], drops: Iterable[Drop]) -> list[Reliance]:
    """Return the kept snapshots that take over the data of the deleted snapshots, which are `going`.

    For each item that is the next snapshot that has it, and the snapshot from before a gradual loss of it.
    """
    place = {record.id: number for number, record in enumerate(ordered)}
    staying = {record.id for record in ordered if record.trusted and record.id not in going}
    deleted = {r.id: {t.removesuffix(IN_PART_SUFFIX) for t in r.content} for r in ordered if r.good and r.id in going}
    series: dict[str, dict[str, set[int]]] = {}
    for kept, id, item in (
        *_next_copies(ordered, staying, deleted),
        *_copies_before_losses(drops, place, staying, deleted),
    ):
        series.setdefault(kept, {}).setdefault(item, {place[kept]}).add(place[id])
    return [
        Reliance(record, {item: [ordered[n] for n in sorted(places)] for item, places in series[record.id].items()})
        for record in ordered
        if record.id in series
    ]


def _next_copies(
    ordered: Sequence[SnapshotRecord], staying: Collection[str], deleted: Mapping[str, set[str]]
) -> Iterator[tuple[str, str, str]]:
    """Yield (kept snapshot, deleted snapshot, item) for the next kept copy of each deleted item."""
    next_with: dict[str, str] = {}
    for record in reversed(ordered):
        if record.id in staying:
            next_with |= dict.fromkeys(record.content, record.id)
        for item in next_with.keys() & deleted.get(record.id, ()):
            yield next_with[item], record.id, item


def _copies_before_losses(
    drops: Iterable[Drop], place: Mapping[str, int], staying: Collection[str], deleted: Mapping[str, set[str]]
) -> Iterator[tuple[str, str, str]]:
    """Yield the same for deleted snapshots from the middle of a gradual loss."""
    for first, last, name in {(d.snapshot, d.seen_in, d.measure.thing) for d in drops if d.snapshot in staying}:
        for id in (id for id in deleted if place[first] < place[id] < place[last]):
            for item in deleted[id] if name is None else deleted[id] & {name}:
                yield first, id, item


def problem_of(repository: Repository, record: SnapshotRecord) -> BdopsError | None:
    """Return why a snapshot is not confirmed. The codes GONE and DAMAGED are definite; any other means unknown."""
    key, began = (record.destination, record.id, record.taken_at.isoformat()), time.monotonic()
    if began < _confirmed_until.get(key, 0):
        return None
    try:
        repository.confirm(record)
    except BdopsError as e:
        return e
    if (took_s := time.monotonic() - began) > SLOW_S:
        _confirmed_until[key] = time.monotonic() + REUSE_FACTOR * took_s
    return None


def require_confirmed(problems: Iterable[tuple[str, BdopsError | None]], *, accepted: bool) -> None:
    """Raise Refused for a kept snapshot that is damaged or gone, or unconfirmed unless that risk is `accepted`."""
    for id, problem in problems:
        if problem and problem.code in (GONE, DAMAGED):
            raise Refused(
                f"a kept snapshot is damaged: {problem.message}",
                where=problem.where,
                hint=problem.hint,
                code="KEPT_BACKUP_DAMAGED",
            )
        if problem and not accepted:
            raise Refused(
                f"cannot confirm that the kept snapshot {id} exists: {problem.message}",
                where=problem.where,
                hint="Fix that, or check the snapshot by hand and add --accept-risk KEPT_SNAPSHOT_UNCONFIRMED.",
                code="KEPT_SNAPSHOT_UNCONFIRMED",
            )


def confirm_deletion(
    repository: Repository,
    planned: DeleteArgs,
    context: ActionContext,
    *,
    free: str = "Run `snapshot need --none` first.",
) -> SnapshotRecord | None:
    """Read the snapshots again just before a deletion, and return the one to delete; None if it is gone already.

    `free` is the hint for a snapshot that is needed. Raises OperationFailed if the snapshot must stay.
    """
    records = oldest_first(repository.records())
    record = next((other for other in records if other.id == planned.id), None)
    if record is None:
        return None
    require_unneeded(record, records, planned, free=free)
    trusted = {other.id: other for other in records if other.trusted}
    if planned.kept is None:  # An older bdops made the plan, and did not look for losses.
        if losses := [drop for drop in drops_of(repository, record, records) if drop.definite]:
            raise _must_stay(record, f"it is {reason_of(losses)}")
        kept = replacements(record, records, 1)
    elif missing := [id for id in planned.kept if id not in trusted]:
        raise _must_stay(record, f"{missing[0]}, which was to replace it, is gone or no longer good")
    else:
        kept = [trusted[id] for id in planned.kept]
    problems = [(other.id, problem) for other in kept if (problem := problem_of(repository, other))]
    try:
        require_confirmed(problems, accepted=bool(problems) and context.accepts(UNCONFIRMED))
    except Refused as e:
        raise _must_stay(record, e.message) from e
    return record


def _must_stay(record: SnapshotRecord, why: str) -> OperationFailed:
    return StepBlocked(
        f"{record.id} must not be deleted: {why}",
        where=record.destination,
        hint="End this job with `bdops jobs abort`, and prune again.",
        code="SNAPSHOT_LAST",
    )
