"""The time left of a running job, for the person who waits: it counts down, and does not creep up."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Mapping

from bdops.core.plan import Plan, Step
from bdops.jobs import forecast
from bdops.jobs.journal import Event
from bdops.jobs.state import JobState

FAR_OFF, FAR_OFF_S = 1.5, 60.0
"""A forecast of this many times what was told, and so much more, replaces it: to hold the old one would be a lie."""


class Countdown:
    """Follows the journal of one run. `before` is what steps took in earlier jobs."""

    def __init__(
        self,
        plan: Plan,
        state: JobState,
        before: Mapping[forecast.Kind, list[float]],
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._clock = clock
        self._before = before
        self._here = forecast.measured(plan.steps, state)
        self._waves = plan.waves
        self._open = {s.id: s for s in plan.steps if s.phase != "failure" and not state.step(s.id).done}
        self._began: dict[str, float] = {}
        self._told_s: float | None = None
        self._rest = self._forecast()
        self._lock = threading.RLock()

    def event(self, event: Event) -> bool:
        """Take an entry of the journal. Returns whether the time left had to be raised, which is to be said."""
        with self._lock:
            return self._take(event)

    def _take(self, event: Event) -> bool:
        if event["event"] == "step_started":
            self._began[event["step"]] = self._clock()
        if event["event"] != "step_done" or (step := self._open.pop(event["step"], None)) is None:
            return False
        if event.get("seconds") is not None:
            self._here.setdefault(forecast.kind(step), []).append(event["seconds"])
        self._rest = self._forecast()
        now_s = self._expected_s()
        if now_s is None or self._told_s is None or now_s <= self._told_s * FAR_OFF + FAR_OFF_S:
            return False
        self._told_s = now_s
        return True

    def left_s(self) -> float | None:
        """Seconds; 0 when it takes longer than expected. None while a kind of step that is left was never measured."""
        with self._lock:
            now_s = self._expected_s()
            if now_s is None:
                return None
            self._told_s = now_s if self._told_s is None else min(self._told_s, now_s)
            return self._told_s

    def _expected_s(self) -> float | None:
        if self._rest is None:
            return None
        now = self._clock()
        return sum(
            max(0.0, *(seconds - (now - self._began.get(step, now)) for step, seconds in wave)) for wave in self._rest
        )

    def _forecast(self) -> list[list[tuple[str, float]]] | None:
        """The steps that are left, by waves, each with its seconds."""
        seconds = {id: found for id, step in self._open.items() if (found := self._step_s(step)) is not None}
        if len(seconds) < len(self._open):
            return None
        return [left for wave in self._waves if (left := [(s.id, seconds[s.id]) for s in wave if s.id in seconds])]

    def _step_s(self, step: Step) -> float | None:
        if step.pauses:
            return None  # it moves data: other moves tell nothing of it, and it says its own time left
        if (own := forecast.measured_s(forecast.kind(step), self._here, self._before)) is not None:
            return own
        # A leader is restarted last, so none was measured before it: it counts as the slowest of the others.
        others = [max(found) for kind, found in self._here.items() if step.instance and kind[0] == step.component]
        return max(others, default=None)
