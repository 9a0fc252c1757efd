"""How far an open statement has come. Pure.

Hive calls a statement RUNNING from the moment it gets in line for the compiler (`SQLOperation.prepare`,
Hive 2 to 4). So its state does not tell whether it works or waits.
"""

from __future__ import annotations

from collections.abc import Iterable

from bdops.components.hive.facts import cluster
from bdops.components.hive.state import Query, Server
from bdops.core.units import format_duration, format_list, plural

TO_COMPILE, COMPILING, FOR_A_THREAD, RUNNING = "waiting to compile", "compiling", "waiting for a thread", "running"
JAM_S = 60


def by_stage(server: Server) -> dict[str, list[Query]]:
    """Its statements that have not ended, the oldest first. RUNNING also has those whose stage is not told."""
    found: dict[str, list[Query]] = {stage: [] for stage in (TO_COMPILE, COMPILING, FOR_A_THREAD, RUNNING)}
    in_line = server.metrics.waiting_for_a_thread or 0
    # Hive tells only how many wait for a thread. They get one in turn, so the youngest are those.
    for query in sorted((q for q in server.queries or () if q.runs), key=lambda q: q.elapsed_s or 0):
        if query.state == "PENDING":
            stage, in_line = FOR_A_THREAD, in_line - 1
        elif query.id == query.operation and not query.sql:
            stage = TO_COMPILE
        elif query.stage in (None, "compiled"):  # One whose stage is not told may be in that line too.
            stage, in_line = FOR_A_THREAD if query.stage and in_line > 0 else RUNNING, in_line - 1
        else:
            stage = COMPILING if query.stage == "compiling" else RUNNING
        found[stage].append(query)
    return {stage: queries[::-1] for stage, queries in found.items()}


def stage_of(server: Server, query: Query) -> str | None:
    """None for one that has ended."""
    return next((stage for stage, queries in by_stage(server).items() if query in queries), None)


def longest_s(queries: Iterable[Query]) -> float:
    """0 without any."""
    return max((query.elapsed_s or 0 for query in queries), default=0)


def long_compile(server: Server) -> Query | None:
    """The oldest statement that compiles, if it came a minute ago or more."""
    return next((query for query in by_stage(server)[COMPILING] if (query.elapsed_s or 0) >= JAM_S), None)


def _places(server: Server) -> int | None:
    """How many statements it compiles at once; None without a limit. Hive's default where that is not told."""
    if server.conf.get(cluster.COMPILES_IN_PARALLEL, "").strip().lower() != "true":
        return 1
    limit = server.conf.get(cluster.COMPILE_LIMIT, "").strip()
    return int(limit) or None if limit.isdecimal() else None


def is_jammed(server: Server) -> bool:
    """Whether the statement of a new client would wait long for the compiler. Such a server still takes sessions."""
    if not (places := _places(server)):
        return False
    stages = by_stage(server)
    if cluster.COMPILES_IN_PARALLEL not in server.conf:
        return len(stages[COMPILING]) <= 1 and longest_s(stages[TO_COMPILE]) >= JAM_S
    # In parallel compilation, a statement also waits for another one of its own session.
    is_full = places == 1 or len(stages[COMPILING]) >= places
    held = sum((query.elapsed_s or 0) >= JAM_S for query in stages[COMPILING])
    return is_full and (held >= places or longest_s(stages[TO_COMPILE]) >= JAM_S)


def compile_queue(server: Server) -> str | None:
    """Who waits for the compiler, and behind whom. None if nobody does."""
    stages = by_stage(server)
    if not (waiting := stages[TO_COMPILE]):
        return None
    said = f"{plural(len(waiting), 'statement')} waiting to compile, for up to {format_duration(longest_s(waiting))}"
    if not stages[COMPILING]:
        return f"{said}; it does not tell behind which"
    first, *others = stages[COMPILING]
    more = f" and {format_list((other.id for other in others), 2)}" if others else ""
    return f"{said}, behind {first.id} of {first.user}{more}: {first.sql[:120]}"


def why_in_line(server: Server) -> str:
    """Which setting makes its statements wait for the compiler."""
    if not (places := _places(server)):
        return "It compiles one statement at a time for each session: give each client its own connection"
    if server.conf.get(cluster.COMPILES_IN_PARALLEL, "").strip().lower() == "true":
        return f"It compiles at most {places} at a time (`{cluster.COMPILE_LIMIT}`), and one for each session"
    return f"It compiles one statement at a time, unless `{cluster.COMPILES_IN_PARALLEL}` is true"
