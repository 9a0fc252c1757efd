"""Prints check results: one block per incident for people, and every result for programs."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from itertools import groupby
from typing import TextIO

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import CheckResult, Finding, Severity
from bdops.core.redaction import Verbatim
from bdops.core.sanitize import sanitize
from bdops.core.units import format_list, plural
from bdops.diagnosis.incidents import Incident
from bdops.diagnosis.survey import Survey
from bdops.render import incidents
from bdops.render.envelope import envelope, write_envelope
from bdops.render.summary import describe_cause, summary_line
from bdops.render.text import DIM, GREEN, MAGENTA, RED, YELLOW, TextWriter
from bdops.render.values import plain

INDENT = 10
SHOWN_MUTES = 5
_COLORS = {Severity.OK: GREEN, Severity.WARNING: YELLOW, Severity.CRITICAL: RED, Severity.UNKNOWN: MAGENTA}


def show_survey(survey: Survey, output: str, *, command: str, verbose: int, stream: TextIO | None = None) -> None:
    """Print a survey in one of the output formats of `check`."""
    stream = stream or sys.stdout
    if output in ("json", "yaml"):
        data = {
            "summary": summary_line(survey),
            "taken_at": survey.taken_at,
            "common_cause": survey.cause,
            "checks": (plain(result) for result in survey.results),
        }
        write_envelope(envelope(command, survey.severity.value, data), output, stream)
    elif output == "name":
        stream.writelines(f"{result.code}\n" for result in survey.results if result.severity is not Severity.OK)
    elif output == "nagios":
        from bdops.render.nagios import nagios_text

        stream.write(Verbatim(nagios_text(survey)))
    elif output == "prometheus":
        from bdops.render.prometheus import prometheus_text

        stream.write(Verbatim(prometheus_text(survey)))
    elif verbose:
        _write_all_checks(survey, TextWriter(stream))
    else:
        _write_incidents(survey, TextWriter(stream))


def painted(severity: Severity, writer: TextWriter) -> str:
    """Return the severity as a colored word of fixed width."""
    return writer.painted(severity.value.upper(), _COLORS[severity]) + " " * (8 - len(severity.value))


def write_headline(severity: Severity, text: str, writer: TextWriter) -> None:
    writer.line(f"{painted(severity, writer)}  {sanitize(text)}", hang=INDENT)


def write_detail(text: str, writer: TextWriter, *, label: str = "", paint: str = "") -> None:
    writer.line(f"{label:{INDENT}}{sanitize(text)}", hang=INDENT, paint=paint)


def write_advice(advice: Sequence[Hint], writer: TextWriter, *, label: str = "") -> None:
    """Write each entry with its command on a line of its own. Later entries can be alternatives or last resorts."""
    for position, hint in enumerate(advice):
        write_detail(hint.sentences, writer, label="" if position else label)
        if hint.command:
            write_detail(f"{'Command' if position else 'Next'}: {hint.command_line}", writer)


def _write_incidents(survey: Survey, writer: TextWriter) -> None:
    remaining = _write_total_outage(survey, writer) if survey.nothing_responds else survey.incidents
    for incident in remaining:
        _write_incident(incident, writer)
        if incident is survey.incidents[0] and survey.cause and survey.cause.kind == "rack":
            write_detail(describe_cause(survey.cause), writer)
    muted = [(result, mute) for result in survey.results for mute in result.muted]
    for result, mute in muted[:SHOWN_MUTES]:
        text = f"{result.subject}: {mute.finding.object}: {mute.finding.detail} [{result.code}]"
        write_detail(f"{text}, muted until {mute.until:%Y-%m-%d} ({mute.reason})", writer, label="MUTED", paint=DIM)
    _write_footer(survey, _hidden_counts(survey, len(muted) - SHOWN_MUTES), writer)


def _write_total_outage(survey: Survey, writer: TextWriter) -> Sequence[Incident]:
    """Write one block for all systems that do not respond. Return the incidents that add something, such as a log's."""
    covered = [incident for incident in survey.incidents if _is_outage(incident, survey)]
    if not covered:  # The outage is muted or planned.
        return survey.incidents
    codes = ", ".join(dict.fromkeys(outage.codes[0] for outage in survey.outages.values()))
    write_headline(covered[0].severity, f"No server of {format_list(survey.outages)} responds [{codes}]", writer)
    subject, outage = next(iter(survey.outages.items()))
    write_detail("{}: {}".format(*next(iter(outage.errors.items()))), writer)
    write_advice([Advice("check.nothing_responds", cluster=subject.partition("/")[0]).render()], writer)
    return [incident for incident in survey.incidents if not _is_outage(incident, survey)]


def _is_outage(incident: Incident, survey: Survey) -> bool:
    root = incident.root.result
    outage = survey.outages.get(root.subject)
    return outage is not None and (root.code in outage.codes or incident.severity is Severity.UNKNOWN)


def _write_footer(survey: Survey, hidden: str, writer: TextWriter) -> None:
    passed = [result for result in survey.results if result.severity is Severity.OK]
    if not survey.incidents:
        writer.line(sanitize(summary_line(survey) + hidden))
    elif passed:
        failing = {result.subject for result in survey.results if result.severity is not Severity.OK}
        healthy = format_list(dict.fromkeys(result.subject for result in passed if result.subject not in failing))
        checks = plural(len(passed), "other check")
        write_headline(Severity.OK, (f"{healthy} ({checks})" if healthy else checks) + hidden, writer)
    elif hidden:
        write_detail(hidden.removeprefix(". "), writer)


def _hidden_counts(survey: Survey, hidden_mutes: int) -> str:
    counts = {
        "related finding": sum(len(incident.parts) - 1 for incident in survey.incidents),
        "notice": sum(len(result.notices) for result in survey.results),
        "more muted finding": hidden_mutes,
    }
    hidden = ", ".join(plural(count, noun) for noun, count in counts.items() if count > 0)
    return f". {hidden}: -v" if hidden else ""


def _write_incident(incident: Incident, writer: TextWriter) -> None:
    write_headline(incident.severity, incidents.headline(incident), writer)
    if context := _context(incident):
        write_detail(context, writer)
    write_advice(incidents.shown_advice(incident.advice), writer)


def _context(incident: Incident) -> str:
    """Return the second line of a block: the evidence that the headline lacks, and the effects."""
    root, headline = incident.root, incident.headline
    sentences = []
    if root is not headline:
        sentences.append(f"{incidents.evidence(root)} [{root.result.code}]")
    elif incident.severity is Severity.UNKNOWN or (
        root.findings and root.findings[0].detail not in incidents.describe(root)
    ):
        sentences.append(incidents.evidence(root))
    if incident.effects:
        sentences.append(f"Effect: {incidents.effects(incident.effects, headline.result.subject)}")
    return ". ".join(sentence.rstrip(".") for sentence in sentences)


def _write_all_checks(survey: Survey, writer: TextWriter) -> None:
    for subject, results in groupby(survey.results, key=lambda result: result.subject):
        writer.line(sanitize(subject))
        for result in results:
            _write_result(result, writer)
    writer.line(sanitize(summary_line(survey)))


def _write_result(result: CheckResult, writer: TextWriter) -> None:
    write_headline(result.severity, f"{result.code}: {result.summary}", writer)
    for finding in result.objects:
        write_detail(_describe_finding(finding), writer)
    for mute in result.muted:
        write_detail(f"muted until {mute.until:%Y-%m-%d} ({mute.reason}): {_describe_finding(mute.finding)}", writer)
    write_advice(result.advice, writer)
    for notice in result.notices:
        write_detail(f"Notice: {notice}", writer)


def _describe_finding(finding: Finding) -> str:
    blames_others = finding.blames and finding.blames != (finding.object,)
    return f"{finding.object}: {finding.detail}" + (f" [{format_list(finding.blames, 4)}]" if blames_others else "")
