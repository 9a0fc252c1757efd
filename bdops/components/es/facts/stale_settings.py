"""Finds temporary settings that were left behind: disabled allocation, exclusions and shutdown markers.

The checks, the gates and `bdops doctor` all use these findings.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cache
from typing import Literal

from bdops.components.es.facts.filters import filter_matches
from bdops.components.es.facts.lookups import shards_by_index
from bdops.components.es.facts.nodes import holds_data, node_roles
from bdops.components.es.facts.shutdowns import effective_shutdowns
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
"""Settings of an earlier version that this one does not know. They block changes to all other settings."""
CLUSTER = "cluster"
"""The object of a cluster setting. The object of an index setting is the index's name."""

Level = Literal["transient", "persistent", "defaults", "index"]
_NODE_LEFT = ("NODE_LEFT", "NODE_RESTARTING")
_LEVELS: tuple[Level, ...] = ("transient", "persistent", "defaults")


@dataclass(frozen=True, slots=True, kw_only=True)
class NonDefaultSetting:
    """A setting that is not at its default. The level `defaults` means elasticsearch.yml.

    `nodes` are the nodes that a filter matches. `unsure` are those that it may match, each with the reason for the
    doubt.
    """

    object: str
    level: Level
    name: str
    value: str
    nodes: tuple[str, ...] = ()
    unsure: tuple[str, ...] = ()

    @property
    def key(self) -> str:
        """Return a key such as `persistent/cluster.routing.allocation.enable`. An index setting has no level."""
        return self.name if self.level == "index" else f"{self.level}/{self.name}"

    @property
    def origin(self) -> str:
        return "elasticsearch.yml" if self.level == "defaults" else self.level

    @property
    def excludes(self) -> bool:
        """Return whether the filter keeps shards off the matching nodes, and not on them."""
        return self.name.startswith((FILTERS[0], INDEX_EXCLUDE))

    @property
    def matched_nodes(self) -> str:
        """Describe the nodes that the filter matches or may match."""
        sure = format_list(self.nodes)
        may = f"possibly {format_list(self.unsure)}" if self.unsure else ""
        return ", ".join(part for part in (sure, may) if part) or "no node in the cluster or the inventory"


def restricted_allocation(state: EsState) -> Iterator[NonDefaultSetting]:
    """Yield the settings that restrict allocation or rebalancing: the cluster's by level, then the indices'."""
    for name in (ENABLE, REBALANCE):
        for level in _LEVELS:
            value = getattr(state.settings, level).get(name) if state.settings else None
            if value is not None and value.lower() != "all":
                yield NonDefaultSetting(object=CLUSTER, level=level, name=name, value=value)
    for index in state.indices or ():
        for name in (INDEX_ENABLE, INDEX_REBALANCE):
            value = index.allocation.get(name, "all")
            if value.lower() != "all":
                yield NonDefaultSetting(object=index.name, level="index", name=name, value=value)


def archived_settings(state: EsState) -> Iterator[NonDefaultSetting]:
    """Yield the archived settings of each level. Only their names are shown, because some values were secret."""
    for level in _LEVELS[:2]:
        names = [n for n in (getattr(state.settings, level) if state.settings else ()) if n.startswith(ARCHIVED[:-1])]
        if names:
            yield NonDefaultSetting(object=CLUSTER, level=level, name=ARCHIVED, value=format_list(sorted(names)))


ECK_PLACEHOLDER = "none_excluded"
"""The name that Elastic's Kubernetes operator (ECK) excludes while it is not removing a node."""


def is_managed_by_eck(state: EsState) -> bool:
    """Return whether ECK wrote the exclusion by name."""
    value = state.settings.value(f"{FILTERS[0]}_name") if state.settings else None
    return ECK_PLACEHOLDER in (value or "").split(",")


def cluster_filters(state: EsState) -> Iterator[NonDefaultSetting]:
    """Yield the cluster-level allocation filters."""
    for level in _LEVELS:
        for name, value in (getattr(state.settings, level) if state.settings else {}).items():
            prefix = next((f for f in FILTERS if name.startswith(f)), None)
            if prefix is not None and value.strip() and (prefix, value) != (FILTERS[0], ECK_PLACEHOLDER):
                yield _resolve_filter(state, CLUSTER, level, name, value, name.removeprefix(prefix))


def index_excludes(state: EsState) -> Iterator[NonDefaultSetting]:
    """Yield the `exclude` filters of indices. Their other filters describe the intended placement."""
    matched = cache(
        lambda name, value: _resolve_filter(state, "", "index", name, value, name.removeprefix(INDEX_EXCLUDE))
    )
    for index in state.indices or ():
        for name, value in index.allocation.items():
            if name.startswith(INDEX_EXCLUDE) and value.strip():
                yield replace(matched(name, value), object=index.name)


def _indices_short_of_replicas(state: EsState) -> list[str]:
    """Return the auto-expanding indices that have lost replicas because of a restart marker.

    Only some versions ignore marked nodes, so this compares the observed replica counts and not the version.
    """
    marked = {marker.node for marker in effective_shutdowns(state) if marker.type == "RESTART"}
    if not marked:
        return []
    known = node_roles(state)
    data = {m.name for m in state.members or () if holds_data(known.get(m.name))}
    result = []
    for index in state.indices or ():
        if index.open and index.auto_expand != "false":
            least, _, most = index.auto_expand.partition("-")
            wanted = len(data) - 1 if most == "all" else min(int(most), len(data) - 1)
            if index.replicas == max(int(least), len(data - marked) - 1) < wanted:
                result.append(index.name)
    return result


def stale_shutdowns(state: EsState) -> Iterator[Shutdown]:
    """Yield the shutdown markers of cluster members.

    A restart marker only counts once its node has restarted, or while it costs replicas.
    """
    costly = bool(_indices_short_of_replicas(state))
    present = {m.name for m in state.members or ()}
    starts = {s.name: s.started_at for s in state.servers or ()}
    for marker in effective_shutdowns(state):
        started = starts.get(marker.node)
        back = started is not None and marker.since is not None and started > marker.since
        if marker.node in present and (marker.type != "RESTART" or back or costly):
            yield marker


def draining_nodes(state: EsState) -> set[str]:
    """Return the nodes that a filter or a shutdown marker is draining."""
    excluded = {n for setting in cluster_filters(state) if setting.excludes for n in setting.nodes}
    return excluded | {marker.node for marker in stale_shutdowns(state) if marker.type != "RESTART"}


def shutdown_effect(state: EsState, marker: Shutdown) -> str:
    """Describe what a marker does while it exists (`NodeShutdownAllocationDecider`)."""
    if marker.type != "RESTART":
        return "the node gets no shards, and its shards move away"
    if indices := _indices_short_of_replicas(state):
        return f"the marker reduces the replicas of {format_list(indices, 3)}"
    return "the restart is over, and auto-expanding indices may keep fewer replicas"


def stale_settings(state: EsState) -> tuple[StaleSetting, ...]:
    """Return the settings for `bdops doctor`. A setting whose removal moves data or votes is not fixable."""
    result = [_stale_restriction(state, setting) for setting in restricted_allocation(state)]
    result += [
        _stale_setting(
            setting, "archived settings block all other cluster settings, so no restart can begin", fixable=True
        )
        for setting in archived_settings(state)
    ]
    result += [_stale_filter(state, setting) for setting in (*cluster_filters(state), *index_excludes(state))]
    result += [
        StaleSetting(
            component="es",
            object=marker.node,
            key=f"_nodes/{marker.id}/shutdown",
            value=marker.type,
            harm=f"{shutdown_effect(state, marker)}; remove the marker with `DELETE`",
            fixable=False,
        )
        for marker in stale_shutdowns(state)
    ]
    if state.coordination and state.coordination.exclusions:
        result.append(_exclusions(state, state.coordination.exclusions))
    return (*result, *_threshold(state))


def _threshold(state: EsState) -> Iterator[StaleSetting]:
    """Yield the balance threshold, which `es rebalance --keep` sets."""
    for level in _LEVELS[:2]:
        if state.settings and (value := getattr(state.settings, level).get(THRESHOLD)):
            setting = NonDefaultSetting(object=CLUSTER, level=level, name=THRESHOLD, value=value)
            harm = "Elasticsearch rebalances less, even onto new nodes; removing it moves shards back"
            yield replace(_stale_setting(setting, harm, fixable=False), tuning=True)


def _stale_restriction(state: EsState, setting: NonDefaultSetting) -> StaleSetting:
    if setting.name not in (ENABLE, INDEX_ENABLE):
        return _stale_setting(setting, "shards are not rebalanced; removing it starts relocations", fixable=False)
    harm = "shards of the next failed node or new index stay unassigned"
    shards = state.shards if setting.object == CLUSTER else shards_by_index(state).get(setting.object)
    waiting = sum(s.state == "UNASSIGNED" for s in shards or ())
    if waiting:
        harm += f"; removing it starts the recovery of {plural(waiting, 'unassigned copy', 'unassigned copies')}"
    if in_use := _maintenance_reason(state):
        harm += f"; {in_use}: if a node is being restarted, wait for it first"
    return _stale_setting(setting, harm, fixable=setting.level != "defaults" and not in_use)


@per_state
def _maintenance_reason(state: EsState) -> str | None:
    """Return why somebody may be in the middle of maintenance, or why that is unknown. None means that nobody is."""
    if state.members is None or state.expected is None or state.shards is None:
        return "the cluster's nodes or shards could not be read"
    members = {member.name for member in state.members}
    silent = {server.name for server in state.servers or () if server.error}
    if down := [node.name for node in state.expected if node.name not in members or node.name in silent]:
        return f"{format_list(down)} is down"
    ids = {member.id for member in state.members}
    departures = (
        shard.unassigned for shard in state.shards if shard.unassigned and shard.unassigned.reason in _NODE_LEFT
    )
    if any(info.last_node and info.last_node not in members | ids for info in departures):
        return "a node that held shards has left the cluster"
    return None


def _stale_filter(state: EsState, setting: NonDefaultSetting) -> StaleSetting:
    if not setting.excludes:
        harm = f"keeps shards on {setting.matched_nodes}; removing it moves shards"
        return _stale_setting(setting, harm, fixable=False)
    if setting.nodes or setting.unsure:
        harm = f"keeps shards off {setting.matched_nodes}; removing it moves them back and undoes a running drain"
        return _stale_setting(setting, harm, fixable=False)
    if in_use := _maintenance_reason(state):
        return _stale_setting(setting, f"matches {setting.matched_nodes}, but may be in use: {in_use}", fixable=False)
    return _stale_setting(setting, f"matches {setting.matched_nodes}", fixable=setting.level != "defaults")


def _exclusions(state: EsState, names: tuple[str, ...]) -> StaleSetting:
    """Return the voting exclusions. They are needed while masters are being removed."""
    present = sorted({m.name for m in state.members or ()} & set(names))
    harm = "these nodes have no vote, so the cluster tolerates fewer master failures"
    if present:
        harm += f"; {format_list(present)} would vote again, although somebody may be removing it"
    elif in_use := _maintenance_reason(state):
        harm += f"; they may still be needed: {in_use}"
    return StaleSetting(
        component="es",
        object=CLUSTER,
        key=VOTING_EXCLUSIONS,
        value=", ".join(names),
        harm=harm,
        fixable=not present and not _maintenance_reason(state),
    )


def _stale_setting(setting: NonDefaultSetting, harm: str, *, fixable: bool) -> StaleSetting:
    where = " (elasticsearch.yml)" if setting.level == "defaults" else ""
    return StaleSetting(
        component="es", object=setting.object, key=setting.key, value=setting.value, harm=harm + where, fixable=fixable
    )


def _resolve_filter(
    state: EsState, owner: str, level: Level, name: str, value: str, attribute: str
) -> NonDefaultSetting:
    """Resolve a filter. An inventory node that is down or has unknown attributes may be one that it matches."""
    answers = {m.name: filter_matches(m, attribute, value, every=".require." in name) for m in state.members or ()}
    unsure = [f"{n} (its {attribute.lstrip('_')} is unknown)" for n, known in answers.items() if known is None]
    if state.members is None:
        unsure.append("any node (the members are unknown)")
    for node in state.expected or ():
        by_name = attribute in ("_name", "name")
        if node.name not in answers and (not by_name or filter_matches(Member(name=node.name), attribute, value)):
            unsure.append(f"{node.name} (it is down)")
    return NonDefaultSetting(
        object=owner,
        level=level,
        name=name,
        value=value,
        nodes=tuple(n for n, known in answers.items() if known),
        unsure=tuple(unsure),
    )
