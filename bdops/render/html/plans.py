"""Computes the values of the plan page, and for a job also its times and verifications from the journal."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from bdops.core.loss import describe_loss
from bdops.core.plan import GATE, Plan
from bdops.core.review import Review
from bdops.core.units import format_duration
from bdops.render.plans import expected_duration

Event = Mapping[str, Any]


@dataclass(slots=True)
class StepHistory:
    """A step's history.

    `left` and `width` are percentages of the job's duration. Each line has a time, kind and text.
    """

    status: str = "not started"
    began: datetime | None = None
    seconds: float = 0.0
    left: float = 0.0
    width: float = 0.0
    lines: list[tuple[datetime, str, str]] = field(default_factory=list)


def plan_view(plan: Plan, review: Review, rules: Mapping[str, str]) -> dict[str, Any]:
    """Return the values for the `plan` template. `rules` describes the gate rules of the plan's components."""
    figures = review.figures
    seconds, basis = expected_duration(review)
    expected = "unknown" if seconds is None else format_duration(seconds), basis
    return {
        "plan": plan,
        "digest": plan.digest,
        "review": review,
        "figures": figures,
        "expected": expected,
        "consequences": (*plan.consequences, *review.consequences),
        "losses": [(entry.loss.object, describe_loss(entry.loss)) for entry in plan.losses],
        "gated": sum(GATE in step.acts or step.last_gated >= 0 for step in plan.steps),
        "risks": list(dict.fromkeys((*plan.accepted, *(reason.rule for reason in review.accepted)))),
        "rules": rules,
    }


def job_view(plan: Plan, events: Sequence[Event]) -> dict[str, Any]:
    """Return a job's values for the `plan` template: each step's history, the total time, and the passed gates."""
    courses = {step.id: StepHistory() for step in plan.steps}
    moments = [datetime.fromisoformat(event["at"]) for event in events]
    seconds = (moments[-1] - moments[0]).total_seconds() if moments else 0.0
    for at, event in zip(moments, events, strict=True):
        course = courses.get(event.get("step", ""))
        if course is None:
            continue
        course.began = course.began or at
        course.seconds = max(0.0, (at - course.began).total_seconds())
        course.status = _STATUS.get(event["event"], course.status)
        if seconds > 0:
            course.width = min(100.0, max(0.6, round(100 * course.seconds / seconds, 2)))
            left = round(100 * (course.began - moments[0]).total_seconds() / seconds, 2)
            course.left = max(0.0, min(left, 100 - course.width))
        if line := _line(event):
            course.lines.append((at, *line))
    passed = [event for event in events if event["event"] == "gate_passed"]
    return {
        "courses": courses,
        "failed": [step for step in plan.steps if courses[step.id].status == "failed"],
        "seconds": seconds,
        "passed": len(passed),
        "overridden": sorted({rule for event in passed for rule in event.get("accepted", ())}),
        "kept": {(event["object"], event["key"]) for event in events if event["event"] == "kept"},
        "runs": [event for event in events if event["event"] in ("started", "paused", "aborted", "done")],
    }


_STATUS = {"step_started": "begun", "step_done": "done", "step_failed": "failed", "reopened": "not started"}


def _line(event: Event) -> tuple[str, str] | None:
    match event["event"]:
        case "gate_passed":
            before = "" if event["act"] == GATE else f" before {event['act']}"
            accepted = f", with {', '.join(event['accepted'])} accepted" if event.get("accepted") else ""
            return "safety check", f"passed{before}{accepted}"
        case "verified":
            return "verified", event["act"] + (": already done" if event.get("already") else "")
        case "said":
            return "note", event["text"]
        case "deferred":
            return "deferred", event["why"]
        case "child":
            return "job", event["job"]
        case "step_failed":
            return "failed", event["message"]
        case "log_fetched":
            return "log", "\n".join(event["lines"])
    return None
