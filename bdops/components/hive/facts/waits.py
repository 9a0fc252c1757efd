"""Derives what statements wait for, and whether transactions and compaction workers are still alive."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import datetime
from functools import cache, partial

from bdops.checks.advice import Advice
from bdops.components.hive.advisor.tables.statements import quoted
from bdops.components.hive.facts import cluster, stages
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import Compaction, HiveState, Lock, Query, Server, Transaction, ZooKeeperLock
from bdops.core.indexes import per_state
from bdops.core.units import format_duration

FOR_A_LOCK, MAYBE_FOR_A_LOCK = "waiting for a lock", "may wait for a lock"
SAME_START_S = 60
"""A transaction begins with its statement or compaction, give or take clock skew and collection time."""
USUAL_TXN_TIMEOUT_S = 300
OVERDUE_S = 600
_OF_METADATA = re.compile(
    r"\s*(?:(?:CREATE|ALTER)\s+(?:EXTERNAL\s+)?(?:TABLE|DATABASE|SCHEMA)"
    r"|DROP|MSCK|SHOW|DESC|DESCRIBE|GRANT|REVOKE|TRUNCATE(?!.*\bCOLUMNS\b))\b",
    re.IGNORECASE,
)
_WRITES = re.compile(r"\s*(?:INSERT|LOAD|ALTER|DROP|TRUNCATE|LOCK)\b(?:(?!\bSELECT\b).)*", re.IGNORECASE | re.DOTALL)
"""Matches the part of a statement that names what it writes."""
_WITH_A_JOB = re.compile(r"\b(?:SELECT|AS\s+WITH|CONCATENATE|COMPACT|ARCHIVE|EXECUTE|STATISTICS)\b", re.IGNORECASE)


def age_s(state: HiveState, at: datetime | None) -> float:
    """Return the seconds since a moment, or 0 if the moment is unknown."""
    return max(0.0, (state.taken_at - at).total_seconds()) if at else 0.0


def transaction_of(state: HiveState, lock: Lock) -> Transaction | None:
    """Return the lock's transaction, or None if it is not among the oldest open ones."""
    return _transactions_by_id(state).get(lock.transaction)


@per_state
def _transactions_by_id(state: HiveState) -> dict[int | None, Transaction]:
    return {transaction.id: transaction for transaction in (state.transactions.oldest if state.transactions else ())}


def silent_s(state: HiveState, holder: Lock | Transaction) -> float:
    """Return the time since the last heartbeat, or 0 if that is unknown or within `hive.txn.timeout`."""
    if isinstance(holder, Lock):
        holder = transaction_of(state, holder) or holder
    if (since_s := age_s(state, holder.heard_at)) <= USUAL_TXN_TIMEOUT_S:
        return 0
    timeouts = (cluster.duration_setting(m, cluster.TXN_TIMEOUT, "s") for m in cluster.servers(state, METASTORE))
    return since_s if all(since_s > (limit or 0) for limit in timeouts) else 0


def lock_named(lock: Lock) -> str:
    ids = [f"{kind} {id}" for kind, id in (("transaction", lock.transaction), ("query", lock.query)) if id]
    owner = f" ({', '.join(ids)})" if ids else ""
    user = f" of {lock.user}" if lock.user else ""
    host = f" on {lock.host}" if lock.host else ""
    return f"lock {lock.id}{owner}{user}{host}"


def zookeeper_lock_named(state: HiveState, lock: ZooKeeperLock) -> str:
    owner = "from LOCK TABLE" if lock.by_hand else f"of {lock.query or 'a statement'}"
    kind = "a shared" if lock.only_reads else "an exclusive"
    on = f" on {partition}" if (partition := _partition_of(lock)) else ""
    return f"{kind} lock in ZooKeeper {owner}{on}, held for {format_duration(age_s(state, lock.acquired_at))}"


def _partition_of(lock: ZooKeeperLock) -> str:
    return "/".join(name for name in lock.znode.split("/") if "=" in name)


def left_in_zookeeper(state: HiveState) -> list[ZooKeeperLock]:
    """Return the table locks that are ten minutes old and belong to no running statement, exclusive locks first."""
    running = {q.id for s in state.servers or () for q in s.queries or () if q.runs}
    old = (lock for lock in state.zookeeper_locks or () if age_s(state, lock.acquired_at) >= OVERDUE_S)
    ownerless = (lock for lock in old if "." in lock.table and lock.query not in running)
    return sorted(ownerless, key=lambda lock: (lock.only_reads, lock.acquired_at))


def show_locks(lock: ZooKeeperLock) -> str:
    """Return the statement that lists this lock. The form for a table omits locks on its partitions."""
    names = [name if re.fullmatch(r"\w+", name, re.ASCII) else quoted(name) for name in lock.table.split(".", 1)]
    target = f"DATABASE {names[0]}" if _partition_of(lock) else ".".join(names)
    return f"SHOW LOCKS {target} EXTENDED"


def _words(sql: str) -> set[str]:
    return set(re.findall(r"\w+", sql.lower()))


def zookeeper_blocker(state: HiveState, query: Query) -> ZooKeeperLock | None:
    """Return the oldest ZooKeeper lock that the statement may be waiting for. Readers do not block each other.

    A statement that waits for a partition already holds its table's lock, and so does one that works on another
    partition. Only the stage distinguishes them: a statement starts no task until it has all its locks.
    """
    if query.state != "RUNNING" or query.stage in ("compiling", "executing"):
        return None
    locks, words = state.zookeeper_locks or (), _words(query.sql)
    written = _words(match[0]) if (match := _WRITES.match(query.sql)) else set()
    own = [lock for lock in locks if lock.query == query.id]
    tables, objects = {lock.table for lock in own}, {lock.znode.rpartition("/")[0] for lock in own}

    def may_block(lock: ZooKeeperLock) -> bool:
        lacks_it = lock.table not in tables or (query.stage and lock.znode.rpartition("/")[0] not in objects)
        return bool(lacks_it) and lock.table.partition(".")[2] in (written if lock.only_reads else words)

    return min(filter(may_block, locks), key=lambda lock: lock.acquired_at, default=None)


def asked_lock(state: HiveState, query: Query) -> Lock | None:
    """Return the statement's pending metastore lock. A lock without a query ID is matched by user and table."""
    if query.state != "RUNNING" or query.stage in ("compiling", "executing"):
        return None
    words = _words(query.sql)

    def fits(lock: Lock) -> bool:
        if lock.query:
            return lock.query == query.id
        return lock.user == query.user and lock.table.split(".")[-1] in words

    # All components of a lock wait, including the one on the database, but only one names its blocker.
    asked = (lock for lock in state.locks or () if lock.waits and fits(lock))
    return min(asked, key=lambda lock: (not lock.query, not lock.blocked_by), default=None)


def by_stage(state: HiveState, server: Server) -> dict[str, list[Query]]:
    """Extend `stages.by_stage` with the statements that wait for a lock. Only a lock's query ID proves a wait."""
    staged = {FOR_A_LOCK: [], MAYBE_FOR_A_LOCK: [], **stages.by_stage(server)}
    for stage in (stages.RUNNING, stages.FOR_A_THREAD):
        queries, staged[stage] = staged[stage], []
        for query in queries:
            lock, is_ready = asked_lock(state, query), (stage, query.stage) == (stages.RUNNING, "compiled")
            may_wait = is_ready and (lock or zookeeper_blocker(state, query))
            staged[FOR_A_LOCK if lock and lock.query else MAYBE_FOR_A_LOCK if may_wait else stage].append(query)
    return staged


def may_wait_for_lock(state: HiveState, query: Query) -> bool:
    return bool(asked_lock(state, query) or zookeeper_blocker(state, query))


def has_no_job(query: Query) -> bool:
    """Return whether the statement certainly works only on metadata and directories."""
    return bool(_OF_METADATA.match(query.sql)) and not _WITH_A_JOB.search(query.sql)


def worker_of(state: HiveState, compaction: Compaction) -> Server | None:
    """Return the server that runs a compaction, if exactly one server on the worker's host can."""
    return _worker_finder(state)((compaction.worker or "").rpartition("-")[0])


@per_state
def _worker_finder(state: HiveState) -> Callable[[str], Server | None]:
    return cache(partial(_worker_on, state))


def _worker_on(state: HiveState, host: str) -> Server | None:
    worker_roles = {m.conf.get(cluster.WORKERS_IN, METASTORE) for m in cluster.servers(state, METASTORE) if m.conf}
    candidates = [
        s
        for s in cluster.servers(state, SERVER if "hs2" in worker_roles else METASTORE)
        if any(cluster.has_address(s, f"{host}:{name.rpartition(':')[2]}") for name in s.names)
    ]
    return candidates[0] if len(candidates) == 1 and worker_roles else None


def lost_worker(state: HiveState, compaction: Compaction) -> Advice | None:
    """Return the evidence that nobody will finish a compaction whose state is `working`."""
    if server := worker_of(state, compaction):
        if server.failure == "refused":
            return Advice("hive.compaction.worker_down", compaction=compaction.name, server=server.short)
        uptime_s = server.metrics.uptime_s
        if uptime_s is not None and uptime_s + SAME_START_S < age_s(state, compaction.started_at):
            return Advice("hive.compaction.worker_restarted", compaction=compaction.name, server=server.short)
    return _lost_transaction(state, compaction)


def _lost_transaction(state: HiveState, compaction: Compaction) -> Advice | None:
    """Detect a lost worker by its transaction. This needs no host name, which often differs inside a container."""
    transactions, txn, name = state.transactions, compaction.transaction, compaction.name
    if not transactions or not txn or age_s(state, compaction.started_at) <= USUAL_TXN_TIMEOUT_S:
        return None
    if transaction := _transactions_by_id(state).get(txn):
        age = silent_s(state, transaction)
        return Advice("hive.compaction.worker_no_heartbeat", compaction=name, txn=txn, age=age) if age else None
    would_be_listed = transactions.open == len(transactions.oldest) or any(t.id > txn for t in transactions.oldest)
    return Advice("hive.compaction.worker_transaction_ended", compaction=name, txn=txn) if would_be_listed else None
