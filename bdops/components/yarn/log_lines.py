"""How logs of YARN are read. The messages that bdops knows are in `logs.yaml`."""

from __future__ import annotations

from functools import partial

from bdops.logs.loader import build_matcher, load_rules, load_subsystems
from bdops.logs.matcher import LogRules

LOG_RULES = LogRules(
    troubles=partial(load_rules, "yarn"),
    build_matcher=build_matcher,
    start="STARTUP_MSG: Starting",
    joined="Registered with ResourceManager as",
    stopped="RECEIVED SIGNAL 15",
    # Those of clients and masters. To a ResourceManager a failed application is no error of its own.
    failed=r".*(?:with state FAILED|Status : FAILED|Final app status: FAILED)",
    parts=partial(load_subsystems, "yarn"),
)
