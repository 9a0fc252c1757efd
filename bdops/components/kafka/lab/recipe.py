"""The lab recipe for Kafka."""

from __future__ import annotations

from bdops.components.kafka.lab.faults import FAULTS
from bdops.components.kafka.lab.load import load
from bdops.components.kafka.lab.releases import RELEASES
from bdops.components.kafka.lab.servers import (
    CONTROLLER_PORT,
    CONTROLLERS,
    HOSTS,
    PORT,
    healthy,
    install,
    inventory,
    prepare,
    programs,
    start,
    stop,
)
from bdops.lab.recipe import Recipe

RECIPE = Recipe(
    name="kafka",
    title="Kafka",
    memory_mb=1100,
    ports={h: (PORT, CONTROLLER_PORT) if h in CONTROLLERS else (PORT,) for h in HOSTS},
    releases=RELEASES,
    prepare=prepare,
    install=install,
    programs=programs,
    start=start,
    stop=stop,
    healthy=healthy,
    inventory=inventory,
    load=load,
    faults=FAULTS,
)
