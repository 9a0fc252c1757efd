"""Renders the results of `bdops doctor connect`, with similar endpoints on one line and a reason for each failure."""

from __future__ import annotations

import re
import sys
from collections.abc import Sequence
from itertools import groupby
from typing import TextIO

from bdops.core.sanitize import sanitize_all
from bdops.core.units import plural
from bdops.plugin.endpoints import ProbeResult
from bdops.render.text import DIM, GREEN, MAGENTA, RED, TextWriter

_LABELS = {"open": ("ok  ", GREEN), "shut": ("FAIL", RED), "none": ("none", MAGENTA)}
_FINGERPRINT = re.compile(r"SHA256:\S+")
"""A host key fingerprint, which differs in messages that are otherwise the same for many hosts."""


def show_endpoints(results: Sequence[ProbeResult], *, verbose: int, stream: TextIO | None = None) -> None:
    """Print a block per component, and one for the hosts. With `verbose`, each server has its own lines."""
    page = TextWriter(stream or sys.stdout)
    for subject, group in groupby(sanitize_all(list(results)), key=lambda result: result.subject):
        page.line(subject)
        lines = group_similar(list(group), apart=bool(verbose))
        heads = [(_endpoint_names(similar), _servers(similar)) for similar in lines]
        widths = [max(len(head[n]) for head in heads) for n in (0, 1)]
        for similar, (endpoints, servers) in zip(lines, heads, strict=True):
            state = similar[0].state
            painted = page.painted(*_LABELS[state])
            page.line(
                f"  {painted}  {endpoints:<{widths[0]}}  {servers:<{widths[1]}}  {_description(similar, verbose)}",
                hang=10,
            )
            if advice := _advice(similar):
                page.line("        " + advice.replace("\n", "\n" + " " * 14), paint=DIM)
    page.line(summary(results))


def summary(results: Sequence[ProbeResult]) -> str:
    """Return a line such as `3 of 14 endpoints are unreachable`."""
    tested = [result for result in results if result.state != "none"]
    failed = sum(result.state == "shut" for result in tested)
    if not failed:
        return f"{plural(len(tested), 'endpoint')}: all reachable" if tested else "there is no endpoint to test"
    return f"{failed} of {plural(len(tested), 'endpoint')} {'is' if failed == 1 else 'are'} unreachable"


def group_similar(results: Sequence[ProbeResult], *, apart: bool = False) -> list[list[ProbeResult]]:
    """Group results that read the same, with failures last. With `apart`, servers are not grouped.

    The servers of one endpoint are grouped first, then endpoints that fail on the same servers for the same reason.
    """
    by_endpoint: dict[tuple[object, ...], list[ProbeResult]] = {}
    for result in results:
        key: tuple[object, ...] = (
            result.door,
            result.port,
            result.state,
            result.login,
            _reason(result),
            result.change,
            result.server if apart else None,
        )
        by_endpoint.setdefault(key, []).append(result)
    groups: dict[tuple[object, ...], list[ProbeResult]] = {}
    for key, similar in by_endpoint.items():
        first = similar[0]
        why = (_reason(first), first.change, *(result.server for result in similar)) if first.state == "shut" else key
        groups.setdefault(why, []).extend(similar)
    order = list(dict.fromkeys((result.door, result.port) for result in results))
    return sorted(
        groups.values(),
        key=lambda similar: (similar[0].state == "shut", order.index((similar[0].door, similar[0].port))),
    )


def _reason(result: ProbeResult) -> str:
    return _FINGERPRINT.sub("", result.said.replace(result.address or "\0", ""))


def _endpoint_names(similar: Sequence[ProbeResult]) -> str:
    """Format endpoints as in `clients 2181, AdminServer 8080`."""
    return ", ".join(
        dict.fromkeys(f"{result.door} {result.port}" if result.port else result.door for result in similar)
    )


def _servers(similar: Sequence[ProbeResult]) -> str:
    """Format servers as in `node[1-3]` or `node[1-3]/datanode`."""
    from ClusterShell.NodeSet import RESOLVER_NOGROUP, NodeSet

    return (
        str(NodeSet.fromlist([result.server for result in similar if result.server], resolver=RESOLVER_NOGROUP))
        or "all"
    )


def _description(similar: Sequence[ProbeResult], verbose: int) -> str:
    first = similar[0]
    if first.state == "none":
        return "SSH is disabled in the inventory"
    login = f"as {first.login}" if first.login and first.state == "open" else ""
    parts = [first.said, login, _certificates(similar), *(_details(first) if verbose else ())]
    return "; ".join(word for word in parts if word) or "responds"


def _advice(similar: Sequence[ProbeResult]) -> str | None:
    first = similar[0]
    if first.state != "shut":
        return None
    if first.change:
        return f"change: {first.change}"
    differ = len({result.hint for result in similar}) > 1
    return f"hint: {first.hint}{f' (for {first.server})' if differ else ''}" if first.hint else None


def _certificates(similar: Sequence[ProbeResult]) -> str:
    """Describe the certificate that expires first. Some servers may not have presented one in time."""
    ends = {
        result.certificate.until: result.certificate
        for result in similar
        if result.certificate and result.certificate.until
    }
    if not ends:
        return ""
    until = min(ends)
    shown = ends[until]
    trust = {True: "trusted", False: "not trusted", None: "not checked"}[shown.trusted]
    by = f" (signed by {shown.issuer})" if shown.trusted is False and shown.issuer else ""
    return f"certificate {trust}{by}, until {until:%Y-%m-%d}"


def _details(result: ProbeResult) -> list[str]:
    parts = [f"at {result.address}"] if result.address else []
    if result.resolves_to:
        parts[-1] += f" ({', '.join(result.resolves_to)})"
    if result.speaks:
        parts.append(f"the service on this port is {result.speaks}")
    if result.certificate and result.certificate.names:
        parts.append(f"certificate of {', '.join(result.certificate.names)} by {result.certificate.issuer}")
    return parts
