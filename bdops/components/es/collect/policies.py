"""Queries the lifecycle details that the cluster state does not contain."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial

from bdops.collect.parallel import read_all
from bdops.components.es.client.http import Node
from bdops.components.es.client.names import escape
from bdops.components.es.collect.lifecycle import ism_policies, stuck_in_ism, unmanaged_indices
from bdops.components.es.collect.parse import ClusterState
from bdops.components.es.collect.schedules import Json, Retention, opensearch_schedules, undeleted
from bdops.components.es.state import Lifecycle, SnapshotSchedule
from bdops.errors import NotAuthorised

ISM_PAGE_SIZE = 1000
"""The page size for ISM's explain API, whose default is 20."""
MAX_SLM_POLICIES = 20
"""The limit of policies whose oldest snapshots are queried. They run concurrently, in case a repository is slow."""

LeftS = Callable[[], float]


def ism_lifecycle(node: Node, state: ClusterState | None, left_s: LeftS) -> tuple[Lifecycle, ...]:
    """Return OpenSearch's stuck and unmanaged indices, or nothing if ISM is not available."""
    if state and state.lifecycle.indices:
        return ()
    for path in ("_plugins/_ism/explain/*", "_opendistro/_ism/explain/*"):
        with suppress(NotAuthorised):
            response = node.request("GET", path, {"size": ISM_PAGE_SIZE}, timeout_s=left_s())
            if response.status == 200 and isinstance(response.body, dict):
                known = ism_policies(response.body)
                # Indices beyond the first page would look unmanaged.
                complete = sum(map(bool, known.values())) < ISM_PAGE_SIZE
                return (
                    Lifecycle(stuck=stuck_in_ism(response.body), left_out=unmanaged_indices(known) if complete else ()),
                )
    return ()


def snapshot_schedules(node: Node, state: ClusterState | None, left_s: LeftS) -> tuple[SnapshotSchedule, ...]:
    """Return the snapshot policies, with the snapshots that their retention should have deleted."""
    if state is None:
        return ()
    if state.lifecycle.indices or state.lifecycle.snapshots:
        retention = {r.policy: r for r in state.retentions[:MAX_SLM_POLICIES]}
        requests = {name: partial(_oldest, node, r, left_s) for name, r in retention.items()}
        oldest = read_all(requests, timeout_s=left_s()).values if requests else {}
        return tuple(_with_retention(s, retention.get(s.name), oldest.get(s.name)) for s in state.lifecycle.schedules)
    response = node.request("GET", "_plugins/_sm/policies/*/_explain", timeout_s=left_s())
    return opensearch_schedules(response.body) if response.status == 200 and isinstance(response.body, dict) else ()


def _with_retention(
    schedule: SnapshotSchedule, retention: Retention | None, oldest: Sequence[Json] | None
) -> SnapshotSchedule:
    if retention is None or oldest is None:
        return schedule
    now = datetime.now(UTC)
    due = undeleted(retention, oldest, now, grace=timedelta()) is not None
    return replace(schedule, undeleted=undeleted(retention, oldest, now), due=due)


def _oldest(node: Node, retention: Retention, left_s: LeftS) -> Sequence[Json] | None:
    """Return a policy's oldest snapshots, or None if the repository is unreadable.

    Versions before 7.16 also give None: they cannot filter snapshots, and reading all of them would cost too much.
    """
    response = node.request("GET", f"_snapshot/{escape(retention.repository)}/*", retention.params, timeout_s=left_s())
    return tuple(response.body.get("snapshots", ())) if response.status == 200 else None
