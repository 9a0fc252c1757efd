"""The lab recipe for Flink."""

from __future__ import annotations

from bdops.components.flink.lab.faults import FAULTS
from bdops.components.flink.lab.servers import HOSTS, PORTS, healthy, inventory, prepare, programs, start
from bdops.lab.model import Release
from bdops.lab.recipe import Recipe


def _release(version: str) -> Release:
    """Return Flink's Maven modules, since its distribution is not published there."""
    modules = ("flink-runtime-web", "flink-streaming-java", "flink-connector-datagen")
    return Release(
        name=version.rpartition(".")[0],
        artifacts=(*(f"org.apache.flink:{module}:{version}" for module in modules), "org.slf4j:slf4j-simple:1.7.36"),
        requires=("zk",),
    )


RECIPE = Recipe(
    name="flink",
    title="Flink",
    optional=True,
    memory_mb=1800,
    ports={
        host: tuple(port for role, ports in PORTS.items() if host in HOSTS[role] for port in ports)
        for hosts in HOSTS.values()
        for host in hosts
    },
    releases=(_release("2.3.0"),),
    prepare=prepare,
    programs=programs,
    start=start,
    inventory=inventory,
    healthy=healthy,
    faults=FAULTS,
)
