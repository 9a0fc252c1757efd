"""Builds the commands for supervisord, systemd and plain services, and parses their output.

One query covers all units of a manager, because each query costs a process on the host.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from bdops.core.model import Service

ServiceState = Literal["running", "starting", "stopping", "stopped", "failed", "absent", "unknown"]


@dataclass(frozen=True, slots=True)
class ServiceStatus:
    """A unit's status. `detail` quotes the manager, and `pid` is set if the manager reports it."""

    state: ServiceState
    detail: str
    pid: int | None = None


@dataclass(frozen=True, slots=True)
class StatusQuery:
    """One command that returns the status of several services, which are keyed by the caller's names."""

    argv: tuple[str, ...]
    services: Mapping[str, Service]


def status_queries(services: Mapping[str, Service]) -> tuple[StatusQuery, ...]:
    """Return the fewest commands that query all these services on one host."""
    groups: dict[tuple[object, ...], dict[str, Service]] = {}
    for name, service in services.items():
        alone = name if service.manager == "commands" else None
        key = (service.manager, service.config, service.supervisorctl, service.sudo, alone)
        groups.setdefault(key, {})[name] = service
    return tuple(StatusQuery(_status_argv(tuple(g.values())), g) for g in groups.values())


def _status_argv(services: Sequence[Service]) -> tuple[str, ...]:
    first = services[0]
    units = tuple(dict.fromkeys(s.unit or "" for s in services))
    if first.manager == "supervisord":
        argv = (*_supervisorctl(first), "status", *units)
    elif first.manager == "systemd":
        properties = "Id,Names,LoadState,ActiveState,SubState,Result,MainPID"
        argv = ("systemctl", "show", f"--property={properties}", "--", *units)
    else:
        argv = first.status
    return _sudo(first, argv)


def start_argv(service: Service) -> tuple[str, ...]:

    return _action_argv(service, "start", service.start)


def start_upgraded_argv(service: Service) -> tuple[str, ...]:
    return _sudo(service, service.start_upgraded)


def stop_argv(service: Service) -> tuple[str, ...]:

    return _action_argv(service, "stop", service.stop)


def restart_argv(service: Service) -> tuple[str, ...]:
    """Return the command that stops the service, if it is running, and starts it again."""
    if service.manager != "commands":
        return _action_argv(service, "restart", ())
    stop, start = stop_argv(service), start_argv(service)
    return ("sh", "-c", _STOP_THEN_START, "sh", str(len(stop)), *stop, *start)


# The first $1 arguments are the first command, and the rest are the second. A function has its own parameters.
_STOP_THEN_START = """\
first() {
  n=$1; shift; others=$(($# - n))
  while [ "$n" -gt 0 ]; do word=$1; shift; set -- "$@" "$word"; n=$((n - 1)); done
  shift "$others"; "$@"
}
first "$@" || exit
shift $(($1 + 1))
exec "$@"
"""


# Find the newest recent files in the first directory that has any, skipping GC, audit and slow logs.
# The `.out` file has the output of a JVM that exits before it starts logging.
_FIND_LOG = r"""
export LC_ALL=C
names=$1; shift
for place in "$@"; do
  found=$(find -L "$place" -maxdepth 1 -type f -mtime -30 -exec ls -t {} + 2>/dev/null | sed 's|.*/||' |
    grep -iE -- "$names" | grep -viE '(^|[-.])gc[-.]|[-_](slowlog|deprecation|audit|access)[.]')
  log=$(printf '%s\n' "$found" | grep -E '[.]log([.]out)?$' | head -n 1)
  out=$(printf '%s\n' "$found" | grep -E '[.]out$' | grep -vE '[.]log[.]out$' | head -n 1)
  [ "$log$out" ] && break
done
"""
# A long line keeps its end, where the deepest cause is.
_OWN_LOG = rf"""lines=$1 more=$2; shift 2
{_FIND_LOG}
short() {{ awk '{{ n = length($0); print (n > 900 ? substr($0, 1, 600) "..." substr($0, n - 296) : $0) }}'; }}
[ "$log" ] && tail -n "$lines" -- "$place/$log" | short
[ "$out" ] && tail -n "$more" -- "$place/$out" | short
exit 0
"""
# C++ servers (glog) name their log NAME.INFO. The file's mtime gives the age of its last line in any time zone.
_RECENT_LOG = rf"""bytes=$1; shift
{_FIND_LOG}
[ "$log" ] || log=$(printf '%s\n' "$found" | grep -E '[.]INFO$' | head -n 1)
file=$place/${{log:-$out}}
[ "$log$out" ] && [ -r "$file" ] || exit 0
echo "@log $(date +%s) $(date -r "$file" +%s)"
tail -c "$bytes" -- "$file"
"""
_OWN_LOG_PATH = rf"""{_FIND_LOG}
[ "$log$out" ] && printf '%s\n' "$place/${{log:-$out}}"
"""


def pid_argv(service: Service) -> tuple[str, ...]:
    """Return the command that prints the main process ID, or an empty tuple if there is none or the status has it."""
    if service.manager == "supervisord":
        return _sudo(service, (*_supervisorctl(service), "pid", service.unit or ""))
    if service.manager == "commands" and service.pid:
        return _sudo(service, service.pid)
    return ()


def log_argv(service: Service, lines: int) -> tuple[str, ...]:
    """Return the command that prints at least this many lines from the end of the service's log."""
    if service.manager == "supervisord":
        return _sudo(service, (*_supervisorctl(service), "tail", f"-{200 * lines}", service.unit or ""))
    if service.manager == "systemd":
        return _sudo(service, ("journalctl", "--no-pager", "-o", "cat", "-n", str(lines), "-u", service.unit or ""))
    return ("echo", "a service with plain commands has no log")


def follow_argv(service: Service, lines: int) -> tuple[str, ...]:
    """Return the command that follows the service's log, or an empty tuple for plain commands.

    systemd starts with this many lines. supervisord starts with a header line and the last kilobyte.
    """
    if service.manager == "supervisord":
        return _sudo(service, (*_supervisorctl(service), "tail", "-f", service.unit or ""))
    return (*log_argv(service, lines), "-f") if service.manager == "systemd" else ()


def own_log_path_argv(places: Sequence[str], names: str) -> tuple[str, ...]:
    """Return the command that prints the path of a server's own log, if it has one."""
    return ("sh", "-c", _OWN_LOG_PATH, "sh", names, *places)


def own_log_argv(places: Sequence[str], names: str, lines: int, more: int) -> tuple[str, ...]:
    """Return the command that prints the end of a server's own log, and `more` lines of its JVM's output.

    `names` is an extended regular expression for the file names.
    """
    return ("sh", "-c", _OWN_LOG, "sh", str(lines), str(more), names, *places)


def recent_log_argv(places: Sequence[str], names: str, size_bytes: int) -> tuple[str, ...]:
    """Return the command that prints `@log NOW MTIME` and the end of a server's own log, if it has one."""
    return ("sh", "-c", _RECENT_LOG, "sh", str(size_bytes), names, *places)


def file_argv(service: Service, path: str) -> tuple[str, ...]:
    """Return the command that prints one of the service's files."""
    return _sudo(service, ("cat", "--", path))


def end_of_file_argv(path: str, lines: int) -> tuple[str, ...]:

    return ("tail", "-n", str(lines), "--", path)


def growing_file_argv(path: str, lines: int) -> tuple[str, ...]:
    """Return the command that follows a file, also across rotations."""
    return ("tail", "-n", str(lines), "-F", "--", path)


def stack_argv(service: Service, pid: int) -> tuple[str, ...]:
    """Return the command that dumps a JVM's threads with its own jstack, as its own user."""
    return _sudo(service, ("sh", "-c", _STACKS, "sh", str(pid)))


# Only the JVM's own user can attach to it.
_STACKS = """\
jstack=$(dirname -- "$(readlink "/proc/$1/exe")")/jstack
user=$(stat -c %U "/proc/$1") || exit
[ "$user" = "$(id -un)" ] && exec "$jstack" -l "$1"
exec sudo -n -u "$user" -- "$jstack" -l "$1"
"""


def _action_argv(service: Service, verb: str, command: tuple[str, ...]) -> tuple[str, ...]:
    if service.manager == "supervisord":
        return _sudo(service, (*_supervisorctl(service), verb, service.unit or ""))
    if service.manager == "systemd":
        return _sudo(service, ("systemctl", verb, "--", service.unit or ""))
    return _sudo(service, command)


def _supervisorctl(service: Service) -> tuple[str, ...]:
    config = ("-c", service.config) if service.config else ()
    return (service.supervisorctl, *config)


def _sudo(service: Service, argv: tuple[str, ...]) -> tuple[str, ...]:
    return with_sudo(argv) if service.sudo else argv


def with_sudo(argv: tuple[str, ...]) -> tuple[str, ...]:
    """Return the command to be run as root, without a password prompt."""
    return ("sudo", "-n", "--", *argv)


def statuses(query: StatusQuery, exit_status: int, output: str) -> dict[str, ServiceStatus]:
    """Parse the output of a query. A service that the output does not mention is `unknown`."""
    if _query_failed(exit_status, output):
        reason = _last_line(output) or f"exit status {exit_status}"
        return {name: ServiceStatus("unknown", reason) for name in query.services}
    results: dict[str, ServiceStatus] = {}
    for name, service in query.services.items():
        if service.manager == "supervisord":
            results[name] = _parse_supervisord(service.unit or "", output)
        elif service.manager == "systemd":
            results[name] = _parse_systemd(service.unit or "", output)
        else:
            results[name] = _parse_status_command(exit_status, output)
    return results


def _query_failed(exit_status: int, output: str) -> bool:
    """Return whether the shell could not run the command (126, 127), or sudo refused it."""
    return exit_status in (126, 127) or _NO_SUDO.search(output) is not None


_NO_SUDO = re.compile(
    r"^(sudo: (?!unable to resolve host|setrlimit)|\S+ is not in the sudoers file|"
    r"Sorry, user \S+ (is not allowed|may not run))",
    re.MULTILINE,
)
"""The messages with which sudo refuses (plugins/sudoers/logging.c). The excluded ones are only warnings."""


# supervisor.states.ProcessStates, as supervisorctl prints them.
_SUPERVISORD: dict[str, ServiceState] = {
    "RUNNING": "running",
    "STARTING": "starting",
    "STOPPING": "stopping",
    "STOPPED": "stopped",
    "EXITED": "failed",
    "BACKOFF": "failed",
    "FATAL": "failed",
    "UNKNOWN": "unknown",
}


def _parse_supervisord(unit: str, output: str) -> ServiceStatus:
    """Parse a line such as `kafka  RUNNING   pid 123, uptime 0:00:12`, or `kafka: ERROR (no such process)`."""
    for line in output.splitlines():
        name, _, rest = line.partition(" ")
        if name.rstrip(":") not in (unit, f"{unit}:{unit}"):
            continue
        rest = rest.strip()
        word, _, detail = rest.partition(" ")
        if word == "ERROR":
            return ServiceStatus("absent", f"supervisord has no program {unit}")
        pid = re.search(r"\bpid (\d+)", detail)
        state = _SUPERVISORD.get(word, "unknown")
        return ServiceStatus(state, f"{word} {detail.strip()}".strip(), int(pid[1]) if pid else None)
    return ServiceStatus("unknown", _last_line(output) or "supervisorctl printed nothing")


# systemd's unit states, org.freedesktop.systemd1(5).
_SYSTEMD: dict[str, ServiceState] = {
    "active": "running",
    "reloading": "running",
    "activating": "starting",
    "deactivating": "stopping",
    "inactive": "stopped",
    "failed": "failed",
}


def _parse_systemd(unit: str, output: str) -> ServiceStatus:
    """Parse blocks of `Key=value` lines, one block per unit."""
    wanted = unit if "." in unit else f"{unit}.service"
    for block in output.strip().split("\n\n"):
        values = dict(line.split("=", 1) for line in block.splitlines() if "=" in line)
        if wanted != values.get("Id") and wanted not in values.get("Names", "").split():
            continue
        if values.get("LoadState") == "not-found":
            return ServiceStatus("absent", f"systemd has no unit {unit}")
        active, sub, result = (values.get(k, "") for k in ("ActiveState", "SubState", "Result"))
        # An active oneshot that has ended, or a unit between two attempts, has no process.
        state = "failed" if sub == "auto-restart" else _SYSTEMD.get(active, "unknown")
        if active == "active" and sub == "exited":
            state = "stopped"
        pid = int(values.get("MainPID", "0") or 0)
        detail = f"{active} ({sub})" + (f", result {result}" if result not in ("", "success") else "")
        return ServiceStatus(state, detail, pid or None)
    return ServiceStatus("unknown", _last_line(output) or "systemctl printed nothing")


def _parse_status_command(exit_status: int, output: str) -> ServiceStatus:
    """Interpret a status command. Exit status 0 means running, and any other means stopped."""
    message = _last_line(output)
    detail = f"the status command exits {exit_status}" + (f": {message}" if message else "")
    return ServiceStatus("running" if exit_status == 0 else "stopped", detail)


def _last_line(output: str) -> str:
    lines = output.strip().splitlines()
    return lines[-1].strip() if lines else ""
