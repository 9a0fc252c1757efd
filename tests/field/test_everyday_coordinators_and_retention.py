"""Public reports on groups and their coordinators, on policies of snapshots, and on servers that do not come back.

What a report leaves out is healthy. Where it does not show a log, the lines are those that the server writes then.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bdops.components.es.gates import gate_facts
from bdops.components.es.state import ClusterSettings, EsState
from bdops.components.kafka.state import Group, GroupSample, KafkaState
from bdops.core.gate import Permission, evaluate
from tests.field.test_everyday_limits_and_copies import advice
from tests.field.test_snapshot_upkeep import NOW, RUNS, asked, ms
from tests.support.answers import check_of
from tests.support.es import states as es
from tests.support.kafka.builders import cluster, partition, topic

MISSING = {"type": "repository_missing_exception", "reason": "[gone] missing"}


def hint(state: Any, code: str) -> str:
    return check_of(state, code).hint or ""


# Elasticsearch


def failing_with(thrown: dict[str, Any], *, overdue: bool = False) -> EsState:
    """The policy `old` fails so; `daily` takes snapshots, and may have some that should be gone."""
    policies = {
        "daily": {"policy": {"repository": "r", "retention": {"expire_after": "7d"}}, "last_success": {"time": ms(1)}},
        "old": {"policy": {"repository": "gone"}, "last_failure": {"time": ms(1), "details": json.dumps(thrown)}},
    }
    days = (400, 399) if overdue else ()
    taken = [{"snapshot": f"d-{d}", "state": "SUCCESS", "start_time_in_millis": ms(d)} for d in days]
    metadata = {"index_lifecycle": RUNS, "snapshot_lifecycle": {**RUNS, "policies": policies}}
    return asked(metadata, {"*": {"snapshots": taken}})


def test_a_policy_without_its_repository_keeps_all_others_from_deleting() -> None:
    """https://github.com/elastic/elasticsearch/issues/92849"""
    said = hint(failing_with(MISSING, overdue=True), "ES_LIFECYCLE")
    assert said.startswith("the repository of policy old is missing")
    assert "`DELETE _slm/policy/old`" in said
    assert "take a snapshot first" in said
    assert hint(failing_with(MISSING), "ES_LIFECYCLE").startswith("does `GET _snapshot` list the repository?")


@pytest.mark.parametrize(
    ("kind", "named"),
    [("access_denied_exception", "AccessDeniedException"), ("no_such_file_exception", "NoSuchFileException")],
)
def test_a_cause_that_is_only_a_path_is_told_with_its_kind(kind: str, named: str) -> None:
    cause = {"type": kind, "reason": "/backup/index-7"}
    state = failing_with({"type": "repository_exception", "reason": "[r] cannot create snapshot", "caused_by": cause})
    assert f"{named}: /backup/index-7" in check_of(state, "ES_LIFECYCLE").summary
    assert not hint(state, "ES_LIFECYCLE").startswith("see why it failed")


def test_an_upgrade_that_was_called_off_leaves_replicas_switched_off() -> None:
    """https://github.com/opensearch-project/opensearch-k8s-operator/issues/1571"""
    settings = ClusterSettings(defaults=es.WATERMARKS, transient={"cluster.routing.allocation.enable": "primaries"})
    state = es.cluster(shards=es.copies("a", 0, ["node1", "node2", None]), settings=settings)
    assert hint(state, "ES_ALLOCATION_SETTINGS").startswith("put it back")


def test_an_index_that_the_first_upgraded_node_made_does_not_hold_the_others_up() -> None:
    """https://github.com/opensearch-project/opensearch-k8s-operator/issues/581"""
    state = es.cluster(shards=es.copies(".opensearch-observability", 0, ["node1", None]))
    members = tuple(replace(m, version="2.8.0" if m.name == "node1" else "2.4.1") for m in state.members or ())
    facts = gate_facts(replace(state, members=members))
    assert evaluate(facts, ["prod/es/node2"]).verdict is Permission.OK
    assert evaluate(facts, ["prod/es/node1"]).verdict is Permission.REFUSE


# Kafka


def consuming(coordinators: Mapping[str, int | None], committed: Mapping[str, int], start: int = 0) -> KafkaState:
    """Groups on a log that grows to 9000. They keep up, but for those that stand at an offset."""
    samples = tuple(
        GroupSample(
            at=NOW - timedelta(minutes=ago),
            offsets={g: {"t-0": (committed.get(g, 9000 - ago), 9000 - ago)} for g in coordinators},
            starts={"t-0": start},
        )
        for ago in (20, 15, 10, 5, 0)
    )
    groups = tuple(Group(name=g, state="Stable", protocol="consumer", coordinator=c) for g, c in coordinators.items())
    return cluster(4, topic("t", (1, 2, 3)), groups=groups, group_samples=samples)


def test_a_dead_broker_takes_some_groups_with_it() -> None:
    """https://github.com/confluentinc/librdkafka/issues/2275"""
    offsets = topic("__consumer_offsets", (1,), (2,), partition(2, (3,), leader=None))
    state = cluster(3, offsets, minimum=1, silent=(3,), fenced=(3,))
    assert "cannot join or commit" in check_of(state, "KAFKA_OFFLINE_PARTITIONS").objects[0].detail
    assert "set-replication 3 --topic __consumer_offsets" in hint(state, "KAFKA_RF_LOW")


def test_a_negative_lag_has_its_causes_and_a_way_out() -> None:
    """https://github.com/birdayz/kaf/issues/303"""
    said = hint(consuming({"g": 1}, {"g": 9056}), "KAFKA_GROUP_OUTSIDE_LOG")
    assert "has lost records" in said
    assert "`bdops kafka reset-offsets g --topic t:0 --to earliest --dry-run`" in said


def test_so_have_records_that_were_deleted_unread() -> None:
    said = hint(consuming({"g": 1}, {"g": 10}, start=500), "KAFKA_GROUP_OUTSIDE_LOG")
    assert "`retention.ms`" in said
    assert "--topic t:0 --to earliest" in said


def test_a_group_may_stand_still_as_a_broker_fails_its_commits() -> None:
    """After a move of __consumer_offsets the old coordinator did not let go (KAFKA-4362).

    https://github.com/apache/kafka/pull/2116
    """
    said = hint(consuming({"g": 1}, {"g": 4000}), "KAFKA_GROUP_STALLED")
    assert "its coordinator, broker 1" in said
    assert "that led it before" in said
    assert "its coordinator" not in hint(consuming({"g": None}, {"g": 4000}), "KAFKA_GROUP_STALLED")
    line = "java.lang.IllegalArgumentException: Message format version for partition 0 not found"
    assert "restart this broker" in advice("kafka", line)


def test_a_coordinator_is_suspected_when_only_its_groups_stand_still() -> None:
    stuck = dict.fromkeys("abc", 4000)
    said = hint(consuming({"a": 2, "b": 2, "c": 2, "d": 1}, stuck), "KAFKA_GROUP_STALLED")
    assert said.startswith("all 3 have one coordinator, broker 2")
    for coordinators in ({"a": 2, "b": 2, "c": 1, "d": 1}, {"a": 2, "b": 2, "c": 2}):
        assert "one coordinator" not in hint(consuming(coordinators, stuck), "KAFKA_GROUP_STALLED")


# HDFS and ZooKeeper

UNLOADED = "ERROR Unable to load database on disk\n"


@pytest.mark.parametrize(
    ("system", "log", "step"),
    [
        # https://github.com/stackabletech/hdfs-operator/issues/750
        ("hdfs", "java.io.FileNotFoundException: No valid image files found", "first format was broken off"),
        # https://github.com/apache/hadoop/pull/4744
        (
            "hdfs",
            "java.lang.IllegalStateException: Cannot start writing at txid 4 when there is a stream available for read",
            "nothing is lost",
        ),
        # https://github.com/apache/zookeeper/pull/1145
        ("zk", f"{UNLOADED}java.io.IOException: The accepted epoch, 3 is less than the current epoch, 4", "copies all"),
        # https://github.com/apache/zookeeper/pull/2141
        ("zk", f"{UNLOADED}java.io.EOFException", "of 0 bytes"),
    ],
)
def test_a_server_that_does_not_come_back_tells_why(system: str, log: str, step: str) -> None:
    assert step in advice(system, log)
