"""Decides when the elected master is too busy for requests that a check can do without."""

from __future__ import annotations

from bdops.components.es.state import PendingTasks
from bdops.core.units import format_duration, plural

BUSY_TASKS = 50
BUSY_WAIT_S = 10
"""These are also the default warning thresholds of ES_PENDING_TASKS, so that check shows why others are unknown."""
SKIPPED = "not requested, because the elected master is overloaded"


def backlog(tasks: PendingTasks) -> str | None:
    """Describe the master's task queue if the master is overloaded."""
    waited_s = max((task.waited_ms for task in tasks.oldest), default=0) / 1000
    if tasks.count < BUSY_TASKS and waited_s < BUSY_WAIT_S:
        return None
    return f"{plural(tasks.count, 'pending task')}, the oldest for {format_duration(waited_s)}"
