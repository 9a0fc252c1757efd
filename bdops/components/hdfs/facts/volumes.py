"""The disks of DataNodes by storage type: how full they are. Pure."""

from __future__ import annotations

from dataclasses import replace

from bdops.components.hdfs.state import DataNodeState, HdfsState, VolumeState, name_of

KINDS = {"DISK": False, "ARCHIVE": False, "SSD": True, "NVDIMM": True}
"""The storage types that files are kept on, and whether new files go elsewhere when one is full."""


def used_share(capacity_bytes: int, remaining_bytes: int) -> float:
    """Percent of what HDFS may not use any more: its own data and others'."""
    return 100 * (1 - remaining_bytes / capacity_bytes) if capacity_bytes else 0.0


def by_kind(datanode: DataNodeState) -> dict[str, list[VolumeState]]:
    """Its volumes that hold files, by storage type. Those of old versions do not tell theirs, and are DISK."""
    found: dict[str, list[VolumeState]] = {}
    for v in datanode.volumes:
        if (kind := v.kind or "DISK") in KINDS and not v.failed and v.capacity_bytes:
            found.setdefault(kind, []).append(v)
    return found


def with_volume(datanode: DataNodeState) -> DataNodeState:
    """A DataNode of which only the sums are told, as if it had one volume."""
    if datanode.volumes or not datanode.capacity_bytes:
        return datanode
    one = VolumeState(
        uuid=datanode.name,
        capacity_bytes=datanode.capacity_bytes,
        used_bytes=datanode.used_bytes,
        remaining_bytes=datanode.remaining_bytes,
    )
    return replace(datanode, volumes=(one,))


def spread(datanode: DataNodeState) -> str | None:
    """How full its emptiest and its fullest volume are, such as `2-78%`, for each storage type that it has."""
    kinds = {}
    for kind, volumes in sorted(by_kind(datanode).items()):
        shares = [round(used_share(v.capacity_bytes, v.remaining_bytes)) for v in volumes]
        low, high = min(shares), max(shares)
        kinds[kind] = f"{low}%" if low == high else f"{low}-{high}%"
    if list(kinds) == ["DISK"]:
        return kinds["DISK"]
    return ", ".join(f"{kind} {share}" for kind, share in kinds.items()) or None


def on_one_disk(datanode: DataNodeState) -> list[list[VolumeState]]:
    """Its volumes that are folders of one disk: HDFS counts the whole disk for each of them.

    They have the same size and the same room, and what is missing of it is in the others. Two disks of one make may
    have the same room too: then each has all that is missing itself.
    """
    groups: list[list[VolumeState]] = []
    told = (v for v in datanode.volumes if not v.failed and v.capacity_bytes)
    for volume in sorted(told, key=lambda v: (v.capacity_bytes, v.remaining_bytes)):
        if groups and _alike(groups[-1][-1], volume):
            groups[-1].append(volume)
        else:
            groups.append([volume])
    return [g for g in groups if len(g) > 1 and all(_holds_others(v, sum(o.used_bytes for o in g)) for v in g)]


def _alike(one: VolumeState, other: VolumeState) -> bool:
    """Folders are not looked at in the same moment: the room may differ a little."""
    apart = other.remaining_bytes - one.remaining_bytes
    return one.capacity_bytes == other.capacity_bytes and 1000 * apart <= one.capacity_bytes


def _holds_others(volume: VolumeState, used_by_all: int) -> bool:
    theirs = used_by_all - volume.used_bytes
    foreign = volume.capacity_bytes - volume.remaining_bytes - volume.used_bytes
    # What is reserved for other programs is told neither as used nor as room, and they may have some. Of each ext4 disk
    # 5% are kept for root: new ones, all alike, must not be taken for one.
    return theirs > volume.capacity_bytes / 8 and theirs / 2 <= foreign <= theirs * 2


def counted_once(datanode: DataNodeState) -> DataNodeState:
    """A DataNode with its true size and room, where folders of it share a disk."""
    shared = on_one_disk(datanode)
    if not shared:
        return datanode
    return replace(
        datanode,
        capacity_bytes=datanode.capacity_bytes - sum(v.capacity_bytes for g in shared for v in g[1:]),
        remaining_bytes=datanode.remaining_bytes - sum(v.remaining_bytes for g in shared for v in g[1:]),
    )


def miscounted(state: HdfsState) -> list[str]:
    """The live DataNodes that have several data folders on one disk."""
    return [name_of(state, d) for d in state.datanodes or () if d.live and on_one_disk(d)]
