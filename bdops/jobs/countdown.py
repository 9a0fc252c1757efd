"""The remaining time of a running job. It counts down, and ignores small increases in the forecast."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Mapping

from bdops.core.plan import Plan, Step
from bdops.jobs import forecast
from bdops.jobs.journal import Event
from bdops.jobs.state import JobState

FAR_OFF, FAR_OFF_S = 1.5, 60.0
"""The displayed time rises only if the forecast exceeds it by this factor plus these seconds."""


class Countdown:
    """Follows the journal of one run. `before` has the step durations of earlier jobs."""

    def __init__(
        self,
        plan: Plan,
        state: JobState,
        before: Mapping[forecast.Kind, list[float]],
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._clock = clock
        self._before = before
        self._measured = forecast.measured(plan.steps, state)
        self._waves = plan.waves
        self._open = {s.id: s for s in plan.steps if s.phase != "failure" and not state.step(s.id).done}
        self._began: dict[str, float] = {}
        self._shown_s: float | None = None
        self._rest = self._forecast()
        self._lock = threading.RLock()

    def event(self, event: Event) -> bool:
        """Process a journal event. Return whether the remaining time had to be raised."""
        with self._lock:
            return self._take(event)

    def _take(self, event: Event) -> bool:
        if event["event"] == "step_started":
            self._began[event["step"]] = self._clock()
        if event["event"] != "step_done" or (step := self._open.pop(event["step"], None)) is None:
            return False
        if event.get("seconds") is not None:
            self._measured.setdefault(forecast.kind(step), []).append(event["seconds"])
        self._rest = self._forecast()
        now_s = self._expected_s()
        if now_s is None or self._shown_s is None or now_s <= self._shown_s * FAR_OFF + FAR_OFF_S:
            return False
        self._shown_s = now_s
        return True

    def left_s(self) -> float | None:
        """Return the remaining seconds: 0 if overdue, None if a remaining kind of step was never measured."""
        with self._lock:
            now_s = self._expected_s()
            if now_s is None:
                return None
            self._shown_s = now_s if self._shown_s is None else min(self._shown_s, now_s)
            return self._shown_s

    def _expected_s(self) -> float | None:
        if self._rest is None:
            return None
        now = self._clock()
        return sum(
            max(0.0, *(seconds - (now - self._began.get(step, now)) for step, seconds in wave)) for wave in self._rest
        )

    def _forecast(self) -> list[list[tuple[str, float]]] | None:
        """Return the remaining steps by wave, each with its expected seconds."""
        seconds = {id: step_s for id, step in self._open.items() if (step_s := self._step_s(step)) is not None}
        if len(seconds) < len(self._open):
            return None
        return [left for wave in self._waves if (left := [(s.id, seconds[s.id]) for s in wave if s.id in seconds])]

    def _step_s(self, step: Step) -> float | None:
        if step.pauses:
            return None  # A data move reports its own time, and other moves do not predict it.
        if (own := forecast.measured_s(forecast.kind(step), self._measured, self._before)) is not None:
            return own
        # A leader restarts last and so has no measurement yet. Assume the slowest of the others.
        others = [
            max(durations) for kind, durations in self._measured.items() if step.instance and kind[0] == step.component
        ]
        return max(others, default=None)
