"""How a statement or a table stands that somebody names to `bdops why`. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator

from bdops.checks.engine import with_step
from bdops.components.hive.checks.acid import UNCLEANED, failure_of, what_holds_the_cleaner
from bdops.components.hive.checks.statements import next_step, with_advice
from bdops.components.hive.facts import cluster, stages, waits
from bdops.components.hive.settings import SERVER
from bdops.components.hive.state import HiveState, Lock, Query, Server
from bdops.core.units import format_duration, plural
from bdops.diagnosis.causes import Work

_QUERY_ID = re.compile(r"[\w.@-]+_\d{14}_[0-9a-f-]{36}")
SHORT_S = 10
SHOWN = 3


def named_work(state: HiveState, word: str) -> list[Work]:
    """The statement with this id, or the table (`db.table`) that has locks or compactions."""
    for server in cluster.servers(state, SERVER):
        for query in (*(server.queries or ()), *(server.history or ())):
            if word in (query.id, query.operation):
                return [_statement(state, server, query)]
    if _QUERY_ID.fullmatch(word):
        step = "look for its id in the log of its HiveServer2, and give those lines to `bdops hive log`"
        return [Work(names=(), said=with_step(f"{word} is in no list that the servers told", step), is_well=False)]
    return list(_table(state, word.lower()))


def _statement(state: HiveState, server: Server, query: Query) -> Work:
    stage = stages.stage_of(server, query)
    stands = "CLOSED" if query.was_left else query.state if stage in (None, stages.RUNNING) else stage
    said = f"{query.id} of {query.user} on {server.short} is {stands} after {format_duration(query.took_s)}"
    if query.was_left:
        step = "see whether its client ended, timed out or lost its connection. A write may still have taken effect"
        error = f" (its last error: {query.error})" if query.error else ""
        return Work(names=(query.id,), said=with_step(f"{said}, while it ran{error}", step), is_well=False)
    if query in cluster.open_results(server):
        said += (
            f". Its client has not closed the result after {format_duration(query.elapsed_s or 0)}, and may still read"
        )
    if query.error:
        return Work(names=(query.id,), said=f"{said}: {with_advice(query.error)}", is_well=False)
    if query.runs and (query.elapsed_s or 0) >= SHORT_S:
        names = (query.id, server.name) if stage == stages.TO_COMPILE else (query.id,)
        return Work(names=names, said=with_step(said, next_step(state, server, query)), is_well=False)
    return Work(names=(query.id,), said=said, is_well=query.state != "ERROR")


def _lock(state: HiveState, lock: Lock) -> str:
    # A statement has one id for its locks on all tables.
    blocking = (one for one in state.locks or () if one.id == lock.blocked_by)
    ahead = min(blocking, key=lambda one: one.table != lock.table, default=None)
    behind = f" behind {waits.lock_named(ahead)}, which is on {ahead.table}" if ahead else ""
    return f"{waits.lock_named(lock)} {f'waits{behind}' if lock.waits else 'is held'}"


def _table(state: HiveState, table: str) -> Iterator[Work]:
    locks = [lock for lock in state.locks or () if lock.table == table]
    every = [
        compaction for compaction in state.compactions or () if table in (compaction.table, compaction.name.lower())
    ]
    in_zookeeper = [lock for lock in state.zookeeper_locks or () if lock.table == table]
    kept = [waits.zookeeper_lock_named(state, lock) for lock in in_zookeeper]
    if not locks and not kept and not every:
        return
    unfinished = [one for one in every if one.state != "succeeded"]
    said = [_lock(state, lock) for lock in sorted(locks, key=lambda lock: not lock.waits)[:SHOWN]] + kept[:SHOWN]
    said += [
        f"the last compaction of {one.name} is '{one.state}'" + (f": {one.error}" if one.error else "")
        for one in (unfinished or every)[:SHOWN]
    ]
    if failed := next((one for one in every if one.failures), None):
        yield Work(names=(table, *(one.name for one in every)), said=failure_of(failed), is_well=False)
        return
    is_well = all(lock.only_reads and not lock.by_hand for lock in in_zookeeper) and not any(
        lock.waits for lock in locks
    )
    told = f"{table} has {plural(len(locks) + len(kept), 'lock')}: " if locks or kept else f"{table}: "
    step = "`bdops hive tables --problems --files` looks at its files" if is_well else "`SHOW LOCKS` in Hive has more"
    if left := [lock for lock in waits.left_in_zookeeper(state) if lock.table == table]:
        is_well, step = is_well and bool(cluster.without_queries(state)), waits.whose_lock(left[0])
    uncleaned = next((one for one in every if one.state == UNCLEANED), None)
    if is_well and uncleaned and (held := what_holds_the_cleaner(state, uncleaned)):
        step = f"That is usual for a while. If it lasts: {' '.join(held.splitlines())}"
    yield Work(names=(table, *(one.name for one in every)), said=f"{told}{'; '.join(said)}. {step}", is_well=is_well)
