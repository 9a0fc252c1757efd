"""Which state a job goes on from, which savepoints stay, and what keeps a second job from starting."""

from __future__ import annotations

import zipfile
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.flink.collect import parse
from bdops.components.flink.settings import JobSettings, Settings
from bdops.components.flink.snapshots.arguments import START, STOP, Launch, Saving, Starting
from bdops.components.flink.snapshots.create import failure_of, final_path
from bdops.components.flink.snapshots.planning import StartOptions, _launch, failed_jobs, obstacles, plan_start
from bdops.components.flink.snapshots.restore import has_worked, over_max_parallelism
from bdops.components.flink.snapshots.selection import newest_state, own_path, run_ids, why_needed
from bdops.components.flink.state import (
    DRILL_MARK,
    Checkpoint,
    Checkpoints,
    ExpectedServer,
    FlinkState,
    Job,
    JobManager,
    Setup,
)
from bdops.core.plan import GATE, Step
from bdops.core.step_arguments import as_json, from_json
from bdops.errors import ConfigError, Refused
from bdops.snapshots.record import SnapshotRecord
from tests.support.flink.builders import (
    ANSWERS,
    HEALTHY,
    IDLE,
    KEPT,
    NOT_KEPT,
    ORDERS,
    OTHER_IDLE,
    cluster,
    ended,
    job,
    record,
)

STOPPED, USED = record("stop", final=True), record("stop", final=True, started_as="run")


@pytest.mark.parametrize(
    ("records", "runs", "path"),
    [
        ([STOPPED], [], "hdfs:///sp/stop"),
        ([USED], [], None),
        ([USED], [ended(state="FAILED")], "hdfs:///sp/stop"),
        ([USED], [ended(completed=KEPT)], "hdfs:///chk-9"),
        ([USED], [ended(completed=NOT_KEPT)], None),
        ([STOPPED], [ended(completed=NOT_KEPT)], None),
        ([STOPPED], [ended(id=DRILL_MARK, completed=KEPT)], "hdfs:///sp/stop"),
        ([record("stop", 5, final=True), record("nightly")], [], None),
        ([], [ended(completed=NOT_KEPT, in_state_s=900), ended(completed=KEPT, in_state_s=9)], "hdfs:///chk-9"),
        # Just after a stop, Flink's cache still has the checkpoints from before it.
        ([record("stop", final=True, job_id="run")], [ended(completed=KEPT)], "hdfs:///sp/stop"),
        ([record("stop", final=True, job_id="run")], [ended(completed=NOT_KEPT)], "hdfs:///sp/stop"),
        # A job without checkpoints has worked on from what it restored.
        ([USED], [ended(interval_s=None, restored=KEPT)], None),
        # A JobManager that leads again remembers its own runs, and not those of the leader in between.
        (
            [record("first", 1, final=True, job_id="run"), record("second", final=True, job_id="later")],
            [ended(savepoint=replace(KEPT, final=True))],
            "hdfs:///sp/second",
        ),
    ],
)
def test_the_newest_state_is_taken_or_none(records: list[SnapshotRecord], runs: list[Job], path: str | None) -> None:
    result = newest_state(records, runs)
    assert result is not None
    assert result.path == path


def test_a_stopped_job_reports_its_savepoint_when_the_request_is_forgotten() -> None:
    def final(answer: str) -> str | None:
        return final_path(parse.checkpoints(ANSWERS["checkpoints config"], ANSWERS[answer], 0))

    assert final("checkpoints after stop") == ANSWERS["stop done"]["operation"]["location"]
    assert final("checkpoints held back") is None


def test_completed_is_not_success() -> None:
    assert ANSWERS["stop failed"]["status"] == {"id": "COMPLETED"}
    assert "Failed to create savepoint directory" in parse.root_cause(failure_of(ANSWERS["stop failed"]) or "")
    assert failure_of(ANSWERS["stop done"]) is failure_of(ANSWERS["disposed"]) is None


def test_savepoints_that_a_job_needs_are_kept() -> None:
    old, new = record("old", 9), record("new")
    from_old = job(restored=Checkpoint(age_s=1, path="hdfs://ns1/sp/old/_metadata"))
    assert [bool(why_needed(saved, [old, new], [ORDERS])) for saved in (old, new)] == [False, False]
    assert [bool(why_needed(saved, [old, new], [from_old])) for saved in (old, new)] == [True, False]
    assert [bool(why_needed(saved, [old, new], [])) for saved in (old, new)] == [False, True]
    assert [bool(why_needed(saved, [old, new], None)) for saved in (old, new)] == [True, True]
    assert why_needed(record("old", started_as=ORDERS.id), [], [ORDERS])


@pytest.mark.parametrize(
    ("state", "older", "rules"),
    [
        (cluster(jobs=()), None, []),
        (HEALTHY, None, ["FLINK_JOB_TWICE"]),
        (cluster(job(id="ours"), without=(IDLE, OTHER_IDLE)), "newer", []),
        (cluster(jobs=()), "newer", ["FLINK_OLD_STATE"]),
        (cluster(jobs=(), without=(IDLE, OTHER_IDLE)), None, ["FLINK_NO_ROOM"]),
        (cluster(jobs=None), None, ["FLINK_UNKNOWN"]),
    ],
)
def test_the_safety_check_of_a_start(state: FlinkState, older: str | None, rules: list[str]) -> None:
    launch = Launch(job="orders", job_id="ours", jar="/orders.jar", sha256="", parallelism=2)
    args = as_json(Starting(launch=launch, destination="/list", older=older))
    step = Step(id="1", component="flink", name="start orders", acts=(GATE, START), args=args)
    assert [reason.rule for reason in obstacles(state, step)] == rules


def test_a_starting_job_may_need_any_savepoint() -> None:
    old, new = record("old", 9), record("new")
    assert why_needed(old, [old, new], [job(state="INITIALIZING", completed=None, restored=None)])


@pytest.mark.parametrize(
    ("state", "folder", "rules"),
    [
        (HEALTHY, "hdfs:///sp", []),
        (cluster(ended(id=ORDERS.id), ended(in_state_s=ORDERS.in_state_s + 9)), "hdfs:///sp", []),
        (cluster(job(id="next")), "hdfs:///sp", ["FLINK_JOB_REPLACED"]),
        (cluster(ended(id=ORDERS.id, in_state_s=90), ended(in_state_s=9)), "hdfs:///sp", ["FLINK_JOB_REPLACED"]),
        (HEALTHY, "file:///data/sp", ["FLINK_LOCAL_STATE"]),
        (cluster(shared_dirs=("/data",)), "file:///data/sp", []),
    ],
)
def test_the_safety_check_of_a_stop(state: FlinkState, folder: str, rules: list[str]) -> None:
    saving = Saving(id="s", destination="/list", by="me", job=ORDERS.name, job_id=ORDERS.id, folder=folder, request="")
    step = Step(id="1", component="flink", name="stop orders", acts=(GATE, STOP), args=as_json(saving))
    assert [reason.rule for reason in obstacles(state, step)] == rules


def test_a_run_since_the_plan_shows_and_the_start_itself_does_not() -> None:
    def runs(records: list[SnapshotRecord], *jobs: Job) -> tuple[str, ...]:
        return run_ids(records, jobs, "orders", own="ours")

    stop = record("stop", job_id="old", started_as="ours")
    assert runs([stop], job(id="ours"), job(id=DRILL_MARK), job(id="x", name="billing")) == ("old",)
    assert runs([stop], ended()) == ("old", "run")
    assert runs([record("stop", job_id="old", started_as="theirs")]) == ("old", "theirs")
    assert runs([stop, record("next", job_id="ours")]) == ("old", "ours")


def test_a_directory_of_two_records_is_deleted_with_the_last() -> None:
    first, second = record("first"), record("second", path="hdfs:///sp/first")
    assert own_path(first, [first, second]) is None
    assert own_path(second, [second, record("other")]) == "hdfs:///sp/first"


def test_a_job_that_a_new_leader_has_recovered_has_worked() -> None:
    assert has_worked(Checkpoints(restored=KEPT))
    assert not has_worked(Checkpoints(restored=replace(KEPT, is_savepoint=True)))


def test_a_job_that_is_ending_does_not_count_as_started() -> None:
    no_repository: Any = None
    with pytest.raises(Refused, match="CANCELLING"):
        plan_start(no_repository, cluster(job(state="CANCELLING")), ORDERS.name, StartOptions(), None, fresh=False)


@pytest.mark.parametrize("drill_args", [None, ("--to", "orders")])
def test_a_restore_test_needs_its_own_arguments(drill_args: tuple[str, ...] | None) -> None:
    declared = JobSettings(jar="orders.jar", args=("--to", "orders"), drill_args=drill_args)
    repository: Any = SimpleNamespace(cluster=SimpleNamespace(settings=Settings(jobs={"orders": declared})))
    with pytest.raises(ConfigError, match="next to the real job"):
        _launch(repository, HEALTHY, "orders", StartOptions(), drill=True)


FIRST, OTHER = "a1" * 16, "b2" * 16
AT_ONCE = [
    ended(id=FIRST, age_s=900, in_state_s=60, completed=replace(KEPT, path="hdfs:///one")),
    ended(id=OTHER, age_s=100, in_state_s=9, completed=replace(KEPT, path="hdfs:///other")),
]
FORGOTTEN = [record("one", 2, job_id=FIRST, beside=[OTHER]), record("other", 1, job_id=OTHER, final=True)]


def start_of(folder: Path, records: list[SnapshotRecord], runs: list[Job], source: str | None) -> Starting:
    with zipfile.ZipFile(folder / "orders.jar", "w") as jar:
        jar.writestr("a", "")
    repository: Any = SimpleNamespace(
        cluster=SimpleNamespace(settings=Settings(jobs={"orders": JobSettings(jar=str(folder / "orders.jar"))})),
        files=SimpleNamespace(records=lambda: records),
        ended_runs=lambda name: runs,
        destination="/list",
    )
    (target,) = plan_start(repository, cluster(jobs=tuple(runs)), "orders", StartOptions(), source, fresh=False)
    return from_json(target.args, Starting)


@pytest.mark.parametrize(("records", "runs", "folder"), [([], AT_ONCE, "hdfs://"), (FORGOTTEN, [], "hdfs:///sp")])
def test_concurrent_runs_of_one_name_require_an_id(
    tmp_path: Path, records: list[SnapshotRecord], runs: list[Job], folder: str
) -> None:
    with pytest.raises(Refused, match="2 jobs") as refused:
        start_of(tmp_path, records, runs, None)
    assert all(id in refused.value.message for id in (FIRST, OTHER))
    for source, name in ((FIRST, "one"), (OTHER[:6], "other"), (f"{folder}/one", "one")):
        result = start_of(tmp_path, records, runs, source)
        assert (result.path, result.older) == (f"{folder}/{name}", None)
    assert start_of(tmp_path, records, runs, "hdfs:///elsewhere").older


def test_runs_one_after_the_other_and_one_without_state_are_one_job(tmp_path: Path) -> None:
    assert start_of(tmp_path, [], [AT_ONCE[0], replace(AT_ONCE[1], age_s=59)], None).path == "hdfs:///other"
    assert start_of(tmp_path, [], [AT_ONCE[0], ended(age_s=100, in_state_s=9)], None).path == "hdfs:///one"
    later = ended(age_s=5, in_state_s=1, completed=KEPT)
    assert start_of(tmp_path, FORGOTTEN, [*AT_ONCE, later], None).path == KEPT.path


def start_on_yarn(folder: Path, gone: list[str], source: str | None = None, **changes: Any) -> Starting:
    """A job that bdops has stopped. `gone`: the applications that have begun and ended since."""
    with zipfile.ZipFile(folder / "orders.jar", "w") as jar:
        jar.writestr("a", "")
    settings = Settings(jobs={"orders": JobSettings(jar=str(folder / "orders.jar"))}, applications="shop-*")
    repository: Any = SimpleNamespace(
        cluster=SimpleNamespace(settings=settings, ended_since=lambda since: gone),
        files=SimpleNamespace(records=lambda: [STOPPED]),
        ended_runs=lambda name: [],
        destination="/list",
    )
    yarn = ExpectedServer(name="prod/flink/rm1/resourcemanager", host="rm1", role="resourcemanager")
    session = JobManager(name="shop-session (application_1_0001)", setup=Setup())
    state = cluster(**{"expected": (yarn,), "jobmanagers": (session,), "jobs": (), **changes})
    (target,) = plan_start(repository, state, "orders", StartOptions(), source, fresh=False)
    return from_json(target.args, Starting)


def test_a_savepoint_is_not_the_newest_state_when_the_job_had_an_application_of_its_own_since(tmp_path: Path) -> None:
    assert start_on_yarn(tmp_path, ["shop-clicks (application_1_0002)"]).older is None
    own = ["shop-orders (application_1_0003)"]
    with pytest.raises(Refused, match="application_1_0003"):
        start_on_yarn(tmp_path, own)
    assert start_on_yarn(tmp_path, own, "stop").older


def test_the_command_for_application_mode_makes_an_application_that_bdops_sees(tmp_path: Path) -> None:
    with pytest.raises(Refused) as refused:
        start_on_yarn(tmp_path, [], jobmanagers=())
    assert "-Dyarn.application.name=shop-orders " in str(refused.value.hint)


@pytest.mark.parametrize(
    ("overrides", "over"),
    [
        ({"maxParallelism": 128}, 1),
        ({"maxParallelism": 129}, 0),
        ({"maxParallelism": -1}, 0),
        ({}, 0),
        ({"maxParallelism": 1, "id": "b"}, 0),
    ],
)
def test_only_a_known_max_parallelism_of_the_same_task_counts(overrides: dict[str, object], over: int) -> None:
    assert (
        len(over_max_parallelism([{"id": "a", "parallelism": 129}], [{"id": "a", "name": "sum", **overrides}])) == over
    )


@pytest.mark.parametrize(("state", "named"), [("FAILED", ["orders"]), ("FINISHED", []), ("CANCELED", [])])
def test_a_failed_job_is_named_as_without_a_savepoint(state: str, named: list[str]) -> None:
    now = replace(HEALTHY, declared=("orders",), jobs=(ended(state=state), ended(name="trial", state="FAILED")))
    assert list(failed_jobs(now)) == named
    assert not failed_jobs(replace(now, jobs=(ended(state=state), ORDERS)))
