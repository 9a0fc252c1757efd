"""Locates, tails and follows a server's log, over SSH or with a command on this machine."""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from itertools import dropwhile
from typing import NoReturn

from bdops.core.model import Instance
from bdops.core.shell import quote
from bdops.errors import OperationFailed, StateUnknown, Unreachable
from bdops.logs.entries import LEVEL, silent_s
from bdops.transport.local_commands import follow_here
from bdops.transport.services import managers
from bdops.transport.services.actions import local_log, log_commands, log_locations
from bdops.transport.services.local import LocalService
from bdops.transport.ssh.command import Stream
from bdops.transport.ssh.pool import NONE, SshPool

MAX_LINE_BYTES = 64 << 10
MAX_BYTES = 64 << 20
_USUAL_LINE_BYTES = 128
_WITH_CLOCKS = ("sh", "-c", """echo "@now $(date '+%F %T')/$(date -u '+%F %T')"; exec "$@" """, "sh")
OVERLAP_LINES = 200
"""More lines than fit in the old kilobyte that supervisord prints first."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LogSource:
    """A log file's path, or None for the service manager's log. With `sudo`, the file is read as root."""

    instance: Instance
    path: str | None = None
    sudo: bool = False

    def __str__(self) -> str:
        if local := local_log(self.instance):
            return local.log_name()
        service = self.instance.service
        return self.path or (f"{service.manager}'s log of {service.unit}" if service else "")


def log_source(pool: SshPool, instance: Instance, *, timeout_s: float) -> LogSource:
    """Prefer the server's own log file, which has more than the service manager's log.

    Raises StateUnknown (LOG_UNKNOWN) if there is neither, and the errors of SshPool.run.
    """
    if local_log(instance):
        return LogSource(instance=instance)
    _require_login(instance)
    places, names = log_locations(instance)
    unreadable = None
    for argv in log_commands(instance, managers.own_log_path_argv(places, names)):
        path = pool.run(instance.host, argv, timeout_s=timeout_s).last_line
        if path.startswith(places):  # anything else is output of a login shell
            for sudo, read in enumerate(log_commands(instance, managers.end_of_file_argv(path, 1))):
                if pool.run(instance.host, read, timeout_s=timeout_s).exit_status == 0:
                    return LogSource(instance=instance, path=path, sudo=bool(sudo))
            unreadable = path
            break
    if unreadable:
        raise StateUnknown(
            f"the SSH user may not read {unreadable}",
            where=instance.name,
            hint="Add the user to the file's group, set `service.sudo`, or use `--service` for the service's log.",
            code="LOG_UNKNOWN",
        )
    if instance.service is None or instance.service.manager == "commands":
        raise StateUnknown(
            f"no log of the last 30 days in {', '.join(places) or 'a known place'}, and no service manager has one",
            where=instance.name,
            hint="Set `log_dir` in the inventory.",
            code="LOG_UNKNOWN",
        )
    return LogSource(instance=instance)


def service_source(instance: Instance) -> LogSource:
    """Return the service manager's log, the only one that shows how a process exited. Raises as `log_source` does."""
    if local_log(instance):
        return LogSource(instance=instance)
    _require_login(instance)
    if instance.service is None or instance.service.manager == "commands":
        raise StateUnknown(
            "it has no service manager with a log", where=instance.name, hint="Omit --service.", code="LOG_UNKNOWN"
        )
    return LogSource(instance=instance)


def _require_login(instance: Instance) -> None:
    if instance.host.ssh.none:
        raise Unreachable(
            "the inventory disables SSH for its host (`ssh: none`), so bdops cannot read its log",
            where=instance.name,
            hint=f"Give it a `service` (`bdops docs containers`), or pipe the log in: kubectl logs POD | bdops "
            f"{quote(instance.component)} log",
            code=NONE,
        )


def last_lines(pool: SshPool, source: LogSource, count: int, *, timeout_s: float) -> list[str]:
    """Return the last `count` lines. Raises StateUnknown with the host's error, and the errors of SshPool.run."""
    instance = source.instance
    if local := local_log(instance):
        return local.log(count)
    if source.path:
        argv = _with_sudo_if_needed(source, managers.end_of_file_argv(source.path, count))
    else:
        assert instance.service is not None
        # Request extra lines, because supervisord counts bytes and starts in the middle of a line.
        argv = managers.log_argv(instance.service, 2 * count + 50)
    done = pool.run(instance.host, argv, timeout_s=timeout_s, max_output_bytes=MAX_BYTES)
    # journalctl exits 0 for a user who may not read the journal, and reports that on stderr.
    if done.exit_status != 0 or (done.stderr.strip() and not done.stdout.strip()):
        error = " ".join((done.stderr or done.stdout).split())
        raise StateUnknown(f"could not read {source}: {error}", where=instance.name, code="LOG_UNKNOWN")
    text = done.stdout.removesuffix("\n") if source.path else done.stdout.rstrip("\n")
    return text.split("\n")[-count:] if text and count else []


def read_recent_log(
    pool: SshPool, instance: Instance, *, size_bytes: int, within_s: int, timeout_s: float
) -> tuple[tuple[str, ...], float | None] | None:
    """Return the complete lines at the end of the log and the last line's age, if known. Return None without a log.

    Without a file, the service manager's log is read, limited to `within_s` for systemd. Raises the errors of
    SshPool.run.
    """
    if local := local_log(instance):
        text = "\n".join(local.log(size_bytes // _USUAL_LINE_BYTES))
        lines = _whole_lines(text[-size_bytes:], size_bytes)
        # A container's clock is in UTC, unless it was given the operator's time zone.
        clocks = [f"{now:%F %T}" for now in (datetime.now(UTC), datetime.now(UTC).astimezone())]
        return lines, silent_s(lines, clocks)
    for argv in log_commands(instance, managers.recent_log_argv(*log_locations(instance), size_bytes)):
        output = pool.run(instance.host, argv, timeout_s=timeout_s, max_output_bytes=2 * size_bytes).stdout
        if head := re.search(r"^@log (\d+) (\d*)\n", output, re.MULTILINE):  # after any login shell output
            quiet_s = max(0, int(head[1]) - int(head[2])) if head[2] else None
            return _whole_lines(output[head.end() :], size_bytes), quiet_s
    if instance.service is None or instance.service.manager == "commands":
        return None
    # supervisord returns more than requested, so a truncated first line is detected.
    argv = managers.log_argv(instance.service, size_bytes // _USUAL_LINE_BYTES)
    if instance.service.manager == "systemd":
        argv = (*argv, f"--since=-{within_s}s")
    done = pool.run(instance.host, (*_WITH_CLOCKS, *argv), timeout_s=timeout_s, max_output_bytes=4 * size_bytes)
    head = re.search(r"^@now (.*)/(.*)\n", done.stdout, re.MULTILINE)
    output = done.stdout[head.end() :] if head else ""
    # A server that logs to a file elsewhere leaves the journal empty, which does not mean that it is healthy.
    if not head or done.exit_status != 0 or not output.strip() or output.startswith("-- No entries"):
        return None
    lines = _whole_lines(output[-size_bytes:], size_bytes)
    return lines, silent_s(lines, head.groups())


def _whole_lines(end: str, size_bytes: int) -> tuple[str, ...]:
    """Drop the leading remainder of a truncated entry."""
    lines = end.splitlines()
    if len(end.encode(errors="replace")) < size_bytes:
        return tuple(lines)
    return tuple(dropwhile(lambda line: not LEVEL.search(line), lines[1:]))


def follow_log(pool: SshPool, source: LogSource, count: int, take: Callable[[str], None], *, timeout_s: float) -> None:
    """Pass the last `count` lines and every new line to `take`, until the pool is closed. Never returns.

    Raises Unreachable when the connection ends, and OperationFailed (LOG_ENDED) when the remote command does.
    """
    instance, service = source.instance, source.instance.service
    if local := local_log(instance):
        _follow_local(pool, local, count, take)
    if source.path:
        argv = _with_sudo_if_needed(source, managers.growing_file_argv(source.path, count))
    else:
        assert service is not None
        argv = managers.follow_argv(service, count)
        # Also for systemd, where a user who may not read the journal would otherwise wait forever.
        old = last_lines(pool, source, max(count, OVERLAP_LINES), timeout_s=timeout_s)
        if service.manager == "supervisord":
            for line in old[-count:] if count else ():
                take(line)
            take = _skip_replayed_lines(old, take)
    lines, stderr_tail = _LineSplitter(take), deque[bytes](maxlen=3)

    def on_output(stream: Stream, data: bytes) -> None:
        (lines.feed if stream == "stdout" else stderr_tail.append)(data)

    try:
        done = pool.follow(instance.host, argv, on_output, timeout_s=timeout_s)
    except Unreachable as e:
        if e.code == "SSH_LOST":
            e.message = f"the connection was lost while {source} was followed"
        raise
    error = b"".join(stderr_tail).decode(errors="replace").strip().rpartition("\n")[2]
    raise OperationFailed(
        f"could not follow {source} any longer: {error or f'the command exits {done.exit_status}'}",
        where=instance.name,
        code="LOG_ENDED",
    )


def _follow_local(pool: SshPool, local: LocalService, count: int, take: Callable[[str], None]) -> NoReturn:
    if not (argv := local.follow_argv(count)):
        raise StateUnknown(
            "a `logs` command cannot be followed", where=local.name, hint="Omit --follow.", code="LOG_UNKNOWN"
        )
    status = follow_here(argv, _LineSplitter(take).feed, lambda: pool.is_closed)
    raise OperationFailed(
        f"could not follow {local.log_name()} any longer: {argv[0]} exits {status}", where=local.name, code="LOG_ENDED"
    )


def _with_sudo_if_needed(source: LogSource, argv: tuple[str, ...]) -> tuple[str, ...]:
    return managers.with_sudo(argv) if source.sudo else argv


def _skip_replayed_lines(old: Sequence[str], take: Callable[[str], None]) -> Callable[[str], None]:
    """Drop supervisorctl's banner and the old lines that it prints first."""
    is_new = False

    def take_new(line: str) -> None:
        nonlocal is_new
        is_new = is_new or not (line.startswith("==> Press Ctrl-C") or any(each.endswith(line) for each in old))
        if is_new:
            take(line)

    return take_new


class _LineSplitter:
    """Splits a byte stream into lines. Overlong lines are cut to bound memory use."""

    def __init__(self, take: Callable[[str], None]) -> None:
        self._take = take
        self._rest = b""

    def feed(self, data: bytes) -> None:
        *whole, self._rest = (self._rest + data).split(b"\n")
        if len(self._rest) > MAX_LINE_BYTES:
            whole, self._rest = [*whole, self._rest], b""
        for line in whole:
            self._take(line.decode(errors="replace"))
