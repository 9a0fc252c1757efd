"""What Hive's actions destroy: statements, sessions, and rows that a compaction drops. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from bdops.components.hive.gates import COMPACTING, KILL_OVERWRITE, LONG_S
from bdops.components.hive.kills import Kill, may_overwrite
from bdops.components.hive.settings import SERVER
from bdops.components.hive.standing import hosts_of
from bdops.components.hive.state import HiveState, Server
from bdops.components.hive.waits import lost_worker, worker_of
from bdops.core.loss import Loss
from bdops.drain import DRAIN_DEADLINE


def killed_query(state: HiveState, kill: Kill) -> Iterator[Loss]:
    """Yield the query with its open transaction, unless it is known to have ended."""
    queries = next((server.queries for server in state.servers or () if server.name == kill.server), None)
    running = next((query for query in queries or () if query.id == kill.query and query.runs), None)
    if running and may_overwrite(running.sql):
        name = f"partitions that query {kill.query} may be overwriting in a table without transactions"
        yield Loss(object=name, kind="deleted", amount=None, unit="rows", rule=KILL_OVERWRITE)
    if running or queries is None:
        name = f"query {kill.query}, and its transaction if it has one"
        yield Loss(object=name, kind="terminated", amount=1, unit="queries", announced_by=("kill",))


def compacted_rows(name: str, rules: Iterable[str]) -> Iterator[Loss]:
    """Yield a loss for each rule that the safety check of a compaction has found broken."""
    for rule in rules:
        yield Loss(object=f"rows of {name} that {rule} names", kind="deleted", amount=None, unit="rows", rule=rule)


def stopped_server(state: HiveState, server: Server) -> Iterator[Loss]:
    """Yield what ends with a server even after a complete drain."""
    if server.failure == "refused":
        return
    if server.role == SERVER:
        yield Loss(
            object=f"sessions of {server.short}",
            kind="terminated",
            amount=None if server.sessions is None else len(server.sessions),
            unit="sessions",
            recovery="clients reconnect, and must create their temporary tables and settings again",
        )
    working = [c for c in state.compactions or () if c.state == "working" and worker_of(state, c) == server]
    if working:
        yield Loss(
            object=f"compactions on {server.short}",
            kind="terminated",
            amount=len(working),
            unit="compactions",
            recovery="Hive runs them again from the old files",
        )


def started_metastore(state: HiveState, server: Server) -> Iterator[Loss]:
    """Yield the compactions that a metastore which is down would hand out again at its start (HIVE-29186).

    Whether it runs the initiator is unknown while it is down. The safety check covers a metastore that serves.
    """
    if server.role == SERVER or not server.failure:
        return
    for compaction in (c for c in state.compactions or () if c.state == "working"):
        worker = worker_of(state, compaction)
        if (
            worker
            and worker.role == SERVER
            and hosts_of(worker) & hosts_of(server)
            and not lost_worker(state, compaction)
        ):
            name = f"rows of {compaction.name}, which a second compaction can double"
            yield Loss(object=name, kind="overwritten", amount=None, unit="rows", rule=COMPACTING)


def cut_statements(server: Server, *, drain_may_time_out: bool) -> Iterator[Loss]:
    """Yield the statements of a HiveServer2 that is stopped without a complete drain.

    After SIGTERM, Hive 4 gives statements `hive.server2.graceful.stop.timeout` to end. Short statements are expected to
    end in that time, but one that has already run for a minute may not. If a drain may time out, all count.
    """
    if server.role != SERVER or server.failure == "refused":
        return
    running = [q for q in server.queries or () if q.runs and (drain_may_time_out or (q.elapsed_s or 0) >= LONG_S)]
    if running or (drain_may_time_out and server.queries is None):
        yield Loss(
            object=f"running statements of {server.short}",
            kind="terminated",
            amount=len(running) or None,
            unit="statements",
            rule=DRAIN_DEADLINE,
        )
