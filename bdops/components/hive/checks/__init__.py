"""The checks of Hive."""

from __future__ import annotations

from bdops.components.hive.checks import acid, agreement, compactor, database, load, locks, servers, start, statements
from bdops.snapshots.status import snapshot_checks

CHECKS = (
    *database.CHECKS,
    *servers.CHECKS,
    *agreement.CHECKS,
    *start.CHECKS,
    *load.CHECKS,
    *statements.CHECKS,
    *acid.CHECKS,
    *compactor.CHECKS,
    *locks.CHECKS,
    *snapshot_checks("hive"),
)
