"""The lab recipe for ZooKeeper."""

from __future__ import annotations

from bdops.components.zk.lab import faults as zk_faults
from bdops.components.zk.lab.releases import RELEASES
from bdops.components.zk.lab.servers import (
    ADMIN_PORT,
    CLIENT_PORT,
    ELECTION_PORT,
    HOSTS,
    PEER_PORT,
    healthy,
    inventory,
    load,
    prepare,
    programs,
    start,
)
from bdops.lab.recipe import Recipe

RECIPE = Recipe(
    name="zk",
    title="ZooKeeper",
    memory_mb=400,
    ports=dict.fromkeys(HOSTS, (CLIENT_PORT, PEER_PORT, ELECTION_PORT, ADMIN_PORT)),
    releases=RELEASES,
    prepare=prepare,
    install=lambda lab, host: None,  # Only the class path depends on the version.
    programs=programs,
    start=start,
    inventory=inventory,
    load=load,
    healthy=healthy,
    faults=zk_faults.FAULTS,
)
