"""The landmarks of Doris logs. The rules are in `data/log_rules.yaml`."""

from __future__ import annotations

from bdops.logs.rules import LogRules

LOG_RULES = LogRules(
    system="doris",
    start="FE starting...",
    launched="tart time: ",  # Newer releases capitalize "Start".
    preface="detailMessage ?= ?",
    neighbours=("hive", "hdfs"),
)
