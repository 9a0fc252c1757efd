"""Elasticsearch clusters for benchmarks and tests: counts even, as Elasticsearch makes them, and bytes not."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime

import numpy as np

from bdops.components.es.operations.rebalance.moves import ShardMove
from bdops.components.es.state import (
    ClusterSettings,
    Disk,
    EsState,
    Index,
    Member,
    Server,
    Shard,
    ShardSize,
)

DEFAULTS = {
    "cluster.routing.allocation.awareness.attributes": "zone",
    "cluster.routing.allocation.balance.disk_usage": "2.0E-11",
    "cluster.routing.allocation.balance.index": "0.55",
    "cluster.routing.allocation.balance.shard": "0.45",
    "cluster.routing.allocation.balance.threshold": "1.0",
    "cluster.routing.allocation.balance.write_load": "10.0",
    "cluster.routing.allocation.disk.threshold_enabled": "true",
    "cluster.routing.allocation.disk.watermark.flood_stage": "95%",
    "cluster.routing.allocation.disk.watermark.high": "90%",
    "cluster.routing.allocation.disk.watermark.low": "85%",
    "indices.recovery.max_bytes_per_sec": "40mb",
}
_SHARDS = [1, 2, 3, 5, 6, 10, 20, 40]
_PARTS = [0.5, 0.1, 0.1, 0.1, 0.05, 0.05, 0.05, 0.05]


def cluster(
    *,
    zones: Sequence[int] = (67, 67, 66),
    copies: int = 20_000,
    replicas: int = 1,
    disk_gb: int = 1_600,
    larger: float = 0.0,
    largest_gb: float = 50.0,
    shards_per_index: int | None = None,
    seed: int = 1,
) -> EsState:
    """So many nodes in each zone; a part of them (`larger`) has disks twice as large."""
    rng = np.random.default_rng(seed)
    nodes = sum(zones)
    zone = rng.permutation(np.repeat(np.arange(len(zones)), zones))
    total = np.full(nodes, disk_gb * 10**9)
    total[rng.choice(nodes, int(larger * nodes), replace=False)] *= 2
    names = [f"node{n:03d}" for n in range(nodes)]
    count, used = np.zeros(nodes), np.zeros(nodes, dtype=np.int64)
    shards: list[Shard] = []
    sizes: list[ShardSize] = []
    indices: list[Index] = []
    while len(shards) < copies:
        primaries = shards_per_index or int(rng.choice(_SHARDS, p=_PARTS))
        index = Index(name=f"logs-{len(indices):05d}", shards=primaries, replicas=replicas)
        indices.append(index)
        size = float(np.clip(rng.lognormal(np.log(largest_gb / 8), 1.2), largest_gb / 50_000, largest_gb))
        here = np.zeros(nodes)
        for number in range(index.shards):
            held: list[int] = []
            size_bytes = int(size * 1e9 * rng.uniform(0.93, 1.07))
            for _ in range(1 + replicas):
                weight = 0.45 * count + 0.55 * here + rng.random(nodes) * 1e-3
                weight[held] = np.inf
                weight[np.bincount(zone[held], minlength=len(zones))[zone] >= -(-(1 + replicas) // len(zones))] = np.inf
                node = int(np.argmin(weight))
                name = names[node]
                shards.append(Shard(index=index.name, shard=number, primary=not held, state="STARTED", node=name))
                sizes.append(ShardSize(index=index.name, shard=number, node=name, docs=1, store_bytes=size_bytes))
                held.append(node)
                count[node] += 1
                here[node] += 1
                used[node] += size_bytes
    return EsState(
        cluster="bench",
        taken_at=datetime.now(UTC),
        members=tuple(
            Member(name=name, roles=("data", "master"), attributes={"zone": f"z{zone[n]}"})
            for n, name in enumerate(names)
        ),
        servers=tuple(
            Server(
                instance=f"bench/es/{name}",
                name=name,
                disks=(Disk(path="/data", total_bytes=int(total[n]), available_bytes=int(total[n] - used[n])),),
            )
            for n, name in enumerate(names)
        ),
        shards=tuple(shards),
        sizes=tuple(sizes),
        indices=tuple(indices),
        settings=ClusterSettings(defaults=DEFAULTS),
    )


def after(state: EsState, moves: Iterable[ShardMove]) -> EsState:
    """The state once these moves have ended; a copy that is not where it is said to be fails the test."""
    going = {(m.index, m.shard, m.source): m for m in moves}
    shards, sizes = [], []
    for shard, size in zip(state.shards or (), state.sizes or (), strict=True):
        move = going.pop((shard.index, shard.shard, shard.node or ""), None)
        node = move.target if move else shard.node
        shards.append(replace(shard, node=node))
        sizes.append(replace(size, node=node))
    assert not going
    used = dict.fromkeys((s.name for s in state.servers or ()), 0)
    for size in sizes:
        used[size.node] += size.store_bytes
    servers = [
        replace(s, disks=tuple(replace(d, available_bytes=d.total_bytes - used[s.name]) for d in s.disks or ()))
        for s in state.servers or ()
    ]
    return replace(state, shards=tuple(shards), sizes=tuple(sizes), servers=tuple(servers))


GB = 10**9


def sized(state: EsState, sizes: Mapping[str, int], settings: Mapping[str, str] = DEFAULTS) -> EsState:
    """Return the state with the given size in GB for every copy of each index."""
    reported = [
        ShardSize(index=s.index, shard=s.shard, node=s.node, docs=1, store_bytes=sizes[s.index] * GB)
        for s in state.shards or ()
        if s.node
    ]
    return replace(state, sizes=tuple(reported), settings=ClusterSettings(defaults=settings))
