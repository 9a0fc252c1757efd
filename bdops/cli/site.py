"""Opens a cluster for a job: its drivers and its SSH connections."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from functools import partial
from types import MappingProxyType
from typing import TYPE_CHECKING, Any

from bdops.core.timeouts import using_timeout
from bdops.errors import UsageError
from bdops.jobs.launch import Site
from bdops.jobs.lease import lease_hosts
from bdops.jobs.planning import READ_TIMEOUT_S
from bdops.registry import READ_ONLY, component
from bdops.transport.ssh.pool import SshPool

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.core.model import Cluster, Deployment
    from bdops.plugin.driver import AccessFile, Driver

    DriverFactory = Callable[[Session, Cluster], Driver[Any]]


@contextmanager
def open_site(
    session: Session, cluster: str, components: Sequence[str], more: Mapping[str, DriverFactory] = MappingProxyType({})
) -> Iterator[Site]:
    """Open the drivers of some components of a cluster, and close them on exit. Read-only components have none.

    `more` has the factories of drivers that belong to no component. Raises UsageError for an unknown component.
    """
    target = _find_cluster(session, cluster, [name for name in components if name != "host" and name not in more])
    components = [name for name in components if name not in READ_ONLY]
    timeout_s = _job_timeout_s(session)
    with ExitStack() as stack:
        stack.enter_context(using_timeout(timeout_s))
        pool = stack.enter_context(SshPool(target.hosts, min_timeout_s=timeout_s or 0.0))
        open_driver = partial(_open_driver, stack, target, pool)
        drivers = {name: more[name](session, target) if name in more else open_driver(name) for name in components}
        keepers: tuple[Driver[Any], ...] = ()
        # A playbook may be read-only, so it writes job markers only if no host can store its lease.
        if any(name in more for name in components) and not lease_hosts(target.hosts):
            keepers = tuple(open_driver(d.component) for d in target.deployments if d.component not in READ_ONLY)
        yield Site(cluster=target, drivers=drivers, pool=pool, alone=session.alone, keepers=keepers)


def _find_cluster(session: Session, name: str, components: Sequence[str]) -> Cluster:
    hint = "List the clusters and their components with `bdops inventory show`."
    cluster = next((c for c in session.inventory().clusters if c.name == name), None)
    if cluster is None:
        raise UsageError(f"the inventory has no cluster {name}", hint=hint)
    deployed = {deployment.component for deployment in cluster.deployments}
    if missing := [name for name in components if name not in deployed]:
        raise UsageError(f"cluster {cluster.name} has no {', '.join(missing)}", hint=hint)
    return cluster


def _job_timeout_s(session: Session) -> float | None:
    """A timeout from the config file is meant for checks, so it may extend a job's timeouts but not shorten them."""
    return session.timeout_s if "timeout_s" in session.given or session.timeout_s > READ_TIMEOUT_S else None


def _open_driver(stack: ExitStack, cluster: Cluster, pool: SshPool, name: str) -> Driver[Any]:
    factory = component(name).driver
    if factory is None:
        hint = "Give its COMPONENT a `driver`, or list it in READ_ONLY. See `bdops docs adding-a-component`."
        raise UsageError(f"{name} has no driver", hint=hint)
    target: Any = cluster if name == "host" else next(d for d in cluster.deployments if d.component == name)
    driver = factory(target, pool)
    stack.callback(driver.close)
    driver.neighbours = [d for d in cluster.deployments if d.component != name]
    driver.set_access_file_reader(partial(_access_files, driver.neighbours))
    return driver


def _access_files(deployments: Sequence[Deployment], timeout_s: float) -> list[AccessFile]:
    return [file for d in deployments if (fetch := component(d.component).kept_files) for file in fetch(d, timeout_s)]
