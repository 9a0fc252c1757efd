"""On a real cluster, default options lose nothing that the plan did not name."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path
from threading import Event
from typing import Any

import pytest

from bdops.components.es.lab import servers as es
from bdops.components.es.lab.api import any_node, node_of
from bdops.components.es.snapshots.indices import all_names
from bdops.errors import OperationFailed
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.es import moving
from tests.support.es.moving import CALL_S
from tests.support.es.snapshots import listed, restore_lab, taken
from tests.support.plan_files import saved

__all__ = ["restore_lab"]

pytestmark = [pytest.mark.lab("es"), pytest.mark.timeout(900)]

RESTORE = ("es", "snapshot", "restore", "base", "--into-place")


@pytest.fixture(autouse=True)
def cleaned(lab: Lab, restore_lab: None) -> Iterator[None]:
    yield
    moving.start_all(lab)
    moving.set_settings(lab, dict.fromkeys(moving.settings(lab)))
    for name in indices(lab):
        any_node(lab).delete(name, timeout_s=CALL_S)
    moving.await_settled(lab)


def indices(lab: Lab) -> set[str]:
    return {name for name in all_names(any_node(lab)) if "loss-" in name}


def make(lab: Lab, name: str, documents: int, *, alias: str | None = None, **settings: Any) -> None:
    body = {"settings": {"number_of_replicas": 0, **settings}, "aliases": {alias: {}} if alias else {}}
    any_node(lab).put(name, body, {"wait_for_active_shards": "all"}, timeout_s=CALL_S)
    write(lab, name, documents)


def write(lab: Lab, name: str, documents: int) -> None:
    """Write without a refresh, as clients do."""
    lines = "".join(f'{{"index":{{}}}}\n{{"n":{n}}}\n' for n in range(documents))
    assert not any_node(lab).post(f"{name}/_bulk", lines, timeout_s=CALL_S)["errors"]


def count(lab: Lab, name: str) -> int:
    any_node(lab).post(f"{name}/_refresh", timeout_s=CALL_S)
    return searchable(lab, name)


def searchable(lab: Lab, name: str) -> int:
    return int(any_node(lab).get(f"{name}/_count", timeout_s=CALL_S)["count"])


def write_until_closed(lab: Lab, name: str, running: Callable[[], bool]) -> int:
    """Return how many documents the index acknowledged before it rejected one."""
    node, written = any_node(lab), 0
    with suppress(OperationFailed):
        while running():
            node.post(f"{name}/_doc", {"n": 1}, timeout_s=CALL_S)
            written += 1
            Event().wait(0.05)
    return written


def safety_snapshots(bdops: Bdops) -> dict[str, dict[str, Any]]:
    return {name: row for name, row in sorted(listed(bdops).items()) if "-before-" in name}


def test_a_red_index_is_replaced_only_with_consent_and_its_available_shards_are_saved(lab: Lab, bdops: Bdops) -> None:
    # Every node must keep its shard after the limit is lifted, or the victim may have none.
    spread = {"number_of_shards": 3, "routing.allocation.total_shards_per_node": 1, "routing.rebalance.enable": "none"}
    make(lab, "loss-red", 30, **spread)
    any_node(lab).put("loss-red/_settings", {"routing.allocation.total_shards_per_node": None}, timeout_s=CALL_S)
    taken(lab, "base", "loss-red")
    write(lab, "loss-red", 300)
    assert count(lab, "loss-red") == 330
    node = any_node(lab)
    master = next(iter(node.get("_nodes/_master", timeout_s=CALL_S)["nodes"].values()))["name"]
    victim = next(host for host in es.HOSTS if host != master and node_of(lab, host).where != node.where)
    lab.kill(es.PROGRAM, victim)
    lab.wait("it to be red", lambda: node.get("_cluster/health/loss-red", timeout_s=CALL_S)["status"] == "red", 120)
    readable = searchable(lab, "loss-red")
    assert 30 < readable < 330

    assert bdops("es", "can-stop", victim).returncode == 2
    refused = bdops(*RESTORE, "--yes", timeout_s=120)
    assert (refused.returncode, searchable(lab, "loss-red")) == (5, readable), refused.stderr
    assert "ES_RESTORE_UNAVAILABLE_SHARDS" in refused.stderr

    accept = ("--accept-risk", "ES_RESTORE_UNAVAILABLE_SHARDS")
    losses = bdops(*RESTORE, *accept, "--dry-run", "-o", "json").json["data"]["losses"]
    assert [(loss["amount"], loss["recovery"] is not None) for loss in losses] == [(readable, True), (None, False)]
    done = bdops(*RESTORE, *accept, "--yes", timeout_s=240)
    assert (done.returncode, count(lab, "loss-red")) == (0, 30), done.stderr

    (safety,) = safety_snapshots(bdops)
    beside = ("es", "snapshot", "restore", safety, "--yes")
    assert (bdops(*beside).returncode, indices(lab)) == (5, {"loss-red"})
    done = bdops(*beside, "--accept-risk", "ES_RESTORE_PARTIAL", timeout_s=120)
    assert (done.returncode, count(lab, "restored-loss-red")) == (0, readable), done.stderr


def test_writes_after_the_safety_snapshot_are_saved_and_both_snapshots_are_held(
    lab: Lab, home: Path, bdops: Bdops
) -> None:
    make(lab, "loss-busy", 30)
    taken(lab, "base", "loss-busy")
    with job_control.started(lab, home, *RESTORE, "--yes") as process:
        acknowledged = 30 + write_until_closed(lab, "loss-busy", lambda: process.poll() is None)
        _, errors = process.communicate(timeout=240)
    assert process.returncode == 0, errors
    assert count(lab, "loss-busy") == 30
    safety = safety_snapshots(bdops)
    assert [bool(row["hold"]) for row in safety.values()] == [True, True]
    done = bdops("es", "snapshot", "restore", max(safety), "--yes", timeout_s=120)
    assert (done.returncode, count(lab, "restored-loss-busy")) == (0, acknowledged), done.stderr


def test_an_index_that_was_written_after_its_snapshot_stays(lab: Lab, bdops: Bdops) -> None:
    names = ["same", "unflushed", "flushed", "updated", "closed", "closed-later"]
    same, unflushed, flushed, updated, closed, closed_later = (f"loss-{name}" for name in names)
    node = any_node(lab)
    for name in names:
        make(lab, f"loss-{name}", 20, number_of_shards=2)
    node.put(f"{updated}/_doc/1", {"n": 1}, timeout_s=CALL_S)
    taken(lab, "base", "loss-*")
    for name in (unflushed, flushed, closed_later):
        write(lab, name, 50)
    node.put(f"{updated}/_doc/1", {"n": 2}, timeout_s=CALL_S)
    node.post(f"{flushed},{updated}/_flush", timeout_s=CALL_S)
    node.post(f"{closed},{closed_later}/_close", None, {"wait_for_active_shards": "all"}, timeout_s=CALL_S)
    done = bdops("es", "indices", "delete", *sorted(indices(lab)), "--only-in-snapshot", "--yes", timeout_s=240)
    assert done.returncode == 0, done.stderr
    assert indices(lab) == {unflushed, flushed, updated, closed_later}, (same, closed, done.stderr)


def test_closing_an_index_does_not_break_a_shared_alias(lab: Lab, bdops: Bdops) -> None:
    for name in ("loss-old", "loss-new"):
        make(lab, name, 5, alias="reads")
    close = ("es", "indices", "close", "loss-old", "--yes")
    refused = bdops(*close)
    assert (refused.returncode, "searches of reads" in refused.stderr, count(lab, "reads")) == (5, True, 10)
    assert bdops(*close, "--accept-risk", "ES_INDEX_ALIAS").returncode == 0
    assert any_node(lab).request("GET", "reads/_search", timeout_s=CALL_S).status == 400


def test_a_read_only_cluster_refuses_a_stop_and_names_its_block(lab: Lab, bdops: Bdops) -> None:
    moving.set_settings(lab, {"cluster.blocks.read_only": "true"})
    try:
        answer = bdops("es", "can-stop", es.HOSTS[0], "-o", "json")
        with pytest.raises(OperationFailed, match="cluster read-only") as rejected:
            moving.set_settings(lab, {"cluster.routing.allocation.enable": "primaries"})
    finally:
        moving.set_settings(lab, {"cluster.blocks.read_only": None})
    assert (answer.returncode, [row["rule"] for row in answer.json["data"]["reasons"]]) == (2, ["ES_READ_ONLY"])
    assert rejected.value.code == "ES_BLOCKED"


@pytest.mark.thorough
def test_an_index_that_grew_after_the_plan_is_not_deleted(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    make(lab, "loss-growing", 5)
    start = saved(bdops, tmp_path, "es", "indices", "delete", "loss-growing")
    write(lab, "loss-growing", 1)
    done = bdops(*start, timeout_s=120)
    assert ("LOSS_GREW" in done.stderr, indices(lab)) == (True, {"loss-growing"}), done.stderr


@pytest.mark.thorough
def test_a_restore_goes_on_when_a_live_index_is_deleted_after_the_plan(lab: Lab, home: Path, bdops: Bdops) -> None:
    for name in ("loss-a", "loss-b"):
        make(lab, name, 5)
    taken(lab, "base", "loss-*")
    job_control.killed(lab, home, "after", "step_started", *RESTORE, "--yes")
    any_node(lab).delete("loss-a", timeout_s=CALL_S)
    resumed = bdops("jobs", "resume", timeout_s=240)
    assert (resumed.returncode, count(lab, "loss-a,loss-b")) == (0, 10), resumed.stderr
