"""Collects the state from Hive's servers, its database and ZooKeeper in parallel. Failures become part of the state."""

from __future__ import annotations

import socket
import statistics
import time
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager, nullcontext, suppress
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from typing import TYPE_CHECKING, Any

from bdops.collect.parallel import addresses_of, read_all
from bdops.components.hive.client import database, mysql, protocol_probe
from bdops.components.hive.client.discovery import read_discovery, read_locks
from bdops.components.hive.client.metastore import CallFailed, Metastore, thrift_types
from bdops.components.hive.client.server import Server as Connection
from bdops.components.hive.collect import parse
from bdops.components.hive.collect.ids import read_counters, read_disagreements, read_schema_versions
from bdops.components.hive.collect.metastore_load import read_database_load, read_processes
from bdops.components.hive.collect.site_files import read_site_files
from bdops.components.hive.collect.web import read_web
from bdops.components.hive.facts.cluster import METASTORE_CONF, lock_namespaces
from bdops.components.hive.settings import METASTORE, SERVER, Database, with_role
from bdops.components.hive.state import Blocker, DatabaseState, ExpectedServer, Failure, HiveState, Server, TableWaits
from bdops.core.model import Deployment, Instance, is_ip
from bdops.core.timeouts import request_timeout
from bdops.errors import BdopsError, ConfigError, NotAuthorised
from bdops.snapshots.status import read_snapshots
from bdops.transport.http_errors import NoConnection, TimedOut, TlsFailed
from bdops.transport.kerberos.login import host_names

if TYPE_CHECKING:
    from bdops.transport.ssh.pool import SshPool

CANARIES = 3
TABLES_S = 4.0
"""The timeout for reading a metastore table, which blocks while the table is locked."""
NO_TOKEN = "metastore to setup impersonation"
FIRST_SHARE = 0.7
"""The share of the timeout for probing servers. The rest is for queries to a metastore that has answered."""
TXN_TABLES = ("txns", "txn_components", "completed_txn_components", "txn_to_write_id")
COUNTED = (*TXN_TABLES, "notification_log", "partitions", "part_col_stats", "tbl_privs", "tbl_col_privs")
UPDATED = ("sequence_table", "next_txn_id", "next_lock_id", "next_write_id", "next_compaction_queue_id")
QUEUES = ("txns", "txn_components", "hive_locks", "compaction_queue")
"""Hive deletes rows from these tables. Elsewhere DELETE may be denied on purpose, so that nobody drops a table."""
WRITTEN = (*TXN_TABLES, *UPDATED, *QUEUES, "tbls", "sds", "columns_v2", "partitions")
DENIED = f"""
WITH needed AS (
  SELECT oid, unnest(CASE WHEN relkind = 'S' THEN ARRAY['USAGE']
                          WHEN lower(relname) IN {UPDATED} THEN ARRAY['SELECT', 'UPDATE']
                          WHEN lower(relname) IN {QUEUES} THEN ARRAY['SELECT', 'INSERT', 'UPDATE', 'DELETE']
                          ELSE ARRAY['SELECT', 'INSERT'] END) AS act
  FROM pg_class WHERE (relkind = 'r' AND lower(relname) IN {WRITTEN} OR relname = 'TXNS_TXN_ID_seq')
    AND pg_table_is_visible(oid)),
rights AS (
  SELECT act || ' ON ' || oid::regclass AS what,
         bool_or(CASE WHEN act = 'USAGE' THEN has_sequence_privilege(usesysid, oid, 'USAGE, UPDATE')
                      WHEN act = 'DELETE' THEN has_table_privilege(usesysid, oid, act)
                      ELSE has_any_column_privilege(usesysid, oid, act) END) AS given
  FROM needed, (SELECT DISTINCT usesysid FROM pg_stat_activity
                WHERE datname = current_database() AND application_name LIKE '%JDBC%') roles
  GROUP BY 1)
SELECT CASE WHEN bool_or(given AND what ~ '^(INSERT|UPDATE)')
            THEN json_agg(what ORDER BY what) FILTER (WHERE NOT given) END FROM rights
"""
"""Finds missing privileges. Roles without any write privilege are treated as readers."""
DATABASE_FACTS = f"""
SELECT
  (SELECT json_object_agg(upper(s.relname), coalesce(nullif(s.n_live_tup, 0), greatest(c.reltuples::bigint, 0)))
   FROM pg_stat_user_tables s JOIN pg_class c ON c.oid = s.relid
   WHERE lower(s.relname) IN {COUNTED} AND pg_table_is_visible(c.oid)) AS rows,
  (SELECT json_object_agg(nspname, pg_table_is_visible(c.oid))
   FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE relname = 'DBS') AS schemas,
  (SELECT json_agg(b) FROM (
     SELECT holder.pid, holder.usename AS user, nullif(holder.application_name, '') AS program,
            host(holder.client_addr) AS address, count(*) AS waiting,
            coalesce(extract(epoch FROM now() - min(since)), 0) AS waited_s
     FROM (SELECT a.pid, coalesce((to_json(l) ->> 'waitstart')::timestamptz, a.query_start) AS since
           FROM pg_locks l JOIN pg_stat_activity a USING (pid)
           WHERE NOT l.granted AND a.datname = current_database() AND NOT EXISTS (
             SELECT FROM pg_locks own JOIN pg_class c ON c.oid = own.relation
             WHERE own.pid = l.pid AND lower(relname) = 'aux_table' AND coalesce(l.relation, c.oid) = c.oid)) waiter
     JOIN pg_stat_activity holder ON holder.pid = ANY (pg_blocking_pids(waiter.pid))
     WHERE cardinality(pg_blocking_pids(holder.pid)) = 0
     GROUP BY 1, 2, 3, 4) b) AS blockers,
  (SELECT CASE WHEN bool_and(NOT rolcanlogin OR coalesce(rolvaliduntil < now(), false)) THEN json_agg(rolname) END
   FROM pg_roles WHERE oid IN (
     SELECT usesysid FROM pg_stat_activity WHERE datname = current_database() AND application_name LIKE '%JDBC%')
  ) AS locked_out,
  ({DENIED}) AS denied
"""
"""This query takes no lock. Waits on AUX_TABLE are normal, because metastores use it to take turns at housekeeping.

Every user can read pg_locks. It has the start of a wait from PostgreSQL 14. Older versions need `pg_read_all_stats`.
"""
MYSQL_ROWS = f"""
SELECT upper(table_name) AS name, coalesce(table_rows, 0) AS n FROM information_schema.tables
WHERE table_schema = database() AND lower(table_name) IN {COUNTED}
"""
MYSQL_WAITS = """
SELECT count(*) AS sessions, count(CASE WHEN info LIKE 'ALTER TABLE%' THEN 1 END) AS altering,
       coalesce(max(greatest(time, 0)), 0) AS longest_s
FROM information_schema.processlist
WHERE db = database() AND (state LIKE 'Waiting for %lock' OR state = 'Waiting for table flush')
"""


def read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> HiveState:
    """Implement `bdops.plugin.component.ReadState`. Raises ConfigError if the `hive` extra is not installed."""
    thrift_types()
    until = time.monotonic() + timeout_s
    with _pool(deployment, readings) as pool:
        return _state(deployment, max(until - time.monotonic(), timeout_s / 2), readings, pool)


def _pool(deployment: Deployment, readings: frozenset[str] | None) -> AbstractContextManager[SshPool | None]:
    """Open an SSH pool only if a host must be read, because paramiko is slow to import."""
    asked = {
        "processes": with_role(deployment, METASTORE),
        "site_files": [instance for instance in deployment.instances if instance.settings.site_file],
    }
    if all(
        instance.host.ssh.none for name in asked if readings is None or name in readings for instance in asked[name]
    ):
        return nullcontext()
    from bdops.transport.ssh.pool import SshPool

    return SshPool(instance.host for instance in deployment.instances)


def _state(
    deployment: Deployment, timeout_s: float, readings: frozenset[str] | None, pool: SshPool | None
) -> HiveState:
    until = time.monotonic() + timeout_s
    state = _probe_servers(deployment, timeout_s * FIRST_SHARE, readings, pool)
    left_s = until - time.monotonic()
    tasks = _database_and_lock_tasks(deployment, state, left_s)
    pairs = zip(deployment.instances, state.servers or (), strict=True)
    serving = [instance for instance, server in pairs if server.role == METASTORE and not server.failure]
    if serving[1:]:
        tasks["apart"] = partial(read_disagreements, serving, left_s)
    unread = dict(state.unread)
    if serving:
        tasks |= {name: partial(read, serving[0], left_s) for name, read in ACID.items()}
    else:
        unread |= dict.fromkeys(_selected(ACID, readings), _why_no_metastore(state))
    results = read_all(_selected(tasks, readings), timeout_s=left_s)
    return replace(state, unread={**unread, **results.unread}, **results.values)


def _selected(tasks: Mapping[str, Any], readings: frozenset[str] | None) -> dict[str, Any]:
    return {name: task for name, task in tasks.items() if readings is None or name in readings}


def _probe_servers(
    deployment: Deployment, timeout_s: float, readings: frozenset[str] | None, pool: SshPool | None
) -> HiveState:
    """Read the servers, and everything else that does not depend on their answers."""
    settings, each_s = deployment.settings, timeout_s * 0.9
    independent = _selected(
        {
            "discovery": partial(read_discovery, settings, each_s),
            "database": partial(read_database, settings.database, each_s),
            "database_load": partial(read_database_load, settings.database, each_s),
            "processes": partial(read_processes, deployment, each_s, pool),
            "site_files": partial(read_site_files, deployment, each_s, pool),
            "backups": partial(read_snapshots, deployment, timeout_s=each_s),
        },
        readings,
    )
    results = read_all(
        {
            **independent,
            **{f"names {i.name}": partial(names_of, i) for i in deployment.instances},
            **{f"canary {i.name}": partial(_canary, i, each_s) for i in deployment.instances},
            **{f"web {i.name}": partial(read_web, i, each_s) for i in with_role(deployment, SERVER)},
        },
        timeout_s=timeout_s,
    )

    def server(instance: Instance) -> Server:
        name, role = instance.name, METASTORE if METASTORE in instance.roles else SERVER
        values, unread = results.values, results.unread
        failure = "silent" if f"canary {name}" in results.late else "error"
        canary = values.get(f"canary {name}") or {"failure": failure, "error": unread[f"canary {name}"]}
        web = values.get(f"web {name}") or {"web_error": unread.get(f"web {name}")}
        names = values.get(f"names {name}") or _with_port(instance, {instance.host.name, instance.host.address})
        return Server(name=name, role=role, names=names, **canary, **web)  # type: ignore[arg-type]

    return HiveState(
        cluster=deployment.cluster,
        taken_at=datetime.now(UTC),
        expected=tuple(ExpectedServer(name=i.name, host=i.host.name, rack=i.host.rack) for i in deployment.instances),
        servers=attribute_impersonation_errors(tuple(map(server, deployment.instances))),
        unread={name: results.unread[name] for name in independent if name in results.unread},
        **{name: results.values[name] for name in independent if name in results.values},
    )


def _database_and_lock_tasks(deployment: Deployment, state: HiveState, left_s: float) -> dict[str, Callable[[], Any]]:
    settings = deployment.settings
    tasks: dict[str, Callable[[], Any]] = {}
    if settings.zookeeper and (namespaces := lock_namespaces(state)):
        tasks["zookeeper_locks"] = partial(read_locks, settings, namespaces, left_s * 0.9)
    if state.database and state.database.rows:
        limit_s = min(left_s * 0.9, request_timeout(TABLES_S))
        tasks["counters"] = partial(read_counters, settings.database, limit_s)
        tasks["schema_versions"] = partial(read_schema_versions, settings.database, limit_s)
    return tasks


def _why_no_metastore(state: HiveState) -> str:
    metastores = [server for server in state.servers or () if server.role == METASTORE]
    if any(metastore.failure == "ours" for metastore in metastores):
        return "bdops could not log in to any metastore"
    return "no metastore serves" if metastores else "the inventory has no metastore"


def attribute_impersonation_errors(servers: tuple[Server, ...]) -> tuple[Server, ...]:
    """Attribute an impersonation error to our login if the metastores are up. HiveServer2 words both cases alike."""
    metastores = [s for s in servers if s.role == METASTORE]
    if not metastores or any(s.failure not in (None, "ours") for s in metastores):
        return servers
    doubt = "`hadoop.proxyuser.*` of the metastores may exclude bdops' user, or its own login there fails"
    return tuple(
        replace(s, failure="ours", error=f"{s.error}: {doubt}") if NO_TOKEN in (s.error or "") else s for s in servers
    )


def names_of(instance: Instance) -> tuple[str, ...]:
    """Return each `host:port` by which ZooKeeper or other servers' settings may refer to the instance."""
    host = instance.host
    names = {host.name, host.address, *host_names(host.address, instance.settings.server_name)}
    if not is_ip(host.address):
        with suppress(OSError):
            names |= addresses_of(host.address)
    return _with_port(instance, names)


def _with_port(instance: Instance, names: set[str]) -> tuple[str, ...]:
    return tuple(sorted({f"{name.lower()}:{instance.settings.port}" for name in names}))


def failure_of(error: BdopsError) -> Failure:
    if isinstance(error, NotAuthorised | ConfigError | TlsFailed) or error.code == protocol_probe.CODE:
        return "ours"
    if (error.code or "").startswith("KERBEROS_"):  # Without a ticket, the server was never contacted.
        return "ours"
    if isinstance(error, NoConnection):
        return "refused" if isinstance(error.cause, ConnectionRefusedError) else "silent"
    return "silent" if isinstance(error, TimedOut) else "error"


def is_refused(instance: Instance, timeout_s: float) -> bool:
    """Return whether the instance's port refuses connections."""
    try:
        socket.create_connection((instance.host.address, instance.settings.port), timeout_s).close()
    except OSError as e:
        return isinstance(e, ConnectionRefusedError)
    return False


def _ms(call: Callable[[], object]) -> float:
    began = time.monotonic()
    call()
    return round((time.monotonic() - began) * 1000, 1)


def _canary(instance: Instance, timeout_s: float) -> dict[str, Any]:
    """Return the fields of a Server that come from its client port."""
    try:
        if METASTORE in instance.roles:
            return _probe_metastore(instance, timeout_s)
        with Connection(instance, timeout_s=timeout_s) as connection:
            return {"canary_ms": _ms(connection.list_default_database), "version": connection.version()}
    except BdopsError as e:
        return {"failure": failure_of(e), "error": parse.one_line(e.message)}


def _probe_metastore(instance: Instance, timeout_s: float) -> dict[str, Any]:
    enough, ends = time.monotonic() + timeout_s / 3, time.monotonic() + timeout_s
    with Metastore(instance, timeout_s=timeout_s) as metastore:

        def optional_call(name: str, *args: str) -> str | None:
            with suppress(CallFailed):  # Older versions lack some calls, and hide some settings.
                return str(metastore.call(name, *args))
            return None

        times: list[float] = []
        while not times or (len(times) < CANARIES and time.monotonic() < enough):
            times.append(_ms(partial(metastore.call, "get_all_databases")))
        # Hive 2 logs an error for any other name.
        keys = [key for key in METASTORE_CONF if key.startswith("hive.") or not metastore.before_3]
        result_fields = {
            "canary_ms": statistics.median(times),
            "version": "2.x or older" if metastore.before_3 else optional_call("getVersion"),
        }
        conf = {}
        for key in keys:
            if time.monotonic() + max(times) / 1000 > ends:  # A slow metastore must not be reported as down.
                return result_fields | {"conf_is_late": True}
            conf[key] = optional_call("get_config_value", key, "")
        return result_fields | {"conf": {key: value for key, value in conf.items() if value}}


def read_database(settings: Database | None, timeout_s: float) -> DatabaseState:
    if settings is None:
        return DatabaseState()
    where = f"{settings.where}/{settings.name}"
    try:
        if settings.kind == "mysql":
            ends = time.monotonic() + timeout_s
            rows = {row["name"]: row["n"] for row in mysql.rows(settings, MYSQL_ROWS, timeout_s=timeout_s)}
            waits = _table_waits(settings, (ends - time.monotonic()) / 2)
            return DatabaseState(where=where, rows=rows, locks_read=False, table_waits=waits)
        (facts,) = database.rows(settings, DATABASE_FACTS, timeout_s=timeout_s)
    except BdopsError as e:
        return DatabaseState(where=where, failure="ours" if failure_of(e) == "ours" else "error", error=e.message)
    blockers = tuple(Blocker(**entry) for entry in facts["blockers"] or ())
    return DatabaseState(
        where=where,
        user=settings.user,
        rows=facts["rows"] or {},
        schemas=facts["schemas"] or {},
        blockers=blockers,
        denied=tuple(facts["denied"] or ()),
        locked_out=tuple(facts["locked_out"] or ()),
    )


def _table_waits(settings: Database, timeout_s: float) -> TableWaits | None:
    if timeout_s <= 0:  # The first query used up the time.
        return None
    try:
        return next((TableWaits(**row) for row in mysql.rows(settings, MYSQL_WAITS, timeout_s=timeout_s)), None)
    except BdopsError:
        return None


def _transactions(instance: Instance, timeout_s: float) -> Any:
    with Metastore(instance, timeout_s=timeout_s) as metastore:
        return parse.transactions(metastore.call("get_open_txns_info"))


def _compactions(instance: Instance, timeout_s: float) -> Any:
    with Metastore(instance, timeout_s=timeout_s) as metastore:
        return parse.compactions(metastore.call("show_compact", thrift_types().ShowCompactRequest()).compacts)


def _locks(instance: Instance, timeout_s: float) -> Any:
    with Metastore(instance, timeout_s=timeout_s) as metastore:
        return parse.locks(metastore.call("show_locks", thrift_types().ShowLocksRequest()).locks)


ACID = {"transactions": _transactions, "locks": _locks, "compactions": _compactions}
