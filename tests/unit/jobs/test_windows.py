"""Jobs as commands run them, with the real lease and store: `--between` over several nights, and `--alone`."""

from __future__ import annotations

import subprocess
import sys
import time
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest

from bdops.cli.job_runner import run_planned, store
from bdops.cli.resume import resume_if_paused
from bdops.cli.rolling import window_seconds
from bdops.cli.session import Session
from bdops.cli.site import open_site
from bdops.core.plan import Plan
from bdops.errors import BdopsError, ExitCode
from bdops.jobs.executor import Limits
from bdops.jobs.journal import Journal
from bdops.jobs.launch import Site
from bdops.jobs.planning import Planned, fingerprint
from tests.support.job_inventory import NAMES, Taken, world
from tests.support.job_simulation import SimDriver, World, plan_of

__all__ = ["world"]

HOUR_S = 3600


def planned(world: World, site: Site) -> Plan:
    """Plan one server per wave. The last server has a different role."""
    plan = plan_of(world)
    steps = [replace(s, component="zk", role="large" if s.instance == NAMES[-1] else "small") for s in plan.steps]
    inventory = {name: fingerprint(instance) for name, instance in site.instances.items()}
    return replace(plan, waves=tuple(zip(steps)), inventory=inventory)


def restart(driver: SimDriver, session: Session, between: str | None = None) -> None:
    limits = Limits(within_s=window_seconds(session, None, between))
    with open_site(session, "sim", ["zk"], {"zk": lambda *_: driver}) as opened:
        site = replace(opened, keepers=())
        if not resume_if_paused(session, site, "sim restart", NAMES, limits):
            run_planned(session, Planned(plan=planned(driver.world, site)), site, limits)


def hours(begins: float, ends: float) -> str:
    """Return a time window relative to now."""
    return "-".join(f"{(datetime.now(UTC) + timedelta(hours=h)).astimezone():%H:%M}" for h in (begins, ends))


@pytest.fixture
def slow(world: World) -> SimDriver:
    """Record an earlier job in which the large server took three hours, and the others a minute."""
    with open_site(Session(), "sim", ["zk"], {"zk": lambda *_: SimDriver(world)}) as site:
        plan = planned(world, site)
    journal = Journal(store().create(plan).journal_path)
    journal.append("started", by="ann")
    for step in plan.steps:
        journal.append("step_started", step=step.id)
        journal.append("step_done", step=step.id, seconds=3 * HOUR_S if step.role == "large" else 60)
    journal.append("done")
    journal.close()
    return SimDriver(world)


def stopped(driver: SimDriver, session: Session, between: str | None = None) -> BdopsError:
    with pytest.raises(BdopsError) as raised:
        restart(driver, session, between)
    return raised.value


def test_the_window_fit_is_shown_before_the_prompt(slow: SimDriver, capsys: pytest.CaptureFixture[str]) -> None:
    assert "there is no terminal" in stopped(slow, Session(), hours(-1, 2)).message
    assert "2 of 3 waves fit into the window" in capsys.readouterr().err
    assert set(slow.world.starts.values()) == {0}


def test_the_next_night_resumes_the_job(slow: SimDriver, capsys: pytest.CaptureFixture[str]) -> None:
    paused = stopped(slow, Session(yes=True, alone=True), hours(-1, 2))
    assert (paused.code, paused.exit_code) == ("WINDOW_ENDS", ExitCode.PAUSED)
    assert stopped(slow, Session(yes=True, alone=True), hours(6, 12)).code == "WINDOW_CLOSED"
    assert list(slow.world.starts.values()) == [1, 1, 0]
    capsys.readouterr()
    restart(slow, Session(yes=True, alone=True), hours(-1, 8))
    assert list(slow.world.starts.values()) == [1, 1, 1]
    stderr = capsys.readouterr().err
    assert f"this resumes job {paused.data['job']}" in stderr
    assert "fit into the window" in stderr
    assert [job.state().status for job in store().jobs()] == ["done", "done"]


def test_a_window_too_short_for_the_rest_is_refused_before_the_prompt(slow: SimDriver) -> None:
    stopped(slow, Session(yes=True, alone=True), hours(-1, 2))
    assert stopped(slow, Session(), hours(-1, 2)).code == "WINDOW_TOO_SHORT"


def test_without_ssh_a_job_needs_alone(world: World) -> None:
    refused = stopped(SimDriver(world), Session(yes=True))
    assert (refused.code, "--alone" in str(refused.hint)) == ("LEASE_UNKNOWN", True)
    assert (set(world.starts.values()), list(store().jobs())) == ({0}, [])
    restart(SimDriver(world), Session(yes=True, alone=True))
    assert set(world.starts.values()) == {1}


def test_alone_does_not_override_another_jobs_lease(world: World) -> None:
    class Shared(SimDriver):
        def job_marker(self) -> Taken:
            return Taken()

    assert "bob" in stopped(Shared(world), Session(yes=True, alone=True)).message
    assert set(world.starts.values()) == {0}


def test_a_late_yes_does_not_move_the_window(slow: SimDriver, monkeypatch: pytest.MonkeyPatch) -> None:
    later = SimpleNamespace(time=lambda: time.time() + 9 * HOUR_S)
    monkeypatch.setattr(
        "bdops.cli.job_runner.confirm", lambda *_: monkeypatch.setattr("bdops.jobs.executor.time", later)
    )
    assert stopped(slow, Session(alone=True), hours(-1, 8)).message == "paused at the end of the window"
    assert set(slow.world.starts.values()) == {0}


def test_the_window_of_a_fix_is_checked_before_hive_is_queried(world: World) -> None:
    """This inventory has no Hive."""
    argv = (sys.executable, "-m", "bdops", "hive", "tables", "--fix", "--between", hours(6, 12))
    assert "outside the window" in subprocess.run(argv, capture_output=True, text=True, check=False).stderr


def test_a_night_job_can_be_tried_by_day(slow: SimDriver, capsys: pytest.CaptureFixture[str]) -> None:
    restart(slow, Session(dry_run=True), hours(6, 12))
    assert "is closed now" in capsys.readouterr().err
    assert set(slow.world.starts.values()) == {0}
