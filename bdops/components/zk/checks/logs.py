"""ZK_SERVER_LOG: what a server's own log says about why it does not serve, or rejects clients."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Limits, Severity, Verdict
from bdops.components.zk.checks.diagnosis import diagnose_duplicate_id
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.servers import EMPTY_TREE_ZNODES, SyncStatus, sync_statuses
from bdops.components.zk.log_lines import LOG_RULES
from bdops.components.zk.state import Server, ZkState, Zxid
from bdops.core.units import format_list, plural
from bdops.logs.check import LogCause, log_finding, log_hints
from bdops.logs.matcher import find_rule
from bdops.logs.rules import LogRule


def check_server_log(state: ZkState, limits: Limits) -> Verdict | None:
    """Return None if no log was found."""
    logs = sum(f.log is not None for f in state.files or ())
    if not logs:
        return None
    causes = _log_causes(state, include_symptoms=True)
    down = {s.name for s in state.servers or () if s.serving is False}
    findings = tuple(
        log_finding(name, Severity.CRITICAL if name in down else Severity.WARNING, *cause)
        for name, cause in causes.items()
    )
    if not findings:
        return Verdict(f"no known error in the logs of {plural(logs, 'server')}")
    duplicate = diagnose_duplicate_id(state)
    summary = f"known error in the log of {format_list(finding.object for finding in findings)}"
    return Verdict(summary, findings, advice=[duplicate] if duplicate else log_hints(causes))


def hint_from_logs(state: ZkState, names: Iterable[str]) -> Hint | None:
    """Return the advice for the first of these servers whose log shows why it does not serve."""
    wanted = set(names)
    causes = {name: cause for name, cause in _log_causes(state, include_symptoms=False).items() if name in wanted}
    return next(iter(log_hints(causes)), None)


def _log_causes(state: ZkState, *, include_symptoms: bool) -> LogCause:
    """Return the matching rule and line of each server, stopped servers first.

    Symptoms are the rejections that an unresponsive server has logged. They need not be why it does not respond.
    """
    logs = {f.name: f.log for f in state.files or () if f.log}
    statuses = sync_statuses(state)
    peer_is_down = any(s.serving is False and s.error_code != "ZK_NOT_SERVING" for s in state.servers or ())
    causes = {}
    for server in state.servers or ():
        status = statuses[server.name]
        rules = [rule for rule in _applicable_rules(server, status) if not (rule.needs_peers_up and peer_is_down)]
        if include_symptoms and not server.serving and status is SyncStatus.UNKNOWN:
            rules += LOG_RULES.group("rejecting")
        if cause := _find_cause(state, server, logs.get(server.name, ()), rules):
            causes[server.name] = cause
    return dict(sorted(causes.items(), key=lambda item: statuses[item[0]] is not SyncStatus.DOWN))


def _applicable_rules(server: Server, status: SyncStatus) -> Sequence[LogRule]:
    """Select rules by the server's current status, so that the log of a resolved fault is ignored."""
    if server.serving and status in (SyncStatus.IN_SYNC, SyncStatus.BEHIND):
        return LOG_RULES.group("rejecting")
    if status is SyncStatus.DOWN:
        return LOG_RULES.fatal
    if server.serving is False and status is SyncStatus.UNKNOWN:  # Another process may hold its port.
        return (*LOG_RULES.fatal, *LOG_RULES.group("not_joining"))
    return LOG_RULES.group("not_joining") if server.serving is False or status is SyncStatus.JOINING else ()


def _find_cause(
    state: ZkState, server: Server, lines: Sequence[str], rules: Sequence[LogRule]
) -> tuple[LogRule, str] | None:
    match = find_rule([line for line in lines if not _has_caught_up(server, line)], rules)
    if match is None:
        return None
    rule, line = match
    return replace(rule, advice=advice_for_ensemble(state, server.name, rule)), line


def advice_for_ensemble(state: ZkState, name: str, rule: LogRule) -> str:
    """Choose between a rule's two remedies. A server may discard its data only if the others have it, and a quorum."""
    others = {other: status for other, status in sync_statuses(state).items() if other != name}
    if rule.advice_without_quorum is None or not others:
        return rule.advice_without_quorum or rule.advice
    leader, votes = ensemble.leader(state), ensemble.votes(state)
    in_sync = {other for other in others if others[other] is SyncStatus.IN_SYNC}
    unread = {other for other in others if others[other] is SyncStatus.UNKNOWN}
    if leader and leader.mode == "standalone":
        context = Advice("zk.log.others_standalone")
    elif votes and votes.quorum(in_sync):
        if leader is None or leader.znodes is None or leader.znodes > EMPTY_TREE_ZNODES:
            return f"{Advice('zk.log.others_have_quorum').render()} {rule.advice}"
        context = Advice("zk.log.others_empty")
    elif unread and (votes is None or votes.quorum(in_sync | unread)):
        return rule.full_advice
    else:
        context = Advice("zk.log.others_lack_quorum")
    return f"{context.render()} {rule.advice_without_quorum}"


def _has_caught_up(server: Server, line: str) -> bool:
    """Return whether the line rejects a client because of a zxid that the server has reached since."""
    seen = re.search(r"has seen zxid (0x[0-9a-f]+)", line)
    return bool(seen and server.zxid and Zxid.of(server.zxid) >= Zxid.of(seen[1]))


CHECKS: tuple[Check[ZkState], ...] = (Check("ZK_SERVER_LOG", check_server_log, uses=("servers", "files")),)
