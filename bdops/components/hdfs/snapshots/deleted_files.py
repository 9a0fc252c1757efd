"""Files that were deleted and that a snapshot still holds: a walk through the directories does not meet them."""

from __future__ import annotations

import time
from collections.abc import Iterator
from itertools import pairwise

from bdops.components.hdfs.client.blocks import Scanned, blocks_under
from bdops.components.hdfs.client.namenode import NameNode
from bdops.components.hdfs.snapshots import calls
from bdops.components.hdfs.snapshots.diff import changes
from bdops.components.hdfs.state import BlockState
from bdops.transport.hadoop.rpc import RemoteError

LOOKUPS = 200
"""How many times it is asked whether a snapshot has a file, to name it by where it is."""


def all_blocks(namenode: NameNode, path: str, scanned: Scanned, until: float = float("inf")) -> Iterator[BlockState]:
    """The blocks of all files under a path, then of those that only snapshots still hold."""
    yield from blocks_under(namenode, path, scanned)
    yield from held_blocks(namenode, path, scanned, until)


def held_blocks(namenode: NameNode, path: str, scanned: Scanned, until: float) -> Iterator[BlockState]:
    """The blocks of files under a path that are gone, and that a snapshot still holds.

    By what was deleted from each snapshot to the next: a file is met once, in the last snapshot that has it. One that
    was moved out of the directory is met too, though it may be elsewhere. What could not be looked at, or not before
    `until` (of time.monotonic()), is noted in `scanned`.
    """
    for root in calls.snapshot_roots(namenode):
        inside = _inside(path, root.path)
        if not root.snapshots or inside is None:
            continue
        try:
            for folder in _deleted(namenode, root.path, inside):
                if time.monotonic() > until:
                    scanned.unseen.append(f"snapshots of {root.path}: the time was up")
                    return
                yield from blocks_under(namenode, folder, scanned)
        except RemoteError as e:
            if e.is_standby:
                raise
            scanned.unseen.append(f"snapshots of {root.path}: {e.message}")


def _deleted(namenode: NameNode, root: str, inside: str) -> Iterator[str]:
    """Where in snapshots that is which the next snapshot, or the directory of today, does not have any more."""
    snapshots = sorted(calls.snapshots_of(namenode, root), key=lambda s: s.id)
    for older, newer in pairwise([*(s.name for s in snapshots), ""]):
        folder = calls.snapshot_path(root, older)
        try:
            for change in changes(calls.diff_pages(namenode, root, older, newer)):
                if change.kind == "removed" and f"{change.path}/".startswith(inside):
                    yield f"{folder}/{change.path}"
        except RemoteError as e:
            if not e.is_unknown_method:
                raise
            yield f"{folder}/{inside}".rstrip("/")  # before Hadoop 3.1: the whole snapshot


def _inside(path: str, root: str) -> str | None:
    """Which part of a directory is meant by a path: "" is all, None nothing."""
    path, root = f"{path.rstrip('/')}/", f"{root.rstrip('/')}/"
    if root.startswith(path):
        return ""
    return path.removeprefix(root) if path.startswith(root) else None


def found_in_snapshots(namenode: NameNode, paths: list[str]) -> list[str]:
    """The paths of files as the NameNode names them, those that are gone by where a snapshot still has them."""
    roots = [r.path for r in calls.snapshot_roots(namenode) if r.snapshots]
    left = LOOKUPS
    found = []
    for path in paths:
        root = max((r for r in roots if _inside(path, r)), key=len, default=None)
        held: list[str] = []
        if root is not None and left > 0 and not namenode.exists(path):
            newest_first = sorted(calls.snapshots_of(namenode, root), key=lambda s: s.id, reverse=True)[:left]
            file = (_inside(path, root) or "").rstrip("/")
            held = [f"{calls.snapshot_path(root, s.name)}/{file}" for s in newest_first]
            left -= len(held)
        found.append(next((h for h in held if namenode.exists(h)), path))
    return found
