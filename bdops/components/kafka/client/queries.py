"""Requests that read a Kafka cluster, and the conversion of their responses to state objects.

Every `deadline` is a time.monotonic() value. All functions raise Unreachable, NotAuthorised or OperationFailed.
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

from bdops.components.kafka.client.connection import Connection, missing_acl_error, raise_for
from bdops.components.kafka.facts.replicas import CONSTRAINTS, distinct_replicas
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
"""The settings that determine retention. They are read only for the largest topics."""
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
"""The broker settings that checks need. The three rates are unlimited by default."""

_TOPIC, _BROKER = 2, 4
"""Resource types of the protocol."""

LATEST_TIERED, EARLIEST_LOCAL, MAX_TIMESTAMP, EARLIEST, LATEST = -5, -4, -3, -2, -1
"""The special timestamps of ListOffsets (KIP-734, KIP-405, KIP-1005)."""
_MIN_VERSIONS = {MAX_TIMESTAMP: 7, EARLIEST_LOCAL: 8, LATEST_TIERED: 9}
"""The first request version for each. An older server would return the first record instead."""
NO_RECORD = -1
"""The offset that is returned when no record matches a timestamp."""
_CONSUMER, DEBUGGING_REPLICA = -1, -2
"""Replica IDs for ListOffsets. A consumer sees only replicated records, and a replica sees all."""

_UNKNOWN_TOPIC = 3
_NOT_LEADER_OR_FOLLOWER = 6
"""A controller other than the active one returns this error."""


_TOPIC_NOT_AUTHORISED = 29
_LISTENER_NOT_FOUND = 72
"""The partition's leader lacks the listener on which the request arrived."""
DESCRIBE_CLUSTER = "Describe on the cluster"
_NO_TOPIC = "bdops-that-is-no-topic"
_NO_AUTO_CREATE_VERSION = 4
"""The first Metadata version that can query a topic without creating it (Kafka 0.11)."""


def describe_cluster(connection: Connection, deadline: float) -> tuple[str, tuple[Broker, ...]]:
    """Return the cluster ID and the registered brokers.

    Fenced brokers are included since Kafka 4.0 (KIP-1073). With older servers they appear to be unregistered.
    """
    if not connection.supports(DescribeClusterRequest):
        # Before Kafka 2.8 (KIP-700).
        old = fetch_metadata(connection, deadline)
        return old.cluster_id, tuple(
            sorted(
                (Broker(id=b.node_id, rack=b.rack, host=b.host, port=b.port) for b in old.brokers), key=lambda b: b.id
            )
        )
    include_fenced = connection.supports(DescribeClusterRequest, 2)
    response = connection.call(DescribeClusterRequest(include_fenced_brokers=include_fenced), deadline=deadline)
    raise_for(response.error_code, response.error_message, "describe cluster")
    brokers = (
        Broker(id=b.broker_id, fenced=b.is_fenced, rack=b.rack, host=b.host, port=b.port) for b in response.brokers
    )
    return response.cluster_id, tuple(sorted(brokers, key=lambda b: b.id))


def all_topics(connection: Connection, deadline: float) -> Iterable[Any]:
    """Return the raw metadata of every topic. Raises NotAuthorised if some may be hidden."""
    response = connection.call(_metadata_request(None), deadline=deadline)
    if not connection.supports(MetadataRequest, _NO_AUTO_CREATE_VERSION):
        return list(response.topics)
    # A server silently omits unauthorized topics, and returns an error only for one that is requested by name.
    named = connection.call(_metadata_request([_NO_TOPIC]), deadline=deadline)
    if any(t.error_code == _TOPIC_NOT_AUTHORISED for t in named.topics):
        raise missing_acl_error("some topics may be hidden", "Describe on all topics", code="KAFKA_TOPICS_HIDDEN")
    return list(response.topics)


def named_topics(connection: Connection, names: Collection[str], deadline: float) -> list[Any]:
    """Return the raw metadata of those named topics that exist. Raises NotAuthorised for a hidden one."""
    if not names:
        return []
    return _existing(connection.call(_metadata_request(names), deadline=deadline).topics)


def _existing(entries: Iterable[Any]) -> list[Any]:
    """Drop deleted topics. Any other error raises, because such an entry has no partitions."""
    existing = [t for t in entries if t.error_code != _UNKNOWN_TOPIC]
    for topic in existing:
        raise_for(topic.error_code, None, f"describe topic {topic.name}", needs=f"Describe on topic {topic.name}")
    return existing


def describe_topics(connection: Connection, deadline: float) -> tuple[Topic, ...]:
    """Return all topics, sorted by name. Raises NotAuthorised if some may be hidden."""
    return parse_topics(all_topics(connection, deadline))


def parse_topics(entries: Iterable[Any]) -> tuple[Topic, ...]:
    """Convert raw metadata to topics, sorted by name."""
    return tuple(
        Topic(
            name=t.name,
            internal=bool(t.is_internal),
            partitions=tuple(parse_partition(p) for p in sorted(t.partitions, key=lambda p: p.partition_index)),
        )
        for t in sorted(_existing(entries), key=lambda t: t.name)
    )


def parse_partition(entry: Any) -> Partition:
    replicas, in_sync = distinct_replicas(tuple(entry.replica_nodes), tuple(entry.isr_nodes))
    return Partition(
        id=entry.partition_index,
        leader=entry.leader_id if entry.leader_id >= 0 else None,
        replicas=replicas,
        isr=in_sync,
        offline=tuple(entry.offline_replicas or ()),
        led_unseen=entry.error_code == _LISTENER_NOT_FOUND,
        lost_in_epoch=entry.leader_epoch if entry.leader_id < 0 <= entry.leader_epoch else None,
    )


def fetch_replicas(connection: Connection, topics: Iterable[str], deadline: float) -> dict[str, tuple[int, ...]]:
    """Return the replicas of each partition of those topics that exist."""
    response = connection.call(_metadata_request(topics), deadline=deadline)
    return {
        partition_name(t.name, p.partition_index): parse_partition(p).replicas
        for t in _existing(response.topics)
        for p in t.partitions
    }


def fetch_metadata(connection: Connection, deadline: float, *, operations: bool = False) -> Any:
    """Return the raw cluster metadata without topics, optionally with the authorized operations (KIP-430)."""
    return connection.call(_metadata_request([], operations=operations), deadline=deadline)


def _metadata_request(topics: Iterable[str] | None, *, operations: bool = False) -> MetadataRequest:
    """Build a request for some topics, or all if None.

    Before Kafka 0.11, naming a topic could create it and is rejected.
    """
    entry = MetadataRequest.MetadataRequestTopic
    named = None if topics is None else [entry(name=name) for name in topics]
    return MetadataRequest(
        topics=named,
        allow_auto_topic_creation=not named,
        include_cluster_authorized_operations=operations,
        include_topic_authorized_operations=False,
    )


def topic_configs(connection: Connection, topics: Iterable[str], deadline: float) -> dict[str, dict[str, str]]:
    """Return the effective values of TOPIC_KEYS by topic, without deleted topics and unset keys."""
    return _configs(connection, _TOPIC, topics, TOPIC_KEYS, deadline, skip_deleted=True)


def storage_configs(connection: Connection, topics: Iterable[str], deadline: float) -> dict[str, dict[str, str]]:
    """Return the effective values of STORAGE_KEYS by topic, without deleted topics."""
    return _configs(connection, _TOPIC, topics, STORAGE_KEYS, deadline, skip_deleted=True)


def configs_of_topic(connection: Connection, topic: str, deadline: float) -> dict[str, str] | None:
    """Return the effective values of TOPIC_KEYS for one topic, or None if it does not exist."""
    return _configs(connection, _TOPIC, [topic], TOPIC_KEYS, deadline, skip_deleted=True).get(topic)


def fetch_broker_id(connection: Connection, candidates: Iterable[int], deadline: float) -> int | None:
    """Return the connected broker's ID if it is among the candidates. A broker describes only its own settings."""
    entry, keys = DescribeConfigsRequest.DescribeConfigsResource, ["broker.rack"]
    request = DescribeConfigsRequest(
        resources=[entry(resource_type=_BROKER, resource_name=str(n), configuration_keys=keys) for n in candidates],
        include_synonyms=False,
        include_documentation=False,
    )
    ids = [r.resource_name for r in connection.call(request, deadline=deadline).results if not r.error_code]
    return int(ids[0]) if len(ids) == 1 else None


def broker_configs(
    connection: Connection, broker: int | None, deadline: float, keys: Iterable[str] = BROKER_KEYS
) -> dict[str, str]:
    """Return the effective settings of the connected broker, or the cluster-wide defaults if `broker` is None."""
    name = "" if broker is None else str(broker)
    return _configs(connection, _BROKER, [name], keys, deadline).get(name, {})


def describe_log_dirs(
    connection: Connection, broker: int, deadline: float, *, with_replicas: bool = True
) -> tuple[LogDir, ...]:
    """Return the log directories of the connected broker."""
    response = connection.call(DescribeLogDirsRequest(topics=None if with_replicas else []), deadline=deadline)
    raise_for(response.error_code or 0, None, "describe log directories", needs=DESCRIBE_CLUSTER)
    log_dirs = []
    for entry in response.results:
        replicas: dict[str, int] = {}
        moving: dict[str, int] = {}
        for topic in entry.topics:
            for p in topic.partitions:
                into = moving if p.is_future_key else replicas
                into[partition_name(topic.name, p.partition_index)] = p.partition_size
        log_dirs.append(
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
    return tuple(sorted(log_dirs, key=lambda d: d.path))


def fetch_quorum(connection: Connection, deadline: float) -> Any | None:
    """Return the raw DescribeQuorum response, or None from a controller that is not active.

    A broker forwards the request to the active controller, and blocks if there is none.
    """
    topic_data = DescribeQuorumRequest.TopicData
    partition = topic_data.PartitionData(partition_index=0)
    request = DescribeQuorumRequest(topics=[topic_data(topic_name="__cluster_metadata", partitions=[partition])])
    response = connection.call(request, deadline=deadline)
    if response.error_code == _NOT_LEADER_OR_FOLLOWER:
        return None
    raise_for(response.error_code, response.error_message, "describe quorum", needs=DESCRIBE_CLUSTER)
    quorum = response.topics[0].partitions[0]
    if quorum.error_code == _NOT_LEADER_OR_FOLLOWER:
        return None
    raise_for(quorum.error_code, quorum.error_message, "describe quorum", needs=DESCRIBE_CLUSTER)
    return response


def parse_voter(replica: Any, leader: Any | None) -> Voter:
    """Convert a raw replica of the metadata log, with its lag behind the leader's."""
    lag = lag_ms = None
    if leader is not None and replica.log_end_offset >= 0:
        lag = max(0, leader.log_end_offset - replica.log_end_offset)
    if leader is not None and replica.last_caught_up_timestamp > 0:
        lag_ms = max(0, leader.last_caught_up_timestamp - replica.last_caught_up_timestamp)
    return Voter(id=replica.replica_id, lag=lag, lag_ms=lag_ms)


def describe_quorum(connection: Connection, deadline: float) -> MetadataQuorum | None:
    """Return the metadata quorum, or None from a controller that is not active. See `fetch_quorum`."""
    if (response := fetch_quorum(connection, deadline)) is None:
        return None
    quorum = response.topics[0].partitions[0]
    leader = next((v for v in quorum.current_voters if v.replica_id == quorum.leader_id), None)
    return MetadataQuorum(
        leader_id=quorum.leader_id if quorum.leader_id >= 0 else None,
        epoch=quorum.leader_epoch,
        high_watermark=quorum.high_watermark,
        voters=tuple(sorted((parse_voter(v, leader) for v in quorum.current_voters), key=lambda v: v.id)),
        observers=tuple(sorted((parse_voter(v, leader) for v in quorum.observers), key=lambda v: v.id)),
    )


def zookeeper_controller(connection: Connection, deadline: float) -> MetadataQuorum:
    """Return the controller of a ZooKeeper-mode cluster. With KRaft this field names any live broker (KIP-590)."""
    controller = fetch_metadata(connection, deadline).controller_id
    return MetadataQuorum(leader_id=controller if controller >= 0 else None, by_zookeeper=True)


def reassignments(connection: Connection, deadline: float) -> tuple[Reassignment, ...]:
    """Return the running reassignments. In ZooKeeper mode the connection must be to the controller."""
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


def reports_tiered_offsets(connection: Connection) -> bool:
    """Return whether the server reports local and remote offsets (Kafka 3.9)."""
    return connection.supports(ListOffsetsRequest, _MIN_VERSIONS[LATEST_TIERED])


def log_ends(
    connection: Connection, partitions: Iterable[str], deadline: float, *, unreplicated: bool = False
) -> dict[str, int]:
    """Return the high watermark of each partition that the server leads, or its log end offset if `unreplicated`."""
    wanted = dict.fromkeys(partitions, LATEST)
    replica = DEBUGGING_REPLICA if unreplicated else _CONSUMER
    return {n: at for n, (at, _) in offsets_at(connection, wanted, deadline, replica=replica).items()}


def log_starts(connection: Connection, partitions: Iterable[str], deadline: float) -> dict[str, int]:
    """Return the log start offset of each partition that the server leads."""
    wanted = dict.fromkeys(partitions, EARLIEST)
    return {n: at for n, (at, _) in offsets_at(connection, wanted, deadline).items()}


def stable_offsets(connection: Connection, partitions: Iterable[str], deadline: float) -> dict[str, int]:
    """Return the last stable offsets, up to which `read_committed` consumers may read."""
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
    """Return the offset and timestamp (ms) of the first record at or after each time, or of a special timestamp.

    Partitions that the server does not lead are omitted. So are those without such a record, unless `with_none` is set:
    they then have the offset NO_RECORD. `committed` uses the `read_committed` isolation level. Raises Unsupported if
    the server is too old for a special timestamp.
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
    newer = max((_MIN_VERSIONS[t] for t in {*times.values()} & _MIN_VERSIONS.keys()), default=None)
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
    skip_deleted: bool = False,
) -> dict[str, dict[str, str]]:
    resource = DescribeConfigsRequest.DescribeConfigsResource
    request = DescribeConfigsRequest(
        resources=[resource(resource_type=kind, resource_name=n, configuration_keys=list(keys)) for n in names],
        include_synonyms=False,
        include_documentation=False,
    )
    response = connection.call(request, deadline=deadline)
    configs: dict[str, dict[str, str]] = {}
    for result in response.results:
        if skip_deleted and result.error_code == _UNKNOWN_TOPIC:
            continue
        raise_for(
            result.error_code,
            result.error_message,
            f"describe configuration of {result.resource_name or 'the cluster'}",
            needs=f"DescribeConfigs on {'all topics' if kind == _TOPIC else 'the cluster'}",
        )
        configs[result.resource_name] = _values(result.configs)
    return configs


def _values(configs: Iterable[Any]) -> dict[str, str]:
    """Return the values that are set. An empty cleanup.policy is a value: it keeps all records (Kafka 4.2)."""
    return {c.name: c.value for c in configs if c.value or (c.value == "" and c.name == "cleanup.policy")}


def error_name(error_code: int) -> str | None:
    """Return Kafka's name for an error code, or None for 0."""
    from kafka.errors import for_code

    return for_code(error_code).__name__ if error_code else None


def _known(size: int | None) -> int | None:
    return None if size is None or size < 0 else size
