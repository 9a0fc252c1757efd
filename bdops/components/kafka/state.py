"""The observed state of a Kafka cluster, as frozen data. This is also the format of saved states.

Names follow Kafka: configuration keys are the servers' own, a partition is `topic-number`, and a broker is its ID.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import lru_cache
from typing import ClassVar, Literal, TypeVar

from bdops.checks.expiry import ListenerCertificate
from bdops.components.kafka.facts.replicas import CONSTRAINTS, find_observers
from bdops.core.server_settings import ServerSettings, SettingsFile
from bdops.errors import ConfigError
from bdops.logs.rules import ServerLog
from bdops.snapshots.status import SnapshotStatus

T = TypeVar("T")

_STRICT = {"extra": "forbid"}

OFFSETS_TOPIC = "__consumer_offsets"
TRANSACTIONS_TOPIC = "__transaction_state"
SHARE_STATE_TOPIC = "__share_group_state"
INTERNAL_TOPICS = (OFFSETS_TOPIC, TRANSACTIONS_TOPIC)
"""The compacted internal topics that hold coordinator state."""

PARTIAL_TOPICS = "topics/others"
"""The key in `unread` of a state that has only some of the partitions."""

SAMPLED_FIELDS = ("group_samples", "reassignment_samples", "terms")
"""The state fields that hold a window of several samples."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedServer:
    """A server in the inventory. `name` is the instance name, such as `prod/kafka/node1`."""

    __pydantic_config__: ClassVar = _STRICT

    name: str
    host: str
    node_id: int | None = None
    roles: tuple[str, ...] = ("broker",)
    rack: str | None = None
    address: str | None = None
    port: int = 9092


@dataclass(frozen=True, slots=True, kw_only=True)
class Server:
    """The result of connecting to one server of the inventory.

    - `error` and `error_code` (UNREACHABLE or NOT_AUTHORISED) say why the connection failed.
    - `refused` means that the port is closed. After any other error the server may still be serving.
    - `unresponsive` means that it accepted the connection and then timed out.
    - `by_zookeeper` marks a broker in ZooKeeper mode. A migrating cluster has both kinds (KIP-866).
    - `release` is the Kafka release, such as "3.6", inferred from the API versions.
    - `metadata_version` is the cluster's finalized level, and `metadata_newest` this server's highest (KIP-778).
    - `certificate_from` and `certificate_until` are the validity period of its TLS certificate.
    """

    __pydantic_config__: ClassVar = _STRICT

    name: str
    error: str | None = None
    error_code: str | None = None
    refused: bool = False
    unresponsive: bool = False
    by_zookeeper: bool = False
    release: str | None = None
    metadata_version: int | None = None
    metadata_newest: int | None = None
    certificate_from: datetime | None = None
    certificate_until: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Broker:
    """A registered broker. A fenced broker serves nothing (KIP-631, KIP-1073).

    An `unlisted` broker is up but lacks the listener that bdops uses, so its address is unknown.
    """

    __pydantic_config__: ClassVar = _STRICT

    id: int
    fenced: bool = False
    rack: str | None = None
    host: str | None = None
    port: int | None = None
    unlisted: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Voter:
    """A voter or observer of the metadata quorum.

    `lag` is in records, and `lag_ms` uses the leader's clock (KIP-836).
    """

    __pydantic_config__: ClassVar = _STRICT

    id: int
    lag: int | None = None
    lag_ms: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MetadataQuorum:
    """The KRaft quorum as its leader describes it. `leader_id` is None if there is no leader.

    With `by_zookeeper` there is no quorum, and `leader_id` is the broker that ZooKeeper elected as controller.
    """

    __pydantic_config__: ClassVar = _STRICT

    leader_id: int | None = None
    voters: tuple[Voter, ...] = ()
    observers: tuple[Voter, ...] = ()
    epoch: int | None = None
    high_watermark: int | None = None
    by_zookeeper: bool = False

    @property
    def voteless(self) -> frozenset[int]:
        """The controllers that follow as observers, because the vote belongs to their former directory (KIP-853).

        This happens after a disk replacement, and lasts unless `controller.quorum.auto.join.enable` is on.
        """
        observer_lag = {o.id: o.lag_ms for o in self.observers if o.lag_ms is not None}
        return frozenset(
            v.id for v in self.voters if v.id in observer_lag and (v.lag_ms is None or observer_lag[v.id] < v.lag_ms)
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Partition:
    """A partition.

    - `offline` lists the replicas on stopped brokers or failed disks.
    - `led_unseen` means that the leader lacks bdops' listener, so its ID is unknown (LISTENER_NOT_FOUND).
    - `observers` are Confluent Server replicas outside the ISR. Some versions promote them when replicas fail.
    - `lost_in_epoch` is the leader epoch of an offline partition (since Kafka 2.1). Each election raises it.
    """

    __pydantic_config__: ClassVar = _STRICT

    id: int
    leader: int | None = None
    replicas: tuple[int, ...]
    isr: tuple[int, ...]
    offline: tuple[int, ...] = ()
    led_unseen: bool = False
    observers: tuple[int, ...] = ()
    lost_in_epoch: int | None = None

    @property
    def has_leader(self) -> bool:
        return self.leader is not None or self.led_unseen

    @property
    def expected_isr(self) -> tuple[int, ...]:
        """The replicas that should be in the ISR: all except observers that were not promoted."""
        if not self.observers:
            return self.replicas
        return tuple(b for b in self.replicas if b not in self.observers or b in self.isr)


@dataclass(frozen=True, slots=True, kw_only=True)
class Topic:
    """A topic and its partitions."""

    __pydantic_config__: ClassVar = _STRICT

    name: str
    partitions: tuple[Partition, ...]
    internal: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Reassignment:
    """A running partition reassignment."""

    __pydantic_config__: ClassVar = _STRICT

    partition: str
    adding: tuple[int, ...] = ()
    removing: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class LogDir:
    """A broker's log directory. The sizes are those of its volume (KIP-827), and `error` is set if it is offline.

    `replicas` maps partitions to their sizes in bytes. `moving_in` does the same for future replicas (KIP-113).
    """

    __pydantic_config__: ClassVar = _STRICT

    broker: int
    path: str
    error: str | None = None
    total_bytes: int | None = None
    usable_bytes: int | None = None
    replicas: dict[str, int] = field(default_factory=dict)
    moving_in: dict[str, int] = field(default_factory=dict)
    size_untold: bool = False
    """The size can never be known, because the broker does not report it and its host has no SSH access."""
    cordoned: bool = False
    """The directory is being retired, and must get no new replica (KIP-1066, Kafka 4.3)."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LargeLog:
    """The largest partition of one of the largest topics.

    - `size_bytes` is the leader's log size, and `settings` are the topic's.
    - `overdue` is the share (0 to 1) of records older than retention.ms, or None if unknown or not applicable.
    - `ahead_until` is the timestamp of a record from the future, which blocks deletion until then.
    - `uncopied` is the share of a tiered log that is not yet in remote storage.
    """

    __pydantic_config__: ClassVar = _STRICT

    partition: str
    broker: int
    size_bytes: int
    settings: dict[str, str] = field(default_factory=dict)
    overdue: float | None = None
    ahead_until: datetime | None = None
    uncopied: float | None = None


UNKNOWN_GROUP_STATE = "Unknown"
"""The state of a group whose coordinator does not report one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    """A consumer group. `state` is Kafka's term: Empty, Stable, PreparingRebalance, Assigning and so on.

    - `protocol` is `consumer`, "" for a group that only commits offsets (Flink, Spark), or None if unknown.
    - `left` lists the topics with lag that no member consumes. It is None if unknown, as during a rebalance.
    - `passed_over` lists the unassigned partitions that receive records, in topics that the group consumes.
    """

    __pydantic_config__: ClassVar = _STRICT

    name: str
    state: str
    type: str = "classic"
    coordinator: int | None = None
    protocol: str | None = None
    left: tuple[str, ...] | None = None
    passed_over: tuple[str, ...] = ()

    @property
    def has_members(self) -> bool:
        return self.state not in ("Empty", "Dead")

    @property
    def is_self_assigned(self) -> bool:
        """Whether the consumers assign their own partitions, so that only commits show that they are running."""
        return self.protocol == "" and not self.has_members


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenTransaction:
    """A transaction that blocks `read_committed` consumers of a partition at offset `start` (KIP-664).

    `name` is the transactional ID, and `held` the number of blocked records. A `hanging` transaction has no name,
    because no coordinator knows it. `since` is the start time or, if it hangs, the time of its last record.
    """

    __pydantic_config__: ClassVar = _STRICT

    partition: str
    producer: int
    start: int
    since: datetime
    held: int
    name: str | None = None
    hanging: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class GroupSample:
    """The offsets of all groups at one time: group -> partition -> (committed offset, log end or None).

    The newest sample also has, for partitions with lag, their log `starts`, their last `stable` offsets where a
    transaction is open, and those `transactions`. `uncommitted` has the log ends of partitions for which an active
    group has no offset, although it has offsets for others of the topic.
    """

    __pydantic_config__: ClassVar = _STRICT

    at: datetime
    offsets: dict[str, dict[str, tuple[int, int | None]]]
    starts: dict[str, int] = field(default_factory=dict)
    stable: dict[str, int] = field(default_factory=dict)
    transactions: tuple[OpenTransaction, ...] = ()
    uncommitted: dict[str, dict[str, int]] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class ReassignmentSample:
    """The size of the replicas that were being added at one time, by partition."""

    __pydantic_config__: ClassVar = _STRICT

    at: datetime
    copied_bytes: dict[str, int]


@dataclass(frozen=True, slots=True, kw_only=True)
class Term:
    """The controller at one time. `epoch` rises with each election, and is unknown with ZooKeeper."""

    __pydantic_config__: ClassVar = _STRICT

    at: datetime
    leader_id: int | None = None
    epoch: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class KafkaState:
    """One observation of a Kafka cluster.

    Every field from `servers` on is None if it was not collected, with the error in `unread`. If one server's part is
    missing, the key has the form `log_dirs/prod/kafka/node2`. Samples are ordered by time, newest last.

    - `kept_back` names the fields that this managed service never reports.
    - `decommissioned` lists the inventory instances that `kafka decommission` has removed.
    - `deleting` lists the topics that are marked for deletion. Only ZooKeeper reports them.
    - `topic_configs` and `broker_configs` hold the effective settings that checks need. Broker `""` is the default.
    - `volumes` are the log directories without their replicas, for callers that do not need `log_dirs`.
    - `certificates` are those of the TLS listeners that `servers` does not cover.
    - `server_settings` and `settings_files` are all running settings, and the entries of server.properties.
    - `logs` are the logs of unreachable servers, fetched over SSH.
    - `backups` describes the metadata snapshots on this machine.
    """

    __pydantic_config__: ClassVar = _STRICT

    component: Literal["kafka"] = "kafka"
    version: Literal[1] = 1
    cluster: str
    taken_at: datetime
    unread: dict[str, str] = field(default_factory=dict)
    kept_back: tuple[str, ...] = ()
    expected: tuple[ExpectedServer, ...] | None = None
    decommissioned: tuple[str, ...] = ()
    servers: tuple[Server, ...] | None = None
    cluster_id: str | None = None
    brokers: tuple[Broker, ...] | None = None
    quorum: MetadataQuorum | None = None
    terms: tuple[Term, ...] | None = None
    topics: tuple[Topic, ...] | None = None
    deleting: tuple[str, ...] | None = None
    topic_configs: dict[str, dict[str, str]] | None = None
    broker_configs: dict[str, dict[str, str]] | None = None
    reassignments: tuple[Reassignment, ...] | None = None
    reassignment_samples: tuple[ReassignmentSample, ...] | None = None
    log_dirs: tuple[LogDir, ...] | None = None
    volumes: tuple[LogDir, ...] | None = None
    largest_logs: tuple[LargeLog, ...] | None = None
    groups: tuple[Group, ...] | None = None
    group_samples: tuple[GroupSample, ...] | None = None
    certificates: tuple[ListenerCertificate, ...] | None = None
    server_settings: tuple[ServerSettings, ...] | None = None
    settings_files: tuple[SettingsFile, ...] | None = None
    logs: tuple[ServerLog, ...] | None = None
    backups: SnapshotStatus | None = None

    @classmethod
    def from_text(cls, text: str, where: str, taken_at: datetime) -> KafkaState | None:
        """Parse the output of `kafka-topics --describe`, or return None for any other text. Raises ConfigError."""
        from bdops.components.kafka.collect.describe_output import is_describe_output, parse_describe_output

        if not is_describe_output(text):
            return None
        output = parse_describe_output(text, where)
        if any(row.in_sync is None for rows in output.topics.values() for row in rows):
            raise ConfigError("some lines have no Isr column", where=where, code="STATE_INVALID")
        topics = tuple(
            Topic(
                name=name,
                partitions=tuple(
                    Partition(
                        id=row.number,
                        leader=None if row.leader < 0 else row.leader,
                        replicas=tuple(row.replicas),
                        isr=tuple(row.in_sync or ()),
                        offline=tuple(row.offline),
                        observers=tuple(row.observers),
                    )
                    for row in sorted(rows, key=lambda row: row.number)
                ),
            )
            for name, rows in sorted(output.topics.items())
        )
        moves = tuple(
            Reassignment(
                partition=partition_name(name, row.number), adding=tuple(row.adding), removing=tuple(row.removing)
            )
            for name, rows in output.topics.items()
            for row in rows
            if row.moving
        )
        return cls(
            cluster="described",
            taken_at=taken_at,
            unread={PARTIAL_TOPICS: output.partial} if output.partial else {},
            topics=topics,
            deleting=tuple(output.deleting) or None,
            topic_configs={name: {"min.insync.replicas": str(n)} for name, n in output.min_in_sync.items()},
            # Before Kafka 2.6 the output does not show reassignments (KAFKA-9688).
            reassignments=moves or None,
        )

    @property
    def disks(self) -> tuple[LogDir, ...] | None:
        """The log directories, for callers that do not need their replicas."""
        return self.volumes if self.log_dirs is None else self.log_dirs

    def partitions(self) -> Iterator[tuple[Topic, Partition]]:
        """Yield every partition with its topic."""
        for topic in self.topics or ():
            for partition in topic.partitions:
                yield topic, partition


def with_unlisted(
    brokers: tuple[Broker, ...], topics: tuple[Topic, ...]
) -> tuple[tuple[Broker, ...], tuple[Topic, ...]]:
    """Add the live brokers that are missing from the metadata because they lack bdops' listener.

    A stopped broker never shares an ISR with others. An ISR member that is not listed is therefore up, even though the
    response marks its replicas as offline.
    """
    listed = {b.id for b in brokers}
    unlisted = {b for t in topics for p in t.partitions if len(p.isr) > 1 or p.led_unseen for b in p.isr} - listed
    if not unlisted:
        return brokers, topics
    corrected = tuple(
        replace(
            t,
            partitions=tuple(
                replace(p, offline=tuple(b for b in p.offline if b not in unlisted or b not in p.isr))
                for p in t.partitions
            ),
        )
        for t in topics
    )
    added = (Broker(id=b, unlisted=True) for b in unlisted)
    return tuple(sorted((*brokers, *added), key=lambda b: b.id)), corrected


def with_observers(topics: tuple[Topic, ...], configs: Mapping[str, Mapping[str, str]]) -> tuple[Topic, ...]:
    """Mark each partition's observers. The protocol does not report them, but the topic's settings do."""
    if not any(CONSTRAINTS in values for values in configs.values()):
        return topics
    return tuple(
        replace(
            t, partitions=tuple(replace(p, observers=find_observers(p.replicas, constraints)) for p in t.partitions)
        )
        if (constraints := configs.get(t.name, {}).get(CONSTRAINTS))
        else t
        for t in topics
    )


def partition_name(topic: str, number: int) -> str:
    """Return a name such as `orders-3`, as Kafka's tools and directories use it."""
    return f"{topic}-{number}"


def log_dir_move_key(partition: str, broker: int) -> str:
    """Return the key of a move between log directories in a ReassignmentSample."""
    return f"{partition} within {broker}"


@lru_cache(maxsize=1 << 16)
def split_partition(name: str) -> tuple[str, int]:
    """Split `orders-3` into topic and number. Raises ValueError if there is no number."""
    topic, _, number = name.rpartition("-")
    if not topic:
        raise ValueError(f"{name!r} is not a partition: expected topic-number")
    return topic, int(number)


def by_topic(values: Mapping[str, T]) -> dict[str, list[tuple[int, T]]]:
    """Group per-partition values by topic, as requests need them."""
    grouped: dict[str, list[tuple[int, T]]] = defaultdict(list)
    for (topic, number), value in zip(map(split_partition, values), values.values(), strict=True):
        grouped[topic].append((number, value))
    return dict(grouped)
