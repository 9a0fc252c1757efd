"""Detect conditions under which the HDFS balancer silently achieves nothing, or does harm.

Version numbers are those of Apache Hadoop. Vendor builds may contain the fixes earlier.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence

from bdops.checks.advice import Advice
from bdops.components.hdfs.facts.nodes import active_version, live_datanodes, serving_datanodes
from bdops.components.hdfs.facts.placement import DEFAULT_REPLICATION, unreported_since_failover
from bdops.components.hdfs.facts.status import STALE_S
from bdops.components.hdfs.facts.versions import at_least, release_line
from bdops.components.hdfs.facts.volumes import (
    datanodes_with_shared_disks,
    deduplicate_disks,
    ensure_volume,
    volumes_by_type,
)
from bdops.components.hdfs.state import DataNodeState, HdfsState, VolumeState
from bdops.core.units import format_list

BALANCER_THRESHOLD = 0.1
"""The balancer's default `-threshold`, as a fraction."""
MANY_DELETIONS = 1_000_000
"""Deleting this many blocks takes long, and frees space without any action."""
SMALLER_RATIO = 0.7
"""A DataNode or volume with less than this fraction of the usual capacity fills up first."""
SIZE_RATIO = 1.5
"""DataNodes or racks count as different in size from this ratio on."""


def diagnose_balancer_limit(state: HdfsState, full: Iterable[DataNodeState]) -> Advice | None:
    """Explain why the balancer would not relieve these DataNodes, or not for long.

    It moves a replica only to a DataNode without one, and keeps a block on as many racks as before.
    """
    if shared := datanodes_with_shared_disks(state):
        return Advice("hdfs.balancer.shared_disk", nodes=shared)
    nodes = [deduplicate_disks(d) for d in serving_datanodes(state)]
    sources = [d for d in full if d.admin_state == "normal"]
    if not sources or len(nodes) < 2:
        return None
    capacity = sum(d.capacity_bytes for d in nodes)
    average = sum(d.used_bytes for d in nodes) / capacity
    if hold_every_block(state, nodes) or hold_every_block(
        state, [d for d in nodes if d.used_bytes / d.capacity_bytes < average]
    ):
        return Advice("hdfs.balancer.no_targets")
    if _is_smaller_of_two_racks(nodes, sources, average):
        return Advice("hdfs.balancer.two_racks", rack=sources[0].rack)
    if all(d.capacity_bytes < SMALLER_RATIO * capacity / len(nodes) for d in sources):
        return Advice("hdfs.balancer.small_datanodes")
    return None


def hold_every_block(state: HdfsState, datanodes: Sequence[DataNodeState]) -> bool:
    """Return whether each of the DataNodes has a replica of nearly every block, and so can accept almost none."""
    total = state.pending.total_blocks if state.pending else None
    return bool(total and datanodes and all(d.blocks > (1 - BALANCER_THRESHOLD) * total for d in datanodes))


def _is_smaller_of_two_racks(nodes: Sequence[DataNodeState], sources: Sequence[DataNodeState], average: float) -> bool:
    """Return whether the sources share a rack that one replica of every block fills beyond the threshold."""
    if len({d.rack for d in nodes}) != 2 or len({d.rack for d in sources}) != 1:
        return False
    rack_capacity = sum(d.capacity_bytes for d in nodes if d.rack == sources[0].rack)
    return sum(d.used_bytes for d in nodes) / DEFAULT_REPLICATION > (average + BALANCER_THRESHOLD) * rack_capacity


def find_obstacles(state: HdfsState) -> dict[str, Advice]:
    """Return what makes the balancer's work fail or not last. The keys are those of the plan's JSON output."""
    obstacles = {
        "failover": _after_failover(state),
        "erasure coding": _erasure_coding_bug(state),
        "deletions": _pending_deletions(state),
        "heartbeats": _stale_datanodes(state),
        "nameservices": _other_nameservices(state),
        "small rack": _small_rack(state),
    }
    return {key: advice for key, advice in obstacles.items() if advice}


def _after_failover(state: HdfsState) -> Advice | None:
    if not (late := _unreported_since_failover(state)):
        return None
    fixed = at_least(active_version(state), "3.3.5")
    return Advice("hdfs.balancer.skips_after_failover" if fixed else "hdfs.balancer.loops_after_failover", nodes=late)


def _erasure_coding_bug(state: HdfsState) -> Advice | None:
    version = active_version(state)
    fixed_in = "3.2.4" if version and release_line(version) == "3.2" else "3.3.2"
    leaving = [d.name for d in live_datanodes(state) if d.admin_state != "normal"]
    if not leaving or not _may_have_ec_groups(state) or at_least(version, fixed_in):
        return None
    return Advice("hdfs.balancer.erasure_coding", fixed_in=fixed_in, nodes=leaving)


def _pending_deletions(state: HdfsState) -> Advice | None:
    if state.pending and state.pending.deletion > MANY_DELETIONS:
        return Advice("hdfs.balancer.pending_deletions", blocks=state.pending.deletion)
    return None


def _stale_datanodes(state: HdfsState) -> Advice | None:
    stale = [d.hostname for d in serving_datanodes(state) if (d.contact_age_s or 0) > STALE_S]
    return Advice("hdfs.balancer.stale_datanodes", nodes=stale) if stale else None


def _other_nameservices(state: HdfsState) -> Advice | None:
    return Advice("hdfs.balancer.other_nameservices") if state.beside or len(state.block_pools or ()) > 1 else None


def _small_rack(state: HdfsState) -> Advice | None:
    """Find a small, full rack. BlockPlacementPolicyRackFaultTolerant gives every rack the same share of units."""
    groups = state.ec_groups and state.ec_groups.total
    blocks = state.replicated_blocks and state.replicated_blocks.total
    racks: dict[str | None, list[VolumeState]] = {}
    for d in serving_datanodes(state):
        racks.setdefault(d.rack, []).extend(ensure_volume(d).volumes)
    if not groups or groups < (blocks or 0) or len(racks) < 2:
        return None
    capacity = {rack: sum(v.capacity_bytes for v in volumes) for rack, volumes in racks.items()}
    smallest = min(capacity, key=capacity.__getitem__)
    fullest = max(racks, key=lambda rack: _dfs_used_percent(racks[rack]))
    if smallest != fullest or max(capacity.values()) < SIZE_RATIO * capacity[smallest]:
        return None
    return Advice("hdfs.balancer.small_rack", rack=smallest)


def why_units_may_be_lost(state: HdfsState) -> str | None:
    """Explain the danger of excess erasure-coded units, which the balancer piles up after a failover."""
    if not _may_have_ec_groups(state) or at_least(active_version(state), "3.3.2"):
        return None
    if not (late := _unreported_since_failover(state)):
        return None
    return (
        f"{format_list(late, 3)} sent no block report since the failover, so excess erasure-coded units would pile "
        "up. Before Hadoop 3.3.2, HDFS may then delete needed units (HDFS-16420). First run "
        "`hdfs dfsadmin -triggerBlockReport HOST:IPC_PORT` for each, one at a time"
    )


def find_version_pitfalls(state: HdfsState) -> dict[str, Advice]:
    """Return what slows the balancer and mover of old versions. The keys are those of the plan's JSON output."""
    version = active_version(state)
    if version is None:
        return {}
    pitfalls = {}
    kinds = [volumes_by_type(d).keys() for d in state.datanodes or ()]
    fixed_in = "2.8.2" if release_line(version) == "2.8" else "2.7.4"
    if not at_least(version, fixed_in):
        pitfalls["threads"] = Advice("hdfs.balancer.mover_threads", fixed_in=fixed_in)
    if not at_least(version, "2.8"):
        pitfalls["bandwidth"] = Advice("hdfs.balancer.low_default_bandwidth")
    mixed = any(len(of_node) > 1 for of_node in kinds)
    if mixed and _may_have_ec_groups(state) and at_least(version, "3.0") and not at_least(version, "3.4"):
        pitfalls["mixed storage"] = Advice("hdfs.balancer.mixed_storage")
    if not at_least(version, "2.7.3") and len({kind for of_node in kinds for kind in of_node}) > 1:
        pitfalls["mover"] = Advice("hdfs.balancer.old_mover")
    return pitfalls


def explain_apparent_imbalance(state: HdfsState, threshold: float) -> dict[str, str]:
    """Explain why DataNodes may look unbalanced although the balancer has nothing to do."""
    nodes = [ensure_volume(d) for d in serving_datanodes(state)]
    reasons = _explain_usage_spread(nodes, threshold)
    non_dfs = {d.hostname: 100 * d.other_bytes / d.capacity_bytes for d in nodes}
    lowest = min(non_dfs.values(), default=0)
    filled = [name for name, percent in non_dfs.items() if percent - lowest > 2 * threshold]
    if filled and not at_least(active_version(state), "3.4"):
        reasons["other files"] = (
            f"other programs fill {format_list(filled, 3)}, which the balancer ignores before Hadoop 3.4. "
            f"See HDFS_NON_DFS_USE"
        )
    sizes = [d.capacity_bytes for d in nodes]
    if sizes and max(sizes) > SIZE_RATIO * min(sizes):
        reasons["sizes"] = "the DataNodes differ in size, and the balancer equalizes percentages, not bytes"
    if out := [d.hostname for d in live_datanodes(state) if d.admin_state != "normal"]:
        reasons["left out"] = (
            f"no block moves to {format_list(out, 3)}, which is out of service. See HDFS_DATANODE_LEAVING"
        )
    return reasons


def _explain_usage_spread(nodes: Sequence[DataNodeState], threshold: float) -> dict[str, str]:
    volumes_by_kind: dict[str, list[VolumeState]] = {}
    for d in nodes:
        for kind, volumes in volumes_by_type(d).items():
            volumes_by_kind.setdefault(kind, []).extend(volumes)
    by_type = {kind: _dfs_used_percent(volumes) for kind, volumes in sorted(volumes_by_kind.items())}
    by_node = [_dfs_used_percent(d.volumes) for d in nodes]
    if len(by_type) > 1 and max(by_type.values()) - min(by_type.values()) > threshold:
        usage = format_list(f"{kind} is {percent:.0f}% used" for kind, percent in by_type.items())
        advice = "Set a storage policy with `hdfs storagepolicies`, then run `hdfs mover -p DIR`"
        return {"storage types": f"{usage}, and the balancer moves nothing between storage types. {advice}"}
    if len(by_type) == 1 and max(by_node) - min(by_node) > threshold:
        usage = f"HDFS uses {min(by_node):.0f}% to {max(by_node):.0f}% of the DataNodes"
        return {
            "threshold": f"{usage}. The threshold applies on both sides of the average; a smaller --threshold moves "
            f"more"
        }
    return {}


def _dfs_used_percent(volumes: Collection[VolumeState]) -> float:
    return 100 * sum(v.used_bytes for v in volumes) / max(1, sum(v.capacity_bytes for v in volumes))


def _unreported_since_failover(state: HdfsState) -> tuple[str, ...]:
    # Old NameNodes report no block report times at all, which does not mean that the reports are late.
    return (
        unreported_since_failover(state) if any(d.block_report_age_s is not None for d in state.datanodes or ()) else ()
    )


def _may_have_ec_groups(state: HdfsState) -> bool:
    return state.ec_groups is not None and state.ec_groups.total != 0
