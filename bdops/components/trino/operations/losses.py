"""What Trino's actions destroy: queries, and the rows of tables in memory catalogs."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from bdops.components.trino.client import Trino
from bdops.components.trino.collect import parse
from bdops.components.trino.gates import KILL_COMMIT, MEMORY_TABLES, RUNNING, UNREAD
from bdops.components.trino.state import Server, TrinoState
from bdops.core.loss import Loss
from bdops.errors import StateUnknown


def killed_query(state: TrinoState, query: str) -> Iterator[Loss]:
    """Yield the query, unless it is known to have ended, and the write that it is committing."""
    running = next((running for running in state.queries or () if running.id == query), None)
    if running and running.commits:
        name = f"the rest of the write that query {query} is committing"
        yield Loss(object=name, kind="deleted", amount=None, unit="rows", rule=KILL_COMMIT)
    if running or state.queries is None or state.hidden:
        yield Loss(object=f"query {query}", kind="terminated", amount=1, unit="queries", announced_by=("kill",))


def coordinator_queries(state: TrinoState, coordinator: Server) -> Iterator[Loss]:
    """Yield the queries that would fail with the coordinator. The safety check waits for them unless overridden."""
    amount = None if state.queries is None or state.hidden else len(state.queries)
    if amount != 0 and not coordinator.starting:
        yield Loss(
            object=f"queries of {coordinator.name}",
            kind="terminated",
            amount=amount,
            unit="queries",
            recovery=f"the job waits for them. With --accept-risk {RUNNING} their clients must run them again",
            rule=RUNNING,
        )


def undrained_queries(worker: Server, rule: str) -> Iterator[Loss]:
    """Yield the queries of a worker that `rule` allows to stop undrained. Only those with memory can be counted."""
    amount = len(worker.memory.by_query) if worker.memory else 0
    yield Loss(object=f"queries on {worker.name}", kind="terminated", amount=amount or None, unit="queries", rule=rule)


def must_count_memory_tables(state: TrinoState, coordinator: Server) -> bool:
    """Whether the stop of a coordinator depends on the number of memory tables.

    A coordinator that hangs cannot count them, and its stop needs TRINO_QUERIES_RUNNING to be accepted. Once all
    workers are down, no query runs and the rows are gone.
    """
    workers = {expected.name for expected in state.expected or () if expected.worker}
    down = {server.name for server in state.servers or () if server.failure == "refused"}
    return not (coordinator.failure or state.lacks_workers or (workers and workers <= down))


def memory_tables(counts: Mapping[str, int] | None) -> Iterator[Loss]:
    """Yield the tables of each memory catalog. `counts` is None if the coordinator did not list them."""
    if counts is None:
        yield Loss(object="tables of memory catalogs, if any", kind="deleted", amount=None, unit="tables", rule=UNREAD)
    for catalog, count in (counts or {}).items():
        if count:
            name = f"rows in the memory catalog {catalog}"
            yield Loss(object=name, kind="deleted", amount=count, unit="tables", rule=MEMORY_TABLES)


def count_memory_tables(trino: Trino) -> dict[str, int]:
    """Return the number of tables in each catalog of the `memory` connector. Raises BdopsError."""
    catalogs = _rows(trino, "SELECT * FROM system.metadata.catalogs")
    # Older releases have no column `connector_name`.
    names = [row["catalog_name"] for row in catalogs if row.get("connector_name", row["catalog_name"]) == "memory"]
    tables = "information_schema.tables WHERE table_schema <> 'information_schema' AND table_type = 'BASE TABLE'"
    return {name: len(_rows(trino, f"SELECT table_name FROM {parse.identifier(name)}.{tables}")) for name in names}


def _rows(trino: Trino, sql: str) -> Sequence[Mapping[str, Any]]:
    result = trino.run(sql)
    if why := parse.describe_system_error(result):
        raise StateUnknown(why)
    return result.rows
