"""A SORT BY in one task, files that outlive a compaction, and servers that fail for something outside them.

The data file has what a real Hive 4.0.1 answered.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.advisor import reports
from bdops.components.hive.advisor.advise import analyze
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.component import COMPONENT as HIVE
from tests.field.test_hive_doris_before_an_alarm import WELL
from tests.field.test_hive_doris_neighbours import told
from tests.field.test_reports_hive_doris import result
from tests.support.hive.recorded import Recorded, load
from tests.support.hive.states import GONE, HEALTHY, M1, S3, changed

FILE = Path(__file__).with_name("data") / "hive-set-reducers.json.gz"
FILTERED = "SELECT k, v FROM kv WHERE city <> 'c1' "
NO_OFFSET = "failed to get latest offset for partition: 0, err: Local: "


def said(text: str, *settings: str) -> str:
    hive = Recorded(load(FILE))
    found = analyze(hive, Statement(name="q", text=text, database="told", settings=dict.fromkeys(settings, "1")))
    assert found
    return "\n".join(line for line, _ in reports.lines(found))


def test_a_sort_by_is_not_taken_for_an_order_by() -> None:
    assert "ONE_REDUCER" not in said(FILTERED + "SORT BY k")


def test_a_partition_has_many_tiny_files() -> None:
    # https://underestimated.cn/archives/hadoop-from-zero-to-zero-4.html
    assert "SMALL_FILES" in said("SELECT max(v) FROM tiny")


def test_a_major_compaction_keeps_a_file_for_each_writer() -> None:
    # https://github.com/qubole/spark-acid/issues/98
    assert "'rebalance'" in said("SELECT max(v) FROM scd")


@pytest.mark.parametrize(
    "line",
    [
        # https://github.com/arempter/hive-metastore-docker/issues/2
        "MetaException(message:Got exception: java.io.FileNotFoundException Bucket spark does not exist)",
        "org.apache.hadoop.fs.s3a.UnknownStoreException: s3a://spark/warehouse",
        "The specified bucket does not exist (Service: Amazon S3; Status Code: 404; Error Code: NoSuchBucket)",
    ],
)
def test_the_bucket_of_the_warehouse_is_not_there(line: str) -> None:
    assert "hive.metastore.warehouse.dir" in told(HIVE, line)


def test_a_bucket_of_a_table_is_not_one_of_a_store() -> None:
    assert "warehouse.dir" not in told(HIVE, "Bucket file /w/t/bucket_00001 does not exist")


def test_an_idle_session_was_closed() -> None:
    # https://github.com/dropbox/PyHive/issues/394
    assert "idle.session.timeout" in told(HIVE, "HiveSQLException: Invalid SessionHandle: SessionHandle [2ad5]")


def test_a_client_stays_with_a_server_that_is_down() -> None:
    # https://github.com/cloudera/hue/issues/945
    assert "bdops hive start" in (result(changed(HEALTHY, S3, **GONE), "HIVE_SERVER_DOWN").hint or "")


@pytest.mark.parametrize(("name", "code"), [(M1, "HIVE_METASTORE_DOWN"), (S3, "HIVE_SERVER_DOWN")])
def test_a_server_fills_its_disk_with_its_log(name: str, code: str) -> None:
    # https://github.com/UrbanOS-Public/kdp/issues/34
    assert "df -h" in (result(changed(HEALTHY, name, **GONE), code).hint or "")


def test_a_copy_of_an_fe_takes_the_backends() -> None:
    # https://github.com/apache/doris/issues/8446
    error = "epoch is not greater than local. ignore heartbeat."
    state = replace(WELL, backends=tuple(replace(be, alive=False, error=error) for be in WELL.backends or ()))
    assert "copy" in (result(state, "DORIS_BE_DOWN").hint or "").splitlines()[0]


@pytest.mark.parametrize(
    ("error", "is_version"),
    [("Bad message format", True), ("Required feature not supported by broker", True), ("Timed out", False)],
)
def test_a_routine_load_and_its_brokers_do_not_fit(error: str, is_version: bool) -> None:
    # https://github.com/apache/doris/issues/15555
    assert ("broker.version.fallback" in told(DORIS, NO_OFFSET + error)) is is_version


def test_a_follower_is_added_again_at_its_old_address() -> None:
    # https://github.com/apache/doris/issues/4949
    assert "add it again" in told(DORIS, "It conflicts with the socket already used by the member: fe3_9010_1")
