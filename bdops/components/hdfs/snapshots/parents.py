"""The missing parent directories of a restored path. Each gets the metadata of its counterpart in the snapshot."""

from __future__ import annotations

from posixpath import dirname, join

from bdops.components.hdfs.client.namenode import NameNode
from bdops.components.hdfs.snapshots import calls
from bdops.components.hdfs.snapshots.catalogue import PRIVATE
from bdops.components.hdfs.snapshots.metadata import copy_metadata
from bdops.components.hdfs.snapshots.policies import copy_ec_policy, copy_quotas


def missing_parents(namenode: NameNode, folder: str, source: str, snapshot_root: str) -> list[tuple[str, str]]:
    """Return the directories to create for a copy of `source` in `folder`, topmost first, each with its counterpart.

    The n-th parent of the copy corresponds to the n-th parent of the source, and at most to the snapshot's root.
    """
    parents = []
    while not namenode.exists(folder):
        source = source if source == snapshot_root else dirname(source)
        parents.append((folder, source))
        folder = dirname(folder)
    return parents[::-1]


def create_parent(namenode: NameNode, path: str, counterpart: str, temporary_name: str) -> str | None:
    """Create the directory under a temporary name, so that an interrupted job leaves none with the wrong owner.

    Return why it lacks its erasure coding policy, if it does.
    """
    temporary = join(dirname(path), temporary_name)
    calls.make_directory(namenode, temporary, mode=PRIVATE)
    copy_metadata(namenode, counterpart, temporary)
    problem = copy_ec_policy(namenode, counterpart, temporary)
    calls.rename_path(namenode, temporary, path)
    return problem


def copy_parent_quotas(namenode: NameNode, folder: str, topmost: str, source: str) -> None:
    """Give the created parents from `folder` up to `topmost` their quotas, once the copy of `source` is in place."""
    while len(folder) >= len(topmost):
        copy_quotas(namenode, source := dirname(source), folder)
        folder = dirname(folder)


def remove_temporary_parents(namenode: NameNode, folder: str, temporary_name: str) -> None:
    """Remove what an interrupted `create_parent` has left above `folder`."""
    while folder != "/":
        folder = dirname(folder)
        if namenode.exists(temporary := join(folder, temporary_name)):
            calls.delete_path(namenode, temporary, recursive=False)
