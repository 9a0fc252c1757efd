"""Check results for people, JSON and monitoring systems. One summary line says the worst and the common cause."""

from __future__ import annotations

import re
import sys
from collections.abc import Sequence
from dataclasses import replace
from itertools import groupby
from typing import TextIO

from bdops.checks.model import CheckResult, Finding, Severity, worst
from bdops.checks.survey import Survey
from bdops.core.redaction import Verbatim
from bdops.core.sanitize import sanitize, sanitize_all
from bdops.core.shell import quote
from bdops.core.units import format_list, plural
from bdops.render.cells import folded_names
from bdops.render.envelope import envelope, write_envelope
from bdops.render.summary import cause_words, summary_line
from bdops.render.text import DIM, GREEN, MAGENTA, RED, YELLOW, TextWriter
from bdops.render.values import plain

SHOWN_LINES = 8
"""Lines of findings of one result that a table shows, like ones folded into one; `-v` and JSON show all."""
FOLDED_FROM, FOLDED_NAMES, FOLDED_CHARACTERS = 3, 50, 100
"""So many like findings are folded, so many of their names are looked at, and so much of them is shown."""

SHOWN_REASONS = 2
"""Reasons that are shown of checks that could not be asked."""

_READINGS = re.compile(r"^not known: (?:[a-z_, ]+: )?")
"""What comes before the reason in the summary of a check that could not be asked."""
_COLOURS = {Severity.OK: GREEN, Severity.WARNING: YELLOW, Severity.CRITICAL: RED, Severity.UNKNOWN: MAGENTA}
_UNDER = " " * 13
"""Before the lines that belong to a result."""


def show_survey(survey: Survey, output: str, *, command: str, verbose: int, stream: TextIO | None = None) -> None:
    """Print a survey in one of the formats of `check`."""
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
        stream.writelines(f"{r.code}\n" for r in survey.results if r.severity is not Severity.OK)
    elif output == "nagios":
        from bdops.render.nagios import nagios_text

        stream.write(Verbatim(nagios_text(sanitize_all(_without_findings(survey)))))
    elif output == "prometheus":
        from bdops.render.prometheus import prometheus_text

        stream.write(Verbatim(prometheus_text(survey)))
    else:
        _write_table(_shown_except_findings(survey), verbose, TextWriter(stream))


def _without_findings(survey: Survey) -> Survey:
    return replace(survey, results=tuple(replace(result, objects=()) for result in survey.results))


def _shown_except_findings(survey: Survey) -> Survey:
    """There may be 100,000 findings. `_write_result` redacts and escapes only the few that it prints."""
    safe = sanitize_all(_without_findings(survey))
    pairs = zip(safe.results, survey.results, strict=True)
    return replace(safe, results=tuple(replace(result, objects=raw.objects) for result, raw in pairs))


def _write_table(survey: Survey, verbose: int, page: TextWriter) -> None:
    if survey.cause:
        page.line(cause_words(survey.cause))
    for line in survey.causes_elsewhere:
        page.line(line)
    left = survey.results if verbose else _write_silence(survey, page)
    for subject, group in groupby(left, key=lambda r: r.subject):
        results = list(group)
        fine = [r for r in results if r.severity is Severity.OK and not r.muted]
        page.line(subject)
        unasked = [] if verbose else [r for r in results if r.severity is Severity.UNKNOWN and not r.objects]
        if len(unasked) < FOLDED_FROM:
            unasked = []
        for result in results:
            if (result.severity is not Severity.OK or result.muted or verbose) and result not in unasked:
                _write_result(result, verbose, page)
        if unasked:
            _write_unasked(unasked, page)
        if fine and not verbose:
            page.line(f"  {painted(Severity.OK, page)} {plural(len(fine), 'check')}")
    page.line(summary_line(survey))


def _write_silence(survey: Survey, page: TextWriter) -> Sequence[CheckResult]:
    """One block where nothing answers. Returns the results that tell more, such as what a log or a disk says."""

    def says_so(result: CheckResult) -> bool:
        return result.subject in survey.silent and result.code in survey.silent[result.subject].codes

    # A silence that is muted or planned is no alarm.
    wrong = [r for r in survey.results if says_so(r) and r.severity is not Severity.OK]
    alarms = {r.subject for r in wrong}
    if not alarms or alarms != {r.subject for r in survey.results if says_so(r)}:
        return survey.results
    whole = all(r.subject in survey.silent for r in survey.results)
    page.line("nothing answers" if whole else f"nothing answers of {format_list(list(survey.silent))}")
    for subject, silence in survey.silent.items():
        name, error = next(iter(silence.errors.items()))
        first = f"{name.rpartition('/')[2]}: {error}"
        severity = worst(r.severity for r in survey.results if r.subject == subject)
        # Who gets this by mail searches and mutes by the codes.
        codes = ", ".join(r.code for r in wrong if r.subject == subject)
        line = f"  {painted(severity, page)} {subject}: 0 of {len(silence.errors)} answer; {first} [{codes}]"
        page.line(line, hang=len(_UNDER) - 2)
    cluster = next(iter(survey.silent)).partition("/")[0]
    page.hint(
        f"Is this machine's network up, and are the servers started? `bdops doctor connect {quote(cluster)}` tries "
        "each way in; -v shows each check",
        len(_UNDER),
    )
    return [
        r
        for r in survey.results
        if r.subject not in survey.silent
        or r.muted
        or (r.severity in (Severity.WARNING, Severity.CRITICAL) and not says_so(r))
    ]


def _write_result(result: CheckResult, verbose: int, page: TextWriter) -> None:
    page.line(f"  {painted(result.severity, page)} {result.code}: {result.summary}", hang=len(_UNDER) - 2)
    left = len(result.objects)
    groups = [[finding] for finding in result.objects] if verbose else _like_ones(result.objects)
    for group in groups if verbose else groups[:SHOWN_LINES]:
        finding = sanitize_all(group[0])
        blames = f" [{format_list(finding.blames, 4)}]" if _blames_others(finding) else ""
        page.line(f"{_UNDER}{_folded(group)}: {finding.detail}{blames}")
        left -= len(group)
    if left:
        page.line(f"{_UNDER}and {left} more: -v shows all", paint=DIM)
    for muted in result.muted:
        finding = muted.finding
        page.line(f"{_UNDER}muted until {muted.until:%Y-%m-%d} ({muted.reason}): {finding.object}: {finding.detail}")
    if result.hint:
        page.hint(result.hint, len(_UNDER))


def _write_unasked(results: Sequence[CheckResult], page: TextWriter) -> None:
    """Checks that could not be asked, in one block: mostly one reason keeps all of them from it."""
    reasons = list(dict.fromkeys(_READINGS.sub("", result.summary) for result in results))
    more = f" (and {plural(len(reasons) - SHOWN_REASONS, 'more reason')})" if len(reasons) > SHOWN_REASONS else ""
    count = plural(len(results), "check")
    page.line(f"  {painted(Severity.UNKNOWN, page)} {count} could not be asked; -v shows each")
    page.line(f"{_UNDER}{format_list([r.code for r in results], SHOWN_LINES)}")
    page.line(f"{_UNDER}{'; '.join(reasons[:SHOWN_REASONS])}{more}")
    if hint := next((r.hint for r in results if r.hint), None):
        page.hint(hint, len(_UNDER))


def _blames_others(finding: Finding) -> bool:
    return bool(finding.blames) and finding.blames != (finding.object,)


def _like_ones(findings: Sequence[Finding]) -> list[list[Finding]]:
    """The findings in their order, those that differ in their object alone together where there are several."""
    groups: dict[tuple[Severity, str, tuple[str, ...]], list[Finding]] = {}
    for finding in findings:
        blames = finding.blames if _blames_others(finding) else ()
        groups.setdefault((finding.severity, finding.detail, blames), []).append(finding)
    return [
        part
        for group in groups.values()
        for part in ([group] if len(group) >= FOLDED_FROM else [[finding] for finding in group])
    ]


def _folded(group: Sequence[Finding]) -> str:
    """`prod/kafka/node[1-3]`; of many the first ones and their number."""
    names = [sanitize(finding.object) for finding in group[:FOLDED_NAMES]]
    if len(names) == 1:
        return names[0]
    text = folded_names(names)
    if len(names) == len(group) and len(text) <= FOLDED_CHARACTERS:
        return text
    return f"{text[:FOLDED_CHARACTERS]}... ({len(group)})"


def painted(severity: Severity, page: TextWriter) -> str:
    """The severity as a word of one width."""
    return page.painted(severity.value.upper(), _COLOURS[severity]) + " " * (8 - len(severity.value))
