"""The errors that users, servers and the network can cause, and their exit codes.

Raise an error where the fact is known, with what happened, where, and the next command. `bdops.__main__` turns it into
an exit code.
"""

from __future__ import annotations

from collections.abc import Mapping
from enum import IntEnum
from typing import Any


class ExitCode(IntEnum):
    """The exit codes of all commands except `check`, which is a monitoring plugin and uses only 0 to 3.

    The docstrings of the members are the source of docs/exit-codes.md and the manual page.
    """

    OK = 0
    """done; healthy"""
    FAILED = 1
    """an operation failed part way; the command that resumes it is printed"""
    USAGE = 2
    """invalid command-line arguments"""
    CONFIG = 3
    """the inventory, a config file, a state file or a secret is missing or invalid, or the state is unknown"""
    UNREACHABLE = 4
    """a server or host is unreachable, or rejected the credentials"""
    REFUSED = 5
    """refused by a safety check; nothing was changed"""
    CHANGES_PENDING = 6
    """changes are pending (with `--detailed-exitcode`)"""
    PAUSED = 7
    """paused, and can be resumed"""
    BUG = 70
    """a bug in bdops"""
    LEASE_HELD = 75
    """another job holds the cluster's lease"""
    INTERRUPTED = 130
    """interrupted (Ctrl-C)"""
    TERMINATED = 143
    """terminated (SIGTERM)"""


class BdopsError(Exception):
    """The base class of all expected errors.

    `message` states what happened to which object. `where` is a file:line, an address or an instance. `hint` is the
    next command or edit. `code` is stable and machine-readable, such as `INVENTORY_INVALID`. `data` is added to the
    JSON output, for example a job ID or a gate's reasons.
    """

    exit_code: ExitCode = ExitCode.FAILED
    default_code: str = "FAILED"

    def __init__(
        self, message: str, *, hint: str | None = None, where: str | None = None, code: str | None = None
    ) -> None:
        super().__init__(message)
        self.message = message
        self.hint = hint
        self.where = where
        self.code = code or self.default_code
        self.data: Mapping[str, Any] = {}

    def add_next_step(self, sentence: str, *, unless: str) -> None:
        """Append a sentence to the hint, unless the hint already has the command `unless`."""
        if not self.hint:
            self.hint = sentence
        elif unless not in self.hint:
            self.hint += f"{'' if self.hint.endswith(('.', '?')) else '.'} {sentence}"


class OperationFailed(BdopsError):
    """An operation failed part way."""


class StepBlocked(OperationFailed):
    """A step cannot continue, and the hint says how to resume or abort its job."""


class StillRunning(OperationFailed):
    """bdops stopped waiting for work that the server may still be doing. The job starts no further step."""


class FailedCleanly(OperationFailed):
    """An action failed and removed everything that its step created. The job ends, with nothing to resume."""


class UsageError(BdopsError):
    """Invalid command-line arguments."""

    exit_code = ExitCode.USAGE
    default_code = "USAGE"


class ConfigError(BdopsError):
    """The inventory, a config file, a state file or a secret is missing or invalid."""

    exit_code = ExitCode.CONFIG
    default_code = "CONFIG_INVALID"


class StateUnknown(BdopsError):
    """The state that the command needs could not be determined."""

    exit_code = ExitCode.CONFIG
    default_code = "STATE_UNKNOWN"


class Unreachable(BdopsError):
    """A server or host is unreachable: connection refused, timeout, protocol mismatch, or an invalid response."""

    exit_code = ExitCode.UNREACHABLE
    default_code = "UNREACHABLE"


class NotAuthorised(BdopsError):
    """A server or host rejected the login: wrong password, key, host key or privilege."""

    exit_code = ExitCode.UNREACHABLE
    default_code = "NOT_AUTHORISED"


class Refused(BdopsError):
    """A safety check refused the change, and nothing was changed."""

    exit_code = ExitCode.REFUSED
    default_code = "REFUSED"


class ConfigErrors(ConfigError):
    """Several configuration errors found in one pass, so that all can be fixed in one edit."""

    def __init__(self, errors: list[ConfigError]) -> None:
        first = errors[0]
        super().__init__("; ".join(e.message for e in errors), hint=first.hint, where=first.where, code=first.code)
        self.errors = errors


class Terminated(BaseException):
    """SIGTERM arrived in code that must clean up before the process exits."""


class OutputClosed(Exception):
    """The reader of standard output has exited, as with `| head`. This is not an error."""
