"""Groups hosts into waves that the gates of all their systems allow together."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from bdops.core.constraints import Constraints, Selection
from bdops.core.gate import Budget, GateFacts
from bdops.core.model import Cluster, Deployment, Host
from bdops.core.quorum import majority
from bdops.core.timeouts import collection_timeout
from bdops.core.waves import WaveMode
from bdops.jobs.lease import lease_hosts
from bdops.jobs.planning import READ_TIMEOUT_S
from bdops.plugin.driver import Driver


@dataclass(frozen=True, slots=True, kw_only=True)
class HostCandidate:
    """A host with the instances that stop with it. Lower ranks go first."""

    name: str
    instances: tuple[str, ...]
    rank: int = 0
    rack: str | None = None


def read_hosts(
    cluster: Cluster, hosts: Sequence[Host], deployments: Sequence[Deployment], drivers: Mapping[str, Driver[Any]]
) -> tuple[list[HostCandidate], GateFacts]:
    """Read each system, and return the hosts with the facts of all systems.

    Hosts with a server that is down come first, because their restart may repair it. Hosts with leaders come last.
    """
    selected = {host.name for host in hosts}
    instances: dict[str, list[str]] = defaultdict(list)
    leaders: Counter[str] = Counter()
    broken: set[str] = set()
    facts = [_lease_facts(cluster.hosts)]
    for deployment in deployments:
        driver = drivers[deployment.component]
        host_of = {i.name: i.host.name for i in deployment.instances if i.host.name in selected}
        driver.focus(host_of)
        state = driver.read(timeout_s=collection_timeout(READ_TIMEOUT_S))
        facts.append(driver.gate(state, driver.baseline(state)))
        broken |= {host_of[name] for name in driver.down(state) if name in host_of}
        for name, host in host_of.items():
            instances[host].append(name)
            leaders[host] += bool(driver.leads(state, name))
    candidates = [
        HostCandidate(
            name=h.name,
            instances=tuple(instances[h.name]),
            rank=-1 if h.name in broken else leaders[h.name],
            rack=h.rack,
        )
        for h in hosts
    ]
    return candidates, _merge(facts, selected)


def _lease_facts(hosts: Sequence[Host]) -> GateFacts:
    """A majority of the lease's hosts must stay up. Of one or two, the job takes the lease again after the reboot."""
    names = frozenset(host.name for host in lease_hosts(hosts))
    spare = max(1, len(names) - majority(len(names) or 1))
    return GateFacts(names=names, budgets=(Budget("LEASE", names, spare, "the job would lose its lease"),))


def _merge(parts: Sequence[GateFacts], hosts: Collection[str]) -> GateFacts:
    return GateFacts(
        names=frozenset(hosts).union(*(facts.names for facts in parts)),
        budgets=tuple(budget for facts in parts for budget in facts.budgets),
        domains=tuple(domain for facts in parts for domain in facts.domains),
        pools=tuple(pool for facts in parts for pool in facts.pools),
        obstacles=tuple(
            replace(obstacle, instances=facts.names) if obstacle.instances is None else obstacle
            for facts in parts
            for obstacle in facts.obstacles
        ),
    )


def plan_host_waves(
    hosts: Sequence[HostCandidate],
    facts: GateFacts,
    *,
    mode: WaveMode = "auto",
    max_parallel: int | None = None,
    canary: bool = False,
    stop_after: int | None = None,
    accepted: Collection[str] = (),
) -> list[tuple[str, ...]]:
    """Put every host into exactly one wave, like `plan_waves`. `facts` covers the hosts' names and their instances.

    A wave ends after `stop_after` hosts, because the job pauses only between waves.
    """
    constraints = Constraints(facts, [name for host in hosts for name in (host.name, *host.instances)], accepted)
    # Hosts of one rack are the most likely to fit together.
    waiting = sorted(hosts, key=lambda host: (host.rank, host.rack or ""))
    waves: list[tuple[str, ...]] = []
    while waiting:
        first, taken = waiting[0], len(hosts) - len(waiting)
        limit = 1 if mode == "serial" or (canary and not waves) else max_parallel or len(hosts)
        if stop_after and taken < stop_after:
            limit = min(limit, stop_after - taken)
        peers = [h for h in waiting if h.rank == first.rank and (mode != "rack" or h.rack == first.rack)]
        waves.append(_take_wave(peers, constraints, limit))
        waiting = [host for host in waiting if host.name not in waves[-1]]
    return waves


def _take_wave(hosts: Sequence[HostCandidate], constraints: Constraints, limit: int) -> tuple[str, ...]:
    """The first host always goes, by itself if a gate forbids its stop. The planner then refuses, or the job waits."""
    selection = _add(constraints, constraints.empty, hosts[0])
    wave = [hosts[0].name]
    for host in hosts[1:]:
        if selection is None or len(wave) == limit:
            break
        if (larger := _add(constraints, selection, host)) is not None:
            selection = larger
            wave.append(host.name)
    return tuple(wave)


def _add(constraints: Constraints, selection: Selection, host: HostCandidate) -> Selection | None:
    for name in (host.name, *host.instances):
        if not constraints.allows(selection, name):
            return None
        selection = constraints.add(selection, name)
    return selection
