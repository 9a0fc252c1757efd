"""Saved and resumed jobs on snapshots, where the cluster has changed since the plan."""

from __future__ import annotations

import secrets
import time
from pathlib import Path

import pytest

from bdops.components.es.lab import servers as es
from bdops.components.es.lab.api import any_node, node_of
from bdops.components.es.lab.load import REPOSITORY, repository_dir
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.es.snapshots import PATH, counts, listed, names, put_back, restore_lab, taken
from tests.support.plan_files import UNCHECKED, saved

__all__ = ["restore_lab"]

pytestmark = [pytest.mark.lab("es"), pytest.mark.timeout(900)]


@pytest.mark.thorough
@pytest.mark.parametrize("again", [False, True])
def test_no_index_goes_for_a_snapshot_that_was_deleted_after_the_plan(
    lab: Lab, bdops: Bdops, tmp_path: Path, again: bool
) -> None:
    taken(lab, "base", "customers")
    node = any_node(lab)
    node.delete("customers", timeout_s=30)
    node.put("customers", {"settings": {"number_of_shards": 5}}, timeout_s=60)  # so that it is deleted first
    start = saved(bdops, tmp_path, "es", "snapshot", "restore", "base", "--into-place")
    node.delete(f"{PATH}/base", timeout_s=60)
    if again:
        taken(lab, "base", "orders")
    try:
        done = bdops(*start, *UNCHECKED, timeout_s=240)
        assert node.get("customers/_count", timeout_s=30)["count"] == 0
        assert ("gone: the snapshot with that name" if again else "gone: it was deleted") in done.stderr
        assert bdops("jobs", "abort", timeout_s=120).returncode == 0
    finally:
        put_back(lab, "customers")


@pytest.mark.thorough
def test_a_half_done_restore_whose_snapshot_is_gone_can_be_closed(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    taken(lab, "base", "customers")
    start = saved(bdops, tmp_path, "es", "snapshot", "restore", "base", "--into-place")
    any_node(lab).delete(f"{PATH}/base", timeout_s=60)
    bdops(*start, *UNCHECKED, timeout_s=240)
    any_node(lab).delete("customers", timeout_s=30)
    aborted = bdops("jobs", "abort", timeout_s=120)
    put_back(lab, "customers")
    assert (aborted.returncode, "Restore another one" in aborted.stdout + aborted.stderr) == (0, True), aborted.stderr


@pytest.mark.thorough
@pytest.mark.parametrize("argv", ["restore", "restore --global-state", "drill", "hold --reason audit"])
def test_no_step_takes_another_snapshot_of_the_planned_name(lab: Lab, bdops: Bdops, tmp_path: Path, argv: str) -> None:
    taken(lab, "base", "customers", global_state=True)
    start = saved(bdops, tmp_path, "es", "snapshot", *argv.split(), "base")
    any_node(lab).delete(f"{PATH}/base", timeout_s=60)
    taken(lab, "base", "customers", global_state=True)
    assert "the planned snapshot base is gone" in bdops(*start, *UNCHECKED, timeout_s=240).stderr


def test_what_is_written_while_a_restore_is_paused_is_saved_too(lab: Lab, home: Path, bdops: Bdops) -> None:
    node, documents = any_node(lab), counts(lab)
    taken(lab, "base", "customers", global_state=True)
    argv = ("es", "snapshot", "restore", "base", "--into-place", "--global-state", "--yes")
    job_control.killed(lab, home, "after", "step_done", *argv)
    (first,) = (n for n in listed(bdops) if "-before-" in n)
    node.put("customers/_doc/later", {}, timeout_s=30)
    node.put("_ingest/pipeline/later", {"processors": []}, timeout_s=30)
    resumed = bdops("jobs", "resume", timeout_s=240)
    assert (resumed.returncode, counts(lab)) == (0, documents), resumed.stderr
    assert "later" in bdops("es", "snapshot", "diff", f"{first}-2").stdout
    assert bdops("es", "snapshot", "restore", f"{first}-3", "--yes", timeout_s=120).returncode == 0
    kept = node.get("restored-customers/_count", timeout_s=30)["count"]
    node.delete("restored-customers", timeout_s=30)
    assert kept == documents["customers"] + 1


@pytest.mark.thorough
@pytest.mark.parametrize(("name", "how"), [("mine", ["--into-place"]), ("restored-mine", [])])
def test_a_new_index_is_not_taken_for_the_restored_one(
    lab: Lab, bdops: Bdops, tmp_path: Path, name: str, how: list[str]
) -> None:
    node = any_node(lab)
    node.put("mine/_doc/1", {}, timeout_s=60)
    taken(lab, "base", "mine")
    later = time.monotonic() + 6
    node.delete("mine", timeout_s=30)
    start = saved(bdops, tmp_path, "es", "snapshot", "restore", "base", *how)
    lab.wait("more time than two clocks differ by", lambda: time.monotonic() > later, 30)
    node.put(f"{name}/_doc/2", {}, timeout_s=60)
    try:
        for verb in ("_close", "_open"):  # As after a restart, its shards no longer tell how they began.
            node.post(f"{name}/{verb}", None, timeout_s=60)
        assert "created by somebody else" in bdops(*start, *(() if how else UNCHECKED), timeout_s=120).stderr
        assert bdops("jobs", "abort", timeout_s=120).returncode == 0
    finally:
        node.delete(name, timeout_s=30)


@pytest.mark.thorough
def test_a_resumed_restore_that_cannot_save_goes_on_only_if_accepted(lab: Lab, home: Path, bdops: Bdops) -> None:
    node, documents = any_node(lab), counts(lab)
    taken(lab, "base", "customers")
    job_control.killed(lab, home, "after", "step_done", "es", "snapshot", "restore", "base", "--into-place", "--yes")
    node.put("customers/_doc/later", {}, {"refresh": "true"}, timeout_s=30)
    usual = {"type": "fs", "settings": node.get(PATH, timeout_s=30)[REPOSITORY]["settings"]}
    node.put(PATH, {**usual, "settings": {**usual["settings"], "readonly": True}}, timeout_s=60)
    try:
        assert "cannot save again" in bdops("jobs", "resume", timeout_s=120).stderr
        assert counts(lab)["customers"] == documents["customers"] + 1
        done = bdops("jobs", "resume", "--accept-risk", "RESTORE_NOT_SAVED", timeout_s=120)
        assert (done.returncode, counts(lab)) == (0, documents), done.stderr
    finally:
        node.put(PATH, usual, timeout_s=60)


@pytest.mark.thorough
def test_a_half_done_restore_can_be_closed_when_a_client_has_made_one_of_its_indices(
    lab: Lab, home: Path, bdops: Bdops
) -> None:
    taken(lab, "base", "customers,orders")
    job_control.killed(lab, home, "after", "borrowed", "es", "snapshot", "restore", "base", "--into-place", "--yes")
    any_node(lab).delete("customers,orders", timeout_s=30)
    any_node(lab).put("orders/_doc/1", {}, timeout_s=60)
    resumed, aborted = bdops("jobs", "resume", timeout_s=120), bdops("jobs", "abort", timeout_s=120)
    put_back(lab, "customers", "orders")
    assert "created by somebody else" in resumed.stderr
    assert (aborted.returncode, "customers: missing" in aborted.stdout + aborted.stderr) == (0, True), aborted.stderr


@pytest.mark.thorough
def test_an_abort_cancels_the_snapshot_of_a_killed_resume(lab: Lab, home: Path, bdops: Bdops) -> None:
    node, where = any_node(lab), {"location": str(repository_dir(lab))}
    taken(lab, "base", "customers")
    job_control.killed(lab, home, "after", "step_done", "es", "snapshot", "restore", "base", "--into-place", "--yes")
    before = names(lab)
    node.put("customers/_doc/later", {"text": secrets.token_hex(500_000)}, timeout_s=60)
    node.put(PATH, {"type": "fs", "settings": {**where, "max_snapshot_bytes_per_sec": "10kb"}}, timeout_s=30)
    with job_control.started(lab, home, "jobs", "resume") as resume:
        lab.wait("the second snapshot", lambda: names(lab) != before, 60)
        resume.kill()
    aborted, after = bdops("jobs", "abort", timeout_s=240), names(lab)
    lab.wait("its end", lambda: not node.get(f"{PATH}/_status", timeout_s=30)["snapshots"], 300)
    node.put(PATH, {"type": "fs", "settings": where}, timeout_s=60)
    put_back(lab, "customers")
    assert (aborted.returncode, after) == (0, before), aborted.stderr


@pytest.mark.thorough
def test_an_index_that_went_red_during_the_pause_is_not_replaced(lab: Lab, home: Path, bdops: Bdops) -> None:
    node = any_node(lab)
    victim = next(h for h in es.HOSTS if node_of(lab, h).where != node.where)
    node.put("mine", {"settings": {"number_of_replicas": 0, "routing.allocation.require._name": victim}}, timeout_s=60)
    taken(lab, "base", "mine")
    job_control.killed(lab, home, "after", "step_done", "es", "snapshot", "restore", "base", "--into-place", "--yes")
    try:
        lab.kill(es.PROGRAM, victim)
        lab.wait("it to be red", lambda: node.get("_cluster/health/mine", timeout_s=60)["status"] == "red", 120)
        assert "ES_RESTORE_NO_NODE" in bdops("jobs", "resume", timeout_s=120).stderr
        resumed = bdops("jobs", "resume", "--accept-risk", "ES_RESTORE_NO_NODE", timeout_s=120)
        assert "ES_RESTORE_UNAVAILABLE_SHARDS" in resumed.stderr
    finally:
        es.start(lab, print)
        bdops("jobs", "abort", timeout_s=120)
        node.delete("mine", timeout_s=30)
