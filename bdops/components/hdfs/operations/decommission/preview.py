"""Preview a decommission or maintenance, and run its safety checks on a saved state."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from bdops.components.hdfs.facts.placement import COPIES
from bdops.components.hdfs.facts.volumes import used_share
from bdops.components.hdfs.gates.stop import gate_facts
from bdops.components.hdfs.operations.decommission import feasibility, replication
from bdops.components.hdfs.operations.decommission.stalls import predict_stalls
from bdops.components.hdfs.operations.decommission.steps import MAINTENANCE, Leaving
from bdops.components.hdfs.operations.decommission.stop import emptied
from bdops.components.hdfs.state import BlockState, HdfsState, name_of
from bdops.core.gate import Reason, evaluate
from bdops.core.plan import Target
from bdops.core.report import Column, Report, Table
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_size, plural


def outlook(state: HdfsState, target: Target) -> Report:
    """Report how full the remaining DataNodes will be, and what may delay the operation."""
    request = step_arguments(target, Leaving)
    stay = feasibility.staying(state, request.datanodes)
    summary = f"{plural(len(stay), 'DataNode stays', 'DataNodes stay')} in service"
    if request.for_s is None:
        leaving = (d for d in state.datanodes or () if feasibility.address(d) in request.datanodes)
        size = sum(d.used_bytes for d in leaving if d.live and d.admin_state != "decommissioned")
        capacity, free = sum(d.capacity_bytes for d in stay), sum(d.remaining_bytes for d in stay)
        summary = (
            f"at most {format_size(size)} to copy; {summary}, {used_share(capacity, free):.0f}% full now and "
            f"{used_share(capacity, free - size):.0f}% afterwards"
        )
    notes = [{"note": str(hint)} for hint in predict_stalls(state, request.datanodes, permanent=request.for_s is None)]
    tables = (Table(name="notes", columns=(Column("note", "possible delay"),), rows=notes),) if notes else ()
    return Report(summary=summary, tables=tables)


def obstacles(state: HdfsState, target: Target) -> tuple[Reason, ...]:
    """Run the safety checks of the operation, and of a subsequent stop, on a saved state."""
    request = step_arguments(target, Leaving)
    copies = _usual_copies(state) if request.for_s is None else None
    lowered = replication.lowered(state, request.datanodes, request.fewer)
    reasons = [
        reason
        for nameservice in (lowered, *lowered.beside)
        for reason in feasibility.obstacles(
            nameservice, request.datanodes, copies=copies, written=list(_written(nameservice))
        )
    ]
    if request.taken_down:
        reasons += evaluate(gate_facts(emptied(state, request.taken_down)), request.taken_down).reasons
    return tuple(reasons)


def unseen(state: HdfsState, act: str) -> str:
    """Describe what a saved state lacks for these safety checks."""
    if act == MAINTENANCE:
        return "whether the NameNodes have the JSON hosts file that a maintenance needs, and most open files"
    return f"the hosts files, most open files, and dfs.replication, which is assumed to be {_usual_copies(state)}"


def fewer(state: HdfsState, instances: Collection[str], copies: int) -> replication.Fewer | None:
    """Return the replication change for the sample files that a saved state names.

    Raises Refused if it would not help.
    """
    wanted = (state.survey.wanted if state.survey else None) or ()
    blocks = (
        BlockState(file=file, block="", length_bytes=0, wanted=group.copies, live=group.copies, striped=group.striped)
        for group in wanted
        for file in group.files
    )
    stay = sum(name_of(state, d) not in instances for d in feasibility.staying(state, ()))
    return replication.fewer_of(blocks, [b.path for b in state.backups or () if b.snapshots], stay, copies)


def _usual_copies(state: HdfsState) -> int:
    """Estimate `dfs.replication` from the most common replication factor."""
    wanted = [w for w in (state.survey.wanted if state.survey else None) or () if not w.striped]
    return min(max(wanted, key=lambda w: w.blocks).copies, COPIES) if wanted else COPIES


def _written(state: HdfsState) -> Iterator[BlockState]:
    """Yield the open blocks that a state records: those with few replicas or on one rack."""
    yield from state.open_blocks.blocks if state.open_blocks else ()
    yield from state.survey.being_written if state.survey else ()
    for single in state.survey.single if state.survey else ():
        if single.being_written:
            file = single.files[0] if single.blocks == 1 and single.files else "a file with one replica"
            yield BlockState(
                file=file, block="", length_bytes=0, wanted=1, live=1, locations=(single.address,), being_written=True
            )
