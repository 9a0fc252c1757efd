"""Create, read and remove directories in the lab's HDFS."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

from bdops.components.hdfs.client.namenode import CLIENT, NameNode
from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.components.hdfs.lab.faults import active as on_active
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.snapshots import calls
from bdops.lab.lab import Lab


def take_snapshot(lab: Lab, root: str, name: str) -> None:
    """Create a snapshot directly, without a job."""
    on_active(lab, lambda n: calls.create_snapshot(n, root, name))


def read(lab: Lab, path: str) -> bytes:
    return b"".join(WebFiles.of(lab.deployment("hdfs")).read(path))


def remove(lab: Lab, *paths: str) -> None:
    """Remove directories and their snapshots."""

    def on_namenode(namenode: NameNode) -> None:
        for root in calls.snapshot_roots(namenode):
            if root.path in paths:
                for snapshot in calls.list_snapshots(namenode, root.path):
                    calls.delete_snapshot(namenode, root.path, snapshot.name)
                calls.disallow_snapshots(namenode, root.path)
        for path in paths:
            calls.delete_path(namenode, path)

    on_active(lab, on_namenode)


def by_hand(program: Path, line: str, **env: str) -> str:
    """Run a shell command with `program` as the Hadoop client, and return its output."""
    path = f"{program.parent}:{os.environ['PATH']}"
    done = subprocess.run(
        ["sh", "-c", line], env={**os.environ, "PATH": path, **env}, capture_output=True, text=True, timeout=180
    )
    output = done.stdout + done.stderr
    assert done.returncode == 0, f"{line}: {output[-4000:]}"
    return output


def save_namespace(namenode: NameNode) -> None:
    """Write a checkpoint. The NameNode must be in safe mode."""
    request = pb.SaveNamespaceRequestProto()
    namenode.connection.call(CLIENT, "saveNamespace", request, pb.SaveNamespaceResponseProto, timeout_s=60)
