"""Consumer groups, run_check by what real consumers and producers do."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bdops.components.kafka.collect import history
from bdops.components.kafka.facts.lag import Condition, LagRules, evaluate_groups
from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.lab import load as kafka_load
from bdops.lab.lab import Lab
from tests.support.kafka.lab_states import read, run_check

pytestmark = pytest.mark.lab("kafka")


@pytest.fixture
def topic(lab: Lab) -> Iterator[str]:
    kafka_client.create_topic(lab, "test-groups", [[1, 2, 3]])
    yield "test-groups"
    kafka_client.delete_topics(lab, ["test-groups"])


@pytest.fixture
def close_samples(monkeypatch, tmp_path: Path) -> None:
    """A window of seconds, kept apart from the other tests'."""
    monkeypatch.setattr(history, "MIN_GAP", timedelta(0))
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path))


def group_check(lab: Lab, code: str, group: str) -> str | None:
    """Return the conditions of one group, over a window of one second."""
    state = read(lab.deployment("kafka"), "groups", "group_samples")
    result = run_check(state, code, enough=1, floor=10)
    return next((f.severity.value for f in result.objects if f.object == group), None)


def test_a_member_that_commits_nothing_new_is_stalled(lab: Lab, topic: str, close_samples, eventually) -> None:
    with kafka_client.member(lab, "test-stalled", topic) as consumer:
        from kafka import TopicPartition
        from kafka.structs import OffsetAndMetadata

        consumer.commit({TopicPartition(topic, 0): OffsetAndMetadata(0, "", -1)})
        kafka_load.fill(lab, topic, [0], 50)
        # Until the followers have the records there is no lag, and one look without lag clears the whole window.
        eventually(lambda: 50 in consumer.end_offsets([TopicPartition(topic, 0)]).values(), 60)
        assert group_check(lab, "KAFKA_GROUP_STALLED", "test-stalled") is None, "one look is no window"

        def look() -> bool:
            consumer.poll(timeout_ms=500)  # or a rebalance, as of a busy machine, would never end
            return group_check(lab, "KAFKA_GROUP_STALLED", "test-stalled") == "critical"

        eventually(look, 60)
        assert group_check(lab, "KAFKA_GROUP_STOPPED", "test-stalled") is None
    eventually(lambda: group_check(lab, "KAFKA_GROUP_STOPPED", "test-stalled") == "critical", 60)
    kafka_client.delete_group(lab, "test-stalled")


def test_a_member_that_is_slower_than_its_producers_is_lagging(lab: Lab, topic: str, close_samples, eventually) -> None:
    from kafka import TopicPartition
    from kafka.structs import OffsetAndMetadata

    committed = 0
    kafka_load.fill(lab, topic, [0], 50)
    with kafka_client.member(lab, "test-lagging", topic) as consumer:

        def look() -> bool:
            nonlocal committed
            committed += 1
            consumer.poll(timeout_ms=500)  # or a rebalance, as of a busy machine, would never end
            consumer.commit({TopicPartition(topic, 0): OffsetAndMetadata(committed, "", -1)})
            kafka_load.fill(lab, topic, [0], 5)
            return group_check(lab, "KAFKA_GROUP_LAGGING", "test-lagging") == "warning"

        eventually(look, 60)
        assert group_check(lab, "KAFKA_GROUP_STALLED", "test-lagging") is None
    kafka_client.delete_group(lab, "test-lagging")


def test_a_group_that_is_set_back_is_rewound(lab: Lab, topic: str, close_samples, eventually) -> None:
    kafka_load.fill(lab, topic, [0], 200)
    kafka_client.consume_until(lab, "test-rewound", topic, {0: 180})
    # Its coordinator may be new to it: only once its lag has been seen can it be seen to go back.
    eventually(lambda: group_check(lab, "KAFKA_GROUP_STOPPED", "test-rewound") == "critical", 60)
    assert group_check(lab, "KAFKA_GROUP_REWOUND", "test-rewound") is None
    kafka_client.commit(lab, "test-rewound", topic, {0: 20})
    eventually(lambda: group_check(lab, "KAFKA_GROUP_REWOUND", "test-rewound") == "critical", 60)
    kafka_client.delete_group(lab, "test-rewound")


def conditions(lab: Lab, group: str) -> dict[str, Condition]:
    """Of each partition that the group has offsets of."""
    state = read(lab.deployment("kafka"), "groups", "group_samples")
    lags = evaluate_groups(state.groups or (), state.group_samples or (), LagRules(floor=10, enough_s=1))
    return next(({p.partition: p.condition for p in g.partitions} for g in lags if g.group.name == group), {})


def test_a_topic_that_a_group_has_left_is_no_alarm(lab: Lab, topic: str, close_samples, eventually) -> None:
    """burrow#701: Kafka keeps the offset of a topic for days after the last member has unsubscribed."""
    kafka_client.create_topic(lab, "test-left", [[1, 2, 3]])
    kafka_load.fill(lab, topic, [0], 20)
    kafka_load.fill(lab, "test-left", [0], 20)
    kafka_client.consume_until(lab, "test-leaves", "test-left", {0: 0})
    with kafka_client.member(lab, "test-leaves", topic):
        eventually(lambda: conditions(lab, "test-leaves") == {"test-left-0": Condition.LEFT}, 60)
    kafka_client.delete_group(lab, "test-leaves")
    kafka_client.delete_topics(lab, ["test-left"])


def test_a_group_with_manual_assignment_is_never_called_stopped(
    lab: Lab, topic: str, close_samples, eventually
) -> None:
    """kafka-lag-exporter#126: Flink and Spark commit offsets, and are members of no group."""
    kafka_load.fill(lab, topic, [0], 50)
    kafka_client.commit(lab, "test-flink", topic, {0: 0})
    # The log ends where the followers are, and they have only begun.
    eventually(lambda: conditions(lab, "test-flink") == {f"{topic}-0": Condition.SHORT_WINDOW}, 30)
    kafka_client.commit(lab, "test-flink", topic, {0: 10})
    assert conditions(lab, "test-flink")[f"{topic}-0"] in (Condition.OK, Condition.SHORT_WINDOW)
    kafka_client.delete_group(lab, "test-flink")


def test_an_offset_outside_the_log_is_named(lab: Lab, topic: str, close_samples) -> None:
    """redpanda#30624 and kaf#303: records deleted unread are no lag, and an offset beyond the end is not well."""
    kafka_load.fill(lab, topic, [0], 200)
    kafka_client.consume_until(lab, "test-late", topic, {0: 20})
    kafka_client.consume_until(lab, "test-beyond", topic, {0: 5000})
    with kafka_client.admin(lab) as admin:
        from kafka import TopicPartition

        admin.delete_records({TopicPartition(topic, 0): 200})
    state = read(lab.deployment("kafka"), "groups", "group_samples")
    findings = {f.object: f.detail for f in run_check(state, "KAFKA_GROUP_OUTSIDE_LOG").objects}
    assert findings["test-late"].startswith("180 records deleted unread")
    assert "beyond the log end" in findings["test-beyond"]
    assert not run_check(state, "KAFKA_GROUP_STOPPED").objects
    kafka_client.delete_group(lab, "test-late")
    kafka_client.delete_group(lab, "test-beyond")


def test_an_open_transaction_that_holds_consumers_back_is_named(lab: Lab, topic: str, close_samples) -> None:
    with kafka_client.producer(lab, transactional_id="test-payments") as out:
        out.init_transactions()
        out.begin_transaction()
        out.send(topic, partition=0, value=b"x").get(timeout=30)
        kafka_load.fill(lab, topic, [0], 30)
        kafka_client.consume_until(lab, "test-held", topic, {0: 0})
        state = read(lab.deployment("kafka"), "groups", "group_samples")
        (finding,) = run_check(state, "KAFKA_TRANSACTION_OPEN", open=0).objects
        assert finding.object == f"{topic}-0"
        assert "(test-payments) is open" in finding.detail
        assert "blocks 31 records from offset 0" in finding.detail
        out.abort_transaction()
    state = read(lab.deployment("kafka"), "groups", "group_samples")
    assert not run_check(state, "KAFKA_TRANSACTION_OPEN", open=0).objects
    kafka_client.delete_group(lab, "test-held")
