"""What a server says it is busy with: the queries of an FE, the memory and files of a BE. Each raises BdopsError."""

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
"""Other statements than queries count from then on: bdops's own are in that list too."""


def read_queries(instance: Instance, until: float) -> Queries:
    """Without their texts, which may quote data. Unlike `/current_queries` these lists ask no BE."""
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
        busy = {one.connection for one in running}
        with suppress(Rejected):
            running += (one for one in _process_list(sql) if one.connection not in busy)
    longest = max(running, key=lambda one: one.running_s, default=None)
    return Queries(name=instance.name, running=len(running), longest=longest)


def _process_list(sql: SqlSession) -> Iterator[Query]:
    """Only this list has a statement that runs on no BE, such as an ALTER that waits. Before 2.0 it tells no id."""
    # With these settings it asks all other FEs, and waits for one that hangs.
    for row in sql.rows("SHOW VARIABLES LIKE '%all_fe%'"):
        if row["Variable_name"] in ("fetch_all_fe_for_system_table", "show_all_fe_connection"):
            sql.rows(f"SET {row['Variable_name']} = false")
    for row in sql.rows("SHOW PROCESSLIST"):
        if row["Command"] == "Query" and (running_s := int(row["Time"])) >= MIN_STATEMENT_S:
            user = row["User"].removeprefix("default_cluster:")
            yield Query(id=row.get("QueryId") or "?", connection=int(row["Id"]), user=user, running_s=running_s)


def read_memory(instance: Instance, until: float) -> Memory:
    """Its limit is left out where the BE does not tell it."""
    told = {name.decode(): int(value) for name, value in _USED.findall(fetch_page(instance, "/metrics", until))}
    if "memory_allocated_bytes" not in told:
        raise StateUnknown("/metrics does not have the memory of a BE")
    found = Memory(
        name=instance.name,
        used_bytes=told["memory_allocated_bytes"],
        open_files=told.get("process_fd_num_used"),
        max_open_files=told.get("process_fd_num_limit_soft"),
    )
    limit = None
    with suppress(BdopsError, ValueError, TypeError, LookupError):
        rows = json.loads(fetch_page(instance, "/api/show_config?conf_item=mem_limit", until))
        limit = _LIMIT.fullmatch({row[0]: row[2] for row in rows}["mem_limit"].upper())
    number, unit = (float(limit[1]), limit[2] or "B") if limit else (0.0, "B")
    if unit == "%":
        return replace(found, limit_percent=number, limit_bytes=_printed_limit(instance, until))
    limit_bytes = round(number * 1024 ** "BKMGT".index(unit))
    return replace(found, limit_bytes=limit_bytes or None)


def _printed_limit(instance: Instance, until: float) -> int | None:
    """For releases before April 2024, which do not tell the memory of the host (default_path_handlers.cpp)."""
    with suppress(BdopsError):
        if found := re.search(rb"Mem Limit: ([\d.]+ [KMGT]B)", fetch_page(instance, "/memz", until)):
            return size_bytes(found[1].decode())
    return None
