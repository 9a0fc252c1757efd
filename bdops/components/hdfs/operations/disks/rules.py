"""The safety checks for adding and removing volumes, and the syntax of dfs.datanode.data.dir."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from urllib.parse import unquote

from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.state import BlockState, DataNodeState, HdfsState, datanode_at
from bdops.core.gate import Permission, Reason
from bdops.core.units import plural

RULES: Mapping[str, str] = {
    "HDFS_DISKS_OFF": "a DataNode has no disk balancer, or it is disabled",
    "HDFS_DISKS_FOREIGN": "the disk balancer of a DataNode is running another plan",
    "HDFS_DISKS_UPGRADE": "an upgrade is not finalized, so a moved block from before it uses space on both volumes",
    "HDFS_VOLUME_MOUNT": "a new directory is on the system disk or on another volume's disk, and may be unmounted",
    "HDFS_VOLUME_LAST_COPY": "the volume to remove holds the last replica of a block, or a unit that is needed",
    "HDFS_VOLUME_UNSEEN": "not all blocks were examined, so the volume to remove may hold a last replica",
    "HDFS_VOLUME_TOLERATED": "too few volumes would be left for the DataNode to start again",
}
DATA_DIR, TOLERATED = "dfs.datanode.data.dir", "dfs.datanode.failed.volumes.tolerated"
MAX_NAMED_FILES = 100
_ENTRY = re.compile(r"(?:\[\w*\]\s*)?(file:(?://)?)?(.*)", re.DOTALL)


def split_entries(value: str) -> list[str]:
    """Split a DATA_DIR value into entries such as `[SSD]file:///data/1`."""
    return [entry.strip() for entry in value.split(",") if entry.strip()]


def entry_directory(entry: str) -> str:
    """Return the directory of an entry, such as `/data/1`."""
    match = _ENTRY.fullmatch(entry.strip())
    assert match is not None
    return posixpath.normpath(unquote(match[2]) if match[1] else match[2])


def with_entry(value: str, entry: str, *, present: bool) -> str:
    """Return a DATA_DIR value with or without a volume. A value that needs no change is returned as it is."""
    others = [e for e in split_entries(value) if entry_directory(e) != entry_directory(entry)]
    if (len(others) < len(split_entries(value))) == present:
        return value
    return ",".join([*others, entry] if present else others)


def upgrade_obstacles(state: HdfsState) -> Iterator[Reason]:
    """Refuse moves after `-upgrade`, because hard links in `previous` keep the blocks on the source volume.

    A rolling upgrade is no obstacle, because a move deletes the old files (FsDatasetImpl.removeOldReplica).
    """
    if any(n.state == "active" and n.upgrade_finalized is False for n in state.namenodes or ()):
        harm = (
            "until the upgrade is finalized, moves fill the empty volume without freeing space on the full "
            "one. See HDFS_UPGRADE"
        )
        yield Reason(
            rule="HDFS_DISKS_UPGRADE", verdict=Permission.REFUSE, objects=(state.cluster,), harm=harm, acceptable=True
        )


def without_disk_balancer(datanodes: Mapping[str, DataNodeState]) -> Iterator[Reason]:
    """Find DataNodes without a disk balancer by their version, for a plan from a saved state."""
    if old := sorted(name for name, d in datanodes.items() if (d.version or "").startswith("2.")):
        harm = (
            "Hadoop 2 has no disk balancer (CDH 5.8.2 and later have `hdfs diskbalancer`). Set "
            "dfs.datanode.fsdataset.volume.choosing.policy to AvailableSpaceVolumeChoosingPolicy, or decommission, "
            "empty and recommission the DataNode"
        )
        yield Reason(rule="HDFS_DISKS_OFF", verdict=Permission.REFUSE, objects=tuple(old), harm=harm)


def mount_obstacles(folder: str, mounts: Mapping[str, str]) -> Iterator[Reason]:
    """Refuse a directory on the system disk or on another volume's disk. `mounts` maps directories to mount points."""
    mount = mounts[folder]
    sharing = [other for other, other_mount in mounts.items() if other_mount == mount and other != folder]
    if mount == "/" or sharing:
        disk = f"the disk of {sharing[0]}, which HDFS would count twice" if sharing else "the system disk"
        harm = f"it is on {disk}. Check that the new disk is mounted"
        yield Reason(rule="HDFS_VOLUME_MOUNT", verdict=Permission.REFUSE, objects=(folder,), harm=harm, acceptable=True)


def tolerated_volume_obstacles(datanode: str, left: int, tolerated: int) -> Iterator[Reason]:
    """Require more volumes than may fail, without which a DataNode does not start (DataNode.startDataNode)."""
    if left and left > tolerated:
        return
    harm = (
        f"{plural(left, 'volume')} would be left, and {TOLERATED} is {tolerated}. Lower that in its hdfs-site.xml first"
        if left
        else "this is its last volume. Remove the whole DataNode with `bdops hdfs decommission`"
    )
    yield Reason(rule="HDFS_VOLUME_TOLERATED", verdict=Permission.REFUSE, objects=(datanode,), harm=harm)


def last_replicas(
    view: HdfsView, blocks: Iterable[BlockState], datanode: str, volumes: Collection[str] | None
) -> Iterator[BlockState]:
    """Yield the blocks that would be unreadable without these volumes (IDs) of a DataNode. None means any of its
    volumes.

    Replicas on DataNodes that are down do not count, although the NameNode lists them for ten more minutes.
    """
    for block in blocks:
        holders = [datanode_at(view.state, address) for address in block.locations]
        if datanode not in holders:
            continue
        if volumes is not None and block.volumes and block.volumes[holders.index(datanode)] not in volumes:
            continue
        others = sum(h is None or (h != datanode and h in view.up_datanodes) for h in holders)
        if others < block.needed or block.corrupt:
            yield block


def last_replica_obstacles(
    view: HdfsView, blocks: Iterable[BlockState], datanode: str, volumes: Collection[str] | None
) -> Iterator[Reason]:
    """Yield a reason to keep the volumes if they have `last_replicas`."""
    files: dict[str, None] = {}
    count, recovering = 0, True
    for block in last_replicas(view, blocks, datanode, volumes):
        count += 1
        recovering = recovering and (block.under_replicated or block.being_written) and not block.corrupt
        if len(files) < MAX_NAMED_FILES:
            files[block.file] = None
    if count:
        harm = f"{plural(count, 'block')} would be unreadable without it. "
        harm += (
            "Waiting for new replicas"
            if recovering
            else "Create a second replica first with `hdfs dfs -setrep -w 2 PATH`"
        )
        verdict = Permission.WAIT if recovering else Permission.REFUSE
        yield Reason(rule="HDFS_VOLUME_LAST_COPY", verdict=verdict, objects=tuple(files), harm=harm, acceptable=True)
