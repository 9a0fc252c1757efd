"""A Hive without transactions keeps its locks in ZooKeeper, and bdops reads them there."""

from __future__ import annotations

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.checks.advice import Advice
from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.hive.checks.statements import diagnose_lock_wait
from bdops.components.hive.client.server import Server
from bdops.components.hive.collect.collector import read_state
from bdops.components.hive.component import COMPONENT
from bdops.components.hive.facts import waits
from bdops.components.hive.gates.restart import gate_facts
from bdops.components.hive.lab import servers as hive
from bdops.components.hive.settings import SERVER
from bdops.components.hive.state import HiveState
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.hive.lab.queue_cases import later
from tests.support.hive.states import result

pytestmark = pytest.mark.thorough

HOST = "node4"
WITHOUT_TRANSACTIONS = {
    "hive.txn.manager": "org.apache.hadoop.hive.ql.lockmgr.DummyTxnManager",
    "hive.lock.sleep.between.retries": "1s",
}


@pytest.fixture
def old_style(optional_lab: Lab) -> Iterator[Lab]:
    def restart(settings: dict[str, str]) -> None:
        hive.write_site(optional_lab, SERVER, HOST, settings)
        optional_lab.kill(SERVER, HOST)
        optional_lab.start(SERVER, HOST)
        hive.await_serving(optional_lab, SERVER, [HOST])

    restart(WITHOUT_TRANSACTIONS)
    yield optional_lab
    restart({})


def test_a_forgotten_lock_and_the_statement_behind_it(old_style: Lab, optional_bdops: Bdops, eventually) -> None:
    instance = hive.instance(old_style, SERVER, HOST)

    def behind() -> list[Advice]:
        state = read_state(old_style.deployment("hive"), timeout_s=30)
        queries = [query for server in state.servers or () for query in server.queries or ()]
        return [
            advice for query in queries if query.stage == "compiled" and (advice := diagnose_lock_wait(state, query))
        ]

    with Server(instance, timeout_s=120) as owner, Server(instance, timeout_s=120) as reader:
        owner.execute("CREATE EXTERNAL TABLE IF NOT EXISTS held (id int) PARTITIONED BY (d int)")
        owner.execute("ALTER TABLE held ADD IF NOT EXISTS PARTITION (d=1)")
        owner.execute("LOCK TABLE held PARTITION (d=1) EXCLUSIVE")
        with ThreadPoolExecutor(1) as beside:
            try:
                reading = beside.submit(reader.execute, "SELECT * FROM held")
                advice = eventually(behind, 60)[0]
                assert (
                    "default.held, which has an exclusive lock in ZooKeeper from LOCK TABLE on d=1"
                    in advice.render().text
                )
                assert ("default@held@d=1", "EXCLUSIVE") in owner.execute(advice.values["statement"]).rows
                assert "from LOCK TABLE" in optional_bdops("why", "default.held", "--timeout", "30s").stdout
                assert waits.MAYBE_FOR_A_LOCK in optional_bdops("hive", "queries", "--timeout", "30s").stdout
                state = read_state(old_style.deployment("hive"), timeout_s=30)
            finally:
                owner.execute("UNLOCK TABLE held PARTITION (d=1)")
            reading.result()
        owner.execute("DROP TABLE held")

    def severity(after: timedelta) -> Severity:
        results = run_checks(COMPONENT.checks, replace(state, taken_at=state.taken_at + after), component="hive")
        return next(result.severity for result in results if result.code == "HIVE_LOCKS")

    assert (severity(timedelta(0)), severity(timedelta(hours=2))) == (Severity.OK, Severity.WARNING)
    assert read_state(old_style.deployment("hive"), timeout_s=30).zookeeper_locks == ()


def test_ddl_behind_a_lock_holds_up_no_metastore(old_style: Lab, optional_bdops: Bdops, eventually) -> None:
    instance = hive.instance(old_style, SERVER, HOST)

    def has_waited() -> bool:
        state = read_state(old_style.deployment("hive"), timeout_s=30)
        queries = (query for server in state.servers or () for query in server.queries or ())
        return any(query.runs and "DROP" in query.sql and (query.elapsed_s or 0) > 2 for query in queries)

    with Server(instance, timeout_s=120) as owner, Server(instance, timeout_s=120) as other:
        owner.execute("CREATE EXTERNAL TABLE IF NOT EXISTS in_the_way (id int)")
        owner.execute("LOCK TABLE in_the_way EXCLUSIVE")
        with ThreadPoolExecutor(1) as beside:
            try:
                dropping = beside.submit(other.execute, "DROP TABLE in_the_way")
                eventually(has_waited, 60)
                answer = optional_bdops("hive", "can-stop", "node2", "--timeout", "30s")
                assert not dropping.done()
            finally:
                owner.execute("UNLOCK TABLE in_the_way")
            dropping.result()
    assert answer.returncode == 0, answer.stdout


def test_a_writer_waits_for_the_reader_of_its_partition(old_style: Lab, eventually) -> None:
    # https://github.com/Nameless13/learngit, CDH/Error: shared locks stay on partitions until UNLOCK TABLE
    instance = hive.instance(old_style, SERVER, HOST)

    def blocked() -> HiveState | None:
        state = read_state(old_style.deployment("hive"), timeout_s=30)
        queries = [query for server in state.servers or () for query in server.queries or ()]
        return state if any(q.stage == "compiled" and waits.zookeeper_blocker(state, q) for q in queries) else None

    with Server(instance, timeout_s=120) as owner, Server(instance, timeout_s=120) as writer:
        owner.execute("CREATE EXTERNAL TABLE IF NOT EXISTS shared (id int) PARTITIONED BY (d int)")
        owner.execute("ALTER TABLE shared ADD IF NOT EXISTS PARTITION (d=1)")
        owner.execute("LOCK TABLE shared PARTITION (d=1) SHARED")
        with ThreadPoolExecutor(1) as beside:
            try:
                dropping = beside.submit(writer.execute, "ALTER TABLE shared DROP PARTITION (d=1)")
                state = eventually(blocked, 60)
            finally:
                owner.execute("UNLOCK TABLE shared PARTITION (d=1)")
            dropping.result()
        owner.execute("DROP TABLE shared")
    assert "HIVE_DDL_RUNS" not in {obstacle.rule for obstacle in gate_facts(later(state, 60)).obstacles}
    check_result = result(replace(later(state, 3600), taken_at=state.taken_at + timedelta(hours=1)), "HIVE_LOCKS")
    assert "on d=1, held for 1 h, seems to block 1 statement" in check_result.summary
    assert check_result.cause == "hive.locks.in_zookeeper"
