"""Indices that follow those of another cluster (cross-cluster replication): do they, and why not?"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from bdops.collect.parallel import read_all
from bdops.components.es.client.http import Node
from bdops.components.es.client.names import escape
from bdops.components.es.collect.schedules import REASON_KEPT
from bdops.components.es.state import Follower

if TYPE_CHECKING:
    from bdops.components.es.collect.parse import ClusterState

Json = Mapping[str, Any]

WANTED = (
    "metadata.indices.*.ccr.*_name,metadata.persistent_tasks.tasks.task.*.params.follow_shard_index,"
    "metadata.replication_metadata.replication_details"
)
"""What is read of the cluster state for this; the last is OpenSearch's."""
STATE = "REPLICATION_LAST_KNOWN_OVERALL_STATE"
_RUNS = "RUNNING"
ASKED = 20
"""Of so many stopped followers OpenSearch is asked for the reason, one by one."""


def followers(metadata: Json) -> tuple[Follower, ...]:
    """By the cluster's state. In Elasticsearch a follower that is paused has no task; one that failed still has it."""
    tasks = metadata.get("persistent_tasks", {}).get("tasks", ())
    at_work = {b.get("params", {}).get("follow_shard_index") for t in tasks for b in t.get("task", {}).values()}
    of_elastic = {
        name: _RUNS if name in at_work else "PAUSED"
        for name, body in metadata.get("indices", {}).items()
        if body.get("ccr")
    }
    details = metadata.get("replication_metadata", {}).get("replication_details", {})
    of_opensearch = {name: body[STATE] for name, body in details.items() if STATE in body}
    found = sorted({**of_elastic, **of_opensearch}.items())
    return tuple(Follower(index=name, stopped=None if state == _RUNS else state.lower()) for name, state in found)


def with_reasons(node: Node, state: ClusterState | None, left_s: Callable[[], float]) -> tuple[Follower, ...]:
    """The followers with why they stopped. A cluster without any is not asked."""
    if state is None or not state.followers:
        return ()
    if not state.lifecycle.indices:
        stopped = [f.index for f in state.followers if f.stopped][:ASKED]
        asked = {name: _of_opensearch(node, name, left_s) for name in stopped}
        told = read_all(asked, timeout_s=left_s()).values if asked else {}
        return tuple(replace(f, reason=told.get(f.index)) for f in state.followers)
    wanted = "follow_stats.indices.index,follow_stats.indices.shards.fatal_exception.reason"
    answer = node.request("GET", "_ccr/stats", {"filter_path": wanted}, timeout_s=left_s())
    return failed(state.followers, answer.body) if answer.status == 200 else state.followers


def failed(known: tuple[Follower, ...], stats: Json) -> tuple[Follower, ...]:
    """The followers with the failures that `_ccr/stats` tells. Pure."""
    reasons: dict[str, str] = {}
    for index in stats.get("follow_stats", {}).get("indices", ()):
        for shard in index.get("shards", ()):
            if "fatal_exception" in shard:
                reasons.setdefault(index["index"], str(shard["fatal_exception"].get("reason"))[:REASON_KEPT])
    return tuple(replace(f, stopped="failed", reason=reasons[f.index]) if f.index in reasons else f for f in known)


def _of_opensearch(node: Node, index: str, left_s: Callable[[], float]) -> Callable[[], str | None]:
    def ask() -> str | None:
        answer = node.request("GET", f"_plugins/_replication/{escape(index)}/_status", timeout_s=left_s())
        reason = answer.body.get("reason") if answer.status == 200 else None
        return str(reason)[:REASON_KEPT] if reason else None

    return ask
