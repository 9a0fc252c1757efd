"""The safety checks for stopping servers. Workers form a pool, and the coordinator needs the operator's consent."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from bdops.components.trino.facts.memory import leaked_bytes
from bdops.components.trino.facts.queries import SETTLED_S, describe_query, oldest_on, running_s
from bdops.components.trino.facts.servers import (
    Member,
    Rejection,
    ServerStatus,
    cpu_is_full,
    members,
    query_error,
    wanted_workers,
    workers,
)
from bdops.components.trino.state import WAITING, TrinoState
from bdops.core import gate
from bdops.core.gate import SERVER_RUNS_RULE, GateFacts, Obstacle, Permission, Pool
from bdops.core.units import plural
from bdops.jobs import drain

STAY, ROOM, NO_DRAIN = "TRINO_WORKERS_STAY", "TRINO_MEMORY_ROOM", "TRINO_NO_DRAIN"
OUTAGE, RUNNING, UNREAD = "TRINO_OUTAGE", "TRINO_QUERIES_RUNNING", "TRINO_UNREAD"
MEMORY_TABLES, KILL_COMMIT = "TRINO_MEMORY_TABLES", "TRINO_KILL_COMMIT"
RULES = {
    **SERVER_RUNS_RULE,
    STAY: "fewer workers than `restart.keep_percent` would be active",
    ROOM: "the remaining workers have too little free memory for the load of the stopped ones",
    NO_DRAIN: "the worker cannot be shut down gracefully, so its queries would fail",
    OUTAGE: "Trino has one coordinator, so no query can start until it is back",
    RUNNING: "running and queued queries would fail with the coordinator",
    UNREAD: "it is unknown whether this worker and the others are active",
    MEMORY_TABLES: "tables of the `memory` connector lose their rows when a server stops",
    KILL_COMMIT: "the query is committing its write, and a kill can leave that half done",
    drain.DRAIN_DEADLINE: drain.RULES[drain.DRAIN_DEADLINE],
}
READINGS = frozenset({"servers", "nodes", "queries"})
FILL = 0.9
"""The share of a worker's query memory that may be in use after it takes over part of the others' load."""
BROKEN_SHUTDOWN = ("474", "475")
"""Versions whose graceful shutdown fails running queries, according to the release notes of 476."""
SHUTDOWN_NOTE = "shut it down gracefully, as `bdops trino stop` does, because stopping its service fails its queries"
_MIB = 1 << 20


def gate_facts(state: TrinoState) -> GateFacts:
    """A server that is down and gets no work may always be restarted."""
    all_members = members(state)
    names = frozenset(member.name for member in all_members if member.expected)
    coordinators = [member for member in all_members if member.coordinator]
    if coordinators and all(member.status is ServerStatus.DOWN for member in coordinators):
        # Trust the workers' own status, since the coordinator will need them when it is back.
        all_members = tuple(
            replace(member, status=ServerStatus.ACTIVE)
            if member.status is ServerStatus.UNKNOWN and member.serves
            else member
            for member in all_members
        )
    obstacles = (
        *(obstacle for member in coordinators for obstacle in _coordinator_obstacles(state, member)),
        *(obstacle for member in workers(all_members) if member.expected for obstacle in _worker_obstacles(member)),
    )
    needed = why_needed(state)
    notes = {
        member.name: note
        for member in workers(all_members)
        if member.expected and (note := _note(state, member, needed))
    }
    return GateFacts(names=names, obstacles=obstacles, pools=_pools(state, all_members), notes=notes)


def waits_for(state: TrinoState, going: Iterable[Member]) -> str | None:
    """Describe the query that may delay these workers' shutdown beyond their grace periods."""
    query = oldest_on(state, (member.server for member in going))
    if query is None or (running_s(query) or 0) < 2 * state.grace_period_s:
        return None
    return f"the shutdown waits for the tasks of {query.id} {describe_query(query)}"


def _may_work(member: Member) -> bool:
    """Of two workers with one `node.id`, the coordinator may have given work to either."""
    return member.status is ServerStatus.ACTIVE or member.rejection is Rejection.DUPLICATE_ID


def _note(state: TrinoState, member: Member, needed: str | None) -> str | None:
    if _may_work(member):
        return "; ".join(filter(None, (SHUTDOWN_NOTE, waits_for(state, [member]), needed)))
    if member.status is ServerStatus.DRAINING and (query := oldest_on(state, [member.server])):
        return f"let it finish, because stopping its service now fails {query.id} {describe_query(query)}"
    return None


def why_needed(state: TrinoState) -> str | None:
    """Describe why the cluster cannot spare a worker."""
    if cpu_is_full(state):
        return "the workers' CPU is already full, so queries will be slower with fewer workers"
    queued = sum(q.state in WAITING and (q.elapsed_s or 0) >= SETTLED_S for q in state.queries or ())
    return f"{plural(queued, 'query has', 'queries have')} waited for over a minute already" if queued else None


def must_stay(wanted: int, keep_percent: float) -> int:
    """Return how many workers must stay active. One may always stop, or 80 % would block clusters of under five."""
    return max(1, min(math.ceil(wanted * keep_percent / 100), wanted - 1))


def _pools(state: TrinoState, all_members: Sequence[Member]) -> tuple[Pool, ...]:
    # A worker that the coordinator may list under another name must not count twice.
    known = [member for member in workers(all_members) if member.status is not ServerStatus.UNKNOWN]
    # A coordinator that runs tasks joins the pool under another name, since its stop has other rules.
    helping = {
        f"{member.name} as a worker": member
        for member in all_members
        if member.coordinator and member.expected and member.expected.worker
    }
    pool = {member.name: member for member in known} | helping
    at_least = must_stay(wanted_workers(state, known) + len(helping), state.keep_percent)
    counted = {name: gate.Member(capacity=int(member.status is ServerStatus.ACTIVE)) for name, member in pool.items()}
    memory = {name: _memory_member(state, member) for name, member in pool.items()}
    return (
        Pool(rule=STAY, name="workers", members=counted, at_least=at_least, acceptable=True),
        Pool(
            rule=ROOM,
            name="workers",
            members=memory,
            at_least=0,
            unit="MiB",
            fill=FILL,
            verdict=Permission.WAIT,
            acceptable=True,
        ),
    )


def _memory_member(state: TrinoState, member: Member) -> gate.Member:
    if member.status is ServerStatus.ACTIVE and member.memory:
        # Leaked memory is neither free capacity nor load that must move.
        lost = leaked_bytes(state, member.memory)
        return gate.Member(
            capacity=max(0, member.memory.max_bytes - lost) / _MIB,
            load=max(0, member.memory.reserved_bytes - lost) / _MIB,
        )
    if member.status is ServerStatus.ACTIVE:
        return gate.Member(capacity=None, load=None)
    # A draining worker finishes its own load, so the others' memory must not block its stop.
    return gate.Member(capacity=0, load=0)


def _worker_obstacles(member: Member) -> Iterator[Obstacle]:
    def obstacle(rule: str, harm: str, verdict: Permission) -> Obstacle:
        return Obstacle(
            rule, member.short_name, harm, verdict, frozenset({member.name}), acceptable=True, about=member.name
        )

    if member.status is ServerStatus.DOWN:
        if member.gets_work:  # It has just exited, or uses a different port than the inventory says.
            yield obstacle(NO_DRAIN, member.reason, Permission.WAIT)
    elif member.server is None or member.server.failure:
        yield obstacle(NO_DRAIN, query_error(member.server), Permission.REFUSE)
    elif _may_work(member) and (member.version or "").partition("-")[0] in BROKEN_SHUTDOWN:
        harm = f"a shutdown fails queries in Trino {member.version} (fixed in 476). Choose a time without any"
        yield obstacle(NO_DRAIN, harm, Permission.REFUSE)
    if member.status is ServerStatus.UNKNOWN:
        yield obstacle(UNREAD, member.reason, Permission.UNKNOWN)


def _coordinator_obstacles(state: TrinoState, member: Member) -> Iterator[Obstacle]:
    if member.status in (ServerStatus.DOWN, ServerStatus.STARTING):
        return

    def obstacle(rule: str, harm: str, verdict: Permission) -> Obstacle:
        return Obstacle(rule, member.short_name, harm, verdict, frozenset({member.name}), acceptable=True)

    alone = "take the cluster out of its gateway first, or choose `@worker` to leave the coordinator out"
    yield obstacle(OUTAGE, f"no query can start until the coordinator is back; {alone}", Permission.REFUSE)
    if state.queries:
        oldest = max(state.queries, key=lambda q: q.elapsed_s or 0)
        count = plural(len(state.queries), "query", "queries")
        yield obstacle(
            RUNNING, f"{count} would fail; the oldest is {oldest.id} {describe_query(oldest)}", Permission.WAIT
        )
    elif state.queries is None or state.hidden:
        why = state.hidden or member.reason or state.unread.get("queries", "not read")
        yield obstacle(RUNNING, f"it is unknown whether queries are running: {why}", Permission.UNKNOWN)
