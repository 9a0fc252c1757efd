"""All Elasticsearch checks, in the order in which they are shown."""

from __future__ import annotations

from bdops.checks.model import Check
from bdops.components.es.checks import (
    allocation,
    backups,
    blocks,
    contexts,
    disk,
    expiry,
    followers,
    health,
    heap,
    hot_spots,
    indices,
    lifecycle,
    master,
    nodes,
    open_files,
    pending_tasks,
    queues,
    quorum,
    recoveries,
    running_snapshots,
    shard_limit,
    shard_skew,
    unassigned,
    versions,
)
from bdops.components.es.collect.server_settings import SUPPORT
from bdops.components.es.state import EsState
from bdops.server_settings.checks import settings_checks

_TOPICS = (
    nodes,
    master,
    quorum,
    pending_tasks,
    health,
    unassigned,
    shard_limit,
    shard_skew,
    recoveries,
    disk,
    heap,
    queues,
    open_files,
    contexts,
    hot_spots,
    indices,
    allocation,
    blocks,
    backups,
    running_snapshots,
    lifecycle,
    followers,
    versions,
    expiry,
)
CHECKS: tuple[Check[EsState], ...] = (
    *(check for topic in _TOPICS for check in topic.CHECKS),
    *settings_checks("es", SUPPORT),
)
