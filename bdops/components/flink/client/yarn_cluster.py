"""Flink on YARN as acts use it. YARN is asked for a JobManager's address each time: a new attempt has another."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from dataclasses import replace
from datetime import datetime
from functools import partial

from bdops.collect.parallel import describe_error, read_all
from bdops.components.flink.client.cluster import ASK_S, PROBE_S, ApplicationEnded, FlinkCluster, version_of
from bdops.components.flink.client.rest import Rest
from bdops.components.flink.collect import parse
from bdops.components.flink.collect.jobmanagers import playing
from bdops.components.flink.collect.jobs import overview
from bdops.components.flink.collect.yarn import (
    AT_ONCE,
    ENDED,
    NO_ADDRESS,
    UNFINISHED,
    Application,
    applications_of,
    connect,
    nobody_tells,
)
from bdops.components.flink.settings import RESOURCEMANAGER
from bdops.components.flink.state import Job
from bdops.core.model import Deployment
from bdops.core.timeouts import request_timeout
from bdops.errors import BdopsError, Unreachable


def cluster_of(deployment: Deployment) -> FlinkCluster:
    on_yarn = len(playing(deployment, RESOURCEMANAGER)) == len(deployment.instances) > 0
    return YarnCluster(deployment) if on_yarn else FlinkCluster(deployment)


class YarnCluster(FlinkCluster):
    """All applications, or with `application` one: its name with YARN's id, as the state has it.

    Of all, `jobs` are those of each, and other questions go to any that answers.
    """

    def __init__(self, deployment: Deployment, application: str | None = None) -> None:
        super().__init__(deployment)
        self._application = application
        self._resourcemanagers = playing(deployment, RESOURCEMANAGER)
        self._parts: dict[str | None, FlinkCluster] = {application: self}
        self._answered: str | None = None

    def at(self, application: str | None) -> FlinkCluster:
        return self._parts.setdefault(application, YarnCluster(self.deployment, application))

    def come_and_gone(self, since: datetime) -> list[str]:
        return [app.name for app in self._ask_yarn(f"{ENDED}&startedTimeBegin={since.timestamp() * 1000:.0f}")]

    @contextmanager
    def rest(self, timeout_s: float = ASK_S) -> Iterator[Rest]:
        """By its own port alone: YARN's proxy lets no POST through."""
        with self._first([replace(app, proxy=None) for app in self._applications()], timeout_s) as rest:
            yield rest

    def reading(self) -> AbstractContextManager[Rest]:
        return self._first(self._applications(), request_timeout(ASK_S))

    def each(self) -> Sequence[Callable[[], AbstractContextManager[Rest]]]:
        return [self.rest]

    def jobs(self) -> tuple[Job, ...]:
        """Raises Unreachable when one application does not tell its jobs: any job may run there."""
        asked = {app.name: partial(self._jobs_of, app) for app in self._applications()}
        found = read_all(asked, timeout_s=2 * request_timeout(ASK_S), at_once=AT_ONCE)
        for name, why in found.unread.items():
            raise Unreachable(f"the jobs of {name} are not known: {why}", hint="`bdops flink status` shows how it is")
        return tuple(job for name in asked for job in found.values[name])

    def _jobs_of(self, app: Application) -> list[Job]:
        with self._first([app], request_timeout(ASK_S)) as rest:
            jobs = overview(rest)[0]
            if not jobs and parse.setup(rest.get("/jobmanager/config"), {}).dedicated:
                raise Unreachable("it has not submitted its job yet")
        return [replace(job, jobmanager=app.name) for job in jobs]

    def _applications(self) -> list[Application]:
        """Raises ApplicationEnded when the one that is meant is not among them."""
        found = [app for app in self._ask_yarn() if self._application in (None, app.name)]
        if self._application and not found:
            raise ApplicationEnded(
                f"{self._application} has ended, and its jobs with it",
                where=self.deployment.name,
                hint="`bdops jobs abort`. `bdops flink job start JOB --dry-run` says what state there is",
            )
        return found

    def _ask_yarn(self, which: str = UNFINISHED) -> list[Application]:
        errors = {}
        for instance in self._resourcemanagers:
            try:
                found = applications_of(instance, self.settings, request_timeout(PROBE_S), which)
            except Unreachable as e:
                errors[instance.host.name] = describe_error(e)
                continue
            self._resourcemanagers = [instance, *(other for other in self._resourcemanagers if other is not instance)]
            return found
        raise Unreachable(nobody_tells(errors), where=self.deployment.name)

    @contextmanager
    def _first(self, applications: Sequence[Application], timeout_s: float) -> Iterator[Rest]:
        error: BdopsError = Unreachable("no Flink application runs on YARN", where=self.deployment.name)
        for app in applications:
            error = Unreachable(app.waits or NO_ADDRESS, where=app.name)
            # A port that a firewall hides costs its time once.
            for url in sorted(app.urls, key=lambda url: url != self._answered):
                way = partial(connect, url, self.settings, self._resourcemanagers)
                try:
                    with way(timeout_s=request_timeout(PROBE_S)) as rest:
                        self.version = version_of(rest.get("/config").get("flink-version"))
                except Unreachable as e:
                    error = e
                    continue
                self._answered = url
                with way(timeout_s=timeout_s) as rest:
                    yield rest
                return
        raise error
