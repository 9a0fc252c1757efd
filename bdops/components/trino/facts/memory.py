"""Who has the memory of a worker: queries that have ended, or one query alone. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, timedelta
from statistics import median

from bdops.components.trino.state import Memory, TrinoState
from bdops.core.indexes import per_state

LEFT_OVER_SHARE, LEFT_OVER_AGE = 0.25, timedelta(minutes=10)
"""Of a worker's memory, and since a query's start. Young queries begin and end all the time while bdops reads."""
SKEW_SHARE = 0.25
"""Of what a query has on a full worker. With less on most others, its data is skewed."""


@per_state
def query_positions(state: TrinoState) -> dict[str, int]:
    """Return the position of each query in `state.queries`, by its ID."""
    return {query.id: position for position, query in enumerate(state.queries or ())}


def of_ended(state: TrinoState, memory: Memory) -> dict[str, int] | None:
    """The bytes that each query which has ended still has; None where not all queries are known."""
    if state.queries is None or state.hidden:
        return None
    running = query_positions(state)
    return {query: size for query, size in memory.by_query.items() if query not in running}


def leaked(state: TrinoState, memory: Memory) -> dict[str, int]:
    """What queries that have ended hold, if that is most of what is in use. Some always end while bdops reads."""
    ended = of_ended(state, memory) or {}
    return ended if 2 * sum(ended.values()) > memory.reserved_bytes else {}


def left_over_bytes(state: TrinoState, memory: Memory) -> int:
    """What old queries that have ended hold, if that is much. An id begins with the query's start, in UTC."""
    before = f"{state.taken_at.astimezone(UTC) - LEFT_OVER_AGE:%Y%m%d_%H%M%S}"
    held = sum(size for query, size in leaked(state, memory).items() if query < before)
    return held if held > LEFT_OVER_SHARE * memory.max_bytes else 0


def is_skewed(memory: Memory, pools: Sequence[Memory]) -> bool:
    """Whether one query has most of this worker's memory, and little of the others'."""
    others = [other for other in pools if other is not memory and other.blocked is None]
    if not memory.by_query or not others:
        return False
    query, size = max(memory.by_query.items(), key=lambda one: one[1])
    usual = median(other.by_query.get(query, 0) for other in others)
    return 2 * size > memory.reserved_bytes and usual < SKEW_SHARE * size
