"""Fill a lab's Kafka with many partitions and with consumer groups that have members."""

from __future__ import annotations

import time
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from itertools import product

from kafka.protocol.consumer import JoinGroupRequest, OffsetCommitRequest, SyncGroupRequest
from kafka.protocol.consumer.metadata import ConsumerProtocolAssignment, ConsumerProtocolSubscription
from kafka.protocol.metadata import FindCoordinatorRequest

from bdops.components.kafka.client.connection import Connection, raise_for
from bdops.components.kafka.collect.collector import connect_instance
from bdops.components.kafka.lab import client, load, servers
from bdops.lab.lab import Lab

TOPICS = 200
PARTITIONS = 50
GROUPS = 500
LAGGING_TOPICS = 20
"""These topics have one record per partition that their groups have not read."""
JOINERS = 25
SESSION_MS = 30 * 60 * 1000
"""The longest session that a broker allows: the members stay without heartbeats."""
WAIT_S = 900


def fill(lab: Lab) -> None:
    """Create the topics and the groups. Each group has one member, which reads one topic."""
    names = [f"topic{n:03}" for n in range(TOPICS)]
    _create_offsets_topic(lab)
    _create_topics(lab, names)
    with client.producer(lab, acks="all", enable_idempotence=False) as producer:
        for name, partition in product(names[:LAGGING_TOPICS], range(PARTITIONS)):
            producer.send(name, partition=partition, value=b"x")
    members = [(f"group{n:03}", names[n % TOPICS]) for n in range(GROUPS)]
    with ThreadPoolExecutor(JOINERS) as threads:
        list(threads.map(lambda n: _join_all(lab, members[n::JOINERS]), range(JOINERS)))


def _join_all(lab: Lab, members: list[tuple[str, str]]) -> None:
    deadline = time.monotonic() + WAIT_S
    with ExitStack() as stack:
        brokers = {
            i.settings.node_id: stack.enter_context(closing(connect_instance(i, deadline)))
            for i in lab.deployment("kafka").instances
        }
        for group, topic in members:
            _join(brokers, group, topic, deadline)


def _create_offsets_topic(lab: Lab) -> None:
    client.create_topic(lab, "first", [[1, 2, 3]])
    client.commit(lab, "first", "first", {0: 0})
    client.delete_group(lab, "first")
    client.delete_topics(lab, ["first"])


def _create_topics(lab: Lab, names: list[str]) -> None:
    existing = {t.name for t in client.state_of(lab, "topics").topics or ()}
    with client.admin(lab) as admin:
        for start in range(0, len(names), 20):
            batch = {
                name: {"assignments": dict(enumerate(load.assignment(PARTITIONS, shift)))}
                for shift, name in enumerate(names[start : start + 20])
                if name not in existing
            }
            if batch:
                admin.create_topics(batch)
    lab.wait("the brokers to create their logs", lambda: _log_count(lab) >= 3 * TOPICS * PARTITIONS, WAIT_S)
    client.await_in_sync(lab, WAIT_S)


def _log_count(lab: Lab) -> int:
    """Count on the disk, and seldom: the brokers need all the CPU."""
    time.sleep(3)
    return sum(len(list(path.glob("topic*"))) for host in servers.HOSTS for path in servers.data_dirs(lab, host))


def _join(brokers: Mapping[int, Connection], group: str, topic: str, deadline: float) -> None:
    """Join a group as its only member, take all partitions of the topic, and commit offset 0."""
    located = brokers[1].call(FindCoordinatorRequest(key=group, key_type=0), deadline=deadline, max_version=3)
    raise_for(located.error_code, None, f"find the coordinator of {group}")
    coordinator = brokers[located.node_id]
    subscription = ConsumerProtocolSubscription(version=0, topics=[topic], user_data=b"").encode()
    join = JoinGroupRequest(
        group_id=group,
        session_timeout_ms=SESSION_MS,
        rebalance_timeout_ms=1000,
        member_id="",
        protocol_type="consumer",
        protocols=[JoinGroupRequest.JoinGroupRequestProtocol(name="range", metadata=subscription)],
    )
    joined = coordinator.call(join, deadline=deadline, max_version=3)
    raise_for(joined.error_code, None, f"join {group}")
    member, generation = joined.member_id, joined.generation_id
    assignment = ConsumerProtocolAssignment(0, [(topic, list(range(PARTITIONS)))], b"").encode()
    share = SyncGroupRequest.SyncGroupRequestAssignment(member_id=member, assignment=assignment)
    sync = SyncGroupRequest(group_id=group, generation_id=generation, member_id=member, assignments=[share])
    raise_for(coordinator.call(sync, deadline=deadline, max_version=3).error_code, None, f"sync {group}")
    entry = OffsetCommitRequest.OffsetCommitRequestTopic
    offsets = [entry.OffsetCommitRequestPartition(partition_index=n, committed_offset=0) for n in range(PARTITIONS)]
    commit = OffsetCommitRequest(
        group_id=group,
        generation_id_or_member_epoch=generation,
        member_id=member,
        topics=[entry(name=topic, partitions=offsets)],
    )
    for partition in coordinator.call(commit, deadline=deadline, max_version=8).topics[0].partitions:
        raise_for(partition.error_code, None, f"commit for {group}")
