"""How logs of Trino are read. The messages that bdops knows are in `logs.yaml`."""

from __future__ import annotations

from functools import partial

from bdops.logs.loader import build_matcher, load_rules, load_subsystems
from bdops.logs.matcher import LogRules

LOG_RULES = LogRules(
    troubles=partial(load_rules, "trino"),
    build_matcher=build_matcher,
    start="Java version: ",
    parts=partial(load_subsystems, "trino"),
)
