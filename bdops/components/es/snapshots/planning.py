"""What is done with snapshots of Elasticsearch: of which one, which indices, in which order, and what is kept first."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from bdops.components.es.collect import snapshot_records
from bdops.components.es.snapshots.confirmation import drill_prefix
from bdops.components.es.snapshots.difference import INDICES, Side
from bdops.components.es.snapshots.placement import PARTIAL
from bdops.components.es.snapshots.replacement import (
    SHOWN,
    Replacement,
    overwritten,
    policy_notes,
    require_no_data_stream,
    require_no_login,
    require_not_newer,
    shown,
)
from bdops.components.es.snapshots.repository import EsVault, NewSnapshot, safety_snapshot
from bdops.components.es.snapshots.restore import Beside, GlobalState
from bdops.core.plan import GATE, Target
from bdops.core.shell import command
from bdops.core.units import format_list
from bdops.errors import Refused, UsageError
from bdops.snapshots.arguments import SnapshotArgs
from bdops.snapshots.planning import Proposal, RequestInfo, plan_creation
from bdops.snapshots.record import Repository, SnapshotRecord
from bdops.snapshots.targets import create_target, find_good, restore_target, restore_test_target

RESTORED = "restored-"
"""What the names of indices begin with that are restored beside those that live."""
NOT_IN_NAMES = '\\/*?"<>| ,#:'


@dataclass(frozen=True, slots=True, kw_only=True)
class Wish:
    """What is restored of a snapshot (None: the newest good one), and where.

    `prefix` is put before the names of indices; None: they replace those that live. `indices` False: none is restored.
    """

    snapshot: str | None = None
    index: Sequence[str] | None = None
    prefix: str | None = RESTORED
    indices: bool = True
    global_state: bool = False


@dataclass(frozen=True, slots=True)
class Picked:
    """Indices of a snapshot, and what of the choice is to be told."""

    record: SnapshotRecord
    indices: list[str]
    notes: tuple[str, ...] = ()

    def beside(self, prefix: str, indices: Sequence[str]) -> Beside:
        """What a step is told that restores some of them under other names."""
        return Beside(
            id=self.record.id,
            destination=self.record.destination,
            taken_at=self.record.taken_at.isoformat(),
            indices=tuple(indices),
            prefix=prefix,
        )


def checked_name(name: str) -> str:
    """A name that a snapshot may have. Raises UsageError for another."""
    if snapshot_records.is_mark(name) or name != name.lower():
        raise UsageError(f"--name {name}: lower case, and not {snapshot_records.MARK_PREFIX}...")
    return name


def create(
    vault: Repository,
    id: str,
    index: Sequence[str] | None,
    asked: RequestInfo,
    *,
    global_state: bool,
    allow_partial: bool,
) -> Proposal:
    """Make a snapshot of all indices or of some. Raises Refused when there is one of that name."""
    words = index or ["*"]
    ours = {"by": asked.by, "reason": asked.reason, "partial_allowed": allow_partial}
    body = snapshot_records.create_body(words, ours, global_state=global_state, partial=allow_partial)
    args = NewSnapshot(id=id, destination=vault.destination, by=asked.by, reason=asked.reason, body=body)
    return plan_creation(vault, args, f"{', '.join(words)} to {vault.destination}")


def wish_of(
    snapshot: str | None, index: Sequence[str] | None, *, rename: str | None, into_place: bool, global_state: bool
) -> Wish:
    """What the options of a restore ask for. Raises UsageError where they contradict each other."""
    in_place = into_place or global_state
    if in_place and rename is not None:
        raise UsageError("--rename is for a restore beside what lives, without --into-place and --global-state")
    if in_place and snapshot is None:
        raise UsageError("which snapshot? None is restored into place that is not named", hint="bdops es snapshot list")
    if index and global_state and not into_place:
        raise UsageError("--global-state alone restores no index", hint="--into-place too")
    prefix = RESTORED if rename is None else rename
    if not prefix or any(c in prefix for c in NOT_IN_NAMES) or prefix != prefix.lower():
        raise UsageError(f"--rename {prefix!r} cannot begin an index's name", hint=f"--rename {RESTORED}")
    return Wish(
        snapshot=snapshot,
        index=index,
        prefix=None if in_place else prefix,
        indices=into_place or not in_place,
        global_state=global_state,
    )


def pick(known: Iterable[SnapshotRecord], id: str | None, patterns: Sequence[str] | None) -> Picked:
    """The snapshot of a name, else the newest good one with the indices, and those of its indices that are asked for.

    Raises UsageError for a pattern that no index is like. Pure.
    """
    known = list(known)
    record = snapshot_records.select_snapshot(known, id, patterns)
    indices = snapshot_records.indices_of(record)
    notes = []
    if id is None and patterns and (others := snapshot_records.only_in_other_snapshots(record, known, patterns)):
        notes.append(f"from {record.id}, which has no {format_list(others, 4)}; other snapshots have")
    for pattern in patterns or ():
        if not any(snapshot_records.is_selected(i, [pattern.removeprefix("-")]) for i in indices):
            raise UsageError(
                f"--index {pattern}: {record.id} has none like that", hint=f"it has {format_list(indices, 6)}"
            )
    if own := snapshot_records.skipped_system_indices(record, patterns):
        taking = command("--index", own[0])
        notes.append(f"without {format_list(own, 4)}, which the servers made for themselves: {taking} takes it")
    if not (found := [i for i in indices if snapshot_records.is_selected(i, patterns) and i not in own]):
        raise UsageError(f"{record.id} has no index that is asked for", hint=f"it has {format_list(indices, 6)}")
    return Picked(record, found, tuple(notes))


def drill(vault: EsVault, id: str | None, patterns: Sequence[str] | None, at: datetime) -> Proposal:
    """Restore indices beside what lives, compare, and remove them. Those that are not whole are left out."""
    picked = pick(vault.records(), id, patterns)
    require_not_newer(picked.record, vault.version())
    if not (indices := snapshot_records.complete_indices(picked.record, picked.indices)):
        raise UsageError(f"{picked.record.id} has no such index with all its shards", hint="bdops es snapshot list")
    args = picked.beside(drill_prefix(at), indices)
    note = f"{len(indices)} indices restored beside, compared, removed"
    every = set(snapshot_records.complete_indices(picked.record, snapshot_records.indices_of(picked.record)))
    left_out = every.difference(snapshot_records.skipped_system_indices(picked.record, None), indices)
    limits = (command("--index", *sorted(patterns or ())),) if left_out else ()
    return Proposal((restore_test_target(picked.record, args, note, at, limits=limits),), picked.notes)


def restore(vault: EsVault, cluster: str, wish: Wish, asked: RequestInfo, accepted: Collection[str] = ()) -> Proposal:
    """Restore what is wished for. Raises UsageError, and Refused where it must not be."""
    known = vault.records()
    if wish.prefix is not None:
        picked = pick(known, wish.snapshot, wish.index)
        require_not_newer(picked.record, vault.version())
        if PARTIAL not in accepted:
            require_all_shards(picked)
        return beside(picked, wish.prefix, vault.live(f"{wish.prefix}{i}" for i in picked.indices))
    record = find_good(known, wish.snapshot)
    require_not_newer(record, vault.version())
    parts = []
    if wish.global_state:
        if not record.state["global_state"]:
            raise UsageError(f"{record.id} has no global state", hint="`create --global-state` takes it along")
        parts.append(state_part(record, overwritten(vault.live_side(None), vault.side(record))))
    if wish.indices:
        picked = pick(known, wish.snapshot, wish.index)
        require_whole(picked)
        replacement = vault.replacement(record.id, picked.indices)
        parts.append(index_part(picked, replacement, saved_as=_safety_name(cluster, asked), by=asked.by))
    return replacing(record, parts, cluster, asked, global_state=wish.global_state)


def beside(picked: Picked, prefix: str, live: Collection[str]) -> Proposal:
    """Restore indices under other names. Raises Refused when there are indices of such names (`live`). Pure."""
    # A job takes what is there under these names for what it has restored.
    if there := sorted(live):
        raise Refused(
            f"there is {format_list(there, 6)} already: nothing is restored over what lives",
            hint="--rename another prefix. Only if nobody needs what is there, which is lost: delete it, or restore "
            "over it by --into-place",
            code="INDEX_EXISTS",
        )
    note = f"{len(picked.indices)} indices as {prefix}..."
    if half := _not_whole(picked):
        note += f"; not all shards are in the snapshot, and the others are made empty: {format_list(half, 6)}"
    return Proposal((restore_target(picked.beside(prefix, picked.indices), note),), picked.notes)


def require_all_shards(picked: Picked) -> None:
    """Raise Refused if the snapshot lacks shards of an index. Elasticsearch would restore them empty, and green."""
    if half := _not_whole(picked):
        raise Refused(
            f"{picked.record.id} lacks shards of {format_list(half, 6)}, which would be restored empty",
            hint=f"Choose another snapshot, or restore the shards that it has with `--accept-risk {PARTIAL}`.",
            code=PARTIAL,
        )


def require_whole(picked: Picked) -> None:
    """Before indices are replaced: Elasticsearch would find out when what lives is closed, or deleted.

    Raises UsageError for one that lacks shards, Refused for one of a data stream. Pure.
    """
    if half := _not_whole(picked):
        raise UsageError(
            f"{picked.record.id} is {picked.record.status}, and has not all shards of {format_list(half, 6)}",
            hint=f"Leave it out with `{command('--index', f'-{half[0]}')}`, or restore it without --into-place.",
        )
    require_no_data_stream(picked.indices)
    require_no_login(picked.indices)


def _not_whole(picked: Picked) -> list[str]:
    return sorted(set(picked.indices).difference(snapshot_records.complete_indices(picked.record, picked.indices)))


@dataclass(frozen=True, slots=True)
class Part:
    """One of the things that a restore into place replaces: its target, what it is, and what becomes of each piece.

    `kept` are the indices that are kept as a snapshot first. `red`: one of them lacks a primary.
    """

    target: Target
    told: str
    lines: Sequence[str]
    kept: Sequence[str] = ()
    notes: Sequence[str] = ()
    red: bool = False


def state_part(record: SnapshotRecord, lines: Sequence[str]) -> Part:
    """The global state; `lines` say what changes of it."""
    args = GlobalState(id=record.id, destination=record.destination, taken_at=record.taken_at.isoformat())
    target = restore_target(args, shown("the global state", lines))
    return Part(replace(target, name=f"{record.id} (global state)", rank=1), "the global state", lines)


def index_part(picked: Picked, found: Replacement, *, saved_as: str | None = None, by: str | None = None) -> Part:
    """The indices. `saved_as` names the snapshot that saves them first."""
    args = replace(found.of(picked.record), saved_as=saved_as, by=by)
    target = restore_target(args, shown(found.summary, found.lines))
    return Part(
        replace(target, rank=2, acts=(GATE, *target.acts)),
        found.summary.removesuffix(" replaced"),
        found.lines,
        kept=found.kept,
        notes=(*picked.notes, *policy_notes(found)),
        red=not found.red.isdisjoint(found.kept),
    )


def _safety_name(cluster: str, asked: RequestInfo) -> str:
    return asked.dated(f"{cluster}-before").lower()


def replacing(
    record: SnapshotRecord, parts: Sequence[Part], cluster: str, asked: RequestInfo, *, global_state: bool
) -> Proposal:
    """What is there is kept first; then the global state, which indices may need; then the indices. Pure."""
    targets = [part.target for part in parts]
    kept = [name for part in parts for name in part.kept]
    if kept or global_state:
        args = safety_snapshot(
            _safety_name(cluster, asked),
            SnapshotArgs(id=record.id, destination=record.destination),
            kept,
            by=asked.by,
            global_state=global_state,
            partial=any(part.red for part in parts),
        )
        targets.insert(0, create_target(args, "what is there now"))
    lines = [line for part in parts for line in part.lines]
    notes = [note for part in parts for note in part.notes]
    return Proposal(
        tuple(targets),
        notes=[*notes, *(lines if len(lines) > SHOWN else ())],
        replaces=f"{' and '.join(part.told for part in parts)} of {cluster}",
    )


def sides(
    vault: EsVault, before: str, after: str | None, parts: Sequence[str], patterns: Sequence[str] | None
) -> tuple[Side, Side]:
    """Two snapshots, or one and the cluster as it is, to be compared; of indices only those that are asked for."""
    known = vault.records()
    first, second = find_good(known, before), find_good(known, after) if after else None
    old = vault.side(first)
    new = vault.side(second) if second else vault.live_side(old.indices if INDICES in parts else None)
    old, new = (
        replace(s, indices={n: i for n, i in s.indices.items() if snapshot_records.is_selected(n, patterns)})
        for s in (old, new)
    )
    return old, new
