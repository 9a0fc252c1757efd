"""A Flink that runs: what stands out in it, what its stuck jobs wait for, and what is only odd."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.components.flink.gates import gate_facts
from bdops.components.flink.state import Checkpoint, Checkpoints, Failure, FlinkState, Job, Jvms, Pressure, Span, Vertex
from bdops.components.flink.views.watch import work
from bdops.render.why import worth_a_look
from tests.support.flink.builders import BUSY, HEALTHY, IDLE, cluster, job, results, wrong
from tests.unit.components.flink.test_read import RUNS, Pages, pages, read  # noqa: F401

PRESSED = Pressure(percent=90, held_s=9000, task="Source: Kafka", busiest="agg")
SAVING = Checkpoint(id=9, age_s=280, is_savepoint=True)
STOP = Checkpoint(id=9, age_s=900, is_savepoint=True, final=True, path="hdfs:///savepoints/last")
EVICTED = Failure(age_s=100, cause="FlinkExpectedException: The TaskExecutor is shutting down.", planned=True)
RESET = Failure(age_s=30_000, cause="IOException: Connection reset by peer")


def flowing(name: str, **told: Any) -> Job:
    return job(vertices=(Vertex(**{"name": name, "parallelism": 8, "running_s": 3600, "read": 90_000, **told}),))


def span(least: float, most: float | None = None) -> Span:
    return Span(least=least, most=least if most is None else most)


def starting(**changes: Any) -> Job:
    return job(**{"age_s": 1200, "in_state_s": 1200, "tasks_running": 0, "completed": None, **changes})


def looks(state: FlinkState) -> str:
    return "\n".join(worth_a_look(results(state)))


@pytest.mark.parametrize(
    ("state", "words"),
    [
        (cluster(flowing("TumblingEventTimeWindows", written=0, no_watermark=True)), "withIdleness"),
        (cluster(flowing("GlobalWindowAggregate", watermark_age_s=span(1.7e9))), "milliseconds"),
        (cluster(flowing("GlobalWindowAggregate", watermark_age_s=span(-9e6))), "in the future"),
        (cluster(flowing("Source: Kafka", read=0, written=0, feeds=True)), "no record from Source: Kafka"),
        (cluster(flowing("Join", written=0, feeds=True)), "none of 90,000 records"),
        (cluster(flowing("agg", busy_percent=span(3, 100))), "hot key"),
        (cluster(flowing("agg", busy_percent=span(100), parallelism=1)), "only if that task can have one"),
        (cluster(job(checkpoints=Checkpoints())), "writes no checkpoints"),
        (cluster(job(saving=SAVING)), "do not cancel"),
        (cluster(job(count_begun=100, count_failed=40, failed=Checkpoint(age_s=90))), "lost 40 of its 100"),
        (cluster(job(completed=Checkpoint(age_s=20, took_s=15, size_bytes=400 << 30))), "TTL"),
        (cluster(job(failures=(EVICTED, EVICTED))), "2 times"),
        (cluster(job(failures=(RESET, RESET))), "2 times in a day"),
        (cluster(job(age_s=300, in_state_s=290, restored=Checkpoint(id=77, age_s=295))), "a new leader"),
        (cluster(job(), job(id="b", completed=Checkpoint(age_s=5)), declared=()), "runs 2 times"),
        (cluster(job(), job(id="b", state="FAILED", age_s=100, in_state_s=99)), "a later start that failed"),
        (cluster(job(batch=True, tasks=200, tasks_finished=199, tasks_running=1)), "1 of its 200 tasks left"),
        (cluster(jvms=Jvms(metaspace_percent=96)), "Metaspace"),
        (cluster(jobs=(), declared=()), "no job runs, and slots are in use on node3"),
    ],
)
def test_what_stands_out_is_worth_a_look_and_no_alarm(state: FlinkState, words: str) -> None:
    assert wrong(state) == {}
    assert words in looks(state)


@pytest.mark.parametrize(
    "one",
    [
        job(),
        flowing("Source: Kafka -> Sink: Kafka", read=0, written=0),
        flowing("Committer", written=0, feeds=True),
        flowing("Source: rules", read=0, written=0, feeds=True, running_s=60),
        flowing("WindowAggregate", written=50, no_watermark=True),
        flowing("agg", busy_percent=span(1, 40)),
        job(interval_s=3600, completed=Checkpoint(age_s=3500, took_s=70)),
        job(savepoint=STOP),
        starting(age_s=8, in_state_s=8, tasks_deploying=4),
    ],
)
def test_an_odd_job_that_is_well_is_left_alone(one: Job) -> None:
    assert (wrong(cluster(one)), looks(cluster(one))) == ({}, "")


@pytest.mark.parametrize(
    ("state", "code", "words"),
    [
        (cluster(starting(tasks_deploying=4)), "JOB_MISSING", "blob.server.port"),
        (cluster(starting(tasks_initializing=4)), "CHECKPOINT_AGE", "restore their state"),
        (cluster(starting(tasks_waiting=4), taskmanagers=(), expected=(), setup={"elastic": True}), "SLOTS", "Pending"),
        (cluster(job(state="FINISHED", in_state_s=60)), "JOB_MISSING", "all its sources"),
        (
            cluster(job(state="FAILING", in_state_s=400, failures=(replace(RESET, age_s=400),))),
            "JOB_RESTARTING",
            "dump",
        ),
        (cluster(job(savepoint=STOP, completed=Checkpoint(age_s=930))), "CHECKPOINT_AGE", "the savepoint is whole"),
        (cluster(job(completed=Checkpoint(age_s=20, took_s=400, size_bytes=9000))), "CHECKPOINT_SLOW", "is small"),
        (cluster(replace(flowing("agg", busy_percent=span(3, 100)), pressure=PRESSED)), "BACKPRESSURE", "uneven"),
        (cluster(replace(flowing("agg", busy_percent=span(0)), pressure=PRESSED)), "BACKPRESSURE", "not busy now"),
    ],
)
def test_a_hint_follows_the_state(state: FlinkState, code: str, words: str) -> None:
    assert words in (next(one.hint for one in results(state) if one.code == f"FLINK_{code}") or "")


def test_a_server_waits_for_the_savepoint_of_its_job() -> None:
    (obstacle,) = gate_facts(cluster(job(saving=SAVING))).obstacles
    assert obstacle.rule == "FLINK_SAVEPOINT_IN_HAND"
    assert gate_facts(HEALTHY).obstacles == ()


def test_a_stop_says_how_far_a_job_with_a_long_interval_goes_back() -> None:
    notes = gate_facts(cluster(job(interval_s=3600, completed=Checkpoint(age_s=3000)))).notes
    assert "up to 50 m back" in notes[BUSY]
    assert IDLE not in notes


def test_the_alarm_of_one_job_does_not_hide_what_stands_out_in_another() -> None:
    clicks = replace(flowing("Join", written=0, feeds=True), id="b", name="clicks")
    (found,) = work(cluster(job(pressure=PRESSED), clicks), "clicks")
    assert "none of 90,000 records" in found.said


def test_subtasks_and_jvms_are_read(pages: Pages, tmp_path: Path) -> None:  # noqa: F811
    """The answers on metrics are written after Flink's documents."""
    source, middle, sink = pages[RUNS]["vertices"]
    plan = {"nodes": [{"id": source["id"]}, {"id": middle["id"], "inputs": [{"id": source["id"]}]}]}
    pages[RUNS] = {**pages[RUNS], "plan": plan, "vertices": [source, {**middle, "name": "EventTimeWindows"}, sink]}
    pages[f"{RUNS}/vertices/{sink['id']}/subtasks/metrics"] = [{"id": "busyTimeMsPerSecond", "min": 30.0, "max": 990.0}]
    pages[f"{RUNS}/vertices/{middle['id']}/subtasks/metrics"] = [
        {"id": "busyTimeMsPerSecond", "min": "NaN", "max": "NaN"},
        {"id": "currentInputWatermark", "min": -9.223372036854776e18, "max": 1.798e12},
    ]
    pages["/taskmanagers/metrics"] = [
        {"id": "Status.JVM.Memory.Metaspace.Used", "min": 10.0, "max": 240.0},
        {"id": "Status.JVM.Memory.Metaspace.Max", "min": 250.0, "max": 250.0},
    ]
    state = read(tmp_path, "jobmanager", pages["port"])
    assert state.jvms == Jvms(metaspace_percent=96)
    assert state.jobs
    assert [(one.feeds, one.no_watermark, one.busy_percent) for one in state.jobs[0].vertices or ()] == [
        (True, None, None),
        (False, True, None),
        (False, None, span(3, 99)),
    ]


def test_a_batch_job_of_an_old_version_is_known_by_its_tasks(pages: Pages, tmp_path: Path) -> None:  # noqa: F811
    told = {key: value for key, value in pages["/jobs/overview"]["jobs"][0].items() if key != "jobType"}
    pages["/jobs/overview"] = {"jobs": [{**told, "tasks": {"total": 4, "running": 1, "created": 3}}]}
    pages[f"{RUNS}/checkpoints/config"] = {**pages[f"{RUNS}/checkpoints/config"], "interval": (1 << 63) - 1}
    assert [one.batch for one in read(tmp_path, "jobmanager", pages["port"]).jobs or ()] == [True]
