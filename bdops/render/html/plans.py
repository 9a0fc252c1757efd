"""What the page of a plan says, and of a job beside that: real times and proofs, from its journal. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from bdops.core.loss import describe_loss
from bdops.core.plan import GATE, Plan
from bdops.core.review import Review
from bdops.core.units import format_duration

Event = Mapping[str, Any]


@dataclass(slots=True)
class Course:
    """How one step went. `left` and `width` are percent of the job's time. `lines` have a moment, a kind and words."""

    status: str = "not begun"
    began: datetime | None = None
    seconds: float = 0.0
    left: float = 0.0
    width: float = 0.0
    lines: list[tuple[datetime, str, str]] = field(default_factory=list)


def plan_view(plan: Plan, review: Review, rules: Mapping[str, str]) -> dict[str, Any]:
    """The values of the template `plan`. `rules` are those of its components' gates, each with its meaning."""
    figures = review.figures
    if figures and figures.expected_s is not None:
        expected = format_duration(max(1.0, figures.expected_s)), "to copy, at the planner's rate"
    elif review.measured_s is not None:
        expected = format_duration(review.measured_s), "by earlier jobs"
    else:
        expected = "not known", "no earlier job has measured it"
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
    """Each step's `courses` by its id, the `seconds` from the first event to the last, and the gates that `passed`."""
    courses = {step.id: Course() for step in plan.steps}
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


_STATUS = {"step_started": "begun", "step_done": "done", "step_failed": "failed", "reopened": "not begun"}


def _line(event: Event) -> tuple[str, str] | None:
    match event["event"]:
        case "gate_passed":
            before = "" if event["act"] == GATE else f" before {event['act']}"
            accepted = f", with {', '.join(event['accepted'])} accepted" if event.get("accepted") else ""
            return "gate", f"said yes{before}{accepted}"
        case "verified":
            return "verified", event["act"] + (": it was so already" if event.get("already") else "")
        case "said":
            return "said", event["text"]
        case "deferred":
            return "put last", event["why"]
        case "child":
            return "job", event["job"]
        case "step_failed":
            return "failed", event["message"]
        case "log_fetched":
            return "log", "\n".join(event["lines"])
    return None
