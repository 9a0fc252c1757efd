"""ES_HEAP: heap usage and circuit breakers."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import timedelta

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.es.checks.common import server_finding, unknown_finding
from bdops.components.es.facts.lookups import shards_by_node
from bdops.components.es.facts.nodes import parse_version
from bdops.components.es.state import EsState, Server
from bdops.core.units import format_list, format_size, plural

COMPRESSED_OOPS_LIMIT_GIB = 31.5
"""Java compresses object pointers below 32 GiB, and reports a little less than `-Xmx`."""
_SHARDS_PER_GIB = 20
_SIGNIFICANT_SHARE = 0.1
_MANY_REJECTIONS = 100


def check_heap(state: EsState, limits: Limits) -> Verdict:
    assert state.servers is not None
    findings: list[Finding] = []
    metrics: list[Metric] = []
    measured: list[Server] = []
    full: list[Server] = []
    for server in state.servers:
        if server.heap_used_bytes is None or not server.heap_max_bytes:
            findings.append(unknown_finding(state, server, "heap usage", "servers"))
            continue
        measured.append(server)
        metrics.append(limits["used"].metric(_used_percent(server), f"heap_used {server.name}"))
        if "parent" in server.breakers:
            metrics.append(Metric(f"refused_for_heap {server.name}", _rejections(server)))
        if finding := _evaluate_usage(state, server, limits["used"]):
            findings.append(finding)
            full.append(server)
    field_data = list(filter(None, map(_evaluate_field_data, measured)))
    all_findings = (*findings, *field_data)
    if full:
        summary = f"{plural(len(full), 'node')} low on heap: {format_list(server.instance for server in full)}"
        return Verdict(summary, all_findings, tuple(metrics), advice=[_diagnose(state, full)])
    if field_data:
        summary = f"the field data breaker rejects searches on {format_list(f.object for f in field_data)}"
        return Verdict(summary, all_findings, tuple(metrics), advice=[Advice("es.heap.field_data")])
    if findings:
        return Verdict(f"heap usage unknown on {format_list(f.object for f in findings)}", all_findings, tuple(metrics))
    return _healthy(measured, tuple(metrics))


def _healthy(servers: Sequence[Server], metrics: tuple[Metric, ...]) -> Verdict:
    rejecting = [server.name for server in servers if _rejections(server)]
    return Verdict(
        f"at most {max(map(_used_percent, servers), default=0):.0f} % of the heap is used",
        metrics=metrics,
        notices=[Advice("es.heap.past_rejections", nodes=rejecting) if rejecting else None],
    )


def _used_percent(server: Server) -> float:
    assert server.heap_used_bytes is not None
    assert server.heap_max_bytes
    return round(100 * server.heap_used_bytes / server.heap_max_bytes, 1)


def _rejections(server: Server) -> int:
    return server.breakers["parent"].refused if "parent" in server.breakers else 0


def _evaluate_usage(state: EsState, server: Server, threshold: Threshold) -> Finding | None:
    severity = threshold.severity(_used_percent(server))
    # The heap can look fine between bursts. The counter has no dates, so it is only recent on a recently started node.
    started_recently = server.started_at is not None and state.taken_at - server.started_at <= timedelta(days=1)
    if severity is Severity.OK and started_recently and _rejections(server) >= _MANY_REJECTIONS:
        severity = Severity.WARNING
    return None if severity is Severity.OK else server_finding(server, severity, _describe_usage(server))


def _describe_usage(server: Server) -> str:
    heap = server.heap_max_bytes or 0
    parts = [f"{_used_percent(server):.0f} % of {format_size(heap)} heap used"]
    for name, breaker in sorted(server.breakers.items(), key=lambda item: -item[1].used_bytes):
        if name != "parent" and breaker.used_bytes >= _SIGNIFICANT_SHARE * heap:
            parts.append(f"{name} {format_size(breaker.used_bytes)}")
    if rejections := _rejections(server):
        parts.append(f"{rejections:,} requests rejected since the start")
    return ", ".join(parts)


def _evaluate_field_data(server: Server) -> Finding | None:
    """Evaluate the field data breaker. Field data is not released automatically."""
    breaker = server.breakers.get("fielddata")
    if breaker is None or breaker.limit_bytes <= 0 or breaker.used_bytes < 0.9 * breaker.limit_bytes:
        return None
    detail = f"field data uses {format_size(breaker.used_bytes)} of its limit of {format_size(breaker.limit_bytes)}"
    return server_finding(server, Severity.WARNING, detail)


def _diagnose(state: EsState, full: Iterable[Server]) -> Advice | None:
    shards = shards_by_node(state)
    return next(filter(None, (diagnose_heap(server, len(shards.get(server.name, ()))) for server in full)), None)


def diagnose_heap(server: Server, shards: int) -> Advice | None:
    heap = server.heap_max_bytes or 0
    heap_gib = heap / 2**30
    tracked = sum(breaker.used_bytes for name, breaker in server.breakers.items() if name != "parent")
    untracked = bool(server.breakers) and tracked < _SIGNIFICANT_SHARE * heap
    if untracked and _rejections(server) and (7,) <= parse_version(server.version or "") < (7, 9):
        return Advice("es.heap.uncollected_garbage")
    if COMPRESSED_OOPS_LIMIT_GIB <= heap_gib < 40:
        return Advice("es.heap.compressed_oops", heap=heap)
    if shards > max(_SHARDS_PER_GIB * heap_gib, 200):
        return Advice("es.heap.too_many_shards", node=server.name, shards=shards)
    if shards and heap_gib <= 2:
        return Advice("es.heap.too_small", heap=heap)
    return Advice("es.heap.untracked") if untracked else None


def short_of_heap(state: EsState) -> tuple[str, ...]:
    """Return the nodes whose parent circuit breaker is at its limit. They reject requests and recoveries."""
    breakers = ((server.name, server.breakers.get("parent")) for server in state.servers or ())
    return tuple(name for name, b in breakers if b and b.limit_bytes > 0 and b.used_bytes >= 0.98 * b.limit_bytes)


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_HEAP", check_heap, needs=("servers",), uses=("shards",), thresholds=(Threshold("used", "%", 85, 95),)),
)
