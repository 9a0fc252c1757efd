"""The lab recipe for YARN."""

from __future__ import annotations

from bdops.components.yarn.lab import applications, faults, servers
from bdops.lab.model import Release
from bdops.lab.recipe import Recipe

_PARTS = (
    "common",
    "yarn-client",
    "yarn-server-resourcemanager",
    "yarn-server-nodemanager",
    "yarn-server-timelineservice",
)

RECIPE = Recipe(
    name="yarn",
    title="YARN",
    memory_mb=2000,
    optional=True,
    ports={host: [p for role in servers.roles_of(host) for p in servers.PORTS[role]] for host in servers.HOSTS},
    releases=(
        Release(name="3.5", artifacts=[f"org.apache.hadoop:hadoop-{p}:3.5.0" for p in _PARTS], requires=("zk",)),
    ),
    prepare=servers.prepare,
    programs=servers.programs,
    start=servers.start,
    inventory=servers.inventory,
    load=applications.load,
    healthy=servers.unhealthy,
    faults=faults.FAULTS,
)
