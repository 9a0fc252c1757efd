"""Temporary local servers for restore tests.

Each lives in one directory, whose path is in its command line. So it is found again after a kill, and no other process
is mistaken for it.
"""

from __future__ import annotations

import os
import shutil
import signal
import socket
import subprocess
import time
from collections.abc import Callable, Sequence
from pathlib import Path

from bdops.errors import ConfigError, OperationFailed
from bdops.plugin.driver import DONE, ActionContext, Progress, pending

LOCALHOST = "127.0.0.1"
LOG = "server.log"
END_S = 10.0
INTERVAL_S = 0.2
_DEAD = ("Z", "X")


def marker(folder: Path) -> str:
    """Return the Java property that identifies the server's processes."""
    return f"-Dbdops.drill={folder}"


def processes(folder: Path) -> list[int]:
    """Return the live processes that have the directory's marker."""
    wanted = marker(folder).encode()
    pids = []
    for entry in Path("/proc").iterdir():
        if not entry.name.isdigit():
            continue
        try:
            words = (entry / "cmdline").read_bytes().split(b"\0")
            state = (entry / "stat").read_text().rpartition(")")[2].split()[0]
        except (OSError, IndexError):  # gone, or another user's
            continue
        if wanted in words and state not in _DEAD:
            pids.append(int(entry.name))
    return pids


def launch(folder: Path, argv: Sequence[str]) -> subprocess.Popen[bytes]:
    """Start a detached process that appends its output to the directory's log. Raises ConfigError."""
    assert marker(folder) in argv
    try:
        with (folder / LOG).open("ab") as log:
            child = subprocess.Popen(
                list(argv), stdin=subprocess.DEVNULL, stdout=log, stderr=log, cwd=folder, start_new_session=True
            )
    except OSError as e:
        raise ConfigError(f"{argv[0]} cannot be started: {e.strerror or e}", where=str(folder)) from None
    # The kernel shows its command line a moment after the start. Until then it would seem to have exited.
    while child.poll() is None and child.pid not in processes(folder):
        time.sleep(0.01)
    return child


def wait_until_serving(
    folder: Path, serves: Callable[[], bool], context: ActionContext, *, what: str, timeout_s: float, hint: str
) -> None:
    """Wait until the server serves. Raises OperationFailed (DRILL_NO_START) with the end of its log."""
    deadline = time.monotonic() + timeout_s
    while not serves():
        ended = not processes(folder)
        if ended or time.monotonic() > deadline:
            why = "exited" if ended else f"does not serve after {timeout_s:.0f} s"
            raise start_failure(folder, f"{what} {why}", hint)
        context.waiting(f"{what} to serve")
        context.wait(INTERVAL_S)


def start_failure(folder: Path, what: str, hint: str) -> OperationFailed:
    return OperationFailed(
        f"{what}; its log says: {log_tail(folder)}", where=str(folder), hint=hint, code="DRILL_NO_START"
    )


def remove(folder: Path) -> None:
    """Stop the server's processes and remove its directory, if they exist. Raises OperationFailed."""
    for number in (signal.SIGTERM, signal.SIGKILL):
        for pid in processes(folder):
            try:
                os.kill(pid, number)
            except ProcessLookupError:
                continue
        deadline = time.monotonic() + END_S
        while processes(folder) and time.monotonic() < deadline:
            time.sleep(0.05)
    if left := processes(folder):
        raise OperationFailed(f"the temporary server {left} does not exit", where=str(folder))
    shutil.rmtree(folder, ignore_errors=True)
    if folder.exists():
        raise OperationFailed("the directory of the temporary server cannot be removed", where=str(folder))


def removal_progress(folder: Path) -> Progress:
    if processes(folder):
        return pending("the temporary server to exit")
    return pending("its directory to be removed") if folder.exists() else DONE


def free_port() -> int:
    """Return an unused port on the loopback address."""
    with socket.socket() as listener:
        listener.bind((LOCALHOST, 0))
        return int(listener.getsockname()[1])


def log_tail(folder: Path) -> str:
    """Return the last lines of the log as one line, without stack frames."""
    try:
        lines = (folder / LOG).read_text(errors="replace").splitlines()
    except OSError:
        return "it has no log"
    return " | ".join(line.strip()[:300] for line in lines if line.strip()[:3] not in ("", "at "))[-900:] or "nothing"
