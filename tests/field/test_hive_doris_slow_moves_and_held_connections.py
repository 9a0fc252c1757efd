"""Tablets that move too slowly, clients that hold a metastore's connections, and FEs that lost their master."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.components.doris import state as doris
from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.hive.checks import causation
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.facts import cluster
from bdops.logs.matcher import explain
from tests.field.test_hive_doris_before_an_alarm import POOL, WELL, first_be, looks, running
from tests.field.test_reports_hive_doris import result

GIB = 1 << 30


def tablets(**counts: int) -> tuple[doris.Repair, ...]:
    states = (state for state, count in counts.items() for _ in range(count))
    return tuple(doris.Repair(tablet=n, state=state) for n, state in enumerate(states))


def test_a_decommission_with_a_queue_names_what_limits_it() -> None:
    # https://github.com/apache/doris/issues/2669
    said = looks(replace(first_be(draining=True), repairs=tablets(RUNNING=4, FINISHED=36, PENDING=960)))
    assert "960 wait" in said
    assert "schedule_slot_num_per_hdd_path" in said


def test_a_decommission_without_a_queue_needs_no_more_slots() -> None:
    assert "slot" not in looks(replace(first_be(draining=True), repairs=tablets(RUNNING=4, PENDING=2)))


def test_a_repair_with_a_queue_names_what_limits_it() -> None:
    short = (doris.Database(id=1, name="shop", tablets=3200, counts={"ReplicaMissing": 900}),)
    state = replace(WELL, databases=short, repairs=tablets(RUNNING=4, FINISHED=36, PENDING=860))
    assert "schedule_slot_num_per_hdd_path" in (result(state, "DORIS_TABLETS_UNHEALTHY").hint or "")


def test_tablets_that_wait_for_another_reason_need_no_more_slots() -> None:
    held = tuple(replace(one, error="unable to find dest path for new replica") for one in tablets(PENDING=900))
    assert "slot" not in looks(replace(first_be(draining=True), repairs=held + tablets(RUNNING=1)))


def test_a_balance_that_gets_on_names_what_limits_it() -> None:
    assert "balance_slot_num_per_path" in looks(replace(first_be(tablets=100), moves=tablets(FINISHED=5)))


def test_the_connections_of_a_metastore_are_said_to_be_unseen() -> None:
    # https://github.com/Alluxio/alluxio/issues/13227
    assert "ss -tn" in causation.CAUSATION.unseen["hive"]


def test_statements_wait_for_a_session_of_the_pool() -> None:
    # https://community.cloudera.com/t5/Community-Articles/HiveServer2-configurations-deep-dive/ta-p/248615
    settings = {**POOL, cluster.TEZ_SESSIONS: "3"}
    assert cluster.TEZ_SESSIONS in looks(running(8, sql="SELECT count(*) FROM t", settings=settings))
    assert cluster.TEZ_SESSIONS not in looks(running(8, sql="DROP TABLE t", settings=settings))


def test_a_routine_load_stands_still_at_the_quota() -> None:
    # https://github.com/apache/doris/issues/5745
    quota = doris.Quota(database="shop", kind="data", used=3073 * GIB, limit=3072 * GIB)
    assert result(replace(WELL, quotas=(quota,)), "DORIS_QUOTA").severity is Severity.CRITICAL


def test_the_balance_fills_the_trash() -> None:
    # https://github.com/apache/doris/issues/28038
    state = first_be(data_bytes=500 * GIB, trash_bytes=1000 * GIB, free_bytes=528 * GIB, fullest_percent=74)
    sizes = {"data_bytes": 250 * GIB, "other_bytes": 510 * GIB, "free_bytes": 264 * GIB}
    disks = tuple(replace(d, used_percent=74, **sizes) if d.backend == 10001 else d for d in WELL.disks or ())
    assert "ADMIN CLEAN TRASH" in looks(replace(state, disks=disks))


@pytest.mark.parametrize(
    ("system", "line", "words"),
    [
        # https://github.com/TOSIT-IO/tdp-collection/issues/353
        ("hive", "FATAL: remaining connection slots are reserved for non-replication superuser", "max_connections"),
        # https://github.com/TOSIT-IO/tdp-collection/issues/831
        ("hive", "javax.security.sasl.SaslException: DIGEST-MD5: IO error acquiring password", "token.store.class"),
        # https://github.com/cloudera/hue/issues/2424
        ("hive", "ERROR Fatal error: javax.jdo.JDOObjectNotFoundException: No such database row", "was dropped"),
        # https://github.com/apache/doris/issues/67297
        (
            "doris",
            "The statement has been forwarded to master FE(fe1) and failed to execute because Master FE is not ready",
            "pauses",
        ),
        # https://github.com/apache/doris/issues/12256
        (
            "doris",
            "com.sleepycat.je.rep.InsufficientLogException: INSUFFICIENT_LOG: Log files are obsolete",
            "--helper",
        ),
    ],
)
def test_an_error_leads_to_its_cause(system: str, line: str, words: str) -> None:
    messages = (HIVE if system == "hive" else DORIS).messages
    assert messages
    assert any(words in trouble.advice for trouble, _, _ in explain([line], messages))
