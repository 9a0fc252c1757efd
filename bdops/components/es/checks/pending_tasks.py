"""ES_PENDING_TASKS: whether the master keeps up with cluster state updates, and what fills its queue."""

from __future__ import annotations

import re
from collections.abc import Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict, worst
from bdops.components.es.checks.common import instances
from bdops.components.es.collect.overload import BUSY_TASKS, BUSY_WAIT_S
from bdops.components.es.state import EsState, PendingTask, PendingTasks
from bdops.core.units import format_duration, plural

_RECOVERIES = Advice("es.tasks.recoveries")
_SOURCES = {
    r"put-mapping|update-mapping|auto-put-mapping": Advice("es.tasks.mapping_updates"),
    r"create-index|auto[ -]create|delete-index|rollover": Advice("es.tasks.index_creation"),
    r"shard-started|shard-failed|cluster_reroute|reroute|reconcile-desired-balance|indices_store": _RECOVERIES,
    r"node-left|node-join|zen-disco": Advice("es.tasks.node_churn"),
    r"ilm-|slm-": Advice("es.tasks.lifecycle"),
    r"update-settings|cluster_update_settings|update snapshot|update_snapshot|remove snapshot|create_snapshot"
    r"|delete_snapshot|(?:create|remove|update)-\S*template|(?:put|delete)-pipeline|index-aliases": Advice(
        "es.tasks.repeated_updates"
    ),
}
"""Advice by the beginning of a task's source."""
_PRIORITIES = ("IMMEDIATE", "URGENT", "HIGH", "NORMAL", "LOW", "LANGUID")
_STUCK_MS = 5 * 60_000
"""Five times the default of `cluster.publish.timeout`."""
_MASTER_TIMEOUT_MS = 30_000
_SHORT_QUEUE, _SHORT_QUEUE_DRAINS_MS = 50, 2 * 3600_000


def check_pending_tasks(state: EsState, limits: Limits) -> Verdict:
    assert state.pending_tasks is not None
    tasks = state.pending_tasks
    oldest_s = tasks.oldest[0].waited_ms / 1000 if tasks.oldest else 0.0
    severity = worst((limits["count"].severity(tasks.count), limits["oldest"].severity(oldest_s)))
    metrics = (limits["count"].metric(tasks.count, "pending_tasks"), limits["oldest"].metric(oldest_s, "oldest_task"))
    summary = plural(tasks.count, "pending task")
    if tasks.oldest:
        summary = f"{summary}; the oldest has waited {format_duration(oldest_s)}: {tasks.oldest[0].source[:120]}"
    if severity is Severity.OK:
        return Verdict(summary, metrics=metrics)
    blames = instances(state, (state.master,))
    findings = tuple(
        Finding(t.source[:120], severity, f"{t.priority}, waiting for {format_duration(t.waited_ms / 1000)}", blames)
        for t in tasks.oldest[:5]
    )
    findings = findings or (Finding("master's queue", severity, summary),)
    return Verdict(summary, findings, metrics, advice=[_diagnose(state, tasks)])


def _diagnose(state: EsState, tasks: PendingTasks) -> Advice | None:
    if (blocked_ms := _blocked_ms(tasks)) >= _STUCK_MS:
        return Advice("es.tasks.master_stuck", master=state.master or "_master", duration=blocked_ms / 1000)
    if is_busy_with_relocations(state):
        return Advice("es.tasks.relocations")
    return _diagnose_sources(tasks.oldest)


def _blocked_ms(tasks: PendingTasks) -> int:
    """Return how long the executing task has provably blocked the queue.

    Its own waiting time includes the time before its turn. Proof is a more urgent task that waits behind it, or a short
    queue that should have drained long ago.
    """
    executing = next((task for task in tasks.oldest if task.executing), None)
    if executing is None or executing.priority not in _PRIORITIES:
        return 0
    more_urgent = _PRIORITIES[: _PRIORITIES.index(executing.priority)]
    blocked_ms = max((task.waited_ms for task in tasks.oldest if task.priority in more_urgent), default=0)
    if tasks.count <= _SHORT_QUEUE and executing.waited_ms >= _SHORT_QUEUE_DRAINS_MS:
        return max(blocked_ms, executing.waited_ms)
    return blocked_ms


def is_busy_with_relocations(state: EsState) -> bool:
    """Return whether relocating shards keep the queue full. Each arrival is an urgent task (OpenSearch issue 521)."""
    tasks = state.pending_tasks.oldest if state.pending_tasks else ()
    if not any(task.waited_ms >= _MASTER_TIMEOUT_MS for task in tasks) or _diagnose_sources(tasks) is not _RECOVERIES:
        return False
    shards = state.shards or ()
    return sum(bool(s.relocating_to) for s in shards) > sum(s.state == "INITIALIZING" for s in shards)


def _diagnose_sources(tasks: Sequence[PendingTask]) -> Advice | None:
    """Return the advice for the source of most tasks, or for the task that starves the others."""
    if starving := _starving_task(tasks):
        if starving.source.startswith("shard-failed"):
            return Advice("es.tasks.failing_shards")
        tasks = (starving,)
    for pattern, advice in _SOURCES.items():
        if 2 * sum(bool(re.match(pattern, task.source)) for task in tasks) > len(tasks):
            return advice
    return None


def _starving_task(tasks: Sequence[PendingTask]) -> PendingTask | None:
    """Return the executing task if it is recent and has overtaken less urgent tasks that have waited for long."""
    executing = next((t for t in tasks if t.executing and t.priority in _PRIORITIES and t.waited_ms < _STUCK_MS), None)
    if executing is None:
        return None
    less_urgent = _PRIORITIES[_PRIORITIES.index(executing.priority) + 1 :]
    return executing if any(t.priority in less_urgent and t.waited_ms >= _STUCK_MS for t in tasks) else None


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_PENDING_TASKS",
        check_pending_tasks,
        needs=("pending_tasks",),
        uses=("master", "shards"),
        thresholds=(Threshold("count", "", BUSY_TASKS, 500), Threshold("oldest", "s", BUSY_WAIT_S, 60)),
    ),
)
