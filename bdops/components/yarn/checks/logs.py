"""What the logs tell of servers that run and do not serve."""

from __future__ import annotations

from bdops.checks.model import Severity
from bdops.components.yarn.facts import left_out
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.state import YarnState
from bdops.logs.check import log_check
from bdops.logs.matcher import find_rule, split_runs
from bdops.logs.rules import LogRule, text_since

WAS_ACTIVE = "Transitioned to active state"


def why_left_out(state: YarnState) -> dict[str, tuple[LogRule, str] | None]:
    """Of each whose log was read, what it has written since it last started or served."""
    # A fenced store tells why one is active no more, and not why none becomes it.
    troubles = [one for one in LOG_RULES.group("not_serving") if one.id != "yarn.fenced"]
    out = left_out(state)
    texts = {
        log.name: "\n".join(split_runs(log.lines or (), LOG_RULES)[-1]) for log in state.logs or () if log.name in out
    }
    return {
        name: find_rule(text_since(text_since(text, WAS_ACTIVE), LOG_RULES.joined).split("\n"), troubles)
        for name, text in texts.items()
    }


CHECKS = (log_check("YARN_SERVER_LOG", LOG_RULES, Severity.WARNING, running=why_left_out),)
