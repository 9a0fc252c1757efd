"""Clusters of Kafka as operators described them in public, with what is right to say of each.

The states have the brokers, copies and settings of the reports; what a report leaves out is made up, and healthy.
"""

from __future__ import annotations

import json
from collections import Counter
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.kafka.checks.partitions import isolated_leader
from bdops.components.kafka.operations.planner.files import read_layout
from bdops.components.kafka.operations.planner.plan_file import write_reassignment
from bdops.components.kafka.operations.planner.propose import possible, propose
from bdops.components.kafka.operations.planner.report import plan_report
from bdops.components.kafka.operations.planner.request import Asked, request_of
from bdops.components.kafka.operations.reassign.execute import Reassigner
from bdops.components.kafka.operations.reassign.moves import Batch, PartitionMove
from bdops.components.kafka.operations.reassign.targets import MoveLimits, move_targets
from bdops.core.gate import Permission
from bdops.core.plan import Step
from bdops.core.report import Report
from bdops.core.step_arguments import step_arguments
from bdops.errors import OperationFailed, UsageError
from bdops.placement.figures import plan_figures
from bdops.placement.model import Request
from tests.field.test_reports import DATA, can_stop, check, load
from tests.support.answers import check_of


def planned(name: str, asked: Asked) -> Report:
    """What the plan commands print of a saved state."""
    loaded = read_layout(DATA / f"{name}.json")
    request = request_of(loaded, asked)
    layout = loaded.layout
    return plan_report(plan_figures(layout, possible(layout, request)[0], propose(layout, request)))


def test_a_move_can_wait_for_a_replica_that_stays_where_it_is() -> None:
    """A replica goes from broker 1 to 4, which has all of it; 3 keeps its own, and is down. The move never ends.

    Broker 4 was to be started, which runs.
    https://github.com/apache/kafka/pull/21114
    """
    stuck = check("kafka-move-waits-for-a-replica-that-stays", "KAFKA_REASSIGNMENT_STUCK")
    assert (stuck.severity, [f.blames for f in stuck.objects]) == (Severity.CRITICAL, [("shop/kafka/node3",)])


def test_what_is_being_moved_stays_on_a_broker_that_is_emptied_and_that_is_told() -> None:
    """The same cluster: 3 is not coming back, and is to be drained. Its last copy belongs to the move that hangs.

    "Nothing to do, the layout is as asked for" would be the sign to throw its disk away.
    """
    report = planned("kafka-move-waits-for-a-replica-that-stays", Asked(drain=("3",)))
    assert any("orders-0" in note for note in report.facts["_residual"])
    assert "as asked for" not in (report.summary or "")


def test_a_move_is_not_cancelled_where_only_the_new_copies_have_the_data(monkeypatch: pytest.MonkeyPatch) -> None:
    """From brokers 1 and 2 to 3 and 4: 3 has it all, and the other three are down. To cancel leaves no good copy.

    "Cancel the move" was the advice, and `jobs abort` asked for it.
    https://github.com/linkedin/kafka/pull/422
    """
    name = "kafka-move-with-no-way-back"
    assert "do not cancel the move of orders-0" in (check(name, "KAFKA_REASSIGNMENT_STUCK").hint or "")
    move = PartitionMove(partition="orders-0", old=(1, 2), new=(3, 4), size_bytes=1)
    (target,) = (t for t in move_targets("cancel", [move], MoveLimits()) if t.role == "batch")
    step = Step(id="1", component="kafka", name=target.name, acts=target.acts, args=target.args)
    nobody: Any = None
    reassigner = Reassigner(nobody, nobody, nobody)
    monkeypatch.setattr(Reassigner, "read", lambda self: load(name))
    with pytest.raises(OperationFailed, match="not cancelled: orders-0"):
        reassigner.cancel(step_arguments(step, Batch))


def test_a_leader_that_all_its_followers_have_left_is_the_one_to_look_at() -> None:
    """Its log was moved to another disk, and since then it refuses its two followers, which follow others well.

    Those two were to be repaired.
    https://github.com/apache/kafka/pull/14553
    """
    name = "kafka-followers-that-their-leader-refuses"
    for code in ("KAFKA_UNDER_REPLICATED", "KAFKA_AT_MIN_ISR"):
        found = check(name, code)
        assert [f.blames for f in found.objects] == [("moved/kafka/node5002",)]
        assert "check the leader" in (found.hint or "")
    assert can_stop(name, "node5002").verdict is not Permission.OK


def test_followers_that_miss_other_leaders_too_are_to_blame_themselves() -> None:
    """The same cluster, where one of the two is not in sync with anybody: it may catch up after a restart."""
    state = load("kafka-followers-that-their-leader-refuses")
    (topic,) = state.topics
    late = tuple(replace(p, isr=tuple(b for b in p.isr if b != 4001)) for p in topic.partitions if p.leader != 4001)
    assert isolated_leader(replace(state, topics=(replace(topic, partitions=late),))) is None


def test_the_only_broker_of_a_rack_has_more_than_the_others_and_that_is_right() -> None:
    """Three racks with three, three and one broker: each partition has a copy in each, so the one has them all.

    It was called uneven for ever, and the rebalance that was advised had nothing to move.
    https://github.com/apache/kafka/pull/1894
    """
    name = "kafka-one-rack-with-one-broker"
    for code in ("KAFKA_DISK_SKEW", "KAFKA_REPLICA_SKEW"):
        assert check(name, code).severity is Severity.OK
    without = replace(load(name), brokers=tuple(replace(b, rack=None) for b in load(name).brokers))
    skew = check_of(without, "KAFKA_DISK_SKEW")
    assert [f.object for f in skew.objects] == ["broker 6 (node6)"]


def test_controllers_that_run_and_elect_nobody_are_not_to_be_brought_back() -> None:
    """Names did not resolve when all three started; they hung for hours, until they were restarted by hand.

    "Restart none of those that run" was the advice, and no gate would let one go.
    https://github.com/strimzi/strimzi-kafka-operator/issues/12760
    """
    name = "kafka-controllers-up-and-none-leads"
    quorum = check(name, "KAFKA_QUORUM")
    assert (quorum.severity, "restart the controllers" in (quorum.hint or "")) == (Severity.CRITICAL, True)
    accept = ("KAFKA_NO_CONTROLLER",)
    assert can_stop(name, "node3").verdict is Permission.WAIT
    assert can_stop(name, "node3", accept=accept).verdict is Permission.OK
    assert can_stop(name, "node3", "node4", accept=accept).verdict is Permission.REFUSE
    assert can_stop(name, "node0", accept=accept).verdict is Permission.WAIT


def test_new_controllers_without_a_vote_are_to_get_one() -> None:
    """Three controllers became five, and the two new ones only follow. None of the voters is to be brought back.

    https://github.com/strimzi/strimzi-kafka-operator/issues/9429
    """
    name = "kafka-controllers-added-without-a-vote"
    quorum = check(name, "KAFKA_QUORUM")
    assert (quorum.severity, "add-controller" in (quorum.hint or "")) == (Severity.WARNING, True)
    assert can_stop(name, "node0").verdict is Permission.OK
    assert can_stop(name, "node0", "node1").verdict is Permission.REFUSE


def test_groups_whose_coordinator_is_gone_are_not_well_and_not_for_want_of_asking() -> None:
    """Topics had two copies, the consumers' offsets one: with the third broker some groups have stopped.

    The topics look well, and those groups are listed by nobody. The advice was to look at the inventory.
    https://github.com/confluentinc/librdkafka/issues/2136
    """
    name = "kafka-offsets-on-the-dead-broker"
    assert [f.object for f in check(name, "KAFKA_OFFLINE_PARTITIONS").objects] == ["__consumer_offsets-0"]
    for code in ("KAFKA_GROUP_STOPPED", "KAFKA_GROUP_STALLED", "KAFKA_GROUP_OUTSIDE_LOG"):
        groups = check(name, code)
        assert (groups.severity, "KAFKA_OFFLINE_PARTITIONS" in (groups.hint or "")) == (Severity.UNKNOWN, True)
    assert can_stop(name, "node145").verdict is Permission.REFUSE


DESCRIBED = """Topic:OPERATIONS	PartitionCount:2	ReplicationFactor:2	Configs:
	Topic: OPERATIONS	Partition: 0	Leader: 147	Replicas: 147,103	Isr: 147
	Topic: OPERATIONS	Partition: 1	Leader: 145	Replicas: 103,145	Isr: 145
Topic:__consumer_offsets	PartitionCount:2	ReplicationFactor:1	Configs:
	Topic: __consumer_offsets	Partition: 0	Leader: -1	Replicas: 103	Isr: 103
	Topic: __consumer_offsets	Partition: 1	Leader: 145	Replicas: 145	Isr: 145
"""


def test_the_text_of_an_old_version_tells_who_is_down_by_who_is_in_sync(tmp_path: Path) -> None:
    """The same cluster with ZooKeeper, as its tool prints it: which replicas are offline is not said there.

    Plans gave new copies to the dead broker, and copied a partition that nobody has.
    https://github.com/confluentinc/librdkafka/issues/2136
    """
    (tmp_path / "topics.txt").write_text(DESCRIBED)
    layout = read_layout(tmp_path / "topics.txt").layout
    assert dict(zip(layout.nodes.ids.tolist(), layout.nodes.live.tolist(), strict=True)) == {
        103: False,
        145: True,
        147: True,
    }
    plan = propose(layout, Request(drain=frozenset({0})))
    assert any("__consumer_offsets-0" in note for note in plan.residual)


def test_four_copies_on_four_brokers_in_two_racks_are_well() -> None:
    """Two copies in each rack are as good as it gets. None of the brokers can be emptied, and that is said.

    https://github.com/cruise-control-for-kafka/cruise-control/issues/889
    """
    name = "kafka-as-many-copies-as-brokers"
    assert check(name, "KAFKA_ONE_RACK").severity is Severity.OK
    assert planned(name, Asked()).facts["_moved_replicas"] == 0
    with pytest.raises(UsageError, match="only 3 brokers can hold one"):
        planned(name, Asked(drain=("4",)))


def test_new_copies_are_spread_over_the_disks_of_a_broker(tmp_path: Path) -> None:
    """Kafka puts each new copy where the fewest are, whatever they weigh, and filled one disk of two.

    https://github.com/cruise-control-for-kafka/cruise-control/issues/1590
    """
    loaded = read_layout(DATA / "kafka-new-copies-fill-one-disk.json")
    request = request_of(loaded, Asked())
    found = plan_figures(loaded.layout, possible(loaded.layout, request)[0], propose(loaded.layout, request))
    write_reassignment(found, tmp_path / "moves.json")
    moved = json.loads((tmp_path / "moves.json").read_text())["partitions"]
    disks = Counter(path for row in moved for path in row["log_dirs"] if path != "any")
    assert sorted(disks) == ["/data/a", "/data/b"]
    assert max(disks.values()) - min(disks.values()) <= 1


def test_a_group_that_an_open_transaction_holds_back_does_not_lag() -> None:
    """It has read all that it may. The producer is to be looked at, and not the consumer.

    https://github.com/softwaremill/klag-exporter/issues/104
    """
    name = "kafka-group-held-by-an-open-transaction"
    assert check(name, "KAFKA_TRANSACTION_OPEN").severity is Severity.CRITICAL
    assert check(name, "KAFKA_GROUP_STALLED").severity is Severity.OK
    assert check(name, "KAFKA_GROUP_LAGGING").severity is Severity.OK


def test_one_partition_that_hangs_is_seen_among_many_that_do_not() -> None:
    """After an election one of sixteen partitions was not read for a day, while the group looked alive.

    https://github.com/redpanda-data/redpanda/issues/10195
    """
    stalled = check("kafka-one-partition-of-a-group-stuck", "KAFKA_GROUP_STALLED")
    assert stalled.severity is Severity.CRITICAL
    assert "ticker-14" in stalled.objects[0].detail


def test_a_throttle_that_was_left_is_why_a_broker_does_not_catch_up() -> None:
    """Set for a move that is long over, for all replicas of a topic; since a restart the broker copies at a crawl.

    https://github.com/cruise-control-for-kafka/cruise-control/issues/150
    """
    name = "kafka-throttled-while-it-catches-up"
    assert check(name, "KAFKA_THROTTLE_LEFT").severity is Severity.WARNING
    assert {f.blames for f in check(name, "KAFKA_UNDER_REPLICATED").objects} == {("slow/kafka/node3",)}
    assert [can_stop(name, n).verdict for n in ("node1", "node2", "node3")] == [
        Permission.WAIT,
        Permission.WAIT,
        Permission.OK,
    ]


def test_a_disk_that_went_offline_is_the_cause_and_its_broker_may_restart() -> None:
    """Moves between the disks of a broker took one of them offline. The others hold the copies that it had.

    https://github.com/strimzi/strimzi-kafka-operator/issues/9015
    """
    name = "kafka-disk-offline-on-a-broker-that-serves"
    assert check(name, "KAFKA_LOG_DIR_OFFLINE").severity is Severity.CRITICAL
    verdicts = [can_stop(name, n).verdict for n in ("node0", "node1", "node2")]
    assert verdicts == [Permission.OK, Permission.REFUSE, Permission.REFUSE]
