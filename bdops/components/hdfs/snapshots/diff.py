"""Stream the changes between two snapshots in little memory.

Only one ID per renamed entry is kept until its other half arrives, and a few listing pages for the sizes.
"""

from __future__ import annotations

from collections import Counter, OrderedDict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from typing import Literal

from bdops.components.hdfs.client.namenode import NameNode, Nameservice
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.snapshots import calls
from bdops.components.hdfs.snapshots.calls import Entry, Summary
from bdops.transport.hadoop.rpc import RemoteError

Kind = Literal["added", "removed", "renamed", "modified"]
PAGES = 8
"""This many listing pages are cached, because changes arrive directory by directory."""

Page = Callable[[str, bytes], tuple[dict[bytes, Entry], bool]]
"""A function that returns one page of a directory listing."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """One change. Paths are relative to the snapshotted directory, which itself is "".

    `size_bytes` and `files` cover everything that was added or removed, or a modified file's new size. They are None if
    they were not requested or the path is gone.
    """

    kind: Kind
    path: str
    target: str | None = None
    what: str | None = None
    size_bytes: int | None = None
    files: int | None = None


@dataclass
class Totals:
    """The running totals by kind of change. `unsized` counts the changes of unknown size."""

    changes: dict[str, int] = field(default_factory=dict)
    size_bytes: dict[str, int] = field(default_factory=dict)
    unsized: dict[str, int] = field(default_factory=dict)

    def add(self, change: Change) -> None:
        self.changes[change.kind] = self.changes.get(change.kind, 0) + 1
        if change.size_bytes is not None:
            self.size_bytes[change.kind] = self.size_bytes.get(change.kind, 0) + change.size_bytes
        elif change.kind in ("added", "removed"):
            self.unsized[change.kind] = self.unsized.get(change.kind, 0) + 1


def parse_changes(pages: Iterable[pb.SnapshotDiffReportListingProto]) -> Iterator[Change]:
    """Convert the pages of a diff report to changes, in their order.

    A rename is reported twice: as a deletion with its target, and as a creation. An entry that was moved in from
    outside is only a creation. The two cannot be told apart before the end, so such additions come last.
    """
    arrived: dict[int, str] = {}
    left: set[int] = set()
    for page in pages:
        for entry in page.modifiedEntries:
            yield Change(kind="modified", path=_text(entry.fullpath))
        for entry in page.createdEntries:
            if not entry.isReference:
                yield Change(kind="added", path=_text(entry.fullpath))
            elif entry.fileId in left:
                left.discard(entry.fileId)
            else:
                arrived[entry.fileId] = _text(entry.fullpath)
        for entry in page.deletedEntries:
            if not entry.isReference:
                yield Change(kind="removed", path=_text(entry.fullpath))
                continue
            if arrived.pop(entry.fileId, None) is None:
                left.add(entry.fileId)
            yield Change(kind="renamed", path=_text(entry.fullpath), target=_text(entry.targetPath))
    for path in arrived.values():
        yield Change(kind="added", path=path)


@dataclass
class Sizes:
    """Looks up the sizes of changes. `older` and `newer` are the root paths of the two states."""

    older: str
    newer: str
    page: Page
    single_entry: Callable[[str], Entry | None]
    summary: Callable[[str], Summary | None]
    _pages: OrderedDict[str, tuple[bytes, bytes | None, dict[bytes, Entry]]] = field(default_factory=OrderedDict)

    def add_size(self, change: Change) -> Change:
        """Add the change's type and size. A rename has no size."""
        if change.kind == "renamed":
            return change
        root = self.older if change.kind == "removed" else self.newer
        if not change.path:
            return replace(change, what="dir")
        entry = self._entry(f"{root}/{change.path}")
        if entry is None:
            return change
        if entry.kind != "dir":
            return replace(change, what=entry.kind, size_bytes=entry.size_bytes, files=1)
        if change.kind == "modified":
            return replace(change, what="dir")
        inside = self.summary(f"{root}/{change.path}")
        if inside is None:
            return replace(change, what="dir")
        return replace(change, what="dir", size_bytes=inside.size_bytes, files=inside.files)

    def _entry(self, path: str) -> Entry | None:
        """Look up an entry through a listing of its directory, which also caches the next thousand entries."""
        folder, _, text = path.rpartition("/")
        name = text.encode()
        first, last, entries = self._pages.get(folder, (b"", b"", {}))
        if not entries or name <= first or (last is not None and name > last):
            # A name without its last byte sorts just before it, or nearly so.
            first = name[:-1]
            entries, more = self.page(folder, first)
            last = max(entries) if more and entries else None
            self._pages[folder] = (first, last, entries)
        self._pages.move_to_end(folder)
        while len(self._pages) > PAGES:
            self._pages.popitem(last=False)
        if name not in entries and last is not None and name > last:
            return self.single_entry(path)
        return entries.get(name)


def size_lookup(namenode: NameNode, root: str, older: str, newer: str) -> Sizes:
    """Return size lookups on a NameNode. An empty `newer` means the live directory."""

    def summary(path: str) -> Summary | None:
        try:
            return calls.content_summary(namenode, path)
        except RemoteError as e:
            if e.exception.endswith(calls.NO_SUCH_FILE):
                return None
            raise

    return Sizes(
        older=calls.snapshot_path(root, older),
        newer=calls.snapshot_path(root, newer) if newer else root.rstrip("/"),
        single_entry=lambda path: calls.get_entry(namenode, path),
        page=lambda folder, after: calls.list_page(namenode, folder, after),
        summary=summary,
    )


def snapshot_changes(service: Nameservice, root: str, older: str, newer: str, *, sized: bool) -> Iterator[Change]:
    """Stream the changes between two snapshots from one NameNode.

    Raises RemoteError if a snapshot is deleted or a failover happens meanwhile.
    """
    namenode = service.namenodes[service.active()]
    stream = parse_changes(calls.diff_pages(namenode, root, older, newer))
    return map(size_lookup(namenode, root, older, newer).add_size, stream) if sized else stream


def removed_files(namenode: NameNode, root: str, older: str, newer: str) -> Counter[str]:
    """Count the files that were deleted between two snapshots, by the first component of their path."""
    lookup, removed = size_lookup(namenode, root, older, newer), Counter[str]()
    for change in parse_changes(calls.diff_pages(namenode, root, older, newer)):
        if change.kind == "removed":
            removed[change.path.partition("/")[0]] += lookup.add_size(change).files or 0
    return removed


def _text(path: bytes) -> str:
    return path.decode("utf-8", errors="replace")
