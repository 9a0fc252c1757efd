"""Preview a decommission or maintenance, and run its safety checks on a saved state."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from bdops.components.hdfs.facts.placement import DEFAULT_REPLICATION
from bdops.components.hdfs.facts.volumes import used_percent
from bdops.components.hdfs.gates.stop import gate_facts
from bdops.components.hdfs.operations.decommission import feasibility, replication
from bdops.components.hdfs.operations.decommission.stalls import predict_stalls
from bdops.components.hdfs.operations.decommission.steps import MAINTENANCE, DecommissionArgs
from bdops.components.hdfs.operations.decommission.stop import after_decommission
from bdops.components.hdfs.state import BlockState, HdfsState, name_of
from bdops.core.gate import Reason, evaluate
from bdops.core.plan import Target
from bdops.core.report import Column, Report, Table
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_size, plural


def preview_report(state: HdfsState, target: Target) -> Report:
    """Report how full the remaining DataNodes will be, and what may delay the operation."""
    request = step_arguments(target, DecommissionArgs)
    stay = feasibility.remaining_datanodes(state, request.datanodes)
    summary = f"{plural(len(stay), 'DataNode stays', 'DataNodes stay')} in service"
    if request.for_s is None:
        leaving = (d for d in state.datanodes or () if feasibility.address(d) in request.datanodes)
        size = sum(d.used_bytes for d in leaving if d.live and d.admin_state != "decommissioned")
        capacity, free = sum(d.capacity_bytes for d in stay), sum(d.remaining_bytes for d in stay)
        summary = (
            f"at most {format_size(size)} to copy; {summary}, {used_percent(capacity, free):.0f}% full now and "
            f"{used_percent(capacity, free - size):.0f}% afterwards"
        )
    notes = [{"note": str(hint)} for hint in predict_stalls(state, request.datanodes, permanent=request.for_s is None)]
    tables = (Table(name="notes", columns=(Column("note", "possible delay"),), rows=notes),) if notes else ()
    return Report(summary=summary, tables=tables)


def obstacles(state: HdfsState, target: Target) -> tuple[Reason, ...]:
    """Run the safety checks of the operation, and of a subsequent stop, on a saved state."""
    request = step_arguments(target, DecommissionArgs)
    copies = _default_replication(state) if request.for_s is None else None
    lowered = replication.after_replication_change(state, request.datanodes, request.fewer)
    reasons = [
        reason
        for nameservice in (lowered, *lowered.beside)
        for reason in feasibility.obstacles(
            nameservice, request.datanodes, copies=copies, written=list(_open_blocks(nameservice))
        )
    ]
    if request.taken_down:
        reasons += evaluate(gate_facts(after_decommission(state, request.taken_down)), request.taken_down).reasons
    return tuple(reasons)


def describe_unchecked(state: HdfsState, action: str) -> str:
    """Describe what a saved state lacks for these safety checks."""
    if action == MAINTENANCE:
        return "whether the NameNodes have the JSON hosts file that a maintenance needs, and most open files"
    return (
        f"the hosts files, most open files, and dfs.replication, which is assumed to be {_default_replication(state)}"
    )


def replication_change(
    state: HdfsState, instances: Collection[str], copies: int
) -> replication.ReplicationChange | None:
    """Return the replication change for the sample files that a saved state names.

    Raises Refused if it would not help.
    """
    wanted = (state.survey.wanted if state.survey else None) or ()
    blocks = (
        BlockState(file=file, block="", length_bytes=0, wanted=group.copies, live=group.copies, striped=group.striped)
        for group in wanted
        for file in group.files
    )
    stay = sum(name_of(state, d) not in instances for d in feasibility.remaining_datanodes(state, ()))
    return replication.plan_replication_change(
        blocks, [b.path for b in state.backups or () if b.snapshots], stay, copies
    )


def _default_replication(state: HdfsState) -> int:
    """Estimate `dfs.replication` from the most common replication factor."""
    wanted = [w for w in (state.survey.wanted if state.survey else None) or () if not w.striped]
    return min(max(wanted, key=lambda w: w.blocks).copies, DEFAULT_REPLICATION) if wanted else DEFAULT_REPLICATION


def _open_blocks(state: HdfsState) -> Iterator[BlockState]:
    """Yield the open blocks that a state records: those with few replicas or on one rack."""
    yield from state.open_blocks.blocks if state.open_blocks else ()
    yield from state.survey.being_written if state.survey else ()
    for single in state.survey.single if state.survey else ():
        if single.being_written:
            file = single.files[0] if single.blocks == 1 and single.files else "a file with one replica"
            yield BlockState(
                file=file, block="", length_bytes=0, wanted=1, live=1, locations=(single.address,), being_written=True
            )
