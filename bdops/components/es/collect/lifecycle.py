"""Parses the state of index lifecycle management (ILM, ISM) and snapshot lifecycle management (SLM)."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from datetime import UTC, datetime, timedelta
from typing import Any

from bdops.components.es.collect import schedules
from bdops.components.es.collect.schedules import MAX_REASON_CHARS, schedule, step_error
from bdops.components.es.state import Lifecycle, StuckIndex

Json = Mapping[str, Any]

STATE_FILTER = (
    f"metadata.lifecycle_operation,metadata.*_lifecycle.operation_mode,{schedules.STATE_FILTER},"
    "metadata.indices.*.ilm.*step,metadata.indices.*.ilm.step_*,metadata.indices.*.ilm.action*"
)
"""The parts of the cluster state that describe lifecycle management."""
FAILED = "ERROR"
FINITE_ACTIONS = frozenset(
    ("allocate", "delete", "downsample", "forcemerge", "migrate", "searchable_snapshot", "shrink")
)
"""The actions that should finish on their own. `rollover` waits until an index is large or old enough."""
STUCK_AFTER = timedelta(days=1)
"""An action counts as stuck after this long, as in Elasticsearch's `IlmHealthIndicatorService`."""
ROLLOVER_STEP = "attempt-rollover"
"""The ILM step that runs once an index is large or old enough. It normally takes moments."""
WAIT_FOR_SNAPSHOT = "wait_for_snapshot"
_LONG_FOR_SNAPSHOT = timedelta(days=8)
"""This allows for a weekly snapshot policy."""


def lifecycle(metadata: Json, now_at: datetime | None = None) -> Lifecycle:
    """Parse the metadata. Since 8.7, `lifecycle_operation` has both modes, and the older fields may be stale."""
    indices = metadata.get("indices", {})
    now = metadata.get("lifecycle_operation", {})
    snapshots = metadata.get("snapshot_lifecycle", {})
    return Lifecycle(
        indices=now.get("ilm_operation_mode") or metadata.get("index_lifecycle", {}).get("operation_mode"),
        snapshots=now.get("slm_operation_mode") or snapshots.get("operation_mode"),
        schedules=tuple(schedule(name, body) for name, body in sorted(snapshots.get("policies", {}).items())),
        stuck=tuple(_stuck(indices, now_at or datetime.now(UTC))),
        left_out=unmanaged_indices(
            {n: (i.get("settings") or {}).get("index.lifecycle.name") for n, i in indices.items()}
        ),
    )


def unmanaged_indices(policies: Mapping[str, str | None]) -> tuple[str, ...]:
    """Return the indices without a policy whose series' newest index has one.

    A template only applies to new indices, so the older ones are never deleted.
    """
    series: dict[str, list[str]] = defaultdict(list)
    for name in sorted(policies, key=lambda n: [int(number) for number in re.findall(r"\d+", n)]):
        series[re.sub(r"\d+", "#", name)].append(name)
    return tuple(n for names in series.values() if policies[names[-1]] for n in names if not policies[n])


def _stuck(indices: Json, now: datetime) -> Iterator[StuckIndex]:
    """Parse each index's `ilm` metadata (`LifecycleExecutionState`), whose values are all strings."""
    for name in sorted(indices):
        execution = indices[name].get("ilm") or {}
        rolls_over = execution.get("step") == ROLLOVER_STEP
        began_ms = int(execution.get("step_time" if rolls_over else "action_time") or 0)
        since = datetime.fromtimestamp(began_ms / 1000, UTC) if began_ms else None
        action = execution.get("action", "")
        if execution.get("step") == FAILED:
            error = step_error(execution.get("step_info"))
            yield StuckIndex(index=name, action=action, step=execution.get("failed_step", ""), error=error, since=since)
        elif (
            execution.get("step") != "complete"
            and since
            and now - since > (STUCK_AFTER if rolls_over else _time_limit(action))
        ):
            message = step_error(execution["step_info"]) if execution.get("step_info") else ""
            yield StuckIndex(index=name, action=action, step=execution.get("step", ""), since=since, waits_for=message)


def _time_limit(action: str) -> timedelta:
    if action == WAIT_FOR_SNAPSHOT:
        return _LONG_FOR_SNAPSHOT
    return STUCK_AFTER if action in FINITE_ACTIONS else timedelta.max


def stuck_in_ism(body: Json, now_at: datetime | None = None) -> tuple[StuckIndex, ...]:
    """Return the indices in `_plugins/_ism/explain/*` that failed, or whose rollover is long overdue."""
    now = now_at or datetime.now(UTC)
    return tuple(
        stuck
        for name, explanation in sorted(body.items())
        if isinstance(explanation, dict)
        and (stuck := _failed_ism(name, explanation) if _has_failed(explanation) else _overdue(name, explanation, now))
    )


def ism_policies(body: Json) -> dict[str, str | None]:
    """Return each index's policy from `_plugins/_ism/explain/*`."""
    key = "index.plugins.index_state_management.policy_id"
    old = "index.opendistro.index_state_management.policy_id"
    return {
        n: explanation.get(key) or explanation.get(old)
        for n, explanation in body.items()
        if isinstance(explanation, dict)
    }


def _has_failed(explanation: Json) -> bool:
    """Return whether ISM reports a failure. While a retry is pending, only the `cause` shows it."""
    marked = any((explanation.get(part) or {}).get("failed") for part in ("action", "retry_info"))
    return marked or bool((explanation.get("info") or {}).get("cause"))


def _failed_ism(name: str, explanation: Json) -> StuckIndex:
    action, info = explanation.get("action") or {}, explanation.get("info") or {}
    began_ms = action.get("start_time") or 0
    return StuckIndex(
        index=name,
        action=action.get("name", ""),
        step=(explanation.get("step") or {}).get("name", ""),
        error=str(info.get("cause") or info.get("message") or "no reason given")[:MAX_REASON_CHARS],
        since=datetime.fromtimestamp(began_ms / 1000, UTC) if began_ms else None,
    )


_UNITS = {"d": "days", "h": "hours", "m": "minutes", "s": "seconds"}


def _overdue(name: str, explanation: Json, now: datetime) -> StuckIndex | None:
    """Return the index if it is well past its rollover age, which is a sufficient condition for a rollover.

    The response's own age field dates from the policy's last run, so it is useless if the policy no longer runs.
    """
    old = ((explanation.get("info") or {}).get("conditions") or {}).get("min_index_age") or {}
    condition = re.fullmatch(r"([\d.]+)([dhms])", str(old.get("condition", "")))
    if (
        not condition
        or not old.get("creationDate")
        or explanation.get("rolled_over")
        or explanation.get("enabled") is False
    ):
        return None
    due = datetime.fromtimestamp(old["creationDate"] / 1000, UTC) + timedelta(
        **{_UNITS[condition[2]]: float(condition[1])}
    )
    if now - due < STUCK_AFTER:
        return None
    return StuckIndex(index=name, action="rollover", step=(explanation.get("step") or {}).get("name", ""), since=due)
