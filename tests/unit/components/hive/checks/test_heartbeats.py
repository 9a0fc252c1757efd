"""Transactions whose client is gone, and the locks that they keep."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.components.hive.checks.acid import diagnose_missed_timeout
from bdops.components.hive.facts import cluster, waits
from bdops.components.hive.state import Compaction, HiveState, Lock, Transaction, Transactions
from tests.support.hive.states import HEALTHY, result

HIVE_4 = {cluster.CLEANER: "true", cluster.INITIATOR: "true"}


def silent_for(minutes: int | None, conf: dict[str, str]) -> HiveState:
    heard_at = None if minutes is None else HEALTHY.taken_at - timedelta(minutes=minutes)
    transaction = Transaction(id=7, started_at=HEALTHY.taken_at - timedelta(hours=3), heard_at=heard_at)
    return replace(
        HEALTHY,
        servers=tuple(replace(server, conf=conf) for server in HEALTHY.servers or ()),
        transactions=Transactions(newest_id=9, open=1, oldest=(transaction,)),
        locks=tuple(Lock(id=1, table=f"shop.{name}", only_reads=name != "b", transaction=7) for name in "abc"),
    )


@pytest.mark.parametrize(
    ("minutes", "timeout", "tables"), [(None, "", []), (2, "", []), (20, "3600", []), (20, "300s", ["shop.b"])]
)
def test_a_lock_goes_by_the_heartbeat_of_its_transaction(minutes: int | None, timeout: str, tables: list[str]) -> None:
    check_result = result(silent_for(minutes, {cluster.TXN_TIMEOUT: timeout}), "HIVE_LOCKS")
    assert [finding.object for finding in check_result.objects] == tables


@pytest.mark.parametrize(
    ("conf", "setting"),
    [
        (HIVE_4 | {cluster.HOUSEKEEPING: "false"}, cluster.HOUSEKEEPING),
        ({cluster.INITIATOR: "false"}, cluster.INITIATOR),
        (HIVE_4 | {cluster.HOUSEKEEPING: "true"}, None),
        ({}, None),
    ],
)
def test_a_setting_is_blamed_only_if_all_metastores_report_it_off(conf: dict[str, str], setting: str | None) -> None:
    advice = diagnose_missed_timeout(silent_for(20, conf))
    assert advice.id == ("hive.txn.housekeeping_off" if setting else "hive.txn.timeout_missed")
    assert advice.values.get("setting") == setting


def compacting(state: HiveState, transaction: int | None, minutes: int = 60) -> HiveState:
    began = state.taken_at - timedelta(minutes=minutes)
    compaction = Compaction(table="shop.b", state="working", started_at=began, worker="pod-61", transaction=transaction)
    return replace(state, compactions=(compaction,))


@pytest.mark.parametrize(
    ("state", "cause"),
    [
        (compacting(silent_for(20, {}), 7), "hive.compaction.worker_no_heartbeat"),
        (compacting(silent_for(2, {}), 7), None),
        (compacting(silent_for(2, {}), 8), "hive.compaction.worker_transaction_ended"),
        pytest.param(compacting(silent_for(2, {}), 10, minutes=1), None, id="begun between two readings"),
        pytest.param(compacting(silent_for(20, {}), None), None, id="Hive 3"),
    ],
)
def test_a_worker_on_an_unknown_host_is_evaluated_by_its_transaction(state: HiveState, cause: str | None) -> None:
    (compaction,) = state.compactions or ()
    assert getattr(waits.lost_worker(state, compaction), "id", None) == cause


def test_a_transaction_beyond_the_oldest_is_not_called_ended() -> None:
    state = compacting(silent_for(2, {}), 8)
    assert state.transactions
    assert state.compactions
    crowded = replace(state, transactions=replace(state.transactions, open=50))
    assert waits.lost_worker(crowded, state.compactions[0]) is None
