"""All checks of Elasticsearch, in the order in which an operator wants to read them."""

from __future__ import annotations

from bdops.checks.model import Check
from bdops.components.es.checks import (
    backups,
    contexts,
    disk,
    excludes,
    expiry,
    followers,
    hot_spots,
    indices,
    lifecycle,
    nodes,
    recoveries,
    unassigned,
)
from bdops.components.es.state import EsState

CHECKS: tuple[Check[EsState], ...] = (
    *nodes.CHECKS,
    *unassigned.CHECKS,
    *recoveries.CHECKS,
    *disk.CHECKS,
    *contexts.CHECKS,
    *hot_spots.CHECKS,
    *indices.CHECKS,
    *excludes.CHECKS,
    *backups.CHECKS,
    *lifecycle.CHECKS,
    *followers.CHECKS,
    *expiry.CHECKS,
)
