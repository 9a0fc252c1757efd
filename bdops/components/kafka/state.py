"""What can be observed of a Kafka cluster, as plain frozen data.

The names are Kafka's own: configuration keys are those of the servers, a partition is `topic-number`, a
broker is its number. Lists of partitions are reached through `partitions()` alone, so that another form of
the table (columns, for millions of replicas) can come later without touching a check.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import lru_cache
from typing import ClassVar, Literal, TypeVar

from bdops.components.kafka.facts.replicas import CONSTRAINTS, observers_of
from bdops.errors import ConfigError
from bdops.logs.rules import ServerLog
from bdops.snapshots.status import SnapshotStatus

T = TypeVar("T")

_STRICT = {"extra": "forbid"}

OFFSETS_TOPIC = "__consumer_offsets"
TRANSACTIONS_TOPIC = "__transaction_state"
SHARE_STATE_TOPIC = "__share_group_state"
KAFKAS_OWN = (OFFSETS_TOPIC, TRANSACTIONS_TOPIC)
"""Kafka's own topics with a state in them: compacted, never cut by age."""

PARTIAL_TOPICS = "topics/others"
"""The key of `unread` in a state that has only some of the partitions."""

SAMPLED_READINGS = ("group_samples", "reassignment_samples", "terms")
"""The readings that a window of several observations is kept of."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedServer:
    """A server that the inventory has. `name` is the instance's name (`prod/kafka/node1`)."""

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
    """Whether one server of the inventory answered on its own listener; `error` says why not.

    `error_code` is that of bdops' errors: UNREACHABLE or NOT_AUTHORISED. `refused`: nothing listens at its port, so
    that it is known not to serve; any other silence may mean anything. `by_zookeeper`: a broker that follows no
    metadata log. While a cluster moves to KRaft it has such brokers, and controllers that vote (KIP-866).

    `release` is the Kafka release that a broker speaks ("3.6"), as far as its requests tell it. `metadata_version` is
    the level that is in force in the cluster, `metadata_newest` the newest that this server knows (KIP-778).
    `certificate_from` and `certificate_until` are of its TLS certificate.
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
    """A broker as it is registered with the controllers. A fenced one serves nothing (KIP-631, KIP-1073).

    `unlisted`: it serves, and has no listener of the name that was asked over, so that its address is not told there.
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
    """A member of the metadata quorum. `lag` is in records; `lag_ms` is by the leader's clock (KIP-836)."""

    __pydantic_config__: ClassVar = _STRICT

    id: int
    lag: int | None = None
    lag_ms: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MetadataQuorum:
    """The KRaft quorum as its active leader describes it. `leader_id` is None when no server says it leads.

    `by_zookeeper`: there is none. ZooKeeper elects a broker as the controller, `leader_id`; nobody votes, and nobody
    follows a metadata log.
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
        """Controllers that follow as observers, while a log directory that they have no more is what votes (KIP-853).

        So is one that was given a new disk. Unless `controller.quorum.auto.join.enable` is on, it stays so.
        """
        heard = {o.id: o.lag_ms for o in self.observers if o.lag_ms is not None}
        return frozenset(v.id for v in self.voters if v.id in heard and (v.lag_ms is None or heard[v.id] < v.lag_ms))


@dataclass(frozen=True, slots=True, kw_only=True)
class Partition:
    """One partition. `offline` are replicas on dead brokers or failed disks.

    Without a `leader` it is offline, unless it is `led_unseen`: by a broker without a listener of the name that was
    asked over, whose number is then not told (LISTENER_NOT_FOUND). `observers` are replicas of Confluent Server that
    copy and do not join the in-sync set; when replicas fail, some versions promote them into it.
    `lost_in_epoch`: the leader epoch of one without a leader (told from Kafka 2.1 on); each new leader raises it.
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
    def is_led(self) -> bool:
        return self.leader is not None or self.led_unseen

    @property
    def to_sync(self) -> tuple[int, ...]:
        """The replicas that are to be in sync: all but observers that nobody promoted."""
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
    """A partition whose replicas are being moved."""

    __pydantic_config__: ClassVar = _STRICT

    partition: str
    adding: tuple[int, ...] = ()
    removing: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class LogDir:
    """One log directory of a broker. Sizes are of its volume (KIP-827); `error` is set when the directory is offline.

    `replicas` maps a partition to its size in bytes; `moving_in` likewise the copies that a move between
    directories has not finished yet (KIP-113).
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
    """The broker does not tell the volume's size, and its host takes no logins: nobody ever will."""
    cordoned: bool = False
    """The directory is being retired, and must get no new replica (KIP-1066, Kafka 4.3)."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LargeLog:
    """The largest partition of one of the topics that take the most room, and whether old records leave it.

    `size_bytes` is what its leader holds, `settings` are its topic's. `overdue` is the share of its records that are
    older than retention.ms allows, from 0 to 1; None where that does not apply, or is not known. `ahead_until` is the
    time of a record that is written in the future: until then Kafka keeps it, and all that came after it.
    `uncopied` is the share that the remote storage of a tiered topic does not have yet.
    """

    __pydantic_config__: ClassVar = _STRICT

    partition: str
    broker: int
    size_bytes: int
    settings: dict[str, str] = field(default_factory=dict)
    overdue: float | None = None
    ahead_until: datetime | None = None
    uncopied: float | None = None


UNTOLD = "Unknown"
"""The state of a group whose coordinator does not tell it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    """A consumer group. `state` is Kafka's word: Empty, Stable, PreparingRebalance, Assigning, ...

    `protocol` is what its members agree on: `consumer`; "" for a group that only ever committed offsets, as Flink and
    Spark do, whose consumers assign partitions themselves; None when not told. `left` are topics that it is behind on
    and that no member has a partition of; None when not told, as in the middle of a rebalance. `passed_over` are
    partitions that get records and that no member has, while members have others of that topic.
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
    def assigns_itself(self) -> bool:
        """Whether its consumers are no members: nobody can tell whether they run, but for what they commit."""
        return self.protocol == "" and not self.has_members


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenTransaction:
    """A transaction that holds `read_committed` consumers of a partition back from `start` on (KIP-664).

    `name` is the transactional id. A `hanging` one has none: all coordinators were asked, and none has it open, so that
    nobody will ever end it. `since` is when it was begun; of a hanging one, the time of its last record. `held` records
    wait behind it.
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
    """Where all groups stood at one moment: group -> partition -> (committed offset, log end or None when unknown).

    Of the partitions that a group was behind on at the newest moment, `starts` has where their log begins, and
    `stable` the offset at which an open transaction holds `read_committed` consumers back, if one does; `transactions`
    are those.
    `uncommitted` has the log ends of partitions that a group with members has no offset of, while it has one of others
    of that topic.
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
    """How many bytes the replicas that are being added held at one moment, by partition."""

    __pydantic_config__: ClassVar = _STRICT

    at: datetime
    copied_bytes: dict[str, int]


@dataclass(frozen=True, slots=True, kw_only=True)
class Term:
    """Who was the controller at one moment. `epoch` rises with each election; ZooKeeper's is not told."""

    __pydantic_config__: ClassVar = _STRICT

    at: datetime
    leader_id: int | None = None
    epoch: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class KafkaState:
    """One observation of one Kafka cluster.

    Every field from `servers` on is a reading: None when it was not read, with the reason in `unread`. A
    reading of which one server's part is missing has `unread["log_dirs/prod/kafka/node2"]`.
    `topic_configs` maps a topic, `broker_configs` a broker's number (`""`: the cluster-wide default), to
    effective values by Kafka's configuration keys; only the keys that checks look at need be there.
    `volumes` are the log directories without their replicas; they are read where `log_dirs` is not wanted.
    `deleting` are topics that are marked for deletion, and still there; ZooKeeper tells them, and no broker does.
    The samples are in order of time, the newest last.
    `logs` are those of servers that do not answer, as far as bdops may log in to their hosts.
    `backups` are those of the metadata; read by this machine, not from the cluster.
    `decommissioned` are instances of the inventory that `kafka decommission` has removed from the cluster.
    `kept_back` are readings that nobody will ever tell: the servers are a service that keeps them to itself.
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
    logs: tuple[ServerLog, ...] | None = None
    backups: SnapshotStatus | None = None

    @classmethod
    def from_text(cls, text: str, where: str, taken_at: datetime) -> KafkaState | None:
        """What the text of `kafka-topics --describe` tells; None of any other text. Raises ConfigError."""
        from bdops.components.kafka.collect.describe_output import described, is_described

        if not is_described(text):
            return None
        found = described(text, where)
        if any(row.in_sync is None for rows in found.topics.values() for row in rows):
            raise ConfigError("some lines do not tell who is in sync (Isr)", where=where, code="STATE_INVALID")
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
            for name, rows in sorted(found.topics.items())
        )
        moves = tuple(
            Reassignment(
                partition=partition_name(name, row.number), adding=tuple(row.adding), removing=tuple(row.removing)
            )
            for name, rows in found.topics.items()
            for row in rows
            if row.moving
        )
        return cls(
            cluster="described",
            taken_at=taken_at,
            unread={PARTIAL_TOPICS: found.partial} if found.partial else {},
            topics=topics,
            deleting=tuple(found.deleting) or None,
            topic_configs={name: {"min.insync.replicas": str(n)} for name, n in found.min_in_sync.items()},
            # Before Kafka 2.6 the text does not tell of any (KAFKA-9688).
            reassignments=moves or None,
        )

    @property
    def disks(self) -> tuple[LogDir, ...] | None:
        """The log directories as far as they were read: for who does not ask what is in them."""
        return self.volumes if self.log_dirs is None else self.log_dirs

    def partitions(self) -> Iterator[tuple[Topic, Partition]]:
        """Every partition with its topic, in the state's order; none when topics were not read."""
        for topic in self.topics or ():
            for partition in topic.partitions:
                yield topic, partition


def with_unlisted(
    brokers: tuple[Broker, ...], topics: tuple[Topic, ...]
) -> tuple[tuple[Broker, ...], tuple[Topic, ...]]:
    """Add the brokers that serve and are not listed, as they lack the listener that was asked over.

    A broker that does not serve is never in an in-sync set with others. Such a set tells that the replicas of an
    unlisted one are not offline, as which a server lists them.
    """
    listed = {b.id for b in brokers}
    unlisted = {b for t in topics for p in t.partitions if len(p.isr) > 1 or p.led_unseen for b in p.isr} - listed
    if not unlisted:
        return brokers, topics
    found = tuple(
        replace(
            t,
            partitions=tuple(
                replace(p, offline=tuple(b for b in p.offline if b not in unlisted or b not in p.isr))
                for p in t.partitions
            ),
        )
        for t in topics
    )
    more = (Broker(id=b, unlisted=True) for b in unlisted)
    return tuple(sorted((*brokers, *more), key=lambda b: b.id)), found


def with_observers(topics: tuple[Topic, ...], configs: Mapping[str, Mapping[str, str]]) -> tuple[Topic, ...]:
    """Tell the observers of each partition, which the protocol does not: by its topic's settings."""
    if not any(CONSTRAINTS in values for values in configs.values()):
        return topics
    return tuple(
        replace(t, partitions=tuple(replace(p, observers=observers_of(p.replicas, constraints)) for p in t.partitions))
        if (constraints := configs.get(t.name, {}).get(CONSTRAINTS))
        else t
        for t in topics
    )


def partition_name(topic: str, number: int) -> str:
    """`orders-3`, as Kafka's own tools and folders write it."""
    return f"{topic}-{number}"


def within_broker(partition: str, broker: int) -> str:
    """What a move between the log directories of one broker is called among the samples of moves."""
    return f"{partition} within {broker}"


@lru_cache(maxsize=1 << 16)
def split_partition(name: str) -> tuple[str, int]:
    """The topic and number of `orders-3`. Raises ValueError when there is no number."""
    topic, _, number = name.rpartition("-")
    if not topic:
        raise ValueError(f"{name!r} is not a partition: expected topic-number")
    return topic, int(number)


def by_topic(values: Mapping[str, T]) -> dict[str, list[tuple[int, T]]]:
    """Values of partitions as requests have them: by topic, with the partitions' numbers."""
    found: dict[str, list[tuple[int, T]]] = defaultdict(list)
    for (topic, number), value in zip(map(split_partition, values), values.values(), strict=True):
        found[topic].append((number, value))
    return dict(found)
