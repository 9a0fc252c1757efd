"""Checks must not advise ending other people's work unless the evidence is clear."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.components.hive.checks.acid import diagnose_transaction
from bdops.components.hive.checks.compactions import diagnose_cleaner
from bdops.components.hive.facts import cluster
from bdops.components.hive.state import Compaction, Disagreement, IdCounter, Lock, Query
from tests.support.hive.states import HEALTHY, M1, M2, NOW, OLD, S3, S4, advice_ids, changed, problem_severities, result

EARLIER = NOW - timedelta(hours=2)
UNCLEANED = Compaction(table="a.b", state="ready for cleaning", uncleaned_since=EARLIER)
WRITING = replace(HEALTHY, transactions=OLD, locks=(Lock(id=5, table="other.t", transaction=1),))


def test_only_the_lock_without_a_transaction_is_to_be_deleted() -> None:
    orphan = (
        Lock(id=1, table="a.b", transaction=7, acquired_at=EARLIER),
        Lock(id=3, table="a.b", waits=True, blocked_by=1),
    )
    live = (replace(orphan[0], id=2, transaction=1), replace(orphan[1], id=4, blocked_by=2))
    assert "HL_LOCK_EXT_ID 1 and HL_TXNID 7" in str(result(replace(WRITING, locks=(*live, *orphan)), "HIVE_LOCKS").hint)
    assert result(replace(WRITING, locks=live), "HIVE_LOCKS").cause == "hive.locks.blocked"


@pytest.mark.parametrize(
    ("version", "last_cause"),
    [
        ("3.1.3", "hive.cleaner.table_not_locked"),
        ("3.1.3000.7.1.7.0-551", "hive.txn.unknown_owner"),
        ("4.0.1", "hive.txn.unknown_owner"),
    ],
)
def test_the_cleaner_of_apache_hive_3_ignores_transactions_on_other_tables(version: str, last_cause: str) -> None:
    assert advice_ids(diagnose_cleaner(changed(WRITING, S3, S4, version=version), UNCLEANED))[-1] == last_cause


@pytest.mark.parametrize(
    ("queries", "cause"),
    [
        ((Query(id="q", state="RUNNING"),), "hive.txn.of_running_statement"),
        ((Query(id="q", state="FINISHED"),), "hive.txn.of_unclosed_statement"),
        ((), "hive.txn.of_unlisted_statement"),
    ],
)
def test_the_transaction_of_a_known_statement_is_not_to_be_aborted(queries: tuple[Query, ...], cause: str) -> None:
    state = replace(WRITING, locks=(Lock(id=5, table="other.t", transaction=1, query="q"),))
    advice = diagnose_cleaner(changed(state, S3, queries=queries), UNCLEANED)
    assert advice_ids(advice) == ["hive.cleaner.older_transaction", cause]


def test_the_transaction_of_a_compaction_is_not_to_be_aborted() -> None:
    state = replace(WRITING, compactions=(Compaction(table="a.b", state="working", transaction=1),))
    assert advice_ids(diagnose_transaction(state, OLD.oldest[0])) == ["hive.txn.of_compaction"]


@pytest.mark.parametrize(
    ("fields", "code", "cause"),
    [
        (
            {"counters": (IdCounter(name="NEXT_WRITE_ID of a.b", table="TXN_TO_WRITE_ID", rows=0, taken=3),)},
            "HIVE_DATABASE",
            "hive.database.write_id_missing",
        ),
        (
            {"counters": (IdCounter(name="NEXT_LOCK_ID", table="HIVE_LOCKS", rows=2),)},
            "HIVE_DATABASE",
            "hive.database.counter_rows",
        ),
        (
            {"apart": (Disagreement(name=M1, other=M2, lacks="transaction 9"),)},
            "HIVE_SERVERS_DIFFER",
            "hive.agreement.different_databases",
        ),
    ],
)
def test_advice_to_edit_the_database_has_a_warning(fields: dict[str, object], code: str, cause: str) -> None:
    (advice,) = result(replace(HEALTHY, **fields), code).advice
    assert (advice.id, bool(advice.warning)) == (cause, True)


def test_a_writer_is_not_mistaken_for_a_compaction_that_began_with_it() -> None:
    (open_one,) = OLD.oldest
    state = replace(WRITING, compactions=(Compaction(table="a.b", state="failed", started_at=open_one.started_at),))
    assert diagnose_transaction(state, open_one) == []
    state = replace(state, locks=())
    assert advice_ids(diagnose_transaction(state, open_one)) == ["hive.txn.left_by_failed_compaction"]
    assert diagnose_transaction(changed(state, S3, S4, version="3.1.3"), open_one) == []


def test_with_an_election_each_metastore_needs_the_initiator() -> None:
    housekeeping = dict.fromkeys((cluster.INITIATOR, cluster.CLEANER), "true")
    elected = changed(HEALTHY, M1, M2, settings={cluster.ELECTION: "lock", **housekeeping})
    assert problem_severities(elected) == {}
    for setting in housekeeping:
        assert problem_severities(changed(elected, M2, settings={setting: "false"})) == {"COMPACTOR": "warning"}
