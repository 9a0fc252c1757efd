"""Helpers that the Trino checks share."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import NamedTuple

from bdops.checks.advice import Advice, Hint, render_all
from bdops.checks.engine import NOT_REPORTED
from bdops.checks.model import Severity, Verdict
from bdops.components.trino.state import (
    NO_COORDINATOR,
    TrinoState,
)


class Diagnosis(NamedTuple):
    """Why a query waits or is slow: the evidence, and what to do."""

    evidence: str
    advice: Advice


def with_subject(subject: str, advice: Advice | Hint) -> Hint:
    """Put a statement before advice, so that it can stand alone as a notice."""
    hint = advice.render() if isinstance(advice, Advice) else advice
    return replace(hint, text=f"{subject.rstrip('.')}. {' '.join(hint.text.splitlines())}")


def join_advice(advice: Iterable[Advice | Hint | None]) -> str:
    return " ".join(" ".join(str(hint).splitlines()) for hint in render_all(advice))


def unknown_verdict(state: TrinoState, field: str) -> Verdict:
    """Return the verdict of a check that lacks an optional field of the state."""
    advice = advise_unknown(state, "", [field]) or Advice("check.query_failed", target=f"{state.cluster}/trino")
    return Verdict(f"unknown: {state.unread.get(field, NOT_REPORTED)}", severity=Severity.UNKNOWN, advice=[advice])


def unless_hidden(state: TrinoState, verdict: Verdict) -> Verdict:
    """Make a verdict without findings unknown if bdops sees only some of the queries."""
    if state.hidden is None or verdict.findings:
        return verdict
    advice = Advice("trino.queries.hidden", reason=state.hidden)
    return Verdict("unknown: bdops may see only its own user's queries", severity=Severity.UNKNOWN, advice=[advice])


def advise_unknown(state: TrinoState, code: str, missing_fields: Sequence[str]) -> Advice | None:
    """Point to the missing coordinator or workers when that is why a check has no data."""
    if state.lacks_workers:
        return Advice("trino.unknown.no_workers")
    if any(NO_COORDINATOR in state.unread.get(field, "") for field in missing_fields):
        return Advice("trino.unknown.no_coordinator")
    return None
