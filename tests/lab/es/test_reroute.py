"""Orders about single shards on a real cluster."""

from __future__ import annotations

import os
import pty
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from bdops.components.es.facts.stale_settings import REBALANCE
from bdops.components.es.lab import servers as es
from bdops.components.es.lab.api import any_node
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.es import moving
from tests.support.es.moving import CALL_S, PACE, places, racks
from tests.support.plan_files import saved

pytestmark = [pytest.mark.lab("es"), pytest.mark.timeout(900)]
INDEX = "ordered"


@pytest.fixture(autouse=True)
def cleaned(lab: Lab, bdops: Bdops) -> Iterator[None]:
    with moving.cleaned_up(lab, [INDEX]):
        yield
        assert not job_control.abort_open(lab, bdops)


def where(lab: Lab) -> set[str]:
    return {node for _, _, node in places(lab, INDEX)}


def documents(lab: Lab) -> int:
    any_node(lab).post(f"{INDEX}/_refresh", timeout_s=CALL_S)
    return int(any_node(lab).get(f"{INDEX}/_count", timeout_s=CALL_S)["count"])


def typed(lab: Lab, home: Path, text: str, *argv: str) -> tuple[int, str]:
    """Run bdops at a terminal, and answer its question; the exit status, and what it said until it asked."""
    ours, theirs = pty.openpty()
    env = job_control.environment(lab, home)
    with subprocess.Popen(
        [sys.executable, "-m", "bdops", *argv],
        cwd=job_control.ROOT,
        env=env,
        stdin=theirs,
        stderr=subprocess.PIPE,
        text=True,
    ) as process:
        assert process.stderr is not None
        output = ""
        while not output.endswith("Type the name of the index: ") and (more := process.stderr.read(1)):
            output += more
        os.write(ours, f"{text}\n".encode())
        process.communicate(timeout=300)
    os.close(ours)
    os.close(theirs)
    return process.returncode, output


def test_a_move_that_a_rule_forbids_is_refused_with_the_rule(lab: Lab, bdops: Bdops) -> None:
    moving.make_index(lab, INDEX, "node1", documents=0)
    refused = bdops("es", "reroute", "move", INDEX, "0", "--to", "node2", "--yes")
    assert refused.returncode == 5, refused.stderr
    assert "may not go to node2: filter" in refused.stderr


@pytest.mark.thorough  # five jobs
def test_a_copy_is_moved_and_taken_back_and_a_move_is_cancelled(
    lab: Lab, bdops: Bdops, eventually: Callable[..., Any]
) -> None:
    moving.set_settings(lab, {REBALANCE: "none"})
    moving.make_index(lab, INDEX, "node1", documents=4)
    moving.unpin(lab, [INDEX])
    done = bdops("es", "reroute", "move", INDEX, "0", "--to", "node2", "--yes", "-o", "json")
    assert (done.returncode, where(lab)) == (0, {"node2"}), done.stderr
    back = bdops("jobs", "undo", done.json["data"]["job"], "--yes")
    assert (back.returncode, where(lab)) == (0, {"node1"}), back.stderr
    assert moving.settings(lab) == {REBALANCE: "none"}
    assert bdops("es", "reroute", "cancel", INDEX, "0", "--node", "node1", "--yes").returncode == 2
    moving.set_settings(lab, {PACE: "20kb"})
    command = {"move": {"index": INDEX, "shard": 0, "from_node": "node1", "to_node": "node3"}}
    any_node(lab).post("_cluster/reroute", {"commands": [command]}, {"metric": "none"}, timeout_s=CALL_S)
    eventually(lambda: where(lab) == {"node1 -> node3"}, 30)
    done = bdops("es", "reroute", "cancel", INDEX, "0", "--yes")
    assert (done.returncode, where(lab)) == (0, {"node1"}), done.stderr


@pytest.mark.thorough  # it waits 15 s for a copy that does not start
def test_a_copy_that_was_given_up_starts_once_its_cause_is_fixed(
    lab: Lab, bdops: Bdops, eventually: Callable[..., Any]
) -> None:
    """A file lies where the replica's folder is to be."""
    (first, _), alone = racks(lab)
    moving.make_index(lab, INDEX, f"{first},{alone}", documents=1, each_bytes=10)
    (other,) = {first, alone} - where(lab)
    uuid = any_node(lab).get(f"{INDEX}/_settings", timeout_s=CALL_S)[INDEX]["settings"]["index"]["uuid"]
    blockers = [folder / "indices" / uuid for folder in es.data_dirs(lab, other)]
    for blocker in blockers:
        blocker.touch()
    any_node(lab).put(f"{INDEX}/_settings", {"number_of_replicas": 1}, timeout_s=CALL_S)
    eventually(lambda: "max_retry" in bdops("es", "why", INDEX).stdout, 90)
    failed = bdops("es", "reroute", "retry-failed", "--yes")
    assert failed.returncode == 7, failed.stderr
    assert "did not start" in failed.stderr
    print(failed.stderr)
    for blocker in blockers:
        blocker.unlink()
    done = bdops("jobs", "resume")
    assert (done.returncode, where(lab)) == (0, {first, alone}), done.stderr


@pytest.mark.thorough  # nodes are stopped and started
def test_data_is_given_up_only_when_nothing_better_can_come_back(
    lab: Lab, bdops: Bdops, home: Path, eventually: Callable[..., Any]
) -> None:
    (stale, _), good = racks(lab)
    moving.make_index(lab, INDEX, f"{stale},{good}", documents=3, each_bytes=10, number_of_replicas=1)
    lab.kill(es.PROGRAM, stale)
    eventually(lambda: any_node(lab).put(f"{INDEX}/_doc/later", {"n": 1}, timeout_s=CALL_S), 120)
    moving.set_settings(lab, {"cluster.routing.allocation.enable": "primaries"})
    moving.start_all(lab)
    lab.kill(es.PROGRAM, good)
    eventually(lambda: "stale" in bdops("es", "why", INDEX).stdout, 120)
    take_stale, gone = ("es", "reroute", "allocate-stale", INDEX, "0"), ("--accept-risk", "ES_REROUTE_NODE_AWAY")

    refused = bdops(*take_stale, "--yes")
    assert (refused.returncode, "ES_REROUTE_NODE_AWAY" in refused.stderr) == (5, True), refused.stderr
    refused = bdops("es", "reroute", "allocate-empty", INDEX, "0", "--node", stale, *gone, "--yes")
    assert (refused.returncode, "ES_REROUTE_STALE_COPY" in refused.stderr) == (5, True), refused.stderr
    assert bdops(*take_stale, *gone).returncode == 2, "nobody is there to ask"
    status, output = typed(lab, home, "y", *take_stale, *gone)
    assert (status, where(lab)) == (2, {""}), output
    assert f"since the copy on {stale} fell behind is lost" in output
    status, output = typed(lab, home, INDEX, *take_stale, *gone)
    assert (status, documents(lab)) == (0, 3), output
    assert bdops(*take_stale, *gone, "--yes").returncode == 5


@pytest.mark.thorough  # a node is stopped and started
def test_a_shard_whose_node_is_gone_for_good_begins_empty(
    lab: Lab, bdops: Bdops, eventually: Callable[..., Any]
) -> None:
    moving.set_settings(lab, {REBALANCE: "none"})
    moving.make_index(lab, INDEX, "node3", documents=3, each_bytes=10)
    moving.unpin(lab, [INDEX])
    lab.kill(es.PROGRAM, "node3")
    eventually(lambda: where(lab) == {""}, 120)
    take_empty = ("es", "reroute", "allocate-empty", INDEX, "0", "--node", "node1", "--yes")
    assert bdops(*take_empty).returncode == 5
    done = bdops(*take_empty, "--accept-risk", "ES_REROUTE_NODE_AWAY")
    assert done.returncode == 0, done.stderr
    assert documents(lab) == 0
    assert "All documents of ordered[0]" in done.stdout


@pytest.mark.thorough  # a node is stopped and started twice
def test_an_order_for_one_loss_is_not_given_for_the_next(
    lab: Lab, bdops: Bdops, tmp_path: Path, eventually: Callable[..., Any]
) -> None:
    def lose() -> None:
        lab.kill(es.PROGRAM, "node3")
        eventually(lambda: where(lab) == {""}, 120)

    moving.set_settings(lab, {REBALANCE: "none"})
    moving.make_index(lab, INDEX, "node3", documents=3, each_bytes=10)
    moving.unpin(lab, [INDEX])
    lose()
    gone = ("--accept-risk", "ES_REROUTE_NODE_AWAY")
    start = saved(bdops, tmp_path, "es", "reroute", "allocate-empty", INDEX, "0", "--node", "node1", *gone)
    moving.start_all(lab)
    eventually(lambda: documents(lab) == 3, 120)
    lose()
    done = bdops(*start)
    assert (done.returncode, "lost again" in done.stderr, where(lab)) == (5, True, {""}), done.stderr
