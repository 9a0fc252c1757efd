"""Checks of disk space: in total, per DataNode and volume, used by other programs, and its balance."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hdfs.checks.common import (
    datanode_finding,
    unknown_because_of,
)
from bdops.components.hdfs.checks.upgrades import diagnose_unsafe_finalize
from bdops.components.hdfs.facts.nodes import (
    has_unfinalized_upgrade,
    in_rolling_upgrade,
    live_datanodes,
    serving_datanodes,
)
from bdops.components.hdfs.facts.placement import nearly_empty_datanodes
from bdops.components.hdfs.facts.volumes import (
    STORAGE_TYPES,
    datanodes_with_shared_disks,
    deduplicate_disks,
    used_percent,
    volumes_by_type,
)
from bdops.components.hdfs.operations.disks.moves import is_mostly_non_dfs
from bdops.components.hdfs.operations.rebalance.pitfalls import (
    BALANCER_THRESHOLD,
    MANY_DELETIONS,
    SMALLER_RATIO,
    diagnose_balancer_limit,
    find_obstacles,
    find_version_pitfalls,
)
from bdops.components.hdfs.state import (
    DataNodeState,
    HdfsState,
    VolumeState,
    name_of,
)
from bdops.core.units import format_list, format_size

HIGH_NON_DFS_PERCENT = 25
FILLING_PERCENT, UNEVEN_POINTS = 70, 50
"""A volume that is this full, and this far ahead of another one, fills up long before its DataNode does."""

Volumes = Sequence[tuple[DataNodeState, VolumeState]]


def _live_counted_once(state: HdfsState) -> list[DataNodeState]:
    return [deduplicate_disks(d) for d in live_datanodes(state)]


def _used_percent(storage: DataNodeState | VolumeState) -> float:
    return used_percent(storage.capacity_bytes, storage.remaining_bytes)


def _describe_usage(storage: DataNodeState | VolumeState) -> str:
    return f"{_used_percent(storage):.0f}% used, {format_size(storage.remaining_bytes)} left"


def check_capacity(state: HdfsState, limits: Limits) -> Verdict:
    nodes = [d for d in _live_counted_once(state) if d.admin_state == "normal"]
    capacity, remaining = sum(d.capacity_bytes for d in nodes), sum(d.remaining_bytes for d in nodes)
    if not capacity:
        cause = Advice("hdfs.capacity.no_volumes") if nodes else Advice("hdfs.capacity.no_datanodes")
        return Verdict("no live DataNode has any capacity", severity=Severity.CRITICAL, advice=[cause])
    percent = used_percent(capacity, remaining)
    severity = limits["used"].severity(percent)
    metrics = (limits["used"].metric(round(percent, 1)), Metric("remaining", remaining, "bytes"))
    if severity is Severity.OK and (full := tuple(find_full_storage_types(nodes, limits["used"]))):
        summary = f"{format_list(f.object for f in full)} nearly full; HDFS is {percent:.0f}% used in total"
        return Verdict(summary, full, metrics, advice=[Advice("hdfs.capacity.storage_type_full")])
    summary = f"HDFS is {percent:.0f}% used, {format_size(remaining)} of {format_size(capacity)} left"
    return Verdict(summary, (), metrics, severity=severity, advice=diagnose_capacity(state, nodes))


def find_full_storage_types(nodes: Sequence[DataNodeState], threshold: Threshold) -> Iterator[Finding]:
    """Find storage types that are full in a cluster with several types.

    New files for SSD or NVDIMM fall back to DISK (BlockStoragePolicySuite), so those types may be full on purpose.
    """
    volumes = [v for d in nodes for v in d.volumes if not v.failed]
    kinds = sorted(STORAGE_TYPES.keys() & {v.kind for v in volumes})
    if len(kinds) < 2:
        return
    for kind in kinds:
        capacity = sum(v.capacity_bytes for v in volumes if v.kind == kind)
        remaining = sum(v.remaining_bytes for v in volumes if v.kind == kind)
        percent = used_percent(capacity, remaining)
        severity = threshold.severity(percent)
        if STORAGE_TYPES[kind]:
            severity = Severity.WARNING if severity is Severity.CRITICAL else Severity.OK
        if severity is not Severity.OK:
            detail = f"{percent:.0f}% used, {format_size(remaining)} of {format_size(capacity)} left on all DataNodes"
            yield Finding(f"storage type {kind}", severity, detail)


def diagnose_capacity(state: HdfsState, nodes: Sequence[DataNodeState]) -> list[Advice | None]:
    """Name what keeps deleted files from freeing space."""
    if in_rolling_upgrade(state):
        return [diagnose_unsafe_finalize(state), Advice("hdfs.capacity.rolling_upgrade")]
    if has_unfinalized_upgrade(state):
        return [Advice("hdfs.capacity.unfinalized_upgrade")]
    if state.pending and state.pending.deletion > MANY_DELETIONS:
        return [Advice("hdfs.capacity.pending_deletions", blocks=state.pending.deletion)]
    if sum(d.other_bytes for d in nodes) > sum(d.used_bytes for d in nodes):
        return [Advice("hdfs.capacity.non_dfs")]
    paths = [b.path for b in state.backups or () if b.snapshots]
    return [Advice("hdfs.capacity.snapshots", paths=paths)] if paths else []


def check_full(state: HdfsState, limits: Limits) -> Verdict:
    threshold, nodes = limits["used"], _live_counted_once(state)
    findings, full_nodes, full_volumes, highest = [], [], [], 0.0
    for d in nodes:
        highest = max(highest, _used_percent(d))
        if (severity := threshold.severity(_used_percent(d))) is not Severity.OK:
            findings.append(datanode_finding(state, d, severity, f"all volumes: {_describe_usage(d)}"))
            full_nodes.append(d)
            continue
        for v in (v for v in d.volumes if not v.failed and v.kind in (None, *STORAGE_TYPES)):
            highest = max(highest, _used_percent(v))
            if (severity := threshold.severity(_used_percent(v))) is not Severity.OK:
                findings.append(datanode_finding(state, d, severity, f"volume {_volume_name(v)}: {_describe_usage(v)}"))
                full_volumes.append((d, v))
    summary, metrics = f"the fullest DataNode volume is {highest:.0f}% used", (threshold.metric(round(highest, 1)),)
    if not findings:
        return Verdict(summary, (), metrics, notices=notice_uneven_volumes(nodes))
    return Verdict(summary, tuple(findings), metrics, advice=diagnose_full(state, nodes, full_nodes, full_volumes))


def _volume_name(volume: VolumeState) -> str:
    name = volume.mount or volume.uuid
    return name if volume.kind in (None, "DISK") else f"{name} ({volume.kind})"


def diagnose_full(
    state: HdfsState, nodes: Sequence[DataNodeState], full_nodes: Sequence[DataNodeState], full_volumes: Volumes
) -> list[Advice | None]:
    full_names = {d.name for d in full_nodes}
    if all(d.name in full_names for d in nodes if d.admin_state == "normal"):
        non_dfs = any(_has_high_non_dfs_use(d) for d in nodes)
        return [Advice("hdfs.full.all_datanodes_non_dfs") if non_dfs else Advice("hdfs.full.all_datanodes")]
    if not full_nodes:
        return diagnose_full_volumes(full_volumes)
    affected = full_names | {d.name for d, _ in full_volumes}
    return [diagnose_full_datanodes(state, nodes, [d for d in nodes if d.name in affected and d.capacity_bytes])]


def diagnose_full_datanodes(
    state: HdfsState, nodes: Sequence[DataNodeState], full: Sequence[DataNodeState]
) -> Advice | None:
    """Explain when the balancer will not help. Before Hadoop 3.4 it ignores non-DFS use (HDFS-17037)."""
    average = sum(d.used_bytes for d in nodes) / max(1, sum(d.capacity_bytes for d in nodes))
    if full and all(
        d.used_bytes / d.capacity_bytes <= average + BALANCER_THRESHOLD and _has_high_non_dfs_use(d) for d in full
    ):
        return Advice("hdfs.full.non_dfs")
    return diagnose_balancer_limit(state, full)


def _has_high_non_dfs_use(datanode: DataNodeState) -> bool:
    return 100 * datanode.other_bytes >= HIGH_NON_DFS_PERCENT * datanode.capacity_bytes


def diagnose_full_volumes(full: Volumes) -> list[Advice | None]:
    """Advise on volumes that are full although their DataNodes are not."""
    if all(is_mostly_non_dfs(v) for _, v in full):
        return [Advice("hdfs.full.volume_non_dfs")]
    if not _has_target_volume(full):
        return [Advice("hdfs.full.only_volume_of_type")] if all(v.kind for _, v in full) else []
    if all((d.version or "").startswith("2.") for d, _ in full):
        return [Advice("hdfs.full.no_disk_balancer")]
    small = any(_is_small(d, v) for d, v in full)
    return [Advice("hdfs.full.disk_balancer"), Advice("hdfs.full.small_volumes") if small else None]


def _has_target_volume(full: Volumes) -> bool:
    uuids = {v.uuid for _, v in full}
    return any(
        other.kind == v.kind and other.uuid not in uuids and not other.failed for d, v in full for other in d.volumes
    )


def _is_small(datanode: DataNodeState, volume: VolumeState) -> bool:
    largest = max(other.capacity_bytes for other in datanode.volumes if other.kind == volume.kind)
    return volume.capacity_bytes < SMALLER_RATIO * largest


def notice_uneven_volumes(nodes: Sequence[DataNodeState]) -> list[Advice | None]:
    uneven = [(d, v) for d in nodes if d.admin_state == "normal" and (v := _find_filling_volume(d))]
    if not uneven:
        return []
    return [Advice("hdfs.full.uneven_volumes", nodes=[d.hostname for d, _ in uneven]), *diagnose_full_volumes(uneven)]


def _find_filling_volume(datanode: DataNodeState) -> VolumeState | None:
    """Return the fullest volume if another one of its type is far emptier. A small one may be unmounted."""
    for volumes in volumes_by_type(datanode).values():
        lowest = min((_used_percent(v) for v in volumes if not _is_small(datanode, v)), default=100.0)
        limit = max(FILLING_PERCENT, lowest + UNEVEN_POINTS)
        if filling := [v for v in volumes if _used_percent(v) >= limit and not is_mostly_non_dfs(v)]:
            return max(filling, key=_used_percent)
    return None


def check_non_dfs(state: HdfsState, limits: Limits) -> Verdict:
    """Report non-DFS use only where space is scarce, because a disk may be shared on purpose."""
    nodes = [d for d in _live_counted_once(state) if d.capacity_bytes]
    if not nodes:
        return unknown_because_of("HDFS_CAPACITY", "no live DataNode has any capacity")
    findings, highest = [], 0.0
    for d in nodes:
        percent = 100 * d.other_bytes / d.capacity_bytes
        highest = max(highest, percent)
        severity = limits["others"].severity(percent)
        if severity is not Severity.OK and limits["used"].severity(_used_percent(d)) is not Severity.OK:
            detail = (
                f"non-DFS used {format_size(d.other_bytes)} ({percent:.0f}%), DFS used {format_size(d.used_bytes)}, "
                f"{format_size(d.remaining_bytes)} left"
            )
            findings.append(datanode_finding(state, d, severity, detail))
    metrics = (limits["others"].metric(round(highest, 1)),)
    return Verdict(f"other programs use up to {highest:.0f}% of a DataNode's disks", tuple(findings), metrics)


def _peer_averages(nodes: Sequence[DataNodeState]) -> dict[str, float]:
    """Map each DataNode to the percentage used of all that share a storage type with it, as the balancer does."""
    kinds = {d.name: frozenset(volumes_by_type(d) or STORAGE_TYPES) for d in nodes}
    averages = {}
    for group in set(kinds.values()):
        peers = [d for d in nodes if group & kinds[d.name]]
        averages[group] = 100 * sum(d.used_bytes for d in peers) / sum(d.capacity_bytes for d in peers)
    return {name: averages[group] for name, group in kinds.items()}


def check_skew(state: HdfsState, limits: Limits) -> Verdict:
    nodes = [deduplicate_disks(d) for d in serving_datanodes(state)]
    if len(nodes) < 2:
        return Verdict("fewer than two DataNodes in service")
    averages = _peer_averages(nodes)
    findings, overfull, without_space, highest = [], [], [], 0.0
    for d in nodes:
        percent = 100 * d.used_bytes / d.capacity_bytes
        deviation = percent - averages[d.name]
        highest = max(highest, abs(deviation))
        if (-deviation - 100 * BALANCER_THRESHOLD) * d.capacity_bytes / 100 > d.remaining_bytes:
            without_space.append(name_of(state, d))
        if (severity := limits["deviation"].severity(abs(deviation))) is not Severity.OK:
            detail = f"{percent:.0f}% used by HDFS, {deviation:+.0f} points from the average of {averages[d.name]:.0f}%"
            findings.append(datanode_finding(state, d, severity, detail))
            if deviation > 0:
                overfull.append(d)
    return Verdict(
        f"DataNode usage deviates from the average by up to {highest:.0f} points",
        tuple(findings),
        (limits["deviation"].metric(round(highest, 1)),),
        advice=diagnose_skew(state, overfull, without_space) if findings else [],
    )


def diagnose_skew(
    state: HdfsState, overfull: Sequence[DataNodeState], without_space: Sequence[str]
) -> list[Advice | None]:
    if in_rolling_upgrade(state):
        return [Advice("hdfs.balancer.upgrade", code="HDFS_ROLLING_UPGRADE")]
    if has_unfinalized_upgrade(state):
        return [Advice("hdfs.balancer.upgrade", code="HDFS_UPGRADE")]
    if state.replicated_blocks and state.replicated_blocks.missing and nearly_empty_datanodes(state):
        return [Advice("hdfs.balancer.missing_blocks")]
    if without_space and not datanodes_with_shared_disks(state):
        return [Advice("hdfs.balancer.non_dfs", nodes=without_space)]
    return [
        diagnose_balancer_limit(state, overfull) or Advice("hdfs.balancer.run"),
        find_version_pitfalls(state).get("mover") if overfull else None,
        *find_obstacles(state).values(),
    ]


CHECKS: tuple[Check[HdfsState], ...] = (
    Check(
        "HDFS_CAPACITY",
        check_capacity,
        needs=("datanodes",),
        uses=("rolling_upgrade", "backups", "pending", "namenodes", "replicated_blocks", "ec_groups"),
        thresholds=(Threshold("used", "%", 80, 90),),
    ),
    Check(
        "HDFS_DATANODE_FULL",
        check_full,
        needs=("datanodes",),
        uses=("pending",),
        thresholds=(Threshold("used", "%", 92, 97),),
    ),
    Check(
        "HDFS_NON_DFS_USE",
        check_non_dfs,
        needs=("datanodes",),
        thresholds=(Threshold("others", "%", HIGH_NON_DFS_PERCENT, None), Threshold("used", "%", 80, None)),
    ),
    Check(
        "HDFS_SKEW",
        check_skew,
        needs=("datanodes",),
        uses=("rolling_upgrade", "pending", "namenodes", "replicated_blocks", "ec_groups"),
        thresholds=(Threshold("deviation", "%", 20, None),),
    ),
)
