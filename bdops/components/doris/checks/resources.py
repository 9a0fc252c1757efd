"""Checks of long queries on the FEs, and of memory and open files on the BEs."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import MAX_NOTICES
from bdops.components.doris.state import (
    DorisState,
    Memory,
    Queries,
    Query,
    short_name,
)
from bdops.core.units import format_duration, format_list, format_size, plural

NOTABLE_QUERY_S = 300
MANY_STATEMENTS = 100
HIGH_MEMORY_PERCENT = 85
"""At 90 % of its limit a BE begins to free memory (`soft_mem_limit_frac`)."""


def check_long_queries(state: DorisState, limits: Limits) -> Verdict | None:
    if not state.queries:
        return None
    findings, notices = [], []
    for fe in state.queries:
        name, query = short_name(fe.name), fe.longest
        if query and (severity := limits["runs"].severity(query.running_s)) is not Severity.OK:
            findings.append(Finding(name, severity, describe_query(query), (fe.name,)))
        elif query and query.running_s >= NOTABLE_QUERY_S:
            notices.append(Advice("doris.queries.long", query=query.id, server=name, age=query.running_s))
        if fe.running >= MANY_STATEMENTS:
            notices.append(Advice("doris.queries.many", server=name, count=fe.running))
    running = sum(fe.running for fe in state.queries)
    summary = findings[0].detail if findings else f"{plural(running, 'statement')} running"
    return Verdict(
        summary + _missing_servers(state, "fe", state.queries), tuple(findings), notices=notices[:MAX_NOTICES]
    )


def describe_query(query: Query) -> str:
    # Forwarded statements have connection 0, and so has the first real connection. `KILL 0` may hit another client.
    connection = f"connection {query.connection}" if query.connection else "its connection may be on another FE"
    return f"query {query.id} of {query.user} ({connection}) has run for {format_duration(query.running_s)}"


def check_memory(state: DorisState, limits: Limits) -> Verdict | None:
    if not state.memory:
        return None
    findings, unknown_limit, high = [], [], []
    for be in state.memory:
        name = short_name(be.name)
        if not (limit := _memory_limit(state, be)):
            unknown_limit.append(name)
        elif (severity := limits["used"].severity(100 * be.used_bytes / limit)) is not Severity.OK:
            detail = f"uses {format_size(be.used_bytes)} of its `mem_limit` of {format_size(limit)}"
            findings.append(Finding(name, severity, detail, (be.name,)))
        elif 100 * be.used_bytes >= HIGH_MEMORY_PERCENT * limit:
            high.append(name)
    largest = max(state.memory, key=lambda be: be.used_bytes)
    summary = f"{short_name(largest.name)} uses the most memory, {format_size(largest.used_bytes)}"
    summary += _missing_servers(state, "be", state.memory)
    if unknown_limit:
        summary += f"; the limit of {format_list(unknown_limit, 3)} is unknown"
    notices = [Advice("doris.be_memory.high", servers=high, percent=HIGH_MEMORY_PERCENT)] if high else []
    # An unknown limit must not hide another BE that is at its limit.
    if unknown_limit and not findings:
        return Verdict(
            summary, severity=Severity.UNKNOWN, advice=[Advice("doris.be_memory.unknown_limit")], notices=notices
        )
    return Verdict(summary, tuple(findings), notices=notices)


def _memory_limit(state: DorisState, memory: Memory) -> int | None:
    host_bytes = next((be.host_memory_bytes for be in state.backends or () if be.instance == memory.name), None)
    return round(host_bytes * memory.limit_percent / 100) if host_bytes and memory.limit_percent else memory.limit_bytes


def check_open_files(state: DorisState, limits: Limits) -> Verdict | None:
    findings, usage = [], []
    for be in state.memory or ():
        if be.open_files is not None and be.max_open_files:
            usage.append(100 * be.open_files / be.max_open_files)
            if (severity := limits["open_files"].severity(usage[-1])) is not Severity.OK:
                detail = f"{be.open_files:,} of {be.max_open_files:,} files and sockets are open"
                findings.append(Finding(short_name(be.name), severity, detail, (be.name,)))
    if not usage:
        return None
    return Verdict(
        f"the busiest of {plural(len(usage), 'BE')} uses {max(usage):.0f} % of its open file limit", tuple(findings)
    )


def _missing_servers(state: DorisState, role: str, reports: Sequence[Queries | Memory]) -> str:
    reported = {report.name for report in reports}
    missing = [short_name(name) for name in facts.expected_names(state, role) if name not in reported]
    return f"; no data from {format_list(missing, 3)}" if missing else ""


CHECKS = (
    # The limit is above the 4 hours of `insert_timeout`.
    Check(
        "DORIS_LONG_QUERIES",
        check_long_queries,
        uses=("queries",),
        thresholds=(Threshold("runs", "s", 5 * 3600, None),),
    ),
    Check("DORIS_BE_MEMORY", check_memory, uses=("memory", "backends"), thresholds=(Threshold("used", "%", 95, None),)),
    # A BE caches open files, which may take a large part of its limit.
    Check("DORIS_OPEN_FILES", check_open_files, uses=("memory",), thresholds=(Threshold("open_files", "%", 90, 98),)),
)
