"""Journals with a gap, members that change, one full disk of several, and sessions that nobody closed."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.doris.state import Commit, Disk, DorisState
from bdops.components.hive.state import HiveState, Lock, Metrics, Session
from bdops.render.logs import log_report
from tests.field.test_hive_doris_waits_and_leftovers import said
from tests.field.test_reports_hive_doris import OLAP, result
from tests.support.hive.states import HEALTHY, M1, NOW, S4, changed

UP = replace(
    OLAP,
    servers=tuple(replace(s, answers=True, error=None, settings=s.settings and {}) for s in OLAP.servers or ()),
    backends=tuple(replace(be, alive=True, error=None, draining=False) for be in OLAP.backends or ()),
)
GAP = "ERROR (leaderCheckpointer|1) Can not find the key:81, fail to get journal cursor. will exit."
FENCE = "ERROR (stateListener|2) fencing failed. will exit."
ALONE = "InsufficientReplicasException: (JE 18.3.12) Commit policy: SIMPLE_MAJORITY required 1 replica."


def task(kind: str, error: str) -> str:
    be = "TBackend(host:10.0.0.5, be_port:9060, http_port:8040)"
    return f"WARN (pool-1|8) finish task reports bad. TFinishTaskRequest(backend:{be}, task_type:{kind}, {error})"


def moved(error: str) -> str:
    return task("STORAGE_MEDIUM_MIGRATE", f"error_msgs:[{error}]")


def told(state: HiveState | DorisState, code: str) -> str:
    found = result(state, code)
    return f"{found.summary}\n{found.hint}"


@pytest.mark.parametrize(
    ("text", "words"),
    [
        # https://github.com/apache/doris/issues/24994
        (GAP, "newest image"),
        (f"{GAP}\n{FENCE}", "newest image"),
        # https://github.com/apache/doris/issues/27709
        (ALONE, "added or dropped"),
        # https://github.com/apache/doris/issues/47308
        (moved("tablet is already on specified storage medium 1"), "frees no room"),
        (moved("tablet is already on specified path: /ssd2"), "frees no room"),
        (moved("available storage medium type count is less than 1"), "`medium:SSD`"),
        (moved("reach the capacity limit of path /ssd1, tablet_size=9"), "too full"),
        ("\n".join([moved("could not migration because has unfinished txns")] * 3), "open loads"),
        # https://github.com/apache/doris/issues/3980
        ("ERROR 27 errors while publish version to all backends", "stay COMMITTED"),
        # https://github.com/apache/doris/issues/2714
        ("W0108 20:37:14.6 19 rowset_graph.cpp:194] fail to find path in version_graph.", "lacks a version"),
    ],
)
def test_a_log_leads_to_the_cause(text: str, words: str) -> None:
    assert words in said(text, DORIS)


def test_a_move_that_works_is_no_trouble() -> None:
    line = "I0122 14:26:10.7 1 task_worker_pool.cpp:9] successfully submit task|type=STORAGE_MEDIUM_MIGRATE"
    assert "no message that bdops knows" in said("\n".join([line] * 5), DORIS)


def test_the_name_of_a_field_is_not_taken_for_a_host() -> None:
    assert "try the port" not in said(task("CHECK_CONSISTENCY", "odd"), DORIS)
    assert "export:9060 is by default" in said("ERROR (a|1) odd: http_port:8040 export:9060", DORIS)


def with_disks(*shares: tuple[int, int]) -> DorisState:
    disks = (Disk(backend=be, path=f"/d{n}", used_percent=used, online=True) for n, (be, used) in enumerate(shares))
    return replace(UP, disks=tuple(disks))


def test_one_full_disk_of_a_backend_is_balanced_within_it() -> None:
    # https://github.com/apache/doris/issues/47308
    hint = told(with_disks((10001, 43), (10001, 98), (10001, 49)), "DORIS_DISK")
    assert 'ADMIN REBALANCE DISK ON ("127.0.0.1:9051")' in hint
    assert "disable_disk_balance" in hint
    assert "REBALANCE DISK" not in told(with_disks((10001, 98), (10002, 43)), "DORIS_DISK")


def test_a_backend_that_reports_no_tablets_is_named() -> None:
    # https://github.com/apache/doris/issues/3698
    first, *others = UP.backends or ()
    mute = replace(first, has_reported=True, reported_at=UP.taken_at - timedelta(hours=20))
    assert "1 without reports" in told(replace(UP, backends=(mute, *others)), "DORIS_BE_DOWN")


def test_loads_that_stay_committed_lead_to_the_log_of_the_master() -> None:
    # https://github.com/apache/doris/issues/3980
    old = Commit(database="shop", label="x", transaction=9, waiting=5, committed_at=UP.taken_at - timedelta(hours=3))
    assert "master's fe.log" in told(replace(UP, commits=(old,)), "DORIS_LOADS_STUCK")


def with_sessions(count: int, idle_s: int, **fields: Any) -> HiveState:
    sessions = tuple(Session(id=f"s{n}", user="app", address="10.0.0.9", idle_s=idle_s) for n in range(count))
    return changed(HEALTHY, S4, sessions=sessions, metrics=Metrics(open_sessions=count, **fields))


def test_a_full_heap_with_abandoned_sessions_names_their_timeout() -> None:
    # http://39.103.169.235/p/1471885de1be
    full = {"old_used_bytes": 97, "old_max_bytes": 100}
    assert "hive.server2.session.check.interval" in told(with_sessions(40, 250_000, **full), "HIVE_HEAP")
    assert "check.interval" not in told(with_sessions(40, 5, **full), "HIVE_HEAP")


def test_the_client_that_floods_a_server_is_named() -> None:
    # https://bbs.huaweicloud.com/blogs/281982
    assert "480 sessions of app from 10.0.0.9" in told(with_sessions(480, 30, connections=500), "HIVE_SESSIONS")


def test_the_lock_of_an_insert_that_was_killed_is_named() -> None:
    # https://codingnote.cc/zh-tw/p/285524
    then = NOW - timedelta(hours=3)
    lock = Lock(id=1, table="a.t", waits=False, only_reads=False, acquired_at=then, heard_at=then)
    assert "no heartbeat for 3 h" in told(replace(HEALTHY, locks=(lock,)), "HIVE_LOCKS")


def test_one_slow_metastore_leads_to_its_pool() -> None:
    # http://mzph.cn/pingmian/69837.shtml
    assert "connection of its pool" in told(changed(HEALTHY, M1, canary_ms=8000), "HIVE_METASTORE_SLOW")


def test_an_unknown_fatal_line_is_not_hidden_by_a_known_one_that_follows() -> None:
    fatal = "FATAL (main|1) the moon is full"
    assert fatal in log_report([fatal, FENCE], DORIS).summary
    assert fatal not in log_report([FENCE, fatal], DORIS).summary
