"""Doris is asked about each database, and there may be hundreds, which come and go."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

from bdops.components.doris.collect.collector import read_state
from bdops.components.doris.gates.rules import gate_facts
from bdops.components.doris.state import Loads
from tests.support.doris.answers import Answer, Cluster, Refusal, table
from tests.support.doris.stand_in import served
from tests.unit.components.doris.test_doris_checks import judged, wrong


class WithDropped(Cluster):
    """A database is listed, and gone when it is asked for."""

    is_dropped = False

    def _loads(self, path: list[str], shop: Mapping[str, object]) -> Answer:
        if path == ["transactions"] and not self.is_dropped:
            return table("DbId DbName RunningTransactionNum", [{"DbId": 12, "DbName": "scratch"}, shop])
        if path[:2] == ["transactions", "12"]:
            self.is_dropped = True
            raise Refusal("databaseTransactionMgr[12] does not exist")
        return super()._loads(path, shop)


def test_a_database_that_is_dropped_meanwhile_costs_no_check_its_answer(tmp_path: Path) -> None:
    with served(WithDropped("3.0", transactions=[("COMMITTED", 600, "")]), tmp_path) as doris:
        assert wrong(doris.state()) == {"LOADS_STUCK": "warning"}


class WithMany(Cluster):
    """Empty databases are listed before `shop`."""

    empty_count, of_empty = 500, 0

    def _of_master(self, statement: str) -> Answer:
        if re.search(r"/[1-9]\d{3}\b|`empty", statement):
            self.of_empty += 1
            return table("Id", [])
        return super()._of_master(statement)

    def _loads(self, path: list[str], shop: Mapping[str, object]) -> Answer:
        if path != ["transactions"]:
            return super()._loads(path, shop)
        empty = [{"DbId": 1000 + n, "DbName": f"empty{n}"} for n in range(self.empty_count)]
        return table(
            "DbId DbName RunningTransactionNum", [db | {"RunningTransactionNum": 0} for db in (*empty, {**shop})]
        )


def test_a_failed_job_in_the_last_of_many_databases_is_found(tmp_path: Path) -> None:
    cluster = WithMany("3.0", jobs={"BACKUP": [("CANCELLED", 600, "NoSuchBucket")]})
    cluster.empty_count = 55
    with served(cluster, tmp_path) as doris:
        state = read_state(doris.deployment, timeout_s=120, readings=frozenset({"jobs"}))
    assert [job for job in state.jobs or () if not job.state] == []
    assert wrong(state)["JOBS"] == "warning"


def test_checks_that_have_left_databases_out_are_unknown(tmp_path: Path) -> None:
    cluster = WithMany("3.0")
    cluster.empty_count = 2
    with served(cluster, tmp_path, job_databases=1) as doris:
        state = doris.state()
    assert wrong(state) == {"JOBS": "unknown"}
    assert wrong(replace(state, loads=(*(state.loads or ()), Loads(database="late"))))["LOADS_FAILING"] == "unknown"


def test_of_many_databases_the_largest_are_asked_for_jobs_and_the_check_says_so(tmp_path: Path) -> None:
    cluster = WithMany("3.0", usage={"ReplicaCount": 960}, jobs={"BACKUP": [("CANCELLED", 600, "NoSuchBucket")]})
    with served(cluster, tmp_path, job_databases=50) as doris:
        state = doris.state()
    jobs = judged(state)["JOBS"]
    assert "not told: the schema changes and backups of 451 databases" in repr(gate_facts(state))
    assert 0 < cluster.of_empty <= 3 * 500 + 8 * 50
    assert "LOSSES_UNKNOWN" not in repr(gate_facts(state))
    assert jobs.summary.startswith("0 jobs under way, 1 failed")
    assert "only 50 of 501 databases are asked" in jobs.summary


def test_a_stable_group_on_a_dropped_backend_is_told(tmp_path: Path) -> None:
    """https://github.com/apache/doris/issues/7019"""
    for dropped in ((), (77,)):
        with served(Cluster("3.0", groups={"g": ""}, dropped_backends=dropped), tmp_path) as doris:
            assert ("was dropped" in str(judged(doris.state())["TABLETS_UNHEALTHY"].objects)) == bool(dropped)
