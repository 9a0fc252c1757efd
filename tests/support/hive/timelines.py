"""Builds the progress of a running statement."""

from __future__ import annotations

from bdops.components.hive.advisor.timeline import slow_steps


def describe_timeline(lines: list[str]) -> str:
    return "; ".join(wait.meaning for wait, _, _ in slow_steps(lines))
