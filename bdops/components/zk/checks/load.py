"""Checks of how hard a server works: latency, queues, file descriptors, the size of the data, watches."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict, worst
from bdops.components.zk.checks.diagnosis import SERVERS_FIRST, nobody_serves
from bdops.components.zk.collect.parse import WRITE_LIMIT_BYTES
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short
from bdops.components.zk.facts.servers import ENOUGH_REQUESTS
from bdops.components.zk.state import Server, ZkState
from bdops.core.units import format_size, plural

OUTSTANDING_LIMIT = 1000
"""ZooKeeper's default of `globalOutstandingLimit`, which no interface tells."""


CROWD = 20
"""With fewer connections than this no server is crowded."""


def _readable(state: ZkState) -> Iterable[Server]:
    """Those that a value is due from: a server that is known to be down is ZK_SERVER_DOWN's alone."""
    return (s for s in ensemble.servers(state) if s.serving is not False and not s.apart)


def _gauge(
    state: ZkState,
    limit: Threshold,
    value: Callable[[Server], float | None],
    show: Callable[[float], str],
    *,
    crowd: bool = False,
) -> Verdict | None:
    """Judge one value of every server by one limit; the summary and the metric are the worst's.

    crowd: whether it grows with the number of clients.

    None where all of them are configured not to tell it.
    """
    findings: list[Finding] = []
    seen: list[float] = []
    for server in _readable(state):
        number = value(server)
        if number is None:
            why = server.error or f"{limit.name} was not read"
            findings.append(Finding(short(server.name), Severity.UNKNOWN, why, (server.name,)))
            continue
        seen.append(number)
        if (severity := limit.severity(number)) is not Severity.OK:
            findings.append(Finding(short(server.name), severity, show(number), (server.name,)))
    if not seen and findings and all(ensemble.tells_little(s) for s in _readable(state)):
        return None
    if not seen:
        return _nobody_told(findings)
    hint = _crowded(state, findings) if crowd else None
    return Verdict(f"at most {show(max(seen))}", tuple(findings), (limit.metric(max(seen)),), hint=hint)


def _nobody_told(findings: list[Finding]) -> Verdict:
    hint = None if findings else SERVERS_FIRST
    return Verdict("no server told", tuple(findings), severity=Severity.UNKNOWN, hint=hint)


def _crowded(state: ZkState, findings: Iterable[Finding]) -> str | None:
    """What to do where the one server that is found busy has nearly all clients; None where that is not the cause.

    A client goes to another server when its own stops, and stays there when that one is back.
    """
    told = {s.name: s.connections for s in _readable(state) if s.connections is not None}
    most = max(told, key=lambda name: told[name], default="")
    busy = {name for finding in findings for name in finding.blames}
    if len(told) < 2 or busy != {most}:
        return None
    others = sum(told.values()) - told[most]
    if told[most] < max(CROWD, 3 * others):
        return None
    return (
        f"{short(most)} has {told[most]} of {told[most] + others} connections. A client stays with its server until "
        "that one stops: restart some of them, a few at a time, and see that their addresses name all servers. Do not "
        f"restart {short(most)}: all would go to the next one together"
    )


def _measured(state: ZkState, findings: Iterable[Finding]) -> str | None:
    """What to do where each request waits until it is counted for Prometheus (ZOOKEEPER-4289, mended in 3.8)."""
    counted = {f.name for f in state.files or () if f.prometheus}
    busy = {name for finding in findings for name in finding.blames} & counted
    old = {s.version for s in _readable(state) if s.name in busy and (s.version or "").startswith(("3.6.", "3.7."))}
    if not old:
        return None
    return (
        f"ZooKeeper {old.pop()} lets each request wait until it is counted for Prometheus. Upgrade to 3.8 or later. "
        "Until then take `metricsProvider.className` out of zoo.cfg, and `bdops zk restart`. No better? Look at the "
        "disk under dataLogDir"
    )


def _slow_syncs(state: ZkState, limits: Limits) -> tuple[list[Finding], str]:
    """Servers whose disk often keeps writes waiting, and what the summary says of it.

    An average hides them: clients that ask for little, and often, outnumber the writes that wait for seconds.
    """
    limit = limits["slow_syncs"]
    files = {f.name: f.uptime_s for f in state.files or ()}  # ZooKeeper 3.5 does not tell its own.
    findings = []
    untimed = 0
    for s in _readable(state):
        up_s = s.uptime_s or files.get(s.name)
        if s.slow_syncs is None or up_s is None:
            untimed += s.slow_syncs or 0
            continue
        hourly = 3600 * s.slow_syncs / max(up_s, 3600)
        if (severity := limit.severity(hourly)) is not Severity.OK:
            detail = f"its disk took over a second for {plural(s.slow_syncs, 'write')}, {hourly:.0f} an hour"
            findings.append(Finding(short(s.name), severity, detail, (s.name,)))
    told = f"; since the servers' start {plural(untimed, 'write')} waited over a second for a disk" if untimed else ""
    return findings, told


def _latency(state: ZkState, limits: Limits) -> Verdict:
    findings, waited = _slow_syncs(state, limits)
    slow_disk = bool(findings)
    few: list[str] = []
    averages: list[float] = []
    slowest: list[float] = []
    for s in _readable(state):
        if s.latency_avg_ms is None or s.requests_received is None:
            findings.append(Finding(short(s.name), Severity.UNKNOWN, s.error or "latency was not read", (s.name,)))
            continue
        if s.requests_received < ENOUGH_REQUESTS:
            few.append(short(s.name))
            continue
        # Only mntr and the AdminServer tell percentiles.
        p99 = max((v for v in (s.read_latency_p99_ms, s.update_latency_p99_ms) if v is not None), default=None)
        averages.append(s.latency_avg_ms)
        slowest += [] if p99 is None else [p99]
        severity = worst(
            limits[name].severity(value)
            for name, value in (("latency_avg", s.latency_avg_ms), ("latency_p99", p99))
            if value is not None
        )
        if severity is not Severity.OK:
            told = (("", s.latency_avg_ms, " on average"), ("p99 ", p99, ""), ("at most ", s.latency_max_ms, ""))
            numbers = ", ".join(f"{before}{ms:.0f} ms{after}" for before, ms, after in told if ms is not None)
            findings.append(Finding(short(s.name), severity, numbers, (s.name,)))
    if not averages and not few:
        return _nobody_told(findings)
    summary = f"at most {max(averages):.1f} ms on average" if averages else ""
    summary += f", p99 {max(slowest):.0f} ms" if slowest else ""
    if few:
        summary += f"{'; ' if summary else ''}too few requests to judge: {', '.join(few)}"
    summary += waited
    metrics = [limits["latency_avg"].metric(max(averages))] if averages else []
    metrics += [limits["latency_p99"].metric(max(slowest))] if slowest else []
    return Verdict(
        summary,
        tuple(findings),
        tuple(metrics),
        hint=None if slow_disk else _crowded(state, findings) or _measured(state, findings),
    )


def _outstanding(state: ZkState, limits: Limits) -> Verdict | None:
    """Against so many as a server takes before it stops reading: the voters share the limit of the ensemble."""
    voters = len(ensemble.configured(state) or ())
    most = OUTSTANDING_LIMIT // (voters - 1 if voters > 2 else 1)

    def used(server: Server) -> float | None:
        return None if server.outstanding_requests is None else 100 * server.outstanding_requests / most

    return _gauge(
        state,
        limits["outstanding_used"],
        used,
        lambda v: f"{v * most / 100:.0f} of {most} outstanding requests",
        crowd=True,
    )


def _connections(state: ZkState, limits: Limits) -> Verdict | None:
    """None where no server tells its limit, or none has one.

    Who has most connections is asked for only where all together are near the limit of one client.
    """
    limit = limits["connections_used"]
    findings: list[Finding] = []
    shares: list[float] = []
    refused_once: list[str] = []
    for s in _readable(state):
        if not s.connections_limit or s.connections is None:
            continue
        most = s.connections if s.busiest_client_connections is None else s.busiest_client_connections
        share = 100 * most / s.connections_limit
        if s.busiest_client_connections is None and limit.severity(share) is not Severity.OK:
            # They may be of many clients, as the server does not tell whose they are. Those that were refused may have
            # been so months ago: of today's its log tells (ZK_SERVER_LOG).
            if s.connections_refused:
                refused_once.append(f"{short(s.name)} has refused {s.connections_refused} since its start")
            continue
        shares.append(share)
        if (severity := limit.severity(share)) is not Severity.OK:
            refused = f"; {s.connections_refused} refused since its start" if s.connections_refused else ""
            detail = f"client {s.busiest_client} has {most} of {s.connections_limit} connections{refused}"
            findings.append(Finding(short(s.name), severity, detail, (s.name,)))
    if not shares:
        return Verdict(f"whose the connections are is not told; {', '.join(refused_once)}") if refused_once else None
    summary = "; ".join((f"at most {max(shares):.0f} % of the connections that one client may have", *refused_once))
    return Verdict(summary, tuple(findings), (limit.metric(max(shares)),))


def _files(state: ZkState, limits: Limits) -> Verdict | None:
    def used(server: Server) -> float | None:
        if server.open_files is None or not server.max_open_files:
            return None
        return 100 * server.open_files / server.max_open_files

    return _gauge(state, limits["open_files"], used, lambda v: f"{v:.1f} % of the file descriptors in use")


def _data_size(state: ZkState, limits: Limits) -> Verdict | None:
    size = _gauge(state, limits["data_size"], lambda s: s.data_size_bytes, lambda v: f"{format_size(v)} of data")
    count = _gauge(state, limits["znodes"], lambda s: s.znodes, lambda v: f"{v:.0f} znodes")
    told = [v for v in (size, count) if v]
    if not told:
        return None
    findings = dict.fromkeys(finding for v in told for finding in v.findings)
    severity = worst(v.severity or worst(f.severity for f in v.findings) for v in told)
    metrics = tuple(metric for v in told for metric in v.metrics)
    summary = ", ".join(dict.fromkeys(v.summary for v in told))
    return Verdict(summary, tuple(findings), metrics, severity, hint=nobody_serves(state))


def _elections(state: ZkState, limits: Limits) -> Verdict | None:
    """None where no server tells (before 3.6), or no host; or in the first hour, when a few are usual.

    The count is from the start of the process, which its host tells: the server's own uptime begins anew with each
    election.
    """
    limit = limits["elections"]
    ages = {f.name: f.uptime_s or 0 for f in state.files or ()}
    hourly = {
        s: 3600 * s.elections / ages[s.name]
        for s in _readable(state)
        if s.elections is not None and ages.get(s.name, 0) >= 3600
    }
    if not hourly:
        return None
    findings = tuple(
        Finding(short(s.name), severity, f"{s.elections} times since its start, {rate:.0f} an hour", (s.name,))
        for s, rate in hourly.items()
        if (severity := limit.severity(rate)) is not Severity.OK
    )
    summary = f"at most {max(hourly.values()):.1f} elections an hour since the servers' start"
    return Verdict(summary, findings, (limit.metric(max(hourly.values())),))


def _large_writes(state: ZkState, limits: Limits) -> Verdict | None:
    """None where no leader tells: ZooKeeper before 3.4.12, or none leads.

    A write over the default limit that went through shows that the limit was raised, if not to what.
    """
    first = ensemble.leader(state)
    if first is None or first.largest_write_bytes is None:
        return None
    largest, most = first.largest_write_bytes, first.write_limit_bytes or WRITE_LIMIT_BYTES
    if first.write_limit_bytes is None and largest > most:
        return None
    limit = limits["write_size"]
    share = 100 * largest / most
    summary = f"the largest write had {format_size(largest)}, {share:.0f} % of what a server takes"
    if (severity := limit.severity(share)) is Severity.OK:
        return Verdict(summary, metrics=(limit.metric(share),))
    return Verdict(summary, (Finding(short(first.name), severity, summary, (first.name,)),), (limit.metric(share),))


def _watches(state: ZkState, limits: Limits) -> Verdict | None:
    return _gauge(state, limits["watches"], lambda s: s.watches, lambda v: f"{v:.0f} watches", crowd=True)


CHECKS: tuple[Check[ZkState], ...] = (
    Check(
        "ZK_LATENCY",
        _latency,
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
        _outstanding,
        needs=("servers",),
        thresholds=(Threshold("outstanding_used", "%", 50, 90),),
    ),
    Check(
        "ZK_CLIENT_CONNECTIONS",
        _connections,
        needs=("servers",),
        thresholds=(Threshold("connections_used", "%", 80, 100),),
    ),
    Check("ZK_FILE_DESCRIPTORS", _files, needs=("servers",), thresholds=(Threshold("open_files", "%", 80, 90),)),
    Check(
        "ZK_DATA_SIZE",
        _data_size,
        needs=("servers",),
        thresholds=(Threshold("data_size", "bytes", 512 << 20, 2 << 30), Threshold("znodes", "", 1_000_000, 5_000_000)),
    ),
    Check("ZK_WATCHES", _watches, needs=("servers",), thresholds=(Threshold("watches", "", 200_000, 1_000_000),)),
    Check(
        "ZK_ELECTIONS",
        _elections,
        needs=("servers",),
        uses=("files",),
        thresholds=(Threshold("elections", "", 10, None),),
    ),
    Check("ZK_LARGE_WRITES", _large_writes, needs=("servers",), thresholds=(Threshold("write_size", "%", 80, None),)),
)
