"""Drains: work leaves a server that was told to take no more (containers, queries, tasks). It may take an hour."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from bdops.core.rate import Rate
from bdops.core.units import format_duration
from bdops.errors import BdopsError, OperationFailed
from bdops.plugin.driver import ActionContext

DRAIN_DEADLINE, STOP_TIMEOUT = "DRAIN_DEADLINE", "STOP_TIMEOUT"
RULES = {
    DRAIN_DEADLINE: "work is still on the server when the time for its drain is over; a stop would kill it",
    STOP_TIMEOUT: "the service manager would kill the server before it has finished its work",
}
"""A component that drains has these among its `gate_rules`."""


@dataclass(frozen=True, slots=True)
class RemainingWork:
    """What is still on a server: how many (0: it is empty), and in words. None: not known, and `words` say why."""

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
    """Wait until nothing is left on `name`. False: something is, and the operator has accepted DRAIN_DEADLINE.

    `left` reads afresh; a BdopsError of it is "not known". The time counts from the act's first beginning, also over a
    bdops that was killed. A job that is resumed after the deadline waits as long again, unless the risk is accepted.
    `pauses`: ^C and the end of a window end the wait; not for a drain that cannot be taken back.

    Raises OperationFailed (DRAIN_DEADLINE) at the deadline.
    """
    accepted = context.accepts(DRAIN_DEADLINE)
    deadline_s = timeout_s if accepted or context.since_s < timeout_s else context.since_s + timeout_s
    pace = Rate(stalled_s=timeout_s)
    while True:
        try:
            now = left()
        except BdopsError as e:
            now = RemainingWork(None, e.message)
        if now.count == 0:
            return True
        if now.count is None:
            what = f"it is not known what is left on {name} ({now.words})"
        else:
            pace.is_stalled(now.count)
            what = f"{name} still has {now.words or now.count}"
        passed_s = context.since_s
        if passed_s >= deadline_s:
            break
        forecast = "" if now.count is None else pace.words
        context.waiting(f"the drain: {what}{forecast}; deadline in {format_duration(deadline_s - passed_s)}")
        if pauses:
            context.pause_if_due()
        context.wait(min(interval_s, deadline_s - passed_s))
    if accepted:
        context.say(f"after {format_duration(passed_s)} {what}: going on, as {DRAIN_DEADLINE} is accepted")
        return False
    raise OperationFailed(
        f"the drain is not over after {format_duration(passed_s)}: {what}. It was not stopped",
        where=name,
        hint="a resume waits as long again; with --accept-risk DRAIN_DEADLINE it goes on, and that work is lost. "
        "A write can stay half done: look before it is run again",
        code="DRAIN_DEADLINE",
    )
