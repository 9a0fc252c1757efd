"""`bdops watch` on a real terminal (a pseudo terminal and a terminal emulator), and without one."""

from __future__ import annotations

import os
import re
import signal
import sys
import time
from collections.abc import Callable
from contextlib import nullcontext
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pexpect
import pyte
import pytest

from bdops.core.plan import Plan, Step, dump_plan
from bdops.jobs.journal import Journal
from bdops.jobs.store import Job
from tests.support.cli import bdops

ROOT = Path(__file__).parents[2]


@pytest.fixture
def home(tmp_path: Path) -> Path:
    """A cluster that is down, and a job that was killed in its second wave."""
    (tmp_path / "inventory.yaml").write_text(
        "version: 1\nclusters:\n  prod:\n    hosts:\n      node1: {address: 127.0.0.1, ssh: {port: 1}}\n"
        "    components:\n      zk: {hosts: node1, client_port: 1, admin_port: 2}\n"
    )
    job = tmp_path / "state/jobs/20260301-zk-restart-abc"
    job.mkdir(parents=True)
    at = "2026-03-01T12:00:00+00:00"
    steps = [Step(id=f"s{n}", component="zk", name=f"prod/zk/node{n}", acts=("restart",)) for n in (1, 2, 3)]
    plan = Plan(command="zk restart", cluster="prod", made_at=at, by="ops", waves=tuple((s,) for s in steps))
    (job / "plan.json").write_text(dump_plan(plan))
    journal = Journal(job / "journal.jsonl")
    journal.append("started", by="ops")
    journal.append("step_started", step="s1")
    journal.append("step_done", step="s1", seconds=90.0)
    journal.append("step_started", step="s2")
    journal.append("act_announced", step="s2", act="restart", attempt=1)
    journal.close()
    return tmp_path


def watch(home: Path, *argv: str) -> pexpect.spawn:
    clean = {k: v for k, v in os.environ.items() if not k.startswith(("BDOPS_", "XDG_"))}
    env = {
        **clean, "HOME": str(home), "BDOPS_STATE_DIR": str(home / "state"), "PYTHONPATH": str(ROOT),
        "TERM": "xterm", "LANG": "C.UTF-8",
    }  # fmt: skip
    words = ["-m", "bdops", "watch", "-i", str(home / "inventory.yaml"), "--timeout", "2s", *argv]
    return pexpect.spawn(
        sys.executable, words, env=env, encoding="utf-8", dimensions=(24, 100), timeout=30, use_poll=True
    )


def looks(child: pexpect.spawn, is_there: Callable[[str], bool]) -> str:
    """Wait until the terminal shows the expected text, or fail with its last content."""
    display = pyte.Screen(100, 24)
    stream = pyte.Stream(display)
    deadline = time.monotonic() + 30
    text = ""
    while time.monotonic() < deadline:
        try:
            stream.feed(child.read_nonblocking(4096, timeout=0.5))
        except pexpect.TIMEOUT:
            continue
        text = "\n".join(display.display)
        if is_there(text):
            return text
    raise AssertionError(f"not within 30 s:\n{text}")


def test_the_screen_shows_components_the_worst_checks_and_the_job_and_q_quits(home: Path) -> None:
    child = watch(home)
    shown = (
        "CRITICAL (ZK|HOST)_",
        "prod/zk +critical",
        "prod/host +critical",
        "job interrupted, wave 2 of 3, 1/3 steps, 20260301-zk-restart-abc",
    )
    looks(child, lambda text: all(re.search(pattern, text) for pattern in shown))
    child.send("q")
    child.expect(pexpect.EOF)
    # Leaving the alternate screen restores the terminal's earlier content.
    assert "\x1b[?1049l" in child.before
    child.close()
    assert child.exitstatus == 0


@pytest.mark.parametrize(("number", "code"), [(signal.SIGINT, 130), (signal.SIGTERM, 143)])
def test_the_terminal_is_restored_however_watch_ends(home: Path, number: signal.Signals, code: int) -> None:
    child = watch(home)
    looks(child, lambda t: "q quits" in t)
    child.kill(number)
    child.expect(pexpect.EOF)
    assert "\x1b[?1049l" in child.before
    assert "\x1b[?25h" in child.before
    assert "Traceback" not in child.before
    child.close()
    assert child.exitstatus == code


def test_without_a_terminal_each_round_prints_a_line(home: Path) -> None:
    argv = ("-i", str(home / "inventory.yaml"), "--timeout", "2s", "--every", "1s", "--count", "2")
    done = bdops("watch", *argv, home=home)
    assert done.returncode == 0, done.stderr
    lines = done.stdout.splitlines()
    assert [bool(re.match(r"\d\d:\d\d:\d\d CRITICAL: ", line)) for line in lines] == [True, False, True, False]
    assert "job 20260301-zk-restart-abc: interrupted, wave 2 of 3, 1/3 steps" in lines[1]
    assert "\x1b" not in done.stdout


def test_a_running_job_shows_its_current_step_and_remaining_time(home: Path) -> None:
    argv = ("-i", str(home / "inventory.yaml"), "--timeout", "1s", "--count", "1")
    with Job(home / "state/jobs/20260301-zk-restart-abc").locked():
        done = bdops("watch", *argv, home=home)
    # Two waves remain, and the finished step took 90 s.
    assert "running, wave 2 of 3, 1/3 steps, 3 m left, prod/zk/node2: restart" in done.stdout


def restarting(home: Path, age: timedelta) -> Job:
    """Create a job that stopped the only server some time ago."""
    folder = home / "state/jobs/20260302-zk-restart-def"
    folder.mkdir()
    at = (datetime.now(UTC) - age).isoformat()
    step = Step(id="s1", component="zk", name="prod/zk/node1", instance="prod/zk/node1", acts=("restart",))
    plan = Plan(command="zk restart", cluster="prod", made_at=at, by="ann", waves=((step,),))
    (folder / "plan.json").write_text(dump_plan(plan))
    journal = Journal(folder / "journal.jsonl")
    journal.append("started", by="ann")
    journal.append("step_started", step="s1")
    journal.append("act_announced", step="s1", act="restart", attempt=1, at=at)
    journal.close()
    return Job(folder)


@pytest.mark.parametrize(("age_m", "runs", "planned"), [(1, True, True), (16, True, False), (1, False, False)])
def test_check_textfile_and_watch_agree_on_expected_alerts(home: Path, age_m: int, runs: bool, planned: bool) -> None:
    """The alert returns when the job is overdue or no longer running."""
    job, textfile = restarting(home, timedelta(minutes=age_m)), home / "bdops.prom"
    common = ("-i", str(home / "inventory.yaml"), "--timeout", "5s")
    with job.locked() if runs else nullcontext():
        checked = bdops("check", *common, "-o", "json", "--textfile", str(textfile), home=home)
        printed = bdops("check", *common, "-o", "prometheus", home=home)
        watched = bdops("watch", *common, "--count", "1", home=home)
    checks = {c["code"]: c for c in checked.json["data"]["checks"]}
    down = checks["ZK_SERVER_DOWN"]
    assert down["severity"] == ("ok" if planned else "critical")
    assert [m["reason"] for m in down["muted"]] == [f"planned: job {job.id} by ann"] * planned
    assert checks["HOST_REACHABLE"]["severity"] == "critical", "the job has nothing to do with that"
    numbers = {code: str(["ok", "warning", "critical", "unknown"].index(c["severity"])) for code, c in checks.items()}
    for text in (textfile.read_text(), printed.stdout):
        assert dict(re.findall(r'bdops_check_severity{code="(\w+)".* (\d)\.0', text)) == numbers
    assert watched.stdout.splitlines()[0].endswith(checked.json["data"]["summary"])


def test_json_output_suggests_check(home: Path) -> None:
    done = bdops("watch", "-o", "json", "-i", str(home / "inventory.yaml"), home=home)
    assert done.returncode == 2
    assert "bdops check -o json" in done.stderr


def test_keys_that_arrive_together_apply_in_order(home: Path) -> None:
    child = watch(home, "--state", str(ROOT / "tests/unit/components/kafka/data/broker_down.json"))
    looks(child, lambda text: "prod/kafka" in text)
    child.send(":part\r/^ord\rjj\r")
    looks(child, lambda text: "partitions > orders-2" in text)
    child.send(":q\r")
    child.expect(pexpect.EOF)


def test_changes_lists_the_job_its_user_and_unavailable_sources(home: Path) -> None:
    done = bdops("changes", "--since", "1h", "-i", str(home / "inventory.yaml"), "--timeout", "2s", home=home)
    assert done.returncode == 0, done.stderr
    for expected in (
        "prod zk restart: began (by ops, job 20260301-zk-restart-abc)",
        "was killed after this",
        "prod/zk, prod/host: no run is recorded",
        "prod/zk: restarts are unknown",
        "some data could not be collected",
        "Jobs of other users and machines are missing",
    ):
        assert expected in done.stdout
