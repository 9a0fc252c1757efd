"""A prune deletes a snapshot only after it has confirmed the snapshots that replace it."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterable, Sequence

from bdops.errors import BdopsError, OperationFailed, Refused
from bdops.plugin.driver import ActionContext
from bdops.snapshots.arguments import DeleteArgs
from bdops.snapshots.holds import drops_of, reason_of
from bdops.snapshots.loss_detection import Drop
from bdops.snapshots.record import SOME_OF, Reliance, Repository, SnapshotRecord, oldest_first
from bdops.snapshots.targets import require_unneeded

UNCONFIRMED = "KEPT_SNAPSHOT_UNCONFIRMED"
GONE, DAMAGED = "BACKUP_GONE", "BACKUP_DAMAGED"
SLOW_S = 2.0
REUSE_FACTOR = 10
"""A confirmation that took longer than SLOW_S holds for this many times its duration: it may read gigabytes."""

_confirmed_until: dict[tuple[str, str, str], float] = {}


def replacements(record: SnapshotRecord, staying: Sequence[SnapshotRecord], min_good: int) -> list[SnapshotRecord]:
    """Return the snapshots that a deletion relies on. `staying` is ordered the oldest first, and includes `record`.

    They are the newest `min_good`, and for each thing in `record` the next and the newest snapshot that has it.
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

    For each thing that is the next snapshot that has it, and the snapshot from before a gradual loss of it.
    """
    place = {record.id: number for number, record in enumerate(ordered)}
    staying = {record.id for record in ordered if record.trusted and record.id not in going}
    deleted = {r.id: {t.removesuffix(SOME_OF) for t in r.content} for r in ordered if r.good and r.id in going}
    series: dict[str, dict[str, set[int]]] = {id: {} for id in staying}

    def replaces(kept: str, id: str, thing: str) -> None:
        series[kept].setdefault(thing, {place[kept]}).add(place[id])

    next_with: dict[str, str] = {}
    for record in reversed(ordered):
        if record.id in staying:
            next_with |= dict.fromkeys(record.content, record.id)
        for thing in next_with.keys() & deleted.get(record.id, ()):
            replaces(next_with[thing], record.id, thing)
    for first, last, name in {(d.snapshot, d.seen_in, d.measure.thing) for d in drops if d.snapshot in staying}:
        for id in (id for id in deleted if place[first] < place[id] < place[last]):
            for thing in deleted[id] if name is None else deleted[id] & {name}:
                replaces(first, id, thing)
    return [
        Reliance(record, {thing: [ordered[n] for n in sorted(places)] for thing, places in series[record.id].items()})
        for record in ordered
        if series.get(record.id)
    ]


def problem_of(vault: Repository, record: SnapshotRecord) -> BdopsError | None:
    """Return why a snapshot is not confirmed. The codes GONE and DAMAGED are definite; any other means unknown."""
    key, began = (record.destination, record.id, record.taken_at.isoformat()), time.monotonic()
    if began < _confirmed_until.get(key, 0):
        return None
    try:
        vault.confirm(record)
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
                f"a snapshot that is to stay is damaged: {problem.message}",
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
    vault: Repository, planned: DeleteArgs, context: ActionContext, *, free: str = "`snapshot need --none` first"
) -> SnapshotRecord | None:
    """Read the snapshots again just before a deletion, and return the one to delete; None if it is gone already.

    `free` says how a need ends. Raises OperationFailed if the snapshot must stay.
    """
    known = oldest_first(vault.records())
    record = next((other for other in known if other.id == planned.id), None)
    if record is None:
        return None
    require_unneeded(record, known, planned, free=free)
    trusted = {other.id: other for other in known if other.trusted}
    if planned.kept is None:  # An older bdops made the plan, and did not look for losses.
        if found := [drop for drop in drops_of(vault, record, known) if drop.definite]:
            raise _must_stay(record, f"it is {reason_of(found)}")
        kept = replacements(record, known, 1)
    elif missing := [id for id in planned.kept if id not in trusted]:
        raise _must_stay(record, f"{missing[0]}, which was to replace it, is gone or no longer good")
    else:
        kept = [trusted[id] for id in planned.kept]
    problems = [(other.id, problem) for other in kept if (problem := problem_of(vault, other))]
    try:
        require_confirmed(problems, accepted=bool(problems) and context.accepts(UNCONFIRMED))
    except Refused as e:
        raise _must_stay(record, e.message) from e
    return record


def _must_stay(record: SnapshotRecord, why: str) -> OperationFailed:
    return OperationFailed(
        f"{record.id} must not go: {why}",
        where=record.destination,
        hint="End this job with `bdops jobs abort`, and prune again.",
        code="SNAPSHOT_LAST",
    )
