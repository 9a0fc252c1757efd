"""Collect what only the master knows: disks, tablets, repairs, loads and jobs.

Functions raise BdopsError or KeyError.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime, tzinfo
from functools import partial

from bdops.components.doris.client.quoting import literal, quoted
from bdops.components.doris.client.sql import Rejected, Row, SqlSession
from bdops.components.doris.collect import parse, parse_jobs
from bdops.components.doris.facts import RECENT, SAFE_REPLICAS
from bdops.components.doris.state import (
    Backend,
    Colocation,
    Commit,
    Database,
    Disk,
    Job,
    JobKind,
    Loads,
    Quota,
    RecycleBin,
    Repair,
    Repository,
    RoutineLoad,
    TableReplicas,
    View,
)
from bdops.errors import StateUnknown

HEALTH_PATHS = ("/cluster_health/tablet_health", "/statistic")
LISTED_DATABASES = 20
"""Tablet IDs are read for at most this many databases, because the master scans a whole database for them."""
LISTED_TRANSACTIONS = 2000
FIRST_DATABASES = 50
"""All jobs of this many databases are read before the restores of the others."""
OPEN = "RunningTransactionNum"
NO_TABLETS = ("information_schema", "mysql")
NO_TIME = "there was no time to query it"
NO_ZONE = "the master reports no recent heartbeat, so its time zone is unknown"

JobParser = Callable[[JobKind, str, list[Row], tzinfo], list[Job]]


def read_disks(sql: SqlSession, backends: Iterable[Backend]) -> tuple[Disk, ...]:
    return tuple(parse.disk(row, be.id) for be in backends for row in sql.rows(f"SHOW PROC '/backends/{be.id}'"))


def read_recycle_bin(sql: SqlSession) -> RecycleBin | None:
    """Return None if the release lacks the statement. The recycle bin only refines advice."""
    try:
        return parse.recycle_bin(sql.rows("SHOW CATALOG RECYCLE BIN"))
    except Rejected:
        return None


def read_databases(sql: SqlSession, *, with_examples: bool) -> tuple[Database, ...]:
    """Read the tablet health of each database, optionally with the IDs of unhealthy tablets."""
    databases = parse.databases(sql.rows(*(f"SHOW PROC '{path}'" for path in HEALTH_PATHS)))
    unhealthy = sorted((db for db in databases if db.counts), key=lambda db: "Unrecoverable" not in db.counts)
    listed = {
        db.id: parse.examples(row)
        for db in (unhealthy[:LISTED_DATABASES] if with_examples else ())
        for row in sql.rows(*(f"SHOW PROC '{path}/{db.id}'" for path in HEALTH_PATHS))
    }
    return tuple(replace(db, examples=listed.get(db.id, {})) for db in databases)


def read_views(sql: SqlSession) -> tuple[View, ...]:
    """Run one query per database and one per materialized view, while there is time."""
    views: list[View] = []
    for db in sql.rows("SHOW PROC '/dbs'"):
        name = parse.database_name(db)
        try:
            views.extend(() if name in NO_TABLETS else _views(sql, db["DbId"], name))
        except Rejected as e:
            views.append(View(name=f"{name}.*", error=e.message))
    return tuple(views)


def _views(sql: SqlSession, number: str, database: str) -> Iterator[View]:
    if sql.is_late:
        yield View(name=f"{database}.*", error=NO_TIME)
        return
    for table in sql.rows(f"SHOW PROC '/dbs/{number}'"):
        if table["Type"] == "MATERIALIZED_VIEW":
            unread = View(name=f"{database}.{table['TableName']}", error=NO_TIME)
            try:
                yield unread if sql.is_late else _view(sql, (database, table["TableName"]))
            except Rejected as e:
                yield replace(unread, error=e.message)


def _view(sql: SqlSession, names: tuple[str, str]) -> View:
    statement = f"SHOW REPLICA STATUS FROM {quoted(*names)}"
    return parse.view(".".join(names), sql.rows(f"ADMIN {statement}", statement))


def read_repairs(sql: SqlSession, zone: tzinfo | None, now: datetime) -> tuple[Repair, ...]:
    """Return the scheduler's current tasks, then its recent ones, the newest last. Doris lists 1,000 of each."""
    if zone is None:
        raise StateUnknown(NO_ZONE)
    waiting, running, ended = (
        sql.rows(f"SHOW PROC '/cluster_balance/{which}_tablets'") for which in ("pending", "running", "history")
    )
    ended.sort(key=lambda row: row["Finished"] or row["LstVisit"])
    return (*parse.repairs((*waiting, *running)), *parse.repairs(ended, zone, now - RECENT))


def read_moves(sql: SqlSession, zone: tzinfo | None, now: datetime) -> tuple[Repair, ...]:
    """Return the balancer's recently ended tasks, successful or not."""
    if zone is None:
        raise StateUnknown(NO_ZONE)
    ended = sql.rows("SHOW PROC '/cluster_balance/history_tablets'")
    return tuple(parse.repairs(ended, zone, now - RECENT, kind="BALANCE"))


def read_colocations(sql: SqlSession) -> tuple[Colocation, ...]:
    """Read the colocation groups, and their BEs while there is time. Groups of dropped databases are omitted."""
    groups = [parse.colocation(row) for row in sql.rows("SHOW PROC '/colocation_group'")]
    database_ids = (
        {"0", *(db["DbId"] for db in sql.rows("SHOW PROC '/dbs'"))} if groups else set()
    )  # 0: of all databases
    groups = [group for group in groups if group.id.partition(".")[0] in database_ids]
    return tuple(group if sql.is_late else _with_backends(sql, group) for group in groups)


def _with_backends(sql: SqlSession, group: Colocation) -> Colocation:
    try:
        return replace(group, backends=parse.bucket_backends(sql.rows(f"SHOW PROC '/colocation_group/{group.id}'")))
    except Rejected:
        return group


def read_table_replicas(sql: SqlSession, leaving: Collection[int] = ()) -> tuple[TableReplicas, ...]:
    """Read the replication of every table, with three queries each.

    If `leaving` has the IDs of decommissioning BEs, a table takes up to five queries.
    """
    tables = []
    for db in sql.rows("SHOW PROC '/dbs'"):
        for table in sql.rows(f"SHOW PROC '/dbs/{db['DbId']}'"):
            if table["Type"] in ("OLAP", "MATERIALIZED_VIEW"):
                path = f"/dbs/{db['DbId']}/{table['TableId']}"
                names = parse.database_name(db), table["TableName"]
                tables.append(_table_replicas(sql, path, names, leaving, is_view=table["Type"] != "OLAP"))
    return tuple(spread for spread in tables if spread)


def _table_replicas(
    sql: SqlSession, path: str, names: tuple[str, str], leaving: Collection[int], *, is_view: bool
) -> TableReplicas | None:
    spread = TableReplicas(table=".".join(names))
    try:
        temporary = sql.rows(f"SHOW PROC '{path}/temp_partitions'")
        partitions = [*sql.rows(f"SHOW PROC '{path}/partitions'"), *temporary]
        if not (replicas := [int(row["ReplicationNum"]) for row in partitions]):
            return None
        if is_view:
            spread = replace(spread, unhealthy=_view(sql, names).unhealthy)
        elif min(replicas) >= SAFE_REPLICAS:
            spread = replace(
                spread, loads_need=parse.min_load_replicas(sql.rows(f"SHOW CREATE TABLE {quoted(*names)}"))
            )
        by_group = parse.replicas_by_group(partitions)
        spread = replace(spread, replicas=min(replicas), most_replicas=max(replicas), by_group=by_group)
        has_few = min(replicas) < SAFE_REPLICAS
        if not has_few and not leaving:
            return spread
        statements = [f"SHOW REPLICA DISTRIBUTION FROM {quoted(*names)}"]
        if temporary:  # Temporary partitions are omitted unless they are named.
            named = ", ".join(quoted(row["PartitionName"]) for row in temporary)
            statements.append(f"{statements[0]} TEMPORARY PARTITION ({named})")
        rows = (row for statement in statements for row in sql.rows(f"ADMIN {statement}", statement))
        holders = tuple(dict.fromkeys(int(row["BackendId"]) for row in rows if int(row["ReplicaNum"])))
        on_leaving = tuple(n for n in holders if n in leaving) if leaving else None
        return replace(spread, backends=holders if has_few else None, leaving=on_leaving)
    except Rejected as e:
        return replace(spread, error=e.message)


def read_repositories(sql: SqlSession, names: Sequence[str], zone: tzinfo | None) -> tuple[Repository, ...]:
    """Read the newest backup in each repository. The FE lists the remote storage for that."""
    if zone is None:
        raise StateUnknown(NO_ZONE)
    repositories = []
    for name in names:
        try:
            repositories.append(parse.repository(name, sql.rows(f"SHOW SNAPSHOT ON {quoted(name)}"), zone))
        except Rejected as e:
            repositories.append(Repository(name=name, error=e.message))
    return tuple(repositories)


def read_commits(sql: SqlSession, zone: tzinfo | None) -> tuple[Commit, ...]:
    """Query every database, because the overview's count omits routine loads in some releases."""
    if zone is None:
        raise StateUnknown(NO_ZONE)
    return tuple(filter(None, (_oldest_commit(sql, db, zone) for db in _databases(sql))))


def _oldest_commit(sql: SqlSession, db: Row, zone: tzinfo) -> Commit | None:
    name, running = parse.database_name(db), _transactions(sql, db, "running")
    commit = parse_jobs.oldest_commit(name, running, zone)
    if commit is None and len(running) >= LISTED_TRANSACTIONS:
        raise StateUnknown(f"the master lists only the newest {LISTED_TRANSACTIONS:,} running loads of {name}")
    return commit


def _databases(sql: SqlSession, *instead: str) -> list[Row]:
    """List the databases, the busiest first. Since 2.0 the list ends with a `Total` row whose ID is 0."""
    rows = sql.rows("SHOW PROC '/transactions'", *instead)
    return sorted((db for db in rows if db["DbId"] != "0"), key=lambda db: -_count(db, OPEN))


def _count(db: Row, column: str) -> int:
    return int(db.get(column) or 0)


def _transactions(sql: SqlSession, db: Row, which: str) -> list[Row]:
    """Return no rows for a database that was just dropped."""
    try:
        return sql.rows(f"SHOW PROC '/transactions/{db['DbId']}/{which}'")
    except Rejected:
        if all(database["DbId"] != db["DbId"] for database in _databases(sql)):
            return []
        raise


def read_routine_loads(sql: SqlSession, zone: tzinfo | None) -> tuple[RoutineLoad, ...]:
    """The overview has no states, so each job name needs a query. It covers all databases."""
    names = sorted({row["Name"] for row in sql.rows("SHOW PROC '/routine_loads'")})
    rows = [row for name in names for row in sql.rows(f"SHOW PROC {literal('/routine_loads/' + name)}")]
    return tuple(parse_jobs.routine_loads(rows, zone))


def read_quotas(sql: SqlSession) -> tuple[Quota, ...]:
    return tuple(quota for row in sql.rows("SHOW PROC '/dbs'") for quota in parse.quotas(row))


def read_loads(sql: SqlSession, zone: tzinfo | None, now: datetime) -> tuple[Loads, ...]:
    """Read the busiest databases first, and the others while there is time. A result has up to 2,000 rows."""
    if zone is None:
        raise StateUnknown(NO_ZONE)
    loads = []
    for db in _databases(sql):
        name = parse.database_name(db)
        if sql.is_late:
            loads.append(Loads(database=name))
        elif name not in NO_TABLETS:
            # The count may leave routine loads out, but these do not stay open for long.
            running = [] if db.get(OPEN) == "0" else _transactions(sql, db, "running")
            loads.append(parse_jobs.loads(name, running, _transactions(sql, db, "finished"), zone, now))
    return tuple(loads)


def read_jobs(sql: SqlSession, zone: tzinfo | None, now: datetime, at_most: int | None) -> tuple[Job, ...]:
    """Read the jobs of up to `at_most` databases while there is time: the busiest first, then the largest.

    The restores of all databases are read early, because the safety check needs them.
    """
    if zone is None:
        raise StateUnknown(NO_ZONE)
    databases = _job_databases(sql)
    first = min(FIRST_DATABASES, len(databases) if at_most is None else at_most)
    if len(databases) > first:
        replicas = {db["DbId"]: _count(db, "ReplicaCount") for db in sql.rows("SHOW PROC '/dbs'")}
        databases.sort(key=lambda db: (not _count(db, OPEN), -replicas.get(db["DbId"], 0)))
    names = {db["DbId"]: parse.database_name(db) for db in databases}
    partitioners = partial(parse_jobs.partition_jobs, now=now, java_zone=_java_zone(sql))
    jobs = {number: _jobs(sql, number, names[number], zone, partitioners) for number in [*names][:first]}
    capped = f"only {at_most} of {len(databases)} databases are queried: see `job_databases` in the inventory"
    for position, (number, name) in [*enumerate(names.items())][first:]:
        reason = capped if at_most is not None and position >= at_most else NO_TIME
        restores = _query_jobs(sql, "restore", name, f"SHOW RESTORE FROM {quoted(name)}", parse_jobs.backup_jobs, zone)
        jobs[number] = [Job(kind="schema change", database=name, name="*", state=None, error=reason), *restores]
    for number in [*names][first:at_most]:
        database_jobs = _jobs(sql, number, names[number], zone, partitioners)
        if sql.is_late:
            break
        jobs[number] = database_jobs
    # A database that was dropped meanwhile has answered with errors.
    if not sql.is_late and any(not job.state for database_jobs in jobs.values() for job in database_jobs):
        jobs = {number: jobs[number] for number in jobs.keys() & {db["DbId"] for db in _job_databases(sql)}}
    return tuple(job for number in names for job in jobs.get(number, ()))


def _job_databases(sql: SqlSession) -> list[Row]:
    """A cluster with shared storage lists no transactions."""
    return [db for db in _databases(sql, "SHOW PROC '/dbs'") if parse.database_name(db) not in NO_TABLETS]


def _java_zone(sql: SqlSession) -> tzinfo | None:
    try:
        return parse.configured_zone(sql.rows("SHOW VARIABLES LIKE 'system_time_zone'"))
    except Rejected:
        return None


def _jobs(sql: SqlSession, number: str, name: str, zone: tzinfo, partitioners: JobParser) -> list[Job]:
    """A job may begin or end between two queries, so a table's state counts only if it holds before and after."""
    before = _locked_tables(sql, number)
    jobs = list(_listed_jobs(sql, number, name, zone, partitioners))
    left = {table: state for table, state in before.items() if not parse_jobs.has_active_job(jobs, table, state)}
    still = sorted(left.items() & _locked_tables(sql, number).items()) if left else []
    return [*jobs, *(Job(kind="table state", database=name, name=table, state=state) for table, state in still)]


def _locked_tables(sql: SqlSession, number: str) -> dict[str, str]:
    """Return nothing if time is up or the database is gone. The other queries then report that."""
    try:
        return {} if sql.is_late else parse_jobs.locked_tables(sql.rows(f"SHOW PROC '/dbs/{number}'"))
    except Rejected:
        return {}


def _listed_jobs(sql: SqlSession, number: str, name: str, zone: tzinfo, partitioners: JobParser) -> Iterator[Job]:
    """The database may just have been dropped, and a cluster with shared storage may not support backups."""
    queries: dict[JobKind, tuple[str, JobParser]] = {
        "schema change": (f"SHOW PROC '/jobs/{number}/schema_change'", parse_jobs.alter_jobs),
        "rollup": (f"SHOW PROC '/jobs/{number}/rollup'", parse_jobs.alter_jobs),
        "index build": (f"SHOW BUILD INDEX FROM {quoted(name)}", parse_jobs.index_builds),
        "backup": (f"SHOW BACKUP FROM {quoted(name)}", parse_jobs.backup_jobs),
        "restore": (f"SHOW RESTORE FROM {quoted(name)}", parse_jobs.backup_jobs),
        "dynamic partition": (f"SHOW DYNAMIC PARTITION TABLES FROM {quoted(name)}", partitioners),
        "broker load": (f"SHOW LOAD FROM {quoted(name)} WHERE STATE = 'PENDING'", parse_jobs.waiting_loads),
    }
    for kind, (statement, parser) in queries.items():
        yield from _query_jobs(sql, kind, name, statement, parser, zone)


def _query_jobs(
    sql: SqlSession, kind: JobKind, name: str, statement: str, parser: JobParser, zone: tzinfo
) -> Iterator[Job]:
    unread = Job(kind=kind, database=name, name="*", state=None, error=NO_TIME)
    try:
        yield from [unread] if sql.is_late else parser(kind, name, sql.rows(statement), zone)
    except Rejected as e:
        if kind != "index build" or "Syntax error" not in e.message:  # There are none before 2.0.
            yield replace(unread, error=e.message)
