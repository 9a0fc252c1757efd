"""Where copies are and could be: on how many DataNodes, and who has told of too few of its own. Pure."""

from __future__ import annotations

from statistics import median

from bdops.components.hdfs.facts.volumes import by_kind
from bdops.components.hdfs.state import (
    BlockState,
    DataNodeState,
    HdfsState,
    VolumeState,
    instance_of,
    name_of,
    unreported,
)

COPIES = 3
"""What files ask for unless they are told otherwise (dfs.replication)."""
FEWER = 4
"""So many times fewer blocks for the same bytes than usual are taken for a report of a part of the volumes."""
NEXT_TO_NOTHING = 1 << 30
"""Bytes. A DataNode without any block uses some too: one that is new, or whose disk is not mounted."""
EMPTIED = 0.1
"""With so small a part of the usual data a DataNode is new, or has lost its disks."""
SMALL = 4
"""So many times smaller than is usual a volume may be the system's disk, where another one is not mounted."""
SMALLEST_SYSTEM_DISK = 1 << 30
"""Bytes. What is smaller is meant to be so."""


def at_other_ports(state: HdfsState) -> dict[str, DataNodeState]:
    """The NameNode's records of DataNodes that are live at another port than the inventory says, by instance.

    Hadoop 2, CDH 5 and HDP have 50010, secured ones 1004.
    """
    strange = [d for d in state.datanodes or () if d.live and not instance_of(state, d)]
    by_host = {host.lower(): d for d in strange for host in (d.address, d.hostname, d.hostname.partition(".")[0])}
    seen = {e.name for d in state.datanodes or () if (e := instance_of(state, d))} if strange else set()
    return {
        e.name: d
        for e in state.expected_of("datanode")
        if e.name not in seen and (d := by_host.get(e.address.lower()) or by_host.get(e.host.lower()))
    }


def not_mounted(state: HdfsState) -> list[tuple[DataNodeState, VolumeState]]:
    """Volumes that are far smaller than is usual, on few DataNodes: their disk may not be mounted.

    The DataNode then writes to the disk below its folder, which is the system's. An older host has smaller disks, all
    of them: a volume counts that is small beside others of its DataNode, or is known to be on the system's disk.
    """
    live = [d for d in state.datanodes or () if d.live]
    disks = [(d, v) for d in live for v in by_kind(d).get("DISK", ())]
    if len(live) < 3 or not disks:
        return []
    usual = median(v.capacity_bytes for _, v in disks)
    small = [
        (d, v)
        for d, v in disks
        if SMALLEST_SYSTEM_DISK < v.capacity_bytes < usual / SMALL
        and (v.mount == "/" or any(o.capacity_bytes > SMALL * v.capacity_bytes for o in d.volumes if not o.failed))
    ]
    return small if len({d.name for d, _ in small}) * 3 <= len(live) else []


def places(state: HdfsState) -> int:
    """How many DataNodes could have a copy of a block: without those that leave for good, with those that are away."""
    elsewhere = at_other_ports(state)  # these count by the NameNode's records
    stays = {e.name: True for e in state.expected_of("datanode") if e.name not in elsewhere}
    for d in sorted(state.datanodes or (), key=lambda d: d.live):  # of two identities of one, the live one counts
        name = name_of(state, d)
        stays[name] = d.admin_state not in ("decommissioning", "decommissioned")
    return sum(stays.values())


def no_other_place(block: BlockState, there: int) -> bool:
    """Whether each of so many `places` has a copy of the block if one has a corrupt one: that one is not replaced.

    No DataNode gets a second copy, and the corrupt one is deleted once there are enough good ones (HDFS-17798).
    """
    return not block.missing and block.under_replicated and block.live + block.leaving + 1 >= there


def kept_corrupt(state: HdfsState) -> list[str]:
    """The files with a corrupt copy that is never replaced, as a good one has no place."""
    named, there = state.degraded_blocks.blocks if state.degraded_blocks else (), places(state)
    return [b.file for b in named if not b.striped and b.corrupt_on and no_other_place(b, there)]


def half_reported(state: HdfsState) -> tuple[str, ...]:
    """Live DataNodes that have told of few blocks for what is on their disks: some volumes may not be reported.

    A NameNode that starts ignores the second report of a DataNode whose first one broke off (HDFS-17093).
    """
    live = [
        d
        for d in state.datanodes or ()
        if d.live and d.used_bytes > NEXT_TO_NOTHING and d.block_report_age_s is not None
    ]
    if len(live) < 3:
        return ()
    usual = median(d.blocks / d.used_bytes for d in live)
    few = [d for d in live if d.blocks / d.used_bytes * FEWER < usual]
    return tuple(sorted(name_of(state, d) for d in few))


def emptied(state: HdfsState) -> tuple[str, ...]:
    """Live DataNodes with next to no data beside full ones: they are new, or their disks were wiped or not mounted."""
    live = [d for d in state.datanodes or () if d.live and d.admin_state == "normal" and d.capacity_bytes]
    usual = median(d.used_bytes / d.capacity_bytes for d in live) if len(live) > 2 else 0.0
    if usual < EMPTIED:
        return ()
    return tuple(sorted(name_of(state, d) for d in live if d.used_bytes / d.capacity_bytes < EMPTIED * usual))


def finds_no_place(state: HdfsState, datanode: DataNodeState) -> bool:
    """Whether blocks are left to copy off a DataNode that leaves, and none is being copied."""
    left = datanode.leaving
    return bool(left and left.low_redundancy and state.pending and not state.pending.reconstruction)


def late_reports(state: HdfsState) -> tuple[str, ...]:
    """The DataNodes that have not reported all their blocks since the last failover.

    HDFS keeps surplus copies on them till then, up to six hours (dfs.blockreport.intervalMsec). Those of erasure-coded
    groups may leave no DataNode for the unit that is to be copied.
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
    registered = {e.name for d in state.datanodes if (e := instance_of(state, d))} | at_other_ports(state).keys()
    unregistered = [e.name for e in state.expected_of("datanode") if e.name not in registered]
    dead = [name_of(state, d) for d in state.datanodes if not d.live and d.admin_state in ("normal", "decommissioning")]
    return tuple(sorted((*unregistered, *dead, *unreported(state))))


def suspect_datanodes(state: HdfsState) -> tuple[str, ...]:
    """Return the DataNodes that explain lost replicas: absent ones, or else those with failed volumes or leaving."""
    impaired = (
        name_of(state, d)
        for d in state.datanodes or ()
        if (d.live and (d.failed_volume_count or d.admin_state != "normal")) or d.admin_state == "in_maintenance"
    )
    return absent_datanodes(state) or tuple(sorted(impaired))
