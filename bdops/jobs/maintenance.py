"""What a maintenance of one host consists of: all gates are asked, all stops, a command runs, all starts."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from graphlib import TopologicalSorter
from typing import Any

from bdops.core.model import Cluster, Deployment
from bdops.core.plan import GATE, Target
from bdops.jobs.planning import Part, Targets
from bdops.plugin.driver import Driver


def on_host(cluster: Cluster, host: str, depends_on: Callable[[str], Collection[str]]) -> list[Deployment]:
    """The deployments with an instance on the host, in the order in which they are stopped: what others need, last.

    `stands_on` gives the components that one needs.
    """
    there = {d.component: d for d in cluster.deployments if any(i.host.name == host for i in d.instances)}
    # What is on other hosts counts too: who needs HDFS needs its ZooKeeper.
    names = list(there)
    for name in names:
        names += [needed for needed in depends_on(name) if needed not in names]
    order = TopologicalSorter({name: depends_on(name) for name in names}).static_order()
    return [there[name] for name in reversed([*order]) if name in there]


def maintenance(
    drivers: Mapping[str, Driver[Any]], deployments: Sequence[Deployment], host: str, argv: Sequence[str]
) -> list[Part]:
    """The parts of the plan. `deployments` are in the order of `on_host`; without `argv` nothing runs in between."""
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
    """The gates of all, then the stops of all. An engine's stop begins with its drain."""
    gates = [_part(drivers, d, host, _gate(d.name)) for d in deployments]
    return gates + [_part(drivers, d, host, _acted_on("stop"), "stop") for d in deployments]


def starts(drivers: Mapping[str, Driver[Any]], deployments: Sequence[Deployment], host: str) -> list[Part]:
    """The starts of all, in the reverse order of their stops."""
    return [_part(drivers, d, host, _acted_on("start"), "start") for d in reversed(deployments)]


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


def _gate(deployment: str) -> Targets:
    def targets(driver: Driver[Any], state: Any, names: Collection[str]) -> Sequence[Target]:
        return [Target(name=f"gate of {deployment}", acts=(GATE,), role="gate", args={"instances": sorted(names)})]

    return targets


def _acted_on(verb: str) -> Targets:
    return lambda driver, state, names: driver.targets(state, names, verb)
