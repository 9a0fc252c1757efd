"""TRINO_FAILURES: the share of queries that failed recently, by error."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from urllib.parse import urlsplit

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.trino.checks.common import unless_hidden, with_subject
from bdops.components.trino.checks.errors import INTERNAL_ERROR, USER_ERRORS, diagnose_failure, match_failure
from bdops.components.trino.facts.queries import catalogs_of
from bdops.components.trino.facts.servers import (
    Member,
    ServerStatus,
    members,
    workers,
)
from bdops.components.trino.state import (
    Ended,
    Failure,
    TrinoState,
)
from bdops.core.units import format_duration, format_list, plural

FAILED = Threshold("failed", "%", 10, 50)
MIN_FAILURES = 3
"""Fewer failures are no pattern, even if they are all the queries of a quiet hour."""
MIN_USER_ERRORS = 10
AMBIGUOUS_ERRORS = (
    "PERMISSION_DENIED",
    "CATALOG_NOT_FOUND",
    "QUERY_REJECTED",
    "ABANDONED_QUERY",
    "CATALOG_UNAVAILABLE",
)
"""Trino counts these as user errors. If most queries get one, a change to the cluster is just as likely."""
LOST_WORKER_ERROR = re.compile(
    "NO_NODES_AVAILABLE|SERVER_SHUTTING_DOWN|REMOTE_.*|TOO_MANY_REQUESTS_FAILED|PAGE_TRANSPORT_.*"
)
NODE_BOUND_CONNECTORS = ("memory", "jmx", "tpch", "tpcds")
"""Their splits may run on only one node. For the last two, that applies to older versions."""
DETECTION_DELAY_S = 1800
"""A query fails minutes after its worker exited, because the coordinator retries first."""
SAME_START_S = 300
"""Servers that started this close together most likely read the same configuration."""
_UNAVAILABLE = (ServerStatus.DRAINING, ServerStatus.DOWN, ServerStatus.SILENT)

_Problems = tuple[list[Finding], list[Advice | Hint]]


def check_failures(state: TrinoState, limits: Limits) -> Verdict:
    assert state.ended
    ended, limit = state.ended, limits[FAILED.name]
    failures = [failure for failure in ended.failures if failure.type != "USER_ERROR"]
    count = sum(failure.count for failure in failures)
    percent = 100 * count / max(ended.total, count, 1)
    severity = limit.severity(percent) if count >= MIN_FAILURES else Severity.OK
    findings, advice = (
        _lost_worker_problems(state, failures)
        if severity is Severity.OK
        else _frequent_problems(state, failures, severity)
    )
    summary = (
        f"{count} of {plural(ended.total, 'query', 'queries')} failed in the last {format_duration(ended.window_s)}, "
        "not counting user errors"
    )
    for failure in _dominant_user_errors(ended, limit):
        findings.append(Finding(failure.name, Severity.WARNING, _describe(state, failure)))
        advice += diagnose_failure(failure)
        summary += f"; most failed with {failure.name}"
    notices = [] if findings else [_notice(state, ended)]
    return unless_hidden(
        state, Verdict(summary, tuple(findings), (limit.metric(round(percent, 1)),), advice=advice, notices=notices)
    )


def _frequent_problems(state: TrinoState, failures: Sequence[Failure], severity: Severity) -> _Problems:
    first, *others = sorted(failures, key=lambda failure: -failure.count)
    findings = [
        Finding(
            failure.name,
            severity,
            _describe(state, failure),
            tuple(member.name for member in _named_workers(state, failure)),
        )
        for failure in (first, *others)
    ]
    advice = _diagnose_in_cluster(state, first)
    seen = {diagnose_failure(first)[0].id}
    for failure in filter(match_failure, others):
        if (own := diagnose_failure(failure)[0]).id not in seen:
            seen.add(own.id)
            advice.append(with_subject(f"Also {failure.name}", own))
    return findings, advice


def _lost_worker_problems(state: TrinoState, failures: Sequence[Failure]) -> _Problems:
    """Find failures that are too few for a pattern, but fit a worker that is leaving or gone."""
    unavailable = [member for member in workers(members(state)) if member.expected and member.status in _UNAVAILABLE]
    findings: list[Finding] = []
    advice: list[Advice | Hint] = []
    for failure in failures:
        blamed = [member for member in _named_workers(state, failure) or unavailable if member in unavailable]
        if blamed and LOST_WORKER_ERROR.fullmatch(failure.name):
            detail = _describe(state, failure) + _describe_binding(state, failure)
            findings.append(Finding(failure.name, Severity.WARNING, detail, tuple(member.name for member in blamed)))
            is_draining = blamed[0].status is ServerStatus.DRAINING
            advice.append(
                Advice("trino.failures.worker_draining") if is_draining else Advice("trino.failures.worker_lost")
            )
    return findings, advice


def _dominant_user_errors(ended: Ended, limit: Threshold) -> Iterator[Failure]:
    for failure in ended.failures:
        is_dominant = failure.count >= MIN_USER_ERRORS and 2 * failure.count > ended.total
        severity = limit.severity(100 * failure.count / max(ended.total, failure.count, 1))
        if (
            is_dominant
            and failure.type == "USER_ERROR"
            and failure.name in AMBIGUOUS_ERRORS
            and severity is not Severity.OK
        ):
            yield failure


def _describe(state: TrinoState, failure: Failure) -> str:
    text = plural(failure.count, "query", "queries")
    concerns_catalog = failure.type == "EXTERNAL" or failure.name == "NO_NODES_AVAILABLE"
    if concerns_catalog and (catalogs := catalogs_of(state, failure)):
        text += f" on the catalog {format_list(catalogs, 3)}"
    if failure.query:
        text += f", last {failure.query}"
    return f"{text}: {failure.message}" if failure.message else text


def _describe_binding(state: TrinoState, failure: Failure) -> str:
    """Explain why no other worker took over, if the query's connector may be the reason."""
    used = catalogs_of(state, failure) if failure.name == "NO_NODES_AVAILABLE" else []
    for catalog in state.catalogs or ():
        if catalog.name in used and catalog.connector in NODE_BOUND_CONNECTORS:
            return f"; the connector {catalog.connector} may bind work to one worker, so no `retry-policy` helps"
    return ""


def _notice(state: TrinoState, ended: Ended) -> Hint | None:
    """Report the most frequent failure. User errors count only if a setting or the cluster may cause them."""
    many = max(MIN_USER_ERRORS, ended.total / 2)
    notable = (
        failure
        for failure in ended.failures
        if failure.type != "USER_ERROR"
        or failure.name in AMBIGUOUS_ERRORS
        or match_failure(failure)
        or (failure.name in USER_ERRORS and failure.count > many)
    )
    failure = max(notable, key=lambda failure: (failure.type != "USER_ERROR", failure.count), default=None)
    if failure is None:
        return None
    return with_subject(f"{failure.name} ended {_describe(state, failure)}", _diagnose_in_cluster(state, failure)[0])


def _diagnose_in_cluster(state: TrinoState, failure: Failure) -> list[Advice | Hint]:
    """Refine the advice for a failure with the uptimes and addresses of the servers."""
    advice: list[Advice | Hint] = diagnose_failure(failure)
    rule = match_failure(failure)
    if rule and rule.id == "trino.no_answer":
        named = _named_workers(state, failure)
        if by_uptime := next(_diagnose_uptime(state, named), None):
            advice = [by_uptime]
        advice += list(_diagnose_announced_address(named))[:1]
    elif (advice[0] is INTERNAL_ERROR or (not rule and failure.type == "INTERNAL_ERROR")) and (
        stale := _stale_workers(state)
    ):
        advice = [stale] if advice[0] is INTERNAL_ERROR else [*advice, stale]
    task_host = re.search(r"//([\w.-]+):\d+/v1/task", failure.message or "")
    if task_host and not any(task_host[1].lower() in _host_names(member) for member in members(state)):
        advice.append(Advice("trino.failures.unknown_address", address=task_host[1]))
    return advice


def _diagnose_uptime(state: TrinoState, named: Sequence[Member]) -> Iterator[Advice]:
    """The uptime of a worker that did not respond shows whether it exited."""
    assert state.ended
    for member in named:
        if member.server is None or (uptime_s := member.server.uptime_s) is None:
            continue
        if uptime_s <= state.ended.window_s + DETECTION_DELAY_S:
            yield Advice("trino.worker.restarted", servers=member.short_name, uptime=uptime_s)
        else:
            yield Advice("trino.failures.worker_paused", server=member.short_name, uptime=uptime_s)


def _diagnose_announced_address(named: Sequence[Member]) -> Iterator[Advice]:
    """Find workers that announce an IP address unknown to bdops. The host may just have a second network."""
    for member in named:
        node, expected, server = member.node, member.expected, member.server
        if not (node and expected and server and server.addresses and server.failure is None):
            continue
        host = urlsplit(node.uri).hostname or ""
        if re.fullmatch(r"[\d.]+", host) and host not in (expected.address, *server.addresses):
            yield Advice(
                "trino.failures.announced_address", server=member.short_name, uri=node.uri, address=expected.address
            )


def _stale_workers(state: TrinoState) -> Advice | None:
    """Find workers that started long before the coordinator. Trino does not notice settings that differ."""
    servers = [member.server for member in members(state) if member.server and member.server.uptime_s is not None]
    uptime_s = next((server.uptime_s for server in servers if server.coordinator), None)
    if uptime_s is None or not (older := sum((server.uptime_s or 0) > uptime_s + SAME_START_S for server in servers)):
        return None
    return Advice("trino.failures.stale_workers", uptime=uptime_s, count=older)


def _named_workers(state: TrinoState, failure: Failure) -> list[Member]:
    """Return the inventory's workers whose address appears in an error about a worker."""
    message = failure.message or ""
    if not re.search("worker|remote task|/v1/task|node", message, re.IGNORECASE):
        return []
    hosts = {host.lower() for host in re.findall(r"([\w.-]+):\d+", message)}
    return [member for member in workers(members(state)) if member.expected and hosts & _host_names(member)]


def _host_names(member: Member) -> set[str | None]:
    announced = urlsplit(member.node.uri).hostname if member.node else None
    configured = (member.expected.address.lower(), member.expected.host.lower()) if member.expected else ()
    return {announced, *configured, *(member.server.addresses if member.server else ())}


FAILURES = Check(
    "TRINO_FAILURES",
    check_failures,
    needs=("ended",),
    uses=("servers", "nodes"),
    thresholds=(FAILED,),
    words={"few": MIN_FAILURES},
)
