"""Convert the planner's result to the moves of a job."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.kafka.operations.planner import plan_file
from bdops.components.kafka.operations.planner.disks import DisksPlan
from bdops.components.kafka.operations.planner.report import has_sizes
from bdops.components.kafka.operations.reassign.dirs import DirMove
from bdops.components.kafka.operations.reassign.moves import PartitionMove
from bdops.core.units import format_size, plural
from bdops.placement.figures import PlanFigures


def partition_moves(plan: PlanFigures) -> list[PartitionMove]:
    """Return a move for every partition whose replicas or replica order change."""
    return [
        PartitionMove(partition=f"{m.topic}-{m.partition}", old=m.old, new=m.new, size_bytes=m.size_bytes)
        for m in plan_file.partition_changes(plan)
    ]


def describe_consequences(plan: PlanFigures, throttle: str) -> Iterator[str]:
    """Describe what clients will notice."""
    change = plan.change
    if change.moved_copies:
        modes = {"auto": "at an adaptive rate", "none": "without a throttle"}
        rate = modes.get(throttle, f"at up to {throttle} per broker")
        amount = format_size(change.moved_bytes) if has_sizes(plan.layout) else plural(change.moved_copies, "replica")
        yield f"{amount} will be copied between brokers, {rate}: clients may see more latency"
        yield (
            "partitions stay readable and writable, because an old replica is removed only after the new one is in sync"
        )
    if change.leader_changes:
        yield f"the leader of {plural(change.leader_changes, 'partition')} changes: clients find the new one and retry"
    if plan.request.factors:
        yield f"the replication factor changes for {plural(len(plan.request.factors), 'topic')}"


def drained_brokers(plan: PlanFigures) -> frozenset[int]:
    """Return the IDs of the brokers that a plan drains."""
    return frozenset(int(plan.layout.nodes.ids[index]) for index in plan.request.drain)


def dir_moves(plan: DisksPlan) -> list[DirMove]:
    """Return the moves between log directories."""
    layout, data_dirs = plan.layout, plan.layout.data_dirs
    assert data_dirs is not None
    return [
        DirMove(
            partition=layout.row_name(m.row),
            broker=int(layout.nodes.ids[data_dirs.node[m.source]]),
            source=data_dirs.paths[m.source],
            target=data_dirs.paths[m.target],
            size_bytes=int(layout.size_bytes[m.row]),
        )
        for m in plan.moves
    ]
