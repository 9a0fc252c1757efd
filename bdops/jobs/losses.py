"""The rules for destructive actions, applied to every job: when it is planned, and again before each action."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from bdops.core.gate import GateResult, Permission, Reason, gate_result
from bdops.core.loss import LOSS_GREW, Destroys, Loss, LossQuery, PlannedLoss, describe_amount, describe_loss
from bdops.core.plan import GATE, SERVICE_ACTIONS, SOAK, Plan, Step
from bdops.plugin.driver import Driver


def measure(driver: Driver[Any], action: str, query: LossQuery) -> tuple[Loss, ...]:
    """Return what the action would destroy now. An action without a declaration is a bug, and never runs."""
    effects = driver.effects()
    if action not in effects:
        if action in (GATE, SOAK) or action in SERVICE_ACTIONS:
            return ()
        raise AssertionError(f"the action {action} of {driver.component} does not declare what it destroys")
    effect = effects[action]
    return tuple(effect.measure(query)) if isinstance(effect, Destroys) else ()


def measure_plan(
    drivers: Mapping[str, Driver[Any]], steps: Sequence[Step], accepted: Collection[str]
) -> tuple[PlannedLoss, ...]:
    """Return the losses of all steps."""
    return tuple(
        PlannedLoss(step.id, action, loss)
        for step in steps
        for action in step.acts
        for loss in measure(drivers[step.component], action, LossQuery(step, steps, accepted=accepted))
    )


def evaluate_plan(
    command: str, steps: Sequence[Step], losses: Iterable[PlannedLoss], accepted: Collection[str]
) -> list[tuple[Step, GateResult]]:
    """Return the verdict on each step that has a loss."""
    by_step: dict[str, list[Loss]] = {}
    for planned in losses:
        by_step.setdefault(planned.step, []).append(planned.loss)
    return [
        (step, gate_result((step.name,), unrequested(command, by_step[step.id]), accepted))
        for step in steps
        if step.id in by_step
    ]


def evaluate_action(plan: Plan, step: Step, action: str, losses: Sequence[Loss]) -> GateResult:
    """Return the verdict on an action that is about to run, given its losses as they are now."""
    reasons = unrequested(plan.command, losses)
    # Plans of version 1 list no losses, so there is no amount to compare with.
    if plan.version > 1:
        confirmed = {p.loss.key: p.loss for p in plan.losses if (p.step, p.action) == (step.id, action)}
        reasons += filter(
            None, (_growth(confirmed.get(loss.key), loss) for loss in losses if loss.kind != "terminated")
        )
    return gate_result((step.name,), reasons, plan.accepted)


def unrequested(command: str, losses: Iterable[Loss]) -> list[Reason]:
    """Return a reason to refuse for each permanent loss that the command's name does not announce."""
    words = set() if command.startswith("undo ") else set(command.split())
    return [
        _reason(loss.rule, loss, describe_loss(loss))
        for loss in losses
        if loss.recovery is None and words.isdisjoint(loss.announced_by)
    ]


def limit_to_preview(plan: Plan, previewed: Iterable[Loss]) -> Plan:
    """Return a playbook step's plan with the losses that the operator confirmed in its preview.

    Earlier steps change the cluster. So a loss that was not previewed counts as confirmed if it can be recovered, or
    if it is a snapshot that has expired because the playbook took a newer one.
    """
    by_key = {loss.key: loss for loss in previewed}
    is_prune = "prune" in plan.command.split()
    confirmed = [
        replace(planned, loss=by_key.get(planned.loss.key, planned.loss))
        for planned in plan.losses
        if planned.loss.key in by_key or planned.loss.recovery or is_prune
    ]
    return replace(plan, losses=tuple(confirmed))


def _growth(confirmed: Loss | None, now: Loss) -> Reason | None:
    if confirmed is None:
        return _reason(LOSS_GREW, now, f"{describe_loss(now)}. The plan does not list this loss")
    if confirmed.recovery and now.recovery is None:
        return _reason(LOSS_GREW, now, f"{describe_loss(now)}. The plan listed it as recoverable")
    if now.saved_first or confirmed.amount is None or (now.amount is not None and now.amount <= confirmed.amount):
        return None
    return _reason(LOSS_GREW, now, f"{describe_loss(now)}. The plan listed {describe_amount(confirmed)}")


def _reason(rule: str, loss: Loss, harm: str) -> Reason:
    return Reason(rule=rule, verdict=Permission.REFUSE, objects=(loss.object,), harm=harm, acceptable=True)
