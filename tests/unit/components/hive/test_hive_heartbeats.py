"""Transactions whose client is gone, and the locks that they keep."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.checks.model import Severity
from bdops.components.hive.facts import cluster, waits
from bdops.components.hive.state import Compaction, HiveState, Lock, Transaction, Transactions
from tests.field.test_reports_hive_doris import result
from tests.unit.components.hive.test_hive import HEALTHY

HIVE_4 = {cluster.CLEANER: "true", cluster.INITIATOR: "true"}


def silent_for(minutes: int | None, conf: dict[str, str]) -> HiveState:
    heard_at = None if minutes is None else HEALTHY.taken_at - timedelta(minutes=minutes)
    one = Transaction(id=7, started_at=HEALTHY.taken_at - timedelta(hours=3), heard_at=heard_at)
    return replace(
        HEALTHY,
        servers=tuple(replace(server, conf=conf) for server in HEALTHY.servers or ()),
        transactions=Transactions(newest_id=9, open=1, oldest=(one,)),
        locks=tuple(Lock(id=1, table=f"shop.{name}", only_reads=name != "b", transaction=7) for name in "abc"),
    )


@pytest.mark.parametrize(
    ("minutes", "timeout", "tables"), [(None, "", []), (2, "", []), (20, "3600", []), (20, "300s", ["shop.b"])]
)
def test_a_lock_goes_by_the_heartbeat_of_its_transaction(minutes: int | None, timeout: str, tables: list[str]) -> None:
    found = result(silent_for(minutes, {cluster.TXN_TIMEOUT: timeout}), "HIVE_LOCKS")
    assert [one.object for one in found.objects] == tables


def test_one_without_locks_may_be_of_replication() -> None:
    found = result(replace(silent_for(120, {}), locks=()), "HIVE_OPEN_TXN_AGE")
    assert found.severity is Severity.OK
    assert "no heartbeat for 2 h. Leave it if replication" in found.summary


@pytest.mark.parametrize(
    ("conf", "said"),
    [
        (HIVE_4 | {cluster.HOUSEKEEPING: "false"}, f"`{cluster.HOUSEKEEPING}` is off"),
        ({cluster.INITIATOR: "false"}, f"`{cluster.INITIATOR}` is off"),
        (HIVE_4 | {cluster.HOUSEKEEPING: "true"}, "should have ended it"),
        ({}, "should have ended it"),
    ],
)
def test_a_setting_is_blamed_only_where_all_have_told_it(conf: dict[str, str], said: str) -> None:
    assert said in waits.why_not_ended(silent_for(20, conf))


def compacting(state: HiveState, transaction: int | None, minutes: int = 60) -> HiveState:
    began = state.taken_at - timedelta(minutes=minutes)
    one = Compaction(table="shop.b", state="working", started_at=began, worker="pod-61", transaction=transaction)
    return replace(state, compactions=(one,))


@pytest.mark.parametrize(
    ("state", "said"),
    [
        (compacting(silent_for(20, {}), 7), "its transaction 7 has had no heartbeat for 20 m"),
        (compacting(silent_for(2, {}), 7), None),
        (compacting(silent_for(2, {}), 8), "its transaction 8 is no longer open"),
        pytest.param(compacting(silent_for(2, {}), 10, minutes=1), None, id="begun between two readings"),
        pytest.param(compacting(silent_for(20, {}), None), None, id="Hive 3"),
    ],
)
def test_a_worker_on_an_unknown_host_is_judged_by_its_transaction(state: HiveState, said: str | None) -> None:
    (one,) = state.compactions or ()
    assert waits.lost_worker(state, one) == said


def test_a_transaction_beyond_the_oldest_is_not_called_ended() -> None:
    state = compacting(silent_for(2, {}), 8)
    assert state.transactions
    assert state.compactions
    crowded = replace(state, transactions=replace(state.transactions, open=50))
    assert waits.lost_worker(crowded, state.compactions[0]) is None
