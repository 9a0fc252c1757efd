"""An FE that hangs or writes no log, a transaction that a compaction has left, and reads that time out or fail."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.state import DorisState
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Compaction
from tests.field.test_hive_doris_before_an_alarm import HOUR, WELL, ago, open_for
from tests.field.test_hive_doris_sound_disks_and_other_clients import said, timed_out
from tests.field.test_reports_hive_doris import result
from tests.support.hive.queries import BAD
from tests.support.hive.states import HEALTHY
from tests.unit.components.hive.advisor.test_rules import advised


def first_fe(error: str, **fields: Any) -> DorisState:
    server, *servers = WELL.servers or ()
    fe, *frontends = WELL.frontends or ()
    return replace(
        WELL,
        servers=(replace(server, answers=False, error=error), *servers),
        frontends=(replace(fe, **fields), *frontends),
    )


def fe_hint(state: DorisState) -> str:
    return result(state, "DORIS_FE_DOWN").hint or ""


def test_a_lookup_reads_all_of_a_table_that_is_not_sorted() -> None:
    # https://community.cloudera.com/t5/Community-Articles/ORC-Creation-Best-Practices/tac-p/248965
    assert "NO_BLOOM_FILTER" in str(advised(BAD["NO_BLOOM_FILTER"], 1 << 30).tips)


def test_a_location_has_another_name_of_the_namenode() -> None:
    # https://charsyam.wordpress.com/2019/04/26/
    error = "java.lang.IllegalArgumentException: Wrong FS: hdfs://old:8020/w/t, expected: hdfs://new:8020"
    assert "-updateLocation" in said(HIVE.messages, error)


@pytest.mark.parametrize("call", ["get_table_names_by_filter", "recvGetTableNamesByFilter", "recv_get_all_tables"])
def test_a_metastore_on_derby_does_not_list_tables(call: str) -> None:
    # https://github.com/stackabletech/hive-operator/issues/318
    assert "Derby" in said(HIVE.messages, timed_out(call))
    assert "Derby" not in said(HIVE.messages, timed_out("get_partitions"))


@pytest.mark.parametrize("hours", [8, 30])
def test_a_failed_compaction_leaves_its_transaction_open(hours: int) -> None:
    # https://github.com/apache/hive/pull/1447
    def told(began_s: int) -> str:
        failed = Compaction(table="shop.t", state="failed", started_at=ago(began_s))
        found = result(open_for(replace(HEALTHY, compactions=(failed,)), hours * HOUR), "HIVE_OPEN_TXN_AGE")
        return f"{found.summary} {found.hint}"

    assert "compaction of shop.t, which has failed" in told(hours * HOUR)
    assert "ABORT TRANSACTIONS 7" in told(hours * HOUR)
    assert "which has failed" not in told(HOUR)


def test_an_upgrade_of_the_schema_ended_halfway() -> None:
    # https://github.com/apache/hive/pull/3863
    error = "HiveMetaException: Upgrade FAILED! Metastore state would be inconsistent !!"
    assert "restore the snapshot" in said(HIVE.messages, error)


def test_a_disk_holds_far_more_than_its_tablets() -> None:
    # https://github.com/apache/doris/issues/30742
    disks = tuple(replace(d, used_percent=93, data_bytes=1500 << 30, other_bytes=1280 << 30) for d in WELL.disks or ())
    assert "files that no tablet counts" in (result(replace(WELL, disks=disks), "DORIS_DISK").hint or "")


def test_an_fe_hangs_while_old_transactions_expire() -> None:
    # https://github.com/apache/doris/issues/5804
    hint = fe_hint(first_fe("no answer to the login within 4 s"))
    assert "jstack" in hint
    assert "then start it" not in hint
    assert "jstack" not in fe_hint(first_fe("connection refused"))
    line = "2021-05-13 10:00:01,123 INFO transaction [7] is expired, remove it from transaction manager\n"
    assert "label_keep_max_second" in said(DORIS.messages, line * 10_000)
    assert not said(DORIS.messages, line * 100)


def test_a_be_loses_sight_of_a_version_after_a_compaction() -> None:
    # https://github.com/apache/doris/issues/3450
    advice = said(DORIS.messages, "failed to initialize storage reader. tablet=11.22.ab-cd, res=-702")
    assert "restart that BE" in advice


def test_a_stream_load_is_sent_on_to_the_address_of_a_container() -> None:
    # https://github.com/dataease/dataease/issues/1135
    error = "curl: (28) Failed to connect to 172.19.0.9 port 8040 after 21032 ms: Timed out"
    assert "outside its network" in said(DORIS.messages, error)


def test_java_refuses_an_option_and_the_fe_writes_no_log() -> None:
    # https://github.com/dataease/dataease/issues/1134
    down = first_fe("connection refused", alive=False)
    down = replace(down, figures=tuple(one for one in down.figures or () if "fe1" not in one.name))
    for state in (down, replace(down, frontends=None)):
        assert "JAVA_OPTS" in fe_hint(state)
    assert "JAVA_OPTS" in said(DORIS.messages, "Invalid -Xlog option '-Xlog:gc*:/log/gc:time', see error log")
