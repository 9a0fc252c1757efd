"""Signal handling for a running job: pause after the current step, or exit immediately."""

from __future__ import annotations

import signal
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from types import FrameType
from typing import Any

from bdops.errors import BdopsError, ExitCode


class ExitRequested(Exception):
    """A second Ctrl-C or SIGTERM arrived, so all waits end. Detached commands keep running on the hosts."""


class Paused(BdopsError):
    """The job paused on request. Nothing has failed."""

    exit_code = ExitCode.PAUSED


class Control:
    """The stop requests that a job's threads share. The first signal sets `pause`, and the second sets `leave`.

    `window` is this run's time window, if it has one.
    """

    def __init__(self) -> None:
        self.pause = threading.Event()
        self.leave = threading.Event()
        self.signal: int | None = None
        self.signals_seen = 0
        self.why = ""
        self.window: Deadline | None = None

    def ask_to_pause(self, why: str) -> None:
        """Start no further step. The first reason is kept."""
        self.why = self.why or why
        self.pause.set()

    def on_request(self) -> Paused:
        """Return the error that reports the requested pause."""
        why = self.why or "from the parent job"
        return Paused(f"paused on request ({why})", code="PAUSED_ON_REQUEST")

    def wait(self, seconds: float) -> None:
        """Sleep, but raise ExitRequested as soon as an exit is requested."""
        if self.leave.wait(max(0.0, seconds)):
            raise ExitRequested

    def check(self) -> None:
        """Raise ExitRequested if an exit was requested."""
        if self.leave.is_set():
            raise ExitRequested

    @contextmanager
    def signals(self, say: Callable[[str], None]) -> Iterator[None]:
        """Handle SIGINT, SIGTERM and SIGHUP while the job runs. This works only in the main thread."""

        def handle(number: int, frame: FrameType | None) -> None:
            self.signal = number
            name = signal.Signals(number).name
            self.signals_seen += 1
            if self.signals_seen > 1:
                self.leave.set()
                say(f"{name} again: exiting now. Commands on the hosts keep running.")
            else:
                self.ask_to_pause(name)
                say(f"{name}: pausing after the current step. Repeat to exit now.")

        handled = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
        previous: dict[signal.Signals, Any] = {number: signal.signal(number, handle) for number in handled}
        try:
            yield
        finally:
            for number, handler in previous.items():
                signal.signal(number, handler)


class ChildControl(Control):
    """The control of a child job. It pauses and exits with its parent, but its failure does not pause the parent."""

    def __init__(self, parent: Control) -> None:
        super().__init__()
        self.leave = parent.leave
        self.pause = _EitherEvent(lambda: parent.signals_seen > 0)


class _EitherEvent(threading.Event):
    """An event that also counts as set while another condition holds."""

    def __init__(self, other: Callable[[], bool]) -> None:
        super().__init__()
        self._other = other

    def is_set(self) -> bool:
        return super().is_set() or self._other()


class Deadline:
    """A timeout on the monotonic clock."""

    def __init__(self, timeout_s: float) -> None:
        self.timeout_s = timeout_s
        self.began = time.monotonic()

    @property
    def left_s(self) -> float:
        return max(0.0, self.began + self.timeout_s - time.monotonic())

    @property
    def passed_s(self) -> float:
        return time.monotonic() - self.began

    @property
    def is_over(self) -> bool:
        return self.left_s <= 0
