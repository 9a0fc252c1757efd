"""Nodes of a real cluster are emptied: refused when a shard has no other place, carried out, killed, and taken back."""

from __future__ import annotations

import signal
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from bdops.components.es.lab.api import any_node
from bdops.components.es.operations.drain.exclusion import EXCLUDE
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.es import moving
from tests.support.es.moving import CALL_S, PACE, racks, settings, shards_on

pytestmark = [pytest.mark.lab("es"), pytest.mark.timeout(600)]
INDEX = "moved"


@pytest.fixture
def slow(lab: Lab) -> Iterator[str]:
    """A node that takes minutes to empty: an index of 4.5 MB that lies there, and copies of 40 KB a second."""
    node = racks(lab)[0][0]
    with moving.cleaned_up(lab, [INDEX]):
        moving.make_index(lab, INDEX, node, documents=6)
        moving.unpin(lab, [INDEX])
        moving.set_settings(lab, {PACE: "40kb"})
        yield node


def excluded(lab: Lab) -> str | None:
    return settings(lab).get(EXCLUDE)


def test_the_only_node_of_a_rack_is_not_drained(lab: Lab, bdops: Bdops) -> None:
    body = {"settings": {"number_of_replicas": 1}}
    any_node(lab).put(INDEX, body, {"wait_for_active_shards": "all"}, timeout_s=CALL_S)
    refused = bdops("es", "drain", racks(lab)[1], "--yes")
    any_node(lab).delete(INDEX, timeout_s=CALL_S)
    assert refused.returncode == 5, refused.stderr
    assert "ES_DRAIN_NO_NODE" in refused.stderr
    assert "awareness allows" in refused.stderr
    assert excluded(lab) is None


def test_a_stop_that_would_cost_the_quorum_is_refused_before_a_shard_moves(lab: Lab, bdops: Bdops) -> None:
    refused = bdops("es", "drain", *racks(lab)[0], "--stop", "--yes")
    assert refused.returncode == 5, refused.stderr
    assert "ES_QUORUM" in refused.stderr
    assert excluded(lab) is None


def test_a_node_is_emptied_stays_so_and_gets_shards_again(
    lab: Lab, bdops: Bdops, eventually: Callable[..., Any]
) -> None:
    node = racks(lab)[0][0]
    before = shards_on(lab, node)
    assert before
    done = bdops("es", "drain", node, "--yes")
    assert done.returncode == 0, done.stderr
    assert (shards_on(lab, node), excluded(lab)) == (0, node)
    back = bdops("es", "undrain", node, "--yes")
    assert back.returncode == 0, back.stderr
    assert excluded(lab) is None
    eventually(lambda: shards_on(lab, node), 120)


@pytest.mark.thorough  # tests/unit/jobs kills jobs at every event
def test_killed_it_goes_on_and_a_pause_takes_the_exclusion_back(
    lab: Lab, bdops: Bdops, home: Path, slow: str, eventually: Callable[..., Any]
) -> None:
    first = job_control.started(lab, home, "es", "drain", slow, "--yes")
    eventually(lambda: excluded(lab) == slow, 60)
    first.send_signal(signal.SIGKILL)
    first.wait()
    assert excluded(lab) == slow
    again = job_control.started(lab, home, "jobs", "resume")
    eventually(lambda: job_control.newest_state(lab).runs == 2, 60)
    again.send_signal(signal.SIGINT)
    eventually(lambda: job_control.signal_again(again, signal.SIGINT), 30)
    again.wait(60)
    assert excluded(lab) is None
    assert bdops("jobs", "abort").returncode == 0


def test_an_exclusion_of_somebody_else_stays_in_force(lab: Lab, bdops: Bdops) -> None:
    """Elasticsearch forgets the filters that a request does not change, though it still shows them."""
    (drained, _), theirs = racks(lab)
    by_address = {EXCLUDE.replace("_name", "_ip"): lab.host(theirs).address}

    def is_heeded() -> bool:
        move = {"move": {"index": INDEX, "shard": 0, "from_node": racks(lab)[0][1], "to_node": theirs}}
        asked = {"dry_run": "true", "explain": "true", "metric": "none"}
        answer = any_node(lab).post("_cluster/reroute", {"commands": [move]}, asked, timeout_s=CALL_S)
        return {"filter": "NO"}.items() <= {
            d["decider"]: d["decision"] for d in answer["explanations"][0]["decisions"]
        }.items()

    with moving.cleaned_up(lab, [INDEX]):
        moving.make_index(lab, INDEX, racks(lab)[0][1], documents=1, each_bytes=10)
        moving.set_settings(lab, {"cluster.routing.rebalance.enable": "none"})
        moving.unpin(lab, [INDEX])
        moving.set_settings(lab, {EXCLUDE: drained})
        moving.set_settings(lab, by_address)
        assert is_heeded()
        done = bdops("es", "undrain", drained, "--yes")
        assert done.returncode == 0, done.stderr
        assert is_heeded()
        assert settings(lab) == {"cluster.routing.rebalance.enable": "none", **by_address}
