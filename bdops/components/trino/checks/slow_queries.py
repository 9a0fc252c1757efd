"""Why a running query is slow, according to its statistics."""

from __future__ import annotations

import re

from bdops.checks.advice import Advice
from bdops.components.trino.checks.common import Diagnosis
from bdops.components.trino.facts.queries import SETTLED_S, running_s
from bdops.components.trino.facts.servers import (
    cpu_is_full,
)
from bdops.components.trino.state import (
    READS,
    Query,
    TrinoState,
)
from bdops.core.units import format_size, plural

IDLE_SHARE = 0.1
"""A query whose CPU time is less than this share of its age has mostly waited."""
FEW_DRIVERS, MANY_FAILED_TASKS, MANY_STARVED_QUERIES = 2, 3, 3
COSTLY_CPU_S_PER_GIB = 3600
"""A plain scan takes some tens of seconds per GiB."""
LARGE_SCAN_BYTES = 5 << 40


def diagnose_query(state: TrinoState, query: Query) -> Diagnosis | None:
    """Return None if the query just works, or if its statistics are unknown."""
    if query.state == "PLANNING":
        return Diagnosis("", Advice("trino.query.planning"))
    if query.state in ("DISPATCHING", "STARTING"):
        return Diagnosis("", Advice("trino.query.starting"))
    if query.state == "FINISHING":
        return Diagnosis("it waits for its client", Advice("trino.query.not_fetched")) if query.kind in READS else None
    return _diagnose_wait(state, query) or _diagnose_work(query)


def _diagnose_wait(state: TrinoState, query: Query) -> Diagnosis | None:
    age_s = running_s(query) or 0
    if _waits_for_memory(query):
        return Diagnosis("it waits for memory", Advice("trino.query.no_memory"))
    if (query.failed_tasks or 0) >= MANY_FAILED_TASKS:
        return Diagnosis(f"{query.failed_tasks} of its tasks have failed", Advice("trino.query.retries"))
    if _waits_for_threads(query) and cpu_is_full(state):
        return Diagnosis("it waits for threads", Advice("trino.cpu.full"))
    if _is_starved(query) and _workers_are_stalled(state):
        return Diagnosis("it waits for threads, and none runs for any query", Advice("trino.query.workers_stalled"))
    if query.cpu_s is not None and query.cpu_s < IDLE_SHARE * age_s:
        return Diagnosis("it has used almost no CPU", _diagnose_idle(query))
    if age_s >= SETTLED_S and _has_no_drivers(query):
        return Diagnosis("none of its splits is running", Advice("trino.query.no_splits"))
    return None


def _diagnose_work(query: Query) -> Diagnosis | None:
    drivers, read_bytes = query.running_drivers or 0, query.read_bytes or 0
    if query.spilled_bytes:
        return Diagnosis(f"it has spilled {format_size(query.spilled_bytes)} to disk", Advice("trino.query.spills"))
    if (running_s(query) or 0) >= SETTLED_S and query.queued_drivers == 0 and 0 < drivers <= FEW_DRIVERS:
        return Diagnosis(f"it runs on {plural(drivers, 'thread')} in total", Advice("trino.query.single_thread"))
    if read_bytes and (query.cpu_s or 0) > COSTLY_CPU_S_PER_GIB * max(1, read_bytes / 2**30):
        return Diagnosis(f"that is much CPU for {format_size(read_bytes)} of input", Advice("trino.query.costly"))
    if read_bytes >= LARGE_SCAN_BYTES:
        return Diagnosis(f"it has read {format_size(read_bytes)}", Advice("trino.query.large_scan"))
    return None


def _diagnose_idle(query: Query) -> Advice:
    if query.kind == "DATA_DEFINITION":
        return Advice("trino.query.ddl")
    if query.kind == "DESCRIBE" or re.search(r"information_schema|system\W+(jdbc|metadata)", query.sql, re.IGNORECASE):
        one_table = re.search(r"\btable_name\"?\s*=\s*['?]", query.sql, re.IGNORECASE)
        return Advice("trino.query.table_metadata") if one_table else Advice("trino.query.all_metadata")
    if _waits_for_threads(query):
        return Advice("trino.query.no_threads")
    if query.kind not in (None, *READS):
        return Advice("trino.query.idle_write")
    # A thread that waits for a source counts as running. Without one, a worker's thread dump would show nothing.
    return Advice("trino.query.no_splits") if _has_no_drivers(query) else Advice("trino.query.idle_read")


def _waits_for_memory(query: Query) -> bool:
    return "WAITING_FOR_MEMORY" in (query.blocked or ())


def _waits_for_threads(query: Query) -> bool:
    return (query.queued_drivers or 0) > (query.running_drivers or 0)


def _has_no_drivers(query: Query) -> bool:
    return query.running_drivers == query.queued_drivers == 0


def _is_starved(query: Query) -> bool:
    return bool(query.queued_drivers) and query.running_drivers == 0 and (running_s(query) or 0) >= SETTLED_S


def _workers_are_stalled(state: TrinoState) -> bool:
    running = [query for query in state.queries or () if query.state == "RUNNING"]
    if state.hidden or any(query.running_drivers != 0 or _waits_for_memory(query) for query in running):
        return False
    return sum(map(_is_starved, running)) >= MANY_STARVED_QUERIES
