"""Errors that look like a commoner one, partitions that keep old columns, and writers that outlast no restart."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.gates.stop_notes import stop_notes
from bdops.components.hive.advisor.tables.catalog import with_parts
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.notes import notes
from bdops.components.hive.client.metastore import CallFailed, thrift_types
from bdops.components.hive.component import COMPONENT as HIVE
from tests.field.test_hive_doris_before_an_alarm import looks
from tests.field.test_hive_doris_sound_disks_and_other_clients import said
from tests.field.test_reports_hive_doris import result
from tests.support.doris.answers import Be, Cluster
from tests.support.doris.stand_in import served

DEADLOCK = "Deadlock found when trying to get lock; try restarting transaction"
COLUMNS = {"id": "int", "a": "string", "b": "string"}


def thrown(error: str, *frames: str) -> str:
    return "\n".join((error, *(f"\tat {frame}(A.java:1)" for frame in frames)))


@pytest.mark.parametrize("how", ["Java heap space", "GC overhead limit exceeded"])
def test_a_server_holds_all_rows_of_a_select(how: str) -> None:
    # https://www.mail-archive.com/issues@hive.apache.org/msg253512.html
    task, error = "org.apache.hadoop.hive.ql.exec.FetchTask", f"java.lang.OutOfMemoryError: {how}"
    advice = said(HIVE.messages, thrown(error, f"{task}.executeInner", f"{task}.execute"))
    assert "hive.fetch.task.caching" in advice
    assert "very many partitions" not in advice
    assert "hive.fetch.task.caching" not in said(HIVE.messages, thrown(error, f"{task}.executeInner", f"{task}.fetch"))


def test_the_master_of_an_application_outgrows_its_container() -> None:
    # http://moi.vonos.net/bigdata/hive-cli-memory/
    line = "Container [pid=1,containerID=container_1] is running beyond physical memory limits. Killing container."
    assert "tez.am.resource.memory.mb" in said(HIVE.messages, line)


class Days:
    """A metastore with three partitions. Those in `old` have these columns, the others the table's."""

    def __init__(self, old: dict[str, dict[str, str]] | None) -> None:
        self.old = old

    def call(self, name: str, *args: Any) -> Any:
        thrift = thrift_types()
        if name == "get_partition_names":
            return ["dt=1", "dt=2", "dt=3"]
        if name == "get_partitions_with_specs":
            return thrift.GetPartitionsResponse([])
        if self.old is None:
            raise CallFailed("it is not allowed")
        columns = {part: [thrift.FieldSchema(*one) for one in self.old.get(part, COLUMNS).items()] for part in args[2]}
        return [thrift.Partition([part[3:]], thrift.StorageDescriptor(cols)) for part, cols in columns.items()]


def noted(old: dict[str, dict[str, str]] | None, kind: str = "text") -> str:
    table = Table(database="d", name="t", format=kind, columns=COLUMNS, keys={"dt": "string"})
    metastore: Any = Days(old)
    return "\n".join(notes(with_parts(metastore, table)))


@pytest.mark.parametrize("part", ["dt=1", "dt=3"])
def test_a_column_was_added_without_cascade(part: str) -> None:
    # https://blog.csdn.net/mbshqqb/article/details/70408186
    note = noted({part: {"id": "int", "a": "string"}})
    assert "CASCADE" in note
    assert f"ALTER TABLE `d`.`t` PARTITION (`dt`='{part[3:]}') ADD COLUMNS (`b` string)" in note


@pytest.mark.parametrize("old", [{**COLUMNS, "id": "string"}, {"id": "int", "b": "string"}, {**COLUMNS, "c": "int"}])
@pytest.mark.parametrize("kind", ["text", "orc"])
def test_other_changes_of_columns_get_no_statement(old: dict[str, str], kind: str) -> None:
    note = noted({"dt=1": old}, kind)
    assert "CASCADE" in note
    assert "ADD COLUMNS" not in note


def test_columns_that_do_no_harm_or_are_not_told_get_no_note() -> None:
    assert noted({}) == noted(None) == noted({"dt=1": {}}) == noted({"dt=1": {"id": "int"}}, "orc") == ""


def test_a_deadlock_takes_a_connection_from_the_pool_for_good() -> None:
    # https://github.com/datanucleus/datanucleus-rdbms/issues/501
    trace = thrown(
        f"org.datanucleus.exceptions.NucleusDataStoreException: {DEADLOCK}",
        "org.datanucleus.store.rdbms.RDBMSStoreManager$1.releaseConnection",
        "org.datanucleus.store.rdbms.valuegenerator.TableGenerator.obtainGenerationBlock",
    )
    advice = said(HIVE.messages, trace)
    assert "restart" in advice
    assert "take turns" not in advice
    assert "leaked" in said(HIVE.messages, "objectstore - Connection is not available, request timed out after 30000ms")


def test_housekeepers_run_into_each_other() -> None:
    # https://github.com/apache/hive/pull/5585
    advice = said(HIVE.messages, f'Unable to lock TxnCleaner due to: SQL [INSERT INTO "AUX_TABLE"]; {DEADLOCK}')
    assert "REPEATABLE READ" in advice
    assert "take turns" not in advice
    assert "take turns" in said(HIVE.messages, DEADLOCK)


def state_of(cluster: Cluster, folder: Path) -> Any:
    with served(cluster, folder) as stand_in:
        return stand_in.state()


def test_huge_tablets_keep_the_disks_busy(tmp_path: Path) -> None:
    # https://blog.csdn.net/zpf_940810653842/article/details/153463414
    assert "more buckets" in looks(state_of(Cluster("3.0", wrong={"Oversize": [100, 101]}), tmp_path))


@pytest.mark.parametrize(
    "error",
    ["failed to get tablet. tablet_id=22, reason=tablet does not exist", "failed to get tablet: 22"],
)
def test_a_plan_sends_a_scan_to_a_backend_without_the_tablet(error: str) -> None:
    # https://github.com/apache/doris/issues/6967
    assert "disable_colocate_plan" in said(DORIS.messages, f"errCode = 2, detailMessage = {error}")


def test_a_writer_hangs_after_the_restart_of_a_backend(tmp_path: Path) -> None:
    # https://github.com/apache/doris-flink-connector/issues/536
    # https://github.com/apache/doris-flink-connector/issues/611
    cluster = Cluster("3.0", backends={"be1": Be(10001, 9051)}, transactions=[("PREPARE", 5, "")])
    assert "writes again" in stop_notes(state_of(cluster, tmp_path))["prod/doris/be1/be"]
    assert "writes again" in said(DORIS.messages, "coordinate BE is down")


def test_a_recovered_table_keeps_the_state_of_its_job(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/5711
    state = state_of(Cluster("0.15", table_states={"orders": "SCHEMA_CHANGE"}), tmp_path)
    assert "ADMIN SET TABLE" in (result(state, "DORIS_JOBS").hint or "")


@pytest.mark.parametrize(
    "line", ["missed_versions is empty, spec_version 44, max_version 68", "version already has been merged"]
)
def test_a_merged_version_is_not_a_lost_one(line: str) -> None:
    # https://github.com/apache/doris/pull/40076
    # https://github.com/apache/doris/issues/42021
    no_path = "fail to find path in version_graph. spec_version: 0-44"
    first, second = said(DORIS.messages, f"{no_path}\n{line}").split("\n", 1)
    assert "tablet_rowset_stale_sweep_time_sec" in first
    assert "merged" in second.splitlines()[0]
    assert "skip_missing_version" in said(DORIS.messages, no_path)
