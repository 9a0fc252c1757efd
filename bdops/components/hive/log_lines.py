"""The landmarks of Hive logs. The rules are in `data/log_rules.yaml`."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.logs.rules import LogRules, Match

NO_SESSION = "no_session"
"""The tag of rules that only say that a server could not be reached."""


def _slow_steps(lines: Sequence[str]) -> list[Match]:
    from bdops.components.hive.advisor.timeline import slow_steps  # Checks do not need it.

    return slow_steps(lines)


LOG_RULES = LogRules(
    system="hive",
    start="STARTUP_MSG: Starting",
    progress=r"Map \d+: [-\d]|VERTICES|Stage-\d+ map = ",
    slow_steps=_slow_steps,
    preface=r"Error while (?:compiling|processing) statement: (?:FAILED: )?",
    neighbours=("trino", "hdfs", "yarn"),
    # These tasks run after the files are written, and without transactions nothing rolls those back.
    cautions=(
        (
            r"code -?\d+ from [\w.]*(?:Move|Stats)Task",
            "The rows may already be in the table, so check before you retry.",
        ),
    ),
)
