"""The landmarks of Flink logs. The rules are in `data/log_rules.yaml`."""

from __future__ import annotations

from bdops.logs.rules import LogRules

_FAILED = (
    r"(?=.*(?:(?:to|terminal state) FAILED|Decline checkpoint|Failed to trigger|Error while processing Acknowledge))"
    r"(?![\s\S]*(?:TaskExecutor is shutting down|tolerable failure threshold|Coordinator is suspending"
    r"|Checkpoint was declined (?:\(task|because one)|Not all required tasks))"
)
"""Flink logs failed tasks and checkpoints below ERROR. Failures that are consequences must not hide their cause."""

LOG_RULES = LogRules(
    system="flink",
    start="(Version: ",
    failed=_FAILED,
    stopped="RECEIVED SIGNAL 15",
)
