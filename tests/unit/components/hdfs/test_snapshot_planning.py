"""Where a restore of HDFS goes, what its options may be, and what is told of one that was not carried out."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

import pytest

from bdops.components.hdfs.snapshots.distcp import deployment_of
from bdops.components.hdfs.snapshots.lists import not_restored
from bdops.components.hdfs.snapshots.planning import RestorePlan, Wish, checked_directory, checked_name
from bdops.errors import UsageError
from bdops.snapshots.record import SnapshotRecord

ONE = SnapshotRecord(
    id="one", destination="/data", what=(), taken_at=datetime(2026, 3, 1, tzinfo=UTC), status="complete"
)


@pytest.mark.parametrize(
    ("wish", "target"),
    [
        (Wish(), "/data-restored/one"),
        (Wish(inside="day/1"), "/data-restored/one/day/1"),
        (Wish(inside="day", to="/copy/"), "/copy"),
        (Wish(inside="day", in_place=True), "/data/day"),
        (Wish(in_place=True), "/data"),
    ],
)
def test_a_path_comes_beside_unless_it_is_told_where(wish: Wish, target: str) -> None:
    assert wish.target(ONE) == target


@pytest.mark.parametrize(
    ("options", "why"),
    [
        ({"to": "/x", "in_place": True}, "either --to or --in-place"),
        ({"overwrite": ["a"]}, "--overwrite is for --in-place"),
        ({"to": "x"}, "no full path"),
    ],
)
def test_options_that_contradict_each_other_are_refused(options: dict[str, Any], why: str) -> None:
    with pytest.raises(UsageError, match=why):
        Wish(**options)


def test_names_and_directories_are_as_hdfs_takes_them() -> None:
    assert checked_directory("/data/") == "/data"
    assert checked_directory("/") == "/"
    assert checked_name("nightly 1") == "nightly 1"
    for name in ("", "a/b", "a:b", ".snapshot"):
        with pytest.raises(UsageError):
            checked_name(name)
    with pytest.raises(UsageError, match="no full path"):
        checked_directory("data")


def test_without_a_host_that_has_hadoop_the_commands_are_told() -> None:
    by_hand = RestorePlan(
        source="/s", target="/t", commands=("hadoop fs -ls",), no_host="node1 has no hadoop", pieces=1
    )
    report = not_restored(by_hand, "one")
    assert report.status == "failed"
    assert list(report.tables[0].rows) == [{"command": "hadoop fs -ls"}]
    nothing = not_restored(RestorePlan(source="/s", target="/t", differing=2), "one")
    assert (nothing.status, nothing.facts) == ("ok", {"differ": 2})


def test_a_target_of_distcp_is_a_directory_of_a_cluster() -> None:
    assert deployment_of((), "hdfs://dr/data") is None
    for uri in ("/data", "hdfs:///data", "hdfs://dr/", "s3://bucket/data"):
        with pytest.raises(UsageError):
            deployment_of((), uri)
