"""The trash inside a snapshottable directory (Hadoop 3.4, `dfs.namenode.snapshot.trashroot.enabled`).

Hadoop's client, not the NameNode, creates and checks it when snapshots are allowed or disallowed (HDFS-15539).
"""

from __future__ import annotations

from posixpath import join

from bdops.components.hdfs.client.namenode import CLIENT, NameNode
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.snapshots.calls import make_directory
from bdops.errors import Refused

SHARED = 0o1777


def provision(namenode: NameNode, directory: str) -> None:
    """Create the trash root. Users who may not write to the directory could not move files to the trash otherwise."""
    if _is_enabled(namenode):
        make_directory(namenode, join(directory, ".Trash"), mode=SHARED)


def require_empty(namenode: NameNode, directory: str) -> None:
    """Raise Refused if the trash root has content: nothing would find or empty it once snapshots are disallowed."""
    trash = join(directory, ".Trash")
    if _is_enabled(namenode) and next(namenode.listing(trash), None):
        raise Refused(
            f"{trash} is not empty, and HDFS would never empty it once snapshots are disallowed",
            hint="Move or delete its content first.",
            code="HDFS_SNAPSHOT_REFUSED",
        )


def _is_enabled(namenode: NameNode) -> bool:
    request = pb.GetServerDefaultsRequestProto()
    response = namenode.connection.call(CLIENT, "getServerDefaults", request, pb.GetServerDefaultsResponseProto)
    return response.serverDefaults.snapshotTrashRootEnabled
