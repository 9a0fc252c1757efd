"""Plans query kills, and determines whether a killed query has ended."""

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
    "Hive has not confirmed the kill yet: its tasks are slow to end, or YARN does not answer. A task that "
    "keeps running can leave files in its target table, so check that table afterwards"
)
IN_LOCAL_MODE = (
    "Tez runs inside this HiveServer2 (`tez.local.mode`). After a kill, its later jobs can return or write no "
    "rows, without an error. Try a query with a GROUP BY there, and restart the server if that returns nothing"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Kill:
    """The arguments of a kill step: the query ID, and the HiveServer2 that runs it."""

    query: str
    server: str


def kill_targets(state: HiveState, ids: Sequence[str]) -> list[Target]:
    """Return a target for each query. Raises UsageError if one is not running, or StateUnknown if that is unknown."""
    servers = cluster.servers(state, SERVER)
    running = {q.id: (s, q) for s in servers for q in s.queries or () if q.runs and re.fullmatch(r"[\w.@-]+", q.id)}
    # `bdops hive queries` shows the operation ID while a statement waits for the compiler.
    by_operation = {q.operation: id for id, (_, q) in running.items()}
    ids = [by_operation.get(id, id) for id in ids]
    if absent := [id for id in ids if id not in running]:
        raise _not_running(servers, absent)
    _require_killable([running[id] for id in ids])
    return [_target(*running[id]) for id in dict.fromkeys(ids)]


def _not_running(servers: Sequence[Server], ids: Sequence[str]) -> UsageError | StateUnknown:
    if finished := [q.id for s in servers for q in cluster.open_results(s) if q.id in ids]:
        return UsageError(
            f"{format_list(finished)} has finished, and its result is still open. Nothing was killed",
            hint="KILL QUERY does not close a result. Its client must do that: bdops hive sessions",
        )
    unlisted = [s for s in servers if s.queries is None and s.failure != "refused"]
    if reasons := [f"{s.short}: {s.web_error or 'no list'}" for s in unlisted]:
        return StateUnknown(
            f"{format_list(ids)} was not found, but some servers did not list their queries: {format_list(reasons)}",
            hint="bdops hive status",
        )
    return UsageError(f"no query {format_list(ids)} runs. Nothing was killed", hint="bdops hive queries")


def _require_killable(chosen: Sequence[tuple[Server, Query]]) -> None:
    if old := [query.id for server, query in chosen if (server.major or 3) < 3]:
        raise UsageError(
            f"{format_list(old)} runs on a Hive before 3, which has no KILL QUERY. Nothing was killed",
            hint="Have its client cancel it, or find its application with `yarn application -list` and kill that.",
        )
    if unnamed := [query.id for server, query in chosen if _lacks_its_id(server, query)]:
        raise StateUnknown(
            f"{format_list(unnamed)} is an operation ID, and KILL QUERY needs a query ID. Hive assigns that when "
            "the statement begins to compile. Nothing was killed, and it may still run",
            hint="Have its client cancel it, or try again. `bdops hive queries` shows what holds the compiler.",
        )
    if jammed := sorted({server.short for server, _ in chosen if stages.is_jammed(server)}):
        raise StateUnknown(
            f"the compiler of {format_list(jammed)} has been busy for a minute or more, and KILL QUERY would wait "
            "for it too. Nothing was killed",
            hint="Have its client cancel it. If the compiler stays busy, see `bdops docs HIVE_COMPILE_QUEUE`.",
        )


def _target(server: Server, query: Query) -> Target:
    return Target(
        name=f"query {query.id}",
        acts=(KILL,),
        role="query",
        note=f"of {query.user} on {server.short}, for {format_duration(query.elapsed_s or 0)}: {query.sql}"
        + after_kill(query.sql),
        args=as_json(Kill(query=query.id, server=server.name)),
    )


def _lacks_its_id(server: Server, query: Query) -> bool:
    """Before Hive 4, a query has only its operation's id when its own page was not read."""
    is_old = (server.major or 4) < 4
    return query.id == query.operation or (is_old and bool(re.fullmatch(r"[\da-f-]{36}", query.id)))


def after_kill(sql: str) -> str:
    """Return the warning to append to a statement, or "" for a read. The text may be truncated, so a WITH may write."""
    if re.match(_READ, sql):
        return ""
    if re.match(r"(?i)\s*(?:ANALYZE|ALTER|DROP|MSCK|TRUNCATE)\b", sql):
        return ". Its changes may stay, and it may still finish: check before you run it again"
    text = ". If it writes to a non-transactional table, some or all new rows may stay: check before you run it again"
    if re.match(r"(?i)\s*(?:INSERT\s+INTO|CREATE|UPDATE|DELETE|MERGE)\b", sql):
        return text
    return f"{text}. A killed OVERWRITE can leave partitions there empty. If it reads the same table, let it end"


def may_overwrite(sql: str) -> bool:
    """Return whether a statement has an OVERWRITE, or may have one after the point where its text is truncated."""
    if re.match(_READ, sql):
        return False
    is_cut = len(sql) >= SHOWN_CHARS and not re.match(r"(?i)\s*(?:INSERT\s+INTO|CREATE|UPDATE|DELETE|MERGE)\b", sql)
    return is_cut or bool(re.search(r"(?i)\bOVERWRITE\b", sql))


def ended_by_itself(id: str, queries: Sequence[Query] | None, history: Sequence[Query]) -> str | None:
    """Describe how a query ended that the kill did not find. Return None if it may still be running."""
    state = next((query for query in (*(queries or ()), *history) if query.id == id), None)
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
