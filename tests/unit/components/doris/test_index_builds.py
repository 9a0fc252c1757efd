"""Index builds are jobs of their own, which `SHOW ALTER TABLE` does not list."""

from __future__ import annotations

from datetime import UTC
from pathlib import Path

import pytest

from bdops.components.doris.collect.parse_jobs import index_builds
from tests.support.doris.answers import Cluster
from tests.support.doris.builders import results_by_code
from tests.support.doris.stand_in import served


@pytest.mark.parametrize(
    ("error", "cause"), [("", "doris.jobs.waits_for_loads"), ("table is unstable", "doris.jobs.waits_for_tablets")]
)
def test_builds_that_wait_are_one_finding_for_their_table(error: str, cause: str, tmp_path: Path) -> None:
    with served(
        Cluster("3.0", jobs={"BUILD INDEX": [("WAITING_TXN", 7200 - n, error) for n in range(9)]}), tmp_path
    ) as doris:
        jobs = results_by_code(doris.state())["JOBS"]
    assert ([finding.object for finding in jobs.objects], jobs.causes[-1]) == (["shop.orders"], cause)


def test_a_release_without_them_has_none_and_a_rejected_query_is_unknown(tmp_path: Path) -> None:
    with served(Cluster("0.15"), tmp_path) as doris:
        assert doris.state().jobs == ()
    with served(Cluster("3.0", jobs={"BUILD INDEX": None}), tmp_path) as doris:
        assert results_by_code(doris.state())["JOBS"].cause == "doris.jobs.unread"


@pytest.mark.parametrize(("then_built", "failed"), [("p1", 0), ("p2", 1)])
def test_only_a_build_of_the_same_partition_makes_up_for_a_failure(then_built: str, failed: int) -> None:
    row = {"TableName": "t", "AlterInvertedIndexes": "[ADD INDEX i]", "CreateTime": "2026-01-07 01:02:03.5", "Msg": ""}
    rows = [
        row | {"JobId": "1", "PartitionName": "p1", "State": "CANCELLED"},
        row | {"JobId": "2", "PartitionName": then_built, "State": "FINISHED"},
    ]
    assert len(index_builds("index build", "d", rows, UTC)) == failed
