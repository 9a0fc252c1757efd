"""Reads Flink on YARN, where each application of the type "Apache Flink" is a JobManager."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from functools import partial
from typing import Any
from urllib.parse import quote, urlsplit

from bdops.collect.parallel import describe_error, read_all
from bdops.components.flink.client.rest import Rest
from bdops.components.flink.collect.jobmanagers import instances_with_role, read_jobmanager
from bdops.components.flink.collect.jobs import overview, stuck_results, with_details
from bdops.components.flink.collect.parse import shorten
from bdops.components.flink.settings import RESOURCEMANAGER, Settings
from bdops.components.flink.state import FlinkState, Job, JobManager
from bdops.core.model import Deployment, Instance, Tls
from bdops.core.timeouts import request_timeout
from bdops.errors import BdopsError

APPLICATIONS = "/ws/v1/cluster/apps?applicationTypes=Apache%20Flink"
UNFINISHED, ENDED = "states=NEW,NEW_SAVING,SUBMITTED,ACCEPTED,RUNNING", "states=FINISHED,FAILED,KILLED"
NO_ADDRESS = "YARN does not report its address. Check that `yarn_user` or the Kerberos principal may view it"
AT_ONCE = 16
OWN_PORT_S, OWN_PORT_FOR_GATES_S = 2.0, 5.0
"""Firewalls often drop packets to container ports, so bdops soon falls back to YARN's proxy."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Application:
    """`name` includes YARN's ID. `own` and `proxy` are the JobManager's URLs, and `waits` says why it has none."""

    name: str
    own: str | None = None
    proxy: str | None = None
    waits: str | None = None

    @property
    def urls(self) -> tuple[str, ...]:
        return tuple(filter(None, (self.own, self.proxy)))


def applications(response: Mapping[str, Any], pattern: str, scheme: str) -> Iterator[Application]:
    """Return the applications in a response whose name matches `pattern`. `scheme` is for their own ports."""
    for app in (response["apps"] or {}).get("app", ()):
        if not fnmatchcase(app["name"], pattern):
            continue
        name = f"{app['name']} ({app['id']})"
        if app["state"] != "RUNNING":
            why = shorten(" ".join((app.get("diagnostics") or "no reason given").split()))
            yield Application(name=name, waits=f"it waits in YARN: {why}")
            continue
        own = app.get("amRPCAddress") or ""  # Flink registers its REST port there
        has_port = own.rpartition(":")[2].isdigit()
        yield Application(name=name, own=f"{scheme}://{own}" if has_port else None, proxy=app.get("trackingUrl"))


def applications_of(
    resourcemanager: Instance, settings: Settings, timeout_s: float, which: str = UNFINISHED
) -> list[Application]:
    """Raises BdopsError, also for a standby, which responds with a redirect."""
    with Rest.of(resourcemanager, timeout_s=timeout_s) as rest:
        response = rest.get(f"{APPLICATIONS}&{which}&user.name={quote(settings.yarn_user)}")
    return list(applications(response, settings.applications, "https" if settings.tls else "http"))


def read_applications(
    deployment: Deployment, state: FlinkState, *, until: float, gates: bool, pressure: bool
) -> FlinkState:
    """Add the JobManagers and jobs of all applications to the state. TaskManagers are not read on YARN.

    `gates` adds what only safety checks need, and `pressure` the backpressure.
    """
    settings: Settings = deployment.settings
    resourcemanagers = instances_with_role(deployment, RESOURCEMANAGER)
    listing = _query_yarn(resourcemanagers, settings, (until - time.monotonic()) / 3)
    if isinstance(listing, str):
        return replace(state, unread=dict.fromkeys(("jobmanagers", "jobs", "stuck_results"), listing))
    ask = partial(_read, settings, resourcemanagers, until=until - 0.2, gates=gates, pressure=pressure)
    read = read_all(
        {app.name: partial(ask, app) for app in listing}, timeout_s=until - time.monotonic(), at_once=AT_ONCE
    )
    reports = [
        read.values.get(app.name)
        or _ApplicationReport(JobManager(name=app.name, answers=None, error=read.unread[app.name]))
        for app in listing
    ]
    return replace(
        state,
        jobmanagers=tuple(report.jobmanager for report in reports),
        jobs=tuple(job for report in reports for job in report.jobs or ()),
        stuck_results=tuple(id for report in reports for id in report.stuck_results),
        unread={
            f"jobs/{report.jobmanager.name}": report.jobmanager.error or "" for report in reports if report.jobs is None
        },
    )


@dataclass(frozen=True, slots=True)
class _ApplicationReport:
    jobmanager: JobManager
    jobs: tuple[Job, ...] | None = None
    stuck_results: tuple[str, ...] = ()


def _query_yarn(instances: Sequence[Instance], settings: Settings, timeout_s: float) -> list[Application] | str:
    """Return the applications, or the error if no ResourceManager lists them."""
    tasks = {i.host.name: partial(applications_of, i, settings, timeout_s) for i in instances}
    results = read_all(tasks, timeout_s=timeout_s)
    return next(iter(results.values.values()), describe_yarn_errors(results.unread))


def describe_yarn_errors(errors: Mapping[str, str]) -> str:
    return "no ResourceManager lists its applications: " + "; ".join(f"{host}: {why}" for host, why in errors.items())


def _read(
    settings: Settings,
    resourcemanagers: Sequence[Instance],
    app: Application,
    *,
    until: float,
    gates: bool,
    pressure: bool,
) -> _ApplicationReport:
    if app.waits:
        return _ApplicationReport(JobManager(name=app.name, answers=False, error=app.waits), ())
    jobmanager = JobManager(name=app.name, answers=None, error=NO_ADDRESS)
    shut = None if app.own else NO_ADDRESS
    for url in app.urls:
        way = partial(connect, url, settings, resourcemanagers, until=until)
        patience_s = until - time.monotonic()
        if url != app.urls[-1]:
            patience_s = min(patience_s / 3, request_timeout(OWN_PORT_FOR_GATES_S) if gates else OWN_PORT_S)
        jobmanager = read_jobmanager(app.name, partial(way, timeout_s=patience_s))
        if jobmanager.setup is None:
            if jobmanager.answers:  # It reports a leader election.
                break
            shut = jobmanager.error
            continue
        restarts = jobmanager.setup.restarts if gates else None
        try:
            with way(timeout_s=until - time.monotonic()) as rest:
                stuck = stuck_results(rest, jobmanager.setup)
                jobs = with_details(rest, *overview(rest), until=until, restarts=restarts, pressure=pressure)
        except BdopsError as e:
            return _ApplicationReport(replace(jobmanager, error=describe_error(e)))
        return _ApplicationReport(
            replace(jobmanager, port_shut=shut), tuple(replace(job, jobmanager=app.name) for job in jobs), stuck
        )
    # YARN reports it as running, so this machine may just be unable to reach it.
    return _ApplicationReport(replace(jobmanager, answers=jobmanager.answers or None))


def connect(
    url: str, settings: Settings, resourcemanagers: Sequence[Instance], *, timeout_s: float, until: float | None = None
) -> Rest:
    """Send the password only to a ResourceManager, because anyone may submit an application with any address."""
    to = urlsplit(url)
    host, secure = to.hostname or "", to.scheme == "https"
    known = next((i for i in resourcemanagers if host in (i.host.name, i.host.address, i.settings.server_name)), None)
    if known and to.port == known.settings.rest_port:
        host, settings = known.host.address, known.settings
    else:
        settings = replace(settings, user=None, password=None, server_name=None)
    settings = replace(settings, tls=(settings.tls or Tls()) if secure else None)
    return Rest(host, to.port or (443 if secure else 80), settings, timeout_s=timeout_s, until=until, path=to.path)
