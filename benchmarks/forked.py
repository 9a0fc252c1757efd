"""Measure a function in a forked process, which has the imports of this one and its own CPU time and memory."""

from __future__ import annotations

import os
import resource
import signal
import sys
import traceback
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import NoReturn


@dataclass(frozen=True, slots=True, kw_only=True)
class Usage:
    """The resources that a process used. A negative `exit_code` is the signal that ended it."""

    cpu_s: float
    peak_mib: float
    exit_code: int

    @property
    def timed_out(self) -> bool:
        return self.exit_code == -signal.SIGXCPU


def run_forked(function: Callable[[], object], *, stdout: Path, stderr: Path, cpu_limit_s: int) -> Usage:
    """Call the function in a child process that writes to the two files, and wait for it."""
    sys.stdout.flush()
    if (pid := os.fork()) == 0:
        _run_child(function, stdout, stderr, cpu_limit_s)
    _, status, used = os.wait4(pid, 0)
    return Usage(
        cpu_s=used.ru_utime + used.ru_stime,
        peak_mib=used.ru_maxrss / 1024,
        exit_code=os.waitstatus_to_exitcode(status),
    )


def _run_child(function: Callable[[], object], stdout: Path, stderr: Path, cpu_limit_s: int) -> NoReturn:
    code = 0
    try:
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        resource.setrlimit(resource.RLIMIT_CPU, (cpu_limit_s, cpu_limit_s + 5))
        for descriptor, path in ((1, stdout), (2, stderr)):
            os.dup2(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), descriptor)
        function()
    except SystemExit as e:
        code = e.code if isinstance(e.code, int) else 1
    except BaseException:
        traceback.print_exc()
        code = os.EX_SOFTWARE
    finally:
        sys.stdout.flush()
        sys.stderr.flush()
        os._exit(code)
