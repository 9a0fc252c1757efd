"""The losses of Kafka actions that can be derived without a server."""

from __future__ import annotations

from bdops.components.kafka.operations.losses import dropped_replicas
from bdops.components.kafka.operations.offsets.losses import replaced_offsets
from bdops.components.kafka.operations.reassign.moves import PartitionMove
from bdops.components.kafka.operations.reassign.targets import MoveLimits, move_targets
from bdops.components.kafka.operations.topics import plan
from bdops.components.kafka.operations.topics.difference import LiveTopic
from bdops.components.kafka.operations.topics.losses import leaderless_partitions
from bdops.components.kafka.snapshots import execute
from bdops.components.kafka.snapshots.losses import topic_risks
from bdops.core.loss import LossQuery
from tests.support.kafka.snapshots import metadata
from tests.support.kafka.steps import step_of
from tests.support.kafka.topics import live


def test_only_replicas_without_a_replacement_are_lost() -> None:
    moves = [
        PartitionMove(partition="a-0", old=(1, 2, 3), new=(1,), size_bytes=1),
        PartitionMove(partition="a-1", old=(1, 2, 3), new=(1, 4), size_bytes=1),
        PartitionMove(partition="b-0", old=(1, 2), new=(1, 3), size_bytes=1),
    ]
    step = step_of(move_targets("prod", moves, MoveLimits())[0])
    assert [(x.object, x.amount) for x in dropped_replicas(LossQuery(step, [step]))] == [("topic a", 3)]


def test_an_offset_committed_after_the_plan_cannot_be_recovered() -> None:
    committed = {"t-0": 5, "t-1": 9, "t-2": 0}
    wanted = dict.fromkeys(("t-0", "t-1", "t-2", "t-3"), 0)
    losses = replaced_offsets("g", committed, wanted, dict.fromkeys(committed, 5), "undo")
    assert [(x.amount, x.recovery) for x in losses] == [(1, "undo"), (1, None)]


def test_allowing_unclean_elections_loses_an_unknown_amount_where_no_replica_leads() -> None:
    (loss,) = leaderless_partitions({"t": {"partitions": [{"leader": 1}, {"leader": None}]}})
    assert (loss.object, loss.amount, loss.recovery, loss.announced_by) == ("partition t-1", None, None, ())


def test_a_restore_has_the_risks_of_the_same_change_in_a_topics_file() -> None:
    def rules(change: plan.Change, topic: LiveTopic) -> list[str]:
        return [loss.rule for loss in topic_risks(change, topic, capped=True)]

    grow, compacted = plan.Change(topic="t", partitions=9), {"cleanup.policy": "compact"}
    assert rules(grow, live(compacted)) == ["KAFKA_TOPIC_KEYS"]
    assert rules(grow, live()) == rules(grow, live(compacted, records=0)) == []
    minimum = plan.Change(topic="t", settings={"min.insync.replicas": "3"})
    assert rules(minimum, live({"min.insync.replicas": "1"}, in_sync=2)) == ["KAFKA_TOPIC_MIN_ISR"]
    assert rules(minimum, live()) == []


def test_a_deleted_topic_blocks_neither_apply_nor_restore() -> None:
    change = plan.Change(topic="t", id="a", settings={"x": "1"}, previous={"x": None})
    assert list(plan.change_obstacles(plan.CHANGE, change, None)) == []
    assert execute.step_progress(metadata(), "configs", [{"type": 2, "name": "t", "changes": {"x": "1"}}]).done
    assert execute.step_progress(metadata(), "add-partitions", {"t": {"to": 3}}).done
    assert not execute.step_progress(metadata(unread={"topics": "timeout"}), "add-partitions", {"t": {"to": 3}}).done
