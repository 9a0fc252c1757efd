"""The Trino tables of `bdops watch`, the attributes that `bdops changes` compares, and queries in `bdops why`."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice, Hint
from bdops.components.trino.checks.common import Diagnosis, join_advice
from bdops.components.trino.checks.errors import diagnose_failure
from bdops.components.trino.checks.resource_groups import reached_limits
from bdops.components.trino.checks.slow_queries import diagnose_query
from bdops.components.trino.facts.queries import catalogs_of, describe_query, oldest_on
from bdops.components.trino.facts.servers import (
    Member,
    members,
)
from bdops.components.trino.state import (
    WAITING,
    Query,
    TrinoState,
)
from bdops.components.trino.views import lists
from bdops.core.shell import command
from bdops.core.units import format_duration, format_size
from bdops.diagnosis.attributes import Attributes, ChangeTracking
from bdops.diagnosis.causes import Work
from bdops.plugin.listing import Listing, Values

_QUERY_ID = re.compile(r"\d{8}_\d{6}_\d{5,}_\w{5}")
_SYSTEMS = ("hive", "kafka", "hdfs", "es", "doris", "trino", "flink", "yarn")
"""Catalogs and users often have these names, and the operator may mean the system."""


def _server(state: TrinoState, row: Values) -> list[str]:
    return [server.name for server in state.expected or () if server.host == row["server"]]


def _servers_of_query(state: TrinoState, row: Values) -> list[str]:
    return [server.name for server in state.servers or () if server.memory and row["query"] in server.memory.by_query]


LISTS: tuple[Listing[TrinoState], ...] = (
    Listing("status", lists.status, servers=_server),
    Listing("queries", lists.queries, servers=_servers_of_query),
    Listing("catalogs", lists.catalogs),
)


def _attributes(state: TrinoState) -> Iterator[Attributes]:
    if state.catalogs is not None:
        yield Attributes("catalog", "", {catalog.name: "" for catalog in state.catalogs})


CHANGES: ChangeTracking[TrinoState] = ChangeTracking(
    attributes=_attributes, not_compared="bdops does not compare Trino's properties or rules"
)


def work(state: TrinoState, word: str) -> list[Work]:
    """Describe the query or server with this name, or the queries of this user, resource group or catalog.

    Of the failed queries, the state contains only the newest for each error.
    """
    if unfinished := [_describe_unfinished(state, query) for query in state.queries or () if query.id == word]:
        return unfinished
    for failure in state.ended.failures if state.ended else ():
        if failure.query == word:
            text = f"{word} failed with {failure.name}" + (f": {failure.message}" if failure.message else "")
            return [_work((word,), text, diagnose_failure(failure))]
    if not _QUERY_ID.fullmatch(word):
        # Only a server's full name counts, since its host name also refers to the other systems there.
        servers = [_describe_server(state, member) for member in members(state) if member.name == word]
        return servers or [_describe_group(state, kind, word, queries) for kind, queries in _query_groups(state, word)]
    sees_all = state.queries is not None and state.hidden is None
    text = f"{word} is neither running nor waiting" if sees_all else f"{word}: the queries are unknown"
    return [_work((), text, [Advice("trino.query.not_found")])]


def _work(names: tuple[str, ...], text: str, advice: Sequence[Advice | Hint], *, healthy: bool = False) -> Work:
    return Work(names=names, said=f"{text.rstrip('.')}. {join_advice(advice)}", is_well=healthy)


def _describe_server(state: TrinoState, member: Member) -> Work:
    server, query = member.server, oldest_on(state, [member.server])
    parts = [f"{member.short_name} is {member.status.value}"]
    if server and server.uptime_s is not None:
        parts.append(f"up for {format_duration(server.uptime_s)}")
    if server and server.cpu_percent is not None:
        parts.append(f"CPU {server.cpu_percent:.0f} %")
    if member.memory:
        parts.append(f"{format_size(member.memory.reserved_bytes)} of memory in use by queries")
    if query:
        parts.append(f"the oldest is {query.id} {describe_query(query)}")
    return Work(names=(member.short_name,), said=", ".join(parts), is_well=True)


def _query_groups(state: TrinoState, name: str) -> Iterator[tuple[str, list[Query]]]:
    queries = state.queries or ()
    if any(catalog.name == name for catalog in state.catalogs or ()):
        yield "catalog", [query for query in queries if name in catalogs_of(state, query)]
    if in_group := [query for query in queries if f"{query.group}.".startswith(f"{name}.")]:
        yield "resource group", in_group
    if of_user := [query for query in queries if query.user == name]:
        yield "user", of_user


def _describe_group(state: TrinoState, kind: str, name: str, queries: Sequence[Query]) -> Work:
    text = f"the {kind} {name}: {'its queries are unknown' if state.queries is None else lists.count_queries(queries)}"
    waiting = [query for query in queries if query.state in WAITING]
    if oldest := max(waiting or queries, key=lambda query: query.elapsed_s or 0, default=None):
        text += f". The oldest is a query {describe_query(oldest)}; see `{command('bdops why', oldest.id)}`"
    if name in _SYSTEMS:
        text += f". For the system with that name, run `{command('bdops why', 'CLUSTER/' + name)}`"
    return Work(names=(name,), said=text, is_well=True)


def _describe_unfinished(state: TrinoState, query: Query) -> Work:
    text = f"{query.id} {describe_query(query)}"
    if diagnoses := _diagnose(state, query):
        text = "; ".join(filter(None, (text, *(diagnosis.evidence for diagnosis in diagnoses))))
        return _work((query.id,), text, [diagnosis.advice for diagnosis in diagnoses])
    if query.read_bytes is not None:
        text += f", {format_size(query.read_bytes)} read"
    if query.progress_percent is not None:
        text += f", {query.progress_percent:.0f} % of its known splits done"
    return _work((query.id,), text, [Advice("trino.query.progressing")], healthy=True)


def _diagnose(state: TrinoState, query: Query) -> list[Diagnosis]:
    if query.state == "QUEUED":
        limits = reached_limits(state, query.group) if query.group else []
        return limits or [Diagnosis("a resource group holds it back", Advice("trino.queue.limit_unknown"))]
    if query.state in WAITING:
        return [Diagnosis("it waits for workers or for a catalog", Advice("trino.queue.no_workers_or_catalog"))]
    if query.commits:
        return [Diagnosis("it is committing its write", Advice("trino.query.committing"))]
    diagnosis = diagnose_query(state, query)
    return [diagnosis] if diagnosis else []
