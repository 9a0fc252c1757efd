"""The one-line summary of a survey, for people and for monitoring plugins."""

from __future__ import annotations

from collections import Counter

from bdops.checks.common_cause import Cause
from bdops.checks.model import Severity
from bdops.core.units import plural
from bdops.diagnosis.survey import Survey


def summary_line(survey: Survey) -> str:
    """`CRITICAL: 2 critical, 1 unknown of 61 checks; common cause: prod/kafka/node3 (41 of 43 findings)`."""
    if not survey.results:
        return f"{survey.severity.value.upper()}: nothing was checked"
    counts = Counter(result.severity for result in survey.results)
    failing = ", ".join(
        f"{counts[severity]} {severity.value}"
        for severity in (Severity.CRITICAL, Severity.UNKNOWN, Severity.WARNING)
        if counts[severity]
    )
    total = plural(len(survey.results), "check")
    text = f"{survey.severity.value.upper()}: {failing} of {total}" if failing else f"OK: {total}"
    muted = sum(len(result.muted) for result in survey.results)
    if muted:
        text += f" ({plural(muted, 'finding')} muted)"
    return f"{text}; {describe_cause(survey.cause)}" if survey.cause else text


def describe_cause(cause: Cause) -> str:
    explains = f"{cause.explains} of {plural(cause.of, 'finding')}, {plural(len(cause.codes), 'check')}"
    return f"common cause: {cause.kind} {cause.name} ({explains})"
