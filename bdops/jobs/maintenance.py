"""Plans the maintenance of hosts. For each wave: check all gates, stop everything, run a command, start everything."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from graphlib import TopologicalSorter
from typing import Any

from bdops.core.model import Cluster, Deployment
from bdops.core.plan import BATCH, GATE, Target
from bdops.core.units import format_list
from bdops.jobs.planning import Part, Targets
from bdops.plugin.driver import Driver


def on_hosts(
    cluster: Cluster, hosts: Collection[str], depends_on: Callable[[str], Collection[str]]
) -> list[Deployment]:
    """Return the deployments on some hosts in stop order, with dependencies last.

    `depends_on` returns the components that a component needs.
    """
    local = {d.component: d for d in cluster.deployments if instances_on(d, hosts)}
    # Follow dependencies through other hosts too: a component that needs HDFS also needs its ZooKeeper.
    names = list(local)
    for name in names:
        names += [needed for needed in depends_on(name) if needed not in names]
    order = TopologicalSorter({name: depends_on(name) for name in names}).static_order()
    return [local[name] for name in reversed([*order]) if name in local]


def instances_on(deployment: Deployment, hosts: Collection[str]) -> tuple[str, ...]:
    return tuple(instance.name for instance in deployment.instances if instance.host.name in hosts)


def maintenance(
    drivers: Mapping[str, Driver[Any]],
    deployments: Sequence[Deployment],
    waves: Sequence[Sequence[str]],
    commands: Mapping[str, Target],
) -> list[Part]:
    """Return the parts of the plan for these waves of hosts.

    `deployments` are in stop order. `commands` has the target that runs on each host while its servers are stopped.
    """
    parts: list[Part] = []
    for number, hosts in enumerate(waves, start=1):
        local = [deployment for deployment in deployments if instances_on(deployment, hosts)]
        batch = stops(drivers, local, hosts)
        if targets := [commands[host] for host in hosts if host in commands]:
            batch.append(
                Part(component="host", driver=drivers["host"], instances=(), names=(), targets=_fixed(targets))
            )
        batch += starts(drivers, local, hosts)
        # The leaders are in the last wave. The waves in between would repeat the first one with other numbers.
        is_described = number in (1, len(waves))
        parts += (replace(p, targets=_in_batch(p.targets, number, len(hosts)), described=is_described) for p in batch)
    return parts


def stops(drivers: Mapping[str, Driver[Any]], deployments: Sequence[Deployment], hosts: Sequence[str]) -> list[Part]:
    """Return the gates of all deployments, followed by their stops. An engine's stop begins with its drain."""
    gates = [_part(drivers, d, hosts, _gate_targets(d.name, hosts)) for d in deployments]
    return gates + [_part(drivers, d, hosts, _service_targets("stop"), "stop") for d in deployments]


def starts(drivers: Mapping[str, Driver[Any]], deployments: Sequence[Deployment], hosts: Sequence[str]) -> list[Part]:
    """Return the starts of all deployments, in reverse stop order."""
    return [_part(drivers, d, hosts, _service_targets("start"), "start") for d in reversed(deployments)]


def _part(
    drivers: Mapping[str, Driver[Any]], deployment: Deployment, hosts: Sequence[str], targets: Targets, verb: str = ""
) -> Part:
    return Part(
        component=deployment.component,
        driver=drivers[deployment.component],
        instances=deployment.instances,
        names=instances_on(deployment, hosts),
        targets=targets,
        verb=verb,
        together=verb == "stop",
    )


def _fixed(targets: Sequence[Target]) -> Targets:
    return lambda driver, state, names: targets


def _in_batch(targets: Targets, number: int, size: int) -> Targets:
    """Mark targets as one batch. A leader's stop must not be deferred, or its host would reboot while it runs."""

    def marked(driver: Driver[Any], state: Any, names: Collection[str]) -> Sequence[Target]:
        restarts = {t.instance: t.acts for t in driver.targets(state, names, "restart")} if driver.around_outage else {}
        return [
            replace(
                target,
                acts=_enclosed(target.acts, driver.around_outage, restarts.get(target.instance, ())),
                leader_last=False,
                args={**target.args, BATCH: [number, size]},
            )
            for target in targets(driver, state, names)
        ]

    return marked


def _enclosed(actions: Sequence[str], pairs: Mapping[str, str], restart: Collection[str]) -> tuple[str, ...]:
    """Add the pairs of actions that the instance's restart has, such as Elasticsearch's limit on allocation."""
    used = {before: after for before, after in pairs.items() if before in restart}
    longer = {"stop": (*used, "stop"), "start": ("start", *used.values())}
    return tuple(name for action in actions for name in longer.get(action, (action,)))


def _gate_targets(deployment: str, hosts: Sequence[str]) -> Targets:
    def targets(driver: Driver[Any], state: Any, names: Collection[str]) -> Sequence[Target]:
        name = f"gate of {deployment} for {format_list(hosts, 3)}"
        return [Target(name=name, acts=(GATE,), role="gate", args={"instances": sorted(names)})]

    return targets


def _service_targets(verb: str) -> Targets:
    return lambda driver, state, names: driver.targets(state, names, verb)
