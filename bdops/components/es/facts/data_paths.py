"""Nodes whose shards lie on some of their data paths, while others are next to empty. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass

from bdops.components.es.facts.nodes import holds_data, roles
from bdops.components.es.state import Disk, EsState
from bdops.core.shell import command
from bdops.core.units import format_list

APART, LITTLE = 0.1, 0.25
"""A path is idle when the fullest has so much more of its disk in use, and it has at most this part of that."""
OF_SHARDS = 0.5
"""So much of what the other paths hold must be shards. Else other files make the difference."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Lopsided:
    """A node with `idle` of its `paths` next to empty."""

    node: str
    fullest: Disk
    idle: int
    paths: int


def lopsided(state: EsState) -> Iterator[Lopsided]:
    """Such nodes. Not those with one shard for each path in use: a shard is not split."""
    sizes: dict[str, list[int]] = defaultdict(list)
    for size in state.sizes or ():
        sizes[size.node].append(size.store_bytes)
    for server in state.servers or ():
        if not (disks := [d for d in server.disks or () if d.total_bytes]):
            continue
        fullest, shards = max(disks, key=_used), sizes[server.name]
        busy = [d for d in disks if _used(d) > min(_used(fullest) - APART, LITTLE * _used(fullest))]
        held = sum(d.total_bytes - d.available_bytes for d in busy)
        if len(busy) < min(len(disks), len(shards)) and sum(shards) >= OF_SHARDS * held:
            yield Lopsided(node=server.name, fullest=fullest, idle=len(disks) - len(busy), paths=len(disks))


def uneven_paths(state: EsState) -> str | None:
    """Sentences on such nodes, and on what helps (Elasticsearch Guide, `path.data`); None where there is none."""
    if not (found := list(lopsided(state))):
        return None
    nodes = (
        f"{f.node} ({f.fullest.path} is {_used(f.fullest):.0%} full, and {f.idle} of {f.paths} have little or nothing)"
        for f in found
    )
    known = roles(state)
    alone = sum(holds_data(known.get(m.name)) for m in state.members or ()) < 2
    anew = (
        "" if alone else f"`{command('bdops es drain', found[0].node)}`, then `undrain`, has its shards placed anew. "
    )
    return (
        f"data paths are uneven on {format_list(nodes, 3)}. A shard gets its path when it comes to a node, and never "
        f"changes it: a few disks do the work, and fill first. {anew}To mend it for good, give each node one path: "
        "one volume of all disks (LVM, RAID), or a node for each disk. Change `path.data` only when no shard is there"
    )


def _used(disk: Disk) -> float:
    return 1 - disk.available_bytes / disk.total_bytes
