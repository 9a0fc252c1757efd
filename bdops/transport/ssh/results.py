"""The results of a remote command: completion, a command timeout, or a timeout while connecting."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from bdops.core.model import Host
from bdops.core.units import format_duration
from bdops.errors import OperationFailed, Unreachable


@dataclass(frozen=True, slots=True, kw_only=True)
class Completed:
    """A finished command. `sent_at` and `answered_at` (its first output) are Unix times on this machine.

    `truncated` means that output beyond the limit was dropped. `stdout_bytes` is the undecoded output.
    """

    exit_status: int
    stdout: str
    stderr: str
    truncated: bool
    sent_at: float
    answered_at: float | None
    stdout_bytes: bytes = b""

    @property
    def last_line(self) -> str:
        """The answer of a script that prints one line. A login shell may print its own lines before it."""
        return (self.stdout.strip().splitlines() or [""])[-1].strip()


class CommandTimeout(OperationFailed):
    """A command did not finish by its deadline. `partial` has its output so far, with the exit status -1."""

    def __init__(self, argv: Sequence[str], host: Host, timeout_s: float, partial: Completed) -> None:
        super().__init__(
            f"{argv[0]} did not end within {format_duration(timeout_s)}; it may still run there",
            where=describe_host(host),
            code="SSH_COMMAND_TIMEOUT",
        )
        self.partial = partial


class PhaseTimeout(Unreachable):
    """A host did not answer in time during a phase such as `connect`, `key exchange` or `authentication`."""

    def __init__(self, host: Host, phase: str, timeout_s: float) -> None:
        super().__init__(
            f"no answer within {format_duration(timeout_s)} in the phase: {phase}",
            where=describe_host(host),
            code="SSH_TIMEOUT",
        )
        self.phase = phase


def describe_host(host: Host) -> str:
    """Return `address:port`, for use in errors."""
    return f"{host.address}:{host.ssh.port}"
