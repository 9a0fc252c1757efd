"""Client operations for the lab's Kafka faults and load: topics, records, offsets and configs."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from bdops.components.kafka.component import COMPONENT
from bdops.components.kafka.facts.cluster import down_brokers
from bdops.components.kafka.facts.partitions import leaderless, under_replicated
from bdops.components.kafka.state import KafkaState
from bdops.errors import OperationFailed
from bdops.lab import security

if TYPE_CHECKING:
    from bdops.lab.lab import Lab

TIMEOUT_MS = 15000


def state_of(lab: Lab, *fields: str) -> KafkaState:
    """Read the cluster state, limited to the given fields if there are any."""
    return COMPONENT.read_state(lab.deployment("kafka"), timeout_s=6, readings=frozenset(fields) if fields else None)


def wait_state(
    lab: Lab, what: str, fields: Iterable[str], probe: Callable[[KafkaState], bool], timeout_s: float = 40
) -> None:
    """Wait until `probe` accepts the cluster state. A failed read counts as not yet."""
    wanted = tuple(fields)

    def reached() -> bool:
        state = state_of(lab, *wanted)
        return all(getattr(state, name) is not None for name in wanted) and probe(state)

    lab.wait(what, reached, timeout_s)


def bootstrap(lab: Lab) -> list[str]:
    return [f"{i.host.address}:{i.settings.port}" for i in lab.deployment("kafka").instances]


def login(lab: Lab) -> dict[str, Any]:
    """Return the kafka-python options that log in as the lab's administrator, if the lab is secured."""
    if not lab.secure:
        return {}
    return {
        "security_protocol": "SASL_SSL",
        "ssl_cafile": str(security.ca_file(lab)),
        "sasl_mechanism": "PLAIN",
        "sasl_plain_username": security.ADMIN,
        "sasl_plain_password": security.password(lab, security.ADMIN),
    }


@contextmanager
def admin(lab: Lab) -> Iterator[Any]:
    """Open a kafka-python admin client, and convert its errors to OperationFailed."""
    from kafka import KafkaAdminClient
    from kafka.errors import KafkaError

    try:
        client = KafkaAdminClient(
            bootstrap_servers=bootstrap(lab),
            request_timeout_ms=TIMEOUT_MS,
            bootstrap_timeout_ms=TIMEOUT_MS,
            **login(lab),
        )
        try:
            yield client
        finally:
            client.close()
    except KafkaError as e:
        raise OperationFailed(f"Kafka: {type(e).__name__}: {e}") from e


def create_topic(
    lab: Lab, name: str, assignment: Sequence[Sequence[int]], configs: Mapping[str, str] | None = None
) -> None:
    """Create a topic with the given assignment unless it exists, and wait until every partition has a leader."""
    known = {t.name for t in state_of(lab, "topics").topics or ()}
    if name not in known:
        with admin(lab) as client:
            client.create_topics(
                {name: {"assignments": {n: list(r) for n, r in enumerate(assignment)}, "configs": dict(configs or {})}}
            )
    wait_state(
        lab,
        f"topic {name} to have leaders",
        ["topics"],
        lambda s: any(t.name == name and all(p.leader is not None for p in t.partitions) for t in s.topics or ()),
    )


def delete_topics(lab: Lab, names: Iterable[str]) -> None:
    """Delete the topics that exist, and wait until they are gone."""
    targets = set(names)
    existing = [t.name for t in state_of(lab, "topics").topics or () if t.name in targets]
    if existing:
        with admin(lab) as client:
            client.delete_topics(existing)
        wait_state(lab, "topics to be gone", ["topics"], lambda s: not targets & {t.name for t in s.topics or ()})


def set_configs(lab: Lab, kind: str, name: str, configs: Mapping[str, str | None]) -> None:
    """Set dynamic configs of a "topic" or "broker". None deletes a config."""
    from kafka.admin import AlterConfigOp, ConfigResource, ConfigResourceType

    changes = {
        key: (AlterConfigOp.DELETE, None) if value is None else (AlterConfigOp.SET, value)
        for key, value in configs.items()
    }
    resource = ConfigResource(ConfigResourceType[kind.upper()], name, configs=changes)
    with admin(lab) as client:
        client.alter_configs([resource], raise_on_unknown=False, incremental=True)


def reassign(lab: Lab, moves: Mapping[str, Sequence[int] | None]) -> None:
    """Start reassigning partitions, such as `orders-0`, to the given brokers. None cancels a reassignment."""
    from kafka import TopicPartition

    wanted = {}
    for name, replicas in moves.items():
        topic, _, number = name.rpartition("-")
        wanted[TopicPartition(topic, int(number))] = replicas
    if not wanted:
        return
    with admin(lab) as client:
        answer = client.alter_partition_reassignments(wanted)
    for partition, error in answer.items():
        if error is not None:
            raise OperationFailed(f"cannot reassign {partition.topic}-{partition.partition}: {error.__name__}")


def elect_preferred(lab: Lab) -> None:
    """Elect the preferred leader of every partition, ignoring those that already have it."""
    preferred = 0  # ElectionType of the protocol
    with admin(lab) as client:
        client.elect_leaders(preferred, raise_errors=False)


def await_in_sync(lab: Lab, timeout_s: float = 90) -> None:
    """Wait until all servers respond, all replicas and voters are in sync, and the preferred replicas lead.

    A broker that restarts right after a kill can be listed as in sync before its port is open.
    """

    def in_sync(state: KafkaState) -> bool:
        if any(s.error for s in state.servers or ()):
            return False
        return not down_brokers(state) and not any(leaderless(state)) and not any(under_replicated(state))

    def led(state: KafkaState) -> bool:
        return voters_follow(state) and all(p.leader == p.replicas[0] for _, p in state.partitions())

    wait_state(lab, "replicas to be in sync", ["servers", "topics", "brokers", "reassignments"], in_sync, timeout_s)
    if any(p.leader != p.replicas[0] for _, p in state_of(lab, "topics").partitions()):
        elect_preferred(lab)
    wait_state(lab, "preferred leaders to lead", ["topics", "quorum"], led, timeout_s)


def voters_follow(state: KafkaState) -> bool:
    """Return whether all voters have recently fetched from the active controller."""
    return state.quorum is not None and all(v.lag_ms is not None and v.lag_ms < 3000 for v in state.quorum.voters)


@contextmanager
def producer(lab: Lab, **options: Any) -> Iterator[Any]:
    """Open a kafka-python producer, and flush it on exit."""
    from kafka import KafkaProducer
    from kafka.errors import KafkaError

    try:
        client = KafkaProducer(
            bootstrap_servers=bootstrap(lab),
            request_timeout_ms=TIMEOUT_MS,
            max_block_ms=TIMEOUT_MS,
            linger_ms=20,
            **login(lab),
            **options,
        )
        try:
            yield client
            client.flush(timeout=60)
        finally:
            client.close(timeout=10)
    except KafkaError as e:
        raise OperationFailed(f"Kafka: {type(e).__name__}: {e}") from e


def log_ends(lab: Lab, topic: str) -> dict[int, int]:
    """Return the log end offset of each partition."""
    from kafka import OffsetSpec, TopicPartition

    partitions = next(t.partitions for t in state_of(lab, "topics").topics or () if t.name == topic)
    with admin(lab) as client:
        offsets = client.list_partition_offsets({TopicPartition(topic, p.id): OffsetSpec.LATEST for p in partitions})
    return {tp.partition: result.offset for tp, result in offsets.items()}


def commit(lab: Lab, group: str, topic: str, offsets: Mapping[int, int]) -> None:
    """Commit offsets of a group that has no members."""
    from kafka import TopicPartition
    from kafka.errors import NoError
    from kafka.structs import OffsetAndMetadata

    wanted = {TopicPartition(topic, n): OffsetAndMetadata(offset, "", None) for n, offset in offsets.items()}

    def committed() -> bool:
        # The first commit creates the offsets topic, and the coordinator then needs a moment to load.
        with admin(lab) as client:
            return all(error in (NoError, None) for error in client.alter_group_offsets(group, wanted).values())

    lab.wait(f"group {group} to be committed", committed, 30)


@contextmanager
def member(lab: Lab, group: str, topic: str) -> Iterator[Any]:
    """Yield a consumer that has joined the group and has an assignment. Auto-commit is off."""
    from kafka import KafkaConsumer

    consumer = KafkaConsumer(
        bootstrap_servers=bootstrap(lab),
        group_id=group,
        enable_auto_commit=False,
        metadata_max_age_ms=500,
        **login(lab),
    )

    def is_member() -> bool:
        # A poll that ends during a second join can leave kafka-python stuck rebalancing, even with an assignment.
        return bool(consumer.assignment()) and not consumer._coordinator.rebalance_in_progress()

    def joined() -> bool:
        # A member that joins through a broker that does not know the topic yet gets no partitions, so it must rejoin.
        if not consumer.partitions_for_topic(topic):
            return False
        consumer.subscribe([topic])
        attempt = time.monotonic() + 10
        while not is_member() and time.monotonic() < attempt:
            consumer.poll(timeout_ms=200)
        if not is_member():
            consumer.unsubscribe()
        return is_member()

    try:
        lab.wait(f"group {group} to have a member", joined, 90)
        yield consumer
    finally:
        consumer.close()


def consume_until(lab: Lab, group: str, topic: str, offsets: Mapping[int, int]) -> None:
    """Commit these offsets as a group member and then leave, like an application that has stopped."""
    from kafka import TopicPartition
    from kafka.errors import RebalanceInProgressError
    from kafka.structs import OffsetAndMetadata

    wanted = {TopicPartition(topic, n): OffsetAndMetadata(at, "", -1) for n, at in offsets.items()}
    with member(lab, group, topic) as consumer:
        deadline = time.monotonic() + TIMEOUT_MS / 1000
        while True:
            try:
                consumer.commit(wanted)
                return
            except RebalanceInProgressError:
                if time.monotonic() > deadline:
                    raise
                consumer.poll(timeout_ms=1000)  # Rejoin the group.


def delete_group(lab: Lab, group: str) -> None:
    with admin(lab) as client:
        client.delete_groups([group])
