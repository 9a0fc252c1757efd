"""Can the metastores write to their database? A part of HIVE_DATABASE. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.model import Finding, Severity
from bdops.components.hive.facts import cluster
from bdops.components.hive.settings import METASTORE
from bdops.components.hive.state import HiveState
from bdops.components.hive.state_database import SAMPLE, IdCounter
from bdops.core.units import format_list, plural

POOL = 5
"""So many sessions are more than those of bdops and a dump."""
NEAR = 1_000_000
"""Ids that are further ahead were put there on purpose, as when two metastores are merged."""
READ_ONLY = (
    "After a failover, let `javax.jdo.option.ConnectionURL` lead to the primary, and restart the metastores. "
    "Do not make a replica writable.\n"
    "- Is it the primary? Find out who made it read-only: some providers do that when its disk is full.\n"
    "- Do the metastores use the primary already? Then name that in the inventory too."
)
BEHIND = (
    "Was the database moved or restored without its counters? Take a snapshot, and stop all metastores. "
    "Set each such counter above the highest id of its table. Delete no rows.\n"
    "- A sequence of PostgreSQL is set by `SELECT setval('NAME', ID)`.\n"
    "- For transactions, take the highest id of TXNS, COMPLETED_TXN_COMPONENTS and TXN_TO_WRITE_ID. In Hive 2, also "
    "look at the names of the `delta_` and `base_` folders; in Hive 4 at their ends, after `_v`.\n"
    "- For NEXT_WRITE_ID, go above the ids of that table's `delta_` and `base_` folders too.\n"
    "- With these two, check the results of jobs since the move: they may have missed rows."
)
DENIED = (
    "Did another user restore or upgrade the database? Ask its owner to grant this to the metastores' role.\n"
    "- That role needs SELECT, INSERT, UPDATE and DELETE on all of Hive's tables, and USAGE on their sequences."
)
LOST = (
    "Stop the writers of that table: its ids would begin at 1 again. Take a snapshot, and copy the table's folder.\n"
    "- Insert its row into NEXT_WRITE_ID. NWI_NEXT must be above its ids in TXN_TO_WRITE_ID, and above those of its "
    "`delta_`, `delete_delta_` and `base_` folders."
)
ONE_ROW = (
    "A script of `schematool` or a dump may have run twice, or in part. Take a snapshot, stop all metastores, "
    "and leave one row, above every id in use."
)


def faults(state: HiveState, where: str) -> Iterator[tuple[Finding, str]]:
    """Each with its hint."""
    if sessions := _refused_sessions(state):
        detail = f"it is read-only, and {sessions} sessions there seem to be of metastores: their writes fail"
        yield Finding(where, Severity.WARNING, detail), READ_ONLY
    if state.database and state.database.denied:
        detail = f"no JDBC session there has the right {format_list(state.database.denied, 3)}: writes will fail"
        yield Finding(where, Severity.WARNING, detail), DENIED
    for counter in state.counters or ():
        if not counter.rows and counter.name.startswith("NEXT_WRITE_ID"):
            detail = (
                f"the counter {counter.name} is missing, and {counter.table} has its id {counter.taken}: "
                f"writes can fail"
            )
            yield Finding(where, Severity.WARNING, detail), LOST
        elif counter.rows != 1:
            yield (
                Finding(where, Severity.WARNING, f"{counter.name} has {plural(counter.rows, 'row')}, and needs one"),
                ONE_ROW,
            )
        elif finding := _behind(counter, where):
            yield finding, BEHIND


def _behind(one: IdCounter, where: str) -> Finding | None:
    """Hive 4.0.1 hides the writes of all transactions with a higher id than that of the reader."""
    if one.taken is None or one.next_id is None:
        return None
    detail = f"the counter {one.name} is at {one.next_id}, and {one.table} already has the id {one.taken}"
    if one.name.startswith("NEXT_WRITE_ID"):
        return Finding(where, Severity.CRITICAL, f"{detail}: writes fail, and later queries can miss rows")
    if "TXN" in one.table:
        return Finding(where, Severity.CRITICAL, f"{detail}: queries can miss rows without an error")
    is_near = one.taken - one.next_id < NEAR
    return Finding(where, Severity.WARNING, f"{detail}: statements will fail") if is_near else None


def _refused_sessions(state: HiveState) -> int:
    """The inventory may name a replica on purpose, and the metastores use the primary."""
    load = state.database_load
    if not load or not load.read_only or not load.in_use:
        return 0
    hosts = {host for server in cluster.servers(state, METASTORE) for host in cluster.hosts_of(server)}
    near = (count for client, count in load.clients.items() if client.partition(" from ")[2] in hosts)
    return max((count for count in (load.own_sessions, *near) if count >= POOL), default=0)


def limits_of(state: HiveState) -> Iterator[str]:
    """What a good summary adds."""
    if state.database_load and state.database_load.read_only:
        yield "it is read-only, which is fine only if the metastores use another server"
    if why := state.unread.get("counters"):
        yield f"its counters of ids are not read ({why})"
    rows = state.database.rows if state.database and state.counters else {}
    if max(rows.get("COMPLETED_TXN_COMPONENTS", 0), rows.get("TXN_TO_WRITE_ID", 0)) > SAMPLE:
        yield f"only {SAMPLE:,} past writes are compared with its counters"
    if untold := [counter.name for counter in state.counters or () if counter.next_id is None]:
        yield f"the counter {untold[0]} is unused, or bdops may not read it"
