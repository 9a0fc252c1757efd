"""What Hive's checks have in common. Pure."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from bdops.checks.engine import NOT_REPORTED, WORTH_A_LOOK
from bdops.checks.model import Finding, Metric, Severity, Verdict
from bdops.components.hive.log_lines import LOG_RULES, NO_SESSION
from bdops.components.hive.state import Server
from bdops.logs.matcher import NOT_THE_CAUSE, describe_error, match_error

NO_METRICS = ": is `hive.server2.metrics.enabled` on?"


def about(server: Server, severity: Severity, detail: str) -> Finding:
    return Finding(server.name, severity, detail, (server.name,))


def untold(server: Server, more: str = "") -> Finding:
    """That a HiveServer2's web port has not told what a check needs."""
    return about(server, Severity.UNKNOWN, server.web_error or f"{NOT_REPORTED}{more}")


def verdict(findings: Iterable[Finding], good: str, metrics: Iterable[Metric] = ()) -> Verdict:
    """Of the findings that are not ok, the worst first. `good` is the summary without any."""
    bad = sorted((f for f in findings if f.severity is not Severity.OK), key=lambda f: -f.severity.rank)
    if not bad:
        return Verdict(good, metrics=tuple(metrics))
    more = f" (and {len(bad) - 1} more)" if bad[1:] else ""
    name = bad[0].object.split("/", 2)[-1] if bad[0].object in bad[0].blames else bad[0].object
    return Verdict(f"{name}: {bad[0].detail}{more}", tuple(bad), tuple(metrics))


def advised(found: Verdict | None) -> Verdict | None:
    """With the advice for the error in its summary, where that is a known one and says more than the state does."""
    known = match_error(found.summary, LOG_RULES) if found and found.findings else None
    if not found or not known or (found.hint and known.tag == NO_SESSION):
        return found
    return replace(found, hint=known.full_advice)


def hint_for(error: str) -> str | None:
    """For the error of a statement or a compaction. None where nothing can be read from it."""
    known = describe_error(error, LOG_RULES)
    if known is None:
        return None
    return f"{known.full_advice}\n{NOT_THE_CAUSE}" if known.is_inferred else known.full_advice


def remarked(summary: str, remarks: Iterable[str]) -> str:
    """A good summary, with what is no alarm and may still be why somebody asks."""
    return WORTH_A_LOOK.join((summary, *remarks))
