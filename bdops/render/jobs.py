"""Displays the progress of a running job."""

from __future__ import annotations

import io
import math
import re
import sys
import threading
import time
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from typing import Any, TextIO

from bdops.core.plan import Plan, Step
from bdops.core.sanitize import sanitize
from bdops.core.units import format_duration
from bdops.render.status import get_status_line, progress_text
from bdops.render.text import TextWriter

MAX_VALUE = 160
"""The number of characters of a setting that a progress line shows."""
MAX_MESSAGE = 600
"""The number of characters of a step's message. It is generous, because a warning ends with its instruction."""
REPEAT_S = 60.0
"""Without a terminal, a waiting line whose numbers have changed is printed again after this time."""
OVERDUE_AFTER_S = 30.0
"""A forecast rests on few steps, so a smaller overrun is not reported."""

_JSON = re.compile(r': (?:\{"|\[[\[{"]).*', re.DOTALL)
_QUANTITY = re.compile(r"(?>\b\d[\d,.]*(?: (?:ms|[smhd]|[kKMGTP]?i?B)\b)? ?)++")


class Indented(io.StringIO):
    """A stream that indents each line on stderr, for a child job within its playbook."""

    def write(self, text: str) -> int:
        return sys.stderr.write("".join(f"  {line}" for line in text.splitlines(keepends=True)))

    def flush(self) -> None:
        sys.stderr.flush()

    def isatty(self) -> bool:
        return False


class JobProgress:
    """Prints a job's progress: every event in a pipe, or a line per step and a status line on a terminal.

    `verbose` adds each action and override. `left_s` returns the remaining time. Turn `show_reason` off if the caller's
    error already states why the job paused.
    """

    def __init__(
        self,
        plan: Plan,
        done: Collection[str],
        stream: TextIO | None = None,
        *,
        verbose: int = 0,
        left_s: Callable[[], float | None] = lambda: None,
        show_reason: bool = True,
    ) -> None:
        self._stream = stream or sys.stderr
        self._status = get_status_line(self._stream)
        self._verbose = verbose
        self._left_s = left_s
        self._due_at: float | None = None
        self._show_reason = show_reason
        self._names = {s.id: s.name for s in plan.steps}
        self._cluster = plan.cluster
        # A failure handler is counted only once it has run.
        self._to_do = {s.id for s in plan.steps if s.phase != "failure"} | set(done)
        self._finished = set(done)
        self._wave = 0
        self._began: dict[str, float] = {}
        self._activity: dict[str, str] = {}
        self._failures: list[tuple[str, str]] = []
        self._printed_waits: dict[tuple[str, str], tuple[str, float]] = {}
        self._started = time.monotonic()
        self._lock = threading.RLock()
        if self._status:
            self._status.progress = self.status

    def event(self, event: Mapping[str, Any]) -> None:
        """Process a journal event."""
        with self._lock:
            self._follow(event)
            if event["event"] in ("paused", "aborted", "done"):
                self._print_failures(but=event.get("why") or "")
            if line := self._line(event) or self._detail(event):
                self.say(line)

    def waiting(self, step: Step, what: str) -> None:
        """Show what a step is waiting for. A log gets each reason once, and changed numbers once a minute."""
        with self._lock:
            self._activity[step.id] = f"waiting for {what}"
            if self._status:
                return
            key, now = (step.id, _QUANTITY.sub("#", what)), time.monotonic()
            printed, printed_at = self._printed_waits.get(key, (None, -math.inf))
            if what != printed and now - printed_at >= REPEAT_S:
                self._printed_waits[key] = what, now
                self.say(f"{step.name}: waiting for {what}")

    def say(self, text: str) -> None:
        """Print a line. A closed terminal must not stop the job, so write errors are ignored."""
        with self._lock, suppress(OSError):
            TextWriter(self._stream).line(sanitize(text, lines=True))
            self._stream.flush()

    def close(self) -> None:
        """Print the remaining failures and clear the status line."""
        with self._lock:
            self._print_failures(but="")
            if self._status:
                self._status.progress = None
                self._status.doing(None)

    def status(self) -> str:
        """Return the status line, as in `[###-------] 1/3, 40 s, ~1 m left | node2: waiting for its start`."""
        with self._lock:
            text = progress_text(len(self._finished), len(self._to_do), time.monotonic() - self._started, self._left())
            if not self._activity:
                return text
            step, what = next(iter(self._activity.items()))
            more = f" (+{len(self._activity) - 1})" if len(self._activity) > 1 else ""
            return f"{text} | {self._names[step].removeprefix(f'{self._cluster}/')}{more}: {what}"

    def _left(self) -> str:
        left_s = self._left_s() if self._to_do - self._finished else None
        if left_s is None:
            return ""
        now = time.monotonic()
        if left_s < 1:
            self._due_at = self._due_at or now
            return "overdue" if now - self._due_at > OVERDUE_AFTER_S else ""
        self._due_at = None
        # Round up, to avoid false precision and a flickering line.
        unit_s = 60 if left_s > 60 else 5
        return f"~{format_duration(-(-left_s // unit_s) * unit_s)} left"

    def _follow(self, event: Mapping[str, Any]) -> None:
        kind, step = event["event"], event.get("step", "")
        if kind == "wave_started":
            self._wave += 1
        elif kind == "step_started":
            self._began[step] = time.monotonic()
            self._activity[step] = "checking that it is safe"
        elif kind == "act_announced":
            self._activity[step] = event["act"]
        elif kind == "reopened":
            self._finished.discard(step)
        elif kind == "step_failed":
            self._activity.pop(step, None)
            self._failures.append((self._names.get(step, ""), event["message"]))
        elif kind == "step_done":
            self._activity.pop(step, None)
            self._to_do.add(step)
            self._finished.add(step)

    def _print_failures(self, *, but: str) -> None:
        """Print the step failures, except the one that the job's own error reports."""
        failures, self._failures = self._failures, []
        for name, message in failures:
            if message not in but:
                self.say(f"{name}: {message}")

    def _line(self, event: Mapping[str, Any]) -> str | None:
        """Return the line for an event that is always shown."""
        kind = event["event"]
        name = self._names.get(event.get("step", ""), "")
        if kind == "step_done":
            took_s = event.get("seconds") or time.monotonic() - self._began.get(event["step"], time.monotonic())
            count = ", ".join(filter(None, (f"{len(self._finished)}/{len(self._to_do)}", self._left())))
            return f"{name}: done in {format_duration(took_s)} [{count}]"
        if kind == "said":
            text = event["text"] if self._verbose else _JSON.sub(": see the journal, or use -v", event["text"])
            return f"{name}: {_brief(text.removeprefix(f'{name}: '), MAX_MESSAGE)}"
        if kind == "restored" and event.get("gone"):
            return f"nothing to restore for {event['object']} {event['key']}: {event['gone']}"
        if kind in ("paused", "aborted") and self._show_reason and event.get("why"):
            return f"{kind}: {event['why']}"
        lines = {
            "step_failed": lambda: f"{name}: failed",
            "rollback_started": lambda: f"{name}: rolling back: {_brief(event['message'], MAX_MESSAGE)}",
            "deferred": lambda: f"{name}: deferred: {event['why']}",
            "log_fetched": lambda: "\n".join(f"  | {line}" for line in event["lines"]),
        }
        return lines[kind]() if kind in lines else None

    def _detail(self, event: Mapping[str, Any]) -> str | None:
        """Return the line for an event that `-v` shows. Without a status line, waves and actions always are."""
        kind = event["event"]
        if kind == "wave_started" and (self._verbose or not get_status_line(sys.stderr)):
            return f"wave {self._wave}: {', '.join(event['names'])}"
        if kind == "act_announced" and (self._verbose or not get_status_line(sys.stderr)):
            return f"{self._names.get(event.get('step', ''), '')}: {event['act']}"
        if kind == "borrowed" and self._verbose:
            return f"temporarily set {event['object']} {event['key']}: was {_brief(event['previous'])}"
        if kind == "restored" and self._verbose:
            return f"restored {event['object']} {event['key']}"
        return None


def _brief(value: object, most: int = MAX_VALUE) -> str:
    """Truncate a long value, such as the order of thousands of replicas."""
    text = str(value)
    return text if len(text) <= most else f"{text[:most]}... ({len(text)} characters, all in the journal)"
