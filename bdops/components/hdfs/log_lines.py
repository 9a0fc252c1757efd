"""How logs of HDFS are read. The messages that bdops knows are in `logs.yaml`."""

from __future__ import annotations

from functools import partial

from bdops.logs.loader import build_matcher, load_rules
from bdops.logs.matcher import LogRules

LOG_RULES = LogRules(
    troubles=partial(load_rules, "hdfs"),
    build_matcher=build_matcher,
    start="STARTUP_MSG: Starting",
    joined="successfully registered with NN",
    stopped="RECEIVED SIGNAL 15",
)
