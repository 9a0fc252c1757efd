"""The kill of queries: what the operator is shown before it. Pure."""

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
    """What a step is told: the query's id, and what its client is to read."""

    query: str
    message: str


def kill_targets(state: TrinoState, ids: Sequence[str], message: str) -> tuple[Target, ...]:
    """One target a query. Raises StateUnknown, and UsageError for an id of no query that runs or waits."""
    if state.queries is None:
        raise StateUnknown(f"the queries are not known: {state.unread.get('queries')}", hint="bdops trino status")
    known = {query.id: query for query in state.queries}
    if absent := [one for one in ids if one not in known]:
        raise UsageError(
            f"no query {', '.join(absent)} runs or waits: it has ended, or the id is wrong. Nothing was killed",
            hint=state.hidden or "bdops trino queries",
        )
    targets = []
    for query in (known[fromkey] for fromkey in dict.fromkeys(ids)):
        writes = query.kind not in (None, "SELECT", "EXPLAIN", "DESCRIBE")
        loss = ". It writes: a catalog without transactions keeps what is written so far" if writes else ""
        if query.state == "QUEUED":
            loss = ". It has not begun: nothing is lost, and no place becomes free"
        elif query.commits:
            loss = ". It is at its commit: a kill may come too late, or leave it half done. Check the table then"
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
