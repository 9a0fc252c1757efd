"""An undo reverts only what its job did."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest

from bdops.core.plan import GATE, Step
from bdops.jobs.state import JobState, StepState
from bdops.jobs.undo import steps_to_undo


@pytest.mark.parametrize(
    ("actions", "attempts", "done", "is_undone"),
    [
        pytest.param((GATE, "drain"), {}, False, False, id="stopped at its gate"),
        pytest.param((GATE, "drain"), {}, True, False, id="found done"),
        pytest.param((GATE, "drain"), {"drain": 1}, True, True, id="done"),
        pytest.param(("drain", "undrain", "restart"), {"drain": 1}, False, True, id="half a restart"),
        pytest.param(("drain", "undrain", "restart"), {"drain": 1}, True, False, id="a whole restart"),
    ],
)
def test_which_steps_are_undone(
    actions: tuple[str, ...], attempts: dict[str, int], done: bool, is_undone: bool
) -> None:
    plan: Any = SimpleNamespace(steps=[Step(id="1", component="yarn", name="node1", acts=actions)])
    state = JobState(steps={"1": StepState(started=True, attempts=attempts, done=done)})
    assert bool(steps_to_undo(plan, state)) == is_undone


def test_the_stop_of_a_server_that_exited_on_its_own_is_undone() -> None:
    plan: Any = SimpleNamespace(steps=[Step(id="1", component="yarn", name="n", instance="n", acts=("stop",))])
    assert steps_to_undo(plan, JobState(stopped={"n"})) == plan.steps
