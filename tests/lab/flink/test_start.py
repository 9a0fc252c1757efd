"""`flink job start` on a real cluster: parallelism, arguments, and state that Flink cannot confirm as the newest."""

from __future__ import annotations

from pathlib import Path

from bdops.components.flink.lab import servers as flink
from bdops.components.flink.settings import JOBMANAGER
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.flink.job_commands import START, UPGRADE, error_of, ok, savepoints, with_job
from tests.support.flink.tally import counting

STOP = ("flink", "job", "stop", flink.JOB, "--yes")
CANARY = "canary-7Hq2x9"


def parallelism(lab: Lab) -> int:
    (running,) = flink.live_jobs(lab)
    return flink.ask(lab, f"/jobs/{running['jid']}/config")["execution-config"]["job-parallelism"]


def test_a_password_in_the_arguments_reaches_no_plan_or_journal(
    flink_lab: Lab, optional_bdops: Bdops, tmp_path: Path
) -> None:
    inventory = with_job(flink_lab, tmp_path, args=[*flink.job_args(flink_lab), "tally", "--password", CANARY])
    plan = tmp_path / "plan.json"
    with counting(flink_lab, jobs=2):
        runs = [
            ok(optional_bdops(*UPGRADE, *inventory, *more)) for more in (("--dry-run", "--plan-out", str(plan)), ())
        ]
    written = [plan, *(file for file in job_control.job_folders(flink_lab)[0].rglob("*") if file.is_file())]
    assert [file for file in written if CANARY.encode() in file.read_bytes()] == []
    assert [run for run in runs if CANARY in run.stdout + run.stderr] == []


def test_a_job_that_is_cancelled_after_the_plan_is_passed_over(
    flink_lab: Lab, optional_bdops: Bdops, tmp_path: Path
) -> None:
    lab, plan = flink_lab, tmp_path / "plan.json"
    brief = flink.submit(lab, ["brief", str(flink.shared(lab, "brief"))], parallelism=1)
    create = ("flink", "savepoint", "create", "--job", "brief", "--job", flink.JOB)
    try:
        lab.wait("both jobs", lambda: [job["state"] for job in flink.live_jobs(lab)] == ["RUNNING"] * 2, 120)
        ok(optional_bdops(*create, "--dry-run", "--plan-out", str(plan)))
    finally:
        with flink.rest(lab) as jobmanager:
            jobmanager.call("PATCH", f"/jobs/{brief}")
        lab.wait("its end", lambda: len(flink.live_jobs(lab)) == 1, 120)
    before = savepoints(lab)
    done = ok(optional_bdops("jobs", "start", str(plan), "--yes"))
    assert ("gets no savepoint" in " ".join(done.stderr.split()), len(savepoints(lab) - before)) == (True, 1)


def test_a_job_keeps_its_parallelism_and_needs_consent_once_flink_has_forgotten_it(
    flink_lab: Lab, optional_bdops: Bdops, tmp_path: Path
) -> None:
    lab, bdops = flink_lab, optional_bdops
    inventory, before = with_job(lab, tmp_path, parallelism=None), parallelism(lab)
    assert before > 1
    with counting(lab, jobs=3):
        ok(bdops(*STOP, *inventory))
        ok(bdops(*START, *inventory))
        assert parallelism(lab) == before
        ok(bdops(*STOP, *inventory))
        for change in (lab.stop, lab.start):
            for host in flink.HOSTS[JOBMANAGER]:
                change(JOBMANAGER, host)
        lab.wait("the TaskManagers", lambda: flink.ask(lab, "/overview")["taskmanagers"] == 3, flink.START_S)
        assert flink.ask(lab, "/jobs/overview")["jobs"] == []
        assert error_of(bdops, *START, *inventory)["code"] == "FLINK_STATE_UNCONFIRMED"
        ok(bdops(*START, *inventory, "--accept-risk", "FLINK_STATE_UNCONFIRMED"))
    assert parallelism(lab) == before
