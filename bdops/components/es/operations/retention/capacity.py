"""Converts a limit of disk usage into the size that some indices may have."""

from __future__ import annotations

import math
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from bdops.components.es.facts.nodes import data_roles, node_roles
from bdops.components.es.operations.retention.selection import DatedIndex, RetentionRequest
from bdops.components.es.state import EsState
from bdops.core.units import format_list, format_size
from bdops.errors import Refused, StateUnknown

REQUIRED_FIELDS = frozenset({"servers", "members", "shards", "sizes"})
PAUSE_S, MAX_SAMPLES = 3.0, 20
"""A node caches its disk statistics for a second (`monitor.fs.refresh_interval`)."""
ALIKE = 0.01
"""Two samples of the same disk may differ by this fraction of its size."""
OVERHEAD = 1.05
"""Shards also need translogs and temporary files of merges, which their store size omits."""
FOREIGN_FILES = "ES_INDEX_FOREIGN_FILES"
_FILTER = re.compile(r"\b(require|include|exclude)\.(?!_tier_preference)")


@dataclass(frozen=True, slots=True, kw_only=True)
class SizeLimit:
    """The size that the indices may have, with replicas. `description` says how full the disks of `nodes` are."""

    fits_bytes: int
    description: str
    nodes: tuple[str, ...] = ()

    def limiting(self, request: RetentionRequest) -> RetentionRequest:
        return replace(request, over_bytes=self.fits_bytes, on_nodes=self.nodes)


@dataclass(frozen=True, slots=True, kw_only=True, order=True)
class _DiskSample:
    """A disk as one node reports it. At least `own_bytes` of it are that node's shards."""

    total_bytes: int
    used_bytes: int
    own_bytes: int
    host: str


def size_limit(state: EsState, indices: Sequence[DatedIndex], request: RetentionRequest) -> SizeLimit:
    """Return the size limit from the total usage of all nodes with these indices.

    One full node is a reason to move shards, not to delete. Raises StateUnknown if a size is unknown. Raises Refused
    for several tiers, and, without `partly`, if these indices are not what fills the disks.
    """
    percent = request.over_percent or 100
    counted = _countable(indices, request)
    names = {index.facts.name for index in counted}
    # A frozen node's cache fills its disk on purpose; its copies have no size.
    places = {(size.index, size.node) for size in state.sizes or () if size.index in names and size.store_bytes}
    if not places:
        return SizeLimit(fits_bytes=0, description="none of these indices has both an age and a size")
    _require_one_tier(state, places)
    nodes = tuple(sorted({node for _, node in places}))
    disks = _disks(state, nodes)
    least_bytes, most_bytes = _excess(state, nodes, percent)
    own_bytes = sum(index.size_bytes or 0 for index in counted)
    full = 100 * sum(disk.used_bytes for disk in disks) / sum(disk.total_bytes for disk in disks)
    description = f"the disks of {format_list(nodes, 3)} are {full:.0f} % full"
    if most_bytes >= own_bytes and not request.partly:
        raise Refused(
            f"refused, nothing was changed: {description}, and over {percent:g} % even without these "
            f"{format_size(own_bytes)}",
            hint="Something else fills them; see `bdops es indices list`. "
            "To delete the old ones of these first, add --partly and --min-age",
            code="ES_INDEX_NOT_THE_CAUSE",
        )
    if least_bytes < most_bytes:
        description += " (some may be one disk, and count once)"
    if (
        not request.foreign_files
        and (shard_excess := _excess(state, nodes, percent, shards_only=True)[0]) < least_bytes
    ):
        _require_shards_over(description, percent, disks_excess=least_bytes, shards_excess=shard_excess)
        least_bytes, description = shard_excess, f"{description}; only the space of shards counts"
    if (fits_bytes := own_bytes - least_bytes) <= 0:
        return SizeLimit(
            fits_bytes=0, nodes=nodes, description=f"{description}; these alone cannot bring them below {percent:g} %"
        )
    description = f"{description}; at {percent:g} % there is room for {format_size(fits_bytes)}"
    return SizeLimit(fits_bytes=fits_bytes, nodes=nodes, description=description)


def _countable(indices: Sequence[DatedIndex], request: RetentionRequest) -> list[DatedIndex]:
    counted = [index for index in indices if index.dated_at and not any(map(request.excludes, index.facts.known_as))]
    if unknown := [index.facts.name for index in counted if index.size_bytes is None]:
        raise StateUnknown(f"the size of {format_list(unknown, 3)} is unknown", hint="bdops es indices list")
    return counted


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
    """Return whether the disks are still over the percentage once they stop getting emptier.

    Nodes free space some time after a deletion. `read` returns a fresh state, and `wait` sleeps. Raises StateUnknown.
    """
    before = math.inf
    for _ in range(MAX_SAMPLES):
        excess_bytes, _ = _excess(read(), nodes, percent, shards_only=shards_only)
        if excess_bytes <= 0 or excess_bytes >= before:
            return excess_bytes > 0
        before = excess_bytes
        wait(PAUSE_S)
    raise StateUnknown(f"space on {format_list(nodes, 3)} is still being freed", hint="Try again in a few minutes.")


def _require_one_tier(state: EsState, places: Collection[tuple[str, str]]) -> None:
    """Refuse several tiers. Otherwise old indices on cold nodes would be deleted because hot nodes are full."""
    known_roles = node_roles(state)
    filters = {
        index.name: frozenset(item for item in index.allocation.items() if _FILTER.search(item[0]) and item[1])
        for index in state.indices or ()
    }
    by_filters = defaultdict(set)
    for index, node in places:
        by_filters[filters.get(index)].add(node)
    tiers = {data_roles(known_roles.get(node) or ()) - {"data_content"} for _, node in places}
    if len(tiers) > 1 or len({frozenset(nodes) for nodes in by_filters.values()}) > 1:
        raise Refused(
            "refused, nothing was changed: these indices are on several tiers, by node roles or by filters",
            hint="Name the indices of one tier, or give --over a size.",
            code="ES_INDEX_TIERS",
        )


def _excess(state: EsState, nodes: Collection[str], percent: float, *, shards_only: bool = False) -> tuple[int, int]:
    """Return the least and the most bytes above the percentage, depending on whether nodes share disks.

    No node reports that, and in containers neither host nor device shows it. So for the lower figure, similar disks
    count as the fewest that could hold their shards. With `shards_only`, other files do not count.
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
    # A relocating copy is on two nodes until its move ends.
    moving = {(s.index, s.shard, s.node) for s in state.shards or () if s.state == "RELOCATING" and s.node in nodes}
    leaving = sum(size.store_bytes for size in state.sizes or () if (size.index, size.shard, size.node) in moving)
    return math.ceil(least) - leaving, math.ceil(most) - leaving


def _alike(disks: Collection[_DiskSample]) -> Iterator[list[_DiskSample]]:
    """Group disks of the same size and similar usage, the emptiest first."""
    group: list[_DiskSample] = []
    for disk in sorted(disks):
        if group and (
            disk.total_bytes != group[-1].total_bytes
            or disk.used_bytes - group[-1].used_bytes > disk.total_bytes * ALIKE
        ):
            yield group
            group = []
        group.append(disk)
    yield group


def _disks(state: EsState, nodes: Collection[str]) -> list[_DiskSample]:
    """Return the nodes' disks. Raises StateUnknown."""
    disks = {server.name: server.disks or () for server in state.servers or ()}
    if unknown := [node for node in nodes if not any(disk.total_bytes for disk in disks.get(node, ()))]:
        raise StateUnknown(f"the disks of {format_list(unknown, 3)} are unknown", hint="bdops es nodes")
    if state.shards is None or state.sizes is None:
        raise StateUnknown("the shards and their sizes are unknown", hint="bdops es status")
    hosts = {member.name: member.host for member in state.members or ()}
    held = Counter[str]()
    for size in state.sizes:
        held[size.node] += size.store_bytes
    result = []
    for node in nodes:
        used = [disk.total_bytes - disk.available_bytes for disk in disks[node]]
        for disk, used_bytes in zip(disks[node], used, strict=True):
            own_bytes, host = max(0, held[node] - (sum(used) - used_bytes)), hosts.get(node) or node
            result.append(
                _DiskSample(total_bytes=disk.total_bytes, used_bytes=used_bytes, own_bytes=own_bytes, host=host)
            )
    return result
