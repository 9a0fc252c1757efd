"""Reads the hosts of a cluster in parallel, with one SSH command each."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial

from bdops.collect.parallel import read_all
from bdops.components.host.collect.script import HostAnswer, host_script, parse_answer
from bdops.components.host.state import ExpectedHost, HostState, ObservedHost
from bdops.core.model import Cluster, Host, Instance, Service
from bdops.core.units import format_duration
from bdops.errors import BdopsError, OperationFailed
from bdops.transport.services.managers import status_queries
from bdops.transport.ssh.pool import MAX_CONNECTS, CommandTimeout, Completed, PhaseTimeout, SshPool, queue_time_s

# A host gets this share of the timeout, so that its own error arrives before the overall deadline.
_TIMEOUT_SHARE = 0.95
NOT_ASKED = "SSH_NOT_ASKED"
"""The error code of a host that was still queued at the deadline. Its state is unknown."""


def read_state(cluster: Cluster, *, timeout_s: float, readings: frozenset[str] | None = None) -> HostState:
    """Read all hosts that allow SSH, within `timeout_s` each plus the time in the queue.

    `readings` is ignored, because one command reads everything. The caller fills in `serving`.
    """
    cluster = replace(cluster, hosts=tuple(host for host in cluster.hosts if not host.ssh.none))
    instances = instances_by_host(cluster)
    directories = {host.name: data_dirs(instances.get(host.name, ())) for host in cluster.hosts}
    services = {host.name: configured_services(instances.get(host.name, ())) for host in cluster.hosts}
    waiting_s = queue_time_s(len(cluster.hosts), timeout_s)
    last_turn = time.monotonic() + waiting_s
    with SshPool(cluster.hosts) as pool:

        def read(host: Host) -> ObservedHost:
            if waiting_s and time.monotonic() > last_turn:
                error = f"not queried, because the preceding hosts took {format_duration(waiting_s)}"
                return ObservedHost(
                    name=host.name, error=error, error_code=NOT_ASKED, hint="Try a longer --timeout 30s."
                )
            try:
                own_s = timeout_s * _TIMEOUT_SHARE
                return read_host(pool, host, directories[host.name], services[host.name], timeout_s=own_s)
            finally:
                pool.release(host)

        tasks = {host.name: partial(read, host) for host in cluster.hosts}
        answers = read_all(tasks, timeout_s=waiting_s + timeout_s, at_once=MAX_CONNECTS)
    hosts = tuple(
        answers.values.get(host.name)
        or ObservedHost(name=host.name, error=answers.unread[host.name], error_code="SSH_TIMEOUT")
        for host in cluster.hosts
    )
    return HostState(
        cluster=cluster.name,
        taken_at=datetime.now(UTC),
        unread={f"hosts/{host.name}": host.error for host in hosts if host.error},
        expected=tuple(
            ExpectedHost(
                name=host.name,
                address=host.address,
                rack=host.rack,
                data_dirs=directories[host.name],
                services=tuple(services[host.name]),
                instance_dirs={
                    instance.name: data_dirs([instance])
                    for instance in instances.get(host.name, ())
                    if getattr(instance.settings, "data_dirs", ())
                },
            )
            for host in cluster.hosts
        ),
        hosts=hosts,
    )


def instances_by_host(cluster: Cluster) -> Mapping[str, Sequence[Instance]]:
    """Return the instances on each host, by host name."""
    by_host: dict[str, list[Instance]] = {}
    for deployment in cluster.deployments:
        for instance in deployment.instances:
            by_host.setdefault(instance.host.name, []).append(instance)
    return by_host


def data_dirs(instances: Sequence[Instance]) -> tuple[str, ...]:
    """Return the distinct data and log directories of these instances."""
    directories: dict[str, None] = {}
    for instance in instances:
        directories |= dict.fromkeys(getattr(instance.settings, "data_dirs", ()))
        if log_dir := getattr(instance.settings, "log_dir", None):
            directories[log_dir] = None
    return tuple(directories)


def configured_services(instances: Sequence[Instance]) -> Mapping[str, Service]:
    """Return the service of each instance that has one on its host."""
    return {i.name: i.service for i in instances if i.service and not i.service.runs_here}


def read_host(
    pool: SshPool, host: Host, directories: tuple[str, ...], services: Mapping[str, Service], *, timeout_s: float
) -> ObservedHost:
    """Read one host, and return any error in the result.

    If the deadline interrupts the script, its output so far is used, and the services are unknown.
    """
    queries = status_queries(services)
    try:
        try:
            result = pool.run(host, ["sh"], stdin=host_script(directories, queries).encode(), timeout_s=timeout_s)
        except CommandTimeout as e:
            if "@clock" not in e.partial.stdout:
                raise
            result = e.partial
        if "@clock" not in result.stdout:
            output = (result.stderr or result.stdout).strip().splitlines()
            raise OperationFailed(
                f"the host's shell did not run the script (exit {result.exit_status}): "
                f"{output[-1] if output else 'no output'}",
                where=host.address,
                code="SSH_SHELL",
            )
    except BdopsError as e:
        where = f" ({e.where})" if e.where else ""
        waited = isinstance(e, PhaseTimeout) and e.phase.startswith("waiting")
        code = NOT_ASKED if waited else e.code
        return ObservedHost(name=host.name, error=f"{e.message}{where}", error_code=code, hint=e.hint)
    answer = parse_answer(result.stdout, directories, queries)
    offset_s, error_s = _clock_offset(result, answer)
    return ObservedHost(
        name=host.name,
        clock_offset_s=offset_s,
        clock_error_s=error_s,
        memory_bytes=answer.memory_bytes,
        heaps=answer.heaps,
        load=answer.load,
        **answer.waits,
        java_bytes=answer.java_bytes,
        swapped_bytes=answer.swapped_bytes,
        data_dirs=answer.data_dirs,
        services=answer.services,
    )


def _clock_offset(result: Completed, answer: HostAnswer) -> tuple[float | None, float | None]:
    """Return the host's clock offset at the middle of the round trip, and the uncertainty of that offset."""
    if answer.clock_s is None or result.answered_at is None:
        return None, None
    middle = (result.sent_at + result.answered_at) / 2
    half = max(0.0, result.answered_at - result.sent_at) / 2
    return answer.clock_s - middle, half + answer.clock_resolution_s
