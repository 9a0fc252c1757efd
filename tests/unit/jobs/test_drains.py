"""A long drain as a job step: its deadline, its progress lines, and its timer across a killed run."""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from bdops.core.loss import NoLoss
from bdops.core.plan import STOP_TAKES_S, Step
from bdops.errors import ExitCode, Unreachable
from bdops.jobs import gating
from bdops.jobs.control import Control
from bdops.jobs.drain import DRAIN_DEADLINE, STOP_TIMEOUT, RemainingWork, wait_until_drained
from bdops.jobs.executor import Limits, Outcome, execute
from bdops.jobs.journal import Journal
from bdops.plugin.driver import Action, ActionContext, BaseDriver, StartupCheck
from bdops.transport.services.stop_timeouts import StopTimeout
from tests.support.job_simulation import SETTING, Killed, SimDriver, World, plan_of, run_of, simulated_services

pytestmark = pytest.mark.filterwarnings("ignore::pytest.PytestUnhandledThreadExceptionWarning")

A = "sim/sim/a"
HOUR_S = 3600.0


class Job:
    """Drain one of three servers, and stop it."""

    def __init__(self, folder: Path, *, timeout_s: float = HOUR_S, borrows: bool = False, **args: float) -> None:
        self.world = World([A, "sim/sim/b", "sim/sim/c"])
        self.path, self.timeout_s, self.borrows = folder / "journal", timeout_s, borrows
        step = Step(id="1", component="sim", name=A, instance=A, acts=("drain", "stop"), args=args)
        self.plan = replace(plan_of(self.world), waves=((step,),))
        self.waited: list[str] = []
        self.control = Control()
        self.takes_work = False

    def run(self, left: Callable[[], RemainingWork], *accepted: str) -> Outcome:
        def drain(step: Step, context: ActionContext) -> None:
            self.takes_work = False
            if self.borrows:
                context.record_override(*SETTING, previous=None, value="draining")
            wait_until_drained(context, A, left, timeout_s=self.timeout_s, interval_s=0.001)

        self.control, journal = Control(), Journal(self.path)
        run = run_of(self.world, replace(self.plan, accepted=accepted), journal, self.control)
        run.waiting = lambda step, what: self.waited.append(what)
        with simulated_services(self.world), pytest.MonkeyPatch.context() as patch:
            patch.setattr(SimDriver, "action", lambda *_: Action(drain, undone=lambda step: self.takes_work))
            patch.setattr(SimDriver, "effects", lambda _: {"drain": NoLoss("It only waits.")})
            try:
                return execute(run, Limits(), {})
            finally:
                journal.close()

    def killed(self, ago_s: float) -> None:
        """Simulate a run that announced the drain some time ago and was then killed."""
        self.run(lambda: (_ for _ in ()).throw(Killed))
        events = [json.loads(line) for line in self.path.read_text().splitlines()]
        last = next(i for i, event in enumerate(events) if event["event"] == "act_announced")
        self.path.write_text("".join(json.dumps(event) + "\n" for event in events[: last + 1]))
        self.age(ago_s)

    def age(self, by_s: float) -> None:
        at = (datetime.now(UTC) - timedelta(seconds=by_s)).isoformat()
        events = [{**json.loads(line), "at": at} for line in self.path.read_text().splitlines()]
        self.path.write_text("".join(json.dumps(event) + "\n" for event in events))

    @property
    def is_stopped(self) -> bool:
        return self.world.processes[A] is None


def counting_down(*counts: int) -> Callable[[], RemainingWork]:
    rest = iter(counts)
    return lambda: RemainingWork(count := next(rest), f"{count} queries")


def test_a_drain_reports_remaining_work_and_stops_the_server_when_empty(tmp_path: Path) -> None:
    job = Job(tmp_path)
    assert job.run(counting_down(3, 2, 0)).exit_code is ExitCode.OK
    assert job.is_stopped
    assert job.waited[0].startswith(f"the drain to finish: {A} still has 3 queries; deadline in ")
    assert "2 queries, about " in job.waited[1]


def test_at_the_deadline_the_job_pauses_and_a_resume_waits_again(tmp_path: Path) -> None:
    job = Job(tmp_path, timeout_s=0.05)
    error = job.run(lambda: RemainingWork(2, "2 queries")).error
    assert error is not None
    assert (error.code, job.is_stopped) == (DRAIN_DEADLINE, False)
    job.timeout_s = HOUR_S
    job.age(2 * HOUR_S)
    assert job.run(counting_down(2, 1, 0)).exit_code is ExitCode.OK


def test_an_unreachable_server_does_not_count_as_empty(tmp_path: Path) -> None:
    def left() -> RemainingWork:
        raise Unreachable("no answer")

    job = Job(tmp_path, timeout_s=0.05)
    error = job.run(left).error
    assert error is not None
    assert "the remaining work on sim/sim/a is unknown (no answer)" in error.message
    assert not job.is_stopped


def test_the_timer_continues_across_a_killed_run(tmp_path: Path) -> None:
    job = Job(tmp_path)
    job.killed(ago_s=HOUR_S - 630)
    job.run(counting_down(1, 0))
    assert "deadline in 10 m" in job.waited[0]


def test_an_accepted_deadline_continues_and_journals_the_lost_work(tmp_path: Path) -> None:
    job = Job(tmp_path)
    job.killed(ago_s=2 * HOUR_S)
    assert job.run(counting_down(2), DRAIN_DEADLINE).exit_code is ExitCode.OK
    assert job.is_stopped
    assert "still has 2 queries: continuing" in job.path.read_text()


def test_a_drain_reverted_by_a_pause_gets_its_full_timeout_again(tmp_path: Path) -> None:
    job = Job(tmp_path, borrows=True)

    def interrupted() -> RemainingWork:
        job.control.ask_to_pause("SIGINT")
        return RemainingWork(2)

    assert job.run(interrupted).exit_code is ExitCode.PAUSED
    job.age(2 * HOUR_S)
    assert job.run(counting_down(2, 1, 0), DRAIN_DEADLINE).exit_code is ExitCode.OK
    assert "continuing" not in job.path.read_text()


@pytest.mark.parametrize(
    ("seconds", "accepted", "stops"), [(90, (), False), (90, (STOP_TIMEOUT,), True), (600, (), True), (None, (), True)]
)
def test_no_sigterm_is_sent_where_the_manager_would_kill_too_early(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, seconds: float | None, accepted: tuple[str, ...], stops: bool
) -> None:
    monkeypatch.setattr(gating, "stop_timeout", lambda pool, instance: StopTimeout(seconds, "TimeoutStopSec"))
    job = Job(tmp_path, **{STOP_TAKES_S: 600})  # type: ignore[arg-type]
    outcome = job.run(counting_down(0), *accepted)
    assert job.is_stopped is stops
    assert stops or (outcome.error and outcome.error.code == STOP_TIMEOUT)


def test_the_gate_runs_again_after_a_slow_host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def passes(fresh_s: int) -> int:
        monkeypatch.setattr(gating, "FRESH_FOR_S", fresh_s)
        (folder := tmp_path / str(fresh_s)).mkdir()
        job = Job(folder)
        job.run(counting_down(0))
        return job.path.read_text().count("gate_passed")

    assert passes(0) == 2 * passes(600) > 0


def test_a_file_that_is_gone_since_the_plan_is_named_once(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    job, gone = Job(tmp_path), StartupCheck(unchecked="no such file")
    monkeypatch.setattr(BaseDriver, "check_startup", lambda driver, names: dict.fromkeys(names, gone))
    assert job.run(counting_down(0)).exit_code is ExitCode.OK
    assert job.path.read_text().count("is not checked: no such file") == 1


def test_a_file_that_breaks_during_the_drain_holds_the_stop(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    job, broken = Job(tmp_path), StartupCheck(fault="not valid XML")

    def left() -> RemainingWork:
        monkeypatch.setattr(BaseDriver, "check_startup", lambda driver, names: dict.fromkeys(names, broken))
        return RemainingWork(0)

    error = job.run(left).error
    assert (job.is_stopped, error and error.code) == (False, "BROKEN_CONFIG")
    assert job.run(left, "BROKEN_CONFIG").exit_code is ExitCode.OK
    assert job.is_stopped


@pytest.mark.parametrize("last", ["act_announced", "verified"])
@pytest.mark.parametrize("is_new", [True, False])
def test_a_server_restarted_since_its_drain_is_drained_again(tmp_path: Path, last: str, is_new: bool) -> None:
    job = Job(tmp_path)
    job.run(counting_down(0))
    events = [json.loads(line) for line in job.path.read_text().splitlines()]
    end = next(i for i, event in enumerate(events) if event["event"] == last)
    job.path.write_text("".join(json.dumps(event) + "\n" for event in events[: end + 1]))
    job.age(2 * HOUR_S)
    job.world.start(A)
    job.takes_work = is_new
    assert job.run(counting_down(2, 1, 0), DRAIN_DEADLINE).exit_code is ExitCode.OK
    assert job.is_stopped
    assert sum("the drain to finish:" in text for text in job.waited) == 2 * is_new
