"""The acts that go through a service manager: restart, stop, start. The same for every component.

That an instance was restarted is proved by its process being another one, not by a command's exit status.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict
from datetime import datetime
from typing import Any, TypeVar

from bdops.core.model import Host, Instance, LogFiles, Service
from bdops.errors import BdopsError, ConfigError, OperationFailed, StateUnknown, Unreachable
from bdops.transport.detached import DetachedState, forget_detached, start_detached, wait_detached
from bdops.transport.processes import ProcessIdentity, ServiceProcess, is_alive, read_processes, read_stale
from bdops.transport.services.managers import (
    end_of_file_argv,
    log_argv,
    own_log_argv,
    restart_argv,
    start_argv,
    stop_argv,
    with_sudo,
)
from bdops.transport.ssh.pool import SshPool

T = TypeVar("T")

READ_TIMEOUT_S = 20.0
LOG_LINES = 20
START_TRIES = 3


def service_of(instance: Instance) -> Service:
    """The instance's service. Raises ConfigError when the inventory has none, or none whose process can be told."""
    service = instance.service
    if instance.host.ssh.none:
        raise ConfigError(
            f"{instance.name} cannot be restarted from here: its host takes no logins (`ssh: none`)",
            hint="whoever runs it restarts it, such as an operator of Kubernetes; `can-stop` says when it may go",
            code="NO_SERVICE",
        )
    if service is None:
        raise ConfigError(
            f"{instance.name} has no service in the inventory: bdops does not know how to restart it",
            hint="add `service: {manager: systemd, unit: ...}` to the component or the cluster",
            code="NO_SERVICE",
        )
    if service.manager == "commands" and not service.pid:
        raise ConfigError(
            f"the service of {instance.name} has plain commands and no `pid`: a restart could not be proved",
            hint="add `pid: [cat, /run/x.pid]` to its service, an argv that prints the process id",
            code="NO_SERVICE",
        )
    return service


def read_all_processes(pool: SshPool, instances: Sequence[Instance]) -> dict[str, ServiceProcess | BdopsError]:
    """Every instance's process by name, one question a host, all at once; or why it could not be read."""
    return _ask_hosts(instances, lambda host, services: read_processes(pool, host, services, timeout_s=READ_TIMEOUT_S))


def read_all_stale(pool: SshPool, instances: Sequence[Instance]) -> dict[str, tuple[str, ...]]:
    """Of each instance the files of its service that changed after its process started. Raises what a host raises."""
    read = _ask_hosts(instances, lambda host, services: read_stale(pool, host, services, timeout_s=READ_TIMEOUT_S))
    for found in read.values():
        if isinstance(found, BdopsError):
            raise found
    return {name: files for name, files in read.items() if not isinstance(files, BdopsError)}


def _ask_hosts(
    instances: Sequence[Instance], read: Callable[[Host, Mapping[str, Service]], Mapping[str, T]]
) -> dict[str, T | BdopsError]:
    by_host: dict[str, tuple[Host, dict[str, Service]]] = {}
    for instance in instances:
        by_host.setdefault(instance.host.name, (instance.host, {}))[1][instance.name] = service_of(instance)
    found: dict[str, T | BdopsError] = {}

    def ask(host: Host, services: Mapping[str, Service]) -> None:
        try:
            found.update(read(host, services))
        except BdopsError as e:
            found.update(dict.fromkeys(services, e))

    if by_host:
        with ThreadPoolExecutor(min(32, len(by_host))) as threads:
            list(threads.map(lambda pair: ask(*pair), by_host.values()))
    return found


def read_process(pool: SshPool, instance: Instance) -> ServiceProcess:
    """One instance's process. Raises what the host raises."""
    services = {instance.name: service_of(instance)}
    return read_processes(pool, instance.host, services, timeout_s=READ_TIMEOUT_S)[instance.name]


def why_not_readable(pool: SshPool, instance: Instance) -> str | None:
    """Why an instance's service cannot be asked about: its host is away, or it has no service. None when it can."""
    try:
        read_process(pool, instance)
    except (Unreachable, ConfigError) as e:
        return e.message
    return None


def still_runs(pool: SshPool, instance: Instance, process: ProcessIdentity) -> bool:
    """Whether a process that was read before still lives: far cheaper than to ask who it is. Raises likewise."""
    return is_alive(pool, instance.host, process, timeout_s=READ_TIMEOUT_S)


def process_to_data(process: ProcessIdentity | None) -> dict[str, Any] | None:
    """What a plan keeps of a process, as JSON values."""
    return None if process is None else {**asdict(process), "started_at": process.started_at.isoformat()}


def planned_runs(pool: SshPool, instance: Instance, planned: Mapping[str, Any]) -> bool:
    """Whether the process that a plan has of the instance (of `as_data`) still lives. Raises as `still_runs` does."""
    started_at = datetime.fromisoformat(planned["started_at"])
    return still_runs(pool, instance, ProcessIdentity(**{**planned, "started_at": started_at}))


def is_new_process(process: ProcessIdentity | None, planned: Mapping[str, Any] | None) -> bool:
    """Whether a live process is there that is not the planned one."""
    if process is None:
        return False
    return planned is None or any(
        planned[key] != getattr(process, key) for key in ("pid", "start_ticks", "boot_id")
    )  # fmt: skip


def run_service_action(
    pool: SshPool, instance: Instance, act: str, action_id: str, *, timeout_s: float, say: Callable[[str], None]
) -> None:
    """Carry out restart, stop or start on the instance's host, detached; adopt it when it runs there already.

    Returns when the command has ended, whatever its exit status: what it did is told by the process. Raises
    OperationFailed (ACT_TIMEOUT) when it does not end in time, and what the host raises.
    """
    service = service_of(instance)
    argv = {"restart": restart_argv, "stop": stop_argv, "start": start_argv}[act](service)
    host = instance.host
    _start(pool, host, action_id, argv)
    ended = settle_service_action(pool, instance, action_id, timeout_s=timeout_s)
    if ended.exit_status not in (0, None):
        last = ended.output.strip().splitlines()
        say(f"{act} of {instance.name} exits {ended.exit_status}: {last[-1] if last else 'no words'}")


def settle_service_action(pool: SshPool, instance: Instance, action_id: str, *, timeout_s: float) -> DetachedState:
    """Wait for an act's end on its host and remove its folder. Raises OperationFailed (ACT_TIMEOUT)."""
    host = instance.host
    ended = wait_detached(pool, host, action_id, timeout_s=timeout_s)
    if ended.state == "running":
        raise OperationFailed(
            f"a command for {instance.name} has not ended after {timeout_s:.0f} s: {action_id}",
            where=host.name,
            hint="look at the service on the host; `bdops jobs resume` goes on from what it finds",
            code="ACT_TIMEOUT",
        )
    forget_detached(pool, host, action_id, timeout_s=READ_TIMEOUT_S)
    return ended


def _start(pool: SshPool, host: Host, action_id: str, argv: Sequence[str]) -> None:
    """Start an act over a new connection where the old one is lost: asking again is safe, it runs at most once."""
    for left in reversed(range(START_TRIES)):
        try:
            start_detached(pool, host, action_id, argv, timeout_s=READ_TIMEOUT_S)
            return
        except Unreachable:
            if not left:
                raise
            pool.drop(host)


def log_tail(pool: SshPool, instance: Instance, count: int = LOG_LINES) -> tuple[str, ...]:
    """The last lines of the instance's log as its service manager has it, else of its own.

    Why not, in a line, when there is neither: supervisord cannot pass on a log with control characters.
    """
    # Plain commands have no log of a manager's.
    by_commands = instance.service is not None and instance.service.manager == "commands"
    ways = (own_log, service_log) if by_commands else (service_log, own_log)
    why = "its log is empty"
    for way in ways:
        try:
            if lines := way(pool, instance, count):
                return lines
        except BdopsError as e:
            why = e.message
    return (why,)


def service_log(pool: SshPool, instance: Instance, count: int) -> tuple[str, ...]:
    """The last lines that the service manager has of the instance. Raises StateUnknown with its words for none."""
    done = pool.run(instance.host, log_argv(service_of(instance), count), timeout_s=READ_TIMEOUT_S)
    if done.exit_status != 0:
        raise StateUnknown(f"its log cannot be read: {(done.stderr or done.stdout).strip()}", where=instance.name)
    return tuple(done.stdout.strip().splitlines()[-count:])


def own_log(
    pool: SshPool, instance: Instance, count: int, *, more: int = 0, named: str | None = None
) -> tuple[str, ...]:
    """The last lines of the instance's own log, and so many `more` of what its JVM said; none where it has none.

    It is in `log_dir` of the inventory, else where it is `named`, else where its system usually writes (LogFiles).
    """
    if named and not getattr(instance.settings, "log_dir", None):
        command = end_of_file_argv(named, count)
    else:
        command = own_log_argv(*log_locations(instance), count, more)
    for argv in log_commands(instance, command):
        if lines := pool.run(instance.host, argv, timeout_s=READ_TIMEOUT_S).stdout.strip().splitlines():
            return tuple(lines)
    return ()


def log_locations(instance: Instance) -> tuple[tuple[str, ...], str]:
    """The folders where the instance's own log may be, and what its name has in it (a regular expression)."""
    files: LogFiles = getattr(instance.settings, "LOGS", LogFiles())
    folder: str | None = getattr(instance.settings, "log_dir", None)
    return (folder,) if folder else files.places, files.names_of(instance.roles)


def log_commands(instance: Instance, command: tuple[str, ...]) -> tuple[tuple[str, ...], ...]:
    """As it is, then by sudo where the service has that. Most logs may be read by all, and sudo may allow less."""
    return (command, with_sudo(command)) if instance.service and instance.service.sudo else (command,)
