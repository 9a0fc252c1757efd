"""ES_STATUS: the cluster health, and the indices that make it yellow or red."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.es.checks.common import advise_missing_nodes
from bdops.components.es.checks.shard_failures import diagnose_shard_failure
from bdops.components.es.checks.unassigned import blamed_for
from bdops.components.es.facts.nodes import is_state_not_recovered, missing_nodes
from bdops.components.es.facts.shard_copies import by_shard, copies_needed_for_writes
from bdops.components.es.state import EsState, Health, Shard
from bdops.core.indexes import group_by
from bdops.core.units import format_list, plural


def check_health(state: EsState, limits: Limits) -> Verdict:
    health = state.health
    assert health is not None
    counts = {
        "active_shards": health.active_shards,
        "unassigned_shards": health.unassigned_shards,
        "relocating_shards": health.relocating_shards,
        "initializing_shards": health.initializing_shards,
    }
    metrics = tuple(Metric(name, count) for name, count in counts.items() if count is not None)
    if health.timed_out:
        summary = f"unknown: the master did not process its queue in time (last health: {health.status})"
        return Verdict(summary, metrics=metrics, severity=Severity.UNKNOWN)
    if health.status == "green":
        return Verdict("green", metrics=metrics)
    severity = Severity.CRITICAL if health.status == "red" else Severity.WARNING
    if is_state_not_recovered(state):
        summary = f"{health.status}: no index is loaded, because the masters wait for more nodes (`gateway.*`)"
        return Verdict(summary, metrics=metrics, severity=severity, advice=[Advice("es.status.gateway")])
    inactive = [shard for shard in state.shards or () if not shard.is_active]
    blocked = _indices_blocking_writes(state)
    findings = tuple(_evaluate_indices(state, inactive, blocked))
    advice = [
        *_diagnose(state, inactive),
        Advice("es.status.writes_blocked", indices=list(blocked)) if blocked else None,
    ]
    return Verdict(f"{health.status}: {_summarize(health, findings)}", findings, metrics, severity, advice=advice)


def _summarize(health: Health, findings: Sequence[Finding]) -> str:
    parts = []
    for severity, missing in ((Severity.CRITICAL, "primaries"), (Severity.WARNING, "replicas")):
        if names := [finding.object for finding in findings if finding.severity is severity]:
            parts.append(f"{plural(len(names), 'index', 'indices')} with missing {missing}: {format_list(names)}")
    count = "some" if health.unassigned_shards is None else health.unassigned_shards
    return "; ".join(parts) or f"{count} shards are unassigned; their indices are unknown"


def _evaluate_indices(state: EsState, inactive: Sequence[Shard], blocked: Mapping[str, str]) -> Iterator[Finding]:
    by_index = group_by(inactive, lambda shard: shard.index)
    for index in sorted(by_index, key=lambda name: (not any(s.primary for s in by_index[name]), name)):
        shards = by_index[index]
        primaries = sum(shard.primary for shard in shards)
        counts = ((primaries, "primary", "primaries"), (len(shards) - primaries, "replica", "replicas"))
        missing = " and ".join(plural(*count) for count in counts if count[0])
        detail = f"{missing} {' or '.join(sorted({shard.state.lower() for shard in shards}))}"
        if index in blocked:
            detail = f"{detail}; writes fail because they wait for {blocked[index]} copies"
        yield Finding(index, Severity.CRITICAL if primaries else Severity.WARNING, detail, blamed_for(state, shards))


def _indices_blocking_writes(state: EsState) -> dict[str, str]:
    """Return the indices that have fewer active copies than `wait_for_active_shards`, each with that setting."""
    strict = {i.name: i for i in state.indices or () if i.open and i.active_for_writes not in ("0", "1")}
    return {
        name: strict[name].active_for_writes
        for (name, _), copies in by_shard(s for s in state.shards or () if s.index in strict).items()
        if 0 < sum(s.is_active for s in copies) < copies_needed_for_writes(strict[name], copies)
    }


def _diagnose(state: EsState, inactive: Sequence[Shard]) -> Iterator[Advice | Hint | None]:
    if not inactive:
        return
    primaries = [shard for shard in inactive if shard.primary]
    if all(shard.state == "INITIALIZING" for shard in inactive):
        yield from _diagnose_recoveries(inactive)
    elif missing_nodes(state):
        yield from advise_missing_nodes(state)
    elif primaries and all(shard.state == "INITIALIZING" for shard in primaries):
        yield Advice("es.status.primaries_starting", nodes=sorted({s.node for s in primaries if s.node}))
    else:
        yield Advice("es.status.unassigned", index=(primaries or inactive)[0].index)


def _diagnose_recoveries(shards: Sequence[Shard]) -> Iterator[Advice | Hint | None]:
    if failed := [shard for shard in shards if shard.failed_start]:
        yield diagnose_shard_failure(failed)
        yield Advice("es.status.recovery_retried", shard=failed[0].name, error=failed[0].failed_start)
    else:
        yield Advice("es.status.recovering")


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_STATUS", check_health, needs=("health",), uses=("shards", "members", "indices", "cluster_blocks")),
)
