"""Loads for a BE that is gone or slow, disks that hold more than tablets, and partitions without a folder."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.advisor.tables import folders
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Query
from tests.field.test_hive_doris_before_an_alarm import HOUR
from tests.field.test_hive_doris_beneath import failing
from tests.field.test_hive_doris_hung_workers_and_untold_limits import read
from tests.field.test_hive_doris_sound_disks_and_other_clients import said
from tests.field.test_reports_hive_doris import result
from tests.support.doris.answers import Cluster
from tests.support.hive.states import HEALTHY, S4, changed
from tests.unit.components.hive.advisor.tables.test_directories import BY_DAY, folder

SLOW_BE = "failed to send brpc batch, error=RPC call is timed out, error_text=[E1008]Reached timeout=9ms @10.0.0.7:8060"


def disk_hint(data_gb: int, other_gb: int, tmp_path: Path) -> str:
    cluster = Cluster("1.2")
    cluster.backends["be2"].disks = {"/data/1": 91.0, "/data/2": 38.0}
    state = read(cluster, tmp_path)
    disks = tuple(
        replace(disk, data_bytes=data_gb << 30, other_bytes=other_gb << 30) if disk.used_percent == 91 else disk
        for disk in state.disks or ()
    )
    return result(replace(state, disks=disks), "DORIS_DISK").hint or ""


def test_loads_are_sent_to_a_be_that_was_removed(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/992
    error = "unknown node id, id=10009"
    state = read(Cluster("0.15", ended=[("ABORTED", 20, error)] * 8), tmp_path)
    assert "decommissioned" in (result(state, "DORIS_LOADS_FAILING").hint or "")
    assert "decommissioned" in said(DORIS.messages, f'{{"Status": "Fail", "Message": "{error}"}}')


def test_a_be_dies_at_each_start(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/7146
    cluster = Cluster("0.15")
    cluster.backends["be3"].runs = False
    hint = result(read(cluster, tmp_path), "DORIS_BE_DOWN").hint or ""
    assert all(words in hint for words in ("be.out", "core file"))


def test_the_logs_of_rocksdb_fill_a_disk(tmp_path: Path) -> None:
    # https://github.com/apache/doris/pull/40035
    hint = disk_hint(293, 162, tmp_path)
    assert hint.index("not in tablets") < hint.index("REBALANCE")
    assert "LOG.old" in hint
    assert "drop partitions" not in hint


def test_a_few_other_files_are_not_blamed(tmp_path: Path) -> None:
    assert "not in tablets" not in disk_hint(425, 30, tmp_path)


def test_an_idle_writer_keeps_the_processors_busy() -> None:
    # https://github.com/apache/doris-flink-connector/issues/548
    assert all(words in DORIS.causation.unseen["doris"] for words in ("top -H", "Flink"))


def test_loads_outlast_their_timeout_behind_a_slow_be(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/5668
    cluster = Cluster("0.15", transactions=[("PREPARE", 2 * HOUR + 40, "")], ended=[("ABORTED", 20, SLOW_BE)] * 8)
    found = result(read(cluster, tmp_path), "DORIS_LOADS_FAILING")
    assert "always one BE" in (found.hint or "")
    assert "Kafka" not in (found.hint or "")
    assert "is PREPARE for 2 h" in found.summary


def test_one_statement_takes_all_of_yarn() -> None:
    # http://geekdaxue.co/read/cuteximi@base/bzxq53
    ages = (3 * HOUR, *[900] * 12)
    queries = tuple(Query(id=f"q{n}", state="RUNNING", sql="SELECT 1", elapsed_s=s) for n, s in enumerate(ages))
    summary = result(changed(HEALTHY, S4, queries=queries), "HIVE_QUERY_AGE").summary
    assert all(words in summary for words in ("q0 has run", "bdops yarn apps"))


def test_a_client_has_not_read_its_settings() -> None:
    # https://github.com/reminia/reminia.github.io/issues/92
    line = "WARN hive.metastore: set_ugi() not successful, Likely cause: new client talking to old server."
    assert "hive.metastore.sasl.enabled" in said(HIVE.messages, line)


def test_pooled_sessions_keep_their_containers() -> None:
    # http://www.coreui.cn/news/35695.html
    assert "A session keeps it" in HIVE.causation.unseen["hive"]


def test_the_folders_of_partitions_were_deleted() -> None:
    # https://github.com/prestodb/presto/issues/10142
    told = " ".join(folders._partitions(BY_DAY, folder("ds=1/"), None))
    assert "without a folder" in told
    assert "DROP PARTITION" in said(HIVE.messages, "failed: Partition location does not exist: hdfs://ns/t/ds=2")


def test_a_partition_went_while_a_query_ran() -> None:
    # https://github.com/prestodb/presto/issues/15514
    assert "while the query ran" in said(HIVE.messages, "failed: Partition no longer exists: ds=2")


@pytest.mark.parametrize("kind", ["java.sql.SQLException", "javax.jdo.JDODataStoreException"])
def test_a_metastore_keeps_a_closed_connection(kind: str) -> None:
    # https://github.com/apache/hive/pull/6664
    state = failing(f"MetaException(message:{kind}: Connection is closed)")
    assert "Restart a metastore" in (result(state, "HIVE_QUERIES_FAILING").hint or "")
