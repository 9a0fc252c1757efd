"""Find deleted files that a snapshot still holds, which a walk through the live directories misses."""

from __future__ import annotations

import time
from collections.abc import Iterator
from itertools import pairwise

from bdops.components.hdfs.client.blocks import Scanned, blocks_under
from bdops.components.hdfs.client.namenode import NameNode
from bdops.components.hdfs.snapshots import calls
from bdops.components.hdfs.snapshots.diff import parse_changes
from bdops.components.hdfs.state import BlockState
from bdops.transport.hadoop.rpc import RemoteError

LOOKUPS = 200
"""At most this many calls are spent on finding the snapshot paths of deleted files."""


def all_blocks(namenode: NameNode, path: str, scanned: Scanned, until: float = float("inf")) -> Iterator[BlockState]:
    """Yield the blocks of all files under a path, then those of files that exist only in snapshots."""
    yield from blocks_under(namenode, path, scanned)
    yield from snapshot_only_blocks(namenode, path, scanned, until)


def snapshot_only_blocks(namenode: NameNode, path: str, scanned: Scanned, until: float) -> Iterator[BlockState]:
    """Yield the blocks of deleted files under a path that a snapshot still holds.

    This follows the deletions from each snapshot to the next, so a file is seen once, in the last snapshot that has it.
    A file that was moved out of the directory is seen too. Anything that could not be examined before the monotonic
    time `until` is recorded in `scanned`.
    """
    for root in calls.snapshot_roots(namenode):
        inside = _inside(path, root.path)
        if not root.snapshots or inside is None:
            continue
        try:
            for folder in _deleted(namenode, root.path, inside):
                if time.monotonic() > until:
                    scanned.unseen.append(f"snapshots of {root.path}: timed out")
                    return
                yield from blocks_under(namenode, folder, scanned)
        except RemoteError as e:
            if e.is_standby:
                raise
            scanned.unseen.append(f"snapshots of {root.path}: {e.message}")


def _deleted(namenode: NameNode, root: str, inside: str) -> Iterator[str]:
    """Yield the snapshot paths of entries that the next snapshot, or the live directory, no longer has."""
    snapshots = sorted(calls.list_snapshots(namenode, root), key=lambda s: s.id)
    for older, newer in pairwise([*(s.name for s in snapshots), ""]):
        folder = calls.snapshot_path(root, older)
        try:
            for change in parse_changes(calls.diff_pages(namenode, root, older, newer)):
                if change.kind == "removed" and f"{change.path}/".startswith(inside):
                    yield f"{folder}/{change.path}"
        except RemoteError as e:
            if not e.is_unknown_method:
                raise
            yield f"{folder}/{inside}".rstrip("/")  # Before Hadoop 3.1, walk the whole snapshot.


def _inside(path: str, root: str) -> str | None:
    """Return the part of `root` that a path selects: "" for all of it, and None for nothing."""
    path, root = f"{path.rstrip('/')}/", f"{root.rstrip('/')}/"
    if root.startswith(path):
        return ""
    return path.removeprefix(root) if path.startswith(root) else None


def resolve_snapshot_paths(namenode: NameNode, paths: list[str]) -> list[str]:
    """Replace the path of each deleted file by its path in the newest snapshot that has it."""
    roots = [r.path for r in calls.snapshot_roots(namenode) if r.snapshots]
    left = LOOKUPS
    resolved = []
    for path in paths:
        root = max((r for r in roots if _inside(path, r)), key=len, default=None)
        candidates: list[str] = []
        if root is not None and left > 0 and not namenode.exists(path):
            newest_first = sorted(calls.list_snapshots(namenode, root), key=lambda s: s.id, reverse=True)[:left]
            file = (_inside(path, root) or "").rstrip("/")
            candidates = [f"{calls.snapshot_path(root, s.name)}/{file}" for s in newest_first]
            left -= len(candidates)
        resolved.append(next((h for h in candidates if namenode.exists(h)), path))
    return resolved
