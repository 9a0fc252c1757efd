"""Names what fills the disks that are over a watermark, and how to free space."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from bdops.checks.advice import Advice
from bdops.components.es.checks.hot_spots import crowded
from bdops.components.es.facts.data_paths import single_full_paths
from bdops.components.es.facts.deciders import REMEDIES, SNAPSHOT
from bdops.components.es.facts.devices import distinct_disks
from bdops.components.es.facts.lookups import bytes_by_node, shard_holders, shards_by_node
from bdops.components.es.facts.movement import Movement, find_blocking_rule
from bdops.components.es.facts.nodes import (
    data_roles,
    holds_data,
    is_dedicated_frozen,
    is_opensearch,
    node_roles,
    unjoined_servers,
)
from bdops.components.es.facts.pinned_shards import shards_being_snapshotted
from bdops.components.es.facts.shard_copies import incoming_bytes
from bdops.components.es.facts.stale_settings import ENABLE, cluster_filters
from bdops.components.es.facts.watermarks import Watermarks, enforced_watermarks
from bdops.components.es.state import ClusterSettings, Disk, EsState, Server

DEFAULT_CONCURRENCY = 2
"""Elasticsearch's default for recoveries into one node, and for rebalancing moves in the cluster."""
INCOMING_LIMITS = tuple(f"cluster.routing.allocation.node_concurrent_{name}recoveries" for name in ("incoming_", ""))
_LOW_HEADROOM = 200 * 2**30
"""Since 8.5, this much free space satisfies the low watermark at any percentage (`max_headroom`)."""
_AMPLE_FREE_SPACE = 40 * 2**30
_MIN_SHARD_SHARE = 0.6
"""If shards are less than this share of the used space, other files fill the disk."""
_MANY_DELETED = 0.25
"""`index.merge.policy.deletes_pct_allowed` is 20 or 33, depending on the version."""


def diagnose_full_disks(state: EsState, marks: Watermarks, full_paths: Mapping[str, str]) -> list[Advice]:
    """Return the advice for `full_paths`, which maps `node:path` to the node's name."""
    servers = [server for server in state.servers or () if server.name in full_paths.values()]
    outside = [server for server in unjoined_servers(state) if server in servers]
    advice = list(_diagnose_snapshot(state, marks, servers))
    if outside:
        advice.append(Advice("es.disk.node_not_joined", nodes=[server.name for server in outside]))
    elif specific := _diagnose_single_path(state, marks, full_paths) or _diagnose_new_index(state, marks, servers):
        return [*advice, *specific]
    if inside := [server for server in servers if server not in outside]:
        advice += _diagnose_contents(state, marks, inside)
    return advice


def _diagnose_snapshot(state: EsState, marks: Watermarks, servers: Iterable[Server]) -> Iterator[Advice]:
    """Find a running snapshot that keeps shards on nodes over the high watermark."""
    moving = {shard.node for shard in state.shards or () if shard.relocating_to}
    stuck = [s.name for s in servers if s.name not in moving and any(map(marks.high.is_exceeded_by, s.disks or ()))]
    if marks.enabled and shards_being_snapshotted(state, stuck):
        yield REMEDIES[SNAPSHOT]


def _diagnose_single_path(state: EsState, marks: Watermarks, full_paths: Collection[str]) -> list[Advice]:
    """Find full paths on nodes that have space on other paths. Shards never move between the paths of a node."""
    single = {name: disk for name, disk in single_full_paths(state, marks).items() if name in full_paths}
    # A path that is only over the low watermark is less urgent than any other finding.
    urgent = [
        name for name, disk in single.items() if marks.high.is_exceeded_by(disk) or len(single) == len(full_paths)
    ]
    return [Advice("es.disk.single_path_full", paths=urgent)] if urgent else []


def _diagnose_new_index(state: EsState, marks: Watermarks, servers: Sequence[Server]) -> list[Advice]:
    """Find a new index that is concentrated on a node over the low watermark.

    That watermark does not apply to new primaries (`DiskThresholdDecider`), and it leaves the node with the fewest
    shards, so the node gets them all.
    """
    if any(marks.high.is_exceeded_by(disk) for server in servers for disk in server.disks or ()):
        return []
    concentrated = crowded(state, [server.name for server in servers], times=2)
    return [concentrated, *_diagnose_indices(state, servers)] if concentrated else []


def _diagnose_contents(state: EsState, marks: Watermarks, servers: Sequence[Server]) -> Iterator[Advice]:
    known_roles = node_roles(state)
    data_nodes = [server for server in servers if holds_data(known_roles.get(server.name))]
    if not data_nodes:
        yield Advice("es.disk.no_data_role", nodes=[server.name for server in servers])
    elif all(is_dedicated_frozen(known_roles.get(server.name)) for server in data_nodes):
        yield Advice("es.disk.snapshot_cache", nodes=[server.name for server in data_nodes])
    elif _is_percentage_too_strict(state, marks, data_nodes):
        yield Advice("es.disk.large_disks")
    elif _are_shards_small(state, marks):
        yield Advice("es.disk.little_data")
        yield from _diagnose_other_files(state, data_nodes)
    elif all(_is_empty(state, server) for server in data_nodes):
        yield from _diagnose_other_files(state, data_nodes)
    else:
        yield from _diagnose_other_files(state, data_nodes)
        yield from list(diagnose_incoming_moves(state)) or _diagnose_outgoing_moves(state, data_nodes)
        yield from _diagnose_indices(state, data_nodes)
        yield from _diagnose_other_nodes(state, marks, data_nodes)


def _is_percentage_too_strict(state: EsState, marks: Watermarks, full: Iterable[Server]) -> bool:
    """Return whether a percentage keeps terabytes free, and a watermark in bytes would block no node."""
    if marks.low.used_percent is None or marks.low.headroom_bytes is not None:
        return False
    if not any(marks.low.is_exceeded_by(disk) for server in full for disk in server.disks or ()):
        return False
    disks = {server.name: server.disks for server in state.servers or ()}
    # Frozen nodes have a watermark of their own, if the version has one.
    nodes = [
        node
        for node, roles in node_roles(state).items()
        if holds_data(roles) and not (marks.frozen and is_dedicated_frozen(roles))
    ]
    return all(_has_headroom(disks.get(node), marks) for node in nodes)


def _has_headroom(disks: Sequence[Disk] | None, marks: Watermarks) -> bool:
    spare = [min(disk.available_bytes, marks.low.free_needed_bytes(disk.total_bytes)) for disk in disks or ()]
    return min(spare, default=0) >= _LOW_HEADROOM


def _are_shards_small(state: EsState, marks: Watermarks) -> bool:
    """Return whether every data node has ample free space, and at least three times the size of its shards."""
    known_roles = node_roles(state)
    for server in state.servers or ():
        if holds_data(known_roles.get(server.name)):
            shard_bytes = bytes_by_node(state).get(server.name)
            free = min((disk.available_bytes for disk in server.disks or ()), default=0)
            if shard_bytes is None or free < max(_AMPLE_FREE_SPACE, 3 * shard_bytes):
                return False
    return marks.low.used_percent is not None


def _is_empty(state: EsState, server: Server) -> bool:
    """Return whether the node is known to have no shards while others have some."""
    holders = shard_holders(state)
    return bool(state.sizes and holders) and server.name not in holders and server.name not in bytes_by_node(state)


def _diagnose_other_files(state: EsState, servers: Iterable[Server]) -> Iterator[Advice]:
    for server in servers:
        used = sum(disk.total_bytes - disk.available_bytes for disk in distinct_disks(server))
        shard_bytes = 0 if _is_empty(state, server) else bytes_by_node(state).get(server.name)
        if shard_bytes is not None and shard_bytes < _MIN_SHARD_SHARE * used:
            yield Advice("es.disk.other_files", node=server.name, shards=shard_bytes, used=used)
            if any(not shard.primary and not shard.is_active for shard in state.shards or ()):
                yield Advice("es.disk.translog")
            return


def filled_by_moves(state: EsState) -> dict[str, float]:
    """Return the nodes that running relocations will fill beyond the high watermark, with their final usage."""
    marks, incoming = enforced_watermarks(state.settings), incoming_bytes(state)
    usage = {}
    for server in state.servers or ():
        disks = distinct_disks(server)
        total = sum(disk.total_bytes for disk in disks)
        free = sum(disk.available_bytes for disk in disks) - incoming[server.name]
        grows = total and incoming[server.name] > 0
        if marks and grows and free < sum(marks.high.free_needed_bytes(disk.total_bytes) for disk in disks):
            usage[server.name] = min(1 - free / total, 1.0)
    return usage


def diagnose_incoming_moves(state: EsState) -> Iterator[Advice]:
    """Find relocations that do not fit together. Some versions evaluate each one alone (OpenSearch issue 5386)."""
    if not (nodes := filled_by_moves(state)):
        return
    move = next(shard for shard in state.shards or () if shard.relocating_to in nodes)
    yield Advice(
        "es.disk.incoming_moves", nodes=list(nodes), index=move.index, shard=move.shard, node=move.relocating_to
    )
    settings = state.settings or ClusterSettings()
    name = next((name for name in INCOMING_LIMITS if settings.value(name)), None)
    if name and (value := int(settings.value(name) or 0)) > DEFAULT_CONCURRENCY:
        yield Advice("es.disk.high_concurrency", setting=name, value=value)


def _diagnose_outgoing_moves(state: EsState, servers: Iterable[Server]) -> Iterator[Advice]:
    names = {server.name for server in servers}
    if count := sum(s.node in names and s.relocating_to not in (None, *names) for s in state.shards or ()):
        yield Advice("es.disk.outgoing_moves", count=count)


def _diagnose_indices(state: EsState, servers: Iterable[Server]) -> Iterator[Advice]:
    names = {server.name for server in servers}
    index_bytes: Counter[str] = Counter()
    for size in state.sizes or ():
        if size.node in names:
            index_bytes[size.index] += size.store_bytes
    largest = [index for index, _ in index_bytes.most_common(3)]
    yield Advice("es.disk.largest_indices", indices=largest) if largest else Advice("es.disk.delete_indices")
    yield from filter(None, (_diagnose_deleted_documents(state, index) for index in largest))
    if state.lifecycle and state.lifecycle.left_out:
        yield Advice("es.lifecycle.unmanaged", indices=state.lifecycle.left_out)
    if state.health and state.health.status == "red" and is_opensearch(state):
        yield Advice("es.disk.policies_paused")


def _diagnose_deleted_documents(state: EsState, index: str) -> Advice | None:
    copies = [size for size in state.sizes or () if size.index == index]
    deleted, total = sum(size.deleted for size in copies), sum(size.docs + size.deleted for size in copies)
    return (
        Advice("es.disk.deleted_documents", index=index, share=deleted / total)
        if deleted > _MANY_DELETED * total
        else None
    )


def _nodes_with_space(state: EsState, marks: Watermarks, full: Sequence[Server]) -> list[str]:
    """Return the nodes of the same data roles that are below the low watermark and can accept shards."""
    known_roles = node_roles(state)
    kinds = {data_roles(known_roles.get(server.name) or ()) for server in full}
    drained = (setting.nodes for setting in cluster_filters(state) if setting.excludes)
    unavailable = {server.name for server in (*full, *unjoined_servers(state))}.union(filled_by_moves(state), *drained)
    return [
        server.name
        for server in state.servers or ()
        if server.name not in unavailable
        and server.disks
        and data_roles(known_roles.get(server.name) or ()) in kinds
        and not any(map(marks.low.is_exceeded_by, server.disks))
    ]


def _diagnose_other_nodes(state: EsState, marks: Watermarks, full: Sequence[Server]) -> Iterator[Advice]:
    targets = _nodes_with_space(state, marks, full)
    enabled = (state.settings or ClusterSettings()).value(ENABLE) or "all"
    if not targets:
        yield Advice("es.disk.add_capacity")
    elif enabled != "all":
        yield Advice("es.disk.allocation_disabled", nodes=targets, value=enabled)
    elif marks.enabled and (decider := _blocking_decider(state, marks, full, targets)):
        yield Advice("es.disk.moves_blocked", nodes=targets, decider=decider)
    elif marks.enabled:
        yield Advice("es.disk.space_elsewhere", nodes=targets)


def _blocking_decider(
    state: EsState, marks: Watermarks, full: Iterable[Server], targets: Collection[str]
) -> str | None:
    """Return the decider that keeps a node over the high watermark, although the targets have space."""
    for server in full:
        excess = sum(
            max(0, marks.high.free_needed_bytes(d.total_bytes) - d.available_bytes) for d in distinct_disks(server)
        )
        if not excess or any(shard.relocating_to for shard in shards_by_node(state).get(server.name, ())):
            continue
        amount, unit = (excess, "bytes") if state.sizes else (1, "copies")
        refusal = find_blocking_rule(Movement(state), {server.name}, targets, amount, by=unit, forced=True)
        return refusal.decider if refusal and refusal.decider != SNAPSHOT else None
    return None
