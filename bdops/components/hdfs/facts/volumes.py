"""The usage of DataNode volumes by storage type."""

from __future__ import annotations

from dataclasses import replace

from bdops.components.hdfs.state import DataNodeState, HdfsState, VolumeState, name_of

STORAGE_TYPES = {"DISK": False, "ARCHIVE": False, "SSD": True, "NVDIMM": True}
"""This maps each storage type that holds files to whether new files fall back to another type when it is full."""


def used_percent(capacity_bytes: int, remaining_bytes: int) -> float:
    """Return the percentage of the capacity that is used by HDFS or by other programs."""
    return 100 * (1 - remaining_bytes / capacity_bytes) if capacity_bytes else 0.0


def volumes_by_type(datanode: DataNodeState) -> dict[str, list[VolumeState]]:
    """Return the working volumes by storage type. Old versions report no type, which means DISK."""
    by_type: dict[str, list[VolumeState]] = {}
    for v in datanode.volumes:
        if (kind := v.kind or "DISK") in STORAGE_TYPES and not v.failed and v.capacity_bytes:
            by_type.setdefault(kind, []).append(v)
    return by_type


def ensure_volume(datanode: DataNodeState) -> DataNodeState:
    """Give a DataNode that reports only totals a single volume with those totals."""
    if datanode.volumes or not datanode.capacity_bytes:
        return datanode
    volume = VolumeState(
        uuid=datanode.name,
        capacity_bytes=datanode.capacity_bytes,
        used_bytes=datanode.used_bytes,
        remaining_bytes=datanode.remaining_bytes,
    )
    return replace(datanode, volumes=(volume,))


def describe_usage_range(datanode: DataNodeState) -> str | None:
    """Describe the range of volume usage for each storage type, such as `2-78%`."""
    kinds = {}
    for kind, volumes in sorted(volumes_by_type(datanode).items()):
        shares = [round(used_percent(v.capacity_bytes, v.remaining_bytes)) for v in volumes]
        low, high = min(shares), max(shares)
        kinds[kind] = f"{low}%" if low == high else f"{low}-{high}%"
    if list(kinds) == ["DISK"]:
        return kinds["DISK"]
    return ", ".join(f"{kind} {share}" for kind, share in kinds.items()) or None


def shared_disk_groups(datanode: DataNodeState) -> list[list[VolumeState]]:
    """Return the groups of volumes that share a disk, whose capacity HDFS counts once for each.

    They have the same capacity and free space, and each one's non-DFS use is the others' data. Two identical disks may
    also have the same free space, but then each one's used space is its own.
    """
    groups: list[list[VolumeState]] = []
    working = (v for v in datanode.volumes if not v.failed and v.capacity_bytes)
    for volume in sorted(working, key=lambda v: (v.capacity_bytes, v.remaining_bytes)):
        if groups and _alike(groups[-1][-1], volume):
            groups[-1].append(volume)
        else:
            groups.append([volume])
    return [g for g in groups if len(g) > 1 and all(_holds_others(v, sum(o.used_bytes for o in g)) for v in g)]


def _alike(volume: VolumeState, other: VolumeState) -> bool:
    """Compare capacity and free space, with a tolerance because volumes are not sampled at the same moment."""
    difference = other.remaining_bytes - volume.remaining_bytes
    return volume.capacity_bytes == other.capacity_bytes and 1000 * difference <= volume.capacity_bytes


def _holds_others(volume: VolumeState, used_by_all: int) -> bool:
    siblings_used = used_by_all - volume.used_bytes
    foreign = volume.capacity_bytes - volume.remaining_bytes - volume.used_bytes
    # Reserved space is reported as neither used nor free, and other programs may use some. ext4 keeps 5% for root, so
    # identical new disks must not be mistaken for one.
    return siblings_used > volume.capacity_bytes / 8 and siblings_used / 2 <= foreign <= siblings_used * 2


def deduplicate_disks(datanode: DataNodeState) -> DataNodeState:
    """Return the DataNode with its true capacity and free space, if some of its volumes share a disk."""
    shared = shared_disk_groups(datanode)
    if not shared:
        return datanode
    return replace(
        datanode,
        capacity_bytes=datanode.capacity_bytes - sum(v.capacity_bytes for g in shared for v in g[1:]),
        remaining_bytes=datanode.remaining_bytes - sum(v.remaining_bytes for g in shared for v in g[1:]),
    )


def datanodes_with_shared_disks(state: HdfsState) -> list[str]:
    """Return the live DataNodes that have several data directories on one disk."""
    return [name_of(state, d) for d in state.datanodes or () if d.live and shared_disk_groups(d)]
