"""Describes the error of a job, and finds advice for it in the log rules."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from bdops.checks.advice import Advice, Hint
from bdops.components.flink import facts
from bdops.components.flink.checks.common import append_text
from bdops.components.flink.log_lines import LOG_RULES
from bdops.components.flink.state import (
    Failure,
    FlinkState,
)
from bdops.logs.matcher import interpret_unknown_error, match_job_error
from bdops.logs.rules import LogRule
from bdops.logs.stack_traces import ThrownException

ANY_SUBSYSTEM = "any_subsystem"
"""The tag of a generic rule whose errors do not show which part of the job threw them."""
_LOST_TASKMANAGER = re.compile(
    "heartbeat|no longer reachable|(remote|connection to) task manager|taskexecutor|noresourceavailable|assigned slot",
    re.IGNORECASE,
)


def describe_failure(failure: Failure) -> str:
    """Return the root cause. If no rule knows it, add the nearest known outer message and the code that threw it.

    On its own, `Connection reset` does not say which connection.
    """
    if match_job_error(failure.cause, LOG_RULES):
        return failure.cause
    location = f", thrown at {failure.thrown_at}" if failure.thrown_at else ""
    context = _context(failure)
    return f"{failure.cause} (in {context}){location}" if context else failure.cause + location


def _context(failure: Failure) -> str | None:
    inner_first = (failure.outer or ())[::-1]
    known = [text for text in inner_first if match_job_error(text, LOG_RULES)] or [
        text for rule in LOG_RULES.group("generic") for text in inner_first if rule.matching_lines(text)
    ]
    return next(iter(known or failure.outer or ()), None)


def is_taskmanager_loss(failure: Failure) -> bool:
    return bool(_LOST_TASKMANAGER.search(describe_failure(failure)))


def blamed_taskmanagers(state: FlinkState, failures: Iterable[Failure]) -> tuple[str, ...]:
    """Return the lost TaskManagers if a failure happened on one that is gone, or reports such a loss."""
    present = {None, *(taskmanager.id for taskmanager in facts.working_taskmanagers(state))}
    related = any(failure.taskmanager not in present or is_taskmanager_loss(failure) for failure in failures)
    return tuple(facts.lost_taskmanagers(state)) if related else ()


def failure_hints(failure: Failure) -> list[Hint]:
    """Return the advice for the root cause, or else for the messages around it and for its stack trace."""
    if rule := match_job_error(failure.cause, LOG_RULES):
        return [_hint(rule)]
    description = describe_failure(failure)
    generic = _generic_rule(failure.cause)
    rules = (match_job_error(description, LOG_RULES), generic, _generic_rule(description.replace(failure.cause, "")))
    hints = [_hint(rule) for rule in rules if rule]
    if not generic or generic.tag == ANY_SUBSYSTEM:
        hints += _stack_hints(failure)
    return list(dict.fromkeys(hints))


def message_hints(error: str | None) -> list[Hint]:
    """Return the advice for an error without a stack trace, such as that of a checkpoint."""
    rule = (match_job_error(error, LOG_RULES) or _generic_rule(error)) if error else None
    return [_hint(rule)] if rule else []


def with_hints(notice: Advice, hints: Sequence[Hint]) -> Hint:
    """Append the advice for an error to the notice that reports it."""
    return append_text(notice, *(" ".join(hint.text.splitlines()) for hint in hints))


def _stack_hints(failure: Failure) -> list[Hint]:
    calls = failure.calls or ((failure.thrown_at.partition("(")[0],) if failure.thrown_at else ())
    trace = [*map(ThrownException, failure.outer or ()), ThrownException(failure.cause, calls)]
    inferred = interpret_unknown_error("\n".join(thrown.text for thrown in trace), LOG_RULES.system, trace=trace)
    return [Hint(inferred.id, " ".join(inferred.advice))] if inferred.advice else []


def _generic_rule(error: str) -> LogRule | None:
    return next((rule for rule in LOG_RULES.group("generic") if rule.matching_lines(error)), None)


def _hint(rule: LogRule) -> Hint:
    return Hint(rule.id, rule.full_advice)
