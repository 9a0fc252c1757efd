"""The reports of Trino's servers, queries, failures and catalogs."""

from __future__ import annotations

from collections.abc import Sequence
from fnmatch import fnmatchcase
from typing import Any

from bdops.checks.model import Severity, worst
from bdops.components.trino.checks.catalogs import assess_probe
from bdops.components.trino.checks.common import join_advice
from bdops.components.trino.checks.errors import diagnose_failure
from bdops.components.trino.facts.memory import used_percent
from bdops.components.trino.facts.queries import running_s
from bdops.components.trino.facts.servers import Member, ServerStatus, coordinator, members, wanted_workers, workers
from bdops.components.trino.state import WAITING, Ended, Query, TrinoState
from bdops.core.report import Column, Report, Status, Table
from bdops.core.shell import command
from bdops.core.units import format_duration, plural
from bdops.errors import StateUnknown

HEAVIEST = 10


def _required(state: TrinoState, reading: str) -> Any:
    value = getattr(state, reading)
    if value is None:
        raise StateUnknown(
            f"the {reading} are unknown: {state.unread.get(reading, 'they are absent from the state')}",
            where=f"{state.cluster}/trino",
            hint=command("bdops doctor connect", f"{state.cluster}/trino"),
        )
    return value


def status(state: TrinoState) -> Report:
    """Raises StateUnknown for a state without servers."""
    _required(state, "servers")
    all_members = members(state)
    leader, pool, wanted = coordinator(all_members), workers(all_members), wanted_workers(state, all_members)
    active = sum(member.status is ServerStatus.ACTIVE for member in pool)
    result: Status = "ok" if active >= wanted else "warning"
    if leader is None:
        gone = [member for member in all_members if member.coordinator and member.status is not ServerStatus.UNKNOWN]
        result, summary = (
            ("critical", "no coordinator is serving") if gone else ("unknown", "the coordinator's status is unknown")
        )
    elif state.nodes is None:
        result, summary = (
            "unknown",
            f"{leader.short_name} is serving; its workers are unknown: {state.unread.get('nodes')}",
        )
    else:
        summary = f"{leader.short_name} is serving; {active} of {plural(wanted, 'worker')} active"
    if state.queries is not None and not state.hidden:
        summary += f"; {count_queries(state.queries)}"
    columns = (
        Column("server"),
        Column("role"),
        Column("state"),
        Column("listed_as", "listed as", minor=True),
        Column("version", minor=True),
        Column("uptime_s", "up", "s"),
        Column("memory_percent", "memory", "%"),
        Column("memory_max_bytes", "of", "bytes", minor=True),
        Column("cpu_percent", "cpu", "%", wide=True),
        Column("heap_used_bytes", "heap", "bytes", wide=True),
        Column("heap_max_bytes", "heap max", "bytes", wide=True),
        Column("node_id", "node id", wide=True),
        Column("note"),
    )
    rows = [_server_row(member) for member in sorted(all_members, key=lambda member: not member.coordinator)]
    return Report(status=result, summary=summary, tables=(Table(name="servers", columns=columns, rows=rows),))


def _server_row(member: Member) -> dict[str, Any]:
    own = member.server
    return {
        "server": member.short_name,
        "role": "coordinator" if member.coordinator else "worker",
        "state": member.status.value,
        "listed_as": member.node.state if member.node else None,
        "version": member.version,
        "uptime_s": own.uptime_s if own else None,
        "memory_percent": round(used_percent(member.memory), 1) if member.memory else None,
        "memory_max_bytes": member.memory.max_bytes if member.memory else None,
        "cpu_percent": own.cpu_percent if own else None,
        "heap_used_bytes": own.heap_used_bytes if own else None,
        "heap_max_bytes": own.heap_max_bytes if own else None,
        "node_id": member.node.id if member.node else own and own.node_id,
        "note": member.reason or (own and own.error) or ("" if member.expected else "not in the inventory"),
    }


def count_queries(unfinished: Sequence[Query]) -> str:
    waiting = sum(q.state in WAITING for q in unfinished)
    return f"{plural(len(unfinished) - waiting, 'query', 'queries')} running, {waiting} waiting"


def _heaviest(queries: Sequence[Query]) -> list[Query]:
    """Sort queries by their share of the memory plus their share of the CPU time."""
    memory = sum(query.memory_bytes or 0 for query in queries) or 1
    cpu = sum(query.cpu_s or 0 for query in queries) or 1
    return sorted(queries, key=lambda query: -((query.memory_bytes or 0) / memory + (query.cpu_s or 0) / cpu))


def queries(state: TrinoState, *, heavy: bool = False, user: str | None = None) -> Report:
    """List the unfinished queries, running and oldest first. `user` is a pattern. Raises StateUnknown."""
    shown: list[Query] = [q for q in _required(state, "queries") if user is None or fnmatchcase(q.user or "", user)]
    summary = count_queries(shown)
    if heavy:
        running = [query for query in shown if query.state not in WAITING]
        summary += f"; the {HEAVIEST} heaviest are shown" if len(running) > HEAVIEST else ""
        shown = _heaviest(running)[:HEAVIEST]
    else:
        shown.sort(key=lambda query: (query.state in WAITING, -(query.elapsed_s or 0)))
    columns = (
        Column("query"),
        Column("state"),
        Column("user"),
        Column("source", wide=True),
        Column("group", minor=True),
        Column("queued_s", "queued", "s", minor=True),
        Column("running_s", "running", "s"),
        Column("cpu_s", "cpu", "s"),
        Column("memory_bytes", "memory", "bytes"),
        Column("read_bytes", "read", "bytes", wide=True),
        Column("progress_percent", "done", "%", wide=True),
        Column("sql", minor=not heavy),
    )
    rows = [
        {"query": q.id, "running_s": running_s(q), **{c.key: getattr(q, c.key) for c in columns if hasattr(q, c.key)}}
        for q in shown
    ]
    return Report(
        status="unknown" if state.hidden else "ok",
        summary=summary + (f"; there may be more: {state.hidden}" if state.hidden else ""),
        tables=(Table(name="queries", columns=columns, rows=rows, empty=""),),
    )


def failures(state: TrinoState) -> Report:
    """List the recent errors, user errors last. Raises StateUnknown."""
    ended: Ended = _required(state, "ended")
    columns = (
        Column("error"),
        Column("type", minor=True),
        Column("count", "queries"),
        Column("query", "last", minor=True),
        Column("message"),
        Column("advice", "what to do"),
        Column("sql", wide=True),
    )
    rows = [
        {
            "error": f.name,
            "advice": join_advice(diagnose_failure(f)),
            **{c.key: getattr(f, c.key) for c in columns if hasattr(f, c.key)},
        }
        for f in sorted(ended.failures, key=lambda f: (f.type == "USER_ERROR", -f.count))
    ]
    summary = (
        f"{sum(f.count for f in ended.failures)} of {plural(ended.total, 'query', 'queries')} failed in the last "
        f"{format_duration(ended.window_s)}, as far as the coordinator remembers"
    )
    return Report(
        status="unknown" if state.hidden else "ok",
        summary=summary + (f"; there may be more: {state.hidden}" if state.hidden else ""),
        tables=(Table(name="failures", columns=columns, rows=rows, empty=""),),
    )


def catalogs(state: TrinoState, *, probed: bool = True) -> Report:
    """List the catalogs, with their probe results if `probed`. Raises StateUnknown."""
    all_catalogs = _required(state, "catalogs")
    columns: tuple[Column, ...] = (Column("catalog"), Column("connector"))
    rows = [{"catalog": c.name, "connector": c.connector} for c in all_catalogs]
    summary, severity = plural(len(all_catalogs), "catalog"), Severity.OK
    if probed:
        columns += (Column("probe"), Column("seconds", "took", "s"), Column("schemas"), Column("note"))
        for row, c in zip(rows, all_catalogs, strict=True):
            row |= {"probe": c.probe, "seconds": c.seconds, "schemas": c.schemas, "note": assess_probe(c)[1]}
        summary = f"{sum(c.probe == 'ok' for c in all_catalogs)} of {summary} responding"
        severity = worst(assess_probe(c)[0] for c in all_catalogs)
    table = Table(name="catalogs", columns=columns, rows=rows, empty="")
    return Report(status=severity.value, summary=summary, tables=(table,))
