"""What takes a job back: start what it has stopped, then what each component says of the steps that it began."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from bdops.core.plan import Plan, Step, Target
from bdops.jobs.launch import Site
from bdops.jobs.planning import Part
from bdops.jobs.state import JobState
from bdops.plugin.driver import Driver


def steps_to_undo(plan: Plan, state: JobState) -> list[Step]:
    """Those that have acted, but not a restart that has ended. What a step found done was another's work.

    A stop counts all the same: a drained server may end by itself.
    """
    acted = (step for step in plan.steps if state.step(step.id).attempts or step.instance in state.stopped)
    return [step for step in acted if not ("restart" in step.acts and state.step(step.id).done)]


def undoing_parts(plan: Plan, state: JobState, site: Site, leaves: Callable[[Target], None]) -> list[Part]:
    """The parts of the plan that undoes this one, as far as it got. `leaves` is told what stays; its note says why."""
    begun = steps_to_undo(plan, state)

    def reversal(driver: Driver[Any], now: Any, _: object) -> tuple[Target, ...]:
        targets = driver.reversal(now, begun)
        for one in (target for target in targets if not target.acts):
            leaves(one)
        return tuple(target for target in targets if target.acts)

    # A step that was cut off after its stop has left its instance down as well.
    cut_off = {s.instance for s in begun if "stop" in state.step(s.id).attempts and not state.step(s.id).done}
    starts = [
        Part(
            component=d.component,
            driver=site.drivers[d.component],
            instances=d.instances,
            names=names,
            targets=lambda driver, state, names: driver.targets(state, names, "start"),
            verb="start",
        )
        for d in site.deployments
        if (names := tuple(i.name for i in d.instances if i.name in state.stopped | cut_off))
    ]
    reversals = [
        Part(
            component=d.component,
            driver=site.drivers[d.component],
            instances=d.instances,
            names=(),
            targets=reversal,
        )
        for d in site.deployments
    ]
    return [*starts, *reversals]
