"""Asks a cluster how the policies of indices and snapshots do, as far as its state does not tell."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial

from bdops.collect.parallel import read_all
from bdops.components.es.client.http import Node
from bdops.components.es.client.names import escape
from bdops.components.es.collect.lifecycle import left_out, managed_by_ism, policies_of_ism
from bdops.components.es.collect.parse import ClusterState
from bdops.components.es.collect.schedules import Json, Retention, managed_by_sm, undeleted
from bdops.components.es.state import Lifecycle, SnapshotSchedule
from bdops.errors import NotAuthorised

ISM_ASKED = 1000
"""Indices of which OpenSearch's policies are asked about: it pages by 20 else."""
SLM_ASKED = 20
"""Policies of which the oldest snapshots are asked for, at the same time: a slow repository holds up no other."""

LeftS = Callable[[], float]


def lifecycle_of_ism(node: Node, state: ClusterState | None, left_s: LeftS) -> tuple[Lifecycle, ...]:
    """What OpenSearch's policies failed at, and left out; nothing where they do not tell. Elasticsearch has its own."""
    if state and state.lifecycle.indices:
        return ()
    for path in ("_plugins/_ism/explain/*", "_opendistro/_ism/explain/*"):
        with suppress(NotAuthorised):
            answer = node.request("GET", path, {"size": ISM_ASKED}, timeout_s=left_s())
            if answer.status == 200 and isinstance(answer.body, dict):
                known = policies_of_ism(answer.body)
                # Of those beyond the ones that were asked about it is not told.
                whole = sum(map(bool, known.values())) < ISM_ASKED
                return (Lifecycle(stuck=managed_by_ism(answer.body), left_out=left_out(known) if whole else ()),)
    return ()


def snapshot_schedules(node: Node, state: ClusterState | None, left_s: LeftS) -> tuple[SnapshotSchedule, ...]:
    """The policies that take snapshots, with what they should have deleted."""
    if state is None:
        return ()
    if state.lifecycle.indices or state.lifecycle.snapshots:
        kept = {r.policy: r for r in state.retentions[:SLM_ASKED]}
        asked = {name: partial(_oldest, node, r, left_s) for name, r in kept.items()}
        oldest = read_all(asked, timeout_s=left_s()).values if asked else {}
        return tuple(_judged(s, kept.get(s.name), oldest.get(s.name)) for s in state.lifecycle.schedules)
    answer = node.request("GET", "_plugins/_sm/policies/*/_explain", timeout_s=left_s())
    return managed_by_sm(answer.body) if answer.status == 200 and isinstance(answer.body, dict) else ()


def _judged(schedule: SnapshotSchedule, kept: Retention | None, oldest: Sequence[Json] | None) -> SnapshotSchedule:
    if kept is None or oldest is None:
        return schedule
    now = datetime.now(UTC)
    due = undeleted(kept, oldest, now, grace=timedelta()) is not None
    return replace(schedule, undeleted=undeleted(kept, oldest, now), due=due)


def _oldest(node: Node, kept: Retention, left_s: LeftS) -> Sequence[Json] | None:
    """None where the repository cannot be read (ES_BACKUP_FAILED says so), and before Elasticsearch 7.16: it
    cannot choose snapshots, and to read them all with each check would cost too much."""
    answer = node.request("GET", f"_snapshot/{escape(kept.repository)}/*", kept.params, timeout_s=left_s())
    return tuple(answer.body.get("snapshots", ())) if answer.status == 200 else None
