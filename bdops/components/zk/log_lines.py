"""The landmarks of ZooKeeper logs. The rules are in `data/log_rules.yaml`."""

from __future__ import annotations

from bdops.logs.rules import LogRules

LOG_RULES = LogRules(
    system="zk",
    start="Reading configuration from",
    script=r": line \d+: |^(mkdir|chown|cat|rm|grep): ",
    joined="LEADER ELECTION TOOK",
)

MAX_MIN_COUNT = 3
"""Hosts do not search for rules with a higher `min_count`, because healthy servers log those lines too."""


def marks() -> tuple[str, ...]:
    """Return the strings that hosts search their logs for."""
    groups = LOG_RULES.groups
    rules = (*groups["fatal"], *groups["not_joining"], *groups["rejecting"])
    return tuple(dict.fromkeys(text for rule in rules if rule.min_count <= MAX_MIN_COUNT for text in rule.contains))
