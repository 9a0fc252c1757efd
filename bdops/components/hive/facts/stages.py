"""Derives how far an open statement has progressed.

Hive reports a statement as RUNNING as soon as it queues for the compiler (`SQLOperation.prepare`, Hive 2 to 4), so its
state does not show whether it is working or waiting.
"""

from __future__ import annotations

from collections.abc import Iterable

from bdops.components.hive.facts import cluster
from bdops.components.hive.state import Query, Server
from bdops.core.units import format_duration, format_list, plural

TO_COMPILE, COMPILING, FOR_A_THREAD, RUNNING = "waiting to compile", "compiling", "waiting for a thread", "running"
JAM_S = 60


def by_stage(server: Server) -> dict[str, list[Query]]:
    """Group the server's open statements by stage, oldest first. RUNNING includes those whose stage is unknown."""
    staged: dict[str, list[Query]] = {stage: [] for stage in (TO_COMPILE, COMPILING, FOR_A_THREAD, RUNNING)}
    queued = server.metrics.waiting_for_a_thread or 0
    # Hive reports only how many wait for a thread. Threads go out in order, so the newest statements wait.
    for query in sorted((q for q in server.queries or () if q.runs), key=lambda q: q.elapsed_s or 0):
        if query.state == "PENDING":
            stage, queued = FOR_A_THREAD, queued - 1
        elif query.id == query.operation and not query.sql:
            stage = TO_COMPILE
        elif query.stage in (None, "compiled"):  # A statement of unknown stage may be queued too.
            stage, queued = FOR_A_THREAD if query.stage and queued > 0 else RUNNING, queued - 1
        else:
            stage = COMPILING if query.stage == "compiling" else RUNNING
        staged[stage].append(query)
    return {stage: queries[::-1] for stage, queries in staged.items()}


def stage_of(server: Server, query: Query) -> str | None:
    """Return the statement's stage, or None if it has ended."""
    return next((stage for stage, queries in by_stage(server).items() if query in queries), None)


def longest_s(queries: Iterable[Query]) -> float:

    return max((query.elapsed_s or 0 for query in queries), default=0)


def long_compile(server: Server) -> Query | None:
    """Return the oldest compiling statement, if it was submitted at least a minute ago."""
    return next((query for query in by_stage(server)[COMPILING] if (query.elapsed_s or 0) >= JAM_S), None)


def compile_slots(server: Server) -> int | None:
    """Return how many statements the server compiles at once, or None for no limit.

    Assumes Hive's default if unknown.
    """
    if server.conf.get(cluster.COMPILES_IN_PARALLEL, "").strip().lower() != "true":
        return 1
    limit = server.conf.get(cluster.COMPILE_LIMIT, "").strip()
    return int(limit) or None if limit.isdecimal() else None


def is_jammed(server: Server) -> bool:
    """Return whether a new statement would wait long for the compiler. Such a server still accepts sessions."""
    if not (slots := compile_slots(server)):
        return False
    stages = by_stage(server)
    if cluster.COMPILES_IN_PARALLEL not in server.conf:
        return len(stages[COMPILING]) <= 1 and longest_s(stages[TO_COMPILE]) >= JAM_S
    # In parallel compilation, a statement also waits for another one of its own session.
    is_full = slots == 1 or len(stages[COMPILING]) >= slots
    held = sum((query.elapsed_s or 0) >= JAM_S for query in stages[COMPILING])
    return is_full and (held >= slots or longest_s(stages[TO_COMPILE]) >= JAM_S)


def compile_queue(server: Server) -> str | None:
    """Describe the statements that wait for the compiler and the one that blocks them. None if none waits."""
    stages = by_stage(server)
    if not (waiting := stages[TO_COMPILE]):
        return None
    summary = f"{plural(len(waiting), 'statement')} waiting to compile, for up to {format_duration(longest_s(waiting))}"
    if not stages[COMPILING]:
        return f"{summary}, behind an unknown statement"
    first, *others = stages[COMPILING]
    more = f" and {format_list((other.id for other in others), 2)}" if others else ""
    return f"{summary}, behind {first.id} of {first.user}{more}: {first.sql[:120]}"
