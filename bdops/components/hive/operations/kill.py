"""Killing queries: what is planned, and how their end is told. Pure."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bdops.components.hive.collect.parse import SHOWN_CHARS
from bdops.components.hive.facts import cluster, stages
from bdops.components.hive.settings import SERVER
from bdops.components.hive.state import HiveState, Query, Server
from bdops.core.plan import Target
from bdops.core.step_arguments import as_json
from bdops.core.units import format_duration, format_list
from bdops.errors import StateUnknown, UsageError
from bdops.plugin.driver import DONE, Progress, pending

KILL = "kill-query"
_READ = r"(?i)(?:[\s(]|/\*[^*]*\*/)*(?:SELECT|SHOW|DESC|DESCRIBE|EXPLAIN(?!.*ANALYZE))\b"
NOT_CONFIRMED = (
    "Hive has not confirmed the kill yet: its tasks are slow to end, or YARN does not answer. A task that goes on can "
    "leave files in the table that it writes: read that table afterwards"
)
IN_LOCAL_MODE = (
    "Tez runs inside this HiveServer2 (`tez.local.mode`). After a kill, its later jobs can give or write no rows, "
    "without an error. Try a query with a GROUP BY there, and restart it if that finds nothing"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Kill:
    """What a step is told: the query's id, and the HiveServer2 that runs it."""

    query: str
    server: str


def kill_targets(state: HiveState, ids: Sequence[str]) -> list[Target]:
    """One for each query. Raises UsageError for one that does not run, StateUnknown where that is not told. Pure."""
    servers = cluster.servers(state, SERVER)
    running = {q.id: (s, q) for s in servers for q in s.queries or () if q.runs and re.fullmatch(r"[\w.@-]+", q.id)}
    # `queries` shows the id of its operation while a statement waits for the compiler.
    by_operation = {q.operation: id for id, (_, q) in running.items()}
    ids = [by_operation.get(one, one) for one in ids]
    if absent := [one for one in ids if one not in running]:
        if unread := [q.id for s in servers for q in cluster.open_results(s) if q.id in absent]:
            raise UsageError(
                f"{format_list(unread)} has finished, and its result is still open. Nothing was killed",
                hint="KILL QUERY does not close a result. Have its client do that: bdops hive sessions",
            )
        if silent := [
            f"{s.short}: {s.web_error or 'no list'}" for s in servers if s.queries is None and s.failure != "refused"
        ]:
            raise StateUnknown(
                f"{format_list(absent)} was not found, and not all told: {format_list(silent)}",
                hint="bdops hive status",
            )
        raise UsageError(f"no query {format_list(absent)} runs. Nothing was killed", hint="bdops hive queries")
    if old := [one for one in ids if (running[one][0].major or 3) < 3]:
        raise UsageError(
            f"{format_list(old)} runs on a Hive before 3, which has no KILL QUERY. Nothing was killed",
            hint="have its client cancel it. Or find its application by `yarn application -list`, and kill that",
        )
    if unnamed := [one for one in ids if _lacks_its_id(*running[one])]:
        raise StateUnknown(
            f"{format_list(unnamed)} is the id of an operation, and KILL QUERY takes only that of a query. "
            f"Hive tells that "
            "once the statement begins to compile. Nothing was killed, and it may still run",
            hint="have its client cancel it, or try again. `bdops hive queries` shows what holds the compiler",
        )
    if jammed := sorted({running[one][0].short for one in ids if stages.is_jammed(running[one][0])}):
        raise StateUnknown(
            f"the compiler of {format_list(jammed)} has been taken for a minute or more, and KILL QUERY "
            f"would wait for it "
            "too. Nothing was killed",
            hint="have its client cancel it. `bdops hive queries` shows what compiles: "
            "`bdops docs HIVE_COMPILE_QUEUE` says what to do if that does not end",
        )
    return [
        Target(
            name=f"query {query.id}",
            acts=(KILL,),
            role="query",
            note=f"of {query.user} on {server.short}, for {format_duration(query.elapsed_s or 0)}: {query.sql}"
            + after_kill(query.sql),
            args=as_json(Kill(query=query.id, server=server.name)),
        )
        for server, query in (running[fromkey] for fromkey in dict.fromkeys(ids))
    ]


def _lacks_its_id(server: Server, query: Query) -> bool:
    """Before Hive 4, a query has only its operation's id when its own page was not read."""
    is_old = (server.major or 4) < 4
    return query.id == query.operation or (is_old and bool(re.fullmatch(r"[\da-f-]{36}", query.id)))


def after_kill(sql: str) -> str:
    """The warning to follow a statement's text; "" for a plain read. The text may be cut, so a WITH may write too."""
    if re.match(_READ, sql):
        return ""
    if re.match(r"(?i)\s*(?:ANALYZE|ALTER|DROP|MSCK|TRUNCATE)\b", sql):
        return ". What it has changed may stay, and it may still finish: look before it is run again"
    said = (
        ". Does it write to a table that is not transactional? Then some or all new rows may stay: "
        "look before it is run again"
    )
    if re.match(r"(?i)\s*(?:INSERT\s+INTO|CREATE|UPDATE|DELETE|MERGE)\b", sql):
        return said
    return f"{said}. A killed OVERWRITE can leave partitions there empty. If it reads the same table, let it end"


def may_overwrite(sql: str) -> bool:
    """Whether a statement has an OVERWRITE, or may have one behind the point where its text is cut."""
    if re.match(_READ, sql):
        return False
    is_cut = len(sql) >= SHOWN_CHARS and not re.match(r"(?i)\s*(?:INSERT\s+INTO|CREATE|UPDATE|DELETE|MERGE)\b", sql)
    return is_cut or bool(re.search(r"(?i)\bOVERWRITE\b", sql))


def ended_by_itself(id: str, queries: Sequence[Query] | None, history: Sequence[Query]) -> str | None:
    """What to say of a query that a kill did not find; None where it may still run. Pure."""
    state = next((one for one in (*(queries or ()), *history) if one.id == id), None)
    if queries is None or (state and state.runs):
        return None
    if state and state.state == "FINISHED":
        return f"{id} has finished by itself. Nothing was killed, and what it wrote stays"
    how = f"as {state.state}" if state else "and may have finished"
    return f"{id} had ended already, {how}. Nothing was killed now: check what it wrote"


def killed(state: HiveState, args: Kill) -> Progress:
    server = next(s for s in state.servers or () if s.name == args.server)
    if server.queries is None:
        return DONE if server.failure == "refused" else pending(f"the list of queries: {server.web_error}")
    if (server.major or 4) < 4 and any(q.state == "RUNNING" and _lacks_its_id(server, q) for q in server.queries):
        return pending("the ids of all queries that run")
    return pending(f"{args.query} to end") if any(q.id == args.query and q.runs for q in server.queries) else DONE
