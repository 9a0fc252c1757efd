"""Simulates Elasticsearch's allocation deciders, as far as a state allows.

The deciders are filter, enable, data_tier, awareness, shards_limit, disk_threshold, same_shard, has_frozen_cache and
OpenSearch's load_awareness. `movement` adds those that only apply to relocations.

Deciders only run when a copy is allocated, so a started replica may find no node after a restart. A primary always
starts again from its own disk.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from math import ceil

from bdops.checks.advice import Advice
from bdops.components.es.facts.filters import all_of, any_of, filter_matches
from bdops.components.es.facts.nodes import (
    holds_data,
    is_dedicated_frozen,
    node_roles,
    nodes_without_known_cache,
    parse_java_float,
)
from bdops.components.es.facts.watermarks import enforced_watermarks
from bdops.components.es.state import ClusterSettings, EsState, Index, Member, Shard
from bdops.core.units import format_list

INDEX = "index.routing.allocation."
CLUSTER = "cluster.routing.allocation."
TIER_PREFERENCE = f"{INDEX}include._tier_preference"
"""Elasticsearch sets this on every index, so it does not count as a filter."""
_TOTAL = "total_shards_per_node"
INDEX_SHARDS_LIMIT = f"{INDEX}{_TOTAL}"
_AWARENESS = f"{CLUSTER}awareness."
_LOAD = f"{CLUSTER}load_awareness."
SAME_HOST = f"{CLUSTER}same_shard.host"
_KINDS = ("require", "include", "exclude")
NO_CACHE = "has_frozen_cache"
MAX_RETRIES = 5
"""The default of `index.allocation.max_retries`."""


@dataclass(frozen=True, slots=True)
class Refusal:
    """A decider's reason to keep a copy off a node. `sure` is False if a fact that decides it is unknown."""

    decider: str
    why: str
    sure: bool = True


@dataclass(frozen=True, slots=True)
class _Awareness:
    """An awareness attribute, with the values of the data nodes and the forced values."""

    attribute: str
    values: frozenset[str]


class Allocation:
    """The allocation rules of one state. It caches its answers, so create it once for all shards."""

    def __init__(self, state: EsState) -> None:
        given = state.settings or ClusterSettings()
        self._settings = {**given.defaults, **given.persistent, **given.transient}
        self._roles = node_roles(state)
        self._members = {m.name: m for m in state.members or () if holds_data(self._roles[m.name])}
        self._indices = {i.name: i for i in state.indices or ()}
        self._shards = state.shards or ()
        self._limit = int(self._settings.get(CLUSTER + _TOTAL) or 0)
        self._awareness = tuple(self._aware_of())
        self._one_per_host = self._settings.get(SAME_HOST, "false").lower() == "true"
        self._barred = {n: _apply_filters(CLUSTER, self._settings, m) for n, m in self._members.items()}
        self._full = _over_low(state)
        self._overload = _load_awareness_limit(self._settings, len(state.shards or ()))
        self._cacheless = nodes_without_known_cache(state)
        self._placed: set[str] = set()
        self._added: Counter[tuple[str | None, str]] = Counter()
        self._kinds: dict[object, int] = {}
        self._kind_of: dict[str, int] = {}
        self._answers: dict[tuple[int, str], Refusal | None] = {}
        self._unwanted: dict[tuple[int, str], Refusal | None] = {}
        self._targets: dict[int, list[list[str]]] = {}
        self._conflicts: dict[int, Refusal | None] = {}
        self._tiers: dict[tuple[str, ...], str | None] = {}
        self._kept_by: dict[tuple[int, int], str | None] = {}
        self._places: dict[int, tuple[str, ...]] = {}
        self._place_sets: dict[int, frozenset[str]] = {}
        self._zoned: dict[tuple[object, ...], Refusal | None] = {}
        self._alike: dict[tuple[object, ...], dict[str, Refusal | None]] = {}

    @cached_property
    def _held(self) -> Counter[tuple[str, str]]:
        return Counter((s.index, s.node) for s in self._shards if s.node)

    @cached_property
    def _on_node(self) -> Counter[str]:
        return Counter(s.node for s in self._shards if s.node)

    @cached_property
    def _zones(self) -> dict[str | None, tuple[str | None, ...]]:
        """Return each node's values of the awareness attributes."""
        return {n: tuple(map(m.attributes.get, self.aware_of)) for n, m in self._members.items()}

    def coming_back(self, copies: Sequence[Shard], node: str) -> Refusal | None:
        """Return why the copy on `node` could not be assigned anywhere after that node restarts, or None."""
        if node not in self._members:
            return None
        index = self._index(copies[0])
        refusal = self._refusal(index, node, copies, returning=True)
        elsewhere = refusal and self._refusal_everywhere(index, [s for s in copies if s.node != node], but=node)
        return refusal and elsewhere and replace(refusal, sure=refusal.sure and elsewhere.sure)

    def has_place(self, copies: Sequence[Shard]) -> bool:
        """Return whether a missing copy can still be allocated: it has retries left, and a node may accept it."""
        if are_retries_exhausted(copies):
            return False
        refusal = self._refusal_everywhere(self._index(copies[0]), copies)
        return refusal is None or not refusal.sure

    def against_restore(self, name: str) -> Refusal | None:
        """Return why certainly no node accepts a restored primary. Unlike an empty one, it obeys the low watermark."""
        if self.enabled == "none":
            return Refusal("enable", f"{CLUSTER}enable is none")
        index = self._indices.get(name) or Index(name=name)
        answers = {node: self._index_refusal(index, node) for node in self._members}
        return self.nearest(name, answers) if all(refusal and refusal.sure for refusal in answers.values()) else None

    def places(self, name: str) -> frozenset[str]:
        """Return the nodes that the index's tier and filters allow.

        For a partially mounted index, nodes that are known to have a cache are preferred.
        """
        index = self._indices.get(name) or Index(name=name)
        kind = self._kind(index)
        if kind not in self._place_sets:
            result = frozenset(self._sorted_eligible(index))
            self._place_sets[kind] = (result - self._cacheless or result) if index.partial else result
        return self._place_sets[kind]

    def room(self, name: str) -> int:
        """Return how many copies of one shard the eligible nodes can hold."""
        places = self.places(name)
        return len({_host(self._members[n]) for n in places}) if self._one_per_host else len(places)

    def kept_by(self, index: Index) -> str | None:
        """Return the index's own filter if it looks unintended, or None.

        Such a filter matches no node, or names fewer single nodes (`_id`, `_name`) than the index has copies.
        """
        key = self._kind(index), index.replicas
        if key not in self._kept_by:
            self._kept_by[key] = self._too_narrow(index)
        return self._kept_by[key]

    def _too_narrow(self, index: Index) -> str | None:
        answers = [_apply_filters(INDEX, index.allocation, m) for m in self._members.values()]
        against = [refusal.why for refusal in answers if refusal and refusal.sure]
        few = len(answers) - len(against) <= index.replicas
        return against[0] if against and few and (len(against) == len(answers) or "._" in against[0]) else None

    def nearest(self, name: str, answers: Mapping[str, Refusal | None]) -> Refusal | None:
        """Return the most useful refusal. One from an eligible node comes before one about tiers or filters."""
        places = self.places(name)
        return next(filter(None, (answers[n] for n in sorted(answers, key=lambda n: n not in places))), None)

    def answers(self, shard: Shard, copies: Sequence[Shard], nodes: Collection[str]) -> dict[str, Refusal | None]:
        """Return the refusal, or None, of each of these nodes that holds none of the other `copies`.

        The `enable` decider is skipped, because an explicit move ignores it.
        """
        present = sorted(self._members.keys() & set(nodes) - _nodes(copies))
        if shard.search_only:
            return {
                node: self._barred[node] or self._search_role_refusal(node) or self._full.get(node) for node in present
            }
        index = self._index(shard)
        if not self._counts_copies(index):
            return self._uncounted(index, copies, present)
        result = {node: self._refusal_if_enabled(index, node, copies) for node in present}
        return {
            node: refusal if refusal and refusal.sure else self._within_host(shard.node, node) or refusal
            for node, refusal in result.items()
        }

    def _counts_copies(self, index: Index) -> bool:
        """Return whether a rule counts this index's copies by node or host."""
        return bool(self._one_per_host or self._limit > 0 or self._overload or INDEX_SHARDS_LIMIT in index.allocation)

    def _uncounted(self, index: Index, copies: Sequence[Shard], nodes: Sequence[str]) -> dict[str, Refusal | None]:
        """Return cached answers. Without per-node limits, shards with copies in the same zones get the same ones."""
        zones = map(self._zones.get, {s.relocating_to or s.node for s in copies})
        known = self._alike.setdefault((self._kind(index), index.replicas, index.auto_expand, *zones), {})
        known |= {node: self._refusal_if_enabled(index, node, copies) for node in nodes if node not in known}
        return {node: known[node] for node in nodes}

    def _search_role_refusal(self, node: str) -> Refusal | None:
        """Apply OpenSearch's `SearchReplicaAllocationDecider`."""
        roles = self._roles[node]
        return (
            None
            if roles is None or "search" in roles
            else Refusal("search_replica", f"{node} does not have the search role")
        )

    def place(self, shard: Shard, node: str) -> None:
        """Count a copy on this node from now on, and not on its current one."""
        for counted, change in ((shard.node, -1), (node, 1)):
            if counted:
                self._added[shard.index, counted] += change
                self._added[None, counted] += change
        self._placed.add(node)

    def take_back(self) -> None:
        """Undo all calls of `place`."""
        self._added.clear()
        self._placed.clear()

    def having(self, node: str, count: int) -> str:
        """Return `node3 has 4`, or `node3 would have 4` if copies were placed there."""
        return f"{node} {'would have' if node in self._placed else 'has'} {count}"

    def reason_to_leave(self, copies: Sequence[Shard], node: str) -> Refusal | None:
        """Return why a copy is stuck on a node that its index does not allow, or None if it may stay or can leave."""
        if node not in self._members:
            return None
        index = self._index(copies[0])
        key = self._kind(index), node
        if key not in self._unwanted:
            filtered = _apply_filters(INDEX, index.allocation, self._members[node])
            self._unwanted[key] = self._tier_conflict(index) or filtered or self._tier_refusal(index, node)
        refusal = self._unwanted[key]
        if refusal is None or not refusal.sure:
            return None
        others = [s for s in copies if s.node != node]
        taken = _nodes(others)
        first: Refusal | None = None
        for place in self._sorted_eligible(index):
            if place not in taken:
                answer = self._refusal(index, place, others) or self._within_host(node, place)
                if answer is None:
                    return None
                first = first or answer
        return first or refusal

    def _sorted_eligible(self, index: Index) -> tuple[str, ...]:
        kind = self._kind(index)
        if kind not in self._places:
            self._places[kind] = tuple(sorted(node for node in self._members if self._is_eligible(index, node)))
        return self._places[kind]

    def _is_eligible(self, index: Index, node: str) -> bool:
        answers = _apply_filters(INDEX, index.allocation, self._members[node]), self._tier_refusal(index, node)
        return not any(refusal and refusal.sure for refusal in answers)

    def gaps(self) -> Iterator[Advice]:
        """Find nodes without an awareness attribute, and forced values without a node."""
        for aware in self._awareness:
            if nodes := [name for name, member in self._members.items() if aware.attribute not in member.attributes]:
                yield Advice("es.awareness.attribute_missing", attribute=aware.attribute, nodes=nodes)
            if empty := aware.values - {member.attributes.get(aware.attribute) for member in self._members.values()}:
                yield Advice("es.awareness.forced_zone_empty", attribute=aware.attribute, zones=sorted(empty))

    @property
    def aware_of(self) -> tuple[str, ...]:

        return tuple(aware.attribute for aware in self._awareness)

    @property
    def enabled(self) -> str:
        """Return the cluster's `allocation.enable`: `all`, `primaries`, `new_primaries` or `none`."""
        return self._settings.get(f"{CLUSTER}enable", "all").lower()

    @property
    def no_replicas(self) -> str | None:
        """Return the cluster setting that keeps replicas from being allocated, with its value, or None."""
        return None if self.enabled == "all" else f"{CLUSTER}enable is {self.enabled}"

    @property
    def barred(self) -> frozenset[str]:
        """Return the nodes that the cluster's filters keep shards off."""
        return frozenset(node for node, refusal in self._barred.items() if refusal and refusal.sure)

    @property
    def closed(self) -> bool:
        """Return whether the cluster's filters keep shards off every node."""
        return bool(self._barred) and len(self.barred) == len(self._barred)

    def tier_of(self, index: Index) -> tuple[tuple[str, ...], str | None]:
        """Return the index's preferred tiers, and the first of them that has a node. Only that one is used."""
        wanted = index.tiers or tuple(t for t in index.allocation.get(TIER_PREFERENCE, "").split(",") if t)
        if wanted not in self._tiers:
            known = [self._roles[n] or () for n in self._members]
            self._tiers[wanted] = next((t for t in wanted if any(_is_in_tier(roles, t) for roles in known)), None)
        return wanted, self._tiers[wanted]

    def _index(self, shard: Shard) -> Index:
        return self._indices.get(shard.index) or self._indices.setdefault(shard.index, Index(name=shard.index))

    def _refusal_everywhere(self, index: Index, copies: Sequence[Shard], *, but: str | None = None) -> Refusal | None:
        """Return why no node without a copy accepts one, or None."""
        taken = {*_nodes(copies), but}
        sure = True
        for alike in self._possible_targets(index):
            if node := next((node for node in alike if node not in taken), None):
                refusal = self._refusal(index, node, copies)
                if refusal is None:
                    return None
                sure = sure and refusal.sure
        return Refusal("", "no other node accepts a copy", sure)

    def _possible_targets(self, index: Index) -> list[list[str]]:
        """Return the nodes that the index's settings may allow, grouped so that a group's nodes get the same answer."""
        kind = self._kind(index)
        if kind not in self._targets:
            groups: dict[object, list[str]] = defaultdict(list)
            for node in self._members:
                if (refusal := self._index_refusal(index, node)) is None or not refusal.sure:
                    signature = self._zones[node], refusal is None, node in self._cacheless
                    groups[node if self._counts_copies(index) else signature].append(node)
            self._targets[kind] = list(groups.values())
        return self._targets[kind]

    def _refusal(self, index: Index, node: str, copies: Sequence[Shard], *, returning: bool = False) -> Refusal | None:
        """Return why the node refuses a copy. A `returning` node is coming back without its copies."""
        return _disabled_for_index(index) or self._refusal_if_enabled(index, node, copies, returning=returning)

    def _refusal_if_enabled(
        self, index: Index, node: str, copies: Sequence[Shard], *, returning: bool = False
    ) -> Refusal | None:
        """Apply all deciders except `enable`."""
        kind = self._kind(index)
        if (kind, node) not in self._answers:
            self._answers[kind, node] = self._index_refusal(index, node)
        return (
            self._answers[kind, node]
            or self._same_host_refusal(node, copies)
            or self._limit_refusal(index, node, returning=returning)
            or self._awareness_refusal(index, node, copies)
            or self._cache_refusal(index, node)
        )

    def _cache_refusal(self, index: Index, node: str) -> Refusal | None:
        """Apply `has_frozen_cache`. Its refusal is never certain, so it runs last and hides no certain one."""
        if not index.partial or node not in self._cacheless:
            return None
        return Refusal(NO_CACHE, f"{node} is not known to have a cache for partially mounted indices", sure=False)

    def _kind(self, index: Index) -> int:
        """Return a number that indices with the same settings share, so that thousands of daily ones are evaluated
        once.
        """
        if index.name not in self._kind_of:
            settings = (tuple(sorted(index.allocation.items())), index.tiers, index.partial)
            self._kind_of[index.name] = self._kinds.setdefault(settings, len(self._kinds))
        return self._kind_of[index.name]

    # -- rules about an index and a node -----------------------------------------------------------------------

    def _index_refusal(self, index: Index, node: str) -> Refusal | None:
        return (
            self._tier_conflict(index)
            or _apply_filters(INDEX, index.allocation, self._members[node])
            or self._barred[node]
            or self._tier_refusal(index, node)
            or (None if index.partial else self._full.get(node))
        )

    def _tier_conflict(self, index: Index) -> Refusal | None:
        """Return a refusal if the index's tier and its filter each match nodes, but no node matches both."""
        kind = self._kind(index)
        if kind not in self._conflicts:
            has_place = any(self._is_eligible(index, node) for node in self._members)
            self._conflicts[kind] = None if has_place else self._filter_against_tier(index)
        return self._conflicts[kind]

    def _filter_against_tier(self, index: Index) -> Refusal | None:
        answers = [_apply_filters(INDEX, index.allocation, m) for m in self._members.values()]
        refusal, (_, tier) = next(filter(None, answers), None), self.tier_of(index)
        if refusal is None or tier is None or all(answers):
            return None
        return Refusal("filter", f"{refusal.why}, which leaves no node of {tier}, where `_tier_preference` puts it")

    def _tier_refusal(self, index: Index, node: str) -> Refusal | None:
        roles = self._roles[node]
        if is_dedicated_frozen(roles) and not index.partial:
            return Refusal("data_tier", f"{node} only holds partially mounted indices")
        wanted, tier = self.tier_of(index)
        if not wanted:
            return None
        if roles is not None and tier is not None:
            return None if _is_in_tier(roles, tier) else Refusal("data_tier", f"the index belongs on {tier} nodes")
        sure = all(self._roles[n] is not None for n in self._members)
        return Refusal("data_tier", f"the index prefers {format_list(wanted)}, and no node is in that tier", sure)

    # -- rules that count copies -------------------------------------------------------------------------------

    def _limit_refusal(self, index: Index, node: str, *, returning: bool) -> Refusal | None:
        limit = int(index.allocation.get(INDEX_SHARDS_LIMIT) or 0)
        if limit > 0 and limit <= (held := self._held[index.name, node] + self._added[index.name, node]) - returning:
            return Refusal("shards_limit", f"{INDEX_SHARDS_LIMIT} is {limit}, and {self.having(node, held)}")
        return self.at_limit(node, returning=returning)

    def at_limit(self, node: str, *, returning: bool = False) -> Refusal | None:
        """Return why the node has too many shards to accept another of any index, or None."""
        if self._limit <= 0 and not self._overload:
            return None
        limit, held = self._limit, self._on_node[node] + self._added[None, node]
        if 0 < limit <= held - returning:
            return Refusal("shards_limit", f"{CLUSTER}{_TOTAL} is {limit}, and {self.having(node, held)}")
        if self._overload and self._overload <= held - returning:
            return Refusal(
                "load_awareness", f"{_LOAD}* allows {self._overload} shards per node, and {self.having(node, held)}"
            )
        return None

    def _same_host_refusal(self, node: str, copies: Sequence[Shard]) -> Refusal | None:
        """Apply `same_shard.host`, which allows one copy of a shard per host."""
        if not self._one_per_host:
            return None
        others = [n for n in _nodes(copies) - {node} if n in self._members]
        other = next((n for n in others if _host(self._members[n]) == _host(self._members[node])), None)
        return Refusal("same_shard", f"{SAME_HOST} is true, and {other} on the same host has a copy") if other else None

    def _within_host(self, source: str | None, node: str) -> Refusal | None:
        """Refuse a move within one host. The source copy counts until the move ends (Elasticsearch issue 104793)."""
        if not self._one_per_host or source is None or source == node or source not in self._members:
            return None
        if _host(self._members[source]) != _host(self._members[node]):
            return None
        return Refusal("same_shard", f"{SAME_HOST} is true, which forbids a move within one host ({source} to {node})")

    def _awareness_refusal(self, index: Index, node: str, copies: Sequence[Shard]) -> Refusal | None:
        if not self._awareness or index.auto_expand.endswith("-all"):
            return None
        # A relocating copy counts at its target.
        going = {s.relocating_to or s.node for s in copies} - {node}
        zones = self._zones[node]
        key = (index.replicas, node if None in zones else zones, *map(self._zones.get, going))
        if key not in self._zoned:
            others = [m for n in going if n and (m := self._members.get(n))]
            self._zoned[key] = self._against_awareness(index, node, others)
        return self._zoned[key]

    def _against_awareness(self, index: Index, node: str, others: Sequence[Member]) -> Refusal | None:
        for aware in self._awareness:
            value = self._members[node].attributes.get(aware.attribute)
            if value is None:
                why = f"{node} has no attribute {aware.attribute}, which awareness requires"
                return Refusal("awareness", why, bool(aware.values))
            present = sum(m.attributes.get(aware.attribute) == value for m in others)
            most = -(-(1 + index.replicas) // len(aware.values))
            if present >= most:
                why = f"awareness allows {most} of {1 + index.replicas} copies in {aware.attribute} {value}"
                if shut := self._excluded_zones(aware):
                    why += f" ({format_list(shut)} is excluded, but counts until its nodes have left)"
                return Refusal("awareness", why)
        return None

    def _excluded_zones(self, aware: _Awareness) -> list[str]:
        """Return the attribute values whose nodes are all excluded by the cluster's filters."""
        if not (barred := self.barred):
            return []
        values = {name: m.attributes.get(aware.attribute) for name, m in self._members.items()}
        left = {value for name, value in values.items() if name not in barred}
        return sorted(value for value in {values[name] for name in barred} - left if value)

    def crowded(self, shards: Iterable[Shard]) -> dict[str, str]:
        """Return the shards with more copies in one zone than awareness allows, each with a description."""
        result: dict[str, str] = {}
        placed = [(s, m) for s in shards if not s.search_only and (m := self._members.get(s.node or ""))]
        for aware in self._awareness:
            held = Counter((s.index, s.shard, m.attributes.get(aware.attribute)) for s, m in placed)
            for (name, number, value), count in held.items():
                index = self._indices.get(name)
                if value not in aware.values or index is None or index.auto_expand.endswith("-all"):
                    continue
                if count > (most := ceil((1 + index.replicas) / len(aware.values))):
                    where = f"{count} of {1 + index.replicas} copies in {aware.attribute} {value}"
                    result[f"{name}[{number}]"] = f"{where}, where awareness allows {most}"
        return result

    def _aware_of(self) -> Iterator[_Awareness]:
        for attribute in filter(None, map(str.strip, self._settings.get(f"{_AWARENESS}attributes", "").split(","))):
            forced = self._settings.get(f"{_AWARENESS}force.{attribute}.values", "").split(",")
            present = {m.attributes.get(attribute) for m in self._members.values()}
            yield _Awareness(attribute, frozenset(v.strip() for v in (*present, *forced) if v and v.strip()))


def _load_awareness_limit(settings: Mapping[str, str], copies: int) -> int | None:
    """Return the limit of shards per node that OpenSearch's load awareness sets, or None."""
    nodes = int(settings.get(f"{_LOAD}provisioned_capacity", -1))
    percent = parse_java_float(settings.get(f"{_LOAD}skew_factor", "50"))
    if nodes <= 0 or percent < 0:
        return None
    return int(settings.get(f"{_LOAD}flat_skew", 2)) + ceil(copies / nodes * (1 + percent / 100))


def _is_in_tier(roles: Collection[str], tier: str) -> bool:
    """Return whether a node with these roles is in a tier. The `data` role includes all tiers."""
    return tier in roles or ("data" in roles and tier.startswith("data_"))


def are_retries_exhausted(copies: Sequence[Shard]) -> bool:
    """Return whether every missing copy has failed so often that it waits for `bdops es reroute retry-failed`."""
    return all(s.unassigned and s.unassigned.failed_attempts >= MAX_RETRIES for s in copies if not s.is_active)


def required_nodes(index: Index) -> set[str]:
    """Return the node IDs and names to which the index is pinned, as it is for a shrink."""
    return {value for key in ("_id", "_name") if (value := index.allocation.get(f"{INDEX}require.{key}"))}


def _host(member: Member) -> str:
    """Return the host as `SameShardAllocationDecider` compares it. A node without an address is its own host."""
    return member.address.rsplit(":", 1)[0] if member.address else member.name


def _nodes(copies: Sequence[Shard]) -> frozenset[str]:
    """Return the nodes that hold or are receiving these copies."""
    return frozenset(n for s in copies for n in (s.node, s.relocating_to) if n)


def _disabled_for_index(index: Index) -> Refusal | None:
    value = index.allocation.get(f"{INDEX}enable", "all")
    return None if value.lower() == "all" else Refusal("enable", f"{INDEX}enable is {value}")


def _apply_filters(prefix: str, settings: Mapping[str, str], member: Member) -> Refusal | None:
    """Apply the filters: all of `require` must match, one of `include`, and none of `exclude`."""
    result: dict[str, dict[str, str]] = defaultdict(dict)
    for name, value in settings.items():
        kind, _, attribute = name.removeprefix(prefix).partition(".")
        if name.startswith(prefix) and kind in _KINDS and value.strip() and name != TIER_PREFERENCE:
            result[kind][attribute] = value
    for kind, filters in result.items():
        answers = [filter_matches(member, a, v, every=kind == "require") for a, v in filters.items()]
        allowed = all_of(answers) if kind == "require" else any_of(answers)
        if kind == "exclude" and allowed is not None:
            allowed = not allowed
        if allowed is not True:
            text = " and ".join(f"{prefix}{kind}.{a} is {v}" for a, v in filters.items())
            return Refusal("filter", text, sure=allowed is False)
    return None


def _over_low(state: EsState) -> dict[str, Refusal]:
    """Return the nodes whose disks are all over the low watermark. Unknown disks do not count."""
    marks = enforced_watermarks(state.settings)
    if marks is None:
        return {}
    return {
        s.name: Refusal("disk_threshold", f"the disk of {s.name} is over the low watermark ({marks.low.text})")
        for s in state.servers or ()
        if s.disks and all(marks.low.is_exceeded_by(d) for d in s.disks)
    }
