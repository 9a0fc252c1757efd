"""All checks of Elasticsearch, in the order in which an operator wants to read them."""

from __future__ import annotations

from bdops.checks.model import Check
from bdops.components.es.checks import (
    capacity,
    contexts,
    expiry,
    followers,
    hot_spots,
    indices,
    leftovers,
    nodes,
    policies,
    recoveries,
    shards,
    snapshots,
)
from bdops.components.es.state import EsState

CHECKS: tuple[Check[EsState], ...] = (
    *nodes.CHECKS,
    *shards.CHECKS,
    *recoveries.CHECKS,
    *capacity.CHECKS,
    *contexts.CHECKS,
    *hot_spots.CHECKS,
    *indices.CHECKS,
    *leftovers.CHECKS,
    *snapshots.CHECKS,
    *policies.CHECKS,
    *followers.CHECKS,
    *expiry.CHECKS,
)
