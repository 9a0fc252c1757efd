"""The HDFS checks, in the order in which an operator looks: NameNodes, blocks, DataNodes, capacity, backups."""

from __future__ import annotations

from bdops.checks.model import Check
from bdops.components.hdfs.checks import (
    authentication,
    blocks,
    capacity,
    datanodes,
    disks,
    inventory,
    journals,
    logs,
    missing,
    namenode_resources,
    namenodes,
    quotas,
    racks,
    routers,
    snapshots,
    standby,
    transfers,
    upgrades,
)
from bdops.components.hdfs.state import HdfsState

CHECKS: tuple[Check[HdfsState], ...] = (
    *namenodes.CHECKS,
    *standby.CHECKS,
    *namenode_resources.CHECKS,
    *logs.CHECKS,
    *upgrades.CHECKS,
    *journals.CHECKS,
    *missing.CHECKS,
    *blocks.CHECKS,
    *datanodes.CHECKS,
    *disks.CHECKS,
    *inventory.CHECKS,
    *transfers.CHECKS,
    *racks.CHECKS,
    *capacity.CHECKS,
    *quotas.CHECKS,
    *routers.CHECKS,
    *authentication.CHECKS,
    *snapshots.CHECKS,
)
