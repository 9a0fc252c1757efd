"""The check of the metastore database: reachability, lock waits, connections and writability."""

from __future__ import annotations

import re
from collections.abc import Iterator

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.hive.checks import writes
from bdops.components.hive.checks.verdicts import SQL_SHOWN, diagnose_connection_error, diagnosed_verdict, verdict
from bdops.components.hive.facts import cluster
from bdops.components.hive.settings import METASTORE
from bdops.components.hive.state import DatabaseLoad, DatabaseSession, DatabaseState, HiveState, TableWaits
from bdops.core.units import format_duration, plural

LOCK_WAIT = Threshold("lock_wait", "s", 10, 60)
CONNECTIONS = Threshold("connections", "%", 95, None)
BUSY_PERCENT = 80
"""This share of connections is only a notice, because pools keep their connections open and the count is steady."""
LONG_IDLE_S = 600
EVENTS_TABLE = "NOTIFICATION_LOG"
GROWING_TABLES = {
    EVENTS_TABLE: 5_000_000,
    "PARTITIONS": 5_000_000,
    "PART_COL_STATS": 20_000_000,
    "TBL_PRIVS": 5_000_000,
    "TBL_COL_PRIVS": 5_000_000,
}
"""Metastore tables that grow, with the estimated row count at which each gets a notice."""
_READS_PARTITIONS = re.compile(r"(?i)\bfrom \S*\b(?:PARTITIONS|PARTITION_(?:PARAMS|KEY_VALS)|PART_COL_STATS)\b")


def check_database(state: HiveState, limits: Limits) -> Verdict | None:
    database = state.database
    if not database or not (where := database.where):
        return None
    if unavailable := _unavailable(state, database, where):
        return unavailable
    locks = _lock_waits(state, database, where, limits[LOCK_WAIT.name])
    if locks.findings:
        return locks
    load = state.database_load
    if load and load.in_use is False and _any_metastore_is_up(state):
        finding = Finding(where, Severity.WARNING, "a metastore is up, but nobody is connected to this database")
        return verdict([finding], advice=[Advice("hive.database.not_in_use")])
    diagnoses = {finding: [advice] for finding, advice in writes.problems(state, where)}
    metrics = list(locks.metrics)
    if load and (share := _connection_share(load)) is not None:
        limit = limits[CONNECTIONS.name]
        finding = Finding(where, limit.severity(share), "; ".join((_connection_usage(state), *_top_clients(load))))
        diagnoses[finding] = [Advice("hive.database.connections", percent=share)]
        metrics.append(limit.metric(round(share)))
    summary = "; ".join((locks.summary, _connection_usage(state), *writes.coverage_gaps(state)))
    return diagnosed_verdict(diagnoses, summary, metrics, notices=_notices(state, database))


def _any_metastore_is_up(state: HiveState) -> bool:
    return any(not metastore.failure for metastore in cluster.servers(state, METASTORE))


def _unavailable(state: HiveState, database: DatabaseState, where: str) -> Verdict | None:
    if database.failure:
        is_in_use, is_our_login = _any_metastore_is_up(state), database.failure == "ours"
        severity = Severity.UNKNOWN if is_our_login or is_in_use else Severity.CRITICAL
        detail = f"{database.error}; a metastore still reaches it" if is_in_use else f"{database.error}"
        advice = Advice("hive.database.login_failed") if is_our_login else diagnose_connection_error(database.error)
        return verdict([Finding(where, severity, detail)], advice=[advice])
    failures = {metastore.failure for metastore in cluster.servers(state, METASTORE)}
    if not database.rows and not database.error and failures == {"refused"}:
        finding = Finding(where, Severity.CRITICAL, "no TXNS table is visible, and no metastore is running")
        return verdict([finding], advice=[Advice("hive.database.no_tables")])
    return None


def _lock_waits(state: HiveState, database: DatabaseState, where: str, limit: Threshold) -> Verdict:
    if not database.locks_read:
        return _mysql_table_waits(database.table_waits, where, limit)
    findings = [
        Finding(
            where,
            limit.severity(blocker.waited_s),
            f"session {blocker.pid} ({', '.join(filter(None, (blocker.user, blocker.program, blocker.address)))}) "
            f"has blocked {plural(blocker.waiting, 'other')} for {format_duration(blocker.waited_s)}",
        )
        for blocker in database.blockers
    ]
    summary = "reachable, with no long lock waits"
    if any(not blocker.waited_s for blocker in database.blockers):
        summary = "reachable; sessions wait for a lock, and reading the duration needs `pg_read_all_stats`"
    longest_s = max((blocker.waited_s for blocker in database.blockers), default=0)
    return verdict(findings, summary, [limit.metric(round(longest_s))], advice=[_diagnose_blocker(state, database)])


def _diagnose_blocker(state: HiveState, database: DatabaseState) -> Advice | None:
    if not (blocker := max(database.blockers, key=lambda blocker: blocker.waited_s, default=None)):
        return None
    hosts = {host for metastore in cluster.servers(state, METASTORE) for host in cluster.hosts_of(metastore)}
    if blocker.address in hosts and "JDBC" in (blocker.program or ""):
        return Advice("hive.database.blocked_by_metastore", pid=blocker.pid)
    return Advice("hive.database.blocked_by_session", pid=blocker.pid)


def _mysql_table_waits(waits: TableWaits | None, where: str, limit: Threshold) -> Verdict:
    if waits is None:
        return Verdict("reachable; MySQL locks not read")
    detail = f"a table lock has blocked {plural(waits.sessions, 'session')} for {format_duration(waits.longest_s)}"
    return verdict(
        [Finding(where, limit.severity(waits.longest_s), detail)],
        "reachable, with no long table lock waits (row locks are not read; other users' sessions need PROCESS)",
        advice=[Advice("hive.database.table_locked"), Advice("hive.database.altering") if waits.altering else None],
    )


def _connection_share(load: DatabaseLoad) -> float | None:
    if load.connections is None or not load.most_connections:
        return None
    return 100 * load.connections / load.most_connections


def _connection_usage(state: HiveState) -> str:
    load = state.database_load
    if not load or _connection_share(load) is None:
        return f"connections and statements not read ({state.unread.get('database_load', 'not in the state')})"
    return f"{load.connections} of {load.most_connections} connections are in use"


def _top_clients(load: DatabaseLoad) -> list[str]:
    return [f"{count} by {client}" for client, count in sorted(load.clients.items(), key=lambda pair: -pair[1])[:3]]


def _notices(state: HiveState, database: DatabaseState) -> Iterator[Advice | None]:
    if unread := [schema for schema, is_read in database.schemas.items() if not is_read]:
        yield Advice("hive.database.other_schemas", schemas=unread)
    yield from large_tables(state)
    load = state.database_load
    if not load or (share := _connection_share(load)) is None:
        return
    if share >= BUSY_PERCENT:
        yield Advice("hive.database.connections", percent=share)
    yield diagnose_long_statement(load)
    if idle := next(
        (session for session in load.longest if session.is_idle and session.elapsed_s >= LONG_IDLE_S), None
    ):
        yield Advice("hive.database.idle_in_transaction", session=_session_name(idle), age=idle.elapsed_s)
    if load.refused:
        yield Advice("hive.database.refused_connections", count=load.refused)


def large_tables(state: HiveState) -> Iterator[Advice]:
    """Yield a notice for each metastore table that is large enough to slow the metastore."""
    for table, rows in state.database.rows.items() if state.database else ():
        if table not in GROWING_TABLES or rows < GROWING_TABLES[table]:
            continue
        if table == EVENTS_TABLE:
            yield Advice("hive.database.many_events", rows=rows)
        elif table.endswith("_PRIVS"):
            yield Advice("hive.database.many_privileges", table=table, rows=rows)
        else:
            yield Advice("hive.database.many_partitions", table=table, rows=rows)


def diagnose_long_statement(load: DatabaseLoad | None) -> Advice | None:
    """Diagnose the longest-running statement in the database. A good plan does not help a call for all partitions."""
    running = [session for session in load.longest if not session.is_idle] if load else []
    if not (longest := max(running, key=lambda session: session.elapsed_s, default=None)):
        return None
    session, age_s, sql = _session_name(longest), longest.elapsed_s, longest.sql[:SQL_SHOWN]
    if _READS_PARTITIONS.search(longest.sql):
        return Advice("hive.database.long_partition_query", session=session, age=age_s)
    return Advice("hive.database.long_statement", session=session, age=age_s, sql=sql)


def _session_name(session: DatabaseSession) -> str:
    return f"{session.pid} ({', '.join(filter(None, (session.user, session.address)))})"


CHECKS = (
    Check(
        "HIVE_DATABASE",
        check_database,
        needs=("database",),
        uses=("servers", "database_load", "counters"),
        thresholds=(LOCK_WAIT, CONNECTIONS),
    ),
)
