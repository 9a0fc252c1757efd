"""One command over one connection: its streams, bounded or handed on as they come, its deadline and its end."""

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
from bdops.transport.ssh.channel import in_order
from bdops.transport.ssh.results import CommandTimeout, Completed, describe_host

if TYPE_CHECKING:
    import paramiko

Stream = Literal["stdout", "stderr"]
OnOutput = Callable[[Stream, bytes], None]

# After a command's exit its output is waited for this long: a child of it may keep the pipe open for ever.
_LINGER_S = 0.5
_SLICE_S = 0.2
_BREAKING_S = 0.2
# Inside quotes a backslash means something else to csh and fish than to sh, and csh takes no new line and no `!`.
_READ_OTHERWISE = "\\!\n"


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
    """Run `argv` until `end` (monotonic); `limit` bytes of both its streams are kept.

    Without `stdin` its input stays open until the connection ends. Raises what SshPool.run does.
    """
    import paramiko

    try:
        channel = in_order(transport.open_session(timeout=max(0.01, end - time.monotonic())))
    except (paramiko.SSHException, OSError, EOFError) as e:
        raise Unreachable(f"no session for a command: {e}", where=describe_host(host), code="SSH_SESSION") from None
    try:
        # Before any data comes: it makes the channel one that poll() can wait for.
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
        # A connection that breaks takes its commands with it a moment before it is seen to be broken.
        transport.join(_BREAKING_S)
        if transport.is_active():
            raise OperationFailed(f"a signal ended {argv[0]}", where=describe_host(host), code="SSH_COMMAND_SIGNALLED")
        raise Unreachable(f"the connection was lost while {argv[0]} ran", where=describe_host(host), code="SSH_LOST")
    return completed


def _feed(channel: paramiko.Channel, stdin: bytes) -> None:
    try:
        channel.sendall(stdin)
    except OSError:
        # A command may end before it has read all. Its exit status tells why.
        if channel.exit_status < 0:
            raise
    channel.shutdown_write()


def command_line(argv: Sequence[str]) -> str:
    """The words for the login shell, which sshd has read them: sh, or one that reads quotes in its own way. Pure."""
    line = shlex.join(argv)
    if not any(sign in line for sign in _READ_OTHERWISE):
        return line
    return f"""sh -c 'eval "exec $(printf %b "{" ".join(map(_told, argv))}")"'"""


def _told(word: str) -> str:
    """A word for sh, in signs that all shells read alike. In the shorter quotes: Linux takes 128 KiB as a command."""
    doubled = '"' + re.sub(r'(["$`\\])', r"\\\1", word) + '"'
    said = (re.sub(r"[\\!'\"$`]", lambda sign: f"\\0{ord(sign[0]):03o}", each) for each in (shlex.quote(word), doubled))
    return min(said, key=len).replace("\n", "\\n")


def _collect(
    channel: paramiko.Channel, end: float, limit: int, on_output: OnOutput | None
) -> tuple[tuple[bytearray, bytearray, bool], float | None, bool]:
    """Read both streams to their end, or to the deadline `end`: the last value tells whether the command had ended."""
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
        # What is left to read of an ended command is here already: it is read to its end, late or not.
        complete = channel.eof_received or channel.closed
        for name, stream, ready, receive in sources:
            # One that never falls silent does not outrun its deadline.
            while ready() and (complete or time.monotonic() < end):
                data = receive(65536)
                answered_at = answered_at or time.time()
                room = limit - len(kept[0]) - len(kept[1])
                truncated = truncated or len(data) > room
                stream += data[: max(0, room)]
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
            # The channel stays readable from here on; the status is an event.
            channel.status_event.wait(end - now)
        else:
            # In slices: the exit status of a command whose output stays open makes nothing readable.
            readable.poll(1000 * min(end - now, _SLICE_S))
