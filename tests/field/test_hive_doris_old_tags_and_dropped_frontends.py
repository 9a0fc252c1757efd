"""Partitions that are not made, memory that is not given back, and FEs that stumble over members dropped long ago."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.doris import state as doris
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import DatabaseLoad, DatabaseSession, Process
from tests.field.test_hive_doris_before_an_alarm import WELL, looks
from tests.field.test_hive_doris_sound_disks_and_other_clients import said
from tests.field.test_hive_scripts_and_plans import said as advised
from tests.support.hive.queries import BAD
from tests.support.hive.states import HEALTHY, M1
from tests.unit.components.hive.advisor import test_rules

GIB = 1 << 30
NO_ROLE = "2025-01-06 10:00:00,000 ERROR (stateListener|29) [Env.transferToMaster():17] failed to transfer to master.\n"
OLD_ADDRESS = "com.sleepycat.je.rep.UnknownMasterException: Could not determine master from helpers\n"
ITSELF = "com.sleepycat.je.rep.MasterStateException: (JE 18.3.12) Cannot remove an active master\n"
REMOVES = (
    "\tat org.apache.doris.ha.BDBHA.removeDroppedMember(BDBHA.java:256)\n"
    "\tat org.apache.doris.catalog.Env.removeDroppedFrontends(Env.java:3184)\n"
)


def test_the_folders_of_an_external_table_were_never_added() -> None:
    # https://github.com/rcongiu/Hive-JSON-Serde/issues/38
    assert "MSCK REPAIR" in advised("SELECT count(*) FROM lost WHERE dt = '2026-01-03'")


def test_a_join_without_a_key_pairs_all_rows() -> None:
    # https://blog.csdn.net/weixin_39574140/article/details/111555307
    assert "CROSS_PRODUCT" in repr(test_rules.advised(BAD["CROSS_PRODUCT"]))


def test_filters_on_partitions_are_slow_in_the_database() -> None:
    # https://github.com/apache/hive/pull/3714
    sql = "select PARTITIONS.PART_ID from PARTITIONS inner join PARTITION_KEY_VALS FILTER0"
    one = DatabaseSession(pid=7, user="hive", address="10.0.0.1", elapsed_s=25, is_idle=False, sql=sql)
    assert "EXPLAIN" in looks(
        replace(
            HEALTHY, database_load=DatabaseLoad(connections=60, most_connections=151, long_running=14, longest=(one,))
        )
    )


def test_a_client_connects_anew_after_each_error() -> None:
    # https://github.com/apache/drill/pull/543
    process = Process(name=M1, pid=7, connections=700, clients={"10.0.0.7": 690, "10.0.0.8": 10})
    assert "leaks" in looks(replace(HEALTHY, processes=(process,)))


@pytest.mark.parametrize("error", ["JDOFatalInternalException", "JDOFatalUserException"])
def test_a_client_tries_to_be_its_own_metastore(error: str) -> None:
    # https://github.com/hbutani/SQLWindowing/issues/1
    text = (
        f"FAILED: Error in metadata: javax.jdo.{error}: Unexpected exception caught.\n"
        "\tat org.datanucleus.OMFContext.<init>(OMFContext.java:156)\n"
        "FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.DDLTask"
    )
    assert "hive.metastore.uris" in said(HIVE.messages, text).splitlines()[0]


def test_a_frontend_keeps_the_ids_of_all_its_sessions() -> None:
    # https://github.com/apache/doris/issues/67198
    advice = said(DORIS.messages, "java.lang.OutOfMemoryError: Java heap space")
    assert "jmap -histo" in advice
    assert "leak" in advice


def test_new_partitions_ask_for_the_tags_of_before() -> None:
    # https://github.com/apache/doris/issues/10387
    advice = said(DORIS.messages, "Failed to find enough host with storage medium and tag in all backends. need: 3")
    assert advice.index("dynamic_partition.replication_allocation") < advice.index("lower `replication_num`")


@pytest.mark.parametrize(("used", "limit"), [(15, 16), (40, 60)])
def test_loads_of_json_leak_the_memory_of_a_backend(used: int, limit: int) -> None:
    # https://github.com/apache/doris/issues/4962
    names = [be.instance or "" for be in WELL.backends or ()]
    memory = tuple(
        doris.Memory(name=name, used_bytes=(5 if n else used) * GIB, limit_bytes=limit * GIB)
        for n, name in enumerate(names)
    )
    assert "leak" in looks(replace(WELL, memory=memory))


@pytest.mark.parametrize("error", [OLD_ADDRESS, ITSELF])
def test_a_new_master_fails_on_frontends_that_were_dropped(error: str) -> None:
    # https://github.com/apache/doris/pull/46446, https://github.com/apache/doris/pull/37987
    advice = said(DORIS.messages, NO_ROLE + error + REMOVES).splitlines()[0]
    assert "fault in Doris" in advice
    assert "old address" in advice


def test_a_master_that_is_not_found_is_no_fault_of_doris() -> None:
    assert "dropped" not in said(DORIS.messages, NO_ROLE + OLD_ADDRESS)


def test_dynamic_partitions_are_not_made_for_the_past() -> None:
    # https://github.com/dataease/dataease/issues/17747
    advice = said(DORIS.messages, "Reason: no partition for this tuple. tuple=2020-01-01")
    assert "create_history_partition" in advice
    assert "drops" in advice
