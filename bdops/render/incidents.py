"""The sentences that describe an incident. `check`, `why` and the HTML report share them."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.checks.advice import Hint
from bdops.checks.model import Severity
from bdops.core.units import format_list, plural
from bdops.diagnosis.incidents import Incident, Part
from bdops.render.cells import folded_names

SHOWN_EFFECTS = 2
SHOWN_ADVICE = 2
SHOWN_NAMES = 3
FOLDED_NAMES = 50


def headline(incident: Incident) -> str:
    """Return what is wrong, with the subject and the check code."""
    part = incident.headline
    if incident.severity is Severity.UNKNOWN:
        codes = format_list((part.result.code for part in incident.parts), SHOWN_NAMES)
        return f"{part.result.subject}: {plural(len(incident.parts), 'check')} could not run [{codes}]"
    return f"{part.result.subject}: {describe(part)} [{part.result.code}]"


def describe(part: Part) -> str:
    """Return the check's summary, or the evidence if the summary also covers findings of other incidents."""
    return part.result.summary if part.is_whole else evidence(part)


def evidence(part: Part) -> str:
    """Return the detail of the worst finding, with the objects that share it."""
    if not part.findings:
        return part.result.summary
    detail = part.findings[0].detail
    alike = [finding.object for finding in part.findings if finding.detail == detail]
    others = len(part.findings) - len(alike)
    return f"{fold_names(alike)}: {detail}" + (f" (and {plural(others, 'other finding')})" if others else "")


def effects(parts: Sequence[Part], subject: str) -> str:
    """Return the worst effects in one line. An effect outside of `subject` is named with its own subject."""
    return "; ".join(
        describe(part) if part.result.subject == subject else f"{part.result.subject}: {describe(part)}"
        for part in parts[:SHOWN_EFFECTS]
    )


def shown_advice(advice: Sequence[Hint]) -> list[Hint]:
    """Return the first entries, and every later one with a warning."""
    return [hint for position, hint in enumerate(advice) if position < SHOWN_ADVICE or hint.warning]


def fold_names(names: Sequence[str]) -> str:
    """Return `node[1-3]` for a range of names, or else the first few."""
    names = list(dict.fromkeys(names))
    if SHOWN_NAMES <= len(names) <= FOLDED_NAMES and len(folded := folded_names(names)) <= 60:
        return folded
    return format_list(names, SHOWN_NAMES)
