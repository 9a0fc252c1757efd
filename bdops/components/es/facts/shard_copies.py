"""Shard copies by shard, and the gate's rules about what a stop of nodes takes from them."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from bdops.components.es.facts.allocation import Allocation, Refusal, are_retries_exhausted
from bdops.components.es.facts.lookups import shards_by_node
from bdops.components.es.facts.nodes import NodeStatus
from bdops.components.es.facts.stale_settings import cluster_filters
from bdops.components.es.state import EsState, Index, Shard
from bdops.core.gate import Budget, Permission, with_objects
from bdops.core.indexes import per_state
from bdops.core.units import plural


def shard_budgets(state: EsState, nodes: NodeStatus, baseline: Mapping[str, Any]) -> Iterator[Budget]:
    """Yield the gate's budgets. Shards with copies on the same nodes and the same risk share one."""
    rules = _CopyRules(
        indices={i.name: i for i in state.indices or ()},
        nodes=nodes,
        allocation=Allocation(state),
        alone_before=None if (alone_before := baseline.get("alone")) is None else frozenset(alone_before),
    )
    shared: dict[Budget, list[str]] = defaultdict(list)
    for (index, number), copies in copies_by_shard(state).items():
        for budget in (*rules.started(copies), *rules.coming_back(copies)):
            if len(budget.members) > budget.spare:
                shared[budget].append(f"{index}[{number}]")
    yield from with_objects(shared)
    yield from _searches(state, nodes)
    yield from _recoveries(state, nodes)
    yield from _drains(state, nodes)


def by_shard(shards: Iterable[Shard], *, search_only: bool = False) -> dict[tuple[str, int], list[Shard]]:
    """Group the copies by shard. Search replicas are kept apart, because they never become the primary."""
    result: dict[tuple[str, int], list[Shard]] = defaultdict(list)
    for shard in shards:
        if shard.search_only is search_only:
            result[shard.index, shard.shard].append(shard)
    return result


@per_state
def copies_by_shard(state: EsState) -> Mapping[tuple[str, int], Sequence[Shard]]:
    """Return the copies of each shard of a state, without search replicas."""
    return dict(by_shard(state.shards or ()))


def settled(shard: Shard) -> Shard:
    """Return a relocating copy as it will be after its move."""
    return replace(shard, node=shard.relocating_to, relocating_to=None) if shard.relocating_to else shard


def settled_shards(state: EsState) -> tuple[Shard, ...]:
    """Return all copies as they will be once the running moves have finished."""
    return tuple([settled(shard) if shard.relocating_to else shard for shard in state.shards or ()])


@per_state
def settled_copies(state: EsState) -> tuple[tuple[Shard, ...], Mapping[tuple[str, int], Sequence[Shard]]]:
    """Return `settled_shards`, and the same objects by shard, without search replicas."""
    shards = settled_shards(state)
    return shards, dict(by_shard(shards))


@per_state
def copy_sizes(state: EsState) -> Mapping[tuple[str, int], int]:
    """Return the size of each shard's largest copy. Partially mounted shards only use the cache."""
    cached = {i.name for i in state.indices or () if i.partial}
    result: dict[tuple[str, int], int] = {}
    for size in state.sizes or ():
        key = size.index, size.shard
        if size.index not in cached and size.store_bytes >= result.get(key, 0):
            result[key] = size.store_bytes
    return result


def incoming_bytes(state: EsState) -> Counter[str]:
    """Return the bytes that the running relocations will add to each node. Negative values are freed."""
    coming = Counter[str]()
    moving = [s for s in state.shards or () if s.relocating_to]
    present = {(s.index, s.shard, s.node): s.store_bytes for s in state.sizes or ()} if moving else {}
    for s in moving:
        source, target = s.node or "", s.relocating_to or ""
        size = present.get((s.index, s.shard, source), 0)
        coming[source] -= size
        coming[target] += size - present.get((s.index, s.shard, target), 0)
    return coming


def copies_needed_for_writes(index: Index, copies: Sequence[Shard]) -> int:
    """Return how many copies of a shard must be active for a write."""
    return int(index.active_for_writes) if index.active_for_writes.isdigit() else len(copies)  # `all`


def has_single_copy(copies: Sequence[Shard]) -> bool:
    """Return whether only one copy is active, and the others are neither recovering nor delayed."""
    rest = [s for s in copies if not s.is_active]
    waiting = any(s.state == "INITIALIZING" or (s.unassigned and s.unassigned.delayed) for s in rest)
    return bool(rest) and len(copies) - len(rest) == 1 and not waiting


def unassignable_after_restart(state: EsState) -> Mapping[str, tuple[Shard, Refusal]]:
    """Return the shards with a copy that could not be reassigned after a restart of its node, and why."""
    nodes, allocation = NodeStatus.of(state), Allocation(state)
    return {
        f"{index}[{number}]": (copy, refusal)
        for (index, number), copies in copies_by_shard(state).items()
        for copy in _replaceable(copies, nodes)
        if copy.node and (refusal := allocation.coming_back(copies, copy.node))
    }


def unassignable_shards(state: EsState, expected: Collection[str]) -> frozenset[str]:
    """Return those of these shards whose missing copies no node can accept now."""
    if not expected:
        return frozenset()
    allocation = Allocation(state)
    shards = {f"{i}[{n}]": copies for (i, n), copies in copies_by_shard(state).items()}
    return frozenset(name for name in expected if name in shards and not allocation.has_place(shards[name]))


def _replaceable(copies: Sequence[Shard], nodes: NodeStatus) -> list[Shard]:
    """Return the copies that come back as replicas after a restart. A sole copy starts from its own disk."""
    serving = [s for s in copies if s.node in nodes.up and s.node in nodes.live and s.is_active]
    return serving if len(serving) > 1 else []


@dataclass(frozen=True, slots=True, kw_only=True)
class _CopyRules:
    """Builds each shard's budgets. `alone_before` lists the shards that had a single copy at planning time."""

    indices: Mapping[str, Index]
    nodes: NodeStatus
    allocation: Allocation
    alone_before: frozenset[str] | None

    def started(self, copies: Sequence[Shard]) -> Iterator[Budget]:
        """Yield how many started copies may stop, both now and after the running relocations."""
        index = self.indices.get(copies[0].index) or Index(name=copies[0].index)
        holders = {s.node for s in copies if s.is_active and s.node is not None}
        yield from self._remaining(index, copies, holders & self.nodes.live)
        after = {n for s in copies if s.is_active and (n := s.relocating_to or s.node)} & self.nodes.up
        if after - holders:
            yield Budget(
                rule="ES_NO_REPLICA" if len(copies) == 1 else "ES_LAST_COPY",
                members=self.nodes.named(after),
                spare=len(after) - 1,
                harm="once a running relocation ends, these nodes hold all started copies",
                verdict=Permission.WAIT,
            )

    def _remaining(self, index: Index, copies: Sequence[Shard], holders: frozenset[str] | set[str]) -> Iterator[Budget]:
        present = holders & self.nodes.up
        if not holders:
            return  # The shard is already red, so a stop takes nothing from it.
        if len(copies) == 1:
            rule, acceptable, verdict = "ES_NO_REPLICA", True, Permission.REFUSE
            harm = "no replicas, so it is unavailable while its node is down; " + (
                "`bdops es drain` moves it away"
                if not self.allocation.places(index.name) <= holders
                else "no other node accepts it"
            )
            if index.from_snapshot:
                harm = "a searchable snapshot without replicas, so it is not searchable until it is mounted again"
        else:
            rule = "ES_LAST_COPY"
            harm, verdict, acceptable = self._last_copy(index, copies, present)
        if present:
            members, spare = self.nodes.named(present), len(present) - 1
        else:
            harm = f"its started copies are on nodes that are not responding; {harm}"
            members, spare = self.nodes.named(holders), 0
        yield Budget(rule=rule, members=members, spare=spare, harm=harm, verdict=verdict, acceptable=acceptable)
        wanted = copies_needed_for_writes(index, copies)
        if wanted > 1 and index.open:
            harm = f"{len(present)} of {plural(len(copies), 'copy', 'copies')} started, and writes need {wanted}"
            spare = len(present) - wanted
            yield Budget(
                rule="ES_WRITE_WAIT", members=self.nodes.named(present), spare=spare, harm=harm, acceptable=True
            )

    def _last_copy(self, index: Index, copies: Sequence[Shard], present: Iterable[str]) -> tuple[str, Permission, bool]:
        """Return the harm and the verdict for stopping the last copy. It is acceptable if no other can ever start."""
        harm = f"{len(frozenset(present))} of {plural(len(copies), 'copy', 'copies')} started"
        if any(s.state == "INITIALIZING" or (s.unassigned and s.unassigned.delayed) for s in copies):
            return f"{harm}, and others are recovering or delayed", Permission.WAIT, False
        if not has_single_copy(copies) or self.allocation.has_place(copies):
            held_up = self.allocation.no_replicas if has_single_copy(copies) else None
            return harm + (f", and no other is allocated while {held_up}" if held_up else ""), Permission.REFUSE, False
        name = f"{copies[0].index}[{copies[0].shard}]"
        known = self.alone_before is None or name in self.alone_before
        return f"{harm}, {self._explain_single_copy(index, copies)}", Permission.REFUSE, known

    def _explain_single_copy(self, index: Index, copies: Sequence[Shard]) -> str:
        if are_retries_exhausted(copies):
            return "and the others failed too often. Run `bdops es reroute retry-failed` first"
        why = self.allocation.kept_by(index)
        return f"and no node accepts another{f' ({why})' if why else ''}, so it is unavailable while its node is down"

    def coming_back(self, copies: Sequence[Shard]) -> Iterator[Budget]:
        """Yield one budget for each node whose copy could not be reassigned after a restart."""
        for node in filter(None, (copy.node for copy in _replaceable(copies, self.nodes))):
            refusal = self.allocation.coming_back(copies, node)
            if refusal is not None:
                yield Budget(
                    rule="ES_INDEX_ALLOCATION",
                    members=self.nodes.named((node,)),
                    spare=0,
                    harm=f"{refusal.why}: its copy on {node} {'would' if refusal.sure else 'might'} not be "
                    f"reassigned automatically",
                    verdict=Permission.REFUSE if refusal.sure else Permission.UNKNOWN,
                    acceptable=True,
                )


def _searches(state: EsState, nodes: NodeStatus) -> Iterator[Budget]:
    """Keep one search replica of each shard. If a shard has any, OpenSearch sends no searches to its other copies."""
    shared: dict[Budget, list[str]] = defaultdict(list)
    for (index, number), copies in by_shard(state.shards or (), search_only=True).items():
        present = {s.node for s in copies if s.is_active and s.node is not None} & nodes.up & nodes.live
        if present:
            budget = Budget(
                rule="ES_NO_REPLICA",
                members=nodes.named(present),
                spare=len(present) - 1,
                harm="no search replica would be left, so it is writable but not searchable while its node is down",
                acceptable=True,
            )
            shared[budget].append(f"{index}[{number}]")
    yield from with_objects(shared)


def _recoveries(state: EsState, nodes: NodeStatus) -> Iterator[Budget]:
    """Wait for copies that are recovering on a node or relocating to it."""
    recovering: dict[str, list[str]] = defaultdict(list)
    for shard in state.shards or ():
        target = shard.node if shard.state == "INITIALIZING" else shard.relocating_to
        if target in nodes.instances and target in nodes.live:
            recovering[target].append(shard.name)
    for node, shards in recovering.items():
        yield Budget(
            rule="ES_RECOVERING",
            members=nodes.named((node,)),
            spare=0,
            objects=tuple(shards),
            harm=f"{plural(len(shards), 'shard')} being recovered to {node}",
            verdict=Permission.WAIT,
            acceptable=True,
        )


def _drains(state: EsState, nodes: NodeStatus) -> Iterator[Budget]:
    """Wait for nodes that are being drained. ES_ALLOCATION_EXCLUDES reports a drain in which nothing moves."""
    excluded = {node for left in cluster_filters(state) if left.excludes for node in left.nodes}
    for node in sorted(excluded & nodes.live & nodes.instances.keys()):
        present = shards_by_node(state).get(node, ())
        if any(s.relocating_to for s in present):
            yield Budget(
                rule="ES_DRAIN",
                members=nodes.named((node,)),
                spare=0,
                objects=tuple(s.name for s in present),
                harm=f"the node is being drained, and still holds {plural(len(present), 'shard')}",
                verdict=Permission.WAIT,
                acceptable=True,
            )


def unassigned_since(shards: Iterable[Shard]) -> datetime | None:
    """Return when the first of these copies lost its node, or None if that is not reported."""
    return min((s.unassigned.since for s in shards if s.unassigned and s.unassigned.since), default=None)
