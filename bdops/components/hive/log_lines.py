"""What bdops knows of Hive's logs. The texts are in `logs.yaml`."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from bdops.logs.loader import build_matcher, load_rules, load_subsystems
from bdops.logs.matcher import LogRule, LogRules

NO_SESSION = "no session"
"""The key of errors that say no more than that a server was not reached."""


def _slow_steps(lines: Sequence[str]) -> list[tuple[LogRule, int, str]]:
    from bdops.components.hive.advisor.timeline import slow_steps  # Checks need none of it.

    return slow_steps(lines)


LOG_RULES = LogRules(
    troubles=partial(load_rules, "hive"),
    build_matcher=build_matcher,
    start="STARTUP_MSG: Starting",
    parts=partial(load_subsystems, "hive"),
    progress=r"Map \d+: [-\d]|VERTICES|Stage-\d+ map = ",
    slow_steps=_slow_steps,
    preface=r"Error while (?:compiling|processing) statement: (?:FAILED: )?",
    neighbours=("trino", "hdfs", "yarn"),
    # These tasks run when the files are written. Without transactions, nothing takes them back.
    cautions=((r"code -?\d+ from [\w.]*(?:Move|Stats)Task", "Its rows may be in the table: look before a new try"),),
)
