"""Consumer groups as operators have them: false alarms and missed ones, from public reports.

Burrow#701, #504, kafka-ui#4381: a topic that a group has left. kafka-lag-exporter#126, kafka_exporter#237, beats#14124:
consumers that assign partitions themselves. redpanda#30624, kafkajs#316, kaf#303: offsets outside the log.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from kafka.protocol.admin import DescribeGroupsRequest, DescribeGroupsResponse
from kafka.protocol.consumer.metadata import ConsumerProtocolAssignment

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult, Severity
from bdops.components.kafka.client.groups import left_topics, passed_over
from bdops.components.kafka.collect import history
from bdops.components.kafka.collect.history import (
    Observation,
    behind,
    grown,
    read_history,
    without_offset,
    write_history,
)
from bdops.components.kafka.component import COMPONENT
from bdops.components.kafka.facts.lag import Condition, GroupLag, Rules, judged_groups
from bdops.components.kafka.state import Group, GroupSample, KafkaState, OpenTransaction
from tests.support.kafka.builders import topic

T0 = datetime(2026, 11, 23, 12, 0, tzinfo=UTC)
MEMBERS = Group(name="g", state="Stable", protocol="consumer", left=())
FLINK = Group(name="g", state="Empty", protocol="")

Offsets = tuple[int, int]


def samples(*looks: tuple[float, Offsets], **newest: dict[str, int]) -> list[GroupSample]:
    """Of partition a-0 at so many seconds; `newest` is what the last one knows too."""
    found = [GroupSample(at=T0 + timedelta(seconds=s), offsets={"g": {"a-0": at}}) for s, at in looks]
    return [*found[:-1], GroupSample(at=found[-1].at, offsets=found[-1].offsets, **newest)]  # type: ignore[arg-type]


def judged(group: Group, seen: list[GroupSample]) -> GroupLag:
    return judged_groups([group], seen, Rules())[0]


def checked(group: Group, seen: list[GroupSample]) -> dict[str, CheckResult]:
    """The checks of groups that are not OK."""
    state = KafkaState(cluster="prod", taken_at=seen[-1].at, groups=(group,), group_samples=tuple(seen))
    checks = [c for c in COMPONENT.checks if c.code.startswith(("KAFKA_GROUP_", "KAFKA_TRANSACTION_"))]
    found = run_checks(checks, state, component="kafka", overrides={})
    return {r.code: r for r in found if r.severity is not Severity.OK}


def every(seconds: int, *, commits_every: int, until: int, ends_with: int = 0) -> list[GroupSample]:
    """Looks at a group that is always behind; after `ends_with` seconds (if any) it commits nothing more."""
    looks = []
    for s in range(0, until + 1, seconds):
        at = min(s, ends_with or s)
        looks.append((float(s), (at // commits_every * 1000, 1000 * s + 10_000)))
    return samples(*looks)


def test_a_topic_that_the_group_has_left_is_no_alarm() -> None:
    stuck = samples((0, (100, 900)), (300, (100, 950)), (600, (100, 990)))
    left = Group(name="g", state="Stable", protocol="consumer", left=("a",))
    assert judged(MEMBERS, stuck).condition is Condition.STALLED
    assert judged(left, stuck).condition is Condition.LEFT
    assert judged(left, stuck).lag == 0, "nobody has to read that"
    assert not checked(left, stuck)


@pytest.mark.parametrize("seconds", [10, 60])
def test_flink_with_a_checkpoint_every_150_s_is_well_at_every_look(seconds: int) -> None:
    seen = every(seconds, commits_every=150, until=1800)
    for count in range(1, len(seen) + 1):
        found = checked(FLINK, seen[:count])
        assert found.keys() <= {"KAFKA_GROUP_LAGGING"}, (count, found)


def test_flink_that_has_stopped_is_told_without_the_advice_to_delete_its_group() -> None:
    found = checked(FLINK, every(60, commits_every=150, until=3000, ends_with=1500))
    assert found.keys() == {"KAFKA_GROUP_SILENT"}
    assert found["KAFKA_GROUP_SILENT"].severity is Severity.WARNING
    assert "delete" not in next(c for c in COMPONENT.checks if c.code == "KAFKA_GROUP_SILENT").text().remedy


def test_a_connector_that_commits_every_three_minutes_is_not_stalled_between_two_commits() -> None:
    seen = every(20, commits_every=180, until=1200)
    for count in range(20, len(seen) + 1):
        assert "KAFKA_GROUP_STALLED" not in checked(MEMBERS, seen[:count]), count
    assert "KAFKA_GROUP_STALLED" in checked(MEMBERS, every(20, commits_every=180, until=2400, ends_with=1000))


def test_an_application_that_has_stopped_is_critical_at_the_first_look() -> None:
    stopped = Group(name="g", state="Empty", protocol="consumer")
    assert checked(stopped, samples((0, (0, 500))))["KAFKA_GROUP_STOPPED"].severity is Severity.CRITICAL


def test_records_that_were_deleted_unread_are_no_lag_and_are_named() -> None:
    """Retention has emptied the topic: nothing is left to read, for ever."""
    seen = samples((0, (100, 1000)), starts={"a-0": 1000})
    stopped = Group(name="g", state="Empty", protocol="consumer")
    assert judged(stopped, seen).lag == 0
    found = checked(stopped, seen)
    assert found.keys() == {"KAFKA_GROUP_OUTSIDE_LOG"}
    assert found["KAFKA_GROUP_OUTSIDE_LOG"].objects[0].detail.startswith("900 records deleted unread")


def test_an_offset_beyond_the_end_of_the_log_is_a_finding() -> None:
    found = checked(MEMBERS, samples((0, (50_000, 1000))))
    assert found.keys() == {"KAFKA_GROUP_OUTSIDE_LOG"}


def test_who_waits_for_a_transaction_is_not_stalled_and_the_transaction_is_named() -> None:
    """KIP-664: a read_committed consumer gets nothing that was written after the start of an open transaction."""
    seen = samples((0, (100, 900)), (300, (100, 950)), (600, (100, 990)), stable={"a-0": 100})
    assert judged(MEMBERS, seen).condition is Condition.HELD
    hanging = OpenTransaction(partition="a-0", producer=7, start=100, since=T0, held=890, hanging=True)
    last = GroupSample(at=seen[-1].at, offsets=seen[-1].offsets, stable={"a-0": 100}, transactions=(hanging,))
    found = checked(MEMBERS, [*seen[:-1], last])
    assert found.keys() == {"KAFKA_TRANSACTION_OPEN"}
    assert found["KAFKA_TRANSACTION_OPEN"].objects[0].detail.startswith("a transaction of producer 7 hangs")


def test_the_history_of_a_large_cluster_reaches_back_over_the_window(tmp_path: Path, monkeypatch) -> None:
    """1,200 groups of 100 partitions left room for a single observation, and three are needed. Here a tenth of both."""
    monkeypatch.setattr(history, "MAX_BYTES", history.MAX_BYTES // 100)
    file = tmp_path / "h.jsonl"
    for minute in range(40):
        now = T0 + timedelta(minutes=minute)
        offsets = {
            f"group-{g}": {f"topic-{g}-{p}": (10**9 + minute, 10**9 + 500 + 2 * minute) for p in range(10)}
            for g in range(120)
        }
        window = [*read_history(file, now, behind(offsets)), Observation(at=now, offsets=offsets)]
        write_history(file, window)
    assert len(window) >= 5
    assert window[-1].at - window[0].at >= timedelta(minutes=30)
    seen = [GroupSample(at=o.at, offsets=o.offsets) for o in window]
    found = judged_groups([Group(name=f"group-{g}", state="Stable") for g in range(120)], seen, Rules())
    assert {g.condition for g in found} == {Condition.LAGGING}


def test_new_partitions_that_no_member_reads_are_found() -> None:
    """A topic got another partition, and the consumers had not heard of it. Its records were skipped after a restart.

    https://github.com/IBM/sarama/issues/1739 https://github.com/apache/kafka/pull/10167
    """
    # From cron every five minutes, and a little late each time.
    seen = [
        GroupSample(
            at=T0 + timedelta(seconds=s),
            offsets={"g": {"a-0": (s, s)}},
            uncommitted={"g": {"a-1": 50 + s, "a-2": s, "a-3": 900}},
        )
        for s in (0, 301, 602, 903)
    ]
    unheard = replace(MEMBERS, passed_over=("a-1", "a-2"))
    found = checked(unheard, seen)["KAFKA_GROUP_STALLED"]
    assert "worst a-1: no member reads it: 903 records in 15 m" in found.objects[0].detail
    assert "--topic a:1,2 --to earliest" in (found.hint or ""), "what is left out is skipped"
    # A member has it, and has not committed yet; consumers may still hear of it by themselves: these are no alarm.
    assert checked(MEMBERS, seen) == {}
    assert checked(unheard, seen[:3]) == {}


def test_what_a_member_has_is_not_passed_over() -> None:
    """A connector commits when it has written a file: for its new partitions that may take an hour."""
    entry = DescribeGroupsResponse.DescribedGroup
    held = ConsumerProtocolAssignment.TopicPartition
    members = [
        entry.DescribedGroupMember(
            member_assignment=ConsumerProtocolAssignment(
                assigned_partitions=[held(topic=t, partitions=n) for t, n in mine]
            ).encode(version=1)
        )
        for mine in ([("a", [0])], [("a", [1]), ("b", [0])])
    ]

    class Coordinator:
        def call(self, request: DescribeGroupsRequest, *, deadline: float) -> DescribeGroupsResponse:
            group = entry(group_id="g", group_state="Stable", protocol_type="consumer", members=members)
            return DescribeGroupsResponse(groups=[group])

    asked = {MEMBERS: ["a-1", "a-10", "a-2", "left-0"]}
    assert passed_over(Coordinator(), asked, 0) == {"g": ("a-2", "a-10")}  # type: ignore[arg-type]
    assert left_topics(Coordinator(), {MEMBERS: ["a", "left"]}, 0) == {"g": ("left",)}  # type: ignore[arg-type]


def test_partitions_without_an_offset_are_kept_in_the_window(tmp_path: Path) -> None:
    topics = (topic("a", (1,), (1,), (1,)), topic("b", (1,)))
    committed = {"g": {"a-0": 5}, "flink": {"a-0": 5}}
    assert without_offset([MEMBERS, replace(FLINK, name="flink")], committed, topics) == {"g": {"a-1", "a-2"}}
    assert grown([{"g": {"a-1": 7}}, {"g": {"a-1": 7, "a-2": 3}}, {"g": {"a-1": 7, "a-2": 9}}]) == {"g": ["a-2"]}
    one = Observation(at=T0, offsets={"g": {"a-0": (5, 5)}}, uncommitted={"g": {"a-1": 7}})
    write_history(tmp_path / "h", [one])
    for wanted in (None, one.worth_knowing):
        assert read_history(tmp_path / "h", T0 + timedelta(seconds=1), wanted)[0].uncommitted == one.uncommitted


def test_partitions_without_an_offset_do_not_push_the_window_out(tmp_path: Path, monkeypatch) -> None:
    """Consumers that begin at the end of many quiet partitions have an offset of few. A tenth of a large cluster."""
    monkeypatch.setattr(history, "MAX_BYTES", history.MAX_BYTES // 100)
    missing = {f"group-{g}": {f"a-topic-of-orders-{g}-{p}": 10**9 for p in range(1, 10)} for g in range(120)}
    for minute in range(40):
        now = T0 + timedelta(minutes=minute)
        offsets = {group: {f"a-topic-of-orders-{group[6:]}-0": (minute, 10**9)} for group in missing}
        one = Observation(at=now, offsets=offsets, uncommitted=missing)
        window = [*read_history(tmp_path / "h", now, one.worth_knowing), one]
        write_history(tmp_path / "h", window)
    assert len(window) >= 5


@pytest.mark.parametrize("state", ["Stable", "PreparingRebalance"])
def test_one_record_that_an_application_cannot_take_is_looked_for(state: str) -> None:
    """A refund with a negative amount ended each member that got it, and the group rebalanced without an end.

    https://conduktor.io/resources/ebooks/the-kafka-debugging-playbook
    """
    seen = [
        GroupSample(
            at=T0 + timedelta(seconds=s), offsets={"g": {"a-0": (s, s), "a-1": (s, s), "a-2": (4117, 9000 + s)}}
        )
        for s in (0, 150, 300)
    ]
    found = checked(replace(MEMBERS, state=state), seen)["KAFKA_GROUP_STALLED"]
    assert "--partition 2 --offset 4117" in (found.hint or "")


def test_an_offset_that_is_deleted_is_to_be_set_anew() -> None:
    """The application stayed alive and waited for records that retention had deleted.

    https://github.com/quixio/quix-streams/issues/1114
    """
    looks = [(float(s), (50456, 90000 + s)) for s in (0, 150, 300)]
    hint = checked(MEMBERS, samples(*looks, starts={"a-0": 75033}))["KAFKA_GROUP_STALLED"].hint or ""
    # One partition alone: the others would be read again.
    assert "--topic a:0 --to earliest" in hint
