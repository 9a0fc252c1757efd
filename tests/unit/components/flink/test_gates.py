"""What may stop, in which order, and when it is back."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.flink.gates import gate_facts
from bdops.components.flink.operations import restart
from bdops.components.flink.state import Checkpoint, ExpectedServer, FlinkState
from bdops.core.gate import evaluate
from bdops.core.plan import steps_in_waves
from tests.support.flink.builders import BUSY, HEALTHY, IDLE, LEADER, ORDERS, OTHER_IDLE, STANDBY, cluster, job

ALL = [server.name for server in HEALTHY.expected]
STALE = cluster(job(completed=Checkpoint(age_s=400)))
UNMATCHED = replace(
    HEALTHY, taskmanagers=tuple(replace(taskmanager, instance=None) for taskmanager in HEALTHY.taskmanagers or ())
)
SILENT = tuple(
    replace(taskmanager, silent_s=45) if taskmanager.instance == BUSY else taskmanager
    for taskmanager in HEALTHY.taskmanagers or ()
)
CUT_OFF = tuple(
    replace(jobmanager, cut_off="late") if jobmanager.name == STANDBY else jobmanager
    for jobmanager in HEALTHY.jobmanagers or ()
)
CASES = [
    (replace(HEALTHY, jobmanagers=CUT_OFF), [LEADER], ["NO_STANDBY"]),
    (replace(HEALTHY, jobmanagers=CUT_OFF), [STANDBY], []),
    (replace(HEALTHY, taskmanagers=SILENT), [BUSY], []),
    (replace(cluster(job(interval_s=None)), taskmanagers=SILENT), [BUSY], ["UNKNOWN"]),
    (replace(cluster(job(restarts=False)), taskmanagers=SILENT), [BUSY], ["UNKNOWN"]),
    (UNMATCHED, [BUSY], ["UNKNOWN"]),
    (cluster(setup={"ha_storage": "file:///var/ha"}), [LEADER], ["LOCAL_STATE"]),
    (cluster(setup={"ha_storage": "file:///var/ha"}, shared_dirs=("/var",)), [LEADER], []),
    (
        cluster(job(age_s=5, completed=None, restored=Checkpoint(age_s=1, path="file:/c/j/chk-1"))),
        [BUSY],
        ["LOCAL_STATE"],
    ),
    (HEALTHY, [LEADER], []),
    (HEALTHY, [BUSY, IDLE], []),
    (HEALTHY, [BUSY, IDLE, OTHER_IDLE], ["NO_ROOM"]),
    (HEALTHY, [LEADER, STANDBY], ["NO_STANDBY"]),
    (cluster(without=(STANDBY,)), [LEADER], ["NO_STANDBY"]),
    (cluster(without=(STANDBY,)), [STANDBY], []),
    (cluster(without=(IDLE, OTHER_IDLE)), [BUSY], ["NO_ROOM"]),
    (cluster(setup={"ha": "none"}), [LEADER], ["JOBS_LOST"]),
    (cluster(stuck_results=("22",)), [LEADER], ["NO_TAKEOVER"]),
    (cluster(stuck_results=("22",)), [STANDBY], []),
    (cluster(stuck_results=("22",), leader=None), [STANDBY], ["NO_TAKEOVER"]),
    (STALE, [BUSY], ["CHECKPOINT_OLD"]),
    (STALE, [LEADER], ["CHECKPOINT_OLD"]),
    (STALE, [IDLE, STANDBY], []),
    (cluster(job(interval_s=None)), [BUSY], ["NO_CHECKPOINTS"]),
    (cluster(job(restarts=False)), [BUSY], ["NO_RESTART"]),
    (cluster(job(restarts=False)), [LEADER], []),
    (cluster(job(checkpoints=None)), [BUSY], ["UNKNOWN"]),
    (cluster(job(tasks_running=0)), [IDLE], ["JOB_UNSTEADY"]),
    (cluster(job(tasks_running=0), without=(BUSY,)), [BUSY], []),
    (cluster(jobs=None), [IDLE], ["UNKNOWN"]),
    (cluster(jobs=None, without=(LEADER, STANDBY)), [LEADER, STANDBY], []),
]


@pytest.mark.parametrize(("state", "going", "rules"), CASES)
def test_the_safety_check_reports_these_rules(state: FlinkState, going: list[str], rules: list[str]) -> None:
    assert [reason.rule.removeprefix("FLINK_") for reason in evaluate(gate_facts(state), going).reasons] == rules


def test_a_restart_does_not_wait_for_a_job_that_was_already_unhealthy() -> None:
    state = cluster(job(state="RESTARTING"))
    assert evaluate(gate_facts(state, restart.baseline(state)["wounded"]), [IDLE]).reasons == ()


def test_the_job_moves_once_and_the_leader_is_last() -> None:
    waves = steps_in_waves("flink", restart.targets(HEALTHY, ALL, "restart"), gate_facts(HEALTHY))
    assert [[step.name for step in wave] for wave in waves] == [[IDLE, OTHER_IDLE], [BUSY], [STANDBY], [LEADER]]


@pytest.mark.parametrize(
    ("after", "waits_for"),
    [
        (HEALTHY, ""),
        (cluster(job(completed=None, restored=Checkpoint(id=1440, age_s=1))), ""),
        (cluster(job(state="CANCELED")), ""),
        (cluster(job(tasks_running=0)), "job orders: it runs 0 of 4 tasks"),
        (cluster(job(state="FAILED")), "job orders: it is FAILED"),
        (cluster(jobs=()), "job orders: Flink no longer knows it"),
        (cluster(job(completed=Checkpoint(id=1, age_s=1))), "job orders: it had checkpoint 1440, and has 1"),
    ],
)
def test_the_leader_is_back_when_each_job_has_its_state(after: FlinkState, waits_for: str) -> None:
    assert ORDERS.id in restart.baseline(HEALTHY)["jobs"]
    assert restart.verify_started(after, LEADER, "restart", restart.baseline(HEALTHY)).waiting_for == waits_for


def test_on_yarn_flink_does_not_hold_up_the_maintenance_of_a_resourcemanager() -> None:
    server = ExpectedServer(name="prod/flink/rm1/resourcemanager", host="rm1", role="resourcemanager")
    state = cluster(expected=(server,), taskmanagers=None)
    assert evaluate(gate_facts(state), [server.name]).reasons == ()
    assert restart.targets(state, [server.name], "stop") == ()
