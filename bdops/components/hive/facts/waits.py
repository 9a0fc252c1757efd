"""What a statement waits for, and whose a transaction or a compaction is, as far as a state shows it. Pure."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import datetime
from functools import cache, partial

from bdops.components.hive.facts import cluster, stages
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import Compaction, HiveState, Lock, Query, Server, Transaction, ZooKeeperLock
from bdops.components.hive.tables.statements import quoted
from bdops.core.indexes import per_state
from bdops.core.shell import command
from bdops.core.units import format_duration, format_list

FOR_A_LOCK, MAYBE_FOR_A_LOCK = "waiting for a lock", "may wait for a lock"
HANDED_ON = "The initiator gives it to another worker after `hive.compactor.worker.timeout` (a day)"
SAME_START_S = 60
"""A transaction begins with its statement or compaction; clocks and readings are a little apart."""
USUAL_TXN_TIMEOUT_S = 300
OVERDUE_S = 600
_OF_METADATA = re.compile(
    r"\s*(?:(?:CREATE|ALTER)\s+(?:EXTERNAL\s+)?(?:TABLE|DATABASE|SCHEMA)"
    r"|DROP|MSCK|SHOW|DESC|DESCRIBE|GRANT|REVOKE|TRUNCATE(?!.*\bCOLUMNS\b))\b",
    re.IGNORECASE,
)
_WRITES = re.compile(r"\s*(?:INSERT|LOAD|ALTER|DROP|TRUNCATE|LOCK)\b(?:(?!\bSELECT\b).)*", re.IGNORECASE | re.DOTALL)
"""The part of a statement that names what it writes."""
_WITH_A_JOB = re.compile(r"\b(?:SELECT|AS\s+WITH|CONCATENATE|COMPACT|ARCHIVE|EXECUTE|STATISTICS)\b", re.IGNORECASE)
AFTER_ABORT = "An abort does not stop its statement, or undo writes to tables that are not transactional."


def age_s(state: HiveState, at: datetime | None) -> float:
    """The seconds since a moment; 0 for one that is not told."""
    return max(0.0, (state.taken_at - at).total_seconds()) if at else 0.0


def transaction_of(state: HiveState, lock: Lock) -> Transaction | None:
    """None also where it is not among the oldest."""
    return _transactions_by_id(state).get(lock.transaction)


@per_state
def _transactions_by_id(state: HiveState) -> dict[int | None, Transaction]:
    return {transaction.id: transaction for transaction in (state.transactions.oldest if state.transactions else ())}


def silent_s(state: HiveState, one: Lock | Transaction) -> float:
    """For how long it has had no heartbeat; 0 within `hive.txn.timeout`, and where that is not told."""
    if isinstance(one, Lock):
        one = transaction_of(state, one) or one
    if (since_s := age_s(state, one.heard_at)) <= USUAL_TXN_TIMEOUT_S:
        return 0
    timeouts = (cluster.seconds_of(m, cluster.TXN_TIMEOUT, "s") for m in cluster.servers(state, METASTORE))
    return since_s if all(since_s > (limit or 0) for limit in timeouts) else 0


def why_not_ended(state: HiveState) -> str:
    """Why the metastores have left a transaction or a lock that has no heartbeat."""
    switches = {
        (key, m.conf.get(key, "").lower())
        for m in cluster.servers(state, METASTORE)
        for key in [cluster.HOUSEKEEPING if {cluster.HOUSEKEEPING, cluster.CLEANER} & {*m.conf} else cluster.INITIATOR]
    }
    if {value for _, value in switches} == {"false"}:
        return (
            f"No metastore ends it, as `{min(switches)[0]}` is off in all. "
            "Read `bdops docs HIVE_LOCKS` before you set it."
        )
    return (
        f"The metastore should have ended it after `{cluster.TXN_TIMEOUT}`. It does so only with "
        f"`{cluster.HOUSEKEEPING}` (before Hive 4: `{cluster.INITIATOR}`). "
        "Those start other chores too: read `bdops docs HIVE_LOCKS` first."
    )


def lock_named(lock: Lock) -> str:
    known = [f"{kind} {id}" for kind, id in (("transaction", lock.transaction), ("query", lock.query)) if id]
    whose = f" ({', '.join(known)})" if known else ""
    user = f" of {lock.user}" if lock.user else ""
    host = f" on {lock.host}" if lock.host else ""
    return f"lock {lock.id}{whose}{user}{host}"


def zookeeper_lock_named(state: HiveState, lock: ZooKeeperLock) -> str:
    whose = "from LOCK TABLE" if lock.by_hand else f"of {lock.query or 'a statement'}"
    kind = "a shared" if lock.only_reads else "an exclusive"
    on = f" on {partition}" if (partition := _partition_of(lock)) else ""
    return f"{kind} lock in ZooKeeper {whose}{on}, held for {format_duration(age_s(state, lock.acquired_at))}"


def _partition_of(lock: ZooKeeperLock) -> str:
    return "/".join(name for name in lock.znode.split("/") if "=" in name)


def left_in_zookeeper(state: HiveState) -> list[ZooKeeperLock]:
    """The locks on tables that are ten minutes old, and of no statement that runs. Exclusive ones first."""
    at_work = {q.id for s in state.servers or () for q in s.queries or () if q.runs}
    old = (lock for lock in state.zookeeper_locks or () if age_s(state, lock.acquired_at) >= OVERDUE_S)
    left = (lock for lock in old if "." in lock.table and lock.query not in at_work)
    return sorted(left, key=lambda lock: (lock.only_reads, lock.acquired_at))


def whose_lock(lock: ZooKeeperLock) -> str:
    """Without UNLOCK: its statement may run in a client that bdops does not see, such as Hive's CLI."""
    return f"`{show_locks(lock)}` shows whose it is. If that work is over, `bdops docs HIVE_LOCKS` says how to end it"


def show_locks(lock: ZooKeeperLock) -> str:
    """The statement that shows it. That for a table leaves out its partitions."""
    names = [name if re.fullmatch(r"\w+", name, re.ASCII) else quoted(name) for name in lock.table.split(".", 1)]
    of = f"DATABASE {names[0]}" if _partition_of(lock) else ".".join(names)
    return f"SHOW LOCKS {of} EXTENDED"


def _words(sql: str) -> set[str]:
    return set(re.findall(r"\w+", sql.lower()))


def zookeeper_blocker(state: HiveState, query: Query) -> ZooKeeperLock | None:
    """The oldest lock for which it may wait. Readers do not wait for each other.

    Who waits for a partition has the lock of its table already. So has one that works on another partition: only
    its stage tells them apart, as a statement begins no task before it has all its locks.
    """
    if query.state != "RUNNING" or query.stage in ("compiling", "executing"):
        return None
    locks, words = state.zookeeper_locks or (), _words(query.sql)
    written = _words(found[0]) if (found := _WRITES.match(query.sql)) else set()
    own = [lock for lock in locks if lock.query == query.id]
    tables, objects = {lock.table for lock in own}, {lock.znode.rpartition("/")[0] for lock in own}

    def may_block(lock: ZooKeeperLock) -> bool:
        lacks_it = lock.table not in tables or (query.stage and lock.znode.rpartition("/")[0] not in objects)
        return bool(lacks_it) and lock.table.partition(".")[2] in (written if lock.only_reads else words)

    return min(filter(may_block, locks), key=lambda lock: lock.acquired_at, default=None)


def asked_lock(state: HiveState, query: Query) -> Lock | None:
    """Its lock in the metastore that is not granted. Where a lock names no statement, its user and table must do."""
    if query.state != "RUNNING" or query.stage in ("compiling", "executing"):
        return None
    words = _words(query.sql)

    def fits(lock: Lock) -> bool:
        if lock.query:
            return lock.query == query.id
        return lock.user == query.user and lock.table.split(".")[-1] in words

    # All parts of a lock wait, also that on the database. Only one says for whom.
    asked = (lock for lock in state.locks or () if lock.waits and fits(lock))
    return min(asked, key=lambda lock: (not lock.query, not lock.blocked_by), default=None)


def by_stage(state: HiveState, server: Server) -> dict[str, list[Query]]:
    """As `stages.by_stage`, with those apart that wait for a lock. Only a lock that names its statement proves it."""
    found = {FOR_A_LOCK: [], MAYBE_FOR_A_LOCK: [], **stages.by_stage(server)}
    for stage in (stages.RUNNING, stages.FOR_A_THREAD):
        queries, found[stage] = found[stage], []
        for query in queries:
            lock, is_ready = asked_lock(state, query), (stage, query.stage) == (stages.RUNNING, "compiled")
            may_wait = is_ready and (lock or zookeeper_blocker(state, query))
            found[FOR_A_LOCK if lock and lock.query else MAYBE_FOR_A_LOCK if may_wait else stage].append(query)
    return found


def behind_a_lock(state: HiveState, query: Query) -> str | None:
    """The lock for which it waits or may wait, and what to do."""
    if lock := asked_lock(state, query):
        ahead = next((f", behind {lock_named(one)}" for one in state.locks or () if one.id == lock.blocked_by), "")
        return (
            f"{'It' if lock.query else 'Its user'} waits for a lock on {lock.table}{ahead}. `SHOW LOCKS` in Hive "
            "shows who holds it: let that statement end. If that cannot wait, kill it: a write may stay half done."
        )
    if held := zookeeper_blocker(state, query):
        return (
            f"It may wait for {held.table}, which has {zookeeper_lock_named(state, held)}. "
            f"`{show_locks(held)}` in Hive shows that statement."
        )
    return None


def has_no_job(query: Query) -> bool:
    """Whether it surely works on metadata and folders alone."""
    return bool(_OF_METADATA.match(query.sql)) and not _WITH_A_JOB.search(query.sql)


def behind_the_pool(server: Server) -> str | None:
    """A statement that waits for a session of Tez counts as running, and has no application in YARN."""
    queues = [name for name in server.conf.get(cluster.TEZ_QUEUES, "").split(",") if name.strip()]
    size = len(queues) * (cluster.number(server, cluster.TEZ_SESSIONS) or 0)
    # One that waits for a lock, or only fetches, has begun no task.
    running = sum(q.stage != "compiled" and not has_no_job(q) for q in stages.by_stage(server)[stages.RUNNING])
    if server.conf.get(cluster.TEZ_POOL, "").lower() != "true" or not 0 < size < running:
        return None
    return (
        f"{running} statements run there, and its pool of Tez sessions has {size}: the others may wait for one. "
        f"Raise `{cluster.TEZ_SESSIONS}` if YARN has room."
    )


def _statement_of(state: HiveState, transaction: Transaction) -> str | None:
    """By its locks. Time and user only give a guess: who waits for a transaction often began right after it."""
    open_s = age_s(state, transaction.started_at)
    told = {lock.query: lock.transaction for lock in state.locks or () if lock.query}
    every = [(server, query) for server in cluster.servers(state, SERVER) for query in server.queries or ()]
    if is_sure := transaction.id in told.values():
        found = [(server, query) for server, query in every if told.get(query.id) == transaction.id]
    else:
        alike = (pair for pair in every if pair[1].user == transaction.user and pair[1].id not in told)
        found = [(server, query) for server, query in alike if abs((query.elapsed_s or 0) - open_s) < SAME_START_S]
    if not found:
        return None
    if found[1:]:
        return f"It may be of {format_list((query.id for _, query in found), 2)}. `SHOW LOCKS` names its statement."
    server, query = found[0]
    step = f"Let it end, or `{command('bdops hive kill', query.id)}`" if query.runs else "Have its client close it"
    said = f"{query.id} on {server.short}, which is {query.state}"
    return f"It is of {said}. {step}." if is_sure else f"It began with {said}. Does `SHOW LOCKS` agree? {step}."


def owner_of(state: HiveState, transaction: Transaction) -> str | None:
    """Its statement, or a compaction that began at the same time, and what to do about that."""
    if statement := _statement_of(state, transaction):
        return statement
    if its := next(
        (compaction for compaction in state.compactions or () if compaction.transaction == transaction.id), None
    ):
        if lost := lost_worker(state, its):
            return f"It is of the compaction of {its.name}, whose worker seems to be gone: {lost}. {HANDED_ON}."
        return f"It is of the compaction of {its.name}, and ends with that: see HIVE_COMPACTION_AGE."
    if silent := silent_s(state, transaction):
        return (
            f"It has had no heartbeat for {format_duration(silent)}. "
            "Leave it if replication has opened it (REPL_TXN_MAP), or a compaction still works in it.\n"
            "- A wrong clock looks the same. Does its heartbeat in `SHOW TRANSACTIONS` stand still for "
            f"`{cluster.TXN_TIMEOUT}`? Then its client has probably died. "
            f"`ABORT TRANSACTIONS {transaction.id}` ends it, and its work is lost.\n"
            f"- {AFTER_ABORT}\n"
            f"- {why_not_ended(state)}"
        )
    if id := next(
        (lock.query for lock in state.locks or () if lock.query and lock.transaction == transaction.id), None
    ):
        return f"It is of {id}, which no HiveServer2 lists as open. Ask {transaction.user} on {transaction.host}."
    if cluster.compacts_without_transactions(state):
        return None
    open_s = age_s(state, transaction.started_at)
    locked = {lock.table for lock in state.locks or () if lock.transaction == transaction.id}
    compactions = [compaction for compaction in state.compactions or () if not locked or compaction.table in locked]
    for compaction in compactions:
        if compaction.state == "working" and abs(age_s(state, compaction.started_at) - open_s) < SAME_START_S:
            return f"It began with the compaction of {compaction.name}, and ends with that: see HIVE_COMPACTION_AGE."
    for compaction in compactions:
        if (
            compaction.state == "failed"
            and compaction.started_at
            and abs(age_s(state, compaction.started_at) - open_s) < SAME_START_S
        ):
            return (
                f"It began with the compaction of {compaction.name}, which has failed and may have left it "
                f"open (HIVE-24096). "
                "Is it the worker's user and host, and no writer's or replication's (REPL_TXN_MAP)? "
                f"Then `ABORT TRANSACTIONS {transaction.id}`."
            )
    return None


def worker_of(state: HiveState, one: Compaction) -> Server | None:
    """The server that took a compaction, where its host has just one that may have."""
    return _worker_finder(state)((one.worker or "").rpartition("-")[0])


@per_state
def _worker_finder(state: HiveState) -> Callable[[str], Server | None]:
    return cache(partial(_worker_on, state))


def _worker_on(state: HiveState, host: str) -> Server | None:
    places = {m.conf.get(cluster.WORKERS_IN, METASTORE) for m in cluster.servers(state, METASTORE) if m.conf}
    there = [
        s
        for s in cluster.servers(state, SERVER if "hs2" in places else METASTORE)
        if any(cluster.is_called(s, f"{host}:{name.rpartition(':')[2]}") for name in s.names)
    ]
    return there[0] if len(there) == 1 and places else None


def lost_worker(state: HiveState, one: Compaction) -> str | None:
    """What shows that nobody will finish a compaction which Hive calls 'working'."""
    if server := worker_of(state, one):
        if server.failure == "refused":
            return f"its worker's server {server.short} is down"
        uptime_s = server.metrics.uptime_s
        if uptime_s is not None and uptime_s + SAME_START_S < age_s(state, one.started_at):
            return f"its worker's server {server.short} has restarted since"
    return _lost_transaction(state, one)


def _lost_transaction(state: HiveState, one: Compaction) -> str | None:
    """This needs no name of a host, which in a container is often not the inventory's."""
    told = state.transactions
    if not told or not one.transaction or age_s(state, one.started_at) <= USUAL_TXN_TIMEOUT_S:
        return None
    if its := _transactions_by_id(state).get(one.transaction):
        silent = silent_s(state, its)
        return f"its transaction {its.id} has had no heartbeat for {format_duration(silent)}" if silent else None
    would_be_listed = told.open == len(told.oldest) or any(t.id > one.transaction for t in told.oldest)
    return f"its transaction {one.transaction} is no longer open" if would_be_listed else None
