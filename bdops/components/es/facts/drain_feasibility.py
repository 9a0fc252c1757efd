"""Can these nodes be emptied? Every copy on them is given a place on another node, by Elasticsearch's own rules. Pure.

Elasticsearch takes an exclusion of any node and never says that the shards have nowhere to go.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from math import inf

from bdops.components.es.facts.allocation import NO_CACHE, No
from bdops.components.es.facts.devices import devices
from bdops.components.es.facts.movement import EVERYWHERE, Movement, with_cure
from bdops.components.es.facts.pinned_shards import lost
from bdops.components.es.facts.shard_copies import copy_sizes
from bdops.components.es.facts.watermarks import heeded
from bdops.components.es.state import EsState, Index, Shard
from bdops.core.gate import Permission, Reason, unknown_reason
from bdops.core.units import format_list, format_size, plural

NEEDED = ("members", "shards", "indices", "settings")

RULES: Mapping[str, str] = {
    "ES_DRAIN_READING": "a reading that tells where shards may go is missing",
    "ES_DRAIN_AWAY": "the node is not in the cluster: what is on its disks cannot be moved",
    "ES_DRAIN_LOST": "no copy of a shard is started, and what is left of it may be on the node: it would not be moved",
    "ES_DRAIN_NO_NODE": "a shard on the node has no other node to go to: the drain would never end",
    "ES_DRAIN_NO_CACHE": "partially mounted shards need a cache, and no other node is known to have one",
    "ES_DRAIN_NO_ROOM": "the other nodes' disks would be over the high watermark before the node is empty",
}
"""Every rule that the gate of a drain can name, with its meaning."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Emptying:
    """What cannot leave the nodes: for each reason the copies that it holds back, and those without room or cache.

    `places`: the sizes of the copies that each other node would get.
    """

    no_node: Mapping[No, tuple[str, ...]]
    no_room: tuple[str, ...] = ()
    no_room_bytes: int = 0
    no_cache: tuple[str, ...] = ()
    places: Mapping[str, Sequence[int]] = field(default_factory=dict)

    @property
    def held_by(self) -> dict[str, No]:
        """The rule that holds each copy back, by the copy's name."""
        found = {name: no for no, names in self.no_node.items() for name in names}
        return found | dict.fromkeys(self.no_room, No("disk_threshold", self.lack))

    @property
    def lack(self) -> str:
        """How much room is missing, in words."""
        return f"the other nodes lack {format_size(self.no_room_bytes)} of room below the high watermark"


def held(state: EsState, nodes: Collection[str]) -> list[Shard]:
    """The copies that these nodes (`node.name`) hold, or are getting."""
    return [s for s in state.shards or () if s.node in nodes or s.relocating_to in nodes]


def away(state: EsState, nodes: Collection[str]) -> list[str]:
    """Those of the nodes that are not in the cluster. They hold no copy that counts, and may have all their data."""
    return sorted(set(nodes) - {m.name for m in state.members or ()})


def obstacles(state: EsState, nodes: Collection[str]) -> tuple[Reason, ...]:
    """Why these nodes must not be emptied now; none when all that is on them finds a place."""
    if missing := unknown_reason(state, NEEDED, "ES_DRAIN_READING"):
        return (missing,)
    if gone := away(state, nodes):
        harm = "not in the cluster: start it first"
        if all(s.is_active for s in state.shards or ()) and not lost(state, gone):
            harm += (
                ". If it is gone for good, it needs no drain, as no shard lacks a copy: take it out of the inventory"
            )
        return (_against("ES_DRAIN_AWAY", gone, harm),)
    found = emptying(state, nodes)
    reasons = [
        _against("ES_DRAIN_NO_NODE", shards, f"no other node may take it: {with_cure(no)}")
        for no, shards in sorted(found.no_node.items(), key=lambda one: one[0].why)
    ]
    if left := lost(state, nodes):
        harm = "no copy works. The last one may be on the disks of these nodes, and would stay there"
        reasons.append(_against("ES_DRAIN_LOST", left, harm, acceptable=True))
    if found.no_cache:
        harm = (
            "mounted in part, and no node that may take it is known to have a cache. Add a node of the role "
            "data_frozen alone, or see that another has `xpack.searchable.snapshot.shared_cache.size`"
        )
        reasons.append(_against("ES_DRAIN_NO_CACHE", found.no_cache, harm, acceptable=True))
    if found.no_room:
        reasons.append(_against("ES_DRAIN_NO_ROOM", found.no_room, found.lack, acceptable=True))
    return tuple(reasons)


def _against(rule: str, objects: Iterable[str], harm: str, *, acceptable: bool = False) -> Reason:
    return Reason(rule=rule, verdict=Permission.REFUSE, objects=tuple(objects), harm=harm, acceptable=acceptable)


def emptying(state: EsState, nodes: Collection[str]) -> Emptying:
    """Give every copy on the nodes a place, the largest first, each where most room is left.

    A copy that is being moved counts where it goes.
    """
    movement, disks = Movement(state), _Disks(state)
    indices = {i.name: i for i in state.indices or ()}
    sizes = copy_sizes(state)
    others = [m.name for m in state.members or () if m.name not in nodes]
    leaving = sorted(
        ((sizes.get((s.index, s.shard), 0), s) for s in movement.shards if s.node in nodes),
        key=lambda found: (-found[0], found[1].name),
    )
    no_node: dict[No, list[str]] = defaultdict(list)
    no_room: list[tuple[int, Shard]] = []
    no_cache: list[str] = []
    places: dict[str, list[int]] = defaultdict(list)
    for size, shard in leaving:
        if stays := movement.stays(shard):
            no_node[stays].append(shard.name)
            continue
        answers = movement.answers(shard, others)
        takers = [node for node, no in answers.items() if no is None or not no.sure]
        uncached = {node for node, no in answers.items() if no and no.decider == NO_CACHE}
        if takers and uncached.issuperset(takers):
            no_cache.append(shard.name)
        to = disks.roomiest(set(takers) - uncached or takers, size)
        if to is not None:
            movement.place(shard, to)
            disks.take(to, size)
            places[to].append(size)
        elif takers:
            no_room.append((size, shard))
        elif _given_up(indices.get(shard.index), movement.others(shard)):
            movement.place(shard, None)
        else:
            no_node[movement.rules.nearest(shard.index, answers) or EVERYWHERE].append(shard.name)
    return Emptying(
        no_node={no: tuple(sorted(names)) for no, names in no_node.items()},
        no_room=tuple(sorted(shard.name for _, shard in no_room)),
        no_room_bytes=sum(size for size, _ in no_room),
        no_cache=tuple(sorted(no_cache)),
        places=places,
    )


def left_words(left: Sequence[Shard], size_bytes: int) -> str:
    """What a drain is waiting for; `size_bytes` are still to be copied, 0 where that is not known."""
    moving = sum(s.state == "RELOCATING" for s in left)
    names = format_list((s.name for s in left), 3)
    size = f" ({format_size(size_bytes)})" if size_bytes else ""
    return f"{plural(len(left), 'copy', 'copies')}{size} to leave, {moving} of them on their way: {names}"


def _given_up(index: Index | None, rest: Sequence[Shard]) -> bool:
    """Whether the index has one copy less where nodes are excluded (`index.auto_expand_replicas`, such as `0-1`)."""
    if index is None or index.auto_expand == "false":
        return False
    return sum(s.is_active for s in rest) > int(index.auto_expand.partition("-")[0])


class _Disks:
    """The free space of each disk while copies come: a copy lies on one disk, and Elasticsearch takes the emptiest.

    A node whose disks are not known takes what it gets.
    """

    def __init__(self, state: EsState) -> None:
        marks = heeded(state.settings)
        self._rooms = {
            s.name: [max(0, d.available_bytes - marks.high.free_needed_bytes(d.total_bytes)) for d in devices(s)]
            for s in state.servers or ()
            if s.disks and marks is not None
        }
        self._most: dict[str, float] = defaultdict(lambda: inf, {n: max(rooms) for n, rooms in self._rooms.items()})

    def roomiest(self, nodes: Collection[str], size_bytes: int) -> str | None:
        """The node with the most room of those that stay below the high watermark with it; None: there is none."""
        best = max(sorted(nodes), key=self._most.__getitem__, default=None)
        return best if best is not None and self._most[best] >= size_bytes else None

    def take(self, node: str, size_bytes: int) -> None:
        if rooms := self._rooms.get(node):
            rooms[rooms.index(max(rooms))] -= size_bytes
            self._most[node] = max(rooms)
