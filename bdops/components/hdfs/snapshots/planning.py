"""Plan the snapshot commands: allow, rename, mark, test, and restore to a new path or in place."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial

from bdops.components.hdfs.client.namenode import NameNode, Nameservice
from bdops.components.hdfs.snapshots import calls, trash_root
from bdops.components.hdfs.snapshots.calls import Entry, snapshot_path
from bdops.components.hdfs.snapshots.copying import Item, copy_targets, plan_batches
from bdops.components.hdfs.snapshots.diff import Change, snapshot_changes
from bdops.components.hdfs.snapshots.hadoop_command import find_host
from bdops.components.hdfs.snapshots.image import ImageRepository
from bdops.components.hdfs.snapshots.manual_restore import ManualRestore
from bdops.components.hdfs.snapshots.missing import find_missing, is_same
from bdops.components.hdfs.snapshots.repository import HdfsRepository
from bdops.components.hdfs.snapshots.restore_test import NO_PROGRESS, RestoreTestArgs
from bdops.components.hdfs.snapshots.verify import compare_paths, require_closed
from bdops.core.model import Deployment
from bdops.core.plan import Target
from bdops.core.report import Report
from bdops.core.shell import command
from bdops.core.step_arguments import as_json
from bdops.core.units import plural
from bdops.errors import OperationFailed, Refused, UsageError
from bdops.snapshots.arguments import CreateArgs, SnapshotArgs, TempServerArgs
from bdops.snapshots.planning import Proposal, RequestInfo
from bdops.snapshots.pre_restore import pre_restore_reason
from bdops.snapshots.record import Repository, SnapshotRecord
from bdops.snapshots.targets import create_target, find_good, find_record, mark_target, require_new, restore_test_target
from bdops.transport.ssh.pool import SshPool

ALLOW, DISALLOW, RENAME = "snapshot-allow", "snapshot-disallow", "snapshot-rename"


@dataclass(frozen=True, slots=True, kw_only=True)
class DirectoryArgs:
    """The stored arguments of a step that allows or disallows snapshots of `destination`."""

    destination: str


@dataclass(frozen=True, slots=True, kw_only=True)
class RenameArgs(SnapshotArgs):
    """The stored arguments of a step that renames a snapshot."""

    to: str


def require_directory_snapshots(repository: Repository) -> HdfsRepository:
    """Return the repository if it holds directory snapshots. Raises UsageError for images."""
    if not isinstance(repository, HdfsRepository):
        raise UsageError(
            f"{repository.destination} holds NameNode images, not directory snapshots",
            hint="Name an HDFS directory with --destination DIR.",
        )
    return repository


def validate_snapshot_name(name: str) -> str:
    """Return the name if HDFS accepts it for a snapshot. Raises UsageError otherwise."""
    if not name or "/" in name or ":" in name or name in (".", "..", ".snapshot"):
        raise UsageError(f"{name!r} is not a valid snapshot name; it must not contain / or :")
    return name


def validate_directory(directory: str) -> str:
    """Return the normalized path. Raises UsageError unless it is absolute."""
    if not directory.startswith("/"):
        raise UsageError(f"{directory} is not an absolute HDFS path", hint=f"Use /{directory}.")
    return directory.rstrip("/") or "/"


def change_directory(repository: Repository, action: str) -> Proposal:
    """Plan to allow or disallow snapshots of a directory. Raises Refused if it does not exist."""
    directory = require_directory_snapshots(repository)
    entry = directory.service.on_active(lambda n: calls.get_entry(n, directory.destination))
    if entry is None or entry.kind != "dir":
        raise Refused(f"there is no directory {directory.destination} in HDFS", code="HDFS_NO_SUCH_PATH")
    if action == DISALLOW:
        directory.service.on_active(lambda n: trash_root.require_empty(n, directory.destination))
    note = "becomes snapshottable" if action == ALLOW else "is no longer snapshottable"
    args = as_json(DirectoryArgs(destination=directory.destination))
    return Proposal((Target(name=directory.destination, acts=(action,), role="backup", note=note, args=args),))


def plan_rename(repository: Repository, snapshot: str, to: str) -> Proposal:
    """Plan to rename a snapshot. Raises Refused if the new name is in use."""
    known = require_directory_snapshots(repository).records()
    record = find_good(known, snapshot)
    require_new(known, to)
    args = as_json(RenameArgs(id=record.id, to=validate_snapshot_name(to), destination=repository.destination))
    return Proposal((Target(name=record.id, acts=(RENAME,), role="backup", note=f"-> {to}", args=args),))


def plan_need(repository: Repository, snapshot: str, by: str | None) -> Proposal:
    """Plan to mark a snapshot as needed, or to remove the mark if `by` is None."""
    record = find_record(require_directory_snapshots(repository).records(), snapshot)
    mark = {"kind": "needed", **({"why": by} if by else {})}
    return Proposal((mark_target(record, mark, f"needed: {by}" if by else "no longer needed"),))


def plan_restore_test(
    repository: HdfsRepository | ImageRepository,
    snapshot: str | None,
    at: datetime,
    *,
    files: int,
    size_bytes: int,
    server: Callable[[SnapshotRecord], TempServerArgs],
) -> Proposal:
    """Plan a restore test: sample files for a directory snapshot, or a temporary NameNode (`server`) for an image."""
    record = find_good(repository.records(), snapshot)
    if isinstance(repository, ImageRepository):
        note = "a temporary NameNode loads it, and is removed"
        return Proposal((restore_test_target(record, server(record), note, at, "loaded by a NameNode"),))
    stamp = f"{at:%Y%m%d%H%M%S}-{record.state['snapshot_id']}"
    folder = f"{repository.notes_path}/drills/{stamp}"
    seed = str(record.state["snapshot_id"])  # A repeated test reads the files that failed.
    args = RestoreTestArgs(
        id=record.id, destination=record.destination, files=files, size_bytes=size_bytes, seed=seed, folder=folder
    )
    reads_all = record.state.get("files", files + 1) <= files and (record.size_bytes or 0) <= size_bytes
    limits = () if reads_all else (f"a sample of {files} files and {size_bytes} bytes",)
    note = f"{files} files are restored to a temporary directory, compared and removed"
    return Proposal((restore_test_target(record, args, note, at, limits=limits),))


def changes_since(repository: Repository, older: str, newer: str | None, *, sized: bool) -> Iterator[Change]:
    """Stream the changes from one snapshot to a later one, or to the live directory.

    Raises UsageError if they are reversed.
    """
    directory = require_directory_snapshots(repository)
    usable = [r for r in directory.records() if r.good]
    first, second = find_record(usable, older), find_record(usable, newer) if newer else None
    if second and second.taken_at < first.taken_at:
        raise UsageError(
            f"{second.id} is older than {first.id}",
            hint=command("bdops hdfs snapshot diff", second.id, "--to", first.id),
        )
    return snapshot_changes(
        directory.service, directory.destination, first.id, second.id if second else "", sized=sized
    )


def verify_snapshot(repository: HdfsRepository | ImageRepository, snapshot: str | None) -> Report:
    """Verify a snapshot. Raises OperationFailed if it is damaged, or if none is named and any other one is."""
    known = repository.records()
    record = find_record(known, snapshot)
    summary = repository.verify(record, NO_PROGRESS)
    if snapshot is None and (bad := [r for r in known if not r.good]):
        raise OperationFailed("; ".join(f"{r.id}: {r.error}" for r in bad), where=repository.destination)
    return Report(facts={"snapshot": record.id}, summary=summary)


@dataclass(frozen=True, slots=True, kw_only=True)
class RestoreRequest:
    """A request to restore the path `inside` a snapshot ("" for everything).

    The target is `to`, or by default a directory beside the original. With `in_place`, only missing paths and the files
    in `overwrite` are restored.
    """

    inside: str = ""
    to: str | None = None
    in_place: bool = False
    overwrite: Sequence[str] = ()

    def __post_init__(self) -> None:
        if self.in_place and self.to:
            raise UsageError("--to and --in-place exclude each other")
        if self.overwrite and not self.in_place:
            raise UsageError("--overwrite needs --in-place")
        if self.to and not self.to.startswith("/"):
            raise UsageError(f"--to {self.to}: not an absolute HDFS path", hint=command("--to", f"/{self.to}"))

    def find(self, repository: HdfsRepository, snapshot: str | None) -> SnapshotRecord:
        """Return the named snapshot, or else the newest good one that has the path. Raises UsageError."""
        return find_good(
            repository.records(), snapshot, having=self.inside or None, has=lambda r: repository.has(r, self.inside)
        )

    def target(self, record: SnapshotRecord) -> str:
        """Return the HDFS path to restore to."""
        root = record.destination.rstrip("/")
        if self.in_place:
            return f"{root}/{self.inside}".rstrip("/")
        return (self.to or f"{root}-restored/{record.id}/{self.inside}").rstrip("/")


def compare_restored(
    repository: HdfsRepository, record: SnapshotRecord, inside: str, target: str, files: int | None
) -> Report:
    """Compare a snapshot path with `target`: all lengths and metadata, and the checksums of `files` files (None for
    all).

    Raises OperationFailed if they differ, and UsageError if the snapshot lacks the path.
    """
    source = f"{snapshot_path(repository.destination, record.id)}/{inside}".rstrip("/")
    service = repository.service
    if service.on_active(lambda n: calls.get_entry(n, source)) is None:
        raise UsageError(f"there is no {inside or '/'} in {record.id}", code="HDFS_NO_SUCH_PATH")
    if service.on_active(lambda n: calls.get_entry(n, target)) is None:
        raise OperationFailed(f"{target} does not exist, so nothing was restored there", code="HDFS_NO_SUCH_PATH")
    comparison = compare_paths(service, repository.web, source, target, files=files, patience=NO_PROGRESS)
    if comparison.different:
        raise OperationFailed(f"{comparison}: {'; '.join(comparison.named)}", where=target, code="RESTORE_DIFFERS")
    return Report(facts={"snapshot": record.id, "from": source, "to": target}, summary=str(comparison))


@dataclass(frozen=True, slots=True, kw_only=True)
class RestorePlan:
    """The plan of a restore.

    `targets` is empty if nothing is missing, or if no host has the `hadoop` program. Then `no_host` has the reason, and
    `commands` must be run manually. `differing` counts the live paths that differ, and `left` names those that are
    kept. `open_files` were open for writing when the snapshot was created.
    """

    source: str
    target: str
    targets: tuple[Target, ...] = ()
    commands: tuple[str, ...] = ()
    no_host: str | None = None
    size_bytes: int = 0
    pieces: int = 0
    differing: int = 0
    left: tuple[str, ...] = ()
    open_files: int = 0

    @property
    def notes(self) -> tuple[str, ...]:
        notes = []
        if self.left:
            named = ", ".join(self.left)
            notes.append(f"{self.differing} differ from the snapshot and are kept: {named} (--overwrite PATH)")
        if self.open_files and self.pieces:
            notes.append(
                f"{plural(self.open_files, 'file')} {'was' if self.open_files == 1 else 'were'} open for writing when "
                "the snapshot was made. Such a file can lack its last bytes there, or have later ones"
            )
        if ".Trash" in self.target.split("/"):
            notes.append(f"{self.target} is in a trash, which HDFS may empty soon. Use --to to restore it elsewhere")
        return tuple(notes)

    @property
    def proposal(self) -> Proposal:
        return Proposal(self.targets, self.notes)


def plan_restore(
    service: Nameservice,
    deployment: Deployment,
    pool: SshPool,
    record: SnapshotRecord,
    request: RestoreRequest,
    request_info: RequestInfo,
    *,
    checksums: int | None,
) -> RestorePlan:
    """Plan the restore of a snapshot path. Raises UsageError, or Refused if a new target already exists."""
    inside, target = request.inside, request.target(record)
    stamp = f"{request_info.at:%Y%m%d-%H%M%S}"
    source = f"{snapshot_path(record.destination, record.id)}/{inside}".rstrip("/")
    entry = service.on_active(lambda n: calls.get_entry(n, source))
    if entry is None:
        raise UsageError(f"there is no {inside or '/'} in {record.id}", code="HDFS_NO_SUCH_PATH")
    differing, left = 0, tuple[str, ...]()
    if not request.in_place:
        if service.on_active(lambda n: n.exists(target)):
            raise Refused(
                f"{target} already exists, and a restore never replaces live data",
                hint="Use --to with another path, --in-place to restore what is missing, or --compare.",
                code="HDFS_PATH_EXISTS",
            )
        pieces = [(_parent(target), Item(source=source, name=_name(target)), entry)]
    else:
        pieces, differing, left = _in_place(service, source, target, entry, _relative_paths(request.overwrite, inside))
    for path in (f"{folder.rstrip('/')}/{item.name}" for folder, item, _ in pieces if item.overwrite):
        service.on_active(partial(require_closed, path=path))
    grouped = plan_batches((folder, item) for folder, item, _ in pieces)
    by_source = {item.source: e for _, item, e in pieces}
    sizes = [sum(_size(service, i.source, by_source[i.source]) for i in batch.items) for batch in grouped]
    host, program = find_host(deployment, pool)
    plan = RestorePlan(
        source=source,
        target=target,
        size_bytes=sum(sizes),
        pieces=len(pieces),
        differing=differing,
        left=left,
        open_files=int(record.state.get("open_files", 0)),
    )
    if host is None:
        manual = ManualRestore(deployment.settings, snapshot_path(record.destination, record.id), stamp)
        commands = service.on_active(lambda n: tuple(manual.commands(n, grouped, sizes)))
        return replace(plan, commands=commands, no_host=program)
    made = [service.on_active(lambda n, f=b.folder: _topmost_absent(n, f)) for b in grouped]  # type: ignore[misc]
    saving = _safety_snapshot(record, request_info) if any(item.overwrite for _, item, _ in pieces) else None
    targets = copy_targets(
        record,
        grouped,
        sizes,
        made,
        stamp=stamp,
        host=host.name,
        program=program,
        checksums=checksums,
        saved_in=saving.id if saving else None,
    )
    if saving:
        targets = (create_target(saving, "saves the files to be replaced; held until released"), *targets)
    return replace(plan, targets=targets)


def _safety_snapshot(record: SnapshotRecord, request_info: RequestInfo) -> CreateArgs:
    reason = pre_restore_reason(record.id)
    name = request_info.dated("before-restore")
    return CreateArgs(id=name, destination=record.destination, by=request_info.by, reason=reason, hold=reason)


Piece = tuple[str, Item, Entry]


def _in_place(
    service: Nameservice, source: str, target: str, entry: Entry, overwrite: frozenset[str]
) -> tuple[list[Piece], int, tuple[str, ...]]:
    """Return the pieces to restore in place, the number of differing paths, and the names of those that are kept."""
    namenode = service.namenodes[service.active()]
    live = calls.get_entry(namenode, target)
    if live is None:
        return [(_parent(target), Item(source=source, name=_name(target)), entry)], 0, ()
    if entry.kind != "dir" or live.kind != "dir":
        if is_same(entry, live):
            return [], 0, ()
        if "" in overwrite and entry.kind == live.kind == "file":
            item = Item(source=source, name=_name(target), overwrite=True, replaces=live.signature)
            return [(_parent(target), item, entry)], 1, ()
        return [], 1, (target,)
    comparison = find_missing(
        lambda folder: calls.list_entries(namenode, f"{source}/{folder}".rstrip("/")),
        lambda folder: calls.list_entries(namenode, f"{target}/{folder}".rstrip("/")),
        overwrite,
    )
    if unknown := overwrite - comparison.wanted.keys():
        raise UsageError(
            f"--overwrite {', '.join(sorted(unknown))}: not an existing file that differs from the snapshot",
            hint="Give paths relative to the directory, as they are listed.",
        )

    def piece(path: str, saved: Entry, *, over: bool) -> Piece:
        full = f"{target}/{path}"
        item = Item(source=f"{source}/{path}", name=_name(path))
        if over and (old := calls.get_entry(namenode, full)):
            item = replace(item, overwrite=True, replaces=old.signature)
        return _parent(full), item, saved

    pieces = [piece(path, saved, over=False) for path, saved in comparison.lost]
    pieces += [piece(path, saved, over=True) for path, saved in comparison.wanted.items()]
    return pieces, comparison.differing, tuple(comparison.named)


def _relative_paths(paths: Collection[str], inside: str) -> frozenset[str]:
    """Make paths relative to `inside`. Raises UsageError for a path outside it."""
    below = set()
    for path in paths:
        clean = path.strip("/")
        if inside and clean != inside and not clean.startswith(f"{inside}/"):
            raise UsageError(f"--overwrite {path} is not below --path {inside}")
        below.add(clean.removeprefix(inside).strip("/") if inside else clean)
    return frozenset(below)


def _size(service: Nameservice, path: str, entry: Entry) -> int:
    if entry.kind == "file":
        return entry.size_bytes
    return service.on_active(lambda n: calls.content_summary(n, path)).size_bytes


def _topmost_absent(namenode: NameNode, folder: str) -> str | None:
    """Return the topmost directory that must be created for `folder`, or None if it exists."""
    absent = None
    while folder and not namenode.exists(folder):
        absent, folder = folder, folder.rpartition("/")[0]
    return absent


def _parent(path: str) -> str:
    return path.rpartition("/")[0] or "/"


def _name(path: str) -> str:
    return path.rpartition("/")[2]
