"""Builds the reports of `bdops hive status`, `sessions` and `queries`."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from typing import Any

from bdops.components.hive.facts import cluster, waits
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import HiveState, Server
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_list, plural
from bdops.errors import StateUnknown, UsageError

IDLE_S = 300
"""The default of `tez.session.am.dag.submit.timeout.secs`."""
KEEPS_ROOM = (
    "A session that ran a job may keep its application in YARN (`bdops yarn apps`): with Tez for "
    "`tez.session.am.dag.submit.timeout.secs`, with Spark often until it is closed. Have the client close it, or "
    "shorten `hive.server2.idle.session.timeout`"
)


def _servers(state: HiveState) -> Sequence[Server]:
    if state.servers is None:
        raise StateUnknown("the state has no servers", hint="bdops hive state save FILE")
    return state.servers


def status(state: HiveState) -> Report:
    """List each server, and count open transactions and pending compactions."""
    serving = cluster.serving(state)
    rows = [
        {
            "server": s.short,
            "state": {True: "serves", False: "down", None: "unknown"}[serving[s.name]],
            "version": s.version,
            "answer_ms": s.canary_ms,
            "registered": cluster.is_registered(state, s) if s.role == SERVER else None,
            "sessions": s.metrics.open_sessions if s.sessions is None else len(s.sessions),
            "queries": None if s.queries is None else sum(q.runs for q in s.queries),
            "uptime_s": s.metrics.uptime_s,
            "why": s.error or s.web_error,
        }
        for s in _servers(state)
    ]
    columns = (
        Column("server"),
        Column("state"),
        Column("version", minor=True),
        Column("answer_ms", "answer", "ms"),
        Column("registered", unit="bool"),
        Column("sessions"),
        Column("queries"),
        Column("uptime_s", "up", "s", minor=True),
        Column("why"),
    )
    counts = [
        f"{sum(not s.failure for s in every)} of {len(every)} {title}"
        for role, title in ((METASTORE, "metastores"), (SERVER, "HiveServer2"))
        if (every := cluster.servers(state, role))
    ]
    waiting = None if state.compactions is None else sum(c.state in ("initiated", "working") for c in state.compactions)
    reported = set(serving.values())
    shut_out = sum(value is None for value in serving.values())
    summary = f"{' and '.join(counts)} serve"
    if shut_out:
        summary = "" if shut_out == len(serving) else f"at least {summary}; "
        summary += f"bdops could not log in to {plural(shut_out, 'server')}"
    return Report(
        status="critical" if False in reported else "unknown" if None in reported else "ok",
        summary=f"{state.cluster}/hive: {summary}",
        facts={"open_transactions": state.transactions and state.transactions.open, "compactions_to_do": waiting},
        tables=(Table(name="servers", columns=columns, rows=rows),),
    )


def only_servers(state: HiveState, names: Collection[str]) -> HiveState:
    """Keep only these servers. Raises UsageError if none of them is a HiveServer2."""
    kept = tuple(s for s in _servers(state) if s.name in names)
    if len(kept) < len(_servers(state)) and not any(s.role == SERVER for s in kept):
        raise UsageError("only a HiveServer2 has sessions and queries, and none is named", hint="bdops hive status")
    return replace(state, servers=kept)


def _report(state: HiveState, field: str, table: Table, count: str) -> Report:
    """Build a list report that names the HiveServer2 instances whose part is missing."""
    running = [s for s in _servers(state) if s.role == SERVER and s.failure != "refused"]
    refusing = [s.short for s in _servers(state) if s.role == SERVER and s.failure == "refused"]
    if refusing and not running:
        raise StateUnknown(f"no HiveServer2 accepts connections: {format_list(refusing)}", hint="bdops hive status")
    silent = "; ".join(f"{s.short}: {s.web_error or 'no list'}" for s in running if getattr(s, field) is None)
    if running and all(getattr(s, field) is None for s in running):
        raise StateUnknown(f"not reported: {silent}", hint="This needs the web port. Run `bdops doctor connect`.")
    summary = (
        count
        + (f"; not reported by {silent}" if silent else "")
        + (f"; down: {format_list(refusing)}" if refusing else "")
    )
    return Report(status="unknown" if silent else "ok", summary=summary, tables=(table,))


def sessions(state: HiveState) -> Report:
    """List the sessions of all HiveServer2 instances, longest idle first."""
    rows: list[dict[str, Any]] = [
        {"session": session.id, "server": s.short, "user": session.user, "from": session.address}
        | {"statements": session.operations, "age_s": session.age_s, "idle_s": idle_s}
        for s in _servers(state)
        for session, idle_s in zip(s.sessions or (), cluster.idle_times(s), strict=True)
    ]
    rows.sort(key=lambda row: -(row["idle_s"] or 0))
    names = map(Column, ("session", "server", "user", "from", "statements"))
    columns = (*names, Column("age_s", "age", "s"), Column("idle_s", "idle", "s"))
    report = _report(
        state, "sessions", Table(name="sessions", columns=columns, rows=rows), plural(len(rows), "session")
    )
    if idle := sum((row["idle_s"] or 0) >= IDLE_S for row in rows):
        return replace(
            report, summary=f"{report.summary}; {idle} idle for {IDLE_S // 60} minutes or more. {KEEPS_ROOM}"
        )
    return report


def queries(state: HiveState, *, ended: bool = False) -> Report:
    """List the running statements, oldest first, or the ones that ended most recently."""
    rows: list[dict[str, Any]] = [
        {"query": q.id, "server": s.short, "user": q.user, "state": "CLOSED" if q.was_left else q.state}
        | {"stage": stage.get(q.id), "elapsed_s": q.elapsed_s, "runtime_s": q.runtime_s, "sql": q.sql, "error": q.error}
        for s in _servers(state)
        for stage in [
            {q.id: name for name, queries_in_stage in waits.by_stage(state, s).items() for q in queries_in_stage}
        ]
        for q in (*(s.queries or ()), *(s.history or ()))
        if q.runs != ended
    ]
    rows.sort(key=lambda row: -(row["elapsed_s"] or 0))
    names = (*map(Column, ("query", "server", "user")), Column("state", wide=not ended), Column("stage", wide=ended))
    times = Column("elapsed_s", "time", "s"), Column("runtime_s", "until result", "s", wide=not ended)
    columns = (*names, *times, Column("sql"), Column("error", wide=not ended))
    count = plural(len(rows), "query", "queries")
    if not ended and (unread := sum(len(cluster.open_results(s)) for s in _servers(state))):
        count += f", and {plural(unread, 'open result')} that a client may still read (--ended)"
    table = Table(name="queries", columns=columns, rows=rows)
    return _report(state, "history" if ended else "queries", table, count)
