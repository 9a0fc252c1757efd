"""The HDFS checks, in the order in which an operator looks: who serves, is data lost, who holds it, is it safe."""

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
    namenodes,
    quotas,
    racks,
    routers,
    snapshots,
    transfers,
    upgrades,
)
from bdops.components.hdfs.state import HdfsState

CHECKS: tuple[Check[HdfsState], ...] = (
    *namenodes.CHECKS,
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
