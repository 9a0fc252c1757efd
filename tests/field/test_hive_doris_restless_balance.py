"""A balance that never rests or lags, loads that stay open, and who waits for a lock or a busy database."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bdops.checks.model import Severity
from bdops.components.doris.collect import parse
from bdops.components.doris.state import Commit, DorisState, Job, Loads, OpenLoad, Repair
from bdops.components.hive.checks.causation import CAUSATION
from bdops.components.hive.state import Blocker, DatabaseState, HiveState, Lock
from tests.field.test_hive_doris_before_an_alarm import WELL
from tests.field.test_hive_doris_gaps_and_single_disks import told
from tests.field.test_hive_doris_waits_and_leftovers import said
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import HEALTHY, M1, M2, NOW, changed

COUNTS = "DORIS_TABLET_COUNTS"
BES = WELL.backends or ()
DAYS_AGO = WELL.taken_at - timedelta(days=2)
UNPUBLISHED = replace(WELL, commits=(Commit(database="shop", transaction=7, label="a", committed_at=DAYS_AGO),))
LEFT_OPEN = replace(
    WELL,
    loads=(
        Loads(database="shop", oldest_open=OpenLoad(transaction=7, label="a", status="PREPARE", began_at=DAYS_AGO)),
    ),
    jobs=(Job(kind="schema change", database="shop", name="t", state="WAITING_TXN", began_at=DAYS_AGO),),
)
LEFT_LOCK = replace(
    changed(HEALTHY, M1, M2, version="3.1.3"), locks=(Lock(id=5, table="shop.t", heard_at=NOW - timedelta(hours=5)),)
)
BLOCKED = replace(HEALTHY, database=DatabaseState(where="db", blockers=(Blocker(pid=47, waiting=3, waited_s=25),)))


def holding(*shares: tuple[int, int]) -> DorisState:
    """Each BE with so many tablets, and so full."""
    backends = (replace(be, tablets=n, fullest_percent=full) for be, (n, full) in zip(BES, shares, strict=True))
    return replace(WELL, backends=tuple(backends))


def moving(tablets: list[int], state: str, of: DorisState = WELL) -> DorisState:
    return replace(of, moves=tuple(Repair(tablet=tablet, state=state) for tablet in tablets))


UNEVEN = holding((420, 62), (390, 58), (330, 50), (290, 44))


@pytest.mark.parametrize(
    ("state", "code", "words"),
    [
        # https://support.huaweicloud.com/intl/es-us/usermanual-mrs/ALM-16052.html
        (BLOCKED, "HIVE_DATABASE", "session 47"),
        # https://github.com/apache/iceberg-python/pull/3121
        (LEFT_LOCK, "HIVE_LOCKS", "initiator.on"),
        # https://github.com/trinodb/trino/issues/29653
        (changed(HEALTHY, M1, failure="refused"), "HIVE_METASTORE_DOWN", "Nothing listens"),
        # https://github.com/apache/doris/issues/29708
        (LEFT_OPEN, "DORIS_JOBS", "transaction 7"),
        # https://github.com/apache/doris/issues/7398
        (UNPUBLISHED, "DORIS_LOADS_STUCK", "PUBLISH_VERSION"),
        # https://github.com/apache/doris/issues/6661
        (replace(UNPUBLISHED, backends=(replace(BES[0], alive=False), *BES[1:])), "DORIS_LOADS_STUCK", "Start the BEs"),
        # https://github.com/apache/doris/issues/39048
        (UNEVEN, COUNTS, "balance_load_score_threshold"),
        (holding((240, 62), (240, 58), (240, 50), (240, 44)), COUNTS, "44 to 62 % full"),
        (
            replace(UNEVEN, servers=(replace((WELL.servers or ())[1], settings={"disable_balance": "true"}),)),
            COUNTS,
            "switched off",
        ),
    ],
)
def test_a_state_leads_to_the_cause(state: HiveState | DorisState, code: str, words: str) -> None:
    assert words in told(state, code)


@pytest.mark.parametrize(
    ("tablets", "state", "words"),
    [
        ([7] * 30, "FINISHED", "tablet 7 30 times"),
        ([7] * 30, "CANCELLED", "storage medium"),
        (list(range(200)), "CANCELLED", "gave up 200 of 200"),
    ],
)
def test_a_balance_that_never_rests_is_worth_a_look(tablets: list[int], state: str, words: str) -> None:
    """https://github.com/apache/doris/issues/7368"""
    found = result(moving(tablets, state), COUNTS)
    assert (found.severity, words in found.summary) == (Severity.OK, True)


def test_a_balance_that_gets_on_needs_no_setting() -> None:
    assert "worth a look" not in told(moving(list(range(200)), "FINISHED"), COUNTS)
    text = told(moving(list(range(200)), "FINISHED", UNEVEN), COUNTS)
    assert ("200 moves" in text, "threshold" in text) == (True, False)


def test_moves_are_read_apart_from_repairs() -> None:
    rows = [
        {"TabletId": str(n), "Type": kind, "State": "FINISHED", "ErrMsg": "", "Finished": f"2026-01-01 {hour}:00:00"}
        for n, (kind, hour) in enumerate((("REPAIR", 12), ("BALANCE", 12), ("BALANCE", 10)))
    ]
    found = parse.repairs(rows, UTC, datetime(2026, 1, 1, 11, tzinfo=UTC), kind="BALANCE")
    assert [move.tablet for move in found] == [1]


@pytest.mark.parametrize("words", ["Waiting for lock on table shop.t", "Waiting for lock."])
def test_a_commit_that_still_waits_leads_to_the_holder(words: str) -> None:
    """https://github.com/databricks/iceberg-kafka-connect/issues/322"""
    assert "HIVE_LOCKS" in said(f"org.apache.iceberg.hive.MetastoreLock$WaitingForLockException: {words}")


def test_the_load_of_the_database_is_named_as_not_seen() -> None:
    """https://mail-archive.com/issues@hive.apache.org/msg247655.html"""
    assert "SHOW FULL PROCESSLIST" in CAUSATION.unseen["hive"]
