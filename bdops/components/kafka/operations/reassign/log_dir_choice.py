"""Which log directory new replicas go to: Kafka itself takes the one with the fewest partitions, full or not."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.components.kafka.facts.volumes import state_volumes
from bdops.components.kafka.operations.reassign.moves import Stand
from bdops.components.kafka.state import KafkaState
from bdops.placement.packing import packed


def places(state: KafkaState, beginning: Sequence[Stand]) -> dict[int, dict[str, str]]:
    """Of each broker with several disks, the directory of every replica that it is about to get.

    Each goes where the most room is left, large ones first, as the plan has counted. A broker that does not tell the
    sizes of its disks is left to choose.
    """
    coming: dict[int, list[tuple[int, str]]] = {}
    for stand in beginning:
        for broker in stand.move.added:
            coming.setdefault(broker, []).append((stand.move.size_bytes, stand.move.partition))
    dirs, disks = state.log_dirs or (), state_volumes(state) if coming else []
    found: dict[int, dict[str, str]] = {}
    for broker, replicas in coming.items():
        mine = [d for d in disks if d.broker == broker]
        if len(mine) < 2:
            continue
        paths = [dirs[min(d.dirs, key=lambda n: len(dirs[n].replicas))].path for d in mine]
        roomiest = max(range(len(mine)), key=lambda n: mine[n].usable_bytes)
        replicas.sort(key=lambda replica: (-replica[0], replica[1]))
        chosen = packed([max(0, d.usable_bytes) for d in mine], [size for size, _ in replicas])
        found[broker] = {
            partition: paths[roomiest if n < 0 else n] for (_, partition), n in zip(replicas, chosen, strict=True)
        }
    return found
