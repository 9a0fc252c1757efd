"""What the checks of Flink can explain, and what explains them."""

from __future__ import annotations

from bdops.components.flink.state import NO_LEADER, WITHOUT_HA
from bdops.diagnosis.causes import Causation, ExternalDependency, Tier

OF_A_JOB = (
    ExternalDependency(("KAFKA_OFFLINE_PARTITIONS", "KAFKA_UNDER_MIN_ISR"), named=True),
    ExternalDependency(("KAFKA_UNDER_MIN_ISR",), sign="NotEnoughReplicas"),
    ExternalDependency(("HDFS_SAFE_MODE",), sign="SafeModeException|safe mode"),
    ExternalDependency(("HDFS_MISSING_BLOCKS",), sign="BlockMissingException"),
    ExternalDependency(("HDFS_QUOTA",), sign="QuotaExceededException"),
    ExternalDependency(("HDFS_ACTIVE_NAMENODE",), sign="StandbyException"),
    ExternalDependency(("ES_READ_ONLY_BLOCK",), sign="cluster_block_exception"),
)
"""By what a job's error says: its source, its sink, or where its checkpoints go."""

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
    # The job must run again first, and the hint of FLINK_JOB_MISSING says how.
    repeats={"FLINK_HA_OFF": "gone when it stops"},
    only_critical=frozenset({"FLINK_CHECKPOINT_FOLDER"}),
    used={
        "FLINK_JOBMANAGER": (ExternalDependency(("ZK_QUORUM", "ZK_LEADER"), sign=NO_LEADER),),
        "FLINK_JOB_MISSING": (ExternalDependency(("FLINK_HA_OFF",), sign=WITHOUT_HA),),
        "FLINK_JOB_RESTARTING": OF_A_JOB,
        "FLINK_JOB_FAILED": OF_A_JOB,
        "FLINK_CHECKPOINT_AGE": (
            ExternalDependency(("HDFS_SAFE_MODE", "HDFS_ACTIVE_NAMENODE")),
            ExternalDependency(("ZK_QUORUM",), sign="Failure to finalize"),
        ),
    },
    unseen={
        "flink": "not looked at in Flink: whether records flow right now (a source's lag: `bdops kafka lag`), what "
        "a sink has written, most watermarks and late records (the job's page), and jobs that were refused at their "
        "submission or that Flink has forgotten. `bdops flink log FILE` explains a client's error or an older log"
    },
)
