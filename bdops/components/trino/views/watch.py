"""What `bdops watch` lists of Trino, what `bdops changes` compares, and what `bdops why` says of a query. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator

from bdops.checks.engine import with_step
from bdops.components.trino.checks.failures import next_step
from bdops.components.trino.checks.resource_groups import limit_reached
from bdops.components.trino.facts.queries import COMMITS, NOT_ADMITTED, catalogs_of, described, held_up, oldest_on
from bdops.components.trino.facts.servers import members
from bdops.components.trino.state import WAITING, Query, TrinoState
from bdops.components.trino.views import lists
from bdops.core.shell import command
from bdops.core.units import format_duration, format_size, plural
from bdops.diagnosis.causes import Work
from bdops.plugin.changes import Attributes, ChangeTracking
from bdops.plugin.listing import Listing, Values

_QUERY_ID = re.compile(r"\d{8}_\d{6}_\d{5,}_\w{5}")
_SYSTEMS = ("hive", "kafka", "hdfs", "es", "doris", "trino", "flink", "yarn")
"""Catalogs and users are often called so, and who asks may mean the system."""
_MAY_STAND = (
    "Ask again: if these numbers stand still, it waits. Its page in the web UI shows the stage, and a thread dump of "
    "that worker the call"
)


def _server(state: TrinoState, row: Values) -> list[str]:
    return [server.name for server in state.expected or () if server.host == row["server"]]


def _holding(state: TrinoState, row: Values) -> list[str]:
    return [server.name for server in state.servers or () if server.memory and row["query"] in server.memory.by_query]


LISTS: tuple[Listing[TrinoState], ...] = (
    Listing("status", lists.status, servers=_server),
    Listing("queries", lists.queries, servers=_holding),
    Listing("catalogs", lists.catalogs),
)


def _traits(state: TrinoState) -> Iterator[Attributes]:
    if state.catalogs is not None:
        yield Attributes("catalog", "", {catalog.name: "" for catalog in state.catalogs})


TRACES: ChangeTracking[TrinoState] = ChangeTracking(
    traits=_traits, blind="bdops does not compare Trino's properties or rules"
)


def work(state: TrinoState, word: str) -> list[Work]:
    """The query with this id, this server, or the queries of this user, resource group or catalog.

    Of those that failed the state has the newest of each error.
    """
    if found := [_unfinished(state, query) for query in state.queries or () if query.id == word]:
        return found
    for failure in (f for f in (state.ended.failures if state.ended else ()) if f.query == word):
        said = f"{word} failed with {failure.name}" + (f": {failure.message}" if failure.message else "")
        return [_troubled(word, said, next_step(failure))]
    if not _QUERY_ID.fullmatch(word):
        return _of_server(state, word) or _of_many(state, word)
    is_told = state.queries is not None and state.hidden is None
    said = f"{word} does not run or wait" if is_told else f"{word}: the queries are not known"
    step = "its page in the web UI has its end, for a while. `bdops trino failures` lists the errors"
    return [Work(names=(), said=with_step(said, step), is_well=False)]


def _of_server(state: TrinoState, word: str) -> list[Work]:
    """By its whole name only: the name of its host means the other systems there too."""
    found = []
    for member in (m for m in members(state) if m.name == word):
        own, query = member.server, oldest_on(state, [member.server])
        parts = (
            f"{member.short} is {member.standing.value}",
            None if own is None or own.uptime_s is None else f"up for {format_duration(own.uptime_s)}",
            None if own is None or own.cpu_percent is None else f"CPU {own.cpu_percent:.0f} %",
            f"{format_size(member.memory.reserved_bytes)} of memory in use by queries" if member.memory else None,
            f"the oldest is {query.id} {described(query)}" if query else None,
        )
        found.append(Work(names=(member.short,), said=", ".join(filter(None, parts)), is_well=True))
    return found


def _of_many(state: TrinoState, word: str) -> list[Work]:
    """How many there are, and the oldest. `why` adds what the checks say of that name."""
    queries = state.queries or ()
    is_catalog = any(catalog.name == word for catalog in state.catalogs or ())
    kinds = {
        "catalog": [q for q in queries if is_catalog and word in catalogs_of(state, q)],
        "resource group": [q for q in queries if f"{q.group}.".startswith(f"{word}.")],
        "user": [q for q in queries if q.user == word],
    }
    found = []
    for kind, those in kinds.items():
        if not those and not (kind == "catalog" and is_catalog):
            continue
        waiting = [q for q in those if q.state in WAITING]
        counted = f"{plural(len(those) - len(waiting), 'query', 'queries')} running, {len(waiting)} waiting"
        said = f"the {kind} {word}: {'its queries are not known' if state.queries is None else counted}"
        if oldest := max(waiting or those, key=lambda q: q.elapsed_s or 0, default=None):
            said += f". `{command('bdops why', oldest.id)}` tells of the oldest: {described(oldest)}"
        if word in _SYSTEMS:
            said += f". For the system of that name: `{command('bdops why', 'CLUSTER/' + word)}`"
        found.append(Work(names=(word,), said=said, is_well=True))
    return found


def _unfinished(state: TrinoState, query: Query) -> Work:
    said = f"{query.id} {described(query)}"
    if query.state == "QUEUED":
        reached = limit_reached(state, query.group) if query.group else None
        limit, step = reached or (
            "a resource group holds it back",
            "`bdops trino queries` shows what runs in its place",
        )
        return _troubled(query.id, f"{said}: {limit}", step)
    if query.state in WAITING:
        return _troubled(query.id, f"{said}: it waits for workers, or for a catalog", NOT_ADMITTED)
    if query.commits:
        return _troubled(query.id, f"{said}: it commits what it has written", COMMITS)
    if held := held_up(state, query):
        return _troubled(query.id, ": ".join(filter(None, (said, held[0]))), held[1])
    said += "" if query.read_bytes is None else f", {format_size(query.read_bytes)} read"
    said += "" if query.progress_percent is None else f", {query.progress_percent:.0f} % of its known splits done"
    return Work(names=(query.id,), said=f"{said}. {_MAY_STAND}", is_well=True)


def _troubled(query_id: str, said: str, step: str) -> Work:
    return Work(names=(query_id,), said=with_step(said, " ".join(step.splitlines())), is_well=False)
