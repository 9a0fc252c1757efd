"""Diagnose why a NameNode is in safe mode, and whether that ends automatically.

The reason is available only as text (FSNamesystem.getSafeModeTip, BlockManagerSafeMode). The NameNode claims that every
startup safe mode ends automatically, even when blocks are lost and it cannot.
"""

from __future__ import annotations

import re
from dataclasses import dataclass

from bdops.checks.advice import Advice
from bdops.components.hdfs.facts.nodes import active_namenodes
from bdops.components.hdfs.facts.placement import partially_reported
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.state import HdfsState, NameNodeState, without_block_report
from bdops.core.units import format_list, plural

_AUTOMATIC_END = " Safe mode will be turned off automatically"
_NEEDED_BLOCKS = re.compile(r"needs additional (\d+) blocks")
_NEEDED_DATANODES = re.compile(r"needs an additional (\d+) live datanodes")


@dataclass(frozen=True, slots=True)
class SafeMode:
    """The reason for safe mode in one line, the advice, and the DataNodes that the NameNode waits for."""

    detail: str
    advice: Advice
    waits_for: tuple[str, ...] = ()
    may_end_automatically: bool = False


def diagnose_safe_mode(view: HdfsView, node: NameNodeState) -> SafeMode | None:
    """Return the diagnosis, or None unless the NameNode reports that it is in safe mode."""
    if not node.safe_mode:
        return None
    reason = one_line(node.safe_mode_reason or node.not_ready_reason)
    if "turned on manually" in reason:
        return SafeMode("turned on manually", Advice("hdfs.safe_mode.manual"))
    if "Resources are low" in reason:
        detail = "the disk of a name directory was nearly full; safe mode does not end automatically"
        if node.failed_name_dirs:  # The NameNode treats a failed directory as full.
            return SafeMode(detail, Advice("hdfs.safe_mode.failed_name_dirs", paths=node.failed_name_dirs))
        return SafeMode(detail, Advice("hdfs.safe_mode.low_resources"))
    if "in future" in reason:  # BlockManagerSafeMode.checkBlocksWithFutureGS
        if view.unknown_datanodes:
            return SafeMode(reason, Advice("hdfs.safe_mode.foreign_datanodes", nodes=view.unknown_datanodes))
        return SafeMode(reason, Advice("hdfs.safe_mode.future_blocks"))
    blocks = _NEEDED_BLOCKS.search(reason)
    if blocks or _NEEDED_DATANODES.search(reason):
        lacking = int(blocks[1]) if blocks else 0
        return _diagnose_pending_reports(view, node, reason) or _diagnose_after_reports(view, node, reason, lacking)
    if "turned off automatically" in reason:
        return _transient(reason, Advice("hdfs.safe_mode.ending"))
    return _transient(reason or "no reason reported", Advice("hdfs.safe_mode.unknown_reason"))


def _transient(detail: str, advice: Advice, waits_for: tuple[str, ...] = ()) -> SafeMode:
    return SafeMode(detail, advice, waits_for, may_end_automatically=True)


def _diagnose_pending_reports(view: HdfsView, node: NameNodeState, reason: str) -> SafeMode | None:
    """Recognize a starting NameNode that may still receive block reports."""
    datanodes, live, reported = view.names_by_role("datanode"), node.live_datanodes, node.reported_datanodes
    if view.state.datanodes is None or live is None or reported is None or not datanodes:
        return _transient(reason, Advice("hdfs.safe_mode.check_datanodes"))
    if absent := tuple(sorted(n for n in datanodes if view.availability(n) != "up" and n not in view.on_other_port)):
        down = [n for n in absent if view.availability(n) != "unheard"]
        advice = (
            Advice("hdfs.safe_mode.datanodes_down", nodes=down)
            if down
            else Advice("hdfs.safe_mode.datanodes_unregistered")
        )
        return _transient(f"{reason} Absent: {format_list(absent)}", advice, absent)
    if node.state == "active" and (late := without_block_report(view.state)):
        return _transient(reason, Advice("hdfs.safe_mode.block_reports_pending", nodes=late), late)
    if reported < live or live < len(datanodes):
        return _transient(reason, Advice("hdfs.safe_mode.reporting"))
    return None


def _diagnose_after_reports(view: HdfsView, node: NameNodeState, reason: str, lacking: int) -> SafeMode:
    """Explain a startup safe mode that lasts although all DataNodes have reported."""
    if not lacking:
        detail = f"it cannot end automatically: {reason.partition(_AUTOMATIC_END)[0]}"
        return SafeMode(detail, Advice("hdfs.safe_mode.too_few_datanodes"))
    blocks = plural(lacking, "block")
    if node.state != "active" and not _active_may_lack_blocks(view):
        # Until a standby has applied the last edits, it expects the blocks of files that were deleted since.
        if view.active:
            return _transient(reason, Advice("hdfs.safe_mode.standby_catching_up"))
        detail = (
            f"it waits for {blocks} that no DataNode has, possibly of files deleted in edits that it has not applied"
        )
        return SafeMode(detail, Advice("hdfs.safe_mode.standby_without_active"))
    if node.state == "active" and (partial := partially_reported(view.state)):
        detail = f"{reason} The NameNode knows too few blocks for the data on {format_list(partial)}"
        return SafeMode(detail, Advice("hdfs.safe_mode.partial_block_report", nodes=partial), partial)
    detail = f"it cannot end automatically: all DataNodes have reported, and none has the {blocks} that it needs"
    return SafeMode(detail, Advice("hdfs.safe_mode.lost_blocks"))


def _active_may_lack_blocks(view: HdfsView) -> bool:
    counts = view.state.replicated_blocks
    return any(view.namenodes[name].safe_mode or counts is None or counts.missing for name in view.active)


def why_counts_invalid(state: HdfsState) -> str | None:
    """Explain why block counts of zero mean nothing, or return None if they are valid.

    A NameNode starts counting when it leaves its startup safe mode (BlockManager.initializeReplQueues).
    """
    for node in active_namenodes(state):
        if node.safe_mode:
            return f"{node.instance} is in safe mode, and does not count damaged blocks yet"
    return None


def one_line(text: str | None) -> str:
    """Return a NameNode's message without its safe mode prefix and line breaks."""
    return " ".join((text or "").removeprefix("Safe mode is ON.").split())
