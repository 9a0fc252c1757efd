"""Steps that do not depend on each other, so that one broken table does not block the rest. See INDEPENDENT."""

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

MAX_FAILURES_PER_GROUP = 3
"""After this many consecutive failures, the rest of a group is skipped in this run."""
MAX_FAILED_GROUPS = 10
"""This many consecutive failing groups suggest a common cause, so nothing more is tried."""


@dataclass(slots=True)
class Streak:
    """The number of failures since the last successful step, by group."""

    failed: Counter[str | None] = field(default_factory=Counter)

    def add(self, step: Step, *, worked: bool) -> None:
        if worked:
            self.failed.clear()
        else:
            self.failed[step.group] += 1

    def rules_out(self, step: Step) -> bool:
        return self.failed[step.group] >= MAX_FAILURES_PER_GROUP or len(self.failed) >= MAX_FAILED_GROUPS


def initial_gate_results(
    driver: Driver[Any], component: str, steps: Sequence[Step], accepted: Collection[str]
) -> tuple[list[tuple[Step, GateResult]], list[tuple[Step, GateResult]]]:
    """Return the gate results that decide whether a plan is made, and the refusals that the job will skip.

    Only the first cluster-wide step is checked, because it may remove the obstacles to later ones. Independent steps
    are checked until one may start. Raises the errors of `Driver.obstacles`.
    """
    cluster_wide = [s for s in steps if s.component == component and not (s.instance or s.together)]
    refused: list[tuple[Step, GateResult]] = []
    streak = Streak()
    for step in (s for s in cluster_wide if GATE in s.acts and not streak.rules_out(s)):
        result = gate_result((step.name,), driver.obstacles(step, steps), accepted)
        if not step.group or all(reason.verdict is Permission.WAIT for reason in result.reasons):
            return [(step, result)], refused
        refused.append((step, result))
        streak.add(step, worked=False)
    return ([], refused) if any(s.group and GATE not in s.acts for s in cluster_wide) else (refused, [])


def first_failure(
    steps: Sequence[Step], state: JobState, failed: Mapping[str, BdopsError], paused: BdopsError | None
) -> BdopsError:
    """Return the first error in `failed`, extended with the counts of the other steps. A pause must not hide it."""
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
