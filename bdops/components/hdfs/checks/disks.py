"""The check of the DataNodes' disks: failed, not mounted, or counted several times."""

from __future__ import annotations

from bdops.checks.model import Check, Limits, Metric, Severity, Verdict
from bdops.components.hdfs.checks.datanodes import finding_of, live_datanodes
from bdops.components.hdfs.facts.placement import not_mounted
from bdops.components.hdfs.facts.safe_mode import uncounted
from bdops.components.hdfs.facts.volumes import on_one_disk
from bdops.components.hdfs.state import HdfsState
from bdops.core.units import format_size, plural

ONE_DISK = (
    "run no balancer before this is mended: it takes that DataNode for nearly empty, and fills it. Decommission it, "
    "leave one folder of each disk in dfs.datanode.data.dir, then take it back. Are there several? One after another"
)
ON_HADOOP_2 = "replace the disk, then restart the DataNode: `bdops hdfs restart`. (`bdops hdfs disks` needs Hadoop 3)"


def _keep_disks(state: HdfsState) -> str | None:
    """Why no disk that failed is to be replaced yet; None where all blocks are known to have copies elsewhere."""
    replicated, striped = state.replicated_blocks, state.ec_groups
    why = None
    if replicated and replicated.missing:
        why = "see HDFS_MISSING_BLOCKS first"
    elif striped and striped.missing:
        why = "see HDFS_EC_GROUPS first"
    elif replicated is None or uncounted(state):
        why = "whether blocks are missing is not known yet"
    return f"keep the disk: {why}, for the last copy of a block may be on it" if why else None


def _volumes(state: HdfsState, limits: Limits) -> Verdict:
    findings = []
    failed = 0
    for d in live_datanodes(state):
        failed += d.failed_volume_count
        findings += [finding_of(state, d, Severity.WARNING, f"failed volume {path}") for path in d.failed_volumes]
        unnamed = d.failed_volume_count - len(d.failed_volumes)
        if unnamed > 0:
            findings.append(finding_of(state, d, Severity.WARNING, plural(unnamed, "failed volume")))
    small = not_mounted(state)
    findings += [
        finding_of(state, d, Severity.WARNING, f"volume {v.mount or v.uuid} has only {format_size(v.capacity_bytes)}")
        for d, v in small
    ]
    shared = [(d, len(group)) for d in live_datanodes(state) for group in on_one_disk(d)]
    findings += [
        finding_of(
            state, d, Severity.WARNING, f"{count} data folders are on one disk: HDFS counts its room {count} times"
        )
        for d, count in shared
    ]
    hint = ONE_DISK if shared else None
    if small and not failed:
        hint = (
            "see with `df` on that host whether a data disk is not mounted: the DataNode then fills the system's disk. "
            "Stop it, mount the disk, start it. If the volume is meant to be so small: mute this"
        )
    if failed:
        old = any(d.failed_volume_count and (d.version or "").startswith("2.") for d in live_datanodes(state))
        hint = _keep_disks(state) or hint or (ON_HADOOP_2 if old else None)
    summary = plural(failed, "failed volume") + (f", {len(small)} perhaps not mounted" if small else "")
    summary += f", {plural(len(shared), 'disk')} counted several times" if shared else ""
    return Verdict(summary, tuple(findings), (Metric("failed_volumes", failed, "", 1),), hint=hint)


CHECKS: tuple[Check[HdfsState], ...] = (
    Check("HDFS_VOLUME_FAILED", _volumes, needs=("datanodes",), uses=("replicated_blocks", "ec_groups", "namenodes")),
)
