"""Finds data paths that are fuller or emptier than the other paths of their node."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.checks.advice import Advice
from bdops.components.es.facts.nodes import holds_data, node_roles
from bdops.components.es.facts.watermarks import Watermarks, enforced_watermarks
from bdops.components.es.state import Disk, EsState, Server, ShardSize
from bdops.core.indexes import group_by

_IDLE_GAP, _IDLE_RATIO = 0.1, 0.25
"""A path is idle if its usage is this far below the fullest path's, and at most this fraction of it."""
_SHARD_SHARE = 0.5
"""Shards must make up this share of the busy paths. Otherwise other files explain the difference."""


def used_fraction(disk: Disk) -> float:
    return 1 - disk.available_bytes / disk.total_bytes if disk.total_bytes else 1.0


def nodes_with_idle_paths(state: EsState) -> list[str]:
    """Return the nodes whose shards are on some data paths, while others are almost empty."""
    sizes = group_by(state.sizes or (), lambda size: size.node)
    return [server.name for server in state.servers or () if _has_idle_path(server, sizes.get(server.name, ()))]


def _has_idle_path(server: Server, shards: Sequence[ShardSize]) -> bool:
    disks = [disk for disk in server.disks or () if disk.total_bytes]
    fullest = max(map(used_fraction, disks), default=0.0)
    busy = [disk for disk in disks if used_fraction(disk) > min(fullest - _IDLE_GAP, _IDLE_RATIO * fullest)]
    used_bytes = sum(disk.total_bytes - disk.available_bytes for disk in busy)
    # A shard is never split, so a node with one shard on each busy path cannot do better.
    could_spread = len(busy) < min(len(disks), len(shards))
    return could_spread and sum(shard.store_bytes for shard in shards) >= _SHARD_SHARE * used_bytes


def single_full_paths(state: EsState, marks: Watermarks) -> dict[str, Disk]:
    """Return the paths over the low watermark whose node has another path below it, by `node:path`."""
    known_roles = node_roles(state)
    return {
        f"{server.name}:{disk.path}": disk
        for server in state.servers or ()
        if holds_data(known_roles.get(server.name)) and not all(map(marks.low.is_exceeded_by, server.disks or ()))
        for disk in server.disks or ()
        if disk.total_bytes and marks.low.is_exceeded_by(disk)
    }


def diagnose_data_paths(state: EsState) -> Advice | None:
    """Name the full or idle data paths that the totals of a node do not show."""
    marks = enforced_watermarks(state.settings)
    if marks and (full := single_full_paths(state, marks)):
        return Advice("es.disk.single_path_full", paths=list(full))
    nodes = nodes_with_idle_paths(state)
    return Advice("es.disk.idle_paths", nodes=nodes) if nodes else None
