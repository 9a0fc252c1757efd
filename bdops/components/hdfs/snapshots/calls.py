"""The NameNode calls for snapshots, and for the directories and extended attributes that the catalogue uses."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime

from bdops.components.hdfs.client.namenode import CLIENT, NameNode
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.transport.hadoop.rpc import RemoteError

CREATE, CREATE_OR_REPLACE = 1, 3
"""These XAttrSetFlagProto values are XATTR_CREATE, and XATTR_CREATE together with XATTR_REPLACE."""
NO_SUCH_FILE = ".FileNotFoundException"
SUMMARY_TIMEOUT_S = 60.0
"""A content summary of millions of files is slow, because the NameNode yields its lock meanwhile."""
SLOW_CALL_TIMEOUT_S = 120.0
"""Deleting a large snapshot takes longer than other calls."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SnapshotRoot:
    """A snapshottable directory, with its number of `snapshots` and their `limit`."""

    path: str
    inode: int
    snapshots: int
    limit: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Snapshot:
    """One snapshot of a directory. `id` is unique in the namespace, and grows with each snapshot.

    A rename sets `taken_at` to its own time (HDFS-14922). Unless the snapshot is `numbered`, `id` is that time too.
    """

    name: str
    id: int
    taken_at: datetime
    numbered: bool = True


@dataclass(frozen=True, slots=True)
class Summary:
    """The content summary of a path."""

    size_bytes: int
    files: int
    directories: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """A file or directory. `inode` is the same in a snapshot and outside of it."""

    kind: str
    inode: int
    size_bytes: int
    modified_ms: int
    block_bytes: int
    replication: int

    @property
    def signature(self) -> str:
        """Return a value that changes when the file is replaced, truncated, or appended to and closed."""
        return f"{self.inode}/{self.size_bytes}/{self.modified_ms}"


def snapshot_path(root: str, name: str) -> str:
    """Return the path of a directory's snapshot. `root` may be `/` or a URI."""
    return f"{root.rstrip('/')}/.snapshot/{name}"


def snapshot_roots(namenode: NameNode) -> tuple[SnapshotRoot, ...]:
    """Return the snapshottable directories that this user may see, sorted by path."""
    response = namenode.connection.call(
        CLIENT,
        "getSnapshottableDirListing",
        pb.GetSnapshottableDirListingRequestProto(),
        pb.GetSnapshottableDirListingResponseProto,
    )
    return tuple(
        sorted(
            (
                SnapshotRoot(
                    path=_joined(d.parent_fullpath, d.dirStatus.path),
                    inode=d.dirStatus.fileId,
                    snapshots=d.snapshot_number,
                    limit=d.snapshot_quota,
                )
                for d in response.snapshottableDirList.snapshottableDirListing
            ),
            key=lambda r: r.path,
        )
    )


def list_snapshots(namenode: NameNode, root: str) -> tuple[Snapshot, ...]:
    """Return a directory's snapshots, without those that are marked as deleted.

    Before Hadoop 3.4 they are listed as directories, and their creation times serve as IDs.
    """
    request = pb.GetSnapshotListingRequestProto(snapshotRoot=root)
    try:
        response = namenode.connection.call(CLIENT, "getSnapshotListing", request, pb.GetSnapshotListingResponseProto)
    except RemoteError as e:
        if not e.is_unknown_method:
            raise
        return tuple(
            Snapshot(
                name=name.decode("utf-8", errors="replace"),
                id=directory.modified_ms,
                taken_at=datetime.fromtimestamp(directory.modified_ms / 1000, UTC),
                numbered=False,
            )
            for name, directory in list_entries(namenode, f"{root.rstrip('/')}/.snapshot")
        )
    return tuple(
        Snapshot(
            name=s.dirStatus.path.decode("utf-8", errors="replace"),
            id=s.snapshotID,
            taken_at=datetime.fromtimestamp(s.dirStatus.modification_time / 1000, UTC),
        )
        for s in response.snapshotList.snapshotListing
        if not s.isDeleted
    )


def allow_snapshots(namenode: NameNode, root: str) -> None:
    namenode.connection.call(
        CLIENT, "allowSnapshot", pb.AllowSnapshotRequestProto(snapshotRoot=root), pb.AllowSnapshotResponseProto
    )


def disallow_snapshots(namenode: NameNode, root: str) -> None:
    """Raises RemoteError while the directory has snapshots."""
    namenode.connection.call(
        CLIENT, "disallowSnapshot", pb.DisallowSnapshotRequestProto(snapshotRoot=root), pb.DisallowSnapshotResponseProto
    )


def create_snapshot(namenode: NameNode, root: str, name: str) -> None:
    request = pb.CreateSnapshotRequestProto(snapshotRoot=root, snapshotName=name)
    namenode.connection.call(CLIENT, "createSnapshot", request, pb.CreateSnapshotResponseProto)


def delete_snapshot(namenode: NameNode, root: str, name: str) -> None:
    request = pb.DeleteSnapshotRequestProto(snapshotRoot=root, snapshotName=name)
    namenode.connection.call(
        CLIENT, "deleteSnapshot", request, pb.DeleteSnapshotResponseProto, timeout_s=SLOW_CALL_TIMEOUT_S
    )


def rename_snapshot(namenode: NameNode, root: str, old: str, new: str) -> None:
    request = pb.RenameSnapshotRequestProto(snapshotRoot=root, snapshotOldName=old, snapshotNewName=new)
    namenode.connection.call(CLIENT, "renameSnapshot", request, pb.RenameSnapshotResponseProto)


def diff_pages(namenode: NameNode, root: str, older: str, newer: str) -> Iterator[pb.SnapshotDiffReportListingProto]:
    """Yield the changes between two snapshots, with one call per page. An empty `newer` means the live directory.

    The cursor of the last page has no path and the index -1 (HDFS-12594).
    """
    cursor = pb.SnapshotDiffReportCursorProto(startPath=b"", index=-1)
    while True:
        request = pb.GetSnapshotDiffReportListingRequestProto(
            snapshotRoot=root, fromSnapshot=older, toSnapshot=newer, cursor=cursor
        )
        page = namenode.connection.call(
            CLIENT,
            "getSnapshotDiffReportListing",
            request,
            pb.GetSnapshotDiffReportListingResponseProto,
            timeout_s=SLOW_CALL_TIMEOUT_S,
        ).diffReport
        yield page
        if not page.HasField("cursor") or (not page.cursor.startPath and page.cursor.index == -1):
            return
        cursor = page.cursor


def content_summary(namenode: NameNode, path: str) -> Summary:
    """Return the content summary of a path. Raises RemoteError if it does not exist."""
    response = namenode.connection.call(
        CLIENT,
        "getContentSummary",
        pb.GetContentSummaryRequestProto(path=path),
        pb.GetContentSummaryResponseProto,
        timeout_s=SUMMARY_TIMEOUT_S,
    ).summary
    return Summary(response.length, response.fileCount, response.directoryCount)


def get_entry(namenode: NameNode, path: str) -> Entry | None:
    """Return the file or directory at a path, or None."""
    response = namenode.connection.call(
        CLIENT, "getFileInfo", pb.GetFileInfoRequestProto(src=path), pb.GetFileInfoResponseProto
    )
    return _parse_entry(response.fs) if response.HasField("fs") else None


def _parse_entry(status: pb.HdfsFileStatusProto) -> Entry:
    return Entry(
        kind={1: "dir", 2: "file", 3: "symlink"}[status.fileType],
        inode=status.fileId,
        size_bytes=status.length,
        modified_ms=status.modification_time,
        block_bytes=status.blocksize,
        replication=status.block_replication,
    )


def list_page(namenode: NameNode, folder: str, after: bytes) -> tuple[dict[bytes, Entry], bool]:
    """Return the page of a directory's entries that follow `after` in byte order, and whether there are more."""
    page = namenode.listing_page(folder, after)
    if page is None:
        return {}, False
    entries = {e.path: _parse_entry(e) for e in page.partialListing}
    return entries, bool(page.remainingEntries and entries)


def make_directory(namenode: NameNode, path: str, *, mode: int) -> None:
    """Create a directory and its parents, unless it exists."""
    request = pb.MkdirsRequestProto(src=path, masked=pb.FsPermissionProto(perm=mode), createParent=True)
    namenode.connection.call(CLIENT, "mkdirs", request, pb.MkdirsResponseProto)


def delete_path(namenode: NameNode, path: str, *, recursive: bool = True) -> bool:
    """Delete a path, bypassing the trash. Return False if it did not exist.

    Without `recursive`, a directory that is not empty raises RemoteError.
    """
    request = pb.DeleteRequestProto(src=path, recursive=recursive)
    return namenode.connection.call(
        CLIENT, "delete", request, pb.DeleteResponseProto, timeout_s=SLOW_CALL_TIMEOUT_S
    ).result


def rename_path(namenode: NameNode, source: str, target: str, *, overwrite: bool = False) -> None:
    """Rename a path atomically. Raises RemoteError if the target exists, unless a file is overwritten."""
    request = pb.Rename2RequestProto(src=source, dst=target, overwriteDest=overwrite)
    namenode.connection.call(CLIENT, "rename2", request, pb.Rename2ResponseProto)


def list_entries(namenode: NameNode, folder: str) -> Iterator[tuple[bytes, Entry]]:
    """Yield a directory's entries in the byte order of their names, or nothing if it does not exist."""
    after, more = b"", True
    while more:
        page, more = list_page(namenode, folder, after)
        yield from page.items()
        after = next(reversed(page), after)


def set_attribute(namenode: NameNode, path: str, name: str, value: bytes, *, new: bool = False) -> None:
    """Set an extended attribute in the `user` namespace. With `new`, an existing one raises RemoteError."""
    attribute = pb.XAttrProto(namespace=pb.XAttrProto.USER, name=name, value=value)
    request = pb.SetXAttrRequestProto(src=path, xAttr=attribute, flag=CREATE if new else CREATE_OR_REPLACE)
    namenode.connection.call(CLIENT, "setXAttr", request, pb.SetXAttrResponseProto)


def get_attributes(namenode: NameNode, path: str) -> Mapping[str, bytes]:
    """Return the extended attributes of the `user` namespace, or none if the path does not exist."""
    try:
        response = namenode.connection.call(
            CLIENT, "getXAttrs", pb.GetXAttrsRequestProto(src=path), pb.GetXAttrsResponseProto
        )
    except RemoteError as e:
        if e.exception.endswith(NO_SUCH_FILE):
            return {}
        raise
    return {x.name: x.value for x in response.xAttrs if x.namespace == pb.XAttrProto.USER}


def _joined(parent: bytes, name: bytes) -> str:
    return f"/{(parent + b'/' + name).decode('utf-8', errors='replace').strip('/')}"
