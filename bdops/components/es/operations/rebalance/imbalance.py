"""The report of `bdops es why-uneven`: what Elasticsearch balances, and what that leaves unbalanced."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from typing import Any

import numpy as np

from bdops.components.es.checks.disk_causes import DEFAULT_CONCURRENCY, INCOMING_LIMITS
from bdops.components.es.checks.hot_spots import crowded
from bdops.components.es.checks.recoveries import failing_moves
from bdops.components.es.checks.shard_skew import awareness_violations
from bdops.components.es.facts.data_paths import diagnose_data_paths
from bdops.components.es.facts.deciders import REMEDIES
from bdops.components.es.facts.devices import distinct_disks
from bdops.components.es.facts.movement import CONCURRENT_REBALANCE, balancer_blocker, describe_refusal
from bdops.components.es.facts.nodes import holds_data, is_opensearch, missing_nodes, node_roles
from bdops.components.es.facts.shard_copies import settled_shards
from bdops.components.es.facts.stale_settings import THRESHOLD, restricted_allocation
from bdops.components.es.operations.rebalance.constraints import (
    TOLERANCE,
    Constraints,
    as_sentences,
    byte_shares,
    describe_constraints,
    find_constraints,
)
from bdops.components.es.operations.rebalance.goals import Goal
from bdops.components.es.operations.rebalance.granularity import find_granularity_problem
from bdops.components.es.operations.rebalance.plan import plan_for_pools
from bdops.components.es.operations.rebalance.pools import Pool, build_pools
from bdops.components.es.operations.rebalance.weights import (
    Factors,
    balance_factors,
    bytes_on,
    shards_on,
    stable_threshold,
)
from bdops.components.es.state import EsState
from bdops.core.indexes import group_by, per_state
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_list, format_size, plural

PREFER_PRIMARY = "cluster.routing.allocation.balance.prefer_primary"
ALL_PRIMARIES = "cluster.routing.allocation.rebalance.primary.enable"
_PRIMARY_FACTOR, _MIN_EXCESS_PRIMARIES = 1.75, 5
"""A node's primaries are reported if they exceed its expected number by this factor and by this count."""
_MIN_EXCESS_IF_PREFERRED = 2
"""With `prefer_primary`, a difference that one move would reduce is reported."""
_LARGER_COPY = 1.5
"""Copies of a shard merge at different times, so only this many times the smallest one is reported."""
_COLUMNS = (
    Column("node"),
    Column("disk_used_percent", "disk", "%"),
    Column("bytes", "", "bytes"),
    Column("off_share", "off its share", "%"),
    Column("shards"),
    Column("shards_weigh", "shard weight"),
    Column("bytes_weigh", "byte weight"),
    Column("weight", "total weight"),
    Column("wants_away", "undesired"),
    Column("why"),
)


def why_uneven(state: EsState, undesired: Mapping[str, int] | None) -> Report:
    """Report each node's weight, and why Elasticsearch leaves it so. Raises StateUnknown."""
    node_pools = build_pools(state)
    assert state.settings is not None
    weights = balance_factors(state.settings)
    stable_from = max((stable_threshold(pool, pool.layout.copies, weights) for pool in node_pools), default=0.0)
    rows = [row for pool in node_pools for row in _rows(pool, weights, undesired)]
    unbalanced = [row for row in rows if abs(row["off_share"]) > 100 * TOLERANCE]
    facts = _balancer_facts(weights, stable_from, undesired) | _observations(state, node_pools)
    if unbalanced:
        facts |= _plan_facts(state, node_pools)
    if (blocker := balancer_blocker(state)) and (stable_from <= weights.threshold or not unbalanced):
        facts["the balancer"] = f"is stopped, because {describe_refusal(blocker)}"
    constraints = find_constraints(state, node_pools)
    summary = f"all {plural(len(rows), 'node')} are within {TOLERANCE:.0%} of their share of the data"
    if unbalanced:
        light = {row["node"] for row in unbalanced if row["off_share"] < 0}
        summary = (
            f"{len(unbalanced)} of {plural(len(rows), 'node')} differ from their share of the data by more than "
            f"{TOLERANCE:.0%}. {_describe_balancer(state, constraints, light, stable_from)}"
        )
    causes = [
        *as_sentences([diagnose_data_paths(state)]),
        *describe_constraints(state, node_pools, constraints),
        *_other_checks(state),
    ]
    return Report(
        summary="; ".join([summary, *causes]),
        facts=facts,
        tables=(Table(name="nodes", columns=_COLUMNS, rows=sorted(rows, key=lambda row: -row["off_share"])),),
    )


def _balancer_facts(weights: Factors, stable_from: float, undesired: Mapping[str, int] | None) -> dict[str, Any]:
    count = None if undesired is None else sum(undesired.values())
    balanced = "the number of shards only; this version ignores their size"
    if weights.byte:
        balanced = f"a sum of shards and bytes, in which a shard counts as {format_size(weights.shard / weights.byte)}"
    return {
        "_shard_weight": weights.shard,
        "_byte_weight": weights.byte,
        "_threshold": weights.threshold,
        "_left_alone_from": round(stable_from, 3),
        "_undesired": count,
        "Elasticsearch makes even": balanced,
        "Elasticsearch leaves this alone": f"from threshold {stable_from:.2f} (now {weights.threshold:g})",
        "Elasticsearch wants to move": "not reported" if count is None else plural(count, "copy", "copies"),
    }


def _observations(state: EsState, node_pools: Sequence[Pool]) -> dict[str, Any]:
    nodes = [node for pool in node_pools for node in pool.names]
    facts = {
        "switched off": format_list((f"{s.name} of {s.object} is {s.value}" for s in restricted_allocation(state)), 4),
        "on their way": _describe_running_moves(state),
        "failed moves": _describe_failed_moves(state),
        "primaries": _describe_primaries(state, node_pools),
        "new shards": "".join(as_sentences([crowded(state, nodes, times=1.5, over=2)])),
        "larger copies": _describe_larger_copies(state),
    }
    return {name: text for name, text in facts.items() if text}


def _plan_facts(state: EsState, node_pools: Sequence[Pool]) -> dict[str, Any]:
    plan = plan_for_pools(state, node_pools, Goal(tolerance=TOLERANCE))
    if moves := plan.moves:
        text = f"{plural(len(moves), 'copy', 'copies')}, {format_size(plan.moved_bytes)}: bdops es rebalance --dry-run"
    elif any(shard.relocating_to for shard in state.shards or ()):
        text = "unknown until the running relocations have finished"
    else:
        text = "no move helps"
    return {"_plan_bytes": plan.moved_bytes, "to even them out": text}


def _describe_balancer(state: EsState, constraints: Constraints, light: Set[str], stable_from: float) -> str:
    """Say what Elasticsearch does about the imbalance. `light` are the nodes below their share."""
    assert state.settings is not None
    threshold = balance_factors(state.settings).threshold
    if light and light <= constraints.closed.keys():
        return "Elasticsearch cannot balance them"
    if 1 < stable_from <= threshold:
        return f"Elasticsearch considers them balanced, because `{THRESHOLD}` is raised to {threshold:g}"
    if stable_from <= threshold:
        return "Elasticsearch considers them balanced"
    if constraints.blocking:
        return "An allocation rule holds Elasticsearch back"
    if blocker := balancer_blocker(state):
        return f"Elasticsearch does not rebalance, because {describe_refusal(blocker)}"
    # This constraint outweighs the number of shards (OpenSearch issue 17373).
    if _prefers_primaries(state):
        return f"OpenSearch balances primaries first and may leave the rest, because {PREFER_PRIMARY} is true"
    return "Elasticsearch would still move shards"


def _other_checks(state: EsState) -> Iterator[str]:
    if violations := awareness_violations(state):
        yield f"allocation awareness is violated by {format_list(violations, 3)} (see ES_SHARD_SKEW)"
    known_roles = node_roles(state)
    if missing := [node for node in missing_nodes(state) if holds_data(known_roles[node])]:
        yield f"not in the cluster: {format_list(missing, 3)} (see ES_NODES)"


def _prefers_primaries(state: EsState) -> bool:
    return state.settings is not None and (state.settings.value(PREFER_PRIMARY) or "").lower() == "true"


def _describe_primaries(state: EsState, node_pools: Iterable[Pool]) -> str | None:
    if not (overloaded := list(_nodes_with_many_primaries(state, node_pools))):
        return None
    if not is_opensearch(state):
        remedy = "Elasticsearch does not balance primaries"
    elif all(_are_replicas_in_the_way(state, node, pool) for node, pool, _ in overloaded):
        remedy = (
            "The other nodes already hold their replicas, and OpenSearch does not swap a primary with its replica. "
            "Move a replica off those nodes with `bdops es reroute move`, or add a node"
        )
    else:
        remedy = f"OpenSearch balances them per index with {PREFER_PRIMARY}, and overall with {ALL_PRIMARIES}"
    nodes = format_list((text for *_, text in overloaded), 3)
    return f"{nodes}. That uses no extra disk space, but updates and recoveries run there. {remedy}"


def _nodes_with_many_primaries(state: EsState, node_pools: Iterable[Pool]) -> Iterator[tuple[str, Pool, str]]:
    """Yield the nodes with a far higher share of primaries than the rest of their pool, each with its counts."""
    min_excess = _MIN_EXCESS_IF_PREFERRED if _prefers_primaries(state) else _MIN_EXCESS_PRIMARIES
    assigned = [shard for shard in settled_shards(state) if shard.node]
    copies, primaries = Counter(s.node for s in assigned), Counter(s.node for s in assigned if s.primary)
    for pool in node_pools:
        all_primaries, all_copies = sum(primaries[n] for n in pool.names), sum(copies[n] for n in pool.names)
        for node in pool.names:
            if other_copies := all_copies - copies[node]:
                expected = copies[node] * (all_primaries - primaries[node]) / other_copies
                if primaries[node] >= max(_PRIMARY_FACTOR * expected, expected + min_excess):
                    yield node, pool, f"{node} has {primaries[node]} of {all_primaries}"


def _are_replicas_in_the_way(state: EsState, node: str, pool: Pool) -> bool:
    """Return whether every node that should take primaries from this one already holds copies of all of them."""
    primaries = _primaries_by_node(state)
    targets = {n for n in pool.names if len(primaries.get(n, ())) <= len(primaries[node]) - _MIN_EXCESS_IF_PREFERRED}
    return bool(targets) and all(targets <= holders for holders in primaries[node])


@per_state
def _primaries_by_node(state: EsState) -> Mapping[str | None, Sequence[set[str | None]]]:
    """Return, for each primary on each node, all nodes that hold a copy of that shard."""
    primaries: dict[str | None, list[set[str | None]]] = {}
    for copies in group_by(settled_shards(state), lambda s: (s.index, s.shard)).values():
        for primary in (s for s in copies if s.primary):
            primaries.setdefault(primary.node, []).append({s.node for s in copies})
    return primaries


def _describe_larger_copies(state: EsState) -> str | None:
    """Name the nodes whose copies are far larger than other copies of the same shards."""
    active = {(s.index, s.shard, s.node) for s in state.shards or () if s.is_active}
    sizes = [s for s in state.sizes or () if (s.index, s.shard, s.node) in active and s.store_bytes]
    smallest = {(s.index, s.shard): s.store_bytes for s in sorted(sizes, key=lambda s: -s.store_bytes)}
    excess: dict[str, Counter[str]] = defaultdict(Counter)
    for size in sizes:
        if size.store_bytes >= _LARGER_COPY * smallest[size.index, size.shard]:
            excess[size.node][size.index] += size.store_bytes - smallest[size.index, size.shard]
    nodes = [
        f"{server.name} ({format_size(by_index.total())} more, mostly in {by_index.most_common(1)[0][0]})"
        for server in state.servers or ()
        if server.disks
        and (by_index := excess[server.name]).total() > TOLERANCE * sum(d.total_bytes for d in distinct_disks(server))
    ]
    if not nodes:
        return None
    return (
        f"copies on {format_list(nodes, 3)} are larger than elsewhere. Merges, deleted documents, scrolls "
        f"and snapshots "
        "cause that. Compare them with `GET _cat/segments/INDEX?v` before you move any. The table counts each shard as "
        "its largest copy"
    )


def _describe_running_moves(state: EsState) -> str | None:
    assert state.settings is not None
    incoming = Counter(shard.relocating_to for shard in state.shards or () if shard.relocating_to)
    if not (count := incoming.total()):
        return None
    parts = [f"{plural(count, 'copy', 'copies')}, counted at the target"]
    concurrency = int(state.settings.value(CONCURRENT_REBALANCE) or DEFAULT_CONCURRENCY)
    # With more than its default concurrency, the balancer overshoots (Elasticsearch issue 87279).
    if count > DEFAULT_CONCURRENCY and not 0 <= concurrency <= DEFAULT_CONCURRENCY:
        parts.append(
            f"{CONCURRENT_REBALANCE} is {concurrency}, which causes needless moves. If they never end, reset it"
        )
    elif both := sorted({s.node for s in state.shards or () if s.relocating_to and s.node and s.node in incoming}):
        parts.append(
            f"Shards move both to and from {format_list(both, 3)}, because each index is balanced too. If that never "
            f"ends, raise `{THRESHOLD}` (now {balance_factors(state.settings).threshold:g})"
        )
    ((node, concurrent),) = incoming.most_common(1)
    limit = int(next(filter(None, map(state.settings.value, INCOMING_LIMITS)), DEFAULT_CONCURRENCY))
    if concurrent > 2 * limit:  # A few more do no harm, and `--slots` requests them.
        parts.append(
            f"{concurrent} move to {node} at once, although the limit is {limit}. `_cluster/reroute` ignores that "
            "limit, so request a few moves at a time, as `bdops es rebalance` does"
        )
    return ". ".join(parts)


def _describe_failed_moves(state: EsState) -> str | None:
    if failing := failing_moves(state):
        return (
            f"{format_list((f'{s.name} {s.failed_moves} times' for s in failing), 3)}. {REMEDIES['max_retry'].render()}"
        )
    if targets := sorted({s.relocating_to for s in state.shards or () if s.relocating_to and s.failed_moves is None}):
        return (
            f"not reported by this version. If the same moves keep restarting, read the log of "
            f"{format_list(targets, 3)}"
        )
    return None


def _rows(pool: Pool, weights: Factors, undesired: Mapping[str, int] | None) -> Iterator[dict[str, Any]]:
    layout, share = pool.layout, byte_shares(pool)
    shards, stored = shards_on(pool, layout.copies), bytes_on(pool, layout.copies)
    weight = weights.node_weights(pool, layout.copies)
    usual_disk = float(np.median(layout.nodes.total_bytes)) if pool.disks_differ and not weights.byte else 0.0
    coarse = find_granularity_problem(pool, (1 + TOLERANCE) * share)
    for n, node in enumerate(pool.names):
        total, free = int(layout.nodes.total_bytes[n]), int(layout.nodes.usable_bytes[n])
        deviation = float(stored[n] / share[n] - 1) if share[n] else 0.0
        reason = (
            _explain_by_disk_size(deviation, total, usual_disk)
            or (coarse and coarse.nodes.get(node))
            or _explain_by_weight(
                deviation, float(stored[n] - stored.mean()), float(shards[n] - shards.mean()), weights
            )
        )
        yield {
            "node": node,
            "disk_used_percent": round(100 * (1 - free / total), 1) if total else None,
            "bytes": int(stored[n]),
            "off_share": round(100 * deviation, 1),
            "shards": int(shards[n]),
            "shards_weigh": round(weights.shard * float(shards[n]), 1),
            "bytes_weigh": round(weights.byte * float(stored[n]), 1),
            "weight": round(float(weight[n]), 1),
            "wants_away": None if undesired is None else undesired.get(node, 0),
            "why": reason if abs(deviation) > TOLERANCE else "",
        }


def _explain_by_disk_size(deviation: float, total: int, usual: float) -> str | None:
    if not usual or not total or (usual / total - 1) * np.sign(deviation) < abs(deviation) / 2:
        return None
    return (
        f"it has {format_size(total)} of disk and others have {format_size(usual)}, but Elasticsearch ignores "
        f"disk sizes"
    )


def _explain_by_weight(deviation: float, excess_bytes: float, excess_shards: float, weights: Factors) -> str:
    """Explain a node's deviation from its share. The excesses are relative to the pool's means."""
    if not weights.byte:
        if excess_shards * deviation > 0 and abs(excess_shards) > weights.threshold:
            return f"it has {abs(excess_shards):.0f} {'more' if deviation > 0 else 'fewer'} shards than the mean"
        return "this version ignores shard sizes"
    if excess_bytes * deviation <= 0:
        return "bytes are balanced regardless of disk size"
    excess_weight = weights.shard * excess_shards + weights.byte * excess_bytes
    if abs(excess_weight) > weights.threshold * (weights.shard + weights.index):
        return f"too {'heavy' if excess_weight > 0 else 'light'}: shards should move"
    if excess_bytes * excess_shards < 0:
        return f"{abs(excess_shards):.0f} {'fewer' if deviation > 0 else 'more'} shards make up for it"
    return "the difference weighs less than one shard"
