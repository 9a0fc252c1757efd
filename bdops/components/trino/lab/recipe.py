"""The lab recipe for Trino."""

from __future__ import annotations

from bdops.components.trino.lab import servers
from bdops.components.trino.lab.faults import FAULTS
from bdops.lab.recipe import Recipe

RECIPE = Recipe(
    name="trino",
    title="Trino",
    memory_mb=2900,
    optional=True,
    ports=dict.fromkeys(servers.HOSTS, (servers.PORT, servers.TLS_PORT)),
    releases=(servers.RELEASE,),
    prepare=servers.prepare,
    programs=servers.programs,
    start=servers.start,
    inventory=servers.inventory,
    load=servers.load,
    healthy=servers.healthy,
    faults=FAULTS,
)
