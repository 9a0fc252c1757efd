"""Reading the hosts of a cluster: one SSH command each, so many at once."""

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

# Of the time for all, what one host may take: its own reason then comes before the deadline of all.
_SHARE = 0.95
NOT_ASKED = "SSH_NOT_ASKED"
"""The error code of a host whose turn did not come: nothing is known of it, and it is not to blame."""


def read_state(cluster: Cluster, *, timeout_s: float, readings: frozenset[str] | None = None) -> HostState:
    """All hosts of the cluster as they are now, each with `timeout_s`; back by that and `turns_s`.

    Takes a Cluster where other components take a Deployment: hosts belong to no component. `readings` is of
    no use here: one command a host tells everything. `serving` is left None for the caller to fill in. Hosts that take
    no logins are none of these.
    """
    cluster = replace(cluster, hosts=tuple(h for h in cluster.hosts if not h.ssh.none))
    instances = instances_by_host(cluster)
    directories = {h.name: data_dirs(instances.get(h.name, ())) for h in cluster.hosts}
    services = {h.name: services_of(instances.get(h.name, ())) for h in cluster.hosts}
    waiting_s = queue_time_s(len(cluster.hosts), timeout_s)
    last_turn = time.monotonic() + waiting_s
    with SshPool(cluster.hosts) as pool:

        def read(host: Host) -> ObservedHost:
            if waiting_s and time.monotonic() > last_turn:
                why = f"not asked: the hosts before it took {format_duration(waiting_s)}"
                return ObservedHost(name=host.name, error=why, error_code=NOT_ASKED, hint="give more: --timeout 30s")
            try:
                own_s = timeout_s * _SHARE
                return read_host(pool, host, directories[host.name], services[host.name], timeout_s=own_s)
            finally:
                pool.release(host)

        tasks = {h.name: partial(read, h) for h in cluster.hosts}
        answers = read_all(tasks, timeout_s=waiting_s + timeout_s, at_once=MAX_CONNECTS)
    hosts = tuple(
        answers.values.get(h.name) or ObservedHost(name=h.name, error=answers.unread[h.name], error_code="SSH_TIMEOUT")
        for h in cluster.hosts
    )
    return HostState(
        cluster=cluster.name,
        taken_at=datetime.now(UTC),
        unread={f"hosts/{h.name}": h.error for h in hosts if h.error},
        expected=tuple(
            ExpectedHost(
                name=h.name,
                address=h.address,
                rack=h.rack,
                data_dirs=directories[h.name],
                services=tuple(services[h.name]),
                instance_dirs={
                    i.name: data_dirs([i]) for i in instances.get(h.name, ()) if getattr(i.settings, "data_dirs", ())
                },
            )
            for h in cluster.hosts
        ),
        hosts=hosts,
    )


def instances_by_host(cluster: Cluster) -> Mapping[str, Sequence[Instance]]:
    """What runs on each host, by the host's name."""
    found: dict[str, list[Instance]] = {}
    for deployment in cluster.deployments:
        for instance in deployment.instances:
            found.setdefault(instance.host.name, []).append(instance)
    return found


def data_dirs(instances: Sequence[Instance]) -> tuple[str, ...]:
    """The data and log directories of a host's instances, without doubles."""
    found: dict[str, None] = {}
    for instance in instances:
        found |= dict.fromkeys(getattr(instance.settings, "data_dirs", ()))
        if log_dir := getattr(instance.settings, "log_dir", None):
            found[log_dir] = None
    return tuple(found)


def services_of(instances: Sequence[Instance]) -> Mapping[str, Service]:
    """The services of a host's instances, by instance; without those that the inventory names no service for."""
    return {i.name: i.service for i in instances if i.service is not None}


def read_host(
    pool: SshPool, host: Host, directories: tuple[str, ...], services: Mapping[str, Service], *, timeout_s: float
) -> ObservedHost:
    """One host. What goes wrong on the way is in the answer.

    A script that is cut off by the deadline has told something all the same: the host is reached, and what
    comes last, the service managers, is unknown.
    """
    questions = status_queries(services)
    try:
        try:
            done = pool.run(host, ["sh"], stdin=host_script(directories, questions).encode(), timeout_s=timeout_s)
        except CommandTimeout as e:
            if "@clock" not in e.partial.stdout:
                raise
            done = e.partial
        if "@clock" not in done.stdout:
            said = (done.stderr or done.stdout).strip().splitlines()
            raise OperationFailed(
                f"the host's shell did not run our script (exit {done.exit_status}): {said[-1] if said else 'silent'}",
                where=host.address,
                code="SSH_SHELL",
            )
    except BdopsError as e:
        where = f" ({e.where})" if e.where else ""
        waited = isinstance(e, PhaseTimeout) and e.phase.startswith("waiting")
        code = NOT_ASKED if waited else e.code
        return ObservedHost(name=host.name, error=f"{e.message}{where}", error_code=code, hint=e.hint)
    answer = parse_answer(done.stdout, directories, questions)
    offset_s, error_s = _clock(done, answer)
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


def _clock(done: Completed, answer: HostAnswer) -> tuple[float | None, float | None]:
    """The host's clock against the middle of the round trip, and half the round trip as what that may be wrong by."""
    if answer.clock_s is None or done.answered_at is None:
        return None, None
    middle = (done.sent_at + done.answered_at) / 2
    half = max(0.0, done.answered_at - done.sent_at) / 2
    return answer.clock_s - middle, half + answer.clock_resolution_s
