"""Findings about a single server."""

from __future__ import annotations

from bdops.checks.model import Finding, Severity
from bdops.components.zk.facts.ensemble import short_name
from bdops.components.zk.state import Server


def server_finding(instance: str, severity: Severity, detail: str) -> Finding:
    """Return a finding that is named after the server and blames it."""
    return Finding(short_name(instance), severity, detail, (instance,))


def unread_finding(server: Server, value: str = "status") -> Finding:
    """Return the UNKNOWN finding of a server that did not report a value."""
    return server_finding(server.name, Severity.UNKNOWN, server.error or f"{value} not reported")
