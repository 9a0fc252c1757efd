"""The client for actions on YARN. It looks up a JobManager's address each time, since each attempt has a new one."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from dataclasses import replace
from datetime import datetime
from functools import partial

from bdops.collect.parallel import describe_error, read_all
from bdops.components.flink.client.cluster import (
    PROBE_TIMEOUT_S,
    REQUEST_TIMEOUT_S,
    ApplicationEnded,
    FlinkCluster,
    version_of,
)
from bdops.components.flink.client.rest import Rest
from bdops.components.flink.collect import parse
from bdops.components.flink.collect.jobmanagers import instances_with_role
from bdops.components.flink.collect.jobs import overview
from bdops.components.flink.collect.yarn import (
    AT_ONCE,
    ENDED,
    NO_ADDRESS,
    UNFINISHED,
    Application,
    applications_of,
    connect,
    describe_yarn_errors,
)
from bdops.components.flink.settings import RESOURCEMANAGER
from bdops.components.flink.state import Job
from bdops.core.model import Deployment
from bdops.core.timeouts import request_timeout
from bdops.errors import BdopsError, Unreachable


def cluster_of(deployment: Deployment) -> FlinkCluster:
    on_yarn = len(instances_with_role(deployment, RESOURCEMANAGER)) == len(deployment.instances) > 0
    return YarnCluster(deployment) if on_yarn else FlinkCluster(deployment)


class YarnCluster(FlinkCluster):
    """All applications, or the one whose name and ID are given as `application`.

    For all applications, `jobs` combines their jobs, and other requests go to any that responds.
    """

    def __init__(self, deployment: Deployment, application: str | None = None) -> None:
        super().__init__(deployment)
        self._application = application
        self._resourcemanagers = instances_with_role(deployment, RESOURCEMANAGER)
        self._parts: dict[str | None, FlinkCluster] = {application: self}
        self._answered: str | None = None

    def at(self, application: str | None) -> FlinkCluster:
        return self._parts.setdefault(application, YarnCluster(self.deployment, application))

    def ended_since(self, since: datetime) -> list[str]:
        return [app.name for app in self._query_yarn(f"{ENDED}&startedTimeBegin={since.timestamp() * 1000:.0f}")]

    @contextmanager
    def rest(self, timeout_s: float = REQUEST_TIMEOUT_S) -> Iterator[Rest]:
        """Use only the JobManager's own port, because YARN's proxy rejects POST requests."""
        with self._first([replace(app, proxy=None) for app in self._applications()], timeout_s) as rest:
            yield rest

    def reading(self) -> AbstractContextManager[Rest]:
        return self._first(self._applications(), request_timeout(REQUEST_TIMEOUT_S))

    def each(self) -> Sequence[Callable[[], AbstractContextManager[Rest]]]:
        return [self.rest]

    def jobs(self) -> tuple[Job, ...]:
        """Raises Unreachable if an application does not report its jobs, since any job may be running there."""
        tasks = {app.name: partial(self._jobs_of, app) for app in self._applications()}
        results = read_all(tasks, timeout_s=2 * request_timeout(REQUEST_TIMEOUT_S), at_once=AT_ONCE)
        for name, why in results.unread.items():
            raise Unreachable(f"the jobs of {name} are unknown: {why}", hint="Check it with `bdops flink status`.")
        return tuple(job for name in tasks for job in results.values[name])

    def _jobs_of(self, app: Application) -> list[Job]:
        with self._first([app], request_timeout(REQUEST_TIMEOUT_S)) as rest:
            jobs = overview(rest)[0]
            if not jobs and parse.setup(rest.get("/jobmanager/config"), {}).dedicated:
                raise Unreachable("it has not submitted its job yet")
        return [replace(job, jobmanager=app.name) for job in jobs]

    def _applications(self) -> list[Application]:
        """Raises ApplicationEnded if this client's application is no longer listed."""
        applications = [app for app in self._query_yarn() if self._application in (None, app.name)]
        if self._application and not applications:
            raise ApplicationEnded(
                f"{self._application} has ended, and its jobs with it",
                where=self.deployment.name,
                hint="Run `bdops jobs abort`. Then see which state is available with `bdops flink job start JOB "
                "--dry-run`.",
            )
        return applications

    def _query_yarn(self, which: str = UNFINISHED) -> list[Application]:
        errors = {}
        for instance in self._resourcemanagers:
            try:
                applications = applications_of(instance, self.settings, request_timeout(PROBE_TIMEOUT_S), which)
            except Unreachable as e:
                errors[instance.host.name] = describe_error(e)
                continue
            self._resourcemanagers = [instance, *(other for other in self._resourcemanagers if other is not instance)]
            return applications
        raise Unreachable(describe_yarn_errors(errors), where=self.deployment.name)

    @contextmanager
    def _first(self, applications: Sequence[Application], timeout_s: float) -> Iterator[Rest]:
        error: BdopsError = Unreachable("no Flink application is running on YARN", where=self.deployment.name)
        for app in applications:
            error = Unreachable(app.waits or NO_ADDRESS, where=app.name)
            # Try the last working URL first, so that a firewalled port times out only once.
            for url in sorted(app.urls, key=lambda url: url != self._answered):
                way = partial(connect, url, self.settings, self._resourcemanagers)
                try:
                    with way(timeout_s=request_timeout(PROBE_TIMEOUT_S)) as rest:
                        self.version = version_of(rest.get("/config").get("flink-version"))
                except Unreachable as e:
                    error = e
                    continue
                self._answered = url
                with way(timeout_s=timeout_s) as rest:
                    yield rest
                return
        raise error
