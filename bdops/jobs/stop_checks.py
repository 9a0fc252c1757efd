"""Host checks before a stop: the stop timeout, the configuration files, and processes of servers that seem down."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterator, Mapping

from bdops.core.gate import BROKEN_CONFIG, SERVER_RUNS, GateResult, Permission, Reason, gate_result
from bdops.core.plan import EMPTY, TAKES_DOWN, Step
from bdops.core.units import format_duration, format_list
from bdops.jobs.drain import STOP_TIMEOUT
from bdops.plugin.driver import StartupCheck
from bdops.transport.services.stop_timeouts import StopTimeout


def check_stop_timeout(step: Step, timeout: StopTimeout, accepted: Collection[str]) -> GateResult:
    """Refuse a stop if the service manager would kill the server before it has finished its work."""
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


def unknown_timeout_warning(step: Step, timeout: StopTimeout) -> str:
    """Return the plan's warning for an unknown stop timeout."""
    return (
        f"{step.name} may need {format_duration(step.stop_takes_s)} to exit after SIGTERM. Its service manager's stop"
        f" timeout is unknown ({timeout.source}). If it is shorter, running work is killed"
    )


def refuse_running(step: Step, accepted: Collection[str]) -> GateResult:
    """Refuse to stop a server that the gate presumes down although its process is running."""
    reason = Reason(
        rule=SERVER_RUNS,
        verdict=Permission.REFUSE,
        objects=("the server",),
        harm="it does not respond, but its process is running and may be in use. Check its port in the inventory",
        instances=(step.instance or step.name,),
        acceptable=True,
    )
    return gate_result((step.name,), (reason,), accepted)


def check_next_start(
    step: Step, starts: Mapping[str, StartupCheck], down: Collection[str], accepted: Collection[str]
) -> GateResult:
    """Refuse to stop a running server that would not start again. A drained server is exempt."""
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


def startup_warnings(starts: Mapping[str, StartupCheck], down: Collection[str]) -> Iterator[str]:
    """Yield the plan's warnings about startup problems that do not cause a refusal."""
    if broken := [name for name, start in starts.items() if start.fault and name in down]:
        yield f"{format_list(broken, 3)} would not start: {starts[broken[0]].fault}"
    if unchecked := [name for name, start in starts.items() if start.unchecked]:
        yield f"the configuration of {format_list(unchecked, 3)} is not checked: {starts[unchecked[0]].unchecked}"
