"""How logs of ZooKeeper are read. The messages that bdops knows are in `logs.yaml`."""

from __future__ import annotations

from functools import partial

from bdops.logs.loader import build_matcher, load_rules
from bdops.logs.matcher import LogRules

LOG_RULES = LogRules(
    troubles=partial(load_rules, "zk"),
    build_matcher=build_matcher,
    start="Reading configuration from",
    script=r": line \d+: |^(mkdir|chown|cat|rm|grep): ",
    joined="LEADER ELECTION TOOK",
)

FEW = 3
"""A host does not look for the texts of troubles that want more lines than this: healthy servers write those too."""


def marks() -> tuple[str, ...]:
    """What a host looks for in the logs."""
    known = LOG_RULES.troubles()
    troubles = (*known["ends"], *known["not_joining"], *known["refusing"])
    return tuple(dict.fromkeys(mark for t in troubles if t.times <= FEW for mark in t.marks))
