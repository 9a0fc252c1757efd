"""The answer of `bdops why`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from bdops.checks.model import Severity, worst
from bdops.diagnosis.causes import Explanation, Problem
from bdops.diagnosis.incidents import Incident
from bdops.logs.evidence import LogEvidence

SHOWN_NOTICES = 3


@dataclass(frozen=True, slots=True, kw_only=True)
class Answer:
    """The problems that were asked about, as incidents and as chains from each symptom to its causes.

    `logged` is the log evidence of servers that no finding blames. `read` are the servers whose logs were read, and
    `unread` gives the reason for each of the others. `unavailable` are the subjects of which no check could run.
    `notes` are always shown, `notices` only if no problem was found, and `details` only with -v.
    """

    taken_at: datetime
    asked: frozenset[Problem]
    incidents: tuple[Incident, ...]
    explanations: tuple[Explanation, ...]
    logged: tuple[LogEvidence, ...]
    read: tuple[str, ...]
    unread: Mapping[str, str]
    unavailable: tuple[str, ...]
    notes: tuple[str, ...]
    notices: tuple[str, ...]
    details: tuple[str, ...]

    @property
    def severity(self) -> Severity:
        """The worst severity in any chain. A cause can be worse than its symptom; logs do not count."""
        if self.unavailable:
            return Severity.UNKNOWN
        return worst(explanation.severity for explanation in _walk(self.explanations))

    @property
    def all_logged(self) -> tuple[LogEvidence, ...]:
        return (*(log for explanation in _walk(self.explanations) for log in explanation.logged), *self.logged)

    @property
    def main_notes(self) -> tuple[str, ...]:
        if self.incidents:
            return self.notes
        more = len(self.notices) - SHOWN_NOTICES
        return (
            *self.notices[:SHOWN_NOTICES],
            *([f"Notices not shown: {more}. Use -v."] if more > 0 else []),
            *self.notes,
        )

    @property
    def all_notes(self) -> tuple[str, ...]:
        return (*self.notices, *self.notes, *self.details)


def _walk(explanations: Sequence[Explanation]) -> Iterator[Explanation]:
    for explanation in explanations:
        yield explanation
        yield from _walk(explanation.because)
