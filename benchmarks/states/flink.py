"""A Flink session cluster: 100 TaskManagers with 8 slots each and 100 jobs at scale 1.

In the shape `degraded`, a tenth of the TaskManagers are missing, and a third of the jobs fail their checkpoints.
"""

from __future__ import annotations

import random
from dataclasses import replace

from bdops.components.flink.state import (
    Checkpoint,
    Checkpoints,
    ExpectedServer,
    Failure,
    FlinkState,
    Job,
    JobManager,
    Jvms,
    Pressure,
    Setup,
    TaskManager,
    Vertex,
)
from benchmarks.states import NOW, scaled

SHAPES = ("healthy", "degraded")
SLOTS = 8
SETUP = Setup(ha="zookeeper", ha_place="zk1:2181/flink", ha_storage="hdfs:///flink/ha", cluster_id="prod")


def generate(scale: float, seed: int, shape: str) -> FlinkState:
    rng = random.Random(seed)
    degraded = shape == "degraded"
    jobs = tuple(_job(n, degraded and n % 3 == 0) for n in range(scaled(100, scale, at_least=2)))
    masters = [ExpectedServer(name=f"prod/flink/{h}/jobmanager", host=h, role="jobmanager") for h in ("jm1", "jm2")]
    workers = [
        ExpectedServer(name=f"prod/flink/node{n}/taskmanager", host=f"node{n}", role="taskmanager", rack=f"r{n // 20}")
        for n in range(scaled(100, scale, at_least=3))
    ]
    return FlinkState(
        cluster="prod",
        taken_at=NOW,
        expected=(*masters, *workers),
        declared=tuple(job.name for job in jobs),
        jobmanagers=tuple(JobManager(name=master.name, version="1.20.1", setup=SETUP) for master in masters),
        leader=masters[0].name,
        taskmanagers=tuple(
            _taskmanager(worker, rng.choices(jobs, k=rng.randrange(3, SLOTS)))
            for n, worker in enumerate(workers)
            if not (degraded and n % 10 == 1)
        ),
        jvms=Jvms(metaspace_percent=40, gc_percent=1),
        jobs=jobs,
        stuck_results=(),
        savepoints={},
        logs=(),
    )


def _taskmanager(worker: ExpectedServer, jobs: list[Job]) -> TaskManager:
    return TaskManager(
        id=f"{worker.host}:6122-abcdef",
        host=worker.host,
        instance=worker.name,
        slots=SLOTS,
        free_slots=SLOTS - len(jobs),
        silent_s=2,
        jobs=tuple(job.id for job in jobs),
    )


def _job(number: int, failing: bool) -> Job:
    completed = Checkpoint(id=900, age_s=7200 if failing else 20, took_s=2, path=f"hdfs:///flink/{number}/chk-900")
    checkpoints = Checkpoints(interval_s=60, completed=completed, retained=True, count_begun=900, count_failed=0)
    expired = Checkpoint(id=910, age_s=700, error="Checkpoint expired before completing.")
    failures = tuple(Failure(age_s=60 * n, cause="java.net.ConnectException: Connection refused") for n in range(1, 9))
    return Job(
        id=f"{number:032x}",
        name=f"pipeline-{number}",
        says_streaming=True,
        age_s=86_400,
        in_state_s=86_400,
        tasks=15,
        tasks_running=15,
        checkpoints=replace(checkpoints, failed=expired, count_failed=10) if failing else checkpoints,
        failures=failures if failing else (),
        pressure=Pressure(percent=95, held_s=7200, task="source", busiest="sink") if failing else Pressure(),
        vertices=tuple(
            Vertex(name=name, parallelism=5, running_s=86_400, read=10**6, written=10**6, feeds=name != "sink")
            for name in ("source", "window", "sink")
        ),
        restarts=True,
        parallelism=5,
    )
