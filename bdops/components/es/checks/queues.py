"""ES_QUEUES: thread pool queues and indexing pressure."""

from __future__ import annotations

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.es.checks.common import server_finding
from bdops.components.es.checks.hot_spots import crowded
from bdops.components.es.state import EsState, Queue, Server
from bdops.core.units import format_list, format_size, plural


def check_queues(state: EsState, limits: Limits) -> Verdict | None:
    assert state.servers is not None
    queues = [(server, pool, queue) for server in state.servers for pool, queue in server.queues.items()]
    if not queues:
        return None
    metrics = tuple(Metric(f"refused_{pool} {server.name}", queue.refused) for server, pool, queue in queues)
    full_queues = list(filter(None, (_evaluate_queue(*entry, limits["full"]) for entry in queues)))
    findings = (*full_queues, *filter(None, (_evaluate_pressure(server, limits["full"]) for server in state.servers)))
    if not findings:
        return Verdict(f"queues are at most {max(_percent(queue) for *_, queue in queues):.0f} % full", metrics=metrics)
    busy = dict.fromkeys(finding.object for finding in findings)
    nodes = [server.name for server in state.servers if server.instance in busy]
    return Verdict(
        f"{plural(len(busy), 'node')} rejecting requests, or about to: {format_list(busy)}",
        findings,
        metrics,
        advice=[crowded(state, nodes) if full_queues else Advice("es.queues.indexing_pressure")],
    )


def _percent(queue: Queue) -> float:
    return 100 * queue.waiting / queue.most if queue.most else 0.0


def _evaluate_queue(server: Server, pool: str, queue: Queue, threshold: Threshold) -> Finding | None:
    if (severity := threshold.severity(_percent(queue))) is Severity.OK:
        return None
    detail = (
        f"{queue.waiting} of {queue.most} slots of the {pool} queue used, {queue.refused:,} rejected since the start"
    )
    return server_finding(server, severity, detail)


def _evaluate_pressure(server: Server, threshold: Threshold) -> Finding | None:
    """Evaluate the memory of running writes, which is limited however short the queues are."""
    pressure = server.breakers.get("indexing")
    if pressure is None or pressure.limit_bytes <= 0:
        return None
    if (severity := threshold.severity(100 * pressure.used_bytes / pressure.limit_bytes)) is Severity.OK:
        return None
    used, limit = format_size(pressure.used_bytes), format_size(pressure.limit_bytes)
    return server_finding(
        server, severity, f"indexing pressure is {used} of {limit}, {pressure.refused:,} rejected since the start"
    )


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_QUEUES",
        check_queues,
        needs=("servers",),
        uses=("members", "indices", "shards"),
        thresholds=(Threshold("full", "%", 80, None),),
    ),
)
