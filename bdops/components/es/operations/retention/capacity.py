"""How much some indices may take, so that their disks are no fuller than a percentage."""

from __future__ import annotations

import math
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from bdops.components.es.facts.nodes import data_roles, node_roles
from bdops.components.es.operations.retention.selection import Aged, Wish
from bdops.components.es.state import EsState
from bdops.core.units import format_list, format_size
from bdops.errors import Refused, StateUnknown

READINGS = frozenset({"servers", "members", "shards", "sizes"})
PAUSE_S, LOOKS = 3.0, 20
"""A node keeps the figures of its disks for a second (`monitor.fs.refresh_interval`)."""
ALIKE = 0.01
"""By this part of its size two readings of one disk may differ."""
OVERHEAD = 1.05
"""Shards also need translogs and temporary files of merges, which their store size omits."""
FOREIGN_FILES = "ES_INDEX_FOREIGN_FILES"
_FILTER = re.compile(r"\b(require|include|exclude)\.(?!_tier_preference)")


@dataclass(frozen=True, slots=True, kw_only=True)
class Room:
    """`fits_bytes`: what the indices may take, with replicas. `told`: how full the disks of `nodes` are."""

    fits_bytes: int
    told: str
    nodes: tuple[str, ...] = ()

    def limiting(self, wish: Wish) -> Wish:
        return replace(wish, over_bytes=self.fits_bytes, on_nodes=self.nodes)


@dataclass(frozen=True, slots=True, kw_only=True, order=True)
class _Seen:
    """A disk as one node sees it. `own_bytes`: so much of it at least are that node's shards."""

    total_bytes: int
    used_bytes: int
    own_bytes: int
    host: str


def room_of(state: EsState, indices: Sequence[Aged], wish: Wish) -> Room:
    """By the disks of all nodes that hold these indices, together: one full node is a reason to move, not to delete.

    Raises StateUnknown where a size or a disk is not told, Refused for several tiers, and where the indices are not
    what fills the disks, unless the wish is to free a part.
    """
    percent = wish.over_percent or 100
    counted = [index for index in indices if index.dated_at and not any(map(wish.excludes, index.facts.known_as))]
    if untold := [one.facts.name for one in counted if one.size_bytes is None]:
        raise StateUnknown(f"the size of {format_list(untold, 3)} is not told", hint="bdops es indices list")
    names = {one.facts.name for one in counted}
    # A frozen node's cache fills its disk on purpose; its copies have no size.
    places = {(size.index, size.node) for size in state.sizes or () if size.index in names and size.store_bytes}
    if not places:
        return Room(fits_bytes=0, told="none of these indices has both an age and a size")
    _require_one_tier(state, places)
    nodes = tuple(sorted({node for _, node in places}))
    disks = _disks(state, nodes)
    least_bytes, most_bytes = _excess(state, nodes, percent)
    own_bytes = sum(one.size_bytes or 0 for one in counted)
    full = 100 * sum(disk.used_bytes for disk in disks) / sum(disk.total_bytes for disk in disks)
    told = f"the disks of {format_list(nodes, 3)} are {full:.0f} % full"
    if most_bytes >= own_bytes and not wish.partly:
        raise Refused(
            f"refused, nothing was changed: {told}, and over {percent:g} % even without these {format_size(own_bytes)}",
            hint="something else fills them: `bdops es indices list` shows the other indices. "
            "To delete the old ones of these first, add --partly and --min-age",
            code="ES_INDEX_NOT_THE_CAUSE",
        )
    if least_bytes < most_bytes:
        told += " (some may be one disk, and count once)"
    if not wish.foreign_files and (of_shards := _excess(state, nodes, percent, shards_only=True)[0]) < least_bytes:
        _require_shards_over(told, percent, disks_excess=least_bytes, shards_excess=of_shards)
        least_bytes, told = of_shards, f"{told}; only the space of shards counts"
    if (fits_bytes := own_bytes - least_bytes) <= 0:
        return Room(fits_bytes=0, nodes=nodes, told=f"{told}; these alone cannot bring them below {percent:g} %")
    told = f"{told}; at {percent:g} % there is room for {format_size(fits_bytes)}"
    return Room(fits_bytes=fits_bytes, nodes=nodes, told=told)


def _require_shards_over(fullness: str, percent: float, *, disks_excess: int, shards_excess: int) -> None:
    if shards_excess <= 0 < disks_excess:
        raise Refused(
            f"refused, nothing was changed: {fullness}, but shards take less than {percent:g} %. "
            "Files that are not shards, or reserved blocks, take the rest",
            hint=f"Remove the other files, or delete indices in their place with `--accept-risk {FOREIGN_FILES}`.",
            code=FOREIGN_FILES,
        )


def stays_over(
    read: Callable[[], EsState],
    nodes: Collection[str],
    percent: float,
    wait: Callable[[float], None],
    *,
    shards_only: bool = False,
) -> bool:
    """Whether the disks are over the percentage once they get no emptier: nodes free space some time after a deletion.

    `read` gives a fresh state with READINGS; `wait` lets so many seconds pass. Raises StateUnknown.
    """
    before = math.inf
    for _ in range(LOOKS):
        excess_bytes, _ = _excess(read(), nodes, percent, shards_only=shards_only)
        if excess_bytes <= 0 or excess_bytes >= before:
            return excess_bytes > 0
        before = excess_bytes
        wait(PAUSE_S)
    raise StateUnknown(f"space on {format_list(nodes, 3)} is still being freed", hint="try again in some minutes")


def _require_one_tier(state: EsState, places: Collection[tuple[str, str]]) -> None:
    """The oldest lie on the coldest nodes, and would go for a hot one that they do not fill."""
    known = node_roles(state)
    filters = {
        index.name: frozenset(item for item in index.allocation.items() if _FILTER.search(item[0]) and item[1])
        for index in state.indices or ()
    }
    by_filters = defaultdict(set)
    for index, node in places:
        by_filters[filters.get(index)].add(node)
    tiers = {data_roles(known.get(node) or ()) - {"data_content"} for _, node in places}
    if len(tiers) > 1 or len({frozenset(nodes) for nodes in by_filters.values()}) > 1:
        raise Refused(
            "refused, nothing was changed: these indices lie on several tiers, by the roles of nodes or by filters",
            hint="name the indices of one tier, or give --over a size",
            code="ES_INDEX_TIERS",
        )


def _excess(state: EsState, nodes: Collection[str], percent: float, *, shards_only: bool = False) -> tuple[int, int]:
    """The bytes above the percentage: where all disks that may be one are one, and where none are.

    No node tells whether its disk is another's too: in containers neither host nor device does. So disks that look
    alike count as the fewest that could hold the shards on them. With `shards_only`, other files do not count.
    """
    least = most = 0.0
    for alike in _alike(_disks(state, nodes)):
        over = [disk.used_bytes - disk.total_bytes * percent / 100 for disk in alike]
        needed = math.ceil(sum(disk.own_bytes for disk in alike) / max(1, alike[-1].used_bytes))
        fewest = max(1, min(needed, len({disk.host for disk in alike})))
        excess = min(sum(over), sum(over[:fewest]))
        if shards_only:
            shard_bytes = OVERHEAD * sum(disk.own_bytes for disk in alike)
            excess = min(excess, shard_bytes - fewest * alike[0].total_bytes * percent / 100)
        least += excess
        most += sum(over)
    # A copy that moves is on two nodes until it has arrived.
    moving = {(s.index, s.shard, s.node) for s in state.shards or () if s.state == "RELOCATING" and s.node in nodes}
    leaving = sum(size.store_bytes for size in state.sizes or () if (size.index, size.shard, size.node) in moving)
    return math.ceil(least) - leaving, math.ceil(most) - leaving


def _alike(disks: Collection[_Seen]) -> Iterator[list[_Seen]]:
    """Disks of one size that are about as full, the emptiest first."""
    group: list[_Seen] = []
    for disk in sorted(disks):
        if group and (
            disk.total_bytes != group[-1].total_bytes
            or disk.used_bytes - group[-1].used_bytes > disk.total_bytes * ALIKE
        ):
            yield group
            group = []
        group.append(disk)
    yield group


def _disks(state: EsState, nodes: Collection[str]) -> list[_Seen]:
    """Raises StateUnknown."""
    disks = {server.name: server.disks or () for server in state.servers or ()}
    if untold := [node for node in nodes if not any(disk.total_bytes for disk in disks.get(node, ()))]:
        raise StateUnknown(f"the disks of {format_list(untold, 3)} are not told", hint="bdops es nodes")
    if state.shards is None or state.sizes is None:
        raise StateUnknown("the shards and their sizes are not told", hint="bdops es status")
    hosts = {member.name: member.host for member in state.members or ()}
    held = Counter[str]()
    for size in state.sizes:
        held[size.node] += size.store_bytes
    found = []
    for node in nodes:
        used = [disk.total_bytes - disk.available_bytes for disk in disks[node]]
        for disk, used_bytes in zip(disks[node], used, strict=True):
            own_bytes, host = max(0, held[node] - (sum(used) - used_bytes)), hosts.get(node) or node
            found.append(_Seen(total_bytes=disk.total_bytes, used_bytes=used_bytes, own_bytes=own_bytes, host=host))
    return found
