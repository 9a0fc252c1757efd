"""Checks of corrupt replicas, under-replicated blocks, erasure-coded groups and pending work."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict, worst
from bdops.components.hdfs.checks.causation import EC_GROUPS_LOST
from bdops.components.hdfs.checks.common import (
    blamed_per_file,
    unknown_in_safe_mode,
)
from bdops.components.hdfs.checks.missing import diagnose_failed_volumes
from bdops.components.hdfs.facts.nodes import (
    live_datanodes,
)
from bdops.components.hdfs.facts.placement import (
    absent_datanodes,
    count_targets,
    degraded_blocks,
    irreplaceable_corrupt_files,
    nearly_empty_datanodes,
    partially_reported,
    suspect_datanodes,
)
from bdops.components.hdfs.state import (
    BlockState,
    HdfsState,
    datanode_at,
)
from bdops.core.units import plural


def check_corrupt(state: HdfsState, limits: Limits) -> Verdict:
    assert state.replicated_blocks is not None
    count = state.replicated_blocks.corrupt
    severity = limits["corrupt"].severity(count)
    stuck = irreplaceable_corrupt_files(state)
    return Verdict(
        f"{plural(count, 'block')} with a corrupt replica",
        find_corrupt_files(state, severity) if count else (),
        (limits["corrupt"].metric(count),),
        severity=severity,
        advice=[Advice("hdfs.corrupt.no_target", files=stuck) if stuck else None],
    )


def find_corrupt_files(state: HdfsState, severity: Severity) -> tuple[Finding, ...]:
    findings = []
    for block in degraded_blocks(state, striped=False):
        if holders := tuple(datanode_at(state, address) or address for address in block.corrupt_on):
            detail = f"{block.block}: corrupt on {', '.join(holders)}, {block.live} of {block.wanted} replicas good"
            findings.append(Finding(block.file, severity, detail, holders))
    named = {f.object for f in findings}
    paths = state.corrupt_files.paths if state.corrupt_files else ()
    findings += [Finding(path, severity, "a block has no good replica") for path in paths if path not in named]
    # If the NameNode does not report which replicas are corrupt, name the files that lack replicas.
    return tuple(findings) or _findings_by_file(state, _under_replicated_blocks(state), severity, ())


def check_under_replicated(state: HdfsState, limits: Limits) -> Verdict:
    assert state.replicated_blocks is not None
    count = state.replicated_blocks.low_redundancy
    low, last = limits["low_redundancy"], limits["one_copy_left"]
    at_risk = _count_at_risk(state, state.replicated_blocks.highest_priority, striped=False)
    severity = worst((low.severity(count), last.severity(at_risk)))
    if severity is Severity.CRITICAL and _is_only_leaving(state, striped=False):
        severity = Severity.WARNING
    findings = (
        _findings_by_file(state, _under_replicated_blocks(state), severity, suspect_datanodes(state)) if count else ()
    )
    return Verdict(
        summarize_under_replicated(state, count, at_risk),
        findings,
        (low.metric(count), last.metric(at_risk)),
        severity=severity,
        advice=[diagnose_under_replicated(state) if count else None],
    )


def summarize_under_replicated(state: HdfsState, count: int, at_risk: int) -> str:
    blocks = plural(count, "block")
    if count and _is_only_misplaced(state) and not _excess_replication(state, striped=False):
        return f"{blocks} fully replicated, but on too few racks"
    if _is_only_leaving(state, striped=False):
        return f"{blocks} under-replicated only because DataNodes are leaving service"
    return f"{blocks} under-replicated, {at_risk} with one replica left" if at_risk else f"{blocks} under-replicated"


def diagnose_under_replicated(state: HdfsState) -> Advice | None:
    assert state.replicated_blocks is not None
    if wanted := _excess_replication(state, striped=False):
        return Advice("hdfs.under_replicated.too_few_datanodes", wanted=wanted, datanodes=count_targets(state))
    if _is_only_misplaced(state):
        return Advice("hdfs.under_replicated.misplaced")
    if state.replicated_blocks.corrupt >= state.replicated_blocks.low_redundancy:
        return Advice("hdfs.under_replicated.corrupt_replicas")
    if _is_explained_by_leaving(state):
        return Advice("hdfs.under_replicated.decommissioning")
    if not state.datanodes or suspect_datanodes(state):
        return None
    if partial := partially_reported(state):
        return Advice("hdfs.under_replicated.partial_block_report", nodes=partial)
    if empty := nearly_empty_datanodes(state):
        return Advice("hdfs.under_replicated.empty_datanodes", nodes=empty)
    return Advice("hdfs.under_replicated.no_datanode_down")


def check_ec_groups(state: HdfsState, limits: Limits) -> Verdict:
    assert state.ec_groups is not None
    groups = state.ec_groups
    counts = {
        "missing": groups.missing,
        "low_redundancy": groups.low_redundancy,
        "no_parity_left": _count_at_risk(state, groups.highest_priority, striped=True),
        "corrupt": groups.corrupt,
    }
    severity = worst(limits[name].severity(count) for name, count in counts.items())
    if severity is Severity.CRITICAL and not groups.missing and _is_only_leaving(state, striped=True):
        severity = Severity.WARNING
    damaged = degraded_blocks(state, striped=True) if groups.missing or groups.low_redundancy or groups.corrupt else []
    findings = _findings_by_file(state, damaged, severity, suspect_datanodes(state))
    return Verdict(
        f"erasure-coded groups: {groups.missing} lost, {groups.low_redundancy} with too few units, "
        f"{groups.corrupt} with a corrupt unit",
        tuple(replace(finding, cause=EC_GROUPS_LOST) for finding in findings) if groups.missing else findings,
        tuple(limits[name].metric(count, f"ec_{name}") for name, count in counts.items()),
        severity=severity,
        advice=[diagnose_ec_groups(state)],
    )


def diagnose_ec_groups(state: HdfsState) -> Advice | None:
    assert state.ec_groups is not None
    if state.ec_groups.missing and (failed := diagnose_failed_volumes(state)):
        return failed
    if wanted := _excess_replication(state, striped=True):
        return Advice("hdfs.ec_groups.too_few_datanodes", wanted=wanted, datanodes=count_targets(state))
    only_degraded = state.ec_groups.low_redundancy and not state.ec_groups.missing
    if _is_only_leaving(state, striped=True) or (only_degraded and _is_explained_by_leaving(state)):
        return Advice("hdfs.under_replicated.decommissioning")
    if only_degraded and state.datanodes and not suspect_datanodes(state):
        return Advice("hdfs.ec_groups.no_datanode_down")
    return None


def check_pending(state: HdfsState, limits: Limits) -> Verdict:
    assert state.pending is not None
    pending, reconstruction, deletion = state.pending, limits["reconstruction"], limits["deletion"]
    reconstruction_severity = reconstruction.severity(pending.reconstruction)
    return Verdict(
        f"{plural(pending.reconstruction, 'block')} pending replication, {pending.deletion} pending deletion",
        (),
        (reconstruction.metric(pending.reconstruction), deletion.metric(pending.deletion)),
        severity=worst((reconstruction_severity, deletion.severity(pending.deletion))),
        advice=[Advice("hdfs.pending.deletions") if reconstruction_severity is Severity.OK else None],
    )


def _under_replicated_blocks(state: HdfsState) -> list[BlockState]:
    return [b for b in degraded_blocks(state, striped=False) if b.under_replicated and not b.missing]


def _findings_by_file(
    state: HdfsState, blocks: Iterable[BlockState], severity: Severity, suspects: tuple[str, ...]
) -> tuple[Finding, ...]:
    """Return one finding per file. It blames the holders of corrupt replicas, or else the `suspects`."""
    by_file: dict[str, list[BlockState]] = {}
    for block in blocks:
        by_file.setdefault(block.file, []).append(block)
    findings = []
    for file, file_blocks in by_file.items():
        weakest = min(file_blocks, key=lambda b: b.live)
        noun = "units" if weakest.striped else "replicas"
        detail = (
            f"{plural(len(file_blocks), 'block')}, worst {weakest.block}: {weakest.live} of {weakest.wanted} {noun}"
        )
        if weakest.leaving:
            detail += f" and {weakest.leaving} on leaving DataNodes"
        holders = dict.fromkeys(datanode_at(state, address) or address for b in file_blocks for address in b.corrupt_on)
        findings.append(Finding(file, severity, detail, tuple(holders) or blamed_per_file(suspects)))
    return tuple(findings)


def _count_at_risk(state: HdfsState, reported: int | None, *, striped: bool) -> int:
    """Count the blocks that the next failure may destroy. NameNodes report that only since Hadoop 3.2."""
    if reported is not None:
        return reported
    return sum(1 for b in degraded_blocks(state, striped=striped) if not b.missing and b.live + b.leaving <= b.needed)


def _excess_replication(state: HdfsState, *, striped: bool) -> int | None:
    """Return the highest replication factor or group width if it exceeds the DataNodes although none is absent."""
    wanted = max((b.wanted for b in degraded_blocks(state, striped=striped)), default=0)
    return (
        wanted
        if state.datanodes is not None and wanted > count_targets(state) and not absent_datanodes(state)
        else None
    )


def _is_only_leaving(state: HdfsState, *, striped: bool) -> bool:
    """Return whether every degraded block has all its replicas if those on leaving DataNodes count."""
    if state.degraded_blocks is None or not state.degraded_blocks.complete:
        return False
    blocks = degraded_blocks(state, striped=striped)
    return bool(blocks) and all(b.live + b.leaving >= b.wanted for b in blocks)


def _is_explained_by_leaving(state: HdfsState) -> bool:
    """Return whether some DataNodes are leaving service, and no DataNode or disk has failed."""
    live = live_datanodes(state)
    leaving = any(d.admin_state in ("decommissioning", "entering_maintenance") for d in live)
    return leaving and not absent_datanodes(state) and not any(d.failed_volume_count for d in live)


def _is_only_misplaced(state: HdfsState) -> bool:
    """Return whether all under-replicated blocks have their replicas, but on too few racks.

    Before Hadoop 3.4 the NameNode does not count these separately, so a complete scan must have found no others.
    """
    counts, scan = state.replicated_blocks, state.degraded_blocks
    if counts is None or suspect_datanodes(state):
        return False
    if counts.badly_distributed is not None:
        return counts.badly_distributed >= counts.low_redundancy
    racks = {d.rack for d in live_datanodes(state)}
    return bool(len(racks) > 1 and scan and scan.complete and scan.scanned_files and not scan.blocks)


CHECKS: tuple[Check[HdfsState], ...] = (
    Check(
        "HDFS_CORRUPT_REPLICAS",
        unknown_in_safe_mode(check_corrupt),
        needs=("replicated_blocks",),
        uses=("datanodes", "degraded_blocks", "corrupt_files"),
        thresholds=(Threshold("corrupt", "", 1, None),),
    ),
    Check(
        "HDFS_UNDER_REPLICATED",
        unknown_in_safe_mode(check_under_replicated),
        needs=("replicated_blocks",),
        uses=("datanodes", "degraded_blocks"),
        thresholds=(Threshold("low_redundancy", "", 1, None), Threshold("one_copy_left", "", None, 1)),
    ),
    Check(
        "HDFS_EC_GROUPS",
        unknown_in_safe_mode(check_ec_groups),
        needs=("ec_groups",),
        uses=("datanodes", "degraded_blocks"),
        thresholds=(
            Threshold("missing", "", None, 1),
            Threshold("low_redundancy", "", 1, None),
            Threshold("no_parity_left", "", None, 1),
            Threshold("corrupt", "", 1, None),
        ),
    ),
    Check(
        "HDFS_PENDING",
        check_pending,
        needs=("pending",),
        thresholds=(Threshold("reconstruction", "", 10_000, None), Threshold("deletion", "", 1_000_000, None)),
    ),
)
