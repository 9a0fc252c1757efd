"""The lab recipe for Elasticsearch."""

from __future__ import annotations

from bdops.components.es.lab import faults as es_faults
from bdops.components.es.lab import load as es_load
from bdops.components.es.lab.releases import RELEASES
from bdops.components.es.lab.servers import (
    HOSTS,
    HTTP_PORT,
    TRANSPORT_PORT,
    healthy,
    install,
    inventory,
    prepare,
    programs,
    start,
)
from bdops.lab.recipe import Recipe

RECIPE = Recipe(
    name="es",
    title="Elasticsearch",
    memory_mb=950,
    ports=dict.fromkeys(HOSTS, (HTTP_PORT, TRANSPORT_PORT)),
    releases=RELEASES,
    prepare=prepare,
    install=install,
    programs=programs,
    start=start,
    inventory=inventory,
    load=es_load.load,
    healthy=healthy,
    faults=es_faults.FAULTS,
)
