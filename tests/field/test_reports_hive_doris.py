"""Troubles of Hive and Doris that operators reported in public, and what bdops says of them."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult, Severity
from bdops.collect.state_file import load_state
from bdops.components.doris.collect import parse as doris_parse
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.state import DorisState
from bdops.components.hive.advisor.advise import analyze
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.client.metastore import thrift_types
from bdops.components.hive.client.server import Answer
from bdops.components.hive.collect import parse
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.facts import cluster
from bdops.components.hive.state import HiveState, Query
from bdops.logs.matcher import explain
from bdops.plugin.component import Component
from tests.support.hive import recorded
from tests.support.hive.queries import BAD
from tests.support.hive.states import HEALTHY, M1, M2, NOW, S3, S4, changed

OLAP: DorisState = load_state(
    Path(__file__).parents[1] / "unit/components/doris/data/backend_down.json", {"doris": DorisState}
)
NO_LOCK = "FAILED: Error in acquiring locks: Locks on the underlying objects cannot be acquired. retry after some time"
LOGS = [
    # http://qna.dwh4u.com/index.php?qa=11770
    (HIVE, f"ERROR ql.Driver: {NO_LOCK}", "SHOW LOCKS"),
    # https://github.com/apache/iceberg/issues/2301
    (HIVE, "CommitFailedException: Timed out after 181159 ms waiting for lock on shop.t", "HIVE_LOCKS"),
    # https://community.mapr.com/community/exchange/blog/2017/06/19/handling-hive-metastore-db-table-version-inconsistency-when-hive-client-uses-embedded-metastore
    (HIVE, "Hive Schema version 2.1.0 does not match metastore's schema version 1.2.0", "old client"),
    (HIVE, "Version information found in metastore differs 2.1.0 from expected schema version 1.2.0", "metastore.uris"),
    # https://github.com/prestodb/presto/issues/14749
    (HIVE, "java.lang.OutOfMemoryError: GC overhead limit exceeded", "limit.partition.request"),
    # Others of that family: something that a metastore needs has run out.
    (HIVE, "java.lang.OutOfMemoryError: unable to create new native thread", "TasksMax"),
    (HIVE, "HikariPool-1 - Connection is not available, request timed out after 30000ms.", "maxPoolSize"),
    (HIVE, "PSQLException: FATAL: sorry, too many clients already", "max_connections"),
    # https://github.com/apache/doris/issues/11071
    (DORIS, "Clock delta: 28667 ms. between Feeder: a and this Replica exceeds max permissible delta: 5000", "clocks"),
]


@pytest.mark.parametrize(("component", "text", "said"), LOGS)
def test_a_log_leads_to_the_cause(component: Component[Any], text: str, said: str) -> None:
    assert component.messages
    [(trouble, _, _)] = explain([text], component.messages)
    assert said in trouble.advice


def result(state: HiveState | DorisState, code: str) -> CheckResult:
    checks = (HIVE if isinstance(state, HiveState) else DORIS).checks
    return next(r for r in run_checks(checks, state, component=state.component) if r.code == code)


def ms_ago(minutes: int) -> int:
    return round((NOW - timedelta(minutes=minutes)).timestamp() * 1000)


def locked(*locks: dict[str, Any]) -> CheckResult:
    usual = {"dbname": "shop", "tablename": "t", "state": 1, "type": 3, "user": "etl", "hostname": "job7"}
    told = [thrift_types().ShowLocksResponseElement(**{**usual, "lockid": n, **one}) for n, one in enumerate(locks, 1)]
    return result(replace(HEALTHY, locks=parse.locks(told)), "HIVE_LOCKS")


def test_a_statement_that_got_no_lock_is_told_though_the_metastore_has_none() -> None:
    # http://qna.dwh4u.com/index.php?qa=11770: the lock was left in ZooKeeper.
    failed = Query(id="q", state="ERROR", sql="DROP TABLE shop.t", error=NO_LOCK, ended_at=NOW)
    found = result(changed(HEALTHY, S4, history=(failed,)), "HIVE_LOCKS")
    assert found.severity is Severity.WARNING
    assert "DROP TABLE shop.t" in found.summary
    assert "SHOW LOCKS" in (found.hint or "")
    old = replace(failed, ended_at=NOW - timedelta(hours=1))
    assert result(changed(HEALTHY, S4, history=(old,)), "HIVE_LOCKS").severity is Severity.OK


def test_the_lock_of_a_killed_writer_is_named_with_what_should_have_ended_it() -> None:
    # https://github.com/apache/iceberg/issues/2301
    found = locked({"lastheartbeat": ms_ago(600), "acquiredat": ms_ago(600)})
    assert found.severity is Severity.CRITICAL
    assert "etl on job7" in found.summary
    assert "hive.compactor.initiator.on" in (found.hint or "")


def test_a_long_lock_is_a_trouble_only_while_another_waits_for_it() -> None:
    reads = {"type": 1, "txnid": 9, "lastheartbeat": 0, "acquiredat": ms_ago(30)}
    waits = {"state": 2, "txnid": 10, "blockedByExtId": 1}
    assert locked(reads).severity is Severity.OK
    assert locked({**reads, "acquiredat": ms_ago(1)}, waits).severity is Severity.OK
    [finding] = locked(reads, waits, reads, {**waits, "blockedByExtId": 2}).objects
    assert "transaction 9" in finding.detail
    assert "keeps 2 others waiting" in finding.detail


def test_locks_that_were_not_read_are_not_none() -> None:
    assert result(replace(HEALTHY, locks=None), "HIVE_LOCKS").severity is Severity.UNKNOWN


def test_compaction_that_was_never_turned_on() -> None:
    # https://github.com/bloomberg/chef-bach/issues/730
    state = changed(HEALTHY, M1, M2, conf={cluster.INITIATOR: "false", cluster.WORKERS: "0"})
    found = result(state, "HIVE_COMPACTOR")
    assert [one.object for one in found.objects] == ["initiator", "workers"]
    assert cluster.INITIATOR in (found.hint or "")


def test_a_server_that_hangs_names_the_statement_that_it_compiles() -> None:
    # https://github.com/ExpediaGroup/waggle-dance/issues/126
    wide = Query(id="q1", state="RUNNING", stage="compiling", user="ann", sql="SELECT * FROM wide", elapsed_s=900)
    state = changed(HEALTHY, S3, queries=(wide,), failure="silent")
    found = result(state, "HIVE_SERVER_DOWN")
    assert "SELECT * FROM wide" in found.summary
    assert "partitions" in (found.hint or "")
    assert "wide" not in result(changed(state, M1, failure="silent"), "HIVE_SERVER_DOWN").summary


class Joined(recorded.Recorded):
    """The recorded LEFT JOIN as another kind of join, in which `user_id` has one frequent value."""

    def __init__(self, join: str, *, frequent_is_null: bool) -> None:
        super().__init__(json.loads(json.dumps(recorded.load()).replace("LEFT JOIN", join)))
        self.frequent_is_null = frequent_is_null

    def run(self, sql: str, conf: Mapping[str, str], *, log: bool = False, most_rows: int | None = None) -> Answer:
        like = re.sub(r"orders`? `?b`?(?= WHERE)", lambda m: m[0].replace("b", "a"), sql)
        like = re.sub(r"( AND \S+ IS NOT NULL)? GROUP BY `?(user_)?id`?", " GROUP BY `user_id`", like)
        answer = super().run(like, conf, log=log, most_rows=most_rows)
        if not sql.startswith("SELECT max(n)"):
            return answer
        is_even = "user_id" not in sql or (self.frequent_is_null and "IS NOT NULL" in sql)
        return replace(answer, rows=((5 if is_even else 200_000, 300_000, 60_000),))


@pytest.mark.parametrize(
    ("join", "frequent_is_null", "is_skewed"),
    [("JOIN", False, True), ("JOIN", True, False), ("FULL JOIN", True, True), ("RIGHT JOIN", True, False)],
)
def test_a_frequent_key_is_found_in_each_kind_of_join(join: str, frequent_is_null: bool, is_skewed: bool) -> None:
    # http://dmtolpeko.com/2014/10/07/reduce-99-or-skewed-joins-in-hive/
    statement = Statement(name="q", text=BAD["SKEWED_KEY"].replace("LEFT JOIN", join), database="shop")
    found = analyze(Joined(join, frequent_is_null=frequent_is_null), statement, prove_within_bytes=1 << 30)
    assert found
    assert [tip.problem.rule for tip in found.tips if tip.stands] == ["SKEWED_KEY"] * is_skewed


def with_backend(status: str, **fields: Any) -> DorisState:
    row = {"Host": "be1", "HeartbeatPort": "9050", "BackendId": "10001", "Alive": "true", "TabletNum": "37"}
    row |= {"SystemDecommissioned": "false", "LastStartTime": "2026-12-25 03:00:00", "Status": status}
    backend = doris_parse.backend(row, lambda *_: "prod/doris/be1/be", OLAP.taken_at.tzinfo)
    others = tuple(replace(be, alive=True, draining=False, fullest_percent=40) for be in (OLAP.backends or ())[1:])
    servers = tuple(replace(s, answers=True, error=None, settings={}) for s in OLAP.servers or ())
    backends = (replace(backend, **fields), *others)
    return replace(OLAP, backends=backends, servers=servers, databases=(), repairs=(), disks=())


def reported(at: str) -> str:
    return json.dumps({"lastSuccessReportTabletsTime": at})


@pytest.mark.parametrize("at", ["N/A", "2026-12-26 01:00:00"])
def test_a_backend_that_is_alive_and_does_not_report(at: str) -> None:
    # https://github.com/apache/doris/issues/46774
    found = result(with_backend(reported(at)), "DORIS_BE_DOWN")
    assert found.severity is Severity.WARNING
    assert "rpc_port" in (found.hint or "")


@pytest.mark.parametrize(
    ("status", "fields"),
    [
        ("", {}),
        (reported("2026-12-26 03:01:30"), {}),
        (reported("N/A"), {"started_at": OLAP.taken_at}),
        (reported("N/A"), {"shares_storage": True}),
    ],
)
def test_no_report_is_missed_where_none_is_due(status: str, fields: dict[str, Any]) -> None:
    assert result(with_backend(status, **fields), "DORIS_BE_DOWN").severity is Severity.OK


def test_a_decommission_that_waits_for_dropped_tables() -> None:
    # https://github.com/apache/doris/issues/2829
    [finding] = result(with_backend("", draining=True), "DORIS_DRAIN_STUCK").objects
    assert "recycle bin" in finding.detail
