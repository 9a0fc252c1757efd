"""Everyday tasks from public threads: a partition without a commit, days of the year, numbers that are times."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from bdops.checks.engine import CheckOverride
from bdops.components.es.commands.indices import _wish
from bdops.components.es.operations.retention.dates import end_of_period, start_of_period
from bdops.components.es.operations.retention.selection import aged, choose
from bdops.components.es.operations.retention.usage import IndexFacts
from bdops.components.hdfs.operations.usage.small_files import count_files, small_files
from bdops.components.hdfs.snapshots.calls import Entry
from bdops.components.hdfs.state import QuotaUse
from bdops.components.kafka.client.groups import Member
from bdops.components.kafka.operations.offsets.plan import Now, Place
from bdops.components.kafka.operations.topics.difference import differences
from bdops.components.kafka.operations.topics.file import Wanted
from bdops.components.kafka.operations.topics.plan import apply_targets
from bdops.components.kafka.operations.transactions.plan import transactions_report
from bdops.components.kafka.state import OpenTransaction
from bdops.components.kafka.views.lag import Pace, lag_report
from bdops.components.kafka.views.members import members_report
from bdops.components.zk.operations import members
from bdops.components.zk.operations.purge import parse_listing, unneeded_files
from bdops.errors import UsageError
from tests.field.test_everyday import MIB, RUNS
from tests.field.test_everyday_limits_and_copies import NOW, STOPPED, advice, offsets
from tests.field.test_reports_hdfs_datanodes import cluster
from tests.support.answers import check_of
from tests.support.es import states as es
from tests.unit.components.kafka import test_topics_file as topics
from tests.unit.components.zk import test_upkeep as upkeep


def test_a_partition_that_a_member_holds_and_never_committed_is_named() -> None:
    """It was left out of the lag in silence. https://github.com/confluentinc/librdkafka/issues/2039"""
    ends = {"e-0": 358, "e-1": 568, "e-2": 44, "e-3": 9}
    starts = dict.fromkeys(ends, 0) | {"e-3": 9}
    now = Now(group=RUNS, committed={"e-0": 358, "e-1": 427}, topics={"e": 5}, starts=starts, ends=ends)
    report = members_report([Member(id="w", client="w", host="h", partitions=(*ends, "e-4"))], now)
    assert report.facts["no commit of"].startswith("e:2,4: "), "one is empty, and of one that is not told"


@pytest.mark.parametrize("each_partition", [False, True])
def test_a_group_with_such_a_partition_has_not_just_caught_up(each_partition: bool) -> None:
    found = {RUNS: {"e-0": Pace(lag=0, behind_s=0)}}
    report = lag_report(found, 15, each_partition=each_partition, uncommitted={"g": ["e-2"]})
    assert "without a commit" in list(report.tables[0].rows)[-1]["outlook"]


def test_one_topic_of_a_group_falls_behind() -> None:
    """https://github.com/getsentry/snuba/issues/5796"""
    paces = {
        "events-0": Pace(lag=8, behind_s=1, written_per_s=5, read_per_s=5),
        "outcomes-0": Pace(lag=20345, behind_s=700, written_per_s=29, read_per_s=15),
    }
    rows = lag_report({RUNS: paces}, 15, each_partition=True).tables[0].rows
    assert [row["outlook"] for row in rows] == ["keeps up", "does not catch up"]


def test_a_group_goes_six_hours_back() -> None:
    """https://github.com/fgeller/kt/pull/141"""
    assert Place.parse("6h", NOW).value == (NOW - timedelta(hours=6)).timestamp() * 1000
    assert offsets("6h", replace(STOPPED, since={"t-0": 20, "t-1": 100}), "t") == {"t-0": 20, "t-1": 100}


@pytest.mark.parametrize(
    ("number", "time", "ms"),
    [
        ("1711929600123", "2024-04-01T00:00:00.123Z", 1711929600123),
        ("1711929600", "2024-04-01T00:00:00Z", 1711929600000),
    ],
)
def test_a_number_that_looks_like_a_time_is_shown_as_one(number: str, time: str, ms: int) -> None:
    with pytest.raises(UsageError, match="looks like a time") as slip:
        offsets(number, STOPPED)
    assert f"--to {time}" in (slip.value.hint or "")
    assert Place.parse(time, NOW) == Place(kind="time", value=ms)


def test_other_numbers_are_offsets() -> None:
    assert offsets("1711929600", replace(STOPPED, ends={"t-0": 2 * 10**9}), "t:0") == {"t-0": 1711929600}
    for number in ("9999", "9" * 30):
        with pytest.raises(UsageError, match=r"or before$"):
            offsets(number, STOPPED)


@pytest.mark.parametrize(("minutes", "status"), [(4, "ok"), (5, "warning"), (40, "warning"), (90, "warning")])
def test_the_list_of_transactions_warns_when_the_check_does(minutes: int, status: str) -> None:
    since = NOW - timedelta(minutes=minutes)
    found = [OpenTransaction(partition="t-0", producer=7, start=5, since=since, held=900, name="sink-0")]
    report = transactions_report(found, 1, "", NOW)
    assert (report.status, "sink-0" in report.summary) == (status, status == "warning")
    assert "transactions abort" not in report.summary
    assert transactions_report(found, 1, "", NOW, CheckOverride(limits={"open": (7200, None)})).status == "ok"


def test_a_file_takes_away_neither_partitions_nor_replicas() -> None:
    """https://github.com/strimzi/strimzi-kafka-operator/issues/6884"""
    wanted, live = {"t": Wanted(partitions=1, replicas=1)}, {"t": topics.live()}
    assert [bool(d.left) for d in differences(wanted, live)] == [True, True]
    assert not apply_targets(wanted, live, ())


def test_a_server_that_crashes_on_its_old_data_does_not_join() -> None:
    """https://github.com/pravega/zookeeper-operator/issues/513"""
    state, new = upkeep.with_outsider("leader", "follower", "follower", "refused")
    first, *_ = members.change_obstacles(state, members.plan_change(state, new, None))
    assert "with empty data folders" in first.harm


def test_a_server_that_never_purged_keeps_the_logs_of_three_snapshots() -> None:
    """https://github.com/mantl/mantl/issues/1294"""
    names = [*(f"log.{n}1" for n in range(3, 8)), *(f"snapshot.{n}0" for n in range(4, 8))]
    listing = "@folder /zk\n" + "".join(f"-rw-r--r-- 1 0 0 12 Aug 13 13:01 {name}\n" for name in names)
    assert [file.path for file in unneeded_files(parse_listing(listing), 0x50)] == ["/zk/snapshot.40", "/zk/log.31"]


def going(names: list[str], now: datetime, *patterns: str, **words: Any) -> list[str]:
    wish = _wish(list(patterns), **words)
    indices = aged(es.cluster(), [IndexFacts(name=name) for name in wish.names(names)], wish, {})
    return [one.facts.name for one in choose(indices, wish, now)[0]]


def test_indices_go_by_the_day_of_the_year() -> None:
    """The format was refused, and no other way was named. https://github.com/elastic/curator/issues/889"""
    names = [f"log-{day}" for day in ("2016.11.320", "2016.12.340", "2016.12.360", "2017.01.5", "2017.02.48")]
    now = datetime(2017, 2, 17, tzinfo=UTC)
    assert going(names, now, "log-*", older_than="60d", date_format="%Y.%m.%j") == names[:2]
    with pytest.raises(UsageError) as slip:
        going(names, now, "log-*", older_than="60d", date_format="%Y.%b")
    assert "--age-by created" in (slip.value.hint or "")


@pytest.mark.parametrize(
    ("name", "form", "day"),
    [
        ("l-2026.032", "%Y.%j", "02-01"),
        ("l-2026359", "%Y%j", "12-25"),
        ("l-2026.02.32", "%Y.%m.%j", "02-01"),
        ("l-2026.12.25", "%Y.%j", None),
        ("l-2026.12.25", "%Y.%m.%j", None),
    ],
)
def test_a_day_of_the_month_is_not_taken_for_one_of_the_year(name: str, form: str, day: str | None) -> None:
    start = start_of_period(name, form)
    assert (start and f"{start:%m-%d}") == day
    assert end_of_period(name, form) == (start and start + timedelta(days=1))


def test_a_name_with_a_wrong_date_holds_no_other_index_up() -> None:
    """https://github.com/elastic/curator/issues/1593"""
    odd, now = ["x-%{+yyyy.ww}", "x-2021.24.02"], datetime(2021, 3, 14, tzinfo=UTC)
    names = ["x-2021.02.01", *odd, "x-2021.03.14"]
    assert going(names, now, "x-*", older_than="20d") == names[:1]
    assert going(names, now, *odd) == odd


def test_a_quota_of_names_is_not_put_down_to_blocks() -> None:
    """http://mfbz.cn/a/902465.html"""
    line = "NSQuotaExceededException: The NameSpace quota (directories and files) of directory /x is exceeded"
    assert ("small-files" in advice("hdfs", line), "block" in advice("hdfs", line)) == (True, False)
    use = QuotaUse(path="/x", names=15000, names_quota=10000, space_bytes=MIB)
    assert "-setQuota" in (check_of(replace(cluster(4), quotas=(use,)), "HDFS_QUOTA").hint or "")


def test_the_output_of_one_job_has_the_small_files() -> None:
    """https://github.com/openaire/iis/issues/564"""
    folder = Entry(kind="dir", inode=1, size_bytes=0, modified_ms=0, block_bytes=0, replication=0)
    file = replace(folder, kind="file", size_bytes=60_000)
    tree = {"/": {b"job": folder}, "/job": {str(n).encode(): file for n in range(3500)}}

    class Tree:
        is_over = False

        def page(self, folder: str, after: bytes) -> tuple[dict[bytes, Entry], bool]:
            return tree[folder], False

    source: Any = Tree()
    report = small_files(count_files(source, "/", depth=2, small_bytes=MIB, tell=print), small_bytes=MIB, top=5)
    assert [(row["path"], row["small"]) for row in report.tables[0].rows] == [("/job", 3500)]
