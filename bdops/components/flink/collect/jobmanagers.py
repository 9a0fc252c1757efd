"""Queries each JobManager about itself."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from bdops.collect.parallel import describe_error, read_all
from bdops.components.flink.client.rest import NoLeader, Rest
from bdops.components.flink.collect import parse
from bdops.components.flink.state import NO_LEADER, JobManager
from bdops.core.model import Deployment, Instance
from bdops.errors import BdopsError
from bdops.transport.http_errors import HttpFailed


def instances_with_role(deployment: Deployment, role: str) -> list[Instance]:
    return [instance for instance in deployment.instances if role in instance.roles]


def read_jobmanager(name: str, connect: Callable[[], Rest]) -> JobManager:
    """Query one JobManager. One that reports a leader election counts as responding."""
    try:
        with connect() as rest:
            config = rest.get("/config")
            setup = parse.setup(rest.get("/jobmanager/config"), config.get("features", {}))
            return JobManager(name=name, version=config["flink-version"], setup=setup)
    except BdopsError as e:
        if isinstance(e, NoLeader):
            return JobManager(name=name, error=NO_LEADER)
        return JobManager(name=name, answers=False if _is_down(e) else None, error=describe_error(e))


def _is_down(error: BdopsError) -> bool:
    """Whether the error shows that the server is down, unlike a wrong password, port, certificate or DNS entry."""
    return isinstance(error, HttpFailed) and not error.may_be_local


def read_jobmanagers(instances: Sequence[Instance], *, timeout_s: float) -> tuple[JobManager, ...]:
    tasks = {i.name: partial(read_jobmanager, i.name, partial(Rest.of, i, timeout_s=timeout_s)) for i in instances}
    results = read_all(tasks, timeout_s=timeout_s)
    return tuple(
        results.values.get(name)
        or JobManager(name=name, answers=False if name in results.late else None, error=results.unread[name])
        for name in tasks
    )
