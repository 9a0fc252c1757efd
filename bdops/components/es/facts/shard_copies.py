"""What the stop of nodes takes from shards: started copies, copies on their way, and those that cannot come back. Pure.

The part of the gate that is about the routing table; `gates` has its rules and everything else.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from bdops.components.es.facts.allocation import Allocation, No, given_up
from bdops.components.es.facts.lookups import shards_by_node
from bdops.components.es.facts.nodes import Nodes
from bdops.components.es.facts.stale_settings import cluster_filters
from bdops.components.es.state import EsState, Index, Shard
from bdops.core.gate import Budget, Permission, with_objects
from bdops.core.indexes import per_state
from bdops.core.units import plural


def shard_budgets(state: EsState, nodes: Nodes, baseline: Mapping[str, Any]) -> Iterator[Budget]:
    """One budget for all shards of one kind with the same copies on the same nodes."""
    ask = _Copies(
        indices={i.name: i for i in state.indices or ()},
        nodes=nodes,
        allocation=Allocation(state),
        alone_before=None if (alone_before := baseline.get("alone")) is None else frozenset(alone_before),
    )
    shared: dict[Budget, list[str]] = defaultdict(list)
    for (index, number), copies in copies_by_shard(state).items():
        for budget in (*ask.started(copies), *ask.coming_back(copies)):
            if len(budget.members) > budget.spare:
                shared[budget].append(f"{index}[{number}]")
    yield from with_objects(shared)
    yield from _searches(state, nodes)
    yield from _recoveries(state, nodes)
    yield from _drains(state, nodes)


def by_shard(shards: Iterable[Shard], *, search_only: bool = False) -> dict[tuple[str, int], list[Shard]]:
    """The copies of each shard; those for searches alone are apart, as none of them can take the primary's place."""
    found: dict[tuple[str, int], list[Shard]] = defaultdict(list)
    for shard in shards:
        if shard.search_only is search_only:
            found[shard.index, shard.shard].append(shard)
    return found


@per_state
def copies_by_shard(state: EsState) -> Mapping[tuple[str, int], Sequence[Shard]]:
    """Return the copies of each shard of a state, without search replicas."""
    return dict(by_shard(state.shards or ()))


def settled(shard: Shard) -> Shard:
    """A copy that is being moved as it will be: it counts where it goes."""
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
    """Of each shard the largest copy; what is mounted in part takes nothing but its cache."""
    cached = {i.name for i in state.indices or () if i.partial}
    found: dict[tuple[str, int], int] = {}
    for size in state.sizes or ():
        key = size.index, size.shard
        if size.index not in cached and size.store_bytes >= found.get(key, 0):
            found[key] = size.store_bytes
    return found


def bytes_to_come(state: EsState) -> Counter[str]:
    """What the moves that run will add to each node's disks, or free (negative): copies count where they go."""
    coming = Counter[str]()
    moving = [s for s in state.shards or () if s.relocating_to]
    there = {(s.index, s.shard, s.node): s.store_bytes for s in state.sizes or ()} if moving else {}
    for s in moving:
        source, target = s.node or "", s.relocating_to or ""
        size = there.get((s.index, s.shard, source), 0)
        coming[source] -= size
        coming[target] += size - there.get((s.index, s.shard, target), 0)
    return coming


def wanted_by_writes(index: Index, copies: Sequence[Shard]) -> int:
    """How many of a shard's copies must be active for a write."""
    return int(index.active_for_writes) if index.active_for_writes.isdigit() else len(copies)  # `all`


def alone(copies: Sequence[Shard]) -> bool:
    """Whether one copy is left, and nothing is on its way: the others have no node, and no delay keeps one for them."""
    rest = [s for s in copies if not s.is_active]
    waiting = any(s.state == "INITIALIZING" or (s.unassigned and s.unassigned.delayed) for s in rest)
    return bool(rest) and len(copies) - len(rest) == 1 and not waiting


def staying_away(state: EsState) -> Mapping[str, tuple[Shard, No]]:
    """The shards of which a copy could not come back once its node has stopped, and why; the gate names them before."""
    nodes, allocation = Nodes.of(state), Allocation(state)
    return {
        f"{index}[{number}]": (copy, no)
        for (index, number), copies in copies_by_shard(state).items()
        for copy in _replaceable(copies, nodes)
        if copy.node and (no := allocation.coming_back(copies, copy.node))
    }


def missing_for_good(state: EsState, expected: Collection[str]) -> frozenset[str]:
    """Those of these shards that lack copies, and that no node may take a copy of now."""
    if not expected:
        return frozenset()
    allocation = Allocation(state)
    shards = {f"{i}[{n}]": copies for (i, n), copies in copies_by_shard(state).items()}
    return frozenset(name for name in expected if name in shards and not allocation.has_place(shards[name]))


def _replaceable(copies: Sequence[Shard], nodes: Nodes) -> list[Shard]:
    """The copies that are replicas after their node's stop. The last copy is none: it starts from its own disk."""
    serving = [s for s in copies if s.node in nodes.up and s.node in nodes.live and s.is_active]
    return serving if len(serving) > 1 else []


@dataclass(frozen=True, slots=True, kw_only=True)
class _Copies:
    """What the budgets of every shard are made from. `alone_before`: shards with one copy when the plan was made."""

    indices: Mapping[str, Index]
    nodes: Nodes
    allocation: Allocation
    alone_before: frozenset[str] | None

    def started(self, copies: Sequence[Shard]) -> Iterator[Budget]:
        """What may go of a shard's started copies, without its name: as it is, and as it is once its moves are done."""
        index = self.indices.get(copies[0].index) or Index(name=copies[0].index)
        holders = {s.node for s in copies if s.is_active and s.node is not None}
        yield from self._left(index, copies, holders & self.nodes.live)
        after = {n for s in copies if s.is_active and (n := s.relocating_to or s.node)} & self.nodes.up
        if after - holders:
            yield Budget(
                rule="ES_NO_REPLICA" if len(copies) == 1 else "ES_LAST_COPY",
                members=self.nodes.named(after),
                spare=len(after) - 1,
                harm="a copy is being moved, and once that is done these nodes hold all that is started",
                verdict=Permission.WAIT,
            )

    def _left(self, index: Index, copies: Sequence[Shard], holders: frozenset[str] | set[str]) -> Iterator[Budget]:
        there = holders & self.nodes.up
        if not holders:
            return  # Red already; nothing of it is left to be taken.
        if len(copies) == 1:
            rule, acceptable, verdict = "ES_NO_REPLICA", True, Permission.REFUSE
            harm = "no replicas: neither readable nor writable while its node is down; " + (
                "`bdops es drain` moves it away"
                if not self.allocation.places(index.name) <= holders
                else "no other node may take it"
            )
            if index.from_snapshot:
                harm = "mounted from a snapshot, no replicas: not searchable until it is mounted again from there"
        else:
            rule = "ES_LAST_COPY"
            harm, verdict, acceptable = self._last(index, copies, there)
        if there:
            members, spare = self.nodes.named(there), len(there) - 1
        else:
            harm = f"its started copies are on nodes that do not answer; {harm}"
            members, spare = self.nodes.named(holders), 0
        yield Budget(rule=rule, members=members, spare=spare, harm=harm, verdict=verdict, acceptable=acceptable)
        wanted = wanted_by_writes(index, copies)
        if wanted > 1 and index.open:
            harm = f"{len(there)} of {plural(len(copies), 'copy', 'copies')} started, writes want {wanted}"
            spare = len(there) - wanted
            yield Budget(rule="ES_WRITE_WAIT", members=self.nodes.named(there), spare=spare, harm=harm, acceptable=True)

    def _last(self, index: Index, copies: Sequence[Shard], there: Iterable[str]) -> tuple[str, Permission, bool]:
        """Harm and verdict when the last copy would go; it is acceptable where no other one can ever come."""
        harm = f"{len(frozenset(there))} of {plural(len(copies), 'copy', 'copies')} started"
        if any(s.state == "INITIALIZING" or (s.unassigned and s.unassigned.delayed) for s in copies):
            return f"{harm}, others are on their way", Permission.WAIT, False
        if not alone(copies) or self.allocation.has_place(copies):
            held_up = self.allocation.no_replicas if alone(copies) else None
            return harm + (f", and no other is built while {held_up}" if held_up else ""), Permission.REFUSE, False
        name = f"{copies[0].index}[{copies[0].shard}]"
        known = self.alone_before is None or name in self.alone_before
        return f"{harm}, {self._why_alone(index, copies)}", Permission.REFUSE, known

    def _why_alone(self, index: Index, copies: Sequence[Shard]) -> str:
        if given_up(copies):
            return "the others were given up: try them again first, `bdops es reroute retry-failed`"
        why = self.allocation.kept_by(index)
        return f"no node may take another{f', for {why}' if why else ''}: away while its node is down"

    def coming_back(self, copies: Sequence[Shard]) -> Iterator[Budget]:
        """One budget for each node whose copy would stay away after a restart."""
        for node in filter(None, (copy.node for copy in _replaceable(copies, self.nodes))):
            no = self.allocation.coming_back(copies, node)
            if no is not None:
                yield Budget(
                    rule="ES_INDEX_ALLOCATION",
                    members=self.nodes.named((node,)),
                    spare=0,
                    harm=f"{no.why}: its copy on {node} {'would' if no.sure else 'might'} not come back by itself",
                    verdict=Permission.REFUSE if no.sure else Permission.UNKNOWN,
                    acceptable=True,
                )


def _searches(state: EsState, nodes: Nodes) -> Iterator[Budget]:
    """One search replica of each shard stays: OpenSearch sends no search to other copies where there are some."""
    shared: dict[Budget, list[str]] = defaultdict(list)
    for (index, number), copies in by_shard(state.shards or (), search_only=True).items():
        there = {s.node for s in copies if s.is_active and s.node is not None} & nodes.up & nodes.live
        if there:
            budget = Budget(
                rule="ES_NO_REPLICA",
                members=nodes.named(there),
                spare=len(there) - 1,
                harm="no search replica would be left: written, and not searchable while its node is down",
                acceptable=True,
            )
            shared[budget].append(f"{index}[{number}]")
    yield from with_objects(shared)


def _recoveries(state: EsState, nodes: Nodes) -> Iterator[Budget]:
    """Copies that are being built on a node, or moved to it."""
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


def _drains(state: EsState, nodes: Nodes) -> Iterator[Budget]:
    """Nodes that are being emptied: whoever asks whether one may stop wants to know whether it is done.

    Where nothing moves the filter was forgotten, or its drain is stuck: the check ES_ALLOCATION_EXCLUDES tells.
    """
    excluded = {node for left in cluster_filters(state) if left.excludes for node in left.nodes}
    for node in sorted(excluded & nodes.live & nodes.instances.keys()):
        there = shards_by_node(state).get(node, ())
        if any(s.relocating_to for s in there):
            yield Budget(
                rule="ES_DRAIN",
                members=nodes.named((node,)),
                spare=0,
                objects=tuple(s.name for s in there),
                harm=f"it is being emptied, and {plural(len(there), 'shard')} are still there"
                if len(there) > 1
                else "it is being emptied, and one shard is still there",
                verdict=Permission.WAIT,
                acceptable=True,
            )


def unassigned_since(shards: Iterable[Shard]) -> datetime | None:
    """Return when the first of these copies lost its node, or None if that is not reported."""
    return min((s.unassigned.since for s in shards if s.unassigned and s.unassigned.since), default=None)
