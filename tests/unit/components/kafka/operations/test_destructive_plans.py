"""Plans and gates of unclean elections, transaction aborts and offset deletions."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from kafka.protocol.metadata import MetadataResponse

from bdops.components.kafka.client.queries import parse_partition
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.operations.elections import plan
from bdops.components.kafka.operations.elections.plan import Election, RemainingRecords
from bdops.components.kafka.operations.offsets.plan import Deletion, GroupOffsets, deletion_obstacles, deletion_targets
from bdops.components.kafka.operations.transactions.plan import (
    Abort,
    abort_obstacles,
    abort_targets,
    transactions_report,
)
from bdops.components.kafka.state import Group, OpenTransaction, Reassignment
from bdops.core.step_arguments import step_arguments
from bdops.errors import Refused, StateUnknown, UsageError
from tests.support.kafka.builders import cluster, partition, topic

STALE = Election(partition="t-0", before=(4, 2, 3), alive=(2, 3), order=(3, 4, 2))
EMPTY = Election(partition="t-0", before=(4,), alive=(), order=(1,))
MOVING = (Reassignment(partition="t-0"),)


def lost(*replicas: int, dead: tuple[int, ...] = (4,), leader: int | None = None, **more: Any) -> KafkaView:
    p = partition(0, replicas, [4], leader=leader, offline=tuple(b for b in replicas if b in dead))
    return KafkaView(cluster(6, topic("t", p), refused=dead, fenced=dead, **more))


def test_the_longest_log_leads_and_the_loss_is_named() -> None:
    view = lost(4, 2, 3)
    (p,) = plan.offline_partitions(view, ["t-0"]).values()
    target = plan.stale_target(
        view, "t-0", p, RemainingRecords(ends={2: 10, 3: 20}, committed={"a": 27, "b": 20}), None
    )
    assert step_arguments(target, Election) == STALE
    assert "from offset 20 on will be lost. That is at least 7 records" in target.note
    assert target.note.endswith("skip new records: a")
    with pytest.raises(StateUnknown, match="no response from node3"):
        plan.stale_target(view, "t-0", p, RemainingRecords(ends={2: 10}), None)
    with pytest.raises(Refused, match="still has a replica on node2, node3"):
        plan.empty_targets(view, {"t-0": p}, {"t-0": RemainingRecords()})


def test_new_replicas_are_spread_over_the_racks() -> None:
    view = lost(4, 5, dead=(4, 5), racks={1: "a", 2: "a", 3: "b", 6: "a"})
    (target,) = plan.empty_targets(view, plan.offline_partitions(view, ["t-0"]), {"t-0": RemainingRecords()})
    assert step_arguments(target, Election).order == (1, 3)


@pytest.mark.parametrize(
    ("election", "view", "rule"),
    [
        (STALE, lost(4, 2, 3), None),
        (STALE, lost(3, 4, 2), None),
        (STALE, lost(4, 2, 3, dead=(), leader=4), None),
        (EMPTY, lost(1, 4, reassignments=MOVING), None),
        (STALE, lost(4, 2, 3, lags={4: 100}), "RETURNS"),
        (STALE, lost(4, 2, 3, dead=(3, 4)), "REPLICAS"),
        (STALE, lost(4, 2, 3, reassignments=MOVING), "REPLICAS"),
        (replace(STALE, alive=(3,)), lost(4, 2, 3), "REPLICAS"),
        (EMPTY, lost(5, 4, reassignments=MOVING), "REPLICAS"),
        (EMPTY, KafkaView(replace(lost(4).state, reassignments=None)), "UNREAD"),
    ],
)
def test_the_gate_of_an_election(election: Election, view: KafkaView, rule: str | None) -> None:
    assert [r.rule for r in plan.election_obstacles(election, view)] == ([f"KAFKA_ELECTION_{rule}"] if rule else [])


def test_nothing_is_aborted_while_a_coordinator_does_not_answer() -> None:
    now = datetime.now(UTC)
    result = [OpenTransaction(partition="t-0", producer=7, start=5, since=now - timedelta(1), held=9, hanging=True)]
    abort = Abort(partition="t-0", producer=7, start=5)
    assert list(abort_obstacles(abort, result, "", now)) == []
    assert [r.acceptable for r in abort_obstacles(abort, [], "broker 2: no answer", now)] == [False]
    assert transactions_report([], 1, "broker 2: no answer", now).status == "unknown"
    with pytest.raises(StateUnknown):
        abort_targets(["t-0"], None, [], "broker 2: no answer")
    assert replace(abort, start=2).among(result) is None, "a later transaction of the producer is another one"


def test_offsets_that_have_moved_since_the_plan_are_not_deleted() -> None:
    """Flink and Spark are no members: only their commits show that they run."""
    flink = Group(name="g", state="Empty", protocol="")

    def refused(committed: dict[str, int], *, whole: bool) -> bool:
        deletion = Deletion(group="g", previous={"t-0": 5}, whole=whole)
        return any(deletion_obstacles(deletion, GroupOffsets(group=flink, committed=committed, topics={})))

    assert [refused(c, whole=True) for c in ({"t-0": 5}, {"t-0": 6}, {"t-0": 5, "u-0": 1})] == [False, True, True]
    assert [refused(c, whole=False) for c in ({}, {"t-0": 6}, {"t-0": 5, "u-0": 1})] == [False, True, False]


def test_a_broker_that_refuses_bdops_alone_still_has_its_replica() -> None:
    """A firewall, or a wrong port in the inventory. The controller counts it as alive, and would elect it."""
    p = partition(0, (4, 2, 3), [4], leader=None, offline=(4,))
    view = KafkaView(cluster(6, topic("t", p), refused=(2, 3, 4), fenced=(4,)))
    with pytest.raises(Refused, match="still has a replica on node2, node3"):
        plan.empty_targets(view, {"t-0": p}, {"t-0": RemainingRecords()})
    view = KafkaView(cluster(6, topic("t", p), refused=(2, 4), fenced=(4,)))
    assert step_arguments(plan.stale_target(view, "t-0", p, RemainingRecords(ends={3: 20}), 3), Election).order == (
        3,
        4,
        2,
    )


def test_an_empty_list_of_partitions_is_not_all_of_them() -> None:
    """`--topic t:$N`, where N is not set."""
    now = GroupOffsets(
        group=Group(name="g", state="Empty", protocol=""), committed={"t-0": 5, "t-1": 5}, topics={"t": 2}
    )
    with pytest.raises(UsageError, match="invalid partition numbers"):
        deletion_targets("g", ["t:"], now)


@pytest.mark.parametrize(
    ("replicas", "epoch", "refused"),
    [((4, 2, 3), 5, False), ((4, 2, 3), 7, True), ((4, 2, 3), 0, True), ((3, 4, 2), 6, False), ((3, 4, 2), 7, True)],
)
def test_a_partition_that_was_led_again_and_lost_again_is_planned_again(
    replicas: tuple[int, ...], epoch: int, refused: bool
) -> None:
    def at(replicas: tuple[int, ...], epoch: int) -> KafkaView:
        p = replace(partition(0, replicas, [4], leader=None, offline=(4,)), lost_in_epoch=epoch)
        return KafkaView(cluster(6, topic("t", p), refused=(4,), fenced=(4,)))

    then = at((4, 2, 3), 5)
    target = plan.stale_target(then, "t-0", plan.offline_partitions(then, ["t-0"])["t-0"], RemainingRecords(), 3)
    blockers = plan.election_obstacles(step_arguments(target, Election), at(replicas, epoch))
    assert [r.rule for r in blockers] == ["KAFKA_ELECTION_EPOCH"] * refused


@pytest.mark.parametrize(("leader", "epoch", "kept"), [(-1, 4, 4), (-1, -1, None), (1, 4, None)])
def test_the_epoch_is_kept_of_a_partition_without_a_leader(leader: int, epoch: int, kept: int | None) -> None:
    entry = MetadataResponse.MetadataResponseTopic.MetadataResponsePartition
    reported = entry(partition_index=0, leader_id=leader, leader_epoch=epoch, replica_nodes=[1], isr_nodes=[1])
    assert parse_partition(reported).lost_in_epoch == kept
