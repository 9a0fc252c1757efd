"""Parses the servers' snapshot schedules: Elasticsearch's SLM, and OpenSearch's snapshot management."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from typing import Any, NamedTuple

from bdops.components.es.state import SnapshotSchedule
from bdops.core.units import parse_duration, plural

Json = Mapping[str, Any]

STATE_FILTER = (
    "metadata.snapshot_lifecycle.policies.*.invocations_since_last_success,"
    "metadata.snapshot_lifecycle.policies.*.last_*,"
    "metadata.snapshot_lifecycle.policies.*.policy.re*"
)
"""The parts of the cluster state that describe SLM. `re*` matches `repository` and `retention`."""
MAX_REASON_CHARS = 300
RETENTION_GRACE = timedelta(days=2)
"""Elasticsearch runs retention once a day (`slm.retention_schedule`)."""
_FAILED = ("FAILED", "TIME_LIMIT_EXCEEDED")
_BARE = re.compile(r"(?:\[[^]]*\] )?\S+")
"""A reason that is a single word or path. It means nothing without the exception's type."""


class Retention(NamedTuple):
    """An SLM policy's retention.

    It deletes successful snapshots older than `expires` except the newest `least`, and all beyond `most`. None disables
    a rule.
    """

    policy: str
    repository: str
    expires: timedelta | None
    least: int
    most: int | None = None

    @property
    def params(self) -> dict[str, str | int]:
        """Return the query for the policy's oldest snapshots, one more than it may keep."""
        wanted = "snapshots.snapshot,snapshots.state,snapshots.start_time_in_millis"
        oldest: dict[str, str | int] = {
            "sort": "start_time",
            "order": "asc",
            "size": max(self.least, self.most or 0) + 1,
        }
        return {**oldest, "slm_policy_filter": self.policy, "filter_path": wanted}


def retentions(policies: Json) -> tuple[Retention, ...]:
    """Parse `metadata.snapshot_lifecycle.policies`. A policy without `retention` deletes nothing."""
    return tuple(_retentions(policies))


def _retentions(policies: Json) -> Iterator[Retention]:
    for name, body in sorted(policies.items()):
        policy = body.get("policy") or {}
        wanted = policy.get("retention") or {}
        expires = None
        with suppress(KeyError, ValueError):
            expires = timedelta(seconds=parse_duration(wanted["expire_after"]))
        most = wanted.get("max_count")
        if expires or most:
            # By default, Elasticsearch also deletes the last successful snapshot. bdops never urges that.
            yield Retention(name, policy.get("repository", ""), expires, max(1, wanted.get("min_count") or 0), most)


def undeleted(
    retention: Retention, snapshots: Sequence[Json], now: datetime, grace: timedelta = RETENTION_GRACE
) -> str | None:
    """Describe a snapshot that the policy should have deleted at least `grace` ago, or return None."""
    good = sorted((s["start_time_in_millis"], s["snapshot"]) for s in snapshots if s.get("state") == "SUCCESS")
    ages = [now - datetime.fromtimestamp(taken_ms / 1000, UTC) for taken_ms, _ in good]
    if retention.expires and len(good) > retention.least and ages[0] >= retention.expires + grace:
        return f"{good[0][1]} is {ages[0].days} d old, but should be deleted after {retention.expires.days or 1} d"
    if retention.most and len(good) > retention.most and ages[retention.most] >= grace:
        return f"{good[0][1]} is {ages[0].days} d old, but at most {plural(retention.most, 'snapshot')} should be kept"
    return None


def schedule(name: str, body: Json) -> SnapshotSchedule:
    """Parse an SLM policy in the cluster state."""
    success, failure = body.get("last_success") or {}, body.get("last_failure") or {}
    good_at, bad_at = success.get("time") or 0, failure.get("time") or 0
    failing = bad_at > good_at
    return SnapshotSchedule(
        name=name,
        # The count is reported since 8.4.
        failures=max(1, body.get("invocations_since_last_success") or 0) if failing else 0,
        last_success_at=datetime.fromtimestamp(good_at / 1000, UTC) if good_at else None,
        error=step_error(failure.get("details")) if failing else None,
    )


def opensearch_schedules(body: Json) -> tuple[SnapshotSchedule, ...]:
    """Parse `_plugins/_sm/policies/*/_explain`, which only reports the last creation and deletion."""
    schedules = []
    for policy in sorted(body.get("policies", ()), key=lambda p: str(p["name"])):
        error = _failure(policy.get("creation"))
        undeleted = _failure(policy.get("deletion"))
        schedules.append(
            SnapshotSchedule(name=policy["name"], failures=int(error is not None), error=error, undeleted=undeleted)
        )
    return tuple(schedules)


def _failure(part: Json | None) -> str | None:
    last = (part or {}).get("latest_execution") or {}
    if last.get("status") not in _FAILED:
        return None
    info = last.get("info") or {}
    messages = [_first_line(info.get(key)) for key in ("message", "cause")]
    return ": ".join(t for t in messages if t)[:MAX_REASON_CHARS] or "no reason given"


def step_error(details: str | None) -> str:
    """Return a failed step's exception and its root cause.

    The details are an exception as a JSON string, which newer versions truncate after 1,024 characters.
    """
    try:
        messages = list(_causes(json.loads(details or "")))
    except (ValueError, TypeError, AttributeError):
        messages = [m[1] for m in re.finditer(r'"reason"\s*:\s*"((?:[^"\\]|\\.)*)', details or "")] or [details or ""]
    lines = [line for line in map(_first_line, messages) if line]
    if not lines:
        return "no reason given"
    first, last = lines[0], lines[-1]
    if last in first:
        return first[:MAX_REASON_CHARS]
    return f"{first[: MAX_REASON_CHARS // 2]}: {last}"[:MAX_REASON_CHARS]


def _causes(error: Json | None) -> Iterator[str]:
    while error:
        message, kind = str(error.get("reason") or error.get("message") or ""), str(error.get("type") or "")
        is_bare = kind and _BARE.fullmatch(message)
        yield f"{kind.title().replace('_', '')}: {message}" if is_bare else message or kind
        error = error.get("caused_by")


def _first_line(text: str | None) -> str:
    """Return the first line, without the timestamp that OpenSearch puts before it."""
    first = next(iter(str(text or "").strip().splitlines()), "")
    return re.sub(r"^\[\d{4}-\S+\]:? *", "", first).rstrip(".")
