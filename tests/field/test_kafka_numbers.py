"""Brokers under another number, and what their logs hide, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.components.kafka.log_lines import LOG_RULES
from bdops.components.kafka.state import Broker, LogDir, Reassignment, ReassignmentSample
from bdops.logs.matcher import explain, find_exit_cause
from tests.field.test_common_kafka import GIB, said
from tests.support.kafka.builders import cluster, partition, topic

FETCHER = "[ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0]"
NODE = "Connection to node 1 (c1/10.42.0.43:9093)"


def test_a_broker_that_keeps_what_its_leader_lacks_is_told_why_it_ended() -> None:
    log = "FATAL Exiting because log truncation is not allowed for partition t-0\nINFO [KafkaServer id=2] shutting down"
    trouble, _ = find_exit_cause(log.splitlines(), LOG_RULES) or pytest.fail("nothing is told")
    assert "Delete nothing" in trouble.advice


@pytest.mark.parametrize(
    ("thrown", "means"),
    [
        # https://github.com/bitnami/charts/issues/1279
        ("PKIX path building failed: unable to find valid certification path to requested target", "does not trust"),
        (
            "PKIX path validation failed: java.security.cert.CertPathValidatorException: validity check failed",
            "has expired",
        ),
        ("No subject alternative DNS name matching kafka-2 found.", "does not have the name"),
        ("no cipher suites in common", "that both know"),
        ("Empty client certificate chain", "has no certificate"),
        # https://github.com/strimzi/strimzi-kafka-operator/issues/6136
        ("Unexpected handshake message: server_hello", "TLS fails"),
    ],
)
def test_why_tls_fails_comes_first(thrown: str, means: str) -> None:
    log = f"ERROR [Controller id=1] {NODE} failed authentication due to: SSL handshake failed\nSSLException: {thrown}"
    assert means in next(explain(log.splitlines(), LOG_RULES))[0].means


def test_clients_that_went_away_do_not_hide_why() -> None:
    """A broker stood still for seconds. That its clients went away was all that was told.

    https://github.com/confluentinc/librdkafka/issues/3396
    """
    grave = "INFO Client session timed out, have not heard from server in 7613ms for sessionid 0x20d9c3d684a0030"
    gone = "WARN Attempting to send response via channel for which there is no open connection, connection id x"
    first, second = explain([grave, *[gone] * 30], LOG_RULES)
    assert "does not hear ZooKeeper" in first[0].means
    assert "closed its connection" in second[0].means


@pytest.mark.parametrize(
    "lines",
    [
        # Another controller leads.
        ["INFO [QuorumController id=2] x: NotControllerException. The active controller appears to be node 1."] * 100,
        # The first groups of a new cluster.
        ["INFO Creating topic __consumer_offsets with configuration {cleanup.policy=compact}"] * 2,
        [
            (
                "INFO Finished loading offsets and group metadata from __consumer_offsets-1 in 59999 "
                "milliseconds for epoch 6"
            )
        ],
        # Brokers that were down for long, or have an empty disk: once for each partition.
        [
            f"WARN {FETCHER} Reset fetch offset for partition t-{n} from 0 to current leader's start offset 9"
            for n in range(99)
        ],
        [f"WARN {FETCHER} Truncate fully and reset fetch offset for partition t-{n} from 0 to 9" for n in range(99)],
        # Another broker went away.
        [f"WARN {FETCHER} Error in response for fetch request", "java.io.IOException: Connection reset by peer"] * 99,
        # A restart.
        ["INFO x"] * 99 + ["INFO [Partition t-5 broker=1] Shrinking ISR from 1,2,3 to 1,2."] * 19,
    ],
)
def test_no_trouble(lines: list[str]) -> None:
    assert not list(explain(lines, LOG_RULES))


def test_files_that_are_deleted_and_still_open() -> None:
    """`df` said full, and `du` did not. Disks that are used evenly were taken for one.

    https://github.com/Aiven-Open/tiered-storage-for-apache-kafka/issues/513
    """
    dirs = tuple(
        LogDir(broker=b, path="/data", total_bytes=500 * GIB, usable_bytes=(15 + b) * GIB, replicas={"t-0": 180 * GIB})
        for b in (1, 2, 3)
    )
    assert "lsof +L1" in said(cluster(3, topic("t", (1, 2, 3)), log_dirs=dirs, largest_logs=()), "KAFKA_DISK_USE")


def test_a_move_to_a_broker_that_was_removed_is_to_be_cancelled() -> None:
    """The hint was to start it.

    https://github.com/cruise-control-for-kafka/cruise-control/issues/1800
    """
    moves = (Reassignment(partition="t-0", adding=(4,), removing=(3,)),)
    state = cluster(3, topic("t", partition(0, (4, 1, 2, 3), (1, 2, 3), offline=(4,))), reassignments=moves)
    assert "does not have broker 4" in said(state, "KAFKA_REASSIGNMENT_STUCK")
    known = cluster(4, *(state.topics or ()), reassignments=moves, refused=(4,), unregistered=(4,))
    assert "Start the broker" in said(known, "KAFKA_REASSIGNMENT_STUCK")
    assert "Start the broker" in said(replace(state, expected=None), "KAFKA_REASSIGNMENT_STUCK")


def test_a_broker_without_a_node_id_that_is_down_is_not_taken_for_one_that_is_gone() -> None:
    """The inventory knows it by its address alone, which nobody tells while it is down."""
    moves = (Reassignment(partition="t-0", adding=(3,), removing=(1,)),)
    state = cluster(3, topic("t", partition(0, (1, 2, 3), (1, 2))), unregistered=(3,))
    expected = tuple(replace(s, node_id=None, port=9092) for s in state.expected or ())
    brokers = tuple(replace(b, host=f"node{b.id}", port=9092) for b in state.brokers or ())
    state = replace(state, expected=expected, brokers=brokers)
    assert "drain" not in said(state, "KAFKA_UNDER_REPLICATED")
    assert "removed for good" not in said(replace(state, reassignments=moves), "KAFKA_REASSIGNMENT_STUCK")


def test_a_move_between_disks_that_stands_still() -> None:
    """The broker that was to be started ran.

    https://github.com/apache/kafka/pull/8223
    """
    held = {"t-0": 9 * GIB}
    old = LogDir(broker=1, path="/a", total_bytes=500 * GIB, usable_bytes=300 * GIB, replicas=held)
    new = LogDir(broker=1, path="/b", total_bytes=500 * GIB, usable_bytes=300 * GIB, moving_in={"t-0": GIB})
    state = cluster(3, topic("t", (1, 2, 3)), log_dirs=(old, new))
    samples = tuple(
        ReassignmentSample(at=state.taken_at - timedelta(hours=h), copied_bytes={"t-0 within 1": GIB}) for h in (1, 0)
    )
    assert "lets these copies go on" in said(replace(state, reassignment_samples=samples), "KAFKA_REASSIGNMENT_STUCK")
    full = replace(state, reassignment_samples=samples, log_dirs=(old, replace(new, usable_bytes=0)))
    assert "/b of broker 1 (node1) is full" in said(full, "KAFKA_REASSIGNMENT_STUCK")


def test_a_broker_that_the_inventory_has_under_another_number() -> None:
    """An upgrade gave all brokers new numbers. They were to be unregistered, and taken for a cluster of their own.

    https://github.com/ulysses-you/tanzi-public/issues/9
    """
    state = cluster(3, topic("t", *[(1, 2, 3)] * 3))
    expected = tuple(replace(s, port=9092) for s in state.expected or ())
    brokers = tuple(Broker(id=1000 + n, host=f"node{n}", port=9092) for n in (1, 2, 3))
    state = replace(state, expected=expected, brokers=brokers)
    for code in ("KAFKA_BROKER_MISSING", "KAFKA_BROKER_UNKNOWN"):
        assert "Set broker.id=1 again" in said(state, code)
        assert "Do not unregister it" in said(state, code)
    assert "`bdops kafka drain 1001` first" in said(state, "KAFKA_BROKER_UNKNOWN")
    # What is left of a server that was there before.
    old = replace(state, brokers=tuple(replace(b, fenced=True) for b in brokers))
    assert "Set broker.id" not in said(old, "KAFKA_BROKER_MISSING")
    # A new one at an address of its own.
    more = (*(replace(b, id=b.id - 1000) for b in brokers), Broker(id=4, host="node4", port=9092))
    assert "drain and unregister it" in said(replace(state, brokers=more), "KAFKA_BROKER_UNKNOWN")
