"""A disk or a broker that fails while replicas are moved stops the moves at once, and is named.

A small disk ran full of new replicas, went offline, and took copies of others with it: cruise-control#1590.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.kafka.operations.reassign import throttle
from bdops.components.kafka.operations.reassign.losses import Losses
from bdops.components.kafka.operations.reassign.moves import PartitionMove
from bdops.components.kafka.operations.reassign.progress import Watch
from bdops.components.kafka.state import KafkaState, LogDir, Reassignment
from bdops.core.moves import startable
from bdops.errors import BdopsError, StateUnknown
from tests.support.kafka.builders import cluster, name, partition, topic

MOVE = PartitionMove(partition="orders-0", old=(1, 2), new=(1, 4), size_bytes=100)
FLYING = (Reassignment(partition="orders-0", adding=(4,), removing=(2,)),)
FAILED = "KafkaStorageError"


def seen(audit_offline: tuple[int, ...] = (), *, failed: tuple[int, ...] = (), **fields: Any) -> KafkaState:
    """orders-0 goes from broker 2 to broker 4; audit-0, on 3 and 4, is none of the job's."""
    audit = partition(0, (3, 4), tuple(b for b in (3, 4) if b not in audit_offline), offline=audit_offline)
    dirs = tuple(
        LogDir(broker=b, path=path, error=FAILED if b in failed and path == "/small" else None)
        for b in (1, 2, 3, 4)
        for path in ("/large", "/small")
    )
    topics = (topic("orders", (1, 2, 4)), topic("audit", audit))
    return cluster(4, *topics, **{"reassignments": FLYING, "log_dirs": dirs, **fields})


def test_a_log_directory_that_goes_offline_stops_the_moves_at_once() -> None:
    watch = Watch([MOVE], Losses())
    assert watch.look(seen())
    with pytest.raises(BdopsError, match=r"/small of broker 4 \(node4\).*1 partition lost a copy: audit-0"):
        watch.look(seen((4,), failed=(4,)))


def test_what_was_offline_before_is_no_news_even_when_it_was_not_read_for_a_while() -> None:
    watch = Watch([MOVE], Losses())
    broken = seen((4,), failed=(4,))
    for state in (replace(broken, log_dirs=None), broken, replace(broken, log_dirs=()), broken):
        assert watch.look(state)


def test_it_is_news_in_the_next_batch_too() -> None:
    losses = Losses()
    Watch([MOVE], losses).look(seen())
    with pytest.raises(BdopsError, match="/small"):
        Watch([MOVE], losses).look(seen(failed=(4,)))


def test_a_bystander_that_loses_a_copy_stops_the_moves_and_is_named() -> None:
    watch = Watch([MOVE], Losses())
    dead = seen((3,), fenced=(3,))
    assert watch.look(seen())
    assert watch.look(dead), "its broker may have been slow to report"
    with pytest.raises(BdopsError, match=r"1 partition lost a copy meanwhile: audit-0; broker 3 \(node3\) is down"):
        watch.look(dead)


def test_nobody_misses_a_copy_on_a_broker_that_is_drained() -> None:
    watch = Watch([MOVE], Losses(), drained=[name(3)])
    for state in (seen(), *[seen((3,), fenced=(3,))] * 3):
        assert watch.look(state)


def test_a_replica_that_is_added_while_its_move_waits_is_not_dropped() -> None:
    watch, added = Watch([MOVE], Losses()), seen(reassignments=())
    assert not startable(watch.look(added), slots=5)
    watch.more_since_s = {name: since - 60 for name, since in watch.more_since_s.items()}
    with pytest.raises(BdopsError, match=r"somebody else.*\[1, 2, 4\]"):
        watch.look(added)
    assert startable(watch.look(cluster(4, topic("orders", (1, 2)), reassignments=())), slots=5)


@pytest.mark.parametrize("unread", ["reassignments", "topics", "topic_configs", "broker_configs"])
def test_a_rate_is_not_called_unused_for_lack_of_a_reading(unread: str) -> None:
    rate = throttle.FOLLOWER_RATE
    state: Any = seen(topic_configs={"orders": {throttle.FOLLOWER_REPLICAS: "*"}}, broker_configs={"4": {rate: "9"}})
    assert throttle.moves_under(state, 4, rate) == ["orders-0"]
    assert throttle.moves_under(replace(state, broker_configs={"4": {}}), 4, rate) == []
    with pytest.raises(StateUnknown):
        throttle.moves_under(replace(state, **{unread: None}), 4, rate)


def test_no_move_needs_the_rate_of_a_broker_that_is_gone_for_good() -> None:
    assert throttle.moves_under(seen(), 9, throttle.FOLLOWER_RATE) == []
