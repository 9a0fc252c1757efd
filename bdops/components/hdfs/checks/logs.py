"""The check of the logs of servers that do not serve, and the hint that others take from it."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from bdops.checks.model import Check, Severity
from bdops.components.hdfs.log_lines import LOG_RULES
from bdops.components.hdfs.state import HdfsState
from bdops.core.units import format_list
from bdops.logs.check import hint_from_logs, log_check
from bdops.logs.matcher import split_runs


def by_logs(state: HdfsState, names: Iterable[str]) -> str | None:
    """What to do about the first of these servers whose own log tells why it does not serve; None where none does."""
    return hint_from_logs(state.logs, LOG_RULES, frozenset(names))


def of_stopped(state: HdfsState, names: Collection[str]) -> str | None:
    """That the last run of these DataNodes ended with SIGTERM. Other roles need more care than a start."""
    stopped = [
        log.name
        for log in state.logs or ()
        if log.name in names and any(LOG_RULES.stopped in line for line in split_runs(log.lines or (), LOG_RULES)[-1])
    ]
    if not stopped:
        return None
    return (
        f"{format_list(stopped, 2)}: told to stop (SIGTERM), by the log. Is nobody at work there? Then start it\n"
        "`journalctl` and `last` on its host may say who sent it: a person, a script, or a watchdog"
    )


# One server may be missed: how grave it is that it is down, the checks of its role say.
CHECKS: tuple[Check[HdfsState], ...] = (log_check("HDFS_SERVER_LOG", LOG_RULES, Severity.WARNING),)
