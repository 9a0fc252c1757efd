"""What a job adds to the time line: who began it and why, what it restarted and set, and how it ended."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Any

from bdops.core.plan import Plan
from bdops.core.shell import quote
from bdops.diagnosis.timeline import TimelineEvent
from bdops.jobs.journal import Event
from bdops.plugin.changes import PROCESS, SETTING

_SERVICE_ACTS = {"restart": "restarted", "stop": "stopped", "start": "started"}


def job_events(job: str, plan: Plan, events: Sequence[Event], *, is_running: bool) -> Iterator[TimelineEvent]:
    """The happenings of one journal. Pure. A job whose journal has no end, and that does not run, was killed."""
    steps = {step.id: step for step in plan.steps}
    announced: dict[tuple[str, str], datetime] = {}
    by, is_open = None, False

    def happening(event: Event, **fields: Any) -> TimelineEvent:
        usual: dict[str, Any] = {"kind": "job", "subject": plan.cluster, "objects": (plan.command,)}
        return TimelineEvent(at=datetime.fromisoformat(event["at"]), by=by, job=job, **(usual | fields))

    for event in events:
        kind = event["event"]
        if kind == "started":
            what = "resumed" if by else f"began: {plan.reason}" if plan.reason else "began"
            by, is_open = re.sub(r" \(pid \d+\)$", "", event["by"]), True
            yield happening(event, what=what)
        elif kind in ("done", "paused", "aborted"):
            is_open = False
            yield happening(event, what=f"{kind}: {event['why']}" if event.get("why") else kind)
        elif kind == "act_announced":
            announced.setdefault((event["step"], event["act"]), datetime.fromisoformat(event["at"]))
        elif kind == "verified" and event["act"] in _SERVICE_ACTS:
            step, began = steps[event["step"]], announced.get((event["step"], event["act"]))
            if began and step.instance:  # what was not announced was so already
                subject, what = f"{plan.cluster}/{step.component}", _SERVICE_ACTS[event["act"]]
                yield happening(
                    event, kind=PROCESS, subject=subject, objects=(step.instance,), what=what, not_before=began
                )
    for event, what in _settings(events):
        subject = f"{plan.cluster}/{event['component']}"
        yield happening(event, kind=SETTING, subject=subject, objects=(event["object"],), what=what)
    if is_open and not is_running:
        yield happening(events[-1], what=f"was killed after this: bdops jobs resume {quote(job)}")


def _settings(events: Sequence[Event]) -> Iterator[tuple[Event, str]]:
    """Each setting once, with what became of it. All of one key have the time of the first, so that they fold."""
    fates = {"borrowed": "set, and not put back yet", "restored": "set for the job, and put back", "kept": "set"}
    first_at: dict[str, str] = {}
    last: dict[tuple[str, str, str], tuple[Event, str]] = {}
    for event in (e for e in events if e["event"] in fates):
        key = (event["component"], event["object"], event["key"])
        borrowed = event if event["event"] == "borrowed" else last[key][0]
        what = f"{event['key']}: {fates[event['event']]}"
        if event["event"] == "kept":
            what = f"{event['key']}: {borrowed['previous'] or 'not set'} -> {borrowed['value'] or 'not set'}"
        last[key] = {**borrowed, "at": first_at.setdefault(event["key"], event["at"])}, what
    return iter(last.values())
