"""Checks of leader elections: how often they happen, and whether the next one can succeed."""

from __future__ import annotations

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Limits, Severity, Threshold, Verdict
from bdops.components.zk.checks.findings import server_finding
from bdops.components.zk.checks.load import measurable_servers
from bdops.components.zk.checks.logs import hint_from_logs
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short_name
from bdops.components.zk.facts.servers import ElectionPortFault, election_port_faults, synced_servers
from bdops.components.zk.state import ZkState
from bdops.core.units import format_list, plural


def check_election_port(state: ZkState, limits: Limits) -> Verdict | None:
    """Return None if no host reported its listening ports."""
    reported = {files.name for files in state.files or () if files.election_port}
    reported |= {server.name for server in state.servers or () if server.election_port}
    if not reported:
        return None
    faults = election_port_faults(state)
    if not faults:
        return Verdict(f"the election port is open on {plural(len(reported), 'server')}")
    findings = tuple(server_finding(name, Severity.WARNING, fault.value) for name, fault in faults.items())
    return Verdict(
        f"the election port is unreachable on {format_list(map(short_name, faults))}",
        findings,
        advice=[_diagnose(state)],
    )


def _diagnose(state: ZkState) -> Advice | Hint:
    faults, votes = election_port_faults(state), ensemble.votes(state)
    names = [short_name(name) for name in faults]
    if set(faults.values()) == {ElectionPortFault.LOOPBACK}:
        return Advice("zk.election_port.loopback")
    if all(s.serving is False for s in ensemble.all_servers(state)):
        return hint_from_logs(state, faults) or Advice("zk.election_port.outage", servers=names)
    if votes is None or votes.quorum(synced_servers(state) - faults.keys()):
        return Advice("zk.election_port.closed", servers=names, first=names[0])
    return Advice("zk.election_port.closed_on_majority", servers=names)


def check_elections(state: ZkState, limits: Limits) -> Verdict | None:
    """Return None before 3.6, without access to the hosts, and in the first hour, when a few elections are normal.

    The host reports the age of the process. The server's own uptime restarts with each election.
    """
    limit = limits["elections"]
    uptimes = {f.name: f.uptime_s or 0 for f in state.files or ()}
    hourly = {
        s: 3600 * s.elections / uptimes[s.name]
        for s in measurable_servers(state)
        if s.elections is not None and uptimes.get(s.name, 0) >= 3600
    }
    if not hourly:
        return None
    findings = tuple(
        server_finding(s.name, severity, f"{s.elections} elections since its start, {rate:.0f} per hour")
        for s, rate in hourly.items()
        if (severity := limit.severity(rate)) is not Severity.OK
    )
    highest = max(hourly.values())
    return Verdict(
        f"up to {highest:.1f} elections per hour since the servers started", findings, (limit.metric(highest),)
    )


CHECKS: tuple[Check[ZkState], ...] = (
    Check("ZK_ELECTION_PORT", check_election_port, uses=("servers", "files")),
    Check(
        "ZK_ELECTIONS",
        check_elections,
        needs=("servers",),
        uses=("files",),
        thresholds=(Threshold("elections", "", 10, None),),
    ),
)
