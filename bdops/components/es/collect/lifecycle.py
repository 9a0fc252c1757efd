"""How the servers' own management of indices (ILM, ISM) and of snapshots (SLM) stands, by their answers. Pure."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from datetime import UTC, datetime, timedelta
from typing import Any

from bdops.components.es.collect import schedules
from bdops.components.es.collect.schedules import REASON_KEPT, reason_of, schedule
from bdops.components.es.state import Lifecycle, StuckIndex

Json = Mapping[str, Any]

WANTED = (
    f"metadata.lifecycle_operation,metadata.*_lifecycle.operation_mode,{schedules.WANTED},"
    "metadata.indices.*.ilm.*step,metadata.indices.*.ilm.step_*,metadata.indices.*.ilm.action*"
)
"""What is read of the cluster state for this."""
FAILED = "ERROR"
ENDS = frozenset(("allocate", "delete", "downsample", "forcemerge", "migrate", "searchable_snapshot", "shrink"))
"""The actions that end by themselves, unlike `rollover`, which waits until an index is large or old enough."""
LONG = timedelta(days=1)
"""After so long at one of them something is wrong (Elasticsearch's own `IlmHealthIndicatorService`)."""
ROLLS_OVER = "attempt-rollover"
"""The step of ILM that comes once an index is large or old enough. It takes moments."""
FOR_SNAPSHOT = "wait_for_snapshot"
_LONG_FOR_SNAPSHOT = timedelta(days=8)
"""Those of a policy that takes one a week come in time."""


def lifecycle(metadata: Json, now_at: datetime | None = None) -> Lifecycle:
    """Since 8.7 both modes are in one place, and those in the old ones may be outdated (LifecycleOperationMetadata)."""
    indices = metadata.get("indices", {})
    now = metadata.get("lifecycle_operation", {})
    snapshots = metadata.get("snapshot_lifecycle", {})
    return Lifecycle(
        indices=now.get("ilm_operation_mode") or metadata.get("index_lifecycle", {}).get("operation_mode"),
        snapshots=now.get("slm_operation_mode") or snapshots.get("operation_mode"),
        schedules=tuple(schedule(name, body) for name, body in sorted(snapshots.get("policies", {}).items())),
        stuck=tuple(_stuck(indices, now_at or datetime.now(UTC))),
        left_out=left_out({n: (i.get("settings") or {}).get("index.lifecycle.name") for n, i in indices.items()}),
    )


def left_out(policies: Mapping[str, str | None]) -> tuple[str, ...]:
    """The indices without a policy, though the newest one of their series (`logs-*`) has one. By index.

    A template gives it to new indices alone, so those that are older are never deleted.
    """
    series: dict[str, list[str]] = defaultdict(list)
    for name in sorted(policies, key=lambda n: [int(number) for number in re.findall(r"\d+", n)]):
        series[re.sub(r"\d+", "#", name)].append(name)
    return tuple(n for names in series.values() if policies[names[-1]] for n in names if not policies[n])


def _stuck(indices: Json, now: datetime) -> Iterator[StuckIndex]:
    """From the part `ilm` of an index's metadata (LifecycleExecutionState), where all values are texts."""
    for name in sorted(indices):
        at = indices[name].get("ilm") or {}
        rolls_over = at.get("step") == ROLLS_OVER
        began_ms = int(at.get("step_time" if rolls_over else "action_time") or 0)
        since = datetime.fromtimestamp(began_ms / 1000, UTC) if began_ms else None
        action = at.get("action", "")
        if at.get("step") == FAILED:
            error = reason_of(at.get("step_info"))
            yield StuckIndex(index=name, action=action, step=at.get("failed_step", ""), error=error, since=since)
        elif at.get("step") != "complete" and since and now - since > (LONG if rolls_over else _may_take(action)):
            told = reason_of(at["step_info"]) if at.get("step_info") else ""
            yield StuckIndex(index=name, action=action, step=at.get("step", ""), since=since, waits_for=told)


def _may_take(action: str) -> timedelta:
    if action == FOR_SNAPSHOT:
        return _LONG_FOR_SNAPSHOT
    return LONG if action in ENDS else timedelta.max


def managed_by_ism(body: Json, now_at: datetime | None = None) -> tuple[StuckIndex, ...]:
    """Those of OpenSearch's `_plugins/_ism/explain/*` that failed, or should long be rolled over."""
    now = now_at or datetime.now(UTC)
    return tuple(
        found
        for name, one in sorted(body.items())
        if isinstance(one, dict) and (found := _failed_ism(name, one) if _has_failed(one) else _overdue(name, one, now))
    )


def policies_of_ism(body: Json) -> dict[str, str | None]:
    """The policy of each index, by the same answer."""
    key = "index.plugins.index_state_management.policy_id"
    old = "index.opendistro.index_state_management.policy_id"
    return {n: one.get(key) or one.get(old) for n, one in body.items() if isinstance(one, dict)}


def _has_failed(one: Json) -> bool:
    """By its marks, or by a cause: while an action is to be tried again only that tells."""
    marked = any((one.get(part) or {}).get("failed") for part in ("action", "retry_info"))
    return marked or bool((one.get("info") or {}).get("cause"))


def _failed_ism(name: str, one: Json) -> StuckIndex:
    action, info = one.get("action") or {}, one.get("info") or {}
    began_ms = action.get("start_time") or 0
    return StuckIndex(
        index=name,
        action=action.get("name", ""),
        step=(one.get("step") or {}).get("name", ""),
        error=str(info.get("cause") or info.get("message") or "no reason given")[:REASON_KEPT],
        since=datetime.fromtimestamp(began_ms / 1000, UTC) if began_ms else None,
    )


_UNITS = {"d": "days", "h": "hours", "m": "minutes", "s": "seconds"}


def _overdue(name: str, one: Json, now: datetime) -> StuckIndex | None:
    """An index that is older than its rollover asks for: that is enough, whatever else it asks for.

    The age that the answer has is the one of the policy's last run, and tells nothing when it runs no more.
    """
    old = ((one.get("info") or {}).get("conditions") or {}).get("min_index_age") or {}
    asked = re.fullmatch(r"([\d.]+)([dhms])", str(old.get("condition", "")))
    if not asked or not old.get("creationDate") or one.get("rolled_over") or one.get("enabled") is False:
        return None
    due = datetime.fromtimestamp(old["creationDate"] / 1000, UTC) + timedelta(**{_UNITS[asked[2]]: float(asked[1])})
    if now - due < LONG:
        return None
    return StuckIndex(index=name, action="rollover", step=(one.get("step") or {}).get("name", ""), since=due)
