"""The target and options of a restore, and the commands for a manual one."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

import pytest

from bdops.components.hdfs.snapshots.distcp import find_deployment
from bdops.components.hdfs.snapshots.lists import not_restored_report
from bdops.components.hdfs.snapshots.planning import (
    RestorePlan,
    RestoreRequest,
    validate_directory,
    validate_snapshot_name,
)
from bdops.errors import UsageError
from bdops.snapshots.record import SnapshotRecord

SNAPSHOT = SnapshotRecord(
    id="one", destination="/data", what=(), taken_at=datetime(2026, 3, 1, tzinfo=UTC), status="complete"
)


@pytest.mark.parametrize(
    ("restore", "target"),
    [
        (RestoreRequest(), "/data-restored/one"),
        (RestoreRequest(inside="day/1"), "/data-restored/one/day/1"),
        (RestoreRequest(inside="day", to="/copy/"), "/copy"),
        (RestoreRequest(inside="day", in_place=True), "/data/day"),
        (RestoreRequest(in_place=True), "/data"),
    ],
)
def test_the_default_target_is_beside_the_original(restore: RestoreRequest, target: str) -> None:
    assert restore.target(SNAPSHOT) == target


@pytest.mark.parametrize(
    ("options", "why"),
    [
        ({"to": "/x", "in_place": True}, "exclude each other"),
        ({"overwrite": ["a"]}, "--overwrite needs --in-place"),
        ({"to": "x"}, "not an absolute"),
    ],
)
def test_options_that_contradict_each_other_are_refused(options: dict[str, Any], why: str) -> None:
    with pytest.raises(UsageError, match=why):
        RestoreRequest(**options)


def test_names_and_directories_are_validated() -> None:
    assert validate_directory("/data/") == "/data"
    assert validate_directory("/") == "/"
    assert validate_snapshot_name("nightly 1") == "nightly 1"
    for name in ("", "a/b", "a:b", ".snapshot"):
        with pytest.raises(UsageError):
            validate_snapshot_name(name)
    with pytest.raises(UsageError, match="not an absolute"):
        validate_directory("data")


def test_without_hadoop_on_a_host_the_commands_are_printed() -> None:
    by_hand = RestorePlan(
        source="/s", target="/t", commands=("hadoop fs -ls",), no_host="node1 has no hadoop", pieces=1
    )
    report = not_restored_report(by_hand, "one")
    assert report.status == "failed"
    assert list(report.tables[0].rows) == [{"command": "hadoop fs -ls"}]
    nothing = not_restored_report(RestorePlan(source="/s", target="/t", differing=2), "one")
    assert (nothing.status, nothing.facts) == ("ok", {"differ": 2})


def test_a_target_of_distcp_is_a_directory_of_a_cluster() -> None:
    assert find_deployment((), "hdfs://dr/data") is None
    for uri in ("/data", "hdfs:///data", "hdfs://dr/", "s3://bucket/data"):
        with pytest.raises(UsageError):
            find_deployment((), uri)
