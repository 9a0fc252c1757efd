"""Checks that the metastores and HiveServer2 respond, and that clients can discover them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hive.checks.database import diagnose_long_statement, large_tables
from bdops.components.hive.checks.verdicts import (
    SQL_SHOWN,
    AnyAdvice,
    diagnose_connection_error,
    diagnosed_verdict,
    server_finding,
    verdict,
)
from bdops.components.hive.facts import cluster, stages
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import Discovery, HiveState, Server
from bdops.core.units import format_duration, format_list

CANARY = Threshold("canary", "ms", cluster.SLOW_METASTORE_MS, 10_000)
RECENT_START_S, DAY_S = 900, 24 * 3600
LOCAL_ADDRESSES = ("0.0.0.0:", "localhost:", "127.0.0.1:")
SLOW_SESSION_MS = 5000
NOTABLE_CANARY_MS = 250
WAITS_FOR_METASTORE = "hive.server.waits_for_metastore"


def _down_finding(server: Server) -> Finding:
    if server.failure == "ours":  # Our own failed login blames no server, and therefore no host or rack.
        return Finding(server.name, Severity.UNKNOWN, server.error or "bdops could not log in")
    return server_finding(server, Severity.CRITICAL, server.error or "not responding")


def _availability(
    servers: Sequence[Server], diagnoses: Mapping[Finding, Sequence[AnyAdvice]], notices: Iterable[Advice] = ()
) -> Verdict | None:
    if not servers:
        return None
    up = len(servers) - len(diagnoses)
    all_notices = (*_server_notices(servers), *notices)
    return diagnosed_verdict(diagnoses, f"{up} of {len(servers)} are up", [Metric("serving", up)], notices=all_notices)


def _server_notices(servers: Sequence[Server]) -> Iterator[Advice]:
    has_old_server = any((server.metrics.uptime_s or 0) > 2 * DAY_S for server in servers)
    for server in servers:
        uptime_s = server.metrics.uptime_s
        if uptime_s is not None and uptime_s < (DAY_S if has_old_server else RECENT_START_S):
            yield Advice("hive.server.recently_started", server=server.short, age=uptime_s)
        if server.role == SERVER and server.canary_ms and server.canary_ms >= SLOW_SESSION_MS:
            yield Advice("hive.server.slow_session", server=server.short, duration=server.canary_ms / 1000)
    if len(versions := sorted({server.version for server in servers if server.version})) > 1:
        yield Advice("hive.server.mixed_versions", versions=versions)


def check_metastores(state: HiveState, limits: Limits) -> Verdict | None:
    metastores = cluster.servers(state, METASTORE)
    return _availability(
        metastores, {_down_finding(m): _diagnose_metastore(m, metastores) for m in metastores if m.failure}
    )


def _diagnose_metastore(metastore: Server, metastores: Sequence[Server]) -> list[AnyAdvice]:
    if metastore.failure == "ours":
        return [Advice("hive.server.login_failed", instance=metastore.name)]
    known_error = diagnose_connection_error(metastore.error)
    if metastore.failure == "refused":
        failover = Advice("hive.metastore.other_is_up") if any(not m.failure for m in metastores) else None
        return [known_error, Advice("hive.metastore.not_listening", instance=metastore.name), failover]
    if metastore.failure == "error":
        return [known_error, Advice("hive.metastore.returns_errors", instance=metastore.name)]
    all_hang = len(metastores) > 1 and all(m.failure == "silent" for m in metastores)
    return [known_error, Advice("hive.metastore.all_hang") if all_hang else None, Advice("hive.metastore.hangs")]


def check_hiveservers(state: HiveState, limits: Limits) -> Verdict | None:
    servers = cluster.servers(state, SERVER)
    diagnoses = dict(_diagnose_hiveserver(state, server) for server in servers if server.failure)
    return _availability(servers, diagnoses, _metastore_mismatches(state))


def _diagnose_hiveserver(state: HiveState, server: Server) -> tuple[Finding, list[AnyAdvice]]:
    finding = _down_finding(server)
    if server.failure == "ours":
        return finding, [Advice("hive.server.login_failed", instance=server.name)]
    metastores = cluster.metastores_of(state, server) or cluster.servers(state, METASTORE)
    failed = _failed_metastores(metastores)
    specific = [_diagnose_unknown_metastore(state, server), diagnose_connection_error(server.error)]
    if server.failure == "refused":
        # HiveServer2 does not exit with its metastores, so they are not blamed. But it cannot start without them.
        cannot_start = Advice("hive.server.metastore_down") if failed and failed == metastores else None
        return finding, [*specific, cannot_start, Advice("hive.server.not_listening", instance=server.name)]
    if failed:
        finding = replace(finding, blames=(server.name, *(metastore.name for metastore in failed)))
        return finding, [specific[1], Advice("hive.server.metastore_down")]
    if server.failure == "error":
        return finding, [*specific, Advice("hive.server.returns_errors", instance=server.name)]
    return _diagnose_hang(server, metastores, finding, specific)


def _failed_metastores(metastores: list[Server]) -> list[Server]:
    """Return the metastores that can make a HiveServer2 fail. One that hangs is enough: clients stay connected."""
    if all(metastore.failure not in (None, "ours") for metastore in metastores):
        return metastores
    return [metastore for metastore in metastores if metastore.failure in ("silent", "error")]


def _diagnose_hang(
    server: Server, metastores: list[Server], finding: Finding, specific: list[AnyAdvice]
) -> tuple[Finding, list[AnyAdvice]]:
    """The web port of a hung HiveServer2 may still list its statements."""
    if query := stages.long_compile(server):
        age = format_duration(query.elapsed_s or 0)
        detail = f"{finding.detail}; compiling {query.id} of {query.user} for {age}: {query.sql[:SQL_SHOWN]}"
        return replace(finding, detail=detail), [Advice("hive.server.hangs_compiling", query=query.id)]
    if server.queries is not None and metastores and cluster.slow_metastores(metastores) == metastores:
        slow = format_list((metastore.short for metastore in metastores), 2)
        detail = f"{finding.detail}; it may be waiting for a slow metastore ({slow})"
        return replace(finding, detail=detail, cause=WAITS_FOR_METASTORE), [Advice("hive.server.waits_for_metastore")]
    return finding, [*specific, Advice("hive.server.hangs")]


def _unknown_metastores(state: HiveState, server: Server) -> list[str]:
    """Return the addresses in a HiveServer2's `hive.metastore.uris` that are not in the inventory."""
    known = cluster.servers(state, METASTORE)
    addresses = cluster.metastore_addresses(server)
    return [address for address in addresses if not any(cluster.has_address(m, address) for m in known)]


def _diagnose_unknown_metastore(state: HiveState, server: Server) -> Advice | None:
    """Detect a failing server that uses a metastore which neither the inventory nor any healthy server has."""
    healthy = [other for other in cluster.servers(state, SERVER) if not other.failure]
    working = {address for other in healthy for address in cluster.metastore_addresses(other)}
    unknown = [address for address in _unknown_metastores(state, server) if address not in working]
    if not unknown or not cluster.servers(state, METASTORE):
        return None
    return Advice("hive.server.unknown_metastore", server=server.short, addresses=unknown)


def _metastore_mismatches(state: HiveState) -> Iterator[Advice]:
    metastores = cluster.servers(state, METASTORE)
    oldest = min(filter(None, (metastore.major for metastore in metastores)), default=None)
    for server in cluster.servers(state, SERVER):
        addresses, unknown = cluster.metastore_addresses(server), _unknown_metastores(state, server)
        if unknown and unknown != addresses:
            yield Advice("hive.server.unknown_metastore", server=server.short, addresses=unknown)
        if metastores and cluster.URIS in server.conf and not addresses:
            yield Advice("hive.server.embedded_metastore", server=server.short)
        if oldest and (server.major or 0) > oldest:
            yield Advice("hive.server.newer_than_metastore", server=server.short, version=server.version, major=oldest)
        elif oldest and server.major is not None and server.major < oldest:
            yield Advice("hive.server.older_than_metastore", server=server.short, version=server.version)


def check_metastore_latency(state: HiveState, limits: Limits) -> Verdict | None:
    limit = limits[CANARY.name]
    timed = [(m, m.canary_ms) for m in cluster.servers(state, METASTORE) if m.canary_ms is not None]
    if not timed:
        return None
    (slowest, slowest_ms), fastest_ms = max(timed, key=lambda pair: pair[1]), min(ms for _, ms in timed)
    advice: list[Advice | None]
    if limit.severity(5 * fastest_ms) is Severity.OK:
        advice = [Advice("hive.metastore.only_one_slow")]
    else:
        advice = [diagnose_long_statement(state.database_load), *large_tables(state)]
    notice = Advice("hive.metastore.high_latency", server=slowest.short, ms=slowest_ms)
    return verdict(
        (
            server_finding(m, limit.severity(ms), f"listing the databases takes {format_duration(ms / 1000)}")
            for m, ms in timed
        ),
        f"the slowest metastore lists the databases in {format_duration(slowest_ms / 1000)}",
        [limit.metric(slowest_ms)],
        advice=advice,
        notices=[notice] if slowest_ms >= NOTABLE_CANARY_MS else (),
    )


def check_registered(state: HiveState, limits: Limits) -> Verdict | None:
    discovery, servers = state.discovery, cluster.servers(state, SERVER)
    if not discovery or not discovery.path or not servers:
        return None
    known = {znode for server in servers for znode in cluster.znodes_of(server, discovery.znodes)}
    unknown = sorted(cluster.address_in(znode) for znode in {*discovery.znodes} - known)
    missing = [server for server in servers if not server.failure and not cluster.is_registered(state, server)]
    # A znode with an unknown address may belong to a missing server under another name.
    severity = Severity.UNKNOWN if len(unknown) >= len(missing) or not discovery.exists else Severity.CRITICAL
    detail = f"up, but has no znode in {discovery.path}" if discovery.exists else f"ZooKeeper has no {discovery.path}"
    return verdict(
        (server_finding(server, severity, detail) for server in missing),
        f"{len(known)} registered in {discovery.path}",
        advice=_diagnose_registration(discovery, missing, unknown),
        notices=_registration_notices(state, servers, unknown),
    )


def _diagnose_registration(discovery: Discovery, missing: Sequence[Server], unknown: list[str]) -> Iterator[Advice]:
    if not discovery.exists:
        yield Advice("hive.discovery.no_namespace")
        return
    if local := [address for address in unknown if address.startswith(LOCAL_ADDRESSES)]:
        yield Advice("hive.discovery.local_address", address=local[0])
    hosts = {host for server in missing for host in cluster.hosts_of(server)}
    if other_port := [address for address in unknown if address.rpartition(":")[0] in hosts]:
        yield Advice("hive.discovery.other_port", addresses=other_port)
    elif unknown:
        yield Advice("hive.discovery.other_name", addresses=unknown)


def _registration_notices(state: HiveState, servers: Sequence[Server], unknown: list[str]) -> Iterator[Advice]:
    for server in servers:
        if server.failure not in (None, "ours") and cluster.is_registered(state, server):
            yield Advice("hive.discovery.down_but_registered", server=server.short)
    local = [address for address in unknown if address.startswith(LOCAL_ADDRESSES)]
    yield from (Advice("hive.discovery.local_address", address=address) for address in local)
    if remote := [address for address in unknown if address not in local]:
        yield Advice("hive.discovery.not_in_inventory", addresses=remote)


CHECKS = (
    Check("HIVE_METASTORE_DOWN", check_metastores, needs=("servers",)),
    Check(
        "HIVE_METASTORE_SLOW",
        check_metastore_latency,
        needs=("servers",),
        uses=("database_load",),
        thresholds=(CANARY,),
    ),
    Check("HIVE_SERVER_DOWN", check_hiveservers, needs=("servers",)),
    Check("HIVE_SERVER_UNREGISTERED", check_registered, needs=("servers", "discovery")),
)
