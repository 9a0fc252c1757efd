"""Moves of Kafka's replicas that stand still, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.checks.model import Severity
from bdops.components.kafka.log_lines import LOG_RULES
from bdops.components.kafka.state import MetadataQuorum, Reassignment, ReassignmentSample
from bdops.logs.matcher import find_exit_cause
from tests.field.test_common_kafka import GIB, check, disk, said
from tests.support.kafka.builders import cluster, partition, topic

DIRS = (
    "\nINFO Stopping serving logs in dir /data (kafka.log.LogManager)\nERROR Shutdown broker because all log "
    "dirs in /data have failed"
)
FETCHER = "[ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0]"


@pytest.mark.parametrize(
    "thrown",
    [
        # Of a topic that is deleted.
        "java.nio.file.NoSuchFileException: /data/t-0.49834f-delete/leader-epoch-checkpoint.tmp",
        # Its folder is no partition's, to be moved away and copied anew.
        "java.nio.file.NoSuchFileException: /data/__cluster_metadata-0/00000000000000000001-0000000001.checkpoint",
        # Of a connection, not of a disk.
        "java.net.SocketException: Transport endpoint is not connected",
    ],
)
def test_what_does_not_say_that_its_disk_or_files_are_lost(thrown: str) -> None:
    assert find_exit_cause(["ERROR x", thrown], LOG_RULES) is None


def test_topics_that_the_cluster_has_forgotten() -> None:
    """ZooKeeper had no volume. A small cluster was told nothing, a large one of logs that were left.

    https://github.com/confluentinc/cp-docker-images/issues/674
    """
    held = {"orders-0": 1000, "__consumer_offsets-0": 1000, "__consumer_offsets-1": 1000}
    lost = cluster(3, log_dirs=tuple(disk(b, held) for b in (1, 2, 3)))
    assert "has forgotten its topics" in said(lost, "KAFKA_LOG_LEFT")
    assert "before any broker is stopped" in said(lost, "KAFKA_LOG_LEFT")
    # Consumers that come back make Kafka's own topic anew.
    anew = replace(lost, topics=(topic("__consumer_offsets", (1, 2, 3), (1, 2, 3)),))
    assert "has forgotten its topics" in said(anew, "KAFKA_LOG_LEFT")
    # The last topic was deleted while a broker was down.
    deleted = replace(lost, log_dirs=(disk(1, {"orders-0": 1000}), disk(2, {}), disk(3, {})))
    assert check(deleted, "KAFKA_LOG_LEFT").severity is Severity.OK
    # A new cluster: its first topics were made after the others were listed, and are empty.
    new = replace(lost, log_dirs=tuple(disk(b, dict.fromkeys(held, 0)) for b in (1, 2, 3)))
    assert check(new, "KAFKA_LOG_LEFT").severity is Severity.OK


@pytest.mark.parametrize(
    ("copied", "by_zookeeper", "next_step"),
    [
        # https://github.com/apache/kafka/pull/8196
        (0, True, "Restart the broker that is the controller"),
        # https://github.com/cruise-control-for-kafka/cruise-control/issues/141
        (GIB, True, "broker 4 (node4) stopped copying"),
        (0, False, "broker 4 (node4) stopped copying"),
    ],
)
def test_a_move_that_stands_still_though_all_is_up(copied: int, by_zookeeper: bool, next_step: str) -> None:
    state = cluster(
        4,
        topic("t", partition(0, (4, 1, 2, 3), (1, 2, 3))),
        reassignments=(Reassignment(partition="t-0", adding=(4,), removing=(1,)),),
        log_dirs=(disk(4, {"t-0": copied} if copied else {}, size=100),),
        broker_configs={},
    )
    samples = tuple(
        ReassignmentSample(at=state.taken_at - timedelta(hours=h), copied_bytes={"t-0": copied}) for h in (1, 0)
    )
    quorum = MetadataQuorum(leader_id=1, by_zookeeper=True) if by_zookeeper else state.quorum
    stuck = replace(state, reassignment_samples=samples, quorum=quorum)
    assert next_step in said(stuck, "KAFKA_REASSIGNMENT_STUCK")
    # Nobody told what is on the disks or which rates are set, or there is nobody to copy from.
    leaderless = replace(partition(0, (4, 1, 2, 3), ()), leader=None)
    for unsure in (
        replace(stuck, log_dirs=None),
        replace(stuck, unread={"broker_configs/prod/kafka/node4": "no answer"}),
        replace(stuck, topics=(topic("t", leaderless),)),
    ):
        assert next_step not in said(unsure, "KAFKA_REASSIGNMENT_STUCK")


def test_a_move_that_waits_for_a_replica_that_stays() -> None:
    """The new copy is whole: to restart its broker would help nobody."""
    state = cluster(
        4,
        topic("t", partition(0, (4, 1, 2, 3), (4, 1, 2))),
        reassignments=(Reassignment(partition="t-0", adding=(4,), removing=(1,)),),
        log_dirs=(disk(4, {"t-0": GIB}, size=100),),
        broker_configs={},
    )
    samples = tuple(
        ReassignmentSample(at=state.taken_at - timedelta(hours=h), copied_bytes={"t-0": GIB}) for h in (1, 0)
    )
    assert "broker 3 (node3) stopped copying" in said(
        replace(state, reassignment_samples=samples), "KAFKA_REASSIGNMENT_STUCK"
    )


def test_a_copy_that_one_broker_does_not_delete() -> None:
    """With tiered storage. Its broker was to give away partitions.

    https://github.com/Aiven-Open/tiered-storage-for-apache-kafka/issues/562
    """
    dirs = (disk(1, {"t-0": 2 * GIB}), disk(2, {"t-0": 300 * GIB}), disk(3, {"t-0": 2 * GIB}))
    policy = {"t": {"cleanup.policy": "delete"}}
    state = cluster(3, topic("t", (1, 2, 3)), log_dirs=dirs, topic_configs=policy, largest_logs=())
    assert "300.0 GiB on broker 2 (node2), and 2.0 GiB on 1 (node1)" in said(state, "KAFKA_RETENTION")
    # One that is copied anew has less, and is not in sync.
    copied = replace(state, topics=(topic("t", ((1, 2, 3), (2,))),))
    assert check(copied, "KAFKA_RETENTION").severity is Severity.OK
    # Here one deletes too early (its clock, its own settings): the large copies are the good ones.
    early = replace(state, log_dirs=(disk(1, {"t-0": 300 * GIB}), *dirs[1:]))
    assert check(early, "KAFKA_RETENTION").severity is Severity.OK


def test_a_controller_that_zookeeper_still_names() -> None:
    """A move to KRaft was taken back, and no broker became the controller. All were to be restarted.

    https://issues.apache.org/jira/browse/KAFKA-16101
    """
    state = cluster(3, topic("t", (1, 2, 3)), quorum=MetadataQuorum(leader_id=None, by_zookeeper=True))
    assert "delete the znode `/controller`" in said(state, "KAFKA_QUORUM")
