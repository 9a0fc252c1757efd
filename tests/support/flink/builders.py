"""A healthy cluster to change, and the answers that a real Flink 2.3.0 gave."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult, Severity
from bdops.collect.state_file import load_state
from bdops.components.flink.component import COMPONENT
from bdops.components.flink.state import Checkpoint, FlinkState, Job
from bdops.snapshots.record import SnapshotRecord

HERE = Path(__file__).parents[2] / "unit/components/flink"
ANSWERS = json.loads((HERE / "answers-2.3.json").read_text())
HEALTHY: FlinkState = load_state(HERE / "data/healthy.json", {"flink": FlinkState})
assert HEALTHY.jobs
ORDERS = HEALTHY.jobs[0]
LEADER, STANDBY = "prod/flink/node1/jobmanager", "prod/flink/node2/jobmanager"
BUSY, IDLE, OTHER_IDLE = (f"prod/flink/node{n}/taskmanager" for n in (3, 4, 5))


def job(**changes: Any) -> Job:
    """The healthy job with changes; those of its checkpoints by their own names."""
    assert ORDERS.checkpoints
    inner = {k: changes.pop(k) for k in list(changes) if hasattr(ORDERS.checkpoints, k)}
    return replace(ORDERS, **{"checkpoints": replace(ORDERS.checkpoints, **inner), **changes})


def cluster(*jobs: Job, without: tuple[str, ...] = (), setup: Any = None, **changes: Any) -> FlinkState:
    """The healthy cluster with other jobs, without some servers, and with another configuration."""
    jobmanagers = tuple(
        replace(jobmanager, answers=False, error="refused", setup=None)
        if jobmanager.name in without
        else replace(jobmanager, setup=jobmanager.setup and replace(jobmanager.setup, **(setup or {})))
        for jobmanager in HEALTHY.jobmanagers or ()
    )
    taskmanagers = tuple(
        taskmanager for taskmanager in HEALTHY.taskmanagers or () if taskmanager.instance not in without
    )
    defaults = {"jobs": jobs or HEALTHY.jobs, "jobmanagers": jobmanagers, "taskmanagers": taskmanagers}
    return replace(HEALTHY, **{**defaults, **changes})


def results(state: FlinkState) -> tuple[CheckResult, ...]:
    return run_checks(COMPONENT.checks, state, component="flink")


def wrong(state: FlinkState) -> dict[str, str]:
    """The severity of each check that is not ok, by its code without FLINK_."""
    return {r.code.removeprefix("FLINK_"): r.severity.value for r in results(state) if r.severity is not Severity.OK}


def record(name: str, hours: int = 0, **state: Any) -> SnapshotRecord:
    values = {"job": "orders", "path": f"hdfs:///sp/{name}", **state}
    at = HEALTHY.taken_at - timedelta(hours=hours)
    return SnapshotRecord(id=name, destination="/list", what=("orders",), taken_at=at, status="complete", state=values)


def ended(**changes: Any) -> Job:
    return job(**{"id": "run", "state": "CANCELED", "completed": None, **changes})


KEPT, NOT_KEPT = Checkpoint(id=9, age_s=1, path="hdfs:///chk-9"), Checkpoint(id=9, age_s=1)
