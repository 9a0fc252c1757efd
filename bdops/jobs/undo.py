"""Plans the undo of a job: start the instances that it stopped, then let each component reverse its steps."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from bdops.core.plan import Plan, Step, Target
from bdops.jobs.launch import Site
from bdops.jobs.planning import Part
from bdops.jobs.state import JobState
from bdops.plugin.driver import Driver


def steps_to_undo(plan: Plan, state: JobState) -> list[Step]:
    """Return the steps that performed an action, except finished restarts.

    A step that found its work already done is skipped. A stop still counts, because a drained server may exit on its
    own.
    """
    performed = (step for step in plan.steps if state.step(step.id).attempts or step.instance in state.stopped)
    return [step for step in performed if not ("restart" in step.acts and state.step(step.id).done)]


def undoing_parts(plan: Plan, state: JobState, site: Site, leaves: Callable[[Target], None]) -> list[Part]:
    """Return the parts of the plan that undoes a job. `leaves` receives each target that is not undone."""
    begun = steps_to_undo(plan, state)

    def reversal(driver: Driver[Any], now: Any, _: object) -> tuple[Target, ...]:
        targets = driver.reversal(now, begun)
        for unchanged in (target for target in targets if not target.acts):
            leaves(unchanged)
        return tuple(target for target in targets if target.acts)

    # A step that was interrupted after its stop also left its instance down.
    interrupted = {s.instance for s in begun if "stop" in state.step(s.id).attempts and not state.step(s.id).done}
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
        if (names := tuple(i.name for i in d.instances if i.name in state.stopped | interrupted))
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
