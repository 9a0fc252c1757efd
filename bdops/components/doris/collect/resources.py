"""Collect the running queries of an FE, and the memory and open files of a BE. Functions raise BdopsError."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from bdops.components.doris.client.sql import Rejected, SqlSession, session
from bdops.components.doris.collect.parse import size_bytes
from bdops.components.doris.collect.servers import fetch_page
from bdops.components.doris.state import Memory, Queries, Query
from bdops.core.model import Instance
from bdops.errors import BdopsError, StateUnknown

_USED = re.compile(rb"^doris_be_(memory_allocated_bytes|process_fd_num_\w+) +(\d+)\s*$", re.MULTILINE)
_LIMIT = re.compile(r"(\d+(?:\.\d+)?)([KMGTB%]?)")
MIN_STATEMENT_S = 10
"""Shorter statements in the process list are ignored, because those of bdops are in it too."""


def read_queries(instance: Instance, until: float) -> Queries:
    """Read the running queries without their text, which may quote data.

    Unlike `/current_queries`, this calls no BE.
    """
    with session(instance, until=until, forward_to_master=False) as sql:
        running = [
            Query(
                id=row["QueryId"],
                connection=int(row["ConnectionId"]),
                user=row["User"].removeprefix("default_cluster:"),
                running_s=max(0, int(row["ExecTime"]) // 1000),
            )
            for row in sql.rows("SHOW PROC '/current_query_stmts'")
        ]
        busy = {query.connection for query in running}
        with suppress(Rejected):
            running += (query for query in _process_list(sql) if query.connection not in busy)
    longest = max(running, key=lambda query: query.running_s, default=None)
    return Queries(name=instance.name, running=len(running), longest=longest)


def _process_list(sql: SqlSession) -> Iterator[Query]:
    """Only this list has statements that run on no BE, such as a waiting ALTER. It has no IDs before 2.0."""
    # With these settings the FE queries all other FEs, and waits for one that hangs.
    for row in sql.rows("SHOW VARIABLES LIKE '%all_fe%'"):
        if row["Variable_name"] in ("fetch_all_fe_for_system_table", "show_all_fe_connection"):
            sql.rows(f"SET {row['Variable_name']} = false")
    for row in sql.rows("SHOW PROCESSLIST"):
        if row["Command"] == "Query" and (running_s := int(row["Time"])) >= MIN_STATEMENT_S:
            user = row["User"].removeprefix("default_cluster:")
            yield Query(id=row.get("QueryId") or "?", connection=int(row["Id"]), user=user, running_s=running_s)


def read_memory(instance: Instance, until: float) -> Memory:
    """Read a BE's memory usage, and its limit if the BE reports one."""
    metrics = {name.decode(): int(value) for name, value in _USED.findall(fetch_page(instance, "/metrics", until))}
    if "memory_allocated_bytes" not in metrics:
        raise StateUnknown("/metrics does not report the memory of a BE")
    memory = Memory(
        name=instance.name,
        used_bytes=metrics["memory_allocated_bytes"],
        open_files=metrics.get("process_fd_num_used"),
        max_open_files=metrics.get("process_fd_num_limit_soft"),
    )
    limit = None
    with suppress(BdopsError, ValueError, TypeError, LookupError):
        rows = json.loads(fetch_page(instance, "/api/show_config?conf_item=mem_limit", until))
        limit = _LIMIT.fullmatch({row[0]: row[2] for row in rows}["mem_limit"].upper())
    number, unit = (float(limit[1]), limit[2] or "B") if limit else (0.0, "B")
    if unit == "%":
        return replace(memory, limit_percent=number, limit_bytes=_printed_limit(instance, until))
    limit_bytes = round(number * 1024 ** "BKMGT".index(unit))
    return replace(memory, limit_bytes=limit_bytes or None)


def _printed_limit(instance: Instance, until: float) -> int | None:
    """Releases before April 2024 do not report the host's memory, but print the limit (default_path_handlers.cpp)."""
    with suppress(BdopsError):
        if match := re.search(rb"Mem Limit: ([\d.]+ [KMGT]B)", fetch_page(instance, "/memz", until)):
            return size_bytes(match[1].decode())
    return None
