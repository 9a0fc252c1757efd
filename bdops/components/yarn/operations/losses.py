"""What each YARN action destroys, and how much of it."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import partial

from bdops.components.yarn import facts
from bdops.components.yarn.facts import REGISTERED, Worker
from bdops.components.yarn.gates import WORK_LOST
from bdops.components.yarn.operations.kill import KILL, KillArgs
from bdops.components.yarn.operations.restart import COUNT, DRAIN, RECOUNT, UNDRAIN, DrainArgs, why_drained_first
from bdops.components.yarn.settings import MANAGER
from bdops.components.yarn.state import YarnState
from bdops.core.loss import Destroys, Effect, Loss, LossQuery, NoLoss
from bdops.core.step_arguments import step_arguments
from bdops.jobs.drain import DRAIN_DEADLINE

ReadState = Callable[[], YarnState]


def effects(read: ReadState) -> Mapping[str, Effect]:
    """Return the effect of every action. `read` is called only to measure a loss."""
    return {
        DRAIN: Destroys("the containers that are left at the drain's deadline", partial(_drained, read)),
        UNDRAIN: NoLoss("it lets nodes take containers again"),
        COUNT: NoLoss("it only reads"),
        RECOUNT: NoLoss("it only reads"),
        KILL: Destroys("an application", partial(_killed, read)),
        "restart": Destroys("work that cannot be drained or recovered", partial(_interrupted, read, "restart")),
        "stop": Destroys("work that cannot be drained or recovered", partial(_interrupted, read, "stop")),
    }


def _drained(read: ReadState, query: LossQuery) -> Iterator[Loss]:
    """A drain pauses at its deadline, and kills nothing, unless the operator has accepted that."""
    if DRAIN_DEADLINE not in query.accepted:
        return
    state = read()
    if facts.drain_obstacle(state) is None:
        for worker in facts.workers_of(state, step_arguments(query.step, DrainArgs).nodes):
            yield from _containers(state, worker, DRAIN_DEADLINE)


def _killed(read: ReadState, query: LossQuery) -> Iterator[Loss]:
    """The unit is the application: its number of containers changes all the time, and the step's note has it."""
    application = step_arguments(query.step, KillArgs).application
    apps = read().apps
    if apps is None or any(app.id == application for app in apps):
        yield Loss(object=application, kind="terminated", amount=1, unit="applications", announced_by=("kill",))


def _interrupted(read: ReadState, verb: str, query: LossQuery) -> Iterator[Loss]:
    state, instance = read(), query.step.instance or ""
    if query.step.role == MANAGER:
        yield from _applications(state, instance)
    elif facts.drain_obstacle(state):
        for worker in facts.workers_of(state, [instance]):
            if not worker.ended and (verb == "stop" or why_drained_first(worker, {})) and worker.node:
                yield from _containers(state, worker, WORK_LOST)


def _applications(state: YarnState, instance: str) -> Iterator[Loss]:
    """Without recovery, all applications end with the active ResourceManager."""
    for manager in (m for m in facts.active_managers(state) if m.instance == instance):
        totals = state.totals
        counts = (totals.apps_running, totals.apps_waiting) if totals else (None,)
        amount = None if None in counts else sum(count or 0 for count in counts)
        if facts.missing_recovery_settings(manager, len(state.managers or ())) != () and amount != 0:
            yield Loss(object="all applications", kind="terminated", amount=amount, unit="applications", rule=WORK_LOST)


def _containers(state: YarnState, worker: Worker, rule: str) -> Iterator[Loss]:
    amount = worker.node.containers if worker.node else None
    if state.nodes is None or (worker.state in REGISTERED and amount != 0):
        yield Loss(object=f"work on {worker.name}", kind="terminated", amount=amount, unit="containers", rule=rule)
