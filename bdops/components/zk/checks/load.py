"""Checks of a server's load: latency, queues, connections, file descriptors, data size and watches."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict, worst
from bdops.components.zk.checks.diagnosis import diagnose_outage
from bdops.components.zk.checks.findings import server_finding, unread_finding
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short_name
from bdops.components.zk.facts.servers import ENOUGH_REQUESTS
from bdops.components.zk.state import Server, ZkState
from bdops.core.units import format_size, plural

OUTSTANDING_LIMIT = 1000
"""The default of `globalOutstandingLimit`, which no interface reports."""
MIN_SKEWED_CONNECTIONS = 20


def measurable_servers(state: ZkState) -> list[Server]:
    """Return the servers that should report metrics. ZK_SERVER_DOWN reports those that are down."""
    return [s for s in ensemble.all_servers(state) if s.serving is not False and not s.apart]


def _gauge(
    state: ZkState, limit: Threshold, measure: Callable[[Server], float | None], describe: Callable[[float], str]
) -> Verdict | None:
    """Evaluate one metric of every server. Return None if all servers are configured not to report it."""
    servers = measurable_servers(state)
    findings: list[Finding] = []
    values: list[float] = []
    for server in servers:
        value = measure(server)
        if value is None:
            findings.append(unread_finding(server, limit.name))
            continue
        values.append(value)
        if (severity := limit.severity(value)) is not Severity.OK:
            findings.append(server_finding(server.name, severity, describe(value)))
    if values:
        return Verdict(f"up to {describe(max(values))}", tuple(findings), (limit.metric(max(values)),))
    return None if servers and all(map(ensemble.reports_only_srvr, servers)) else _not_reported(findings)


def _not_reported(findings: list[Finding]) -> Verdict:
    advice = None if findings else Advice("zk.server.none_serving")
    return Verdict("no server reported this metric", tuple(findings), severity=Severity.UNKNOWN, advice=[advice])


def _with_client_skew(state: ZkState, verdict: Verdict | None) -> Verdict | None:
    """Add the diagnosis for a metric that grows with the number of clients."""
    if verdict and verdict.metrics:
        return replace(verdict, advice=[_diagnose_client_skew(state, verdict.findings)])
    return verdict


def _diagnose_client_skew(state: ZkState, findings: Iterable[Finding]) -> Advice | None:
    """Explain a single busy server that has nearly all clients. Clients do not move back after a failover."""
    connections = {s.name: s.connections for s in measurable_servers(state) if s.connections is not None}
    busiest = max(connections, key=lambda name: connections[name], default="")
    if len(connections) < 2 or _blamed(findings) != {busiest}:
        return None
    count, total = connections[busiest], sum(connections.values())
    if count < max(MIN_SKEWED_CONNECTIONS, 3 * (total - count)):
        return None
    return Advice("zk.load.client_skew", server=short_name(busiest), count=count, total=total)


def _diagnose_prometheus(state: ZkState, findings: Iterable[Finding]) -> Advice | None:
    busy = _blamed(findings) & {f.name for f in state.files or () if f.prometheus}
    for server in measurable_servers(state):
        if server.name in busy and (server.version or "").startswith(("3.6.", "3.7.")):
            return Advice("zk.load.prometheus", version=server.version)
    return None


def _blamed(findings: Iterable[Finding]) -> set[str]:
    return {name for finding in findings for name in finding.blames}


def check_latency(state: ZkState, limits: Limits) -> Verdict:
    servers = measurable_servers(state)
    slow_disks = list(_slow_fsync_findings(state, limits["slow_syncs"]))
    findings = [*slow_disks, *filter(None, (_latency_finding(server, limits) for server in servers))]
    reporting = [s for s in servers if s.latency_avg_ms is not None and s.requests_received is not None]
    if not reporting:
        return _not_reported(findings)
    measured = [s for s in reporting if (s.requests_received or 0) >= ENOUGH_REQUESTS]
    values = {
        "latency_avg": [s.latency_avg_ms or 0 for s in measured],
        "latency_p99": [p99 for s in measured if (p99 := _p99_ms(s)) is not None],
    }
    metrics = tuple(limits[name].metric(max(latencies)) for name, latencies in values.items() if latencies)
    if slow_disks:
        return Verdict(f"slow transaction log disk on {plural(len(slow_disks), 'server')}", tuple(findings), metrics)
    summary = f"average latency up to {metrics[0].value:.1f} ms" if metrics else "too few requests to evaluate"
    advice = _diagnose_client_skew(state, findings) or _diagnose_prometheus(state, findings)
    return Verdict(summary, tuple(findings), metrics, advice=[advice], notices=[_untimed_fsyncs(state)])


def _p99_ms(server: Server) -> float | None:
    return max(
        (ms for ms in (server.read_latency_p99_ms, server.update_latency_p99_ms) if ms is not None), default=None
    )


def _latency_finding(server: Server, limits: Limits) -> Finding | None:
    if server.latency_avg_ms is None or server.requests_received is None:
        return unread_finding(server, "latency")
    p99 = _p99_ms(server)
    severity = worst(
        (
            limits["latency_avg"].severity(server.latency_avg_ms),
            Severity.OK if p99 is None else limits["latency_p99"].severity(p99),
        )
    )
    if severity is Severity.OK or server.requests_received < ENOUGH_REQUESTS:
        return None
    latencies = {"average": server.latency_avg_ms, "p99": p99, "maximum": server.latency_max_ms}
    detail = ", ".join(f"{name} {ms:.0f} ms" for name, ms in latencies.items() if ms is not None)
    return server_finding(server.name, severity, detail)


def _uptime_s(state: ZkState, server: Server) -> float | None:
    """ZooKeeper 3.5 does not report its uptime, but its host does."""
    return server.uptime_s or next((f.uptime_s for f in state.files or () if f.name == server.name), None)


def _slow_fsync_findings(state: ZkState, limit: Threshold) -> Iterator[Finding]:
    """Averages hide slow fsyncs, because fast reads outnumber the writes that wait for seconds."""
    for server in measurable_servers(state):
        uptime_s = _uptime_s(state, server)
        if server.slow_syncs is None or uptime_s is None:
            continue
        hourly = 3600 * server.slow_syncs / max(uptime_s, 3600)
        if (severity := limit.severity(hourly)) is not Severity.OK:
            detail = f"fsync took over a second for {plural(server.slow_syncs, 'write')}, {hourly:.0f} per hour"
            yield server_finding(server.name, severity, detail)


def _untimed_fsyncs(state: ZkState) -> Advice | None:
    count = sum(s.slow_syncs or 0 for s in measurable_servers(state) if _uptime_s(state, s) is None)
    return Advice("zk.load.slow_fsyncs", count=count) if count else None


def check_outstanding_requests(state: ZkState, limits: Limits) -> Verdict | None:
    """Compare with the queue length at which a server stops reading. The followers share the global limit."""
    voters = len(ensemble.configured_members(state) or ())
    maximum = OUTSTANDING_LIMIT // (voters - 1 if voters > 2 else 1)
    verdict = _gauge(
        state,
        limits["outstanding_used"],
        lambda s: None if s.outstanding_requests is None else 100 * s.outstanding_requests / maximum,
        lambda percent: f"{percent * maximum / 100:.0f} of {maximum} outstanding requests",
    )
    return _with_client_skew(state, verdict)


def check_client_connections(state: ZkState, limits: Limits) -> Verdict | None:
    """Return None if no server reports a limit. The busiest client is only known when the total is near the limit."""
    limit = limits["connections_used"]
    findings: list[Finding] = []
    percents: list[float] = []
    notices: list[Advice] = []
    for server in measurable_servers(state):
        if not server.connections_limit or server.connections is None:
            continue
        busiest = server.busiest_client_connections
        percent = 100 * (server.connections if busiest is None else busiest) / server.connections_limit
        severity = limit.severity(percent)
        if severity is not Severity.OK and server.connections_refused:
            notices.append(
                Advice("zk.load.connections_refused", server=short_name(server.name), count=server.connections_refused)
            )
        if severity is Severity.OK:
            percents.append(percent)
        elif busiest is not None:  # Otherwise the connections may belong to many clients.
            percents.append(percent)
            detail = f"client {server.busiest_client} has {busiest} of {server.connections_limit} connections"
            findings.append(server_finding(server.name, severity, detail))
    if not percents:
        return Verdict("the servers do not report connections per client", notices=notices) if notices else None
    summary = f"a client uses up to {max(percents):.0f} % of maxClientCnxns"
    return Verdict(summary, tuple(findings), (limit.metric(max(percents)),), notices=notices)


def check_file_descriptors(state: ZkState, limits: Limits) -> Verdict | None:
    return _gauge(
        state,
        limits["open_files"],
        lambda s: 100 * s.open_files / s.max_open_files if s.open_files is not None and s.max_open_files else None,
        lambda percent: f"{percent:.1f} % of the file descriptors in use",
    )


def check_data_size(state: ZkState, limits: Limits) -> Verdict | None:
    size = _gauge(state, limits["data_size"], lambda s: s.data_size_bytes, lambda size: f"{format_size(size)} of data")
    count = _gauge(state, limits["znodes"], lambda s: s.znodes, lambda count: f"{count:.0f} znodes")
    verdicts = [verdict for verdict in (size, count) if verdict]
    if not verdicts:
        return None
    return Verdict(
        ", ".join(dict.fromkeys(v.summary for v in verdicts)),
        tuple(dict.fromkeys(finding for v in verdicts for finding in v.findings)),
        tuple(metric for v in verdicts for metric in v.metrics),
        worst(v.severity or worst(f.severity for f in v.findings) for v in verdicts),
        advice=[diagnose_outage(state)],
    )


def check_watches(state: ZkState, limits: Limits) -> Verdict | None:
    return _with_client_skew(
        state, _gauge(state, limits["watches"], lambda s: s.watches, lambda count: f"{count:.0f} watches")
    )


CHECKS: tuple[Check[ZkState], ...] = (
    Check(
        "ZK_LATENCY",
        check_latency,
        needs=("servers",),
        thresholds=(
            Threshold("latency_avg", "ms", 100, 500),
            Threshold("latency_p99", "ms", 1000, 5000),
            Threshold("slow_syncs", "", 20, None),
        ),
        words={"enough_requests": ENOUGH_REQUESTS},
    ),
    Check(
        "ZK_OUTSTANDING_REQUESTS",
        check_outstanding_requests,
        needs=("servers",),
        thresholds=(Threshold("outstanding_used", "%", 50, 90),),
    ),
    Check(
        "ZK_CLIENT_CONNECTIONS",
        check_client_connections,
        needs=("servers",),
        thresholds=(Threshold("connections_used", "%", 80, 100),),
    ),
    Check(
        "ZK_FILE_DESCRIPTORS",
        check_file_descriptors,
        needs=("servers",),
        thresholds=(Threshold("open_files", "%", 80, 90),),
    ),
    Check(
        "ZK_DATA_SIZE",
        check_data_size,
        needs=("servers",),
        thresholds=(Threshold("data_size", "bytes", 512 << 20, 2 << 30), Threshold("znodes", "", 1_000_000, 5_000_000)),
    ),
    Check("ZK_WATCHES", check_watches, needs=("servers",), thresholds=(Threshold("watches", "", 200_000, 1_000_000),)),
)
