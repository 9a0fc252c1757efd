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
from bdops.components.hdfs.collect.server_settings import SUPPORT
from bdops.components.hdfs.state import HdfsState
from bdops.server_settings.checks import settings_checks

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
    *settings_checks("hdfs", SUPPORT),
    *snapshots.CHECKS,
)
