"""May a node take a copy of a shard? Elasticsearch's allocation rules, as far as a state tells them. Pure.

Source: the allocation deciders of Elasticsearch (filter, enable, data_tier, awareness, shards_limit, disk_threshold,
same_shard, has_frozen_cache; OpenSearch's load_awareness). `movement` has those that only a move meets.
They are asked before a copy is built: a copy that lies well today may have no node to go to once it has left its own.
A primary is an exception: it starts again from its own disk, whatever they say.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from math import ceil

from bdops.components.es.facts.filters import all_of, any_of, means
from bdops.components.es.facts.nodes import fraction, holds_data, only_frozen, roles, without_known_cache
from bdops.components.es.facts.watermarks import heeded
from bdops.components.es.state import ClusterSettings, EsState, Index, Member, Shard
from bdops.core.units import format_list

INDEX = "index.routing.allocation."
CLUSTER = "cluster.routing.allocation."
TIER_PREFERENCE = f"{INDEX}include._tier_preference"
"""No filter that somebody set: Elasticsearch gives every index one."""
_TOTAL = "total_shards_per_node"
TOTAL = f"{INDEX}{_TOTAL}"
_AWARENESS = f"{CLUSTER}awareness."
_LOAD = f"{CLUSTER}load_awareness."
SAME_HOST = f"{CLUSTER}same_shard.host"
_KINDS = ("require", "include", "exclude")
NO_CACHE = "has_frozen_cache"
MAX_RETRIES = 5
"""`index.allocation.max_retries`: after so many failures a copy is not tried again by itself."""
GIVEN_UP = f"a move that failed {MAX_RETRIES} times is given up: `bdops es reroute retry-failed` tries it again"


@dataclass(frozen=True, slots=True)
class No:
    """Why a copy may not go to a node, and Elasticsearch's decider. `sure` False: what would tell is not known."""

    decider: str
    why: str
    sure: bool = True


@dataclass(frozen=True, slots=True)
class _Awareness:
    """An awareness attribute and its values: those of data nodes, and those that are forced."""

    attribute: str
    values: frozenset[str]


class Allocation:
    """The rules in force in one state, made once for the questions about all its shards."""

    def __init__(self, state: EsState) -> None:
        given = state.settings or ClusterSettings()
        self._settings = {**given.defaults, **given.persistent, **given.transient}
        self._roles = roles(state)
        self._members = {m.name: m for m in state.members or () if holds_data(self._roles[m.name])}
        self._indices = {i.name: i for i in state.indices or ()}
        self._shards = state.shards or ()
        self._limit = int(self._settings.get(CLUSTER + _TOTAL) or 0)
        self._awareness = tuple(self._aware_of())
        self._one_a_host = self._settings.get(SAME_HOST, "false").lower() == "true"
        self._barred = {n: _filtered(CLUSTER, self._settings, m) for n, m in self._members.items()}
        self._full = _over_low(state)
        self._overload = _overload(self._settings, len(state.shards or ()))
        self._cacheless = without_known_cache(state)
        self._placed: set[str] = set()
        self._given: Counter[tuple[str | None, str]] = Counter()
        self._kinds: dict[object, int] = {}
        self._kind_of: dict[str, int] = {}
        self._answers: dict[tuple[int, str], No | None] = {}
        self._unwanted: dict[tuple[int, str], No | None] = {}
        self._takers: dict[int, list[list[str]]] = {}
        self._conflicts: dict[int, No | None] = {}
        self._tiers: dict[tuple[str, ...], str | None] = {}
        self._kept_by: dict[tuple[int, int], str | None] = {}
        self._places: dict[int, tuple[str, ...]] = {}
        self._place_sets: dict[int, frozenset[str]] = {}
        self._zoned: dict[tuple[object, ...], No | None] = {}
        self._alike: dict[tuple[object, ...], dict[str, No | None]] = {}

    @cached_property
    def _held(self) -> Counter[tuple[str, str]]:
        return Counter((s.index, s.node) for s in self._shards if s.node)

    @cached_property
    def _on_node(self) -> Counter[str]:
        return Counter(s.node for s in self._shards if s.node)

    @cached_property
    def _zones(self) -> dict[str | None, tuple[str | None, ...]]:
        """Each node's values of the attributes of awareness."""
        return {n: tuple(map(m.attributes.get, self.aware_of)) for n, m in self._members.items()}

    def coming_back(self, copies: Sequence[Shard], node: str) -> No | None:
        """Why this shard's copy on the node, once it has left with it, has no node to go to; None: it has one."""
        if node not in self._members:
            return None
        index = self._index(copies[0])
        no = self._to(index, node, copies, returning=True)
        elsewhere = no and self._anywhere(index, [s for s in copies if s.node != node], but=node)
        return no and elsewhere and replace(no, sure=no.sure and elsewhere.sure)

    def has_place(self, copies: Sequence[Shard]) -> bool:
        """Whether a missing copy may still be built: it is not given up, and there may be a node for it."""
        if given_up(copies):
            return False
        no = self._anywhere(self._index(copies[0]), copies)
        return no is None or not no.sure

    def against_restore(self, name: str) -> No | None:
        """Why surely no node takes a primary of this index from a snapshot. Unlike an empty one, it needs a disk below
        the low watermark."""
        if self.enabled == "none":
            return No("enable", f"{CLUSTER}enable is none")
        index = self._indices.get(name) or Index(name=name)
        answers = {node: self._of_index(index, node) for node in self._members}
        return self.nearest(name, answers) if all(no and no.sure for no in answers.values()) else None

    def places(self, name: str) -> frozenset[str]:
        """The nodes on which copies of an index may lie by its tier and its own filters: one copy on each.

        For what is mounted in part, those of them that are known to have a cache, where any is.
        """
        index = self._indices.get(name) or Index(name=name)
        kind = self._kind(index)
        if kind not in self._place_sets:
            found = frozenset(self._sorted_places(index))
            self._place_sets[kind] = (found - self._cacheless or found) if index.partial else found
        return self._place_sets[kind]

    def room(self, name: str) -> int:
        """How many copies of a shard these nodes may hold together."""
        places = self.places(name)
        return len({_host(self._members[n]) for n in places}) if self._one_a_host else len(places)

    def kept_by(self, index: Index) -> str | None:
        """The index's own filter that is not how it is meant to lie; None: there is none.

        It means nobody, or single nodes (`_id`, `_name`), which are fewer than the index has copies.
        """
        key = self._kind(index), index.replicas
        if key not in self._kept_by:
            self._kept_by[key] = self._too_narrow(index)
        return self._kept_by[key]

    def _too_narrow(self, index: Index) -> str | None:
        answers = [_filtered(INDEX, index.allocation, m) for m in self._members.values()]
        against = [no.why for no in answers if no and no.sure]
        few = len(answers) - len(against) <= index.replicas
        return against[0] if against and few and (len(against) == len(answers) or "._" in against[0]) else None

    def nearest(self, name: str, answers: Mapping[str, No | None]) -> No | None:
        """The no that is worth telling: of a node where the index may lie, before those of other tiers and filters."""
        places = self.places(name)
        return next(filter(None, (answers[n] for n in sorted(answers, key=lambda n: n not in places))), None)

    def answers(self, shard: Shard, copies: Sequence[Shard], nodes: Collection[str]) -> dict[str, No | None]:
        """Why each of these nodes that has none of the other `copies` may not take this one; None: it may.

        Whether allocation is switched off is not asked: an order for a move does not heed that.
        """
        there = sorted(self._members.keys() & set(nodes) - _nodes(copies))
        if shard.search_only:
            return {node: self._barred[node] or self._not_searching(node) or self._full.get(node) for node in there}
        index = self._index(shard)
        if not self._counts_copies(index):
            return self._uncounted(index, copies, there)
        found = {node: self._unfit(index, node, copies) for node in there}
        return {node: no if no and no.sure else self._within_host(shard.node, node) or no for node, no in found.items()}

    def _counts_copies(self, index: Index) -> bool:
        """Return whether a rule counts this index's copies by node or host."""
        return bool(self._one_a_host or self._limit > 0 or self._overload or TOTAL in index.allocation)

    def _uncounted(self, index: Index, copies: Sequence[Shard], nodes: Sequence[str]) -> dict[str, No | None]:
        """Where no rule counts copies by node or host, shards with copies in the same zones get the same answers."""
        zones = map(self._zones.get, {s.relocating_to or s.node for s in copies})
        known = self._alike.setdefault((self._kind(index), index.replicas, index.auto_expand, *zones), {})
        known |= {node: self._unfit(index, node, copies) for node in nodes if node not in known}
        return {node: known[node] for node in nodes}

    def _not_searching(self, node: str) -> No | None:
        """Search replicas of OpenSearch lie on nodes of that role alone (`SearchReplicaAllocationDecider`)."""
        its = self._roles[node]
        return None if its is None or "search" in its else No("search_replica", f"{node} has not the role search")

    def place(self, shard: Shard, node: str) -> None:
        """From now on count a copy on this node, and not where it is."""
        for counted, change in ((shard.node, -1), (node, 1)):
            if counted:
                self._given[shard.index, counted] += change
                self._given[None, counted] += change
        self._placed.add(node)

    def take_back(self) -> None:
        """Count all copies where they are again."""
        self._given.clear()
        self._placed.clear()

    def having(self, node: str, count: int) -> str:
        """`node3 has 4`, or that it would have them, where copies were placed there."""
        return f"{node} {'would have' if node in self._placed else 'has'} {count}"

    def unwanted(self, copies: Sequence[Shard], node: str) -> No | None:
        """Why this shard's copy stays on a node where its index does not want it; None: it may stay, or may leave."""
        if node not in self._members:
            return None
        index = self._index(copies[0])
        key = self._kind(index), node
        if key not in self._unwanted:
            filtered = _filtered(INDEX, index.allocation, self._members[node])
            self._unwanted[key] = self._at_odds(index) or filtered or self._of_another_tier(index, node)
        no = self._unwanted[key]
        if no is None or not no.sure:
            return None
        others = [s for s in copies if s.node != node]
        taken = _nodes(others)
        first: No | None = None
        for place in self._sorted_places(index):
            if place not in taken:
                answer = self._to(index, place, others) or self._within_host(node, place)
                if answer is None:
                    return None
                first = first or answer
        return first or no

    def _sorted_places(self, index: Index) -> tuple[str, ...]:
        kind = self._kind(index)
        if kind not in self._places:
            self._places[kind] = tuple(sorted(node for node in self._members if self._is_place(index, node)))
        return self._places[kind]

    def _is_place(self, index: Index, node: str) -> bool:
        answers = _filtered(INDEX, index.allocation, self._members[node]), self._of_another_tier(index, node)
        return not any(no and no.sure for no in answers)

    def gaps(self) -> Iterator[str]:
        """What awareness asks for and does not find: nodes without the attribute, forced values without a node."""
        for aware in self._awareness:
            bare = [n for n, m in self._members.items() if aware.attribute not in m.attributes]
            if bare:
                yield f"set `node.attr.{aware.attribute}` on {format_list(bare)}, for awareness asks for it"
            if empty := aware.values - {m.attributes.get(aware.attribute) for m in self._members.values()}:
                name = f"{_AWARENESS}force.{aware.attribute}.values"
                zones = f"{aware.attribute} {format_list(sorted(empty))}"
                yield f"no data node is of {zones}: start one, or take it out of `{name}`"

    @property
    def aware_of(self) -> tuple[str, ...]:
        """The attributes of nodes by which the copies of a shard are spread."""
        return tuple(aware.attribute for aware in self._awareness)

    @property
    def enabled(self) -> str:
        """Which copies the cluster's setting lets be built now: `all`, `primaries`, `new_primaries` or `none`."""
        return self._settings.get(f"{CLUSTER}enable", "all").lower()

    @property
    def no_replicas(self) -> str | None:
        """The cluster's setting that lets no replica be built now, with its value; None: it lets them."""
        return None if self.enabled == "all" else f"{CLUSTER}enable is {self.enabled}"

    @property
    def barred(self) -> frozenset[str]:
        """The nodes that the cluster's own filters keep shards off."""
        return frozenset(node for node, no in self._barred.items() if no and no.sure)

    @property
    def closed(self) -> bool:
        """Whether the cluster's own filters keep shards off every node, as an include and an exclude of one node do."""
        return bool(self._barred) and len(self.barred) == len(self._barred)

    def tier_of(self, index: Index) -> tuple[tuple[str, ...], str | None]:
        """The tiers that an index prefers, and the first of them that has a node, which is the only one that counts."""
        wanted = index.tiers or tuple(t for t in index.allocation.get(TIER_PREFERENCE, "").split(",") if t)
        if wanted not in self._tiers:
            known = [self._roles[n] or () for n in self._members]
            self._tiers[wanted] = next((t for t in wanted if any(_is_of(its, t) for its in known)), None)
        return wanted, self._tiers[wanted]

    def _index(self, shard: Shard) -> Index:
        return self._indices.get(shard.index) or self._indices.setdefault(shard.index, Index(name=shard.index))

    def _anywhere(self, index: Index, copies: Sequence[Shard], *, but: str | None = None) -> No | None:
        """Why no node without a copy may take one; None: one may."""
        taken = {*_nodes(copies), but}
        sure = True
        for alike in self._possible_takers(index):
            if node := next((node for node in alike if node not in taken), None):
                no = self._to(index, node, copies)
                if no is None:
                    return None
                sure = sure and no.sure
        return No("", "no other node may take one", sure)

    def _possible_takers(self, index: Index) -> list[list[str]]:
        """Return the nodes that the index's settings may allow, grouped so that a group's nodes get the same answer."""
        kind = self._kind(index)
        if kind not in self._takers:
            groups: dict[object, list[str]] = defaultdict(list)
            for node in self._members:
                if (no := self._of_index(index, node)) is None or not no.sure:
                    traits = self._zones[node], no is None, node in self._cacheless
                    groups[node if self._counts_copies(index) else traits].append(node)
            self._takers[kind] = list(groups.values())
        return self._takers[kind]

    def _to(self, index: Index, node: str, copies: Sequence[Shard], *, returning: bool = False) -> No | None:
        """Why the node may not take a copy. `returning`: it comes back without its copies, and may take them again."""
        return _switched_off(index) or self._unfit(index, node, copies, returning=returning)

    def _unfit(self, index: Index, node: str, copies: Sequence[Shard], *, returning: bool = False) -> No | None:
        """As `_to`, whether allocation is on or not."""
        kind = self._kind(index)
        if (kind, node) not in self._answers:
            self._answers[kind, node] = self._of_index(index, node)
        return (
            self._answers[kind, node]
            or self._beside(node, copies)
            or self._too_many(index, node, returning=returning)
            or self._unaware(index, node, copies)
            or self._uncached(index, node)
        )

    def _uncached(self, index: Index, node: str) -> No | None:
        """It is never sure, so it is asked last: it must not hide a rule that is."""
        if not index.partial or node not in self._cacheless:
            return None
        return No(NO_CACHE, f"{node} is not known to have a cache for partially mounted indices", sure=False)

    def _kind(self, index: Index) -> int:
        """Indices with the same settings have the same answers: thousands of daily ones are asked about once."""
        if index.name not in self._kind_of:
            settings = (tuple(sorted(index.allocation.items())), index.tiers, index.partial)
            self._kind_of[index.name] = self._kinds.setdefault(settings, len(self._kinds))
        return self._kind_of[index.name]

    # -- rules about an index and a node -----------------------------------------------------------------------

    def _of_index(self, index: Index, node: str) -> No | None:
        return (
            self._at_odds(index)
            or _filtered(INDEX, index.allocation, self._members[node])
            or self._barred[node]
            or self._of_another_tier(index, node)
            or (None if index.partial else self._full.get(node))
        )

    def _at_odds(self, index: Index) -> No | None:
        """Where the tier of an index has nodes, and its filter means some, and no node is both."""
        kind = self._kind(index)
        if kind not in self._conflicts:
            has_place = any(self._is_place(index, node) for node in self._members)
            self._conflicts[kind] = None if has_place else self._filter_against_tier(index)
        return self._conflicts[kind]

    def _filter_against_tier(self, index: Index) -> No | None:
        answers = [_filtered(INDEX, index.allocation, m) for m in self._members.values()]
        no, (_, tier) = next(filter(None, answers), None), self.tier_of(index)
        if no is None or tier is None or all(answers):
            return None
        return No("filter", f"{no.why}, which leaves no node of {tier}, where `_tier_preference` puts it")

    def _of_another_tier(self, index: Index, node: str) -> No | None:
        its = self._roles[node]
        if only_frozen(its) and not index.partial:
            return No("data_tier", f"{node} is for partially mounted indices alone")
        wanted, tier = self.tier_of(index)
        if not wanted:
            return None
        if its is not None and tier is not None:
            return None if _is_of(its, tier) else No("data_tier", f"it belongs on nodes of {tier}")
        sure = all(self._roles[n] is not None for n in self._members)
        return No("data_tier", f"it prefers {format_list(wanted)}, and no node is of that tier", sure)

    # -- rules that count copies -------------------------------------------------------------------------------

    def _too_many(self, index: Index, node: str, *, returning: bool) -> No | None:
        limit = int(index.allocation.get(TOTAL) or 0)
        if limit > 0 and limit <= (held := self._held[index.name, node] + self._given[index.name, node]) - returning:
            return No("shards_limit", f"{TOTAL} is {limit}, and {self.having(node, held)}")
        return self.at_limit(node, returning=returning)

    def at_limit(self, node: str, *, returning: bool = False) -> No | None:
        """Why the node takes no more copies of any index, by their number."""
        if self._limit <= 0 and not self._overload:
            return None
        limit, held = self._limit, self._on_node[node] + self._given[None, node]
        if 0 < limit <= held - returning:
            return No("shards_limit", f"{CLUSTER}{_TOTAL} is {limit}, and {self.having(node, held)}")
        if self._overload and self._overload <= held - returning:
            return No(
                "load_awareness", f"{_LOAD}* allows {self._overload} shards a node, and {self.having(node, held)}"
            )
        return None

    def _beside(self, node: str, copies: Sequence[Shard]) -> No | None:
        """Where one host has several nodes, and may have one copy of a shard."""
        if not self._one_a_host:
            return None
        others = [n for n in _nodes(copies) - {node} if n in self._members]
        other = next((n for n in others if _host(self._members[n]) == _host(self._members[node])), None)
        return No("same_shard", f"{SAME_HOST} is true, and {other} on the same host has a copy") if other else None

    def _within_host(self, source: str | None, node: str) -> No | None:
        """The copy that is to move counts too, as it stays until the new one has started (elasticsearch#104793)."""
        if not self._one_a_host or source is None or source == node or source not in self._members:
            return None
        if _host(self._members[source]) != _host(self._members[node]):
            return None
        return No("same_shard", f"{SAME_HOST} is true, which forbids a move within one host ({source} to {node})")

    def _unaware(self, index: Index, node: str, copies: Sequence[Shard]) -> No | None:
        if not self._awareness or index.auto_expand.endswith("-all"):
            return None
        # One that is being moved counts where it goes.
        going = {s.relocating_to or s.node for s in copies} - {node}
        zones = self._zones[node]
        key = (index.replicas, node if None in zones else zones, *map(self._zones.get, going))
        if key not in self._zoned:
            others = [m for n in going if n and (m := self._members.get(n))]
            self._zoned[key] = self._against_awareness(index, node, others)
        return self._zoned[key]

    def _against_awareness(self, index: Index, node: str, others: Sequence[Member]) -> No | None:
        for aware in self._awareness:
            value = self._members[node].attributes.get(aware.attribute)
            if value is None:
                why = f"{node} has no attribute {aware.attribute}, which awareness asks for"
                return No("awareness", why, bool(aware.values))
            there = sum(m.attributes.get(aware.attribute) == value for m in others)
            most = -(-(1 + index.replicas) // len(aware.values))
            if there >= most:
                why = f"awareness allows {most} of {1 + index.replicas} copies in {aware.attribute} {value}"
                if shut := self._shut(aware):
                    why += f" ({format_list(shut)} counts too until its nodes have left, though it is excluded)"
                return No("awareness", why)
        return None

    def _shut(self, aware: _Awareness) -> list[str]:
        """The values all of whose nodes the cluster's filters keep shards off."""
        if not (barred := self.barred):
            return []
        values = {name: m.attributes.get(aware.attribute) for name, m in self._members.items()}
        left = {value for name, value in values.items() if name not in barred}
        return sorted(value for value in {values[name] for name in barred} - left if value)

    def crowded(self, shards: Iterable[Shard]) -> dict[str, str]:
        """The shards that have more copies in one zone than awareness allows, by name, each with its numbers."""
        found: dict[str, str] = {}
        placed = [(s, m) for s in shards if not s.search_only and (m := self._members.get(s.node or ""))]
        for aware in self._awareness:
            held = Counter((s.index, s.shard, m.attributes.get(aware.attribute)) for s, m in placed)
            for (name, number, value), count in held.items():
                index = self._indices.get(name)
                if value not in aware.values or index is None or index.auto_expand.endswith("-all"):
                    continue
                if count > (most := ceil((1 + index.replicas) / len(aware.values))):
                    where = f"{count} of {1 + index.replicas} copies in {aware.attribute} {value}"
                    found[f"{name}[{number}]"] = f"{where}, where awareness allows {most}"
        return found

    def _aware_of(self) -> Iterator[_Awareness]:
        for attribute in filter(None, map(str.strip, self._settings.get(f"{_AWARENESS}attributes", "").split(","))):
            forced = self._settings.get(f"{_AWARENESS}force.{attribute}.values", "").split(",")
            there = {m.attributes.get(attribute) for m in self._members.values()}
            yield _Awareness(attribute, frozenset(v.strip() for v in (*there, *forced) if v and v.strip()))


def _overload(settings: Mapping[str, str], copies: int) -> int | None:
    """How many copies OpenSearch gives a node at most, by the number of nodes that it was told of; None: no limit."""
    nodes = int(settings.get(f"{_LOAD}provisioned_capacity", -1))
    percent = fraction(settings.get(f"{_LOAD}skew_factor", "50"))
    if nodes <= 0 or percent < 0:
        return None
    return int(settings.get(f"{_LOAD}flat_skew", 2)) + ceil(copies / nodes * (1 + percent / 100))


def _is_of(its: Collection[str], tier: str) -> bool:
    """Whether a node of these roles is of a tier. `data` is of all tiers of Elasticsearch."""
    return tier in its or ("data" in its and tier.startswith("data_"))


def given_up(copies: Sequence[Shard]) -> bool:
    """Whether every copy that is missing failed so often that it waits for `bdops es reroute retry-failed`."""
    return all(s.unassigned and s.unassigned.failed_attempts >= MAX_RETRIES for s in copies if not s.is_active)


def _host(member: Member) -> str:
    """By the address, as `SameShardAllocationDecider` compares; a node that tells none is a host of its own."""
    return member.address.rsplit(":", 1)[0] if member.address else member.name


def _nodes(copies: Sequence[Shard]) -> frozenset[str]:
    """Where copies are, or are on their way to."""
    return frozenset(n for s in copies for n in (s.node, s.relocating_to) if n)


def _switched_off(index: Index) -> No | None:
    value = index.allocation.get(f"{INDEX}enable", "all")
    return None if value.lower() == "all" else No("enable", f"{INDEX}enable is {value}")


def _filtered(prefix: str, settings: Mapping[str, str], member: Member) -> No | None:
    """Of `require` all must match, of `include` one, of `exclude` none."""
    found: dict[str, dict[str, str]] = defaultdict(dict)
    for name, value in settings.items():
        kind, _, attribute = name.removeprefix(prefix).partition(".")
        if name.startswith(prefix) and kind in _KINDS and value.strip() and name != TIER_PREFERENCE:
            found[kind][attribute] = value
    for kind, filters in found.items():
        answers = [means(member, a, v, every=kind == "require") for a, v in filters.items()]
        allowed = all_of(answers) if kind == "require" else any_of(answers)
        if kind == "exclude" and allowed is not None:
            allowed = not allowed
        if allowed is not True:
            text = " and ".join(f"{prefix}{kind}.{a} is {v}" for a, v in filters.items())
            return No("filter", text, sure=allowed is False)
    return None


def _over_low(state: EsState) -> dict[str, No]:
    """Nodes that get no copies, as all their disks are over the low watermark. Disks that are not known say nothing."""
    marks = heeded(state.settings)
    if marks is None:
        return {}
    return {
        s.name: No("disk_threshold", f"the disk of {s.name} is over the low watermark ({marks.low.text})")
        for s in state.servers or ()
        if s.disks and all(marks.low.is_exceeded_by(d) for d in s.disks)
    }
