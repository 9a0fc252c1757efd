"""Does the metastore's database answer, and does anything wait in it? Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.hive.checks import writes
from bdops.components.hive.checks.metastores import EVENTS, MANY_EVENTS, database_load
from bdops.components.hive.checks.verdicts import advised, remarked, verdict
from bdops.components.hive.facts import cluster
from bdops.components.hive.settings import METASTORE
from bdops.components.hive.state import HiveState
from bdops.components.hive.state_database import DatabaseLoad, TableWaits
from bdops.core.units import format_duration, format_list, plural

LOCK_WAIT = Threshold("lock_wait", "s", 10, 60)
CONNECTIONS = Threshold("connections", "%", 95, None)
_COPIED_RIGHTS = (
    "Is its column AUTHORIZER mostly Ranger's? Then HiveServer2 copies those rights there. To stop that, set "
    "`hive.privilege.synchronizer` to false and restart each HiveServer2: `information_schema` then misses changes of "
    "rights. Apache's 3.1 lacks that setting: raise `hive.privilege.synchronizer.interval`. "
    "The rows stay. Take a snapshot before you delete any: the others are real grants"
)
GROWING = {
    EVENTS: (
        MANY_EVENTS,
        (
            "Are its oldest events past `metastore.event.db.listener.timetolive`? Then the metastore's log says why "
            "cleaning fails. Replication and Impala read it: do not empty it by hand"
        ),
    ),
    "PARTITIONS": (5_000_000, "`bdops hive tables --problems` names the tables that have too many"),
    "PART_COL_STATS": (
        20_000_000,
        (
            "It has a row for each column of each partition. Does the database read all of it for each call on "
            "statistics? That is a fault of early builds of Hive 4 (HIVE-25580). Else drop partitions that nobody "
            "needs. Their data may go too"
        ),
    ),
    "TBL_PRIVS": (5_000_000, _COPIED_RIGHTS),
    "TBL_COL_PRIVS": (5_000_000, _COPIED_RIGHTS),
}
"""Tables of the metastore that grow: from how many rows on they are worth a look (a guess), and what to do."""
OWN_LOCK = (
    "The session is from a metastore's host. With `datanucleus.schema.autoCreateAll` a metastore can wait for itself: "
    "turn that off, and let `schematool` make the tables.\n"
    "- Else it may drop or alter very many partitions: its log says so.\n"
    "- `SELECT pg_terminate_backend(PID)` ends that session, and rolls its work back."
)
WHO_HOLDS = (
    "`sys.schema_table_lock_waits` names the holder (MariaDB: the plugin METADATA_LOCK_INFO): often an old "
    "transaction, or a dump that locks tables. `KILL` ends it, and rolls its work back.\n"
    "- `SHOW FULL PROCESSLIST` and `information_schema.INNODB_TRX` only give a guess: metastores keep harmless "
    "transactions open for long. Kill no session of `schematool`: its finished steps are not rolled back."
)
WHO_ALTERS = (
    "\n- All wait behind the ALTER TABLE. Is no upgrade running? Then a metastore or a client changes the tables by "
    "itself: turn `datanucleus.schema.autoCreateAll` off (before Hive 2: `datanucleus.autoCreateSchema`)."
)
WHO_PROBES = (
    "\n- DELETEME is a scratch table of each start of the metastore's code. Give clients `hive.metastore.uris`, "
    "so that they do not run that code. Before Hive 2, also set `datanucleus.fixedDatastore=true`."
)
OUR_LOGIN = (
    "This is about bdops' own login: see `database` of Hive in the inventory. Does the metastore log in as the same "
    "user? Then its log may have the same error: `bdops hive log FILE`."
)
NOT_IN_USE = (
    "Compare `database` of Hive in the inventory with `javax.jdo.option.ConnectionURL`. After a move or a restore, "
    "snapshots would save the old database. Another member of the same database cluster is fine."
)
NO_TABLES = (
    "Is it the database of `javax.jdo.option.ConnectionURL`? For a new Hive, `schematool -dbType TYPE -initSchema` "
    "makes the tables. Had it some? Then list them as the metastore's own user: bdops may only lack rights. "
    "Restore a snapshot only if DBS and TBLS are gone too."
)


def large_tables(state: HiveState) -> Iterator[str]:
    for table, rows in state.database.rows.items() if state.database else ():
        if table in GROWING and rows >= GROWING[table][0]:
            yield f"{table} has about {rows:,} rows, which can slow the metastore. {GROWING[table][1]}"


def judge_database(state: HiveState, limits: Limits) -> Verdict | None:
    found = _answers(state, limits)
    if not found or found.findings or not state.database:
        return found
    serves = any(not server.failure for server in cluster.servers(state, METASTORE))
    if serves and state.database_load and state.database_load.in_use is False:
        detail = "a metastore serves, and nobody is connected to the database that the inventory names"
        return replace(verdict([Finding(state.database.where or "", Severity.WARNING, detail)], ""), hint=NOT_IN_USE)
    part = database_load(state, state.database.where or "", limits[CONNECTIONS.name])
    good = remarked(
        "; ".join((found.summary, *part.said, *writes.limits_of(state))),
        (*_of_schemas(state.database.schemas), *large_tables(state), *part.remarks),
    )
    hints = {**dict(writes.faults(state, state.database.where or "")), **part.hints}
    found = verdict(hints, good, (*found.metrics, *part.metrics))
    return replace(found, hint=hints[found.findings[0]]) if found.findings else found


def _of_schemas(schemas: Mapping[str, bool]) -> Iterator[str]:
    if others := [name for name, is_read in schemas.items() if not is_read]:
        read = next((f"only those in {name}" for name, is_read in schemas.items() if is_read), "none")
        yield f"a metastore's tables are in {format_list(others, 3)}, and bdops reads {read}: see `database.schema`"


def _answers(state: HiveState, limits: Limits) -> Verdict | None:
    database, limit = state.database, limits[LOCK_WAIT.name]
    if not database or not database.where:
        return None
    metastores = cluster.servers(state, METASTORE)
    if database.failure:
        in_use = any(not m.failure for m in metastores)
        severity = Severity.UNKNOWN if database.failure == "ours" or in_use else Severity.CRITICAL
        detail = f"{database.error}" + ("; a metastore reaches it" if in_use else "")
        down = verdict([Finding(database.where, severity, detail)], "")
        return replace(down, hint=OUR_LOGIN) if database.failure == "ours" else advised(down)
    if not database.rows and not database.error and metastores and all(m.failure == "refused" for m in metastores):
        empty = Finding(database.where, Severity.CRITICAL, "bdops sees no table TXNS in it, and no metastore runs")
        return replace(verdict([empty], ""), hint=NO_TABLES)
    if not database.locks_read:
        return _waits_in_mysql(database.where, database.table_waits, state.database_load, limits)
    findings = [
        Finding(
            database.where,
            limit.severity(blocker.waited_s),
            f"its session {blocker.pid} "
            f"({', '.join(filter(None, (blocker.user, blocker.program, blocker.address)))}) holds a lock "
            f"that blocks {plural(blocker.waiting, 'other')}, for {format_duration(blocker.waited_s)} now",
        )
        for blocker in database.blockers
    ]
    longest = max((blocker.waited_s for blocker in database.blockers), default=0)
    good = "it answers, and nobody waits long for a lock"
    if any(not blocker.waited_s for blocker in database.blockers):
        good = "it answers. Sessions wait for a lock, and only a user with `pg_read_all_stats` sees for how long"
    found = verdict(findings, good, [limit.metric(round(longest))])
    hosts = {host for m in metastores for host in cluster.hosts_of(m)}
    first = max(database.blockers, key=lambda one: one.waited_s, default=None)
    is_own = first and first.address in hosts and "JDBC" in (first.program or "")
    return replace(found, hint=OWN_LOCK) if is_own else found


def _waits_in_mysql(where: str, waits: TableWaits | None, load: DatabaseLoad | None, limits: Limits) -> Verdict:
    if waits is None:
        return verdict([], "it answers; the locks of MySQL were not read")
    detail = f"a locked table holds up {plural(waits.sessions, 'session')}, for {format_duration(waits.longest_s)} now"
    found = verdict(
        [Finding(where, limits[LOCK_WAIT.name].severity(waits.longest_s), detail)],
        "it answers; no long wait for a table is seen (without PROCESS, only of this user). Row locks are not read",
    )
    is_probed = load and any("DELETEME" in (one.sql or "") for one in load.longest)
    hint = WHO_HOLDS + (WHO_ALTERS if waits.altering else "") + (WHO_PROBES if is_probed else "")
    return replace(found, hint=hint) if found.findings else found


CHECKS = (
    Check(
        "HIVE_DATABASE",
        judge_database,
        needs=("database",),
        uses=("servers", "database_load", "counters"),
        thresholds=(LOCK_WAIT, CONNECTIONS),
    ),
)
