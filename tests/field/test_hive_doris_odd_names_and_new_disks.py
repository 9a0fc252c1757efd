"""Partitions named after a variable, disks that stay empty or are gone, and servers that do not come up."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.advisor.tables.notes import notes
from bdops.components.hive.state import Transaction, Transactions
from tests.field.test_hive_doris_mutual_waits_and_lost_reasons import hint, read
from tests.field.test_hive_doris_waits_and_leftovers import said
from tests.field.test_reports_hive_doris import result
from tests.support.doris.answers import Cluster
from tests.support.hive.states import HEALTHY

TRANSFER = "[2024-05-20 13:02:15] notify new FE type transfer: "


def noted(*days: str) -> str:
    partitions = tuple(f"ds={day}" for day in days)
    return "\n".join(
        notes(Table(database="shop", name="t", format="orc", keys={"ds": "string"}, partitions=partitions))
    )


@pytest.mark.parametrize(
    ("listed", "written"),
    [
        ("$%7Benv%3ADAY}", r"\044{env:DAY}"),
        ("$%257Benv%253ADAY}", r"\044%7Benv%3ADAY}"),
        ("%7B%7B ds }}", "{{ ds }}"),
        ("$day", r"\044day"),
    ],
)
def test_a_partition_is_named_after_a_variable(listed: str, written: str) -> None:
    # https://blog.xiaobaicai.fun/share/17443.html
    assert f"DROP PARTITION (`ds`='{written}')" in noted("20240101", listed)


def test_other_escaped_values_are_no_variables() -> None:
    assert "variable" not in noted("2024-01-01 10%3A00", "US$", "$5", "100%25", "__HIVE_DEFAULT_PARTITION__")


def test_partitions_are_not_loaded() -> None:
    # https://github.com/TOSIT-IO/tdp-collection/pull/941
    text = "FAILED: Execution Error, return code 40000 from org.apache.hadoop.hive.ql.exec.MoveTask. Exception when "
    assert "whether the metastore answered" in said(f"{text}loading 6 partitions in table t with loadPath=hdfs://a/t")


def test_msck_takes_a_known_partition_for_a_new_one() -> None:
    # https://github.com/apache/hive/pull/6608
    assert "port" in said("MetastoreException: The partition 't:ds=1' already exists for table t")


def test_a_metastore_takes_the_address_of_a_service_for_its_port() -> None:
    # https://github.com/joshuarobinson/trino-on-k8s/issues/1
    # The line is inferred from the remedy, and from how the metastore reads its port.
    text = 'Exception in thread "main" java.lang.NumberFormatException: For input string: "tcp://10.0.0.7:9083"'
    assert "enableServiceLinks" in said(text)


def test_one_transaction_holds_the_cleaner_up() -> None:
    # https://github.com/apache/hive/pull/3576
    old = Transaction(id=120, user="etl", host="edge1", started_at=HEALTHY.taken_at - timedelta(hours=30))
    state = replace(HEALTHY, transactions=Transactions(newest_id=9000, open=1, aborted=0, oldest=(old,)))
    assert "ABORT TRANSACTIONS" in (result(state, "HIVE_OPEN_TXN_AGE").hint or "")


@pytest.mark.parametrize("aborted", [0, 40])
def test_a_routine_load_stays_at_the_end_of_its_topic(tmp_path: Path, aborted: int) -> None:
    # https://github.com/apache/doris/issues/33494
    columns = {"Lag": '{"0":3}', "Statistic": f'{{"committedTaskNum":0,"abortedTaskNum":{aborted}}}'}
    state = read(Cluster("3.0", routine_columns=columns), tmp_path)
    assert "still OFFSET_END" in str(result(state, "DORIS_ROUTINE_LOADS"))


@pytest.mark.parametrize("release", ["0.15", "3.0"])
def test_a_new_disk_stays_empty(tmp_path: Path, release: str) -> None:
    # https://github.com/apache/doris/issues/3460
    cluster = Cluster(release)
    cluster.backends["be1"].disks = {"/data/1": 86.0, "/data/2": 1.0}
    told = hint(read(cluster, tmp_path), "DORIS_DISK")
    assert ("ADMIN REBALANCE DISK" in told) == (release == "3.0")
    assert ("drop_backend_after_decommission" in told) == (release == "0.15")


def test_a_colocation_group_holds_a_decommission_up(tmp_path: Path) -> None:
    # https://github.com/apache/doris/issues/4102
    cluster = Cluster("0.15", groups={"sales": ""})
    cluster.backends["be4"].draining = True
    assert "/colocation_group" in hint(read(cluster, tmp_path), "DORIS_DRAIN_STUCK")


@pytest.mark.parametrize("line", ["opendir failed, path=/data10/olap", "Store load failed, path=/data10/olap"])
def test_one_broken_disk_keeps_a_be_down(line: str) -> None:
    # https://github.com/apache/doris/issues/2754
    head = "W0108 11:58:00.975823 42841 storage_engine.cpp:95] "
    told = said(f"{head}{line}\n{head}engine open failed, res=-222", DORIS)
    assert "only if its tablets have replicas elsewhere" in told.splitlines()[0]


def test_an_fe_has_another_address() -> None:
    # https://github.com/apache/doris/issues/35051
    assert "address changed" in said(f"{TRANSFER}UNKNOWN", DORIS)
    for role in ("MASTER", "FOLLOWER", "OBSERVER"):
        assert "address changed" not in said(f"{TRANSFER}UNKNOWN\nsomething else\n{TRANSFER}{role}", DORIS)
