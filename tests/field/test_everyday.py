"""Everyday tasks that operators have asked about in public."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.es.operations.retention.dates import end_of_period
from bdops.components.es.operations.retention.selection import Aged, Wish, choose
from bdops.components.es.operations.retention.usage import IndexFacts
from bdops.components.hdfs.operations.usage.quotas import quota_list
from bdops.components.hdfs.operations.usage.small_files import count_files, small_files
from bdops.components.hdfs.snapshots.calls import Entry
from bdops.components.hdfs.state import QuotaUse
from bdops.components.kafka.operations.offsets.plan import (
    Deletion,
    Now,
    Place,
    Reset,
    against_deletion,
    partitions,
    reset_targets,
)
from bdops.components.kafka.state import Group
from bdops.components.kafka.views.lag import outlook, pace_of
from bdops.components.zk.operations.purge import parse_listing, unneeded_files
from bdops.core.step_arguments import step_arguments
from bdops.errors import UsageError
from tests.field.test_reports_hdfs_datanodes import cluster
from tests.support.answers import check_of
from tests.unit.components.kafka import test_topics_file as topics
from tests.unit.components.zk import test_upkeep as upkeep

NOW, DAY_S, MIB = datetime(2026, 12, 25, 12, tzinfo=UTC), 86400, 2**20
RUNS = Group(name="g", state="Stable", protocol="consumer")


def going(names: list[str], *patterns: str, **wish: Any) -> list[str]:
    indices = [Aged(facts=IndexFacts(name=n), dated_at=end_of_period(n, None), size_bytes=10) for n in names]
    return [i.facts.name for i in choose(indices, Wish(patterns=patterns or ("*",), **wish), NOW)[0]]


def test_a_group_is_set_to_one_exact_offset() -> None:
    """https://github.com/michelin/ns4kafka/issues/174"""
    both = ("t-0", "t-1")
    starts, ends = dict.fromkeys(both, 0), dict.fromkeys(both, 300)
    now = Now(group=None, committed=dict.fromkeys(both, 200), topics={"t": 2}, starts=starts, ends=ends)
    chosen = partitions(now, "g", ["t:1"])
    (target,) = reset_targets("g", Place.parse("123", NOW), chosen, now)
    assert step_arguments(target, Reset).offsets == {"t-1": 123}
    with pytest.raises(UsageError, match="they end at 300"):
        reset_targets("g", Place.parse("9999", NOW), chosen, now)


@pytest.mark.parametrize(("partition", "refused"), [("old-0", False), ("t-0", True)])
def test_a_running_group_forgets_only_the_topic_that_it_has_left(partition: str, refused: bool) -> None:
    """https://kneed.github.io/2023/12/15/Kafka消费组取消订阅某个topic的情况"""
    now = Now(group=RUNS, committed={"t-0": 9, "old-0": 9}, topics={"t": 1, "old": 1}, subscribed=frozenset({"t"}))
    assert bool(list(against_deletion(Deletion(group="g", previous={partition: 9}, whole=False), now))) is refused


def test_a_replay_is_45_minutes_behind_and_not_years() -> None:
    """https://github.com/seglo/kafka-lag-exporter/issues/496"""
    pace = pace_of([(t, t * 10) for t in range(11)], [(0, 5000), (10, 5000)], start=0, age_s=2700)
    assert (pace.behind_s, outlook(pace, RUNS, 10)) == (2700, (490, "catches up"))


def test_settings_go_back_to_their_defaults() -> None:
    """https://github.com/confluentinc/terraform-provider-confluent/issues/601"""
    live = topics.live({"retention.ms": "2592000000", "max.message.bytes": "2097164"})
    assert topics.rules({"max.message.bytes": None}, live) == []
    assert topics.rules({"retention.ms": None}, live) == ["KAFKA_TOPIC_RETENTION"]


def test_a_log_that_is_older_than_all_snapshots_stays() -> None:
    """https://community.cloudera.com/t5/Support-Questions/How-to-decide-Zookeeper-s-snapshot-file-policy/m-p/301475"""
    names = ["log.190002d2ce", "currentEpoch", "snapshot.19000371de", "snapshot.1900038053", "snapshot.190003a923"]
    listing = "@folder /zk\n" + "".join(f"-rw-r--r-- 1 0 0 12 Aug 13 13:01 {name}\n" for name in names)
    assert [file.path for file in unneeded_files(parse_listing(listing), 0x1900038053)] == ["/zk/snapshot.19000371de"]


def test_a_peer_is_replaced_once_the_new_one_is_in_step() -> None:
    """https://mcmap.net/q/1493700/-zookeeper-adding-peers-dynamically"""
    three = ("leader", "follower", "follower")
    assert upkeep.rules(*upkeep.with_outsider(*three, "follower"), leaves="3") == []  # type: ignore[arg-type]
    assert "JOINER" in upkeep.rules(*upkeep.with_outsider(*three, "behind"), leaves="3")  # type: ignore[arg-type]


@pytest.mark.parametrize(
    "form", ["{}-reindexed", "reindexed-v7-{}", "restored-{}", "shrink-x1_z-{}", "dlm-frozen-{}", "{}-000001"]
)
def test_old_logs_go_first_also_when_they_were_reindexed(form: str) -> None:
    """The copy stayed for ever as the newest of a series of its own, while newer logs went.

    https://github.com/elastisys/compliantkubernetes-apps/issues/603
    """
    copy, old, today = form.format("logs-2026.10.26"), "logs-2026.11.15", "logs-2026.12.25"
    assert going([copy, old, today], older_than_s=30 * DAY_S) == [copy, old]
    assert going([copy, "logs-2026.10.25"], older_than_s=30 * DAY_S) == [], "a copy never displaces the last original"
    assert going(["logs-2026.10.26-audit", today], older_than_s=30 * DAY_S) == []


def test_a_peak_of_size_does_not_cost_the_last_month() -> None:
    """There was no way to ask for it, and --over with --older-than deleted what was two days old.

    https://github.com/elastic/curator/issues/611
    """
    names = [f"logs-2026.{day}" for day in ("11.10", "11.20", "12.15", "12.23", "12.25")]
    assert going(names, over_bytes=15, min_age_s=30 * DAY_S) == names[:2]
    assert going(names, over_bytes=45, min_age_s=30 * DAY_S) == names[:1]
    assert going([*names, "undated"], names[0], names[3], "undated", min_age_s=30 * DAY_S, keep=0) == names[:2]


def test_a_quota_that_takes_no_file_at_73_percent() -> None:
    """280 MB were left, and a file of 1 KB was refused: three whole blocks have to fit. Only 73 % was told.

    https://stackoverflow.com/questions/57818064
    """
    use = QuotaUse(path="/kj", names=15, space_bytes=744 * MIB, space_quota_bytes=1024 * MIB, block_bytes=384 * MIB)
    report = quota_list({"/kj": use}, ["/kj"], over_percent=80)
    assert [row["path"] for row in report.tables[0].rows] == ["/kj"]
    assert "384.0 MiB" in report.facts["no room for a block"]
    assert check_of(replace(cluster(4), quotas=(use,)), "HDFS_QUOTA").severity is Severity.WARNING
    for fine in (replace(use, space_bytes=640 * MIB), replace(use, block_bytes=None)):
        assert check_of(replace(cluster(4), quotas=(fine,)), "HDFS_QUOTA").severity is Severity.OK


def test_small_files_are_found_by_table_without_an_image() -> None:
    """http://www.jadejaber.com/articles/small-file-detection-on-hdfs/"""
    tree = {"/": {"a": 0, "b": 0}, "/a": {"p": 3, "big": 2 * MIB}, "/b": {"d=1": 0}, "/b/d=1": {"p": 3, "q": 3}}

    class Tree:
        is_over = False

        def page(self, folder: str, after: bytes) -> tuple[dict[bytes, Entry], bool]:
            file = Entry(kind="file", inode=1, size_bytes=0, modified_ms=0, block_bytes=0, replication=3)
            inside = tree[folder].items()
            return {n.encode(): replace(file, kind="file" if s else "dir", size_bytes=s) for n, s in inside}, False

    source: Any = Tree()
    report = small_files(count_files(source, "/", depth=1, small_bytes=MIB, tell=print), small_bytes=MIB, top=5)
    assert [(row["path"], row["small"]) for row in report.tables[0].rows] == [("/b", 2), ("/a", 1)]
