"""How the servers' own schedules of snapshots do: SLM of Elasticsearch, snapshot management of OpenSearch. Pure."""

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

WANTED = (
    "metadata.snapshot_lifecycle.policies.*.invocations_since_last_success,"
    "metadata.snapshot_lifecycle.policies.*.last_*,"
    "metadata.snapshot_lifecycle.policies.*.policy.re*"
)
"""What is read of the cluster state for this; the last are `repository` and `retention`."""
REASON_KEPT = 300
IN_TIME = timedelta(days=2)
"""Elasticsearch deletes once a day (`slm.retention_schedule`)."""
_FAILED = ("FAILED", "TIME_LIMIT_EXCEEDED")
_BARE = re.compile(r"(?:\[[^]]*\] )?\S+")
"""A reason that is one word, or a path: it says nothing without the kind of exception, named as logs name it."""


class Retention(NamedTuple):
    """What a policy of SLM is to delete: good snapshots older than `expires`, but for the newest `least`, and all that
    are more than `most`. None: it has no such rule."""

    policy: str
    repository: str
    expires: timedelta | None
    least: int
    most: int | None = None

    @property
    def params(self) -> dict[str, str | int]:
        """Of `_snapshot/REPOSITORY/*`: its oldest snapshots, one more than it may keep."""
        wanted = "snapshots.snapshot,snapshots.state,snapshots.start_time_in_millis"
        oldest: dict[str, str | int] = {
            "sort": "start_time",
            "order": "asc",
            "size": max(self.least, self.most or 0) + 1,
        }
        return {**oldest, "slm_policy_filter": self.policy, "filter_path": wanted}


def retentions(policies: Json) -> tuple[Retention, ...]:
    """By `metadata.snapshot_lifecycle.policies`. A policy without `retention` deletes nothing."""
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
            # Elasticsearch deletes the last good one too, unless told otherwise: nobody is to hurry it.
            yield Retention(name, policy.get("repository", ""), expires, max(1, wanted.get("min_count") or 0), most)


def undeleted(kept: Retention, snapshots: Sequence[Json], now: datetime, grace: timedelta = IN_TIME) -> str | None:
    """What a policy should have deleted `grace` ago, by the answer for its `params`."""
    good = sorted((s["start_time_in_millis"], s["snapshot"]) for s in snapshots if s.get("state") == "SUCCESS")
    ages = [now - datetime.fromtimestamp(taken_ms / 1000, UTC) for taken_ms, _ in good]
    if kept.expires and len(good) > kept.least and ages[0] >= kept.expires + grace:
        return f"{good[0][1]} is {ages[0].days} d old, and was to go after {kept.expires.days or 1} d"
    if kept.most and len(good) > kept.most and ages[kept.most] >= grace:
        return f"{good[0][1]} is {ages[0].days} d old, and no more than {plural(kept.most, 'snapshot')} were to be kept"
    return None


def schedule(name: str, body: Json) -> SnapshotSchedule:
    """A policy of SLM, by the cluster's state."""
    success, failure = body.get("last_success") or {}, body.get("last_failure") or {}
    good_at, bad_at = success.get("time") or 0, failure.get("time") or 0
    failing = bad_at > good_at
    return SnapshotSchedule(
        name=name,
        # Told since 8.4.
        failures=max(1, body.get("invocations_since_last_success") or 0) if failing else 0,
        last_success_at=datetime.fromtimestamp(good_at / 1000, UTC) if good_at else None,
        error=reason_of(failure.get("details")) if failing else None,
    )


def managed_by_sm(body: Json) -> tuple[SnapshotSchedule, ...]:
    """Those of OpenSearch's `_plugins/_sm/policies/*/_explain`, which tells of the last run of each part alone."""
    found = []
    for policy in sorted(body.get("policies", ()), key=lambda p: str(p["name"])):
        error = _failure(policy.get("creation"))
        undeleted = _failure(policy.get("deletion"))
        found.append(
            SnapshotSchedule(name=policy["name"], failures=int(error is not None), error=error, undeleted=undeleted)
        )
    return tuple(found)


def _failure(part: Json | None) -> str | None:
    last = (part or {}).get("latest_execution") or {}
    if last.get("status") not in _FAILED:
        return None
    info = last.get("info") or {}
    told = [_first_line(info.get(key)) for key in ("message", "cause")]
    return ": ".join(t for t in told if t)[:REASON_KEPT] or "no reason given"


def reason_of(details: str | None) -> str:
    """Why a step of a policy failed: what was thrown, and its last cause, which often says most.

    The details are an exception as JSON, in a text, which newer versions cut off after 1,024 characters.
    """
    try:
        told = list(_causes(json.loads(details or "")))
    except (ValueError, TypeError, AttributeError):
        told = [m[1] for m in re.finditer(r'"reason"\s*:\s*"((?:[^"\\]|\\.)*)', details or "")] or [details or ""]
    lines = [line for line in map(_first_line, told) if line]
    if not lines:
        return "no reason given"
    first, last = lines[0], lines[-1]
    if last in first:
        return first[:REASON_KEPT]
    return f"{first[: REASON_KEPT // 2]}: {last}"[:REASON_KEPT]


def _causes(error: Json | None) -> Iterator[str]:
    while error:
        told, kind = str(error.get("reason") or error.get("message") or ""), str(error.get("type") or "")
        is_bare = kind and _BARE.fullmatch(told)
        yield f"{kind.title().replace('_', '')}: {told}" if is_bare else told or kind
        error = error.get("caused_by")


def _first_line(text: str | None) -> str:
    """OpenSearch puts the time before what it tells."""
    first = next(iter(str(text or "").strip().splitlines()), "")
    return re.sub(r"^\[\d{4}-\S+\]:? *", "", first).rstrip(".")
