"""Hive health checks, one module per topic."""

from __future__ import annotations

from bdops.components.hive.checks import (
    acid,
    agreement,
    compactions,
    compactor,
    database,
    heap,
    load,
    locks,
    servers,
    start,
    statements,
)
from bdops.snapshots.status import snapshot_checks

CHECKS = (
    *database.CHECKS,
    *servers.CHECKS,
    *agreement.CHECKS,
    *start.CHECKS,
    load.SESSIONS_CHECK,
    heap.HEAP_CHECK,
    load.OPEN_FILES_CHECK,
    *statements.CHECKS,
    acid.TRANSACTION_AGE_CHECK,
    *compactions.CHECKS,
    acid.TABLES_CHECK,
    *compactor.CHECKS,
    *locks.CHECKS,
    *snapshot_checks("hive"),
)
