"""Checks of the DataNodes and nameservices that the NameNode and the inventory do not both know."""

from __future__ import annotations

from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.hdfs.checks.datanodes import live_datanodes
from bdops.components.hdfs.checks.logs import by_logs
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.gates.federation import strange_pools
from bdops.components.hdfs.operations.decommission.agreement import is_excluded
from bdops.components.hdfs.state import DataNodeProbe, HdfsState, instance_of
from bdops.core.model import is_ip
from bdops.core.units import format_list, plural

REGISTERS_S = 600
"""So long a DataNode with many blocks may take from its start until it registers."""


def _missing(state: HdfsState, limits: Limits) -> Verdict:
    seen = {e.name for d in state.datanodes or () if (e := instance_of(state, d))}
    view = HdfsView(state)
    missing = [e for e in state.expected_of("datanode") if e.name not in seen and e.name not in view.elsewhere]
    # A NameNode forgets a decommissioned and stopped DataNode when it restarts.
    missing = [e for e in missing if not is_excluded(state, f"{e.address}:{e.port}")]
    findings = tuple(Finding(e.name, Severity.CRITICAL, view.why_unknown(e.name), (e.name,)) for e in missing)
    if view.elsewhere and not missing:
        return _at_other_ports(view)
    asked = [view.probes[e.name] for e in missing if e.name in view.probes]
    hint = None
    if missing and not state.datanodes and state.pending and not state.pending.total_blocks:
        hint = (
            "the NameNode knows no DataNode and no block. If there were files, it has started with an empty or newly "
            "formatted directory: stop it, give it the old one back, and delete nothing on the DataNodes"
        )
    elif asked and all(p.error is None and p.uptime_s is not None and p.uptime_s < REGISTERS_S for p in asked):
        hint = "wait: a DataNode that has just started reads its disks before it registers"
    elif len(missing) > 1 and not state.datanodes and not (asked and all(p.error_kind == "not_running" for p in asked)):
        hint = (
            "no DataNode has registered since the NameNode started. One log of a DataNode tells for all: it looks for "
            "the NameNode elsewhere (its name leads to another address, or to 127.0.0.1), a firewall is between them, "
            "or it was refused (`Incompatible clusterIDs`). Does the name lead to the right address now? Then restart "
            "the DataNodes: some look it up at their start alone. Their blocks are still on their disks: format and "
            "delete nothing"
        )
    if told := by_logs(state, (e.name for e in missing)):
        hint = told
    elif missing and 0 < len(others := _under_another_address(state)) <= len(missing):
        # More than are missing: the servers just have a network of their own.
        hint = (
            f"start the DataNode; if it runs: {format_list(others)}; DataNodes that reach the NameNode "
            f"from one address, as "
            "through a proxy, take each other's place"
        )
    elif hint is None:
        hint = _of_unknown(asked)
    return Verdict(f"{plural(len(missing), 'DataNode')} of the inventory unknown to the NameNode", findings, hint=hint)


def _of_unknown(asked: list[DataNodeProbe]) -> str | None:
    """What to do with those that run, or say nothing: a start would not help. None: what the check says of all."""
    if silent := [p.instance for p in asked if p.error_kind == "silent"]:
        return (
            f"see whether the host of {format_list(silent)} is up, then its process: if that is there it "
            f"hangs, on a disk "
            "as a rule; `jstack PID` and `dmesg` tell. Start it only if it is not there"
        )
    runs = [p for p in asked if p.error is None or p.error_kind == "answered"]
    if not runs or len(runs) < len(asked):
        return None
    return (
        f"read the log of {format_list([p.instance for p in runs])}; `bdops hdfs log FILE` explains it. It "
        f"runs, and the "
        "NameNode refuses it or is somewhere else to it. `hostname cannot be resolved`: give its address a name on the "
        "NameNodes' hosts. Not in the file of dfs.hosts: add it there, then `hdfs dfsadmin -refreshNodes`. Has "
        "it written nothing since its start? `jstack PID` into a file, then restart it"
    )


def _at_other_ports(view: HdfsView) -> Verdict:
    """They serve, and bdops cannot tell which they are: the inventory is to be mended, and no server."""
    findings = tuple(Finding(name, Severity.WARNING, view.why_unknown(name)) for name in view.elsewhere)
    ports = sorted({d.port for d in view.elsewhere.values()})
    return Verdict(
        f"{plural(len(view.elsewhere), 'DataNode')} at another port than in the inventory",
        findings,
        hint=f"set `data_port: {format_list(map(str, ports))}` of the role datanode in the inventory, and see "
        f"that ipc_port "
        "and http_port are right too: dfs.datanode.address, .ipc.address and .http.address. Start no DataNode for this",
    )


def _under_another_address(state: HdfsState) -> list[str]:
    """Live DataNodes that the NameNode has under another address than the inventory, or than its names lead to."""
    found = []
    for d in live_datanodes(state):
        expected = instance_of(state, d)
        if expected is None or not is_ip(d.address):
            continue
        theirs = (expected.address,) if is_ip(expected.address) else expected.ips
        if theirs and d.address not in theirs:
            found.append(f"{expected.host} is registered under {d.address}, and not under {format_list(theirs)}")
    return found


def _unknown(state: HdfsState, limits: Limits) -> Verdict:
    unknown = [d for d in live_datanodes(state) if instance_of(state, d) is None]
    findings = tuple(
        Finding(d.name, Severity.WARNING, f"serves at {d.address}:{d.port}, rack {d.rack}, and is not in the inventory")
        for d in unknown
    )
    hint = (
        "see HDFS_DATANODE_MISSING: only their port differs" if len(HdfsView(state).elsewhere) == len(unknown) else None
    )
    return Verdict(f"{plural(len(unknown), 'DataNode')} unknown to the inventory", findings, hint=hint)


NO_POOLS = (
    "bdops asks the DataNodes' web ports: `bdops doctor connect` tries them.\nAre they closed on purpose, and is there "
    "one nameservice? Then set `checks: {HDFS_BLOCK_POOL_UNKNOWN: {enabled: false}}` in the inventory"
)


def _pools(state: HdfsState, limits: Limits) -> Verdict | None:
    if state.block_pools is None:
        why = state.unread.get("block_pools")
        return Verdict(f"not known: {why}", severity=Severity.UNKNOWN, hint=NO_POOLS) if why else None
    strange = strange_pools(state)
    # A pool that is left over may be that of a nameservice which does not tell its own.
    asked = (state, *state.beside) if strange else (state,)
    if silent := [s.nameservice or s.cluster for s in asked if not any(n.block_pool for n in s.namenodes or ())]:
        return Verdict(
            f"not known: no NameNode of {format_list(silent)} tells its block pool", severity=Severity.UNKNOWN
        )
    findings = tuple(
        Finding(p.id, Severity.WARNING, f"its NameNode is on {format_list(p.namenodes) or 'a host that was not told'}")
        for p in strange
    )
    return Verdict(f"{plural(len(strange), 'block pool')} unknown to the inventory", findings)


CHECKS: tuple[Check[HdfsState], ...] = (
    Check("HDFS_DATANODE_MISSING", _missing, needs=("datanodes", "expected"), uses=("pending", "logs")),
    Check("HDFS_DATANODE_UNKNOWN", _unknown, needs=("datanodes", "expected")),
    Check("HDFS_BLOCK_POOL_UNKNOWN", _pools, uses=("block_pools", "beside")),
)
