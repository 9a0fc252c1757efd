"""Restarts, stops and starts instances through their service manager, and reads their processes and logs.

A restart is verified by a new process, and not by a command's exit status. A service is controlled over SSH, or by
commands on this machine (`local_service`). Callers need not know which.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict
from datetime import datetime
from functools import partial
from typing import Any, TypeVar

from bdops.core.gate import Reason
from bdops.core.model import Host, Instance, LogFiles, Service
from bdops.errors import BdopsError, ConfigError, OperationFailed, Refused, StateUnknown, Unreachable
from bdops.transport.detached import DetachedState, forget_detached, start_detached, wait_detached
from bdops.transport.processes import (
    Identity,
    ProcessIdentity,
    ReportedIdentity,
    ServiceProcess,
    is_alive,
    read_processes,
    read_stale,
)
from bdops.transport.services.docker import Container
from bdops.transport.services.kubernetes import Pod
from bdops.transport.services.local import LocalService
from bdops.transport.services.managers import (
    end_of_file_argv,
    log_argv,
    own_log_argv,
    restart_argv,
    start_argv,
    start_upgraded_argv,
    stop_argv,
    with_sudo,
)
from bdops.transport.ssh.pool import SshPool

T = TypeVar("T")

READ_TIMEOUT_S = 20.0
LOG_LINES = 20
START_TRIES = 3
START_UPGRADED = "start_upgraded"
"""The service action that starts a server with `Service.start_upgraded`."""
_LOCAL: Mapping[str, type[LocalService]] = {"commands": LocalService, "docker": Container, "kubernetes": Pod}


def local_service(instance: Instance) -> LocalService | None:
    """Return an instance's service if it is controlled from this machine."""
    service = instance.service
    return _LOCAL[service.manager](instance.name, service) if service and service.runs_here else None


def has_log(instance: Instance) -> bool:
    """Return whether there is a way to an instance's log: SSH, or a command on this machine."""
    return not instance.host.ssh.none or local_log(instance) is not None


def local_log(instance: Instance) -> LocalService | None:
    """Return an instance's service if a command on this machine prints its log."""
    local = local_service(instance)
    return local if local and local.log_name() else None


def service_of(instance: Instance) -> Service:
    """Return an instance's service. Raises ConfigError if it has none, or none whose process can be identified."""
    service = instance.service
    if service and service.runs_here:
        return service
    if instance.host.ssh.none:
        raise ConfigError(
            f"{instance.name} cannot be restarted from here: its host has `ssh: none`",
            hint="Give it a `service` that needs no SSH (`bdops docs containers`), or restart it yourself when "
            "`can-stop` allows it.",
            code="NO_SERVICE",
        )
    if service is None:
        raise ConfigError(
            f"{instance.name} has no service in the inventory: bdops does not know how to restart it",
            hint="Add `service: {manager: systemd, unit: ...}` to the component or the cluster.",
            code="NO_SERVICE",
        )
    if service.manager == "commands" and not service.pid:
        raise ConfigError(
            f"the service of {instance.name} has plain commands and no `pid`: a restart cannot be verified",
            hint="Add a command that prints the process ID to its service, such as `pid: [cat, /run/x.pid]`.",
            code="NO_SERVICE",
        )
    return service


def require_actions(instance: Instance, actions: Collection[str]) -> None:
    """Raise as `service_of` does, and Refused (CANNOT_STOP) for a stop or start of a service that can only restart."""
    service = service_of(instance)
    if not service.can_stop and not {"stop", "start"}.isdisjoint(actions):
        is_pod = service.manager == "kubernetes"
        raise Refused(
            f"refused, nothing was changed: {instance.name} can be restarted, but not stopped or started: "
            + ("Kubernetes replaces a pod at once" if is_pod else "its service has no `stop` and `start`"),
            hint="Scale its StatefulSet when `can-stop` allows it."
            if is_pod
            else "Add both commands to its `service` in the inventory.",
            code="CANNOT_STOP",
        )


def require_host(instance: Instance) -> None:
    """Raise as `service_of` does, and Refused (COMMAND_NEEDS_SSH) if no command can run on the instance's host."""
    if instance.host.ssh.none:
        service_of(instance)
        raise Refused(
            f"no command can run on the host of {instance.name}, because it has `ssh: none`",
            hint="Change the image or the files with the tool that owns them, then run a plain restart.",
            code="COMMAND_NEEDS_SSH",
        )


def objections(steps: Sequence[tuple[Instance, Sequence[str]]]) -> list[tuple[Reason, ...]]:
    """Return, for each instance with its actions, the rules for containers that they break. Raises StateUnknown."""

    def ask(step: tuple[Instance, Sequence[str]]) -> tuple[Reason, ...]:
        local = local_service(step[0])
        return tuple(local.objections(step[1])) if local else ()

    with ThreadPoolExecutor(8) as threads:
        return list(threads.map(ask, steps))


def read_all_processes(pool: SshPool, instances: Sequence[Instance]) -> dict[str, ServiceProcess | BdopsError]:
    """Return each instance's process, or the error of its host. Hosts are queried in parallel."""
    return _query_hosts(instances, partial(_read_processes, pool))


def _read_processes(pool: SshPool, host: Host, services: Mapping[str, Service]) -> Mapping[str, ServiceProcess]:
    remote = {name: service for name, service in services.items() if not service.runs_here}
    local = {name: _LOCAL[each.manager](name, each).read() for name, each in services.items() if name not in remote}
    return {**local, **read_processes(pool, host, remote, timeout_s=READ_TIMEOUT_S)}


def read_all_stale(pool: SshPool, instances: Sequence[Instance]) -> dict[str, tuple[str, ...]]:
    """Return the files of each instance's service that changed after its process started."""
    results = _query_hosts(instances, lambda host, services: read_stale(pool, host, services, timeout_s=READ_TIMEOUT_S))
    for result in results.values():
        if isinstance(result, BdopsError):
            raise result
    return {name: files for name, files in results.items() if not isinstance(files, BdopsError)}


def _query_hosts(
    instances: Sequence[Instance], read: Callable[[Host, Mapping[str, Service]], Mapping[str, T]]
) -> dict[str, T | BdopsError]:
    by_host: dict[str, tuple[Host, dict[str, Service]]] = {}
    for instance in instances:
        by_host.setdefault(instance.host.name, (instance.host, {}))[1][instance.name] = service_of(instance)
    results: dict[str, T | BdopsError] = {}

    def ask(host: Host, services: Mapping[str, Service]) -> None:
        try:
            results.update(read(host, services))
        except BdopsError as e:
            results.update(dict.fromkeys(services, e))

    if by_host:
        with ThreadPoolExecutor(min(32, len(by_host))) as threads:
            list(threads.map(lambda pair: ask(*pair), by_host.values()))
    return results


def read_process(pool: SshPool, instance: Instance) -> ServiceProcess:
    """Return an instance's status and process. Raises StateUnknown, and the errors of its host."""
    return _read_processes(pool, instance.host, {instance.name: service_of(instance)})[instance.name]


def why_not_readable(pool: SshPool, instance: Instance) -> str | None:
    """Return why an instance's service cannot be queried and stopped, or None if it can."""
    try:
        if not service_of(instance).can_stop:
            return "its service can only be restarted"
        read_process(pool, instance)
    except (Unreachable, ConfigError, StateUnknown) as e:
        return e.message
    return None


def still_runs(pool: SshPool, instance: Instance, process: Identity) -> bool:
    """Return whether a known process is certain to be alive. Over SSH, this is much cheaper than reading it again."""
    if isinstance(process, ProcessIdentity):
        return is_alive(pool, instance.host, process, timeout_s=READ_TIMEOUT_S)
    try:
        current = read_process(pool, instance)
    except StateUnknown:
        return False
    return current.process == process and current.status.state == "running"


def process_to_data(process: Identity | None) -> dict[str, Any] | None:
    """Return the JSON form in which a plan stores a process."""
    if isinstance(process, ReportedIdentity):
        return {"token": process.token}
    return None if process is None else {**asdict(process), "started_at": process.started_at.isoformat()}


def planned_runs(pool: SshPool, instance: Instance, planned: Mapping[str, Any]) -> bool:
    """Return whether the process that a plan stored with `process_to_data` is still alive."""
    if local := local_service(instance):
        return local.token() == planned.get("token")
    started_at = datetime.fromisoformat(planned["started_at"])
    return still_runs(pool, instance, ProcessIdentity(**{**planned, "started_at": started_at}))


def is_new_process(process: Identity | None, planned: Mapping[str, Any] | None) -> bool:
    """Return whether a process exists and differs from the planned one."""
    if process is None:
        return False
    if isinstance(process, ReportedIdentity):
        return planned is None or planned.get("token") != process.token
    return planned is None or any(
        planned[key] != getattr(process, key) for key in ("pid", "start_ticks", "boot_id")
    )  # fmt: skip


def run_service_action(
    pool: SshPool,
    instance: Instance,
    action: str,
    action_id: str,
    *,
    timeout_s: float,
    say: Callable[[str], None],
    planned: Mapping[str, Any] | None = None,
) -> None:
    """Run `restart`, `stop` or `start` detached on the instance's host, or adopt it if it is already running.

    This returns when the command has finished, whatever its exit status, because the process shows the result. Raises
    OperationFailed (ACT_TIMEOUT) if it does not finish in time. `planned` is the process that a restart replaces. A
    local service also raises as its `perform` does.
    """
    if local := local_service(instance):
        require_actions(instance, (action,))
        local.perform(action, action_id, planned.get("token") if planned else None, timeout_s=timeout_s, say=say)
        return
    service = service_of(instance)
    builders = {"restart": restart_argv, "stop": stop_argv, "start": start_argv, START_UPGRADED: start_upgraded_argv}
    argv = builders[action](service)
    host = instance.host
    _start(pool, host, action_id, argv)
    result = _settle_detached(pool, instance, action_id, timeout_s=timeout_s)
    if result.exit_status not in (0, None):
        last = result.output.strip().splitlines()
        say(f"{action} of {instance.name} exits {result.exit_status}: {last[-1] if last else 'no output'}")


def settle_service_action(pool: SshPool, instance: Instance, action_id: str, *, timeout_s: float) -> None:
    """Wait for an action to finish, and remove its directory on the host. Raises OperationFailed (ACT_TIMEOUT)."""
    if local := local_service(instance):
        local.record(action_id).wait(timeout_s=timeout_s)
    else:
        _settle_detached(pool, instance, action_id, timeout_s=timeout_s)


def conclude_service_action(instance: Instance, action_id: str) -> None:
    """Note that an action was verified or has failed. Until then, a resume does not repeat a local restart."""
    if local := local_service(instance):
        local.record(action_id).forget()


def _settle_detached(pool: SshPool, instance: Instance, action_id: str, *, timeout_s: float) -> DetachedState:
    host = instance.host
    result = wait_detached(pool, host, action_id, timeout_s=timeout_s)
    if result.state == "running":
        raise OperationFailed(
            f"a command for {instance.name} is still running after {timeout_s:.0f} s: {action_id}",
            where=host.name,
            hint="Check the service on the host, then continue with `bdops jobs resume`.",
            code="ACT_TIMEOUT",
        )
    forget_detached(pool, host, action_id, timeout_s=READ_TIMEOUT_S)
    return result


def _start(pool: SshPool, host: Host, action_id: str, argv: Sequence[str]) -> None:
    """Start an action, and reconnect if necessary. Retrying is safe, because an action runs at most once."""
    for attempts_left in reversed(range(START_TRIES)):
        try:
            start_detached(pool, host, action_id, argv, timeout_s=READ_TIMEOUT_S)
            return
        except Unreachable:
            if not attempts_left:
                raise
            pool.drop(host)


def log_tail(pool: SshPool, instance: Instance, count: int = LOG_LINES) -> tuple[str, ...]:
    """Return the last lines of the service manager's log for an instance, or else of its own log.

    If there is neither, return one line with the reason. supervisord cannot return a log with control characters.
    """
    # Plain commands have no service manager log.
    has_no_manager = instance.service is not None and instance.service.manager == "commands"
    readers: Sequence[Callable[[SshPool, Instance, int], tuple[str, ...]]]
    readers = (own_log, service_log) if has_no_manager else (service_log, own_log)
    if local_log(instance) or (local_service(instance) and instance.host.ssh.none):
        readers = (service_log,)
    reason = "its log is empty"
    for reader in readers:
        try:
            if lines := reader(pool, instance, count):
                return lines
        except BdopsError as e:
            reason = e.message
    return (reason,)


def service_log(pool: SshPool, instance: Instance, count: int) -> tuple[str, ...]:
    """Return the last lines that the service manager has for an instance. Raises StateUnknown on failure."""
    if local := local_service(instance):
        return tuple(local.log(count))
    result = pool.run(instance.host, log_argv(service_of(instance), count), timeout_s=READ_TIMEOUT_S)
    if result.exit_status != 0:
        raise StateUnknown(f"its log cannot be read: {(result.stderr or result.stdout).strip()}", where=instance.name)
    return tuple(result.stdout.strip().splitlines()[-count:])


def own_log(
    pool: SshPool, instance: Instance, count: int, *, more: int = 0, named: str | None = None
) -> tuple[str, ...]:
    """Return the last lines of an instance's own log, and `more` lines of its JVM's output.

    The log is in the inventory's `log_dir`, or else at `named`, or else where its system usually writes (LogFiles).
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
    """Return the directories that may hold an instance's log, and a regular expression for its name."""
    files: LogFiles = getattr(instance.settings, "LOGS", LogFiles())
    folder: str | None = getattr(instance.settings, "log_dir", None)
    return (folder,) if folder else files.places, files.names_of(instance.roles)


def log_commands(instance: Instance, command: tuple[str, ...]) -> tuple[tuple[str, ...], ...]:
    """Return a command, followed by its sudo form if the service uses sudo. Most logs are world-readable."""
    return (command, with_sudo(command)) if instance.service and instance.service.sudo else (command,)
