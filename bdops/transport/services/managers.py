"""Service managers: the argv that ask supervisord, systemd or plain commands, and what their answers mean. Pure.

One question covers all units that one manager answers for, because each costs a process on the host.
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
    """What the manager says of one unit. `detail` is in its own words; `pid` where it tells."""

    state: ServiceState
    detail: str
    pid: int | None = None


@dataclass(frozen=True, slots=True)
class StatusQuery:
    """One command that tells the status of several services. `services` are by the caller's names, in order."""

    argv: tuple[str, ...]
    services: Mapping[str, Service]


def status_queries(services: Mapping[str, Service]) -> tuple[StatusQuery, ...]:
    """The fewest commands that tell the status of all these services of one host."""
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
        shown = "Id,Names,LoadState,ActiveState,SubState,Result,MainPID"
        argv = ("systemctl", "show", f"--property={shown}", "--", *units)
    else:
        argv = first.status
    return _sudo(first, argv)


def start_argv(service: Service) -> tuple[str, ...]:
    """The command that starts the service."""
    return _act(service, "start", service.start)


def stop_argv(service: Service) -> tuple[str, ...]:
    """The command that stops the service."""
    return _act(service, "stop", service.stop)


def restart_argv(service: Service) -> tuple[str, ...]:
    """The command that stops the service, if it runs, and starts it again."""
    if service.manager != "commands":
        return _act(service, "restart", ())
    stop, start = stop_argv(service), start_argv(service)
    return ("sh", "-c", _STOP_THEN_START, "sh", str(len(stop)), *stop, *start)


# $1 of the words are the first command, the rest is the second. A function has positional parameters of its own.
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


# The newest files of the first folder that has any of the server's; old ones tell nothing of today. Beside its log are
# those of its garbage collector, of audits and slow requests. The `.out` has what a JVM says that ends before it logs.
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
# Servers in C++ (glog) call their log NAME.INFO. The file's time says how old its last line is, in whatever zone.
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
    """The command that prints the main process's id, where the status does not tell it; empty when there is none."""
    if service.manager == "supervisord":
        return _sudo(service, (*_supervisorctl(service), "pid", service.unit or ""))
    if service.manager == "commands" and service.pid:
        return _sudo(service, service.pid)
    return ()


def log_argv(service: Service, lines: int) -> tuple[str, ...]:
    """The command that prints the end of the service's log, at least so many lines where there are as many."""
    if service.manager == "supervisord":
        return _sudo(service, (*_supervisorctl(service), "tail", f"-{200 * lines}", service.unit or ""))
    if service.manager == "systemd":
        return _sudo(service, ("journalctl", "--no-pager", "-o", "cat", "-n", str(lines), "-u", service.unit or ""))
    return ("echo", "plain commands have no log that bdops knows of")


def follow_argv(service: Service, lines: int) -> tuple[str, ...]:
    """The command that prints the service's log as it grows; empty for plain commands.

    systemd begins with so many lines; supervisord with a line of its own, and the last kilobyte.
    """
    if service.manager == "supervisord":
        return _sudo(service, (*_supervisorctl(service), "tail", "-f", service.unit or ""))
    return (*log_argv(service, lines), "-f") if service.manager == "systemd" else ()


def own_log_path_argv(places: Sequence[str], names: str) -> tuple[str, ...]:
    """The command that prints the path of a server's own log, or nothing. Its words are those of `own_log_argv`."""
    return ("sh", "-c", _OWN_LOG_PATH, "sh", names, *places)


def own_log_argv(places: Sequence[str], names: str, lines: int, more: int) -> tuple[str, ...]:
    """The command that prints the end of a server's own log, and so many `more` lines of what its JVM said.

    `names`: what the names of its files have in them, as an extended regular expression.
    """
    return ("sh", "-c", _OWN_LOG, "sh", str(lines), str(more), names, *places)


def recent_log_argv(places: Sequence[str], names: str, size_bytes: int) -> tuple[str, ...]:
    """The command that prints `@log NOW WRITTEN` (seconds) and the end of a server's own log; nothing without one."""
    return ("sh", "-c", _RECENT_LOG, "sh", str(size_bytes), names, *places)


def file_argv(service: Service, path: str) -> tuple[str, ...]:
    """The command that prints one of the service's files."""
    return _sudo(service, ("cat", "--", path))


def end_of_file_argv(path: str, lines: int) -> tuple[str, ...]:
    """The command that prints the end of a file."""
    return ("tail", "-n", str(lines), "--", path)


def growing_file_argv(path: str, lines: int) -> tuple[str, ...]:
    """The command that prints the end of a file and all that is added, also after the file was rotated."""
    return ("tail", "-n", str(lines), "-F", "--", path)


def stack_argv(service: Service, pid: int) -> tuple[str, ...]:
    """The command that prints the stacks of a JVM's threads, by the jstack beside its own java, as its own user."""
    return _sudo(service, ("sh", "-c", _STACKS, "sh", str(pid)))


# A JVM lets only its own user (or root, where that is allowed) look at it.
_STACKS = """\
jstack=$(dirname -- "$(readlink "/proc/$1/exe")")/jstack
user=$(stat -c %U "/proc/$1") || exit
[ "$user" = "$(id -un)" ] && exec "$jstack" -l "$1"
exec sudo -n -u "$user" -- "$jstack" -l "$1"
"""


def _act(service: Service, verb: str, command: tuple[str, ...]) -> tuple[str, ...]:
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
    """The same command as root, without a question for a password."""
    return ("sudo", "-n", "--", *argv)


def statuses(question: StatusQuery, exit_status: int, output: str) -> dict[str, ServiceStatus]:
    """Each service's status, by the names of the question; `unknown` with the output's words where it does not tell."""
    if _could_not_ask(exit_status, output):
        why = _last_line(output) or f"exit status {exit_status}"
        return {name: ServiceStatus("unknown", why) for name in question.services}
    found: dict[str, ServiceStatus] = {}
    for name, service in question.services.items():
        if service.manager == "supervisord":
            found[name] = _of_supervisord(service.unit or "", output)
        elif service.manager == "systemd":
            found[name] = _of_systemd(service.unit or "", output)
        else:
            found[name] = _of_command(exit_status, output)
    return found


def _could_not_ask(exit_status: int, output: str) -> bool:
    """The shell's own 126 and 127, and sudo without a right to."""
    return exit_status in (126, 127) or _NO_SUDO.search(output) is not None


_NO_SUDO = re.compile(
    r"^(sudo: (?!unable to resolve host|setrlimit)|\S+ is not in the sudoers file|"
    r"Sorry, user \S+ (is not allowed|may not run))",
    re.MULTILINE,
)
"""What sudo says that runs nothing (its plugins/sudoers/logging.c). Those left out are warnings: it goes on."""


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


def _of_supervisord(unit: str, output: str) -> ServiceStatus:
    """A line `kafka  RUNNING   pid 123, uptime 0:00:12`, or `kafka: ERROR (no such process)`."""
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
    return ServiceStatus("unknown", _last_line(output) or "supervisorctl says nothing")


# systemd's unit states, org.freedesktop.systemd1(5).
_SYSTEMD: dict[str, ServiceState] = {
    "active": "running",
    "reloading": "running",
    "activating": "starting",
    "deactivating": "stopping",
    "inactive": "stopped",
    "failed": "failed",
}


def _of_systemd(unit: str, output: str) -> ServiceStatus:
    """A block of `Key=value` lines per unit, blocks separated by an empty line."""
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
    return ServiceStatus("unknown", _last_line(output) or "systemctl says nothing")


def _of_command(exit_status: int, output: str) -> ServiceStatus:
    """Exit 0 is running; 3 is what the LSB says of a program that does not run; others as well are not running."""
    said = _last_line(output)
    detail = f"the status command exits {exit_status}" + (f": {said}" if said else "")
    return ServiceStatus("running" if exit_status == 0 else "stopped", detail)


def _last_line(output: str) -> str:
    lines = output.strip().splitlines()
    return lines[-1].strip() if lines else ""
