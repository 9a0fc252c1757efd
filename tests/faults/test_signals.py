"""Signals and dropped connections during a restart. The ZooKeeper cases are in test_jobs."""

from __future__ import annotations

import os
import signal
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control

pytestmark = [pytest.mark.lab("zk", "kafka", "es", "hdfs"), pytest.mark.timeout(900)]

Eventually = Callable[..., Any]


@pytest.fixture
def processes() -> Iterator[list[subprocess.Popen[str]]]:
    """The processes that a test started. They are killed when it ends."""
    started: list[subprocess.Popen[str]] = []
    yield started
    for process in started:
        process.kill()
        process.communicate()


@pytest.mark.thorough  # test_jobs.py does as much with ZooKeeper
@pytest.mark.parametrize(
    ("component", "selector"),
    [
        ("kafka", "node[3-4]"),
        ("es", "node[2-3]"),
        ("hdfs", "node[3-4]/datanode"),
    ],
)
def test_a_restart_survives_signals_and_dropped_connections(
    component: str,
    selector: str,
    lab: Lab,
    home: Path,
    bdops: Bdops,
    eventually: Eventually,
    processes: list[subprocess.Popen[str]],
) -> None:
    """One signal finishes the step. Two exit, and the action is adopted later. A dropped connection is reopened."""
    before = job_control.spawns(lab, component)
    known = job_control.job_folders(lab)

    def at_work(*argv: str) -> subprocess.Popen[str]:
        """Start bdops, and wait until it is stopping an instance or finishing an earlier run's stop."""
        seen = len(job_control.events_of(lab, "started")) if job_control.job_folders(lab) != known else 0
        process = job_control.started(lab, home, *argv)
        processes.append(process)

        def there() -> bool:
            assert process.poll() is None, process.communicate()
            kinds = (
                [e["event"] for e in job_control.newest_events(lab)] if job_control.job_folders(lab) != known else []
            )
            if kinds.count("started") <= seen:
                return False
            return {"act_announced", "verified"} & {*kinds[len(kinds) - kinds[::-1].index("started") :]} != set()

        eventually(there, 120)
        return process

    process = at_work(component, "restart", selector, "--waves", "serial", "--yes")
    process.send_signal(signal.SIGTERM)
    _, stderr = process.communicate(timeout=300)
    assert process.returncode == 7, stderr
    assert len(job_control.events_of(lab, "step_done")) == 1

    process = at_work("jobs", "resume")
    process.send_signal(signal.SIGINT)
    assert job_control.signal_again(process, signal.SIGINT)
    _, stderr = process.communicate(timeout=60)
    assert process.returncode == 130, stderr

    process = at_work("jobs", "resume")
    cut = job_control.sshd_sessions_of(process.pid)
    assert cut
    for pid in cut:
        os.kill(pid, signal.SIGKILL)
    _, stderr = process.communicate(timeout=300)
    if process.returncode == 7:
        done = bdops("jobs", "resume", timeout_s=300)
        assert done.returncode == 0, done.stderr
    else:
        assert process.returncode == 0, stderr

    assert job_control.newest_state(lab).status == "done"
    restarts = {name: n - before[name] for name, n in job_control.spawns(lab, component).items() if n > before[name]}
    wanted = {s.instance: 1 for s in job_control.newest_plan(lab).steps if s.instance}
    assert restarts == wanted
    assert not job_control.remains(lab)
    assert not job_control.settings_left(bdops)
