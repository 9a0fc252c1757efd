"""What else evens out Elasticsearch's disks, for tests and benchmarks: its own balancer, and a script that swaps."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from pathlib import Path

from bdops.components.es.facts.shard_copies import by_shard, copy_sizes
from bdops.components.es.operations.rebalance.moves import ShardMove
from bdops.components.es.state import EsState
from bdops.lab import java

MAIN = "org.elasticsearch.cluster.routing.allocation.allocator.OfflineBalance"
Places = Mapping[tuple[str, int], Sequence[str]]
"""The nodes of each shard (index, number)."""


class Balancer:
    """Elasticsearch's own balancer without a cluster. `home`: its distribution; it is compiled into `folder`."""

    def __init__(self, home: Path, folder: Path) -> None:
        self._jars, self._folder = f"{home}/lib/*", folder
        source = Path(__file__).parents[2] / "lab/es/balancer/OfflineBalance.java"
        subprocess.run([java.require("javac"), "-d", str(folder), "-cp", self._jars, str(source)], check=True)

    def moves(self, state: EsState, settings: Mapping[str, str]) -> tuple[ShardMove, ...]:
        """What it moves in a cluster with these settings, and the defaults of all others."""
        file = self._folder / "cluster"
        file.write_text("\n".join(_described(state)))
        argv = java.command(
            heap_mb=1000,
            class_path=f"{self._folder}:{self._jars}",
            main=MAIN,
            args=[str(file), *(f"{name}={value}" for name, value in settings.items())],
            # The lab's servers go without the optimizing compiler, which a long calculation needs.
            options=[f"-Des.path.home={self._folder}", "-XX:TieredStopAtLevel=4"],
        )
        printed = subprocess.run(argv, capture_output=True, text=True, check=True).stdout
        lines = (line.split(" ") for line in printed.splitlines() if line.startswith("wanted "))
        return _moves(state, {(index, int(number)): nodes for _, index, number, *nodes in lines})


def swaps(state: EsState, tolerance: float = 0.05) -> tuple[ShardMove, ...]:
    """What the usual scripts do: the largest shard of the fullest node for the smallest of the emptiest.

    This one is kinder than they are. It keeps to zones, makes no swap that leaves two nodes further apart, stops when
    all disks are within the tolerance of their shares, and a copy that moves twice counts once.
    """
    size, places = copy_sizes(state), _places(state)
    zone = {m.name: m.attributes["zone"] for m in state.members or ()}
    disk = {s.name: s.disks[0].total_bytes for s in state.servers or () if s.disks}
    held = {node: {shard for shard, nodes in places.items() if node in nodes} for node in disk}
    used = {node: sum(size[shard] for shard in shards) for node, shards in held.items()}
    even = sum(used.values()) / sum(disk.values())

    def full(node: str, more: int = 0) -> float:
        return (used[node] + more) / disk[node] / even

    def movable(here: str, there: str) -> list[tuple[str, int]]:
        """Smallest first."""
        return sorted(
            (
                shard
                for shard in held[here] - held[there]
                if zone[here] == zone[there] or all(zone[node] != zone[there] for node in places[shard])
            ),
            key=lambda shard: (size[shard], shard),
        )

    def swap(giver: str, taker: str) -> bool:
        for small, large in product(movable(taker, giver)[:1], reversed(movable(giver, taker))):
            change = size[large] - size[small]
            if change > 0 and full(taker, change) < full(giver) and full(giver, -change) > full(taker):
                for shard, here, there in ((large, giver, taker), (small, taker, giver)):
                    places[shard][places[shard].index(here)] = there
                    held[here].remove(shard)
                    held[there].add(shard)
                    used[here] -= size[shard]
                    used[there] += size[shard]
                return True
        return False

    while True:
        order = sorted(disk, key=full)
        pairs = product(reversed(order), order)
        if not any(swap(a, b) for a, b in pairs if full(a) > 1 + tolerance or full(b) < 1 - tolerance):
            return _moves(state, places)


def _places(state: EsState) -> dict[tuple[str, int], list[str]]:
    return {shard: [copy.node or "" for copy in held] for shard, held in by_shard(state.shards or ()).items()}


def _moves(state: EsState, wanted: Places) -> tuple[ShardMove, ...]:
    """From the state to these places, which are of all its shards."""
    size = copy_sizes(state)
    return tuple(
        ShardMove(index=shard[0], shard=shard[1], source=source, target=target, size_bytes=size[shard])
        for shard, now in _places(state).items()
        for source, target in zip(sorted({*now} - {*wanted[shard]}), sorted({*wanted[shard]} - {*now}), strict=True)
    )


def _described(state: EsState) -> Iterator[str]:
    """A cluster as OfflineBalance.java reads it."""
    disks = {s.name: s.disks[0] for s in state.servers or () if s.disks}
    for m in state.members or ():
        yield f"node {m.name} {m.attributes['zone']} {disks[m.name].total_bytes} {disks[m.name].available_bytes}"
    sizes, places = copy_sizes(state), _places(state)
    for index in state.indices or ():
        yield f"index {index.name} {index.shards} {index.replicas}"
        for number in range(index.shards):
            yield f"shard {number} {sizes[index.name, number]} {' '.join(places[index.name, number])}"
