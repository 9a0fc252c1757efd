"""The check of table locks that are abandoned or that block other statements."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hive.checks.acid import diagnose_missed_timeout, diagnose_transaction
from bdops.components.hive.checks.statements import LATE_S, SHORT_WAIT_S, is_recent
from bdops.components.hive.checks.verdicts import SQL_SHOWN, verdict
from bdops.components.hive.facts import cluster, waits
from bdops.components.hive.facts.waits import OVERDUE_S, age_s, lock_named, zookeeper_lock_named
from bdops.components.hive.state import HiveState, Lock, ZooKeeperLock
from bdops.core.units import format_duration, plural

HELD = Threshold("held", "s", 600, 3600)
SILENT = Threshold("silent", "s", 900, 3600)
"""The metastore releases a lock without a heartbeat after `hive.txn.timeout`, 300 s by default."""
CLIENT_GIVES_UP_S = 7200
"""Hive's own clients request a lock once a minute and give up after about 100 minutes."""
MANY_LOCKS = 5000
LONG_QUEUE = 20
NO_HEARTBEAT, ABANDONED, IN_ZOOKEEPER = "hive.locks.no_heartbeat", "hive.locks.abandoned", "hive.locks.in_zookeeper"
_LOCK_TIMEOUT = re.compile(r"Locks on the underlying objects cannot be acquired|Lock acquisition for .* timed out")


def check_locks(state: HiveState, limits: Limits) -> Verdict:
    findings = [
        *_no_heartbeat_findings(state, limits[SILENT.name]),
        *_abandoned_findings(state),
        *_zookeeper_findings(state, limits[HELD.name]),
        *_blocking_findings(state, limits[HELD.name]),
        *_timeout_findings(state),
    ]
    if state.locks is None:
        summary = f"metastore locks unknown: {state.unread.get('locks', 'not read')}"
        return verdict(findings) if findings else Verdict(summary, severity=Severity.UNKNOWN)
    total, waiting = len({lock.id for lock in state.locks}), len({lock.id for lock in state.locks if lock.waits})
    result = verdict(
        findings,
        "; ".join((f"{plural(total, 'lock')} in the metastore, {waiting} waiting", *_zookeeper_summary(state))),
        [Metric("waiting", waiting)],
        notices=_notices(state, state.locks),
    )
    return replace(result, advice=_diagnose(state, result.findings)) if result.findings else result


def _locks_without_heartbeat(state: HiveState) -> list[Lock]:
    """Return one lock per statement, preferring a table that it writes, with the longest silence first."""
    locks = sorted(state.locks or (), key=lambda lock: not lock.only_reads)
    distinct = {lock.transaction or (lock.id, lock.table): lock for lock in locks if waits.silent_s(state, lock)}
    return sorted(distinct.values(), key=lambda lock: -waits.silent_s(state, lock))


def _no_heartbeat_findings(state: HiveState, limit: Threshold) -> Iterator[Finding]:
    """A lock that is only waiting counts too, because later locks queue behind it."""
    for lock in _locks_without_heartbeat(state):
        silent_s = waits.silent_s(state, lock)
        if (severity := limit.severity(silent_s)) is not Severity.OK:
            severity = Severity.WARNING if lock.only_reads or lock.transaction else severity
            detail = f"{lock_named(lock)} has had no heartbeat for {format_duration(silent_s)}"
            yield Finding(lock.table, severity, detail, cause=NO_HEARTBEAT)


def _abandoned_findings(state: HiveState) -> Iterator[Finding]:
    """The metastore grants a lock, or updates its blocker, only when the client polls for it."""
    lock_ids = {lock.id for lock in state.locks or ()}
    started_at = {txn.id: txn.started_at for txn in state.transactions.oldest} if state.transactions else {}
    for lock in state.locks or ():
        open_s = age_s(state, started_at.get(lock.transaction or 0))
        if lock.waits and lock.blocked_by and lock.blocked_by not in lock_ids and open_s >= CLIENT_GIVES_UP_S:
            detail = f"{lock_named(lock)} has waited {format_duration(open_s)} for released lock {lock.blocked_by}"
            yield Finding(lock.table, Severity.WARNING, detail, cause=ABANDONED)


def _waiters_by_holder(locks: Sequence[Lock]) -> dict[int, set[int]]:
    """Map each lock ID to the IDs of the locks that wait for it, directly or behind other waiting locks."""
    blocker = {lock.id: lock.blocked_by for lock in locks if lock.waits and lock.blocked_by}
    waiters = defaultdict(set)
    for waiter, head in blocker.items():
        visited = {waiter}
        while head in blocker and head not in visited:
            visited.add(head)
            head = blocker[head]
        waiters[head].add(waiter)
        if head not in blocker:  # Unless this is a deadlock, later searches can skip to the head of the queue.
            blocker.update(dict.fromkeys(visited, head))
    return waiters


def _blocking_findings(state: HiveState, limit: Threshold) -> Iterator[Finding]:
    locks = state.locks or ()
    waiters = _waiters_by_holder(locks)
    contended = {lock.table for lock in locks if lock.waits}
    # One lock ID covers all tables of a statement. Report it once, with a table that others wait for.
    holders = sorted((lock for lock in locks if lock.id in waiters), key=lambda lock: lock.table in contended)
    for lock in {lock.id: lock for lock in holders}.values():
        if lock.acquired_at:
            held_s = age_s(state, lock.acquired_at)
            others = plural(len(waiters[lock.id]), "other")
            detail = f"{lock_named(lock)}, held for {format_duration(held_s)}, blocks {others}"
            yield Finding(lock.table, limit.severity(held_s), detail)


def _timeout_findings(state: HiveState) -> Iterator[Finding]:
    """A single statement is enough for a warning, because it has waited 100 minutes by default."""
    for server in state.servers or ():
        for query in (*(server.history or ()), *(server.queries or ())):
            if is_recent(state, query) and _LOCK_TIMEOUT.search(query.error or ""):
                yield Finding(query.id, Severity.WARNING, f"timed out waiting for a lock: {query.sql[:SQL_SHOWN]}")


def _zookeeper_waiters(state: HiveState, min_wait_s: float) -> Counter[ZooKeeperLock]:
    """Estimate how many statements wait for each ZooKeeper lock. A waiting statement leaves no znode."""
    queries = (q for server in state.servers or () for q in waits.by_stage(state, server)[waits.MAYBE_FOR_A_LOCK])
    return Counter(
        filter(None, (waits.zookeeper_blocker(state, q) for q in queries if (q.elapsed_s or 0) >= min_wait_s))
    )


def _zookeeper_findings(state: HiveState, limit: Threshold) -> Iterator[Finding]:
    """Locks in ZooKeeper have no heartbeat and no timeout."""
    ended_at = {query.id: query.ended_at for server in state.servers or () for query in server.history or ()}
    waiters = _zookeeper_waiters(state, LATE_S)
    for lock in state.zookeeper_locks or ():
        is_old = limit.severity(age_s(state, lock.acquired_at)) is not Severity.OK
        since_end_s = age_s(state, ended_at.get(lock.query or ""))
        if lock.by_hand and not lock.only_reads and is_old:
            effect = "blocks all readers and writers"
        elif not lock.by_hand and since_end_s >= OVERDUE_S:
            effect = f"has outlived its statement by {format_duration(since_end_s)}"
        elif waiters[lock] and is_old:
            effect = f"seems to block {plural(waiters[lock], 'statement')}"
        else:
            continue
        yield Finding(
            lock.table, Severity.WARNING, f"{zookeeper_lock_named(state, lock)}, {effect}", cause=IN_ZOOKEEPER
        )


def _zookeeper_summary(state: HiveState) -> Iterator[str]:
    if state.zookeeper_locks is not None:
        yield f"{len(state.zookeeper_locks):,} in ZooKeeper"
    elif cluster.lock_namespaces(state):
        yield f"ZooKeeper locks not read ({state.unread.get('zookeeper_locks', 'the inventory names no `zookeeper`')})"


def _diagnose(state: HiveState, findings: Sequence[Finding]) -> list[Advice]:
    worst = findings[0]
    if any(finding.cause == NO_HEARTBEAT for finding in findings):
        return _diagnose_dead_holder(state, _locks_without_heartbeat(state)[0])
    if worst.cause == ABANDONED:
        return [Advice("hive.locks.abandoned")]
    if worst.cause == IN_ZOOKEEPER:
        return [Advice("hive.locks.in_zookeeper")]
    if lock := _holder_without_transaction(state, worst.object):
        return [Advice("hive.locks.transaction_gone", lock=lock.id, txn=lock.transaction)]
    waiters = _waiters_by_holder(state.locks or ())
    for lock in _locks_without_heartbeat(state):
        if lock.table == worst.object and lock.id in waiters:
            return _diagnose_dead_holder(state, lock)
    return [Advice("hive.locks.blocked")]


def _diagnose_dead_holder(state: HiveState, lock: Lock) -> list[Advice]:
    transaction = waits.transaction_of(state, lock)
    return (diagnose_transaction(state, transaction) if transaction else []) or [diagnose_missed_timeout(state)]


def _holder_without_transaction(state: HiveState, table: str) -> Lock | None:
    """Find a blocking lock whose transaction has ended. This needs the complete list of open transactions."""
    transactions = state.transactions
    if not transactions or transactions.open != len(transactions.oldest):
        return None
    waiters, open_ids = _waiters_by_holder(state.locks or ()), {txn.id for txn in transactions.oldest}
    holders = (lock for lock in state.locks or () if lock.table == table and lock.id in waiters)
    # A transaction above `newest_id` began after the list was read.
    older = (lock for lock in holders if lock.transaction and lock.transaction <= transactions.newest_id)
    return next((lock for lock in older if lock.transaction not in open_ids), None)


def _notices(state: HiveState, locks: Sequence[Lock]) -> Iterator[Advice]:
    yield from _queue_notices(locks)
    for lock in _locks_without_heartbeat(state):
        if not lock.waits and (silent_s := waits.silent_s(state, lock)) >= OVERDUE_S:
            yield Advice("hive.locks.no_heartbeat", table=lock.table, lock=lock_named(lock), age=silent_s)
            yield from _diagnose_dead_holder(state, lock)
            break
    if state.zookeeper_locks:
        most_wanted = [lock for lock, _ in _zookeeper_waiters(state, SHORT_WAIT_S).most_common(1)]
        for old in dict.fromkeys((*most_wanted, *waits.left_in_zookeeper(state)[:1])):
            yield old_zookeeper_lock(state, old)


def old_zookeeper_lock(state: HiveState, lock: ZooKeeperLock) -> Advice:
    """Describe a lock without suggesting UNLOCK: its statement may run in a client that bdops cannot see."""
    name, statement = zookeeper_lock_named(state, lock), waits.show_locks(lock)
    return Advice("hive.locks.old_in_zookeeper", table=lock.table, lock=name, statement=statement)


def _queue_notices(locks: Sequence[Lock]) -> Iterator[Advice]:
    if len(locks) >= MANY_LOCKS:
        [((user, host), count)] = Counter((lock.user, lock.host) for lock in locks).most_common(1)
        yield Advice("hive.locks.many", total=len(locks), count=count, user=user, host=host)
    if not (waiting := [lock for lock in locks if lock.waits]):
        return
    [(table, total)] = Counter(lock.table for lock in waiting).most_common(1)
    if total >= LONG_QUEUE:
        [((user, host), count)] = Counter((w.user, w.host) for w in waiting if w.table == table).most_common(1)
        yield Advice("hive.locks.long_queue", table=table, total=total, count=count, user=user, host=host)
    waiter = waiting[0]
    if holder := _holder(waiter, locks):
        yield Advice("hive.locks.waiting_behind", waiter=waiter.id, table=waiter.table, holder=lock_named(holder))
    else:
        yield Advice("hive.locks.waiting", waiter=waiter.id, table=waiter.table)


def _holder(waiter: Lock, locks: Sequence[Lock]) -> Lock | None:
    """Find the lock that blocks the waiter. A lock waits only for earlier ones, and readers never block readers."""
    if waiter.blocked_by:
        return next((lock for lock in locks if lock.id == waiter.blocked_by), None)
    held = (lock for lock in locks if lock.table == waiter.table and not lock.waits and lock.id < waiter.id)
    return next((lock for lock in held if not (lock.only_reads and waiter.only_reads)), None)


CHECKS = (
    Check(
        "HIVE_LOCKS",
        check_locks,
        needs=("servers",),
        uses=("locks", "transactions", "zookeeper_locks"),
        thresholds=(HELD, SILENT),
    ),
)
