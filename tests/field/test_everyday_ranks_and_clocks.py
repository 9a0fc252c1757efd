"""Everyday tasks from public threads: indices that go by rank, indices from a wrong clock, offsets and members."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bdops.components.es.commands.indices import _wish
from bdops.components.es.operations.retention import steps
from bdops.components.es.operations.retention.capacity import room_of
from bdops.components.es.operations.retention.selection import Aged, aged, choose
from bdops.components.es.operations.retention.usage import IndexFacts
from bdops.components.es.state import ShardSize
from bdops.components.hdfs.operations.usage import empty_trash
from bdops.components.hdfs.operations.usage.trash import Trash
from bdops.components.kafka.operations.offsets.plan import Deletion, against_deletion, deletion_targets
from bdops.components.kafka.operations.topics.difference import differences
from bdops.components.kafka.operations.topics.file import Wanted
from bdops.components.kafka.operations.transactions.plan import Abort, against_abort
from bdops.components.kafka.state import Broker, OpenTransaction
from bdops.components.zk.operations import members
from bdops.components.zk.operations.purge import parse_listing, unneeded_files
from bdops.core.step_arguments import step_arguments
from bdops.errors import Refused, UsageError
from tests.field.test_everyday_last_copies import RUNNING, hint
from tests.field.test_everyday_limits_and_copies import GB, NOW, STOPPED, offsets, with_disks
from tests.support.es import states as es
from tests.support.kafka.builders import cluster, partition, topic
from tests.support.zk.builders import state_of
from tests.unit.components.kafka import test_topics_file as topics
from tests.unit.components.zk import test_upkeep as upkeep


def test_one_partition_is_set_to_a_time() -> None:
    """https://github.com/IBM/sarama/issues/2845"""
    now = replace(STOPPED, since={"t-1": 40})
    assert offsets("2024-04-01T00:00Z", now, "t:1") == {"t-1": 40}
    with pytest.raises(UsageError, match="no log is so long"):
        offsets("1711929600000", now, "t:1")


def test_offsets_that_never_expire_in_a_running_group_are_deleted() -> None:
    """https://www.alibabacloud.com/help/en/apsaramq-for-kafka/cloud-message-queue-for-kafka/support/why-are-expired-consumer-offsets-retained"""
    now = replace(RUNNING, committed={"t-0": 2, "u-0": 9}, subscribed=frozenset({"t"}))
    (target,) = deletion_targets("g", ["u"], now)
    assert not list(against_deletion(step_arguments(target, Deletion), now))


def test_partitions_are_added_though_the_replicas_need_another_command() -> None:
    """https://github.com/strimzi/strimzi-kafka-operator/issues/2416"""
    found = differences({"t": Wanted(partitions=10, replicas=3)}, {"t": topics.live(replicas=(1,), in_sync=1)})
    assert {d.what: "set-replication 3" in d.left for d in found} == {"partitions": False, "replicas": True}


def test_the_transaction_of_a_stopped_flink_job_is_not_aborted() -> None:
    """https://github.com/apache/flink-connector-kafka/pull/296"""
    since = NOW - timedelta(minutes=40)
    left = OpenTransaction(partition="t-0", producer=7, start=5, since=since, held=900, name="sink-0", hanging=False)
    (reason,) = against_abort(Abort(partition="t-0", producer=7, start=5), [left], "", NOW)
    assert (reason.rule, "sink-0" in reason.harm) == ("KAFKA_TRANSACTION_ALIVE", True)


def test_a_broker_with_a_new_number_gets_its_old_one_before_anything_is_given_up() -> None:
    """https://github.com/getsentry/self-hosted/issues/1321"""
    offline = topic("t", partition(0, (1001,), leader=None, offline=(1001,)))
    state = cluster(1, offline, controllers=(), minimum=1, quorum=None)
    expected = tuple(replace(e, node_id=None) for e in state.expected or ())
    state = replace(state, brokers=(Broker(id=1002, host="node1", port=9092),), expected=expected)
    assert "under a new number" in hint(state)


@pytest.mark.parametrize("voters", [7, 6, 5, 4])
def test_seven_voters_become_three_and_four_observers(voters: int) -> None:
    """https://github.com/pravega/zookeeper-operator/issues/229"""
    modes: list[Any] = ["leader", *["follower"] * (voters - 1), *["observer"] * (7 - voters)]
    state = state_of(*modes)
    assert upkeep.rules(state, replace(members.member_named(state, str(voters)), role="observer")) == []


def test_a_full_disk_is_freed_of_what_no_recovery_needs() -> None:
    """https://github.com/pravega/zookeeper-operator/issues/263"""
    names = ["log.11", "log.21", "log.31", "snapshot.20", "snapshot.30", "snapshot.40", "snapshot.50"]
    listing = "@folder /zk\n" + "".join(f"-rw-r--r-- 1 0 0 12 Aug 13 13:01 {name}\n" for name in names)
    assert [file.path for file in unneeded_files(parse_listing(listing), 0x30)] == ["/zk/snapshot.20", "/zk/log.11"]


def test_a_trash_that_nobody_empties_gets_a_checkpoint_first() -> None:
    """https://github.com/juicedata/juicefs/issues/431"""
    target = empty_trash.target(Trash(user="a", path="/user/a/.Trash", heaps=()), NOW, checkpoint=True)
    assert target.note == "Current becomes a checkpoint"


RANKED = ["a-2026.10.01", "a-2026.12.24", "a-2026.12.25", "b-2026.07.01", "b-2026.08.01", "b-2026.09.01"]


def going_down_to_70(pattern: str, used_gb: int, **more: Any) -> list[str]:
    """Each index has 5 GB on each of two disks of 100 GB."""
    both = ("node1", "node2")
    sizes = tuple(ShardSize(index=i, shard=0, node=n, docs=1, store_bytes=5 * GB) for i in RANKED for n in both)
    shards = tuple(copy for name in RANKED for copy in es.copies(name, 0, both))
    state = replace(with_disks(used_gb), shards=shards, sizes=sizes)
    wish = _wish([pattern], over="70%", foreign_files=True, **more)
    indices = aged(state, [IndexFacts(name=name) for name in wish.names(RANKED)], wish, {})
    wish = replace(wish, over_bytes=room_of(state, indices, wish).fits_bytes)
    return [one.facts.name for one in choose(indices, wish, NOW)[0]]


def test_the_less_important_indices_go_first_though_they_are_not_enough() -> None:
    """It was refused for each kind, as none could free enough alone. https://github.com/elastic/curator/issues/1102"""
    assert going_down_to_70("a-*", 90, min_age="30d", partly=True) == ["a-2026.10.01"]
    assert going_down_to_70("b-*", 85, min_age="90d", partly=True) == ["b-2026.07.01", "b-2026.08.01"]
    assert going_down_to_70("b-*", 75, min_age="90d", partly=True) == ["b-2026.07.01"]
    assert going_down_to_70("b-*", 70, min_age="90d", partly=True) == []
    with pytest.raises(Refused) as refusal:
        going_down_to_70("a-*", 90, min_age="30d")
    assert "--partly" in (refusal.value.hint or "")


def going_ahead(*indices: str | IndexFacts, **more: Any) -> list[Aged]:
    wish = _wish(["*"], ahead="2d", **more)
    facts = [IndexFacts(name=one) if isinstance(one, str) else one for one in indices]
    return choose(aged(es.cluster(), facts, wish, {}), wish, NOW)[0]


def test_indices_from_a_wrong_clock_go() -> None:
    """Only by their whole names, one by one. https://github.com/elastic/curator/issues/103"""
    names = ["undated", *(f"l-{day}" for day in ("2020.01.01", "2026.12.25", "2026.12.27", "2026.12.28", "2038.01.19"))]
    going = going_ahead(*names, IndexFacts(name="l-2039.01.19", written_by="m"))
    assert [one.facts.name for one in going] == names[-2:]
    assert steps.target(steps.DELETE, going[0], _wish(["*"]), NOW).note.startswith("its date ends in 3")


@pytest.mark.parametrize(
    ("name", "form", "goes"),
    [
        ("l-2026.12", "%Y.%m", False),
        ("l-2026", "%Y", False),
        ("l-2027.01", "%Y.%m", True),
        ("l-2027.05", None, False),  # May, or week 5
        ("l-2026.12.25-until-2027.12.25", None, False),
    ],
)
def test_a_period_that_has_begun_is_not_ahead(name: str, form: str | None, goes: bool) -> None:
    assert bool(going_ahead(name, f"l-{NOW:{form or '%Y.%m.%d'}}", date_format=form)) is goes


@pytest.mark.parametrize(
    "words",
    [
        {"ahead": "2h"},
        {"ahead": "2d", "age_by": "newest"},
        {"ahead": "2d", "date_format": "%G.%V"},
        {"ahead": "2d", "older_than": "30d"},
        {"partly": True, "over": "80%"},
        {"partly": True, "over": "2TB", "min_age": "30d"},
    ],
)
def test_words_that_could_cost_the_indices_of_today_are_not_taken(words: dict[str, Any]) -> None:
    with pytest.raises(UsageError, match=r"--ahead|--partly"):
        _wish(["*"], **words)
