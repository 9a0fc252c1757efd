"""Everyday tasks from public threads: a lag of one that stays, a policy in another order, and what has grown old."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bdops.components.hdfs.operations.usage import empty_trash
from bdops.components.hdfs.operations.usage.trash import Heap, Trash, made_at
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.operations.elections import plan as lost
from bdops.components.kafka.operations.offsets.plan import Deletion, against_deletion, deletion_targets
from bdops.components.kafka.operations.topics.difference import differences
from bdops.components.kafka.operations.topics.file import Wanted, same
from bdops.components.kafka.operations.transactions.plan import Abort, against_abort, transactions_report
from bdops.components.kafka.state import Group, OpenTransaction
from bdops.components.kafka.views.lag import Pace, lag_report, pace_of
from bdops.components.kafka.views.members import members_report
from bdops.components.zk.operations.purge import parse_listing, unneeded_files
from bdops.core.step_arguments import step_arguments
from bdops.errors import UsageError
from tests.field.test_everyday import DAY_S, RUNS
from tests.field.test_everyday_last_copies import RUNNING, hint
from tests.field.test_everyday_limits_and_copies import NOW, STOPPED
from tests.field.test_everyday_unread_and_undated import going
from tests.support.kafka.builders import cluster, partition, topic
from tests.unit.components.kafka import test_topics_file as topics
from tests.unit.components.zk import test_upkeep as upkeep

ONE_SHORT = Pace(lag=1, behind_s=DAY_S, written_per_s=0, read_per_s=0)


def said_of(*paces: Pace, each_partition: bool = False) -> tuple[str, str]:
    """The outlook of the first row, and all that is said beside the table."""
    found = {RUNS: {f"t-{n}": pace for n, pace in enumerate(paces)}}
    report = lag_report(found, 15, each_partition=each_partition)
    return next(iter(report.tables[0].rows))["outlook"], f"{report.summary} {report.facts}"


@pytest.mark.parametrize("each_partition", [False, True])
@pytest.mark.parametrize("age_s", [None, DAY_S])
def test_a_lag_of_one_that_stays_may_be_no_record(age_s: float | None, each_partition: bool) -> None:
    """The group looked stuck for a day. https://github.com/redpanda-data/redpanda/issues/25918"""
    pace = pace_of([(0, 39), (15, 39)], [(0, 40), (15, 40)], 0, age_s)
    outlook, beside = said_of(pace, each_partition=each_partition)
    assert "only a marker" in outlook
    assert "transaction" in beside
    assert "--timeout" not in beside


def test_so_it_may_beside_a_busy_partition_and_without_rates() -> None:
    busy = Pace(lag=8, behind_s=1, written_per_s=5, read_per_s=5)
    assert said_of(busy, ONE_SHORT, ONE_SHORT)[0] == "keeps up; perhaps only a marker is left in 2 partitions"
    assert "1 partition did not move" in said_of(busy, ONE_SHORT, replace(ONE_SHORT, lag=70))[0]
    assert "only a marker" in said_of(Pace(lag=1, behind_s=DAY_S))[0]


@pytest.mark.parametrize(
    "pace",
    [replace(ONE_SHORT, lag=2), replace(ONE_SHORT, read_per_s=3), replace(ONE_SHORT, behind_s=1), Pace(lag=None)],
)
def test_no_other_lag_is_put_down_to_a_marker(pace: Pace) -> None:
    assert "marker" not in "".join(said_of(pace))


def test_a_consumer_that_is_no_member_falls_behind_and_has_not_stopped() -> None:
    """https://github.com/redpanda-data/redpanda/issues/5354"""
    group = Group(name="g", state="Empty", protocol="")
    pace = pace_of([(t, 100 + 4 * t) for t in (0, 5, 10, 15)], [(0, 5000), (15, 5150)], 0, 490)
    (row,) = lag_report({group: {"t-0": pace}}, 15, each_partition=False).tables[0].rows
    assert row["outlook"] == "does not catch up"
    assert "are no members" in members_report([], replace(STOPPED, group=group)).summary


def test_a_topic_that_others_read_is_forgotten_by_one_group() -> None:
    """https://github.com/brave-intl/bat-go/issues/1706"""
    now = replace(RUNNING, committed={"t-0": 2, "t-1": 5, "u-0": 9}, subscribed=frozenset({"u"}))
    (target,) = deletion_targets("g", ["t"], now)
    assert not list(against_deletion(step_arguments(target, Deletion), now))


@pytest.mark.parametrize(("policy", "differs"), [("delete, compact", 0), ("compact,delete", 0), ("compact", 1)])
def test_both_policies_are_the_same_however_they_are_written(policy: str, differs: int) -> None:
    """https://github.com/michelin/ns4kafka/issues/737"""
    wanted = {"t": Wanted(partitions=3, settings={"cleanup.policy": policy})}
    assert len(list(differences(wanted, {"t": topics.live({"cleanup.policy": "delete,compact"})}))) == differs
    assert not same("a,b", "b,a"), "in other lists the order may count"


def test_one_partition_of_fifteen_gives_no_committed_records() -> None:
    """https://github.com/twmb/kcl/issues/10"""
    since = NOW - timedelta(days=1)
    found = [OpenTransaction(partition="t-7", producer=2000, start=144, since=since, held=50, hanging=True)]
    assert "transactions abort t-7" in transactions_report(found, 15, "", NOW).summary
    assert not list(against_abort(Abort(partition="t-7", producer=2000, start=144), found, "", NOW))


def test_one_partition_is_given_up_and_not_its_topic() -> None:
    """https://www.kugarocks.com/middleware/kafka/troubleshooting/leader-not-available"""
    gone = partition(1, (100,), [100], leader=None, offline=(100,))
    view = KafkaView(cluster(1, topic("t", partition(0, (1,)), gone, partition(2, (1,))), controllers=(1,), minimum=1))
    assert "elect-empty t-1" in hint(view.state)
    (target,) = lost.empty_targets(view, lost.without_leader(view, ["t-1"]), {"t-1": lost.Remains()})
    assert not list(lost.against(step_arguments(target, lost.Election), view))


@pytest.mark.parametrize("voters", [3, 4])
def test_three_members_become_five(voters: int) -> None:
    """https://github.com/confluentinc/cp-helm-charts/issues/498"""
    assert upkeep.rules(*upkeep.with_outsider("leader", *["follower"] * voters)) == []  # type: ignore[arg-type]


def test_a_disk_that_nothing_purged_is_freed() -> None:
    """https://github.com/InsightDataScience/pegasus/issues/49"""
    names = [*(f"log.{n}1" for n in range(1, 7)), *(f"snapshot.{n}0" for n in range(2, 7))]
    listing = "@folder /zk\n" + "".join(f"-rw-r--r-- 1 0 0 12 Aug 13 13:01 {name}\n" for name in names)
    gone = [file.path.removeprefix("/zk/") for file in unneeded_files(parse_listing(listing), 0x40)]
    assert gone == ["snapshot.20", "snapshot.30", "log.11", "log.21"]


def test_two_months_count_from_today_and_not_from_the_first() -> None:
    """https://github.com/elastic/curator/issues/569"""
    names = [f"project.2016.{day}" for day in ("01.31", "02.01", "02.14", "02.15", "04.15")]
    now = datetime(2016, 4, 15, 3, tzinfo=UTC)
    assert going(names, now, "project.*", older_than="60d") == names[:3]
    with pytest.raises(UsageError, match="d or w"):
        going(names, now, "project.*", older_than="2mo")


def test_checkpoints_of_every_hour_stay_for_six() -> None:
    """https://developer.ibm.com/hadoop/2015/10/22/hdfs-trash/"""
    names = ("261225050000", "261225070000", "Current")
    heaps = tuple(Heap(path=f"/user/a/.Trash/{name}", inode=1, made_at=made_at(name, UTC)) for name in names)
    trash = Trash(user="a", path="/user/a/.Trash", heaps=heaps)
    assert empty_trash.due(trash, NOW, older_than_s=6 * 3600, current=False).heaps == heaps[:1]
