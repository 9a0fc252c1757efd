"""Disks of a real cluster are evened out, Elasticsearch leaves that alone, and it is taken back."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.es.collect import recoveries
from bdops.components.es.component import COMPONENT
from bdops.components.es.facts.stale_settings import THRESHOLD
from bdops.components.es.lab import servers as es
from bdops.components.es.lab.api import any_node
from bdops.components.es.operations.rebalance.weights import BALANCE
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.es import moving
from tests.support.es.moving import CALL_S, LARGE, SMALL, places, set_settings, settings

pytestmark = [pytest.mark.lab("es"), pytest.mark.timeout(600)]
OURS = "large-*,small-*"


@pytest.fixture
def cleaned(lab: Lab) -> Iterator[Lab]:
    with moving.cleaned_up(lab, [*LARGE, *SMALL]):
        yield lab


def test_disks_are_evened_out_stay_so_and_it_is_taken_back(cleaned: Lab, bdops: Bdops) -> None:
    lab = cleaned
    moving.make_uneven(lab)
    why = bdops("es", "why-uneven", "-o", "json")
    assert why.returncode == 0, why.stderr
    fullest = max(why.json["data"]["nodes"], key=lambda row: row["off_share"])
    assert fullest["node"] == es.HOSTS[0]
    before = places(lab, OURS)
    done = bdops("es", "rebalance", "--tolerance", "30%", "--keep", "--yes", "-o", "json")
    assert done.returncode == 0, done.stderr
    after = places(lab, OURS)
    assert {node for index, _, node in after if index in LARGE} != {es.HOSTS[0]}
    assert settings(lab).keys() <= {THRESHOLD}
    kept = [row["whose"] for row in bdops("doctor", "-o", "json").json["data"]["remains"] if row["kind"] == "kept"]
    assert kept == [done.json["data"]["job"]] * len(settings(lab))
    again = bdops("es", "rebalance", "--tolerance", "30%", "--dry-run", "-o", "json")
    assert again.json["data"]["moved_copies"] == 0, again.stdout
    assert places(lab, OURS) == after
    back = bdops("jobs", "undo", done.json["data"]["job"], "--yes")
    assert back.returncode == 0, back.stderr
    assert settings(lab) == {}
    assert places(lab, OURS) == before


def moved_by_elasticsearch(lab: Lab, threshold: float) -> int:
    """How many copies its balancer moves with this threshold. A reroute answers when it has decided."""
    before = places(lab)
    set_settings(lab, {THRESHOLD: f"{threshold:.2f}"})
    any_node(lab).post("_cluster/reroute", {}, {"metric": "none"}, timeout_s=CALL_S)
    moving.await_settled(lab)
    return len(places(lab) - before)


def await_sizes(lab: Lab, eventually: Callable[..., Any]) -> None:
    """Until the master knows how large the large shards are, and where."""

    def known() -> bool:
        nodes = any_node(lab).get("_internal/desired_balance", timeout_s=CALL_S)["cluster_balance_stats"]["nodes"]
        on = [node for index, _, node in places(lab, OURS) if index in LARGE]
        return all(stats["actual_disk_usage_bytes"] >= 3e6 * on.count(name) for name, stats in nodes.items())

    eventually(known, 90)


@pytest.mark.thorough  # the master reads the sizes of shards every 10 s at best
@pytest.mark.parametrize("balance", ["disk,count", "disk"])
def test_from_the_reported_threshold_the_live_balancer_moves_nothing(
    cleaned: Lab, bdops: Bdops, eventually: Callable[..., Any], balance: str
) -> None:
    """A shard of 3 MB weighs as one of 50 GB does by default. The lab's disks are all one, so bytes are what counts."""
    lab, asked = cleaned, ("es", "rebalance", "--balance", balance, "--tolerance", "30%")
    set_settings(lab, {THRESHOLD: "100", f"{BALANCE}disk_usage": "3.3e-7", "cluster.info.update.interval": "10s"})
    moving.make_uneven(lab)
    await_sizes(lab, eventually)
    uneven = bdops("es", "why-uneven", "-o", "json").json["data"]["left_alone_from"]
    assert moved_by_elasticsearch(lab, uneven + 0.015) == 0
    set_settings(lab, {THRESHOLD: "100"})
    threshold = max(1.0, bdops(*asked, "--dry-run", "-o", "json").json["data"]["left_alone_from"])
    done = bdops(*asked, "--yes")
    assert done.returncode == 0, done.stderr
    await_sizes(lab, eventually)
    assert moved_by_elasticsearch(lab, threshold) == 0
    below = moved_by_elasticsearch(lab, max(1.0, threshold - 0.1))
    print(f"{balance}: 0 moves from {uneven:.2f} before and from {threshold:.2f} after; 0.1 below that: {below}")
    assert below or threshold < 1.1


@pytest.mark.thorough  # the gate is a pure function, and tested so
def test_a_plan_that_would_be_undone_needs_keep(cleaned: Lab, bdops: Bdops) -> None:
    moving.make_uneven(cleaned)
    before = places(cleaned)
    refused = bdops("es", "rebalance", "--balance", "disk", "--tolerance", "10%", "--yes")
    assert refused.returncode == 5, refused.stderr
    assert "ES_MOVE_UNDONE" in refused.stderr
    assert (places(cleaned), settings(cleaned)) == (before, {})


@pytest.mark.thorough  # writes are measured for a while
def test_shards_that_are_written_to_are_spread(cleaned: Lab, bdops: Bdops) -> None:
    lab, over = cleaned, threading.Event()
    set_settings(lab, {THRESHOLD: "100"})
    moving.make_uneven(lab)

    def write() -> int:
        calls, rounds = any_node(lab).calls(timeout_s=CALL_S), 0
        while not over.wait(0.05):
            for name in LARGE:
                calls.index(index=name, id=f"later-{rounds}", document={"n": rounds})
            rounds += 1
        return rounds

    asked = ("es", "rebalance", "--balance", "write-load", "--measure", "10s", "--tolerance", "60%", "--yes")
    with ThreadPoolExecutor(1) as threads:
        writer = threads.submit(write)
        try:
            done = bdops(*asked)
        finally:
            over.set()
    assert done.returncode == 0, done.stderr
    print(done.stdout)
    assert writer.result() > 0
    assert len({node for index, _, node in places(lab, OURS) if index in LARGE}) > 1
    assert settings(lab) == {THRESHOLD: "100"}


@pytest.mark.thorough  # the move is watched for a while
def test_a_move_that_hangs_is_reported(
    cleaned: Lab, bdops: Bdops, eventually: Callable[..., Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    def is_reported() -> list[Severity]:
        state = COMPONENT.read_state(lab.deployment("es"), timeout_s=30, readings=frozenset({"recoveries", "shards"}))
        return [r.severity for r in run_checks(COMPONENT.checks, state, component="es") if "RECOVERY" in r.code]

    lab = cleaned
    moving.make_index(lab, LARGE[0], es.HOSTS[0], documents=4)
    assert is_reported() == []
    set_settings(lab, {moving.PACE: "20kb"})
    any_node(lab).put(f"{LARGE[0]}/_settings", {moving.PINNED: es.HOSTS[1]}, timeout_s=CALL_S)
    eventually(lambda: is_reported() == [Severity.OK], 60)
    monkeypatch.setattr(recoveries, "LONG_S", 1.0)
    eventually(lambda: is_reported() == [Severity.WARNING], 60)
