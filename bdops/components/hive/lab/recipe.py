"""The lab recipe for Hive."""

from __future__ import annotations

from bdops.components.hive.lab import faults, servers, warehouse
from bdops.components.hive.lab.releases import RELEASES
from bdops.lab.recipe import Recipe

RECIPE = Recipe(
    name="hive",
    title="Hive",
    optional=True,
    memory_mb=3000,
    ports={
        "node1": (servers.METASTORE_PORT, servers.POSTGRES_PORT),
        "node2": (servers.METASTORE_PORT,),
        "node3": (servers.SERVER_PORT, servers.WEB_PORT),
        "node4": (servers.SERVER_PORT, servers.WEB_PORT),
    },
    releases=RELEASES,
    prepare=servers.prepare,
    programs=servers.programs,
    start=servers.start,
    stop=servers.stop,
    inventory=servers.inventory,
    load=warehouse.load,
    faults=faults.FAULTS,
    healthy=servers.healthy,
)
