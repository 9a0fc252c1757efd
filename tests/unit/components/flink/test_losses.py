"""What the actions on Flink destroy, and what a start keeps: the parallelism, and the secrecy of its arguments."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.flink.operations import losses
from bdops.components.flink.settings import JobSettings, Settings
from bdops.components.flink.snapshots.arguments import Launch, Starting
from bdops.components.flink.snapshots.planning import StartOptions, plan_start
from bdops.components.flink.snapshots.restore import committers, launch_args
from bdops.components.flink.state import DRILL_MARK, FlinkState, Job
from bdops.core.plan import Target
from bdops.core.step_arguments import from_json
from bdops.errors import ConfigError
from bdops.jobs.losses import unrequested
from bdops.snapshots.record import SnapshotRecord
from tests.support.flink.builders import BUSY, HEALTHY, IDLE, KEPT, LEADER, ORDERS, STANDBY, cluster, ended, job, record

ARGS = ("--password", "canary-7Hq2")
STOPPED = record("stop", final=True, job_id="run", parallelism=6)


def planned(
    folder: Path, records: list[SnapshotRecord], runs: list[Job], source: str | None = None, **options: Any
) -> list[Target]:
    (jar := folder / "orders.jar").touch()
    repository: Any = SimpleNamespace(
        cluster=SimpleNamespace(settings=Settings(jobs={"orders": JobSettings(jar=str(jar), args=ARGS)})),
        files=SimpleNamespace(records=lambda: records),
        ended_runs=lambda name: runs,
        destination="/list",
    )
    return plan_start(repository, cluster(jobs=tuple(runs)), "orders", StartOptions(**options), source, fresh=False)


def start_of(*arguments: Any, **options: Any) -> Starting:
    return from_json(planned(*arguments, **options)[-1].args, Starting)


@pytest.mark.parametrize(
    ("state", "server", "expected"),
    [
        (HEALTHY, BUSY, [None]),
        (HEALTHY, LEADER, [None]),
        (HEALTHY, IDLE, []),
        (HEALTHY, STANDBY, []),
        (cluster(job(interval_s=None)), BUSY, ["FLINK_NO_CHECKPOINTS"]),
        (cluster(job(restarts=False)), BUSY, ["FLINK_NO_RESTART"]),
        (cluster(job(restarts=False)), LEADER, [None]),
        (cluster(setup={"ha": "none"}), LEADER, ["FLINK_JOBS_LOST"]),
        (cluster(jobs=None), LEADER, ["FLINK_UNKNOWN"]),
        (cluster(without=(LEADER,), jobs=None), LEADER, []),
    ],
)
def test_a_stop_lists_its_jobs_and_which_do_not_come_back(
    state: FlinkState, server: str, expected: list[str | None]
) -> None:
    reported = list(losses.interrupted_jobs(state, server))
    assert [None if loss.recovery else loss.rule for loss in reported] == expected
    assert {loss.amount for loss in reported} <= {ORDERS.tasks if state.jobs else None}


@pytest.mark.parametrize(
    ("runs", "source", "rules"),
    [([ended()], None, []), ([], None, ["FLINK_STATE_UNCONFIRMED"]), ([], "stop", [])],
    ids=["remembered", "forgotten", "forgotten, but named"],
)
def test_a_start_is_refused_if_flink_may_have_forgotten_a_later_run(
    tmp_path: Path, runs: list[Job], source: str | None, rules: list[str]
) -> None:
    reported = losses.forgotten_runs(cluster(jobs=tuple(runs)), start_of(tmp_path, [STOPPED], runs, source))
    assert [reason.rule for reason in unrequested("flink job start", reported)] == rules


def test_dropped_state_is_listed_and_its_savepoint_is_held(tmp_path: Path) -> None:
    hold, start = planned(tmp_path, [STOPPED], [], drop_state=True)
    assert (hold.args["id"], hold.args["mark"]["kind"], hold.rank < start.rank) == ("stop", "hold", True)
    (loss,) = losses.state_left_behind(from_json(start.args, Starting))
    assert STOPPED.state["path"] in str(loss.recovery)


def test_a_start_keeps_the_parallelism_of_the_run_that_it_continues(tmp_path: Path) -> None:
    assert start_of(tmp_path, [STOPPED], []).launch.parallelism == 6
    assert start_of(tmp_path, [STOPPED], [], parallelism=3).launch.parallelism == 3
    cancelled = ended(id="later", completed=KEPT, parallelism=9)
    assert start_of(tmp_path, [STOPPED], [cancelled]).launch.parallelism == 9


def test_a_plan_refers_to_the_arguments_and_an_older_plan_keeps_its_own(tmp_path: Path) -> None:
    (target,) = planned(tmp_path, [STOPPED], [])
    assert ARGS[1] not in json.dumps([target.args, target.note])
    launch, jobs = from_json(target.args, Starting).launch, {"orders": JobSettings(args=ARGS)}
    assert launch_args(jobs, launch) == ARGS
    assert launch_args(jobs, from_json({**target.args["launch"], "args": []}, Launch)) == ()
    with pytest.raises(ConfigError, match="next to the real job"):
        launch_args(jobs, replace(launch, job_id=DRILL_MARK))


def test_a_sink_that_commits_is_found_in_a_job_graph() -> None:
    chained = {"description": "Map<br/>+- to kafka: Writer<br/>   +- to kafka: Committer<br/>"}
    assert committers([{"description": "Source: numbers<br/>"}, chained]) == ["to kafka: Committer"]
    assert committers([{"description": "tally<br/>+- Sink: Writer<br/>"}]) == []


@pytest.mark.parametrize(
    ("description", "reported"),
    [
        ("Map<br/>+- Sink: Unnamed<br/>", ["Sink: Unnamed"]),
        ("Map<br/>+- Sink: orders Writer<br/>", ["Sink: orders Writer"]),
        ("Map -&gt; (Sink: orders, Sink: Print to Std. Out)", ["Sink: orders"]),
        ("[2]:Calc(select=[id])<br/>+- [3]:Sink(table=[orders])<br/>", ["[3]:Sink(table=[orders])"]),
        ("IcebergFilesCommitter<br/>", ["IcebergFilesCommitter"]),
        ("Map<br/>:- Sink: Print to Std. Out<br/>+- Sink: Discard<br/>", []),
    ],
)
def test_a_legacy_sink_may_commit_unless_it_is_named_as_discarding(description: str, reported: list[str]) -> None:
    assert committers([{"description": description}]) == reported
