"""Plans the maintenance of one host: check all gates, stop everything, run a command, start everything."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from graphlib import TopologicalSorter
from typing import Any

from bdops.core.model import Cluster, Deployment
from bdops.core.plan import GATE, Target
from bdops.jobs.planning import Part, Targets
from bdops.plugin.driver import Driver


def on_host(cluster: Cluster, host: str, depends_on: Callable[[str], Collection[str]]) -> list[Deployment]:
    """Return the deployments on a host in stop order, with dependencies last.

    `depends_on` returns the components that a component needs.
    """
    local = {d.component: d for d in cluster.deployments if any(i.host.name == host for i in d.instances)}
    # Follow dependencies through other hosts too: a component that needs HDFS also needs its ZooKeeper.
    names = list(local)
    for name in names:
        names += [needed for needed in depends_on(name) if needed not in names]
    order = TopologicalSorter({name: depends_on(name) for name in names}).static_order()
    return [local[name] for name in reversed([*order]) if name in local]


def maintenance(
    drivers: Mapping[str, Driver[Any]], deployments: Sequence[Deployment], host: str, argv: Sequence[str]
) -> list[Part]:
    """Return the parts of the plan. `deployments` are in stop order, and an empty `argv` runs no command."""
    parts = stops(drivers, deployments, host)
    if argv:
        parts.append(
            Part(
                component="host",
                driver=drivers["host"],
                instances=(),
                names=(),
                targets=lambda driver, state, names: [driver.command(host, argv)],  # type: ignore[attr-defined]
            )
        )
    return parts + starts(drivers, deployments, host)


def stops(drivers: Mapping[str, Driver[Any]], deployments: Sequence[Deployment], host: str) -> list[Part]:
    """Return the gates of all deployments, followed by their stops. An engine's stop begins with its drain."""
    gates = [_part(drivers, d, host, _gate_targets(d.name)) for d in deployments]
    return gates + [_part(drivers, d, host, _service_targets("stop"), "stop") for d in deployments]


def starts(drivers: Mapping[str, Driver[Any]], deployments: Sequence[Deployment], host: str) -> list[Part]:
    """Return the starts of all deployments, in reverse stop order."""
    return [_part(drivers, d, host, _service_targets("start"), "start") for d in reversed(deployments)]


def _part(
    drivers: Mapping[str, Driver[Any]], deployment: Deployment, host: str, targets: Targets, verb: str = ""
) -> Part:
    return Part(
        component=deployment.component,
        driver=drivers[deployment.component],
        instances=deployment.instances,
        names=tuple(i.name for i in deployment.instances if i.host.name == host),
        targets=targets,
        verb=verb,
        together=verb == "stop",
    )


def _gate_targets(deployment: str) -> Targets:
    def targets(driver: Driver[Any], state: Any, names: Collection[str]) -> Sequence[Target]:
        return [Target(name=f"gate of {deployment}", acts=(GATE,), role="gate", args={"instances": sorted(names)})]

    return targets


def _service_targets(verb: str) -> Targets:
    return lambda driver, state, names: driver.targets(state, names, verb)
