"""A cluster as a job sees it: its actors and the connections to its hosts."""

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
from bdops.transport.ssh.pool import SshPool

if TYPE_CHECKING:
    from bdops.cli.session import Session
    from bdops.core.model import Cluster, Deployment
    from bdops.plugin.driver import AccessFile, Driver

    MakeActor = Callable[[Session, Cluster], Driver[Any]]


@contextmanager
def open_site(
    session: Session, cluster: str, components: Sequence[str], more: Mapping[str, MakeActor] = MappingProxyType({})
) -> Iterator[Site]:
    """The cluster with the actors of some of its components, and the connections; all closed at the end.

    `more` makes the actors of what is no component; one that bdops only looks at has none.
    Raises UsageError when the inventory does not have a component.
    """
    from bdops.registry import READ_ONLY
    from bdops.registry import component as component_of

    found = next((c for c in session.inventory().clusters if c.name == cluster), None)
    if found is None:
        raise UsageError(f"the inventory has no cluster {cluster}", hint="bdops inventory show")
    deployments = {d.component: d for d in found.deployments}
    if missing := [name for name in components if name not in deployments and name != "host" and name not in more]:
        raise UsageError(f"cluster {cluster} has no {', '.join(missing)}", hint="bdops inventory show")
    components = [name for name in components if name not in READ_ONLY]
    with ExitStack() as stack:
        given_s = session.timeout_s if "timeout_s" in session.given else None
        # A timeout from the config file is meant for checks: it extends a job's deadlines, and shortens none.
        timeout_s = given_s or (session.timeout_s if session.timeout_s > READ_TIMEOUT_S else None)
        stack.enter_context(using_timeout(timeout_s))
        pool = stack.enter_context(SshPool(found.hosts, min_timeout_s=timeout_s or 0.0))

        def actor(name: str) -> Driver[Any]:
            make = component_of(name).driver
            if make is None:
                hint = "give its COMPONENT an `actor`, or name it in READ_ONLY: docs/adding-a-component.md"
                raise UsageError(f"{name} has no actor", hint=hint)
            target: Any = found if name == "host" else deployments[name]
            made = make(target, pool)
            stack.callback(made.close)
            made.neighbours = [d for d in found.deployments if d.component != name]
            made.set_access_file_reader(partial(_kept_files, made.neighbours))
            return made

        actors = {name: more[name](session, found) if name in more else actor(name) for name in components}
        # A playbook may only look, and leaves no trace in the systems unless no host can keep its lease.
        everybody = any(name in more for name in components) and not lease_hosts(found.hosts)
        keepers = tuple(actor(name) for name in deployments if name not in READ_ONLY) if everybody else ()
        yield Site(cluster=found, drivers=actors, pool=pool, alone=session.alone, keepers=keepers)


def _kept_files(deployments: Sequence[Deployment], timeout_s: float) -> list[AccessFile]:
    from bdops.registry import component

    return [file for d in deployments if (ask := component(d.component).kept_files) for file in ask(d, timeout_s)]
