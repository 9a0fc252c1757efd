"""Helpers that several Elasticsearch checks share."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator

from bdops.checks.advice import Advice
from bdops.checks.model import Finding, Severity
from bdops.components.es.facts.lookups import instances_by_node
from bdops.components.es.facts.nodes import collection_error, missing_nodes
from bdops.components.es.state import EsState, Server
from bdops.core.units import format_list


def instances(state: EsState, names: Iterable[str | None]) -> tuple[str, ...]:
    """Return the inventory instances of these node names. Unknown names and None are skipped."""
    known = instances_by_node(state)
    return tuple(dict.fromkeys(known[name] for name in names if name and name in known))


def server_finding(server: Server, severity: Severity, detail: str) -> Finding:
    return Finding(server.instance, severity, detail, (server.instance,))


def unknown_finding(state: EsState, server: Server, what: str, field: str) -> Finding:
    """Return the finding for a node that did not report a value. `field` is the value's key in `unread`."""
    reason = server.error or collection_error(state, server, field) or "not reported"
    # The request may have been waiting for another node, so only an error of this node blames it.
    blames = (server.instance,) if server.error else ()
    return Finding(server.instance, Severity.UNKNOWN, f"{what} unknown: {reason}", blames)


def summarize(findings: Iterable[Finding], limit: int = 3) -> str:
    return format_list((f"{finding.object}: {finding.detail}" for finding in findings), limit)


def advise_missing_nodes(state: EsState) -> Iterator[Advice]:
    """Say how to bring back the inventory's nodes that are not in the cluster."""
    answering = {server.name for server in state.servers or () if server.error is None}
    if down := [name for name in missing_nodes(state) if name not in answering]:
        yield Advice("es.nodes.start", nodes=down)
    if running := [name for name in missing_nodes(state) if name in answering]:
        yield Advice("es.nodes.rejoin", nodes=running)


def advise_unknown(state: EsState, code: str, missing_fields: Collection[str]) -> Advice | None:
    """Name a problem of the cluster itself that keeps reachable nodes from reporting."""
    servers = state.servers or ()
    if waiting := [server.name for server in servers if server.awaits_security_index]:
        return Advice("es.nodes.security_not_initialized", nodes=waiting)
    masters = {server.master for server in servers if not server.error}
    if masters == {""} or state.master_failure == "not_elected":
        return Advice("check.no_leader", subject=f"{state.cluster}/es")
    if (state.health and state.health.timed_out) or state.master_failure == "timeout":
        return Advice("es.master.slow", subject=f"{state.cluster}/es")
    return None
