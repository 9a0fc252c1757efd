"""The topics file: parsing, differences and the gate."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.kafka.operations.topics import plan
from bdops.components.kafka.operations.topics.difference import LiveTopic, diff_report, differences
from bdops.components.kafka.operations.topics.file import TopicSpec, as_text, parse_topics_file, same_value
from bdops.core.step_arguments import step_arguments
from bdops.errors import ConfigError, Refused, UsageError
from bdops.user_files.yaml_data import origin_of
from bdops.user_files.yaml_source import parse_yaml
from tests.support.kafka.topics import DAY, WEEK, live


def loaded(text: str) -> dict[str, TopicSpec]:
    data = parse_yaml(text, "t.yaml", [])
    return parse_topics_file(data, lambda path: str(origin_of(data, path)))


def rules(
    settings: dict[str, str | None], then: LiveTopic, now: LiveTopic | None = None, partitions: int = 3
) -> list[str]:
    """Run the gate on the topic `now`, for a plan that was made on the topic `then`."""
    (target,) = plan.apply_targets({"t": TopicSpec(partitions=partitions, settings=settings)}, {"t": then}, ())
    return [r.rule for r in plan.change_obstacles(target.acts[-1], step_arguments(target, plan.Change), now or then)]


def test_a_topics_file_round_trips() -> None:
    settings = {
        "retention.ms": "-1", "segment.ms": "90001", "delete.retention.ms": DAY, "retention.bytes": str(3 * 2**30),
        "flush.ms": "9223372036854775807", "preallocate": "false", "message.format.version": "2.10", "x": "",
    }  # fmt: skip
    topics = {name: TopicSpec(partitions=2, replicas=3, settings=settings) for name in ("007", "no", "1e3", "a.b-c")}
    assert {name: replace(t, where="") for name, t in loaded(as_text(topics)).items()} == topics
    assert loaded(as_text({})) == {}


@pytest.mark.parametrize(
    ("body", "message"),
    [
        ("t: {partition: 3}", "unknown key partition"),
        ("t: {partitions: 0}", "partitions must be a number"),
        ("t: {partitions: true}", "partitions must be a number"),
        ("t:", "needs `partitions`"),
        ("a b: {partitions: 1}", "invalid topic name"),
        ("__consumer_offsets: {partitions: 50}", "internal topic"),
        ("t: {partitions: 1, settings: {retention.ms: }}", "needs a value"),
        ("t: {partitions: 1, settings: {retention.ms: 6m}}", "minutes or months"),
        ("t: {partitions: 1, settings: {retention.ms: soon}}", "not a duration"),
        ("t: {partitions: 1, settings: {leader.replication.throttled.replicas: '*'}}", "a throttle"),
    ],
)
def test_a_mistake_is_named_with_its_line(body: str, message: str) -> None:
    with pytest.raises(ConfigError, match=message) as error:
        loaded(f"topics:\n  good: {{partitions: 1}}\n  {body}\n")
    assert error.value.where == "t.yaml:3"


def test_a_brokers_own_spelling_is_no_difference() -> None:
    assert all(same_value(a, b) for a, b in [("1", "1.0"), ("0.0001", "1.0E-4"), ("a, b", "a,b"), ("True", "true")])
    assert not any(
        same_value(a, b) for a, b in [("9223372036854775807", "9223372036854775806"), ("", None), ("a", "A")]
    )


def test_destructive_differences_are_reported_but_not_applied() -> None:
    wanted, now = {"t": TopicSpec(partitions=2, replicas=2)}, {"t": live({"segment.ms": DAY}), "other": live()}
    assert [d.what for d in differences(wanted, now) if d.left] == ["partitions", "replicas", "segment.ms"]
    assert plan.apply_targets(wanted, now, ()) == ()
    with pytest.raises(UsageError, match="the file has this topic"):
        plan.require_deletable(["t"], wanted)


def test_other_topics_are_a_difference_only_where_the_file_is_meant_to_have_all() -> None:
    def status(others: list[str] | None, *, whole: bool) -> str:
        return diff_report({}, {}, others, whole=whole).status

    assert [status(["x"], whole=False), status(["x"], whole=True)] == ["ok", "warning"]
    assert [status(None, whole=False), status(None, whole=True)] == ["ok", "unknown"]


@pytest.mark.parametrize(
    ("own", "settings", "loses"),
    [
        ({}, {"retention.ms": DAY}, True),
        ({}, {"retention.ms": "-1"}, False),
        ({}, {"retention.ms": WEEK}, False),
        ({"retention.ms": "-1"}, {"retention.ms": WEEK}, True),
        ({"retention.ms": "-1"}, {"retention.ms": None}, True),
        ({"remote.storage.enable": "true"}, {"remote.storage.enable": "false"}, True),
        ({}, {"retention.bytes": "1000"}, True),
        ({}, {"cleanup.policy": "compact"}, True),
        ({"cleanup.policy": "compact"}, {"retention.ms": DAY}, False),
        ({"cleanup.policy": "compact"}, {"cleanup.policy": None}, True),
        ({"cleanup.policy": "compact"}, {"cleanup.policy": "compact,delete"}, True),
        ({"cleanup.policy": "compact,delete"}, {"cleanup.policy": "compact"}, False),
    ],
)
def test_a_setting_that_deletes_records_is_a_risk(own: dict[str, str], settings: Any, loses: bool) -> None:
    assert rules(settings, live(own)) == rules(settings, live(own, records=None)) == ["KAFKA_TOPIC_RETENTION"] * loses
    assert rules(settings, live(own, records=0)) == []


def test_writes_that_would_fail_and_keys_that_would_move_are_risks() -> None:
    assert rules({"min.insync.replicas": "3"}, live(in_sync=2)) == ["KAFKA_TOPIC_MIN_ISR"]
    assert rules({}, live({"cleanup.policy": "compact"}), partitions=6) == ["KAFKA_TOPIC_KEYS"]
    assert rules({"min.insync.replicas": "3"}, live(), partitions=6) == []


def test_a_resumed_job_passes_what_it_did_itself_and_not_what_others_did() -> None:
    wanted: Any = {"retention.ms": DAY}
    assert rules(wanted, live(), live(wanted)) == rules(wanted, live(), live(wanted), partitions=6) == []
    assert rules(wanted, live(), live({"retention.ms": "5"})) == ["KAFKA_TOPIC_CHANGED"]
    assert rules(wanted, live(), live(id="b")) == ["KAFKA_TOPIC_CHANGED"]
    assert plan.is_done(plan.DELETE, plan.Change(topic="t", id="a"), live(id="b")), "made anew: it must stay"


def test_an_undo_leaves_what_was_changed_again_since() -> None:
    done = plan.Change(topic="t", id="a", settings={"a": "1", "b": "1"}, previous={"a": None, "b": "0"})
    (back,) = plan.undo_targets([done], {"t": live({"a": "1", "b": "2"})})
    assert step_arguments(back, plan.Change).settings == {"a": None}
    assert plan.undo_targets([done], {"t": live({"a": "1"}, id="b")}) == ()


@pytest.mark.parametrize(("then", "now", "refused"), [(0, 9, True), (9, 9, False), (9, 0, False), (None, 9, False)])
def test_no_more_records_are_deleted_than_the_plan_named(then: int | None, now: int, refused: bool) -> None:
    (target,) = plan.apply_targets({}, {"t": live(records=then)}, ["t"])
    blockers = plan.change_obstacles(plan.DELETE, step_arguments(target, plan.Change), live(records=now))
    assert [r.rule for r in blockers] == ["KAFKA_TOPIC_IN_USE"] * refused


def deletion(then: LiveTopic, now: LiveTopic) -> list[tuple[str, bool]]:
    (target,) = plan.apply_targets({}, {"t": then}, ["t"])
    return [
        (r.rule, r.acceptable) for r in plan.change_obstacles(plan.DELETE, step_arguments(target, plan.Change), now)
    ]


@pytest.mark.parametrize("written", [True, None])
def test_a_topic_that_was_written_to_lately_or_may_have_been_is_in_use(written: bool | None) -> None:
    assert deletion(live(), live(is_written=written)) == [("KAFKA_TOPIC_IN_USE", True)]


def test_new_records_are_seen_while_retention_deletes_as_many() -> None:
    assert deletion(live(end=100), live(end=130)) == [("KAFKA_TOPIC_IN_USE", True)]


def test_without_an_id_a_shorter_log_is_another_topic() -> None:
    assert deletion(live(id=None, end=100), live(id=None, end=100)) == []
    assert deletion(live(id=None, end=100), live(id=None, end=3)) == [("KAFKA_TOPIC_CHANGED", False)]


def test_without_an_id_a_deletion_is_sent_once() -> None:
    plan.require_same_topics({"t": "a"}, attempt=2)
    plan.require_same_topics({"t": None}, attempt=1)
    with pytest.raises(Refused, match="recreated"):
        plan.require_same_topics({"t": None}, attempt=2)


def test_an_undo_does_not_ask_for_more_replicas_than_are_in_sync() -> None:
    settings = {"min.insync.replicas": "1", "a": "1"}
    done = plan.Change(topic="t", id="a", settings=settings, previous=dict.fromkeys(settings, "3"))
    left, back = plan.undo_targets([done], {"t": live(settings, in_sync=2)})
    assert (left.acts, step_arguments(back, plan.Change).settings) == ((), {"a": "3"})
