"""How the metastores and their database bear their load: their part in the checks of sessions, heap and database. Pure.

What their hosts did not tell is said in the summary, and makes no check unknown: many sites give bdops no SSH.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

from bdops.checks.model import Finding, Metric, Threshold
from bdops.components.hive.checks.verdicts import about
from bdops.components.hive.facts import cluster
from bdops.components.hive.settings import METASTORE
from bdops.components.hive.state import Heap, HiveState, Process, Server
from bdops.components.hive.state_database import DatabaseLoad, DatabaseSession
from bdops.core.shell import command
from bdops.core.units import format_duration, format_list, format_size, plural

WARM_S = 300
"""A server that has just started collects more than it will."""
PAUSED_S = 3
"""Of each minute."""
LONG_PAUSE_S, RECENT_S = 5, 900
MANY = 200
"""Connections of one client. No alarm: a busy HiveServer2 has one for each session."""
IDLE_S = 600
CROWDED = 80
"""Per cent of the database's connections. No alarm: pools keep theirs open, so the number is steady."""
WHO_HOLDS = (
    "`{ss}` on {client} shows which program holds them. If they only grow, it leaks: a restart of "
    "it frees them, and ends its work.\n"
    "- A HiveServer2 has one for each session: `bdops hive sessions`. A load balancer hides the clients behind it.\n"
    "- Are they all in use? Then raise `hive.metastore.server.max.threads`, or add a metastore."
)
SPREAD = (
    "No client has most of them. Is the metastore or its database slow, so that calls pile up? Else raise "
    "`hive.metastore.server.max.threads`, or add a metastore.\n"
    "- Clients take the first of `hive.metastore.uris` unless `metastore.thrift.uri.selection` is RANDOM."
)
GAVE_UP = (
    "The clients of most have hung up, and their calls still run or wait. `jstack {pid}` on its host shows for what: "
    "most often the database (HIVE_DATABASE) or HDFS. More threads do not help."
)
WHAT_FILLS = (
    "Most often a call fetches very many partitions: the audit lines of its log name the client and the table. "
    "`hive.metastore.limit.partition.request` refuses such calls, of all clients.\n"
    "- `jmap -histo {pid}` on its host, before a restart, shows what fills it. It pauses the metastore.\n"
    "- Does it fill over days? Then it leaks, and more heap only puts that off. Else give it more."
)
EVENTS, MANY_EVENTS = "NOTIFICATION_LOG", 5_000_000
OLD_EVENTS = (
    "{table} has about {rows:,} rows, and an old release loads all expired ones to clean them (HIVE-19430). Has its "
    "log an OutOfMemoryError? `bdops hive log FILE` tells whether that was the cleaner."
)
POOLS = (
    "Each metastore keeps several pools of `datanucleus.connectionPool.maxPoolSize` open. Make them smaller, or raise "
    "`max_connections`: one more metastore may not get in.\n"
    "- Is a client named that is no metastore? A HiveServer2 or Spark without `hive.metastore.uris` has pools too."
)
EXPLAIN = "`EXPLAIN` of it in the database shows a missing index or old statistics, unless it waits for a lock"
WHO_ASKS = (
    "A client may list or drop very many partitions: the audit lines of the metastore's log name it and the table. "
    "Does its filter on the keys reach the metastore? One on a DATE, or through a function, may not"
)
_ON_PARTITIONS = re.compile(r"\bfrom \S*\b(?:PARTITIONS|PARTITION_(?:PARAMS|KEY_VALS)|PART_COL_STATS)\b", re.IGNORECASE)


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """What is added to a check: findings with their hints, and for its summary while it is ok `said` and `remarks`."""

    hints: Mapping[Finding, str] = field(default_factory=dict)
    said: tuple[str, ...] = ()
    remarks: tuple[str, ...] = ()
    metrics: tuple[Metric, ...] = ()


def _running(state: HiveState) -> list[tuple[Server, Process]]:
    if state.processes is None:
        why = state.unread.get("processes", "the state does not have it")
        told = {m.name: Process(name=m.name, error=why) for m in cluster.servers(state, METASTORE)}
    else:
        told = {process.name: process for process in state.processes}
    return [(m, told[m.name]) for m in cluster.servers(state, METASTORE) if m.failure != "refused" and m.name in told]


def _not_read(what: str, untold: list[tuple[Server, Process]]) -> Iterator[str]:
    if untold:
        yield f"not read: the {what} of {format_list((m.short for m, _ in untold), 3)} ({untold[0][1].error})"


def _client(state: HiveState, address: str) -> str:
    """With the name of its host, where that is one of Hive's."""
    there = (s for s in state.servers or () if any(name.rpartition(":")[0] == address for name in s.names))
    host = next((s.short.partition("/")[0] for s in there), address)
    return address if host == address else f"{address} ({host})"


def _most_threads(state: HiveState, metastore: Server) -> tuple[int, bool]:
    """Its limit, and whether it has told it. One that is full tells nothing: the others are likely set alike."""
    if own := cluster.number(metastore, cluster.METASTORE_THREADS):
        return own, True
    others = (cluster.number(m, cluster.METASTORE_THREADS) for m in cluster.servers(state, METASTORE))
    return max(filter(None, others), default=cluster.USUAL_METASTORE_THREADS), False


def connections(state: HiveState, limit: Threshold) -> Part:
    hints, remarks, shares = {}, [], []
    running = _running(state)
    for metastore, process in running:
        if (used := process.connections) is None:
            continue
        most, is_told = _most_threads(state, metastore)
        clients = sorted(process.clients.items(), key=lambda pair: -pair[1])
        whose = format_list((f"{count} from {_client(state, address)}" for address, count in clients[:3]), 3)
        detail = f"{used} connections take its {most} threads" + ("" if is_told else " (a guess: it does not tell)")
        detail += f"; {whose}" if whose else ""
        detail += f"; {process.half_closed} were closed by their clients" if process.half_closed else ""
        hint = _who_takes_threads(metastore, process)
        if is_told or metastore.failure in ("silent", "error"):
            shares.append(100 * used / most)
            hints[about(metastore, limit.severity(shares[-1]), detail)] = hint
        if max((process.half_closed, *process.clients.values())) >= MANY or 2 * used >= most:
            remarks.append(f"{metastore.short}: {detail}. {hint.splitlines()[0].rstrip('.')}")
    counts = [process.connections for _, process in running if process.connections is not None]
    said = [f"the busiest metastore has {plural(max(counts), 'connection')}"] if counts else []
    said += _not_read("connections", [pair for pair in running if pair[1].connections is None])
    metrics = (limit.metric(round(max(shares)), "metastore_threads"),) if shares else ()
    return Part(hints=hints, said=tuple(said), remarks=tuple(remarks), metrics=metrics)


def _who_takes_threads(metastore: Server, process: Process) -> str:
    used = process.connections or 0
    if 2 * process.half_closed > used:
        return GAVE_UP.format(pid=process.pid or "PID")
    client, count = max(process.clients.items(), key=lambda pair: pair[1], default=("", 0))
    port = next((name.rpartition(":")[2] for name in metastore.names), "9083")
    return WHO_HOLDS.format(ss=command("ss -tnp dport =", f":{port}"), client=client) if 3 * count > used else SPREAD


def heaps(state: HiveState, *, full: Threshold, per_minute: Threshold, pause: Threshold) -> Part:
    hints: dict[Finding, str] = {}
    remarks: list[str] = []
    rates = []
    running = _running(state)
    for metastore, process in running:
        if not (heap := process.heap):
            continue
        findings = []
        if heap.old_left_bytes is not None and heap.old_max_bytes:
            left, most = format_size(heap.old_left_bytes), format_size(heap.old_max_bytes)
            severity = full.severity(100 * heap.old_left_bytes / heap.old_max_bytes)
            findings.append(about(metastore, severity, f"{left} of {most} stay used after a full collection"))
        if heap.in_full_s is not None:
            detail = f"it has stood still in a full collection for {format_duration(heap.in_full_s)}"
            findings.append(about(metastore, pause.severity(heap.in_full_s), detail))
        rates.append(each_s := 60 * heap.gc_s / max(heap.uptime_s, 1))
        if heap.uptime_s >= WARM_S:
            detail = f"it has collected garbage for {each_s:.0f} s of each minute since its start"
            findings.append(about(metastore, per_minute.severity(each_s), detail))
        pid = process.pid or "PID"
        hints |= dict.fromkeys(findings, _what_fills(state, pid))
        if strain := _strain(heap, each_s):
            remarks.append(f"{metastore.short} {strain} (`jstat -gcutil {pid} 1000` on its host shows how it goes on)")
    said = [f"the metastores collect garbage for at most {max(rates):.1f} s of each minute"] if rates else []
    said += _not_read("heap", [pair for pair in running if not pair[1].heap])
    return Part(hints=hints, said=tuple(said), remarks=tuple(remarks))


def _what_fills(state: HiveState, pid: int | str) -> str:
    usual = WHAT_FILLS.format(pid=pid)
    rows = state.database.rows.get(EVENTS, 0) if state.database else 0
    return f"{OLD_EVENTS.format(table=EVENTS, rows=rows)}\n- {usual}" if rows >= MANY_EVENTS else usual


def _strain(heap: Heap, each_s: float) -> str | None:
    if (heap.last_full_s or 0) >= LONG_PAUSE_S and heap.since_full_s is not None and heap.since_full_s <= RECENT_S:
        took, ago = format_duration(heap.last_full_s or 0), format_duration(heap.since_full_s)
        return f"stood still in a full collection for {took}, {ago} ago"
    if heap.uptime_s >= WARM_S and each_s >= PAUSED_S:
        return f"has collected garbage for {each_s:.0f} s of each minute since its start"
    return None


def database_load(state: HiveState, where: str, limit: Threshold) -> Part:
    load = state.database_load
    if not load or load.connections is None or not load.most_connections:
        why = state.unread.get("database_load", "the state does not have them")
        return Part(said=(f"not read: its connections and statements ({why})",))
    share = 100 * load.connections / load.most_connections
    taken = f"{load.connections} of its {load.most_connections} connections are taken"
    clients = sorted(load.clients.items(), key=lambda pair: -pair[1])[:3]
    detail = "; ".join((taken, *(f"{count} by {client}" for client, count in clients)))
    crowded = [f"{detail}. {POOLS.splitlines()[0].rstrip('.')}"] if share >= CROWDED else []
    return Part(
        hints={Finding(where, limit.severity(share), detail): POOLS},
        said=(taken,),
        remarks=(*crowded, *_in_database(load)),
        metrics=(limit.metric(round(share)),),
    )


def _whose(session: DatabaseSession) -> str:
    return f"session {session.pid} ({', '.join(filter(None, (session.user, session.address)))})"


def long_statements(load: DatabaseLoad | None) -> str | None:
    """Those that run in the database now, in words."""
    running = [one for one in load.longest if not one.is_idle] if load else []
    if not load or not running:
        return None
    first = max(running, key=lambda one: one.elapsed_s)
    more = f", and {load.long_running - 1} more for long" if load.long_running > 1 else ""
    return f"{_whose(first)} has run a statement for {format_duration(first.elapsed_s)}{more}: {first.sql[:160]}"


def why_long(load: DatabaseLoad | None) -> str:
    """A statement on partitions takes as long as its client asks for many, however good its plan is."""
    running = (one for one in (load.longest if load else ()) if not one.is_idle)
    first = max(running, key=lambda one: one.elapsed_s, default=None)
    return f"{WHO_ASKS}. Else {EXPLAIN}" if first and _ON_PARTITIONS.search(first.sql) else EXPLAIN


def _in_database(load: DatabaseLoad) -> Iterator[str]:
    if said := long_statements(load):
        yield f"{said}. {why_long(load)}"
    if idle := next((one for one in load.longest if one.is_idle and one.elapsed_s >= IDLE_S), None):
        yield (
            f"{_whose(idle)} has been idle in a transaction for {format_duration(idle.elapsed_s)}: it keeps its locks, "
            f"and may hold back vacuum. Its last statement: {idle.sql[:160]}"
        )
    if load.refused:
        yield f"it has refused {plural(load.refused, 'connection')} since its start: `max_connections` was reached"
