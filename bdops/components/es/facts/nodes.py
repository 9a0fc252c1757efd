"""What the nodes of a cluster are, by the best that is told: read by lists, checks, gate and order alike. Pure.

The cluster state of Elasticsearch 7.10 and of OpenSearch has no roles: there each node tells its own, and one that is
away tells none. Then the inventory's roles count.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass

from bdops.components.es.state import NOT_INITIALIZED, Coordination, EsState, Server
from bdops.core.indexes import per_state

MASTER = "master"
INGEST = "ingest"
MOUNTING = frozenset({"data_frozen", "search", "warm"})
"""The roles of nodes that hold what is mounted from snapshots; `search` and `warm` are OpenSearch's."""
SIZELESS = "the system does not tell the size of"
"""Begins the reason why a disk is not known of which the node itself does not know more."""
_FIRST = 5
"""Lower versions are OpenSearch's."""
Roles = Collection[str] | None
"""None: nobody tells them."""


def roles(state: EsState) -> Mapping[str, Roles]:
    """The roles of every node, by its name: its own where they are told, else the inventory's."""
    found: dict[str, Roles] = {n.name: n.roles or None for n in state.expected or ()}
    for member in state.members or ():
        if member.roles is not None:
            found[member.name] = member.roles
        else:
            found.setdefault(member.name, None)
    return found


def holds_data(roles: Roles) -> bool:
    """Whether shards may lie on a node of these roles; one whose roles are not known may hold some."""
    return roles is None or bool(data_roles(roles))


def data_roles(roles: Collection[str]) -> frozenset[str]:
    """Those of the roles that hold shards: `data`, those of the tiers, and those that mount snapshots."""
    return frozenset(r for r in roles if r == "data" or r.startswith("data_") or r in MOUNTING)


def duties(roles: Collection[str]) -> frozenset[str]:
    """The roles without those that every node has by default and that say nothing of what it is for."""
    return frozenset(roles) - {"remote_cluster_client", "transform"}


def only_frozen(roles: Roles) -> bool:
    """Whether it only mounts snapshots in part: most of its disk is a cache, which the lower watermarks are not for."""
    return roles is not None and bool(its := data_roles(roles)) and its <= MOUNTING


def may_mount_in_part(state: EsState, names: Iterable[str]) -> tuple[str, ...]:
    """Those of the nodes that may have a shared cache. With that setting a node of other roles does not start.

    Source: `SharedBlobCacheService`, the validator of `xpack.searchable.snapshot.shared_cache.size`.
    """
    known = roles(state)
    return tuple(n for n in names if not {"data", "data_frozen"}.isdisjoint(known.get(n) or ()))


def without_known_cache(state: EsState) -> frozenset[str]:
    """The nodes that have no shared cache unless somebody gave them one, and hold no shard that would prove it.

    Those that only mount snapshots have one by default, and OpenSearch's `search` and `warm` do not start without.
    """
    mounted = {i.name for i in state.indices or () if i.partial}
    shards = (state.shards or ()) if mounted else ()
    proved = {n for s in shards if s.index in mounted for n in (s.node, s.relocating_to)}
    return frozenset(
        name
        for name, its in roles(state).items()
        if its is not None and not only_frozen(its) and {"search", "warm"}.isdisjoint(its) and name not in proved
    )


def unread_part(state: EsState, server: Server, reading: str) -> str | None:
    """Why a part of what this server was asked for is not known; None: it told all of it."""
    host = next((n.host for n in state.expected or () if n.instance == server.instance), server.name)
    return state.unread.get(f"{reading}/{host}")


def may_lead(roles: Roles) -> bool:
    """Whether it is master-eligible, or may be."""
    return roles is None or MASTER in roles


def versions(state: EsState) -> Mapping[str, str]:
    """The versions of nodes by their names. Before version 8 the cluster's state has none, and each tells its own."""
    known = {s.name: s.version for s in state.servers or ()} | {
        m.name: m.version for m in state.members or () if m.version
    }
    return {name: version for name, version in known.items() if version}


def fraction(text: str) -> float:
    """The number of a setting. Servers give it back as it was set, and Java also takes `0.6f` and `0.6d`."""
    return float(re.sub(r"(?<=[\d.])[fFdD]$", "", text.strip()))


def numbers(version: str) -> tuple[int, ...]:
    """`8.19.2` as numbers that can be compared; what has none is older than all."""
    return tuple(int(n) for n in re.findall(r"\d+", version)[:3]) or (0,)


def age(version: str) -> tuple[int, ...]:
    """What orders versions, the oldest first. OpenSearch came after Elasticsearch 7.10, and began to count anew."""
    told = numbers(version)
    return (0 < told[0] < _FIRST, *told)


def ages(state: EsState) -> dict[str, tuple[int, ...]]:
    """The `age` of each node whose version is known."""
    return {name: age(version) for name, version in versions(state).items()}


def elsewhere(state: EsState) -> frozenset[str]:
    """The nodes that are in another cluster: Elasticsearch never lets them join this one (`JoinValidationService`)."""
    ours = state.cluster_uuid
    return frozenset(s.name for s in state.servers or () if s.cluster_uuid and ours and s.cluster_uuid != ours)


def not_loaded(state: EsState) -> bool:
    """Whether the masters wait for more nodes (`gateway.*` settings) before they load any index: red, and none lost."""
    return any("not recovered" in block for block in state.cluster_blocks or ())


def zen_voters(state: EsState) -> Coordination:
    """Who votes before Elasticsearch 7: every master-eligible node; `minimum_master_nodes` is to be their majority."""
    minimum = state.settings.value("discovery.zen.minimum_master_nodes") if state.settings else None
    return Coordination(
        voting=tuple(sorted(name for name, its in roles(state).items() if may_lead(its))),
        minimum=None if minimum is None else max(1, int(minimum)),
    )


def serving(state: EsState) -> Mapping[str, bool | None]:
    """A node serves when it answers and is in the cluster; unknown when it refused the login."""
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


def not_joined(state: EsState) -> tuple[Server, ...]:
    """The nodes that run and are not in the cluster. OpenSearch has no users until it is in, and answers only that."""
    serves, members = serving(state), {m.name for m in state.members or ()}
    return tuple(
        s
        for s in state.servers or ()
        if (s.error is None and serves[s.instance] is False)
        or (NOT_INITIALIZED in (s.error or "") and s.name not in members)
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class Nodes:
    """The nodes of one state by name. `up` serve; `live` are those that a stop could take something from.

    `targets` are the live ones' instances: what forbids a stop does not forbid to mend what is down.
    """

    instances: Mapping[str, str]
    servers: Mapping[str, Server]
    up: frozenset[str]
    live: frozenset[str]
    targets: frozenset[str]

    @classmethod
    def of(cls, state: EsState) -> Nodes:
        instances = {n.name: n.instance for n in state.expected or ()}
        servers = {s.name: s for s in state.servers or ()}
        members = {m.name for m in state.members or ()}
        serves = serving(state)
        # A stranger cannot be asked; the cluster counts it.
        up = {n for n in members if n not in instances or serves.get(instances[n])}
        down = {n for n, s in servers.items() if s.refused}
        live = members - down if state.members is not None else instances.keys() - down
        targets = frozenset(instances[n] for n in live if n in instances)
        return cls(instances=instances, servers=servers, up=frozenset(up), live=frozenset(live), targets=targets)

    def named(self, names: Iterable[str]) -> frozenset[str]:
        """The inventory's instances among these nodes."""
        return frozenset(self.instances[n] for n in names if n in self.instances)


@per_state
def missing_nodes(state: EsState) -> tuple[str, ...]:
    """Names of the inventory's nodes that the cluster does not count as members; none when that is not known."""
    if state.members is None or state.expected is None:
        return ()
    present = {m.name for m in state.members}
    return tuple(n.name for n in state.expected if n.name not in present)


def before_7(state: EsState) -> bool:
    """Whether a node runs Elasticsearch 5 or 6. OpenSearch, from version 1 on, came later."""
    return any(numbers(v)[0] in (5, 6) for v in versions(state).values())


def is_opensearch(state: EsState) -> bool:
    """It began to count at version 1, when Elasticsearch was at 7."""
    return any(numbers(v)[0] < 5 for v in versions(state).values())
