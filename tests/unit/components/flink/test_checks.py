"""Each check finds what it is for and nothing else, and `why` goes from a job to its cause."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.checks.model import CheckResult, Finding, Severity
from bdops.components.flink.state import DRILL_MARK, NO_LEADER, Checkpoint, Failure, FlinkState, JobManager, Pressure
from bdops.diagnosis.causes import CauseGraph, Explanation, find_problems, matching
from bdops.registry import causation
from bdops.snapshots.status import SnapshotStatus
from tests.support.flink.builders import BUSY, HEALTHY, IDLE, LEADER, OTHER_IDLE, STANDBY, cluster, job, results, wrong

OOPS = Failure(age_s=30, cause="IllegalStateException: oops")
SILENT = tuple(
    replace(taskmanager, silent_s=35) if taskmanager.instance == IDLE else taskmanager
    for taskmanager in HEALTHY.taskmanagers or ()
)
WAITING = job(tasks_running=2, tasks_waiting=2, in_state_s=30)
OLD = Checkpoint(id=7, age_s=400, took_s=1)


def saved(hours: float, failed: str | None = None) -> dict[str, SnapshotStatus]:
    at = HEALTHY.taken_at - timedelta(hours=hours)
    return {"orders": SnapshotStatus(folder="/list", good=1, newest="orders-1", newest_at=at, failed=failed)}


CASES = {
    "healthy": (HEALTHY, {}),
    "the standby is down": (cluster(without=(STANDBY,)), {"JOBMANAGER": "warning"}),
    "no HA, and two JobManagers": (cluster(setup={"ha": "none"}), {"HA_OFF": "critical"}),
    "a result is stuck": (cluster(stuck_results=("22",)), {"FAILOVER": "critical"}),
    "one TaskManager is lost": (cluster(without=(IDLE,)), {"TASKMANAGERS": "warning"}),
    "one is still registered, and silent": (cluster(taskmanagers=SILENT), {"TASKMANAGERS": "warning"}),
    "no slot is free": (cluster(without=(IDLE, OTHER_IDLE)), {"TASKMANAGERS": "critical", "SLOTS": "warning"}),
    "it uses all that come": (
        cluster(without=(IDLE, OTHER_IDLE), setup={"elastic": True}),
        {"TASKMANAGERS": "critical"},
    ),
    "tasks wait": (cluster(WAITING, without=(IDLE, OTHER_IDLE)), {"TASKMANAGERS": "critical", "SLOTS": "critical"}),
    "the job is gone": (cluster(jobs=()), {"JOB_MISSING": "critical"}),
    "it runs twice": (cluster(job(), job(completed=Checkpoint(age_s=20), id="2")), {"JOB_MISSING": "critical"}),
    "a drill runs beside it": (cluster(job(), job(id=DRILL_MARK, failures=(OOPS,))), {}),
    "it hangs in its end": (cluster(job(state="CANCELLING", in_state_s=700)), {"JOB_MISSING": "warning"}),
    "it has failed": (cluster(job(state="FAILED")), {"JOB_MISSING": "critical", "JOB_FAILED": "critical"}),
    "it had failed, and runs again": (cluster(job(), job(id="2", state="FAILED")), {}),
    "somebody's query has failed": (cluster(job(), job(name="select", state="FAILED")), {"JOB_FAILED": "warning"}),
    "it restarted once": (cluster(job(failures=(OOPS,))), {"JOB_RESTARTING": "warning"}),
    "three times": (cluster(job(failures=(OOPS,) * 3)), {"JOB_RESTARTING": "critical"}),
    "long ago": (cluster(job(failures=(replace(OOPS, age_s=700),) * 3)), {}),
    "in a rolling restart": (cluster(job(failures=(replace(OOPS, planned=True),) * 3)), {}),
    "its checkpoint is old": (cluster(job(completed=OLD)), {"CHECKPOINT_AGE": "warning"}),
    "and its interval long": (cluster(job(completed=OLD, interval_s=3600)), {}),
    "it never had one": (cluster(job(completed=None)), {"CHECKPOINT_AGE": "critical"}),
    "it writes none": (cluster(job(completed=None, interval_s=None)), {}),
    "a batch job": (cluster(job(completed=None, batch=True, tasks_running=1)), {}),
    "one in hand is slow": (cluster(job(running=Checkpoint(age_s=500))), {"CHECKPOINT_SLOW": "critical"}),
    "it is held back": (cluster(job(pressure=Pressure(percent=90, held_s=900))), {"BACKPRESSURE": "warning"}),
    "for a moment": (cluster(job(pressure=Pressure(percent=90, held_s=40))), {}),
    "its numbers are not told": (cluster(job(pressure=None)), {"BACKPRESSURE": "unknown"}),
    "its details are late": (
        cluster(job(checkpoints=None, failures=None, unread="late")),
        dict.fromkeys(("JOB_RESTARTING", "CHECKPOINT_AGE", "CHECKPOINT_SLOW", "CHECKPOINT_FOLDER"), "unknown"),
    ),
    "a new savepoint": (cluster(savepoints=saved(2)), {}),
    "an old one": (cluster(savepoints=saved(30)), {"SAVEPOINT_AGE": "warning"}),
    "the last one failed": (cluster(savepoints=saved(2, "disk full")), {"SAVEPOINT_AGE": "warning"}),
    "their list cannot be read": (
        cluster(savepoints={"orders": SnapshotStatus(folder="/list", error="stale handle")}),
        {"SAVEPOINT_AGE": "unknown", "SAVEPOINT_PROVED_AGE": "unknown"},
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_a_state_has_these_findings_and_no_others(case: str) -> None:
    state, expected = CASES[case]
    assert wrong(state) == expected


def test_a_wrong_password_makes_all_checks_unknown() -> None:
    refused = tuple(JobManager(name=name, answers=None, error="HTTP 401") for name in (LEADER, STANDBY))
    state = cluster(jobmanagers=refused, jobs=None, taskmanagers=None, stuck_results=None)
    assert set(wrong(state).values()) == {"unknown"}


def chain(state: FlinkState, target: str, *others: CheckResult) -> list[str]:
    def codes(explanation: Explanation) -> list[str]:
        return [explanation.code, *(codes(explanation.because[0]) if explanation.because else [])]

    problems = find_problems((*results(state), *others))
    return codes(CauseGraph(problems, causation()).explain(matching(problems, target))[0])


def critical(code: str, object: str) -> CheckResult:
    findings = (Finding(object, Severity.CRITICAL, "it is wrong"),)
    subject = f"prod/{code.partition('_')[0].lower()}"
    return CheckResult(code=code, severity=Severity.CRITICAL, subject=subject, summary="", objects=findings)


def test_old_checkpoints_lead_to_missing_slots_and_lost_taskmanagers() -> None:
    state = cluster(job(tasks_running=0, tasks_waiting=4, completed=OLD), without=(BUSY, IDLE, OTHER_IDLE))
    assert chain(state, "FLINK_CHECKPOINT_AGE") == ["FLINK_CHECKPOINT_AGE", "FLINK_SLOTS", "FLINK_TASKMANAGERS"]


def test_an_application_error_is_not_blamed_on_a_lost_taskmanager() -> None:
    assert chain(cluster(job(failures=(OOPS,)), without=(IDLE,)), "orders") == ["FLINK_JOB_RESTARTING"]


def test_a_job_restarts_for_the_partition_that_its_error_names() -> None:
    error = replace(OOPS, cause="TimeoutException: Expiring 3 record(s) for payments-3:120000 ms has passed")
    state = cluster(job(failures=(error,)))
    assert chain(state, "orders", critical("KAFKA_OFFLINE_PARTITIONS", "payments-3"))[-1] == "KAFKA_OFFLINE_PARTITIONS"
    assert chain(state, "orders", critical("KAFKA_OFFLINE_PARTITIONS", "clicks-3")) == ["FLINK_JOB_RESTARTING"]


def test_a_missing_leader_leads_to_zookeeper() -> None:
    waiting = tuple(JobManager(name=name, error=NO_LEADER) for name in (LEADER, STANDBY))
    state = cluster(jobmanagers=waiting, jobs=None, unread={"jobs": NO_LEADER})
    assert chain(state, "prod/flink", critical("ZK_QUORUM", "the quorum")) == ["FLINK_JOBMANAGER", "ZK_QUORUM"]


def test_a_checkpoint_waits_for_a_taskmanager_that_hangs() -> None:
    silent = tuple(
        replace(taskmanager, silent_s=40) if taskmanager.instance == BUSY else taskmanager
        for taskmanager in HEALTHY.taskmanagers or ()
    )
    state = cluster(job(running=Checkpoint(age_s=500)), taskmanagers=silent)
    assert chain(state, "orders") == ["FLINK_CHECKPOINT_SLOW", "FLINK_TASKMANAGERS"]
