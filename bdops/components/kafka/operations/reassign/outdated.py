"""Whether moves that were planned a while ago still fit the cluster. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from bdops.components.kafka.operations.reassign.dirs import DirBatch
from bdops.components.kafka.operations.reassign.moves import PartitionMove, stands
from bdops.components.kafka.state import KafkaState, partition_name
from bdops.core.moves import grown
from bdops.core.units import format_list, plural


def outdated_moves(state: KafkaState, moves: Sequence[PartitionMove], drained: Collection[int]) -> Iterator[str]:
    """What is not as the plan of these moves found it. `drained` are the brokers that it leaves without a replica."""
    if state.topics is None or state.reassignments is None or state.log_dirs is None:
        yield "where the replicas are cannot be read"
        return
    for stand in stands(state, moves):
        move = stand.move
        if stand.phase == "gone":
            yield f"{move.partition} was deleted"
        elif stand.phase == "moving":
            yield f"{move.partition} is being moved"
        elif stand.replicas != move.old:
            yield f"{move.partition} has the replicas {list(stand.replicas)}, and had {list(move.old)}"
    planned = {m.partition for m in moves}
    for broker in sorted(drained):
        there = [partition_name(t.name, p.id) for t, p in state.partitions() if broker in p.replicas]
        if new := [name for name in there if name not in planned]:
            yield f"broker {broker} is to be emptied, and has {plural(len(new), 'new replica')}: {format_list(new, 3)}"
    sizes: dict[str, int] = {}
    for folder in state.log_dirs:
        for name in planned.intersection(folder.replicas):
            sizes[name] = max(sizes.get(name, 0), folder.replicas[name])
    yield from grown(sum(m.copied_bytes for m in moves), sum(sizes.get(m.partition, 0) * len(m.added) for m in moves))


def outdated_dirs(state: KafkaState, batch: DirBatch) -> Iterator[str]:
    """What is not as the plan of moves between a broker's directories found it."""
    mine = {d.path: d for d in state.log_dirs or () if d.broker == batch.broker and not d.error}
    size_bytes = 0
    for partition, move in batch.dirs.items():
        if lacking := [path for path in (move.source, move.target) if path not in mine]:
            yield f"{lacking[0]} of broker {batch.broker} cannot be read"
        elif partition not in mine[move.source].replicas:
            yield f"{partition} is not in {move.source} of broker {batch.broker} any more"
        else:
            size_bytes += mine[move.source].replicas[partition]
    yield from grown(sum(move.bytes for move in batch.dirs.values()), size_bytes)
