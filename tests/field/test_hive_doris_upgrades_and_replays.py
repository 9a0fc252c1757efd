"""Hive and Doris after an upgrade or a restart: drivers, schemas, compactions at work, journals."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.client.metastore import thrift_types
from bdops.components.hive.collect import parse
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.facts import cluster
from bdops.components.hive.gates.restart import gate_facts
from bdops.components.hive.state import HiveState
from bdops.core.gate import Permission
from bdops.logs.matcher import entries_since_start, explain, most_severe
from bdops.plugin.component import Component
from tests.field.test_reports_hive_doris import OLAP, result
from tests.support.hive.queries import BAD
from tests.support.hive.states import HEALTHY, M1, M2, S3, changed, failing
from tests.unit.components.hive.advisor.test_rules import advised

NO_ROOM_FOR_LOCKS = "java.sql.SQLException: The total number of locks exceeds the lock table size"
TABLES_EXIST = 'Error: ERROR: relation "BUCKETING_COLS" already exists (state=42P07,code=0)'
RETRY = "ERROR [pool-6-thread-9] metastore.RetryingHMSHandler: Retrying HMSHandler after 2000 ms (attempt 1 of 10)"


def advice_for(component: Component[Any], text: str) -> str:
    assert component.messages
    return "\n".join(trouble.advice for trouble, _, _ in explain(text.split("\n"), component.messages))


@pytest.mark.parametrize(
    ("text", "said"),
    [
        # http://zijiebao.com/jishu/620273.html
        (NO_ROOM_FOR_LOCKS, "innodb_buffer_pool_size"),
        # https://github.com/IBM/docker-hive/issues/27
        ("Caused by: org.postgresql.util.PSQLException: ERROR: column am.amcanorder does not exist", "JDBC driver"),
        # https://github.com/stackabletech/hive-operator/issues/538. The lines are schematool's usual ones.
        (f"HiveMetaException: Metastore schema version is not compatible.\n{TABLES_EXIST}", "-upgradeSchema"),
        # https://github.com/thiagodiogo/presto-on-kubernetes/issues/1
        (f"{TABLES_EXIST}\njava.lang.IllegalArgumentException: java.net.UnknownHostException: nn.presto", "getent"),
        # https://github.com/trinodb/trino/issues/18111. The report begins at the second line.
        (f"{RETRY} with error: javax.jdo.JDOObjectNotFoundException: No such database row\nFailedObject:5", "dropped"),
        # Others of these families.
        ("PSQLException: The authentication type 10 is not supported.", "JDBC driver"),
        ("SQLNonTransientConnectionException: Public Key Retrieval is not allowed", "TLS"),
        ('PSQLException: FATAL: no pg_hba.conf entry for host "10.0.0.7", user "hive"', "pg_hba.conf"),
        ("SQLException: Host 'h' is blocked because of many connection errors", "flush-hosts"),
        ("PacketTooBigException: Packet for query is too large (5 > 4)", "max_allowed_packet"),
        ("SQLException: Cannot execute statement: impossible to write to binary log since BINLOG_FORMAT", "ROW"),
        ("PSQLException: ERROR: out of shared memory", "max_locks_per_transaction"),
        ("Error: Table 'CTLGS' already exists (state=42S01,code=1050)", "Drop no"),
        ("HiveMetaException: Upgrade FAILED! Metastore state would be inconsistent !!", "half"),
        ("HiveMetaException: Multiple versions were found in metastore.", "VERSION"),
    ],
)
def test_a_log_of_hive_leads_to_the_cause(text: str, said: str) -> None:
    assert said in advice_for(HIVE, text)


def test_statements_that_fail_in_the_database_get_the_same_advice() -> None:
    assert "innodb_buffer_pool_size" in (result(failing(NO_ROOM_FOR_LOCKS), "HIVE_QUERIES_FAILING").hint or "")


def test_an_unknown_error_at_the_end_of_a_long_line_is_not_cut_off() -> None:
    assert HIVE.messages
    found = most_severe(
        entries_since_start([f"{RETRY} with error: javax.jdo.JDOFatalException: the moon is in the way"], HIVE.messages)
    )
    assert found
    assert found[0].shown.startswith("ERROR")
    assert found[0].shown.endswith("JDOFatalException: the moon is in the way")


def test_a_join_of_every_row_with_every_other() -> None:
    # https://whosebug.com/index.php/question/3945768. The recorded plan of another such join stands in.
    assert "CROSS_PRODUCT" in repr(advised(BAD["CROSS_PRODUCT"]))


SHARED = changed(HEALTHY, S3, names=("node1:10000",))


def compacting(state: HiveState, worker: str | None, how: str = "working") -> HiveState:
    told = thrift_types().ShowCompactResponseElement(
        id=5, dbname="shop", tablename="orders", state=how, workerid=worker
    )
    return replace(state, compactions=parse.compactions([told]))


@pytest.mark.parametrize("worker", ["node1.example.com-61", "an-alias-61", None])
def test_a_metastore_waits_for_a_compaction_that_its_start_would_hand_out_again(worker: str | None) -> None:
    # https://github.com/apache/hive/pull/6068
    [found] = gate_facts(compacting(SHARED, worker)).obstacles
    assert (found.rule, found.verdict, found.instances) == ("HIVE_COMPACTING", Permission.WAIT, {M1})
    assert found.object == "shop.orders"
    assert found.acceptable


@pytest.mark.parametrize(
    "state",
    [
        compacting(HEALTHY, "node3-61"),
        compacting(SHARED, "node4.example.com-61"),
        compacting(SHARED, "node1-61", "ready for cleaning"),
        compacting(changed(HEALTHY, S3, names=("node2:10000",)), "node2-61"),
        compacting(changed(SHARED, S3, settings={cluster.WORKERS: "0"}), None),
        compacting(changed(SHARED, M1, M2, settings={cluster.WORKERS_IN: "metastore"}), "node1-61"),
    ],
)
def test_other_compactions_hold_no_metastore_up(state: HiveState) -> None:
    assert gate_facts(state).obstacles == ()


def test_unread_compactions_hold_up_only_a_metastore_beside_workers() -> None:
    [found] = gate_facts(replace(SHARED, compactions=None)).obstacles
    assert (found.rule, found.verdict, found.instances) == ("HIVE_COMPACTING", Permission.UNKNOWN, {M1})
    assert gate_facts(replace(HEALTHY, compactions=None)).obstacles == ()


def test_a_dropped_frontend_has_made_itself_master() -> None:
    # https://github.com/apache/doris/issues/3545
    first, *others = OLAP.servers or ()
    servers = (replace(first, follows="127.0.0.1:9011"), *others)
    state = replace(OLAP, servers=servers, frontends=(OLAP.frontends or ())[1:])
    assert "delete tablets" in (result(state, "DORIS_FE_QUORUM").hint or "")


@pytest.mark.parametrize(
    ("text", "said"),
    [
        # https://github.com/apache/doris/issues/27854
        ("detailMessage = tablet 3027199 alive replica num 0 < quorum replica num 1", "LstFailedVersion"),
        # https://github.com/apache/doris/issues/4673
        (
            "ERROR (stateListener|67) [EditLog.loadJournal():804] Operation Type 29\nNullPointerException",
            "Copy",
        ),
        # As newer versions write it.
        ("ERROR (replayer|87) [EditLog.loadJournal():1231] replay Operation Type 15, log id: 77", "Copy"),
    ],
)
def test_a_log_of_doris_leads_to_the_cause(text: str, said: str) -> None:
    assert said in advice_for(DORIS, text)
