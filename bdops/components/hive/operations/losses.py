"""Lists what Hive's actions destroy: statements, sessions, and rows that a compaction drops."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator

from bdops.components.hive.facts.cluster import hosts_of, initiators_on_worker_hosts, servers
from bdops.components.hive.facts.waits import lost_worker, worker_of
from bdops.components.hive.gates.restart import (
    COMPACTING,
    KILL_OVERWRITE,
    LONG_S,
    MANUAL_COMPACTION,
    initiator_starters,
)
from bdops.components.hive.operations.kill import Kill, may_overwrite
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import HiveState, Server
from bdops.core.loss import Loss
from bdops.jobs.drain import DRAIN_DEADLINE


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


def aborted_deltas(name: str, write_ids: Collection[int] | None) -> Iterator[Loss]:
    """Yield the deltas that the cleaner deletes unread. Files that were copied into one look like the write's own.

    `write_ids` are the aborted writes of the table, or None if they are unknown.
    """
    if write_ids is None or write_ids:
        deltas = f"any deltas of aborted writes in {name}, with files that were copied there"
        yield Loss(object=deltas, kind="deleted", amount=None, unit="rows", announced_by=("compact", "tables"))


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


def restarted_metastore(state: HiveState, server: Server) -> Iterator[Loss]:
    """Yield the risk that no safety check can rule out: `ALTER TABLE ... COMPACT` at another metastore meanwhile."""
    has_peer = any(peer != server and not peer.failure for peer in servers(state, METASTORE))
    if has_peer and any(server.name in initiator_starters(state, m) for m in initiators_on_worker_hosts(state)):
        name = f"rows of a table compacted during the restart of {server.short} (stop the HiveServer2 there first)"
        yield Loss(object=name, kind="overwritten", amount=None, unit="rows", rule=MANUAL_COMPACTION)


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
