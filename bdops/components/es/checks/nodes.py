"""ES_NODES and ES_SERVER_LOG: whether every node of the inventory is in the cluster, and why not."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.es.checks.joining import JOINS_WITHIN, join_failures
from bdops.components.es.facts.nodes import foreign_nodes, missing_nodes, unjoined_servers, version_keys
from bdops.components.es.facts.shard_copies import unassigned_since
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import EsState, Server
from bdops.core.indexes import group_by
from bdops.core.units import format_list, plural
from bdops.logs.check import exit_hint, log_check, log_hints


def check_nodes(state: EsState, limits: Limits) -> Verdict:
    assert state.expected is not None
    expected = {node.name for node in state.expected}
    unexpected = [
        Finding(
            m.name, Severity.WARNING, f"in the cluster, but not in the inventory ({m.address or 'address unknown'})"
        )
        for m in state.members or ()
        if m.name not in expected
    ]
    findings = (*_evaluate_nodes(state), *unexpected)
    metrics = (Metric("nodes", len(state.members or ())), Metric("expected_nodes", len(state.expected)))
    total = plural(len(state.expected), "node")
    if not findings:
        return Verdict(f"all {total} of the inventory are in the cluster", metrics=metrics)
    down = [f.object for f in findings if f.severity is Severity.CRITICAL]
    unknown = [f.object for f in findings if f.severity is Severity.UNKNOWN]
    problems = {
        f"{len(down)} of {total} down or not in the cluster": down,
        "not in the inventory": [f.object for f in unexpected],
        "state unknown": unknown,
    }
    summary = "; ".join(f"{problem}: {format_list(names)}" for problem, names in problems.items() if names)
    if unexpected and not down:
        return Verdict(
            summary, findings, metrics, advice=[Advice("es.nodes.unexpected", nodes=[f.object for f in unexpected])]
        )
    return Verdict(summary, findings, metrics, advice=_diagnose(state))


def _evaluate_nodes(state: EsState) -> Iterator[Finding]:
    servers = {server.name: server for server in state.servers or ()}
    missing, foreign = set(missing_nodes(state)), foreign_nodes(state)
    shards_by_last_node = group_by(state.shards or (), lambda shard: shard.unassigned and shard.unassigned.last_node)
    for node in state.expected or ():
        server = servers.get(node.name)
        if node.name in missing:
            since = unassigned_since(shards_by_last_node.get(node.name, ()))
            detail = _describe_missing(server, foreign)
            yield Finding(node.instance, Severity.CRITICAL, detail, (node.instance,), since=since)
        elif server and server.error:
            severity = Severity.CRITICAL if server.error_kind == "unreachable" else Severity.UNKNOWN
            detail = server.error if state.members is None else f"{server.error} (still a cluster member)"
            yield Finding(node.instance, severity, detail, (node.instance,))
        elif state.members is None:
            yield Finding(
                node.instance, Severity.UNKNOWN, f"membership unknown: {state.unread.get('members', 'not collected')}"
            )


def _describe_missing(server: Server | None, foreign: Collection[str]) -> str:
    if server and server.name in foreign:
        return "belongs to another cluster (different `cluster_uuid`) and cannot join this one"
    if server and server.error:
        return f"not in the cluster: {server.error}"
    return "responds, but is not in the cluster"


def _diagnose(state: EsState) -> list[Advice | Hint | None]:
    down = {s.instance for s in state.servers or () if s.error} - {s.instance for s in unjoined_servers(state)}
    if logged := exit_hint(state.logs, LOG_RULES, down):
        return [logged]
    return [_diagnose_not_joined(state), _diagnose_down(state)]


def _diagnose_down(state: EsState) -> Advice | None:
    servers = state.servers or ()
    if refused := [server for server in servers if server.refused]:
        return Advice("es.nodes.process_down", nodes=[s.name for s in refused], instance=refused[0].instance)
    if silent := [s for s in servers if s.error_kind == "unreachable" and not s.awaits_security_index]:
        return Advice("es.nodes.not_responding", nodes=[s.name for s in silent], instance=silent[0].instance)
    if waiting := [server.name for server in servers if server.awaits_security_index]:
        return Advice("es.nodes.security_not_initialized", nodes=waiting)
    return None


def _diagnose_not_joined(state: EsState) -> Advice | Hint | None:
    """Explain nodes that respond but are not in the cluster.

    A node without a master lists no index, yet it may hold the only data if the masters have lost their disks.
    """
    missing = set(missing_nodes(state))
    foreign = foreign_nodes(state) & missing
    masterless = _masterless_nodes(state, missing)
    if advice := _diagnose_rejected(state, [server for server in masterless if server.name not in foreign]):
        return advice
    # A log does not know that the disks of a node from another cluster must be kept.
    if not foreign and (logged := log_hints(join_failures(state))):
        return logged[0]
    if state.master and masterless:
        return _diagnose_masterless(state.master, masterless, foreign)
    if foreign:
        return Advice("es.nodes.split_cluster", nodes=sorted(foreign))
    return None


def _masterless_nodes(state: EsState, missing: Collection[str]) -> list[Server]:
    """Return the missing nodes that respond, know no master, and have had time to join."""
    deadline = state.taken_at - JOINS_WITHIN
    responding = (s for s in state.servers or () if s.name in missing and s.error is None)
    return [s for s in responding if not s.master and (s.started_at or deadline) <= deadline]


def _diagnose_rejected(state: EsState, servers: Sequence[Server]) -> Advice | None:
    """Explain nodes that the cluster rejects: too old (`NodeJoinExecutor`), or unable to write (`FsHealthService`)."""
    version_keys_by_node = version_keys(state)
    oldest = min(
        (version_keys_by_node[m.name] for m in state.members or () if m.name in version_keys_by_node), default=()
    )
    if too_old := [s.name for s in servers if version_keys_by_node.get(s.name, oldest) < oldest]:
        return Advice("es.nodes.too_old", nodes=too_old)
    if full := [s.name for s in servers if any(d.total_bytes and not d.available_bytes for d in s.disks or ())]:
        return Advice("es.nodes.disk_full", nodes=full)
    return None


def _diagnose_masterless(master: str, servers: Sequence[Server], foreign: Collection[str]) -> Advice:
    names = [server.name for server in servers]
    if all(server.cluster_uuid and server.name not in foreign for server in servers):
        return Advice("es.nodes.cut_off", nodes=names, master=master, instance=servers[0].instance)
    if all(name in foreign for name in names):
        return Advice("es.nodes.other_masters", nodes=names)
    return Advice("es.nodes.not_joined", nodes=names, instance=servers[0].instance)


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_NODES", check_nodes, needs=("expected", "servers"), uses=("members", "cluster_uuid", "master", "logs")),
    log_check("ES_SERVER_LOG", LOG_RULES, running=join_failures, uses=("servers", "members")),
)
