"""Runs the scripts behind detached commands with the shells that hosts have."""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import TypeVar

import pytest

from bdops.transport import detached_scripts
from bdops.transport.detached import PIECE_BYTES, Answer, parse_detached

DEADLINE_S = 30.0
T = TypeVar("T")


class Shell:
    """A host's shell and tools. Commands are stored in `work`."""

    def __init__(self, argv: list[str], work: Path, path: str) -> None:
        self.argv, self.work, self.path = argv, work, path

    def run(self, script: str, *words: str) -> bytes:
        done = subprocess.run(
            [*self.argv, "-c", script, "bdops-act", *words],
            capture_output=True,
            stdin=subprocess.DEVNULL,
            env={**os.environ, "PATH": self.path},
            timeout=60,
        )
        return done.stdout + done.stderr

    def start(self, run_id: str, *argv: str) -> str:
        return self.run(detached_scripts.START, detached_scripts.RUNNER, str(self.work), run_id, *argv).decode().strip()

    def read(self, run_id: str, first: int = 0) -> Answer:
        response = self.run(detached_scripts.READ, str(self.work), run_id, str(first))
        result = parse_detached(response)
        assert result, response
        return result

    def forget(self, run_id: str) -> None:
        assert self.run(detached_scripts.FORGET, str(self.work), run_id) == b""

    def until(self, run_id: str, state: str) -> Answer:
        return eventually(lambda: self.read(run_id), lambda result: result[0] == state)

    def leader(self, run_id: str) -> int:
        return int(str((self.folder(run_id) / "pid").readlink()).split(":")[0])

    def folder(self, run_id: str) -> Path:
        return self.work / "acts" / run_id


def eventually(ask: Callable[[], T], wanted: Callable[[T], bool]) -> T:
    deadline = time.monotonic() + DEADLINE_S
    while not wanted(result := ask()):
        assert time.monotonic() < deadline, result
        time.sleep(0.02)
    return result


def output(result: Answer) -> bytes:
    return b"".join(content for _, content in sorted(result[3]))


SHELLS = [name for name in ("dash", "bash", "busybox") if shutil.which(name)]


@pytest.fixture(params=SHELLS)
def shell(request: pytest.FixtureRequest, tmp_path: Path) -> Shell:
    program = shutil.which(request.param)
    assert program
    if request.param != "busybox":
        return Shell([program], tmp_path / "work", os.environ["PATH"])
    applets = tmp_path / "applets"
    applets.mkdir()
    names = "sh cat dd wc ln mv rm mkdir rmdir readlink sleep setsid tail head kill seq env true false printf cut"
    for name in names.split():
        (applets / name).symlink_to(program)
    return Shell([str(applets / "sh")], tmp_path / "work", str(applets))


def test_a_command_leaves_its_status_and_output(shell: Shell) -> None:
    assert shell.start("a", "sh", "-c", "echo out; echo err >&2; exit 7") == "started"
    state, started, exit_status, _ = result = shell.until("a", "ended")
    assert (state, started, exit_status) == ("ended", True, 7)
    assert output(result) == b"out\nerr\n"


def test_arguments_arrive_unchanged(shell: Shell) -> None:
    words = ["a b", "$HOME", "'", '"', "*", "; false", "-n", "ünï", ""]
    shell.start("a", "printf", "%s|", *words)
    assert output(shell.until("a", "ended")) == "".join(f"{w}|" for w in words).encode()


@pytest.mark.parametrize("name", ["keep", "publish", "exit", "no-such-program"])
def test_shell_builtins_and_functions_are_not_run(shell: Shell, name: str) -> None:
    shell.start("a", name, "3")
    assert shell.until("a", "ended")[2] == 127


def test_a_command_has_its_own_session_the_callers_umask_and_no_terminal_or_input(shell: Shell) -> None:
    shell.start("a", "/bin/sh", "-c", "umask; cat; cut -d' ' -f6,7 /proc/self/stat")
    umask, session = output(shell.until("a", "ended")).decode().splitlines()
    previous_umask = os.umask(0o022)
    os.umask(previous_umask)
    assert int(umask, 8) == previous_umask
    sid, terminal = session.split()
    assert terminal == "0"
    assert int(sid) != os.getsid(0)
    assert int(sid) == shell.leader("a")


def test_a_command_can_be_interrupted(shell: Shell) -> None:
    if shell.argv[0].endswith("applets/sh"):
        return  # Its setsid does not fork, and what its shell puts into the background ignores SIGINT.
    shell.start("a", "/bin/sh", "-c", "sed -n 's/^SigIgn:.//p' /proc/self/status")
    assert int(output(shell.until("a", "ended")), 16) & 1 << signal.SIGINT - 1 == 0


def test_a_running_or_finished_command_is_not_run_again(shell: Shell, tmp_path: Path) -> None:
    log = tmp_path / "log"
    argv = ("sh", "-c", f"echo ran >>{log}; sleep 0.3")
    assert shell.start("a", *argv) == "started"
    assert shell.start("a", *argv) == "adopted"
    shell.until("a", "ended")
    assert shell.start("a", *argv) == "adopted"
    assert log.read_text() == "ran\n"


def test_only_one_of_many_concurrent_starts_runs(shell: Shell, tmp_path: Path) -> None:
    log = tmp_path / "log"
    with ThreadPoolExecutor(8) as threads:
        response = list(threads.map(lambda _: shell.start("a", "sh", "-c", f"echo ran >>{log}"), range(16)))
    assert sorted(response) == ["adopted"] * 15 + ["started"]
    shell.until("a", "ended")
    assert log.read_text() == "ran\n"


def test_a_command_that_never_began_can_be_started(shell: Shell) -> None:
    shell.folder("a").mkdir(parents=True)
    assert shell.read("a")[:3] == ("lost", False, None)
    assert shell.start("a", "true") == "started"
    assert shell.until("a", "ended")[:3] == ("ended", True, 0)


def test_a_command_that_may_have_begun_is_lost_and_not_run_again(shell: Shell, tmp_path: Path) -> None:
    (shell.folder("a") / "started").mkdir(parents=True)
    assert shell.read("a")[:3] == ("lost", True, None)
    assert shell.start("a", "touch", str(tmp_path / "ran")) == "adopted"
    assert shell.read("a")[0] == "lost"
    assert not (tmp_path / "ran").exists()


def test_a_killed_command_is_lost(shell: Shell) -> None:
    shell.start("a", "sleep", "60")
    assert shell.read("a")[:2] == ("running", True)
    leader = shell.leader("a")
    session = [p for p in (int(d.name) for d in Path("/proc").iterdir() if d.name.isdigit()) if session_of(p) == leader]
    assert len(session) >= 3
    for pid in session:
        # Some exit on their own once another has been killed.
        with suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)
    assert shell.until("a", "lost")[1:3] == (True, None)


def test_a_command_survives_the_death_of_its_runner(shell: Shell) -> None:
    shell.start("a", "sh", "-c", "echo before; sleep 3; echo after")
    # Wait until the runner has started the command, or the command is correctly reported as lost.
    eventually(lambda: output(shell.read("a")), lambda response: response == b"before\n")
    os.kill(shell.leader("a"), signal.SIGKILL)
    assert shell.read("a")[:2] == ("running", True)
    result = shell.until("a", "ended")
    assert result[2] == 0
    assert output(result) == b"before\nafter\n"


def session_of(pid: int) -> int:
    try:
        return os.getsid(pid)
    except ProcessLookupError:
        return -1


def test_a_signal_reaches_only_the_commands_session(shell: Shell, tmp_path: Path) -> None:
    script = f"sleep 300 & echo $! >{tmp_path}/child; wait"
    for run_id in ("one", "other"):
        assert shell.start(run_id, "sh", "-c", script) == "started"
        eventually((tmp_path / "child").exists, bool)
        (tmp_path / "child").rename(tmp_path / run_id)
    assert shell.run(detached_scripts.SIGNAL, str(shell.work), "one", "TERM") == b""
    assert eventually(lambda: shell.read("one"), lambda result: result[0] != "running")[0] in ("lost", "ended")
    child = int((tmp_path / "one").read_text())
    eventually(lambda: Path(f"/proc/{child}/stat").exists(), lambda there: not there)
    assert shell.read("other")[0] == "running"
    # The PID of an exited process may have been reused.
    pid = shell.folder("other") / "pid"
    true = str(pid.readlink())
    leader, ticks, boot = true.split(":")
    for points_to, name in ((f"{leader}:{int(ticks) + 1}:{boot}", "KILL"), (true, "0")):
        pid.unlink()
        pid.symlink_to(points_to)
        assert shell.run(detached_scripts.SIGNAL, str(shell.work), "other", name) == b""
    assert {shell.read("other")[0] for _ in range(5)} == {"running"}
    os.killpg(int(leader), signal.SIGKILL)


def test_a_signal_gives_the_shells_exit_status(shell: Shell) -> None:
    shell.start("a", "sh", "-c", "kill -9 $$")
    assert shell.until("a", "ended")[2] == 128 + 9


def test_only_the_end_of_the_output_is_kept_on_the_host(shell: Shell) -> None:
    shell.start("a", "seq", "300000")
    result = shell.until("a", "ended")
    kept = output(result)
    assert kept.endswith(b"299999\n300000\n")
    assert PIECE_BYTES <= len(kept) < 3 * PIECE_BYTES
    whole = "".join(f"{n}\n" for n in range(1, 300001)).encode()
    first = min(first for first, _ in result[3])
    assert kept == whole[first:]
    assert output(shell.read("a", len(whole) - 10)) == whole[-10:]
    assert shell.read("a", len(whole))[3] == []


def test_a_child_that_keeps_the_output_open_neither_delays_the_end_nor_is_killed(shell: Shell, tmp_path: Path) -> None:
    go, log = tmp_path / "go", tmp_path / "log"
    child = f"while [ ! -e {go} ]; do sleep 0.1; done; echo alive; echo alive && echo survived >{log}"
    shell.start("a", "sh", "-c", f"echo done; ({child}) & ")
    result = shell.until("a", "ended")
    assert (result[2], output(result)) == (0, b"done\n")
    shell.forget("a")
    go.touch()
    eventually(log.exists, bool)


def test_a_forgotten_command_leaves_no_files(shell: Shell) -> None:
    for run_id in ("a", "b"):
        shell.start(run_id, "true")
        shell.until(run_id, "ended")
    shell.forget("a")
    assert shell.read("a")[:2] == ("absent", False)
    assert shell.folder("b").is_dir()
    shell.forget("b")
    assert not shell.work.exists()
    shell.forget("b")


def test_the_work_directory_is_private_and_is_kept_if_not_empty(shell: Shell) -> None:
    shell.start("a", "true")
    shell.until("a", "ended")
    assert {p.stat().st_mode & 0o777 for p in (shell.work, shell.work / "acts", shell.folder("a"))} == {0o700}
    (shell.work / "lease").touch()
    shell.forget("a")
    assert [p.name for p in shell.work.iterdir()] == ["lease"]


def test_a_symlink_in_place_of_a_directory_is_not_followed(shell: Shell, tmp_path: Path) -> None:
    elsewhere = tmp_path / "elsewhere"
    elsewhere.mkdir()
    shell.work.symlink_to(elsewhere)
    assert shell.start("a", "true") == f"foreign {shell.work}"
    assert shell.run(detached_scripts.READ, str(shell.work), "a", "0") == f"foreign {shell.work}\n".encode()
    shell.work.unlink()
    (shell.work / "acts").mkdir(parents=True)
    shell.folder("a").symlink_to(elsewhere)
    assert shell.start("a", "true") == f"foreign {shell.folder('a')}"
    assert list(elsewhere.iterdir()) == []


def test_a_directory_that_cannot_be_created_is_reported(shell: Shell, tmp_path: Path) -> None:
    shell.work = tmp_path / "file" / "work"
    (tmp_path / "file").touch()
    response = shell.start("a", "true")
    assert response.startswith("failed: ")
    assert "file" in response


def test_a_truncated_piece_ends_the_output() -> None:
    answer = b"@act running 1 \n@output 0 3\nabc\n@output 3 100\nde\n"
    assert parse_detached(answer) == ("running", True, None, [(0, b"abc")])
    assert parse_detached(b"/bin/false: no shell") is None
