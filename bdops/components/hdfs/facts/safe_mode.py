"""Why a NameNode is in safe mode, whether that ends by itself, and what is to be done. Pure.

The reason is in the NameNode's own words alone (FSNamesystem.getSafeModeTip, BlockManagerSafeMode). It says of every
safe mode of its start that it ends by itself, also when blocks are lost and it cannot.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Literal

from bdops.components.hdfs.facts.placement import half_reported
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.state import HdfsState, NameNodeState, unreported
from bdops.core.units import format_list, plural

Kind = Literal[
    "by hand",
    "low resources",
    "future blocks",
    "lost blocks",
    "half reported",
    "unread edits",
    "few datanodes",
    "starting",
    "unclear",
]
LEAVE = "`hdfs dfsadmin -safemode leave`"
_PROMISE = " Safe mode will be turned off automatically"
_WANTED_BLOCKS = re.compile(r"needs additional (\d+) blocks")
_WANTED_DATANODES = re.compile(r"needs an additional (\d+) live datanodes")


@dataclass(frozen=True, slots=True)
class SafeMode:
    """Why a NameNode is in safe mode (`detail`, in one line), what to do, and the DataNodes that it waits for."""

    kind: Kind
    detail: str
    advice: str
    waits_for: tuple[str, ...] = ()

    @property
    def may_end_by_itself(self) -> bool:
        return self.kind in ("starting", "unclear")


def safe_mode_of(view: HdfsView, node: NameNodeState) -> SafeMode | None:
    """Why this NameNode is in safe mode; None when it is not, or does not say."""
    if not node.safe_mode:
        return None
    said = one_line(node.safe_mode_reason or node.not_ready_reason)
    if "turned on manually" in said:
        return SafeMode("by hand", "somebody turned it on", f"ask who turned it on, and why; then {LEAVE}")
    if "Resources are low" in said:
        return SafeMode(
            "low resources",
            "the disk of a name directory was nearly full, and may still be; safe mode does not end by itself",
            _of_room(node),
        )
    if "in future" in said:
        return SafeMode("future blocks", said, _of_future_blocks(view))
    blocks, datanodes = _WANTED_BLOCKS.search(said), _WANTED_DATANODES.search(said)
    if blocks or datanodes:
        return _of_start(view, node, said, int(blocks[1]) if blocks else 0)
    if "turned off automatically" in said:
        return SafeMode("starting", said, "wait: it ends by itself")
    return SafeMode("unclear", said or "no reason given", "read the NameNode's log before you leave it")


def _of_room(node: NameNodeState) -> str:
    """What ends safe mode for want of room. It stays where more disks are asked for than there are (HDFS-16697)."""
    if node.failed_name_dirs:
        return (
            f"bring back {format_list(node.failed_name_dirs)} first: a directory that was given up has no room to the "
            f"NameNode, see HDFS_NAME_DIR_FAILED; then {LEAVE}"
        )
    return (
        "make room on the disks of the NameNode's directories; `Space available on volume` in its log names the one. "
        f"Then {LEAVE}. If it comes back though there is room: dfs.namenode.resource.checked.volumes.minimum is more "
        "than the disks that the NameNode has, or dfs.namenode.resource.du.reserved more than their room"
    )


def _of_future_blocks(view: HdfsView) -> str:
    """DataNodes have newer blocks than the NameNode has heard of (BlockManagerSafeMode.checkBlocksWithFutureGS)."""
    advice = (
        "do not force it to end: the NameNode would delete the newer blocks. Start it with its newest image and edits: "
        "it has older ones than the DataNodes' blocks"
    )
    if strange := view.strange_datanodes:
        advice += (
            f". Or the blocks are not of this cluster: see whose DataNodes {format_list(strange)} are, for "
            f"the inventory "
            "does not know them; stop those of a copy or a former cluster, then restart the NameNode"
        )
    return advice


def _of_start(view: HdfsView, node: NameNodeState, said: str, lacking: int) -> SafeMode:
    """It waits for blocks or DataNodes: in vain when all have reported."""
    away = sorted(n for n in view.of_role("datanode") if view.how(n) != "up" and n not in view.elsewhere)
    live, reported = node.live_datanodes, node.reported_datanodes
    if view.state.datanodes is None or live is None or reported is None or not view.of_role("datanode"):
        return SafeMode("starting", said, "see that all DataNodes run: `bdops hdfs datanodes`")
    if away:
        stopped = [n for n in away if view.how(n) != "unheard"]
        advice = (
            f"start the DataNodes: {format_list(stopped)}. If they are gone for good: take them out of the "
            f"inventory, and "
            "check again"
            if stopped
            else "wait: the DataNodes run, and have not reached the NameNode yet. If that lasts for ten minutes, see "
            "HDFS_DATANODE_MISSING and HDFS_DATANODE_DEAD. Do not force it to end: no block would be there"
        )
        return SafeMode("starting", f"{said} Not there: {format_list(away)}", advice, tuple(away))
    if node.state == "active" and (late := unreported(view.state)):
        advice = (
            f"wait for the block reports of {format_list(late)}; if they do not come, the logs there say "
            f"why: one that is "
            "larger than ipc.maximum.data.length is refused again and again"
        )
        return SafeMode("starting", said, advice, late)
    if reported < live or live < len(view.of_role("datanode")):
        return SafeMode("starting", said, "wait: DataNodes are still reporting their blocks")
    if lacking and node.state != "active" and not _active_lacks_some(view):
        return _of_standby(view, said, lacking)
    if lacking and node.state == "active" and (half := half_reported(view.state)):
        return SafeMode(
            "half reported",
            f"{said} The NameNode knows of few blocks of {format_list(half)} for what is on the disks there",
            f"restart {format_list(half)}: it may not have heard of all volumes. Delete nothing before that",
            half,
        )
    if lacking:
        return SafeMode(
            "lost blocks",
            f"it cannot end by itself: all {plural(live, 'DataNode')} have reported, and at least "
            f"{plural(lacking, 'block')} are on none of them",
            "find the disks or DataNodes that had the blocks: `bdops hdfs blocks --missing` names the files. If they "
            f"are lost for good: {LEAVE}, then restore or delete these files",
        )
    return SafeMode(
        "few datanodes",
        f"it cannot end by itself: {said.partition(_PROMISE)[0]}",
        "add DataNodes, or lower dfs.namenode.safemode.min.datanodes",
    )


def _active_lacks_some(view: HdfsView) -> bool:
    """Whether the active NameNode, which knows all edits, lacks blocks too, or does not count them yet."""
    counted = view.state.replicated_blocks
    return any(view.namenodes[a].safe_mode or counted is None or counted.missing for a in view.active)


def _of_standby(view: HdfsView, said: str, lacking: int) -> SafeMode:
    """A standby reads the last edits when it becomes active: until then it misses the blocks of files deleted since."""
    if view.active:
        return SafeMode("starting", said, "wait: it has edits to read, and counts files that were deleted since")
    return SafeMode(
        "unread edits",
        f"it waits for {plural(lacking, 'block')} that no DataNode has; they may be of files that were deleted since: "
        "a standby has not read the last edits",
        "one NameNode must become active. Where dfs.ha.nn.not-become-active-in-safemode is set, none does in safe "
        f"mode: {LEAVE}, and set it to false",
    )


def uncounted(state: HdfsState) -> str | None:
    """Why no trouble in the NameNode's counts of blocks means nothing; None when it does.

    A NameNode begins to count with the end of the safe mode of its start (BlockManager.initializeReplQueues).
    """
    for node in state.namenodes or ():
        if node.state == "active" and node.safe_mode:
            return f"{node.instance} is in safe mode, and does not count blocks in trouble before that has ended"
    return None


def one_line(text: str | None) -> str:
    """What a NameNode says, without its line breaks."""
    return " ".join((text or "").removeprefix("Safe mode is ON.").split())
