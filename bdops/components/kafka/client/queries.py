"""What is asked of Kafka servers: one function a question, from a connection to plain state.

`deadline` is of time.monotonic() everywhere. All raise Unreachable, NotAuthorised or OperationFailed.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from functools import lru_cache
from typing import Any

from kafka.protocol.admin import (
    DescribeClusterRequest,
    DescribeConfigsRequest,
    DescribeLogDirsRequest,
    DescribeQuorumRequest,
    ListPartitionReassignmentsRequest,
)
from kafka.protocol.consumer import ListOffsetsRequest
from kafka.protocol.metadata import MetadataRequest

from bdops.components.kafka.client.connection import Connection, lacking, raise_for
from bdops.components.kafka.facts.replicas import CONSTRAINTS, real_copies
from bdops.components.kafka.state import (
    Broker,
    LogDir,
    MetadataQuorum,
    Partition,
    Reassignment,
    Topic,
    Voter,
    by_topic,
    partition_name,
)

TOPIC_KEYS = (
    "min.insync.replicas",
    "unclean.leader.election.enable",
    "leader.replication.throttled.replicas",
    "follower.replication.throttled.replicas",
    "cleanup.policy",
    "retention.ms",
    "retention.bytes",
    CONSTRAINTS,
)
STORAGE_KEYS = (
    "cleanup.policy",
    "retention.ms",
    "retention.bytes",
    "segment.bytes",
    "message.timestamp.type",
    "remote.storage.enable",
    "local.retention.bytes",
    "remote.log.copy.disable",
    "remote.copy.lag.ms",
    "remote.copy.lag.bytes",
)
"""What decides for how long records stay; read of the largest topics alone."""
BROKER_KEYS = (
    "min.insync.replicas",
    "default.replication.factor",
    "offsets.topic.replication.factor",
    "transaction.state.log.replication.factor",
    "transaction.state.log.min.isr",
    "inter.broker.protocol.version",
    "offsets.retention.minutes",
    "auto.leader.rebalance.enable",
    "log.cleaner.enable",
    "unclean.leader.election.enable",
    "leader.replication.throttled.rate",
    "follower.replication.throttled.rate",
    "replica.alter.log.dirs.io.max.bytes.per.second",
)
"""The configuration keys that checks look at. The three rates are unlimited unless somebody set them."""

_TOPIC, _BROKER = 2, 4
"""Resource types of the protocol."""

LATEST_TIERED, EARLIEST_LOCAL, MAX_TIMESTAMP, EARLIEST, LATEST = -5, -4, -3, -2, -1
"""Times with a meaning of their own (ListOffsets; KIP-734, KIP-405, KIP-1005)."""
_SINCE = {MAX_TIMESTAMP: 7, EARLIEST_LOCAL: 8, LATEST_TIERED: 9}
"""The version from which on they mean that: an older server would answer with the first record."""
NO_RECORD = -1
"""The offset of a time that no record has."""
_CONSUMER, DEBUGGING_REPLICA = -1, -2
"""Who asks for offsets: a consumer sees records that are replicated, a replica all of them."""

_UNKNOWN_TOPIC = 3
_NO_LEADER_HERE = 6
"""NOT_LEADER_OR_FOLLOWER: what a controller that is not the active one answers."""


_TOPIC_NOT_AUTHORISED = 29
_LISTENER_NOT_FOUND = 72
"""The partition has a leader, which has no listener of the name that the request came in by."""
DESCRIBE_CLUSTER = "Describe on the cluster"
_NO_TOPIC = "bdops-that-is-no-topic"
_NAMES_WITHOUT_MAKING = 4
"""The version of Metadata from which on a question about a topic does not make it (Kafka 0.11)."""


def described_cluster(connection: Connection, deadline: float) -> tuple[str, tuple[Broker, ...]]:
    """The cluster's id and its registered brokers, the fenced ones included (KIP-1073, Kafka 4.0).

    An older server lists live brokers alone; what is missing then shows as a broker that is not registered.
    """
    if not connection.knows(DescribeClusterRequest):
        # Before Kafka 2.8 (KIP-700).
        old = described_metadata(connection, deadline)
        return old.cluster_id, tuple(
            sorted(
                (Broker(id=b.node_id, rack=b.rack, host=b.host, port=b.port) for b in old.brokers), key=lambda b: b.id
            )
        )
    fenced_too = connection.knows(DescribeClusterRequest, 2)
    response = connection.call(DescribeClusterRequest(include_fenced_brokers=fenced_too), deadline=deadline)
    raise_for(response.error_code, response.error_message, "describe cluster")
    brokers = (
        Broker(id=b.broker_id, fenced=b.is_fenced, rack=b.rack, host=b.host, port=b.port) for b in response.brokers
    )
    return response.cluster_id, tuple(sorted(brokers, key=lambda b: b.id))


def all_topics(connection: Connection, deadline: float) -> Iterable[Any]:
    """The protocol's own entry of every topic. Raises NotAuthorised when some may be hidden from us."""
    response = connection.call(_metadata_request(None), deadline=deadline)
    if not connection.knows(MetadataRequest, _NAMES_WITHOUT_MAKING):
        return list(response.topics)
    # A server leaves out what the user may not see, without a word: only of a topic that is named does it say so.
    named = connection.call(_metadata_request([_NO_TOPIC]), deadline=deadline)
    if any(t.error_code == _TOPIC_NOT_AUTHORISED for t in named.topics):
        raise lacking("topics may be hidden from us", "Describe on all topics", code="KAFKA_TOPICS_HIDDEN")
    return list(response.topics)


def named_topics(connection: Connection, names: Collection[str], deadline: float) -> list[Any]:
    """The protocol's own entry of those of these topics that are there. Raises NotAuthorised for a hidden one."""
    if not names:
        return []
    return _existing(connection.call(_metadata_request(names), deadline=deadline).topics)


def _existing(told: Iterable[Any]) -> list[Any]:
    """The entries of topics that are there. Any other error raises: such an entry does not tell the partitions."""
    found = [t for t in told if t.error_code != _UNKNOWN_TOPIC]
    for topic in found:
        raise_for(topic.error_code, None, f"describe topic {topic.name}", needs=f"Describe on topic {topic.name}")
    return found


def described_topics(connection: Connection, deadline: float) -> tuple[Topic, ...]:
    """All topics with their partitions, by name. Raises NotAuthorised when some may be hidden from us.

    One that is being deleted is left out.
    """
    return topics_of(all_topics(connection, deadline))


def topics_of(told: Iterable[Any]) -> tuple[Topic, ...]:
    """The topics of the protocol's answer, by name. With an error of one of them they are not known: that raises."""
    return tuple(
        Topic(
            name=t.name,
            internal=bool(t.is_internal),
            partitions=tuple(partition_of(p) for p in sorted(t.partitions, key=lambda p: p.partition_index)),
        )
        for t in sorted(_existing(told), key=lambda t: t.name)
    )


def partition_of(told: Any) -> Partition:
    """A partition of the protocol's answer."""
    replicas, in_sync = real_copies(tuple(told.replica_nodes), tuple(told.isr_nodes))
    return Partition(
        id=told.partition_index,
        leader=told.leader_id if told.leader_id >= 0 else None,
        replicas=replicas,
        isr=in_sync,
        offline=tuple(told.offline_replicas or ()),
        led_unseen=told.error_code == _LISTENER_NOT_FOUND,
        lost_in_epoch=told.leader_epoch if told.leader_id < 0 <= told.leader_epoch else None,
    )


def replicas_of(connection: Connection, topics: Iterable[str], deadline: float) -> dict[str, tuple[int, ...]]:
    """The replicas of each partition of these topics; those that are gone are left out."""
    response = connection.call(_metadata_request(topics), deadline=deadline)
    return {
        partition_name(t.name, p.partition_index): partition_of(p).replicas
        for t in _existing(response.topics)
        for p in t.partitions
    }


def described_metadata(connection: Connection, deadline: float, *, operations: bool = False) -> Any:
    """The protocol's own answer about the cluster, without topics. `operations`: what we may do too (KIP-430)."""
    return connection.call(_metadata_request([], operations=operations), deadline=deadline)


def _metadata_request(topics: Iterable[str] | None, *, operations: bool = False) -> MetadataRequest:
    """`topics`: None for all. Before Kafka 0.11 a topic that is named may be made by that, so none can be asked for."""
    entry = MetadataRequest.MetadataRequestTopic
    named = None if topics is None else [entry(name=name) for name in topics]
    return MetadataRequest(
        topics=named,
        allow_auto_topic_creation=not named,
        include_cluster_authorized_operations=operations,
        include_topic_authorized_operations=False,
    )


def topic_configs(connection: Connection, topics: Iterable[str], deadline: float) -> dict[str, dict[str, str]]:
    """The effective values of TOPIC_KEYS by topic, without deleted topics and keys that have no value."""
    return _configs(connection, _TOPIC, topics, TOPIC_KEYS, deadline, may_be_gone=True)


def storage_configs(connection: Connection, topics: Iterable[str], deadline: float) -> dict[str, dict[str, str]]:
    """The effective values of STORAGE_KEYS by topic, without topics that are gone."""
    return _configs(connection, _TOPIC, topics, STORAGE_KEYS, deadline, may_be_gone=True)


def configs_of_topic(connection: Connection, topic: str, deadline: float) -> dict[str, str] | None:
    """The effective values of TOPIC_KEYS of one topic; None when there is no such topic."""
    return _configs(connection, _TOPIC, [topic], TOPIC_KEYS, deadline, may_be_gone=True).get(topic)


def own_number(connection: Connection, candidates: Iterable[int], deadline: float) -> int | None:
    """Which of these brokers the server is; None when it is none of them, or does not tell.

    A broker tells its own configuration alone, and refuses that of others.
    """
    entry, keys = DescribeConfigsRequest.DescribeConfigsResource, ["broker.rack"]
    request = DescribeConfigsRequest(
        resources=[entry(resource_type=_BROKER, resource_name=str(n), configuration_keys=keys) for n in candidates],
        include_synonyms=False,
        include_documentation=False,
    )
    found = [r.resource_name for r in connection.call(request, deadline=deadline).results if not r.error_code]
    return int(found[0]) if len(found) == 1 else None


def broker_configs(
    connection: Connection, broker: int | None, deadline: float, keys: Iterable[str] = BROKER_KEYS
) -> dict[str, str]:
    """The effective values of these keys of a broker, which only it answers; None: the cluster-wide default."""
    name = "" if broker is None else str(broker)
    return _configs(connection, _BROKER, [name], keys, deadline).get(name, {})


def described_log_dirs(
    connection: Connection, broker: int, deadline: float, *, with_replicas: bool = True
) -> tuple[LogDir, ...]:
    """The log directories of the broker that is asked, with its replicas' sizes unless they are not wanted."""
    response = connection.call(DescribeLogDirsRequest(topics=None if with_replicas else []), deadline=deadline)
    raise_for(response.error_code or 0, None, "describe log directories", needs=DESCRIBE_CLUSTER)
    found = []
    for entry in response.results:
        replicas: dict[str, int] = {}
        moving: dict[str, int] = {}
        for topic in entry.topics:
            for p in topic.partitions:
                into = moving if p.is_future_key else replicas
                into[partition_name(topic.name, p.partition_index)] = p.partition_size
        found.append(
            LogDir(
                broker=broker,
                path=entry.log_dir,
                error=error_name(entry.error_code),
                total_bytes=_known(entry.total_bytes),
                usable_bytes=_known(entry.usable_bytes),
                replicas=replicas,
                moving_in=moving,
                cordoned=bool(entry.is_cordoned),
            )
        )
    return tuple(sorted(found, key=lambda d: d.path))


def described_quorum(connection: Connection, deadline: float) -> MetadataQuorum | None:
    """The metadata quorum, as the active controller sees it; None from a controller that is not the active one.

    A broker passes the question on to the active controller, and waits when there is none.
    """
    question = DescribeQuorumRequest.TopicData
    partition = question.PartitionData(partition_index=0)
    request = DescribeQuorumRequest(topics=[question(topic_name="__cluster_metadata", partitions=[partition])])
    response = connection.call(request, deadline=deadline)
    if response.error_code == _NO_LEADER_HERE:
        return None
    raise_for(response.error_code, response.error_message, "describe quorum", needs=DESCRIBE_CLUSTER)
    found = response.topics[0].partitions[0]
    if found.error_code == _NO_LEADER_HERE:
        return None
    raise_for(found.error_code, found.error_message, "describe quorum", needs=DESCRIBE_CLUSTER)
    leader = next((v for v in found.current_voters if v.replica_id == found.leader_id), None)

    def voter(replica: Any) -> Voter:
        lag = lag_ms = None
        if leader is not None and replica.log_end_offset >= 0:
            lag = max(0, leader.log_end_offset - replica.log_end_offset)
        if leader is not None and replica.last_caught_up_timestamp > 0:
            lag_ms = max(0, leader.last_caught_up_timestamp - replica.last_caught_up_timestamp)
        return Voter(id=replica.replica_id, lag=lag, lag_ms=lag_ms)

    return MetadataQuorum(
        leader_id=found.leader_id if found.leader_id >= 0 else None,
        epoch=found.leader_epoch,
        high_watermark=found.high_watermark,
        voters=tuple(sorted(map(voter, found.current_voters), key=lambda v: v.id)),
        observers=tuple(sorted(map(voter, found.observers), key=lambda v: v.id)),
    )


def controller_by_zookeeper(connection: Connection, deadline: float) -> MetadataQuorum:
    """The broker that is the controller, by a broker that hears of it from ZooKeeper.

    With KRaft this field of the answer has any live broker (KIP-590).
    """
    found = described_metadata(connection, deadline).controller_id
    return MetadataQuorum(leader_id=found if found >= 0 else None, by_zookeeper=True)


def reassignments(connection: Connection, deadline: float) -> tuple[Reassignment, ...]:
    """The reassignments in flight. With KRaft the question is passed on to the active controller, else it must be asked
    itself."""
    response = connection.call(ListPartitionReassignmentsRequest(topics=None), deadline=deadline)
    raise_for(response.error_code, response.error_message, "list reassignments", needs=DESCRIBE_CLUSTER)
    return tuple(
        Reassignment(
            partition=partition_name(t.name, p.partition_index),
            adding=tuple(p.adding_replicas),
            removing=tuple(p.removing_replicas),
        )
        for t in response.topics
        for p in t.partitions
    )


def tells_of_tiers(connection: Connection) -> bool:
    """Whether the server tells what the remote storage has, and what its disk (Kafka 3.9)."""
    return connection.knows(ListOffsetsRequest, _SINCE[LATEST_TIERED])


def log_ends(
    connection: Connection, partitions: Iterable[str], deadline: float, *, unreplicated: bool = False
) -> dict[str, int]:
    """The high watermark of each partition that the server leads, which is where its log ends for consumers.

    `unreplicated`: where the leader's own log ends. Others are left out.
    """
    wanted = dict.fromkeys(partitions, LATEST)
    replica = DEBUGGING_REPLICA if unreplicated else _CONSUMER
    return {n: at for n, (at, _) in offsets_at(connection, wanted, deadline, replica=replica).items()}


def log_starts(connection: Connection, partitions: Iterable[str], deadline: float) -> dict[str, int]:
    """Where the log of each partition that the server leads begins."""
    wanted = dict.fromkeys(partitions, EARLIEST)
    return {n: at for n, (at, _) in offsets_at(connection, wanted, deadline).items()}


def stable_offsets(connection: Connection, partitions: Iterable[str], deadline: float) -> dict[str, int]:
    """How far `read_committed` consumers may read: the log's end, or where the oldest open transaction begins."""
    wanted = dict.fromkeys(partitions, LATEST)
    return {n: at for n, (at, _) in offsets_at(connection, wanted, deadline, committed=True).items()}


def offsets_at(
    connection: Connection,
    times: Mapping[str, int],
    deadline: float,
    *,
    replica: int = _CONSUMER,
    committed: bool = False,
    with_none: bool = False,
) -> dict[str, tuple[int, int]]:
    """(offset, timestamp in ms) of the first record that is not older than a time, or of EARLIEST, LATEST, ...

    Of the partitions that the server leads; others are left out. So are those without such a record, unless
    `with_none`: then they have NO_RECORD for an offset. `committed`: as a `read_committed` consumer sees them. Raises
    Unsupported for a time that an older server does not know.
    """
    entry = ListOffsetsRequest.ListOffsetsTopic
    request = ListOffsetsRequest(
        replica_id=replica,
        isolation_level=int(committed),
        topics=[
            entry(name=topic, partitions=[_offset_query(n, t) for n, t in wanted])
            for topic, wanted in by_topic(times).items()
        ],
    )
    newer = max((_SINCE[t] for t in {*times.values()} & _SINCE.keys()), default=None)
    response = connection.call(request, deadline=deadline, min_version=newer)
    return {
        partition_name(t.name, p.partition_index): (p.offset, p.timestamp)
        for t in response.topics
        for p in t.partitions
        if not p.error_code and (with_none or p.offset != NO_RECORD)
    }


@lru_cache(maxsize=4096)
def _offset_query(partition: int, timestamp: int) -> Any:
    """Return a partition's entry of ListOffsets. Entries are slow to build, and all topics can share them."""
    return ListOffsetsRequest.ListOffsetsTopic.ListOffsetsPartition(partition_index=partition, timestamp=timestamp)


def _configs(
    connection: Connection,
    kind: int,
    names: Iterable[str],
    keys: Iterable[str],
    deadline: float,
    *,
    may_be_gone: bool = False,
) -> dict[str, dict[str, str]]:
    resource = DescribeConfigsRequest.DescribeConfigsResource
    request = DescribeConfigsRequest(
        resources=[resource(resource_type=kind, resource_name=n, configuration_keys=list(keys)) for n in names],
        include_synonyms=False,
        include_documentation=False,
    )
    response = connection.call(request, deadline=deadline)
    found: dict[str, dict[str, str]] = {}
    for result in response.results:
        if may_be_gone and result.error_code == _UNKNOWN_TOPIC:
            continue
        raise_for(
            result.error_code,
            result.error_message,
            f"describe configuration of {result.resource_name or 'the cluster'}",
            needs=f"DescribeConfigs on {'all topics' if kind == _TOPIC else 'the cluster'}",
        )
        found[result.resource_name] = _values(result.configs)
    return found


def _values(configs: Iterable[Any]) -> dict[str, str]:
    """Return the values that are set. An empty cleanup.policy is a value: it keeps all records (Kafka 4.2)."""
    return {c.name: c.value for c in configs if c.value or (c.value == "" and c.name == "cleanup.policy")}


def error_name(error_code: int) -> str | None:
    """Kafka's name of an error code; None for 0."""
    from kafka.errors import for_code

    return for_code(error_code).__name__ if error_code else None


def _known(size: int | None) -> int | None:
    return None if size is None or size < 0 else size
