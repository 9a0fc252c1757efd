"""Identifies the process behind a service, to prove that it was restarted.

A process is identified by its PID, its start time in clock ticks since boot (proc(5), field 22 of /proc/PID/stat) and
the boot ID. All of these come from the host, so the local clock does not matter.
"""

from __future__ import annotations

import re
import shlex
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from typing import ClassVar

from bdops.core.model import Host, Service
from bdops.errors import OperationFailed, StateUnknown
from bdops.transport.services.managers import ServiceStatus, StatusQuery, pid_argv, status_queries, statuses
from bdops.transport.ssh.pool import Completed, SshPool


@dataclass(frozen=True, slots=True)
class ProcessIdentity:
    """A unique process on one host.

    `started_at` uses the host's clock, is accurate to a second, and is not compared.
    """

    pid: int
    start_ticks: int
    boot_id: str
    started_at: datetime = field(compare=False)

    def __str__(self) -> str:
        return f"PID {self.pid}"


@dataclass(frozen=True, slots=True)
class ReportedIdentity:
    """One start of a server whose process bdops cannot see, as a command on this machine reports it.

    A restart changes the `token`. `crashes` counts the automatic starts that keep it, as in a pod.
    """

    token: str
    crashes: int = 0
    started_at: datetime | None = field(default=None, compare=False)
    pid: ClassVar[None] = None

    def __str__(self) -> str:
        return f"start {self.token}"


Identity = ProcessIdentity | ReportedIdentity


@dataclass(frozen=True, slots=True)
class ServiceProcess:
    """A service's status and main process.

    `process` is None if there is no live process (zombies are dead), or the service uses plain commands without `pid`.
    If the process exists but cannot be inspected, the status is `unknown`. A pod has an identity for as long as it
    exists, so only its status shows that it has failed.
    """

    status: ServiceStatus
    process: Identity | None


def read_processes(
    pool: SshPool, host: Host, services: Mapping[str, Service], *, timeout_s: float
) -> Mapping[str, ServiceProcess]:
    """Read the status and main process of one host's services, in two commands.

    Raises the errors of SshPool.run, OperationFailed (SSH_SHELL) if the shell does not run the script, and StateUnknown
    (NO_PROC) if the host has no /proc.
    """
    end = time.monotonic() + timeout_s
    status = _read_statuses(pool, host, services, timeout_s=timeout_s)
    identities = _read_identities(pool, host, services, status, timeout_s=max(0.1, end - time.monotonic()))
    processes: dict[str, ServiceProcess] = {}
    for name, reported in status.items():
        identity = identities.get(name)
        if identity == _HIDDEN:
            why = f"process {reported.pid or ''} cannot be inspected: /proc is mounted with hidepid"
            processes[name] = ServiceProcess(ServiceStatus("unknown", why, reported.pid), None)
        else:
            process = identity if isinstance(identity, ProcessIdentity) else None
            processes[name] = ServiceProcess(replace(reported, pid=process.pid) if process else reported, process)
    return processes


def is_alive(pool: SshPool, host: Host, process: ProcessIdentity, *, timeout_s: float) -> bool:
    """Return whether this exact process is alive, without asking the service manager.

    Raises as `read_processes` does.
    """
    done = pool.run(host, ("sh", "-c", f"{_IDENTITIES}identity 0 {process.pid}\n"), timeout_s=timeout_s)
    return parse_identities(done, host).get(0) == process


def read_stale(
    pool: SshPool, host: Host, services: Mapping[str, Service], *, timeout_s: float
) -> Mapping[str, tuple[str, ...]]:
    """Return, for each running service, those of its `files` that changed after its process started.

    A directory covers its contents. Changes are detected by ctime, because packages and `cp -p` set an old mtime.
    Raises StateUnknown (STALE_UNKNOWN) if a file is missing or inaccessible, and the errors of `read_processes`.
    """
    end = time.monotonic() + timeout_s
    listed = {name: service for name, service in services.items() if service.files}
    if not listed:
        return {}
    processes = read_processes(pool, host, listed, timeout_s=timeout_s)
    alive = {name: each.process for name, each in processes.items() if isinstance(each.process, ProcessIdentity)}
    files = tuple(dict.fromkeys((path, listed[name].sudo) for name in alive for path in listed[name].files))
    if not files:
        return {}
    words = [word for path, sudo in files for word in (path, "sudo" if sudo else "")]
    argv = ("sh", "-c", _CHANGES, "sh", *words)
    done = pool.run(host, argv, timeout_s=max(0.1, end - time.monotonic()))
    boot_s, changed_s = _changes(done, host, [path for path, _ in files])
    return {
        name: tuple(
            path for path in listed[name].files if changed_s[path] > boot_s.at(process.start_ticks)
        )
        for name, process in alive.items()
    }  # fmt: skip


def _read_statuses(
    pool: SshPool, host: Host, services: Mapping[str, Service], *, timeout_s: float
) -> dict[str, ServiceStatus]:
    queries = status_queries(services)
    if not queries:
        return {}
    script = "".join(
        f'echo "@service {index}"\n{shlex.join(question.argv)} </dev/null 2>&1\nexit=$?; echo; echo "@exit $exit"\n'
        for index, question in enumerate(queries)
    )
    done = pool.run(host, ("sh", "-c", f"export LC_ALL=C\n{script}"), timeout_s=timeout_s)
    return _parse_statuses(done, host, services, queries)


def _parse_statuses(
    done: Completed, host: Host, services: Mapping[str, Service], queries: Sequence[StatusQuery]
) -> dict[str, ServiceStatus]:
    by_name: dict[str, ServiceStatus] = {}
    for index, body, exit_status in _split_outputs(done.stdout):
        if index < len(queries):
            by_name |= statuses(queries[index], exit_status, body)
    if not by_name:
        raise _script_not_run(done, host)
    return {name: by_name.get(name, ServiceStatus("unknown", "not reported by the host")) for name in services}


def _split_outputs(output: str) -> Iterator[tuple[int, str, int]]:
    """Yield (index, output, exit status) for each command."""
    for match in re.finditer(r"^@service (\d+)\n(.*?)\n?^@exit (\d+)$", output, re.MULTILINE | re.DOTALL):
        yield int(match[1]), match[2], int(match[3])


_HIDDEN = "hidden"

_IDENTITIES = """\
export LC_ALL=C
identity() {
  case $2 in '' | 0 | *[!0-9]*) return ;; esac
  if stat=$(cat "/proc/$2/stat" 2>/dev/null) && [ "$stat" ]; then echo "@process $1 $stat"
  else case $(kill -0 "$2" 2>&1) in *ermitted*) echo "@hidden $1" ;; esac
  fi
}
echo "@boot $(cat /proc/sys/kernel/random/boot_id) $(sed -n 's/^btime //p' /proc/stat) $(getconf CLK_TCK || echo 100)"
"""


def _read_identities(
    pool: SshPool,
    host: Host,
    services: Mapping[str, Service],
    status: Mapping[str, ServiceStatus],
    *,
    timeout_s: float,
) -> dict[str, ProcessIdentity | str]:
    """Return identities by service name. `_HIDDEN` marks a process whose start time cannot be read."""
    names = list(status)
    lines = []
    for index, name in enumerate(names):
        if status[name].pid is not None:
            lines.append(f"identity {index} {status[name].pid}\n")
        elif status[name].state in ("running", "starting", "stopping") and (argv := pid_argv(services[name])):
            # supervisord reports the PID of a starting or stopping program only on request.
            lines.append(f'identity {index} "$({shlex.join(argv)} </dev/null 2>/dev/null)"\n')
    if not lines:
        return {}
    done = pool.run(host, ("sh", "-c", _IDENTITIES + "".join(lines)), timeout_s=timeout_s)
    return {names[index]: identity for index, identity in parse_identities(done, host).items() if index < len(names)}


def parse_identities(done: Completed, host: Host) -> dict[int, ProcessIdentity | str]:
    """Parse the script's output into identities by index. Raises OperationFailed and StateUnknown."""
    boot = re.search(r"^@boot(?: ([0-9a-f-]{36}) (\d+) (\d+))?", done.stdout, re.MULTILINE)
    if boot is None:
        raise _script_not_run(done, host)
    if boot[1] is None:
        raise StateUnknown(
            "the host has no /proc, so its processes cannot be identified", where=host.address, code="NO_PROC"
        )
    identities: dict[int, ProcessIdentity | str] = {}
    for line in done.stdout.splitlines():
        if hidden := re.fullmatch(r"@hidden (\d+)", line):
            identities[int(hidden[1])] = _HIDDEN
        # The program name in parentheses may contain any character.
        if match := re.fullmatch(r"@process (\d+) (\d+) \(.*\) (\S) (.*)", line):
            state, fields = match[3], match[4].split()
            if state in "ZXx":
                continue
            ticks = int(fields[18])
            started = datetime.fromtimestamp(int(boot[2]) + ticks / int(boot[3]), UTC)
            identities[int(match[1])] = ProcessIdentity(int(match[2]), ticks, boot[1], started)
    return identities


# Prints each file's latest change in whole seconds, and with a fraction if stat supports it (busybox prints `?`).
_CHANGES = """\
export LC_ALL=C
newest() { "$@" -exec stat -L -c '%Z %.9Z' '{}' + 2>/dev/null | sort -n | tail -n 1; }
read -r uptime rest </proc/uptime
echo "@now $(date +%s.%N) $uptime $(getconf CLK_TCK || echo 100)"
while [ $# -gt 0 ]; do
  changed=$(newest find -L "$1")
  if [ -z "$changed" ] && [ "$2" ]; then changed=$(newest sudo -n -- find -L "$1"); fi
  echo "@changed $changed"
  shift 2
done
"""


@dataclass(frozen=True, slots=True)
class _Boot:
    """The boot time by the host's current clock, more precise than btime's whole seconds."""

    seconds: float
    ticks_per_s: int

    def at(self, ticks: int) -> float:
        return self.seconds + ticks / self.ticks_per_s


def _changes(done: Completed, host: Host, files: Sequence[str]) -> tuple[_Boot, dict[str, float]]:
    """Return the boot time and each file's last change, in epoch seconds by the host's clock."""
    now = re.search(r"^@now (\d+(?:\.\d+)?)\S* (\d+\.\d+) (\d+)$", done.stdout, re.MULTILINE)
    lines = re.findall(r"^@changed ?(.*)$", done.stdout, re.MULTILINE)
    if now is None or len(lines) != len(files):
        raise _script_not_run(done, host)
    changed: dict[str, float] = {}
    for path, line in zip(files, lines, strict=True):
        if not (match := re.match(r"(\d+) (\d+\.\d+)?", line)):
            raise StateUnknown(
                f"{path} is missing or inaccessible, so bdops cannot tell whether it changed after the process started",
                where=host.address,
                hint="Correct the service's `files` in the inventory.",
                code="STALE_UNKNOWN",
            )
        # Without a fraction, assume the end of the second: an extra restart is safer than a missed one.
        changed[path] = float(match[2]) if match[2] else float(match[1]) + 1
    return _Boot(float(now[1]) - float(now[2]), int(now[3])), changed


def _script_not_run(done: Completed, host: Host) -> OperationFailed:
    lines = (done.stderr or done.stdout).strip().splitlines()
    return OperationFailed(
        f"the host's shell did not run our script (exit {done.exit_status}): {lines[-1] if lines else 'silent'}",
        where=host.address,
        code="SSH_SHELL",
    )
