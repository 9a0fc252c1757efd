"""Checks of the memory for queries, and of the Java heap."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from bdops.checks.advice import Advice
from bdops.checks.engine import NOT_REPORTED
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.trino.checks.common import unknown_verdict
from bdops.components.trino.facts.memory import leaked_bytes, skewed_query, suspected_leaks, used_percent
from bdops.components.trino.facts.servers import (
    members,
)
from bdops.components.trino.state import (
    Memory,
    Server,
    TrinoState,
)
from bdops.core.units import format_duration, format_list, format_size, plural

USED = Threshold("used", "%", 80, 95)
NOTABLE_PERCENT = 25
"""A query may use 30 % of a worker's heap by default (`query.max-memory-per-node`)."""
SPILL_THRESHOLD = 0.9
"""The default of `memory-revoking-threshold`."""


class _Pool(NamedTuple):
    name: str
    memory: Memory
    blames: tuple[str, ...] = ()


def check_memory(state: TrinoState, limits: Limits) -> Verdict:
    pools, findings = _pools(state)
    if not pools:
        return unknown_verdict(state, "memory")
    limit = limits[USED.name]
    advice = []
    for pool in pools:
        if (severity := _severity(state, pool.memory, limit)) is not Severity.OK:
            findings.append(Finding(pool.name, severity, _describe_use(state, pool.memory), pool.blames))
            advice.append(_diagnose(state, pool, pools))
    fullest = max(pools, key=lambda pool: used_percent(pool.memory))
    percent = used_percent(fullest.memory)
    return Verdict(
        f"at most {percent:.0f} % of the query memory is in use" + (f", on {fullest.name}" if percent >= 1 else ""),
        tuple(findings),
        (limit.metric(round(percent, 1)),),
        advice=advice or [Advice("check.query_failed", target=f"{state.cluster}/trino")],
        notices=[]
        if findings
        else [_spill_notice(pools) or (percent >= NOTABLE_PERCENT and _skew(fullest, pools)) or None],
    )


def _pools(state: TrinoState) -> tuple[list[_Pool], list[Finding]]:
    """Return the workers' memory, with the cluster's total if a worker is missing, or else findings for those."""
    working = [
        member for member in members(state) if not member.coordinator or (member.expected and member.expected.worker)
    ]
    pools = [_Pool(member.short_name, member.memory, member.blames) for member in working if member.memory]
    missing = [member for member in working if not member.memory and member.serves is not False]
    # Without the coordinator's node list, the inventory may not have all workers.
    if state.memory and (missing or not pools or (state.workers or 0) > len(working)):
        return [*pools, _Pool("the cluster", state.memory)], []
    detail = f"its memory is unknown: {state.unread.get('memory', NOT_REPORTED)}"
    return pools, [Finding(member.short_name, Severity.UNKNOWN, detail, member.blames) for member in missing]


def _severity(state: TrinoState, memory: Memory, limit: Threshold) -> Severity:
    if memory.blocked:
        return Severity.CRITICAL
    severity = limit.severity(used_percent(memory))
    return Severity.WARNING if severity is Severity.OK and leaked_bytes(state, memory) else severity


def _describe_use(state: TrinoState, memory: Memory) -> str:
    parts = [f"{used_percent(memory):.0f} % of {format_size(memory.max_bytes)} for queries is in use"]
    if memory.blocked:
        parts.append(f"{plural(memory.blocked, 'server has', 'servers have')} none left")
    by_query = memory.by_query
    if memory.blocked is not None:  # The cluster's total has no breakdown by query.
        by_query = {query.id: query.memory_bytes or 0 for query in state.queries or ()}
    if leaks := suspected_leaks(state, memory):
        ended = plural(len(leaks), "ended query", "ended queries")
        parts.append(f"{format_size(sum(leaks.values()))} by {ended} ({format_list(sorted(leaks), 2)})")
    elif by_query:
        query, size = max(by_query.items(), key=lambda item: item[1])
        parts.append(f"the most by {query} ({format_size(size)})")
    return "; ".join(parts)


def _diagnose(state: TrinoState, pool: _Pool, pools: Sequence[_Pool]) -> Advice:
    if suspected_leaks(state, pool.memory):
        return Advice("trino.memory.leaked")
    return _skew(pool, pools) or Advice("trino.memory.full")


def _skew(pool: _Pool, pools: Sequence[_Pool]) -> Advice | None:
    query = skewed_query(pool.memory, [other.memory for other in pools])
    return Advice("trino.memory.skewed", query=query, server=pool.name) if query else None


def _spill_notice(pools: Sequence[_Pool]) -> Advice | None:
    full = [
        name
        for name, memory, _ in pools
        if memory.revocable_bytes
        and memory.reserved_bytes + memory.revocable_bytes >= SPILL_THRESHOLD * memory.max_bytes
    ]
    return Advice("trino.memory.spilling", servers=format_list(full, 3)) if full else None


def check_heap(state: TrinoState, limits: Limits) -> Verdict | None:
    """One full heap may be about to be collected. It counts after full collections, or if most heaps are full."""
    responding = [(member, member.server) for member in members(state) if member.server and not member.server.failure]
    reported = sum(bool(server.heap_max_bytes) and server.heap_used_bytes is not None for _, server in responding)
    if not reported:
        return None
    full = [(member, server) for member, server in responding if server.heap_is_full]
    most_are_full = len(full) > max(1, len(responding) / 2)
    failing = [
        (member, server) for member, server in full if server.full_gcs or (most_are_full and server.full_gcs is None)
    ]
    findings = tuple(
        Finding(member.short_name, Severity.WARNING, _describe_heap(server), member.blames)
        for member, server in failing
    )
    only_coordinator = all(member.coordinator for member, _ in failing)
    advice = Advice("trino.heap.coordinator") if only_coordinator else Advice("trino.heap.worker")
    return Verdict(f"{len(full)} of {plural(reported, 'heap')} full", findings, advice=[advice])


def _describe_heap(server: Server) -> str:
    usage = f"{format_size(server.heap_used_bytes or 0)} of {format_size(server.heap_max_bytes or 0)} of heap in use"
    if server.full_gcs is None:
        return f"{usage}; its collections are not reported"
    total = "" if server.full_gc_s is None else f", {format_duration(server.full_gc_s)} in total"
    return f"{usage}; {plural(server.full_gcs, 'full collection')} since its start{total}"


CHECKS: tuple[Check[TrinoState], ...] = (
    Check("TRINO_MEMORY", check_memory, needs=("servers",), uses=("nodes", "memory", "queries"), thresholds=(USED,)),
    Check("TRINO_HEAP", check_heap, needs=("servers",), uses=("nodes",)),
)
