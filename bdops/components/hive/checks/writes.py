"""The part of HIVE_DATABASE that checks whether the metastores can write to their database."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.advice import Advice
from bdops.checks.model import Finding, Severity
from bdops.components.hive.facts import cluster
from bdops.components.hive.settings import METASTORE
from bdops.components.hive.state import SAMPLE, HiveState, IdCounter
from bdops.core.units import format_list, plural

MIN_POOL_SESSIONS = 5
"""This many sessions from one client are a connection pool, not bdops or a dump."""
DELIBERATE_ID_GAP = 1_000_000
"""IDs this far ahead of their counter were assigned on purpose, for example to merge two metastores."""


def problems(state: HiveState, where: str) -> Iterator[tuple[Finding, Advice]]:
    if sessions := _read_only_sessions(state):
        detail = f"the database is read-only, so writes fail in {sessions} sessions that seem to be metastores"
        yield Finding(where, Severity.WARNING, detail), Advice("hive.database.read_only")
    if state.database and state.database.denied:
        detail = f"no JDBC session has the privilege {format_list(state.database.denied, 3)}, so writes will fail"
        yield Finding(where, Severity.WARNING, detail), Advice("hive.database.missing_privileges")
    for counter in state.counters or ():
        if not counter.rows and counter.name.startswith("NEXT_WRITE_ID"):
            detail = (
                f"the counter {counter.name} is missing, but {counter.table} has ID {counter.taken}; writes can fail"
            )
            yield Finding(where, Severity.WARNING, detail), Advice("hive.database.write_id_missing")
        elif counter.rows != 1:
            detail = f"{counter.name} has {plural(counter.rows, 'row')} instead of one"
            yield Finding(where, Severity.WARNING, detail), Advice("hive.database.counter_rows")
        elif finding := _counter_behind(counter, where):
            yield finding, Advice("hive.database.counter_behind")


def _counter_behind(counter: IdCounter, where: str) -> Finding | None:
    """Hive 4.0.1 hides the writes of every transaction whose ID is higher than the reader's."""
    if counter.taken is None or counter.next_id is None:
        return None
    detail = f"the counter {counter.name} is at {counter.next_id}, but {counter.table} already has ID {counter.taken}"
    if counter.name.startswith("NEXT_WRITE_ID"):
        return Finding(where, Severity.CRITICAL, f"{detail}; writes fail, and later queries can miss rows")
    if "TXN" in counter.table:
        return Finding(where, Severity.CRITICAL, f"{detail}; queries can miss rows without an error")
    is_near = counter.taken - counter.next_id < DELIBERATE_ID_GAP
    return Finding(where, Severity.WARNING, f"{detail}; statements will fail") if is_near else None


def _read_only_sessions(state: HiveState) -> int:
    """Count the metastores' sessions in a read-only database. The inventory may name a replica on purpose."""
    load = state.database_load
    if not load or not load.read_only or not load.in_use:
        return 0
    hosts = {host for metastore in cluster.servers(state, METASTORE) for host in cluster.hosts_of(metastore)}
    from_metastores = (count for client, count in load.clients.items() if client.partition(" from ")[2] in hosts)
    return max((count for count in (load.own_sessions, *from_metastores) if count >= MIN_POOL_SESSIONS), default=0)


def coverage_gaps(state: HiveState) -> Iterator[str]:
    """Yield the caveats for the summary of an OK result."""
    if state.database_load and state.database_load.read_only:
        yield "read-only, which is correct only if the metastores use another server"
    if reason := state.unread.get("counters"):
        yield f"ID counters not read ({reason})"
    rows = state.database.rows if state.database and state.counters else {}
    if max(rows.get("COMPLETED_TXN_COMPONENTS", 0), rows.get("TXN_TO_WRITE_ID", 0)) > SAMPLE:
        yield f"only {SAMPLE:,} past writes were compared with the ID counters"
    if unreadable := [counter.name for counter in state.counters or () if counter.next_id is None]:
        yield f"the counter {unreadable[0]} is unused or not readable"
