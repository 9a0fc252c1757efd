"""What the planner has found, as moves that a job carries out. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.kafka.operations.planner import plan_file
from bdops.components.kafka.operations.planner.disks import DisksPlan
from bdops.components.kafka.operations.reassign.dirs import DirMove
from bdops.components.kafka.operations.reassign.moves import PartitionMove
from bdops.core.units import format_size, plural
from bdops.placement.figures import PlanFigures


def moves_of(found: PlanFigures) -> list[PartitionMove]:
    """Every partition whose replicas change, or their order."""
    return [
        PartitionMove(partition=f"{m.topic}-{m.partition}", old=m.old, new=m.new, size_bytes=m.size_bytes)
        for m in plan_file.moves_of(found)
    ]


def consequences_of(found: PlanFigures, throttle: str) -> Iterator[str]:
    """What clients will notice of a plan, in words."""
    change = found.change
    if change.moved_copies:
        pace = {"auto": "as fast as the cluster can take it", "none": "without a throttle"}
        how = pace.get(throttle, f"at {throttle} a broker at most")
        yield f"{format_size(change.moved_bytes)} are copied between brokers, {how}: clients may see more latency"
        yield "partitions stay readable and writable: an old replica goes only when the new one is in sync"
    if change.leader_changes:
        yield f"the leader of {plural(change.leader_changes, 'partition')} changes: clients find the new one and retry"
    if found.request.factors:
        yield f"the number of copies changes for {plural(len(found.request.factors), 'topic')}"


def drained_by(found: PlanFigures) -> frozenset[int]:
    """The numbers of the brokers that a plan empties."""
    return frozenset(int(found.layout.nodes.ids[index]) for index in found.request.drain)


def dir_moves_of(found: DisksPlan) -> list[DirMove]:
    """Every replica that goes to another log directory of its broker."""
    layout, known = found.layout, found.layout.data_dirs
    assert known is not None
    return [
        DirMove(
            partition=layout.row_name(m.row),
            broker=int(layout.nodes.ids[known.node[m.source]]),
            source=known.paths[m.source],
            target=known.paths[m.target],
            size_bytes=int(layout.size_bytes[m.row]),
        )
        for m in found.moves
    ]
