"""Diagnose why a decommission or maintenance makes no progress. The check, the plan and a stalled job share this.

The behavior is that of `DatanodeAdminManager`, its monitors, and `BlockPlacementPolicyDefault`.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator

from bdops.checks.advice import Advice, Hint, render_all
from bdops.components.hdfs.facts.nodes import active_namenodes, active_version
from bdops.components.hdfs.facts.placement import (
    DEFAULT_REPLICATION,
    degraded_blocks,
    irreplaceable_corrupt_files,
    is_replication_stalled,
    unreported_since_failover,
)
from bdops.components.hdfs.facts.status import STALE_S
from bdops.components.hdfs.facts.versions import at_least, release_line
from bdops.components.hdfs.operations.decommission.feasibility import address, diagnose_space, remaining_datanodes
from bdops.components.hdfs.state import DataNodeState, HdfsState, without_block_report

IN_PROGRESS = ("decommissioning", "entering_maintenance")
MAX_TRACKED_NODES = 100
"""The default of dfs.namenode.decommission.max.concurrent.tracked.nodes. Further DataNodes wait in a queue."""
SCAN_S = 3600
"""The NameNode has scanned the blocks of a leaving DataNode within this time. It scans 500,000 every 30 s."""

DataNodes = Collection[DataNodeState]


def diagnose_leaving(state: HdfsState, leaving: DataNodes) -> list[Advice]:
    """Name what these DataNodes are waiting for, or the next step if they are done."""
    in_progress = [d for d in leaving if d.admin_state in IN_PROGRESS]
    if blocker := next(_blockers(state, in_progress), None):
        return [blocker]
    if stuck := [d for d in leaving if is_replication_stalled(state, d)]:
        return [next(_placement_failures(state, stuck), Advice("hdfs.leaving.no_target"))]
    if any(_is_replicating(state, d) for d in leaving):
        return _diagnose_replication(state, in_progress)
    if cause := next(_idle_causes(state, in_progress), None):
        return [cause]
    if leaving and all(d.admin_state == "decommissioned" for d in leaving):
        return [Advice("hdfs.leaving.decommissioned")]
    return (
        [Advice("hdfs.leaving.in_maintenance")] if any(d.admin_state.endswith("maintenance") for d in leaving) else []
    )


def predict_stalls(state: HdfsState, addresses: Collection[str], *, permanent: bool) -> tuple[Hint, ...]:
    """Return what may delay these DataNodes (host:port), although the safety checks let them leave."""
    nodes = [d for d in state.datanodes or () if address(d) in addresses]
    in_progress = [d for d in nodes if d.admin_state in IN_PROGRESS]
    advice = [*diagnose_leaving(state, in_progress), *_blocked_queue(state, nodes), *_unresponsive(state, nodes)]
    if permanent:
        advice += _corrupt_replicas(state)
    if permanent and state.ec_groups and state.ec_groups.total:
        advice += _excess_replicas(state)
        if not at_least(active_version(state), "3.4"):
            advice += _empty_racks(state, nodes)
    return render_all(advice)


def is_blocked_by_open_files(datanode: DataNodeState) -> bool:
    """Return whether all blocks that are left on the DataNode belong to open files."""
    left = datanode.leaving
    return bool(left and left.open_files and left.open_files == left.low_redundancy)


def _blockers(state: HdfsState, nodes: DataNodes) -> Iterator[Advice]:
    """Yield the causes that apply whether or not replicas are being created."""
    yield from _blocked_queue(state, nodes)
    if nodes and any(n.safe_mode for n in active_namenodes(state)):
        yield Advice("hdfs.leaving.safe_mode")
    if _cannot_close_files(state, nodes):
        yield Advice("hdfs.leaving.cannot_close_files")
    if any(is_blocked_by_open_files(d) for d in nodes):
        hadoop2 = (active_version(state) or "").startswith("2.")
        yield Advice("hdfs.leaving.open_files_hadoop2" if hadoop2 else "hdfs.leaving.open_files")


def _placement_failures(state: HdfsState, nodes: DataNodes) -> Iterator[Advice]:
    """Yield the reasons why blocks are left but no replica is being created, the most certain first."""
    yield from _empty_racks(state, nodes)
    yield from _too_few_datanodes(state, nodes, certain=False)
    yield from _corrupt_replicas(state)
    yield from _lack_of_space(state, nodes)
    if (entering := sum(d.admin_state == "entering_maintenance" for d in nodes)) > 1:
        yield Advice("hdfs.leaving.too_many_in_maintenance", count=entering)
    yield from _unresponsive(state, nodes)
    yield from _excess_replicas(state)


def _diagnose_replication(state: HdfsState, nodes: DataNodes) -> list[Advice]:
    """Advise waiting, after any obstacle that the replication is going to meet."""
    obstacles = [*_too_few_datanodes(state, nodes, certain=True), *_lack_of_space(state, nodes)]
    advice = [*obstacles[:1], Advice("hdfs.leaving.replicating")]
    if not obstacles and state.ec_groups and state.ec_groups.low_redundancy:
        advice.append(Advice("hdfs.leaving.erasure_coded_bursts"))
    return advice


def _idle_causes(state: HdfsState, nodes: DataNodes) -> Iterator[Advice]:
    """Yield the reasons why DataNodes do not finish although no block is known to be left."""
    if dead := [d.name for d in nodes if not d.live and d.admin_state == "decommissioning"]:
        yield Advice("hdfs.leaving.dead", nodes=dead)
    yield from _missing_block_reports(state, nodes)
    if overdue := [
        d.name
        for d in nodes
        if d.live and (left := d.leaving) and left.low_redundancy == 0 and (left.for_s or 0) > SCAN_S
    ]:
        yield Advice("hdfs.leaving.monitor_stalled", nodes=overdue)


def _blocked_queue(state: HdfsState, nodes: DataNodes) -> Iterator[Advice]:
    already = (d for d in state.datanodes or () if d.admin_state in IN_PROGRESS)
    queued = {d.name: d for d in (*already, *nodes)}
    dead = sum(not d.live for d in queued.values())
    if dead and len(queued) > MAX_TRACKED_NODES:
        yield Advice("hdfs.leaving.queue_blocked", total=len(queued), dead=dead, tracked=MAX_TRACKED_NODES)


def _empty_racks(state: HdfsState, nodes: DataNodes) -> Iterator[Advice]:
    """Find racks that would be empty. HDFS still counts them when it spreads erasure-coded units (HDFS-16456)."""
    remaining = {d.rack for d in remaining_datanodes(state, {address(d) for d in nodes})}
    if remaining and (empty := sorted({d.rack for d in nodes if d.rack} - remaining)):
        yield Advice("hdfs.leaving.empty_rack", racks=empty)


def _too_few_datanodes(state: HdfsState, nodes: DataNodes, *, certain: bool) -> Iterator[Advice]:
    """Find files that need more DataNodes than stay. With `certain`, skip cases where HDFS settles for fewer."""
    if not any(d.admin_state == "decommissioning" for d in nodes):
        return
    remaining = len(remaining_datanodes(state, ()))
    if wide := [b for b in degraded_blocks(state, striped=True) if b.wanted > remaining]:
        wanted, files = max(b.wanted for b in wide), list(dict.fromkeys(b.file for b in wide))
        yield Advice("hdfs.leaving.too_few_for_erasure_coding", wanted=wanted, staying=remaining, files=files)
    wanted = max(
        (b.wanted for b in degraded_blocks(state, striped=False)), default=0 if certain else DEFAULT_REPLICATION
    )
    if remaining < (min(wanted, DEFAULT_REPLICATION) if certain else wanted):
        # Never suggest a replication factor of 1, with which the next disk failure loses data.
        cause = "hdfs.leaving.too_few_datanodes" if remaining > 1 else "hdfs.leaving.last_datanodes"
        yield Advice(cause, wanted=wanted, staying=remaining)


def _lack_of_space(state: HdfsState, nodes: DataNodes) -> Iterator[Advice]:
    addresses = {address(d) for d in nodes if d.admin_state == "decommissioning"}
    if addresses and (advice := diagnose_space(state, addresses, DEFAULT_REPLICATION)):
        yield advice


def _corrupt_replicas(state: HdfsState) -> Iterator[Advice]:
    if files := irreplaceable_corrupt_files(state):
        yield Advice("hdfs.leaving.corrupt_replicas", files=files)


def _unresponsive(state: HdfsState, nodes: DataNodes) -> Iterator[Advice]:
    if stale := [d.name for d in nodes if d.live and (d.contact_age_s or 0) > STALE_S]:
        yield Advice("hdfs.leaving.stale", nodes=stale)
    yield from _missing_block_reports(state, nodes)


def _missing_block_reports(state: HdfsState, nodes: DataNodes) -> Iterator[Advice]:
    if without_block_report(state) and (names := [d.name for d in nodes if d.live and d.block_report_age_s is None]):
        yield Advice("hdfs.leaving.no_block_report", nodes=names)


def _excess_replicas(state: HdfsState) -> Iterator[Advice]:
    if late := unreported_since_failover(state):
        yield Advice("hdfs.leaving.excess_replicas", nodes=late)


def _is_replicating(state: HdfsState, datanode: DataNodeState) -> bool:
    left = datanode.leaving
    return bool(datanode.live and left and left.low_redundancy and state.pending and state.pending.reconstruction)


def _cannot_close_files(state: HdfsState, nodes: DataNodes) -> bool:
    """Detect a deadlock of Hadoop before 2.7.4 and 2.8.2, where a block needs a replica in service to be complete."""
    version = active_version(state)
    if version is None or at_least(version, "2.8.2" if release_line(version) == "2.8" else "2.7.4"):
        return False
    return any(is_blocked_by_open_files(d) and d.leaving and d.leaving.only_copies for d in nodes)
