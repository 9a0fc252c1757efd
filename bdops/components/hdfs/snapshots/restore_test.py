"""The restore test of a snapshot: copy sample files to a temporary directory, read them back, compare and remove them.

Every file of the snapshot is checked for missing blocks, but only the sample's data passes through this machine. A
finished copy gets an attribute that names its source, so a killed test can resume. Each attempt uses a new name,
because a DataNode that could not reach its NameNode may complete an abandoned write much later.
"""

from __future__ import annotations

import hashlib
import json
import random
import secrets
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Protocol

from bdops.components.hdfs.client.blocks import block_state, walk
from bdops.components.hdfs.client.namenode import FileEntry, NameNode, Nameservice
from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.components.hdfs.snapshots import calls
from bdops.components.hdfs.snapshots.catalogue import PRIVATE, decode_notes
from bdops.core.shell import command
from bdops.core.units import format_list, format_size, plural
from bdops.errors import OperationFailed
from bdops.plugin.driver import DONE, ActionContext, Progress, pending
from bdops.snapshots.arguments import SnapshotArgs

COPY, SAMPLE = "bdops.copy", "bdops.sample"
NAMED = 5
PAGE_FILES = 1000
"""A walk reports its progress, and can be paused, after this many files."""


@dataclass
class BlockCheckResult:
    """The result of a walk through a snapshot."""

    files: int = 0
    size_bytes: int = 0
    under_replicated: int = 0
    """This counts the under-replicated blocks."""
    unreadable: list[str] = field(default_factory=list)
    """These files have a missing block."""

    def __str__(self) -> str:
        thin = f" ({plural(self.under_replicated, 'block')} under-replicated)" if self.under_replicated else ""
        return f"all blocks of {plural(self.files, 'file')}, {format_size(self.size_bytes)}, are present{thin}"


@dataclass
class Sample:
    """A uniform random sample of up to `count` files with at most `size_bytes` in total.

    The seed makes it repeatable.
    """

    seed: str
    count: int
    size_bytes: int
    _seen: int = 0
    _chosen: list[tuple[str, int]] = field(default_factory=list)

    def __post_init__(self) -> None:
        self._random = random.Random(self.seed)

    def offer(self, path: str, size_bytes: int) -> None:
        """Consider one more file. A file that is larger than the total limit is never chosen."""
        if size_bytes > self.size_bytes:
            return
        self._seen += 1
        if len(self._chosen) < self.count:
            self._chosen.append((path, size_bytes))
        elif (place := self._random.randrange(self._seen)) < self.count:
            self._chosen[place] = (path, size_bytes)

    def chosen(self) -> tuple[tuple[str, int], ...]:
        """Return the paths and sizes of the chosen files that fit, sorted by path."""
        left = self.size_bytes
        fitting = []
        for path, size in self._random_order():
            if size <= left:
                fitting.append((path, size))
                left -= size
        return tuple(sorted(fitting))

    def _random_order(self) -> list[tuple[str, int]]:
        return random.Random(self.seed).sample(self._chosen, len(self._chosen))


class WalkProgress(Protocol):
    """The part of an action's context through which a walk reports progress and pauses."""

    def wait(self, seconds: float) -> None: ...
    def waiting(self, text: str) -> None: ...


class _NoProgress:
    def wait(self, seconds: float) -> None:
        return None

    def waiting(self, text: str) -> None:
        return None


NO_PROGRESS = _NoProgress()
"""This is the context of a walk outside a job. It reports nothing."""


def check_snapshot_blocks(service: Nameservice, path: str, sample: Sample, patience: WalkProgress) -> BlockCheckResult:
    """Check all files of a snapshot. Raises OperationFailed if one has a missing block."""
    namenode = service.namenodes[service.active()]
    if calls.get_entry(namenode, path) is None:
        raise OperationFailed(f"{path} no longer exists", code="BACKUP_GONE")
    result = check_files(path, walk(lambda f: namenode.listing(f, with_blocks=True), path), sample, patience)
    if result.unreadable:
        raise OperationFailed(
            f"{plural(len(result.unreadable), 'file')} of {result.files} can no longer be read: "
            + format_list(result.unreadable, NAMED),
            where=path,
            hint=command("bdops hdfs blocks --path", path, "--missing"),
            code="SNAPSHOT_UNREADABLE",
        )
    return result


def check_files(
    path: str, files: Iterable[tuple[str, FileEntry]], sample: Sample, context: WalkProgress
) -> BlockCheckResult:
    """Check the files under a path, and offer their relative paths to the sample."""
    result = BlockCheckResult()
    for full, entry in files:
        result.files += 1
        result.size_bytes += entry.length_bytes
        relative = full.removeprefix(f"{path}/")
        located = entry.located
        states = [block_state(full, entry.replication, located, b) for b in located.blocks] if located else []
        if any(s.missing or s.corrupt for s in states):
            result.unreadable.append(relative)
        else:
            sample.offer(relative, entry.length_bytes)
            result.under_replicated += sum(1 for s in states if s.under_replicated)
        if result.files % PAGE_FILES == 0:
            context.waiting(f"the blocks of all files: {result.files:,} so far")
            context.wait(0)
    return result


@dataclass(frozen=True, slots=True, kw_only=True)
class RestoreTestArgs(SnapshotArgs):
    """The stored arguments of a restore test: up to `files` files and `size_bytes` bytes are copied to `folder`."""

    files: int
    size_bytes: int
    seed: str
    folder: str


@dataclass(frozen=True, slots=True)
class RestoreTest:
    """The actions of one restore test."""

    service: Nameservice
    web: WebFiles
    args: RestoreTestArgs

    @property
    def source(self) -> str:
        return calls.snapshot_path(self.args.destination, self.args.id)

    @property
    def folder(self) -> str:
        return self.args.folder

    def restore(self, context: ActionContext) -> None:
        """Check all files, and copy the sample. Raises OperationFailed if a file is missing or unreadable."""
        sample = Sample(self.args.seed, self.args.files, self.args.size_bytes)
        checked = check_snapshot_blocks(self.service, self.source, sample, context)
        chosen = sample.chosen()
        context.say(str(checked))
        self.service.on_active(lambda n: calls.make_directory(n, self.folder, mode=PRIVATE))
        copied = {path for _, path in self.service.on_active(self._copies)}
        for number, (path, size) in enumerate(chosen):
            context.waiting(f"the sample: {number} of {len(chosen)} files")
            context.wait(0)
            if path not in copied:
                self._copy(f"{self.folder}/{number:04}-{secrets.token_hex(4)}", path, size)
        note = json.dumps({"files": len(chosen), "of": checked.files}).encode()
        self.service.on_active(lambda n: calls.set_attribute(n, self.folder, SAMPLE, note))

    def _copy(self, target: str, path: str, size_bytes: int) -> None:
        original = self.service.on_active(lambda n: calls.get_entry(n, f"{self.source}/{path}"))
        if original is None:
            raise OperationFailed(f"{path} is gone from the snapshot", where=self.source, code="BACKUP_GONE")
        self.web.write(
            target,
            self.web.read(f"{self.source}/{path}"),
            size_bytes=size_bytes,
            block_bytes=original.block_bytes,
            replication=max(1, original.replication),
        )
        note = json.dumps({"path": path, "size_bytes": size_bytes}).encode()
        self.service.on_active(lambda n: calls.set_attribute(n, target, COPY, note))

    def compare(self, context: ActionContext) -> None:
        """Compare each copy with the snapshot by SHA-256, and the snapshot with unchanged live files by HDFS checksum.

        Raises OperationFailed if any differs.
        """
        copies = self.service.on_active(self._copies)
        sample_note = decode_notes(self.service.on_active(lambda n: calls.get_attributes(n, self.folder))).get(
            SAMPLE, {}
        )
        if sample_note.get("files") != len(copies):
            raise OperationFailed(
                f"{len(copies)} copies exist, but {sample_note.get('files')} were made",
                where=self.folder,
                hint="Repeat the test with `bdops hdfs snapshot drill`.",
                code="DRILL_DIFFERS",
            )
        differ: list[str] = []
        size = live = 0
        for number, (name, path) in enumerate(copies):
            context.waiting(f"the copies to be compared: {number} of {len(copies)}")
            context.wait(0)
            wanted, length = _digest(self.web.read(f"{self.source}/{path}"))
            if (wanted, length) != _digest(self.web.read(f"{self.folder}/{name}")):
                differ.append(path)
            size += length
            if (is_same := self._same_as_live(path)) is not None:
                live += 1
                if not is_same:
                    differ.append(f"{path} (the live file, unchanged since)")
        context.say(
            f"{plural(len(copies), 'file')} of {sample_note.get('of')}, {format_size(size)}, restored and read back: "
            f"{len(differ)} differ; {live} also compared with the live files, which have not changed since"
        )
        if differ:
            raise OperationFailed(
                f"{plural(len(differ), 'file')} of the restored copy differ: {format_list(differ, NAMED)}",
                where=self.source,
                code="DRILL_DIFFERS",
            )

    def _same_as_live(self, path: str) -> bool | None:
        """Return whether the live file has the snapshot's checksum, or None if it has changed or is open."""
        in_snapshot, live = f"{self.source}/{path}", f"{self.args.destination.rstrip('/')}/{path}"

        def is_unchanged() -> bool:
            return self.service.on_active(lambda n: _unchanged(n, in_snapshot, live))

        if not is_unchanged():
            return None
        # A writer can come at any moment, so a mismatch counts only if the file is still unchanged after it.
        try:
            saved, current = self.web.checksum(in_snapshot), self.web.checksum(live)
        except OperationFailed:
            if is_unchanged():
                raise
            return None
        if saved is None or current is None:  # An open file keeps its length and time until it is closed.
            return None
        return saved == current or (False if is_unchanged() else None)

    def _copies(self, namenode: NameNode) -> list[tuple[str, str]]:
        """Return the name and the source path of each finished copy."""
        copies = []
        for entry in namenode.listing(self.folder):
            note = decode_notes(calls.get_attributes(namenode, f"{self.folder}/{entry.name}")).get(COPY, {})
            if "path" in note:
                copies.append((entry.name, str(note["path"])))
        return copies

    def clean_up(self) -> None:
        """Delete the test's directory, which contains only its copies."""
        self.service.on_active(lambda n: calls.delete_path(n, self.folder))

    def cleaned_up(self) -> Progress:
        left = self.service.on_active(lambda n: n.exists(self.folder))
        return pending("the restored copies to be removed") if left else DONE


def _unchanged(namenode: NameNode, in_snapshot: str, live: str) -> bool:
    """Return whether the live file is the same inode, with the same length and time, as in the snapshot."""
    a, b = calls.get_entry(namenode, in_snapshot), calls.get_entry(namenode, live)
    return a is not None and b is not None and (a.inode, a.size_bytes, a.modified_ms) == (
        b.inode, b.size_bytes, b.modified_ms,
    )  # fmt: skip


def _digest(parts: Iterable[bytes]) -> tuple[str, int]:
    digest, size = hashlib.sha256(), 0
    for part in parts:
        digest.update(part)
        size += len(part)
    return digest.hexdigest(), size
