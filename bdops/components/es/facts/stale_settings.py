"""Temporary settings that somebody left behind: allocation switched off, nodes kept from shards or votes. Pure.

What the checks report, `bdops doctor` lists and the gate wants gone is found here once.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cache
from typing import Literal

from bdops.components.es.facts.filters import means
from bdops.components.es.facts.lookups import shards_by_index
from bdops.components.es.facts.nodes import holds_data, roles
from bdops.components.es.facts.shutdowns import heeded_shutdowns
from bdops.components.es.state import EsState, Member, Shutdown
from bdops.core.indexes import per_state
from bdops.core.units import format_list, plural
from bdops.plugin.driver import StaleSetting

ENABLE = "cluster.routing.allocation.enable"
REBALANCE = "cluster.routing.rebalance.enable"
THRESHOLD = "cluster.routing.allocation.balance.threshold"
FILTERS = tuple(f"cluster.routing.allocation.{kind}." for kind in ("exclude", "include", "require"))
INDEX_ENABLE = "index.routing.allocation.enable"
INDEX_REBALANCE = "index.routing.rebalance.enable"
INDEX_EXCLUDE = "index.routing.allocation.exclude."
VOTING_EXCLUSIONS = "voting_config_exclusions"
ARCHIVED = "archived.*"
"""What a version does not know of the settings of the one before. Elasticsearch Guide, "Archived settings": while they
are there, others may not be changed."""
CLUSTER = "cluster"
"""What settings of the cluster belong to; those of an index belong to its name."""

Level = Literal["transient", "persistent", "defaults", "index"]
_NODE_LEFT = ("NODE_LEFT", "NODE_RESTARTING")
_LEVELS: tuple[Level, ...] = ("transient", "persistent", "defaults")


@dataclass(frozen=True, slots=True, kw_only=True)
class Left:
    """A setting that is not at its default. `level` defaults: elasticsearch.yml.

    `nodes`: whom a filter means; `unsure`: whom it may mean, each with why that cannot be told.
    """

    object: str
    level: Level
    name: str
    value: str
    nodes: tuple[str, ...] = ()
    unsure: tuple[str, ...] = ()

    @property
    def key(self) -> str:
        """`persistent/cluster.routing.allocation.enable`; of an index the setting's name alone."""
        return self.name if self.level == "index" else f"{self.level}/{self.name}"

    @property
    def excludes(self) -> bool:
        """Whether it keeps shards off the nodes that it means; include and require keep them on these."""
        return self.name.startswith((FILTERS[0], INDEX_EXCLUDE))

    @property
    def whom(self) -> str:
        """The nodes that it means, or may mean, in words."""
        sure = format_list(self.nodes)
        may = f"perhaps {format_list(self.unsure)}" if self.unsure else ""
        return ", ".join(part for part in (sure, may) if part) or "no node of the cluster or the inventory"


def switched_off(state: EsState) -> Iterator[Left]:
    """Allocation and rebalancing that are not fully on, of the cluster level by level, then of indices."""
    for name in (ENABLE, REBALANCE):
        for level in _LEVELS:
            value = getattr(state.settings, level).get(name) if state.settings else None
            if value is not None and value.lower() != "all":
                yield Left(object=CLUSTER, level=level, name=name, value=value)
    for index in state.indices or ():
        for name in (INDEX_ENABLE, INDEX_REBALANCE):
            value = index.allocation.get(name, "all")
            if value.lower() != "all":
                yield Left(object=index.name, level="index", name=name, value=value)


def archived(state: EsState) -> Iterator[Left]:
    """Settings of an older version, by level. Their names alone: some were secret."""
    for level in _LEVELS[:2]:
        names = [n for n in (getattr(state.settings, level) if state.settings else ()) if n.startswith(ARCHIVED[:-1])]
        if names:
            yield Left(object=CLUSTER, level=level, name=ARCHIVED, value=format_list(sorted(names)))


SET_ANEW = "set all such filters to `null`, then set them again in one request"
"""Elasticsearch builds its filters of a kind anew from those that a request changes (its issue 55815).

To send the same value again is no change.
"""


NOBODY = "none_excluded"
"""What Elastic's operator for Kubernetes (ECK) excludes by name while it takes no node away."""
PAUSE_ECK = (
    "ECK may overwrite exclusions at any time: lower `count` of the nodeSet and let it drain, or pause it meanwhile "
    "with the annotation `eck.k8s.elastic.co/managed=false`"
)


def kept_by_eck(state: EsState) -> bool:
    """Whether the exclusion by name is one that ECK has written."""
    value = state.settings.value(f"{FILTERS[0]}_name") if state.settings else None
    return NOBODY in (value or "").split(",")


def cluster_filters(state: EsState) -> Iterator[Left]:
    """Allocation filters of the whole cluster that somebody set."""
    for level in _LEVELS:
        for name, value in (getattr(state.settings, level) if state.settings else {}).items():
            prefix = next((f for f in FILTERS if name.startswith(f)), None)
            if prefix is not None and value.strip() and (prefix, value) != (FILTERS[0], NOBODY):
                yield _filter(state, CLUSTER, level, name, value, name.removeprefix(prefix))


def index_excludes(state: EsState) -> Iterator[Left]:
    """Nodes that indices are kept from. Other filters of an index are how it is meant to lie."""
    matched = cache(lambda name, value: _filter(state, "", "index", name, value, name.removeprefix(INDEX_EXCLUDE)))
    for index in state.indices or ():
        for name, value in index.allocation.items():
            if name.startswith(INDEX_EXCLUDE) and value.strip():
                yield replace(matched(name, value), object=index.name)


def short_of_replicas(state: EsState) -> list[str]:
    """Indices that expand by themselves, and have just the replicas that the nodes without a mark can take.

    Some versions count no node that is marked for a restart. So it goes by what is seen, and not by the version.
    """
    marked = {record.node for record in heeded_shutdowns(state) if record.type == "RESTART"}
    if not marked:
        return []
    known = roles(state)
    data = {m.name for m in state.members or () if holds_data(known.get(m.name))}
    found = []
    for index in state.indices or ():
        if index.open and index.auto_expand != "false":
            least, _, most = index.auto_expand.partition("-")
            wanted = len(data) - 1 if most == "all" else min(int(most), len(data) - 1)
            if index.replicas == max(int(least), len(data - marked) - 1) < wanted:
                found.append(index.name)
    return found


def shutdowns_left(state: EsState) -> Iterator[Shutdown]:
    """Records of a stop whose node is in the cluster.

    One of a restart counts once the node has started anew, or while it costs replicas.
    """
    costly = bool(short_of_replicas(state))
    there = {m.name for m in state.members or ()}
    starts = {s.name: s.started_at for s in state.servers or ()}
    for record in heeded_shutdowns(state):
        started = starts.get(record.node)
        back = started is not None and record.since is not None and started > record.since
        if record.node in there and (record.type != "RESTART" or back or costly):
            yield record


def to_be_emptied(state: EsState) -> set[str]:
    """The nodes that shards are to leave, by a filter or a mark."""
    excluded = {n for left in cluster_filters(state) if left.excludes for n in left.nodes}
    return excluded | {record.node for record in shutdowns_left(state) if record.type != "RESTART"}


def shutdown_harm(state: EsState, record: Shutdown) -> str:
    """What a record does while it is there (`NodeShutdownAllocationDecider`)."""
    if record.type == "RESTART":
        if short := short_of_replicas(state):
            return (
                f"{format_list(short, 3)} {'has' if len(short) == 1 else 'have'} fewer replicas while the mark is there"
            )
        return "its restart is over; indices that expand by themselves may keep fewer replicas"
    return "it gets no shards, and those that it has move away"


def stale_settings(state: EsState) -> tuple[StaleSetting, ...]:
    """All of them for `bdops doctor`. What moves data or votes when it is removed may be at work: it is not fixable."""
    found = [_off(state, left) for left in switched_off(state)]
    found += [
        _leftover(
            left, "an older version's: no other cluster setting can be changed, so no restart begins", fixable=True
        )
        for left in archived(state)
    ]
    found += [_of_filter(state, left) for left in (*cluster_filters(state), *index_excludes(state))]
    found += [
        StaleSetting(
            component="es",
            object=record.node,
            key=f"_nodes/{record.id}/shutdown",
            value=record.type,
            harm=f"{shutdown_harm(state, record)}; `DELETE` of it ends that",
            fixable=False,
        )
        for record in shutdowns_left(state)
    ]
    if state.coordination and state.coordination.exclusions:
        found.append(_exclusions(state, state.coordination.exclusions))
    return (*found, *_threshold(state))


def _threshold(state: EsState) -> Iterator[StaleSetting]:
    """What `es rebalance --keep` sets."""
    for level in _LEVELS[:2]:
        if state.settings and (value := getattr(state.settings, level).get(THRESHOLD)):
            left = Left(object=CLUSTER, level=level, name=THRESHOLD, value=value)
            harm = "Elasticsearch evens out less by itself, also onto new nodes; without it shards move back"
            yield replace(_leftover(left, harm, fixable=False), tuning=True)


def _off(state: EsState, left: Left) -> StaleSetting:
    if left.name not in (ENABLE, INDEX_ENABLE):
        return _leftover(left, "shards are not evened out over the nodes; without it they begin to move", fixable=False)
    harm = "shards of the next node that goes, or of the next index, stay unassigned"
    shards = state.shards if left.object == CLUSTER else shards_by_index(state).get(left.object)
    waiting = sum(s.state == "UNASSIGNED" for s in shards or ())
    if waiting:
        harm += f"; once it is removed, {plural(waiting, 'copy', 'copies')} without a node will be built"
    if in_use := _why_in_use(state):
        harm += f"; {in_use}: if a node is being restarted, wait for it first"
    return _leftover(left, harm, fixable=left.level != "defaults" and not in_use)


@per_state
def _why_in_use(state: EsState) -> str | None:
    """Return why somebody may be in the middle of maintenance, or why that is unknown. None means that nobody is."""
    if state.members is None or state.expected is None or state.shards is None:
        return "the cluster's nodes or shards could not be read"
    members = {member.name for member in state.members}
    silent = {server.name for server in state.servers or () if server.error}
    if away := [node.name for node in state.expected if node.name not in members or node.name in silent]:
        return f"{format_list(away)} is away"
    ids = {member.id for member in state.members}
    left = (shard.unassigned for shard in state.shards if shard.unassigned and shard.unassigned.reason in _NODE_LEFT)
    if any(why.last_node and why.last_node not in members | ids for why in left):
        return "a node that held shards has left the cluster"
    return None


def _of_filter(state: EsState, left: Left) -> StaleSetting:
    if not left.excludes:
        harm = f"keeps shards on {left.whom}; without it shards move"
        return _leftover(left, harm, fixable=False)
    if left.nodes or left.unsure:
        harm = f"keeps shards off {left.whom}; without it they move back, and a drain that is under way is undone"
        return _leftover(left, harm, fixable=False)
    if in_use := _why_in_use(state):
        return _leftover(left, f"means {left.whom}, but may be in use: {in_use}", fixable=False)
    return _leftover(left, f"means {left.whom}", fixable=left.level != "defaults")


def _exclusions(state: EsState, names: tuple[str, ...]) -> StaleSetting:
    """They are there while masters are taken away: one that is still in the cluster would vote again."""
    there = sorted({m.name for m in state.members or ()} & set(names))
    harm = "these nodes have no vote: fewer masters may be lost than it seems"
    if there:
        harm += f"; {format_list(there)} would vote again, which whoever takes it away does not expect"
    elif in_use := _why_in_use(state):
        harm += f"; they may still be needed: {in_use}"
    return StaleSetting(
        component="es",
        object=CLUSTER,
        key=VOTING_EXCLUSIONS,
        value=", ".join(names),
        harm=harm,
        fixable=not there and not _why_in_use(state),
    )


def _leftover(left: Left, harm: str, *, fixable: bool) -> StaleSetting:
    where = " (elasticsearch.yml)" if left.level == "defaults" else ""
    return StaleSetting(
        component="es", object=left.object, key=left.key, value=left.value, harm=harm + where, fixable=fixable
    )


def _filter(state: EsState, owner: str, level: Level, name: str, value: str, attribute: str) -> Left:
    """Whom it means. A node of the inventory that is away, or does not tell its name, may be the one that is meant."""
    answers = {m.name: means(m, attribute, value, every=".require." in name) for m in state.members or ()}
    unsure = [f"{n} (its {attribute.lstrip('_')} is not known)" for n, known in answers.items() if known is None]
    if state.members is None:
        unsure.append("any node (the members are not known)")
    for node in state.expected or ():
        by_name = attribute in ("_name", "name")
        if node.name not in answers and (not by_name or means(Member(name=node.name), attribute, value)):
            unsure.append(f"{node.name} (it is away)")
    return Left(
        object=owner,
        level=level,
        name=name,
        value=value,
        nodes=tuple(n for n, known in answers.items() if known),
        unsure=tuple(unsure),
    )
