"""Elasticsearch states. Scale 1 has 30 data nodes in three zones and 10,000 shards, replicas included.

In the usual shape, shard counts are even, as Elasticsearch makes them, and disk usage is not.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import partial
from random import Random
from typing import Any

from bdops.components.es.operations.rebalance.moves import ShardMove
from bdops.components.es.state import (
    ClusterSettings,
    Coordination,
    EsState,
    ExpectedNode,
    Health,
    License,
    Lifecycle,
    MasterStability,
    PendingTasks,
    Repository,
    Server,
    Shard,
    Snapshot,
    SnapshotPolicy,
    Unassigned,
)
from benchmarks.states import NOW, scaled
from tests.support.es.clusters import DEFAULTS, after, cluster

SHAPES = (
    *("usual", "random", "skew", "new-nodes", "mixed-disks", "many-small", "one-huge", "many-racks"),
    *("dead-servers", "under-replicated", "relocating", "full-disks", "index-filters"),
)
COMMANDS = ("why logs-00001", "can-stop node001", "rebalance --dry-run", "drain node001 --dry-run")
VERSION = "8.19.21"
MASTERS = 3
GIB = 2**30


def generate(scale: float, seed: int, shape: str) -> EsState:
    """Return a state with every field that `es check` collects."""
    nodes, copies = scaled(30, scale, at_least=10), scaled(10_000, scale, at_least=20)
    zones = nodes // 2 if shape == "many-racks" else 3
    layout: dict[str, Any] = {
        "zones": [len(range(zone, nodes, zones)) for zone in range(zones)],
        "shards_per_index": {"many-small": 1, "one-huge": copies // 2}.get(shape),
        "larger": 0.3 if shape == "mixed-disks" else 0.0,
    }
    state = _healthy(cluster(copies=copies, disk_gb=20 * copies // nodes, seed=seed, **layout))
    changes: dict[str, Callable[[EsState], EsState]] = {
        "random": partial(_scattered, seed=seed, weights=[1.0] * nodes),
        "skew": partial(_scattered, seed=seed, weights=[0.6 + 0.8 * n / nodes for n in range(nodes)]),
        "new-nodes": partial(_scattered, seed=seed, weights=[float(n % 10 != 9) for n in range(nodes)]),
        "dead-servers": _with_dead_nodes,
        "under-replicated": _without_replicas,
        "relocating": _with_drain,
        "full-disks": _with_full_disks,
        "index-filters": _with_index_filters,
    }
    return _with_health(changes[shape](state) if shape in changes else state)


def _healthy(placed: EsState) -> EsState:
    """Add everything but the placement of shards."""
    names = [member.name for member in placed.members or ()]
    members = tuple(
        replace(
            member,
            id=f"id-{member.name}",
            ephemeral_id=f"start-{member.name}",
            address=f"10.0.{n // 250}.{n % 250 + 1}:9300",
            roles=("data", "ingest", "master") if n < MASTERS else ("data", "ingest"),
            version=VERSION,
        )
        for n, member in enumerate(placed.members or ())
    )
    indices = tuple(
        replace(index, created_at=NOW - timedelta(hours=30, minutes=n), created_by="8", tiers=("data_content",))
        for n, index in enumerate(reversed(placed.indices or ()))
    )[::-1]
    ended_at = NOW - timedelta(hours=2)
    snapshot = Snapshot(
        name="nightly", state="SUCCESS", started_at=ended_at, ended_at=ended_at, indices=tuple(i.name for i in indices)
    )
    limits = {"cluster.max_shards_per_node": "1000", "cluster.routing.allocation.enable": "all"}
    return replace(
        placed,
        taken_at=NOW,
        cluster_uuid="bench-uuid",
        master=names[0],
        members=members,
        indices=indices,
        expected=tuple(
            ExpectedNode(
                instance=f"bench/es/{m.name}", name=m.name, host=m.name, rack=m.attributes["zone"], roles=m.roles or ()
            )
            for m in members
        ),
        servers=tuple(_running(server, master=names[0]) for server in placed.servers or ()),
        settings=ClusterSettings(defaults={**DEFAULTS, **limits, "search.max_open_scroll_context": "500"}),
        coordination=Coordination(voting=tuple(names[:MASTERS]), term=7),
        snapshot_policy=SnapshotPolicy(),
        repositories=(Repository(name="backups", snapshots=(snapshot,)),),
        stability=MasterStability(status="green"),
        pending_tasks=PendingTasks(count=0),
        lifecycle=Lifecycle(indices="RUNNING", snapshots="RUNNING"),
        license=License(type="basic"),
        fields={indices[-1].name: 200},
        **dict.fromkeys(("explanations", "recoveries", "cluster_blocks", "shutdowns", "followers"), ()),
        **dict.fromkeys(("running_snapshots", "snapshot_deletions"), ()),
    )


def _running(server: Server, *, master: str) -> Server:
    return replace(
        server,
        version=VERSION,
        started_at=NOW - timedelta(days=20),
        master=master,
        cluster_uuid="bench-uuid",
        heap_used_bytes=12 * GIB,
        heap_max_bytes=30 * GIB,
        certificates=(),
        open_files=4_000,
        most_files=65_535,
        load=0.4,
    )


def _scattered(state: EsState, *, seed: int, weights: Sequence[float]) -> EsState:
    """Move each copy to a random node of its zone. `weights` has the relative chance of each node."""
    rng = Random(seed)
    zones = {member.name: member.attributes["zone"] for member in state.members or ()}
    chances: dict[str, dict[str, float]] = defaultdict(dict)
    for name, weight in zip(zones, weights, strict=True):
        chances[zones[name]][name] = weight
    sizes = state.sizes or ()
    drawn = {zone: rng.choices(list(nodes), list(nodes.values()), k=len(sizes)) for zone, nodes in chances.items()}
    moves = (
        ShardMove(index=s.index, shard=s.shard, source=s.node, target=drawn[zones[s.node]][n], size_bytes=s.store_bytes)
        for n, s in enumerate(sizes)
    )
    return after(state, moves)


def _with_dead_nodes(state: EsState) -> EsState:
    """Stop a tenth of the nodes. Shards with both copies on those nodes are lost."""
    dead = {member.name for member in (state.members or ())[MASTERS::10]}
    refused = {"error": "connection refused", "error_kind": "unreachable", "refused": True}
    return replace(
        _unassigned(state, [shard for shard in state.shards or () if shard.node in dead]),
        members=tuple(member for member in state.members or () if member.name not in dead),
        servers=tuple(
            Server(instance=s.instance, name=s.name, **refused) if s.name in dead else s for s in state.servers or ()
        ),
    )


def _without_replicas(state: EsState) -> EsState:
    return _unassigned(state, [shard for shard in state.shards or () if not shard.primary])


def _unassigned(state: EsState, lost: Collection[Shard]) -> EsState:
    """Unassign these copies, and promote a replica where a primary is among them."""
    gone = {(shard.index, shard.shard, shard.node) for shard in lost}
    copies: dict[tuple[str, int], list[Shard]] = {}
    for shard in state.shards or ():
        if (shard.index, shard.shard, shard.node) in gone:
            why = Unassigned(reason="NODE_LEFT", since=NOW - timedelta(minutes=20), last_node=f"id-{shard.node}")
            shard = replace(shard, state="UNASSIGNED", node=None, unassigned=why)
        copies.setdefault((shard.index, shard.shard), []).append(shard)
    shards = tuple(
        replace(shard, primary=position == 0)
        for group in copies.values()
        for position, shard in enumerate(sorted(group, key=lambda s: not s.is_active))
    )
    sizes = tuple(size for size in state.sizes or () if (size.index, size.shard, size.node) not in gone)
    return replace(state, shards=shards, sizes=sizes)


def _with_drain(state: EsState) -> EsState:
    """Exclude a tenth of the nodes, each of which is sending two primaries to another node of its zone."""
    assert state.settings is not None
    members = state.members or ()
    leaving = members[MASTERS::10]
    staying = {m.attributes["zone"]: m.name for m in members if m not in leaving}
    targets = {m.name: staying[m.attributes["zone"]] for m in leaving}
    sent = Counter[str]()
    shards = []
    for shard in state.shards or ():
        if shard.primary and shard.node in targets and sent[shard.node] < 2:
            sent[shard.node] += 1
            shard = replace(shard, state="RELOCATING", relocating_to=targets[shard.node], failed_moves=0)
        shards.append(shard)
    excluded = {"cluster.routing.allocation.exclude._name": ",".join(targets)}
    return replace(state, shards=tuple(shards), settings=replace(state.settings, persistent=excluded))


def _with_full_disks(state: EsState) -> EsState:
    """Fill every second node beyond the flood stage, raise its load, and block all indices."""
    servers = tuple(
        replace(s, load=0.9, disks=tuple(replace(d, available_bytes=d.total_bytes // 100) for d in s.disks or ()))
        if n % 2
        else s
        for n, s in enumerate(state.servers or ())
    )
    blocked = tuple(replace(index, blocks=("index.blocks.read_only_allow_delete",)) for index in state.indices or ())
    return replace(state, servers=servers, indices=blocked)


def _with_index_filters(state: EsState) -> EsState:
    """Give the indices in turn an excluded node, a limit of shards per node, and allocation for primaries only."""
    names = [member.name for member in state.members or ()]
    indices = []
    for n, index in enumerate(state.indices or ()):
        settings = [
            ("exclude._name", names[n // 3 % len(names)]),
            ("total_shards_per_node", "9"),
            ("enable", "primaries"),
        ]
        name, value = settings[n % 3]
        indices.append(replace(index, allocation={f"index.routing.allocation.{name}": value}))
    return replace(state, indices=tuple(indices))


def _with_health(state: EsState) -> EsState:
    inactive = [shard for shard in state.shards or () if not shard.is_active]
    health = Health(
        status="red" if any(shard.primary for shard in inactive) else "yellow" if inactive else "green",
        nodes=len(state.members or ()),
        data_nodes=len(state.members or ()),
        active_shards=len(state.shards or ()) - len(inactive),
        relocating_shards=sum(shard.state == "RELOCATING" for shard in state.shards or ()),
        initializing_shards=0,
        unassigned_shards=len(inactive),
    )
    return replace(state, health=health)
