"""May a started copy move, and if not, what helps? The one answer of drains, plans, `why-uneven` and checks. Pure.

`allocation` has the rules by which a node may hold a copy at all. Here are those that only a move meets, by the names
of the deciders of Elasticsearch and OpenSearch: enable, throttling, concurrent_recoveries, max_retry,
snapshot_in_progress, node_version, node_shutdown, the limit of primaries; and those of the balancer alone:
cluster_rebalance, concurrent_rebalance, rebalance_only_when_active.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from functools import cached_property

from bdops.components.es.facts.allocation import CLUSTER, INDEX, MAX_RETRIES, NO_CACHE, Allocation, No
from bdops.components.es.facts.nodes import ages
from bdops.components.es.facts.pinned_shards import AFTER_SNAPSHOT, snapshotted
from bdops.components.es.facts.shard_copies import by_shard, copy_sizes, settled_copies
from bdops.components.es.facts.shutdowns import heeded_shutdowns
from bdops.components.es.facts.stale_settings import ENABLE, INDEX_ENABLE, INDEX_REBALANCE, REBALANCE
from bdops.components.es.facts.watermarks import parse_bytes
from bdops.components.es.state import ClusterSettings, EsState, Shard
from bdops.core.units import format_list, format_size, plural

ALLOW_REBALANCE = f"{CLUSTER}allow_rebalance"
AT_ONCE = f"{CLUSTER}cluster_concurrent_rebalance"
PACE = "indices.recovery.max_bytes_per_sec"
SNAPSHOT = "snapshot_in_progress"
EVERYWHERE = No("same_shard", "every other node has a copy")
_PRIMARIES = "total_primary_shards_per_node"
_CRAWLS = 5 * 2**20
"""Bytes a second: an eighth of the default."""
_NOT_MEANT = "if that is not meant, set it to `null`"

CURES: Mapping[str, str] = {
    "awareness": "add a node to the zone that is short of them, or mend the nodes' attributes",
    "cluster_rebalance": "see `bdops es why INDEX`",
    "concurrent_rebalance": "set it to `null`",
    "data_tier": "add a node of that tier, or change `_tier_preference` of the index",
    "disk_threshold": "make room there (ES_DISK)",
    "enable": "once no restart is under way, set it to `null`",
    "filter": _NOT_MEANT,
    "load_awareness": "set `provisioned_capacity` to the number of data nodes that stay",
    "max_retry": "`bdops es log` of the node that was to get it has the cause; then `bdops es reroute retry-failed`",
    "node_shutdown": "if that node is to stay, `DELETE _nodes/ID/shutdown`",
    "node_version": "end the upgrade first (ES_VERSIONS)",
    "rebalance_only_when_active": "see `bdops es why INDEX`",
    "same_shard": "add a node on another host, or lower `number_of_replicas`",
    "search_replica": "add a node of the role search",
    "shards_limit": "raise that limit, or add a node",
    "throttling": "set it to `null`",
    NO_CACHE: "add a node of the role data_frozen",
    SNAPSHOT: AFTER_SNAPSHOT,
}
"""What helps, by the decider."""


def with_cure(no: No) -> str:
    """The rule, and what helps."""
    return f"{no.why}: {CURES[no.decider]}" if no.decider in CURES else no.why


def given_up_moving(shard: Shard) -> bool:
    """Whether moves of this copy have failed so often that not even an order moves it."""
    return shard.state == "STARTED" and (shard.failed_moves or 0) >= MAX_RETRIES


class Movement:
    """The rules in force in one state. Copies that are being moved count where they go."""

    def __init__(self, state: EsState) -> None:
        self.shards, copies = settled_copies(state)
        self.rules = Allocation(replace(state, shards=self.shards))
        self._settings = state.settings or ClusterSettings()
        self._of_index = {i.name: i.allocation for i in state.indices or ()}
        self._ages = ages(state)
        self._marked = {mark.node for mark in heeded_shutdowns(state) if mark.type != "RESTART"}
        self._saved = snapshotted(state, [m.name for m in state.members or ()])
        self._no_slots = no_slots(state)
        self._most_primaries = int(self._settings.value(CLUSTER + _PRIMARIES) or 0)
        self._given: Counter[tuple[str | None, str | None]] = Counter()
        self._copies = {False: copies, True: by_shard(self.shards, search_only=True)}
        self._placed: dict[tuple[bool, str, int], list[Shard]] = {}
        self._state = state
        self._nodes_differ = bool(self._marked) or len(set(self._ages.values())) > 1 or self._most_primaries > 0

    @cached_property
    def sizes(self) -> Mapping[tuple[str, int], int]:
        """As `copy_sizes`."""
        return copy_sizes(self._state)

    @cached_property
    def _primaries(self) -> Counter[tuple[str | None, str | None]]:
        """By index and node, and with None for all indices. `_given` has those that were placed since."""
        return Counter(key for s in self.shards if s.primary for key in ((s.index, s.node), (None, s.node)))

    def others(self, shard: Shard) -> list[Shard]:
        """The other copies of one of `shards`, where they are by now."""
        copies = self._copies[shard.search_only][shard.index, shard.shard]
        return [s for s in self._placed.get((shard.search_only, shard.index, shard.shard), copies) if s is not shard]

    def stays(self, shard: Shard) -> No | None:
        """Why the cluster moves this copy to no node by itself until somebody acts; None: it may."""
        if given_up_moving(shard):
            return No("max_retry", f"moves have failed {MAX_RETRIES} times, and are given up")
        return self._switched_off(shard, INDEX_ENABLE, ENABLE) or self._no_slots

    def waits(self, shard: Shard) -> No | None:
        """Why this copy does not move for now."""
        if (f"{shard.index}[{shard.shard}]", shard.node) in self._saved:
            return No(SNAPSHOT, "a running snapshot has yet to write it")
        return None

    def unbalanced(self, shard: Shard) -> No | None:
        """Why the balancer leaves this copy alone, though a watermark or a filter would move it."""
        if not all(s.is_active for s in self.others(shard)):
            return No("rebalance_only_when_active", f"another copy of {shard.index}[{shard.shard}] has not started")
        return self._switched_off(shard, INDEX_REBALANCE, REBALANCE)

    def answers(self, shard: Shard, nodes: Collection[str]) -> dict[str, No | None]:
        """Why each of these nodes that has no other copy may not take this one; None: it may."""
        rest = self.others(shard)
        found = self.rules.answers(shard, rest, nodes)
        if not self._nodes_differ and INDEX + _PRIMARIES not in self._of_index.get(shard.index, {}):
            return found
        source = next((s.node for s in (shard, *rest) if s.primary), None) or shard.node
        return {node: no if no and no.sure else self._unfit(shard, node, source) or no for node, no in found.items()}

    def kept_out(self, name: str) -> No | None:
        """Why a shard of this index gets no further copy onto the nodes that the index asks for; None: each may."""
        places = self.rules.places(name)
        for (index, _), copies in self._copies[False].items():
            outside = [s for s in copies if s.node and s.node not in places] if index == name else []
            if outside and not places:
                return self.rules.unwanted(copies, outside[0].node or "")
            found = [self.stays(s) or no for s in outside for no in self.answers(s, places).values()]
            if found and all(no and no.sure for no in found):
                return found[0]
        return None

    def place(self, shard: Shard, node: str | None) -> None:
        """From now on count one of `shards` on this node; None: it is given up."""
        rest = self.others(shard)
        if node:
            self.rules.place(shard, node)
            self._given.update([(shard.index, node), (None, node)] if shard.primary else [])
            rest.append(replace(shard, node=node))
        self._placed[shard.search_only, shard.index, shard.shard] = rest

    def take_back(self) -> None:
        """Count all copies where they are again: a large state is too dear to be gone through for each question."""
        self.rules.take_back()
        self._given.clear()
        self._placed.clear()

    def _switched_off(self, shard: Shard, of_index: str, of_cluster: str) -> No | None:
        """The setting of an index goes before that of the cluster."""
        own = self._of_index.get(shard.index, {}).get(of_index)
        value = (own or self._settings.value(of_cluster) or "all").lower()
        if value in ("all", "primaries" if shard.primary else "replicas"):
            return None
        return No("enable", f"{of_index if own else of_cluster} is {value}")

    def _unfit(self, shard: Shard, node: str, source: str | None) -> No | None:
        if node in self._marked:
            return No("node_shutdown", f"{node} is to be shut down")
        if source in self._ages and node in self._ages and self._ages[node] < self._ages[source]:
            return No("node_version", f"{node} is of an older version than {source}")
        if not shard.primary:
            return None
        own = int(self._of_index.get(shard.index, {}).get(INDEX + _PRIMARIES) or 0)
        for prefix, limit, index in ((INDEX, own, shard.index), (CLUSTER, self._most_primaries, None)):
            if limit > 0 and limit <= (held := self._primaries[index, node] + self._given[index, node]):
                return No("shards_limit", f"{prefix}{_PRIMARIES} is {limit}, and {self.rules.having(node, held)}")
        return None


def kept(
    movement: Movement,
    sources: Collection[str],
    targets: Collection[str],
    wanted: float,
    *,
    by: str,
    forced: bool = False,
) -> No | None:
    """Why less than is `wanted` can move from these nodes to those, with the cure; None: no rule is in the way.

    `by`: what is counted, `bytes` or `copies`. `forced`: a watermark moves them, and not the balancer.
    """
    movement.take_back()
    held: Counter[str] = Counter()
    first: dict[str, No] = {}
    indices: dict[str, list[str]] = {}
    for shard in movement.shards:
        if wanted <= 0:
            return None
        if shard.node not in sources or not shard.is_active:
            continue
        amount = movement.sizes.get((shard.index, shard.shard), 0) if by == "bytes" else 1
        answers = movement.answers(shard, targets)
        to = next((node for node, no in answers.items() if no is None or not no.sure), None)
        no = movement.stays(shard) or (None if forced else movement.unbalanced(shard)) or movement.waits(shard)
        if to and not no:
            movement.place(shard, to)
            wanted -= amount
            continue
        no = no or movement.rules.nearest(shard.index, answers) or EVERYWHERE
        held[no.decider] += amount
        first.setdefault(no.decider, no)
        indices.setdefault(no.decider, []).append(shard.index)
    if wanted <= 0 or not held.total():
        return None
    # That a node has a copy already is usual, and no rule that somebody can change.
    decider = max(held, key=lambda name: (first[name] is not EVERYWHERE, held[name]))
    names = format_list([name for name, _ in Counter(indices[decider]).most_common()], 2)
    no = first[decider]
    why = "the nodes that have less have a copy of each already: add a node" if no is EVERYWHERE else with_cure(no)
    return No(decider, f"{plural(len(indices[decider]), 'copy', 'copies')} of {names} cannot move, as {why}")


def no_slots(state: EsState) -> No | None:
    """The limit of copies at a time that is zero. Those for one direction go before the one for both."""
    settings = state.settings or ClusterSettings()
    both = f"{CLUSTER}node_concurrent_recoveries"
    each = (f"{CLUSTER}node_concurrent_{way}_recoveries" for way in ("incoming", "outgoing"))
    names = (*(name if settings.value(name) else both for name in each), f"{CLUSTER}cluster_concurrent_recoveries")
    return next((No("throttling", f"{name} is 0") for name in names if settings.value(name) == "0"), None)


def balancer_stands(state: EsState) -> str | None:
    """What stops the balancer in the whole cluster, as the end of `Elasticsearch ...`; None: nothing that is known.

    The default of `allow_rebalance` differs by version.
    """
    settings = state.settings or ClusterSettings()
    for name in (REBALANCE, ENABLE):
        if (value := (settings.value(name) or "").lower()) in ("none", "new_primaries"):
            return f"evens nothing out while {name} is {value}"
    if no := No("concurrent_rebalance", f"{AT_ONCE} is 0") if settings.value(AT_ONCE) == "0" else no_slots(state):
        return f"evens nothing out while {with_cure(no)}"
    allowed = (settings.value(ALLOW_REBALANCE) or "").lower()
    if allowed not in ("indices_all_active", "indices_primaries_active"):
        return None
    waiting = {s.name for s in state.shards or () if not s.is_active and (s.primary or allowed == "indices_all_active")}
    if waiting:
        return (
            f"evens nothing out until {format_list(sorted(waiting), 3)} "
            f"{'has' if len(waiting) == 1 else 'have'} started "
            f"({ALLOW_REBALANCE} is {allowed}): {CURES['cluster_rebalance']}"
        )
    return None


def bytes_per_s(state: EsState) -> int | None:
    """What a node may copy; None: not told, or no limit."""
    text = state.settings.value(PACE) if state.settings else None
    return parse_bytes(text) if text and text[0] != "-" else None


def slowed(state: EsState) -> Iterator[str]:
    """A sentence on each thing that holds up the moves that may run."""
    moving = {(s.index, s.shard, s.relocating_to) for s in state.shards or () if s.relocating_to}
    if still := [r for r in state.recoveries or () if r.still_s is not None and (r.index, r.shard, r.node) in moving]:
        names = format_list((f"{r.index}[{r.shard}] to {r.node}" for r in still), 2)
        yield f"moves that do not get on keep others waiting ({names}): see ES_RECOVERY_STALLED"
    if moving and (rate := bytes_per_s(state)) and rate <= _CRAWLS:
        yield f"`{PACE}` lets a node copy only {format_size(rate)}/s: raise it, or set it to `null`"
