"""Steps that do not need each other: one broken table must not hold up all others. See core.plan.INDEPENDENT."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from bdops.core.gate import GateResult, Permission, gate_result
from bdops.core.plan import GATE, Step
from bdops.errors import BdopsError
from bdops.jobs.state import JobState
from bdops.plugin.driver import Driver

MOST_OF_GROUP = 3
"""After so many failures in a row, the rest of a group is not tried in this run."""
MOST_GROUPS = 10
"""So many groups that fail in a row have a common cause, and nothing more is tried."""


@dataclass(slots=True)
class Streak:
    """The failures since the last step that worked, by group."""

    failed: Counter[str | None] = field(default_factory=Counter)

    def add(self, step: Step, *, worked: bool) -> None:
        if worked:
            self.failed.clear()
        else:
            self.failed[step.group] += 1

    def rules_out(self, step: Step) -> bool:
        return self.failed[step.group] >= MOST_OF_GROUP or len(self.failed) >= MOST_GROUPS


def first_answers(
    driver: Driver[Any], component: str, steps: Sequence[Step], accepted: Collection[str]
) -> tuple[list[tuple[Step, GateResult]], list[tuple[Step, GateResult]]]:
    """The gate's answers that decide on a plan, and its refusals that the job will pass over.

    Of the steps about no instance only the first is asked: what speaks against later ones may pass with it.
    Independent steps are asked until one may begin. Raises what `Actor.obstacles` raises.
    """
    mine = [s for s in steps if s.component == component and not (s.instance or s.together)]
    refused: list[tuple[Step, GateResult]] = []
    streak = Streak()
    for step in (s for s in mine if GATE in s.acts and not streak.rules_out(s)):
        found = gate_result((step.name,), driver.obstacles(step, steps), accepted)
        if not step.group or all(reason.verdict is Permission.WAIT for reason in found.reasons):
            return [(step, found)], refused
        refused.append((step, found))
        streak.add(step, worked=False)
    return ([], refused) if any(s.group and GATE not in s.acts for s in mine) else (refused, [])


def first_failure(
    steps: Sequence[Step], state: JobState, failed: Mapping[str, BdopsError], paused: BdopsError | None
) -> BdopsError:
    """The error of a run, with how its other steps went. `failed` is by a step's id. A pause must not hide it."""
    first = next(step for step in steps if step.id in failed)
    error = failed[first.id]
    if len(steps) > 1:
        done = sum(state.step(step.id).done for step in steps)
        counts = f"{len(steps)} steps: {done} done, {len(failed)} failed"
        if left := len(steps) - done - len(failed):
            counts += f", {left} left; {paused.message}" if paused else f", {left} not tried"
        name = "" if first.name == error.where else f"{first.name}: "
        error.message = f"{name}{error.message} ({counts})"
    return error
