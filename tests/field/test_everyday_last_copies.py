"""Everyday tasks from public threads: a disk with the last good copy is lost, and offsets, members and old data."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from bdops.collect.state_file import save_state
from bdops.components.es.commands.indices import _wish
from bdops.components.es.operations.retention.selection import aged, choose
from bdops.components.es.operations.retention.usage import IndexFacts
from bdops.components.hdfs.operations.usage import empty_trash
from bdops.components.hdfs.operations.usage.trash import Heap, Trash
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.operations.elections import plan as lost
from bdops.components.kafka.operations.offsets.plan import Deletion, against_deletion, deletion_targets
from bdops.components.kafka.operations.topics.difference import differences
from bdops.components.kafka.operations.topics.file import Wanted
from bdops.components.kafka.operations.transactions.plan import transactions_report
from bdops.components.kafka.state import Group, KafkaState, OpenTransaction
from bdops.components.zk.operations.purge import parse_listing, unneeded_files
from bdops.core.step_arguments import step_arguments
from bdops.errors import Refused
from tests.field.test_everyday_limits_and_copies import DAYS, NOW, STOPPED, advice, going_over, offsets, with_disks
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es import states as es
from tests.support.kafka.builders import cluster, partition, topic
from tests.unit.components.kafka import test_losses as losses
from tests.unit.components.kafka import test_topics_file as topics
from tests.unit.components.zk import test_upkeep as upkeep

RUNNING = replace(STOPPED, group=Group(name="g", state="Stable", protocol="consumer"))
STALE, EMPTY = "`bdops kafka leaders elect-stale t-0 --dry-run`", "`bdops kafka leaders elect-empty t-0 --dry-run`"


def hint(state: KafkaState, code: str = "KAFKA_OFFLINE_PARTITIONS") -> str:
    return check_of(state, code).hint or ""


def test_the_last_broker_in_sync_is_not_started_with_a_new_disk(tmp_path: Path) -> None:
    """All hints said to start it. It would have led with nothing, and the follower would have dropped 980 records.

    https://mavericks065.github.io/Kafka-unclean-leader-election
    """
    view = losses.lost(4, 2)
    for code in ("KAFKA_OFFLINE_PARTITIONS", "KAFKA_SERVER_UNREACHABLE", "KAFKA_BROKER_FENCED"):
        assert "only with its old disks" in hint(view.state, code)
        assert STALE in hint(view.state, code)
        assert "elect-empty" not in hint(view.state, code)
    save_state(view.state, tmp_path / "state.json")
    assert "elect-stale" in bdops("why", "--state", str(tmp_path / "state.json"), home=tmp_path).stdout
    (p,) = lost.without_leader(view, ["t-0"]).values()
    assert "from offset 980 on" in lost.stale_target(view, "t-0", p, lost.Remains(ends={2: 980}), None).note


def test_a_partition_is_given_up_only_where_no_other_replica_is() -> None:
    assert EMPTY in hint(losses.lost(4).state)
    assert "elect-stale" not in hint(losses.lost(4).state)
    both_down = hint(losses.lost(4, 2, dead=(2, 4)).state)
    assert (STALE in both_down, "elect-empty" in both_down) == (True, False)


def test_so_it_is_with_a_broker_that_is_not_registered_and_with_a_failed_disk() -> None:
    offline = topic("t", partition(0, (4, 2), [4], leader=None, offline=(4,)))
    assert STALE in hint(cluster(4, offline, refused=(4,), unregistered=(4,)), "KAFKA_BROKER_MISSING")
    view = KafkaView(cluster(4, offline))
    assert hint(view.state).startswith("keep the data of the failed disk")
    assert STALE in hint(view.state)
    (p,) = lost.without_leader(view, ["t-0"]).values()
    target = lost.stale_target(view, "t-0", p, lost.Remains(ends={2: 980}), None)
    assert not list(lost.against(step_arguments(target, lost.Election), view))


def test_no_loss_is_offered_for_a_broker_that_starts_or_that_has_no_last_copy() -> None:
    starts = losses.lost(4, 2, lags={4: 100}).state
    for code in ("KAFKA_OFFLINE_PARTITIONS", "KAFKA_SERVER_UNREACHABLE", "KAFKA_BROKER_FENCED"):
        assert "elect-" not in hint(starts, code)
    led = cluster(4, topic("t", ((1, 2, 4), (1, 2))), refused=(4,), fenced=(4,))
    assert "old disks" not in hint(led, "KAFKA_SERVER_UNREACHABLE")


def test_a_group_that_runs_is_not_reset() -> None:
    """https://github.com/sentry-kubernetes/charts/issues/1911"""
    with pytest.raises(Refused, match="has members"):
        offsets("latest", RUNNING)
    assert offsets("latest", STOPPED) == {"t-0": 100, "t-1": 100}


def test_a_topic_that_went_to_another_group_is_forgotten() -> None:
    """https://github.com/IBM/sarama/issues/1912"""
    now = replace(RUNNING, committed={"t-0": 2, "t-1": 50, "u-0": 9}, subscribed=frozenset({"u"}))
    (target,) = deletion_targets("g", ["t"], now)
    deletion = step_arguments(target, Deletion)
    assert (set(deletion.previous), list(against_deletion(deletion, now))) == ({"t-0", "t-1"}, [])


def test_more_replicas_in_the_file_are_not_passed_over_in_silence() -> None:
    """https://github.com/streamthoughts/jikkou/issues/170"""
    live = topics.live(partitions=6, replicas=(1,), in_sync=1)
    (found,) = differences({"t": Wanted(partitions=6, replicas=2)}, {"t": live})
    assert "`bdops kafka set-replication 2 --topic t`" in (found.left or "")


def test_offsets_that_stay_unstable_after_a_crash_lead_to_an_abort() -> None:
    """https://github.com/twmb/franz-go/issues/581"""
    assert "Do not delete the group" in advice("kafka", "UNSTABLE_OFFSET_COMMIT: offsets are not stable")
    name = "__consumer_offsets-7"
    found = [OpenTransaction(partition=name, producer=7, start=5, since=NOW - timedelta(2), held=9, hanging=True)]
    assert f"transactions abort {name}" in transactions_report(found, 60, "", NOW).summary


def test_one_member_becomes_three_as_each_new_one_is_in_step() -> None:
    """https://github.com/vespa-engine/vespa/pull/15718"""
    assert upkeep.rules(*upkeep.with_outsider("leader", "looking")) == ["JOINER", "QUORUM"]
    assert upkeep.rules(*upkeep.with_outsider("leader", "follower")) == []
    assert upkeep.rules(*upkeep.with_outsider("leader", "follower", "follower")) == []


def test_logs_that_are_newer_than_the_snapshots_stay() -> None:
    """https://support.lucidworks.com/hc/en-us/articles/228753687-Zookeeper-Log-Snapshot-Maintenance"""
    names = ["log.17858cf", "log.1786897", "log.1787824", "snapshot.149945d", "snapshot.14aa871"]
    listing = "@folder /zk\n" + "".join(f"-rw-r--r-- 1 0 0 12 Aug 13 13:01 {name}\n" for name in names)
    assert not list(unneeded_files(parse_listing(listing), 0x149945D))


@pytest.mark.parametrize("form", [None, "%Y.%m.%d"])
def test_a_digit_before_the_date_does_not_make_an_index_old(form: str | None) -> None:
    """https://github.com/elastic/curator/issues/1417"""
    names = [f"security.ec2.{day}" for day in ("2018.06.23", "2019.06.10", "2019.06.11", "2019.06.23", "2019.06.25")]
    wish = _wish(["security*"], older_than="14d", date_format=form)
    indices = aged(es.cluster(), [IndexFacts(name=name) for name in names], wish, {})
    going, _ = choose(indices, wish, datetime(2019, 6, 25, 0, 4, tzinfo=UTC))
    assert [one.facts.name for one in going] == names[:2]


def test_days_of_debug_logs_cost_the_oldest_indices() -> None:
    """https://github.com/elastic/curator/issues/573"""
    assert going_over(with_disks(97), "80%") == DAYS[:2]


def test_the_trash_of_one_user_is_emptied_at_once() -> None:
    """https://www.cloudaeon.co.uk/clearing-hdfs-trash/"""
    current = Heap(path="/user/a/.Trash/Current", inode=7, names=2, space_bytes=900)
    target = empty_trash.target(Trash(user="a", path="/user/a/.Trash", heaps=(current,)), NOW, checkpoint=False)
    assert target.note.startswith("deletes Current for good")
