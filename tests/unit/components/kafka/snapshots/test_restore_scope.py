"""A restore changes only what was asked for, and its plan names each change."""

from __future__ import annotations

import pytest

from bdops.components.kafka.snapshots.content import acl_text, counts
from bdops.components.kafka.snapshots.offsets import Logs
from bdops.components.kafka.snapshots.planning import parse_selection
from bdops.components.kafka.snapshots.restore import plan_restore
from tests.support.kafka.snapshots import ACL, broker, group, metadata, planned, topic, work

LOGS = Logs(ranges={"kept-0": (0, 100), "kept-1": (0, 100)})
SNAPSHOT = metadata(
    topics={"kept": topic((1,), (2,)), "lost": topic((1,))},
    groups={"g": group(kept_0=(10, 1, 100), kept_1=(90, 1, 100), lost_0=(7, 1, 9))},
)
LIVE = metadata(topics={"kept": topic((1,), (2,))}, groups={"g": group(kept_0=(100, None, 100), kept_1=(5, None, 100))})


def test_offsets_of_an_intact_topic_stay() -> None:
    assert work(planned(SNAPSHOT, LIVE, logs=LOGS))["offsets 1"]["offsets"] == {"lost-0": 0}


def test_offsets_that_are_asked_for_are_each_in_the_plan() -> None:
    (step,) = planned(SNAPSHOT, LIVE, logs=LOGS, offsets="offset", topic="kept").work
    assert step.note == "group g: kept-0 100 -> 10, kept-1 5 -> 90"


@pytest.mark.parametrize(
    ("pattern", "change", "restored"),
    [
        ("orders*", {"resource_name": "orders-eu"}, True),
        ("orders*", {"resource_name": "salaries"}, False),
        ("orders*", {"resource_name": "*"}, False),
        ("orders*", {"resource_type": "group"}, False),
        ("orders*", {"pattern": "prefixed"}, True),
        ("orders*", {"pattern": "prefixed", "resource_name": "ord"}, False),
        ("orders", {"pattern": "prefixed"}, False),
        ("*", {"resource_name": "*"}, True),
    ],
)
def test_a_topic_pattern_limits_the_acls(pattern: str, change: dict[str, str], restored: bool) -> None:
    acl = ACL | change
    steps = planned(metadata(acls={acl_text(acl): acl}), metadata(), topic=pattern).work
    assert [step.note for step in steps] == [acl_text(acl)] * restored


def test_a_topic_pattern_leaves_quotas_and_broker_settings_unless_they_are_named() -> None:
    quota = {"entity": {"user": "bob"}, "values": {"producer_byte_rate": 1.0}}
    snapshot = metadata(quotas={"user bob": quota}, brokers={"1": broker(x="1")})
    assert plan_restore(snapshot, metadata(), parse_selection(None, "orders*", "auto", ()), Logs()).work == ()
    named = plan_restore(snapshot, metadata(), parse_selection(["quotas"], "orders*", "auto", ()), Logs())
    assert [step.note for step in named.work] == ["user bob: producer_byte_rate none -> 1.0"]


def test_settings_that_kafka_4_rejects_are_left_out() -> None:
    old = {"message.format.version": "2.8", "segment.ms": "9"}
    snapshot = metadata(topics={"t": topic((1,), **old)}, brokers={"1": broker(**{"min.insync.replicas": "2"})})
    live = metadata(features={"metadata.version": 30, "eligible.leader.replicas.version": 1})
    (step,) = planned(snapshot, live).work
    assert step.items["t"]["configs"] == {"segment.ms": "9"}


def test_the_default_configuration_is_not_counted_as_a_broker() -> None:
    assert counts(metadata(brokers={name: broker() for name in ("1", "2", "3", "4", "default")}))["brokers"] == 4
