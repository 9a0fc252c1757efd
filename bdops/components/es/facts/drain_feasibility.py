"""Checks whether nodes can be drained, by simulating a new place for each of their shard copies.

Elasticsearch accepts any exclusion, and never reports that the shards have nowhere to go.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from math import inf

from bdops.components.es.facts.allocation import NO_CACHE, Refusal
from bdops.components.es.facts.devices import distinct_disks
from bdops.components.es.facts.movement import ALL_NODES_HAVE_A_COPY, Movement, describe_refusal
from bdops.components.es.facts.pinned_shards import lost_shards_on
from bdops.components.es.facts.watermarks import enforced_watermarks
from bdops.components.es.state import EsState, Index, Shard
from bdops.core.gate import Permission, Reason, unknown_reason
from bdops.core.units import format_list, format_size, plural

REQUIRED_FIELDS = ("members", "shards", "indices", "settings")

RULES: Mapping[str, str] = {
    "ES_DRAIN_READING": "data that decides where shards can go could not be collected",
    "ES_DRAIN_AWAY": "the node is not in the cluster, so the data on its disks cannot be moved",
    "ES_DRAIN_LOST": "a shard has no started copy, and its last copy may be on the node, where it would stay",
    "ES_DRAIN_NO_NODE": "no other node accepts one of the node's shards, so the drain would never end",
    "ES_DRAIN_NO_CACHE": "partially mounted shards need a cache, and no other node is known to have one",
    "ES_DRAIN_NO_ROOM": "the other nodes would pass the high watermark before the node is empty",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class DrainSimulation:
    """The result of a simulated drain.

    `no_node`, `no_room` and `no_cache` list the copies that cannot leave. `places` has the sizes of the copies that
    each other node would receive.
    """

    no_node: Mapping[Refusal, tuple[str, ...]]
    no_room: tuple[str, ...] = ()
    no_room_bytes: int = 0
    no_cache: tuple[str, ...] = ()
    places: Mapping[str, Sequence[int]] = field(default_factory=dict)

    @property
    def refusals(self) -> dict[str, Refusal]:
        """Return the refusal for each copy that cannot leave, by the copy's name."""
        result = {name: refusal for refusal, names in self.no_node.items() for name in names}
        return result | dict.fromkeys(self.no_room, Refusal("disk_threshold", self.lack))

    @property
    def lack(self) -> str:

        return f"the other nodes lack {format_size(self.no_room_bytes)} of free space below the high watermark"


def copies_on(state: EsState, nodes: Collection[str]) -> list[Shard]:
    """Return the copies that these nodes hold or are receiving."""
    return [s for s in state.shards or () if s.node in nodes or s.relocating_to in nodes]


def absent_nodes(state: EsState, nodes: Collection[str]) -> list[str]:
    """Return those of the nodes that are not in the cluster. They hold no active copy, but may still have data."""
    return sorted(set(nodes) - {m.name for m in state.members or ()})


def drain_obstacles(state: EsState, nodes: Collection[str]) -> tuple[Reason, ...]:
    """Return the reasons not to drain these nodes now."""
    if missing := unknown_reason(state, REQUIRED_FIELDS, "ES_DRAIN_READING"):
        return (missing,)
    if gone := absent_nodes(state, nodes):
        harm = "not in the cluster. Start the node first"
        if all(s.is_active for s in state.shards or ()) and not lost_shards_on(state, gone):
            harm += ". If it is gone permanently, remove it from the inventory: no shard lacks a copy"
        return (_refusal("ES_DRAIN_AWAY", gone, harm),)
    result = simulate_drain(state, nodes)
    reasons = [
        _refusal("ES_DRAIN_NO_NODE", shards, f"no other node accepts it: {describe_refusal(refusal)}")
        for refusal, shards in sorted(result.no_node.items(), key=lambda entry: entry[0].why)
    ]
    if lost_shards := lost_shards_on(state, nodes):
        harm = "no copy is active. The last one may be on the disks of these nodes, and would stay there"
        reasons.append(_refusal("ES_DRAIN_LOST", lost_shards, harm, acceptable=True))
    if result.no_cache:
        harm = (
            "partially mounted, and no eligible node is known to have a cache. Add a dedicated data_frozen node, "
            "or set `xpack.searchable.snapshot.shared_cache.size` on another node"
        )
        reasons.append(_refusal("ES_DRAIN_NO_CACHE", result.no_cache, harm, acceptable=True))
    if result.no_room:
        reasons.append(_refusal("ES_DRAIN_NO_ROOM", result.no_room, result.lack, acceptable=True))
    return tuple(reasons)


def _refusal(rule: str, objects: Iterable[str], harm: str, *, acceptable: bool = False) -> Reason:
    return Reason(rule=rule, verdict=Permission.REFUSE, objects=tuple(objects), harm=harm, acceptable=acceptable)


def simulate_drain(state: EsState, nodes: Collection[str]) -> DrainSimulation:
    """Place every copy of these nodes, the largest first, on the eligible node with the most free space."""
    movement, disks = Movement(state), _Disks(state)
    indices = {index.name: index for index in state.indices or ()}
    others = [member.name for member in state.members or () if member.name not in nodes]
    no_node: dict[Refusal, list[str]] = defaultdict(list)
    no_room: list[tuple[str, int]] = []
    no_cache: list[str] = []
    places: dict[str, list[int]] = defaultdict(list)
    for size, shard in _largest_first(movement, nodes):
        if refusal := movement.stays(shard):
            no_node[refusal].append(shard.name)
            continue
        refusals = movement.answers(shard, others)
        eligible, cached = _eligible_targets(refusals)
        if eligible and not cached:
            no_cache.append(shard.name)
        if (target := disks.emptiest(cached or eligible, size)) is not None:
            movement.place(shard, target)
            disks.take(target, size)
            places[target].append(size)
        elif eligible:
            no_room.append((shard.name, size))
        elif _is_dropped(indices.get(shard.index), movement.others(shard)):
            movement.place(shard, None)
        else:
            no_node[movement.rules.nearest(shard.index, refusals) or ALL_NODES_HAVE_A_COPY].append(shard.name)
    return DrainSimulation(
        no_node={refusal: tuple(sorted(names)) for refusal, names in no_node.items()},
        no_room=tuple(sorted(name for name, _ in no_room)),
        no_room_bytes=sum(size for _, size in no_room),
        no_cache=tuple(sorted(no_cache)),
        places=places,
    )


def _largest_first(movement: Movement, nodes: Collection[str]) -> list[tuple[int, Shard]]:
    leaving = ((movement.sizes.get((s.index, s.shard), 0), s) for s in movement.shards if s.node in nodes)
    return sorted(leaving, key=lambda entry: (-entry[0], entry[1].name))


def _eligible_targets(refusals: Mapping[str, Refusal | None]) -> tuple[set[str], set[str]]:
    """Return the nodes that may accept a copy, and those of them that are not suspected of lacking a cache."""
    eligible = {node for node, refusal in refusals.items() if refusal is None or not refusal.sure}
    return eligible, eligible - {node for node, refusal in refusals.items() if refusal and refusal.decider == NO_CACHE}


def describe_remaining(remaining: Sequence[Shard], size_bytes: int) -> str:
    """Describe what a drain waits for. `size_bytes` remain to be copied; 0 means unknown."""
    moving = sum(s.state == "RELOCATING" for s in remaining)
    names = format_list((s.name for s in remaining), 3)
    size = f" ({format_size(size_bytes)})" if size_bytes else ""
    return f"{plural(len(remaining), 'copy', 'copies')}{size} to leave, {moving} of them relocating: {names}"


def _is_dropped(index: Index | None, rest: Sequence[Shard]) -> bool:
    """Return whether `index.auto_expand_replicas` drops this copy when its node is excluded."""
    if index is None or index.auto_expand == "false":
        return False
    return sum(s.is_active for s in rest) > int(index.auto_expand.partition("-")[0])


class _Disks:
    """Tracks each disk's free space as copies arrive.

    A copy is stored on one disk, and Elasticsearch picks the emptiest. A node with unknown disks accepts everything.
    """

    def __init__(self, state: EsState) -> None:
        marks = enforced_watermarks(state.settings)
        self._free = {
            s.name: [max(0, d.available_bytes - marks.high.free_needed_bytes(d.total_bytes)) for d in distinct_disks(s)]
            for s in state.servers or ()
            if s.disks and marks is not None
        }
        self._largest_free: dict[str, float] = defaultdict(
            lambda: inf, {n: max(free) for n, free in self._free.items()}
        )

    def emptiest(self, nodes: Collection[str], size_bytes: int) -> str | None:
        """Return the node with the most free space if the copy fits below its high watermark, or None."""
        best = max(sorted(nodes), key=self._largest_free.__getitem__, default=None)
        return best if best is not None and self._largest_free[best] >= size_bytes else None

    def take(self, node: str, size_bytes: int) -> None:
        if free := self._free.get(node):
            free[free.index(max(free))] -= size_bytes
            self._largest_free[node] = max(free)
