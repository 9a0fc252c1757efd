"""The client for actions. Requests go to a JobManager that responds, and waits outlast a failover."""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager
from datetime import datetime
from functools import partial
from typing import Any, TypeVar

from bdops.components.flink.client.rest import Rest
from bdops.components.flink.collect import parse
from bdops.components.flink.collect.jobmanagers import instances_with_role
from bdops.components.flink.collect.jobs import checkpoints_of, overview
from bdops.components.flink.settings import JOBMANAGER, Settings
from bdops.components.flink.state import Checkpoints, Failure, Job
from bdops.core.model import Deployment, Instance
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_duration
from bdops.errors import BdopsError, ConfigError, OperationFailed, StillRunning, Unreachable
from bdops.plugin.driver import ActionContext
from bdops.transport.failover import Failover

T = TypeVar("T")
PROBE_TIMEOUT_S, REQUEST_TIMEOUT_S, POLL_S = 5.0, 30.0, 0.5


def version_of(text: str | None) -> tuple[int, ...]:
    """Return (1, 20) for `1.20.3` or `1.20-vvr-8`, and () for an unknown version."""
    match = re.match(r"(\d+)\.(\d+)", text or "")
    return (int(match[1]), int(match[2])) if match else ()


class ApplicationEnded(OperationFailed):
    """The YARN application of a plan has ended, together with its jobs."""

    default_code = "FLINK_APPLICATION_ENDED"


class FlinkCluster:
    """Methods raise BdopsError. Unreachable, including Rejected, may be temporary, so `until` retries it."""

    def __init__(self, deployment: Deployment) -> None:
        self.deployment = deployment
        self.settings: Settings = deployment.settings
        self.jobmanagers = instances_with_role(deployment, JOBMANAGER)
        self._failover = Failover()
        self.version: tuple[int, ...] = ()

    def at(self, application: str | None) -> FlinkCluster:
        """On YARN, return the client for one application, or for all if `application` is None."""
        return self

    def ended_since(self, since: datetime) -> list[str]:
        """On YARN, return the applications that started since this time and have ended."""
        return []

    @contextmanager
    def rest(self, timeout_s: float = REQUEST_TIMEOUT_S) -> Iterator[Rest]:
        """Connect to one JobManager for related requests. An uploaded jar exists only on that JobManager."""
        with Rest.of(self._choose_jobmanager(), timeout_s=request_timeout(timeout_s)) as rest:
            yield rest

    def _choose_jobmanager(self) -> Instance:
        """Return the first JobManager that reaches the leader. If none does, return the first that is up."""
        error: BdopsError = ConfigError("the inventory has no JobManager", where=self.deployment.name)
        named, up = {jobmanager.name: jobmanager for jobmanager in self.jobmanagers}, []
        for instance in (named[name] for name in self._failover.order(named)):
            try:
                with (
                    self._failover.trying(instance.name),
                    Rest.of(instance, timeout_s=request_timeout(PROBE_TIMEOUT_S)) as rest,
                ):
                    self.version = version_of(rest.get("/config").get("flink-version"))
                    up.append(instance)
                    # A standby that is cut off from the leader still reports its own configuration.
                    if len(named) > 1:
                        rest.get("/overview")
            except Unreachable as e:
                error = e
            else:
                return instance
        if up:
            return up[0]
        raise error

    def reading(self) -> AbstractContextManager[Rest]:
        """Like `rest`, for read-only requests."""
        return self.rest()

    def each(self) -> Sequence[Callable[[], AbstractContextManager[Rest]]]:
        """Return a connector for each JobManager, whether it responds or not."""
        return [partial(Rest.of, instance, timeout_s=request_timeout(PROBE_TIMEOUT_S)) for instance in self.jobmanagers]

    def call(self, method: str, target: str, body: Mapping[str, Any] | None = None) -> Any:
        with self.rest() as rest:
            return rest.call(method, target, body)

    def find(self, target: str) -> Any:
        with self.reading() as rest:
            return rest.find(target)

    def jobs(self) -> tuple[Job, ...]:
        """Return all jobs that Flink remembers, without details. Unlike a job's own endpoint, this is not cached."""
        with self.reading() as rest:
            return overview(rest)[0]

    def job(self, id: str) -> Job | None:
        return next((job for job in self.jobs() if job.id == id), None)

    def checkpoints(self, id: str) -> Checkpoints:
        """Flink caches these for a few seconds. The ages are based on this machine's clock."""
        with self.reading() as rest:
            return checkpoints_of(rest, id, time.time() * 1000)

    def parallelism(self, id: str) -> int | None:
        """Return the default parallelism of a job, or None if Flink has forgotten the job."""
        return parse.job_parallelism(self.find(f"/jobs/{id}/config") or {})

    def failures(self, id: str) -> tuple[Failure, ...]:
        return parse.failures(self.call("GET", f"/jobs/{id}/exceptions"), time.time() * 1000)

    def until(
        self, context: ActionContext, what: str, probe: Callable[[], T | None], timeout_s: float | None = None
    ) -> T:
        """Poll until `probe` returns a value other than None. Raises StillRunning after the timeout."""
        limit_s = self.settings.restart.savepoint_timeout_s if timeout_s is None else timeout_s
        began = heard = time.monotonic()
        while True:
            last_error = ""
            try:
                if (result := probe()) is not None:
                    return result
                heard = time.monotonic()
            except Unreachable as e:
                if time.monotonic() - heard > self.settings.restart.act_timeout_s:
                    raise
                last_error = f": {e.message}"
            if time.monotonic() - began > limit_s:
                raise StillRunning(
                    f"waited {format_duration(limit_s)} for {what}{last_error}",
                    where=self.deployment.name,
                    hint="Check the job with `bdops flink jobs`. To keep waiting, run `bdops jobs resume`.",
                    code="FLINK_NOT_IN_TIME",
                )
            context.waiting(what + last_error)
            context.wait(POLL_S)
