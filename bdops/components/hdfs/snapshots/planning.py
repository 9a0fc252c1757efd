"""What is done with snapshots of HDFS: how one is found, renamed, needed, proved; and what a restore of a path is.

A path comes beside, to a new place, or back into place, where something of it is missing.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial

from bdops.components.hdfs.client.namenode import NameNode, Nameservice
from bdops.components.hdfs.snapshots import calls, trash_root
from bdops.components.hdfs.snapshots.calls import Entry, snapshot_path
from bdops.components.hdfs.snapshots.copying import Item, batches, copy_targets
from bdops.components.hdfs.snapshots.diff import Change, snapshot_changes
from bdops.components.hdfs.snapshots.hadoop_command import find_host
from bdops.components.hdfs.snapshots.image import ImageVault
from bdops.components.hdfs.snapshots.manual_restore import ManualRestore
from bdops.components.hdfs.snapshots.missing import is_same, missing
from bdops.components.hdfs.snapshots.repository import HdfsVault
from bdops.components.hdfs.snapshots.restore_test import UNHURRIED, FileDrill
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
class OfDirectory:
    """What a step is told that lets snapshots be made of the directory `destination`, or no more."""

    destination: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Renaming(SnapshotArgs):
    """What a step is told that renames a snapshot."""

    to: str


def of_directory(vault: Repository) -> HdfsVault:
    """The snapshots of a directory. Raises UsageError for images: `image` fetches these, and NameNodes restore them."""
    if not isinstance(vault, HdfsVault):
        raise UsageError(
            f"{vault.destination} has images of the NameNode, and no snapshots of a directory",
            hint="--destination DIR, a directory in HDFS",
        )
    return vault


def checked_name(name: str) -> str:
    """A name that HDFS takes for a snapshot. Raises UsageError for another."""
    if not name or "/" in name or ":" in name or name in (".", "..", ".snapshot"):
        raise UsageError(f"{name!r} cannot be the name of a snapshot: no / and no : in it")
    return name


def checked_directory(directory: str) -> str:
    """A full path. Raises UsageError for another."""
    if not directory.startswith("/"):
        raise UsageError(f"{directory} is no full path in HDFS", hint=f"/{directory}")
    return directory.rstrip("/") or "/"


def change_directory(vault: Repository, act: str) -> Proposal:
    """Allow snapshots of a directory, or no more. Raises Refused when it is not there."""
    found = of_directory(vault)
    entry = found.service.on_active(lambda n: calls.entry_of(n, found.destination))
    if entry is None or entry.kind != "dir":
        raise Refused(f"there is no directory {found.destination} in HDFS", code="HDFS_NO_SUCH_PATH")
    if act == DISALLOW:
        found.service.on_active(lambda n: trash_root.require_empty(n, found.destination))
    note = "snapshots may be made" if act == ALLOW else "no snapshots may be made any more"
    args = as_json(OfDirectory(destination=found.destination))
    return Proposal((Target(name=found.destination, acts=(act,), role="backup", note=note, args=args),))


def renaming(vault: Repository, snapshot: str, to: str) -> Proposal:
    """Rename a snapshot. Raises Refused when there is one of the new name."""
    known = of_directory(vault).records()
    record = find_good(known, snapshot)
    require_new(known, to)
    args = as_json(Renaming(id=record.id, to=checked_name(to), destination=vault.destination))
    return Proposal((Target(name=record.id, acts=(RENAME,), role="backup", note=f"-> {to}", args=args),))


def needing(vault: Repository, snapshot: str, by: str | None) -> Proposal:
    """Note that something needs a snapshot, or (None) that nothing does any more."""
    record = find_record(of_directory(vault).records(), snapshot)
    mark = {"kind": "needed", **({"why": by} if by else {})}
    return Proposal((mark_target(record, mark, f"needed: {by}" if by else "not needed any more"),))


def drill(
    vault: HdfsVault | ImageVault,
    snapshot: str | None,
    at: datetime,
    *,
    files: int,
    size_bytes: int,
    server: Callable[[SnapshotRecord], TempServerArgs],
) -> Proposal:
    """Restore a sample of files beside the data and compare; have an image loaded by a NameNode on this machine.

    `server` gives what that NameNode needs.
    """
    record = find_good(vault.records(), snapshot)
    if isinstance(vault, ImageVault):
        note = "a throw-away NameNode loads it, is asked, removed"
        return Proposal((restore_test_target(record, server(record), note, at, "loaded by a NameNode"),))
    stamp = f"{at:%Y%m%d%H%M%S}-{record.state['snapshot_id']}"
    folder = f"{vault.notes_path}/drills/{stamp}"
    seed = str(record.state["snapshot_id"])  # A repeated test reads the files that failed.
    args = FileDrill(
        id=record.id, destination=record.destination, files=files, size_bytes=size_bytes, seed=seed, folder=folder
    )
    reads_all = record.state.get("files", files + 1) <= files and (record.size_bytes or 0) <= size_bytes
    limits = () if reads_all else (f"a sample of {files} files and {size_bytes} bytes",)
    note = f"{files} files restored beside, compared, removed"
    return Proposal((restore_test_target(record, args, note, at, limits=limits),))


def changes_since(vault: Repository, older: str, newer: str | None, *, sized: bool) -> Iterator[Change]:
    """What changed from one snapshot to a later one, or (None) until now. Raises UsageError for one that is older."""
    found = of_directory(vault)
    there = [r for r in found.records() if r.good]
    first, second = find_record(there, older), find_record(there, newer) if newer else None
    if second and second.taken_at < first.taken_at:
        raise UsageError(
            f"{second.id} is older than {first.id}",
            hint=command("bdops hdfs snapshot diff", second.id, "--to", first.id),
        )
    return snapshot_changes(found.service, found.destination, first.id, second.id if second else "", sized=sized)


def verified(vault: HdfsVault | ImageVault, snapshot: str | None) -> Report:
    """Look at all of a snapshot. Raises OperationFailed when it is damaged, or (of none by name) another one is."""
    known = vault.records()
    record = find_record(known, snapshot)
    found = vault.verify(record, UNHURRIED)
    if snapshot is None and (bad := [r for r in known if not r.good]):
        raise OperationFailed("; ".join(f"{r.id}: {r.error}" for r in bad), where=vault.destination)
    return Report(facts={"snapshot": record.id}, summary=found)


# -- a restore -----------------------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True)
class Wish:
    """Which path of a snapshot is restored (`inside` its directory, "" is all), and where.

    `to` None: beside the directory. `in_place`: only what is missing, and of what differs the files of `overwrite`.
    """

    inside: str = ""
    to: str | None = None
    in_place: bool = False
    overwrite: Sequence[str] = ()

    def __post_init__(self) -> None:
        if self.in_place and self.to:
            raise UsageError("either --to or --in-place")
        if self.overwrite and not self.in_place:
            raise UsageError("--overwrite is for --in-place")
        if self.to and not self.to.startswith("/"):
            raise UsageError(f"--to {self.to}: no full path in HDFS", hint=command("--to", f"/{self.to}"))

    def find(self, vault: HdfsVault, snapshot: str | None) -> SnapshotRecord:
        """The snapshot of a name, else the newest good one that has the path. Raises UsageError."""
        return find_good(vault.records(), snapshot, having=self.inside or None, has=lambda r: vault.has(r, self.inside))

    def target(self, record: SnapshotRecord) -> str:
        """The path in HDFS to which it comes."""
        root = record.destination.rstrip("/")
        if self.in_place:
            return f"{root}/{self.inside}".rstrip("/")
        return (self.to or f"{root}-restored/{record.id}/{self.inside}").rstrip("/")


def compared(vault: HdfsVault, record: SnapshotRecord, inside: str, target: str, files: int | None) -> Report:
    """Whether all of a path of a snapshot is at a place: lengths of all, checksums of so many `files`, None: of all.

    Raises OperationFailed when it is not, UsageError when the snapshot does not have the path.
    """
    source = f"{snapshot_path(vault.destination, record.id)}/{inside}".rstrip("/")
    service = vault.service
    if service.on_active(lambda n: calls.entry_of(n, source)) is None:
        raise UsageError(f"there is no {inside or '/'} in {record.id}", code="HDFS_NO_SUCH_PATH")
    if service.on_active(lambda n: calls.entry_of(n, target)) is None:
        raise OperationFailed(f"there is no {target}: nothing was restored", code="HDFS_NO_SUCH_PATH")
    found = compare_paths(service, vault.web, source, target, files=files, patience=UNHURRIED)
    if found.different:
        raise OperationFailed(f"{found}: {'; '.join(found.named)}", where=target, code="RESTORE_DIFFERS")
    return Report(facts={"snapshot": record.id, "from": source, "to": target}, summary=str(found))


@dataclass(frozen=True, slots=True, kw_only=True)
class RestorePlan:
    """`targets` are empty where nothing is to be done, or (`no_host` says why) no host has Hadoop's program: then the
    `commands` are for a person. `left` names what is there, differs, and is left as it is; `differing` counts it.
    `open_files` were open for writing, anywhere in the snapshot, when it was made.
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
            notes.append(f"{self.differing} differ from the snapshot; left as they are: {named} (--overwrite PATH)")
        if self.open_files and self.pieces:
            notes.append(
                f"{plural(self.open_files, 'file')} {'was' if self.open_files == 1 else 'were'} open for writing when "
                "the snapshot was made. Such a file can lack its last bytes there, or have later ones"
            )
        if ".Trash" in self.target.split("/"):
            notes.append(f"{self.target} is in a trash, which HDFS may empty soon: --to restores it elsewhere")
        return tuple(notes)

    @property
    def proposal(self) -> Proposal:
        return Proposal(self.targets, self.notes)


def plan_restore(
    service: Nameservice,
    deployment: Deployment,
    pool: SshPool,
    record: SnapshotRecord,
    wish: Wish,
    asked: RequestInfo,
    *,
    checksums: int | None,
) -> RestorePlan:
    """The plan for a path of a snapshot. Raises UsageError, and Refused when there is something at its new place."""
    inside, target = wish.inside, wish.target(record)
    stamp = f"{asked.at:%Y%m%d-%H%M%S}"
    source = f"{snapshot_path(record.destination, record.id)}/{inside}".rstrip("/")
    entry = service.on_active(lambda n: calls.entry_of(n, source))
    if entry is None:
        raise UsageError(f"there is no {inside or '/'} in {record.id}", code="HDFS_NO_SUCH_PATH")
    differing, left = 0, tuple[str, ...]()
    if not wish.in_place:
        if service.on_active(lambda n: n.exists(target)):
            raise Refused(
                f"{target} is there already: nothing is restored over what lives",
                hint="--to another path, --in-place for what is missing, or --compare what is there",
                code="HDFS_PATH_EXISTS",
            )
        pieces = [(_parent(target), Item(source=source, name=_name(target)), entry)]
    else:
        pieces, differing, left = _in_place(service, source, target, entry, _below(wish.overwrite, inside))
    for path in (f"{folder.rstrip('/')}/{item.name}" for folder, item, _ in pieces if item.overwrite):
        service.on_active(partial(require_closed, path=path))
    found = batches((folder, item) for folder, item, _ in pieces)
    by_source = {item.source: e for _, item, e in pieces}
    sizes = [sum(_size(service, i.source, by_source[i.source]) for i in batch.items) for batch in found]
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
        commands = service.on_active(lambda n: tuple(manual.commands(n, found, sizes)))
        return replace(plan, commands=commands, no_host=program)
    made = [service.on_active(lambda n, f=b.folder: _topmost_absent(n, f)) for b in found]  # type: ignore[misc]
    saving = _saving(record, asked) if any(item.overwrite for _, item, _ in pieces) else None
    targets = copy_targets(
        record,
        found,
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


def _saving(record: SnapshotRecord, asked: RequestInfo) -> CreateArgs:
    reason = pre_restore_reason(record.id)
    name = asked.dated("before-restore")
    return CreateArgs(id=name, destination=record.destination, by=asked.by, reason=reason, hold=reason)


Piece = tuple[str, Item, Entry]


def _in_place(
    service: Nameservice, source: str, target: str, entry: Entry, overwrite: frozenset[str]
) -> tuple[list[Piece], int, tuple[str, ...]]:
    """What is to be brought back below a path that is there, how much of it differs, and what of that is left."""
    namenode = service.namenodes[service.active()]
    live = calls.entry_of(namenode, target)
    if live is None:
        return [(_parent(target), Item(source=source, name=_name(target)), entry)], 0, ()
    if entry.kind != "dir" or live.kind != "dir":
        if is_same(entry, live):
            return [], 0, ()
        if "" in overwrite and entry.kind == live.kind == "file":
            item = Item(source=source, name=_name(target), overwrite=True, replaces=live.signature)
            return [(_parent(target), item, entry)], 1, ()
        return [], 1, (target,)
    found = missing(
        lambda folder: calls.entries_of(namenode, f"{source}/{folder}".rstrip("/")),
        lambda folder: calls.entries_of(namenode, f"{target}/{folder}".rstrip("/")),
        overwrite,
    )
    if unknown := overwrite - found.wanted.keys():
        raise UsageError(
            f"--overwrite {', '.join(sorted(unknown))}: no file that is there and differs from the snapshot's",
            hint="paths below the directory, as they are listed",
        )

    def piece(path: str, one: Entry, *, over: bool) -> Piece:
        full = f"{target}/{path}"
        item = Item(source=f"{source}/{path}", name=_name(path))
        if over and (old := calls.entry_of(namenode, full)):
            item = replace(item, overwrite=True, replaces=old.signature)
        return _parent(full), item, one

    pieces = [piece(path, one, over=False) for path, one in found.lost]
    pieces += [piece(path, one, over=True) for path, one in found.wanted.items()]
    return pieces, found.differing, tuple(found.named)


def _below(paths: Collection[str], inside: str) -> frozenset[str]:
    """Paths below the directory, as they are below a path in it. Raises UsageError for one that is not."""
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
    return service.on_active(lambda n: calls.summary_of(n, path)).size_bytes


def _topmost_absent(namenode: NameNode, folder: str) -> str | None:
    """The highest directory that a copy into a folder has to make; None when the folder is there."""
    absent = None
    while folder and not namenode.exists(folder):
        absent, folder = folder, folder.rpartition("/")[0]
    return absent


def _parent(path: str) -> str:
    return path.rpartition("/")[0] or "/"


def _name(path: str) -> str:
    return path.rpartition("/")[2]
