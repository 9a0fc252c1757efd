"""Which queries hold a worker's memory."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, timedelta
from statistics import median

from bdops.components.trino.state import Memory, TrinoState
from bdops.core.indexes import per_state

LEAK_SHARE = 0.25
LEAK_AGE = timedelta(minutes=10)
"""Younger queries start and end all the time while bdops reads the state."""
SKEW_SHARE = 0.25


def used_percent(memory: Memory) -> float:
    """Return the share of memory that cannot be spilled. At 100, the server's queries wait."""
    return 100 * memory.reserved_bytes / memory.max_bytes if memory.max_bytes > 0 else 0.0


@per_state
def query_positions(state: TrinoState) -> dict[str, int]:
    """Return the position of each query in `state.queries`, by its ID."""
    return {query.id: position for position, query in enumerate(state.queries or ())}


def held_by_ended(state: TrinoState, memory: Memory) -> dict[str, int] | None:
    """Return the bytes that each ended query still holds, or None if not all queries are known."""
    if state.queries is None or state.hidden:
        return None
    running = query_positions(state)
    return {query: size for query, size in memory.by_query.items() if query not in running}


def suspected_leaks(state: TrinoState, memory: Memory) -> dict[str, int]:
    """Return what ended queries hold, if that is most of the memory in use."""
    ended = held_by_ended(state, memory) or {}
    return ended if 2 * sum(ended.values()) > memory.reserved_bytes else {}


def leaked_bytes(state: TrinoState, memory: Memory) -> int:
    """Return what old, ended queries hold, if that is a large share. A query ID begins with its start time in UTC."""
    cutoff = f"{state.taken_at.astimezone(UTC) - LEAK_AGE:%Y%m%d_%H%M%S}"
    held = sum(size for query, size in suspected_leaks(state, memory).items() if query < cutoff)
    return held if held > LEAK_SHARE * memory.max_bytes else 0


def skewed_query(memory: Memory, pools: Sequence[Memory]) -> str | None:
    """Return the query that holds most of this worker's memory, and little on the other workers."""
    others = [other for other in pools if other is not memory and other.blocked is None]
    if not memory.by_query or not others:
        return None
    query, size = max(memory.by_query.items(), key=lambda item: item[1])
    usual = median(other.by_query.get(query, 0) for other in others)
    return query if 2 * size > memory.reserved_bytes and usual < SKEW_SHARE * size else None
