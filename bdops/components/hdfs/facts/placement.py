"""Facts about where replicas are and could be, and about DataNodes that may have lost or not reported some."""

from __future__ import annotations

from statistics import median

from bdops.components.hdfs.facts.volumes import volumes_by_type
from bdops.components.hdfs.state import (
    BlockState,
    DataNodeState,
    HdfsState,
    VolumeState,
    instance_of,
    name_of,
    without_block_report,
)

DEFAULT_REPLICATION = 3
"""This is the default of dfs.replication."""
FEW_BLOCKS_FACTOR = 4
"""A DataNode with this many times fewer blocks per byte than usual may have reported only some volumes."""
EMPTY_BYTES = 1 << 30
"""A DataNode without any block, because it is new or unmounted, may still use this many bytes."""
EMPTY_RATIO = 0.1
"""A DataNode with less than this fraction of the usual usage is new, or has lost its disks."""
SMALL_VOLUME_FACTOR = 4
"""A volume that is this many times smaller than usual may be the system disk below an unmounted data disk."""
SMALLEST_SYSTEM_DISK = 1 << 30
"""A volume with fewer bytes is small on purpose."""


def datanodes_on_other_ports(state: HdfsState) -> dict[str, DataNodeState]:
    """Return the records of DataNodes that are live on another port than in the inventory, by instance.

    Hadoop 2, CDH 5 and HDP use 50010, and secured DataNodes 1004.
    """
    unknown = [d for d in state.datanodes or () if d.live and not instance_of(state, d)]
    by_host = {host.lower(): d for d in unknown for host in (d.address, d.hostname, d.hostname.partition(".")[0])}
    seen = {e.name for d in state.datanodes or () if (e := instance_of(state, d))} if unknown else set()
    return {
        e.name: d
        for e in state.expected_of("datanode")
        if e.name not in seen and (d := by_host.get(e.address.lower()) or by_host.get(e.host.lower()))
    }


def possibly_unmounted_volumes(state: HdfsState) -> list[tuple[DataNodeState, VolumeState]]:
    """Return the volumes that may be unmounted, because they are far smaller than usual and on few DataNodes.

    The DataNode then writes to the system disk. On an older host all disks are smaller, so a volume counts only if it
    is small beside others of its DataNode, or is known to be on `/`.
    """
    live = [d for d in state.datanodes or () if d.live]
    disks = [(d, v) for d in live for v in volumes_by_type(d).get("DISK", ())]
    if len(live) < 3 or not disks:
        return []
    usual = median(v.capacity_bytes for _, v in disks)
    small = [
        (d, v)
        for d, v in disks
        if SMALLEST_SYSTEM_DISK < v.capacity_bytes < usual / SMALL_VOLUME_FACTOR
        and (
            v.mount == "/"
            or any(o.capacity_bytes > SMALL_VOLUME_FACTOR * v.capacity_bytes for o in d.volumes if not o.failed)
        )
    ]
    return small if len({d.name for d, _ in small}) * 3 <= len(live) else []


def count_targets(state: HdfsState) -> int:
    """Count the DataNodes that could hold a replica, including absent ones but not decommissioned ones."""
    elsewhere = datanodes_on_other_ports(state)  # These are counted from the NameNode's records.
    stays = {e.name: True for e in state.expected_of("datanode") if e.name not in elsewhere}
    for d in sorted(state.datanodes or (), key=lambda d: d.live):  # The live identity wins.
        name = name_of(state, d)
        stays[name] = d.admin_state not in ("decommissioning", "decommissioned")
    return sum(stays.values())


def has_no_replacement_target(block: BlockState, datanode_count: int) -> bool:
    """Return whether a corrupt replica could not be replaced, because every DataNode already has a replica.

    No DataNode receives a second replica, and the corrupt one is deleted only when there are enough good ones
    (HDFS-17798).
    """
    return not block.missing and block.under_replicated and block.live + block.leaving + 1 >= datanode_count


def irreplaceable_corrupt_files(state: HdfsState) -> list[str]:
    """Return the files with a corrupt replica that can never be replaced."""
    blocks, datanode_count = state.degraded_blocks.blocks if state.degraded_blocks else (), count_targets(state)
    return [b.file for b in blocks if not b.striped and b.corrupt_on and has_no_replacement_target(b, datanode_count)]


def partially_reported(state: HdfsState) -> tuple[str, ...]:
    """Return the live DataNodes with few reported blocks for their disk usage, which suggests unreported volumes.

    A starting NameNode ignores the second report of a DataNode whose first one was interrupted (HDFS-17093).
    """
    live = [
        d for d in state.datanodes or () if d.live and d.used_bytes > EMPTY_BYTES and d.block_report_age_s is not None
    ]
    if len(live) < 3:
        return ()
    usual = median(d.blocks / d.used_bytes for d in live)
    few = [d for d in live if d.blocks / d.used_bytes * FEW_BLOCKS_FACTOR < usual]
    return tuple(sorted(name_of(state, d) for d in few))


def nearly_empty_datanodes(state: HdfsState) -> tuple[str, ...]:
    """Return the live DataNodes with almost no data among full ones. They are new, wiped or unmounted."""
    live = [d for d in state.datanodes or () if d.live and d.admin_state == "normal" and d.capacity_bytes]
    usual = median(d.used_bytes / d.capacity_bytes for d in live) if len(live) > 2 else 0.0
    if usual < EMPTY_RATIO:
        return ()
    return tuple(sorted(name_of(state, d) for d in live if d.used_bytes / d.capacity_bytes < EMPTY_RATIO * usual))


def is_replication_stalled(state: HdfsState, datanode: DataNodeState) -> bool:
    """Return whether a leaving DataNode has blocks left while no replication is in progress."""
    left = datanode.leaving
    return bool(left and left.low_redundancy and state.pending and not state.pending.reconstruction)


def unreported_since_failover(state: HdfsState) -> tuple[str, ...]:
    """Return the DataNodes that have sent no full block report since the last failover.

    Until then, for up to six hours, HDFS keeps excess replicas on them. Excess erasure-coded units may leave no target
    for a unit that must be copied.
    """
    since = next((n.state_since for n in state.namenodes or () if n.state == "active"), None)
    if since is None:
        return ()
    active_s = (state.taken_at - since).total_seconds()
    live = (d for d in state.datanodes or () if d.live)
    return tuple(d.name for d in live if d.block_report_age_s is None or d.block_report_age_s > active_s)


def degraded_blocks(state: HdfsState, *, striped: bool) -> list[BlockState]:
    return [b for b in (state.degraded_blocks.blocks if state.degraded_blocks else ()) if b.striped == striped]


def absent_datanodes(state: HdfsState) -> tuple[str, ...]:
    """Return the DataNodes whose replicas the NameNode does not know: dead, unregistered or without a block report."""
    if state.datanodes is None:
        return ()
    registered = {e.name for d in state.datanodes if (e := instance_of(state, d))} | datanodes_on_other_ports(
        state
    ).keys()
    unregistered = [e.name for e in state.expected_of("datanode") if e.name not in registered]
    dead = [name_of(state, d) for d in state.datanodes if not d.live and d.admin_state in ("normal", "decommissioning")]
    return tuple(sorted((*unregistered, *dead, *without_block_report(state))))


def suspect_datanodes(state: HdfsState) -> tuple[str, ...]:
    """Return the DataNodes that explain lost replicas: absent ones, or else those with failed volumes or leaving."""
    impaired = (
        name_of(state, d)
        for d in state.datanodes or ()
        if (d.live and (d.failed_volume_count or d.admin_state != "normal")) or d.admin_state == "in_maintenance"
    )
    return absent_datanodes(state) or tuple(sorted(impaired))
