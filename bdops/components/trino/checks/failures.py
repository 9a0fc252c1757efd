"""What to do about the error of a query: by its message, else by its code, its stack or its type. Pure."""

from __future__ import annotations

from bdops.components.trino.log_lines import LOG_RULES
from bdops.components.trino.state import Failure
from bdops.logs.matcher import interpret_unknown_error
from bdops.logs.rules import LogRule
from bdops.logs.stack_traces import ThrownException

INSIDE = (
    "the query's page in Trino's web UI has the stack and the host of the error. See that all servers have the same "
    "settings and plugins, then search Trino's issues for that stack"
)
BY_TYPE = {
    "USER_ERROR": "Trino takes this for an error of the query itself. If the same query ran before, ask what changed: "
    "its table, its view, its data, or the version of Trino",
    "EXTERNAL": "the source of that catalog failed: read its own log at that time. `bdops trino catalogs --probe` asks "
    "it from the coordinator; if that works, try it from a worker",
    "INSUFFICIENT_RESOURCES": "these queries reached a limit: the query's page in the web UI names it, and the stage. "
    "Make them smaller, or raise that limit",
}
NOT_ONLY_USERS = ("PERMISSION_DENIED", "CATALOG_NOT_FOUND", "QUERY_REJECTED", "ABANDONED_QUERY", "CATALOG_UNAVAILABLE")
"""Trino counts these as errors of users. When most queries get one, a change of the cluster is as likely."""
OF_SETTINGS = ("TABLE_REDIRECTION_ERROR", "INVALID_COLUMN_MASK", "INVALID_ROW_FILTER")
"""Errors of users too, which no user can mend."""
BY_CODE = "by_error_code"
"""The key of a family that is told by a code which errors of many causes have."""
OF_USERS = {
    **dict.fromkeys(
        ("TABLE_NOT_FOUND", "SCHEMA_NOT_FOUND"),
        "if other engines see it, the catalog asks another metastore or has a stale cache. For a database with "
        "capitals in its names set `case-insensitive-name-matching=true`",
    ),
    **dict.fromkeys(
        ("VIEW_IS_STALE", "INVALID_VIEW"),
        "a table below the view has changed: `SHOW CREATE VIEW`, and run that with OR REPLACE",
    ),
    **dict.fromkeys(
        ("UNKNOWN_TRANSACTION", "TRANSACTION_ALREADY_ABORTED"),
        "the client must roll back and begin anew: a statement failed, it idled longer than "
        "`transaction.idle-timeout`, or a balancer sent it to another coordinator",
    ),
    "USER_CANCELED": "their clients ended them: a person, a timeout of the client, or one that reads only some rows",
    "ADMINISTRATIVELY_KILLED": "a person or a script killed them: the message has the reason that was given",
}


def known_error(error: str) -> LogRule | None:
    """What an error means by itself, else by its family; None where it has none."""
    lists = LOG_RULES.groups
    return next((t for kind in ("jobs", "running", "generic") for t in lists[kind] if t.matching_lines(error)), None)


def known_failure(failure: Failure) -> LogRule | None:
    """The same by a failure's code and message."""
    return known_error(f"{failure.name} {failure.message or ''}")


def next_step(failure: Failure) -> str:
    """What to do, as far as the failure alone tells it."""
    from bdops.logs.subsystems import (  # Checks of a healthy cluster need none of it.
        FOLLOW_THE_MESSAGE,
        has_instructions,
    )

    if failure.name in OF_USERS:
        return OF_USERS[failure.name]
    known = known_failure(failure)
    if known and has_instructions(failure.message or "") and not known_error(failure.message or ""):
        return f"{FOLLOW_THE_MESSAGE}\n{known.full_advice}"
    if known and known.tag != BY_CODE:
        return known.full_advice
    # Most errors of users come from the planner, and say themselves what is wrong.
    is_of_query = failure.type == "USER_ERROR" and (failure.name not in OF_SETTINGS or known)
    read = () if is_of_query else _read(failure)
    # Glue and files have this code too, and no server to look at.
    if known and not (failure.name == "HIVE_METASTORE_ERROR" and failure.calls and read):
        return "\n".join((known.full_advice, *(read if failure.calls else ())))
    if read:
        return "\n".join(("bdops does not know this error", *read))
    return BY_TYPE.get(failure.type, INSIDE)


def _read(failure: Failure) -> tuple[str, ...]:
    text = f"{failure.name} {failure.message or ''}"
    read = interpret_unknown_error(text, LOG_RULES.system, trace=[ThrownException(text, failure.calls)])
    return read.advice if read.is_attributed else ()
