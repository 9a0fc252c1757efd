"""Predicts before a NodeManager's restart, and verifies afterwards, that its containers survive."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial

from bdops.collect.parallel import describe_error, read_all
from bdops.components.yarn import client
from bdops.components.yarn.collect import parse
from bdops.components.yarn.collect.collector import AT_ONCE, RESPONSE_ERRORS, counters
from bdops.core.model import Instance, Service
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_list, plural
from bdops.errors import OperationFailed
from bdops.plugin.driver import ActionContext
from bdops.transport.hadoop import connections
from bdops.transport.services.stop_timeouts import supervisord_files, supervisord_program
from bdops.transport.ssh.pool import SshPool

CALL_S = 20.0
NOTICED_S = 3.0
"""A NodeManager waits two seconds for the exit code of a container that it finds dead (ContainerExecutor)."""
BY_USER = "yarn.webapp.filter-entity-list-by-user"
"""With this setting, a NodeManager silently hides the applications that the caller may not view."""
_KILL_ALL = ("KillMode=control-group", "KillMode=mixed")
_FALSE = ("false", "no", "off", "0")


def nodes_killing_containers(pool: SshPool, nodes: Sequence[Instance]) -> dict[str, str]:
    """Return the NodeManagers whose service manager may stop their containers with them, each with the reason."""
    requests = {
        node.name: partial(_read_kill_mode, pool, node, node.service)
        for node in nodes
        if node.service and node.service.manager != "commands"
    }
    limit_s = request_timeout(CALL_S) * (1 + len(requests) / AT_ONCE)
    answers = read_all(requests, timeout_s=limit_s, at_once=AT_ONCE).values
    reasons = {name: answers.get(name, "the settings of its service manager could not be read") for name in requests}
    return {name: why for name, why in reasons.items() if why}


def _read_kill_mode(pool: SshPool, node: Instance, service: Service) -> str | None:
    if service.runs_here:
        return "they run inside the NodeManager's own container"
    unit = service.unit or ""
    if service.manager == "supervisord":
        return _why_supervisord_kills(supervisord_program(unit, supervisord_files(pool, node)))
    show = ("systemctl", "show", "--property=KillMode", "--", unit)
    return systemd_kill_reason(pool.run(node.host, show, timeout_s=CALL_S).stdout)


def _why_supervisord_kills(program: Mapping[str, str] | None) -> str | None:
    if program is None:
        return "its supervisord program was not found, and needs stopasgroup=false and killasgroup=false"
    enabled = (key for key in ("stopasgroup", "killasgroup") if program.get(key, "false").lower() not in _FALSE)
    return next((f"its supervisord program has {key}={program[key]}, and needs {key}=false" for key in enabled), None)


def systemd_kill_reason(output: str) -> str | None:
    """Return why systemd may kill the containers, given the output of `systemctl show`. Unknown counts as killed."""
    mode = next((word for word in output.split() if word.startswith("KillMode=")), None)
    if mode is None:
        return "the KillMode of its systemd unit is unknown, and must be KillMode=process"
    return f"its systemd unit has {mode}, and needs KillMode=process" if mode in _KILL_ALL else None


class ContainerTracker:
    """Remembers each node's containers from before its restart, in memory only."""

    def __init__(self) -> None:
        self._before: dict[str, frozenset[str]] = {}

    def note(self, node: Instance) -> None:
        """Record the running containers. A node that does not respond has none to compare."""
        try:
            self._before[node.name] = _running(node)
        except RESPONSE_ERRORS:
            self._before[node.name] = frozenset()

    def compare(self, node: Instance, context: ActionContext) -> None:
        """Report how many containers survived.

        Raise OperationFailed if none did, as the next node would lose its own.
        """
        before = self._before.pop(node.name, None)
        if before is None:
            context.say("its containers were counted by an earlier run, so they are not compared")
        if not before:
            return
        context.wait(NOTICED_S)
        try:
            gone = before - _running(node)
            with connections.web(node, timeout_s=CALL_S) as web:
                ended = counters(web) if gone else {}
        except RESPONSE_ERRORS as e:
            context.say(f"its containers cannot be compared: {describe_error(e)}")
            return
        if is_loss(len(before), len(gone), ended):
            raise OperationFailed(
                f"the restart killed all {plural(len(gone), 'container')} there: {format_list(sorted(gone), 3)}",
                where=node.name,
                hint="Make the service manager stop only the NodeManager (KillMode=process, or stopasgroup=false), and "
                "keep yarn.nodemanager.recovery.dir persistent. A resume continues with the next node.",
                code="YARN_CONTAINERS_LOST",
            )
        counts = f"; since its start {ended['completed']} have completed, {ended['failed']} failed" if gone else ""
        context.say(f"{len(before) - len(gone)} of {plural(len(before), 'container')} still run{counts}")


def is_loss(before: int, gone: int, ended: Mapping[str, int]) -> bool:
    """Containers also finish normally, so it is a loss only if all are gone and none has completed."""
    return gone == before and not ended["completed"]


def is_idle(node: Instance) -> bool:
    """Return whether the NodeManager reports that all its applications have finished. False if it does not respond."""
    try:
        with connections.web(node, timeout_s=CALL_S) as web:
            apps = parse.items(client.request_json(web, f"{client.NODE}/apps"), "apps", "app")
            return all_finished([app["state"] for app in apps], client.read_setting(web, BY_USER))
    except RESPONSE_ERRORS:
        return False


def all_finished(states: Sequence[str], by_user: str | None) -> bool:
    """Return whether all applications have finished. Unless `by_user` is off, some may be hidden."""
    return (by_user or "").lower() == "false" and all(state == "FINISHED" for state in states)


def _running(node: Instance) -> frozenset[str]:
    with connections.web(node, timeout_s=CALL_S) as web:
        containers = parse.items(client.request_json(web, f"{client.NODE}/containers"), "containers", "container")
    return frozenset(container["id"] for container in containers if container["state"] == "RUNNING")
