"""Automatic holds on the last snapshots from before a loss, and their release."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence

from bdops.errors import BdopsError
from bdops.snapshots.loss_detection import EVERY_LOSS, Drop, Measurements, drops
from bdops.snapshots.record import BEFORE_RESTORE, Repository, SnapshotRecord, oldest_first

BEFORE_LOSS = "the last snapshot before a loss"
MAX_TOKENS = 64
"""A release of more losses than this is recorded as a release of all."""


def census_of(vault: Repository, records: Iterable[SnapshotRecord]) -> Mapping[str, Measurements]:
    """Measure the good snapshots among these. Raises BdopsError."""
    return vault.census([record for record in oldest_first(records) if record.good])


def all_drops(records: Iterable[SnapshotRecord], censuses: Mapping[str, Measurements]) -> list[Drop]:
    """Return the drops among the good snapshots, and those that appear without the untrusted snapshots."""
    good = [r for r in oldest_first(records) if r.good and r.id in censuses]
    trusted = {r.id: censuses[r.id] for r in good if r.trusted}
    before_losses = {r.id for r in good if _precedes_hidden_loss(r, trusted)}
    found = drops({r.id: censuses[r.id] for r in good}, before_losses)
    if len(trusted) < len(good):
        found += drops(trusted, before_losses)
    return found


def _precedes_hidden_loss(record: SnapshotRecord, present: Collection[str]) -> bool:
    """Return whether the snapshot is held for a loss, and the snapshot that the hold names as evidence is gone."""
    hold = record.hold or ""
    return hold.startswith(BEFORE_LOSS) and not any(word != record.id and word in present for word in hold.split())


def open_drops(records: Sequence[SnapshotRecord], censuses: Mapping[str, Measurements]) -> list[Drop]:
    """Return the drops that nobody has released."""
    released = {r.id: r.released for r in records}
    return [d for d in all_drops(records, censuses) if not {d.token, EVERY_LOSS}.intersection(released[d.snapshot])]


def by_snapshot(found: Iterable[Drop]) -> dict[str, list[Drop]]:
    grouped: dict[str, list[Drop]] = {}
    for drop in found:
        grouped.setdefault(drop.snapshot, []).append(drop)
    return grouped


def reason_of(found: Sequence[Drop]) -> str:
    """Describe a snapshot's drops by the most certain of them."""
    first = min(found, key=lambda drop: (not drop.definite, drop.forgettable))
    others = len({drop.object for drop in found}) - 1
    what = BEFORE_LOSS if first.definite else "it may have data that newer snapshots lack"
    return f"{what}: {first.reason[:400]}" + (f" (and {others} more)" if others else "")


def hold_before_losses(vault: Repository, say: Callable[[str], None]) -> None:
    """After a snapshot was made, hold the last snapshots from before a loss. A prune finds them again if this fails."""
    try:
        ours = [record for record in vault.records() if record.by is not None]
        unheld = {record.id for record in ours if not record.held}
        losses = (d for d in open_drops(ours, census_of(vault, ours)) if d.kind == "fallen" and not d.measure.part)
        for id, found in by_snapshot(d for d in losses if d.snapshot in unheld).items():
            vault.mark(id, {"kind": "hold", "reason": reason_of(found)})
            say(f"{id} is held now, until you `release` it. It is {reason_of(found)}")
    except BdopsError as e:
        say(f"the new snapshot could not be compared with the older snapshots: {e.message}")


def drops_of(vault: Repository, record: SnapshotRecord, records: Sequence[SnapshotRecord]) -> list[Drop]:
    """Return the drops that keep this snapshot. Raises BdopsError."""
    series = [other for other in records if other.by is not None or record.by is None]
    return [drop for drop in open_drops(series, census_of(vault, series)) if drop.snapshot == record.id]


def tokens(found: Collection[Drop], record: SnapshotRecord, *, restore: bool = False) -> str:
    """Return all that is released of a snapshot once these drops are, and with `restore` its hold for a restore."""
    losses = {*record.released, *(drop.token for drop in found)} - {BEFORE_RESTORE}
    named = sorted(losses) if len(losses) <= MAX_TOKENS else [EVERY_LOSS]
    return " ".join([*named, BEFORE_RESTORE] if restore or BEFORE_RESTORE in record.released else named)


def marks_before_deleting(
    records: Sequence[SnapshotRecord],
    going: Collection[str],
    censuses: Mapping[str, Measurements],
    disregards: Callable[[Drop], bool],
) -> list[tuple[SnapshotRecord, Mapping[str, str]]]:
    """Return the marks that preserve what only the deleted snapshots show.

    A loss becomes a hold when the snapshots that show it go, as after an index was emptied and filled again.
    A release passes to the older snapshot that would otherwise become the last from before the same loss.
    """
    staying = {r.id: r for r in oldest_first(records) if r.id not in going}
    before, after = open_drops(records, censuses), open_drops(list(staying.values()), censuses)
    visible = {(d.snapshot, d.object) for d in after if d.definite}
    hidden = (d for d in before if d.definite and (d.snapshot, d.object) not in visible)
    marks: list[tuple[SnapshotRecord, Mapping[str, str]]] = [
        (staying[id], {"kind": "hold", "reason": reason_of(found)})
        for id, found in by_snapshot(d for d in hidden if not disregards(d)).items()
        if not staying[id].held
    ]
    place = {r.id: number for number, r in enumerate(oldest_first(records))}
    ended = set(all_drops(records, censuses)) - set(before)
    released = {d.object: place[d.snapshot] for d in sorted(ended, key=lambda drop: place[drop.snapshot])}
    known = {(d.snapshot, d.object) for d in before}
    inherited = (d for d in after if (d.snapshot, d.object) not in known)
    for id, found in by_snapshot(d for d in inherited if place[d.snapshot] < released.get(d.object, 0)).items():
        marks.append((staying[id], {"kind": "released", "released": tokens(found, staying[id])}))
    return marks
