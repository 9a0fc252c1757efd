"""ZooKeeper's checks."""

from __future__ import annotations

from bdops.components.zk.checks import (
    config_files,
    data_loss,
    elections,
    files,
    load,
    logs,
    quorum,
    servers,
    snapshots,
    trees,
)
from bdops.components.zk.state import ZkState
from bdops.core.checks import Check

CHECKS: tuple[Check[ZkState], ...] = (
    *quorum.CHECKS,
    *trees.CHECKS,
    *data_loss.CHECKS,
    *servers.CHECKS,
    *elections.CHECKS,
    *logs.CHECKS,
    *load.CHECKS,
    *files.CHECKS,
    *config_files.CHECKS,
    *snapshots.CHECKS,
)
