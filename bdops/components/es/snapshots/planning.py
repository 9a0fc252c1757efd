"""Plans snapshot operations: which snapshot and indices, in which order, and what is saved first."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from bdops.components.es.collect import snapshot_records
from bdops.components.es.snapshots.confirmation import restore_test_prefix
from bdops.components.es.snapshots.difference import INDICES, Side
from bdops.components.es.snapshots.placement import PARTIAL
from bdops.components.es.snapshots.replacement import (
    SHOWN,
    Replacement,
    overwritten,
    plan_note,
    policy_notes,
    require_no_data_stream,
    require_no_security_index,
    require_not_newer,
)
from bdops.components.es.snapshots.repository import EsRepository, NewSnapshot, safety_snapshot
from bdops.components.es.snapshots.restore import GlobalStateRestore, RenamedRestore
from bdops.core.plan import GATE, Target
from bdops.core.shell import command
from bdops.core.units import format_list
from bdops.errors import Refused, UsageError
from bdops.snapshots.arguments import SnapshotArgs
from bdops.snapshots.planning import Proposal, RequestInfo, plan_creation
from bdops.snapshots.record import Repository, SnapshotRecord
from bdops.snapshots.targets import create_target, find_good, restore_target, restore_test_target

RESTORED = "restored-"
"""The default prefix of restored indices."""
NOT_IN_NAMES = '\\/*?"<>| ,#:'


@dataclass(frozen=True, slots=True, kw_only=True)
class RestoreRequest:
    """What to restore, and where. A `snapshot` of None means the newest usable one.

    `prefix` is put before the index names; None restores in place. If `indices` is False, no index is restored.
    """

    snapshot: str | None = None
    index: Sequence[str] | None = None
    prefix: str | None = RESTORED
    indices: bool = True
    global_state: bool = False


@dataclass(frozen=True, slots=True)
class Selection:
    """The selected indices of a snapshot, with notes about the selection."""

    record: SnapshotRecord
    indices: list[str]
    notes: tuple[str, ...] = ()

    def beside(self, prefix: str, indices: Sequence[str]) -> RenamedRestore:
        """Return the arguments of a step that restores some of them under new names."""
        return RenamedRestore(
            id=self.record.id,
            destination=self.record.destination,
            taken_at=self.record.taken_at.isoformat(),
            indices=tuple(indices),
            prefix=prefix,
        )


def checked_name(name: str) -> str:
    """Return a valid snapshot name. Raises UsageError for an invalid one."""
    if snapshot_records.is_mark(name) or name != name.lower():
        raise UsageError(
            f"--name {name}: the name must be lower case, and not start with {snapshot_records.MARK_PREFIX}"
        )
    return name


def create(
    repository: Repository,
    id: str,
    index: Sequence[str] | None,
    info: RequestInfo,
    *,
    global_state: bool,
    allow_partial: bool,
) -> Proposal:
    """Plan a snapshot of all or some indices. Raises Refused if the name exists."""
    patterns = index or ["*"]
    metadata = {"by": info.by, "reason": info.reason, "partial_allowed": allow_partial}
    body = snapshot_records.create_body(patterns, metadata, global_state=global_state, partial=allow_partial)
    args = NewSnapshot(id=id, destination=repository.destination, by=info.by, reason=info.reason, body=body)
    return plan_creation(repository, args, f"{', '.join(patterns)} to {repository.destination}")


def parse_restore_request(
    snapshot: str | None, index: Sequence[str] | None, *, rename: str | None, into_place: bool, global_state: bool
) -> RestoreRequest:
    """Parse the options of a restore. Raises UsageError if they contradict each other."""
    in_place = into_place or global_state
    if in_place and rename is not None:
        raise UsageError("--rename cannot be combined with --into-place or --global-state")
    if in_place and snapshot is None:
        raise UsageError("a restore in place needs the snapshot's name", hint="bdops es snapshot list")
    if index and global_state and not into_place:
        raise UsageError("--global-state alone restores no index", hint="Add --into-place.")
    prefix = RESTORED if rename is None else rename
    if not prefix or any(c in prefix for c in NOT_IN_NAMES) or prefix != prefix.lower():
        raise UsageError(f"--rename {prefix!r} cannot begin an index's name", hint=f"--rename {RESTORED}")
    return RestoreRequest(
        snapshot=snapshot,
        index=index,
        prefix=None if in_place else prefix,
        indices=into_place or not in_place,
        global_state=global_state,
    )


def select(known: Iterable[SnapshotRecord], id: str | None, patterns: Sequence[str] | None) -> Selection:
    """Select the named snapshot, or else the newest usable one with these indices, and its matching indices.

    Raises UsageError for a pattern that matches no index.
    """
    known = list(known)
    record = snapshot_records.select_snapshot(known, id, patterns)
    indices = snapshot_records.indices_of(record)
    notes = []
    if id is None and patterns and (others := snapshot_records.only_in_other_snapshots(record, known, patterns)):
        notes.append(f"from {record.id}, which has no {format_list(others, 4)}; other snapshots do")
    for pattern in patterns or ():
        if not any(snapshot_records.is_selected(i, [pattern.removeprefix("-")]) for i in indices):
            raise UsageError(
                f"--index {pattern}: {record.id} has no matching index", hint=f"It has {format_list(indices, 6)}"
            )
    if system := snapshot_records.skipped_system_indices(record, patterns):
        option = command("--index", system[0])
        notes.append(f"without the system indices {format_list(system, 4)}; {option} includes one")
    if not (selected := [i for i in indices if snapshot_records.is_selected(i, patterns) and i not in system]):
        raise UsageError(f"{record.id} has none of the requested indices", hint=f"It has {format_list(indices, 6)}")
    return Selection(record, selected, tuple(notes))


def plan_restore_test(
    repository: EsRepository, id: str | None, patterns: Sequence[str] | None, at: datetime
) -> Proposal:
    """Plan a restore test: restore under temporary names, compare, and remove. Incomplete indices are skipped."""
    picked = select(repository.records(), id, patterns)
    require_not_newer(picked.record, repository.version())
    if not (indices := snapshot_records.complete_indices(picked.record, picked.indices)):
        raise UsageError(f"{picked.record.id} has no such index with all its shards", hint="bdops es snapshot list")
    args = picked.beside(restore_test_prefix(at), indices)
    note = f"{len(indices)} indices restored under temporary names, compared and removed"
    complete = set(snapshot_records.complete_indices(picked.record, snapshot_records.indices_of(picked.record)))
    left_out = complete.difference(snapshot_records.skipped_system_indices(picked.record, None), indices)
    limits = (command("--index", *sorted(patterns or ())),) if left_out else ()
    return Proposal((restore_test_target(picked.record, args, note, at, limits=limits),), picked.notes)


def restore(
    repository: EsRepository, cluster: str, request: RestoreRequest, info: RequestInfo, accepted: Collection[str] = ()
) -> Proposal:
    """Plan the requested restore. Raises UsageError or Refused."""
    known = repository.records()
    if request.prefix is not None:
        picked = select(known, request.snapshot, request.index)
        require_not_newer(picked.record, repository.version())
        if PARTIAL not in accepted:
            require_all_shards(picked)
        return plan_renamed(picked, request.prefix, repository.live(f"{request.prefix}{i}" for i in picked.indices))
    record = find_good(known, request.snapshot)
    require_not_newer(record, repository.version())
    parts = []
    if request.global_state:
        if not record.state["global_state"]:
            raise UsageError(
                f"{record.id} has no global state", hint="Only snapshots from `create --global-state` have one."
            )
        parts.append(state_part(record, overwritten(repository.live_side(None), repository.side(record))))
    if request.indices:
        picked = select(known, request.snapshot, request.index)
        require_replaceable(picked)
        replacement = repository.replacement(record.id, picked.indices)
        parts.append(index_part(picked, replacement, saved_as=_safety_name(cluster, info), by=info.by))
    return plan_replacement(record, parts, cluster, info, global_state=request.global_state)


def plan_renamed(picked: Selection, prefix: str, live: Collection[str]) -> Proposal:
    """Plan a restore under new names. Raises Refused if `live` has indices with those names."""
    # The job would mistake existing indices with these names for the ones that it has restored.
    if existing := sorted(live):
        raise Refused(
            f"{format_list(existing, 6)} already exists, and is not overwritten",
            hint="Choose another prefix with --rename. Deleting it, or restoring over it with --into-place, "
            "loses its data.",
            code="INDEX_EXISTS",
        )
    note = f"restored as {format_list([prefix + name for name in picked.indices], 6)}"
    if incomplete := _incomplete(picked):
        note += (
            f"; not all shards are in the snapshot, and the missing ones are created empty: "
            f"{format_list(incomplete, 6)}"
        )
    return Proposal((restore_target(picked.beside(prefix, picked.indices), note),), picked.notes)


def require_all_shards(picked: Selection) -> None:
    """Raise Refused if the snapshot lacks shards of an index. Elasticsearch would restore them empty, and green."""
    if incomplete := _incomplete(picked):
        raise Refused(
            f"{picked.record.id} lacks shards of {format_list(incomplete, 6)}, which would be restored empty",
            hint=f"Choose another snapshot, or restore the shards that it has with `--accept-risk {PARTIAL}`.",
            code=PARTIAL,
        )


def require_replaceable(picked: Selection) -> None:
    """Validate indices before they are replaced. Elasticsearch would only notice once they are closed or deleted.

    Raises UsageError for an index that lacks shards, and Refused for a data stream or the security index.
    """
    if incomplete := _incomplete(picked):
        raise UsageError(
            f"{picked.record.id} is {picked.record.status}, and lacks shards of {format_list(incomplete, 6)}",
            hint=f"Leave it out with `{command('--index', f'-{incomplete[0]}')}`, or restore it without --into-place.",
        )
    require_no_data_stream(picked.indices)
    require_no_security_index(picked.indices)


def _incomplete(picked: Selection) -> list[str]:
    return sorted(set(picked.indices).difference(snapshot_records.complete_indices(picked.record, picked.indices)))


@dataclass(frozen=True, slots=True)
class Part:
    """One thing that a restore in place replaces, with its step, its description, and a line for each piece.

    `kept` are the indices that are saved in a snapshot first. `red` means that one of them lacks a primary.
    """

    target: Target
    description: str
    lines: Sequence[str]
    kept: Sequence[str] = ()
    notes: Sequence[str] = ()
    red: bool = False


def state_part(record: SnapshotRecord, lines: Sequence[str]) -> Part:
    """Return the part for the global state. `lines` describe its changes."""
    args = GlobalStateRestore(id=record.id, destination=record.destination, taken_at=record.taken_at.isoformat())
    target = restore_target(args, plan_note("the global state", lines))
    return Part(replace(target, name=f"{record.id} (global state)", rank=1), "the global state", lines)


def index_part(
    picked: Selection, replacement: Replacement, *, saved_as: str | None = None, by: str | None = None
) -> Part:
    """Return the part for the indices. `saved_as` names the snapshot that saves them first."""
    args = replace(replacement.of(picked.record), saved_as=saved_as, by=by)
    target = restore_target(args, plan_note(replacement.summary, replacement.lines))
    return Part(
        replace(target, rank=2, acts=(GATE, *target.acts)),
        replacement.summary.removesuffix(" replaced"),
        replacement.lines,
        kept=replacement.kept,
        notes=(*picked.notes, *policy_notes(replacement)),
        red=not replacement.red.isdisjoint(replacement.kept),
    )


def _safety_name(cluster: str, info: RequestInfo) -> str:
    return info.dated(f"{cluster}-before").lower()


def plan_replacement(
    record: SnapshotRecord, parts: Sequence[Part], cluster: str, info: RequestInfo, *, global_state: bool
) -> Proposal:
    """Order the steps: save what exists, restore the global state, which indices may need, then the indices."""
    targets = [part.target for part in parts]
    kept = [name for part in parts for name in part.kept]
    if kept or global_state:
        args = safety_snapshot(
            _safety_name(cluster, info),
            SnapshotArgs(id=record.id, destination=record.destination),
            kept,
            by=info.by,
            global_state=global_state,
            partial=any(part.red for part in parts),
        )
        targets.insert(0, create_target(args, "what is there now"))
    lines = [line for part in parts for line in part.lines]
    notes = [note for part in parts for note in part.notes]
    return Proposal(
        tuple(targets),
        notes=[*notes, *(lines if len(lines) > SHOWN else ())],
        replaces=f"{' and '.join(part.description for part in parts)} of {cluster}",
    )


def sides(
    repository: EsRepository, before: str, after: str | None, parts: Sequence[str], patterns: Sequence[str] | None
) -> tuple[Side, Side]:
    """Return two snapshots, or a snapshot and the cluster, for a comparison of the selected indices."""
    known = repository.records()
    first, second = find_good(known, before), find_good(known, after) if after else None
    old = repository.side(first)
    new = repository.side(second) if second else repository.live_side(old.indices if INDICES in parts else None)
    old, new = (
        replace(s, indices={n: i for n, i in s.indices.items() if snapshot_records.is_selected(n, patterns)})
        for s in (old, new)
    )
    return old, new
