"""The line that sums up a survey: for people and for monitoring plugins."""

from __future__ import annotations

from collections import Counter

from bdops.checks.common_cause import Cause
from bdops.checks.model import Severity
from bdops.checks.survey import Survey
from bdops.core.units import plural


def summary_line(survey: Survey) -> str:
    """`CRITICAL: 2 critical, 1 unknown of 61 checks; common cause: prod/kafka/node3 (41 of 43 findings)`."""
    if not survey.results:
        return f"{survey.severity.value.upper()}: nothing was checked"
    counts = Counter(r.severity for r in survey.results)
    bad = ", ".join(
        f"{counts[s]} {s.value}" for s in (Severity.CRITICAL, Severity.UNKNOWN, Severity.WARNING) if counts[s]
    )
    total = plural(len(survey.results), "check")
    text = f"{survey.severity.value.upper()}: {bad} of {total}" if bad else f"OK: {total}"
    muted = sum(len(r.muted) for r in survey.results)
    if muted:
        text += f" ({plural(muted, 'finding')} muted)"
    return f"{text}; {cause_words(survey.cause)}" if survey.cause else text


def cause_words(cause: Cause) -> str:
    explains = f"{cause.explains} of {plural(cause.of, 'finding')}, {plural(len(cause.codes), 'check')}"
    return f"common cause: {cause.kind} {cause.name} ({explains})"
