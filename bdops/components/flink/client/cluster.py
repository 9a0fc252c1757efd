"""A cluster as acts use it: questions go to a JobManager that answers, and waits outlast a change of the leader."""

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
from bdops.components.flink.collect.jobmanagers import playing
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
PROBE_S, ASK_S, POLL_S = 5.0, 30.0, 0.5


def version_of(text: str | None) -> tuple[int, ...]:
    """(1, 20) of `1.20.3` or `1.20-vvr-8`; () where it is not told."""
    found = re.match(r"(\d+)\.(\d+)", text or "")
    return (int(found[1]), int(found[2])) if found else ()


class ApplicationEnded(OperationFailed):
    """The application of YARN that a plan was made for is no more, and nor are its jobs."""

    default_code = "FLINK_APPLICATION_ENDED"


class FlinkCluster:
    """Methods raise BdopsError. Unreachable, of which Rejected is one, may pass: `until` asks again after it."""

    def __init__(self, deployment: Deployment) -> None:
        self.deployment = deployment
        self.settings: Settings = deployment.settings
        self.jobmanagers = playing(deployment, JOBMANAGER)
        self._failover = Failover()
        self.version: tuple[int, ...] = ()

    def at(self, application: str | None) -> FlinkCluster:
        """On YARN the part of it that one application is; of None all."""
        return self

    def come_and_gone(self, since: datetime) -> list[str]:
        """On YARN the applications that have begun since then, and ended. Nobody knows their jobs any more."""
        return []

    @contextmanager
    def rest(self, timeout_s: float = ASK_S) -> Iterator[Rest]:
        """One JobManager that has a leader, for questions that belong together: a jar is on one of them alone."""
        with Rest.of(self._way_in(), timeout_s=request_timeout(timeout_s)) as rest:
            yield rest

    def _way_in(self) -> Instance:
        """The first that passes on an answer of the leader. The leader may only be slow: then the first that is up."""
        error: BdopsError = ConfigError("the inventory has no JobManager", where=self.deployment.name)
        named, up = {jobmanager.name: jobmanager for jobmanager in self.jobmanagers}, []
        for instance in (named[name] for name in self._failover.order(named)):
            try:
                with (
                    self._failover.trying(instance.name),
                    Rest.of(instance, timeout_s=request_timeout(PROBE_S)) as rest,
                ):
                    self.version = version_of(rest.get("/config").get("flink-version"))
                    up.append(instance)
                    # A standby that is cut off from the leader still tells its own configuration.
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
        """As `rest`, for questions that change nothing."""
        return self.rest()

    def each(self) -> Sequence[Callable[[], AbstractContextManager[Rest]]]:
        """The way to each JobManager, whether it answers or not."""
        return [partial(Rest.of, instance, timeout_s=request_timeout(PROBE_S)) for instance in self.jobmanagers]

    def call(self, method: str, target: str, body: Mapping[str, Any] | None = None) -> Any:
        with self.rest() as rest:
            return rest.call(method, target, body)

    def find(self, target: str) -> Any:
        with self.reading() as rest:
            return rest.find(target)

    def jobs(self) -> tuple[Job, ...]:
        """All that Flink remembers, without details. Unlike the page of one job, this one is not cached."""
        with self.reading() as rest:
            return overview(rest)[0]

    def job(self, id: str) -> Job | None:
        return next((job for job in self.jobs() if job.id == id), None)

    def checkpoints(self, id: str) -> Checkpoints:
        """Some seconds old, as Flink caches them. Their ages are by the clock of this machine."""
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
        """The first answer of `probe` that is not None. Raises OperationFailed when `what` does not come in time."""
        limit_s = self.settings.restart.savepoint_timeout_s if timeout_s is None else timeout_s
        began = heard = time.monotonic()
        while True:
            trouble = ""
            try:
                if (found := probe()) is not None:
                    return found
                heard = time.monotonic()
            except Unreachable as e:
                if time.monotonic() - heard > self.settings.restart.act_timeout_s:
                    raise
                trouble = f": {e.message}"
            if time.monotonic() - began > limit_s:
                raise StillRunning(
                    f"waited {format_duration(limit_s)} for {what}{trouble}",
                    where=self.deployment.name,
                    hint="`bdops flink jobs` shows how the job is; `bdops jobs resume` waits again",
                    code="FLINK_NOT_IN_TIME",
                )
            context.waiting(what + trouble)
            context.wait(POLL_S)
