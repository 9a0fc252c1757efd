"""A lab comes up on a busy machine: servers that are late, and one that gave up meanwhile."""

from __future__ import annotations

import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from bdops.components.kafka.lab import servers as kafka
from bdops.components.zk.lab import servers as zk
from bdops.lab import processes
from bdops.lab.lab import Lab
from bdops.lab.store import read
from bdops.storage.directories import cache_dir

pytestmark = pytest.mark.lab("zk")

LATE_S = 90
"""More than the minute that a broker waits for its controllers by Kafka's own default."""


@pytest.fixture
def state_dir(new_state_dir, monkeypatch: pytest.MonkeyPatch) -> Path:
    folder = new_state_dir()
    monkeypatch.setenv("BDOPS_STATE_DIR", str(folder))
    monkeypatch.setenv("BDOPS_CACHE_DIR", str(cache_dir()))
    return folder


@contextmanager
def coming_up(component: str, state_dir: Path) -> Iterator[subprocess.Popen[str]]:
    """`bdops lab up COMPONENT` under way; its lab is gone at the end."""
    argv = [sys.executable, "-m", "bdops", "lab"]
    up = subprocess.Popen([*argv, "up", component, "--name", "late"], stderr=subprocess.PIPE, text=True)
    try:
        yield up
    finally:
        up.kill()
        up.wait()
        subprocess.run([*argv, "down", "--destroy", "--name", "late"], check=True, capture_output=True)


def pid(program: str, host: str) -> int | None:
    return Lab.open("late").pid(program, host) if read("late") else None


def test_a_server_that_ends_while_its_cluster_starts_is_started_once_more(state_dir: Path, eventually) -> None:
    with coming_up("zk", state_dir) as up:
        one = processes.process(eventually(lambda: pid(zk.PROGRAM, "node3"), 120))
        Lab.open("late").kill(zk.PROGRAM, "node3")
        _, said = up.communicate(timeout=240)
        assert up.returncode == 0, said
        assert f"{zk.PROGRAM} on node3 ended while waiting for" in said
        assert one is not None
        assert pid(zk.PROGRAM, "node3") not in (None, one.pid)


@pytest.mark.thorough
def test_a_server_that_hangs_while_its_cluster_starts_is_started_once_more(state_dir: Path, eventually) -> None:
    with coming_up("zk", state_dir) as up:
        one = eventually(lambda: pid(zk.PROGRAM, "node3"), 120)
        Lab.open("late").pause(zk.PROGRAM, "node3")
        _, said = up.communicate(timeout=240)
        assert up.returncode == 0, said
        assert "nothing happens while waiting for" in said
        assert pid(zk.PROGRAM, "node3") != one


@pytest.mark.thorough
@pytest.mark.timeout(900)
def test_brokers_wait_for_controllers_that_are_late(state_dir: Path, eventually) -> None:
    with coming_up("kafka", state_dir) as up:
        for host in kafka.CONTROLLERS:
            eventually(lambda host=host: pid(kafka.PROGRAM, host), 300)
        lab = Lab.open("late")
        for host in kafka.CONTROLLERS:
            lab.pause(kafka.PROGRAM, host)
        time.sleep(LATE_S)  # being late is what this is about
        for host in kafka.CONTROLLERS:
            lab.resume(kafka.PROGRAM, host)
        _, said = up.communicate(timeout=600)
        assert up.returncode == 0, said
