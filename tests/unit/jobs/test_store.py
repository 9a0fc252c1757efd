"""Finding jobs and child jobs by name."""

from __future__ import annotations

import os
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.core.plan import Plan, Step
from bdops.errors import UsageError
from bdops.jobs.journal import Journal
from bdops.jobs.store import UNDOES, Job, JobStore


def plan(command: str) -> Plan:
    step = Step(id="s1", component="zk", name="prod/zk/node1", acts=("restart",))
    return Plan(command=command, cluster="prod", made_at="2026-03-01T12:00:00+00:00", by="ops", waves=((step,),))


@pytest.fixture
def family(tmp_path: Path) -> tuple[JobStore, Job, Job]:
    """Create a playbook's job with one child job."""
    store = JobStore(tmp_path)
    parent = store.create(plan("run nightly"))
    return store, parent, JobStore(parent.folder).create(plan("zk snapshot create"))


def test_a_child_job_is_found_by_its_id_or_a_part_of_it(family: tuple[JobStore, Job, Job]) -> None:
    store, parent, child = family
    assert store.look_up(child.id) == child
    assert store.look_up("zk-snapshot") == child
    assert store.look_up("nightly") == parent
    assert store.look_up(None) == parent


def test_resuming_a_child_job_points_to_its_parent(family: tuple[JobStore, Job, Job]) -> None:
    store, parent, child = family
    with pytest.raises(UsageError, match=f"is a step of job {parent.id}") as refused:
        store.find(child.id, "resume")
    assert f"bdops jobs resume {parent.id}" in str(refused.value.hint)


def test_a_name_of_several_jobs_or_of_none_names_no_job(family: tuple[JobStore, Job, Job]) -> None:
    store, parent, _ = family
    JobStore(parent.folder).create(plan("zk snapshot drill"))
    for look in (store.look_up, store.find):
        with pytest.raises(UsageError):
            look("nothing")
    store.create(plan("run other"))
    with pytest.raises(UsageError, match="2 jobs"):
        store.look_up("run")


def ended(store: JobStore, command: str, how: str) -> Job:
    job = store.create(plan(command))
    with closing(Journal(job.journal_path)) as journal:
        journal.append(how)
    return job


def test_a_short_name_means_the_job_that_is_open(tmp_path: Path) -> None:
    store = JobStore(tmp_path)
    over = [ended(store, "kafka drain", how) for how in ("done", "aborted", "done")]
    with pytest.raises(UsageError, match="3 jobs"):
        store.find("kafka-drain")
    paused = ended(store, "kafka drain", "paused")
    assert store.find("kafka-drain") == store.look_up("kafka-drain") == paused
    assert store.find(over[0].id) == over[0]
    ended(store, "kafka drain", "paused")
    with pytest.raises(UsageError, match="2 jobs"):
        store.find("kafka-drain")


def test_the_undos_of_a_job_are_found_beside_a_damaged_one(tmp_path: Path) -> None:
    store = JobStore(tmp_path)
    job, other = store.create(plan("zk stop")), store.create(plan("es stop"))
    undo = store.create(replace(plan("undo zk stop"), options={UNDOES: job.id}))
    (store.create(plan("undo es stop")).folder / "plan.json").write_text("{")
    assert store.undos(job) == [undo]
    assert store.undos(other) == []


def test_each_job_that_a_name_may_mean_is_listed_with_its_command(tmp_path: Path) -> None:
    store = JobStore(tmp_path)
    over = {how: ended(store, "kafka drain", how) for how in ("done", "aborted")}
    undo = ended(store, "undo kafka drain", "done")
    with pytest.raises(UsageError) as refused:
        store.find("kafka-drain", "undo")
    assert all(f"`bdops jobs undo {job.id}` (prod, {how}" in str(refused.value.hint) for how, job in over.items())
    assert undo.id not in str(refused.value.hint)


def test_jobs_of_one_second_are_listed_the_newest_first(tmp_path: Path) -> None:
    store, names = JobStore(tmp_path), ["120001-a", "120000-b", "120000-c", "120000-a", "115959-c"]
    for name, written_s in zip(names, (1, 4, 3, 2, 5), strict=True):
        folder = store.create(plan("zk restart")).folder.rename(store.folder / f"20260301-{name}")
        os.utime(folder / "plan.json", (written_s, written_s))
    for jobs in (store.jobs(), store.unended()):
        assert [job.id.partition("-")[2] for job in jobs] == names
