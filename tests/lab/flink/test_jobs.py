"""The state of a job is never lost and never doubled: in restarts and upgrades, and when bdops is killed."""

from __future__ import annotations

import shutil
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.components.flink.lab import servers as flink
from bdops.components.flink.settings import JOBMANAGER
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.cli import ran
from tests.support.flink.job_commands import START, UPGRADE, error_of, ok, savepoints, with_job
from tests.support.flink.tally import counting

EVENTS = 21
"""In the journal of an upgrade."""


def newest_job(lab: Lab) -> str:
    return job_control.job_folders(lab)[0].name


def listed(bdops: Bdops) -> list[dict[str, Any]]:
    return ok(bdops("flink", "savepoint", "list", "-o", "json")).json["data"]["snapshots"]


def jars(lab: Lab) -> list[str]:
    return [file["name"] for host in flink.HOSTS[JOBMANAGER] for file in flink.ask(lab, "/jars", host)["files"]]


def test_an_upgrade_goes_on_with_the_state(flink_lab: Lab, optional_bdops: Bdops) -> None:
    with counting(flink_lab, jobs=2):
        ok(optional_bdops(*UPGRADE, "--parallelism", "3"))
    assert flink.live_jobs(flink_lab)[0]["tasks"]["total"] == 5
    assert len(job_control.newest_events(flink_lab)) == EVENTS
    assert jars(flink_lab) == []


@pytest.mark.parametrize("page", ["/plan", "/stop", "/run"])
@pytest.mark.parametrize("when", ["before", "after"])
def test_killed_at_a_request_of_an_upgrade_and_resumed(
    flink_lab: Lab, optional_bdops: Bdops, home: Path, when: str, page: str
) -> None:
    before = savepoints(flink_lab)
    with counting(flink_lab, jobs=2):
        env = job_control.environment(flink_lab, home)
        assert ran(when, page, *UPGRADE, env=env, timeout_s=300, module="tests.support.flink.killer").returncode == -9
        ok(optional_bdops("jobs", "resume", newest_job(flink_lab), "--yes"))
    assert len(savepoints(flink_lab) - before) == 1
    assert jars(flink_lab) == []


@pytest.mark.parametrize(("when", "number"), job_control.moments(EVENTS - 1, 4))
def test_killed_at_an_event_of_an_upgrade_and_resumed(
    flink_lab: Lab, optional_bdops: Bdops, home: Path, when: str, number: int
) -> None:
    with counting(flink_lab, jobs=2):
        job_control.killed(flink_lab, home, when, number, *UPGRADE)
        ok(optional_bdops("jobs", "resume", newest_job(flink_lab), "--yes"))
    assert jars(flink_lab) == []


def test_a_job_is_started_from_its_newest_state_and_once(flink_lab: Lab, optional_bdops: Bdops) -> None:
    bdops = optional_bdops
    with counting(flink_lab, jobs=2):
        ok(bdops("flink", "savepoint", "create", "--name", "earlier", "--yes"))
        assert error_of(bdops, *START, "--fresh")["code"] == "FLINK_JOB_TWICE"
        ok(bdops("flink", "job", "stop", flink.JOB, "--yes"))
        assert flink.live_jobs(flink_lab) == []
        assert error_of(bdops, *START, "--from", "earlier")["code"] == "FLINK_OLD_STATE"
        assert error_of(bdops, *START, "--fresh")["code"] == "FLINK_OLD_STATE"
        ok(bdops(*START))
        ok(bdops(*START))


def test_a_jar_that_makes_no_job_is_found_before_the_stop(
    flink_lab: Lab, optional_bdops: Bdops, tmp_path: Path
) -> None:
    with counting(flink_lab):
        assert (
            error_of(optional_bdops, *UPGRADE, *with_job(flink_lab, tmp_path, args=[]))["code"] == "FLINK_JAR_REFUSED"
        )
    assert jars(flink_lab) == []


def test_a_savepoint_that_fails_stops_nothing_and_is_tried_again(flink_lab: Lab, optional_bdops: Bdops) -> None:
    folder = flink.shared(flink_lab, "savepoints")
    with counting(flink_lab, jobs=2):
        aside = folder.rename(folder.with_name("aside"))
        folder.touch()
        try:
            assert error_of(optional_bdops, *UPGRADE)["code"] == "FLINK_SAVEPOINT_FAILED"
        finally:
            folder.unlink()
            aside.rename(folder)
        assert len(flink.live_jobs(flink_lab)) == 1
        ok(optional_bdops("jobs", "resume", newest_job(flink_lab), "--yes"))


def test_savepoints_are_proved_and_pruned(flink_lab: Lab, optional_bdops: Bdops) -> None:
    bdops = optional_bdops
    with counting(flink_lab, jobs=2):
        ok(bdops(*UPGRADE))
        started_from = listed(bdops)[0]["snapshot"]
        for name in ("proved", "between", "newest"):
            ok(bdops("flink", "savepoint", "create", "--name", name, "--yes"))
        ok(bdops("flink", "savepoint", "drill", "proved", "--yes"))
        there = len(savepoints(flink_lab))
        before = [row for row in listed(bdops) if row["status"] == "complete"]
        ok(bdops("flink", "snapshot", "prune", "--keep", "1y", "--min-good", "1", "--yes"))
    assert {row["snapshot"] for row in listed(bdops)} == {started_from, "proved", "newest"}
    assert there - len(savepoints(flink_lab)) == len(before) - 3


@pytest.mark.thorough  # tests/unit/snapshots has the rule
def test_savepoints_that_are_gone_do_not_replace_one_that_exists(flink_lab: Lab, optional_bdops: Bdops) -> None:
    made = []
    for name in ("kept-real", "kept-gone"):
        before = savepoints(flink_lab)
        ok(optional_bdops("flink", "savepoint", "create", "--name", name, "--yes"))
        made += savepoints(flink_lab) - before
    shutil.rmtree(flink.shared(flink_lab, "savepoints") / made[1])
    ok(optional_bdops("flink", "savepoint", "prune", "--keep", "1y", "--min-good", "1", "--match", "kept-*", "--yes"))
    assert made[0] in savepoints(flink_lab)


def test_a_rolling_restart_changes_the_leader_once(flink_lab: Lab, optional_bdops: Bdops) -> None:
    def leaderships() -> int:
        logs = (flink_lab.host(host).logs / f"{JOBMANAGER}.log" for host in flink.HOSTS[JOBMANAGER])
        return sum(log.read_text().count("DefaultDispatcherRunner was granted leadership") for log in logs)

    spawns, before = job_control.spawns(flink_lab, "flink"), leaderships()
    with counting(flink_lab):
        ok(optional_bdops("flink", "restart", "--yes", timeout_s=900))
    assert job_control.spawns(flink_lab, "flink") == {name: number + 1 for name, number in spawns.items()}
    assert leaderships() == before + 1


def test_a_version_that_cannot_read_the_state_loses_nothing(
    flink_lab: Lab, optional_bdops: Bdops, tmp_path: Path
) -> None:
    bdops = optional_bdops
    with counting(flink_lab, jobs=2):
        failed = error_of(
            bdops, *UPGRADE, *with_job(flink_lab, tmp_path, args=[*flink.job_args(flink_lab), "another-uid"])
        )
        assert failed["code"] == "FLINK_JOB_NOT_STARTED"
        assert "Cannot map checkpoint/savepoint state" in failed["message"]
        assert "FLINK_JOB_FAILED" in bdops("why", flink.JOB).stdout
        ok(bdops("jobs", "abort", newest_job(flink_lab), "--yes"))
        ok(bdops(*START))
        # The result of the job that failed would end each new leader.
        status = bdops("flink", "status", "-o", "json").json["data"]
        leader = ("flink", "restart", f"{flink_lab.name}/flink/{status['leader']}", "--yes")
        assert error_of(bdops, *leader)["code"] == "FLINK_NO_TAKEOVER"
        checks = bdops("flink", "check", "-o", "json").json["data"]["checks"]
        for finding in next(check["objects"] for check in checks if check["code"] == "FLINK_FAILOVER"):
            Path(finding["detail"].rpartition("file://")[2]).unlink()
        ok(bdops(*leader, "--accept-risk", "FLINK_NO_TAKEOVER", timeout_s=600))
        checks = bdops("flink", "check", "-o", "json").json["data"]["checks"]
        assert [check["severity"] for check in checks if check["code"] == "FLINK_FAILOVER"] == ["ok"]


@pytest.mark.thorough
def test_too_many_subtasks_for_the_state_are_found_before_the_stop(flink_lab: Lab, optional_bdops: Bdops) -> None:
    wide = (*UPGRADE, "--parallelism", "129", "--accept-risk", "FLINK_NO_ROOM")
    with counting(flink_lab):
        assert error_of(optional_bdops, *wide)["code"] == "FLINK_MAX_PARALLELISM"
    ok(optional_bdops("jobs", "abort"))
    failed = error_of(optional_bdops, *wide, "--accept-risk", "FLINK_MAX_PARALLELISM")
    assert "maximum parallelism (128)" in failed["message"]


@pytest.mark.thorough
def test_a_job_that_does_not_start_keeps_no_other_from_its_savepoint(
    flink_lab: Lab, optional_bdops: Bdops, tmp_path: Path
) -> None:
    content = yaml.safe_load(flink_lab.inventory.read_text())
    content["clusters"][flink_lab.name]["components"]["flink"].setdefault("restart", {})["gate_timeout_s"] = 2
    (file := tmp_path / "inventory.yaml").write_text(yaml.safe_dump(content))
    sick = flink.submit(flink_lab, ["sick", str(flink.shared(flink_lab, "sick"))], parallelism=50)
    try:
        flink_lab.wait("both jobs to be listed", lambda: len(flink.live_jobs(flink_lab)) == 2, 60)
        argv = ("flink", "savepoint", "create", "--job", "sick", "--job", flink.JOB, "--yes", "-o", "json")
        done = optional_bdops("-i", str(file), *argv)
    finally:
        with flink.rest(flink_lab) as jobmanager:
            jobmanager.call("PATCH", f"/jobs/{sick}")
        flink_lab.wait("its end", lambda: len(flink.live_jobs(flink_lab)) == 1, 60)
    assert done.returncode == 7, done.stdout
    data = done.json["data"]
    assert [[step["name"].split("-")[0] for step in data[key]] for key in ("steps", "failed")] == [
        [flink.JOB],
        ["sick"],
    ]
