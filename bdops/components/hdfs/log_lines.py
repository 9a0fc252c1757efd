"""The landmarks of HDFS logs. The rules are in `data/log_rules.yaml`."""

from __future__ import annotations

from bdops.logs.rules import LogRules

LOG_RULES = LogRules(
    system="hdfs",
    start="STARTUP_MSG: Starting",
    joined="successfully registered with NN",
    stopped="RECEIVED SIGNAL 15",
)
