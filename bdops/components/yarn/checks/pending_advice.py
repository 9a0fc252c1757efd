"""Advice for pending applications and container requests: the limit to change, and who uses the resources."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from heapq import nlargest

from bdops.checks.advice import Advice
from bdops.components.yarn.checks.app_pending import (
    MIN_CONTAINER_MB,
    PendingAnalysis,
    Reason,
    apps_by_queue,
    find_queue,
    master_label,
    master_request,
)
from bdops.components.yarn.facts import DRAINING, is_launcher
from bdops.components.yarn.state import App, ContainerRequest, Queue, YarnState
from bdops.core.indexes import per_state

DEADLOCK_SHARE = 0.75
FLOOD_APPS = 100
_NODE_LIMITS = (Reason.NO_MEMORY, Reason.TOO_LARGE, Reason.NO_CORES, Reason.NO_GPUS)
_FILLED_BY_MASTERS = (Reason.NO_MEMORY, Reason.QUEUE_FULL, Reason.QUEUE_MASTERS)


def advise_app(analysis: PendingAnalysis, app: App, request: ContainerRequest | None = None) -> list[Advice]:
    """Advise on an application that has not started or, with `request`, on a running one that gets no containers."""
    state, queue = analysis.state, find_queue(analysis.state, app.queue)
    reason = analysis.request_reason(app, request) if request else analysis.app_reason(app)
    queue = queue or Queue(path=app.queue)
    request = request or master_request(app) or ContainerRequest(count=1, mb=MIN_CONTAINER_MB, label=master_label(app))
    if reason in _FILLED_BY_MASTERS and _is_deadlocked(analysis, app, queue):
        return [Advice("yarn.pending.deadlock", queue=queue.path)]
    if reason is Reason.NO_MEMORY and _runs_alone(analysis, app):
        cause = Advice("yarn.pending.cluster_too_small")
    else:
        cause = _startup_advice(reason, app) or advise_limit(reason, queue, request.label)
    return [cause, *_unusable_nodes(analysis, reason, request), *_consumers(state, reason, app)]


def advise_limit(reason: Reason, queue: Queue, label: str | None = None) -> Advice:
    """Advise on a limit of the queue or of the nodes."""
    path = queue.path
    return {
        Reason.NO_NODES: Advice("yarn.pending.no_nodes"),
        Reason.NO_LABEL: Advice("yarn.pending.no_label", label=label),
        Reason.ALL_LABELLED: Advice("yarn.pending.all_labelled", queue=path),
        Reason.TOO_LARGE: Advice("yarn.pending.too_large"),
        Reason.NO_MEMORY: Advice("yarn.pending.no_memory"),
        Reason.NO_CORES: Advice("yarn.pending.no_cores"),
        Reason.NO_GPUS: Advice("yarn.pending.no_gpus"),
        Reason.RESERVED: Advice("yarn.pending.reserved"),
        Reason.QUEUE_MASTERS: Advice("yarn.pending.queue_masters", queue=path),
        Reason.USER_MASTERS: Advice("yarn.pending.user_masters", queue=path),
        Reason.USER_LIMIT: Advice("yarn.pending.user_limit", queue=path),
        Reason.PARALLEL: Advice("yarn.pending.parallel_apps", queue=path),
        Reason.QUEUE_FULL: Advice("yarn.pending.queue_full", queue=path),
        Reason.PARENT_FULL: Advice("yarn.pending.queue_full", queue=queue.full_above),
        Reason.NO_CAPACITY: Advice("yarn.pending.no_capacity", queue=path),
        Reason.LABEL_FULL: Advice("yarn.pending.label_full", queue=path, label=label),
        Reason.NO_LABEL_CAPACITY: Advice("yarn.pending.no_label_capacity", queue=path, label=label),
        Reason.LABEL_UNUSED: Advice("yarn.pending.no_label_capacity", queue=path, label=label),
    }.get(reason, Advice("yarn.pending.unknown"))


def _startup_advice(reason: Reason, app: App) -> Advice | None:
    return {
        Reason.STORE: Advice("yarn.pending.state_store"),
        Reason.TOKENS: Advice("yarn.pending.tokens"),
        Reason.RECOVERED: Advice("yarn.pending.recovering"),
        Reason.LAUNCHING: Advice("yarn.pending.not_launched"),
        Reason.STARTING: Advice("yarn.pending.not_registered", app=app.id),
        Reason.UNMANAGED: Advice("yarn.pending.unmanaged"),
        Reason.BLACKLISTED: Advice("yarn.pending.blacklisted", app=app.id),
        Reason.LOCALITY: Advice("yarn.pending.locality", app=app.id),
    }.get(reason)


def _runs_alone(analysis: PendingAnalysis, app: App) -> bool:
    """The cluster's own count matters, because bdops may not be allowed to see every application."""
    totals = analysis.state.totals
    return app.state == "RUNNING" and totals is not None and analysis.running.total() == totals.apps_running == 1


def _is_deadlocked(analysis: PendingAnalysis, app: App, queue: Queue) -> bool:
    """Return whether masters that wait for containers use most of the queue."""
    masters = [a for a in apps_by_queue(analysis.state).get(app.queue, ()) if a.containers == 1 and a.wants]
    maximum_mb = analysis.total_mb * (queue.most_percent or 100) / 100
    return len(masters) > 1 and 0 < DEADLOCK_SHARE * maximum_mb <= sum(a.used_mb or 0 for a in masters)


def _unusable_nodes(analysis: PendingAnalysis, reason: Reason, request: ContainerRequest) -> Iterator[Advice]:
    """Explain resources that look free in the cluster's totals."""
    if reason not in _NODE_LIMITS:
        return
    labels = [
        label
        for label in analysis.labels
        if label != request.label and not analysis.shortage(replace(request, label=label))
    ]
    if None in labels:
        yield Advice("yarn.pending.unlabelled_nodes_free", label=request.label)
    elif labels:
        yield Advice("yarn.pending.labelled_nodes_free", labels=sorted(filter(None, labels)))
    if draining := _draining_hosts(analysis.state):
        yield Advice("yarn.pending.nodes_draining", nodes=draining)


def _consumers(state: YarnState, reason: Reason, app: App) -> Iterator[Advice]:
    """Name the applications that hold what this one waits for."""
    in_queue = apps_by_queue(state).get(app.queue, ())
    running = [a for a in in_queue if a.state == "RUNNING" and a.id != app.id]
    idle = [a for a in running if a.containers == 1 or is_launcher(a)]
    if idle and reason in (*_FILLED_BY_MASTERS, Reason.USER_MASTERS, Reason.PARALLEL):
        yield Advice("yarn.pending.idle_masters", apps=[a.id for a in sorted(idle, key=lambda a: -(a.age_s or 0))])
    yield from _flooding_user(in_queue)
    if reason in (Reason.NO_MEMORY, Reason.QUEUE_FULL, Reason.USER_LIMIT):
        yield from _largest_consumer(app, _two_largest(state) if reason is Reason.NO_MEMORY else running)


def _flooding_user(apps: Sequence[App]) -> Iterator[Advice]:
    users = Counter(a.user for a in apps if a.state != "RUNNING")
    for user, count in users.most_common(1):
        if count >= FLOOD_APPS and 2 * count > users.total():
            yield Advice("yarn.pending.flood", user=user, count=count)


def _largest_consumer(app: App, candidates: Sequence[App]) -> Iterator[Advice]:
    if others := [a for a in candidates if a.used_mb and a.id != app.id]:
        largest = max(others, key=lambda a: a.used_mb or 0)
        yield Advice(
            "yarn.pending.largest_app", app=largest.id, memory=(largest.used_mb or 0) << 20, queue=largest.queue
        )


@per_state
def _two_largest(state: YarnState) -> list[App]:
    """Two are needed, because the largest may be the application that is explained."""
    return nlargest(2, (a for a in state.apps or () if a.state == "RUNNING"), key=lambda a: a.used_mb or 0)


@per_state
def _draining_hosts(state: YarnState) -> list[str]:
    return [node.host for node in state.nodes or () if node.state == DRAINING]
