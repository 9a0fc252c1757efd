"""Finding unfinished jobs, and matching them with a repeated command."""

from __future__ import annotations

from pathlib import Path

import pytest

from bdops.core.plan import Plan, Step
from bdops.jobs.store import JobStore
from bdops.jobs.unfinished import same_work, unfinished_jobs
from bdops.render.plans import plan_report
from tests.support.job_simulation import begun

NODES = ("prod/kafka/node1", "prod/kafka/node2", "prod/kafka/node3")


def plan(command: str = "kafka restart", cluster: str = "prod", nodes: tuple[str, ...] = NODES) -> Plan:
    steps = (Step(id=f"{n}", component="kafka", name=i, instance=i, acts=("restart",)) for n, i in enumerate(nodes))
    waves = tuple((step,) for step in steps)
    return Plan(command=command, cluster=cluster, made_at="2026-03-01T12:00:00+00:00", by="ops", waves=waves)


@pytest.fixture
def store(tmp_path: Path) -> JobStore:
    return JobStore(tmp_path)


def test_a_paused_or_killed_job_is_found_with_what_is_left_of_it(store: JobStore) -> None:
    begun(store, plan(), done=3, end="done")
    begun(store, plan(), done=1, end="aborted")
    begun(store, plan(cluster="other"), done=1)
    killed = begun(store, plan("kafka stop"), done=2, end=None)
    with begun(store, plan("kafka start"), done=1, end=None).locked():
        (unfinished_job,) = unfinished_jobs(store, "prod")
    assert unfinished_job.job == killed
    assert [s.instance for s in unfinished_job.rest.steps] == [NODES[2]]
    assert len(unfinished_job.rest.waves) == 1
    assert unfinished_job.done == NODES[:2]
    assert unfinished_job.words == f"{killed.id}: 2 of 3 steps done, interrupted"


def test_the_same_work_is_the_same_command_for_the_same_instances(store: JobStore) -> None:
    paused = begun(store, plan(), done=1)
    unfinished_list = unfinished_jobs(store, "prod")
    same = same_work(unfinished_list, "kafka restart", list(reversed(NODES)))
    assert same is not None
    assert same.job == paused
    assert same_work(unfinished_list, "kafka restart", NODES[:1]) is None
    assert same_work(unfinished_list, "kafka stop", NODES) is None


def test_a_new_plan_lists_paused_jobs(store: JobStore) -> None:
    job = begun(store, plan(), done=1)
    words = [u.words for u in unfinished_jobs(store, "prod")]
    assert f"{job.id}: 1 of 3 steps done, paused after" in plan_report(plan(), paused=words).facts["paused jobs"]
    assert "paused jobs" not in plan_report(plan()).facts
