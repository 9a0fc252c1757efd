"""Plans the undo of a job: start what it stopped, run its undo commands, and let each component reverse its steps."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from typing import Any

from bdops.core.plan import COMMAND, FINISHED, Plan, Step, Target, not_undone
from bdops.core.restart_command import RUN, command_of, with_canaries, with_command
from bdops.core.timeouts import collection_timeout
from bdops.jobs.launch import Site
from bdops.jobs.planning import READ_TIMEOUT_S, Part, Targets
from bdops.jobs.state import JobState, StepState
from bdops.plugin.driver import Driver


def steps_to_undo(plan: Plan, state: JobState) -> list[Step]:
    """Return the steps that performed an action, except finished restarts.

    A step that found its work already done is skipped. A stop still counts, because a drained server may exit on its
    own.
    """
    performed = (step for step in plan.steps if state.step(step.id).attempts or step.instance in state.stopped)
    return [step for step in performed if not ("restart" in step.acts and state.step(step.id).done)]


def commanded_steps(plan: Plan, state: JobState) -> list[Step]:
    """Return the restart steps whose command has run, at least in part, and was not rolled back."""

    def has_run(progress: StepState) -> bool:
        return RUN in progress.attempts or RUN in progress.verified or progress.rollback is not None

    return [step for step in plan.steps if COMMAND in step.args and has_run(state.step(step.id))]


def require_undoable(plan: Plan, state: JobState, site: Site) -> None:
    """Raise Refused if a component rules out the undo of the job's restart commands."""
    commanded = commanded_steps(plan, state)
    for component in dict.fromkeys(step.component for step in commanded):
        driver = site.drivers[component]
        steps = [step for step in commanded if step.component == component]
        driver.require_undoable(driver.read(timeout_s=collection_timeout(READ_TIMEOUT_S)), steps)


def _restarts_in_reverse(plan: Plan, steps: Mapping[str, Step]) -> Targets:
    """Return the restarts that run the undo commands of these steps, which are keyed by instance."""
    wave_of = {step.instance: number for number, wave in enumerate(plan.waves) for step in wave}

    def targets(driver: Driver[Any], now: Any, names: Collection[str]) -> list[Target]:
        down = driver.down(now)
        restarts = []
        for target in driver.targets(now, names, "restart"):
            if (step := steps.get(target.instance or "")) and (command := command_of(step)):
                rank = -len(plan.waves) if target.instance in down else -wave_of[target.instance]
                target = with_command(replace(target, rank=rank, args={**step.args, **target.args}), command.inverse())
            restarts.append(target)
        return with_canaries(restarts)

    return targets


def undoing_parts(plan: Plan, state: JobState, site: Site, leaves: Callable[[Target], None]) -> list[Part]:
    """Return the parts of the plan that undoes a job. `leaves` receives each target that is not undone."""
    begun = [replace(s, args={**s.args, FINISHED: state.step(s.id).done}) for s in steps_to_undo(plan, state)]
    commanded = {step.instance or "": step for step in commanded_steps(plan, state)}
    undoable = {name: step for name, step in commanded.items() if (command := command_of(step)) and command.undo}
    for target in not_undone(commanded.keys() - undoable.keys(), "the job has no --undo command"):
        leaves(target)

    def reversal(driver: Driver[Any], now: Any, _: object) -> tuple[Target, ...]:
        targets = driver.reversal(now, begun)
        for unchanged in (target for target in targets if not target.acts):
            leaves(unchanged)
        return tuple(target for target in targets if target.acts)

    # A step that was interrupted after its stop also left its instance down.
    interrupted = {s.instance for s in begun if "stop" in state.step(s.id).attempts and not state.step(s.id).done}
    interrupted |= {name for name, step in commanded.items() if not state.step(step.id).done}
    stopped = (state.stopped | interrupted) - undoable.keys()
    restarts = [
        Part(
            component=d.component,
            driver=site.drivers[d.component],
            instances=d.instances,
            names=names,
            targets=_restarts_in_reverse(plan, undoable),
            verb="restart",
        )
        for d in site.deployments
        if (names := tuple(i.name for i in d.instances if i.name in undoable))
    ]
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
        if (names := tuple(i.name for i in d.instances if i.name in stopped))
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
    return [*starts, *restarts, *reversals]
