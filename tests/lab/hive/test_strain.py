"""Checks under real load, for conditions that the lab has no fault for."""

from __future__ import annotations

import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

from bdops.checks.advice import render_all
from bdops.checks.model import Severity
from bdops.components.hive.checks.compactions import diagnose_cleaner
from bdops.components.hive.client.metastore import Metastore, thrift_types
from bdops.components.hive.client.server import Server, StatementFailed
from bdops.components.hive.collect.collector import read_state
from bdops.components.hive.collect.web import STARTED_S, read_web
from bdops.components.hive.lab import servers
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import HiveState
from bdops.lab.lab import Lab
from tests.support.hive.lab.acid import FULL
from tests.support.hive.lab.database import checked
from tests.support.hive.lab.session import Owner, owner

__all__ = ["owner"]

pytestmark = pytest.mark.thorough


def test_a_server_that_does_nothing_but_collect_garbage(optional_lab: Lab, eventually) -> None:
    instance, ended = servers.instance(optional_lab, SERVER, "node4"), threading.Event()

    def collect() -> None:
        with Server(instance, timeout_s=300) as server:
            while not ended.is_set():
                server.execute("SELECT reflect('java.lang.System', 'gc') FROM (SELECT explode(array(1, 2, 3, 4))) t")

    eventually(lambda: read_web(instance, 30, ("metrics",))["metrics"].uptime_s > STARTED_S, 2 * STARTED_S)
    assert checked(optional_lab, "HIVE_HEAP").severity is Severity.OK
    with ThreadPoolExecutor(1) as beside:
        collecting = beside.submit(collect)
        try:
            eventually(lambda: "full collection" in checked(optional_lab, "HIVE_HEAP").summary, 120)
        finally:
            ended.set()
        collecting.result()


def test_ddl_mistakes_are_not_server_failures(owner: Owner) -> None:
    table = owner.own("mistaken")
    owner.run(*["SELECT 1"] * 25, create := f"CREATE EXTERNAL TABLE {table} (id int) PARTITIONED BY (d int)")
    owner.run(add := f"ALTER TABLE {table} ADD PARTITION (d=1)")
    alter = f"ALTER TABLE {table}"
    for sql in (
        *(create, add, f"{alter} ADD COLUMNS (id int)", f"{alter} CHANGE nope other int"),
        *(f"DROP VIEW {table}", f"DESCRIBE {table} nope", "DROP DATABASE shop"),
    ):
        with pytest.raises(StatementFailed):
            owner.run(sql)
    check_result = checked(owner.lab, "HIVE_QUERIES_FAILING")
    assert (check_result.severity, "hive.failures.recent" in check_result.causes) == (Severity.OK, False), (
        check_result.summary
    )


def test_the_transaction_that_blocks_the_cleaner_is_named_by_id(owner: Owner, eventually) -> None:
    def waiting() -> HiveState | None:
        state = read_state(owner.lab.deployment("hive"), timeout_s=60)
        return state if any(c.table == f"shop.{table}" and c.cleaned_after for c in state.compactions or ()) else None

    table = owner.own("uncleaned")
    owner.run(f"CREATE TABLE {table} (id int) {FULL}", *[f"INSERT INTO {table} VALUES (1)"] * 2)
    with Metastore(servers.instance(owner.lab, METASTORE, "node1"), timeout_s=60) as metastore:
        (id,) = metastore.call("open_txns", thrift_types().OpenTxnRequest(1, "reader", "etl1")).txn_ids
        try:
            owner.run(f"ALTER TABLE {table} COMPACT 'major'")
            state = eventually(waiting, 240)
        finally:
            metastore.call("abort_txn", thrift_types().AbortTxnRequest(id))
    (compaction,) = (c for c in state.compactions if c.table == f"shop.{table}")
    assert compaction.cleaned_after > id
    assert f"transaction {id} of reader" in render_all(diagnose_cleaner(state, compaction))[0].text
