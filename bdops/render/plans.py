"""Renders a job's plan as a report."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import Any

from bdops.core.gate import Reason, describe
from bdops.core.loss import describe_amount, describe_loss
from bdops.core.plan import COMMAND, GATE, SERVICE_ACTIONS, Plan, Step
from bdops.core.report import Column, Report, Table
from bdops.core.restart_command import shown_actions
from bdops.core.review import Review
from bdops.core.step_arguments import from_json
from bdops.core.units import format_duration, format_list, plural

_STEP_COLUMNS = (
    Column("wave"), Column("step", wide=True), Column("name"), Column("role"), Column("acts", "actions"),
    Column("note"),
)  # fmt: skip


def plan_report(
    plan: Plan,
    *,
    waits: Sequence[Reason] = (),
    accepted: Sequence[Reason] = (),
    paused: Sequence[str] = (),
    headline: bool = False,
) -> Report:
    """Return a plan's waves and losses, with its consequences, accepted risks, waits and the cluster's paused jobs.

    With `headline`, the report begins with what changes, what is at risk, and how long it takes.
    """
    facts: dict[str, Any] = {"command": plan.command, "cluster": plan.cluster}
    if headline and plan.steps:
        facts = _headline(plan, accepted)
    elif plan.consequences:
        facts["consequences"] = "; ".join(plan.consequences)
    if plan.reason:
        facts["reason"] = plan.reason
    if accepted:
        facts["accepted"] = "; ".join(map(describe, accepted))
    if waits:
        facts["must pass first"] = "; ".join(map(describe, waits))
    if paused:
        facts["paused jobs"] = "; ".join(paused) + ". Use `bdops jobs resume JOB` or `bdops jobs abort JOB`"
    facts |= {"_digest": plan.digest, "_consequences": list(plan.consequences)}
    if not plan.losses:
        facts["_losses"] = []
    size = f"{plural(len(plan.steps), 'step')} in {plural(len(plan.waves), 'wave')}"
    return Report(
        summary=size if plan.steps else "nothing to do",
        facts=facts,
        tables=(_waves_table(plan), losses_table(plan)) if plan.losses else (_waves_table(plan),),
    )


def _headline(plan: Plan, accepted: Sequence[Reason]) -> dict[str, Any]:
    review = from_json(plan.review, Review)
    seconds, basis = expected_duration(review)
    overridden = [f"{rule} is overridden" for rule in dict.fromkeys(reason.rule for reason in accepted)]
    return {
        "changes": f"{plan.command} on {plan.cluster}: {_changes(plan.steps)}",
        "at risk": "; ".join((*overridden, *_data_risks(plan, review), *plan.consequences)),
        "duration": f"unknown ({basis})" if seconds is None else f"about {format_duration(seconds)} ({basis})",
    }


def _changes(steps: Sequence[Step]) -> str:
    """Summarize steps, as in `restart 3 instances` or `2 steps (throttle, move)`."""
    counts = Counter(action for step in steps for action in step.acts if action in SERVICE_ACTIONS)
    parts = [f"{action} {plural(count, 'instance')}" for action, count in counts.items()]
    if others := [step for step in steps if SERVICE_ACTIONS.isdisjoint(step.acts) and step.acts != (GATE,)]:
        actions = (step.operation or action for step in others for action in step.acts if action != GATE)
        parts.append(f"{plural(len(others), 'step')} ({format_list(dict.fromkeys(actions), 4)})")
    return ", ".join(parts) or "safety checks only"


def _data_risks(plan: Plan, review: Review) -> list[str]:
    losses = [entry.loss for entry in plan.losses]
    if len(losses) == 1:
        return [f"{losses[0].object}: {describe_loss(losses[0])}"]
    if losses:
        permanent = sum(loss.recovery is None for loss in losses)
        return [f"{len(losses)} losses, listed below, of which {permanent} cannot be undone"]
    if review.loss:
        return [review.loss.rstrip(".")]
    if any(COMMAND in step.args for step in plan.steps):
        return ["no measured data loss, but the effects of the command are not measured"]
    if not {"playbook", "host"}.isdisjoint(plan.components):
        # Arbitrary commands and steps that are planned late have no measured losses.
        return ["no measured data loss, but host commands and steps that are planned later are not measured"]
    return ["no data loss is planned"]


def expected_duration(review: Review) -> tuple[float | None, str]:
    """Return a plan's expected seconds, or None if they are unknown, and the basis of the estimate."""
    if review.figures and review.figures.expected_s is not None:
        return max(1.0, review.figures.expected_s), "to copy, at the planner's rate"
    if review.measured_s is not None:
        return review.measured_s, "from earlier jobs"
    return None, "no earlier job has measured it"


def _waves_table(plan: Plan) -> Table:
    rows = [
        {
            "wave": number,
            "step": s.id,
            "name": s.name,
            "role": s.role,
            "acts": " > ".join(shown_actions(s)),
            "note": s.note,
        }
        for number, wave in enumerate(plan.waves, start=1)
        for s in wave
    ]
    title = "Steps (a gate is a safety check)" if any(GATE in step.acts for step in plan.steps) else None
    return Table(name="waves", title=title, columns=_STEP_COLUMNS, rows=rows, empty="", fold="name")


def losses_table(plan: Plan) -> Table:
    """Return what the plan destroys or overwrites. In JSON, an unknown `amount` or a missing `recovery` is null."""
    rows = [
        {
            "step": entry.step,
            "action": entry.action,
            "object": entry.loss.object,
            "kind": entry.loss.kind,
            "amount": entry.loss.amount,
            "unit": entry.loss.unit,
            "recovery": entry.loss.recovery,
            "size": describe_amount(entry.loss),
            "way_back": entry.loss.recovery or "cannot be undone",
        }
        for entry in plan.losses
    ]
    columns = (Column("object"), Column("kind", "will be"), Column("size", "amount"), Column("way_back", "recovery"))
    return Table(name="losses", title="Losses", columns=columns, rows=rows)
