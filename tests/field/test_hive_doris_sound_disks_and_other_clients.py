"""Sound disks that count as broken, clients with settings of their own, and servers that do not end when told to."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.logs.matcher import LogRules, explain
from tests.field.test_hive_doris_before_an_alarm import WELL, looks
from tests.field.test_hive_scripts_and_plans import DAY
from tests.field.test_hive_scripts_and_plans import said as advised
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import HEALTHY, M1, M2, changed

TIMED_OUT = "hms:9083: java.net.SocketTimeoutException: Read timed out"


def said(known: LogRules | None, text: str) -> str:
    assert known
    return "\n".join(f"{one.means}: {one.advice}" for one, _, _ in explain(text.splitlines(), known))


def timed_out(call: str) -> str:
    return (
        f"io.trino.spi.TrinoException: {TIMED_OUT}\n"
        "\tat io.trino.plugin.hive.HiveMetadata.run(HiveMetadata.java:1)\n"
        f"Caused by: org.apache.thrift.transport.TTransportException: {TIMED_OUT}\n"
        f"\tat io.trino.hive.thrift.metastore.ThriftHiveMetastore$Client.{call}(ThriftHiveMetastore.java:1)"
    )


@pytest.mark.parametrize("call", ["recvGetTableMeta", "recv_get_table_meta", "recv_get_all_tables", "recvGetAllTables"])
def test_a_list_of_very_many_tables_times_out(call: str) -> None:
    # https://github.com/trinodb/trino/issues/24164
    assert "very many tables" in said(HIVE.messages, timed_out(call)).splitlines()[0]


@pytest.mark.parametrize("call", ["recv_get_table", "getTableStatistics", "recv_alter_table"])
def test_trino_and_presto_have_their_own_time_limit(call: str) -> None:
    # https://github.com/kube-reporting/metering-operator/pull/532
    advice = said(HIVE.messages, timed_out(call))
    assert "`hive.metastore-timeout`" in advice
    assert "very many tables" not in advice


def test_a_day_in_the_on_of_a_left_join_skips_no_partition() -> None:
    # https://e-com-net.com/article/1283426733655080960.htm
    assert "put it in WHERE" in advised(f"SELECT e.id FROM ev e LEFT JOIN orders o ON e.id = o.id AND e.{DAY}")


def test_a_search_of_all_tables_slows_the_database() -> None:
    # https://github.com/apache/hive/pull/5793
    assert "waits for its database" in looks(changed(HEALTHY, M1, M2, canary_ms=900))


def test_a_server_without_its_znode_may_never_end() -> None:
    # https://github.com/apache/hive/pull/1932
    assert HEALTHY.discovery
    state = replace(HEALTHY, discovery=replace(HEALTHY.discovery, znodes=HEALTHY.discovery.znodes[:1]))
    assert "may never end" in (result(state, "HIVE_SERVER_UNREGISTERED").hint or "")


def test_an_offline_disk_may_be_sound() -> None:
    # https://github.com/apache/doris/issues/30120
    first, *others = WELL.disks or ()
    found = result(replace(WELL, disks=(replace(first, online=False), *others)), "DORIS_DISK")
    assert "Too many open files" in (found.hint or "")
    assert "lost" not in found.summary
    assert "Too many open files" in said(DORIS.messages, "a broken disk is found /data/1")
    assert "as broken" in said(DORIS.messages, "[IO_ERROR]failed to open /data/1/.testfile: Too many open files")


def test_a_load_is_given_to_a_dead_backend() -> None:
    # https://github.com/apache/doris/issues/7783
    advice = said(DORIS.messages, "errCode = 2, detailMessage = No backend alive.")
    assert "DORIS_BE_DOWN" in advice
    assert "shares its host" in advice


@pytest.mark.parametrize(
    "line",
    [
        "ERROR 1045 (28000): Access denied for user 'default_cluster:root@172.19.0.9' (using password: NO)",
        "[Warn] [Entrypoint]: BE failed registered to FE!",
    ],
)
def test_a_start_script_lacks_the_password_that_was_set_since(line: str) -> None:
    # https://github.com/dataease/dataease/issues/5411
    advice = said(DORIS.messages, line)
    assert "script" in advice
    assert "password" in advice


def test_a_wrong_password_is_not_a_missing_one() -> None:
    assert "script" not in said(DORIS.messages, "Access denied for user 'ana@10.0.0.1' (using password: YES)")


def test_a_backend_does_not_start_with_a_low_limit_of_files() -> None:
    # https://github.com/apache/doris/issues/19263
    assert "ulimit -n" in said(DORIS.messages, "fail to open StorageEngine, res=file descriptors limit is too small")


def test_a_host_has_no_file_handles_left() -> None:
    # https://github.com/apache/doris/issues/62392
    assert "fs.file-max" in said(DORIS.messages, "[IO_ERROR]failed to open /d/0.dat: Too many open files in system")
