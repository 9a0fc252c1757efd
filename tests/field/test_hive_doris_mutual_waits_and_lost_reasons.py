"""Work that never goes on by itself: a load and a job that wait for each other, a pause without a reason."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.doris.gates.rules import gate_facts
from bdops.components.doris.state import DorisState
from bdops.components.hive.checks.causation import CAUSATION
from bdops.core.gate import evaluate
from tests.field.test_hive_doris_waits_and_leftovers import said
from tests.field.test_reports_hive_doris import result
from tests.support.doris.answers import Cluster
from tests.support.doris.stand_in import served
from tests.support.hive.states import GONE, HEALTHY, M1, changed

MOVE = "FAILED: Execution Error, return code 1 from org.apache.hadoop.hive.ql.exec.MoveTask."


def read(cluster: Cluster, folder: Path) -> DorisState:
    with served(cluster, folder) as doris:
        return doris.state()


def hint(state: DorisState, code: str) -> str:
    return result(state, code).hint or ""


def test_a_metastore_whose_process_outlives_a_failed_start() -> None:
    # https://github.com/apache/hive/pull/4449
    assert "Does its process run?" in (result(changed(HEALTHY, M1, **GONE), "HIVE_METASTORE_DOWN").hint or "")


def test_a_table_that_the_initiator_never_comes_to() -> None:
    # https://github.com/apache/hive/pull/6768
    assert "metastore.compactor.fetch.size" in CAUSATION.unseen["hive"]


@pytest.mark.parametrize(
    ("text", "words"),
    [
        # https://github.com/geekyouth/SZT-bigdata/issues/10
        (f"{MOVE} Unable to move source hdfs://a/t/.hive-staging_1 to destination hdfs://a/t", "the rights"),
        # https://github.com/apache/hive/pull/3909
        (f"{MOVE} IllegalArgumentException: Wrong FS: abfs://b/t/base_1, expected: hdfs://a", "hive.exec.stagingdir"),
        ("IllegalArgumentException: Wrong FS: s3a://b/t, expected: hdfs://a", "is where it should be"),
    ],
)
def test_a_result_is_not_moved_into_its_table(text: str, words: str) -> None:
    assert words in said(text)
    assert "standby" not in said(text)


@pytest.mark.parametrize(
    ("reason", "words", "is_lost"),
    [
        # https://github.com/apache/doris/pull/37876
        ("", "does not resume by itself", True),
        # https://github.com/apache/doris/pull/37288
        ("be 10002 abort task with reason: Offset out of range", "Kafka has deleted", False),
        ("something new", "ErrorLogUrls", False),
    ],
)
def test_a_paused_routine_load(tmp_path: Path, reason: str, words: str, is_lost: bool) -> None:
    told = hint(read(Cluster("3.0", routine_loads=[("PAUSED", reason)]), tmp_path), "DORIS_ROUTINE_LOADS")
    assert words in told
    assert ("was master then" in told) == is_lost


@pytest.mark.parametrize(("kind", "word"), [("schema_change", "COLUMN"), ("rollup", "ROLLUP")])
def test_a_load_and_a_change_of_its_table_wait_for_each_other(tmp_path: Path, kind: str, word: str) -> None:
    # https://github.com/apache/doris/pull/26428
    cluster = Cluster("3.0", transactions=[("COMMITTED", 7400, "")], jobs={kind: [("WAITING_TXN", 7300, "")]})
    state = read(cluster, tmp_path)
    for code in ("DORIS_LOADS_STUCK", "DORIS_JOBS"):
        assert f"CANCEL ALTER TABLE {word} FROM shop.orders" in hint(state, code)
    for other in ({"database": "crm"}, {"state": "RUNNING"}, {"began_at": state.taken_at.replace(year=2001)}):
        jobs = tuple(replace(job, **other) for job in state.jobs or ())
        assert "each other" not in hint(replace(state, jobs=jobs), "DORIS_LOADS_STUCK")


def test_tablets_of_no_table_hold_a_decommission_up(tmp_path: Path) -> None:
    # https://github.com/apache/doris/pull/42401
    cluster = Cluster("3.0", tables={"orders": (3, ("be1", "be2", "be3"))})
    cluster.backends["be4"].draining, cluster.backends["be4"].tablets = True, 12
    assert "No table: it was dropped" in hint(read(cluster, tmp_path), "DORIS_DRAIN_STUCK")


def test_a_second_follower_of_three_may_not_go(tmp_path: Path) -> None:
    # https://github.com/apache/doris/pull/28101
    cluster = Cluster("3.0")
    cluster.frontends["fe3"].runs = False
    reasons = evaluate(gate_facts(read(cluster, tmp_path)), ("prod/doris/fe1/fe",)).reasons
    assert "DORIS_FE_MAJORITY" in {reason.rule for reason in reasons}
