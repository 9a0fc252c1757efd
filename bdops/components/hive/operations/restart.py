"""Plans restarts of Hive's servers, describes their effect on clients, and verifies that a server is back."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from bdops.components.hive.facts import cluster, stages
from bdops.components.hive.gates import next_start
from bdops.components.hive.gates.restart import side_effects
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import HiveState, Server, Session
from bdops.core.plan import STOP_TAKES_S, Target
from bdops.core.units import format_duration, format_list, plural
from bdops.jobs.drain import RemainingWork
from bdops.plugin.driver import DONE, Progress, pending

DRAIN, VERIFY = "drain", "run-query"
IDLE_STOP_S = 30
"""The time that an idle HiveServer2 allows itself to stop (HiveServer2.graceful_stop)."""
GRACE_S = 1800
"""The default of `hive.server2.graceful.stop.timeout`."""


def _grace_s(server: Server) -> float | None:
    """Return how long the server waits for its statements after SIGTERM. Before Hive 4 it does not wait."""
    if (reported := cluster.duration_setting(server, cluster.GRACE, "s")) is not None:
        return reported or None
    return GRACE_S if (server.major or 0) >= 4 else None


def _leaves_discovery(state: HiveState) -> bool:
    return bool(state.discovery and state.discovery.removable)


def _is_drained(state: HiveState, server: Server) -> bool:
    """Return whether bdops drains the server. If new clients cannot be kept away, Hive's graceful stop is better."""
    return server.failure != "refused" and (_leaves_discovery(state) or not _grace_s(server))


def _keeps_a_dead_connection(server: Server) -> bool:
    """Return whether this may be Hive 2.3, which does not reconnect to request locks. Hive 3.1 and 4.0 do."""
    may_be_2 = server.major == 2 or (server.major is None and not server.failure)
    return server.role == SERVER and may_be_2 and not cluster.is_without_transactions(server)


def _serves(server: Server) -> bool:
    return not server.failure and not stages.is_jammed(server)


def targets(state: HiveState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
    """Order the servers one at a time, unhealthy ones first. Metastores start before HiveServer2, and stop after."""
    first = SERVER if verb == "stop" else METASTORE
    chosen = [s for s in state.servers or () if s.name in instances]
    ordered = []
    for rank, server in enumerate(sorted(chosen, key=lambda s: (s.role != first, _serves(s), s.name))):
        actions, args = [verb], {}
        if server.role == SERVER and verb != "start":
            drained = _is_drained(state, server)
            actions = [DRAIN, verb] if drained else actions
            if server.failure != "refused":
                args = {STOP_TAKES_S: IDLE_STOP_S if drained else _grace_s(server)}
        if server.role == SERVER and verb != "stop":
            actions.append(VERIFY)
        ordered.append(
            Target(name=server.name, acts=tuple(actions), instance=server.name, rank=rank, role=server.role, args=args)
        )
    return tuple(ordered)


def consequences(state: HiveState, instances: Collection[str], verb: str, idle_s: float) -> Iterator[str]:
    for server in (s for s in state.servers or () if s.name in instances and not next_start.may_serve(s)):
        if warning := next_start.warning(state, server):
            yield f"{server.short}: {warning}."
    chosen = [s for s in state.servers or () if s.name in instances and not s.failure and verb != "start"]
    if any(s.role == METASTORE for s in chosen):
        yield from _metastore_consequences(state)
    for server in chosen:
        yield from (f"{server.short}: {effect}." for effect in side_effects(state, server))
    yield from (_effect_on_sessions(state, server, idle_s) for server in chosen if server.role == SERVER)


def _metastore_consequences(state: HiveState) -> Iterator[str]:
    yield "Clients that know only one metastore (Trino, Spark, ...) fail while it is down. bdops cannot see them."
    waits = "" if cluster.without_queries(state) else "bdops waits for long DDL, and "
    yield (
        f"A metastore cannot be drained. {waits}Hive retries most calls on another one. "
        "A statement that takes its locks, writes metadata or lists tables at the moment of the stop may fail."
    )
    if any(map(_keeps_a_dead_connection, state.servers or ())):
        yield (
            "On Hive 2 with transactions, a query without a table, such as `SELECT 1`, then fails in open "
            "sessions. They work again after a statement that reads a table, or SHOW TABLES."
        )


def _effect_on_sessions(state: HiveState, server: Server, idle_s: float) -> str:
    sessions = "sessions" if server.sessions is None else plural(len(server.sessions), "session")
    if not _is_drained(state, server):
        return (
            f"{server.short} has {sessions}, and bdops cannot keep clients away from it. After SIGTERM its running "
            f"statements get {format_duration(_grace_s(server) or 0)} to end, and new ones fail. "
            "An interrupted write can stay half done."
        )
    how = "It leaves ZooKeeper, which only a restart undoes" if _leaves_discovery(state) else "New ones keep coming"
    idle = f"Sessions that are idle for {format_duration(idle_s)} are closed"
    if server.sessions is None:
        idle = "It does not report which sessions are idle, so the drain waits for all of them, or until it times out"
    return f"{server.short} has {sessions}. {how}. {idle}."


def remaining_work(sessions: Sequence[Session], idle_s: float) -> RemainingWork:
    """Count the sessions that a stop would disrupt: those with an open statement or recent activity."""
    busy = [s for s in sessions if s.operations != 0 or s.idle_s is None or s.idle_s < idle_s]
    users = format_list(sorted({s.user or "?" for s in busy}), 3)
    return RemainingWork(len(busy), f"{plural(len(busy), 'active session')} of {users}")


def verify_started(state: HiveState, name: str) -> Progress:
    server = next(s for s in state.servers or () if s.name == name)
    if server.failure:
        return pending(f"{server.short} to serve: {server.error}")
    if server.role == SERVER and state.discovery is None:
        return pending(f"ZooKeeper to show whether it is registered: {state.unread.get('discovery')}")
    if server.role == SERVER and cluster.is_registered(state, server) is False:
        return pending(f"{server.short} to register in ZooKeeper")
    return DONE
