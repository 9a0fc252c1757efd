"""Check whether the moves of a saved plan still fit the cluster."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from bdops.components.kafka.operations.reassign.dirs import DirBatch
from bdops.components.kafka.operations.reassign.moves import PartitionMove, move_statuses
from bdops.components.kafka.state import KafkaState, partition_name
from bdops.core.moves import grown
from bdops.core.units import format_list, plural


def outdated_moves(state: KafkaState, moves: Sequence[PartitionMove], drained: Collection[int]) -> Iterator[str]:
    """Yield the differences between the cluster and the plan. `drained` are the brokers that it empties."""
    if state.topics is None or state.reassignments is None or state.log_dirs is None:
        yield "the replica assignments cannot be read"
        return
    for status in move_statuses(state, moves):
        move = status.move
        if status.phase == "gone":
            yield f"{move.partition} was deleted"
        elif status.phase == "moving":
            yield f"{move.partition} is being moved"
        elif status.replicas != move.old:
            yield f"{move.partition} has the replicas {list(status.replicas)} instead of {list(move.old)}"
    planned = {m.partition for m in moves}
    for broker in sorted(drained):
        assigned = [partition_name(t.name, p.id) for t, p in state.partitions() if broker in p.replicas]
        if new := [name for name in assigned if name not in planned]:
            yield f"broker {broker} is to be drained, but has {plural(len(new), 'new replica')}: {format_list(new, 3)}"
    sizes: dict[str, int] = {}
    for log_dir in state.log_dirs:
        for name in planned.intersection(log_dir.replicas):
            sizes[name] = max(sizes.get(name, 0), log_dir.replicas[name])
    yield from grown(sum(m.copied_bytes for m in moves), sum(sizes.get(m.partition, 0) * len(m.added) for m in moves))


def outdated_dirs(state: KafkaState, batch: DirBatch) -> Iterator[str]:
    """Yield the differences between a broker's log directories and the plan."""
    log_dirs = {d.path: d for d in state.log_dirs or () if d.broker == batch.broker and not d.error}
    size_bytes = 0
    for partition, move in batch.dirs.items():
        if unreadable := [path for path in (move.source, move.target) if path not in log_dirs]:
            yield f"{unreadable[0]} of broker {batch.broker} cannot be read"
        elif partition not in log_dirs[move.source].replicas:
            yield f"{partition} is no longer in {move.source} of broker {batch.broker}"
        else:
            size_bytes += log_dirs[move.source].replicas[partition]
    yield from grown(sum(move.bytes for move in batch.dirs.values()), size_bytes)
