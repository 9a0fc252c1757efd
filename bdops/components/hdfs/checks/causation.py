"""How the HDFS checks relate as causes and effects, for `bdops why`."""

from __future__ import annotations

from bdops.checks.outage import Outage
from bdops.components.hdfs.state import HdfsState, JournalNodeState, NameNodeState, ZkfcState
from bdops.diagnosis.causes import Causation, Tier

EC_GROUPS_LOST = "hdfs.ec_groups.lost"
"""The cause of findings while groups are unreadable. A group without parity is critical too, but still readable."""

CAUSATION = Causation(
    tiers={
        Tier.RESOURCES: ("HDFS_DATANODE_FULL", "HDFS_CAPACITY", "HDFS_NAMENODE_HEAP"),
        Tier.STORAGE: ("HDFS_VOLUME_FAILED", "HDFS_NAME_DIR_FAILED"),
        Tier.SETTINGS: ("HDFS_DATANODE_LEAVING",),
        Tier.LOG: ("HDFS_SERVER_LOG",),
        Tier.SERVER: ("HDFS_NAMENODE_DOWN", "HDFS_ZKFC_DOWN"),
        Tier.MEMBERSHIP: (
            "HDFS_DATANODE_MISSING",
            "HDFS_DATANODE_DEAD",
            "HDFS_DATANODE_STALE",
            "HDFS_BLOCK_REPORT_AGE",
            "HDFS_JOURNAL_QUORUM",
            "HDFS_RPC_QUEUE",
        ),
        Tier.QUORUM: ("HDFS_JOURNAL_LAG", "HDFS_STANDBY_LAG"),
        Tier.LEADER: ("HDFS_ACTIVE_NAMENODE",),
        Tier.REDUNDANCY: ("HDFS_UNDER_REPLICATED", "HDFS_CORRUPT_REPLICAS"),
        Tier.DATA: ("HDFS_MISSING_BLOCKS", "HDFS_EC_GROUPS"),
        Tier.SERVICE: ("HDFS_PENDING", "HDFS_SAFE_MODE"),
    },
    alone=frozenset(
        {
            "HDFS_BACKUP_AGE",
            "HDFS_BACKUP_FAILED",
            "HDFS_BACKUP_PROVED_AGE",
            "HDFS_BLOCK_POOL_UNKNOWN",
            "HDFS_CERTIFICATES",
            "HDFS_CHECKPOINT_AGE",
            "HDFS_DATANODE_BUSY",
            "HDFS_DATANODE_SLOW",
            "HDFS_DATANODE_UNKNOWN",
            "HDFS_DEFAULT_RACK",
            "HDFS_IMAGE_AGE",
            "HDFS_NAMENODE_PAUSES",
            "HDFS_NON_DFS_USE",
            "HDFS_QUOTA",
            "HDFS_RESTART_PENDING",
            "HDFS_ROLLING_UPGRADE",
            "HDFS_ROUTER",
            "HDFS_SETTINGS_DIFFER",
            "HDFS_SKEW",
            "HDFS_SNAPSHOT_LIMIT",
            "HDFS_UPGRADE",
            "HDFS_VERSIONS",
            "HDFS_WEB_OPEN",
        }
    ),
    only_critical=frozenset({"HDFS_CAPACITY", "HDFS_DATANODE_FULL", "HDFS_NAMENODE_HEAP"}),
    cluster_wide={
        "HDFS_ACTIVE_NAMENODE": ("HDFS_JOURNAL_QUORUM", "ZK_QUORUM"),
        "HDFS_SAFE_MODE": ("HDFS_MISSING_BLOCKS", "HDFS_DATANODE_DEAD", "HDFS_DATANODE_MISSING"),
    },
    defers_to={
        "hdfs.active.namenodes_down": "HDFS_NAMENODE_DOWN",
        "hdfs.active.safe_mode": "HDFS_SAFE_MODE",
        "hdfs.blocks.safe_mode": "HDFS_SAFE_MODE",
        "hdfs.capacity.no_datanodes": "HDFS_DATANODE_DEAD",
        "hdfs.checkpoint.failed_name_dirs": "HDFS_NAME_DIR_FAILED",
        "hdfs.checkpoint.standby_in_safe_mode": "HDFS_SAFE_MODE",
        "hdfs.inventory.same_host": "HDFS_DATANODE_MISSING",
        "hdfs.leaving.safe_mode": "HDFS_SAFE_MODE",
        "hdfs.rpc_queue.heap_full": "HDFS_NAMENODE_HEAP",
        "hdfs.rpc_queue.slow_journals": "HDFS_JOURNAL_LAG",
        "hdfs.under_replicated.corrupt_replicas": "HDFS_CORRUPT_REPLICAS",
        "hdfs.unknown.no_active_namenode": "HDFS_ACTIVE_NAMENODE",
    },
    never_planned=frozenset(
        {
            "HDFS_MISSING_BLOCKS",
            EC_GROUPS_LOST,
            "HDFS_JOURNAL_QUORUM",
            "HDFS_ACTIVE_NAMENODE",
            "HDFS_SAFE_MODE",
            "HDFS_VOLUME_FAILED",
            "HDFS_NAME_DIR_FAILED",
        }
    ),
    unseen={
        "hdfs": "Not checked in HDFS: individual files and their permissions (`hdfs fsck PATH -files -blocks`, "
        "`hdfs dfs -ls`), errors in client logs, and whether clients reach the DataNodes"
    },
)


def find_outage(state: HdfsState) -> Outage | None:
    """Return the outage if no server responds. DataNodes are known only through a NameNode."""
    servers: list[NameNodeState | ZkfcState | JournalNodeState] = [*(state.namenodes or ()), *(state.zkfcs or ())]
    servers += state.journalnodes or ()
    errors = {s.instance: s.error if s.error_kind in ("not_running", "silent") else None for s in servers}
    return Outage.of(errors, "HDFS_ACTIVE_NAMENODE", "HDFS_NAMENODE_DOWN", "HDFS_ZKFC_DOWN", "HDFS_JOURNAL_QUORUM")
