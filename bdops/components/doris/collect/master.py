"""What only the master knows: disks, tablets, repairs, loads, backups. Each raises BdopsError or KeyError."""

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
"""The ids of tablets are asked of so many databases at most: the master walks through all of one for that."""
LISTED_TRANSACTIONS = 2000
FIRST_DATABASES = 50
"""So many databases are asked for all their jobs before the others are asked for their restores."""
OPEN = "RunningTransactionNum"
NO_TABLETS = ("information_schema", "mysql")
NO_TIME = "there was no time to ask"
NO_ZONE = "the master tells no heartbeat of the last hours, so the zone of its times is not known"

JobParser = Callable[[JobKind, str, list[Row], tzinfo], list[Job]]


def read_disks(sql: SqlSession, backends: Iterable[Backend]) -> tuple[Disk, ...]:
    return tuple(parse.disk(row, be.id) for be in backends for row in sql.rows(f"SHOW PROC '/backends/{be.id}'"))


def read_recycle_bin(sql: SqlSession) -> RecycleBin | None:
    """None too where the release has no such statement: it only sharpens a hint."""
    try:
        return parse.recycle_bin(sql.rows("SHOW CATALOG RECYCLE BIN"))
    except Rejected:
        return None


def read_databases(sql: SqlSession, *, with_examples: bool) -> tuple[Database, ...]:
    """The health of tablets. `with_examples`: and ids of those that are not healthy."""
    found = parse.databases(sql.rows(*(f"SHOW PROC '{path}'" for path in HEALTH_PATHS)))
    wrong = sorted((db for db in found if db.counts), key=lambda db: "Unrecoverable" not in db.counts)
    listed = {
        db.id: parse.examples(row)
        for db in (wrong[:LISTED_DATABASES] if with_examples else ())
        for row in sql.rows(*(f"SHOW PROC '{path}/{db.id}'" for path in HEALTH_PATHS))
    }
    return tuple(replace(db, examples=listed.get(db.id, {})) for db in found)


def read_views(sql: SqlSession) -> tuple[View, ...]:
    """One question for each database, and one for each materialized view, while there is time."""
    found: list[View] = []
    for db in sql.rows("SHOW PROC '/dbs'"):
        name = parse.database_name(db)
        try:
            found.extend(() if name in NO_TABLETS else _views(sql, db["DbId"], name))
        except Rejected as e:
            found.append(View(name=f"{name}.*", error=e.message))
    return tuple(found)


def _views(sql: SqlSession, number: str, database: str) -> Iterator[View]:
    if sql.is_late:
        yield View(name=f"{database}.*", error=NO_TIME)
        return
    for table in sql.rows(f"SHOW PROC '/dbs/{number}'"):
        if table["Type"] == "MATERIALIZED_VIEW":
            untold = View(name=f"{database}.{table['TableName']}", error=NO_TIME)
            try:
                yield untold if sql.is_late else _view(sql, (database, table["TableName"]))
            except Rejected as e:
                yield replace(untold, error=e.message)


def _view(sql: SqlSession, names: tuple[str, str]) -> View:
    statement = f"SHOW REPLICA STATUS FROM {quoted(*names)}"
    return parse.view(".".join(names), sql.rows(f"ADMIN {statement}", statement))


def read_repairs(sql: SqlSession, zone: tzinfo | None, now: datetime) -> tuple[Repair, ...]:
    """What the scheduler has in hand, then what it ended in the last minutes, the newest last. 1,000 of each."""
    if zone is None:
        raise StateUnknown(NO_ZONE)
    waiting, running, ended = (
        sql.rows(f"SHOW PROC '/cluster_balance/{which}_tablets'") for which in ("pending", "running", "history")
    )
    ended.sort(key=lambda row: row["Finished"] or row["LstVisit"])
    return (*parse.repairs((*waiting, *running)), *parse.repairs(ended, zone, now - RECENT))


def read_moves(sql: SqlSession, zone: tzinfo | None, now: datetime) -> tuple[Repair, ...]:
    """The moves of the balance that have ended in the last minutes, well or not."""
    if zone is None:
        raise StateUnknown(NO_ZONE)
    ended = sql.rows("SHOW PROC '/cluster_balance/history_tablets'")
    return tuple(parse.repairs(ended, zone, now - RECENT, kind="BALANCE"))


def read_colocations(sql: SqlSession) -> tuple[Colocation, ...]:
    """With the BEs of each group, while there is time. A database in the recycle bin keeps its groups: not those."""
    groups = [parse.colocation(row) for row in sql.rows("SHOW PROC '/colocation_group'")]
    there = {"0", *(db["DbId"] for db in sql.rows("SHOW PROC '/dbs'"))} if groups else set()  # 0: of all databases
    groups = [group for group in groups if group.id.partition(".")[0] in there]
    return tuple(group if sql.is_late else _with_backends(sql, group) for group in groups)


def _with_backends(sql: SqlSession, group: Colocation) -> Colocation:
    try:
        return replace(group, backends=parse.bucket_backends(sql.rows(f"SHOW PROC '/colocation_group/{group.id}'")))
    except Rejected:
        return group


def read_table_replicas(sql: SqlSession, leaving: Collection[int] = ()) -> tuple[TableReplicas, ...]:
    """The replicas of every table that has tablets: three questions for each.

    `leaving`: the ids of BEs in a decommission. With any, each table takes up to five.
    """
    found = []
    for db in sql.rows("SHOW PROC '/dbs'"):
        for table in sql.rows(f"SHOW PROC '/dbs/{db['DbId']}'"):
            if table["Type"] in ("OLAP", "MATERIALIZED_VIEW"):
                path = f"/dbs/{db['DbId']}/{table['TableId']}"
                names = parse.database_name(db), table["TableName"]
                found.append(_table_replicas(sql, path, names, leaving, is_view=table["Type"] != "OLAP"))
    return tuple(spread for spread in found if spread)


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
        if temporary:  # They are left out unless they are named.
            named = ", ".join(quoted(row["PartitionName"]) for row in temporary)
            statements.append(f"{statements[0]} TEMPORARY PARTITION ({named})")
        rows = (row for statement in statements for row in sql.rows(f"ADMIN {statement}", statement))
        holders = tuple(dict.fromkeys(int(row["BackendId"]) for row in rows if int(row["ReplicaNum"])))
        on_leaving = tuple(n for n in holders if n in leaving) if leaving else None
        return replace(spread, backends=holders if has_few else None, leaving=on_leaving)
    except Rejected as e:
        return replace(spread, error=e.message)


def read_repositories(sql: SqlSession, names: Sequence[str], zone: tzinfo | None) -> tuple[Repository, ...]:
    """The newest backup in each. The FE lists the remote storage for it."""
    if zone is None:
        raise StateUnknown(NO_ZONE)
    found = []
    for name in names:
        try:
            found.append(parse.repository(name, sql.rows(f"SHOW SNAPSHOT ON {quoted(name)}"), zone))
        except Rejected as e:
            found.append(Repository(name=name, error=e.message))
    return tuple(found)


def read_commits(sql: SqlSession, zone: tzinfo | None) -> tuple[Commit, ...]:
    """Each database is asked: the count in the list of them leaves routine loads out in some releases."""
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
    """The busiest first: there may be no time for all. Since 2.0 the list ends in a row `Total`, with the id 0."""
    rows = sql.rows("SHOW PROC '/transactions'", *instead)
    return sorted((db for db in rows if db["DbId"] != "0"), key=lambda db: -_count(db, OPEN))


def _count(db: Row, column: str) -> int:
    return int(db.get(column) or 0)


def _transactions(sql: SqlSession, db: Row, which: str) -> list[Row]:
    """None of a database that was dropped meanwhile."""
    try:
        return sql.rows(f"SHOW PROC '/transactions/{db['DbId']}/{which}'")
    except Rejected:
        if all(database["DbId"] != db["DbId"] for database in _databases(sql)):
            return []
        raise


def read_routine_loads(sql: SqlSession, zone: tzinfo | None) -> tuple[RoutineLoad, ...]:
    """The list of all has no states: there is a question for each name, which covers all databases."""
    names = sorted({row["Name"] for row in sql.rows("SHOW PROC '/routine_loads'")})
    rows = [row for name in names for row in sql.rows(f"SHOW PROC {literal('/routine_loads/' + name)}")]
    return tuple(parse_jobs.routine_loads(rows, zone))


def read_quotas(sql: SqlSession) -> tuple[Quota, ...]:
    return tuple(quota for row in sql.rows("SHOW PROC '/dbs'") for quota in parse.quotas(row))


def read_loads(sql: SqlSession, zone: tzinfo | None, now: datetime) -> tuple[Loads, ...]:
    """An answer has up to 2,000 rows. So the busiest databases come first, and the others while there is time."""
    if zone is None:
        raise StateUnknown(NO_ZONE)
    found = []
    for db in _databases(sql):
        name = parse.database_name(db)
        if sql.is_late:
            found.append(Loads(database=name))
        elif name not in NO_TABLETS:
            # The count may leave routine loads out, but these do not stay open for long.
            running = [] if db.get(OPEN) == "0" else _transactions(sql, db, "running")
            found.append(parse_jobs.loads(name, running, _transactions(sql, db, "finished"), zone, now))
    return tuple(found)


def read_jobs(sql: SqlSession, zone: tzinfo | None, now: datetime, at_most: int | None) -> tuple[Job, ...]:
    """Eight short questions for each database, or for `at_most`: the busiest, then the largest, while there is time.

    The restores of all are asked for early, because the safety check needs them.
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
    capped = f"only {at_most} of {len(databases)} databases are asked: see `job_databases` in the inventory"
    for place, (number, name) in [*enumerate(names.items())][first:]:
        why = capped if at_most is not None and place >= at_most else NO_TIME
        restores = _query_jobs(sql, "restore", name, f"SHOW RESTORE FROM {quoted(name)}", parse_jobs.backup_jobs, zone)
        jobs[number] = [Job(kind="schema change", database=name, name="*", state=None, error=why), *restores]
    for number in [*names][first:at_most]:
        found = _jobs(sql, number, names[number], zone, partitioners)
        if sql.is_late:
            break
        jobs[number] = found
    # A database that was dropped meanwhile has answered with errors.
    if not sql.is_late and any(not job.state for found in jobs.values() for job in found):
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
    """A job may begin or end between two questions. So a table's state counts only if it is so before and after."""
    before = _locked_tables(sql, number)
    jobs = list(_listed_jobs(sql, number, name, zone, partitioners))
    left = {table: state for table, state in before.items() if not parse_jobs.has_active_job(jobs, table, state)}
    still = sorted(left.items() & _locked_tables(sql, number).items()) if left else []
    return [*jobs, *(Job(kind="table state", database=name, name=table, state=state) for table, state in still)]


def _locked_tables(sql: SqlSession, number: str) -> dict[str, str]:
    """Nothing where it is late, or the database is gone: its other questions then say so."""
    try:
        return {} if sql.is_late else parse_jobs.locked_tables(sql.rows(f"SHOW PROC '/dbs/{number}'"))
    except Rejected:
        return {}


def _listed_jobs(sql: SqlSession, number: str, name: str, zone: tzinfo, partitioners: JobParser) -> Iterator[Job]:
    """A database may be dropped meanwhile, and a cluster with shared storage may know no backups."""
    questions: dict[JobKind, tuple[str, JobParser]] = {
        "schema change": (f"SHOW PROC '/jobs/{number}/schema_change'", parse_jobs.alter_jobs),
        "rollup": (f"SHOW PROC '/jobs/{number}/rollup'", parse_jobs.alter_jobs),
        "index build": (f"SHOW BUILD INDEX FROM {quoted(name)}", parse_jobs.index_builds),
        "backup": (f"SHOW BACKUP FROM {quoted(name)}", parse_jobs.backup_jobs),
        "restore": (f"SHOW RESTORE FROM {quoted(name)}", parse_jobs.backup_jobs),
        "dynamic partition": (f"SHOW DYNAMIC PARTITION TABLES FROM {quoted(name)}", partitioners),
        "broker load": (f"SHOW LOAD FROM {quoted(name)} WHERE STATE = 'PENDING'", parse_jobs.waiting_loads),
    }
    for kind, (statement, jobs_of) in questions.items():
        yield from _query_jobs(sql, kind, name, statement, jobs_of, zone)


def _query_jobs(
    sql: SqlSession, kind: JobKind, name: str, statement: str, jobs_of: JobParser, zone: tzinfo
) -> Iterator[Job]:
    untold = Job(kind=kind, database=name, name="*", state=None, error=NO_TIME)
    try:
        yield from [untold] if sql.is_late else jobs_of(kind, name, sql.rows(statement), zone)
    except Rejected as e:
        if kind != "index build" or "Syntax error" not in e.message:  # There are none before 2.0.
            yield replace(untold, error=e.message)
