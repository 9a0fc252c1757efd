"""What a decommission or a maintenance would do, for people; and its proof as far as a saved state tells. Pure."""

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
    """How full those that stay will be, and a table of what may hold it up, where there is something."""
    wish = step_arguments(target, Leaving)
    stay = feasibility.staying(state, wish.datanodes)
    summary = f"{plural(len(stay), 'DataNode stays', 'DataNodes stay')} in service"
    if wish.for_s is None:
        those = (d for d in state.datanodes or () if feasibility.address(d) in wish.datanodes)
        size = sum(d.used_bytes for d in those if d.live and d.admin_state != "decommissioned")
        capacity, room = sum(d.capacity_bytes for d in stay), sum(d.remaining_bytes for d in stay)
        summary = (
            f"at most {format_size(size)} to copy; {summary}, {used_share(capacity, room):.0f}% full now and "
            f"{used_share(capacity, room - size):.0f}% then"
        )
    notes = [{"note": str(hint)} for hint in predict_stalls(state, wish.datanodes, permanent=wish.for_s is None)]
    tables = (Table(name="notes", columns=(Column("note", "may hold it up"),), rows=notes),) if notes else ()
    return Report(summary=summary, tables=tables)


def obstacles(state: HdfsState, target: Target) -> tuple[Reason, ...]:
    """As `Leaver.obstacles`, and what speaks against the stop afterwards."""
    wish = step_arguments(target, Leaving)
    copies = _usual_copies(state) if wish.for_s is None else None
    lowered = replication.lowered(state, wish.datanodes, wish.fewer)
    found = [
        reason
        for one in (lowered, *lowered.beside)
        for reason in feasibility.obstacles(one, wish.datanodes, copies=copies, written=list(_written(one)))
    ]
    if wish.taken_down:
        found += evaluate(gate_facts(emptied(state, wish.taken_down)), wish.taken_down).reasons
    return tuple(found)


def unseen(state: HdfsState, act: str) -> str:
    """What only the cluster tells."""
    if act == MAINTENANCE:
        return "whether the NameNodes have the JSON hosts file that a maintenance needs, and most open files"
    return f"the hosts files, most open files, and dfs.replication, which is taken to be {_usual_copies(state)}"


def fewer(state: HdfsState, instances: Collection[str], copies: int) -> replication.Fewer | None:
    """As `read_fewer`, of the files that a state names: the first ones. Raises Refused."""
    wanted = (state.survey.wanted if state.survey else None) or ()
    blocks = (
        BlockState(file=file, block="", length_bytes=0, wanted=some.copies, live=some.copies, striped=some.striped)
        for some in wanted
        for file in some.files
    )
    stay = sum(name_of(state, d) not in instances for d in feasibility.staying(state, ()))
    return replication.fewer_of(blocks, [b.path for b in state.backups or () if b.snapshots], stay, copies)


def _usual_copies(state: HdfsState) -> int:
    """What most blocks want is taken for `dfs.replication`."""
    wanted = [w for w in (state.survey.wanted if state.survey else None) or () if not w.striped]
    return min(max(wanted, key=lambda w: w.blocks).copies, COPIES) if wanted else COPIES


def _written(state: HdfsState) -> Iterator[BlockState]:
    """The blocks that a state knows to be written: those with few copies, or on one rack."""
    yield from state.open_blocks.blocks if state.open_blocks else ()
    yield from state.survey.being_written if state.survey else ()
    for single in state.survey.single if state.survey else ():
        if single.being_written:
            file = single.files[0] if single.blocks == 1 and single.files else "a file of one copy"
            yield BlockState(
                file=file, block="", length_bytes=0, wanted=1, live=1, locations=(single.address,), being_written=True
            )
