"""On YARN: the application that a job starts in, and what keeps it from running twice."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.flink import gates
from bdops.components.flink.collect import parse
from bdops.components.flink.collect.yarn import applications
from bdops.components.flink.snapshots import sessions
from bdops.components.flink.snapshots.arguments import START, STOP, Launch, Saving, Starting
from bdops.components.flink.snapshots.planning import obstacles
from bdops.components.flink.state import ExpectedServer, FlinkState, Job, JobManager, Setup
from bdops.core.plan import GATE, Step
from bdops.core.step_arguments import as_json
from bdops.errors import BdopsError
from tests.support.flink.builders import ORDERS, cluster, job

RESOURCEMANAGER = ExpectedServer(name="prod/flink/rm1/resourcemanager", host="rm1", role="resourcemanager")
FIRST = JobManager(name="one (application_1_0001)", setup=Setup())
TWO = JobManager(name="two (application_1_0002)", setup=Setup())
DEDICATED = replace(TWO, setup=Setup(dedicated=True, takes_jars=False))
WAITING = JobManager(name=TWO.name, answers=False, error="it waits in YARN")
SILENT = JobManager(name=TWO.name, answers=None, error="no answer")
LAUNCH = Launch(job="orders", job_id="ours", jar="/orders.jar", sha256="", args=("--to", "a b"), parallelism=2)


def on_yarn(*jobmanagers: JobManager, jobs: tuple[Job, ...] = ()) -> FlinkState:
    return cluster(expected=(RESOURCEMANAGER,), jobmanagers=jobmanagers, jobs=jobs, taskmanagers=None)


def rules(state: FlinkState, action: str, arguments: Any) -> list[str]:
    step = Step(id="1", component="flink", name="orders", acts=(GATE, action), args=as_json(arguments))
    return [reason.rule for reason in obstacles(state, step)]


@pytest.mark.parametrize(
    ("state", "pattern", "expected"),
    [
        (on_yarn(FIRST), None, FIRST.name),
        (on_yarn(FIRST, DEDICATED), None, FIRST.name),
        (on_yarn(FIRST, TWO), "t*", TWO.name),
        (on_yarn(FIRST, TWO), "application_1_0002", TWO.name),
        (on_yarn(FIRST, TWO, jobs=(job(jobmanager=TWO.name),)), None, TWO.name),
        (on_yarn(FIRST, TWO), None, "FLINK_WHICH_SESSION"),
        (on_yarn(FIRST), "two", "FLINK_NO_SESSION"),
        (on_yarn(DEDICATED), None, "FLINK_NO_SESSION"),
        (on_yarn(replace(FIRST, port_shut="no answer")), None, "FLINK_ONLY_BY_PROXY"),
    ],
)
def test_a_job_needs_one_clear_session(state: FlinkState, pattern: str | None, expected: str) -> None:
    try:
        assert sessions.session_for(state, LAUNCH, pattern, None) == expected
    except BdopsError as e:
        assert e.code == expected  # noqa: PT017


@pytest.mark.parametrize(
    ("state", "expected"),
    [
        (on_yarn(FIRST, TWO), []),
        (on_yarn(FIRST, TWO, jobs=(job(jobmanager=TWO.name),)), ["FLINK_JOB_TWICE"]),
        (on_yarn(FIRST, DEDICATED, jobs=(job(name="clicks", jobmanager=TWO.name),)), []),
        (on_yarn(FIRST, DEDICATED), ["FLINK_UNKNOWN"]),
        (on_yarn(FIRST, WAITING), ["FLINK_UNKNOWN"]),
        (on_yarn(FIRST, SILENT), ["FLINK_UNKNOWN"]),
    ],
)
def test_the_safety_check_of_a_start_covers_all_applications(state: FlinkState, expected: list[str]) -> None:
    assert (
        rules(state, START, Starting(launch=replace(LAUNCH, application=FIRST.name), destination="/list")) == expected
    )


def test_another_application_holds_up_an_upgrade_before_the_stop_and_no_plain_stop() -> None:
    state = on_yarn(FIRST, WAITING, jobs=(job(jobmanager=FIRST.name),))
    fields: dict[str, Any] = {"id": "s", "destination": "/list", "by": "me", "folder": "hdfs:///sp", "request": ""}
    saving = Saving(job=ORDERS.name, job_id=ORDERS.id, application=FIRST.name, **fields)
    assert rules(state, STOP, saving) == []
    assert rules(state, STOP, replace(saving, then=LAUNCH)) == ["FLINK_UNKNOWN"]
    assert rules(on_yarn(FIRST, WAITING), STOP, replace(saving, application=TWO.name)) == ["FLINK_UNKNOWN"]


def test_application_mode_is_refused_with_the_equivalent_flink_commands() -> None:
    assert sessions.not_in_a_session(TWO.name, "abc", "hdfs:///sp", LAUNCH).hint == (
        "`flink stop -t yarn-application -Dyarn.application.id=application_1_0002 -p hdfs:///sp abc`, then with the "
        "path that it prints `flink run -t yarn-application -Dyarn.application.name=two -s SAVEPOINT -p 2 "
        "/orders.jar`, followed by the job's arguments from the inventory"
    )
    assert parse.setup([{"key": "execution.target", "value": "embedded"}], {}).dedicated
    assert not parse.setup([{"key": "execution.target", "value": "yarn-session"}], {}).dedicated


def test_an_application_that_yarn_has_not_accepted_yet_waits() -> None:
    fields = {"apps": {"app": [{"id": "application_1_0001", "name": "one", "state": "SUBMITTED"}]}}
    assert [bool(app.waits) for app in applications(fields, "*", "http")] == [True]


def test_containers_are_on_many_hosts_also_with_one_resourcemanager() -> None:
    assert gates.unshared(on_yarn(FIRST), "file:///data/savepoints")
