"""Reads a metastore's load: heap and connections from its host, the rest from its database."""

from __future__ import annotations

import re
import time
from collections import Counter
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from functools import partial
from typing import TYPE_CHECKING, Any

from bdops.collect.parallel import addresses_of, read_all
from bdops.components.hive.client import database, mysql
from bdops.components.hive.collect import parse
from bdops.components.hive.settings import METASTORE, Database, with_role
from bdops.components.hive.state import DatabaseLoad, DatabaseSession, Heap, Process
from bdops.core.model import Deployment, Instance
from bdops.core.timeouts import request_timeout

if TYPE_CHECKING:
    from bdops.transport.ssh.pool import SshPool

SSH_S = 4.0
"""The checks work without host data, so an unresponsive host must not use up their time."""
KEPT = 5
"""The number of top clients and longest statements that are kept."""
LONG_S = 10
POSTGRES_SESSIONS = f"""
SELECT pid, usename AS user, host(client_addr) AS address, state = 'active' AS runs, seconds,
       CASE WHEN datname = current_database() AND seconds >= {LONG_S} THEN query END AS sql,
       datname = current_database() AND application_name IS DISTINCT FROM 'bdops' AS uses_it,
       CASE WHEN NOT pg_is_in_recovery() THEN inet_server_port() END AS primary_port,
       pg_is_in_recovery() OR (SELECT setting = 'on' AND source IN ('configuration file', 'command line', 'database')
                               FROM pg_settings WHERE name = 'default_transaction_read_only') AS read_only,
       current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int AS most
FROM (
  SELECT *, extract(epoch FROM now() - CASE WHEN state = 'active' THEN query_start
                                            WHEN state LIKE 'idle in%' THEN state_change END)::int AS seconds
  FROM pg_stat_activity WHERE datid IS NOT NULL AND usesysid IS NOT NULL) sessions
"""
"""Every user sees all sessions, but the address and statement only of its own."""
MYSQL_SESSIONS = f"""
SELECT id AS pid, user AS "user", substring_index(host, ':', 1) AS address, 1 AS runs, time AS seconds,
       CASE WHEN db = database() AND command IN ('Query', 'Execute') AND time >= {LONG_S}
            THEN replace(left(info, 8000), '\\r', ' ') END AS "sql",
       db = database() AND id <> connection_id() AS uses_it,
       IF(concat(@@read_only) IN ('0', 'OFF'), @@port, NULL) AS primary_port,
       concat(@@read_only) NOT IN ('0', 'OFF') AS read_only,
       @@max_connections AS most
FROM information_schema.processlist WHERE host <> '' AND command <> 'Daemon'
"""
MYSQL_COUNTS = """
SHOW GLOBAL STATUS
WHERE variable_name IN ('Threads_connected', 'Connection_errors_max_connections', 'wsrep_cluster_size')
"""
"""These counters include all sessions. Without the PROCESS privilege, the process list has only our user's."""
_LITERAL = re.compile(r"'(?:[^'\\]|\\.|'')*'?")
_COLUMNS = re.compile(r"(?is)^\s*(SELECT)\s.{60,}?\s(FROM)\s")


def read_processes(deployment: Deployment, timeout_s: float, pool: SshPool | None) -> tuple[Process, ...]:
    """Read each metastore's process with one SSH command. A failure goes into the `error` field."""
    metastores = with_role(deployment, METASTORE)
    asked = [metastore for metastore in metastores if not metastore.host.ssh.none]
    values: Mapping[str, Process] = {}
    unread: Mapping[str, str] = {}
    if pool and asked:
        # A slow login continues after SSH_S, because other readers wait for the same connection.
        tasks = {instance.name: partial(_process, pool, instance, timeout_s) for instance in asked}
        results = read_all(tasks, timeout_s=min(timeout_s, request_timeout(SSH_S)))
        values, unread = results.values, results.unread
    return tuple(
        values.get(metastore.name)
        or Process(name=metastore.name, error=unread.get(metastore.name, "the inventory says `ssh: none`"))
        for metastore in metastores
    )


def _process(pool: SshPool, metastore: Instance, timeout_s: float) -> Process:
    from bdops.transport.listeners import read_listener

    addresses = {metastore.host.address}
    with suppress(OSError):
        addresses |= addresses_of(metastore.host.address)
    port = metastore.settings.port
    listener = read_listener(pool, metastore, port=port, addresses=addresses, word=METASTORE, timeout_s=timeout_s)
    return Process(
        name=metastore.name,
        pid=listener.pid,
        connections=sum(listener.peers.values()),
        half_closed=listener.half_closed,
        clients=dict(Counter(listener.peers).most_common(KEPT)),
        heap=Heap(**asdict(listener.collections)) if listener.collections else None,
        error=listener.unread_reason,
    )


def read_database_load(settings: Database | None, timeout_s: float) -> DatabaseLoad:
    """Read the database's sessions. Raises as `database.rows`."""
    if settings is None:
        return DatabaseLoad()
    if settings.kind != "mysql":
        return _with_use(settings, database.rows(settings, POSTGRES_SESSIONS, timeout_s=timeout_s), {})
    ends = time.monotonic() + timeout_s
    counts = {row["Variable_name"]: row["Value"] for row in mysql.rows(settings, MYSQL_COUNTS, timeout_s=timeout_s)}
    sessions = mysql.rows(settings, MYSQL_SESSIONS, timeout_s=max(0.1, ends - time.monotonic()))
    return _with_use(settings, sessions, counts)


def _with_use(settings: Database, sessions: Sequence[Mapping[str, Any]], counts: Mapping[str, int]) -> DatabaseLoad:
    return replace(
        load_of(sessions, counts),
        in_use=in_use(sessions, settings.tcp_port, counts),
        read_only=any(session["read_only"] for session in sessions),
        own_sessions=sum(bool(session["uses_it"]) and session["user"] == settings.user for session in sessions),
    )


def in_use(seen: Sequence[Mapping[str, Any]], port: int, counts: Mapping[str, int]) -> bool | None:
    """Return whether others use the database, or None if its sessions cannot show that."""
    if any(session["uses_it"] for session in seen):
        return True
    if counts.get("wsrep_cluster_size", 0) > 1:
        return None  # The metastores may use another member of this Galera cluster.
    # A standby has no metastore sessions, and a pooler on another port may have given bdops its only one.
    is_direct = any(session["primary_port"] == port for session in seen)
    return False if is_direct and len(seen) >= counts.get("Threads_connected", 0) else None


def load_of(sessions: Sequence[Mapping[str, Any]], counts: Mapping[str, int]) -> DatabaseLoad:
    """Summarize the session rows of either database, and MySQL's status counters."""
    clients = Counter(" from ".join(str(part) for part in (s["user"], s["address"]) if part) for s in sessions)
    # Metastores take turns at housekeeping with locks on AUX_TABLE, which they may hold or await indefinitely.
    long = [s for s in sessions if s["sql"] and "AUX_TABLE" not in str(s["sql"]).upper()]
    long.sort(key=lambda s: (not s["runs"], -s["seconds"]))
    return DatabaseLoad(
        connections=counts.get("Threads_connected", len(sessions)),
        most_connections=next((s["most"] for s in sessions), None),
        refused=counts.get("Connection_errors_max_connections"),
        clients=dict(clients.most_common(KEPT)),
        long_running=sum(bool(s["runs"]) for s in long),
        longest=tuple(
            DatabaseSession(
                pid=s["pid"],
                user=str(s["user"]),
                address=s["address"],
                is_idle=not s["runs"],
                elapsed_s=s["seconds"],
                sql=_gist(str(s["sql"])),
            )
            for s in long[:KEPT]
        ),
    )


def _gist(sql: str) -> str:
    """Shorten a statement: remove literals, which may be tokens, and long column lists, which would hide its tables."""
    return parse.one_line(_COLUMNS.sub(r"\1 ... \2 ", _LITERAL.sub("?", sql), count=1))
