"""Troubles of Hive and Doris whose cause no reading shows: drivers, hooks, a restored database, loads."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.state import Commit
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Blocker, Compaction, DatabaseState
from bdops.diagnosis.causes import unseen_notes
from bdops.logs.matcher import explain
from tests.field.test_reports_hive_doris import OLAP, result
from tests.support.hive.queries import BAD
from tests.support.hive.states import HEALTHY, NOW, failing
from tests.unit.components.hive.advisor.test_rules import advised


def test_rows_that_are_missing_after_the_database_was_restored() -> None:
    # https://thisdataguy.com/tag/oops/: the dump was three hours old, and Hive passed over the newer deltas.
    [note] = unseen_notes(HIVE.causation, run_checks(HIVE.checks, HEALTHY, component="hive"))
    assert "restored" in note
    page = (Path(__file__).parents[2] / "docs/hive.md").read_text()
    assert "delta_" in page.partition("### After a restore")[2]


def test_a_slow_join_of_tables_without_statistics() -> None:
    # https://blog.yannickjaquier.com/hadoop/on-the-importance-to-have-good-hive-statistics-on-your-tables.html
    # The recorded plan of another such join stands in.
    assert "NO_STATISTICS" in repr(advised(BAD["NO_STATISTICS"]))


def blocked_from(address: str) -> str:
    blocker = Blocker(pid=88, program="PostgreSQL JDBC Driver", address=address, waited_s=900)
    database = DatabaseState(where="db", rows={"TXNS": 1}, blockers=(blocker,))
    return result(replace(HEALTHY, database=database), "HIVE_DATABASE").hint or ""


def test_a_metastore_that_makes_its_own_tables_waits_for_itself() -> None:
    # https://github.com/kube-reporting/metering-operator/pull/1465
    assert "autoCreateAll" in blocked_from("127.175.1.1")
    assert "autoCreateAll" not in blocked_from("127.175.1.11")


def test_cleaning_stands_still_though_no_transaction_is_open() -> None:
    # https://github.com/apache/hive/pull/6498
    left = Compaction(table="a.t", state="ready for cleaning", uncleaned_since=NOW - timedelta(days=2))
    found = result(replace(HEALTHY, compactions=(left,)), "HIVE_CLEANING_AGE")
    assert found.severity is Severity.WARNING
    assert "`Cleaner`" in (found.hint or "")


def test_a_partition_of_another_owner_cannot_be_compacted() -> None:
    # https://github.com/apache/hive/pull/1309
    error = 'Permission denied: user=hive, access=WRITE, inode="/w/t/ds=1":nifi:hadoop:drwxr-xr-x'
    failed = Compaction(table="a.t", partition="ds=1", state="failed", failures=2, error=error)
    found = result(replace(HEALTHY, compactions=(failed,)), "HIVE_COMPACTION_FAILED")
    assert "nifi" in found.summary
    assert "owner" in (found.hint or "")
    assert "bdops hive compact" in (found.hint or "")


@pytest.mark.parametrize(
    ("error", "said"),
    [
        # https://github.com/hortonworks-gallery/hdp22-twitter-demo/issues/4: Atlas was down, and its hook failed.
        ("FAILED: Hive Internal Error: ClientHandlerException(ConnectException: Connection refused)", "post.hooks"),
        # https://github.com/bloomberg/chef-bach/issues/29, with its cause in issue 31 there.
        ("MySQLSyntaxErrorException: near 'OPTION SQL_SELECT_LIMIT=DEFAULT' at line 1", "JDBC driver"),
    ],
)
def test_statements_fail_for_what_is_plugged_into_hive(error: str, said: str) -> None:
    assert said in (result(failing(error), "HIVE_QUERIES_FAILING").hint or "")
    assert HIVE.messages
    [(trouble, _, _)] = explain([error], HIVE.messages)
    assert said in trouble.advice


@pytest.mark.parametrize(
    ("error", "said"),
    [
        # https://github.com/apache/doris/issues/5265
        ("invalid cluster id. ignore.", "meta_dir"),
        # Others of that family: the process runs, and the master does not count it.
        ("actual backend local ip: 172.17.0.1", "priority_networks"),
        ("java.net.SocketTimeoutException: connect timed out", "heartbeat"),
    ],
)
def test_a_backend_that_runs_is_not_to_be_started(error: str, said: str) -> None:
    backends = tuple(be if be.alive else replace(be, error=error) for be in OLAP.backends or ())
    servers = tuple(replace(server, answers=True, error=None) for server in OLAP.servers or ())
    hint = result(replace(OLAP, backends=backends, servers=servers), "DORIS_BE_DOWN").hint or ""
    assert said in hint
    assert "then start it" not in hint


def test_a_load_that_lost_its_backend() -> None:
    # https://github.com/apache/doris/issues/3840
    assert DORIS.messages
    [(trouble, _, _)] = explain(["type:LOAD_RUN_FAIL; msg:there is no scanNode Backend"], DORIS.messages)
    assert "be.out" in trouble.advice


def test_loads_that_are_committed_and_never_visible_are_found() -> None:
    # https://github.com/apache/doris/issues/3370
    stuck = Commit(database="shop", transaction=7, label="a", committed_at=OLAP.taken_at - timedelta(hours=1))
    assert result(replace(OLAP, commits=(stuck,)), "DORIS_LOADS_STUCK").severity is Severity.CRITICAL
