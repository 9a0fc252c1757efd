"""Troubles of Hive and Doris that a stack, a stray file or a switch for rescues explains."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.state import Database, DorisState
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.logs.matcher import explain
from bdops.plugin.component import Component
from tests.field.test_reports_hive_doris import OLAP, result
from tests.support.hive.states import HEALTHY, M1, M2, changed, failing

FAILED_CHECK = "*** Check failure stack trace: ***\n    @ 0x1b4ae3d  google::LogMessage::Fail()\n"
IN_COMPACTION = "    @ 0xf2eee4  doris::CondColumn::del_eval()\n    @ 0xf2eee5  doris::BaseCompaction::compact()\n"
MAKES_TABLES = (
    "MetaException(message:An exception was thrown while adding/validating class(es) : The size (32672) given to the "
    "column 'PARAM_VALUE' exceeds the maximum allowed for any data type (8000)."
)
LOGS = [
    # https://github.com/elastic/elasticsearch-hadoop/issues/790
    (HIVE, "MysqlDataTruncation: Data truncation: Data too long for column 'PARAM_VALUE' at row 1", "widen"),
    # https://github.com/MicrosoftDocs/azure-docs/issues/81773
    (HIVE, MAKES_TABLES, "autoCreateAll"),
    (HIVE, "Error(s) were found while auto-creating/validating the datastore for classes.", "autoCreateAll"),
    # https://github.com/apache/hive/pull/2799
    (HIVE, "IllegalStateException: No 'original' files found for bucketId=3 in hdfs://nn/w/t/delta_2_2", "0 bytes"),
    # Others of that family: files of a transactional table that do not fit together.
    (HIVE, "IllegalStateException: Two readers for {originalWriteId: 4, bucket: 536870912(1.0.0), row: 0}", "copy"),
    (HIVE, "IOException: Wrong sort order of Acid rows detected for the rows: a and b", "copy"),
    # https://github.com/apache/doris/issues/5192
    (DORIS, FAILED_CHECK + IN_COMPACTION, "disable_auto_compaction"),
    # Others of that family: the stack of a failed check says where it was, and the last crash counts.
    (DORIS, FAILED_CHECK + "    @ 0x1  doris::SchemaChangeHandler::process()", "CANCEL ALTER"),
    (DORIS, FAILED_CHECK, "fault of Doris"),
    (DORIS, "*** SIGSEGV received\n" + IN_COMPACTION + FAILED_CHECK, "fault of Doris"),
    # https://github.com/dataease/dataease/issues/4940
    (DORIS, "com.sleepycat.je.DiskLimitException: (JE 18.3.12) Disk usage is not within je.maxDisk", "meta_dir"),
    # https://www.modb.pro/db/1900001934577250304: the client's error, then the master's.
    (DORIS, "fail to initialize storage reader. tablet=1234, res=[E-230]", "DORIS_LOADS_STUCK"),
    (DORIS, "ERROR (PUBLISH_VERSION|33) errors while publish version to all backends", "upgrade"),
]


@pytest.mark.parametrize(("component", "text", "said"), LOGS)
def test_a_log_leads_to_the_cause(component: Component[Any], text: str, said: str) -> None:
    assert component.messages
    [(trouble, _, _)] = explain(text.splitlines(), component.messages)
    assert said in trouble.advice


@pytest.mark.parametrize(
    ("error", "said"),
    [
        # https://learn.microsoft.com/en-us/azure/hdinsight/hdinsight-hadoop-hive-out-of-memory-error-oom
        ("Vertex failed, vertexName=Map 5, java.lang.OutOfMemoryError: Java heap space", "hive.auto.convert.join"),
        # https://github.com/apache/iceberg/issues/2387
        ("FAILED: Error in acquiring locks: Error communicating with the metastore", "metastore's log"),
        (MAKES_TABLES, "autoCreateAll"),
    ],
)
def test_statements_that_fail_lead_to_the_cause(error: str, said: str) -> None:
    assert said in (result(failing(error), "HIVE_QUERIES_FAILING").hint or "")


def test_huge_tables_slow_the_database_of_all_metastores() -> None:
    # https://toymoban.com/news/detail-722695.html
    assert "many partitions" in (result(changed(HEALTHY, M1, M2, canary_ms=7000), "HIVE_METASTORE_SLOW").hint or "")


def test_backends_that_end_together_may_all_compact_the_same_tablet() -> None:
    # https://github.com/apache/doris/issues/5192
    first, *_ = OLAP.backends or ()
    gone = {"alive": False, "error": "Connection refused", "heard_at": first.heard_at}
    backends = tuple(replace(be, **gone) for be in OLAP.backends or ())
    servers = tuple(replace(one, answers=one.settings is not None) for one in OLAP.servers or ())
    assert "compaction" in (result(replace(OLAP, backends=backends, servers=servers), "DORIS_BE_DOWN").hint or "")


def with_a_lost_tablet(**settings: str) -> DorisState:
    return replace(
        OLAP,
        backends=tuple(replace(be, alive=True) for be in OLAP.backends or ()),
        servers=tuple(replace(one, settings=one.settings and settings) for one in OLAP.servers or ()),
        databases=(Database(id=11, name="shop", tablets=320, counts={"Unrecoverable": 1}),),
    )


def test_a_tablet_stays_lost_though_empty_ones_may_be_made() -> None:
    # https://github.com/apache/doris/issues/20208
    on, off = (with_a_lost_tablet(recover_with_empty_tablet=value) for value in ("true", "false"))
    assert "last replica" in (result(on, "DORIS_TABLETS_UNHEALTHY").hint or "")
    assert "last replica" not in (result(off, "DORIS_TABLETS_UNHEALTHY").hint or "")


@pytest.mark.parametrize("switch", ["recover_with_empty_tablet", "enable_force_drop_redundant_replica"])
def test_a_switch_for_a_rescue_that_stays_on_is_found(switch: str) -> None:
    assert result(with_a_lost_tablet(**{switch: "true"}), "DORIS_SETTINGS_LEFT").severity is Severity.WARNING
    assert result(with_a_lost_tablet(**{switch: "false"}), "DORIS_SETTINGS_LEFT").severity is Severity.OK
