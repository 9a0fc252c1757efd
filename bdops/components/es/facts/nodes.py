"""Roles, versions and liveness of nodes, shared by the views, checks, gates and restart order.

The cluster state of Elasticsearch 7.10 and of OpenSearch has no roles. There, each node reports its own, and the
inventory's roles are used for a node that is down.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass

from bdops.components.es.state import Coordination, EsState, Server
from bdops.core.indexes import per_state

MASTER = "master"
INGEST = "ingest"
SNAPSHOT_ROLES = frozenset({"data_frozen", "search", "warm"})
"""The roles of nodes that hold searchable snapshots. `search` and `warm` are OpenSearch's."""
FIRST_ES_MAJOR = 5
"""Lower major versions are OpenSearch's."""
Roles = Collection[str] | None
"""None means unknown."""


def node_roles(state: EsState) -> Mapping[str, Roles]:
    """Return the roles of every node: the reported ones, else the inventory's."""
    by_node: dict[str, Roles] = {n.name: n.roles or None for n in state.expected or ()}
    for member in state.members or ():
        if member.roles is not None:
            by_node[member.name] = member.roles
        else:
            by_node.setdefault(member.name, None)
    return by_node


def holds_data(roles: Roles) -> bool:
    """Return whether a node with these roles can hold shards. A node with unknown roles can."""
    return roles is None or bool(data_roles(roles))


def data_roles(roles: Collection[str]) -> frozenset[str]:
    """Return the roles that hold shards: `data`, the tiers, and those for searchable snapshots."""
    return frozenset(r for r in roles if r == "data" or r.startswith("data_") or r in SNAPSHOT_ROLES)


def significant_roles(roles: Collection[str]) -> frozenset[str]:
    """Return the roles without those that every node has by default."""
    return frozenset(roles) - {"remote_cluster_client", "transform"}


def is_dedicated_frozen(roles: Roles) -> bool:
    """Return whether the node only holds partially mounted indices. Most of its disk is then a cache."""
    return roles is not None and bool(data := data_roles(roles)) and data <= SNAPSHOT_ROLES


def shared_cache_candidates(state: EsState, names: Iterable[str]) -> tuple[str, ...]:
    """Return those of the nodes that can have a shared cache. Other nodes do not start with that setting.

    Source: `SharedBlobCacheService`, the validator of `xpack.searchable.snapshot.shared_cache.size`.
    """
    known_roles = node_roles(state)
    return tuple(n for n in names if not {"data", "data_frozen"}.isdisjoint(known_roles.get(n) or ()))


def nodes_without_known_cache(state: EsState) -> frozenset[str]:
    """Return the nodes that have no shared cache by default, and hold no shard that proves that they have one.

    Dedicated frozen nodes have a cache by default, and OpenSearch's `search` and `warm` nodes require one.
    """
    mounted = {i.name for i in state.indices or () if i.partial}
    shards = (state.shards or ()) if mounted else ()
    proved = {n for s in shards if s.index in mounted for n in (s.node, s.relocating_to)}
    return frozenset(
        name
        for name, assigned_roles in node_roles(state).items()
        if assigned_roles is not None
        and not is_dedicated_frozen(assigned_roles)
        and {"search", "warm"}.isdisjoint(assigned_roles)
        and name not in proved
    )


def collection_error(state: EsState, server: Server, field: str) -> str | None:
    """Return why one field could not be collected from this node, or None."""
    host = next((n.host for n in state.expected or () if n.instance == server.instance), server.name)
    return state.unread.get(f"{field}/{host}")


def is_master_eligible(roles: Roles) -> bool:
    """Return whether a node with these roles is master-eligible. A node with unknown roles may be."""
    return roles is None or MASTER in roles


def node_versions(state: EsState) -> Mapping[str, str]:
    """Return each node's version. Before version 8, the cluster state has none, and only the node reports it."""
    by_node = {s.name: s.version for s in state.servers or ()} | {
        m.name: m.version for m in state.members or () if m.version
    }
    return {name: version for name, version in by_node.items() if version}


def parse_java_float(text: str) -> float:
    """Parse a numeric setting. Servers return it as it was set, and Java also accepts `0.6f` and `0.6d`."""
    return float(re.sub(r"(?<=[\d.])[fFdD]$", "", text.strip()))


def parse_version(version: str) -> tuple[int, ...]:
    """Return `8.19.2` as comparable numbers. A version without numbers sorts first."""
    return tuple(int(n) for n in re.findall(r"\d+", version)[:3]) or (0,)


def version_key(version: str) -> tuple[int, ...]:
    """Return a sort key, oldest first. OpenSearch 1 follows Elasticsearch 7.10."""
    parts = parse_version(version)
    return (0 < parts[0] < FIRST_ES_MAJOR, *parts)


def version_keys(state: EsState) -> dict[str, tuple[int, ...]]:
    """Return the sort key of each node whose version is known."""
    return {name: version_key(version) for name, version in node_versions(state).items()}


def foreign_nodes(state: EsState) -> frozenset[str]:
    """Return the nodes with another cluster UUID. They can never join (`JoinValidationService`)."""
    ours = state.cluster_uuid
    return frozenset(s.name for s in state.servers or () if s.cluster_uuid and ours and s.cluster_uuid != ours)


def is_state_not_recovered(state: EsState) -> bool:
    """Return whether the masters wait for more nodes (`gateway.*`) before they load indices. No data is lost then."""
    return any("not recovered" in block for block in state.cluster_blocks or ())


def zen_voters(state: EsState) -> Coordination:
    """Return the voters before Elasticsearch 7, where every master-eligible node votes."""
    minimum = state.settings.value("discovery.zen.minimum_master_nodes") if state.settings else None
    return Coordination(
        voting=tuple(
            sorted(name for name, assigned_roles in node_roles(state).items() if is_master_eligible(assigned_roles))
        ),
        minimum=None if minimum is None else max(1, int(minimum)),
    )


def serving(state: EsState) -> Mapping[str, bool | None]:
    """Return whether each instance responds and is in the cluster. None means unknown, as after a failed login."""
    if state.servers is None:
        return {n.instance: None for n in state.expected or ()}
    members = None if state.members is None else {m.name for m in state.members}
    answers: dict[str, bool | None] = {}
    for server in state.servers:
        if server.error is not None:
            answers[server.instance] = False if server.error_kind == "unreachable" else None
        elif server.master == "":
            answers[server.instance] = False
        else:
            answers[server.instance] = None if members is None else server.name in members
    return answers


def unjoined_servers(state: EsState) -> tuple[Server, ...]:
    """Return the running nodes that have not joined. Until OpenSearch joins, it only reports that it has no users."""
    serves, members = serving(state), {m.name for m in state.members or ()}
    return tuple(
        s
        for s in state.servers or ()
        if (s.error is None and serves[s.instance] is False) or (s.awaits_security_index and s.name not in members)
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeStatus:
    """The nodes of one state, by name.

    `up` nodes serve. `live` nodes may still be running, so stopping them can do harm. `targets` are the live nodes'
    instances: a rule that forbids a stop does not forbid repairing a node that is down.
    """

    instances: Mapping[str, str]
    servers: Mapping[str, Server]
    up: frozenset[str]
    live: frozenset[str]
    targets: frozenset[str]

    @classmethod
    def of(cls, state: EsState) -> NodeStatus:
        instances = {n.name: n.instance for n in state.expected or ()}
        servers = {s.name: s for s in state.servers or ()}
        members = {m.name for m in state.members or ()}
        serves = serving(state)
        # A member that is not in the inventory cannot be queried, so its membership counts.
        up = {n for n in members if n not in instances or serves.get(instances[n])}
        down = {n for n, s in servers.items() if s.refused}
        live = members - down if state.members is not None else instances.keys() - down
        targets = frozenset(instances[n] for n in live if n in instances)
        return cls(instances=instances, servers=servers, up=frozenset(up), live=frozenset(live), targets=targets)

    def named(self, names: Iterable[str]) -> frozenset[str]:
        """Return the inventory instances of these nodes."""
        return frozenset(self.instances[n] for n in names if n in self.instances)


@per_state
def missing_nodes(state: EsState) -> tuple[str, ...]:
    """Return the inventory's nodes that are not cluster members, or none if that is unknown."""
    if state.members is None or state.expected is None:
        return ()
    present = {m.name for m in state.members}
    return tuple(n.name for n in state.expected if n.name not in present)


def is_before_7(state: EsState) -> bool:
    """Return whether any node runs Elasticsearch 5 or 6."""
    return any(parse_version(v)[0] in (5, 6) for v in node_versions(state).values())


def is_opensearch(state: EsState) -> bool:
    """Return whether any node runs OpenSearch. Its versions start at 1, and no supported Elasticsearch is below 5."""
    return any(parse_version(v)[0] < 5 for v in node_versions(state).values())
