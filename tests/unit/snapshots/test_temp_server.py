"""A temporary server is identified only by its directory, and no other process is mistaken for it."""

from __future__ import annotations

import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from bdops.errors import ConfigError, OperationFailed
from bdops.snapshots import temp_server

SLEEP = "import time; print('up', flush=True); time.sleep(600)"
STUBBORN = "import signal; signal.signal(signal.SIGTERM, signal.SIG_IGN); " + SLEEP


class Context:
    """A minimal action context that waits as the job engine does."""

    timeout_s = 60.0

    def __init__(self) -> None:
        self.told: list[str] = []

    def wait(self, seconds: float) -> None:
        time.sleep(seconds)

    def waiting(self, text: str) -> None:
        self.told.append(text)


@pytest.fixture
def folder(tmp_path: Path) -> Iterator[Path]:
    folder = tmp_path / "drill"
    folder.mkdir()
    yield folder
    temp_server.remove(folder)


def argv(folder: Path, code: str) -> list[str]:
    return [sys.executable, "-c", code, temp_server.marker(folder)]


def test_a_server_is_found_once_started_and_gone_once_stopped(folder: Path) -> None:
    child = temp_server.launch(folder, argv(folder, SLEEP))
    assert temp_server.processes(folder) == [child.pid]
    assert not temp_server.removal_progress(folder).done
    temp_server.remove(folder)
    assert temp_server.removal_progress(folder).done
    assert child.wait(10) == -signal.SIGTERM
    temp_server.remove(folder)


def test_a_server_that_does_not_exit_is_killed(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(temp_server, "END_S", 0.5)
    child = temp_server.launch(folder, argv(folder, STUBBORN))
    while "up" not in temp_server.log_tail(folder):
        time.sleep(0.02)
    temp_server.remove(folder)
    assert child.wait(10) == -signal.SIGKILL


def test_similar_processes_are_left_alone(folder: Path, tmp_path: Path) -> None:
    """One has a directory with the same prefix, and the other only mentions this directory."""
    other = tmp_path / "drill-2"
    other.mkdir()
    child = temp_server.launch(other, argv(other, SLEEP))
    speaks = subprocess.Popen([sys.executable, "-c", SLEEP, f"tail {temp_server.marker(folder)}"])
    try:
        assert temp_server.processes(folder) == []
        temp_server.remove(folder)
        assert child.poll() is None
        assert speaks.poll() is None
    finally:
        speaks.kill()
        speaks.wait()
        temp_server.remove(other)


def test_the_start_waits_until_the_server_serves(folder: Path) -> None:
    temp_server.launch(folder, argv(folder, "import time; time.sleep(0.3); print('up', flush=True); time.sleep(600)"))
    context = Context()
    temp_server.wait_until_serving(
        folder,
        lambda: "up" in temp_server.log_tail(folder),
        context,  # type: ignore[arg-type]
        what="it",
        timeout_s=60,
        hint="",
    )
    assert "it to serve" in context.told


@pytest.mark.parametrize(
    ("code", "timeout_s", "message"),
    [
        ("raise SystemExit('the disk is full')", 60.0, "exited; its log says: the disk is full"),
        (SLEEP, 0.5, "after 0 s"),
    ],
)
def test_a_failed_start_is_reported_with_the_log(code: str, timeout_s: float, message: str, folder: Path) -> None:
    temp_server.launch(folder, argv(folder, code))
    with pytest.raises(OperationFailed) as raised:
        temp_server.wait_until_serving(
            folder,
            lambda: False,
            Context(),  # type: ignore[arg-type]
            what="it",
            timeout_s=timeout_s,
            hint="",
        )
    assert raised.value.code == "DRILL_NO_START"
    assert message in raised.value.message


def test_a_missing_program_is_named(folder: Path) -> None:
    with pytest.raises(ConfigError, match="no-such-java"):
        temp_server.launch(folder, ["no-such-java", temp_server.marker(folder)])
