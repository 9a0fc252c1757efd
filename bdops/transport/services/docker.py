"""The preset `manager: docker`, which controls a container with the `docker` program of this machine."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from bdops.core.gate import CONTAINER_REMOVED, Reason
from bdops.transport.processes import ReportedIdentity, ServiceProcess
from bdops.transport.services.local import LocalService, parse_start
from bdops.transport.services.managers import ServiceState, ServiceStatus

STOP_TIMEOUT_S = 90
"""For a container without a stop timeout. This is systemd's default. Docker's 10 s cut a broker's shutdown short."""

# `State.Status` in the Engine API's ContainerInspect. A restart policy is waiting to start a `restarting` container.
_STATES: Mapping[str, ServiceState] = {
    "running": "running",
    "paused": "running",
    "restarting": "starting",
    "removing": "stopping",
    "created": "stopped",
    "exited": "stopped",
    "dead": "failed",
}


class Container(LocalService):
    """A container, identified by its ID and its start time."""

    def read(self) -> ServiceProcess:
        container = self._inspect()
        state = container["State"]
        word = str(state.get("Status"))
        if word not in _STATES:
            raise self._unknown(f"the container is {word}")
        if _STATES[word] == "running":
            token = f"{str(container.get('Id'))[:12]} {state.get('StartedAt')}"
            identity = ReportedIdentity(token, started_at=parse_start(state.get("StartedAt")))
            return ServiceProcess(ServiceStatus("running", f"the container is {word}"), identity)
        cause = ", out of memory" if state.get("OOMKilled") else ""
        detail = f"the container's status is {word}, exit code {state.get('ExitCode')}{cause}"
        return ServiceProcess(ServiceStatus(_STATES[word], detail), None)

    def summary(self) -> str:
        return "docker runs on this machine, " + (
            "with the inventory's context" if self.service.context else "with its current context"
        )

    def objections(self, actions: Sequence[str]) -> Iterator[Reason]:
        if "stop" in actions and self._inspect()["HostConfig"].get("AutoRemove"):
            harm = "it was started with --rm, so Docker deletes it and its anonymous volumes when it stops"
            yield self._objection(CONTAINER_REMOVED, f"container {self.service.container}", harm)

    def stop_timeout(self) -> tuple[float, str]:
        seconds = self._stop_timeout_s()
        return math.inf if seconds < 0 else seconds, "the container's --stop-timeout"

    def argv(self, action: str) -> tuple[str, ...]:
        # The long name of -t differs between releases.
        return self._docker(action) if action == "start" else self._docker(action, "-t", str(self._stop_timeout_s()))

    def log_name(self) -> str:
        return f"the log of container {self.service.container}"

    def log(self, count: int) -> list[str]:
        return self._log_lines(self._docker("logs", f"--tail={count}"), count)

    def follow_argv(self, count: int) -> tuple[str, ...]:
        return self._docker("logs", f"--tail={count}", "--follow")

    def _stop_timeout_s(self) -> int:
        own = self._inspect()["Config"].get("StopTimeout")
        return own if isinstance(own, int) else STOP_TIMEOUT_S

    def _inspect(self) -> Mapping[str, Any]:
        output = self._succeeded(self._run(self._docker("inspect", "--format={{json .}}")), "docker inspect")
        return self._object(output, "docker inspect", "State", "Config", "HostConfig")

    def _docker(self, *words: str) -> tuple[str, ...]:
        context = (f"--context={self.service.context}",) if self.service.context else ()
        return ("docker", *context, "container", *words, "--", self.service.container or "")
