"""Turns log rules into findings and advice, and builds each system's check of its servers' logs."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Any

from bdops.checks.advice import Hint
from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.core.units import format_list, plural
from bdops.logs.matcher import NOT_THE_CAUSE, describe_error, find_exit_cause, interpret_unknown_error
from bdops.logs.rules import LogRule, LogRules, ServerLog

LogCause = Mapping[str, tuple[LogRule, str]]
"""The matching rule and the matched line, by instance name."""


def rule_hint(rule: LogRule, servers: Sequence[str] = ()) -> Hint:
    """Return the advice of a rule as a hint, addressed to these instances if any are given."""
    text = f"{rule.full_advice}\n{NOT_THE_CAUSE}" if rule.is_inferred else rule.full_advice
    return Hint(rule.id, f"{', '.join(map(_short_name, servers))}: {text}" if servers else text)


def error_hint(error: str | None, rules: LogRules) -> Hint | None:
    """Return the advice for an error that a server returned, or None if nothing is known about it."""
    rule = describe_error(error, rules) if error else None
    return rule_hint(rule) if rule else None


def exit_hint(logs: Sequence[ServerLog] | None, rules: LogRules, down: Collection[str]) -> Hint | None:
    """Return the advice for the first of these instances whose log shows why it exited."""
    causes = {log.name: find_exit_cause(log.lines or (), rules) for log in logs or () if log.name in down}
    return next(iter(log_hints(causes)), None)


def log_hints(causes: Mapping[str, tuple[LogRule, str] | None]) -> list[Hint]:
    """Return one hint for each distinct advice, addressed to the instances that it concerns."""
    servers: dict[tuple[str, str], list[str]] = {}
    for name, cause in causes.items():
        for hint in _hints_for_line(*cause) if cause else ():
            servers.setdefault(hint, []).append(_short_name(name))
    return [Hint(hint_id, f"{', '.join(names)}: {text}") for (hint_id, text), names in servers.items()]


def _hints_for_line(rule: LogRule, line: str) -> list[tuple[str, str]]:
    hints = [(rule.id, rule.advice)]
    if rule.is_catch_all or rule.is_wrapper:
        inferred = interpret_unknown_error(line, rule.system)
        hints += [(inferred.id, " ".join(inferred.sentences))] if inferred.sentences else []
    return hints


def log_finding(name: str, severity: Severity, rule: LogRule, line: str) -> Finding:
    """Return the finding for a rule that matched a line in an instance's log."""
    return Finding(_short_name(name), severity, f"{rule.meaning} Log: `{line}`", (name,), cause=rule.id)


def log_check(
    code: str,
    rules: LogRules,
    severity: Severity = Severity.CRITICAL,
    *,
    running: Callable[[Any], Mapping[str, tuple[LogRule, str] | None]] = lambda state: {},
    uses: tuple[str, ...] = (),
) -> Check[Any]:
    """Return a check of the state's `logs`. It does not apply if no log was read.

    `running` returns the servers that run outside their cluster, each with the cause in its log, if there is one.
    `uses` names the state fields that `running` needs.
    """

    def evaluate(state: Any, limits: Limits) -> Verdict | None:
        logs = [log for log in state.logs or () if log.lines is not None]
        if not logs:
            return None
        outside = running(state)
        causes = {
            log.name: outside[log.name] if log.name in outside else find_exit_cause(log.lines, rules) for log in logs
        }
        findings = tuple(log_finding(name, severity, *cause) for name, cause in causes.items() if cause)
        if not findings:
            return Verdict(f"no known error in the logs of {plural(len(logs), 'unavailable server')}")
        servers = format_list([finding.object for finding in findings], 3)
        return Verdict(f"the log shows why a server is unavailable: {servers}", findings, advice=log_hints(causes))

    return Check(code, evaluate, uses=("logs", *uses))


def _short_name(name: str) -> str:
    """Return `node3/datanode` for `prod/hdfs/node3/datanode`."""
    return "/".join(name.split("/")[2:]) or name
