"""Runs each bdops command in a fork of a process that has already imported everything.

Imports are two thirds of what most commands cost. What is imported when has tests of its own (test_startup.py).
"""

from __future__ import annotations

import gc
import json
import os
import pkgutil
import select
import signal
import socket
import struct
import subprocess
import sys
from collections.abc import Mapping, Sequence
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import IO

MESSAGE_BYTES = 1 << 17
LATE = (
    "cryptography.x509", "filelock", "kafka.admin", "kazoo.client", "kazoo.security", "paramiko", "prometheus_client",
    "pydantic", "rich.console", "rich.live", "rich.table", "yaml",
)  # fmt: skip
"""The libraries that bdops imports lazily."""


@cache
def _waiting() -> tuple[str, IO[bytes]]:
    """Start the fork server once. Return its address, and the pipe whose closing ends it."""
    name = f"bdops-warm-{os.getpid()}"
    command = [sys.executable, "-m", "tests.support.warm", name]
    root = Path(__file__).parents[2]
    child = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, cwd=root)
    assert child.stdout is not None
    assert child.stdout.readline() == b"ready\n", "the process that has all imports did not start"
    assert child.stdin is not None
    return f"\0{name}", child.stdin


def run(
    argv: Sequence[str],
    env: Mapping[str, str],
    out: IO[bytes],
    err: IO[bytes],
    timeout_s: float,
    module: str = "bdops.__main__",
) -> int:
    """Run `bdops ARGV` (or the `main` of another module) and return its exit code, or minus the signal that ended it.

    Raises TimeoutExpired.
    """
    with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as connection:
        connection.settimeout(timeout_s)
        connection.connect(_waiting()[0])
        asked = {"module": module, "argv": list(argv), "env": dict(env), "cwd": str(Path.cwd())}
        socket.send_fds(connection, [json.dumps(asked).encode()], [out.fileno(), err.fileno()])
        pid = int(connection.recv(MESSAGE_BYTES))
        try:
            return int(connection.recv(MESSAGE_BYTES))
        except TimeoutError:
            os.kill(pid, signal.SIGKILL)
            raise subprocess.TimeoutExpired(["bdops", *argv], timeout_s) from None


def _serve(name: str) -> None:
    """Fork for each connection, until the parent process exits."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as listening:
        listening.bind(f"\0{name}")
        listening.listen(32)
        print("ready", flush=True)
        signal.signal(signal.SIGCHLD, signal.SIG_IGN)
        while True:
            ready, _, _ = select.select([listening, sys.stdin], [], [])
            if sys.stdin in ready:
                return
            connection, _ = listening.accept()
            _, uid, _ = struct.unpack("3i", connection.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))
            if uid != os.getuid():
                connection.close()
                continue
            if os.fork() == 0:
                listening.close()
                signal.signal(signal.SIGCHLD, signal.SIG_DFL)
                _answer(connection)
                os._exit(0)
            connection.close()


def _answer(connection: socket.socket) -> None:
    """Run one command in a child process, and send back its PID and exit status."""
    message, fds, _, _ = socket.recv_fds(connection, MESSAGE_BYTES, 2)
    asked = json.loads(message)
    pid = os.fork()
    if pid == 0:
        connection.close()
        _become(asked["module"], asked["argv"], asked["env"], asked["cwd"], fds)
    connection.send(str(pid).encode())
    _, status = os.waitpid(pid, 0)
    connection.send(str(os.waitstatus_to_exitcode(status)).encode())


def _become(module: str, argv: Sequence[str], env: Mapping[str, str], cwd: str, fds: Sequence[int]) -> None:
    nothing = os.open(os.devnull, os.O_RDONLY)
    for target, fd in enumerate((nothing, *fds)):
        os.dup2(fd, target)
        os.close(fd)
    os.environ.clear()
    os.environ.update(env)
    os.chdir(cwd)
    program = import_module(module)
    sys.argv = [str(program.__file__), *argv]
    code = 1
    try:
        program.main()
        code = 0
    except SystemExit as e:
        code = e.code if isinstance(e.code, int) else 0 if e.code is None else 1
    except BaseException:
        sys.excepthook(*sys.exc_info())  # type: ignore[arg-type]
    finally:
        _end(code)


def _end(code: int) -> None:
    """Shut down as the interpreter does: join threads, run exit handlers, and flush output."""
    import atexit
    import threading

    threading._shutdown()  # type: ignore[attr-defined]
    atexit._run_exitfuncs()
    for stream in (sys.stdout, sys.stderr):
        try:
            stream.flush()
        except OSError:
            code = code or 120
    os._exit(code)


def _import_all() -> None:
    import bdops

    for module in pkgutil.walk_packages(bdops.__path__, "bdops."):
        if module.name != "bdops.__main__":
            import_module(module.name)
    for name in LATE:
        import_module(name)


def _read_texts() -> None:
    """Parse the log rule files once, because each takes about a tenth of a second."""
    from bdops import components
    from bdops.logs.loader import read_system_file

    for file in Path(components.__path__[0]).glob("*/data/log_rules.yaml"):
        read_system_file(file.parents[1].name)


if __name__ == "__main__":
    _import_all()
    _read_texts()
    gc.freeze()  # Else each child copies all pages of its parent when it collects garbage.
    _serve(sys.argv[1])
