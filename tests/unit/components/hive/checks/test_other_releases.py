"""What Hive 2.3 and 3.1 tell by their source, and settings in other spellings."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.checks.model import Severity
from bdops.components.hive.facts import cluster
from bdops.components.hive.gates.restart import gate_facts
from bdops.components.hive.operations import restart
from bdops.components.hive.state import Compaction
from tests.support.hive.states import HEALTHY, M1, NOW, S3, S4, changed, result


@pytest.mark.parametrize(
    ("text", "seconds"), [("2hours", 7200), ("0sec", 0), ("5 MIN", 300), ("500msec", 0.5), ("9L", 9), ("soon", None)]
)
def test_a_time_in_any_spelling(text: str, seconds: float | None) -> None:
    server = replace((HEALTHY.servers or ())[0], conf={cluster.GRACE: text})
    assert cluster.duration_setting(server, cluster.GRACE, "s") == seconds


def test_a_plan_promises_nothing_that_needs_the_lists_of_hive_4() -> None:
    state = changed(HEALTHY, S3, S4, queries=None, sessions=None)
    output = " ".join(restart.consequences(state, [M1, S3], "restart", 60))
    assert ("waits for long DDL" in output, "are cut" in output) == (False, False)
    assert "cannot wait for DDL" in gate_facts(state).notes[M1]


@pytest.mark.parametrize(
    ("version", "manager", "is_reported"),
    [
        ("2.3.10", "DbTxnManager", True),
        ("2.3.10", "", True),
        ("2.3.10", "DummyTxnManager", False),
        ("3.1.3", "", False),
        (None, "", True),
    ],
)
def test_a_plan_warns_that_hive_2_sessions_keep_a_dead_connection(
    version: str, manager: str, is_reported: bool
) -> None:
    state = changed(HEALTHY, S3, S4, version=version, conf={cluster.TXN_MANAGER: manager} if manager else {})
    output = [" ".join(restart.consequences(state, [name], "restart", 60)) for name in (M1, S3)]
    assert ["`SELECT 1`" in name for name in output] == [is_reported, False]


def test_an_initiator_that_fails_on_a_table() -> None:
    state = replace(HEALTHY, compactions=(Compaction(id=1, table="shop.t", state="attempted"),))
    assert result(state, "HIVE_COMPACTION_FAILED").severity is Severity.WARNING


def test_a_queue_without_times_hides_no_worker_that_hangs() -> None:
    hung = Compaction(id=1, table="shop.t", state="working", started_at=NOW - timedelta(days=3))
    state = replace(HEALTHY, compactions=(hung, Compaction(id=2, table="shop.u", state="initiated")))
    assert result(state, "HIVE_COMPACTION_AGE").severity is Severity.WARNING
