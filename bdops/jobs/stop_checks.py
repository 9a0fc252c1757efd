"""What a host knows against a stop: the server would be killed too early or not start again, or a "dead" one runs."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterator, Mapping

from bdops.core.gate import BROKEN_CONFIG, SERVER_RUNS, GateResult, Permission, Reason, gate_result
from bdops.core.plan import EMPTY, TAKES_DOWN, Step
from bdops.core.units import format_duration, format_list
from bdops.jobs.drain import STOP_TIMEOUT
from bdops.plugin.driver import StartupCheck
from bdops.transport.services.stop_timeouts import StopTimeout


def stop_answer(step: Step, timeout: StopTimeout, accepted: Collection[str]) -> GateResult:
    """Refuses where the manager is known to kill the step's server before it has ended."""
    if timeout.seconds is None or timeout.seconds >= step.stop_takes_s:
        return gate_result((step.name,), (), accepted)
    reason = Reason(
        rule=STOP_TIMEOUT,
        verdict=Permission.REFUSE,
        objects=(timeout.source,),
        harm=f"the service manager kills it {format_duration(timeout.seconds)} after SIGTERM, and it may need "
        f"{format_duration(step.stop_takes_s)} to finish its work: set it to {math.ceil(step.stop_takes_s)} or more",
        instances=(step.instance or step.name,),
        acceptable=True,
    )
    return gate_result((step.name,), (reason,), accepted)


def untold_words(step: Step, timeout: StopTimeout) -> str:
    """For the plan, where the manager's timeout is not known."""
    return (
        f"{step.name} may need {format_duration(step.stop_takes_s)} to end after SIGTERM. How long its service manager "
        f"waits is not told ({timeout.source}): if that is less, its work is killed"
    )


def running_answer(step: Step, accepted: Collection[str]) -> GateResult:
    """Refuses a server that the gate takes for down, and whose process runs."""
    reason = Reason(
        rule=SERVER_RUNS,
        verdict=Permission.REFUSE,
        objects=("the server",),
        harm="it does not answer, but its process runs and may be at work. Check its port in the inventory",
        instances=(step.instance or step.name,),
        acceptable=True,
    )
    return gate_result((step.name,), (reason,), accepted)


def start_answer(
    step: Step, starts: Mapping[str, StartupCheck], down: Collection[str], accepted: Collection[str]
) -> GateResult:
    """Refuses to take down a server that serves, and would not start again. One that is emptied is not missed."""
    name = step.instance or step.name
    fault = starts.get(name, StartupCheck()).fault
    if not fault or name in down or EMPTY in step.acts or TAKES_DOWN.isdisjoint(step.acts):
        return gate_result((step.name,), (), accepted)
    reason = Reason(
        rule=BROKEN_CONFIG,
        verdict=Permission.REFUSE,
        objects=(step.name,),
        harm=f"it would not start again: {fault}",
        instances=(name,),
        acceptable=True,
    )
    return gate_result((step.name,), (reason,), accepted)


def start_words(starts: Mapping[str, StartupCheck], down: Collection[str]) -> Iterator[str]:
    """For the plan: what `start_answer` lets pass."""
    if broken := [name for name, start in starts.items() if start.fault and name in down]:
        yield f"{format_list(broken, 3)} would not start: {starts[broken[0]].fault}"
    if unseen := [name for name, start in starts.items() if start.unchecked]:
        yield f"the configuration of {format_list(unseen, 3)} is not checked: {starts[unseen[0]].unchecked}"
