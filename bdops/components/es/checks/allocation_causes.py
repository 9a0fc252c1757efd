"""Names the allocation rules that keep shard copies unassigned."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from bdops.checks.advice import Advice
from bdops.components.es.checks.awareness_causes import diagnose_awareness
from bdops.components.es.facts.allocation import INDEX_SHARDS_LIMIT, Allocation, required_nodes
from bdops.components.es.facts.deciders import REMEDIES
from bdops.components.es.facts.nodes import holds_data, missing_nodes, node_roles, shared_cache_candidates
from bdops.components.es.facts.stale_settings import cluster_filters
from bdops.components.es.state import EsState, Explanation, Index, Shard
from bdops.core.indexes import group_by


def diagnose_allocation_rules(
    state: EsState, shards: Sequence[Shard], explanations: Sequence[Explanation]
) -> Iterator[Advice]:
    allocation = Allocation(state)
    names = {shard.index for shard in shards}
    indices = [index for index in state.indices or () if index.name in names]
    # A node that is away may be the one that a filter or a tier asks for.
    all_present = not missing_nodes(state)
    filters = {i.name: rule for i in indices if all_present and (rule := allocation.kept_by(i))}
    if _is_disabled_for(allocation.enabled, shards):
        yield Advice("es.unassigned.allocation_disabled", value=allocation.enabled)
    yield from _diagnose_index_filters(state, filters)
    yield from _diagnose_cluster_filters(state, explanations)
    # With a primary lost, lowering the replicas can make Elasticsearch forget a valid copy on an absent node.
    yield from diagnose_replica_count(
        state, allocation, names - filters.keys() - {s.index for s in shards if s.primary}
    )
    if all_present:
        yield from _diagnose_tiers(state, allocation, indices)
    yield from _diagnose_not_retried(indices, explanations)
    yield from _diagnose_deciders(state, explanations)
    yield from diagnose_awareness(state, allocation, explanations)


def _is_disabled_for(enabled: str, shards: Iterable[Shard]) -> bool:
    if enabled == "primaries":
        return any(not shard.primary for shard in shards)
    if enabled == "new_primaries":
        return any(not s.primary or (s.unassigned and s.unassigned.reason != "INDEX_CREATED") for s in shards)
    return enabled == "none"


def _diagnose_index_filters(state: EsState, filters: Mapping[str, str]) -> Iterator[Advice]:
    """Name the filters of indices. A running shrink needs the filter that gathers its shards on one node."""
    stuck = state.lifecycle.stuck if state.lifecycle else ()
    pinned = {index.name for index in state.indices or () if index.name in filters and required_nodes(index)}
    if shrinking := pinned & {s.index for s in stuck if s.action == "shrink" and not s.error}:
        yield Advice("es.unassigned.shrink_filter", indices=sorted(shrinking))
    for rule, names in group_by((name for name in filters if name not in shrinking), filters.__getitem__).items():
        yield Advice("es.unassigned.index_filter", indices=names, filter=rule)


def _diagnose_cluster_filters(state: EsState, explanations: Iterable[Explanation]) -> Iterator[Advice]:
    refused = any(d.decider == "filter" and "cluster" in d.explanation for e in explanations for d in e.decisions)
    if refused and (settings := sorted({setting.name for setting in cluster_filters(state)})):
        yield Advice("es.unassigned.cluster_filter", settings=settings)


def diagnose_replica_count(state: EsState, allocation: Allocation, names: Collection[str]) -> Iterator[Advice]:
    """Find those of these indices that have more copies than eligible nodes, counting the nodes that may return."""
    known_roles = node_roles(state)
    away = sum(holds_data(known_roles[name]) for name in missing_nodes(state))
    excessive = [
        index
        for index in state.indices or ()
        if index.name in names and (room := allocation.room(index.name)) and index.replicas >= room + away
    ]
    for (expands, tier), group in group_by(
        excessive, lambda i: (i.auto_expand != "false", allocation.tier_of(i)[1])
    ).items():
        setting = "index.auto_expand_replicas" if expands else "index.number_of_replicas"
        yield Advice(
            "es.unassigned.too_many_replicas", indices=[i.name for i in group], setting=setting, role=tier or "data"
        )


def _diagnose_tiers(state: EsState, allocation: Allocation, indices: Iterable[Index]) -> Iterator[Advice]:
    known_roles = node_roles(state)
    member_roles = [known_roles[member.name] for member in state.members or ()]
    if not member_roles or None in member_roles:
        return
    if not any(map(holds_data, member_roles)):
        yield Advice("es.unassigned.no_data_node")
        return
    for (preferred, tier), index in {allocation.tier_of(index): index for index in indices}.items():
        if preferred and tier is None and index.partial:
            yield Advice("es.unassigned.no_frozen_tier", index=index.name)
        elif preferred and tier is None:
            yield Advice("es.unassigned.no_tier", index=index.name, tiers=preferred)


def _diagnose_not_retried(indices: Iterable[Index], explanations: Iterable[Explanation]) -> Iterator[Advice]:
    """Explain copies that every decider allows, and that still get no node.

    Since 8.6, Elasticsearch computes the desired balance first. If a limit per node requires other shards to move, and
    those may not move while copies are unassigned, nothing moves (Elasticsearch issue 108594).
    """
    allowed = {e.index for e in explanations if e.can_allocate == "yes"}
    if limited := [index.name for index in indices if index.name in allowed and INDEX_SHARDS_LIMIT in index.allocation]:
        yield Advice("es.unassigned.rebalance_deadlock", indices=limited)
    elif allowed:
        yield Advice("es.unassigned.not_retried")


def _diagnose_deciders(state: EsState, explanations: Iterable[Explanation]) -> Iterator[Advice]:
    nodes: dict[str, dict[str, None]] = defaultdict(dict)
    for decision in (decision for explanation in explanations for decision in explanation.decisions):
        nodes[decision.decider][decision.node] = None
    if nodes.keys() == {"replica_after_primary_active"} and all(s.node for s in state.shards or () if s.primary):
        yield Advice("es.unassigned.waiting_for_primary")
    if "disk_threshold" in nodes:
        yield Advice("es.unassigned.disk_watermark", nodes=list(nodes["disk_threshold"]))
    yield from (REMEDIES[d] for d in ("node_version", "shards_limit", "load_awareness", "node_shutdown") if d in nodes)
    if "resize" in nodes:
        yield Advice("es.unassigned.resize_source")
    if uncached := shared_cache_candidates(state, nodes.get("has_frozen_cache", ())):
        yield Advice("es.unassigned.no_shared_cache", nodes=uncached)
    if nodes.keys() & {"searchable_snapshots", "searchable_snapshots_enable"}:
        yield Advice("es.unassigned.license")
    if nodes.keys() & {"searchable_snapshot_repository_exists", "repository_exists"}:
        yield Advice("es.unassigned.repository_missing")
