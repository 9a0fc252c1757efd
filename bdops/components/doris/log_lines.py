"""What bdops knows of Doris's logs. The texts are in `logs.yaml`."""

from __future__ import annotations

from functools import partial

from bdops.logs.loader import build_matcher, load_rules, load_subsystems
from bdops.logs.matcher import LogRules

LOG_RULES = LogRules(
    troubles=partial(load_rules, "doris"),
    build_matcher=build_matcher,
    start="FE starting...",
    launched="tart time: ",  # Newer releases write a capital.
    parts=partial(load_subsystems, "doris"),
    preface="detailMessage ?= ?",
    neighbours=("hive", "hdfs"),
)
