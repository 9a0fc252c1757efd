"""The steps of a restart of Hive's servers, what clients notice of it, and when a server is back. Pure."""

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
LET_GO_S = 30
"""What a HiveServer2 without work allows itself for its end (HiveServer2.graceful_stop)."""
GRACE_S = 1800
"""The default of `hive.server2.graceful.stop.timeout`."""


def _grace_s(server: Server) -> float | None:
    """How long it waits for its statements after SIGTERM; None before Hive 4, which does not."""
    if (told := cluster.seconds_of(server, cluster.GRACE, "s")) is not None:
        return told or None
    return GRACE_S if (server.major or 0) >= 4 else None


def _leaves_discovery(state: HiveState) -> bool:
    return bool(state.discovery and state.discovery.removable)


def _is_drained(state: HiveState, server: Server) -> bool:
    """Whether bdops waits for its work. If clients keep coming, a server that drains itself on SIGTERM does better."""
    return server.failure != "refused" and (_leaves_discovery(state) or not _grace_s(server))


def _keeps_a_dead_connection(server: Server) -> bool:
    """Hive 2.3 does not connect anew to ask for locks. 3.1 and 4.0 were seen to go on."""
    may_be_2 = server.major == 2 or (server.major is None and not server.failure)
    return server.role == SERVER and may_be_2 and not cluster.is_without_transactions(server)


def _serves(server: Server) -> bool:
    return not server.failure and not stages.is_jammed(server)


def targets(state: HiveState, instances: Collection[str], verb: str) -> tuple[Target, ...]:
    """One at a time, those that do not serve first. Metastores start before HiveServer2, and stop after them."""
    first = SERVER if verb == "stop" else METASTORE
    chosen = [s for s in state.servers or () if s.name in instances]
    found = []
    for rank, server in enumerate(sorted(chosen, key=lambda s: (s.role != first, _serves(s), s.name))):
        acts, args = [verb], {}
        if server.role == SERVER and verb != "start":
            drained = _is_drained(state, server)
            acts = [DRAIN, verb] if drained else acts
            if server.failure != "refused":
                args = {STOP_TAKES_S: LET_GO_S if drained else _grace_s(server)}
        if server.role == SERVER and verb != "stop":
            acts.append(VERIFY)
        found.append(
            Target(name=server.name, acts=tuple(acts), instance=server.name, rank=rank, role=server.role, args=args)
        )
    return tuple(found)


def consequences(state: HiveState, instances: Collection[str], verb: str, idle_s: float) -> Iterator[str]:
    for server in (s for s in state.servers or () if s.name in instances and not next_start.may_serve(s)):
        if warning := next_start.warning(state, server):
            yield f"{server.short}: {warning}."
    chosen = [s for s in state.servers or () if s.name in instances and not s.failure and verb != "start"]
    if any(s.role == METASTORE for s in chosen):
        yield "Clients that know only one metastore (Trino, Spark, ...) fail while it is down. bdops cannot see them."
        waits = "" if cluster.without_queries(state) else "bdops waits for long DDL, and "
        yield (
            f"A metastore cannot be drained. {waits}Hive repeats most calls at another one. "
            "A statement that takes its locks, writes metadata or lists tables at the moment of the stop may fail."
        )
        if any(map(_keeps_a_dead_connection, state.servers or ())):
            yield (
                "On Hive 2 with transactions, a query without a table, such as `SELECT 1`, then fails in open "
                "sessions. They work again after a statement that reads a table, or SHOW TABLES."
            )
    for server in chosen:
        yield from (f"{server.short}: {effect}." for effect in side_effects(state, server))
    for server in (s for s in chosen if s.role == SERVER):
        has = "sessions" if server.sessions is None else plural(len(server.sessions), "session")
        if not _is_drained(state, server):
            yield (
                f"{server.short} has {has}, and bdops cannot keep clients away from it. After SIGTERM its running "
                f"statements get {format_duration(_grace_s(server) or 0)} to end, and new ones fail. "
                "A write that is cut can stay half done."
            )
            continue
        how = "It leaves ZooKeeper, which only a restart undoes" if _leaves_discovery(state) else "New ones keep coming"
        idle = f"Sessions that are idle for {format_duration(idle_s)} are cut"
        if server.sessions is None:
            idle = "It does not tell which sessions are idle, so the drain waits for all, or until its time is over"
        yield f"{server.short} has {has}. {how}. {idle}."


def left(sessions: Sequence[Session], idle_s: float) -> RemainingWork:
    """The sessions that a stop would hurt: with an open statement, or lately used."""
    busy = [s for s in sessions if s.operations != 0 or s.idle_s is None or s.idle_s < idle_s]
    users = format_list(sorted({s.user or "?" for s in busy}), 3)
    return RemainingWork(len(busy), f"{plural(len(busy), 'session')} at work, of {users}")


def verify_started(state: HiveState, name: str) -> Progress:
    server = next(s for s in state.servers or () if s.name == name)
    if server.failure:
        return pending(f"{server.short} to serve: {server.error}")
    if server.role == SERVER and state.discovery is None:
        return pending(f"ZooKeeper to tell whether it is registered: {state.unread.get('discovery')}")
    if server.role == SERVER and cluster.is_registered(state, server) is False:
        return pending(f"{server.short} to register in ZooKeeper")
    return DONE
