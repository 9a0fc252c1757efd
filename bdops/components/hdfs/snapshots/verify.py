"""Compare a restored tree with its snapshot, and restore its metadata. Both trees are streamed side by side."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from posixpath import basename, dirname
from typing import Literal

from bdops.components.hdfs.client.blocks import walk
from bdops.components.hdfs.client.namenode import FileEntry, NameNode, Nameservice
from bdops.components.hdfs.client.webhdfs import Checksum, WebFiles
from bdops.components.hdfs.snapshots.calls import get_entry, make_directory
from bdops.components.hdfs.snapshots.catalogue import PRIVATE
from bdops.components.hdfs.snapshots.metadata import copy_metadata, differences, read_metadata
from bdops.components.hdfs.snapshots.policies import copy_ec_policy, copy_quotas, ec_policy_of
from bdops.components.hdfs.snapshots.restore_test import Sample, WalkProgress
from bdops.core.shell import command
from bdops.core.units import format_size, plural
from bdops.errors import Refused
from bdops.plugin.driver import ActionContext

PAGE_FILES = 1000
NAMED = 20
COMPARED = "names, lengths, owners, modes, ACLs and extended attributes"

Files = Iterable[tuple[str, FileEntry]]


@dataclass
class Comparison:
    """The result of a comparison. `different` counts the differing paths, and `named` describes the first ones."""

    files: int = 0
    size_bytes: int = 0
    different: int = 0
    named: list[str] = field(default_factory=list)
    checksums: int = 0
    incomparable: int = 0
    """This counts files whose checksums use different algorithms. Only their lengths are compared."""

    def differ(self, path: str, how: str) -> None:
        self.different += 1
        if len(self.named) < NAMED:
            self.named.append(f"{path}: {how}")

    def __str__(self) -> str:
        text = f"{plural(self.files, 'file')}, {format_size(self.size_bytes)}: {COMPARED} compared, "
        text += f"{plural(self.checksums, 'checksum')} too"
        if self.incomparable:
            text += f" ({self.incomparable} more are not comparable, as with other block sizes)"
        return f"{text}; {self.different} differ"


def pairs(source_files: Files, target_files: Files) -> Iterator[tuple[str, FileEntry | None, FileEntry | None]]:
    """Pair the files of two trees by relative path, in walk order."""
    left, right = iter(source_files), iter(target_files)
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
    source_files: Files,
    target_files: Files,
    sample: Sample | None,
    checksums: Callable[[str], tuple[Checksum | None, Checksum | None]],
    context: WalkProgress,
) -> Comparison:
    """Compare the names and lengths of all files, and the checksums of the sample (of all if it is None)."""
    result = Comparison()

    def compare_checksums(path: str) -> None:
        expected, actual = checksums(path)
        if expected is None or actual is None:
            result.differ(path, "open for writing, so it may be longer than it is listed")
            return
        if expected.algorithm != actual.algorithm:
            result.incomparable += 1
            return
        result.checksums += 1
        if expected != actual:
            result.differ(path, "different checksum")

    for path, saved, restored in pairs(source_files, target_files):
        result.files += 1
        if saved is None or restored is None:
            result.differ(path, "not in the snapshot" if saved is None else "not restored")
            continue
        result.size_bytes += saved.length_bytes
        if saved.length_bytes != restored.length_bytes:
            result.differ(path, f"{restored.length_bytes} bytes, not {saved.length_bytes}")
        elif saved.length_bytes and sample is None:
            compare_checksums(path)
        elif saved.length_bytes and sample is not None:
            sample.offer(path, 0)
        if result.files % PAGE_FILES == 0:
            context.waiting(f"both trees to be compared: {result.files:,} files so far")
            context.wait(0)
    for path, _ in sample.chosen() if sample else ():
        compare_checksums(path)
    return result


def compare_paths(
    service: Nameservice, web: WebFiles, source: str, target: str, *, files: int | None, patience: WalkProgress
) -> Comparison:
    """Compare a snapshot path with its restored copy, including the checksums of `files` files (None for all)."""
    namenode = service.namenodes[service.active()]

    def tree(root: str) -> Files:
        # A path that is a file is listed as itself, without a name.
        return ((full.removeprefix(root).lstrip("/"), e) for full, e in walk(namenode.listing, root))

    def checksums(path: str) -> tuple[Checksum | None, Checksum | None]:
        return web.checksum(f"{source}/{path}".rstrip("/")), web.checksum(f"{target}/{path}".rstrip("/"))

    sample = None if files is None else Sample(target, files, 0)
    result = compare(tree(source), tree(target), sample, checksums, patience)
    for path, kind, copied in _counterparts(namenode, source, target, patience):
        if copied:
            expected, actual = read_metadata(namenode, source + path), read_metadata(namenode, target + path)
            if how := ", ".join(differences(expected, actual)):
                result.differ(path.lstrip("/") or target, how)
        elif kind == "dir":
            result.differ(path.lstrip("/") or target, "directory not restored")
    return result


def restore_metadata(service: Nameservice, source: str, target: str, patience: WalkProgress) -> None:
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

    directories = [path for path in sources if (entry := get_entry(namenode, path)) and entry.kind == "dir"]
    if not directories and len({ec_policy_of(namenode, path) for path in sources}) == 1:
        prepare(sources[0], stage)
    for source in directories:
        policies = {source: ec_policy_of(namenode, source)}
        if policies[source] != ec_policy_of(namenode, stage):
            prepare(source, f"{stage}/{basename(source)}")
        for path in (source + path for path, entry in _entries(namenode, source) if path and entry.kind == "dir"):
            context.wait(0)
            policies[path] = ec_policy_of(namenode, path)
            if policies[path] != policies[dirname(path)]:
                prepare(path, stage + path.removeprefix(dirname(source)))


def _counterparts(
    namenode: NameNode, source: str, target: str, patience: WalkProgress
) -> Iterator[tuple[str, str, bool]]:
    """Yield each path of the source (relative, with its leading slash), its kind, and whether the target has it."""
    for number, (path, source_files, target_files) in enumerate(
        pairs(_entries(namenode, source), _entries(namenode, target)), 1
    ):
        if source_files is not None:
            yield path, source_files.kind, target_files is not None and target_files.kind == source_files.kind
        if number % PAGE_FILES == 0:
            patience.waiting(f"owners, modes and ACLs: {number:,} files and directories so far")
            patience.wait(0)


def _entries(namenode: NameNode, root: str) -> Files:
    """Yield the root itself, then all files and directories below it."""
    if entry := get_entry(namenode, root):
        kind: Literal["dir", "file"] = "dir" if entry.kind == "dir" else "file"
        yield "", FileEntry(name="", kind=kind, length_bytes=entry.size_bytes, replication=entry.replication)
        if kind == "dir":
            yield from ((path.removeprefix(root), e) for path, e in walk(namenode.listing, root, directories=True))


def require_closed(namenode: NameNode, path: str) -> None:
    """Raise Refused if a file to be replaced is open, because its length does not show all of its bytes."""
    if namenode.is_open(path):
        raise Refused(
            f"{path} is open for writing, so it is not replaced: the data that its writer has sent would be lost",
            hint=f"Stop the writer. If it is gone, `{command('hdfs debug recoverLease -path', path)}` closes it. "
            "Then abort the job, if there is one, and restore again.",
            code="HDFS_FILE_OPEN",
        )


def _order(path: str) -> tuple[bytes, ...]:
    """Return the sort key of a walk, which is depth first by the bytes of the names."""
    return tuple(part.encode() for part in path.split("/"))
