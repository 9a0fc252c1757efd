"""What bdops does to a real Hive: kill, compact, snapshot and drill, and a restart under load."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import pytest
from kazoo.client import KazooClient

from bdops.components.hive.client.discovery import delete_znode, read_discovery
from bdops.components.hive.client.metastore import any_metastore
from bdops.components.hive.client.server import Server
from bdops.components.hive.client.transport import FIRST_TRY_S
from bdops.components.hive.lab import servers as hive
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.errors import BdopsError
from bdops.lab.lab import Lab
from bdops.transport.failover import Failover
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.hive.lab.job_cases import (
    PATIENT,
    server,
    test_a_metastore_is_not_restarted_under_a_long_ddl,
    test_a_query_is_listed_and_killed,
    test_a_snapshot_is_proved_and_a_damaged_one_is_not,
    test_no_statement_fails_in_a_rolling_restart,
)

__all__ = [
    "server",
    "test_a_metastore_is_not_restarted_under_a_long_ddl",
    "test_a_query_is_listed_and_killed",
    "test_a_snapshot_is_proved_and_a_damaged_one_is_not",
    "test_no_statement_fails_in_a_rolling_restart",
]


def test_a_table_is_compacted(server: Server, optional_lab: Lab, optional_bdops: Bdops) -> None:
    server.execute("DROP TABLE IF EXISTS deltas")
    server.execute("CREATE TABLE deltas (id int) STORED AS ORC TBLPROPERTIES ('transactional'='true')")
    for id in (1, 2):
        server.execute(f"INSERT INTO deltas VALUES ({id})", conf={"hive.stats.autogather": "false"})
    done = optional_bdops("hive", "compact", "deltas", "--yes", *PATIENT, timeout_s=300)
    assert done.returncode == 0, done.stderr
    assert len(list((hive.warehouse(optional_lab) / "managed" / "deltas").glob("base_*"))) == 1
    assert sorted(server.execute("SELECT id FROM deltas").rows) == [(1,), (2,)]
    server.execute("DROP TABLE IF EXISTS no_deltas")
    server.execute("CREATE TABLE no_deltas (id int) STORED AS ORC TBLPROPERTIES ('transactional'='true')")
    server.execute("INSERT INTO no_deltas VALUES (1)")
    needless = optional_bdops("hive", "compact", "no_deltas", "--minor", "--yes", *PATIENT, timeout_s=300)
    assert (needless.returncode, "too few files" in needless.stderr) == (0, True), needless.stderr
    assert optional_bdops("hive", "compact", "no.such", "--yes").returncode == 2


def test_a_client_that_has_just_read_zookeeper_is_still_served(optional_lab: Lab, home: Path) -> None:
    """Without a session and without its znode, a HiveServer2 ends at once."""
    lab = optional_lab

    def has_left() -> bool:
        return not any("=node3:" in znode for znode in read_discovery(lab.deployment("hive").settings, 30).znodes)

    restart = job_control.started(lab, home, "hive", "restart", "node3", "--yes", *PATIENT)
    try:
        lab.wait("node3 to leave ZooKeeper", has_left, 120)
        with Server(hive.instance(lab, SERVER, "node3"), timeout_s=120) as late:
            assert late.execute("SELECT 1").rows == ((1,),)
    finally:
        output = restart.communicate(timeout=600)
    assert restart.returncode == 0, output


@contextmanager
def namesake(lab: Lab) -> Iterator[Callable[[], bool]]:
    """A znode of node4 in another domain. Gives whether it is still there."""
    client = KazooClient(",".join(lab.deployment("hive").settings.zookeeper))
    client.start(timeout=60)
    try:
        path = client.create("/hiveserver2/serverUri=node4.dc2.invalid:10000;version=4.0.1", ephemeral=True)
        yield lambda: bool(client.exists(path))
    finally:
        client.stop()
        client.close()


@pytest.mark.parametrize("is_down", [False, True])
def test_a_namesake_in_another_domain_keeps_its_znode(optional_lab: Lab, optional_bdops: Bdops, is_down: bool) -> None:
    if is_down:
        optional_lab.stop(SERVER, "node4")
    with namesake(optional_lab) as is_there:
        done = optional_bdops("hive", "restart", "node4", "--yes", *PATIENT, timeout_s=600)
        assert (done.returncode, is_there()) == (0, True), done.stderr


def test_a_znode_that_may_be_its_own_stops_the_job(optional_lab: Lab, optional_bdops: Bdops, server: Server) -> None:
    # The session keeps the server at work without its znode: as if it had registered under the longer name.
    settings = optional_lab.deployment("hive").settings
    (own,) = (znode for znode in read_discovery(settings, 30).znodes if "=node4:" in znode)
    restart = ("hive", "restart", "node4", "--yes", *PATIENT)
    with namesake(optional_lab) as is_there:
        delete_znode(settings, own, 30)
        done = optional_bdops(*restart, timeout_s=600)
        print(done.stdout, done.stderr)
        assert (done.returncode != 0, "`server_name`" in done.stderr, is_there()) == (True, True, True), done.stderr
        assert server.execute("SELECT 1").rows == ((1,),)
        done = optional_bdops(*restart, "--accept-risk", "HIVE_UNKNOWN", timeout_s=600)
        assert (done.returncode, "The znode stays" in done.stderr, is_there()) == (0, True, True), done.stderr


@pytest.mark.thorough
@pytest.mark.parametrize("role", [METASTORE, SERVER])
def test_a_hung_server_is_skipped(optional_lab: Lab, optional_bdops: Bdops, role: str) -> None:
    files = ("--files",) if role == SERVER else ()
    optional_lab.pause(role, hive.HOSTS[role][0])
    try:
        done = optional_bdops("hive", "tables", "default", *files, timeout_s=100)
    finally:
        optional_lab.resume(role, hive.HOSTS[role][0])
    assert done.returncode == 0, done.stderr


@pytest.fixture
def none_silent(monkeypatch: pytest.MonkeyPatch) -> None:
    """As in a new process."""
    monkeypatch.setattr("bdops.components.hive.client.transport._FAILOVER", Failover())


@pytest.mark.thorough
@pytest.mark.usefixtures("none_silent")
def test_a_metastore_that_hangs_is_waited_for_once(optional_lab: Lab) -> None:
    both = [hive.instance(optional_lab, METASTORE, host) for host in hive.HOSTS[METASTORE]]
    optional_lab.pause(METASTORE, both[0].host.name)
    try:
        began = time.monotonic()
        for _ in range(4):
            with any_metastore(both, timeout_s=90) as metastore:
                assert metastore.instance == both[1]
        assert time.monotonic() - began < 3 * FIRST_TRY_S
    finally:
        optional_lab.resume(METASTORE, both[0].host.name)


@pytest.mark.thorough
@pytest.mark.usefixtures("none_silent")
def test_a_slow_metastore_gets_its_whole_time_if_no_other_answers(optional_lab: Lab) -> None:
    host = hive.HOSTS[METASTORE][0]
    slow = hive.instance(optional_lab, METASTORE, host)
    down = replace(
        hive.instance(optional_lab, METASTORE, hive.HOSTS[METASTORE][1]), settings=replace(slow.settings, port=1)
    )

    @contextmanager
    def stalled() -> Iterator[None]:
        optional_lab.pause(METASTORE, host)
        (end := threading.Timer(FIRST_TRY_S + 3, optional_lab.resume, (METASTORE, host))).start()
        try:
            yield
        finally:
            end.join()

    with stalled(), any_metastore([slow, down], timeout_s=90) as metastore:
        assert metastore.instance == slow
    with any_metastore([slow, down], timeout_s=90) as metastore, stalled():
        assert metastore.call("get_all_databases")


@pytest.mark.thorough
def test_a_statement_without_an_answer_points_to_the_check(optional_lab: Lab) -> None:
    with Server(hive.instance(optional_lab, SERVER, "node4"), timeout_s=15) as lab:
        optional_lab.pause(SERVER, "node4")
        try:
            with pytest.raises(BdopsError) as failed:
                lab.execute("SHOW DATABASES")
        finally:
            optional_lab.resume(SERVER, "node4")
    assert "bdops hive check" in (failed.value.hint or "")


def test_a_kill_reports_that_the_query_had_finished(
    server: Server, optional_bdops: Bdops, eventually, tmp_path: Path
) -> None:
    def sleepers() -> list[str]:
        rows = optional_bdops("hive", "queries", "node4", *PATIENT, "-o", "json").json["data"]["queries"]
        return [row["query"] for row in rows if "sleep" in row["sql"] and row["state"] == "RUNNING"]

    sql = "SELECT count(reflect('java.lang.Thread', 'sleep', 20000L + pos)) FROM (SELECT posexplode(array(1))) t"
    with ThreadPoolExecutor(1) as beside:
        running = beside.submit(server.execute, sql, deadline_s=150)
        (query,) = eventually(sleepers, 90)
        optional_bdops("hive", "kill", query, "--dry-run", "--plan-out", str(plan := tmp_path / "plan"), *PATIENT)
        running.result()
    done = optional_bdops("jobs", "start", str(plan), "--accept-risk", "PLAN_UNCHECKED", "--yes", *PATIENT)
    assert (done.returncode, "finished by itself" in done.stdout + done.stderr) == (0, True), done.stdout + done.stderr


def test_a_statement_that_waits_for_the_compiler_is_not_called_killed(
    server: Server, optional_lab: Lab, optional_bdops: Bdops, eventually
) -> None:
    def waiting() -> list[str]:
        rows = optional_bdops("hive", "queries", "node4", *PATIENT, "-o", "json").json["data"]["queries"]
        return [row["query"] for row in rows if not row["sql"]]

    def is_compiling() -> bool:
        return "sleep" in optional_bdops("hive", "queries", "node4", *PATIENT, "-o", "json").stdout

    # EXPLAIN ANALYZE runs its query while it holds the compiler.
    slow = "SELECT count(reflect('java.lang.Thread', 'sleep', 30000L + pos)) FROM (SELECT posexplode(array(1))) t"
    with ThreadPoolExecutor(2) as beside, Server(server.instance, timeout_s=180) as other:
        holding = beside.submit(server.execute, f"EXPLAIN ANALYZE {slow}", deadline_s=150)
        eventually(is_compiling, 60)
        behind = beside.submit(other.execute, "SELECT 7", deadline_s=150)
        (operation,) = eventually(waiting, 25)
        done = optional_bdops("hive", "kill", operation, "--yes", *PATIENT)
        assert (done.returncode > 0, "may still run" in " ".join(done.stderr.split())) == (True, True), done.stderr
        holding.result()
        assert behind.result().rows == ((7,),)
