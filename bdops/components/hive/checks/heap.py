"""The check of heap usage and garbage collection in HiveServer2 and the metastores."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.hive.checks.database import EVENTS_TABLE, GROWING_TABLES
from bdops.components.hive.checks.load import MANY_SESSIONS, Diagnoses, long_idle_sessions
from bdops.components.hive.checks.metastores import metastore_processes, not_read
from bdops.components.hive.checks.verdicts import diagnosed_verdict, metrics_missing, server_finding
from bdops.components.hive.facts import cluster, stages
from bdops.components.hive.state import Heap, HiveState, Metrics, Server
from bdops.core.units import format_duration, format_size

HEAP = Threshold("heap", "%", 85, 95)
GC_PER_MINUTE = Threshold("gc_per_minute", "s", 12, None)
PAUSE = Threshold("pause", "s", 10, 30)
WARM_UP_S = 300
"""A JVM collects more than usual for this long after it starts."""
NOTABLE_GC_PER_MINUTE_S = 3
NOTABLE_PAUSE_S = 5
RECENT_S = 900
FEW_SESSIONS = 10
"""This few sessions do not explain a full heap."""


def check_heap(state: HiveState, limits: Limits) -> Verdict | None:
    diagnoses, shares = _hiveserver_heaps(state, limits)
    metastore_summary = list(_metastore_summary(state))
    if not diagnoses and not (state.processes and metastore_summary):
        return None
    for metastore, process in metastore_processes(state):
        if process.heap:
            findings = _metastore_findings(metastore, process.heap, limits)
            diagnoses |= {finding: _diagnose_metastore_heap(state) for finding in findings}
    summary = [f"at most {max(shares):.0f} % of the old generation is in use after GC"] if shares else []
    return diagnosed_verdict(
        diagnoses,
        "; ".join((*summary, *metastore_summary)),
        [limits[HEAP.name].metric(round(max(shares)))] if shares else [],
        notices=(*_hiveserver_notices(state), *_metastore_notices(state)),
    )


def _gc_per_minute_s(jvm: Metrics | Heap) -> float | None:
    """Return the mean pause time per minute since the start, or None while the JVM is warming up."""
    if jvm.gc_s is None or not jvm.uptime_s or jvm.uptime_s < WARM_UP_S:
        return None
    return 60 * jvm.gc_s / jvm.uptime_s


def _had_recent_full_gc(jvm: Metrics | Heap) -> bool:
    return jvm.since_full_s is not None and jvm.since_full_s <= RECENT_S


def _mean_gc_findings(server: Server, jvm: Metrics | Heap, limits: Limits) -> Iterator[Finding]:
    if (gc_s := _gc_per_minute_s(jvm)) is not None:
        detail = f"{gc_s:.0f} s of GC pauses per minute since startup"
        yield server_finding(server, limits[GC_PER_MINUTE.name].severity(gc_s), detail)


def _hiveserver_heaps(state: HiveState, limits: Limits) -> tuple[Diagnoses, list[float]]:
    diagnoses: Diagnoses = {}
    shares = []
    for server in cluster.running_servers(state):
        jvm = server.metrics
        if jvm.old_used_bytes is None or not jvm.old_max_bytes:
            diagnoses[metrics_missing(server)] = []
            continue
        shares.append(share := 100 * jvm.old_used_bytes / jvm.old_max_bytes)
        detail = f"{format_size(jvm.old_used_bytes)} of {format_size(jvm.old_max_bytes)} in use after GC"
        severity = limits[HEAP.name].severity(share)
        # G1 also reports usage after a mixed collection, which leaves garbage behind.
        if jvm.has_g1 and not _had_recent_full_gc(jvm):
            detail += " (with G1, some may be garbage)"
            severity = Severity.WARNING if severity is Severity.CRITICAL else severity
        diagnoses[server_finding(server, severity, detail)] = [_diagnose_hiveserver_heap(server)]
        advice = Advice("hive.heap.gc_with_free_heap") if share < 50 and jvm.gc_now_s else None
        diagnoses |= {finding: [advice] for finding in _pause_findings(server, limits)}
    return diagnoses, shares


def _pause_findings(server: Server, limits: Limits) -> Iterator[Finding]:
    jvm = server.metrics
    if jvm.gc_now_s is not None:
        detail = f"back-to-back full collections pause the server for {jvm.gc_now_s:.0f} s per minute"
        yield server_finding(server, limits[GC_PER_MINUTE.name].severity(jvm.gc_now_s), detail)
    elif server.web_timed_out and jvm.since_full_s is not None and jvm.since_full_s <= 1:
        yield server_finding(server, Severity.WARNING, "the web port timed out right after a full collection")
    if jvm.last_full_s and _had_recent_full_gc(jvm):
        pause, ago = format_duration(jvm.last_full_s), format_duration(jvm.since_full_s or 0)
        detail = f"a full collection paused the server for {pause}, {ago} ago"
        yield server_finding(server, limits[PAUSE.name].severity(jvm.last_full_s), detail)
    yield from _mean_gc_findings(server, jvm, limits)


def _diagnose_hiveserver_heap(server: Server) -> Advice | None:
    if _is_idle(server):
        return Advice("hive.heap.leak")
    if query := stages.long_compile(server):
        return Advice("hive.heap.long_compilation", query=query.id, age=query.elapsed_s or 0)
    if (sessions := len(server.sessions or ()) or server.metrics.open_sessions or 0) >= MANY_SESSIONS:
        return Advice("hive.heap.many_sessions", sessions=sessions)
    if (idle := long_idle_sessions(server)) > max(FEW_SESSIONS, sessions / 2):
        return Advice("hive.heap.idle_sessions", server=server.short, idle=idle)
    return None


def _is_idle(server: Server) -> bool:
    if server.queries is None or server.sessions is None:
        return False
    return len(server.sessions) <= FEW_SESSIONS and not any(query.runs for query in server.queries)


def _hiveserver_notices(state: HiveState) -> Iterator[Advice]:
    for server in cluster.running_servers(state):
        if (idle := long_idle_sessions(server)) >= MANY_SESSIONS:
            yield Advice("hive.heap.idle_sessions", server=server.short, idle=idle)
        session = max(server.sessions or (), key=lambda session: session.operations or 0, default=None)
        if session and (count := session.operations or 0) >= MANY_SESSIONS:
            yield Advice("hive.heap.unclosed_statements", user=session.user, address=session.address, count=count)
        if (gc_s := _gc_per_minute_s(server.metrics) or 0) >= NOTABLE_GC_PER_MINUTE_S:
            yield Advice("hive.heap.frequent_gc", server=server.short, seconds=gc_s)


def _metastore_findings(metastore: Server, heap: Heap, limits: Limits) -> Iterator[Finding]:
    if heap.old_left_bytes is not None and heap.old_max_bytes:
        detail = (
            f"{format_size(heap.old_left_bytes)} of {format_size(heap.old_max_bytes)} in use after a full collection"
        )
        yield server_finding(
            metastore, limits[HEAP.name].severity(100 * heap.old_left_bytes / heap.old_max_bytes), detail
        )
    if heap.in_full_s is not None:
        detail = f"paused in a full collection for {format_duration(heap.in_full_s)}"
        yield server_finding(metastore, limits[PAUSE.name].severity(heap.in_full_s), detail)
    yield from _mean_gc_findings(metastore, heap, limits)


def _diagnose_metastore_heap(state: HiveState) -> list[Advice | None]:
    events = state.database.rows.get(EVENTS_TABLE, 0) if state.database else 0
    cleanup = Advice("hive.heap.event_cleanup", rows=events) if events >= GROWING_TABLES[EVENTS_TABLE] else None
    return [cleanup, Advice("hive.heap.metastore")]


def _metastore_summary(state: HiveState) -> Iterator[str]:
    processes = metastore_processes(state)
    if rates := [60 * p.heap.gc_s / max(p.heap.uptime_s, 1) for _, p in processes if p.heap]:
        yield f"metastore GC pauses take at most {max(rates):.1f} s per minute"
    yield from not_read("heap", [pair for pair in processes if not pair[1].heap])


def _metastore_notices(state: HiveState) -> Iterator[Advice]:
    for metastore, process in metastore_processes(state):
        if not (heap := process.heap):
            continue
        if (heap.last_full_s or 0) >= NOTABLE_PAUSE_S and _had_recent_full_gc(heap):
            yield Advice(
                "hive.heap.recent_pause", server=metastore.short, pause=heap.last_full_s, ago=heap.since_full_s
            )
        elif (gc_s := _gc_per_minute_s(heap) or 0) >= NOTABLE_GC_PER_MINUTE_S:
            yield Advice("hive.heap.frequent_gc", server=metastore.short, seconds=gc_s)


HEAP_CHECK = Check(
    "HIVE_HEAP", check_heap, needs=("servers",), uses=("processes", "database"), thresholds=(HEAP, GC_PER_MINUTE, PAUSE)
)
