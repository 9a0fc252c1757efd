"""YARN_SERVER_LOG: what the logs say about servers that are down, or run without serving."""

from __future__ import annotations

from bdops.checks.model import Severity
from bdops.components.yarn.facts import idle_servers
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.state import YarnState
from bdops.logs.check import log_check
from bdops.logs.matcher import find_rule, split_runs
from bdops.logs.rules import LogRule, text_since

BECAME_ACTIVE = "Transitioned to active state"


def idle_server_causes(state: YarnState) -> dict[str, tuple[LogRule, str] | None]:
    """Return the cause that each idle server has logged since it last started or served, if any."""
    # A fenced store explains why a ResourceManager stepped down, but not why none becomes active.
    rules = [rule for rule in LOG_RULES.group("not_serving") if rule.id != "yarn.fenced"]
    idle = idle_servers(state)
    runs = {
        log.name: "\n".join(split_runs(log.lines or (), LOG_RULES)[-1]) for log in state.logs or () if log.name in idle
    }
    return {
        name: find_rule(text_since(text_since(text, BECAME_ACTIVE), LOG_RULES.joined).split("\n"), rules)
        for name, text in runs.items()
    }


CHECKS = (log_check("YARN_SERVER_LOG", LOG_RULES, Severity.WARNING, running=idle_server_causes),)
