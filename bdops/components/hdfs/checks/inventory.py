"""Checks of DataNodes and nameservices that only the NameNode or only the inventory knows."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.hdfs.checks.common import (
    instance_finding,
)
from bdops.components.hdfs.checks.logs import diagnose_from_logs
from bdops.components.hdfs.facts.nodes import (
    live_datanodes,
)
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.gates.federation import unknown_block_pools
from bdops.components.hdfs.operations.decommission.agreement import is_excluded
from bdops.components.hdfs.state import (
    DataNodeProbe,
    HdfsState,
    instance_of,
)
from bdops.core.model import is_ip
from bdops.core.units import format_list, plural

REGISTRATION_S = 600
"""A DataNode with many blocks may take this long from its start until it registers."""


def check_missing(state: HdfsState, limits: Limits) -> Verdict:
    view = HdfsView(state)
    missing = [
        e.name
        for e in state.expected_of("datanode")
        if e.name not in view.datanodes
        and e.name not in view.on_other_port
        # A restarted NameNode forgets a DataNode that was decommissioned and stopped.
        and not is_excluded(state, f"{e.address}:{e.port}")
    ]
    if view.on_other_port and not missing:
        return evaluate_wrong_ports(view)
    return Verdict(
        f"{plural(len(missing), 'DataNode')} not registered with the NameNode",
        tuple(instance_finding(name, Severity.CRITICAL, view.why_unknown(name)) for name in missing),
        advice=[diagnose_missing(view, missing) if missing else None],
    )


def evaluate_wrong_ports(view: HdfsView) -> Verdict:
    ports = [str(port) for port in sorted({d.port for d in view.on_other_port.values()})]
    return Verdict(
        f"{plural(len(view.on_other_port), 'DataNode')} on another port than in the inventory",
        tuple(Finding(name, Severity.WARNING, view.why_unknown(name)) for name in view.on_other_port),
        advice=[Advice("hdfs.inventory.wrong_port", ports=ports)],
    )


def diagnose_missing(view: HdfsView, missing: Sequence[str]) -> Advice | Hint | None:
    state = view.state
    if logged := diagnose_from_logs(state, missing):
        return logged
    # If more addresses differ than DataNodes are missing, the servers simply have a network of their own.
    if 0 < len(hosts := _hosts_with_other_address(state)) <= len(missing):
        return Advice("hdfs.inventory.wrong_address", nodes=hosts)
    if not state.datanodes and state.pending and not state.pending.total_blocks:
        return Advice("hdfs.inventory.empty_namenode")
    probes = [view.probes[name] for name in missing if name in view.probes]
    if probes and all(_has_just_started(p) for p in probes):
        return Advice("hdfs.inventory.just_started")
    if len(missing) > 1 and not state.datanodes and {p.error_kind for p in probes} != {"not_running"}:
        return Advice("hdfs.inventory.none_registered")
    return diagnose_probes(probes)


def _has_just_started(probe: DataNodeProbe) -> bool:
    return probe.error is None and probe.uptime_s is not None and probe.uptime_s < REGISTRATION_S


def diagnose_probes(probes: Sequence[DataNodeProbe]) -> Advice | None:
    """Advise on unregistered DataNodes that run or hang, for which a start would not help."""
    if silent := [p.instance for p in probes if p.error_kind == "silent"]:
        return Advice("hdfs.inventory.not_responding", nodes=silent)
    if probes and all(p.error is None or p.error_kind == "answered" for p in probes):
        return Advice("hdfs.inventory.not_registered", nodes=[p.instance for p in probes])
    return None


def _hosts_with_other_address(state: HdfsState) -> list[str]:
    """Return the hosts whose DataNode is registered under an IP address that the inventory does not lead to."""
    hosts = []
    for d in live_datanodes(state):
        if (expected := instance_of(state, d)) and is_ip(d.address):
            addresses = (expected.address,) if is_ip(expected.address) else expected.ips
            if addresses and d.address not in addresses:
                hosts.append(expected.host)
    return hosts


def check_unknown(state: HdfsState, limits: Limits) -> Verdict:
    unknown = [d for d in live_datanodes(state) if instance_of(state, d) is None]
    only_ports_differ = len(HdfsView(state).on_other_port) == len(unknown)
    return Verdict(
        f"{plural(len(unknown), 'DataNode')} not in the inventory",
        tuple(Finding(d.name, Severity.WARNING, f"live at {d.address}:{d.port}, rack {d.rack}") for d in unknown),
        advice=[Advice("hdfs.inventory.same_host") if only_ports_differ else None],
    )


def check_pools(state: HdfsState, limits: Limits) -> Verdict | None:
    if state.block_pools is None:
        if not (reason := state.unread.get("block_pools")):
            return None
        return Verdict(
            f"unknown: {reason}", severity=Severity.UNKNOWN, advice=[Advice("hdfs.inventory.block_pools_unknown")]
        )
    pools = unknown_block_pools(state)
    # An unclaimed pool may belong to a nameservice that does not report its own.
    nameservices = (state, *state.beside) if pools else (state,)
    if silent := [s.nameservice or s.cluster for s in nameservices if not any(n.block_pool for n in s.namenodes or ())]:
        return Verdict(
            f"unknown: no NameNode of {format_list(silent)} reports its block pool", severity=Severity.UNKNOWN
        )
    findings = tuple(
        Finding(p.id, Severity.WARNING, f"its NameNode is on {format_list(p.namenodes) or 'an unknown host'}")
        for p in pools
    )
    return Verdict(f"{plural(len(pools), 'block pool')} not in the inventory", findings)


CHECKS: tuple[Check[HdfsState], ...] = (
    Check("HDFS_DATANODE_MISSING", check_missing, needs=("datanodes", "expected"), uses=("pending", "logs")),
    Check("HDFS_DATANODE_UNKNOWN", check_unknown, needs=("datanodes", "expected")),
    Check("HDFS_BLOCK_POOL_UNKNOWN", check_pools, uses=("block_pools", "beside")),
)
