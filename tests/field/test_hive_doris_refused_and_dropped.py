"""Hive and Doris after something was moved, dropped or refused. The errors are the usual ones for each cause."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.state import Database, Repair
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Compaction, HiveState, Session
from bdops.logs.matcher import explain
from bdops.plugin.component import Component
from tests.field.test_reports_hive_doris import result, with_backend
from tests.support.hive.states import HEALTHY, S4, changed, failing, measured

CALL = "FAILED: SemanticException java.net.ConnectException: Call From new/10.0.0.4 to old:8020 failed on"
NO_TAG = "no proper tag is chose for tablet 10657"
LOGS = [
    # https://github.com/apache/iceberg/issues/11784
    (
        HIVE,
        "function: enqueueLock(LockRequest()), details:Incorrect result size: expected 1, actual 16",
        "NEXT_LOCK_ID",
    ),
    (HIVE, "Transaction tables not properly initialized, no record found in next_lock_id", "NEXT_LOCK_ID"),
    # http://www.lixinerzhong.com/news/202209/150158.html
    (HIVE, "java.lang.OutOfMemoryError: Java heap space", "jmap"),
    # https://iter01.com/885680.html: a partition was listed, and its folder was gone.
    (HIVE, "FileNotFoundException: File does not exist: hdfs://ns/w/t/dt=20170830", "DESCRIBE FORMATTED"),
    # https://github.com/big-data-europe/docker-hive/issues/24
    (HIVE, "User: root is not allowed to impersonate hive", "hadoop.proxyuser"),
    # https://github.com/clemlabprojects/ambari/issues/5: a grant was missing. Then others of that family.
    (HIVE, "SQLException : Access denied for user 'hive'@'node1' (using password: YES)", "SHOW GRANTS"),
    (HIVE, "Access denied for user 'hive'@'%' to database 'metastore'", "Grant"),
    (HIVE, "SELECT command denied to user 'hive'@'node1' for table 'VERSION'", "Grant"),
    (HIVE, "Host 'node1' is not allowed to connect to this MySQL server", "Grant"),
    (HIVE, "PSQLException: ERROR: permission denied for table VERSION", "restore"),
    # https://github.com/apache/doris/issues/7564
    (DORIS, f"remove the tablet 10657. because: {NO_TAG}", "replication_allocation"),
    # https://github.com/apache/doris/issues/15081
    (DORIS, "7 have no queryable replicas. err: 8's backend 11001 does not exist or not alive", "dropped"),
    # https://github.com/apache/doris/issues/2357
    (DORIS, "ERROR 65 [Catalog$4.runOneCycle():2252] transfer FE type from MASTER to UNKNOWN. exit", "fe.gc.log"),
    (DORIS, "ERROR 65 [Catalog$4.runOneCycle():2252] transfer FE type from MASTER to FOLLOWER. exit", "fe.gc.log"),
]


@pytest.mark.parametrize(("component", "text", "said"), LOGS)
def test_a_log_leads_to_the_cause(component: Component[Any], text: str, said: str) -> None:
    assert component.messages
    [(trouble, _, _)] = explain([text], component.messages)
    assert said in trouble.advice


def heap_hint(state: HiveState) -> str:
    return (result(state, "HIVE_HEAP").hint or "").partition("\n")[0]


def test_a_full_heap_of_an_idle_server_is_taken_for_a_leak() -> None:
    # http://www.lixinerzhong.com/news/202209/150158.html: more heap had been tried.
    full = measured(old_used_bytes=98, old_max_bytes=100)
    assert "leak" in heap_hint(full)
    assert "jmap" in heap_hint(full)
    assert "runs nothing" not in heap_hint(changed(full, S4, queries=None))
    assert "runs nothing" not in heap_hint(changed(full, S4, sessions=tuple(Session(id=str(n)) for n in range(50))))


@pytest.mark.parametrize("how", ["connection exception", "socket timeout exception"])
def test_locations_name_a_namenode_that_is_gone(how: str) -> None:
    # https://github.com/llnl/magpie/pull/280
    assert "-updateLocation" in (result(failing(f"{CALL} {how}"), "HIVE_QUERIES_FAILING").hint or "")


def refused(error: str | None) -> HiveState:
    return replace(HEALTHY, compactions=(Compaction(table="a.t", state="refused", error=error),))


@pytest.mark.parametrize(
    ("error", "said"),
    [
        # https://github.com/apache/hive/pull/3126
        ("Attempt to compact sorted table a.t, which is not yet supported!", "SORTED BY"),
        ("Insert only compaction is disabled.", "hive.compactor.compact.insert.only"),
        ("MINOR compaction is not supported on Iceberg tables.", "major"),
    ],
)
def test_a_compaction_that_will_be_refused_each_time(error: str, said: str) -> None:
    found = result(refused(error), "HIVE_COMPACTION_FAILED")
    assert found.severity is Severity.WARNING
    assert "refused" in found.summary
    assert said in (found.hint or "")


@pytest.mark.parametrize("error", [None, "None of the compaction thresholds met", "Not enough deltas to initiate"])
def test_nothing_to_compact_is_no_trouble(error: str | None) -> None:
    assert result(refused(error), "HIVE_COMPACTION_FAILED").severity is Severity.OK


def test_a_decommission_for_which_the_scheduler_finds_no_tag() -> None:
    # https://github.com/apache/doris/issues/7564
    state = replace(with_backend("", draining=True), repairs=(Repair(tablet=10657, state="CANCELLED", error=NO_TAG),))
    assert "replication_allocation" in (result(state, "DORIS_DRAIN_STUCK").hint or "")


def test_tablets_whose_only_backend_was_dropped() -> None:
    # https://github.com/apache/doris/issues/15081
    lost = Database(id=1, name="shop", tablets=9, counts={"Unrecoverable": 9})
    hint = result(replace(with_backend(""), databases=(lost,)), "DORIS_TABLETS_UNHEALTHY").hint or ""
    assert "DROPP BACKEND" in hint
    assert hint.index("DROPP BACKEND") < hint.index("recover_with_empty_tablet")
