"""Prints the answer of `bdops why`: cause, evidence, effect and next step; with -v, every link of each chain."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, TextIO

from bdops.checks.advice import Hint
from bdops.core.report import Report
from bdops.core.sanitize import sanitize, sanitize_all
from bdops.core.shell import command
from bdops.core.units import format_duration, format_list, plural
from bdops.diagnosis.answer import Answer
from bdops.diagnosis.causes import Explanation, Tier
from bdops.diagnosis.incidents import Incident, Part
from bdops.logs.evidence import LogEvidence
from bdops.render import incidents
from bdops.render.checks import painted, write_advice, write_detail, write_headline
from bdops.render.text import TextWriter

NO_ERROR = "log.no_error"
SHOWN_OTHERS = 3
SHOWN_LOG_LINES = 2
LOG_LINE_CHARACTERS = 160


def write_why(answer: Answer, *, verbose: int, stream: TextIO) -> None:
    """Write the worst incident in full, and the others in a line each."""
    writer = TextWriter(stream)
    if answer.incidents:
        _write_incident(answer.incidents[0], answer, writer)
        _write_others(answer.incidents[1:], verbose, writer)
    if verbose:
        for explanation in sanitize_all(answer.explanations):
            _write_chain(explanation, "", "", writer)
        _write_logs(answer.logged, writer)
    elif not answer.incidents:
        _write_logs(answer.logged[:SHOWN_LOG_LINES], writer)
    notes = answer.all_notes if verbose else answer.main_notes
    for line in (line for note in notes for line in re.split(r"\n(?=- )", note)):
        writer.line(sanitize(line))


def why_report(answer: Answer) -> Report:
    """Return the answer as a command's result: a summary line, and all chains as data."""
    logs = {"read": list(answer.read), "unread": dict(answer.unread), "logged": list(map(_plain_log, answer.logged))}
    facts = {
        "_notes": list(answer.all_notes),
        "_why": list(map(_plain_explanation, answer.explanations)),
        "_logs": logs,
    }
    return Report(status=answer.severity.value, summary=_summary(answer), facts=facts)


def describe_log(evidence: LogEvidence) -> str:
    """Return whose log shows what, how often and when."""
    age = "" if evidence.age_s is None else f", last {format_duration(max(1, evidence.age_s))} ago"
    source = f"log of {format_list(evidence.servers, 3)} ({plural(evidence.times, 'time')}{age})"
    return f"{source}: {evidence.meaning or 'an unrecognized error'}"


def _summary(answer: Answer) -> str:
    if answer.incidents:
        incident = answer.incidents[0]
        source = incident.headline if incident.root.tier is Tier.PROCESS else incident.root
        return f"Details: `{command('bdops docs', source.result.code)}`. All findings and logs: -v"
    if answer.unavailable:
        return f"The cause is unknown: no check of {format_list(answer.unavailable)} could run."
    return "No check reports a problem, but the logs show errors." if answer.logged else "No problems found."


def _write_incident(incident: Incident, answer: Answer, writer: TextWriter) -> None:
    blamed = {name for part in (incident.root, incident.headline) for f in part.findings for name in f.blames}
    logs = [evidence for evidence in answer.all_logged if blamed.intersection(evidence.servers)]
    logs.sort(key=lambda evidence: evidence.rule_id in (None, NO_ERROR))
    write_headline(incident.severity, incidents.headline(incident), writer)
    write_detail(_cause(incident, logs), writer, label="Cause")
    source = incident.headline if incident.headline.findings else incident.root
    write_detail(f"{incidents.evidence(source)} ({_when(source, answer.taken_at)})", writer, label="Evidence")
    for evidence in logs[:1]:
        write_detail(describe_log(evidence), writer)
        write_detail(f"| {_shorten(evidence.line)}", writer)
    if incident.effects:
        effects = sorted(incident.effects, key=lambda part: answer.asked.isdisjoint(part.problems[:1000]))
        write_detail(incidents.effects(effects, incident.headline.result.subject), writer, label="Effect")
    logged = [
        Hint(evidence.rule_id, evidence.hint)
        for evidence in logs[:1]
        if evidence.rule_id and evidence.rule_id != NO_ERROR
    ]
    write_advice([*incidents.shown_advice(incident.advice), *logged], writer, label="Action")


def _cause(incident: Incident, logs: Sequence[LogEvidence]) -> str:
    """Name a cause only if a check or a recognized log message provides one."""
    root = incident.root
    if root.tier is not None and root.tier < Tier.PROCESS:
        return f"{incidents.evidence(root)} [{root.result.code}]"
    if root.tier is not None and root.tier <= Tier.MEMBERSHIP:
        if logs and logs[0].rule_id not in (None, NO_ERROR):
            return f"Probably what its log shows: {logs[0].meaning}"
        process = f"{incidents.evidence(root)} [{root.result.code}]. " if root is not incident.headline else ""
        return f"{process}The reason is unknown. No check or log explains it."
    if root.result.has_specific_cause:
        return f"Found by {root.result.code} itself ({root.result.cause}). See the action below."
    return "Unknown. No other finding explains it."


def _when(part: Part, taken_at: datetime) -> str:
    starts = [problem.onset.latest for problem in part.problems if problem.onset.latest]
    return f"since {min(starts):%Y-%m-%d %H:%M %Z}" if starts else f"checked at {taken_at:%H:%M:%S %Z}"


def _shorten(line: str) -> str:
    line = sanitize(line)
    return line if len(line) <= LOG_LINE_CHARACTERS else f"{line[:LOG_LINE_CHARACTERS]}..."


def _write_others(others: Sequence[Incident], verbose: int, writer: TextWriter) -> None:
    shown = others if verbose else others[:SHOWN_OTHERS]
    if shown:
        writer.line(f"{plural(len(others), 'other problem')}, each explained by `bdops why CODE`:")
    for incident in shown:
        write_headline(incident.severity, incidents.headline(incident), writer)


def _write_chain(explanation: Explanation, lead: str, link: str, writer: TextWriter) -> None:
    names = ", ".join(explanation.objects) + (f" ({link})" if link else "")
    text = f"{explanation.subject} {explanation.code} {names}: {explanation.detail}"
    writer.line(f"{lead}{painted(explanation.severity, writer)} {text}", hang=len(lead) + 9)
    indent = lead.replace("<- ", "   ") + "  "
    for cause, evidence in zip(explanation.because, explanation.evidence, strict=True):
        _write_chain(cause, f"{indent}<- ", evidence, writer)
    if not explanation.because and explanation.hint:
        writer.hint(explanation.hint, len(indent))
    _write_logs(explanation.logged, writer, indent)


def _write_logs(logs: Sequence[LogEvidence], writer: TextWriter, indent: str = "") -> None:
    for evidence in sanitize_all(tuple(logs)):
        writer.line(f"{indent}{describe_log(evidence)}", hang=len(indent) + 4)
        writer.line(f"{indent}  | {evidence.line}", hang=len(indent) + 4)
        writer.hint(evidence.hint, len(indent) + 2)


def _plain_log(evidence: LogEvidence) -> Mapping[str, Any]:
    return {
        "servers": list(evidence.servers),
        "rule": evidence.rule_id,
        "means": evidence.meaning,
        "line": evidence.line,
        "times": evidence.times,
        "age_s": evidence.age_s,
        "hint": evidence.hint,
    }


def _plain_explanation(explanation: Explanation) -> Mapping[str, Any]:
    links = zip(explanation.via, explanation.by, explanation.because, strict=True)
    return {
        "subject": explanation.subject,
        "code": explanation.code,
        "severity": explanation.severity.value,
        "objects": list(explanation.objects),
        "detail": explanation.detail,
        "cause": explanation.cause,
        "hint": None if explanation.because else explanation.hint,
        "logged": list(map(_plain_log, explanation.logged)),
        "because": [{"via": via, "by": by, **_plain_explanation(cause)} for via, by, cause in links],
    }
