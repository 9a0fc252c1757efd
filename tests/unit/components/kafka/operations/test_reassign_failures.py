"""A disk or broker that fails during a reassignment stops it (cruise-control#1590)."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.kafka.operations.reassign import throttle
from bdops.components.kafka.operations.reassign.losses import FailureMonitor
from bdops.components.kafka.operations.reassign.moves import PartitionMove
from bdops.components.kafka.operations.reassign.progress import BatchMonitor
from bdops.components.kafka.state import KafkaState, LogDir, Reassignment
from bdops.core.moves import startable
from bdops.errors import BdopsError, StateUnknown
from tests.support.kafka.builders import cluster, name, partition, topic

MOVE = PartitionMove(partition="orders-0", old=(1, 2), new=(1, 4), size_bytes=100)
RUNNING = (Reassignment(partition="orders-0", adding=(4,), removing=(2,)),)
FAILED = "KafkaStorageError"


def state_with(audit_offline: tuple[int, ...] = (), *, failed: tuple[int, ...] = (), **fields: Any) -> KafkaState:
    """orders-0 goes from broker 2 to broker 4; audit-0, on 3 and 4, is not part of the job."""
    audit = partition(0, (3, 4), tuple(b for b in (3, 4) if b not in audit_offline), offline=audit_offline)
    dirs = tuple(
        LogDir(broker=b, path=path, error=FAILED if b in failed and path == "/small" else None)
        for b in (1, 2, 3, 4)
        for path in ("/large", "/small")
    )
    topics = (topic("orders", (1, 2, 4)), topic("audit", audit))
    return cluster(4, *topics, **{"reassignments": RUNNING, "log_dirs": dirs, **fields})


def test_an_offline_log_directory_stops_the_moves() -> None:
    monitor = BatchMonitor([MOVE], FailureMonitor())
    assert monitor.observe(state_with())
    with pytest.raises(BdopsError, match=r"/small of broker 4 \(node4\).*audit-0"):
        monitor.observe(state_with((4,), failed=(4,)))


def test_a_directory_that_was_already_offline_is_ignored() -> None:
    monitor = BatchMonitor([MOVE], FailureMonitor())
    broken = state_with((4,), failed=(4,))
    for state in (replace(broken, log_dirs=None), broken, replace(broken, log_dirs=()), broken):
        assert monitor.observe(state)


def test_a_failure_between_batches_stops_the_next_one() -> None:
    losses = FailureMonitor()
    BatchMonitor([MOVE], losses).observe(state_with())
    with pytest.raises(BdopsError, match="/small"):
        BatchMonitor([MOVE], losses).observe(state_with(failed=(4,)))


def test_a_lost_replica_of_another_partition_stops_the_moves() -> None:
    monitor = BatchMonitor([MOVE], FailureMonitor())
    dead = state_with((3,), fenced=(3,))
    assert monitor.observe(state_with())
    assert monitor.observe(dead), "its broker may have been slow to report"
    with pytest.raises(BdopsError, match=r"audit-0; broker 3 \(node3\) is down"):
        monitor.observe(dead)


def test_lost_replicas_on_a_drained_broker_are_ignored() -> None:
    monitor = BatchMonitor([MOVE], FailureMonitor(), drained=[name(3)])
    for state in (state_with(), *[state_with((3,), fenced=(3,))] * 3):
        assert monitor.observe(state)


def test_a_replica_added_while_its_move_waits_is_not_dropped() -> None:
    monitor, added = BatchMonitor([MOVE], FailureMonitor()), state_with(reassignments=())
    assert not startable(monitor.observe(added), slots=5)
    monitor.extended_since_s = {name: since - 60 for name, since in monitor.extended_since_s.items()}
    with pytest.raises(BdopsError, match=r"\[1, 2, 4\]"):
        monitor.observe(added)
    assert startable(monitor.observe(cluster(4, topic("orders", (1, 2)), reassignments=())), slots=5)


@pytest.mark.parametrize("unread", ["reassignments", "topics", "topic_configs", "broker_configs"])
def test_a_throttle_is_not_unused_while_the_state_is_unknown(unread: str) -> None:
    rate = throttle.FOLLOWER_RATE
    state: Any = state_with(
        topic_configs={"orders": {throttle.FOLLOWER_REPLICAS: "*"}}, broker_configs={"4": {rate: "9"}}
    )
    assert throttle.moves_under(state, 4, rate) == ["orders-0"]
    assert throttle.moves_under(replace(state, broker_configs={"4": {}}), 4, rate) == []
    with pytest.raises(StateUnknown):
        throttle.moves_under(replace(state, **{unread: None}), 4, rate)


def test_no_move_needs_the_throttle_of_an_unregistered_broker() -> None:
    assert throttle.moves_under(state_with(), 9, throttle.FOLLOWER_RATE) == []
