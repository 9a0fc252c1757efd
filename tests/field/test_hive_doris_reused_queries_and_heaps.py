"""A WITH that is worked out twice, a heap that Java refuses, and BEs that are gone or too few.

The data file has what a real Hive 4.0.1 answered. The lines of Java are those of a real one.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.es.component import COMPONENT as ES
from bdops.components.flink.component import COMPONENT as FLINK
from bdops.components.hdfs.component import COMPONENT as HDFS
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.kafka.component import COMPONENT as KAFKA
from bdops.components.trino.component import COMPONENT as TRINO
from bdops.components.zk.component import COMPONENT as ZK
from bdops.logs.matcher import describe_error, explain, find_exit_cause
from bdops.plugin.component import Component
from tests.field.test_hive_doris_before_an_alarm import WELL
from tests.field.test_reports_hive_doris import result
from tests.support.cli import bdops
from tests.support.hive.recorded import Recorded, load, printed

FILE = Path(__file__).with_name("data") / "hive-reused-queries.json.gz"
WITH = "WITH t AS (SELECT uid, grp, get_json_object(js, '$.b') b, score FROM logs) "
BY_B = "SELECT b k, count(*) FROM t WHERE score > 50000 GROUP BY b"
ANEW = "anew for each use"
TOLD = {
    # https://www.infoq.com/articles/hive-performance-tuning-techniques/
    "SELECT max(score) FROM parts WHERE d = '2021-01-01'": "SMALL_FILES",
}
ONCE = (
    WITH + BY_B,
    "SELECT a.uid FROM logs a JOIN logs b ON a.id = b.score WHERE a.grp = 5",
    (
        "WITH t AS (SELECT uid, count(*) n FROM logs GROUP BY uid) SELECT a.uid FROM t a JOIN t b ON a.n = b.uid "
        "JOIN t c ON c.uid = b.n"
    ),
)
NO_VM = "Error occurred during initialization of VM"


def said(text: str) -> str:
    hive = Recorded(load(FILE))
    return printed(hive, text)


@pytest.mark.parametrize("text", TOLD)
def test_a_slow_query_is_told_its_cause(text: str) -> None:
    assert TOLD[text] in said(text)


@pytest.mark.parametrize("text", ONCE)
def test_what_hive_works_out_once_is_not_named(text: str) -> None:
    assert ANEW not in said(text)


def test_a_heap_without_a_unit_is_not_taken_for_a_missing_hadoop() -> None:
    # https://github.com/TOSIT-IO/tdp-collection/issues/638
    assert HIVE.messages
    lines = [
        "Unable to determine Hadoop version information.",
        "'hadoop version' returned:",
        f"{NO_VM} Too small initial heap",
    ]
    trouble, _, _ = next(explain(lines, HIVE.messages))
    assert "unit" in trouble.advice


@pytest.mark.parametrize("component", [DORIS, ES, FLINK, HDFS, HIVE, KAFKA, TRINO, ZK], ids=lambda one: one.name)
@pytest.mark.parametrize("line", ["Too small initial heap", "Too small maximum heap"])
def test_any_server_ends_of_a_heap_without_a_unit(component: Component[Any], line: str) -> None:
    assert component.messages
    ended = find_exit_cause([NO_VM, line], component.messages)
    assert ended
    assert "unit" in ended[0].advice


@pytest.mark.parametrize(
    "line",
    [
        "Invalid maximum heap size: -Xmx2gb",
        "Unrecognized VM option 'UseConcMarkSweepGC'",
        f"{NO_VM} Initial heap size set to a larger value than the maximum heap size",
    ],
)
def test_other_options_that_java_refuses_are_no_missing_hadoop(line: str) -> None:
    assert HIVE.messages
    ended = find_exit_cause(["Unable to determine Hadoop version information.", line], HIVE.messages)
    assert ended
    assert "HADOOP_CLIENT_OPTS" in ended[0].advice


@pytest.mark.parametrize(
    ("component", "text", "advised"),
    [
        # https://github.com/josephmachado/analytical_dp_with_sql/issues/11
        (HIVE, "java.sql.SQLException: Unknown system variable 'transaction_isolation'", "JDBC driver"),
        # https://github.com/trinodb/trino/issues/8268
        (HIVE, "java.io.IOException: Two readers for {originalWriteId: 3, row: 0, currentWriteId 4}", "past Hive"),
        # https://github.com/apache/gravitino/issues/3173
        (DORIS, "errCode = 2, detailMessage = Failed to find 3 backends for policy: cluster|query", "replication_num"),
    ],
)
def test_an_error_leads_to_its_cause(component: Component[Any], text: str, advised: str) -> None:
    assert component.messages
    trouble = describe_error(text, component.messages)
    assert trouble
    assert advised in trouble.advice


def test_a_delta_that_is_gone_leads_to_the_cleaner(tmp_path: Path) -> None:
    # https://github.com/trinodb/trino/issues/8865
    gone = "GET https://store/t/delta_0054078_0054078_0001"
    log = tmp_path / "client.log"
    log.write_text(f"io.prestosql.spi.PrestoException: {gone}\nCaused by: java.io.FileNotFoundException: {gone}\n")
    assert "a cleaner" in bdops("hive", "log", str(log), home=tmp_path).stdout


def test_a_be_whose_pod_was_taken_away_is_named() -> None:
    # https://github.com/apache/doris-operator/issues/67
    *stay, last = WELL.backends or ()
    gone = replace(last, alive=False, error="java.net.UnknownHostException: be4")
    assert "pod" in str(result(replace(WELL, backends=(*stay, gone)), "DORIS_BE_DOWN"))


def test_a_compaction_that_pauses_leads_to_the_wait_after_a_failure() -> None:
    # https://github.com/apache/doris/issues/8767
    figures = tuple(replace(one, compaction=dict.fromkeys(one.compaction, 500)) for one in WELL.figures or ())
    assert "min_compaction_failure_interval_sec" in str(result(replace(WELL, figures=figures), "DORIS_COMPACTION"))
