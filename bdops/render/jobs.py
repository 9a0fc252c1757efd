"""Plans and jobs for people: the plan as a report, and a running job line by line, with rate and ETA."""

from __future__ import annotations

import io
import re
import sys
import threading
import time
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from typing import Any, TextIO

from bdops.core.gate import Reason, describe
from bdops.core.loss import describe_amount
from bdops.core.plan import Plan, Step
from bdops.core.report import Column, Report, Table
from bdops.core.sanitize import sanitize
from bdops.core.units import format_duration, plural
from bdops.render.status import get_status_line, progress_text
from bdops.render.text import TextWriter

MAX_VALUE = 160
"""Characters of a setting that are shown in a line of progress."""
MAX_SAID = 600
"""And of what a step says. A warning has its instruction at the end."""
REPEAT_S = 10.0
"""Without a terminal, what a step waits for is said again after so long."""

_JSON = re.compile(r': (?:\{"|\[[\[{"]).*', re.DOTALL)

OVERDUE_AFTER_S = 30.0
"""A forecast comes from a few earlier steps: to miss it by less means nothing."""


def plan_report(
    plan: Plan, *, waits: Sequence[Reason] = (), accepted: Sequence[Reason] = (), paused: Sequence[str] = ()
) -> Report:
    """The plan: its waves, what clients will notice, what was accepted, what must pass first, and which jobs wait."""
    steps = plan.steps
    rows = [
        {"wave": number, "step": s.id, "name": s.name, "role": s.role, "acts": " > ".join(s.acts), "note": s.note}
        for number, wave in enumerate(plan.waves, start=1)
        for s in wave
    ]
    columns = (
        Column("wave"), Column("step", wide=True), Column("name"), Column("role"), Column("acts"), Column("note"),
    )  # fmt: skip
    facts: dict[str, Any] = {"command": plan.command, "cluster": plan.cluster, "_digest": plan.digest}
    if plan.reason:
        facts["reason"] = plan.reason
    if plan.consequences:
        facts["consequences"] = "; ".join(plan.consequences)
    if accepted:
        facts["accepted"] = "; ".join(describe(r) for r in accepted)
    if waits:
        facts["must pass first"] = "; ".join(describe(r) for r in waits)
    if paused:
        facts["paused jobs"] = "; ".join(paused) + "; `bdops jobs resume JOB` goes on with one, `abort` closes it"
    facts["_consequences"] = list(plan.consequences)
    if not plan.losses:
        facts["_losses"] = []
    waves = Table(name="waves", columns=columns, rows=rows, empty="", fold="name")
    return Report(
        summary=f"{plural(len(steps), 'step')} in {plural(len(plan.waves), 'wave')}" if steps else "nothing to do",
        facts=facts,
        tables=(waves, losses_table(plan)) if plan.losses else (waves,),
    )


def losses_table(plan: Plan) -> Table:
    """Return what the plan destroys or overwrites. In JSON, an unknown `amount` is null, and so is no `recovery`."""
    rows = [
        {
            "step": entry.step,
            "action": entry.action,
            "object": entry.loss.object,
            "kind": entry.loss.kind,
            "amount": entry.loss.amount,
            "unit": entry.loss.unit,
            "recovery": entry.loss.recovery,
            "size": describe_amount(entry.loss),
            "way_back": entry.loss.recovery or "cannot be undone",
        }
        for entry in plan.losses
    ]
    columns = (Column("object"), Column("kind", "will be"), Column("size", "amount"), Column("way_back", "recovery"))
    return Table(name="losses", title="Losses", columns=columns, rows=rows)


class Indented(io.StringIO):
    """stderr, each line a little to the right: the job of a step, within that of its playbook."""

    def write(self, text: str) -> int:
        return sys.stderr.write("".join(f"  {line}" for line in text.splitlines(keepends=True)))

    def flush(self) -> None:
        sys.stderr.flush()

    def isatty(self) -> bool:
        return False


class JobProgress:
    """What a job does. In a pipe a line for each thing; on a terminal a line for each step, and the status line.

    `verbose` adds each act and each borrowed setting. `left_s` gives the time left. With `tells_why` off, why the job
    paused is left to the caller's error, so that it is printed once.
    """

    def __init__(
        self,
        plan: Plan,
        done: Collection[str],
        stream: TextIO | None = None,
        *,
        verbose: int = 0,
        left_s: Callable[[], float | None] = lambda: None,
        tells_why: bool = True,
    ) -> None:
        self._stream = stream or sys.stderr
        self._status = get_status_line(self._stream)
        self._verbose = verbose
        self._left_s = left_s
        self._due_at: float | None = None
        self._tells_why = tells_why
        self._names = {s.id: s.name for s in plan.steps}
        self._cluster = plan.cluster
        # What is for a failure is counted when it comes to that.
        self._to_do = {s.id for s in plan.steps if s.phase != "failure"} | set(done)
        self._finished = set(done)
        self._wave = 0
        self._began: dict[str, float] = {}
        self._in_hand: dict[str, str] = {}
        self._failures: list[tuple[str, str]] = []
        self._said_at: dict[str, float] = {}
        self._started = time.monotonic()
        self._lock = threading.RLock()
        if self._status:
            self._status.progress = self.status

    def event(self, event: Mapping[str, Any]) -> None:
        """An entry of the journal."""
        with self._lock:
            self._follow(event)
            if event["event"] in ("paused", "aborted", "done"):
                self._tell_failures(but=event.get("why") or "")
            if line := self._line(event) or self._detail(event):
                self.say(line)

    def waiting(self, step: Step, what: str) -> None:
        """What a step is waiting for."""
        with self._lock:
            self._in_hand[step.id] = f"waiting for: {what}"
            if not self._status and time.monotonic() - self._said_at.get(step.id, 0.0) >= REPEAT_S:
                self._said_at[step.id] = time.monotonic()
                self.say(f"{step.name}: waiting for: {what}")

    def say(self, text: str) -> None:
        """One line. Whoever reads it may be gone, as with a closed terminal: the job goes on all the same."""
        with self._lock, suppress(OSError):
            TextWriter(self._stream).line(sanitize(text, lines=True))
            self._stream.flush()

    def close(self) -> None:
        """Leave the terminal as it was."""
        with self._lock:
            self._tell_failures(but="")
            if self._status:
                self._status.progress = None
                self._status.doing(None)

    def status(self) -> str:
        """`[###-------] 1/3, 40 s, 1 m left | node2: waiting for: its start`."""
        with self._lock:
            text = progress_text(len(self._finished), len(self._to_do), time.monotonic() - self._started, self._left())
            if not self._in_hand:
                return text
            step, what = next(iter(self._in_hand.items()))
            more = f" (+{len(self._in_hand) - 1})" if len(self._in_hand) > 1 else ""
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
        # No more exact than it is, and the line stays calm.
        unit_s = 60 if left_s > 60 else 5
        return f"~{format_duration(-(-left_s // unit_s) * unit_s)} left"

    def _follow(self, event: Mapping[str, Any]) -> None:
        kind, step = event["event"], event.get("step", "")
        if kind == "wave_started":
            self._wave += 1
        elif kind == "step_started":
            self._began[step] = time.monotonic()
            self._in_hand[step] = "checking that it is safe"
        elif kind == "act_announced":
            self._in_hand[step] = event["act"]
        elif kind == "reopened":
            self._finished.discard(step)
        elif kind == "step_failed":
            self._in_hand.pop(step, None)
            self._failures.append((self._names.get(step, ""), event["message"]))
        elif kind == "step_done":
            self._in_hand.pop(step, None)
            self._to_do.add(step)
            self._finished.add(step)

    def _tell_failures(self, *, but: str) -> None:
        """Why steps failed, but for the reason that the job ends with."""
        failures, self._failures = self._failures, []
        for name, message in failures:
            if message not in but:
                self.say(f"{name}: {message}")

    def _line(self, event: Mapping[str, Any]) -> str | None:
        """What is always said."""
        kind = event["event"]
        name = self._names.get(event.get("step", ""), "")
        if kind == "step_done":
            took_s = event.get("seconds") or time.monotonic() - self._began.get(event["step"], time.monotonic())
            count = ", ".join(filter(None, (f"{len(self._finished)}/{len(self._to_do)}", self._left())))
            return f"{name}: done in {format_duration(took_s)} [{count}]"
        if kind == "said":
            text = event["text"] if self._verbose else _JSON.sub(": see the journal, or use -v", event["text"])
            return f"{name}: {_brief(text.removeprefix(f'{name}: '), MAX_SAID)}"
        if kind == "restored" and event.get("gone"):
            return f"nothing to put back of {event['object']} {event['key']}: {event['gone']}"
        if kind in ("paused", "aborted") and self._tells_why and event.get("why"):
            return f"{kind}: {event['why']}"
        lines = {
            "step_failed": lambda: f"{name}: failed",
            "deferred": lambda: f"{name}: put last: {event['why']}",
            "log_fetched": lambda: "\n".join(f"  | {line}" for line in event["lines"]),
        }
        return lines[kind]() if kind in lines else None

    def _detail(self, event: Mapping[str, Any]) -> str | None:
        """What is said with `-v`. A log has no status line, so it gets waves and acts in any case."""
        kind = event["event"]
        if kind == "wave_started" and (self._verbose or not get_status_line(sys.stderr)):
            return f"wave {self._wave}: {', '.join(event['names'])}"
        if kind == "act_announced" and (self._verbose or not get_status_line(sys.stderr)):
            return f"{self._names.get(event.get('step', ''), '')}: {event['act']}"
        if kind == "borrowed" and self._verbose:
            return f"borrowed {event['object']} {event['key']}: was {_brief(event['previous'])}"
        if kind == "restored" and self._verbose:
            return f"put back {event['object']} {event['key']}"
        return None


def _brief(value: object, most: int = MAX_VALUE) -> str:
    """The beginning of a long value, such as the orders of thousands of replicas."""
    text = str(value)
    return text if len(text) <= most else f"{text[:most]}... ({len(text)} characters, all in the journal)"
