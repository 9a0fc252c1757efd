"""A restore of settings deletes no records unless `--delete` allows it."""

from __future__ import annotations

from typing import Any

import pytest

from bdops.components.kafka.operations.topics.plan import require_same_topics
from bdops.components.kafka.snapshots.content import DEFAULT, Metadata
from bdops.components.kafka.snapshots.execute import require_same_retention
from bdops.components.kafka.snapshots.selection import Deletions
from bdops.errors import OperationFailed, Refused
from tests.support.kafka.snapshots import broker, metadata, planned, topic


@pytest.mark.parametrize(
    ("then", "now", "restored"),
    [
        ({"retention.ms": "1", "segment.ms": "5"}, {"retention.ms": "30"}, ["segment.ms"]),
        ({"retention.ms": "30"}, {"retention.ms": "1"}, ["retention.ms"]),
        ({"retention.bytes": "30"}, {"retention.bytes": "-1"}, []),
        ({"retention.ms": "30"}, {}, []),
        ({"min.compaction.lag.ms": "0"}, {"min.compaction.lag.ms": "30"}, []),
        ({"retention.ms": "-1"}, {}, ["retention.ms"]),
        ({"cleanup.policy": "delete"}, {"cleanup.policy": "compact"}, []),
        ({"cleanup.policy": "compact"}, {"cleanup.policy": "compact,delete"}, ["cleanup.policy"]),
        ({"cleanup.policy": "compact", "retention.ms": "1"}, {"retention.ms": "30"}, []),
    ],
)
def test_a_topic_keeps_no_less(then: dict[str, Any], now: dict[str, Any], restored: list[str]) -> None:
    snapshot, live = (metadata(topics={"a": topic((1,), **configs)}) for configs in (then, now))
    plan = planned(snapshot, live)
    assert [key for work in plan.work for key in work.items[0]["changes"]] == restored
    assert any("--delete records=" in note for note in plan.notes) == (restored != list(then))
    (named,) = planned(snapshot, live, delete=Deletions.parse(["records=topic/a"])).work
    assert named.items[0]["changes"] == then


def test_the_retention_of_brokers_goes_back_only_in_a_cluster_without_topics() -> None:
    short: dict[str, Any] = {"log.retention.ms": "1"}
    snapshot = metadata(brokers={"1": broker(**short)})
    assert not planned(snapshot, metadata(topics={"a": topic((1,))})).work
    assert planned(snapshot, metadata()).work
    snapshot = metadata(brokers={"1": broker(**short)}, topics={"new": topic((1,))})
    assert any("load them: new" in note for note in planned(snapshot, metadata(topics={"a": topic((1,))})).notes)


def having(configs: dict[str, Any], **parts: Any) -> Metadata:
    return metadata(topics={"a": topic((1,), **configs)}, **parts)


def test_no_limit_is_removed_while_the_policy_is_left() -> None:
    snapshot, live = having({"cleanup.policy": "compact"}), having({"retention.ms": "-1"})
    assert not planned(snapshot, live, delete=Deletions.parse(["config=*"])).work


def test_a_retention_comes_back_that_is_longer_than_the_default_of_the_cluster() -> None:
    short: dict[str, Any] = {"log.retention.ms": "1"}
    assert planned(having({"retention.ms": "30"}), having({}, brokers={DEFAULT: broker(**short)})).work


def test_a_retention_that_was_raised_after_the_plan_stays() -> None:
    (work,) = planned(having({"retention.ms": "7"}), having({"retention.ms": "1"})).work
    for harmless in "127":
        require_same_retention(having({"retention.ms": harmless}), work.items)
    with pytest.raises(OperationFailed, match="may now delete records"):
        require_same_retention(having({"retention.ms": "-1"}), work.items)


def test_each_step_knows_the_id_of_its_topic() -> None:
    longer: dict[str, Any] = {"retention.ms": "-1"}
    plan = planned(metadata(topics={"a": topic((1,), (1,), id="old", **longer)}), having({}))
    assert [work.topic_ids for work in plan.work] == [{"a": "an-id"}] * 2


def test_a_topic_without_an_id_is_not_deleted_twice() -> None:
    (work,) = planned(metadata(), metadata(topics={"a": topic((1,), id="")}), delete=Deletions.parse(["topic=a"])).work
    with pytest.raises(Refused, match="recreated"):
        require_same_topics(work.items, attempt=2)
