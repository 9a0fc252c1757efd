"""Describes a statement or table that the user names in `bdops why`."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from bdops.checks.advice import Advice
from bdops.components.hive.checks.compactions import diagnose_cleaner, diagnose_failure
from bdops.components.hive.checks.locks import old_zookeeper_lock
from bdops.components.hive.checks.statements import diagnose_query
from bdops.components.hive.checks.verdicts import AnyAdvice, diagnose_error
from bdops.components.hive.collect.parse import UNCLEANED
from bdops.components.hive.facts import cluster, stages, waits
from bdops.components.hive.settings import SERVER
from bdops.components.hive.state import Compaction, HiveState, Lock, Query, Server
from bdops.core.units import format_duration, plural
from bdops.diagnosis.causes import Work

_QUERY_ID = re.compile(r"[\w.@-]+_\d{14}_[0-9a-f-]{36}")
SHORT_S = 10
MAX_SHOWN = 3


def named_work(state: HiveState, word: str) -> list[Work]:
    """Describe the statement with this ID, or the table (`db.table`) if it has locks or compactions."""
    for server in cluster.servers(state, SERVER):
        for query in (*(server.queries or ()), *(server.history or ())):
            if word in (query.id, query.operation):
                return [_statement(state, server, query)]
    if _QUERY_ID.fullmatch(word):
        text = f"No server lists {word}. Find it in the HiveServer2 log, and pass those lines to `bdops hive log`."
        return [Work(names=(), said=text, is_well=False)]
    return list(_table(state, word.lower()))


def _with_advice(status: str, advice: Iterable[AnyAdvice]) -> str:
    hints = (item.render() if isinstance(item, Advice) else item for item in advice if item)
    return " ".join((f"{status.rstrip('.')}.", *map(str, hints)))


def _statement(state: HiveState, server: Server, query: Query) -> Work:
    stage = stages.stage_of(server, query)
    label = "CLOSED" if query.was_left else query.state if stage in (None, stages.RUNNING) else stage
    status = f"{query.id} of {query.user} on {server.short} is {label} after {format_duration(query.took_s)}"
    if query.was_left:
        error = f" (last error: {query.error})" if query.error else ""
        text = _with_advice(f"{status}, while it was running{error}", [Advice("hive.work.closed_while_running")])
        return Work(names=(query.id,), said=text, is_well=False)
    if query in cluster.open_results(server):
        status += (
            f". The result is still open after {format_duration(query.elapsed_s or 0)}; the client may be fetching"
        )
    if query.error:
        text = _with_advice(f"{status}: {query.error}", [diagnose_error(query.error)])
        return Work(names=(query.id,), said=text, is_well=False)
    if query.runs and (query.elapsed_s or 0) >= SHORT_S:
        names = (query.id, server.name) if stage == stages.TO_COMPILE else (query.id,)
        return Work(names=names, said=_with_advice(status, [diagnose_query(state, server, query)]), is_well=False)
    return Work(names=(query.id,), said=status, is_well=query.state != "ERROR")


def _lock_status(state: HiveState, lock: Lock) -> str:
    if not lock.waits:
        return f"{waits.lock_named(lock)} is held"
    # One lock ID covers all tables of a statement.
    blockers = (other for other in state.locks or () if other.id == lock.blocked_by)
    blocker = min(blockers, key=lambda other: other.table != lock.table, default=None)
    behind = f" behind {waits.lock_named(blocker)} on {blocker.table}" if blocker else ""
    return f"{waits.lock_named(lock)} waits{behind}"


def _compaction_status(compaction: Compaction) -> str:
    error = f": {compaction.error}" if compaction.error else ""
    return f"the last compaction of {compaction.name} is '{compaction.state}'{error}"


def _table(state: HiveState, table: str) -> Iterator[Work]:
    compactions = [c for c in state.compactions or () if table in (c.table, c.name.lower())]
    names = (table, *(compaction.name for compaction in compactions))
    if failed := next((compaction for compaction in compactions if compaction.failures), None):
        failure = f"the compaction of {failed.name} failed: {failed.error or 'no message'}"
        yield Work(names=names, said=_with_advice(failure, diagnose_failure(failed)), is_well=False)
    elif status := _table_status(state, table, compactions):
        is_healthy, advice = _diagnose_table(state, table, compactions)
        yield Work(names=names, said=_with_advice(status, advice), is_well=is_healthy)


def _table_status(state: HiveState, table: str, compactions: list[Compaction]) -> str | None:
    locks = sorted((lock for lock in state.locks or () if lock.table == table), key=lambda lock: not lock.waits)
    zookeeper_locks = [lock for lock in state.zookeeper_locks or () if lock.table == table]
    unfinished = [compaction for compaction in compactions if compaction.state != "succeeded"]
    details = [
        *(_lock_status(state, lock) for lock in locks[:MAX_SHOWN]),
        *(waits.zookeeper_lock_named(state, lock) for lock in zookeeper_locks[:MAX_SHOWN]),
        *map(_compaction_status, (unfinished or compactions)[:MAX_SHOWN]),
    ]
    count = len(locks) + len(zookeeper_locks)
    subject = f"{table} has {plural(count, 'lock')}" if count else table
    return f"{subject}: {'; '.join(details)}" if details else None


def _diagnose_table(state: HiveState, table: str, compactions: list[Compaction]) -> tuple[bool, list[AnyAdvice]]:
    """Return whether the table is healthy, and what to do next."""
    has_waiter = any(lock.waits for lock in state.locks or () if lock.table == table)
    is_locked = any(lock.by_hand or not lock.only_reads for lock in state.zookeeper_locks or () if lock.table == table)
    is_healthy = not has_waiter and not is_locked
    advice: list[AnyAdvice] = [Advice("hive.work.inspect_files") if is_healthy else Advice("hive.work.show_locks")]
    if old := next((lock for lock in waits.left_in_zookeeper(state) if lock.table == table), None):
        # A server that does not list its statements may still be running the lock's owner.
        is_healthy = is_healthy and bool(cluster.without_queries(state))
        advice = [old_zookeeper_lock(state, old)]
    uncleaned = next((compaction for compaction in compactions if compaction.state == UNCLEANED), None)
    if is_healthy and uncleaned and (cause := diagnose_cleaner(state, uncleaned)):
        advice = [Advice("hive.work.cleaning_pending"), *cause]
    return is_healthy, advice
