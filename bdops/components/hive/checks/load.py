"""Checks of worker thread usage and open files."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Threshold, Verdict
from bdops.components.hive.checks.metastores import metastore_processes, not_read
from bdops.components.hive.checks.verdicts import diagnosed_verdict, metrics_missing, server_finding, verdict
from bdops.components.hive.facts import cluster
from bdops.components.hive.settings import METASTORE
from bdops.components.hive.state import HiveState, Process, Server
from bdops.core.units import format_list, plural

THREADS = Threshold("threads", "%", 80, 90)
FILES = Threshold("open_files", "%", 80, 95)
BASE_FILES, FILES_PER_SESSION = 5000, 20
"""Estimates of the most files that a server needs for its jars and for each session."""
MANY_SESSIONS = 100
MANY_CLIENT_CONNECTIONS = 200
"""This many metastore connections from one client are only a notice: a HiveServer2 has one for each session."""
HOUR_S = 3600

Diagnoses = dict[Finding, list[Advice | None]]


def check_sessions(state: HiveState, limits: Limits) -> Verdict | None:
    limit = limits[THREADS.name]
    diagnoses, shares = _hiveserver_threads(state, limit)
    metastore_summary = list(_metastore_summary(state))
    if not diagnoses and not (state.processes and metastore_summary):
        return None
    metastore_diagnoses, metastore_shares = _metastore_threads(state, limit)
    metrics = [limit.metric(round(max(shares)))] if shares else []
    if metastore_shares:
        metrics.append(limit.metric(round(max(metastore_shares)), "metastore_threads"))
    summary = [f"at most {max(shares):.0f} % of the worker threads are in use"] if shares else []
    return diagnosed_verdict(
        diagnoses | metastore_diagnoses,
        "; ".join((*summary, *metastore_summary)),
        metrics,
        notices=(_diagnose_imbalance(state), *_short_timeouts(state), *_metastore_notices(state)),
    )


def _hiveserver_threads(state: HiveState, limit: Threshold) -> tuple[Diagnoses, list[float]]:
    diagnoses: Diagnoses = {}
    shares = []
    for server in cluster.running_servers(state):
        if server.conf.get(cluster.TRANSPORT, "").lower() == "http":
            continue
        used, threads = cluster.connections(server), cluster.connection_limit(server)
        if used is None or not threads:
            diagnoses[metrics_missing(server)] = []
            continue
        shares.append(100 * used / threads)
        detail = "; ".join((f"{used} connections use its {threads} worker threads", *_session_details(server)))
        diagnoses[server_finding(server, limit.severity(shares[-1]), detail)] = [_diagnose_threads(state, server, used)]
    return diagnoses, shares


def _session_details(server: Server) -> Iterator[str]:
    for (user, address), count in Counter((s.user, s.address) for s in server.sessions or ()).most_common(1):
        yield f"{plural(count, 'session')} of {user} from {address}"
    if idle := long_idle_sessions(server):
        yield f"{idle} idle for an hour or more"


def long_idle_sessions(server: Server) -> int:
    """Count the sessions that have been idle for an hour or more."""
    return sum((idle_s or 0) >= HOUR_S for idle_s in cluster.idle_times(server))


def _diagnose_threads(state: HiveState, server: Server, used: int) -> Advice | None:
    if server.sessions is None:
        return None
    if 2 * sum(query.runs for query in server.queries or ()) > used:
        return Advice("hive.sessions.all_busy")
    if 2 * len(server.sessions) < used:
        return Advice("hive.sessions.connections_without_session")
    most_of_one_user = max(Counter(session.user for session in server.sessions).values(), default=0)
    return _diagnose_imbalance(state) if 10 * most_of_one_user < used else None


def _diagnose_imbalance(state: HiveState) -> Advice | None:
    counts = {
        server.short: count
        for server in cluster.running_servers(state)
        if not server.failure and (count := cluster.connections(server)) is not None
    }
    highest = max(counts.values(), default=0)
    if highest < MANY_SESSIONS or 10 * min(counts.values()) >= highest:
        return None
    busiest = max(counts, key=counts.__getitem__)
    return Advice("hive.sessions.imbalance", server=busiest, highest=highest, lowest=min(counts.values()))


def _short_timeouts(state: HiveState) -> Iterator[Advice]:
    for setting, unit in ((cluster.IDLE_SESSION, "ms"), (cluster.QUERY_TIMEOUT, "s")):
        timeouts = (cluster.duration_setting(server, setting, unit) for server in cluster.running_servers(state))
        if (shortest_s := min(filter(None, timeouts), default=HOUR_S)) < HOUR_S:
            yield Advice("hive.sessions.short_timeout", setting=setting, timeout=shortest_s)


def _metastore_threads(state: HiveState, limit: Threshold) -> tuple[Diagnoses, list[float]]:
    diagnoses: Diagnoses = {}
    shares = []
    for metastore, process in metastore_processes(state):
        is_reported = bool(cluster.int_setting(metastore, cluster.METASTORE_THREADS))
        if process.connections is None or not (is_reported or metastore.failure in ("silent", "error")):
            continue
        threads = _max_threads(state, metastore)
        shares.append(100 * process.connections / threads)
        usage = f"{process.connections} connections use its {threads} threads{'' if is_reported else ' (estimated)'}"
        finding = server_finding(metastore, limit.severity(shares[-1]), "; ".join((usage, *_clients(state, process))))
        diagnoses[finding] = [_diagnose_metastore_threads(metastore, process)]
    return diagnoses, shares


def _max_threads(state: HiveState, metastore: Server) -> int:
    """Return a metastore's thread limit. A saturated metastore reports nothing, so the others' limit stands in."""
    others = (cluster.int_setting(m, cluster.METASTORE_THREADS) for m in cluster.servers(state, METASTORE))
    own = cluster.int_setting(metastore, cluster.METASTORE_THREADS)
    return own or max(filter(None, others), default=cluster.USUAL_METASTORE_THREADS)


def _clients(state: HiveState, process: Process) -> Iterator[str]:
    if busiest := sorted(process.clients.items(), key=lambda pair: -pair[1])[:3]:
        yield format_list((f"{count} from {_client_name(state, address)}" for address, count in busiest), 3)
    if process.half_closed:
        yield f"{process.half_closed} were closed by their clients"


def _client_name(state: HiveState, address: str) -> str:
    """Return the address, with the host name if a Hive server runs there."""
    host = next((s.short.partition("/")[0] for s in state.servers or () if address in cluster.hosts_of(s)), address)
    return address if host == address else f"{address} ({host})"


def _diagnose_metastore_threads(metastore: Server, process: Process) -> Advice:
    used, server = process.connections or 0, metastore.short
    if 2 * process.half_closed > used:
        return Advice("hive.sessions.metastore_clients_gone", server=server, closed=process.half_closed)
    client, count = max(process.clients.items(), key=lambda pair: pair[1], default=("", 0))
    if 3 * count <= used:
        return Advice("hive.sessions.metastore_many_clients", server=server, count=used)
    port = next((name.rpartition(":")[2] for name in metastore.names), "9083")
    return Advice("hive.sessions.metastore_one_client", server=server, client=client, count=count, port=port)


def _metastore_summary(state: HiveState) -> Iterator[str]:
    processes = metastore_processes(state)
    if counts := [process.connections for _, process in processes if process.connections is not None]:
        yield f"the busiest metastore has {plural(max(counts), 'connection')}"
    yield from not_read("connections", [pair for pair in processes if pair[1].connections is None])


def _metastore_notices(state: HiveState) -> Iterator[Advice]:
    for metastore, process in metastore_processes(state):
        if process.connections is None:
            continue
        has_large_client = max((process.half_closed, *process.clients.values())) >= MANY_CLIENT_CONNECTIONS
        if has_large_client or 2 * process.connections >= _max_threads(state, metastore):
            yield _diagnose_metastore_threads(metastore, process)


def check_open_files(state: HiveState, limits: Limits) -> Verdict | None:
    limit, findings, shares, leaks = limits[FILES.name], [], [], []
    for server in cluster.running_servers(state):
        used, maximum = server.metrics.open_files, server.metrics.max_open_files
        if used is None or not maximum:
            continue
        shares.append(100 * used / maximum)
        sessions = "" if server.sessions is None else f", for {plural(len(server.sessions), 'session')}"
        detail = f"{used:,} of {maximum:,} files and sockets are open{sessions}"
        findings.append(server_finding(server, limit.severity(shares[-1]), detail))
        connections = cluster.connections(server)
        if connections is not None and used >= BASE_FILES + FILES_PER_SESSION * connections:
            leaks.append(Advice("hive.open_files.leak", server=server.short, files=used, connections=connections))
    if not shares:
        return None
    summary = f"at most {max(shares):.0f} % of the limit is in use on {len(shares)} HiveServer2"
    return verdict(findings, summary, [limit.metric(round(max(shares)))], notices=leaks[:1])


SESSIONS_CHECK = Check("HIVE_SESSIONS", check_sessions, needs=("servers",), uses=("processes",), thresholds=(THREADS,))
OPEN_FILES_CHECK = Check("HIVE_OPEN_FILES", check_open_files, needs=("servers",), thresholds=(FILES,))
