"""Moves of Kafka's replicas, and backups of its topics, as operators described them in public: what is right to say.

The brokers, copies and settings are those of the reports; what a report leaves out is made up, and healthy.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

from bdops.checks.model import Severity
from bdops.components.kafka.collect.history import copied_bytes
from bdops.components.kafka.gates.stop import gate_facts
from bdops.components.kafka.operations.planner.files import Loaded, layout_of, read_layout
from bdops.components.kafka.operations.planner.propose import possible, propose
from bdops.components.kafka.operations.planner.report import plan_report
from bdops.components.kafka.operations.planner.request import Asked, request_of
from bdops.components.kafka.operations.reassign import throttle
from bdops.components.kafka.operations.reassign.moves import PartitionMove, still_held
from bdops.components.kafka.operations.reassign.targets import MoveLimits
from bdops.components.kafka.snapshots.offsets import Logs, times_wanted
from bdops.components.kafka.snapshots.selection import Wish
from bdops.components.kafka.state import KafkaState, LogDir, Reassignment, ReassignmentSample
from bdops.core.gate import Permission, evaluate
from bdops.core.moves import batches
from bdops.core.report import Report
from bdops.placement.figures import plan_figures
from tests.support.answers import check_of
from tests.support.kafka.builders import cluster, partition, topic
from tests.support.kafka.layouts import replicas_of
from tests.unit.components.kafka.test_snapshot import broker, group, metadata
from tests.unit.components.kafka.test_snapshot import planned as restored
from tests.unit.components.kafka.test_snapshot import topic as backed_up

GB = 1_000_000_000
AT = datetime(2026, 12, 1, tzinfo=UTC)


def planned(loaded: Loaded, asked: Asked) -> tuple[Report, list[list[int]]]:
    """What the plan commands print, and who has which partition afterwards."""
    layout = loaded.layout
    request = request_of(loaded, asked)
    proposal = propose(layout, request)
    report = plan_report(plan_figures(layout, possible(layout, request)[0], proposal))
    return report, replicas_of(layout, proposal.copies)


def test_copies_that_a_broken_off_move_left_are_told() -> None:
    """The znode of a move that hung was deleted: some partitions keep the old and the new copies, for good.

    Every check was green. Later tools refused the topic for its "replication factor of 4".
    https://github.com/cruise-control-for-kafka/cruise-control/issues/253
    """
    state = cluster(6, topic("clicks", [1, 2, 3], [2, 3, 4], [3, 4, 5], [4, 5, 6, 2]))
    uneven = check_of(state, "KAFKA_RF_UNEVEN")
    assert (uneven.severity, "clicks-3 has 4" in uneven.objects[0].detail) == (Severity.WARNING, True)
    assert "set-replication 3 --topic clicks" in (uneven.hint or "")
    _, rows = planned(layout_of(state), Asked(factor=3))
    assert [len(row) for row in rows] == [3, 3, 3, 3]
    for adding in ((1,), ()):
        moving = replace(state, reassignments=(Reassignment(partition="clicks-3", adding=adding, removing=(2,)),))
        assert check_of(moving, "KAFKA_RF_UNEVEN").severity is Severity.OK


def test_partitions_that_wait_while_others_are_moved_have_replicas_enough() -> None:
    """Three of four partitions are on their way from 1 to 4, with four replicas until they are there."""
    moves = [Reassignment(partition=f"o-{n}", adding=(4,), removing=(1,)) for n in range(3)]
    state = cluster(4, topic("o", *[[4, 2, 3, 1]] * 3, [1, 2, 3]), reassignments=moves)
    assert check_of(state, "KAFKA_RF_UNEVEN").severity is Severity.OK


def test_a_move_to_a_broker_that_died_is_to_be_cancelled_and_not_waited_for() -> None:
    """From 1, which is gone, to 3, which died meanwhile. "Plan again when those moves have ended" was the advice.

    https://github.com/cruise-control-for-kafka/cruise-control/issues/664
    """
    hung = partition(0, [2, 3, 1], [2], offline=(1, 3))
    move = Reassignment(partition="o-0", adding=(3,), removing=(1,))
    state = cluster(4, topic("o", hung, [2, 4]), unregistered=[1, 3], minimum=1, reassignments=[move])
    # Who is down is known without the sizes of logs.
    stuck = check_of(state, "KAFKA_REASSIGNMENT_STUCK")
    assert (stuck.severity, stuck.objects[0].blames) == (Severity.CRITICAL, ("prod/kafka/node3",))
    report, _ = planned(layout_of(state), Asked(drain=("1",)))
    assert any("cancel it first" in note for note in report.facts["_residual"])


def test_whether_a_move_gets_on_is_not_known_without_the_sizes_of_logs() -> None:
    """A move among live brokers: neither stuck nor well."""
    move = Reassignment(partition="o-0", adding=(3,), removing=(1,))
    state = cluster(3, topic("o", partition(0, [2, 3, 1], [1, 2])), reassignments=[move])
    assert check_of(state, "KAFKA_REASSIGNMENT_STUCK").severity is Severity.UNKNOWN
    assert check_of(replace(state, reassignments=()), "KAFKA_REASSIGNMENT_STUCK").severity is Severity.OK


def test_a_move_between_two_disks_of_a_broker_can_hang_too() -> None:
    """Half of the replicas had changed their disk, and then nothing moved any more. No check said so.

    https://github.com/cruise-control-for-kafka/cruise-control/issues/1167
    """
    dirs = (
        LogDir(broker=3, path="/d1", replicas={"p-24": 50 * GB}),
        LogDir(broker=3, path="/d2", moving_in={"p-24": 20 * GB}),
    )
    copied = copied_bytes((), dirs)
    samples = tuple(ReassignmentSample(at=AT + timedelta(minutes=n), copied_bytes=copied) for n in (0, 20, 40))
    state = cluster(3, topic("p", [1, 2, 3]), log_dirs=dirs, reassignment_samples=samples)
    stuck = check_of(state, "KAFKA_REASSIGNMENT_STUCK")
    assert (stuck.severity, stuck.objects[0].blames) == (Severity.CRITICAL, ("prod/kafka/node3",))
    assert "/d2" in stuck.objects[0].detail
    assert (
        check_of(replace(state, reassignment_samples=samples[:1]), "KAFKA_REASSIGNMENT_STUCK").severity is Severity.OK
    )


def test_replicas_that_wait_for_their_turn_to_change_the_disk_are_not_stuck() -> None:
    """A broker copies one at a time from disk to disk: the others have nothing for as long as that takes."""

    def dirs(copied: int) -> tuple[LogDir, ...]:
        return (LogDir(broker=3, path="/d2", moving_in={"p-1": 0, "p-2": copied * GB}),)

    samples = tuple(
        ReassignmentSample(at=AT + timedelta(minutes=20 * n), copied_bytes=copied_bytes((), dirs(n))) for n in range(3)
    )
    state = cluster(3, topic("p", [1, 2, 3]), log_dirs=dirs(2), reassignment_samples=samples)
    assert check_of(state, "KAFKA_REASSIGNMENT_STUCK").severity is Severity.OK


MOVING = """Topic: t\tTopicId: Gm-DqwrbT82PAEOE160Djw\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: segment.bytes=9
\tTopic: t\tPartition: 0\tLeader: 2\tReplicas: 2,1,0,3\tIsr: 2,1,0\tAdding Replicas: 3\tRemoving Replicas: 0
\tTopic: t\tPartition: 1\tLeader: 2\tReplicas: 2,1,0\tIsr: 2,1\tAdding Replicas: \tRemoving Replicas: 0
"""


def test_the_text_of_kafka_topics_tells_what_is_being_moved() -> None:
    """A copy that is still on its way was called missing, and its broker to blame.

    https://github.com/apache/kafka/pull/8332
    """
    state = KafkaState.from_text(MOVING, "topics.txt", AT)
    assert state is not None
    assert state.reassignments == (
        Reassignment(partition="t-0", adding=(3,), removing=(0,)),
        Reassignment(partition="t-1", removing=(0,)),
    )
    assert "t-0" not in [f.object for f in check_of(state, "KAFKA_UNDER_REPLICATED").objects]


def test_a_restore_to_fewer_brokers_tells_that_nobody_can_write() -> None:
    """Two replicas must be in sync, and there is one broker: the topics were restored, and took no record.

    https://github.com/cozystack/cozystack/pull/3580
    """
    backup = metadata(
        topics={"orders": backed_up((1, 2, 3), **{"min.insync.replicas": "2"}), "logs": backed_up((1, 2))}
    )
    notes = restored(backup, metadata(brokers={"7": broker()})).notes
    assert any("fewer replicas" in n and "orders (1, had 3)" in n for n in notes)
    assert [n for n in notes if "acks=all" in n and "orders" in n and "logs" not in n]
    by_default = metadata(brokers={"7": broker(), "default": broker(**{"min.insync.replicas": "2"})})
    assert [n for n in restored(backup, by_default).notes if "acks=all" in n and "logs" in n]
    assert not [n for n in restored(backup, metadata()).notes if "replicas" in n]


def test_two_copies_in_a_rack_are_told_and_spread_when_asked_for() -> None:
    """Three racks, three brokers in each; a balancer had put two of three copies into one.

    https://github.com/linkedin/kafka-tools/issues/56
    """
    racks = {n: "abc"[(n - 1) // 3] for n in range(1, 10)}
    state = cluster(9, topic("test", [1, 2, 4], [4, 7, 1], [2, 5, 8], [3, 6, 9], [7, 8, 2], [5, 9, 3]), racks=racks)
    report, _ = planned(layout_of(state), Asked())
    assert any("--repair-racks" in note for note in report.facts["_residual"])
    _, rows = planned(layout_of(state), Asked(repair_racks=True))
    assert all(len({racks[b] for b in row}) == 3 for row in rows)


EXECUTED = """Current partition replica assignment

{"version":1,"partitions":[{"topic":"tp1","partition":0,"replicas":[3,1,2]},{"topic":"tp1","partition":1,"replicas":[1,3,2]}]}

Save this to use as the --reassignment-json-file option during rollback
Successfully started reassignment of partitions {"partitions":[{"topic":"tp1","partition":0,"replicas":[3,5,4]}]}
"""


def test_what_kafkas_own_tool_prints_when_it_begins_is_read(tmp_path: Path) -> None:
    """https://github.com/everpeace/kafka-reassign-optimizer/pull/7"""
    (tmp_path / "log.txt").write_text(EXECUTED)
    assert replicas_of(read_layout(tmp_path / "log.txt").layout) == [[3, 1, 2], [1, 3, 2]]


def test_racks_on_some_brokers_alone_are_told() -> None:
    """Kafka's own tool then makes no plan at all. https://github.com/TencentBlueKing/blueking-dbm/issues/14096"""
    state = cluster(4, topic("o", [1, 2, 3], [2, 3, 4]), racks={1: "a", 2: "b"})
    assert [f.object for f in check_of(state, "KAFKA_RACK_MISSING").objects] == ["prod/kafka/node3", "prod/kafka/node4"]


def test_a_rate_that_no_topic_refers_to_slows_nothing_down() -> None:
    """It was called the reason why a broker did not catch up.

    https://github.com/DataDog/kafka-kit/issues/313
    """
    rate = {"follower.replication.throttled.rate": "10000000"}
    state = cluster(3, topic("o", [1, 2, 3], ([2, 3, 1], [2, 3])), broker_configs={"1": rate, "2": {}, "3": {}})
    left = check_of(state, "KAFKA_THROTTLE_LEFT")
    assert (left.severity, "slow nothing down" in left.summary) == (Severity.OK, True)
    listed = {"o": {"follower.replication.throttled.replicas": "1:1"}}
    assert len(check_of(replace(state, topic_configs=listed), "KAFKA_THROTTLE_LEFT").objects) == 2


def test_brokers_that_are_not_empty_may_not_all_be_taken_away() -> None:
    """Nine brokers became three while they were being emptied, and partitions were gone.

    https://github.com/banzaicloud/koperator/issues/272
    """
    state = cluster(9, topic("o", [1, 2, 3], [4, 5, 6], ([7, 8, 1], [1]), [4, 7, 2]))
    answer = evaluate(gate_facts(state), [f"prod/kafka/node{n}" for n in range(4, 10)], ())
    assert answer.verdict is Permission.REFUSE
    _, rows = planned(layout_of(state), Asked(drain=("4-9",)))
    assert all({*row} <= {1, 2, 3} for row in rows)


def test_nobody_is_advised_to_give_up_the_second_copy() -> None:
    """Of two partitions one has a second copy. Raising the number copies the other one alone.

    https://github.com/YelpArchive/kafka-utils/pull/250
    """
    state = cluster(3, topic("test", [1, 2], [3]), minimum=1)
    assert "set-replication 2 --topic test" in (check_of(state, "KAFKA_RF_UNEVEN").hint or "")
    report, rows = planned(layout_of(state), Asked(factor=2))
    assert (report.facts["_moved_replicas"], rows[0]) == (1, [1, 2])


def test_a_leader_can_be_drained_where_each_partition_was_kept_in_one_rack() -> None:
    """Another tool found no replacement for broker 11, as it led.

    https://github.com/segmentio/topicctl/issues/109
    """
    racks = {9: "a", 3: "a", 2: "a", 12: "a", 11: "b", 7: "b", 8: "b", 10: "b", 6: "c", 4: "c", 1: "c", 5: "c"}
    state = cluster(12, topic("watermarks", [9, 3, 2], [11, 7, 8], [6, 4, 1]), racks=racks)
    assert len(check_of(state, "KAFKA_ONE_RACK").objects) == 3
    report, rows = planned(layout_of(state), Asked(drain=("11",)))
    assert (report.facts["_moved_replicas"], 11 in rows[1], {7, 8} <= {*rows[1]}) == (1, False, True)


def test_lists_of_throttled_replicas_stay_short() -> None:
    """Kafka takes no value of more than 32,767 bytes, and a topic had thousands of partitions to move.

    https://github.com/apache/kafka/pull/17816
    """
    rows = [[1001 + (n + k) % 5 for k in range(3)] for n in range(5000)]
    moves = [
        PartitionMove(partition=f"big-{n}", old=tuple(r), new=(1009, *r[1:]), size_bytes=9) for n, r in enumerate(rows)
    ]
    state = KafkaState(cluster="c", taken_at=AT, topic_configs={}, broker_configs={}, brokers=())
    limits = MoveLimits()
    for batch in batches(moves, max_bytes=limits.batch_bytes, max_moves=limits.batch_moves):
        assert all(len(s.value or "") < 32_767 for s in throttle.settings(state, batch, 1_000_000))


def test_logs_that_nobody_needs_do_not_keep_a_broker() -> None:
    """It was down when its partitions went elsewhere, and still has their logs. "Drain it again" had nothing to do.

    https://github.com/apache/kafka/pull/7741
    """
    left = LogDir(broker=4, path="/d", replicas={"o-0": 5 * GB})
    state = cluster(4, topic("o", [1, 2, 3]), log_dirs=(left,))
    assert still_held(state, 4) is None
    # The only copy, or one of a topic that may be hidden from this user.
    lost = partition(0, [5], [5], leader=None, offline=(5,))
    assert still_held(cluster(4, topic("o", lost), log_dirs=(left,)), 4) is not None
    assert still_held(cluster(4, topic("other", [1, 2, 3]), log_dirs=(left,)), 4) is not None


def test_a_restore_tells_of_topics_that_have_fewer_replicas_now() -> None:
    """The topic is there, so it was called restored. https://github.com/cozystack/cozystack/pull/4000"""
    backup = metadata(topics={"orders": backed_up((1, 2, 3))})
    notes = restored(backup, metadata(topics={"orders": backed_up((1,))})).notes
    assert any("orders (1, had 3): `bdops kafka set-replication 3 --topic orders`" in n for n in notes)


def test_a_new_broker_does_not_lead_the_whole_busy_topic_without_a_word() -> None:
    """Four partitions on three brokers; the fourth broker was to lead one of them. With --topic it got them all.

    https://github.com/cruise-control-for-kafka/cruise-control/issues/1048
    """
    idle = [topic(f"idle{n}", [1 + n % 3, 1 + (n + 1) % 3]) for n in range(12)]
    state = cluster(4, topic("hot", [1, 2], [2, 3], [3, 1], [1, 3]), *idle)
    report, rows = planned(layout_of(state), Asked(add=("4",), topic=("hot",)))
    assert {row[0] for row in rows[:4]} == {4}
    assert any("broker 4 will lead all partitions of hot" in note for note in report.facts["_residual"])
    report, rows = planned(layout_of(state), Asked(add=("4",)))
    assert len({row[0] for row in rows[:4]}) >= 3


def test_the_move_of_a_deleted_topic_waits_for_no_broker() -> None:
    """The topic was deleted while it was moved, and the move stayed. The broker that was to be started runs.

    https://github.com/linkedin/kafka/pull/14
    """
    move = Reassignment(partition="gone-0", adding=(3,), removing=(1,))
    samples = tuple(ReassignmentSample(at=AT + timedelta(hours=n), copied_bytes={"gone-0": 0}) for n in (0, 1))
    state = cluster(3, topic("o", [1, 2, 3]), reassignments=[move], reassignment_samples=samples)
    stuck = check_of(state, "KAFKA_REASSIGNMENT_STUCK")
    assert [f.blames for f in stuck.objects] == [()]
    assert "deleted topic" in (stuck.hint or "")


def test_a_broker_that_came_back_under_another_number_has_its_data() -> None:
    """Its meta.properties was deleted with old files, to make room. It is to get its number back.

    "Drain broker 5" was the advice: a copy of everything, and the loss of what only 5 had.
    https://github.com/MicrosoftDocs/azure-docs/pull/82123
    """
    alone = partition(3, [5], [5], leader=None, offline=(5,))
    topics = topic("o", ([1, 2, 5], [1, 2]), ([2, 5, 1], [2, 1]), ([5, 1, 2], [1, 2]), alone)
    dirs = tuple(LogDir(broker=b, path="/d", replicas={f"o-{n}": GB for n in range(3)}) for b in (1, 2))
    back = LogDir(broker=3, path="/d", replicas={f"o-{n}": GB for n in range(4)})
    state = cluster(3, topics, minimum=1, log_dirs=(*dirs, back))
    for code in ("KAFKA_OFFLINE_PARTITIONS", "KAFKA_UNDER_REPLICATED"):
        assert "broker.id=5" in (check_of(state, code).hint or "")
    empty = replace(state, log_dirs=(*dirs, replace(back, replicas={})))
    assert "Find its old `log.dirs`" in (check_of(empty, "KAFKA_UNDER_REPLICATED").hint or "")


def test_groups_go_on_by_time_in_a_cluster_whose_topic_has_other_records() -> None:
    """Offset 100 of the one is not offset 100 of the other, which has records of its own.

    https://github.com/itadventurer/kafka-backup/issues/37
    """
    groups = {"half": group(t_0=(50, 111, 100)), "all": group(t_0=(100, None, 100))}
    backup = metadata(topics={"t": backed_up((1,), id="x")}, groups=groups)
    live = replace(metadata(topics={"t": backed_up((1,), id="y")}), cluster_id="another")
    assert times_wanted(backup, live, Wish())["half"] == {"t-0": 111}
    found = Logs(ranges={"t-0": (0, 150)}, by_time={("half", "t-0"): 60, ("all", "t-0"): 140})
    work = {w.items["group"]: w.items["offsets"] for w in restored(backup, live, logs=found).work}
    assert work == {"half": {"t-0": 60}, "all": {"t-0": 140}}


def test_fewer_replicas_than_must_be_in_sync_are_told_before_they_are_made() -> None:
    """Newer controllers never end such a move; older ones end all writes. https://github.com/apache/kafka/pull/14604"""
    report, _ = planned(layout_of(cluster(3, topic("o", [1, 2, 3]))), Asked(factor=1))
    assert any("writes with acks=all will fail" in note for note in report.facts["_residual"])
