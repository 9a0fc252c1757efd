"""Helpers that build the findings and verdicts of the Hive checks."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Finding, Metric, Severity, Verdict
from bdops.components.hive.log_lines import LOG_RULES, NO_SESSION
from bdops.components.hive.state import Server
from bdops.logs.check import error_hint, rule_hint
from bdops.logs.matcher import match_error

SQL_SHOWN = 120
"""A message quotes at most this many characters of a statement."""

AnyAdvice = Advice | Hint | None


def server_finding(server: Server, severity: Severity, detail: str) -> Finding:
    return Finding(server.name, severity, detail, (server.name,))


def metrics_missing(server: Server) -> Finding:
    """Return the finding for a HiveServer2 whose web port did not report the metrics that a check needs."""
    detail = server.web_error or "metrics not reported; check `hive.server2.metrics.enabled`"
    return server_finding(server, Severity.UNKNOWN, detail)


def verdict(
    findings: Iterable[Finding],
    ok_summary: str = "",
    metrics: Iterable[Metric] = (),
    *,
    advice: Iterable[AnyAdvice] = (),
    notices: Iterable[AnyAdvice] = (),
) -> Verdict:
    """Build a verdict from the findings that are not OK, worst first.

    Notices are kept only if there is no such finding, because they describe the same facts below the thresholds.
    """
    problems = sorted((f for f in findings if f.severity is not Severity.OK), key=lambda f: -f.severity.rank)
    if not problems:
        return Verdict(ok_summary, metrics=tuple(metrics), notices=list(notices))
    worst = problems[0]
    more = f" (and {len(problems) - 1} more)" if problems[1:] else ""
    name = worst.object.split("/", 2)[-1] if worst.object in worst.blames else worst.object
    return Verdict(f"{name}: {worst.detail}{more}", tuple(problems), tuple(metrics), advice=list(advice))


def diagnosed_verdict(
    diagnoses: Mapping[Finding, Iterable[AnyAdvice]],
    ok_summary: str = "",
    metrics: Iterable[Metric] = (),
    *,
    notices: Iterable[AnyAdvice] = (),
) -> Verdict:
    """Build a verdict from findings that each have their own advice. It gets the advice of the worst finding."""
    result = verdict(diagnoses, ok_summary, metrics, notices=notices)
    return replace(result, advice=list(diagnoses[result.findings[0]])) if result.findings else result


def diagnose_error(error: str | None) -> Hint | None:
    """Return the advice of the log rule that matches the error of a statement or compaction."""
    return error_hint(error, LOG_RULES)


def diagnose_connection_error(error: str | None) -> Hint | None:
    """Return the advice of the log rule for a failed connection, unless the rule only says that it failed."""
    rule = match_error(error, LOG_RULES) if error else None
    return rule_hint(rule) if rule and rule.tag != NO_SESSION else None
