"""Answers that never reach a client, statistics that two releases keep differently, and FEs that do not join."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.logs.matcher import explain
from bdops.plugin.component import Component
from tests.field.test_hive_doris_before_an_alarm import WELL
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import HANGS, HEALTHY, M1, S4, changed

NEWEST = "hdfs://nn/shop.db/t/metadata/00042-1f0c2a7e-55aa-4c1d-9e11-0123456789ab.metadata.json"
INSERT = 'JDODataStoreException: Insert of object "M@1" using statement "INSERT INTO PART_COL_STATS" failed : '


def advice(component: Component[Any], *lines: str) -> str:
    assert component.messages
    return "\n".join(trouble.advice_in_both_cases for trouble, _, _ in explain(lines, component.messages))


def test_a_server_that_hangs_with_a_silent_log_may_have_left_a_heap_dump() -> None:
    # http://39.103.169.235/p/fc0af3d0d1cd
    assert ".hprof" in (result(changed(HEALTHY, S4, **HANGS), "HIVE_SERVER_DOWN").hint or "")


def test_a_metastore_that_hangs_leads_to_the_client_that_floods_it() -> None:
    # https://github.com/StarRocks/starrocks/issues/10103
    assert "`ss -tn`" in (result(changed(HEALTHY, M1, **HANGS), "HIVE_METASTORE_DOWN").hint or "")


def test_a_well_hive_leads_to_what_stands_between_it_and_a_client() -> None:
    # https://github.com/dbeaver/dbeaver/issues/5026
    assert "load balancer" in HIVE.causation.unseen["hive"]


def test_a_well_doris_does_so_too() -> None:
    assert "load balancer" in DORIS.causation.unseen["doris"]


@pytest.mark.parametrize(
    "refusal", ["Column 'ENGINE' cannot be null", 'ERROR: null value in column "ENGINE" violates not-null constraint']
)
def test_a_client_names_no_engine_with_its_statistics(refusal: str) -> None:
    # https://github.com/trinodb/trino/issues/8548
    assert "collect-column-statistics-on-write" in advice(HIVE, f"ERROR HMSHandler Fatal error: {INSERT}{refusal}")


def test_another_empty_column_is_not_blamed_on_statistics() -> None:
    assert "collect-column" not in advice(HIVE, f"{INSERT}Column 'CAT_NAME' cannot be null")


def test_a_client_cannot_read_the_statistics_of_a_timestamp() -> None:
    # https://github.com/trinodb/trino/issues/26214
    assert "Hive 4" in advice(HIVE, "Invalid column statistics data: ColumnStatisticsObj(colName:at, colType:timestamp")


def test_a_client_finds_the_statistics_of_a_column_twice() -> None:
    # https://github.com/trinodb/trino/issues/13787
    assert "TAB_COL_STATS" in advice(HIVE, "Multiple entries with same key: a=HiveColumnStatistics{nullsCount=1}")
    assert "TAB_COL_STATS" not in advice(HIVE, "Multiple entries with same key: a=1 and a=2")


@pytest.mark.parametrize("words", ["Failed to open input stream for file", "Location does not exist"])
def test_a_commit_went_through_and_its_writer_deleted_the_file(words: str) -> None:
    # https://github.com/apache/iceberg/issues/1688
    said = advice(HIVE, f"org.apache.iceberg.exceptions.NotFoundException: {words}: {NEWEST}")
    assert "previous_metadata_location" in said
    assert "are lost" in said


def test_a_usual_commit_names_its_file_and_is_no_trouble() -> None:
    assert advice(HIVE, f"INFO Refreshing table metadata from new version: {NEWEST}") == ""


def test_a_master_tells_an_address_that_no_backend_reaches() -> None:
    # https://github.com/apache/doris/issues/230
    mute = replace(WELL, backends=tuple(replace(be, has_reported=False) for be in WELL.backends or ()))
    assert "rpc_port" in (result(mute, "DORIS_BE_DOWN").hint or "")
    line = "W0919 utils.cpp:183] master client, get client from cache failed.host: 192.168.122.1, port: 9020, code: 7"
    assert "priority_networks" in advice(DORIS, line, line)


def test_a_frontend_has_made_a_cluster_of_its_own() -> None:
    # https://github.com/apache/doris/issues/25141
    line = "The environments have the same name: PALO_JOURNAL_GROUP but represent different environment instances."
    assert "--helper" in advice(DORIS, line)


def test_a_frontend_that_failed_with_new_metadata_is_not_added_again() -> None:
    # https://github.com/apache/doris/issues/5292
    said = advice(DORIS, "com.sleepycat.je.rep.InsufficientLogException: (JE 7.3.7) INSUFFICIENT_LOG")
    assert said.index("Do not add it again") < said.index("move its `meta_dir` away")


def test_a_writer_is_outside_the_network_of_the_backends() -> None:
    # https://github.com/apache/doris-flink-connector/issues/74
    line = 'Streamload Response:{"respMsg":"Connect to 172.20.0.3:8040 [/172.20.0.3] failed: Connection refused"}'
    assert "benodes" in advice(DORIS, line)
