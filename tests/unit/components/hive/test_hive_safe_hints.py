"""Hints of checks that ended other people's work when they were followed."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

from bdops.checks.engine import run_checks
from bdops.components.hive.checks.acid import what_holds_the_cleaner
from bdops.components.hive.component import COMPONENT
from bdops.components.hive.facts import cluster, waits
from bdops.components.hive.state import Compaction, HiveState, Lock, Query
from tests.unit.components.hive.test_hive import HEALTHY, M1, M2, NOW, OLD, S3, S4, changed, found

EARLIER = NOW - timedelta(hours=2)
UNCLEANED = Compaction(table="a.b", state="ready for cleaning", uncleaned_since=EARLIER)
WRITING = replace(HEALTHY, transactions=OLD, locks=(Lock(id=5, table="other.t", transaction=1),))


def hint(state: HiveState, code: str) -> str:
    return next(
        check.hint or "" for check in run_checks(COMPONENT.checks, state, component="hive") if check.code == code
    )


def test_only_the_lock_without_a_transaction_is_to_be_deleted() -> None:
    orphan = (
        Lock(id=1, table="a.b", transaction=7, acquired_at=EARLIER),
        Lock(id=3, table="a.b", waits=True, blocked_by=1),
    )
    live = (replace(orphan[0], id=2, transaction=1), replace(orphan[1], id=4, blocked_by=2))
    assert "HL_LOCK_EXT_ID 1 and HL_TXNID 7" in hint(replace(WRITING, locks=(*live, *orphan)), "HIVE_LOCKS")
    assert "delete" not in hint(replace(WRITING, locks=live), "HIVE_LOCKS")


def test_the_cleaner_of_apache_hive_3_waits_for_no_transaction_on_another_table() -> None:
    def said(version: str) -> str:
        return what_holds_the_cleaner(changed(WRITING, S3, S4, version=version), UNCLEANED) or ""

    assert "ABORT" not in said("3.1.3")
    assert "ABORT TRANSACTIONS 1" in said("3.1.3000.7.1.7.0-551")
    assert "ABORT TRANSACTIONS 1" in said("4.0.1")


def test_the_transaction_of_a_running_statement_is_not_to_be_aborted() -> None:
    state = replace(WRITING, locks=(Lock(id=5, table="other.t", transaction=1, query="q"),))
    said = what_holds_the_cleaner(changed(state, S3, queries=(Query(id="q", state="RUNNING"),)), UNCLEANED) or ""
    assert "Let it end" in said
    assert "ABORT" not in said


def test_a_writer_is_not_taken_for_a_compaction_that_began_with_it() -> None:
    (open_one,) = OLD.oldest
    state = replace(WRITING, compactions=(Compaction(table="a.b", state="failed", started_at=open_one.started_at),))
    assert waits.owner_of(state, open_one) is None
    state = replace(state, locks=())
    assert "HIVE-24096" in (waits.owner_of(state, open_one) or "")
    assert waits.owner_of(changed(state, S3, S4, version="3.1.3"), open_one) is None


def test_with_an_election_each_metastore_needs_the_initiator() -> None:
    chores = dict.fromkeys((cluster.INITIATOR, cluster.CLEANER), "true")
    elected = changed(HEALTHY, M1, M2, settings={cluster.ELECTION: "lock", **chores})
    assert found(elected) == {}
    for chore in chores:
        assert found(changed(elected, M2, settings={chore: "false"})) == {"COMPACTOR": "warning"}
