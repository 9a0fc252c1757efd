"""The check of DataNode volumes that have failed, are not mounted, or share a disk."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Limits, Metric, Severity, Verdict
from bdops.components.hdfs.checks.common import (
    datanode_finding,
)
from bdops.components.hdfs.facts.nodes import (
    live_datanodes,
)
from bdops.components.hdfs.facts.placement import possibly_unmounted_volumes
from bdops.components.hdfs.facts.safe_mode import why_counts_invalid
from bdops.components.hdfs.facts.volumes import shared_disk_groups
from bdops.components.hdfs.state import (
    DataNodeState,
    HdfsState,
)
from bdops.core.units import format_size, plural


def check_volumes(state: HdfsState, limits: Limits) -> Verdict:
    live = live_datanodes(state)
    failed_count = sum(d.failed_volume_count for d in live)
    failed = [(d, detail) for d in live for detail in describe_failed_volumes(d)]
    small = [
        (d, f"volume {v.mount or v.uuid} has only {format_size(v.capacity_bytes)}")
        for d, v in possibly_unmounted_volumes(state)
    ]
    shared = [
        (d, f"{len(group)} data directories share one disk, so HDFS counts its capacity {len(group)} times")
        for d in live
        for group in shared_disk_groups(d)
    ]
    counts = (
        plural(failed_count, "failed volume") if failed_count or not (small or shared) else None,
        f"{plural(len(small), 'volume')} possibly not mounted" if small else None,
        f"{plural(len(shared), 'disk')} counted several times" if shared else None,
    )
    return Verdict(
        ", ".join(filter(None, counts)),
        tuple(datanode_finding(state, d, Severity.WARNING, detail) for d, detail in (*failed, *small, *shared)),
        (Metric("failed_volumes", failed_count, "", 1),),
        advice=[
            diagnose_failed(state) if failed_count else None,
            Advice("hdfs.volume.not_mounted") if small and not failed_count else None,
            Advice("hdfs.volume.shared_disk") if shared else None,
        ],
    )


def describe_failed_volumes(datanode: DataNodeState) -> Iterator[str]:
    yield from (f"failed volume {path}" for path in datanode.failed_volumes)
    if (unnamed := datanode.failed_volume_count - len(datanode.failed_volumes)) > 0:
        yield plural(unnamed, "failed volume")


def diagnose_failed(state: HdfsState) -> Advice | None:
    """Warn against replacing a failed disk unless every block is known to have a replica elsewhere."""
    if any(counts and counts.missing for counts in (state.replicated_blocks, state.ec_groups)):
        return Advice("hdfs.volume.missing_blocks")
    if state.replicated_blocks is None or why_counts_invalid(state):
        return Advice("hdfs.volume.blocks_unknown")
    if any(d.failed_volume_count and (d.version or "").startswith("2.") for d in live_datanodes(state)):
        return Advice("hdfs.volume.hadoop2")
    return None


CHECKS: tuple[Check[HdfsState], ...] = (
    Check(
        "HDFS_VOLUME_FAILED", check_volumes, needs=("datanodes",), uses=("replicated_blocks", "ec_groups", "namenodes")
    ),
)
