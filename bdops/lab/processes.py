"""The processes of a lab. They are identified by pid and start time, so that a reused pid is never signalled.

Everything that a lab starts inherits `BDOPS_LAB=<directory>` in its environment. That finds its processes even after
supervisord was killed.
"""

from __future__ import annotations

import os
import signal
import time
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

MARKER = "BDOPS_LAB"


@dataclass(frozen=True, slots=True)
class Process:
    """One process. `start_ticks` is field 22 of /proc/PID/stat: clock ticks since boot (proc(5))."""

    pid: int
    start_ticks: int


def process(pid: int) -> Process | None:
    """Return the live process with this pid, or None if there is none or only a zombie."""
    fields = _stat(pid)
    if fields is None or fields[0] in ("Z", "X"):
        return None
    return Process(pid, int(fields[19]))


def state_of(pid: int) -> str | None:
    """Return the state letter of proc(5), such as R, S, T or Z, or None if there is no such process."""
    fields = _stat(pid)
    return fields[0] if fields else None


def is_alive(target: Process) -> bool:
    return process(target.pid) == target


def is_paused(pid: int) -> bool:
    return state_of(pid) == "T"


def send_signal(target: Process, number: signal.Signals) -> bool:
    """Signal exactly this process. Returns False if it has exited."""
    if not is_alive(target):
        return False
    try:
        os.kill(target.pid, number)
    except ProcessLookupError:
        return False
    return True


def wait_gone(processes: Iterable[Process], timeout_s: float) -> list[Process]:
    """Wait for the processes to exit, and return those that are still alive at the deadline."""
    deadline = time.monotonic() + timeout_s
    left = [p for p in processes if is_alive(p)]
    while left and time.monotonic() < deadline:
        time.sleep(0.05)
        left = [p for p in left if is_alive(p)]
    return left


def lab_processes(folder: Path) -> list[Process]:
    """Return the live processes of the lab in this directory, found by their environment."""
    wanted = f"{MARKER}={folder}".encode()
    matches = []
    for pid in _pids():
        try:
            environment = Path(f"/proc/{pid}/environ").read_bytes()
        except OSError:  # gone, or another user's
            continue
        if wanted in environment.split(b"\0"):
            live = process(pid)
            if live:
                matches.append(live)
    return matches


def descendants(pid: int) -> list[Process]:
    """Return all live descendants of a process."""
    children: dict[int, list[int]] = {}
    for each in _pids():
        fields = _stat(each)
        if fields:
            children.setdefault(int(fields[1]), []).append(each)
    matches, todo = [], [pid]
    while todo:
        for child in children.get(todo.pop(), []):
            todo.append(child)
            live = process(child)
            if live:
                matches.append(live)
    return matches


def from_pid_file(pid_file: Path, argument: Path) -> Process | None:
    """Return the live process of a pid file, if `argument` is in its command line.

    The argument, a path in this lab, distinguishes the process from a later one with the same pid.
    """
    try:
        pid = int(pid_file.read_text())
        command = Path(f"/proc/{pid}/cmdline").read_bytes()
    except (OSError, ValueError):
        return None
    return process(pid) if str(argument).encode() in command else None


def memory_bytes(pid: int) -> int | None:
    """Return the resident memory of a process."""
    try:
        pages = int(Path(f"/proc/{pid}/statm").read_text().split()[1])
    except (OSError, ValueError, IndexError):
        return None
    return pages * os.sysconf("SC_PAGE_SIZE")


def age_s(target: Process) -> float:
    """Return the seconds since a process started."""
    up_s = float(Path("/proc/uptime").read_text().split()[0])
    return up_s - target.start_ticks / os.sysconf("SC_CLK_TCK")


def describe(pid: int) -> str:
    """Return `pid 812 (java)`, for messages."""
    try:
        return f"pid {pid} ({Path(f'/proc/{pid}/comm').read_text().strip()})"
    except OSError:
        return f"pid {pid}"


def _pids() -> list[int]:
    return [int(entry.name) for entry in os.scandir("/proc") if entry.name.isdigit()]


def _stat(pid: int) -> list[str] | None:
    """Return the fields of /proc/PID/stat after the command name, which may contain spaces and parentheses."""
    try:
        text = Path(f"/proc/{pid}/stat").read_text()
    except OSError:
        return None
    return text.rpartition(")")[2].split()
