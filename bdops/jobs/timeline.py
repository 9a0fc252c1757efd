"""Converts a job's journal to timeline events: who started it and why, what it changed, and how it ended."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Any

from bdops.core.plan import Plan
from bdops.core.shell import quote
from bdops.diagnosis.attributes import PROCESS, SETTING
from bdops.diagnosis.timeline import TimelineEvent
from bdops.jobs.journal import Event

_PAST_TENSE = {"restart": "restarted", "stop": "stopped", "start": "started"}


def job_events(job: str, plan: Plan, events: Sequence[Event], *, is_running: bool) -> Iterator[TimelineEvent]:
    """Yield a job's timeline events. A job that is not running and has no final event was killed."""
    steps = {step.id: step for step in plan.steps}
    announced: dict[tuple[str, str], datetime] = {}
    by, is_open = None, False

    def timeline_event(event: Event, **fields: Any) -> TimelineEvent:
        defaults: dict[str, Any] = {"kind": "job", "subject": plan.cluster, "objects": (plan.command,)}
        return TimelineEvent(at=datetime.fromisoformat(event["at"]), by=by, job=job, **(defaults | fields))

    for event in events:
        kind = event["event"]
        if kind == "started":
            what = "resumed" if by else f"began: {plan.reason}" if plan.reason else "began"
            by, is_open = re.sub(r" \(pid \d+\)$", "", event["by"]), True
            yield timeline_event(event, what=what)
        elif kind in ("done", "paused", "aborted"):
            is_open = False
            yield timeline_event(event, what=f"{kind}: {event['why']}" if event.get("why") else kind)
        elif kind == "act_announced":
            announced.setdefault((event["step"], event["act"]), datetime.fromisoformat(event["at"]))
        elif kind == "verified" and event["act"] in _PAST_TENSE:
            step, began = steps[event["step"]], announced.get((event["step"], event["act"]))
            if began and step.instance:  # An action that was not announced was already done.
                subject, what = f"{plan.cluster}/{step.component}", _PAST_TENSE[event["act"]]
                yield timeline_event(
                    event, kind=PROCESS, subject=subject, objects=(step.instance,), what=what, not_before=began
                )
    for event, what in _settings(events):
        subject = f"{plan.cluster}/{event['component']}"
        yield timeline_event(event, kind=SETTING, subject=subject, objects=(event["object"],), what=what)
    if is_open and not is_running:
        yield timeline_event(events[-1], what=f"was killed after this: bdops jobs resume {quote(job)}")


def _settings(events: Sequence[Event]) -> Iterator[tuple[Event, str]]:
    """Return each changed setting once, with its outcome. All changes of one key share a time, so that they merge."""
    outcomes = {"borrowed": "set, and not yet restored", "restored": "set for the job, and restored", "kept": "set"}
    first_at: dict[str, str] = {}
    last: dict[tuple[str, str, str], tuple[Event, str]] = {}
    for event in (e for e in events if e["event"] in outcomes):
        key = (event["component"], event["object"], event["key"])
        override = event if event["event"] == "borrowed" else last[key][0]
        what = f"{event['key']}: {outcomes[event['event']]}"
        if event["event"] == "kept":
            what = f"{event['key']}: {override['previous'] or 'not set'} -> {override['value'] or 'not set'}"
        last[key] = {**override, "at": first_at.setdefault(event["key"], event["at"])}, what
    return iter(last.values())
