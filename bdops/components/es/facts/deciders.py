"""What Elasticsearch's allocation deciders mean, and how to satisfy them."""

from __future__ import annotations

from collections.abc import Mapping

from bdops.checks.advice import Advice
from bdops.components.es.state import Decision

SNAPSHOT = "snapshot_in_progress"
_MEANINGS = {
    "same_shard": "already holds a copy",
    "filter": "excluded by an allocation filter",
    "enable": "allocation is disabled",
    "awareness": "allocation awareness allows no further copy there",
    "disk_threshold": "disk is over a watermark",
    "max_retry": "too many failed attempts",
    "data_tier": "not in the index's preferred tier",
    "node_version": "older version than the primary's node",
    "replica_after_primary_active": "the primary is not active",
    "throttling": "busy with other recoveries",
    "shards_limit": "limit of shards per node reached",
    "restore_in_progress": "the restore failed",
    "node_shutdown": "marked for shutdown",
    "store": "the copy on its disk is stale or corrupt; keep it",
    SNAPSHOT: "a snapshot of the shard is running",
    "cluster_rebalance": "rebalancing waits until all copies are assigned",
    "has_frozen_cache": "no shared cache for partially mounted indices",
    "dedicated_frozen_node": "only holds partially mounted indices",
    "searchable_snapshots": "the license does not include searchable snapshots",
    "searchable_snapshot_repository_exists": "the index's repository is not registered",
    "node_replacement": "being replaced by another node",
    "remote_store_migration": "not allowed during the migration to remote storage",
}
_RESET_SETTING = Advice("es.decider.reset_setting")
_INACTIVE_COPIES = Advice("es.decider.inactive_copies")
REMEDIES: Mapping[str, Advice] = {
    "awareness": Advice("es.decider.awareness"),
    "cluster_rebalance": _INACTIVE_COPIES,
    "concurrent_rebalance": _RESET_SETTING,
    "data_tier": Advice("es.decider.data_tier"),
    "disk_threshold": Advice("es.decider.disk_threshold"),
    "enable": Advice("es.decider.enable"),
    "filter": Advice("es.decider.filter"),
    "has_frozen_cache": Advice("es.decider.has_frozen_cache"),
    "load_awareness": Advice("es.decider.load_awareness"),
    "max_retry": Advice("es.decider.max_retry"),
    "node_shutdown": Advice("es.decider.node_shutdown"),
    "node_version": Advice("es.decider.node_version"),
    "rebalance_only_when_active": _INACTIVE_COPIES,
    "same_shard": Advice("es.decider.same_shard"),
    "search_replica": Advice("es.decider.search_replica"),
    "shards_limit": Advice("es.decider.shards_limit"),
    "throttling": _RESET_SETTING,
    SNAPSHOT: Advice("es.decider.snapshot_in_progress"),
}


def describe_decision(decision: Decision) -> str | None:
    """Return a decision in a few words, or None for an unknown decider."""
    if decision.decider == "same_shard" and "same_shard.host" in decision.explanation:
        return "another node on its host holds a copy"
    return _MEANINGS.get(decision.decider)
