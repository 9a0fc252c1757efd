"""Explanations for people: a symptom, and below it what explains it, with the evidence of each link."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, TextIO

from bdops.checks.engine import WORTH_A_LOOK
from bdops.checks.model import CheckResult, Severity, worst
from bdops.core.report import Report
from bdops.core.sanitize import sanitize, sanitize_all
from bdops.core.shell import command
from bdops.core.units import format_duration, format_list, plural
from bdops.diagnosis.causes import Explanation
from bdops.logs.evidence import LogEvidence
from bdops.render.checks import painted
from bdops.render.text import TextWriter

SHOWN_OBJECTS = 5
SHOWN_LOGGED = 5
LOOK = "worth a look: "


def write_why(
    explained: Sequence[Explanation],
    notes: Sequence[str],
    *,
    verbose: int,
    stream: TextIO,
    logged: Sequence[LogEvidence] = (),
) -> None:
    """Write explanations for people, the symptom first; then what is `logged` by servers that no finding blames.

    `notes` are lines of what else is to be known.
    """
    page = TextWriter(stream)
    told: dict[tuple[str, ...], str] = {}
    for one in sanitize_all(tuple(explained)):
        _write(one, "", "", page, verbose, told)
    _write_logged(sanitize_all(tuple(logged)), "", page, verbose)
    for line in (line for note in notes for line in re.split(r"\n(?=- )", note)):
        page.line(sanitize(line))
    if explained:
        page.line(f"More causes and steps: {command('bdops docs', _roots(explained[0])[0].code)}")


def why_report(
    explained: Sequence[Explanation],
    notes: Sequence[str],
    *,
    logged: Sequence[LogEvidence] = (),
    read: Sequence[str] = (),
    unread: Mapping[str, str] | None = None,
    unanswered: Sequence[str] = (),
    troubled: Sequence[str] = (),
) -> Report:
    """Explanations as a command's result: a line of summary, and all of them as data. Logs change no status.

    `read` are the servers whose logs were read, `unread` says why each of the others was not.
    `unanswered` are systems of which no check has an answer: without findings, the status is unknown then.
    `troubled` are systems with findings, none of which names what was asked about.
    """
    logs = {"read": list(read), "unread": dict(unread or {}), "logged": [_plain_logged(one) for one in logged]}
    facts = {"_notes": list(notes), "_why": [_plain(one) for one in explained], "_logs": logs}
    if unanswered and not explained:
        summary = f"bdops cannot tell what is wrong: no check of {format_list(unanswered)} has an answer"
        return Report(status="unknown", summary=summary, facts=facts)
    return Report(
        status=worst(map(_gravest, explained)).value,
        summary=_summary(explained) if explained else _without_findings(logged, notes, troubled),
        facts=facts,
    )


def worth_a_look(results: Iterable[CheckResult]) -> list[str]:
    """Lines of what checks have seen that is no alarm, and may be what somebody is looking for."""
    return [f"{LOOK}{r.subject} {r.code}: {said}" for r in results for said in r.summary.split(WORTH_A_LOOK)[1:]]


def _without_findings(logged: Sequence[LogEvidence], notes: Sequence[str], troubled: Sequence[str]) -> str:
    none = "no finding names it" if troubled else "no check finds anything wrong"
    if not logged and any(note.startswith(LOOK) for note in notes):
        return f"{none}, but see above what is worth a look"
    if not logged:
        return "nothing that bdops could read is wrong with it"
    first = logged[0]
    said = f"says that {first.means}" if first.means else "has a message that bdops does not know"
    return f"{none}, but the log of {format_list(first.servers, 2)} {said} ({_how_often(first)})"


def _summary(explained: Sequence[Explanation]) -> str:
    counts: dict[tuple[str, str], int] = {}
    critical = []
    for one in explained:
        for root in _roots(one):
            name = (root.code, _names(root.objects, 0))
            if Severity.CRITICAL in (one.severity, root.severity):
                critical.append(name)
            counts[name] = counts.get(name, 0) + len(one.objects)
    total = sum(len(one.objects) for one in explained)
    (code, names), count = max(counts.items(), key=lambda item: item[1])
    if len(counts) == 1:
        return f"{plural(total, 'finding')}; the last cause that is known: {code} {names}"
    gravest = f"; the gravest: {' '.join(critical[0])}" if critical and (code, names) not in critical else ""
    return f"{plural(total, 'finding')}, {len(counts)} last causes; {code} {names} explains {count}{gravest}"


def _gravest(one: Explanation) -> Severity:
    """A cause can be graver than its symptom: a dead server, whose data still has two copies."""
    return worst((one.severity, *map(_gravest, one.because)))


def _roots(one: Explanation) -> list[Explanation]:
    return [root for cause in one.because for root in _roots(cause)] if one.because else [one]


def _write(
    one: Explanation, lead: str, via: str, page: TextWriter, verbose: int, told: dict[tuple[str, ...], str]
) -> None:
    """`told` has each finding and each hint that is on the page, with the objects that it came with."""
    severity = painted(one.severity, page)
    link = f" ({via})" if via else ""
    names = _names(one.objects, verbose)
    text = f"{one.subject} {one.code} {names}{link}: {one.detail}"
    page.line(f"{lead}{severity} {text}", hang=len(lead) + 9)
    indent = lead.replace("<- ", "   ") + "  "
    key = (one.subject, one.code, *one.objects)
    if one.because and key in told and not verbose:
        page.line(f"{indent}<- as above")
        return
    told[key] = names
    for cause, evidence in zip(one.because, one.evidence, strict=True):
        _write(cause, f"{indent}<- ", evidence, page, verbose, told)
    if not one.because and one.hint:
        first = told.setdefault((one.subject, one.code, one.hint), names)
        page.hint(one.hint if verbose or first == names else f"as for {one.code} {first}", len(indent))
    _write_logged(one.logged, indent, page, verbose)


def _write_logged(logged: Sequence[LogEvidence], indent: str, page: TextWriter, verbose: int) -> None:
    some = logged if verbose else logged[:SHOWN_LOGGED]
    for one in some:
        page.line(f"{indent}{logged_words(one)}", hang=len(indent) + 4)
        page.line(f"{indent}  | {one.line}", hang=len(indent) + 4)
        page.hint(one.hint, len(indent) + 2)
    if len(logged) > len(some):
        page.line(f"{indent}and {len(logged) - len(some)} more in the logs: -v shows them")


def logged_words(one: LogEvidence) -> str:
    """Whose log says what, how often and when."""
    return f"log of {format_list(one.servers, 3)} ({_how_often(one)}): {one.means or 'not a known message'}"


def _how_often(one: LogEvidence) -> str:
    when = "" if one.age_s is None else f", last {format_duration(max(1, one.age_s))} ago"
    return f"{plural(one.times, 'time')}{when}"


def _plain_logged(one: LogEvidence) -> Mapping[str, Any]:
    return {
        "servers": list(one.servers),
        "means": one.means,
        "line": one.line,
        "times": one.times,
        "age_s": one.age_s,
        "hint": one.hint,
    }


def _names(objects: Sequence[str], verbose: int) -> str:
    shown = objects if verbose else objects[:SHOWN_OBJECTS]
    more = len(objects) - len(shown)
    return ", ".join(shown) + (f" and {more} more" if more else "")


def _plain(one: Explanation) -> Mapping[str, Any]:
    return {
        "subject": one.subject,
        "code": one.code,
        "severity": one.severity.value,
        "objects": list(one.objects),
        "detail": one.detail,
        "hint": one.hint if not one.because else None,
        "logged": [_plain_logged(said) for said in one.logged],
        "because": [
            {"via": via, "by": by, **_plain(cause)} for via, by, cause in zip(one.via, one.by, one.because, strict=True)
        ],
    }


def unknown_notes(codes: Sequence[tuple[str, str, str]]) -> list[str]:
    """Lines about checks without an answer, given as (subject, code, summary): a cause may hide there."""
    return [f"{Severity.UNKNOWN.value.upper()} {subject} {code}: {summary}" for subject, code, summary in codes]
