"""Commands that run on a host detached from the SSH connection, so a lost connection neither kills nor repeats them.

Each command has an ID. `start_detached` runs it at most once, however often it is called. `wait_detached` follows it
across reconnects, and `forget_detached` removes its files. The host side is in `detached_scripts`.
"""

from __future__ import annotations

import codecs
import re
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Literal

from bdops.core.model import Host
from bdops.errors import NotAuthorised, OperationFailed, Unreachable
from bdops.transport import detached_scripts
from bdops.transport.detached_scripts import PIECE_BYTES
from bdops.transport.ssh.pool import CommandTimeout, SshPool

DetachedStatus = Literal["absent", "running", "ended", "lost"]
OUTPUT_BYTES = PIECE_BYTES
"""Only this much of the end of a command's output is kept."""

_ID = re.compile(r"[A-Za-z0-9._-]{1,200}")
_READ_TIMEOUT_S = 10.0
# The final read gets this long even after the deadline, because otherwise the outcome stays unknown.
_LAST_READ_S = 2.0


@dataclass(frozen=True, slots=True, kw_only=True)
class DetachedState:
    """The state of a detached command.

    `lost` means that there is no exit status and no live process: it was killed, or the host went down. If `started` is
    false, it never ran and may be started. Otherwise its progress is unknown, and `start_detached` will not run it
    again.

    `exit_status` follows the shell: 128 + n after signal n, and 126 or 127 if the program could not be run. `output` is
    the last 64 KiB of both streams.
    """

    state: DetachedStatus
    started: bool
    exit_status: int | None = None
    output: str = ""


def start_detached(
    pool: SshPool, host: Host, action_id: str, argv: Sequence[str], *, timeout_s: float, sudo: bool = False
) -> None:
    """Start `argv` on the host, unless a command with this ID was already started.

    On return, the command has started. After an error it may have started, and calling again is always safe. Raises the
    errors of SshPool.run, and OperationFailed (ACT_NOT_STARTED, or ACT_FOREIGN if another user owns the directory).
    """
    action_id = _validated_id(action_id)
    command = ("sudo", "-n", "--", *argv) if sudo else tuple(argv)
    script = (
        "sh",
        "-c",
        detached_scripts.START,
        "bdops-act",
        detached_scripts.RUNNER,
        host.work_dir,
        action_id,
        *command,
    )
    done = pool.run(host, script, timeout_s=timeout_s)
    reply = (done.stdout.strip().splitlines() or [done.stderr.strip()])[-1]
    if reply in ("started", "adopted"):
        return
    _refuse_foreign(host, reply)
    why = reply.removeprefix("failed: ") or f"exit {done.exit_status}"
    raise OperationFailed(
        f"command {action_id} could not be started: {why}", where=host.address, code="ACT_NOT_STARTED"
    )


def read_detached(pool: SshPool, host: Host, action_id: str, *, timeout_s: float) -> DetachedState:
    """Return the command's state. Raises the errors of SshPool.run, and OperationFailed (ACT_FOREIGN)."""
    return _read(pool, host, _validated_id(action_id), _Output(), timeout_s)


def wait_detached(
    pool: SshPool,
    host: Host,
    action_id: str,
    *,
    timeout_s: float,
    poll_s: float = 0.2,
    on_output: Callable[[str], None] | None = None,
) -> DetachedState:
    """Wait until the command stops running, passing new output to `on_output`.

    Lost connections are reopened. At the deadline, the current state is returned, or the connection error is raised up
    to two seconds later if the host no longer responds. NotAuthorised is raised immediately.
    """
    action_id = _validated_id(action_id)
    end = time.monotonic() + timeout_s
    output = _Output(on_output)
    while True:
        left_s = max(_LAST_READ_S, end - time.monotonic())
        try:
            state = _read(pool, host, action_id, output, min(left_s, _READ_TIMEOUT_S))
            if state.state != "running" or time.monotonic() >= end:
                return state
        except NotAuthorised:
            raise
        except (Unreachable, OperationFailed) as e:
            if not isinstance(e, Unreachable | CommandTimeout) and e.code != "SSH_COMMAND_SIGNALLED":
                raise
            if isinstance(e, CommandTimeout) or e.code == "SSH_SESSION":
                # A silently dropped connection neither responds nor fails.
                pool.drop(host)
            if time.monotonic() >= end:
                raise
        time.sleep(max(0.0, min(poll_s, end - time.monotonic())))


def cancel_detached(pool: SshPool, host: Host, action_id: str, *, timeout_s: float) -> None:
    """Kill the command and its children, then forget it. A missing command is not an error.

    Raises the errors of `forget_detached`, including ACT_RUNNING if even SIGKILL does not stop it.
    """
    action_id = _validated_id(action_id)
    for signal in ("TERM", "KILL"):
        state = read_detached(pool, host, action_id, timeout_s=_READ_TIMEOUT_S)
        if state.state != "running":
            break
        script = ("sh", "-c", detached_scripts.SIGNAL, "bdops-act", host.work_dir, action_id, signal)
        done = pool.run(host, script, timeout_s=_READ_TIMEOUT_S)
        _refuse_foreign(host, done.last_line)
        wait_detached(pool, host, action_id, timeout_s=timeout_s / 2)
    forget_detached(pool, host, action_id, timeout_s=_READ_TIMEOUT_S)


def forget_detached(pool: SshPool, host: Host, action_id: str, *, timeout_s: float) -> None:
    """Remove the command's directory, and the work directory if it is then empty. A missing command is not an error.

    Raises the errors of SshPool.run, and OperationFailed (ACT_RUNNING, ACT_FOREIGN or ACT_NOT_FORGOTTEN).
    """
    action_id = _validated_id(action_id)
    end = time.monotonic() + timeout_s
    state = read_detached(pool, host, action_id, timeout_s=timeout_s)
    if state.state == "running":
        raise OperationFailed(f"command {action_id} is still running", where=host.address, code="ACT_RUNNING")
    script = ("sh", "-c", detached_scripts.FORGET, "bdops-act", host.work_dir, action_id)
    done = pool.run(host, script, timeout_s=max(0.1, end - time.monotonic()))
    _refuse_foreign(host, done.last_line)
    if done.exit_status != 0:
        why = done.stderr.strip() or f"exit {done.exit_status}"
        raise OperationFailed(
            f"the files of command {action_id} cannot be removed: {why}", where=host.address, code="ACT_NOT_FORGOTTEN"
        )


class _Output:
    """The growing output of a command. Keeps its end and forwards new text. Offsets count from the start."""

    def __init__(self, on_output: Callable[[str], None] | None = None) -> None:
        self.end = 0
        self._kept = bytearray()
        self._on_output = on_output
        self._decoder = codecs.getincrementaldecoder("utf-8")("replace")

    def add(self, pieces: Sequence[tuple[int, bytes]]) -> None:
        """Append `(offset, content)` pieces in order. A gap is output that the host has already discarded."""
        for first, content in sorted(pieces):
            new = content[max(0, self.end - first) :]
            if not new:
                continue
            self.end = first + len(content)
            self._kept += new
            del self._kept[:-OUTPUT_BYTES]
            if self._on_output and (text := self._decoder.decode(new)):
                self._on_output(text)

    def text(self) -> str:
        return self._kept.decode("utf-8", "replace")


def _read(pool: SshPool, host: Host, action_id: str, output: _Output, timeout_s: float) -> DetachedState:
    script = ("sh", "-c", detached_scripts.READ, "bdops-act", host.work_dir, action_id, str(output.end))
    done = pool.run(host, script, timeout_s=timeout_s, max_output_bytes=16 * OUTPUT_BYTES)
    parsed = parse_detached(done.stdout_bytes)
    if parsed is None:
        _refuse_foreign(host, done.last_line)
        lines = (done.stderr or done.stdout).strip().splitlines()
        raise OperationFailed(
            f"the host's shell did not run our script (exit {done.exit_status}): {lines[-1] if lines else 'silent'}",
            where=host.address,
            code="SSH_SHELL",
        )
    state, started, exit_status, pieces = parsed
    output.add(pieces)
    return DetachedState(state=state, started=started, exit_status=exit_status, output=output.text())


Answer = tuple[DetachedStatus, bool, int | None, list[tuple[int, bytes]]]
_HEAD = re.compile(rb"@act (absent|running|ended|lost) ([01]) ?(\d*)\n")
_PIECE = re.compile(rb"@output (\d+) (\d+)\n")


def parse_detached(answer: bytes) -> Answer | None:
    """Parse the READ script's output into (state, started, exit status, output pieces), or None if it did not run."""
    head = _HEAD.search(answer)
    if head is None:
        return None
    pieces: list[tuple[int, bytes]] = []
    at = head.end()
    while piece := _PIECE.match(answer, at):
        first, length = int(piece[1]), int(piece[2])
        content = answer[piece.end() : piece.end() + length]
        at = piece.end() + length + 1
        # A piece that was being deleted is truncated, so the start of the next one is unknown.
        if len(content) < length or answer[at - 1 : at] != b"\n":
            break
        pieces.append((first, content))
    state: DetachedStatus = head[1].decode()  # type: ignore[assignment]
    return state, head[2] == b"1", int(head[3]) if head[3] else None, pieces


def _validated_id(action_id: str) -> str:
    if not _ID.fullmatch(action_id) or action_id in (".", ".."):
        raise ValueError(f"{action_id!r} is not a valid command ID: use letters, digits, dots, dashes and underscores")
    return action_id


def _refuse_foreign(host: Host, reply: str) -> None:
    if reply.startswith("foreign "):
        folder = reply.removeprefix("foreign ")
        raise OperationFailed(
            f"{folder} is not ours: it belongs to another user, is a symlink or is not accessible",
            where=host.address,
            hint="In the inventory, set the cluster's or host's work_dir to a directory that the SSH user owns.",
            code="ACT_FOREIGN",
        )
