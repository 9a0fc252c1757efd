"""Advice for a query's error: by its message, or else by its code, stack trace or type."""

from __future__ import annotations

from bdops.checks.advice import Advice, Hint
from bdops.components.trino.log_lines import LOG_RULES
from bdops.components.trino.state import (
    Failure,
)
from bdops.logs.matcher import interpret_unknown_error
from bdops.logs.rules import LogRule
from bdops.logs.stack_traces import ThrownException

CONFIGURATION_ERRORS = ("TABLE_REDIRECTION_ERROR", "INVALID_COLUMN_MASK", "INVALID_ROW_FILTER")
"""Trino counts these as user errors, but no user can fix them."""
BY_ERROR_CODE = "by_error_code"
"""The tag of a log rule that matches only a code, which errors with many causes share."""
USER_ERRORS = {
    "TABLE_NOT_FOUND": Advice("trino.error.not_found"),
    "SCHEMA_NOT_FOUND": Advice("trino.error.not_found"),
    "VIEW_IS_STALE": Advice("trino.error.stale_view"),
    "INVALID_VIEW": Advice("trino.error.stale_view"),
    "UNKNOWN_TRANSACTION": Advice("trino.error.transaction"),
    "TRANSACTION_ALREADY_ABORTED": Advice("trino.error.transaction"),
    "USER_CANCELED": Advice("trino.error.cancelled"),
    "ADMINISTRATIVELY_KILLED": Advice("trino.error.killed"),
}
INTERNAL_ERROR = Advice("trino.error.internal")
_BY_TYPE = {
    "USER_ERROR": Advice("trino.error.user"),
    "EXTERNAL": Advice("trino.error.external"),
    "INSUFFICIENT_RESOURCES": Advice("trino.error.resources"),
}


def match_message(error: str) -> LogRule | None:
    rules = (rule for group in ("jobs", "running", "generic") for rule in LOG_RULES.groups[group])
    return next((rule for rule in rules if rule.matching_lines(error)), None)


def match_failure(failure: Failure) -> LogRule | None:
    return match_message(f"{failure.name} {failure.message or ''}")


def diagnose_failure(failure: Failure) -> list[Advice | Hint]:
    """Return the advice that follows from the failure alone, without the state of the servers."""
    if failure.name in USER_ERRORS:
        return [USER_ERRORS[failure.name]]
    if rule := match_failure(failure):
        return _advice_with_rule(failure, rule)
    # Most user errors come from the planner, and explain themselves.
    is_self_explanatory = failure.type == "USER_ERROR" and failure.name not in CONFIGURATION_ERRORS
    inferred = None if is_self_explanatory else _infer_from_stack(failure)
    return [inferred or _BY_TYPE.get(failure.type, INTERNAL_ERROR)]


def _advice_with_rule(failure: Failure, rule: LogRule) -> list[Advice | Hint]:
    from bdops.logs.subsystems import FOLLOW_THE_MESSAGE, has_instructions  # Not needed for a healthy cluster.

    message = failure.message or ""
    if has_instructions(message) and not match_message(message):
        return [Hint(rule.id, f"{FOLLOW_THE_MESSAGE}\n{rule.full_advice}")]
    hint = Hint(rule.id, rule.full_advice)
    if rule.tag != BY_ERROR_CODE or failure.type == "USER_ERROR" or not failure.calls:
        return [hint]
    if not (inferred := _infer_from_stack(failure)):
        return [hint]
    # Glue and file metastores report this code too, and have no server to check.
    return [inferred] if failure.name == "HIVE_METASTORE_ERROR" else [hint, inferred]


def _infer_from_stack(failure: Failure) -> Hint | None:
    text = f"{failure.name} {failure.message or ''}"
    inferred = interpret_unknown_error(text, LOG_RULES.system, trace=[ThrownException(text, failure.calls)])
    return Hint(inferred.id, " ".join(inferred.advice)) if inferred.is_attributed and inferred.advice else None
