"""What to show of the error of a job, and what to do about it. Pure."""

from __future__ import annotations

from bdops.components.flink.log_lines import LOG_RULES
from bdops.components.flink.state import Failure
from bdops.logs.matcher import interpret_unknown_error, match_job_error
from bdops.logs.rules import LogRule
from bdops.logs.stack_traces import ThrownException

NOT_KNOWN = "bdops does not know this error"
OF_ANY_PART = "any_subsystem"
"""The key of a family whose errors do not say who met them."""


def reason(failure: Failure) -> str:
    """The deepest cause. One that bdops does not know comes with the nearest message that it does, or the outermost,
    and with the code that threw it.

    `Connection reset` does not say to whom, nor `EOFException` in what.
    """
    if match_job_error(failure.cause, LOG_RULES):
        return failure.cause
    at = f", thrown at {failure.thrown_at}" if failure.thrown_at else ""
    if not failure.outer:
        return failure.cause + at
    nearest = failure.outer[::-1]
    known = [text for text in nearest if match_job_error(text, LOG_RULES)] or [
        text for family in LOG_RULES.group("generic") for text in nearest if family.matching_lines(text)
    ]
    return f"{failure.cause} (in {(known or failure.outer)[0]}){at}"


def advice(error: str, failure: Failure | None = None) -> str | None:
    """What to do about an error, by itself or else by its family; None where nothing tells.

    Where the deepest cause is not known, the messages around it count, and what the stack of its `failure` tells.
    """
    cause = failure.cause if failure else error.partition(" (in ")[0]
    if known := match_job_error(cause, LOG_RULES):
        return known.full_advice
    around = (match_job_error(error, LOG_RULES), family := _family_of(cause), _family_of(error.replace(cause, "")))
    hints = [*dict.fromkeys(one.full_advice for one in around if one)]
    told = _read(failure) if failure and (not family or family.tag == OF_ANY_PART) else ()
    if told and not hints:
        return " ".join((f"{NOT_KNOWN}.", *told))
    return "\n".join((*hints, *told)) or None


def _read(failure: Failure) -> tuple[str, ...]:
    calls = failure.calls or ((failure.thrown_at.partition("(")[0],) if failure.thrown_at else ())
    trace = [*map(ThrownException, failure.outer or ()), ThrownException(failure.cause, calls)]
    return interpret_unknown_error("\n".join(one.text for one in trace), LOG_RULES.system, trace=trace).advice


def _family_of(error: str) -> LogRule | None:
    return next((family for family in LOG_RULES.group("generic") if family.matching_lines(error)), None)
