"""How logs of Kafka are read. The messages that bdops knows are in `logs.yaml`."""

from __future__ import annotations

from functools import partial

from bdops.logs.loader import build_matcher, load_rules
from bdops.logs.matcher import LogRules

LOG_RULES = LogRules(
    troubles=partial(load_rules, "kafka"),
    build_matcher=build_matcher,
    start="kafka:type=kafka.Log4jController",  # with ZooKeeper and without
    joined="started (kafka.server.Kafka",
)
