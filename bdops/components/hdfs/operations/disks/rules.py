"""May a volume be added to a DataNode, or removed from it? And how dfs.datanode.data.dir names volumes. Pure."""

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
    "HDFS_DISKS_OFF": "a DataNode has no disk balancer, or has it switched off",
    "HDFS_DISKS_FOREIGN": "the disk balancer of a DataNode runs somebody else's plan",
    "HDFS_DISKS_UPGRADE": "an upgrade is not finalised: blocks from before it take room on both volumes once moved",
    "HDFS_VOLUME_MOUNT": "a new folder is on the system's disk, or on that of another volume: is its disk mounted?",
    "HDFS_VOLUME_LAST_COPY": "a volume that is to be removed has the last copy of a block, or a unit that is needed",
    "HDFS_VOLUME_UNSEEN": "not all blocks were looked at: a volume that is to be removed may have a last copy",
    "HDFS_VOLUME_TOLERATED": "too few volumes would be left: the DataNode could not start again",
}
"""Every rule that the gates of `hdfs disks` can name, with its meaning."""
DATA_DIR, TOLERATED = "dfs.datanode.data.dir", "dfs.datanode.failed.volumes.tolerated"
NAMED = 100
_ENTRY = re.compile(r"(?:\[\w*\]\s*)?(file:(?://)?)?(.*)", re.DOTALL)


def entries(value: str) -> list[str]:
    """The volumes in a value of DATA_DIR, as they are written: `[SSD]file:///data/1`."""
    return [entry.strip() for entry in value.split(",") if entry.strip()]


def folder_of(entry: str) -> str:
    """`/data/1` of an entry, whichever way it is written."""
    match = _ENTRY.fullmatch(entry.strip())
    assert match is not None
    return posixpath.normpath(unquote(match[2]) if match[1] else match[2])


def with_entry(value: str, entry: str, *, there: bool) -> str:
    """A value of DATA_DIR with a volume, or without it. One that is so already stays as it is written."""
    others = [e for e in entries(value) if folder_of(e) != folder_of(entry)]
    if (len(others) < len(entries(value))) == there:
        return value
    return ",".join([*others, entry] if there else others)


def kept_for_rollback(state: HdfsState) -> Iterator[Reason]:
    """After `-upgrade` each volume has hard links to its blocks in `previous`, so that a move frees nothing there.

    The trash of a rolling upgrade is no reason: a move deletes the old files itself (FsDatasetImpl.removeOldReplica).
    """
    if any(n.state == "active" and n.upgrade_finalized is False for n in state.namenodes or ()):
        harm = (
            "until the upgrade is finalised a volume keeps the blocks from before it: moves fill the empty volume, and "
            "free no room on the full one. See HDFS_UPGRADE of `bdops hdfs check`"
        )
        yield Reason(
            rule="HDFS_DISKS_UPGRADE", verdict=Permission.REFUSE, objects=(state.cluster,), harm=harm, acceptable=True
        )


def without_disk_balancer(datanodes: Mapping[str, DataNodeState]) -> Iterator[Reason]:
    """By their versions, where the DataNodes cannot be asked."""
    if old := sorted(name for name, d in datanodes.items() if (d.version or "").startswith("2.")):
        harm = (
            "Hadoop 2 has no disk balancer (CDH 5.8.2 and later have `hdfs diskbalancer`). With "
            "AvailableSpaceVolumeChoosingPolicy in dfs.datanode.fsdataset.volume.choosing.policy new blocks go to the "
            "emptier volumes. Or decommission the DataNode, empty it, and take it back"
        )
        yield Reason(rule="HDFS_DISKS_OFF", verdict=Permission.REFUSE, objects=tuple(old), harm=harm)


def badly_mounted(folder: str, mounts: Mapping[str, str]) -> Iterator[Reason]:
    """`mounts`: where the disks of the new folder and of the DataNode's other volumes are mounted."""
    mount = mounts[folder]
    beside = [other for other, its in mounts.items() if its == mount and other != folder]
    if mount == "/" or beside:
        disk = f"the disk of {beside[0]}, which HDFS would count twice" if beside else "the system's disk"
        harm = f"it is on {disk}. Is the new disk mounted?"
        yield Reason(rule="HDFS_VOLUME_MOUNT", verdict=Permission.REFUSE, objects=(folder,), harm=harm, acceptable=True)


def too_few(datanode: str, left: int, tolerated: int) -> Iterator[Reason]:
    """A DataNode refuses to start unless it has more volumes than may fail (DataNode.startDataNode)."""
    if left and left > tolerated:
        return
    harm = (
        f"{plural(left, 'volume')} would be left, and {TOLERATED} is {tolerated}: lower that in its hdfs-site.xml first"
        if left
        else "this is its last volume: `bdops hdfs decommission` takes the whole DataNode out"
    )
    yield Reason(rule="HDFS_VOLUME_TOLERATED", verdict=Permission.REFUSE, objects=(datanode,), harm=harm)


def last_replicas(
    view: HdfsView, blocks: Iterable[BlockState], datanode: str, volumes: Collection[str] | None
) -> Iterator[BlockState]:
    """The blocks that could not be read without these volumes (ids) of a DataNode; None: without any one of its own.

    Copies on DataNodes that are not up do not count, though the NameNode still has them for ten minutes.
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


def last_copies(
    view: HdfsView, blocks: Iterable[BlockState], datanode: str, volumes: Collection[str] | None
) -> Iterator[Reason]:
    """Yield a reason to keep the volumes if they have `last_replicas`."""
    files: dict[str, None] = {}
    count, copying = 0, True
    for block in last_replicas(view, blocks, datanode, volumes):
        count += 1
        copying = copying and (block.under_replicated or block.being_written) and not block.corrupt
        if len(files) < NAMED:
            files[block.file] = None
    if count:
        harm = f"{plural(count, 'block')} could not be read without it: "
        harm += "new copies are waited for" if copying else "`hdfs dfs -setrep -w 2 PATH` makes a second copy first"
        verdict = Permission.WAIT if copying else Permission.REFUSE
        yield Reason(rule="HDFS_VOLUME_LAST_COPY", verdict=verdict, objects=tuple(files), harm=harm, acceptable=True)
