"""How logs of Elasticsearch and OpenSearch are read. The messages that bdops knows are in `logs.yaml`."""

from __future__ import annotations

from functools import partial

from bdops.logs.loader import build_matcher, load_rules
from bdops.logs.matcher import LogRules

LOG_RULES = LogRules(
    troubles=partial(load_rules, "es"),
    build_matcher=build_matcher,
    start="], pid[",
    joined="node changed {previous [], current [",
    place="did not exit normally - check the logs at ",
)
