"""Explains the rules and shard sizes that keep nodes from their share of the data."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from itertools import chain

import numpy as np
from numpy.typing import NDArray

from bdops.checks.advice import Advice, render_all
from bdops.components.es.checks.disk_causes import diagnose_incoming_moves
from bdops.components.es.facts.allocation import Allocation
from bdops.components.es.facts.deciders import SNAPSHOT
from bdops.components.es.facts.movement import Movement, balancer_blocker, diagnose_slow_moves, find_blocking_rule
from bdops.components.es.facts.nodes import SNAPSHOT_ROLES, node_roles
from bdops.components.es.facts.pinned_shards import describe_snapshot_hold
from bdops.components.es.facts.shard_copies import copy_sizes, settled_shards
from bdops.components.es.operations.rebalance.granularity import find_granularity_problem
from bdops.components.es.operations.rebalance.pools import Pool
from bdops.components.es.operations.rebalance.targets import describe_unused_nodes, explain_closed_nodes
from bdops.components.es.operations.rebalance.weights import bytes_on, shards_on
from bdops.components.es.state import EsState, Index
from bdops.core.indexes import group_by
from bdops.core.units import format_list, plural
from bdops.placement.domains import domains, even_shares
from bdops.placement.model import Request

TOLERANCE = 0.05
"""A node is unbalanced if its bytes differ from its share by more than this fraction."""
_ZONE_GAP = 0.1
_MIN_EXCESS_SHARDS, _MIN_EXCESS_SHARE = 3, 0.25
_NODES_SIMULATED = 3
"""Moves are simulated for this many nodes of a pool, those furthest from their share."""
_FILTER_PREFIXES = tuple(f"index.routing.allocation.{kind}." for kind in ("include", "exclude", "require"))
_MIN_FILTERED_SHARE = 0.1
_MOUNTED_GAP = 0.25


@dataclass(frozen=True, slots=True)
class Constraints:
    """What keeps nodes from their share.

    `closed` maps each underfull node that accepts no shards to the reason. `blocking` describes each decider that holds
    back other nodes.
    """

    closed: Mapping[str, str]
    blocking: Mapping[str, str]


def byte_shares(pool: Pool) -> NDArray[np.float64]:
    """Return the bytes that each node should hold."""
    layout, request = pool.layout, Request(exclude=pool.shut, repair_zones=False)
    return even_shares(layout, request, domains(layout, request), layout.size_bytes, by_capacity=True)


def as_sentences(advice: Iterable[Advice | None]) -> list[str]:
    """Render advice for a list that is joined with semicolons."""
    return [str(hint).removesuffix(".") for hint in render_all(advice)]


def find_constraints(state: EsState, pools: Sequence[Pool]) -> Constraints:
    closed = _closed_nodes(state, pools)
    blocking: dict[str, str] = {}
    # A stopped balancer is reported separately.
    movement = cache(lambda: Movement(state))
    for pool in () if balancer_blocker(state) else pools:
        for node, unit, amount, sources, targets in _wanted_moves(pool, closed):
            if refusal := find_blocking_rule(movement(), sources, targets, amount, by=unit):
                side = "much" if node in sources else "little"
                blocking.setdefault(refusal.decider, f"{node} holds too {side}, and {refusal.why}")
    return Constraints(closed, blocking)


def _closed_nodes(state: EsState, pools: Iterable[Pool]) -> dict[str, str]:
    attributes, closed = Allocation(state).aware_of, dict[str, str]()
    for pool in pools:
        light = bytes_on(pool, pool.layout.copies) < (1 - TOLERANCE) * byte_shares(pool)
        reasons = explain_closed_nodes(state, attributes, pool.layout.groups) if light.any() else {}
        closed |= {name: reasons[name] for n, name in enumerate(pool.names) if light[n] and name in reasons}
    return closed


def _wanted_moves(pool: Pool, closed: Collection[str]) -> Iterator[tuple[str, str, float, list[str], list[str]]]:
    """Yield (node, unit, amount, sources, targets) for the nodes furthest from their share of bytes and of copies."""
    active = [n for n in range(len(pool.names)) if n not in pool.shut]
    share, shards = byte_shares(pool), shards_on(pool, pool.layout.copies)
    mean = float(shards[active].mean()) if active else 0.0
    measures = (
        ("bytes", bytes_on(pool, pool.layout.copies) - share, TOLERANCE * share),
        ("copies", shards - mean, np.full(len(shards), max(_MIN_EXCESS_SHARDS, _MIN_EXCESS_SHARE * mean))),
    )
    for unit, excess, allowed in measures:
        sources = [pool.names[n] for n in active if excess[n] > 0]
        targets = [pool.names[n] for n in active if excess[n] < 0 and pool.names[n] not in closed]
        beyond = np.abs(excess) - allowed
        for n in sorted(active, key=lambda n: -beyond[n])[:_NODES_SIMULATED]:
            node = pool.names[n]
            if beyond[n] > 0 and targets and node not in closed:
                yield node, unit, float(beyond[n]), *(([node], targets) if excess[n] > 0 else (sources, [node]))


def describe_constraints(state: EsState, pools: Sequence[Pool], constraints: Constraints) -> Iterator[str]:
    """Describe everything that the nodes' shares do not show."""
    yield from as_sentences(diagnose_incoming_moves(state))
    for reason, nodes in group_by(constraints.closed, constraints.closed.__getitem__).items():
        yield f"no shards can move to {format_list(nodes, 3)}: {reason}"
    if snapshot := describe_snapshot_hold(state, [node for pool in pools for node in _overfull_nodes(pool)]):
        yield snapshot
    yield from describe_unused_nodes(state)
    filters = [*_describe_filters(state, pools), *_describe_misplaced(state)]
    yield from filters
    described = {SNAPSHOT: snapshot, "filter": filters}
    yield from (text for decider, text in constraints.blocking.items() if not described.get(decider))
    yield from as_sentences(diagnose_slow_moves(state))
    yield from _describe_mounted(state)
    for pool in pools:
        if coarse := find_granularity_problem(pool, (1 + TOLERANCE) * byte_shares(pool)):
            yield coarse.sentence
        yield from _describe_zones(pool)
        if draining := sorted(pool.names[n] for n in pool.shut):
            yield f"nodes that are being drained are left out: {format_list(draining, 3)} (see ES_ALLOCATION_EXCLUDES)"


def _overfull_nodes(pool: Pool) -> list[str]:
    overfull = bytes_on(pool, pool.layout.copies) > (1 + TOLERANCE) * byte_shares(pool)
    return [pool.names[n] for n in np.flatnonzero(overfull)]


def _describe_zones(pool: Pool) -> Iterator[str]:
    nodes, share = pool.layout.nodes, byte_shares(pool)
    active = ~np.isin(np.arange(len(nodes)), list(pool.shut))
    masks = {zone: active & (nodes.zone == n) for n, zone in enumerate(nodes.zones)}
    usage = {
        zone: float(share[mask].sum() / total)
        for zone, mask in masks.items()
        if (total := nodes.total_bytes[mask].sum())
    }
    if usage and max(usage.values()) - min(usage.values()) > _ZONE_GAP:
        fullest, emptiest = max(usage, key=usage.__getitem__), min(usage, key=usage.__getitem__)
        yield (
            f"awareness keeps zone {fullest} {usage[fullest]:.0%} full and zone {emptiest} {usage[emptiest]:.0%}. "
            f"No move changes that: add nodes or disks to zone {fullest}"
        )


def _index_filters(index: Index) -> list[str]:
    settings = index.allocation.items()
    return [
        f"{name}: {value}"
        for name, value in settings
        if value and name.startswith(_FILTER_PREFIXES) and "._tier" not in name
    ]


def _describe_filters(state: EsState, pools: Iterable[Pool]) -> Iterator[str]:
    """Describe the filters of indices, if they place much of the data and the disks differ in usage."""
    disks = (
        pair
        for pool in pools
        for pair in zip(pool.layout.nodes.usable_bytes, pool.layout.nodes.total_bytes, strict=True)
    )
    free = [usable / total for usable, total in disks if total]
    filters = {index.name: rules for index in state.indices or () if (rules := _index_filters(index))}
    if not filters or not free or max(free) - min(free) <= _ZONE_GAP:
        return
    sizes = copy_sizes(state)
    if sum(size for (index, _), size in sizes.items() if index in filters) > _MIN_FILTERED_SHARE * sum(sizes.values()):
        counts = Counter(chain.from_iterable(filters.values())).most_common()
        names = format_list((f"{rule} on {plural(count, 'index', 'indices')}" for rule, count in counts), 2)
        yield f"allocation filters decide which nodes hold the data ({names}), and no move can override them"


def _describe_misplaced(state: EsState) -> Iterator[str]:
    eligible = cache(Allocation(state).places)
    assigned = (shard for shard in settled_shards(state) if shard.node and not shard.search_only)
    if misplaced := [shard.index for shard in assigned if shard.node not in eligible(shard.index)]:
        yield (
            f"these figures may omit {plural(len(misplaced), 'copy', 'copies')} on nodes that the index's "
            f"tier or filter "
            f"does not allow ({format_list(sorted(set(misplaced)), 3)})"
        )


def _describe_mounted(state: EsState) -> Iterator[str]:
    """Describe unbalanced partially mounted shards. They have no size, so no plan sees them."""
    allocation, known_roles = Allocation(state), node_roles(state)
    # A node with the `data` role is in the frozen tier too, but has no cache by default.
    frozen = {
        node for node, roles in known_roles.items() if SNAPSHOT_ROLES.intersection(roles or ())
    } - allocation.barred
    eligible = {index.name: allocation.places(index.name) & frozen for index in state.indices or () if index.partial}
    shards = (shard for shard in settled_shards(state) if eligible.get(shard.index)) if eligible else ()
    for nodes, group in group_by(shards, lambda shard: eligible[shard.index]).items():
        counts = Counter(shard.node for shard in group)
        most, least = max(sorted(nodes), key=counts.__getitem__), min(sorted(nodes), key=counts.__getitem__)
        if counts[most] - counts[least] > max(1, _MOUNTED_GAP * counts[most]):
            yield (
                f"partially mounted shards are unbalanced ({most} has {counts[most]}, {least} has "
                f"{counts[least]}), and "
                "no plan counts them. If the cluster does not move them, use `bdops es reroute move`"
            )
