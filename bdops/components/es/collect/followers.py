"""Collects the state of follower indices in cross-cluster replication."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from bdops.collect.parallel import read_all
from bdops.components.es.client.http import Node
from bdops.components.es.client.names import escape
from bdops.components.es.collect.schedules import MAX_REASON_CHARS
from bdops.components.es.state import Follower

if TYPE_CHECKING:
    from bdops.components.es.collect.parse import ClusterState

Json = Mapping[str, Any]

STATE_FILTER = (
    "metadata.indices.*.ccr.*_name,metadata.persistent_tasks.tasks.task.*.params.follow_shard_index,"
    "metadata.replication_metadata.replication_details"
)
"""The parts of the cluster state that describe followers. The last is OpenSearch's."""
STATE = "REPLICATION_LAST_KNOWN_OVERALL_STATE"
_RUNNING = "RUNNING"
MAX_REQUESTS = 20
"""OpenSearch needs one request for each stopped follower's reason, so their number is limited."""


def followers(metadata: Json) -> tuple[Follower, ...]:
    """Parse the cluster state. In Elasticsearch, a paused follower has no task, but a failed one keeps its task."""
    tasks = metadata.get("persistent_tasks", {}).get("tasks", ())
    with_task = {b.get("params", {}).get("follow_shard_index") for t in tasks for b in t.get("task", {}).values()}
    elastic = {
        name: _RUNNING if name in with_task else "PAUSED"
        for name, body in metadata.get("indices", {}).items()
        if body.get("ccr")
    }
    details = metadata.get("replication_metadata", {}).get("replication_details", {})
    opensearch = {name: body[STATE] for name, body in details.items() if STATE in body}
    states = sorted({**elastic, **opensearch}.items())
    return tuple(Follower(index=name, stopped=None if state == _RUNNING else state.lower()) for name, state in states)


def with_reasons(node: Node, state: ClusterState | None, left_s: Callable[[], float]) -> tuple[Follower, ...]:
    """Return the followers with the reasons why they stopped. Without followers, nothing is requested."""
    if state is None or not state.followers:
        return ()
    if not state.lifecycle.indices:
        stopped = [f.index for f in state.followers if f.stopped][:MAX_REQUESTS]
        requests = {name: _opensearch_request(node, name, left_s) for name in stopped}
        reasons = read_all(requests, timeout_s=left_s()).values if requests else {}
        return tuple(replace(f, reason=reasons.get(f.index)) for f in state.followers)
    wanted = "follow_stats.indices.index,follow_stats.indices.shards.fatal_exception.reason"
    response = node.request("GET", "_ccr/stats", {"filter_path": wanted}, timeout_s=left_s())
    return with_failures(state.followers, response.body) if response.status == 200 else state.followers


def with_failures(known: tuple[Follower, ...], stats: Json) -> tuple[Follower, ...]:
    """Return the followers with the failures that `_ccr/stats` reports."""
    reasons: dict[str, str] = {}
    for index in stats.get("follow_stats", {}).get("indices", ()):
        for shard in index.get("shards", ()):
            if "fatal_exception" in shard:
                reasons.setdefault(index["index"], str(shard["fatal_exception"].get("reason"))[:MAX_REASON_CHARS])
    return tuple(replace(f, stopped="failed", reason=reasons[f.index]) if f.index in reasons else f for f in known)


def _opensearch_request(node: Node, index: str, left_s: Callable[[], float]) -> Callable[[], str | None]:
    def ask() -> str | None:
        response = node.request("GET", f"_plugins/_replication/{escape(index)}/_status", timeout_s=left_s())
        reason = response.body.get("reason") if response.status == 200 else None
        return str(reason)[:MAX_REASON_CHARS] if reason else None

    return ask
