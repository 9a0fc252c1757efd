"""Which Flink checks explain which, and which checks of other components explain them."""

from __future__ import annotations

from bdops.components.flink.checks.jobs import JOB_FORGOTTEN
from bdops.components.flink.checks.servers import LEADER_MISSING, SINGLE_JOBMANAGER
from bdops.diagnosis.causes import Causation, ExternalDependency, Tier

JOB_DEPENDENCIES = (
    ExternalDependency(("KAFKA_OFFLINE_PARTITIONS", "KAFKA_UNDER_MIN_ISR"), named=True),
    ExternalDependency(("KAFKA_UNDER_MIN_ISR",), sign="NotEnoughReplicas"),
    ExternalDependency(("HDFS_SAFE_MODE",), sign="SafeModeException|safe mode"),
    ExternalDependency(("HDFS_MISSING_BLOCKS",), sign="BlockMissingException"),
    ExternalDependency(("HDFS_QUOTA",), sign="QuotaExceededException"),
    ExternalDependency(("HDFS_ACTIVE_NAMENODE",), sign="StandbyException"),
    ExternalDependency(("ES_READ_ONLY_BLOCK",), sign="cluster_block_exception"),
)
"""A job's source, sink or checkpoint storage, recognized by the job's error."""

CAUSATION = Causation(
    tiers={
        Tier.SETTINGS: ("FLINK_CHECKPOINT_FOLDER",),
        Tier.LOG: ("FLINK_SERVER_LOG",),
        Tier.SERVER: ("FLINK_JOBMANAGER",),
        Tier.MEMBERSHIP: ("FLINK_TASKMANAGERS",),
        Tier.FOLLOWERS: ("FLINK_SLOTS",),
        Tier.REDUNDANCY: ("FLINK_JOB_RESTARTING", "FLINK_BACKPRESSURE"),
        Tier.DATA: ("FLINK_JOB_FAILED", "FLINK_CHECKPOINT_SLOW"),
        Tier.SERVICE: ("FLINK_JOB_MISSING", "FLINK_CHECKPOINT_AGE"),
    },
    alone=frozenset(
        {"FLINK_HA_OFF", "FLINK_NOT_RESTORED", "FLINK_FAILOVER", "FLINK_SAVEPOINT_AGE", "FLINK_SAVEPOINT_PROVED_AGE"}
    ),
    together=frozenset({"FLINK_TASKMANAGERS"}),
    same_object={
        "FLINK_JOB_RESTARTING": ("FLINK_SLOTS", "FLINK_CHECKPOINT_FOLDER"),
        "FLINK_CHECKPOINT_SLOW": ("FLINK_BACKPRESSURE",),
        "FLINK_JOB_MISSING": ("FLINK_JOB_FAILED", "FLINK_JOB_RESTARTING", "FLINK_SLOTS"),
        "FLINK_CHECKPOINT_AGE": ("FLINK_CHECKPOINT_SLOW", "FLINK_BACKPRESSURE", "FLINK_JOB_RESTARTING", "FLINK_SLOTS"),
    },
    # The job must run again first, and the advice of FLINK_JOB_MISSING says how.
    repeats={"FLINK_HA_OFF": SINGLE_JOBMANAGER},
    only_critical=frozenset({"FLINK_CHECKPOINT_FOLDER"}),
    used={
        "FLINK_JOBMANAGER": (ExternalDependency(("ZK_QUORUM", "ZK_LEADER"), sign=LEADER_MISSING),),
        "FLINK_JOB_MISSING": (ExternalDependency(("FLINK_HA_OFF",), sign=JOB_FORGOTTEN),),
        "FLINK_JOB_RESTARTING": JOB_DEPENDENCIES,
        "FLINK_JOB_FAILED": JOB_DEPENDENCIES,
        "FLINK_CHECKPOINT_AGE": (
            ExternalDependency(("HDFS_SAFE_MODE", "HDFS_ACTIVE_NAMENODE")),
            ExternalDependency(("ZK_QUORUM",), sign="Failure to finalize"),
        ),
    },
    defers_to={"flink.ha.unknown": "FLINK_JOBMANAGER"},
    unseen={
        "flink": "Not checked in Flink: source lag (`bdops kafka lag`), sink output, most watermarks and late records, "
        "and jobs that Flink rejected or forgot. `bdops flink log FILE` explains a client's error or an older log."
    },
)
