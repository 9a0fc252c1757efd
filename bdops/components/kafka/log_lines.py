"""The landmarks of Kafka logs. The rules are in `data/log_rules.yaml`."""

from __future__ import annotations

from bdops.logs.rules import LogRules

LOG_RULES = LogRules(
    system="kafka",
    start="kafka:type=kafka.Log4jController",  # with ZooKeeper and without
    joined="started (kafka.server.Kafka",
)
