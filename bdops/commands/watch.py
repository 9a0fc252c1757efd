"""`bdops watch`: a live view of clusters and jobs, or plain lines without a terminal."""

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
    from bdops.diagnosis.changes import Change
    from bdops.diagnosis.survey import Survey
    from bdops.jobs.estimate import OpenJobs
    from bdops.plugin.component import Observation
    from bdops.render.watch import JobLine, View

app = App(help="Watch clusters and jobs live.")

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
    """Watch clusters and jobs live.

    Drill down from a component to a check, a partition and a server's log. The keys are those of k9s: Enter, Esc, `/`
    to filter, `:` to jump, `l` for a log, `?` for help and `q` to quit.

    Without a terminal, each round prints a line with the changes. Nothing is recorded or changed.

    Example: bdops watch prod --every 5s
    """
    from bdops.cli.checking import running_work, saved_observation, subjects_of
    from bdops.collect.survey import observe

    session = get_session(ctx)
    if session.output != "table":
        raise UsageError("watch has no machine-readable output", hint="Use `bdops check -o json` instead.")
    if states and selector:
        raise UsageError("a selector cannot be combined with --state")
    subjects = [] if states else subjects_of(session, None, selector)

    def check() -> Observation:
        if states:
            return saved_observation(states)
        work = partial(running_work, session)
        return observe(subjects, timeout_s=session.timeout_s, now=datetime.now(UTC), planned_work=work)

    # Load saved states now, so that an invalid file is a command error and not a line on the screen.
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
    """Runs the checks repeatedly in a thread, so that the screen stays responsive while a server hangs."""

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
        """Start a round of checks, unless one is running."""
        if not self.is_checking:
            self._running = threading.Thread(target=self._check, name="check", daemon=True)
            self._running.start()

    def _check(self) -> None:
        observation, error = None, None
        try:
            observation = self.check()
        except BdopsError as e:
            error = e.message
        except Exception as e:
            error = f"internal error: {type(e).__name__}: {e}"
        with self._lock:
            self.last, self.error = observation or self.last, error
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
    """Run the full-screen view. KeyboardInterrupt and Terminated are raised after the terminal is restored."""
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
    # Start only now, because the check thread imports client libraries, and concurrent imports can deadlock.
    watcher.start()
    if ended_by := WatchApp(sources).run(mouse=False):  # This keeps the terminal's text selection working.
        raise ended_by


def _follow(
    session: Session, server: str, of_service: bool, receive: Callable[[object], None]
) -> AbstractContextManager[None]:
    from bdops.cli.server_access import follow_logs
    from bdops.inventory.selectors import select

    instance = select(session.inventory(), server)[0]
    return follow_logs(session, instance, LOG_LINES, receive, of_service=of_service)


def _log_in(session: Session, server: str) -> None:
    """Open an interactive shell. Raises Unreachable with the output of `ssh`, which the screen would hide."""
    import subprocess
    import tempfile

    from bdops.cli.server_access import login_command

    with tempfile.NamedTemporaryFile("r", errors="replace") as log:
        if subprocess.run(login_command(session, server, (), "-E", log.name), check=False).returncode == SSH_FAILED:
            raise Unreachable(" ".join(log.read().split())[-300:] or "ssh could not log in", where=server)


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
    """Return the unfinished jobs, newest first."""
    from bdops.core.units import format_duration
    from bdops.render.watch import JobLine

    lines = []
    for estimate in jobs.newest():
        if isinstance(estimate, tuple):
            job, error = estimate
            lines.append(JobLine(job=job.id, status="damaged", progress="", current=error.message))
            continue
        left = (
            f", {format_duration(estimate.left_s)} left"
            if estimate.left_s is not None and estimate.status == "running"
            else ""
        )
        progress = f"wave {estimate.wave} of {estimate.waves}, {estimate.done}/{estimate.steps} steps{left}"
        current = "; ".join(estimate.current) if estimate.status == "running" else estimate.why or ""
        lines.append(JobLine(job=estimate.job, status=estimate.status, progress=progress, current=current))
    return tuple(lines)
