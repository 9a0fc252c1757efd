"""Helpers that several Doris checks share."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Severity, Verdict
from bdops.components.doris import facts
from bdops.components.doris.log_lines import LOG_RULES
from bdops.components.doris.state import (
    DorisState,
)
from bdops.logs.check import error_hint

LONG_OPEN_S = 600
"""The default timeout of a stream load."""
MAX_NOTICES = 3
NOT_REPORTED = "the server does not report this value"


def advise_error(*errors: str | None) -> Hint | None:
    """Return the advice of the log rule that matches the first recognized server error."""
    return next(filter(None, (error_hint(error, LOG_RULES) for error in errors)), None)


def advise_unknown(state: DorisState, code: str, missing_fields: Sequence[str]) -> Advice | None:
    """Point to the missing master when that is why a check has no data."""
    return Advice("check.no_leader", subject=f"{state.cluster}/doris") if facts.lacks_master(state) else None


def unknown_verdict(reason: str, advice: Advice | None = None) -> Verdict:
    return Verdict(f"unknown: {reason}", severity=Severity.UNKNOWN, advice=[advice])


def not_reported(state: DorisState, code: str, metric: str) -> Verdict:
    advice = Advice("check.not_reported", code=code, subject=f"{state.cluster}/doris")
    return unknown_verdict(f"the master does not report {metric}", advice)


def without_master_metrics(state: DorisState) -> Verdict:
    """Return the verdict of a check that needs the master's metrics and has none."""
    master = facts.find_master(state)
    if master is None:
        return unknown_verdict(DorisState.NO_LEADER)
    if not master.instance:
        return unknown_verdict(f"the master {master.address} is not in the inventory")
    reason = state.unread.get(f"figures/{master.instance}", "its metrics show that it is not the master")
    return unknown_verdict(f"no metrics from the master {master.name}: {reason}")


def advise_before_start(state: DorisState) -> Advice | None:
    """Warn if starting a dead BE could replace tablets with empty ones."""
    if facts.dead_backends(state) and facts.is_on(state, facts.EMPTY_TABLETS):
        return Advice("doris.be_down.empty_tablets_enabled")
    return None


def advise_blocking_load(state: DorisState, database: str | None = None) -> Advice | None:
    """Name an old transaction that schema changes and replica moves wait for, in one database or in any."""
    for commit in state.commits or ():
        if database in (None, commit.database) and facts.age_s(state, commit.committed_at) >= LONG_OPEN_S:
            return Advice("doris.transaction.not_visible", transaction=commit.transaction, database=commit.database)
    for loads in state.loads or ():
        load = loads.oldest_open
        if load and database in (None, loads.database) and (age_s := facts.age_s(state, load.began_at)) >= LONG_OPEN_S:
            return Advice("doris.transaction.open", label=load.label, database=loads.database, age=age_s)
    return None


def append_error(text: str, error: str | None) -> str:
    return f"{text}: {error}" if error else text
