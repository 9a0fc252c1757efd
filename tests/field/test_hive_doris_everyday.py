"""Everyday troubles of Hive and Doris: first starts, clients, cleaning, backends that are only half there."""

from __future__ import annotations

import json
from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.state import Database, DorisState, Repair, Spread
from bdops.components.doris.views.lists import remains
from bdops.components.hive.advisor import reports
from bdops.components.hive.client.metastore import thrift_types
from bdops.components.hive.collect import parse
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import DatabaseState, HiveState
from bdops.logs.matcher import entries_since_start, explain, most_severe
from bdops.plugin.component import Component
from tests.field.test_reports_hive_doris import ms_ago, reported, result, with_backend
from tests.support.hive.queries import BAD, MORE_BAD
from tests.support.hive.states import HEALTHY, M1, M2, S4, changed, failing
from tests.unit.components.doris.test_doris_gates import against
from tests.unit.components.hive.advisor.test_rules import advised

DAY = 24 * 60
NO_PROXY = "AuthorizationException: User: hive is not allowed to impersonate ann"
LOGS = [
    # https://github.com/iflytek/datasophon/issues/135
    (HIVE, "Caused by: MetaException(message:Version information not found in metastore. )", "-initSchema"),
    # https://github.com/mattshma/bigdata/issues/84
    (HIVE, "TApplicationException: Required field 'client_protocol' is unset!", "Spark"),
    # https://github.com/dbeaver/dbeaver/issues/18850
    (HIVE, "org.apache.thrift.transport.TTransportException: Invalid status 21", "ssl=true"),
    # https://github.com/apache/iceberg/issues/791
    (HIVE, "Caused by: org.apache.thrift.TApplicationException: Internal error processing lock", "HIVE_LOCKS"),
    # https://github.com/apache/doris/issues/10909
    (DORIS, "15605 have no queryable replicas. err: 15606's backend 10002 does not exist or not alive", "Start"),
    # https://github.com/apache/doris/issues/1362
    (DORIS, "bdb recoveryTracker should overlap or follow on disk last VLSN of 99,937,900", "--helper"),
    # Others of these families.
    (HIVE, "TTransportException: Invalid status 72", "transportMode=http"),
    (HIVE, "TTransportException: Invalid status -128", "noSasl"),
    (HIVE, "TApplicationException: Invalid method name: 'get_table'", "version"),
    (HIVE, "TApplicationException: Internal error processing get_table_req", "own log"),
    (HIVE, "ZooKeeperHiveClientException: Unable to read HiveServer2 configs from ZooKeeper", "zooKeeperNamespace"),
    (HIVE, "GSSException: No valid credentials provided (Mechanism level: Failed to find any Kerberos tgt)", "klist"),
    (HIVE, NO_PROXY, "hadoop.proxyuser"),
    (HIVE, "The dir: /tmp/hive on HDFS should be writable. Current permissions are: rwxr-xr-x", "733"),
    (HIVE, "ERROR XSDB6: Another instance of Derby may have already booted the database", "hive-site.xml"),
    (HIVE, 'The specified datastore driver ("org.postgresql.Driver") was not found in the CLASSPATH.', "jar"),
    (HIVE, "java.lang.NoSuchMethodError: com.google.common.base.Preconditions.checkArgument(Z)V", "Guava"),
    (HIVE, "java.lang.RuntimeException: Error initializing notification event poll", "hadoop.proxyuser"),
    (HIVE, "HiveException: Number of dynamic partitions created is 1793, which is more than 1000", "SELECT"),
    (HIVE, "Number of partitions scanned (=9000) on table 't' exceeds limit (=5000).", "filter"),
    (HIVE, "org.apache.hadoop.hive.ql.exec.mapjoin.MapJoinMemoryExhaustionError", "ANALYZE"),
    (HIVE, "Container [pid=1] is running 81920B beyond the 'PHYSICAL' memory limit.", "hive.tez.container.size"),
    (HIVE, "Maximum allowed number of open transactions has been reached.", "SHOW TRANSACTIONS"),
    (HIVE, "Aborting [txnid:3,3] due to a write conflict on shop/t committed by [txnid:2,3]", "again"),
    (HIVE, "HiveSQLException: The background threadpool cannot accept new task for execution", "hive queries"),
    (HIVE, "org.apache.tez.dag.api.SessionNotRunning: TezSession has already shutdown.", "yarn logs"),
    (DORIS, "Disable swap memory before starting be", "swapoff"),
    (DORIS, "*** Query id: 66dcfbe890a240d8-b45c17c9fa19c124 ***", "fe.audit.log"),
    (DORIS, "Doris BE server did not start correctly, exiting\n*** Query id: 0-0 ***", "ss -ltnp"),
    (DORIS, "Failed to find enough backend, please check the replication num", "storage_medium"),
    (DORIS, "There is no scanNode Backend available.[10227: in black list(timeout)]", "brpc_port"),
    (DORIS, "tablet 100 alive replica num 1 < load required replica num 2", "DORIS_BE_DOWN"),
    (DORIS, "[E1011]The server is overcrowded", "brpc_socket_max_unwritten_bytes"),
    (DORIS, "[E-238]too many segments in rowset", "buckets"),
    (DORIS, "Reason: no partition for this tuple. tuple=", "SHOW DYNAMIC PARTITION TABLES"),
    (DORIS, "[DATA_QUALITY_ERROR]too many filtered rows", "ErrorURL"),
    (DORIS, "Failed to create partition[p1]. Timeout:10 seconds.", "be.INFO"),
]


@pytest.mark.parametrize(("component", "text", "said"), LOGS)
def test_a_message_leads_to_the_cause(component: Component[Any], text: str, said: str) -> None:
    assert component.messages
    [(trouble, _, _)] = explain(text.splitlines(), component.messages)
    assert said in trouble.advice


def test_an_unknown_exception_that_was_pasted_alone_is_not_taken_for_a_killed_server() -> None:
    assert HIVE.messages
    found = most_severe(
        entries_since_start(
            ["java.lang.RuntimeException: odd", "\tat a.B.c", "Caused by: a.OddError: deep"], HIVE.messages
        )
    )
    assert found
    assert "deep" in found[0].shown


def test_checks_give_the_advice_of_an_error_that_they_know() -> None:
    too_many = failing("HiveException: Number of dynamic partitions created is 1793, which is more than 1000")
    assert "hive.exec.max.dynamic.partitions" in (result(too_many, "HIVE_QUERIES_FAILING").hint or "")
    refused = changed(HEALTHY, S4, failure="error", error=NO_PROXY)
    assert "hadoop.proxyuser" in (result(refused, "HIVE_SERVER_DOWN").hint or "")


def test_a_database_without_tables_is_why_no_metastore_starts() -> None:
    # https://github.com/iflytek/datasophon/issues/135
    empty = replace(HEALTHY, database=DatabaseState(where="db:5432/metastore"))
    found = result(changed(empty, M1, M2, failure="refused"), "HIVE_DATABASE")
    assert found.severity is Severity.CRITICAL
    assert "-initSchema" in (found.hint or "")
    assert result(empty, "HIVE_DATABASE").severity is Severity.OK


def compacted(*entries: tuple[str, int | None]) -> HiveState:
    """One table's compactions, the oldest first: their state, and how many minutes ago they began."""
    told = [
        thrift_types().ShowCompactResponseElement(
            id=n, dbname="shop", tablename="t", state=state, start=ago and ms_ago(ago)
        )
        for n, (state, ago) in enumerate(entries, 1)
    ]
    return replace(HEALTHY, compactions=parse.compactions(told))


def test_compactions_that_are_never_cleaned_up_after() -> None:
    # https://github.com/apache/hive/pull/3080
    found = result(compacted(("ready for cleaning", 6 * DAY), ("ready for cleaning", 5)), "HIVE_CLEANING_AGE")
    assert found.severity is Severity.WARNING
    assert "cleaner" in (found.hint or "")
    lately = compacted(("succeeded", 6 * DAY), ("ready for cleaning", 5))
    assert result(lately, "HIVE_CLEANING_AGE").severity is Severity.OK
    assert result(compacted(("ready for cleaning", None)), "HIVE_CLEANING_AGE").severity is Severity.UNKNOWN


def test_a_compaction_that_does_not_end() -> None:
    assert result(compacted(("working", 2 * DAY)), "HIVE_COMPACTION_AGE").severity is Severity.WARNING
    assert result(compacted(("working", 90)), "HIVE_COMPACTION_AGE").severity is Severity.OK


@pytest.mark.parametrize(
    ("text", "said"),
    [
        # https://qnetconfluence.cms.gov/display/DATA/Performance+Impacting+Hive+Functions
        (MORE_BAD["SORT_OF_ALL"], "one task sorts"),
        # https://qubole.zendesk.com/hc/en-us/articles/214885263-HIVE-Dynamic-Partitioning-tips
        (BAD["SMALL_FILES"], "whoever fills the table"),
    ],
)
def test_a_slow_query_is_explained(text: str, said: str) -> None:
    assert any(said in line for line, _ in reports.lines(advised(text)))


def test_a_decommission_that_finds_no_place_though_backends_have_room() -> None:
    # https://github.com/apache/doris/issues/4104
    state = replace(
        with_backend("", draining=True),
        databases=(Database(id=1, name="shop", tablets=9, counts={"ReplicaRelocating": 1}),),
        repairs=(Repair(tablet=7, state="PENDING", error="unable to find dest path for new replica"),),
    )
    hint = result(state, "DORIS_DRAIN_STUCK").hint or ""
    assert "SHOW TABLET 7" in hint
    assert "miss versions" in hint


def cluster(status: str, replicas: int = 3) -> DorisState:
    return replace(with_backend(status), spreads=(Spread(table="shop.t", replicas=replicas),))


def test_no_other_backend_may_stop_while_one_does_not_report() -> None:
    state = cluster(reported("N/A"))
    assert against(state, "be2") == "unknown BE_UNREPORTED"
    assert against(state, "be2", "DORIS_BE_UNREPORTED").startswith("ok")
    assert against(state, "be1") == against(state, "fe1") == "ok"
    assert against(cluster(reported("2026-12-26 03:01:30")), "be2") == "ok"


NO_QUERIES, NO_LOADS = (json.dumps({key: True}) for key in ("isQueryDisabled", "isLoadDisabled"))


@pytest.mark.parametrize(
    ("status", "replicas", "host", "answer"),
    [
        (NO_QUERIES, 3, "be2", "ok"),
        (NO_QUERIES, 2, "be2", "refuse LAST_REPLICA WRITE_MAJORITY"),
        (NO_QUERIES, 1, "be1", "refuse LAST_REPLICA"),
        (NO_LOADS, 3, "be2", "refuse WRITE_MAJORITY"),
        (NO_LOADS, 3, "be1", "ok"),
        ('{"isQueryDisabled":false,"isLoadDisabled":false}', 3, "be2", "ok"),
    ],
)
def test_a_backend_counts_only_for_the_work_that_it_takes(status: str, replicas: int, host: str, answer: str) -> None:
    assert against(cluster(status, replicas), host) == answer


@pytest.mark.parametrize(("status", "key"), [(NO_QUERIES, "disable_query"), (NO_LOADS, "disable_load")])
def test_a_backend_that_was_left_switched_off_is_named(status: str, key: str) -> None:
    assert [one.object for one in result(cluster(status), "DORIS_SETTINGS_LEFT").objects] == [key]
    [row] = remains(cluster(status)).tables[0].rows
    assert f'MODIFY BACKEND "be1:9050" SET ("{key}" = "false")' in row["remedy"]
