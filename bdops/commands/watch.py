"""`bdops watch`: a live view of clusters and jobs; lines where there is no terminal."""

from __future__ import annotations

import os
import sys
import threading
import time
from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial
from importlib.util import find_spec
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli.application import App
from bdops.cli.options import SelectorArgument, StatesOption, parse_time
from bdops.cli.session import Session, get_session
from bdops.errors import BdopsError, Unreachable, UsageError

if TYPE_CHECKING:
    from bdops.checks.survey import Survey
    from bdops.diagnosis.changes import Change
    from bdops.jobs.estimate import OpenJobs
    from bdops.plugin.component import Observation
    from bdops.render.watch import JobLine, View

app = App(help="Watch clusters and jobs live, and go into what is wrong.")

DEFAULT_EVERY_S = 10.0
TICK_S = 0.05
LOG_LINES = 300
SSH_FAILED = 255
SHOWN_JOBS = 5


@app.command(reads=True)
def watch(
    ctx: typer.Context,
    selector: SelectorArgument = None,
    every_s: Annotated[
        float,
        typer.Option("--every", metavar="TIME", parser=parse_time, help="Time between two checks."),
    ] = DEFAULT_EVERY_S,
    count: Annotated[int | None, typer.Option("--count", min=1, help="End after this number of checks.")] = None,
    states: StatesOption = None,
) -> None:
    """Watch clusters and jobs live, and go from a component to a check, to a partition, and to a server's log.

    The keys are those of k9s: Enter, Esc, `/` filters, `:` goes somewhere, `l` shows a log, `?` shows all, `q` quits.
    Without a terminal a line is printed for each check, with what changed. Nothing is recorded and nothing changed.

    Example: bdops watch prod --every 5s
    """
    from bdops.cli.checking import running_work, saved_observation, subjects_of
    from bdops.collect.survey import observe

    session = get_session(ctx)
    if session.output != "table":
        raise UsageError("watch is for people", hint="for programs: bdops check -o json")
    if states and selector:
        raise UsageError("a saved state is shown whole: give either a selector or --state")
    subjects = [] if states else subjects_of(session, None, selector)

    def check() -> Observation:
        if states:
            return saved_observation(states)
        return observe(subjects, timeout_s=session.timeout_s, now=datetime.now(UTC), planned_work=running_work)

    # A file that is no state is an error of the command, and not a line on the screen.
    watcher = _Watcher(check, max(every_s, 1.0), last=check() if states else None)
    if sys.stdout.isatty() and sys.stdin.isatty() and os.environ.get("TERM") != "dumb":
        if find_spec("textual"):
            _on_screen(session, watcher, count)
            return
        from bdops.core.extras import install_hint

        session.say(f"Watching in plain lines. The full screen needs the extra `watch`. {install_hint('watch')}")
    _in_lines(watcher, count)


@dataclass
class _Watcher:
    """Checks again and again in a thread of its own, so that the screen answers while a server does not."""

    check: Callable[[], Observation]
    every_s: float
    rounds: int = 0
    last: Observation | None = None
    error: str | None = None
    checked_at: float = 0.0
    _running: threading.Thread | None = None
    _lock: threading.Lock = field(default_factory=threading.Lock)

    @property
    def is_checking(self) -> bool:
        return self._running is not None and self._running.is_alive()

    def is_due(self) -> bool:
        return not self.is_checking and (self.rounds == 0 or time.monotonic() - self.checked_at >= self.every_s)

    def start(self) -> None:
        """Begin a check, if none is under way."""
        if not self.is_checking:
            self._running = threading.Thread(target=self._check, name="check", daemon=True)
            self._running.start()

    def _check(self) -> None:
        found, error = None, None
        try:
            found = self.check()
        except BdopsError as e:
            error = e.message
        except Exception as e:
            error = f"a bug of bdops: {type(e).__name__}: {e}"
        with self._lock:
            self.last, self.error = found or self.last, error
            self.checked_at = time.monotonic()
            self.rounds += 1

    def view(self, jobs: tuple[JobLine, ...]) -> View:
        from bdops.render.watch import View

        with self._lock:
            return View(
                survey=self.last.survey if self.last else None,
                states=self.last.states if self.last else {},
                age_s=time.monotonic() - self.checked_at,
                is_checking=self.is_checking,
                jobs=jobs,
                error=self.error,
            )


def _on_screen(session: Session, watcher: _Watcher, count: int | None) -> None:
    """Raises KeyboardInterrupt or Terminated, once the terminal is as it was."""
    from bdops.registry import causation
    from bdops.render.screen import Sources, WatchApp

    session.doing(None)
    jobs = _open_jobs()

    def look() -> View | None:
        if count is not None and watcher.rounds >= count:
            return None
        if watcher.is_due():
            watcher.start()
        return watcher.view(_lines(jobs))

    sources = Sources(
        look=look,
        check_now=watcher.start,
        causation=causation(),
        follow=partial(_follow, session),
        log_in=partial(_log_in, session),
    )
    # Only now: a check loads client libraries in its thread, and two threads that import can block each other.
    watcher.start()
    if ended_by := WatchApp(sources).run(mouse=False):  # the terminal's own marking and copying goes on working
        raise ended_by


def _follow(
    session: Session, server: str, of_service: bool, tell: Callable[[object], None]
) -> AbstractContextManager[None]:
    from bdops.cli.server_access import follow_logs
    from bdops.inventory.selectors import select

    instance = select(session.inventory(), server)[0]
    return follow_logs(session, instance, LOG_LINES, tell, of_service=of_service)


def _log_in(session: Session, server: str) -> None:
    """A shell, until the person leaves it. Raises Unreachable with the words of `ssh`, which the screen would hide."""
    import subprocess
    import tempfile

    from bdops.cli.server_access import login_command

    with tempfile.NamedTemporaryFile("r", errors="replace") as said:
        if subprocess.run(login_command(session, server, (), "-E", said.name), check=False).returncode == SSH_FAILED:
            raise Unreachable(" ".join(said.read().split())[-300:] or "ssh could not log in", where=server)


def _in_lines(watcher: _Watcher, count: int | None) -> None:
    from bdops.render.watch import write_lines

    jobs = _open_jobs()
    while count is None or watcher.rounds < count:
        before, rounds = watcher.last.survey if watcher.last else None, watcher.rounds
        watcher.start()
        while watcher.rounds == rounds:
            time.sleep(TICK_S)
        view = watcher.view(_lines(jobs)[:SHOWN_JOBS])
        write_lines(view, _changes(before, view.survey), datetime.now(UTC), sys.stdout)
        if count is None or watcher.rounds < count:
            time.sleep(watcher.every_s)


def _changes(before: Survey | None, now: Survey | None) -> tuple[Change, ...]:
    from bdops.diagnosis.changes import Series, changes, is_news, sample_of

    if before is None or now is None:
        return ()
    old = {(r.subject, r.code): r for r in before.results}
    series = [
        Series(r.subject, r.code, (sample_of(old[r.subject, r.code], before.taken_at), sample_of(r, now.taken_at)))
        for r in now.results
        if (r.subject, r.code) in old
    ]
    return tuple(c for c in changes(series) if is_news(c))


def _open_jobs() -> OpenJobs:
    from bdops.jobs.estimate import OpenJobs
    from bdops.jobs.store import JobStore
    from bdops.storage.directories import state_dir

    return OpenJobs(JobStore(state_dir()))


def _lines(jobs: OpenJobs) -> tuple[JobLine, ...]:
    """The jobs that are not over, the newest first."""
    from bdops.core.units import format_duration
    from bdops.render.watch import JobLine

    found = []
    for o in jobs.newest():
        if isinstance(o, tuple):
            job, error = o
            found.append(JobLine(job=job.id, status="damaged", progress="", in_hand=error.message))
            continue
        left = f", {format_duration(o.left_s)} left" if o.left_s is not None and o.status == "running" else ""
        progress = f"wave {o.wave} of {o.waves}, {o.done}/{o.steps} steps{left}"
        in_hand = "; ".join(o.in_hand) if o.status == "running" else o.why or ""
        found.append(JobLine(job=o.job, status=o.status, progress=progress, in_hand=in_hand))
    return tuple(found)
