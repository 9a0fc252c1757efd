"""How long the rest of a job will take, from what was measured: this job's steps first, else those of earlier jobs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from statistics import median

from bdops.core.plan import Plan, Step
from bdops.jobs.state import JobState

UNMEASURED_S = 120.0
"""For a step of a kind that was never carried out."""

MARGIN = 1.3
"""A wave is begun only when this many times its forecast fits into the window."""

Kind = tuple[str, str]
"""Component and role; of what is about no instance what it does: a restore takes longer than a snapshot."""


def kind(step: Step) -> Kind:
    if step.instance:
        return step.component, step.role
    return step.component, step.operation or " ".join(step.acts)


def measured(steps: Sequence[Step], state: JobState) -> dict[Kind, list[float]]:
    """The seconds that each kind's finished steps took."""
    found: dict[Kind, list[float]] = {}
    for step in steps:
        seconds = state.step(step.id).seconds
        if seconds is not None:
            found.setdefault(kind(step), []).append(seconds)
    return found


def wave_s(wave: Sequence[Step], here: Mapping[Kind, list[float]], before: Mapping[Kind, list[float]]) -> float:
    """A wave takes as long as its slowest step."""
    return max((_step_s(step, here, before) for step in wave), default=0.0)


def needed_s(wave: Sequence[Step], here: Mapping[Kind, list[float]], before: Mapping[Kind, list[float]]) -> float:
    """How much of a window must be left for a wave to be begun: nothing for steps that can pause at any moment."""
    return wave_s([step for step in wave if not step.pauses], here, before) * MARGIN


def fitting(plan: Plan, before: Mapping[Kind, list[float]], window_s: float) -> int:
    """How many of the plan's waves will be begun in a window, by the rule that pauses the job at its end."""
    for number, wave in enumerate(plan.waves):
        if needed_s(wave, {}, before) > window_s:
            return number
        window_s -= wave_s(wave, {}, before)
    return len(plan.waves)


def rest_s(plan: Plan, state: JobState, before: Mapping[Kind, list[float]]) -> float:
    """What is left of a plan, one wave after the other; each takes as long as the slowest kind of step left in it."""
    here = measured(plan.steps, state)
    waves = ([s for s in state.counted(wave) if not state.step(s.id).done] for wave in plan.waves)
    return sum(wave_s(steps, here, before) for steps in waves)


def measured_s(of: Kind, here: Mapping[Kind, list[float]], before: Mapping[Kind, list[float]]) -> float | None:
    """What a step of this kind usually takes; None when none was measured."""
    seconds = here.get(of) or before.get(of)
    return median(seconds) if seconds else None


def _step_s(step: Step, here: Mapping[Kind, list[float]], before: Mapping[Kind, list[float]]) -> float:
    seconds = measured_s(kind(step), here, before)
    return UNMEASURED_S if seconds is None else seconds
