"""The cause-and-effect relations between the Kafka checks."""

from __future__ import annotations

from bdops.checks.outage import Outage
from bdops.components.kafka.state import KafkaState
from bdops.diagnosis.causes import Causation, Tier
from bdops.errors import Unreachable
from bdops.transport.http_errors import NO_NAME

_NOT_REACHED = {Unreachable.default_code, NO_NAME}

CAUSATION = Causation(
    tiers={
        Tier.RESOURCES: ("KAFKA_DISK_USE",),
        Tier.STORAGE: ("KAFKA_LOG_DIR_OFFLINE",),
        Tier.SETTINGS: ("KAFKA_THROTTLE_LEFT",),
        Tier.LOG: ("KAFKA_SERVER_LOG",),
        Tier.SERVER: ("KAFKA_SERVER_UNREACHABLE",),
        Tier.MEMBERSHIP: ("KAFKA_BROKER_MISSING", "KAFKA_BROKER_FENCED"),
        Tier.QUORUM: ("KAFKA_QUORUM",),
        Tier.LEADER: ("KAFKA_VOTER_LAG",),
        Tier.REDUNDANCY: ("KAFKA_UNDER_REPLICATED",),
        Tier.DATA: ("KAFKA_AT_MIN_ISR", "KAFKA_UNDER_MIN_ISR", "KAFKA_REASSIGNMENT_STUCK"),
        Tier.SERVICE: ("KAFKA_OFFLINE_PARTITIONS", "KAFKA_OFF_PREFERRED"),
        Tier.CLIENTS: (
            "KAFKA_GROUP_STOPPED",
            "KAFKA_GROUP_SILENT",
            "KAFKA_GROUP_STALLED",
            "KAFKA_GROUP_LAGGING",
            "KAFKA_TRANSACTION_OPEN",
        ),
    },
    alone=frozenset(
        {
            "KAFKA_ADVERTISED_ADDRESS",
            "KAFKA_BACKUP_AGE",
            "KAFKA_BACKUP_FAILED",
            "KAFKA_BACKUP_PROVED_AGE",
            "KAFKA_BROKER_UNKNOWN",
            "KAFKA_CERTIFICATE",
            "KAFKA_COMPACTION",
            "KAFKA_DISK_SKEW",
            "KAFKA_GROUP_OUTSIDE_LOG",
            "KAFKA_GROUP_REWOUND",
            "KAFKA_LEADER_SKEW",
            "KAFKA_LOG_LEFT",
            "KAFKA_OFFSETS_TOPIC",
            "KAFKA_ONE_RACK",
            "KAFKA_RACK_MISSING",
            "KAFKA_REPLICA_SKEW",
            "KAFKA_RESTART_PENDING",
            "KAFKA_RETENTION",
            "KAFKA_RF_LOW",
            "KAFKA_RF_UNEVEN",
            "KAFKA_SETTINGS_DIFFER",
            "KAFKA_UNCLEAN_ELECTION",
            "KAFKA_UPGRADE_UNFINISHED",
        }
    ),
    only_critical=frozenset({"KAFKA_DISK_USE"}),
    any_severity=frozenset({"KAFKA_THROTTLE_LEFT"}),
    same_object={
        "KAFKA_AT_MIN_ISR": ("KAFKA_UNDER_REPLICATED",),
        "KAFKA_UNDER_MIN_ISR": ("KAFKA_UNDER_REPLICATED",),
        "KAFKA_GROUP_STOPPED": ("KAFKA_OFFLINE_PARTITIONS", "KAFKA_UNDER_MIN_ISR"),
        "KAFKA_GROUP_SILENT": ("KAFKA_OFFLINE_PARTITIONS", "KAFKA_UNDER_MIN_ISR"),
        "KAFKA_GROUP_STALLED": ("KAFKA_OFFLINE_PARTITIONS", "KAFKA_UNDER_MIN_ISR"),
        "KAFKA_GROUP_LAGGING": ("KAFKA_OFFLINE_PARTITIONS", "KAFKA_UNDER_MIN_ISR", "KAFKA_UNDER_REPLICATED"),
        "KAFKA_TRANSACTION_OPEN": ("KAFKA_UNDER_MIN_ISR",),
    },
    cluster_wide={
        "KAFKA_UNDER_REPLICATED": ("KAFKA_THROTTLE_LEFT",),
        "KAFKA_OFFLINE_PARTITIONS": ("KAFKA_QUORUM",),
        "KAFKA_REASSIGNMENT_STUCK": ("KAFKA_QUORUM",),
    },
    defers_to={
        "kafka.partitions.no_controller": "KAFKA_QUORUM",
        "kafka.partitions.no_leader_to_follow": "KAFKA_OFFLINE_PARTITIONS",
        "kafka.group.offsets_partition_offline": "KAFKA_OFFLINE_PARTITIONS",
        "kafka.group.commits_rejected": "KAFKA_UNDER_MIN_ISR",
    },
    never_planned=frozenset(
        {"KAFKA_OFFLINE_PARTITIONS", "KAFKA_UNDER_MIN_ISR", "KAFKA_QUORUM", "KAFKA_DISK_USE", "KAFKA_LOG_DIR_OFFLINE"}
    ),
    unseen={
        "kafka": "Not examined in Kafka: client settings and logs, request latency, "
        "quotas, record contents, Connect and MirrorMaker."
    },
)


def silence(state: KafkaState) -> Outage | None:
    """Return the outage if no server is reachable, which explains every other finding."""
    errors = {s.name: s.error if s.error_code in _NOT_REACHED else None for s in state.servers or ()}
    return Outage.of(errors, "KAFKA_SERVER_UNREACHABLE")
