"""Recorded responses of real FEs (2.1.11 and 4.0.8), and the faults that they showed. Their BEs were simulated."""

from __future__ import annotations

import gzip
import json
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from pydantic import TypeAdapter

from bdops.checks.model import CheckResult
from bdops.components.doris.client.sql import Row, SqlSession
from bdops.components.doris.collect import master, parse
from bdops.components.doris.state import DorisState
from tests.support.cli import bdops
from tests.support.doris.answers import Cluster
from tests.support.doris.builders import result
from tests.support.doris.stand_in import served

DATA = Path(__file__).with_name("data")


def recording(name: str) -> Any:
    return json.loads(gzip.decompress((DATA / f"{name}.json.gz").read_bytes()))


class Recorded(SqlSession):
    """The rows that a master gave, by statement."""

    is_late = False

    def __init__(self, answers: dict[str, list[Row]]) -> None:
        self._answers = answers

    def _rows(self, statement: str) -> list[Row]:
        return self._answers[statement]


@pytest.mark.parametrize("release", ["2.1.11", "4.0.8"])
def test_the_answers_of_a_master_are_read(release: str) -> None:
    recorded = recording(f"{release}-answers")
    sql, now = Recorded(recorded["answers"]), datetime.fromisoformat(recorded["taken_at"])
    backends = [parse.backend(row, lambda *_: None, UTC) for row in sql.rows("SHOW BACKENDS")]
    frontends = [parse.frontend(row, lambda *_: None, UTC) for row in sql.rows("SHOW FRONTENDS")]
    assert ([be.alive for be in backends], sum(fe.is_master for fe in frontends)) == ([True] * 4, 1)
    assert {disk.free_bytes for disk in master.read_disks(sql, backends)} == {800 * 2**30}
    replicas = {spread.table: spread.replicas for spread in master.read_table_replicas(sql)}
    assert [replicas[f"shop.{name}"] for name in ("orders", "mv", "lone")] == [3, 3, 1]
    assert [view.name for view in master.read_views(sql)] == ["shop.mv"]
    assert [colocation.name for colocation in master.read_colocations(sql)] == ["shop.g1"]
    assert ("schema change", "orders") in [(job.kind, job.name) for job in master.read_jobs(sql, UTC, now, 10)]
    (loads,) = (load for load in master.read_loads(sql, UTC, now) if load.database == "shop")
    assert loads.oldest_open
    assert loads.failed_at
    assert loads.oldest_open.began_at < now > loads.failed_at
    finished = [repair.error or "" for repair in master.read_repairs(sql, UTC, now) if repair.state == "FINISHED"]
    assert finished
    assert not [error for error in finished if "waiting" in error]


def run_on_state(name: str, home: Path, *words: str, **changes: object) -> tuple[int, str]:
    (file := home / "state.json").write_text(json.dumps(recording(name) | changes))
    done = bdops(*words, "--state", str(file), home=home)
    return done.returncode, " ".join(done.stdout.split())


def test_the_audit_log_is_a_risk_of_its_own(tmp_path: Path) -> None:
    code, text = run_on_state("4.0.8-new", tmp_path, "doris", "can-stop", "be1")
    assert (code, "DORIS_OWN_TABLES" in text, "DORIS_LAST_REPLICA" in text) == (2, True, False), text
    accept = ("--accept-risk", "DORIS_OWN_TABLES")
    assert run_on_state("4.0.8-new", tmp_path, "doris", "can-stop", "be1", *accept)[0] == 0
    assert run_on_state("4.0.8-new", tmp_path, "doris", "can-stop", "be1", "be2", *accept)[0] == 2


def check_result(name: str, code: str) -> CheckResult:
    return result(TypeAdapter(DorisState).validate_json(json.dumps(recording(name))), code)


@pytest.mark.parametrize("name", ["4.0.8-bad-rows-and-a-dead-be", "2.1.11-failures-before-a-death"])
def test_a_dead_backend_is_not_blamed_for_unrelated_load_failures(name: str) -> None:
    assert check_result(name, "DORIS_BE_DOWN").objects
    assert [finding.blames for finding in check_result(name, "DORIS_LOADS_FAILING").objects] == [()]


@pytest.mark.parametrize(
    ("name", "cause"),
    [("4.0.8-all-fes-down", "doris.fe_down.all"), ("2.1.11-no-query-port", "doris.fe_down.only_http")],
)
def test_the_cause_of_frontends_that_are_down(name: str, cause: str) -> None:
    assert check_result(name, "DORIS_FE_DOWN").cause == cause


def test_a_follower_without_a_helper_gets_the_advice_of_its_log_rule() -> None:
    assert "--helper" in (check_result("4.0.8-followers-without-a-helper", "DORIS_FE_DOWN").hint or "")


def test_only_the_frontend_of_another_cluster_may_stop(tmp_path: Path) -> None:
    codes = [
        run_on_state("2.1.11-empty-meta-dir", tmp_path, "doris", "can-stop", name)[0] for name in ("fe1", "fe2", "be1")
    ]
    assert codes == [0, 2, 2]
    assert run_on_state("2.1.11-empty-meta-dir", tmp_path, "doris", "can-stop", "fe1", backends=[])[0] == 2, (
        "who is the empty one?"
    )


PRINTED = "2027-01-09 02:09:19,003 ERROR (MASTER fe_e8f6(1)|1) [Throwable$WrappedPrintStream.println():763] "


@pytest.mark.parametrize(
    ("line", "there", "absent"),
    [
        (
            f"{PRINTED}java.io.IOException: odd thing" + f"\n{PRINTED}\tat a.Start.main(Start.java:97)" * 6,
            "odd thing",
            "Start.java",
        ),
        (
            "2027-01-09 02:09:16,217 ERROR (main|1) [Util.report():128] SLF4J: Actual binding",
            "No log rule matches",
            "this error",
        ),
        ('<Logger name="audit" level="ERROR" additivity="false">', "No log rule matches", "has this error"),
        ("W0101 10:00:00.0 1 heartbeat_server.cpp:1] invalid cluster id: 42. ignore.", "BE belongs", "FE has made"),
        (
            (
                "Failed to find enough backend, please check the replication num. Backends details: "
                "[[backendId=10002, host=10.77.0.21, is in black list, exclude it]]"
            ),
            "`brpc_port`",
            "storage_medium",
        ),
        ("errCode = 2, detailMessage = send fragments failed. UNAVAILABLE: io exception", "broke", "in time"),
    ],
)
def test_a_line_of_a_log(line: str, there: str, absent: str, tmp_path: Path) -> None:
    (file := tmp_path / "fe.out").write_text(f"{line}\n")
    text = bdops("doris", "log", str(file), home=tmp_path).stdout
    assert (there in text, absent in text) == (True, False), text


@pytest.mark.parametrize("release", ["1.2", "3.0"])
def test_an_alter_that_hangs_is_a_statement_that_runs(release: str, tmp_path: Path) -> None:
    cluster = Cluster(release)
    cluster.frontends["fe1"].queries_s, cluster.frontends["fe1"].alters_s = (60,), (400,)
    with served(cluster, tmp_path) as doris:
        first = (doris.state().queries or ())[0]
    assert first.longest
    assert (first.running, first.longest.running_s) == (2, 400)


def test_a_user_with_few_connections_gets_all_answers(tmp_path: Path) -> None:
    cluster = Cluster("3.0")
    cluster.frontends[cluster.master or ""].most_connections = 3
    with served(cluster, tmp_path) as doris:
        assert doris.state().unread == {}
