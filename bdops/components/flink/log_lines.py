"""How logs of Flink are read. The messages that bdops knows are in `logs.yaml`."""

from __future__ import annotations

from functools import partial

from bdops.logs.loader import build_matcher, load_rules, load_subsystems
from bdops.logs.matcher import LogRules

_FAILED = (
    r"(?=.*(?:(?:to|terminal state) FAILED|Decline checkpoint|Failed to trigger|Error while processing Acknowledge))"
    r"(?![\s\S]*(?:TaskExecutor is shutting down|tolerable failure threshold|Coordinator is suspending"
    r"|Checkpoint was declined (?:\(task|because one)|Not all required tasks))"
)
"""Flink logs failed tasks and checkpoints as warnings or news. Those that are results must not hide their cause."""

LOG_RULES = LogRules(
    troubles=partial(load_rules, "flink"),
    build_matcher=build_matcher,
    start="(Version: ",
    failed=_FAILED,
    stopped="RECEIVED SIGNAL 15",
    parts=partial(load_subsystems, "flink"),
)
