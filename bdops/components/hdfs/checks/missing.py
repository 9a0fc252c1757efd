"""The check of blocks without a good replica. Its advice exhausts every recovery before a file is deleted."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hdfs.checks.common import (
    blamed_per_file,
    unknown_in_safe_mode,
)
from bdops.components.hdfs.facts.nodes import (
    active_namenodes,
    live_datanodes,
)
from bdops.components.hdfs.facts.placement import (
    absent_datanodes,
    degraded_blocks,
    nearly_empty_datanodes,
    partially_reported,
    suspect_datanodes,
)
from bdops.components.hdfs.state import BlockState, HdfsState, datanode_at, name_of, without_block_report
from bdops.core.units import plural


def check_missing(state: HdfsState, limits: Limits) -> Verdict:
    assert state.replicated_blocks is not None
    count, single = state.replicated_blocks.missing, state.replicated_blocks.missing_rf1
    blocks = [b for b in degraded_blocks(state, striped=False) if b.missing]
    if blocks and not count and (verdict := evaluate_maintenance(state, blocks, limits["missing"])):
        return verdict
    metrics = (limits["missing"].metric(count), Metric("missing_rf1", single))
    severity = limits["missing"].severity(count)
    if not count:
        return Verdict("0 blocks missing", (), metrics, severity=severity)
    summary = f"{plural(count, 'block')} missing"
    if single:
        summary += f" ({single} with replication factor 1)"
    if state.corrupt_files and not state.corrupt_files.complete:
        summary += f"; the first {len(state.corrupt_files.paths)} files are listed"
    by_file = {b.file: b for b in blocks}
    findings = tuple(find_unreadable_files(state, by_file))
    return Verdict(summary, findings, metrics, severity=severity, advice=diagnose_missing(state, by_file.values()))


def evaluate_maintenance(state: HdfsState, blocks: Sequence[BlockState], threshold: Threshold) -> Verdict | None:
    """Report blocks that exist only on DataNodes in maintenance.

    Clients get no location for them, yet the NameNode does not count them as missing (BlockManager.createLocatedBlock).
    """
    nodes = tuple(sorted(name_of(state, d) for d in state.datanodes or () if d.admin_state == "in_maintenance"))
    if not nodes:
        return None
    severity, detail = threshold.severity(len(blocks)), "all replicas are on DataNodes in maintenance"
    return Verdict(
        f"{plural(len(blocks), 'block')} unreadable: {detail}",
        tuple(Finding(b.file, severity, f"{b.block}: {detail}", blamed_per_file(nodes)) for b in blocks),
        (threshold.metric(len(blocks)),),
        advice=[Advice("hdfs.missing.in_maintenance", nodes=nodes)],
    )


def find_unreadable_files(state: HdfsState, by_file: dict[str, BlockState]) -> Iterator[Finding]:
    suspects = blamed_per_file(_possible_holders(state))
    for path in dict.fromkeys((*(state.corrupt_files.paths if state.corrupt_files else ()), *by_file)):
        if block := by_file.get(path):
            holders = tuple(datanode_at(state, address) or address for address in block.corrupt_on)
            detail = f"{block.block}: 0 of {plural(block.wanted, 'replica')} good"
            yield Finding(path, Severity.CRITICAL, detail, holders or suspects)
        else:
            yield Finding(path, Severity.CRITICAL, "a block has no good replica", suspects)


def _possible_holders(state: HdfsState) -> tuple[str, ...]:
    """Return the DataNodes that may hold missing blocks. A healthy one does not, even while it is leaving."""
    healthy = {name_of(state, d) for d in live_datanodes(state) if not d.failed_volume_count} - set(
        without_block_report(state)
    )
    return tuple(name for name in suspect_datanodes(state) if name not in healthy) or partially_reported(state)


def diagnose_missing(state: HdfsState, blocks: Collection[BlockState]) -> list[Advice | None]:
    assert state.replicated_blocks is not None
    if pending := without_block_report(state):
        return [Advice("hdfs.missing.block_reports_pending", nodes=pending)]
    if partial := partially_reported(state):
        return [Advice("hdfs.missing.partial_block_report", nodes=partial)]
    if cause := diagnose_corruption(state, blocks) or diagnose_failed_volumes(state):
        return [cause]
    if _possible_holders(state) or not state.datanodes:
        return []
    all_single = state.replicated_blocks.missing_rf1 >= state.replicated_blocks.missing
    return [diagnose_without_failure(state), Advice("hdfs.missing.single_replica") if all_single else None]


def diagnose_corruption(state: HdfsState, blocks: Collection[BlockState]) -> Advice | None:
    """Recognize missing blocks whose replicas all exist, but are marked corrupt."""
    if not blocks or absent_datanodes(state) or any(len(b.corrupt_on) < max(b.wanted, 1) for b in blocks):
        return None
    if any(len(b.corrupt_on) == 1 for b in blocks):
        return Advice("hdfs.missing.only_replica_corrupt")
    return Advice("hdfs.missing.all_replicas_corrupt")


def diagnose_failed_volumes(state: HdfsState) -> Advice | None:
    failed = sorted(name_of(state, d) for d in live_datanodes(state) if d.failed_volume_count)
    return Advice("hdfs.missing.failed_volumes", nodes=failed) if failed and not absent_datanodes(state) else None


def diagnose_without_failure(state: HdfsState) -> Advice:
    """Explain missing blocks when no DataNode and no volume has failed."""
    if empty := nearly_empty_datanodes(state):
        return Advice("hdfs.missing.empty_datanodes", nodes=empty)
    if since := next((n.state_since for n in active_namenodes(state) if n.state_since), None):
        active_s = (state.taken_at - since).total_seconds()
        if any((d.block_report_age_s or 0) > active_s for d in live_datanodes(state)):
            return Advice("hdfs.missing.recent_failover", age=active_s)
    return Advice("hdfs.missing.no_datanode_down")


CHECKS: tuple[Check[HdfsState], ...] = (
    Check(
        "HDFS_MISSING_BLOCKS",
        unknown_in_safe_mode(check_missing),
        needs=("replicated_blocks",),
        uses=("datanodes", "degraded_blocks", "corrupt_files"),
        thresholds=(Threshold("missing", "", None, 1),),
    ),
)
