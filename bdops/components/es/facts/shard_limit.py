"""The cluster's limit of shards, counted as Elasticsearch's `ShardLimitValidator` does."""

from __future__ import annotations

from collections.abc import Collection

from bdops.checks.advice import Advice
from bdops.components.es.facts.nodes import SNAPSHOT_ROLES, data_roles, is_before_7, node_roles
from bdops.components.es.state import ClusterSettings, EsState

MAX_SHARDS, MAX_FROZEN_SHARDS = "cluster.max_shards_per_node", "cluster.max_shards_per_node.frozen"
_DEFAULTS = {MAX_SHARDS: 1000, MAX_FROZEN_SHARDS: 3000}


def shards_per_node(settings: ClusterSettings, setting: str) -> int:
    return int(settings.value(setting) or _DEFAULTS[setting])


def shard_limit(state: EsState, without: Collection[str] = ()) -> int | None:
    """Return how many shard copies are allowed without these nodes, or None. Versions before 7 have no limit."""
    if state.settings is None or state.members is None or is_before_7(state):
        return None
    known_roles = node_roles(state)
    data_nodes = {m.name for m in state.members if data_roles(known_roles[m.name] or ()) - SNAPSHOT_ROLES}
    return len(data_nodes - set(without)) * shards_per_node(state.settings, MAX_SHARDS) or None


def open_copies(state: EsState, without: Collection[str] = ()) -> int:
    """Return how many shard copies count against the limit, without these indices."""
    counted = (i for i in state.indices or () if i.open and not i.partial and i.name not in without)
    return sum(index.shards * (1 + index.replicas) for index in counted)


def limit_without(state: EsState, nodes: Collection[str]) -> Advice | None:
    """Warn if the limit is reached once these nodes have left."""
    limit, used = shard_limit(state, nodes), open_copies(state)
    if limit is None or limit == shard_limit(state) or used < limit:
        return None
    return Advice("es.shard_limit.after_drain", nodes=sorted(nodes), limit=limit, used=used)
