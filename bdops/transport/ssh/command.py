"""Runs one command over an SSH connection, with a deadline and a limit on its output."""

from __future__ import annotations

import re
import select
import shlex
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, Literal

from bdops.core.model import Host
from bdops.core.units import format_duration
from bdops.errors import OperationFailed, Unreachable
from bdops.transport.ssh.channel import stop_sending_after_close
from bdops.transport.ssh.results import CommandTimeout, Completed, describe_host

if TYPE_CHECKING:
    import paramiko

Stream = Literal["stdout", "stderr"]
OnOutput = Callable[[Stream, bytes], None]

# After a command exits, its output is awaited only this long, because a child may keep the pipe open.
_LINGER_S = 0.5
_SLICE_S = 0.2
_BREAKING_S = 0.2
# Inside quotes, csh and fish treat a backslash differently from sh, and csh rejects a newline and `!`.
_SHELL_SPECIFIC = "\\!\n"


def run_command(
    transport: paramiko.Transport,
    host: Host,
    argv: Sequence[str],
    stdin: bytes | None,
    *,
    end: float,
    timeout_s: float,
    limit: int,
    on_output: OnOutput | None = None,
) -> Completed:
    """Run `argv` until the monotonic time `end`, and keep up to `limit` bytes of output.

    Without `stdin`, the command's input stays open until the connection ends. Errors are those of `SshPool.run`.
    """
    import paramiko

    try:
        channel = stop_sending_after_close(transport.open_session(timeout=max(0.01, end - time.monotonic())))
    except (paramiko.SSHException, OSError, EOFError) as e:
        raise Unreachable(f"no session for a command: {e}", where=describe_host(host), code="SSH_SESSION") from None
    try:
        # This must precede any data, so that poll() can wait for the channel.
        channel.fileno()
        channel.settimeout(max(0.01, end - time.monotonic()))
        sent_at = time.time()
        channel.exec_command(command_line(argv))
        if stdin is not None:
            _feed(channel, stdin)
        output, answered_at, ended = _collect(channel, end, limit, on_output)
    except TimeoutError:
        raise OperationFailed(
            f"{argv[0]} took no input for {format_duration(timeout_s)}",
            where=describe_host(host),
            code="SSH_COMMAND_TIMEOUT",
        ) from None
    except (paramiko.SSHException, OSError, EOFError) as e:
        raise Unreachable(
            f"the connection was lost while {argv[0]} ran: {str(e) or type(e).__name__}",
            where=describe_host(host),
            code="SSH_LOST",
        ) from None
    finally:
        with suppress(EOFError, OSError):  # the connection may break at this very moment
            channel.close()
    completed = Completed(
        exit_status=channel.exit_status if ended else -1,
        stdout=bytes(output[0]).decode("utf-8", "replace"),
        stderr=bytes(output[1]).decode("utf-8", "replace"),
        truncated=output[2],
        sent_at=sent_at,
        answered_at=answered_at,
        stdout_bytes=bytes(output[0]),
    )
    if not ended:
        raise CommandTimeout(argv, host, timeout_s, completed)
    if completed.exit_status < 0:
        # Commands end slightly before their broken connection is marked as inactive.
        transport.join(_BREAKING_S)
        if transport.is_active():
            raise OperationFailed(
                f"{argv[0]} was killed by a signal", where=describe_host(host), code="SSH_COMMAND_SIGNALLED"
            )
        raise Unreachable(f"the connection was lost while {argv[0]} ran", where=describe_host(host), code="SSH_LOST")
    return completed


def _feed(channel: paramiko.Channel, stdin: bytes) -> None:
    try:
        channel.sendall(stdin)
    except OSError:
        # A command may exit before it has read all input. Its exit status has the reason.
        if channel.exit_status < 0:
            raise
    channel.shutdown_write()


def command_line(argv: Sequence[str]) -> str:
    """Return a command line that any login shell, including csh and fish, parses into these arguments."""
    line = shlex.join(argv)
    if not any(sign in line for sign in _SHELL_SPECIFIC):
        return line
    return f"""sh -c 'eval "exec $(printf %b "{" ".join(map(_portable_word, argv))}")"'"""


def _portable_word(word: str) -> str:
    """Encode a word for sh with characters that all shells read alike.

    The shorter quoting is used, because Linux limits a command to 128 KiB.
    """
    doubled = '"' + re.sub(r'(["$`\\])', r"\\\1", word) + '"'
    candidates = (
        re.sub(r"[\\!'\"$`]", lambda character: f"\\0{ord(character[0]):03o}", quoted)
        for quoted in (shlex.quote(word), doubled)
    )
    return min(candidates, key=len).replace("\n", "\\n")


def _collect(
    channel: paramiko.Channel, end: float, limit: int, on_output: OnOutput | None
) -> tuple[tuple[bytearray, bytearray, bool], float | None, bool]:
    """Read both streams until they end or the deadline passes. The last value is whether the command has exited."""
    kept = (bytearray(), bytearray())
    sources: tuple[tuple[Stream, bytearray, Callable[[], bool], Callable[[int], bytes]], ...] = (
        ("stdout", kept[0], channel.recv_ready, channel.recv),
        ("stderr", kept[1], channel.recv_stderr_ready, channel.recv_stderr),
    )
    truncated = False
    answered_at: float | None = None
    linger_until: float | None = None
    # Not select(), which cannot wait for a file descriptor above 1,023.
    readable = select.poll()
    readable.register(channel, select.POLLIN)
    while True:
        # The remaining output of a finished command has already arrived, and is read even after the deadline.
        complete = channel.eof_received or channel.closed
        for name, stream, ready, receive in sources:
            # A command that prints continuously must not outrun its deadline.
            while ready() and (complete or time.monotonic() < end):
                data = receive(65536)
                answered_at = answered_at or time.time()
                free_bytes = limit - len(kept[0]) - len(kept[1])
                truncated = truncated or len(data) > free_bytes
                stream += data[: max(0, free_bytes)]
                if on_output:
                    on_output(name, data)
        now = time.monotonic()
        if channel.exit_status_ready() and (channel.eof_received or channel.closed):
            if not (channel.recv_ready() or channel.recv_stderr_ready()):
                return (*kept, truncated), answered_at, True
            continue
        if channel.exit_status_ready():
            linger_until = linger_until or now + _LINGER_S
            if now >= linger_until:
                return (*kept, truncated), answered_at, True
        if now >= end:
            return (*kept, truncated), answered_at, False
        if channel.eof_received:
            # The channel stays readable from now on, so wait for the status event instead.
            channel.status_event.wait(end - now)
        else:
            # Poll in slices, because an exit status does not make a channel with open output readable.
            readable.poll(1000 * min(end - now, _SLICE_S))
