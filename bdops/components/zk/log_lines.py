"""The landmarks of ZooKeeper logs. The rules are in `data/log_rules.yaml`."""

from __future__ import annotations

from bdops.logs.rules import LogRules

LOG_RULES = LogRules(
    system="zk",
    start="Reading configuration from",
    script=r": line \d+: |^(mkdir|chown|cat|rm|grep): ",
    joined="LEADER ELECTION TOOK",
)

FEW = 3
"""A host does not look for the texts of troubles that want more lines than this: healthy servers write those too."""


def marks() -> tuple[str, ...]:
    """What a host looks for in the logs."""
    known = LOG_RULES.groups
    troubles = (*known["fatal"], *known["not_joining"], *known["rejecting"])
    return tuple(dict.fromkeys(mark for t in troubles if t.min_count <= FEW for mark in t.contains))
