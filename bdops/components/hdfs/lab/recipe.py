"""The recipe through which the lab runs HDFS."""

from __future__ import annotations

from bdops.components.hdfs.lab import faults as hdfs_faults
from bdops.components.hdfs.lab import load as hdfs_load
from bdops.components.hdfs.lab.releases import RELEASES
from bdops.components.hdfs.lab.servers import (
    DATANODES,
    PORTS,
    install,
    inventory,
    prepare,
    programs,
    roles_of,
    start,
    unhealthy,
)
from bdops.lab.recipe import Recipe

RECIPE = Recipe(
    name="hdfs",
    title="HDFS",
    memory_mb=1800,
    ports={host: tuple(p for role in roles_of(host) for p in PORTS[role]) for host in DATANODES},
    releases=RELEASES,
    prepare=prepare,
    install=install,
    programs=programs,
    start=start,
    inventory=inventory,
    load=hdfs_load.load,
    healthy=unhealthy,
    faults=hdfs_faults.FAULTS,
)
