"""Reads the planned work in a cluster's lease, so that `check` knows of jobs on other machines. Nothing is written."""

from __future__ import annotations

import time
from collections.abc import Collection
from contextlib import closing
from functools import partial

from bdops.checks.planned_work import PlannedWork
from bdops.collect.parallel import read_all
from bdops.core.model import Cluster, Deployment, Host
from bdops.core.quorum import majority
from bdops.errors import StateUnknown
from bdops.jobs.lease import lease_file, lease_hosts
from bdops.plugin.job_marker import LeaseOwner
from bdops.registry import component
from bdops.transport.ssh.pool import SshPool

# The lease is replaced atomically, so this needs no lock. Another user's directory is an error, not a free lease.
_READ = """\
[ ! -e "$1" ] || [ -x "$1" ] || exit 9
echo "@lease $(date +%s)"
[ ! -e "$1/$2" ] || cat "$1/$2" || [ ! -e "$1/$2" ]
"""


def published_work(cluster: Cluster, components: Collection[str], *, timeout_s: float) -> tuple[PlannedWork, ...]:
    """Return the work of the job that holds the lease. A lease that cannot be read explains nothing.

    If too few hosts respond, the job markers of `components` are read too.
    """
    began = time.monotonic()
    # Without any service, the inventory may not be meant for SSH at all.
    has_services = any(instance.service for d in cluster.deployments for instance in d.instances)
    hosts = lease_hosts(cluster.hosts) if has_services else []
    needed = majority(len(hosts) or 1)
    with SshPool(cluster.hosts) as pool:
        tasks = {host.name: partial(read_on_host, pool, host, cluster.name, timeout_s) for host in hosts}
        owners = list(read_all(tasks, timeout_s=timeout_s, enough=needed).values.values())
        if len(owners) < needed:
            tasks = {d.name: partial(_read_marker, pool, d) for d in cluster.deployments if d.component in components}
            left_s = max(timeout_s - (time.monotonic() - began), timeout_s / 2)
            owners += read_all(tasks, timeout_s=left_s).values.values()
    return tuple(dict.fromkeys(work for owner in owners if owner for work in owner.work))


def read_on_host(pool: SshPool, host: Host, cluster: str, timeout_s: float) -> LeaseOwner | None:
    """Return the owner of an unexpired lease on one host. Raises BdopsError, or ValueError for a damaged file."""
    done = pool.run(host, ("sh", "-c", _READ, "bdops-lease", host.work_dir, lease_file(cluster)), timeout_s=timeout_s)
    if done.exit_status != 0:
        raise StateUnknown("the lease cannot be read", where=host.name, code="LEASE_FILE")
    now, *lines = done.stdout.partition("@lease ")[2].splitlines()
    return LeaseOwner.parse(lines[-1]) if lines and int(lines[0]) > int(now) else None


def _read_marker(pool: SshPool, deployment: Deployment) -> LeaseOwner | None:
    factory = component(deployment.component).driver
    if factory is None:
        return None
    with closing(factory(deployment, pool)) as driver:
        marker = driver.job_marker()
        return marker.holder() if marker else None
