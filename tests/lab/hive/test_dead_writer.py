"""A HiveServer2 that is killed in a write leaves its transaction, its locks and its compaction."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.hive.collect.collector import read_state
from bdops.components.hive.facts import cluster
from bdops.components.hive.lab import servers
from bdops.components.hive.operations import maintenance
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import Lock
from bdops.errors import OperationFailed
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.hive.lab.acid import FULL, GO
from tests.support.hive.lab.database import ids, restart_with
from tests.support.hive.states import result

pytestmark = pytest.mark.thorough

SLOW = "INSERT OVERWRITE TABLE orphan SELECT id, reflect('java.lang.Thread', 'sleep', 200000L + id) FROM orphan"
HALF_AN_HOUR_AGO = 'UPDATE "TXNS" SET "TXN_LAST_HEARTBEAT" = "TXN_LAST_HEARTBEAT" - 1800000 WHERE "TXN_ID" = {}'
BEGUN_HALF_AN_HOUR_AGO = 'UPDATE "COMPACTION_QUEUE" SET "CQ_START" = "CQ_START" - 1800000 WHERE "CQ_TXN_ID" = {}'
AT_WORK = """SELECT "CQ_TXN_ID" FROM "COMPACTION_QUEUE" WHERE "CQ_TABLE" = 'left_over' AND "CQ_STATE" = 'w'"""
OPEN = """SELECT "TXN_ID" FROM "TXNS" WHERE "TXN_STATE" = 'o'"""
EVERY_SECOND = {"metastore.acid.housekeeper.interval": "1s"}


def test_its_lock_is_named_with_the_setting_that_would_end_it(
    optional_lab: Lab, eventually: Callable[..., Any]
) -> None:
    def held() -> list[Lock]:
        locks = read_state(lab.deployment("hive"), timeout_s=30).locks
        assert locks is not None
        return [lock for lock in locks if lock.table == "default.orphan"]

    lab = optional_lab
    ids(lab, f"CREATE TABLE orphan (id int, s string) {FULL}", "INSERT INTO orphan VALUES (1, 'a')")
    try:
        with ThreadPoolExecutor(1) as beside:
            beside.submit(ids, lab, SLOW)
            (lock,) = eventually(held, 60)
            lab.kill(SERVER, "node3")
        servers.sql(lab, HALF_AN_HOUR_AGO.format(lock.transaction))
        restart_with(lab, EVERY_SECOND)
        output = " ".join(map(str, result(read_state(lab.deployment("hive"), timeout_s=30), "HIVE_LOCKS").advice))
        assert "has had no heartbeat for 3" in output
        assert f"ABORT TRANSACTIONS {lock.transaction}" in output
        assert f"{cluster.HOUSEKEEPING} is off in all" in output

        restart_with(lab, EVERY_SECOND | {cluster.HOUSEKEEPING: "true", cluster.TXN_TIMEOUT: "10m"})
        eventually(lambda: not held(), 120)
        assert ids(lab, "SELECT id FROM orphan") == [1]
        metastore, _ = cluster.servers(read_state(lab.deployment("hive"), timeout_s=30), METASTORE)
        assert cluster.duration_setting(metastore, cluster.TXN_TIMEOUT, "s") == 600
    finally:
        restart_with(lab, {})
        ids(lab, *(f"ABORT TRANSACTIONS {item.transaction}" for item in held()), "DROP TABLE orphan")


def test_a_compaction_whose_worker_was_killed_is_named_and_not_waited_for(
    optional_lab: Lab, optional_bdops: Bdops, eventually: Callable[..., Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    lab, hosts = optional_lab, servers.HOSTS[SERVER]
    rows = "SELECT * FROM shop.orders"
    ids(lab, f"CREATE TABLE left_over {FULL} AS {rows}", f"INSERT INTO left_over {rows}")
    try:
        ids(lab, "ALTER TABLE left_over COMPACT 'major'")
        transaction = int(eventually(lambda: servers.sql(lab, AT_WORK).strip(), 120))
        for action in (lab.kill, lab.start):
            for host in hosts:
                action(SERVER, host)
        servers.await_serving(lab, SERVER, hosts)
        servers.sql(lab, f"{HALF_AN_HOUR_AGO.format(transaction)}; {BEGUN_HALF_AN_HOUR_AGO.format(transaction)}")
        lost = f"transaction {transaction} has had no heartbeat for 3"
        assert lost in result(read_state(lab.deployment("hive"), timeout_s=30), "HIVE_COMPACTION_AGE").notices[0].text
        monkeypatch.setattr(maintenance, "QUEUE_EVERY_S", 0.0)
        monkeypatch.setattr(maintenance, "GONE_S", 0.0)
        looks = iter(range(5))
        context: Any = SimpleNamespace(say=print, waiting=print, pause_if_due=lambda: None, wait=lambda _: next(looks))
        with pytest.raises(OperationFailed, match=lost):
            maintenance.compact(lab.deployment("hive"), maintenance.Compact(table="default.left_over"), context)

        # An initiator that starts takes back the compactions of its own host, and the lab has one host name.
        ids(lab, f"ABORT TRANSACTIONS {transaction}")
        restart_with(lab, {})
        done = optional_bdops("hive", "compact", "default.left_over", *GO, timeout_s=600)
        assert done.returncode == 0, done.stderr
        assert ids(lab, "SELECT count(id + 1) FROM left_over") == [600_000]
    finally:
        # The worker's own query had a transaction too. Left open, it holds up the cleaner of all tables.
        still_open = servers.sql(lab, OPEN).split()
        ids(lab, *(f"ABORT TRANSACTIONS {id}" for id in still_open), "DROP TABLE left_over")
