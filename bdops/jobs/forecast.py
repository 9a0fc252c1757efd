"""Forecasts a job's remaining time from its own finished steps, or else from earlier jobs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import takewhile
from statistics import median

from bdops.core.plan import SOAK, Plan, Step
from bdops.jobs.state import JobState

UNMEASURED_S = 120.0
"""The assumed duration of a kind of step that has never run."""

MARGIN = 1.3
"""A wave starts only if its forecast times this factor fits the window."""

Kind = tuple[str, str]
"""The component and role of a step. A cluster-wide step has its actions in place of the role."""


def kind(step: Step) -> Kind:
    if step.instance:
        return step.component, step.role
    return step.component, step.operation or " ".join(step.acts)


def measured(steps: Sequence[Step], state: JobState) -> dict[Kind, list[float]]:
    """Return the durations of the finished steps by kind."""
    durations: dict[Kind, list[float]] = {}
    for step in steps:
        seconds = state.step(step.id).seconds
        if seconds is not None:
            durations.setdefault(kind(step), []).append(seconds)
    return durations


def wave_s(wave: Sequence[Step], current: Mapping[Kind, list[float]], history: Mapping[Kind, list[float]]) -> float:
    """Return a wave's duration, which is that of its slowest step."""
    return max((_step_s(step, current, history) for step in wave), default=0.0)


def needed_s(wave: Sequence[Step], current: Mapping[Kind, list[float]], history: Mapping[Kind, list[float]]) -> float:
    """Return the time that must be left in the window to start a wave. Steps that can pause need none."""
    return wave_s([step for step in wave if not step.pauses], current, history) * MARGIN


def first_unit(waves: Sequence[Sequence[Step]]) -> list[Sequence[Step]]:
    """Return the first wave, with the following waves of its batch. A window must have time for all of them."""
    batch = waves[0][0].batch
    return list(takewhile(lambda wave: wave[0].batch == batch, waves)) if batch else [waves[0]]


def unit_needed_s(
    unit: Sequence[Sequence[Step]], current: Mapping[Kind, list[float]], history: Mapping[Kind, list[float]]
) -> float:
    return sum(needed_s(wave, current, history) for wave in unit)


def fitting(plan: Plan, history: Mapping[Kind, list[float]], window_s: float) -> int:
    """Return how many of the plan's waves will start within a window."""
    for number, wave in enumerate(plan.waves):
        is_inside_batch = number > 0 and wave[0].batch and wave[0].batch == plan.waves[number - 1][0].batch
        if not is_inside_batch and unit_needed_s(first_unit(plan.waves[number:]), {}, history) > window_s:
            return number
        window_s -= wave_s(wave, {}, history)
    return len(plan.waves)


def rest_s(plan: Plan, state: JobState, history: Mapping[Kind, list[float]]) -> float:
    """Return the expected duration of the plan's remaining steps."""
    current = measured(plan.steps, state)
    waves = ([s for s in state.counted(wave) if not state.step(s.id).done] for wave in plan.waves)
    return sum(wave_s(steps, current, history) for steps in waves)


def measured_s(
    step_kind: Kind, current: Mapping[Kind, list[float]], history: Mapping[Kind, list[float]]
) -> float | None:
    """Return the median duration of a kind of step, or None if it was never measured."""
    seconds = current.get(step_kind) or history.get(step_kind)
    return median(seconds) if seconds else None


def _step_s(step: Step, current: Mapping[Kind, list[float]], history: Mapping[Kind, list[float]]) -> float:
    if SOAK in step.acts:
        return float(step.args["seconds"])
    seconds = measured_s(kind(step), current, history)
    return UNMEASURED_S if seconds is None else seconds
