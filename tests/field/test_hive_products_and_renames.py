"""Arrays that multiply each other, changes that visit each partition, and images of Doris that are not written.

The data file has what a real Hive 4.0.1 answered.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.state import DorisState
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.facts.metadata_statements import why_it_took_long
from bdops.components.hive.state import Query
from bdops.logs.matcher import explain
from tests.field.test_hive_doris_before_an_alarm import WELL
from tests.field.test_hive_families import remark
from tests.field.test_reports_hive_doris import result
from tests.support.hive.recorded import Recorded, load, printed
from tests.support.hive.states import HANGS, HEALTHY, S3, changed

FILE = Path(__file__).with_name("data") / "hive-products.json.gz"
FIRST = "SELECT id, x, y FROM reg LATERAL VIEW explode(a1) e1 AS x LATERAL VIEW "
PRODUCT = "product of their lengths"
TOLD = {
    # https://blog.csdn.net/index_test/article/details/126681005
    "SELECT r.id, b.val FROM reg r LEFT JOIN black b ON CASE WHEN b.u_type = 'PHONE' THEN val END = r.phone "
    "OR CASE WHEN b.u_type = 'IP' THEN val END = r.ip": "cannot join by an OR",
    # http://ddrv.cn/a/250191 (the WHERE makes it an inner join, so Hive 4 skips the other days)
    "SELECT l.v, a.code FROM logs l LEFT JOIN pay a ON l.orderno = a.order_no AND l.dt = '2017-09-13' "
    "AND a.dt = '2017-09-13' WHERE a.order_no IS NOT NULL": "2 of 14 partitions",
}
NO_PRODUCT = (
    FIRST + "explode(array(x, 1)) e2 AS y",
    FIRST + "json_tuple(phone, 'k') e2 AS y",
    "SELECT id, x, a2[n] FROM reg LATERAL VIEW posexplode(a1) e AS n, x",
    "SELECT x FROM reg LATERAL VIEW explode(a1) e AS x UNION ALL SELECT x FROM reg LATERAL VIEW explode(a2) e AS x",
)


def said(text: str) -> str:
    hive = Recorded(load(FILE))
    return printed(hive, text)


def master(**figures: Any) -> DorisState:
    return replace(WELL, figures=tuple(replace(f, **figures) if f.is_master else f for f in WELL.figures or ()))


@pytest.mark.parametrize("text", TOLD)
def test_a_slow_query_is_told_its_cause(text: str) -> None:
    assert TOLD[text] in said(text)


@pytest.mark.parametrize("text", NO_PRODUCT)
def test_nested_arrays_and_single_rows_make_no_product(text: str) -> None:
    assert PRODUCT not in said(text)


@pytest.mark.parametrize(
    "text",
    [
        "ALTER TABLE dw.t RENAME TO dw.t_old",  # http://ddrv.cn/a/759976
        "ALTER TABLE dw.t ADD COLUMNS (c int)",
        "ALTER TABLE dw.t CHANGE COLUMN a b int",
        "DROP TABLE IF EXISTS dw.t",
        "DROP DATABASE dw CASCADE",
        "ALTER TABLE dw.t DROP IF EXISTS PARTITION (dt < '2020')",
    ],
)
def test_a_long_change_of_a_table_leads_to_its_partitions(text: str) -> None:
    state = changed(HEALTHY, S3, queries=(Query(id="q", state="RUNNING", user="etl", sql=text, elapsed_s=1700),))
    assert "each partition" in remark(state, "QUERY_AGE")


@pytest.mark.parametrize(
    "text",
    [
        "ALTER TABLE t PARTITION (dt='1') RENAME TO PARTITION (dt='2')",
        "ALTER TABLE t DROP PARTITION (dt='1')",
        "DROP DATABASE dw",
    ],
)
def test_a_change_of_one_partition_does_not(text: str) -> None:
    assert why_it_took_long(text) is None


def test_one_statement_that_compiles_holds_up_a_server_without_a_web_ui() -> None:
    # https://blog.csdn.net/lvzhuyiyi/article/details/53910668
    state = changed(HEALTHY, S3, **HANGS, sessions=None, queries=None, history=None, web_error="connection refused")
    assert "one that compiles" in (result(state, "HIVE_SERVER_DOWN").hint or "")


def test_a_master_with_a_full_heap() -> None:
    # https://github.com/apache/doris/issues/27251
    assert "-Xmx" in (result(master(old_heap=99 << 26, old_heap_max=100 << 26), "DORIS_FE_HEAP").hint or "")


def test_no_image_after_an_upgrade() -> None:
    # https://github.com/apache/doris/issues/14977
    state = master(failed={"image_write": 40}, images_written=0)
    assert result(state, "DORIS_FE_IMAGE").severity is Severity.CRITICAL


@pytest.mark.parametrize(
    ("system", "line", "advised"),
    [
        # https://www.codeprj.com/zh/blog/dbf2bd1.html
        ("hive", "ERROR RetryClientInvocationHandler: failed to execute syncNotifications", "Sentry"),
        # https://github.com/bloomberg/chef-bach/issues/96
        ("hive", "java.lang.OutOfMemoryError: Java heap space", "-Xmx"),
        # https://github.com/apache/doris/issues/14977
        ("doris", "WARN (leaderCheckpointer|144) failed to write meta module: db", "Caused by"),
        # https://github.com/apache/doris/issues/17423
        ("doris", "detailMessage = Failed to find 3 backends for policy: cluster|query|load", "replication_num"),
    ],
)
def test_a_message_leads_to_its_remedy(system: str, line: str, advised: str) -> None:
    messages = (HIVE if system == "hive" else DORIS).messages
    assert messages
    [(trouble, _, _)] = explain([line], messages)
    assert advised in trouble.advice
