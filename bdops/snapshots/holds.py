"""Automatic holds on the last snapshots from before a loss, and their release."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence

from bdops.core.indexes import group_by
from bdops.errors import BdopsError
from bdops.snapshots.loss_detection import EVERY_LOSS, Drop, Measurements, drops
from bdops.snapshots.record import BEFORE_RESTORE, Repository, SnapshotRecord, oldest_first

BEFORE_LOSS = "the last snapshot before a loss"
"""The prefix of an automatic hold. It is stored in records and parsed again, so it must not change."""
MAX_TOKENS = 64
"""A release of more losses than this is recorded as a release of all."""


def measure_snapshots(repository: Repository, records: Iterable[SnapshotRecord]) -> Mapping[str, Measurements]:
    """Measure the good snapshots among these. Raises BdopsError."""
    return repository.census([record for record in oldest_first(records) if record.good])


def all_drops(records: Iterable[SnapshotRecord], measurements: Mapping[str, Measurements]) -> list[Drop]:
    """Return the drops among the good snapshots, and those that appear without the untrusted snapshots."""
    good = [r for r in oldest_first(records) if r.good and r.id in measurements]
    trusted = {r.id: measurements[r.id] for r in good if r.trusted}
    before_losses = {r.id for r in good if _precedes_hidden_loss(r, trusted)}
    snapshot_drops = drops({r.id: measurements[r.id] for r in good}, before_losses)
    if len(trusted) < len(good):
        snapshot_drops += drops(trusted, before_losses)
    return snapshot_drops


def _precedes_hidden_loss(record: SnapshotRecord, present: Collection[str]) -> bool:
    """Return whether the snapshot is held for a loss, and the snapshot that the hold names as evidence is gone."""
    hold = record.hold or ""
    return hold.startswith(BEFORE_LOSS) and not any(word != record.id and word in present for word in hold.split())


def open_drops(records: Sequence[SnapshotRecord], measurements: Mapping[str, Measurements]) -> list[Drop]:
    """Return the drops that nobody has released."""
    released = {r.id: r.released for r in records}
    return [d for d in all_drops(records, measurements) if not {d.token, EVERY_LOSS}.intersection(released[d.snapshot])]


def by_snapshot(snapshot_drops: Iterable[Drop]) -> dict[str, list[Drop]]:
    return group_by(snapshot_drops, lambda drop: drop.snapshot)


def reason_of(snapshot_drops: Sequence[Drop]) -> str:
    """Describe a snapshot's drops by the most certain of them."""
    first = min(snapshot_drops, key=lambda drop: (not drop.definite, drop.forgettable))
    others = len({drop.object for drop in snapshot_drops}) - 1
    what = BEFORE_LOSS if first.definite else "it may have data that newer snapshots lack"
    return f"{what}: {first.reason[:400]}" + (f" (and {others} more)" if others else "")


def hold_before_losses(repository: Repository, say: Callable[[str], None]) -> None:
    """After a snapshot was made, hold the last snapshots from before a loss. A prune finds them again if this fails."""
    try:
        ours = [record for record in repository.records() if record.by is not None]
        unheld = {record.id for record in ours if not record.held}
        losses = (
            d
            for d in open_drops(ours, measure_snapshots(repository, ours))
            if d.kind == "fallen" and not d.measure.part
        )
        for id, snapshot_drops in by_snapshot(d for d in losses if d.snapshot in unheld).items():
            repository.mark(id, {"kind": "hold", "reason": reason_of(snapshot_drops)})
            say(f"{id} is held now, until you `release` it. It is {reason_of(snapshot_drops)}")
    except BdopsError as e:
        say(f"the new snapshot could not be compared with the older snapshots: {e.message}")


def drops_of(repository: Repository, record: SnapshotRecord, records: Sequence[SnapshotRecord]) -> list[Drop]:
    """Return the drops that keep this snapshot. Raises BdopsError."""
    series = [other for other in records if other.by is not None or record.by is None]
    return [drop for drop in open_drops(series, measure_snapshots(repository, series)) if drop.snapshot == record.id]


def tokens(snapshot_drops: Collection[Drop], record: SnapshotRecord, *, restore: bool = False) -> str:
    """Return all that is released of a snapshot once these drops are, and with `restore` its hold for a restore."""
    losses = {*record.released, *(drop.token for drop in snapshot_drops)} - {BEFORE_RESTORE}
    named = sorted(losses) if len(losses) <= MAX_TOKENS else [EVERY_LOSS]
    return " ".join([*named, BEFORE_RESTORE] if restore or BEFORE_RESTORE in record.released else named)


def marks_before_deleting(
    records: Sequence[SnapshotRecord],
    going: Collection[str],
    measurements: Mapping[str, Measurements],
    disregards: Callable[[Drop], bool],
) -> list[tuple[SnapshotRecord, Mapping[str, str]]]:
    """Return the marks that preserve what only the deleted snapshots show.

    A loss becomes a hold when the snapshots that show it go, as after an index was emptied and filled again.
    A release passes to the older snapshot that would otherwise become the last from before the same loss.
    """
    staying = {r.id: r for r in oldest_first(records) if r.id not in going}
    before, after = open_drops(records, measurements), open_drops(list(staying.values()), measurements)
    visible = {(d.snapshot, d.object) for d in after if d.definite}
    hidden = (d for d in before if d.definite and (d.snapshot, d.object) not in visible)
    marks: list[tuple[SnapshotRecord, Mapping[str, str]]] = [
        (staying[id], {"kind": "hold", "reason": reason_of(snapshot_drops)})
        for id, snapshot_drops in by_snapshot(d for d in hidden if not disregards(d)).items()
        if not staying[id].held
    ]
    place = {r.id: number for number, r in enumerate(oldest_first(records))}
    ended = set(all_drops(records, measurements)) - set(before)
    released = {d.object: place[d.snapshot] for d in sorted(ended, key=lambda drop: place[drop.snapshot])}
    known = {(d.snapshot, d.object) for d in before}
    inherited = (d for d in after if (d.snapshot, d.object) not in known)
    for id, snapshot_drops in by_snapshot(
        d for d in inherited if place[d.snapshot] < released.get(d.object, 0)
    ).items():
        marks.append((staying[id], {"kind": "released", "released": tokens(snapshot_drops, staying[id])}))
    return marks
