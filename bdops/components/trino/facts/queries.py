"""Facts about queries, shared by checks, lists and `kill`."""

from __future__ import annotations

import re
from collections.abc import Iterable

from bdops.components.trino.facts.memory import query_positions
from bdops.components.trino.state import WAITING, Failure, Query, Server, TrinoState
from bdops.core.units import format_duration, format_size

SETTLED_S = 60
"""The statistics of a younger query say little, since it may be between two stages."""


def running_s(query: Query) -> float | None:
    """Return the time since the query left the queue, or 0 while it waits."""
    if query.state in WAITING:
        return 0.0
    return None if query.elapsed_s is None else max(0.0, query.elapsed_s - (query.queued_s or 0))


def describe_query(query: Query) -> str:
    """Return a phrase such as `of anna (dbt), running for 2 h, 12.0 GiB of memory, CPU 3 d`."""
    age_s = query.elapsed_s if query.state in WAITING else running_s(query)
    parts = (
        f"of {query.user or 'an unknown user'}" + (f" ({query.source})" if query.source else ""),
        query.state.lower().replace("_", " ") + ("" if age_s is None else f" for {format_duration(age_s)}"),
        None if query.memory_bytes is None else f"{format_size(query.memory_bytes)} of memory",
        f"CPU {format_duration(query.cpu_s)}" if query.cpu_s else None,
    )
    return ", ".join(part for part in parts if part)


def catalogs_of(state: TrinoState, query: Query | Failure) -> list[str]:
    """Return the catalogs in the start of the query's text, or else its session's catalog."""
    named = {name.lower() for name in re.findall(r'(?<![\w."-])"?([\w-]+)"?\.', query.sql)}
    return [c.name for c in state.catalogs or () if c.name in named] or ([query.catalog] if query.catalog else [])


def oldest_on(state: TrinoState, servers: Iterable[Server | None]) -> Query | None:
    """Return the oldest query with memory on these servers. Their shutdown waits for its tasks."""
    held = {query for server in servers if server and server.memory for query in server.memory.by_query}
    queries, positions = state.queries or (), query_positions(state)
    indexes = sorted(positions[query] for query in held if query in positions)
    return max((queries[position] for position in indexes), key=lambda q: running_s(q) or 0, default=None)
