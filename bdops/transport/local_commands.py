"""Runs the inventory's commands on this machine, as argument lists.

Each command has its own session, so that Ctrl-C, which only pauses a job, does not interrupt it.
"""

from __future__ import annotations

import atexit
import fcntl
import os
import select
import signal
import subprocess
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO

from bdops.core.units import format_duration
from bdops.errors import OperationFailed, StateUnknown
from bdops.storage.directories import state_dir

MAX_BYTES = 16 << 20
_POLL_S = 0.1
# Only the shell has the locked record as its stdout, so a daemon that the command leaves behind does not hold the lock.
_RECORDED = 'echo started; (exec "$@") >&2; echo "$?"'


@dataclass(frozen=True, slots=True)
class Finished:
    """A finished command. `exit_status` is None if it was killed before it could record one."""

    exit_status: int | None
    stdout: str
    stderr: str = ""

    @property
    def complaint(self) -> str:
        """The last line of the error output."""
        return ((self.stderr.strip() or self.stdout.strip()).splitlines() or ["no output"])[-1][:500]


def run_here(argv: Sequence[str], *, timeout_s: float, stdin: str = "", merged: bool = False) -> Finished:
    """Run a command and return the end of its output. With `merged`, stdout includes stderr.

    Raises StateUnknown (LOCAL_COMMAND) if it cannot be started or does not finish in time.
    """
    # Files instead of pipes: a child that outlives the command would keep a pipe open.
    with _starting(argv), TemporaryFile() as out, TemporaryFile() as err:
        process = subprocess.Popen(
            argv, stdin=subprocess.PIPE, stdout=out, stderr=out if merged else err, start_new_session=True
        )
        try:
            process.communicate(stdin.encode(), timeout=timeout_s)
        except subprocess.TimeoutExpired:
            raise StateUnknown(
                f"{argv[0]} did not finish within {format_duration(timeout_s)}",
                hint="Run the command by hand. It must not prompt for a login.",
                code="LOCAL_COMMAND",
            ) from None
        finally:
            _kill(process)
        return Finished(process.returncode, _end_of(out), _end_of(err))


def follow_here(argv: Sequence[str], feed: Callable[[bytes], None], is_over: Callable[[], bool]) -> int:
    """Pass a command's output to `feed` until it exits or `is_over`, and return its exit status."""
    with _starting(argv):
        process = subprocess.Popen(
            argv, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True
        )
    atexit.register(_kill, process)  # The caller is a daemon thread, which gets no chance to clean up at exit.
    with process:
        assert process.stdout is not None
        try:
            while not is_over():
                if select.select([process.stdout], [], [], _POLL_S)[0]:
                    if not (data := os.read(process.stdout.fileno(), 65536)):
                        return process.wait()
                    feed(data)
        finally:
            _kill(process)
    return process.returncode


class RecordedCommand:
    """A command that survives bdops and runs at most once, until its record is forgotten.

    The record is a file in the state directory. It is locked while the command runs, and then holds the exit status.
    """

    def __init__(self, action_id: str) -> None:
        self._id = action_id
        self._record: Path = state_dir() / "acts" / f"{action_id}.status"
        self._output = self._record.with_suffix(".output")
        self._process: subprocess.Popen[bytes] | None = None

    def start(self, argv: Sequence[str]) -> None:
        """Start the command, unless it was started before. Raises StateUnknown (LOCAL_COMMAND)."""
        with _starting(argv):
            self._record.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            with self._record.open("ab") as record:
                if not _lock(record) or self._record.stat().st_size:
                    return
                with self._output.open("wb") as output:
                    self._process = subprocess.Popen(
                        ("/bin/sh", "-c", _RECORDED, "bdops", *argv),
                        stdin=subprocess.DEVNULL,
                        stdout=record,
                        stderr=output,
                        start_new_session=True,
                    )

    def wait(self, *, timeout_s: float) -> Finished | None:
        """Return the result, or None without a record. Raises OperationFailed (ACT_TIMEOUT)."""
        end = time.monotonic() + timeout_s
        with suppress(FileNotFoundError), self._record.open("rb") as record, self._output.open("rb") as output:
            while not _lock(record):
                if time.monotonic() >= end:
                    raise OperationFailed(
                        f"a command on this machine is still running after {format_duration(timeout_s)}: {self._id}",
                        where=str(self._output),
                        hint="Check the service, then continue with `bdops jobs resume`.",
                        code="ACT_TIMEOUT",
                    )
                time.sleep(_POLL_S)
            if self._process:
                self._process.wait()
            status = record.read().removeprefix(b"started").strip()
            return Finished(int(status) if status.isdigit() else None, _end_of(output))
        return None

    def forget(self) -> None:
        """Remove the record of a command that has finished, so that it can run again."""
        self._record.unlink(missing_ok=True)
        self._output.unlink(missing_ok=True)


@contextmanager
def _starting(argv: Sequence[str]) -> Iterator[None]:
    try:
        yield
    except OSError as e:
        raise StateUnknown(
            f"{argv[0]} cannot be run on this machine: {e.strerror}",
            where=None if e.filename in (None, argv[0]) else str(e.filename),
            hint="Install the program, or add its directory to PATH.",
            code="LOCAL_COMMAND",
        ) from None


def _lock(file: IO[bytes]) -> bool:
    try:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def _kill(process: subprocess.Popen[bytes]) -> None:
    if process.poll() is None:
        with suppress(ProcessLookupError, PermissionError):
            os.killpg(process.pid, signal.SIGKILL)
            process.wait()


def _end_of(file: IO[bytes]) -> str:
    file.seek(max(0, file.seek(0, os.SEEK_END) - MAX_BYTES))
    return file.read().decode(errors="replace")
