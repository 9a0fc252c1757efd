"""DORIS_FE_DOWN and DORIS_BE_DOWN: servers that are down, or that the cluster does not list."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import advise_before_start, append_error
from bdops.components.doris.checks.quorum import check_quorum
from bdops.components.doris.log_lines import LOG_RULES
from bdops.components.doris.state import (
    Backend,
    DorisState,
    Frontend,
    Member,
    Server,
    short_name,
)
from bdops.core.units import format_duration, format_list, plural
from bdops.logs.check import rule_hint
from bdops.logs.matcher import first_match

LOOPBACK = ("127.0.0.1:", "127.0.1.1:", "localhost:")
"""Debian maps a host's own name to 127.0.1.1."""


def check_frontends(state: DorisState, limits: Limits) -> Verdict:
    if state.frontends is None:
        return _verdict_without_member_list(state, "fe", state.unread.get("frontends", "not read"))
    findings = _member_findings(state, state.frontends)
    advice = [
        *_diagnose_dead(state, state.frontends),
        Advice("doris.fe_down.query_port") if any(_is_unreachable(state, fe) for fe in state.frontends) else None,
        _diagnose_unlisted(state, "fe", state.frontends),
    ]
    return _membership_verdict(state, "fe", state.frontends, findings, advice)


def check_backends(state: DorisState, limits: Limits) -> Verdict:
    if state.backends is None:
        return _verdict_without_member_list(state, "be", state.unread.get("backends", "not read"))
    overdue = list(_overdue_report_findings(state))
    advice = [
        advise_before_start(state),
        None if state.backends else Advice("doris.be_down.no_backends"),
        *_diagnose_dead(state, state.backends),
        Advice("doris.be_down.no_reports") if overdue else None,
        Advice("doris.be_down.stopping") if any(be.alive and be.stopping for be in state.backends) else None,
        _diagnose_unlisted(state, "be", state.backends),
    ]
    verdict = _membership_verdict(
        state, "be", state.backends, [*_member_findings(state, state.backends), *overdue], advice
    )
    return (
        replace(verdict, notices=[Advice("doris.be_down.stale_heartbeats")])
        if facts.heartbeats_are_stale(state)
        else verdict
    )


def _membership_verdict(
    state: DorisState,
    role: str,
    members: Sequence[Member],
    findings: Sequence[Finding],
    advice: Sequence[Advice | Hint | None],
) -> Verdict:
    findings = (*findings, *_unlisted_findings(state, role))
    if not members:
        return Verdict(f"the cluster has no {role.upper()}", findings, severity=Severity.CRITICAL, advice=advice)
    up = sum(bool(facts.is_up(state, member)) for member in members)
    total = plural(len(members), role.upper())
    if down := [member.name for member in members if facts.is_up(state, member) is False]:
        summary = f"{len(down)} of {total} down: {format_list(down, 3)}"
    elif findings:
        summary = f"{format_list((finding.object for finding in findings), 3)}: {findings[0].detail}"
    else:
        summary = f"{up} of {total} alive"
    if missing := [member.address for member in members if not member.instance]:
        summary += f"; not in the inventory: {format_list(missing, 3)}"
    return Verdict(summary, findings, (Metric("down", len(members) - up),), advice=advice)


def _verdict_without_member_list(state: DorisState, role: str, reason: str) -> Verdict:
    """Evaluate each server's own response. A server that responds may still be outside the cluster."""
    names = facts.expected_names(state, role)
    down = [server for server in state.servers or () if server.name in names and server.answers is False]
    findings = tuple(
        Finding(short_name(server.name), Severity.CRITICAL, server.error or "not responding", (server.name,))
        for server in down
    )
    if not down:
        return Verdict(f"unknown: the list of {role.upper()}s is unavailable: {reason}", severity=Severity.UNKNOWN)
    advice = None
    if running := [
        short_name(metrics.name) for metrics in state.figures or () if any(s.name == metrics.name for s in down)
    ]:
        advice = Advice("doris.fe_down.only_http", servers=running)
    elif role == "fe" and len(down) == len(names) > 1:
        advice = Advice("doris.fe_down.all")
    summary = (
        f"{len(down)} of {plural(len(names), role.upper())} not responding: "
        f"{format_list((f.object for f in findings), 3)}"
    )
    return Verdict(summary, findings, advice=[advice])


def _member_findings(state: DorisState, members: Sequence[Member]) -> list[Finding]:
    return [finding for member in members if (finding := _member_finding(state, member))]


def _member_finding(state: DorisState, member: Member) -> Finding | None:
    server, up = facts.find_server(state, member.instance), facts.is_up(state, member)
    finding = partial(Finding, member.name, blames=member.blames)
    if up is None:
        reason = server.error if server else "it is not in the inventory"
        return finding(Severity.UNKNOWN, f"{DorisState.NO_LEADER}, and bdops cannot query this server: {reason}")
    if not up:
        return finding(Severity.CRITICAL, "; ".join(_evidence(state, member, server)))
    if isinstance(member, Backend) and member.stopping:
        return finding(Severity.WARNING, "shutting down gracefully, and accepts no new queries or loads")
    if server and _is_unreachable(state, member):
        return finding(Severity.WARNING, f"sends heartbeats, but does not respond to bdops: {server.error}")
    return None


def _is_unreachable(state: DorisState, member: Member) -> bool:
    """Whether a live FE does not respond to clients. A BE's HTTP port is often closed to outsiders on purpose."""
    return isinstance(member, Frontend) and bool(facts.is_up(state, member)) and facts.responds(state, member) is False


def _evidence(state: DorisState, member: Member, server: Server | None) -> Iterator[str]:
    if not member.alive:
        silent_s = facts.age_s(state, member.heard_at)
        yield append_error(
            f"no heartbeat for {format_duration(silent_s)}" if silent_s >= 1 else "no heartbeat", member.error
        )
    if server and server.answers:
        yield "it responds to bdops, so the process is running"
    elif server and server.answers is False:
        error = server.error or "not responding"
        if member.alive or error.lower() not in (member.error or "").lower():
            yield error


def _overdue_report_findings(state: DorisState) -> Iterator[Finding]:
    for be, overdue_s in facts.overdue_reports(state):
        detail = f"alive, but has sent no tablet report for {format_duration(overdue_s)}, so loads may hang"
        yield Finding(be.name, Severity.WARNING, detail, be.blames)


def _unlisted_findings(state: DorisState, role: str) -> Iterator[Finding]:
    for name in facts.unlisted_instances(state, role):
        server = facts.find_server(state, name)
        detail = "the cluster does not list this server"
        if server and server.answers is False:
            detail = append_error(f"{detail}, and it is not responding", server.error)
        yield Finding(short_name(name), Severity.WARNING, detail, (name,))


def _diagnose_unlisted(state: DorisState, role: str, members: Sequence[Member]) -> Advice | None:
    if not facts.unlisted_instances(state, role):
        return None
    unknown_addresses = [member.address for member in members if not member.instance]
    if loopback := [address for address in unknown_addresses if address.startswith(LOOPBACK)]:
        return Advice("doris.member.loopback", addresses=loopback)
    if unknown_addresses:
        return Advice("doris.member.other_address", addresses=unknown_addresses)
    return Advice("doris.member.not_listed")


def _diagnose_dead(state: DorisState, members: Sequence[Member]) -> list[Advice | Hint]:
    """Return one piece of advice for each distinct cause."""
    causes = (_diagnose_dead_member(state, member) for member in members if facts.is_up(state, member) is False)
    return list({cause.id: cause for cause in causes}.values())


def _diagnose_dead_member(state: DorisState, member: Member) -> Advice | Hint:
    if rejection := _advise_heartbeat_error(member.error):
        return rejection
    if facts.responds(state, member):
        return Advice("doris.member.heartbeat_blocked", server=member.name)
    if isinstance(member, Backend):
        return Advice("doris.be_down.crashed")
    if facts.is_long_dead(state, member):
        return Advice("doris.fe_down.journal_grows", server=member.name)
    if facts.is_older_than_master(state, member):
        return Advice("doris.fe_down.old_release", server=member.name)
    return Advice("doris.fe_down.crashed")


def _advise_heartbeat_error(error: str | None) -> Hint | None:
    """Return the advice for an error with which a running server rejects the master's heartbeat."""
    rule = first_match(error, LOG_RULES.group("not_joining")) if error else None
    return rule_hint(rule) if rule else None


CHECKS = (
    Check("DORIS_FE_DOWN", check_frontends, needs=("servers",), uses=("frontends",)),
    Check("DORIS_FE_QUORUM", check_quorum, uses=("frontends", "servers", "figures")),
    Check("DORIS_BE_DOWN", check_backends, needs=("servers",), uses=("backends", "figures")),
)
