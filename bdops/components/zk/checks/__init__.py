"""ZooKeeper's checks."""

from __future__ import annotations

from bdops.checks.model import Check
from bdops.components.zk.checks import (
    certificates,
    config_files,
    consistency,
    data_loss,
    elections,
    files,
    leader,
    load,
    logs,
    membership,
    quorum,
    servers,
    snapshots,
)
from bdops.components.zk.collect.server_settings import SUPPORT
from bdops.components.zk.state import ZkState
from bdops.server_settings.checks import settings_checks

CHECKS: tuple[Check[ZkState], ...] = (
    *quorum.CHECKS,
    *leader.CHECKS,
    *consistency.CHECKS,
    *data_loss.CHECKS,
    *servers.CHECKS,
    *membership.CHECKS,
    *elections.CHECKS,
    *logs.CHECKS,
    *load.CHECKS,
    *files.CHECKS,
    *config_files.CHECKS,
    *settings_checks("zk", SUPPORT),
    *certificates.CHECKS,
    *snapshots.CHECKS,
)
