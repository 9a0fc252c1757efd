"""Locks on tables: those that nobody will give back, and those that keep others waiting. Pure."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hive.checks.statements import LATE_S, RECENT_S, SHORT_WAIT_S
from bdops.components.hive.checks.verdicts import remarked, verdict
from bdops.components.hive.facts import cluster, waits
from bdops.components.hive.facts.waits import OVERDUE_S, age_s, lock_named, zookeeper_lock_named
from bdops.components.hive.state import HiveState, Lock, ZooKeeperLock
from bdops.core.units import format_duration, plural

HELD = Threshold("held", "s", 600, 3600)
SILENT = Threshold("silent", "s", 900, 3600)
"""The metastore ends a lock without a heartbeat after `hive.txn.timeout`, by default 300 s."""
GIVEN_UP_S = 7200
"""Hive's own clients ask for a lock once a minute, and give up after about 100 minutes."""
MANY_LOCKS = 5000
LONG_QUEUE = 20
TAKE_TURNS = "Each asks the metastore's database again and again. Let that client's writers take turns"
NO_TRANSACTION = (
    "The transaction of lock {lock.id} is not open any more, so ABORT TRANSACTIONS does not end it. "
    "Is the lock still in `SHOW LOCKS`, and {lock.transaction} not open in `SHOW TRANSACTIONS`?\n"
    "Then take a snapshot. Delete only the rows with HL_LOCK_EXT_ID {lock.id} and HL_TXNID {lock.transaction} from "
    "the metastore's table of locks."
)
ABANDONED = (
    "Its client may no longer ask for it, as after a cancelled query of Trino. Look at `SHOW LOCKS` in two minutes: "
    "if it has been granted, or waits for another lock, leave it.\n"
    "Else `ABORT TRANSACTIONS` with the id of its transaction ends it, and all work of that transaction is lost. "
    "Do not abort one that replication has opened (REPL_TXN_MAP)."
)
IN_ZOOKEEPER = (
    "`SHOW LOCKS DATABASE db EXTENDED` shows whose it is. If that work is over, `UNLOCK TABLE db.table` ends it "
    "(with `PARTITION (...)` for one on a partition).\n"
    "UNLOCK ends all locks on the table, also those of statements that still run. A statement's own lock also goes "
    "when its HiveServer2 restarts."
)
_GOT_NONE = re.compile(r"Locks on the underlying objects cannot be acquired|Lock acquisition for .* timed out")


def _left_behind(state: HiveState, limits: Limits) -> Iterator[Finding]:
    """One that only waits counts too: later ones queue behind it."""
    for lock in _unheard(state):
        silent_s = waits.silent_s(state, lock)
        if (severity := limits[SILENT.name].severity(silent_s)) is not Severity.OK:
            detail = f"{lock_named(lock)} has had no heartbeat for {format_duration(silent_s)}"
            yield Finding(lock.table, Severity.WARNING if lock.only_reads or lock.transaction else severity, detail)


def _unheard(state: HiveState) -> list[Lock]:
    """The longest first. A statement is told once, with a table that it writes."""
    locks = sorted(state.locks or (), key=lambda lock: not lock.only_reads)
    once = {lock.transaction or (lock.id, lock.table): lock for lock in locks if waits.silent_s(state, lock)}
    return sorted(once.values(), key=lambda lock: -waits.silent_s(state, lock))


def _to_end(state: HiveState, lock: Lock) -> str:
    own = waits.transaction_of(state, lock)
    return (own and waits.owner_of(state, own)) or waits.why_not_ended(state)


def _abandoned(state: HiveState) -> Iterator[Finding]:
    """A lock is granted only when its client asks again, and each asking renews whom it waits for."""
    there = {lock.id for lock in state.locks or ()}
    began = {one.id: one.started_at for one in state.transactions.oldest} if state.transactions else {}
    for lock in state.locks or ():
        open_s = age_s(state, began.get(lock.transaction or 0))
        if lock.waits and lock.blocked_by and lock.blocked_by not in there and open_s >= GIVEN_UP_S:
            detail = f"{lock_named(lock)} waits for lock {lock.blocked_by}, which is gone"
            yield Finding(lock.table, Severity.WARNING, f"{detail}; it began {format_duration(open_s)} ago")


def _waiting_for(locks: Sequence[Lock]) -> dict[int, set[int]]:
    """By the id of a lock, those that wait for it, also behind others that wait."""
    ahead = {lock.id: lock.blocked_by for lock in locks if lock.waits and lock.blocked_by}
    found = defaultdict(set)
    for waiter, first in ahead.items():
        passed = {waiter}
        while first in ahead and first not in passed:
            passed.add(first)
            first = ahead[first]
        found[first].add(waiter)
        if first not in ahead:  # Not a deadlock: those further back in the queue can skip to its head.
            ahead.update(dict.fromkeys(passed, first))
    return found


def _in_the_way(state: HiveState, limits: Limits) -> Iterator[Finding]:
    locks = state.locks or ()
    waiting = _waiting_for(locks)
    wanted = {lock.table for lock in locks if lock.waits}
    # A lock is on all tables of its statement. It is told once, with one that others want.
    held = sorted((lock for lock in locks if lock.id in waiting), key=lambda lock: lock.table in wanted)
    for lock in {lock.id: lock for lock in held}.values():
        if lock.acquired_at:
            held_s = (state.taken_at - lock.acquired_at).total_seconds()
            others = plural(len(waiting[lock.id]), "other")
            detail = f"{lock_named(lock)}, held for {format_duration(held_s)}, keeps {others} waiting"
            yield Finding(lock.table, limits[HELD.name].severity(held_s), detail)


def _given_up(state: HiveState) -> Iterator[Finding]:
    """The only sign of a wait in ZooKeeper. One is enough: it has waited for long, by default 100 minutes."""
    for server in state.servers or ():
        for query in (*(server.history or ()), *(server.queries or ())):
            is_recent = not query.ended_at or (state.taken_at - query.ended_at).total_seconds() <= RECENT_S
            if is_recent and _GOT_NONE.search(query.error or ""):
                yield Finding(query.id, Severity.WARNING, f"it gave up waiting for a lock: {query.sql[:120]}")


def _waiting_in_zookeeper(state: HiveState, since_s: float) -> Counter[ZooKeeperLock]:
    """By lock, how many statements seem to have waited for it so long. A waiter leaves no znode."""
    ready = (q for s in state.servers or () for q in waits.by_stage(state, s)[waits.MAYBE_FOR_A_LOCK])
    return Counter(filter(None, (waits.zookeeper_blocker(state, q) for q in ready if (q.elapsed_s or 0) >= since_s)))


def _forgotten(state: HiveState, limits: Limits) -> Iterator[Finding]:
    """Locks in ZooKeeper have no heartbeat and no timeout."""
    ended = {q.id: q.ended_at for s in state.servers or () for q in s.history or ()}
    waiting = _waiting_in_zookeeper(state, LATE_S)
    for lock in state.zookeeper_locks or ():
        named, over_s = zookeeper_lock_named(state, lock), age_s(state, ended.get(lock.query or ""))
        if lock.by_hand and not lock.only_reads:
            if limits[HELD.name].severity(age_s(state, lock.acquired_at)) is not Severity.OK:
                yield Finding(lock.table, Severity.WARNING, f"{named}, keeps all readers and writers out")
        elif not lock.by_hand and over_s >= OVERDUE_S:
            yield Finding(lock.table, Severity.WARNING, f"{named}; that statement ended {format_duration(over_s)} ago")
        elif waiting[lock] and limits[HELD.name].severity(age_s(state, lock.acquired_at)) is not Severity.OK:
            detail = f"{named}, seems to keep {plural(waiting[lock], 'statement')} waiting"
            yield Finding(lock.table, Severity.WARNING, detail)


def _of_zookeeper(state: HiveState) -> tuple[str, list[str]]:
    """What the summary says of the locks there, and what is worth a look."""
    if state.zookeeper_locks is None:
        if not cluster.lock_namespaces(state):
            return "", []
        why = state.unread.get("zookeeper_locks", "the inventory names no `zookeeper`")
        return f"; those in ZooKeeper are not read ({why}): `SHOW LOCKS` in Hive has them", []
    waiting = _waiting_in_zookeeper(state, SHORT_WAIT_S)
    remarks = []
    for lock in dict.fromkeys((*dict(waiting.most_common(1)), *waits.left_in_zookeeper(state)[:1])):
        behind = f", which seems to keep {plural(waiting[lock], 'statement')} waiting" if waiting[lock] else ""
        remarks.append(f"{lock.table} has {zookeeper_lock_named(state, lock)}{behind}. {waits.whose_lock(lock)}")
    return f"; {len(state.zookeeper_locks):,} in ZooKeeper", remarks


def _without_transaction(state: HiveState, table: str) -> Lock | None:
    """Only where all open transactions are known, and not for one that began after they were read."""
    known = state.transactions
    if not known or known.open != len(known.oldest):
        return None
    waiting, still_open = _waiting_for(state.locks or ()), {one.id for one in known.oldest}
    held = (lock for lock in state.locks or () if lock.table == table and lock.id in waiting)
    older = (lock for lock in held if lock.transaction and lock.transaction <= known.newest_id)
    return next((lock for lock in older if lock.transaction not in still_open), None)


def _who_waits(locks: Sequence[Lock]) -> Iterator[str]:
    if len(locks) >= MANY_LOCKS:
        [((user, host), count)] = Counter((lock.user, lock.host) for lock in locks).most_common(1)
        yield f"{len(locks):,} locks slow each new one, {count:,} of {user} on {host}: does that client end its work?"
    for table, count in Counter(lock.table for lock in locks if lock.waits).most_common(1):
        if count >= LONG_QUEUE:
            owners = Counter((lock.user, lock.host) for lock in locks if lock.waits and lock.table == table)
            [((user, host), own)] = owners.most_common(1)
            step = f". {TAKE_TURNS}" if 2 * own > count else ""
            yield f"{count:,} locks wait for {table}, {own:,} of {user} on {host}{step}"
    if waiter := next((lock for lock in locks if lock.waits), None):
        yield (
            f"a lock on {waiter.table} is waited for{_behind(waiter, locks)}. The one that waits is lock "
            f"{waiter.id}. Has its client given up? Then have its owner close that session: later locks queue after it"
        )


def _behind(waiter: Lock, locks: Sequence[Lock]) -> str:
    """Where Hive names none: a lock waits only for an earlier one, and readers never for each other."""
    if waiter.blocked_by:
        gone = f"lock {waiter.blocked_by}, which is gone. If that stays, {lock_named(waiter)} is abandoned"
        return ", behind " + next((lock_named(lock) for lock in locks if lock.id == waiter.blocked_by), gone)
    held = (lock for lock in locks if lock.table == waiter.table and not lock.waits and lock.id < waiter.id)
    return next((f", behind {lock_named(lock)}" for lock in held if not (lock.only_reads and waiter.only_reads)), "")


def judge_locks(state: HiveState, limits: Limits) -> Verdict:
    left, abandoned = list(_left_behind(state, limits)), list(_abandoned(state))
    forgotten = list(_forgotten(state, limits))
    findings = [*left, *abandoned, *forgotten, *_in_the_way(state, limits), *_given_up(state)]
    if state.locks is None:
        why = f"the metastore's locks are not known: {state.unread.get('locks', 'not read')}"
        return verdict(findings, "") if findings else Verdict(why, severity=Severity.UNKNOWN)
    every, waiting = {lock.id for lock in state.locks}, {lock.id for lock in state.locks if lock.waits}
    good = f"{plural(len(every), 'lock')} in the metastore, {len(waiting)} waiting"
    more, old = _of_zookeeper(state)
    unheard = [
        f"{lock_named(lock)} holds {lock.table} without a heartbeat for {format_duration(silent_s)}. "
        + _to_end(state, lock).replace("\n- ", " ")
        for lock in _unheard(state)
        if not lock.waits and (silent_s := waits.silent_s(state, lock)) >= OVERDUE_S
    ]
    good = remarked(good + more, (*_who_waits(state.locks), *unheard[:1], *old))
    found = verdict(findings, good, [Metric("waiting", len(waiting))])
    if left:
        return replace(found, hint=_to_end(state, _unheard(state)[0]))
    if found.findings and found.findings[0] in abandoned:
        return replace(found, hint=ABANDONED)
    if found.findings and found.findings[0] in forgotten:
        return replace(found, hint=IN_ZOOKEEPER)
    if not found.findings:
        return found
    table = found.findings[0].object
    if lost := _without_transaction(state, table):
        return replace(found, hint=NO_TRANSACTION.format(lock=lost))
    # Nobody can wait for a holder that has died, or kill it.
    blocking = _waiting_for(state.locks)
    silent = (lock for lock in _unheard(state) if lock.table == table and lock.id in blocking)
    return replace(found, hint=_to_end(state, holder)) if (holder := next(silent, None)) else found


READS = ("locks", "transactions", "zookeeper_locks")
CHECKS = (Check("HIVE_LOCKS", judge_locks, needs=("servers",), uses=READS, thresholds=(HELD, SILENT)),)
