"""Choose the log directories for new replicas.

Kafka would pick the one with the fewest partitions, even if it is full.
"""

from __future__ import annotations

from collections.abc import Sequence

from bdops.components.kafka.facts.volumes import state_volumes
from bdops.components.kafka.operations.reassign.moves import MoveStatus
from bdops.components.kafka.state import KafkaState
from bdops.placement.packing import packed


def choose_log_dirs(state: KafkaState, starting: Sequence[MoveStatus]) -> dict[int, dict[str, str]]:
    """Return the directory of each new replica, for every broker with several disks of known size.

    As in the plan, the largest replica goes first, to the disk with the most free space.
    """
    incoming: dict[int, list[tuple[int, str]]] = {}
    for status in starting:
        for broker in status.move.added:
            incoming.setdefault(broker, []).append((status.move.size_bytes, status.move.partition))
    dirs, disks = state.log_dirs or (), state_volumes(state) if incoming else []
    choices: dict[int, dict[str, str]] = {}
    for broker, replicas in incoming.items():
        own = [d for d in disks if d.broker == broker]
        if len(own) < 2:
            continue
        paths = [dirs[min(d.dirs, key=lambda n: len(dirs[n].replicas))].path for d in own]
        emptiest = max(range(len(own)), key=lambda n: own[n].usable_bytes)
        replicas.sort(key=lambda replica: (-replica[0], replica[1]))
        chosen = packed([max(0, d.usable_bytes) for d in own], [size for size, _ in replicas])
        choices[broker] = {
            partition: paths[emptiest if n < 0 else n] for (_, partition), n in zip(replicas, chosen, strict=True)
        }
    return choices
