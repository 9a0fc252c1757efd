"""Plans the killing of queries."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bdops.components.trino.facts.queries import describe_query
from bdops.components.trino.state import TrinoState
from bdops.core.plan import Target
from bdops.core.step_arguments import as_json
from bdops.errors import StateUnknown, UsageError

KILL = "kill-query"


@dataclass(frozen=True, slots=True, kw_only=True)
class Kill:
    """The query's ID, and the message for its client."""

    query: str
    message: str


def kill_targets(state: TrinoState, ids: Sequence[str], message: str) -> tuple[Target, ...]:
    """Return one target for each query. Raises StateUnknown, or UsageError for a query that is not unfinished."""
    if state.queries is None:
        raise StateUnknown(f"the queries are unknown: {state.unread.get('queries')}", hint="bdops trino status")
    known = {query.id: query for query in state.queries}
    if absent := [wanted_id for wanted_id in ids if wanted_id not in known]:
        raise UsageError(
            f"no query {', '.join(absent)} is running or waiting. It has ended, or the ID is wrong. Nothing was killed",
            hint=state.hidden or "bdops trino queries",
        )
    targets = []
    for query in (known[query_id] for query_id in dict.fromkeys(ids)):
        writes = query.kind not in (None, "SELECT", "EXPLAIN", "DESCRIBE")
        loss = ". It writes, and a catalog without transactions keeps what is written so far" if writes else ""
        if query.state == "QUEUED":
            loss = ". It has not started, so nothing is lost and no place becomes free"
        elif query.commits:
            loss = ". It is committing, so a kill may come too late or leave it half done. Check the table afterwards"
        targets.append(
            Target(
                name=f"query {query.id}",
                acts=(KILL,),
                role="query",
                note=f"{describe_query(query)}: {query.sql}{loss}",
                args=as_json(Kill(query=query.id, message=message)),
            )
        )
    return tuple(targets)
