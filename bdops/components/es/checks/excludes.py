"""ES_ALLOCATION_EXCLUDES: allocation filters and shutdown markers, and the progress of the drains that they cause."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.es.checks.common import instances, summarize
from bdops.components.es.checks.pending_tasks import is_busy_with_relocations
from bdops.components.es.facts.allocation import Allocation, Refusal
from bdops.components.es.facts.deciders import REMEDIES, SNAPSHOT
from bdops.components.es.facts.drain_feasibility import simulate_drain
from bdops.components.es.facts.lookups import shards_by_node
from bdops.components.es.facts.movement import diagnose_slow_moves
from bdops.components.es.facts.nodes import Roles, holds_data, node_roles
from bdops.components.es.facts.pinned_shards import lost_shards_on, shards_being_snapshotted
from bdops.components.es.facts.shutdowns import invalid_shutdowns
from bdops.components.es.facts.stale_settings import (
    NonDefaultSetting,
    cluster_filters,
    draining_nodes,
    index_excludes,
    is_managed_by_eck,
    shutdown_effect,
    stale_shutdowns,
)
from bdops.components.es.state import EsState, Shutdown
from bdops.core.units import format_list, plural


@dataclass(frozen=True, slots=True)
class _Drain:
    """The progress of emptying some nodes. `refusal` is why no other node accepts the `stuck` shards."""

    nodes: Collection[str]
    shards: int
    refusal: Refusal | None = None
    stuck: Sequence[str] = ()


def check_excludes(state: EsState, limits: Limits) -> Verdict:
    filters, markers = list(cluster_filters(state)), list(stale_shutdowns(state))
    groups = [
        *(f.nodes for f in filters if f.excludes and f.nodes),
        *((m.node,) for m in markers if m.type != "RESTART"),
    ]
    drains = {} if state.shards is None else {nodes: _measure_drain(state, nodes) for nodes in groups}
    findings = (
        *_evaluate_filters(state, filters, drains),
        *(
            Finding(f.object, Severity.WARNING, f"{f.name}: {f.value}", instances(state, f.nodes))
            for f in index_excludes(state)
        ),
        *_evaluate_markers(state, markers, drains),
    )
    metrics = (Metric("excludes", len(findings)),)
    if not findings:
        notice = Advice("es.excludes.eck") if is_managed_by_eck(state) else None
        return Verdict("no node is excluded from allocation", metrics=metrics, notices=[notice])
    summary = f"allocation filters or shutdown markers are set: {summarize(findings)}"
    return Verdict(summary, findings, metrics, advice=list(_diagnose(state, list(drains.values()))))


def _measure_drain(state: EsState, nodes: Collection[str]) -> _Drain:
    shards = [shard for node in nodes for shard in shards_by_node(state).get(node, ())]
    if (
        not shards
        or any(shard.relocating_to for shard in shards)
        or not (refusals := simulate_drain(state, nodes).refusals)
    ):
        return _Drain(nodes, len(shards))
    first = next(iter(refusals.values()))
    stuck = dict.fromkeys(
        name.rpartition(" ")[0] for name, refusal in refusals.items() if refusal.decider == first.decider
    )
    return _Drain(nodes, len(shards), first, list(stuck))


def _describe_drain(drain: _Drain | None) -> str:
    if drain is None:
        return ""
    remaining = f"; {plural(drain.shards, 'shard')} remaining"
    if drain.refusal is None:
        return remaining
    return f"{remaining}; no other node accepts {format_list(drain.stuck, 3)}: {drain.refusal.why}"


def _evaluate_filters(
    state: EsState, filters: Sequence[NonDefaultSetting], drains: Mapping[tuple[str, ...], _Drain]
) -> Iterator[Finding]:
    if filters and Allocation(state).closed:
        yield Finding(
            "cluster", Severity.CRITICAL, "the cluster's filters leave no node for new shards, so new indices are red"
        )
    for setting in filters:
        excluded = setting.nodes if setting.excludes else ()
        detail = (
            f"{setting.value} ({setting.origin}) matches {setting.matched_nodes}{_describe_drain(drains.get(excluded))}"
        )
        yield Finding(setting.name, Severity.WARNING, detail, instances(state, excluded))


def _evaluate_markers(
    state: EsState, markers: Iterable[Shutdown], drains: Mapping[tuple[str, ...], _Drain]
) -> Iterator[Finding]:
    for marker in markers:
        detail = (
            f"marked for {marker.type} ({marker.reason or 'no reason given'}, ID {marker.id}): "
            f"{shutdown_effect(state, marker)}{_describe_drain(drains.get((marker.node,)))}"
        )
        yield Finding(marker.node, Severity.WARNING, detail, instances(state, (marker.node,)), since=marker.since)
    for marker in invalid_shutdowns(state):
        yield Finding(
            marker.node,
            Severity.WARNING,
            f"its {marker.type} marker has no effect, because {marker.id} is not a node ID",
        )


def _diagnose(state: EsState, drains: Sequence[_Drain]) -> Iterator[Advice]:
    leaving, known_roles = draining_nodes(state), node_roles(state)
    data_nodes = sorted(node for node in leaving if holds_data(known_roles.get(node)))
    if data_nodes and state.shards is not None and (shards := lost_shards_on(state, data_nodes)):
        yield Advice("es.excludes.last_copy_on_disk", nodes=data_nodes, shards=shards)
    for marker in invalid_shutdowns(state)[:1]:
        yield Advice("es.excludes.invalid_marker", id=marker.id)
    if blocked := [drain for drain in drains if drain.refusal]:
        yield from _diagnose_blocked(state, blocked[0], leaving)
    elif any(drain.shards for drain in drains):
        yield from _diagnose_progress(state, leaving)


def _diagnose_blocked(state: EsState, drain: _Drain, leaving: Collection[str]) -> Iterator[Advice]:
    assert drain.refusal is not None
    known_roles = node_roles(state)
    remaining = [known_roles[member.name] for member in state.members or () if member.name not in leaving]
    data_nodes = sum(map(holds_data, remaining))
    name = drain.stuck[0].rpartition("[")[0]
    copies = next((1 + index.replicas for index in state.indices or () if index.name == name), 0)
    if tiers := _vanishing_tiers(state, leaving, remaining):
        yield Advice("es.excludes.last_of_tier", tiers=tiers)
    elif 0 < data_nodes < copies:
        yield Advice("es.excludes.too_few_nodes", index=name, copies=copies, nodes=data_nodes)
    elif drain.refusal.decider in REMEDIES:
        yield REMEDIES[drain.refusal.decider]
    yield Advice("es.excludes.drain_blocked", nodes=list(drain.nodes))


def _vanishing_tiers(state: EsState, leaving: Collection[str], remaining: Iterable[Roles]) -> list[str]:
    """Return the tiers that lose all their nodes. An index only uses its next tier once those nodes are gone."""
    remaining_roles = {role for node_roles in remaining for role in node_roles or ()}
    if "data" in remaining_roles:
        return []
    allocation = Allocation(state)
    affected = {shard.index for shard in state.shards or () if shard.node in leaving}
    tiers = {allocation.tier_of(index)[1] for index in state.indices or () if index.name in affected}
    return sorted(tier for tier in tiers - remaining_roles if tier)


def _diagnose_progress(state: EsState, leaving: Collection[str]) -> Iterator[Advice]:
    moves = [shard for shard in state.shards or () if shard.relocating_to]
    if outgoing := sum(shard.node in leaving for shard in moves):
        yield Advice("es.excludes.draining", count=outgoing)
        if is_busy_with_relocations(state):
            yield Advice("es.tasks.relocations")
    elif shards_being_snapshotted(state, leaving):
        yield REMEDIES[SNAPSHOT]
    elif any(shard.relocating_to in leaving for shard in moves):
        yield Advice("es.excludes.ignored")
    elif not moves and not any(shard.state == "INITIALIZING" for shard in state.shards or ()):
        yield Advice("es.excludes.not_moving")
    yield from diagnose_slow_moves(state)


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_ALLOCATION_EXCLUDES",
        check_excludes,
        needs=("settings", "indices"),
        uses=("shutdowns", "members", "servers", "shards", "sizes", "pending_tasks", "running_snapshots", "recoveries"),
    ),
)
