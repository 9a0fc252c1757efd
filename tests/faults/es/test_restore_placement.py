"""Restores on a real cluster whose shards would get no node."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from bdops.components.es.lab import servers as es
from bdops.components.es.lab.api import any_node, node_of
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.es import moving
from tests.support.es.moving import CALL_S, PINNED
from tests.support.es.snapshots import restore_lab, taken

__all__ = ["restore_lab"]

pytestmark = [pytest.mark.lab("es"), pytest.mark.timeout(900)]

RESTORE = ("es", "snapshot", "restore", "base", "--into-place", "--yes")
ENABLE = "cluster.routing.allocation.enable"
LOW = {
    f"cluster.routing.allocation.disk.watermark.{mark}": free
    for mark, free in (("low", "900tb"), ("high", "2mb"), ("flood_stage", "1mb"))
}


@pytest.fixture(autouse=True)
def pinned(lab: Lab, restore_lab: None) -> Iterator[None]:
    """Two indices that the snapshot pins to a node that is gone."""
    with moving.cleaned_up(lab, ["mine", "free"]):
        for name in ("mine", "free"):
            moving.make_index(lab, name, es.HOSTS[0], documents=1, each_bytes=10)
        pin(lab, "mine,free", "retired")
        taken(lab, "base", "mine,free")
        pin(lab, "mine", es.HOSTS[0])
        pin(lab, "free", None)
        yield


def pin(lab: Lab, names: str, host: str | None) -> None:
    any_node(lab).put(f"{names}/_settings", {PINNED: host}, timeout_s=CALL_S)


def reshard(lab: Lab) -> None:
    """So that a restore deletes it first."""
    any_node(lab).delete("mine", timeout_s=CALL_S)
    moving.make_index(lab, "mine", es.HOSTS[0], documents=3, each_bytes=10, number_of_shards=2)


def documents(lab: Lab) -> int:
    any_node(lab).calls(timeout_s=CALL_S).indices.refresh(index="mine,free")
    return int(any_node(lab).get("mine,free/_count", timeout_s=CALL_S)["count"])


def test_a_live_index_keeps_its_filters(lab: Lab, bdops: Bdops) -> None:
    path, flat = "mine,free/_settings/index.routing.*", {"flat_settings": "true"}
    before = any_node(lab).get(path, flat, timeout_s=CALL_S)
    done = bdops(*RESTORE, timeout_s=120)
    assert (done.returncode, documents(lab)) == (0, 2), done.stderr
    assert any_node(lab).get(path, flat, timeout_s=CALL_S) == before


@pytest.mark.thorough
@pytest.mark.parametrize(("settings", "why"), [({ENABLE: "none"}, "none"), (LOW, "low watermark")])
def test_what_the_gate_refuses_does_fail(lab: Lab, bdops: Bdops, settings: dict[str, str], why: str) -> None:
    moving.set_settings(lab, settings)
    assert bdops(*RESTORE, timeout_s=120).returncode == 0, "copies on a disk are restored there"
    moving.set_settings(lab, dict.fromkeys(settings))
    reshard(lab)
    moving.set_settings(lab, settings)
    refused = bdops(*RESTORE, timeout_s=120)
    assert (refused.returncode, why in refused.stderr, documents(lab)) == (5, True, 4), refused.stderr
    failed = bdops(*RESTORE, "--accept-risk", "ES_RESTORE_NO_NODE", timeout_s=120)
    assert why in failed.stderr.partition("the restore has failed")[2], failed.stderr
    moving.set_settings(lab, dict.fromkeys(settings))
    assert bdops("jobs", "abort", timeout_s=120).returncode == 0
    assert (bdops(*RESTORE, timeout_s=120).returncode, documents(lab)) == (0, 2)


@pytest.mark.thorough
def test_a_filter_of_the_snapshot_is_named_and_the_hint_works(lab: Lab, bdops: Bdops) -> None:
    any_node(lab).delete("mine", timeout_s=CALL_S)
    failed = bdops(*RESTORE, timeout_s=120)
    assert (failed.returncode, "retired" in failed.stderr) == (7, True), failed.stderr
    pin(lab, "mine", None)
    assert bdops("jobs", "abort", timeout_s=120).returncode == 0
    assert (bdops(*RESTORE, timeout_s=120).returncode, documents(lab)) == (0, 2)


@pytest.mark.thorough
def test_a_drill_that_gets_no_node_ends(lab: Lab, bdops: Bdops) -> None:
    moving.set_settings(lab, LOW)
    failed = bdops("es", "snapshot", "drill", "base", "--yes", timeout_s=120)
    assert (failed.returncode, "low watermark" in failed.stderr) == (1, True), failed.stderr
    assert not any_node(lab).get("bdops-drill-*", {"expand_wildcards": "all"}, timeout_s=60)


@pytest.mark.thorough
def test_no_index_is_deleted_for_shards_over_the_limit(lab: Lab, bdops: Bdops) -> None:
    limit = "cluster.max_shards_per_node"
    moving.set_settings(lab, {limit: "1"})
    assert bdops(*RESTORE, timeout_s=120).returncode == 0, "the limit is not for indices that are only closed"
    moving.set_settings(lab, {limit: None})
    reshard(lab)
    moving.set_settings(lab, {limit: "1"})
    refused = bdops(*RESTORE, timeout_s=120)
    assert (refused.returncode, limit in refused.stderr, documents(lab)) == (5, True, 4), refused.stderr
    assert bdops(*RESTORE, "--accept-risk", "ES_RESTORE_SHARD_LIMIT", timeout_s=120).returncode == 7
    moving.set_settings(lab, {limit: None})
    resumed = bdops("jobs", "resume", timeout_s=120)
    assert (resumed.returncode, documents(lab)) == (0, 2), resumed.stderr


@pytest.mark.thorough
def test_what_is_restored_already_does_not_stop_a_resume(lab: Lab, bdops: Bdops, home: Path) -> None:
    taken(lab, "unpinned", "free")
    any_node(lab).delete("free", timeout_s=CALL_S)
    job_control.killed(
        lab, home, "before", "step_done", "es", "snapshot", "restore", "unpinned", "--into-place", "--yes"
    )
    moving.set_settings(lab, LOW)
    resumed = bdops("jobs", "resume", timeout_s=120)
    assert (resumed.returncode, documents(lab)) == (0, 2), resumed.stderr


@pytest.mark.thorough
def test_an_index_that_is_whole_again_is_not_replaced_unsaved(lab: Lab, bdops: Bdops, home: Path) -> None:
    ((_, _, host),) = moving.places(lab, "free")
    lab.kill(es.PROGRAM, host)
    other = node_of(lab, next(name for name in es.HOSTS if name != host))
    lab.wait("it to be red", lambda: other.get("_cluster/health/free", timeout_s=CALL_S)["status"] == "red", 120)
    job_control.killed(
        lab,
        home,
        "after",
        "step_started",
        *RESTORE,
        "--index",
        "free",
        "--accept-risk",
        "ES_RESTORE_UNAVAILABLE_SHARDS",
    )
    moving.start_all(lab)
    moving.await_settled(lab)
    assert "RESTORE_NOT_SAVED" in bdops("jobs", "resume", timeout_s=120).stderr
