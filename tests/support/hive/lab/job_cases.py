"""Restart, kill and snapshot tests that run against several Hive versions."""

from __future__ import annotations

import random
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from bdops.components.hive.client.discovery import read_discovery
from bdops.components.hive.client.server import Server, StatementFailed
from bdops.components.hive.facts import cluster
from bdops.components.hive.lab import servers as hive
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.errors import BdopsError
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control

PATIENT = ("--timeout", "30s")


@pytest.fixture
def server(optional_lab: Lab) -> Iterator[Server]:
    with Server(hive.instance(optional_lab, SERVER, "node4"), timeout_s=180) as connection:
        yield connection


def test_a_query_is_listed_and_killed(server: Server, optional_bdops: Bdops, eventually) -> None:
    def sleepers() -> list[str]:
        rows = optional_bdops("hive", "queries", *PATIENT, "-o", "json").json["data"]["queries"]
        return [row["query"] for row in rows if "sleep" in row["sql"] and row["state"] == "RUNNING"]

    # A server copies Hive's jar at its first query. A kill meanwhile leaves half of it, and all later queries fail.
    server.execute("SELECT count(*) FROM (SELECT explode(array(1, 2))) t")
    # Many short sleeps: Tez looks for a kill only between batches of rows.
    sql = (
        "CREATE TABLE killed AS SELECT count(reflect('java.lang.Thread', 'sleep', 2L + pos % 2)) "
        "FROM (SELECT posexplode(split(space(40000), ''))) t"
    )
    with ThreadPoolExecutor(1) as beside:
        running = beside.submit(server.execute, sql, deadline_s=150)
        (query,) = eventually(lambda: sleepers() or (running.done() and running.result()), 90)
        done = optional_bdops("hive", "kill", query, "--yes", *PATIENT)
        assert (done.returncode, "rows may stay" in done.stdout + done.stderr) == (0, True), done.stderr
        with pytest.raises(StatementFailed, match=r"(?i)cancel|kill"):
            running.result()
    assert optional_bdops("hive", "kill", query, "--yes", *PATIENT).returncode == 2


def test_a_snapshot_is_proved_and_a_damaged_one_is_not(
    optional_lab: Lab, optional_bdops: Bdops, tmp_path: Path
) -> None:
    def snapshot(*words: str) -> int:
        done = optional_bdops("hive", "snapshot", *words, "--destination", str(tmp_path), *PATIENT, timeout_s=600)
        print(done.stdout, done.stderr)
        return done.returncode

    assert snapshot("create", "--name", "one", "--yes") == 0
    assert snapshot("drill", "--yes") == 0
    assert f'"schema_version": "{optional_lab.release("hive").name}.0"' in (tmp_path / "one.json").read_text()
    assert "proved_at" in (tmp_path / "one.json").read_text()
    assert job_control.drills(optional_lab) == []
    with (tmp_path / "one.pgdump").open("r+b") as file:
        file.write(b"damage")
    assert snapshot("verify") != 0


def test_a_metastore_is_not_restarted_under_a_long_ddl(
    server: Server, optional_lab: Lab, optional_bdops: Bdops, home: Path, eventually
) -> None:
    lab, bdops = optional_lab, optional_bdops
    server.execute("DROP TABLE IF EXISTS slow_ddl")
    server.execute("CREATE EXTERNAL TABLE slow_ddl (id int) PARTITIONED BY (d int)")
    sleepers = "FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
    with ThreadPoolExecutor(2) as beside:
        # The database lets nobody write partitions, so the statement stays in its metastore.
        beside.submit(hive.sql, lab, 'BEGIN; LOCK TABLE "PARTITIONS" IN EXCLUSIVE MODE; SELECT pg_sleep(100)')
        try:
            eventually(lambda: hive.sql(lab, f"SELECT pid {sleepers}").strip(), 30)
            adding = beside.submit(server.execute, "ALTER TABLE slow_ddl ADD PARTITION (d=1)")
            eventually(lambda: "HIVE_DDL_RUNS" in bdops("hive", "can-stop", "node2", *PATIENT).stdout, 30)
            before = lab.pid(METASTORE, "node2")
            restart = job_control.started(lab, home, "hive", "restart", "node2", "--yes", *PATIENT)
            assert any("a safety check" in line and "slow_ddl" in line for line in restart.stderr or ())
            assert lab.pid(METASTORE, "node2") == before
        finally:
            hive.sql(lab, f"SELECT pg_terminate_backend(pid) {sleepers}")
        output = restart.communicate(timeout=600)
        adding.result()
    assert restart.returncode == 0, output
    assert lab.pid(METASTORE, "node2") != before


def found_in_zookeeper(lab: Lab) -> Server:
    """As the JDBC driver does: any server that is registered, and the next one if that gives no session."""
    znodes = read_discovery(lab.deployment("hive").settings, 30).znodes
    *others, last = (cluster.address_in(z).partition(":")[0] for z in random.sample(znodes, len(znodes)))
    for host in others:
        try:
            return Server(hive.instance(lab, SERVER, host), timeout_s=180)
        except BdopsError:
            continue
    return Server(hive.instance(lab, SERVER, last), timeout_s=180)


@pytest.mark.timeout(1200)
def test_no_statement_fails_in_a_rolling_restart(optional_lab: Lab, optional_bdops: Bdops) -> None:
    over, failed, answered = threading.Event(), [], []
    # On Hive 2 a query without a table does fail: test_hive_2.py shows that.
    is_hive_2 = optional_lab.release("hive").name == "2.3"
    query = "SELECT * FROM shop.raw LIMIT 1" if is_hive_2 else "SELECT count(*) FROM (SELECT 1) t"

    def client() -> None:
        while not over.is_set():
            try:
                with found_in_zookeeper(optional_lab) as connection:
                    for sql in ("SHOW DATABASES", "SHOW TABLES", query, "SHOW TABLES"):
                        answered.append(connection.execute(sql))
                        over.wait(1)
            except (BdopsError, ValueError) as e:
                failed.append(str(e))

    assert optional_bdops("hive", "can-stop", "node3,node4", *PATIENT).returncode == 2
    before = job_control.spawns(optional_lab, "hive")
    with ThreadPoolExecutor(1) as beside:
        load = beside.submit(client)
        try:
            done = optional_bdops("hive", "restart", "--yes", *PATIENT, timeout_s=1100)
        finally:
            over.set()
        load.result()
    print(done.stdout, done.stderr, len(answered), "statements, and failed:", failed)
    assert done.returncode == 0, done.stderr
    # Hive 4.0.1 does not repeat the call of SHOW TABLES, if its metastore stops at that very moment: docs/hive.md.
    unlucky = [error for error in failed if "DDLTask" in error and "TTransportException" in error]
    assert (failed, len(unlucky) <= 1) == (unlucky, True)
    assert len(answered) >= 10
    assert sum(job_control.restarts(optional_lab, "hive", before).values()) == 4
