"""The check of the logs of servers that are down, and the advice that other checks take from those logs."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Severity
from bdops.components.hdfs.log_lines import LOG_RULES
from bdops.components.hdfs.state import HdfsState
from bdops.logs.check import exit_hint, log_check
from bdops.logs.matcher import split_runs


def diagnose_from_logs(state: HdfsState, names: Iterable[str]) -> Hint | None:
    """Return the advice for the first of these servers whose log shows why it exited."""
    return exit_hint(state.logs, LOG_RULES, frozenset(names))


def diagnose_sigterm(state: HdfsState, names: Collection[str]) -> Advice | None:
    """Recognize DataNodes whose last run ended with SIGTERM. Other roles need more care than a plain start."""
    stopped = [
        log.name
        for log in state.logs or ()
        if log.name in names and any(LOG_RULES.stopped in line for line in split_runs(log.lines or (), LOG_RULES)[-1])
    ]
    return Advice("hdfs.datanode.sigterm", nodes=stopped) if stopped else None


# This is only a warning, because the check of each role decides how serious its outage is.
CHECKS: tuple[Check[HdfsState], ...] = (log_check("HDFS_SERVER_LOG", LOG_RULES, Severity.WARNING),)
