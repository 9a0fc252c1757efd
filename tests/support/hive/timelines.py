"""Builds the progress of a running statement."""

from __future__ import annotations

from bdops.components.hive.advisor.timeline import slow_steps


def told(lines: list[str]) -> str:
    return "; ".join(trouble.meaning for trouble, _, _ in slow_steps(lines))
