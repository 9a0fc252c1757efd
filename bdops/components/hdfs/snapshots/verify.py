"""The comparison of what a restore has brought with the snapshot: both trees side by side, any number of files in
little memory."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from posixpath import basename, dirname
from typing import Literal

from bdops.components.hdfs.client.blocks import walk
from bdops.components.hdfs.client.namenode import FileEntry, NameNode, Nameservice
from bdops.components.hdfs.client.webhdfs import Checksum, WebFiles
from bdops.components.hdfs.snapshots.calls import entry_of, make_directory
from bdops.components.hdfs.snapshots.catalogue import PRIVATE
from bdops.components.hdfs.snapshots.metadata import copy_metadata, differences, read_metadata
from bdops.components.hdfs.snapshots.policies import copy_ec_policy, copy_quotas, ec_policy_of
from bdops.components.hdfs.snapshots.restore_test import Patience, Sample
from bdops.core.shell import command
from bdops.core.units import format_size, plural
from bdops.errors import Refused
from bdops.plugin.driver import ActionContext

PAGE_FILES = 1000
NAMED = 20
COMPARED = "names, lengths, owners, modes, ACLs and extended attributes"

Files = Iterable[tuple[str, FileEntry]]


@dataclass
class Compared:
    """What a comparison has found. `different` are paths, each with how; the first ones are kept."""

    files: int = 0
    size_bytes: int = 0
    different: int = 0
    named: list[str] = field(default_factory=list)
    checksums: int = 0
    incomparable: int = 0
    """Files whose checksums are of different kinds, as with other sizes of blocks: their lengths alone are compared."""

    def differ(self, path: str, how: str) -> None:
        self.different += 1
        if len(self.named) < NAMED:
            self.named.append(f"{path}: {how}")

    def __str__(self) -> str:
        text = f"{plural(self.files, 'file')}, {format_size(self.size_bytes)}: {COMPARED} compared, "
        text += f"{plural(self.checksums, 'checksum')} too"
        if self.incomparable:
            text += f" ({self.incomparable} more are of another kind, as with other sizes of blocks)"
        return f"{text}; {self.different} differ"


def pairs(ours: Files, theirs: Files) -> Iterator[tuple[str, FileEntry | None, FileEntry | None]]:
    """The files of two trees side by side, by their relative paths, in the order in which walks go through them."""
    left, right = iter(ours), iter(theirs)
    a, b = next(left, None), next(right, None)
    while a is not None or b is not None:
        if b is None or (a is not None and _order(a[0]) < _order(b[0])):
            assert a is not None
            yield a[0], a[1], None
            a = next(left, None)
        elif a is None or _order(b[0]) < _order(a[0]):
            yield b[0], None, b[1]
            b = next(right, None)
        else:
            yield a[0], a[1], b[1]
            a, b = next(left, None), next(right, None)


def compare(
    ours: Files,
    theirs: Files,
    sample: Sample | None,
    checksums: Callable[[str], tuple[Checksum | None, Checksum | None]],
    p: Patience,
) -> Compared:
    """Names and lengths of all files, and the checksums of a sample, or (None) of all."""
    found = Compared()

    def hold(path: str) -> None:
        one, other = checksums(path)
        if one is None or other is None:
            found.differ(path, "open for writing, so it may be longer than it is listed")
            return
        if one.algorithm != other.algorithm:
            found.incomparable += 1
            return
        found.checksums += 1
        if one != other:
            found.differ(path, "another checksum")

    for path, a, b in pairs(ours, theirs):
        found.files += 1
        if a is None or b is None:
            found.differ(path, "not in the snapshot" if a is None else "not restored")
            continue
        found.size_bytes += a.length_bytes
        if a.length_bytes != b.length_bytes:
            found.differ(path, f"{b.length_bytes} bytes, not {a.length_bytes}")
        elif a.length_bytes and sample is None:
            hold(path)
        elif a.length_bytes and sample is not None:
            sample.offer(path, 0)
        if found.files % PAGE_FILES == 0:
            p.waiting(f"both trees to be compared: {found.files:,} files so far")
            p.wait(0)
    for path, _ in sample.chosen() if sample else ():
        hold(path)
    return found


def compare_paths(
    service: Nameservice, web: WebFiles, source: str, target: str, *, files: int | None, patience: Patience
) -> Compared:
    """A path of a snapshot against what was restored of it; checksums of so many files, None: of all.

    Raises BdopsError.
    """
    namenode = service.namenodes[service.active()]

    def tree(root: str) -> Files:
        # A path that is a file is listed as itself, without a name.
        return ((full.removeprefix(root).lstrip("/"), e) for full, e in walk(namenode.listing, root))

    def checksums(path: str) -> tuple[Checksum | None, Checksum | None]:
        return web.checksum(f"{source}/{path}".rstrip("/")), web.checksum(f"{target}/{path}".rstrip("/"))

    sample = None if files is None else Sample(target, files, 0)
    found = compare(tree(source), tree(target), sample, checksums, patience)
    for path, kind, copied in _counterparts(namenode, source, target, patience):
        if copied:
            expected, actual = read_metadata(namenode, source + path), read_metadata(namenode, target + path)
            if how := ", ".join(differences(expected, actual)):
                found.differ(path.lstrip("/") or target, how)
        elif kind == "dir":
            found.differ(path.lstrip("/") or target, "directory not restored")
    return found


def restore_metadata(service: Nameservice, source: str, target: str, patience: Patience) -> None:
    """Give every copied file and directory the metadata that it has in the snapshot.

    Hadoop's programs leave inherited ACL entries on a copy, and give it the client's replication factor.
    """
    namenode = service.namenodes[service.active()]
    for path, kind, copied in _counterparts(namenode, source, target, patience):
        if copied:
            copy_metadata(namenode, source + path, target + path)
        if copied and kind == "dir":
            copy_quotas(namenode, source + path, target + path)


def prepare_erasure_coding(namenode: NameNode, sources: Sequence[str], stage: str, context: ActionContext) -> None:
    """Create the directories of a copy that need another policy than their parent: a file's policy never changes.

    Single files get their policy from `stage`, if all `sources` are files with the same policy.
    """

    def prepare(source: str, directory: str) -> None:
        make_directory(namenode, directory, mode=PRIVATE)
        if problem := copy_ec_policy(namenode, source, directory):
            context.say(problem)

    directories = [path for path in sources if (entry := entry_of(namenode, path)) and entry.kind == "dir"]
    if not directories and len({ec_policy_of(namenode, path) for path in sources}) == 1:
        prepare(sources[0], stage)
    for source in directories:
        found = {source: ec_policy_of(namenode, source)}
        if found[source] != ec_policy_of(namenode, stage):
            prepare(source, f"{stage}/{basename(source)}")
        for path in (source + path for path, entry in _entries(namenode, source) if path and entry.kind == "dir"):
            context.wait(0)
            found[path] = ec_policy_of(namenode, path)
            if found[path] != found[dirname(path)]:
                prepare(path, stage + path.removeprefix(dirname(source)))


def _counterparts(namenode: NameNode, source: str, target: str, patience: Patience) -> Iterator[tuple[str, str, bool]]:
    """Yield each path of the source (relative, with its leading slash), its kind, and whether the target has it."""
    for number, (path, ours, theirs) in enumerate(pairs(_entries(namenode, source), _entries(namenode, target)), 1):
        if ours is not None:
            yield path, ours.kind, theirs is not None and theirs.kind == ours.kind
        if number % PAGE_FILES == 0:
            patience.waiting(f"owners, modes and ACLs: {number:,} files and directories so far")
            patience.wait(0)


def _entries(namenode: NameNode, root: str) -> Files:
    """Yield the root itself, then all files and directories below it."""
    if entry := entry_of(namenode, root):
        kind: Literal["dir", "file"] = "dir" if entry.kind == "dir" else "file"
        yield "", FileEntry(name="", kind=kind, length_bytes=entry.size_bytes, replication=entry.replication)
        if kind == "dir":
            yield from ((path.removeprefix(root), e) for path, e in walk(namenode.listing, root, directories=True))


def require_closed(namenode: NameNode, path: str) -> None:
    """For a file that is to be replaced. Raises Refused: an open one has bytes that its length does not show."""
    if namenode.is_open(path):
        raise Refused(
            f"{path} is open for writing, so it is not replaced: what its writer has sent would be lost",
            hint=f"stop the writer. If it is gone, `{command('hdfs debug recoverLease -path', path)}` closes it. "
            "Then abort the job, if there is one, and restore again",
            code="HDFS_FILE_OPEN",
        )


def _order(path: str) -> tuple[bytes, ...]:
    """Directories are listed by the bytes of names, and gone through where they come."""
    return tuple(part.encode() for part in path.split("/"))
