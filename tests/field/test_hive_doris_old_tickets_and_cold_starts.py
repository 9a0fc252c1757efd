"""Tickets and tokens that ran out, slow queries after a start or an upgrade, long schema changes, and cut files."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.advisor.tables import folders
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Query
from tests.field.test_hive_doris_before_an_alarm import HOUR
from tests.field.test_hive_doris_hung_workers_and_untold_limits import read
from tests.field.test_hive_doris_sound_disks_and_other_clients import said
from tests.field.test_reports_hive_doris import result
from tests.support.doris.answers import Cluster
from tests.support.hive.states import HEALTHY, S4, changed, failing
from tests.unit.components.hive.advisor.tables.test_directories import BY_DAY, FLAT, folder

NO_CLIENT = "RuntimeException Unable to instantiate org.apache.hadoop.hive.ql.metadata.SessionHiveMetaStoreClient"


def job_hint(kind: str, job: tuple[str, float, str], tmp_path: Path) -> str:
    return result(read(Cluster("0.15", jobs={kind: [job]}), tmp_path), "DORIS_JOBS").hint or ""


def test_a_virtual_machine_lacks_avx2() -> None:
    # https://github.com/dromara/CloudEon/issues/22
    assert "AVX2" in said(DORIS.messages, "start_be.sh: line 245: 3121 Illegal instruction (core dumped) doris_be")


def test_an_upgrade_turns_a_cache_off() -> None:
    # https://github.com/apache/doris/issues/19364
    assert all(words in DORIS.causation.unseen["doris"] for words in ("since an upgrade", "disable_storage_page_cache"))


def test_the_first_query_after_a_start_is_slow() -> None:
    # https://github.com/apache/doris/issues/26738
    assert all(words in DORIS.causation.unseen["doris"] for words in ("after a start", "statistics"))


def test_a_new_partition_overlaps_an_old_one(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/3678
    job = ("ERROR", 300, "Range [2021-03-23, 2021-04-23) is intersected with range: [2021-03-25, 2021-04-25)")
    assert "must not overlap" in job_hint("DYNAMIC PARTITION TABLES", job, tmp_path)


@pytest.mark.parametrize("job", [("RUNNING", 20 * HOUR, ""), ("CANCELLED", 1800, "Timeout")])
def test_a_new_column_rewrites_its_table(job: tuple[str, float, str], tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/5924
    assert "format V1" in job_hint("schema_change", job, tmp_path)


def test_a_new_release_is_not_told_of_the_old_format(tmp_path: Path) -> None:
    state = read(Cluster("2.1", jobs={"schema_change": [("CANCELLED", 1800, "Timeout")]}), tmp_path)
    hint = result(state, "DORIS_JOBS").hint or ""
    assert ("rewrite all rows" in hint, "format V1" in hint) == (True, False)


@pytest.mark.parametrize("kind", ["schema_change", "rollup"])
def test_a_job_that_ran_out_of_time_is_told_its_limit(kind: str, tmp_path: Path) -> None:
    assert "alter_table_timeout_second" in job_hint(kind, ("CANCELLED", 1800, "Timeout"), tmp_path)


def test_another_timeout_is_not_that_of_the_job(tmp_path: Path) -> None:
    job = ("CANCELLED", 1800, "Create replicas failed. Error: timeout")
    assert "alter_table_timeout_second" not in job_hint("schema_change", job, tmp_path)


def test_a_load_loses_the_folder_of_a_partition() -> None:
    # https://wsa.jianshu.io/p/14ef2b09671f
    told = " ".join(folders.notes(BY_DAY, folder("ds=1/"), None))
    assert "without a folder" in told
    assert "DROP" not in told


@pytest.mark.parametrize(("size", "is_named"), [(0, True), (4, True), (400, False)])
def test_a_writer_leaves_only_the_start_of_a_parquet_file(size: int, is_named: bool) -> None:
    # https://github.com/apache/hudi/issues/4184
    told = " ".join(folders.notes(replace(FLAT, format="parquet"), None, folder("a.parquet", size_bytes=size)))
    assert ("a.parquet" in told) is is_named


def test_an_old_session_has_lost_its_token() -> None:
    # https://github.com/cloudera/hue/issues/2735
    assert "old session" in said(HIVE.messages, "SecretManager$InvalidToken: token expired or does not exist: owner=a")
    assert "new session" in (result(failing(f"FAILED: {NO_CLIENT}"), "HIVE_QUERIES_FAILING").hint or "")


def test_a_scheduler_keeps_a_ticket_past_its_end() -> None:
    # https://github.com/apache/dolphinscheduler/issues/9352
    told = said(HIVE.messages, "javax.security.sasl.SaslException: GSS initiate failed")
    assert all(words in told for words in ("client's ticket", "renew_lifetime"))


def test_many_partitions_keep_a_query_compiling() -> None:
    # http://ben-tech.blogspot.com/2012/11/bad-performance-of-hive-meta-store-for.html
    query = Query(id="q1", state="RUNNING", stage="compiling", sql="SELECT count(*) FROM events", elapsed_s=620)
    assert "many partitions" in (result(changed(HEALTHY, S4, queries=(query,)), "HIVE_QUERY_AGE").hint or "")
