"""ES_UNASSIGNED_SHARDS: shard copies without a node, and the allocation deciders that refuse them."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.es.checks.common import instances
from bdops.components.es.checks.unassigned_causes import NODE_LEFT_REASONS, diagnose_unassigned
from bdops.components.es.facts.deciders import describe_decision
from bdops.components.es.facts.nodes import missing_nodes
from bdops.components.es.facts.shard_copies import unassigned_since
from bdops.components.es.state import EsState, Explanation, Shard, Unassigned
from bdops.core.indexes import group_by, per_state
from bdops.core.units import format_list, plural

UNEXPLAINED = "es.unassigned.unexplained"


def check_unassigned(state: EsState, limits: Limits) -> Verdict:
    assert state.shards is not None
    unassigned = [shard for shard in state.shards if shard.state == "UNASSIGNED"]
    primaries = sum(shard.primary for shard in unassigned)
    metrics = (limits["unassigned"].metric(len(unassigned)), Metric("unassigned_primaries", primaries))
    if not unassigned:
        return Verdict("all shards are assigned", metrics=metrics)
    findings = sorted(_evaluate(state, unassigned), key=lambda finding: -finding.severity.rank)
    counts = Counter(shard.unassigned.reason if shard.unassigned else "unknown reason" for shard in unassigned)
    reasons = ", ".join(f"{count} {reason}" for reason, count in counts.most_common())
    summary = f"{plural(len(unassigned), 'shard')} unassigned ({plural(primaries, 'primary', 'primaries')}): {reasons}"
    return Verdict(summary, tuple(findings), metrics, advice=diagnose_unassigned(state, unassigned))


def _evaluate(state: EsState, unassigned: Sequence[Shard]) -> Iterator[Finding]:
    """Yield one finding for each explained shard, and one for each group of unexplained shards."""
    explanations = {(e.index, e.shard, e.primary): e for e in state.explanations or ()}
    unexplained: dict[tuple[str, bool], list[Shard]] = defaultdict(list)
    for name, shard in {shard.name: shard for shard in unassigned}.items():
        if explanation := explanations.get((shard.index, shard.shard, shard.primary)):
            yield _finding(state, name, [shard], f"{_describe_reason(shard)}: {_describe_explanation(explanation)}")
        else:
            unexplained[_describe_reason(shard), shard.primary].append(shard)
    error = f" ({state.unread['explanations']})" if "explanations" in state.unread else ""
    for (reason, primary), shards in unexplained.items():
        name = plural(len(shards), "primary", "primaries") if primary else plural(len(shards), "replica")
        yield replace(
            _finding(state, name, shards, f"{reason}, not explained{error}: {format_list(s.name for s in shards)}"),
            cause=UNEXPLAINED,
        )


def _finding(state: EsState, name: str, shards: Sequence[Shard], detail: str) -> Finding:
    severity = Severity.CRITICAL if shards[0].primary else Severity.WARNING
    return Finding(name, severity, detail, blamed_for(state, shards), since=unassigned_since(shards))


def _describe_reason(shard: Shard) -> str:
    info = shard.unassigned
    if info is None:
        return "unknown reason"
    if info.reason == "ALLOCATION_FAILED" and info.details:
        return f"{info.reason} after {plural(info.failed_attempts, 'attempt')}: {info.details}"
    if info.reason == "INDEX_CREATED" and shard.primary:
        return f"{info.reason} (never assigned, so no data is lost)"
    return f"{info.reason} (waiting for the node to return)" if info.delayed else info.reason


def _describe_explanation(explanation: Explanation) -> str:
    """Return the deciders with their nodes, such as `same_shard: node1, node2 (already holds a copy)`."""
    groups = group_by(explanation.decisions, lambda d: (d.decider, describe_decision(d) or d.explanation))
    parts = (f"{decider}: {format_list(d.node for d in group)} ({text})" for (decider, text), group in groups.items())
    return "; ".join(parts) or explanation.summary or explanation.can_allocate


def blamed_for(state: EsState, shards: Iterable[Shard]) -> tuple[str, ...]:
    """Return the instances that explain unassigned copies: the nodes that left, or on which the copies failed."""
    groups = dict.fromkeys(_blamed_for_copy(state, shard.unassigned) for shard in shards if shard.unassigned)
    return tuple(dict.fromkeys(name for names in groups for name in names))


def _blamed_for_copy(state: EsState, info: Unassigned) -> tuple[str, ...]:
    if info.reason == "ALLOCATION_FAILED":
        return instances(state, (info.last_node,))
    if info.reason not in NODE_LEFT_REASONS:
        return ()
    # Elasticsearch may name a node that has left by an ID, which the inventory does not know.
    by_name, all_missing = _missing_instances(state)
    return by_name.get(info.last_node, all_missing)


@per_state
def _missing_instances(state: EsState) -> tuple[Mapping[str | None, tuple[str, ...]], tuple[str, ...]]:
    """Return the instance of each node that is not in the cluster, and all of those instances."""
    missing = missing_nodes(state)
    return {name: instances(state, (name,)) for name in missing}, instances(state, missing)


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_UNASSIGNED_SHARDS",
        check_unassigned,
        needs=("shards",),
        uses=("indices", "members", "settings", "servers", "explanations"),
        thresholds=(Threshold("unassigned", "", 1, None),),
    ),
)
