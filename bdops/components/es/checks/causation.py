"""Which Elasticsearch checks can explain which others, for `bdops why`."""

from __future__ import annotations

from bdops.checks.outage import Outage
from bdops.components.es.checks.unassigned import UNEXPLAINED
from bdops.components.es.state import EsState, Server
from bdops.diagnosis.causes import Causation, Tier

CAUSATION = Causation(
    tiers={
        Tier.RESOURCES: ("ES_DISK", "ES_HEAP", "ES_OPEN_FILES"),
        Tier.SETTINGS: ("ES_ALLOCATION_SETTINGS", "ES_ALLOCATION_EXCLUDES", "ES_ALLOCATION_CONFLICT"),
        Tier.LOG: ("ES_SERVER_LOG",),
        Tier.SERVER: ("ES_NODES",),
        Tier.MEMBERSHIP: ("ES_QUEUES",),
        Tier.QUORUM: ("ES_MASTER_QUORUM",),
        Tier.LEADER: ("ES_MASTER",),
        Tier.FOLLOWERS: ("ES_PENDING_TASKS",),
        Tier.REDUNDANCY: ("ES_UNASSIGNED_SHARDS", "ES_READ_ONLY_BLOCK"),
        Tier.SERVICE: ("ES_STATUS",),
    },
    alone=frozenset(
        {
            "ES_BACKUP_AGE",
            "ES_BACKUP_FAILED",
            "ES_BACKUP_MISSING",
            "ES_BACKUP_PROVED_AGE",
            "ES_CERTIFICATES",
            "ES_FIELDS",
            "ES_FOLLOWERS",
            "ES_HOT_SPOT",
            "ES_INTRUDER",
            "ES_LICENSE",
            "ES_LIFECYCLE",
            "ES_RECOVERY_STALLED",
            "ES_RESTART_PENDING",
            "ES_SEARCH_CONTEXTS",
            "ES_SETTINGS_DIFFER",
            "ES_SHARD_LIMIT",
            "ES_SHARD_SIZE",
            "ES_SHARD_SKEW",
            "ES_SNAPSHOT_RUNNING",
            "ES_VERSIONS",
        }
    ),
    only_critical=frozenset({"ES_DISK", "ES_HEAP", "ES_OPEN_FILES"}),
    any_severity=frozenset({"ES_ALLOCATION_EXCLUDES", "ES_ALLOCATION_SETTINGS"}),
    same_object={
        "ES_STATUS": ("ES_UNASSIGNED_SHARDS",),
    },
    cluster_wide={
        "ES_MASTER": ("ES_MASTER_QUORUM",),
        "ES_UNASSIGNED_SHARDS": (
            "ES_ALLOCATION_SETTINGS",
            "ES_ALLOCATION_EXCLUDES",
            "ES_ALLOCATION_CONFLICT",
            "ES_MASTER",
        ),
        "ES_STATUS": ("ES_MASTER", "ES_MASTER_QUORUM"),
        "ES_PENDING_TASKS": ("ES_MASTER", "ES_MASTER_QUORUM"),
    },
    defers_to={
        "es.backup.unreadable": "ES_BACKUP_FAILED",
        "es.backup.newest_failed": "ES_BACKUP_FAILED",
        "es.backup.indices_failed": "ES_BACKUP_FAILED",
        "es.backup.running_too_long": "ES_SNAPSHOT_RUNNING",
        "es.blocks.disk_full": "ES_DISK",
        "es.unassigned.disk_watermark": "ES_DISK",
        "es.unassigned.heap_full": "ES_HEAP",
        "es.status.unassigned": "ES_UNASSIGNED_SHARDS",
        "es.lifecycle.snapshot_failed": "ES_BACKUP_FAILED",
        "es.lifecycle.shard_limit": "ES_SHARD_LIMIT",
        "es.lifecycle.index_blocked": "ES_READ_ONLY_BLOCK",
    },
    shown_by={
        "ES_ALLOCATION_SETTINGS": f"enable:|{UNEXPLAINED}",
        "ES_ALLOCATION_EXCLUDES": f"filter:|node_shutdown:|node_replacement:|{UNEXPLAINED}",
    },
    never_planned=frozenset({"ES_STATUS", "ES_MASTER", "ES_MASTER_QUORUM", "ES_DISK", "ES_READ_ONLY_BLOCK"}),
    unseen={
        "es": "Not examined in Elasticsearch: single failed or slow requests (see the client's error, the slow"
        " log, `GET _nodes/hot_threads`), document contents, Kibana and data shippers."
    },
)


def find_outage(state: EsState) -> Outage | None:
    """Return the outage if no node can be reached, which explains all other findings."""
    errors = {s.instance: s.error if _is_unreachable(s) else None for s in state.servers or ()}
    return Outage.of(errors, "ES_NODES")


def _is_unreachable(server: Server) -> bool:
    return server.error_kind == "unreachable" or server.error_cause == "name_not_resolved"
