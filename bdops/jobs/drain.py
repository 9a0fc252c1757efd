"""Waits for running work, such as containers, queries or tasks, to leave a server that accepts no new work."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from bdops.core.rate import Rate
from bdops.core.units import format_duration
from bdops.errors import BdopsError, OperationFailed
from bdops.plugin.driver import ActionContext

DRAIN_DEADLINE, STOP_TIMEOUT = "DRAIN_DEADLINE", "STOP_TIMEOUT"
RULES = {
    DRAIN_DEADLINE: "the drain timed out, and a stop would kill the remaining work",
    STOP_TIMEOUT: "the service manager would kill the server before it has finished its work",
}
"""The gate rules of a drain. A component that drains includes them in its `gate_rules`."""


@dataclass(frozen=True, slots=True)
class RemainingWork:
    """The work left on a server, as a count and a description. If `count` is None, `words` gives the reason."""

    count: int | None
    words: str = ""


def wait_until_drained(
    context: ActionContext,
    name: str,
    left: Callable[[], RemainingWork],
    *,
    timeout_s: float,
    interval_s: float = 2.0,
    pauses: bool = True,
) -> bool:
    """Wait until `name` has no work left. Return False if work remains and DRAIN_DEADLINE is accepted.

    `left` polls the server, and its BdopsError counts as unknown. The timeout runs from the action's first attempt,
    even across a killed run. A job that is resumed after the deadline waits for another timeout, unless the risk is
    accepted. With `pauses`, Ctrl-C or the end of the window pauses the wait. Turn it off for a drain that cannot be
    canceled.

    Raises OperationFailed (DRAIN_DEADLINE) at the deadline.
    """
    accepted = context.accepts(DRAIN_DEADLINE)
    deadline_s = timeout_s if accepted or context.since_s < timeout_s else context.since_s + timeout_s
    rate = Rate(stalled_s=timeout_s)
    while True:
        try:
            remaining = left()
        except BdopsError as e:
            remaining = RemainingWork(None, e.message)
        if remaining.count == 0:
            return True
        if remaining.count is None:
            status = f"the remaining work on {name} is unknown ({remaining.words})"
        else:
            rate.is_stalled(remaining.count)
            status = f"{name} still has {remaining.words or remaining.count}"
        passed_s = context.since_s
        if passed_s >= deadline_s:
            break
        forecast = "" if remaining.count is None else rate.words
        context.waiting(
            f"the drain to finish: {status}{forecast}; deadline in {format_duration(deadline_s - passed_s)}"
        )
        if pauses:
            context.pause_if_due()
        context.wait(min(interval_s, deadline_s - passed_s))
    if accepted:
        context.say(f"after {format_duration(passed_s)} {status}: continuing, because {DRAIN_DEADLINE} is accepted")
        return False
    raise OperationFailed(
        f"the drain timed out after {format_duration(passed_s)}: {status}. The server was not stopped",
        where=name,
        hint="Resume to wait as long again. With --accept-risk DRAIN_DEADLINE that work is lost, and writes may "
        "be left "
        "incomplete: inspect them before you rerun it.",
        code="DRAIN_DEADLINE",
    )
