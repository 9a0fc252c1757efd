"""Drains and rebalances of a real cluster: under load, killed at the events of their journal, and when a node dies."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from bdops.components.es.facts.stale_settings import THRESHOLD
from bdops.components.es.lab import servers as es
from bdops.components.es.operations.drain.exclusion import EXCLUDE
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.cli import ran
from tests.support.es import moving
from tests.support.es.moving import LARGE, PACE, SMALL, places, racks, set_settings, settings, shards_on

# Each takes minutes; tests/lab/es carries both out once.
pytestmark = [pytest.mark.lab("es"), pytest.mark.thorough, pytest.mark.timeout(3 * 3600 if job_control.EVERY else 900)]
INDEX = "observed"
REBALANCE = ("es", "rebalance", "--tolerance", "30%")
STILL = {THRESHOLD: "100"}
"""Elasticsearch moves nothing by itself."""


@pytest.fixture(autouse=True)
def cleaned(lab: Lab, bdops: Bdops) -> Iterator[None]:
    with moving.cleaned_up(lab, [INDEX, *LARGE, *SMALL]):
        yield
        job_control.abort_open(lab, bdops)


def succeeds(bdops: Bdops, *argv: str) -> None:
    done = bdops(*argv, timeout_s=600)
    assert done.returncode == 0, done.stderr


def undo(lab: Lab, bdops: Bdops) -> None:
    succeeds(bdops, "jobs", "undo", job_control.job_folders(lab)[0].name, "--yes")


def planned_copies(bdops: Bdops) -> int:
    return int(bdops(*REBALANCE, "--dry-run", "-o", "json").json["data"]["moved_copies"])


def test_clients_lose_nothing_in_a_rebalance_a_drain_with_a_stop_and_their_undoing(lab: Lab, bdops: Bdops) -> None:
    """The index has no replicas, so that each move is that of a primary that is written to."""
    node = racks(lab)[0][0]
    set_settings(lab, STILL)
    moving.make_index(lab, INDEX, node, documents=48, each_bytes=400_000, number_of_shards=6)
    moving.unpin(lab, [INDEX])
    urls = ",".join(f"http://{lab.host(h).address}:{es.HTTP_PORT}" for h in es.HOSTS)
    with job_control.observing("es", INDEX, urls, timeout_s=120) as report:
        before = places(lab)
        succeeds(bdops, *REBALANCE, "--yes")
        moved = places(lab) - before
        assert any(index == INDEX for index, _, _ in moved)
        undo(lab, bdops)
        assert places(lab) == before
        held = shards_on(lab, node)
        succeeds(bdops, "es", "drain", node, "--stop", "--yes")
        assert (lab.pid(es.PROGRAM, node), settings(lab)) == (None, STILL)
        assert "" not in {where for _, _, where in places(lab)}, "every copy has a node"
        undo(lab, bdops)
        assert es.serves(lab, node)
    print(f"{len(moved)} copies moved and moved back, {held} drained: {json.dumps(report)}")
    assert report["violations"] == []
    assert report["documents"] > 200
    assert report["stored"] >= report["documents"]
    assert "yellow" not in report["colours"]


def cut_off(lab: Lab, home: Path, bdops: Bdops, argv: tuple[str, ...], again: Callable[[], None]) -> Iterator[bool]:
    """Carry a command out again and again, cut it off at each moment, and end its job; whether that one is done.

    What is killed before an event is resumed, what is killed after one is aborted; ^C twice takes turns. `again` makes
    the cluster as it was.
    """
    succeeds(bdops, *argv)
    events = len(job_control.newest_events(lab))
    yield True
    moments = job_control.moments(events, 2)
    moments += [("interrupted", number) for when, number in moments if when == "after" or not job_control.EVERY]
    for when, number in moments:
        again()
        if when == "interrupted":
            env = job_control.environment(lab, home)
            left = ran(when, str(number), *argv, env=env, timeout_s=300, module="tests.support.killer")
            assert "Traceback" not in left.stderr or number == events, left.stderr
            assert not job_control.newest_state(lab).active_overrides, left.stderr
        else:
            job_control.killed(lab, home, when, number, *argv)
        resumed = when == "before" or (when == "interrupted" and number % 2 == 0)
        if not job_control.newest_state(lab).is_over:
            succeeds(bdops, "jobs", "resume" if resumed else "abort")
        state = job_control.newest_state(lab)
        print(f"{' '.join(argv)}: {when} event {number} of {events}: {state.status}", flush=True)
        assert state.status == "done" or (state.status == "aborted" and not resumed)
        assert not state.active_overrides
        assert not job_control.remains(lab)
        yield state.status == "done"


def test_a_drain_that_is_cut_off_ends_empty_or_without_an_exclusion(
    lab: Lab, home: Path, bdops: Bdops, eventually: Callable[..., Any]
) -> None:
    node = racks(lab)[0][0]
    set_settings(lab, {EXCLUDE: "theirs"})

    def again() -> None:
        set_settings(lab, {EXCLUDE: "theirs"})
        eventually(lambda: shards_on(lab, node), 120)

    for done in cut_off(lab, home, bdops, ("es", "drain", node, "--yes"), again):
        # An abort leaves a step that is done as it is.
        if done or job_control.events_of(lab, "step_done"):
            assert (shards_on(lab, node), settings(lab)) == (0, {EXCLUDE: f"theirs,{node}"})
        else:
            assert settings(lab) == {EXCLUDE: "theirs"}


def test_a_drain_with_a_stop_that_is_cut_off_leaves_no_exclusion(
    lab: Lab, home: Path, bdops: Bdops, eventually: Callable[..., Any]
) -> None:
    node = racks(lab)[0][0]

    def again() -> None:
        undo(lab, bdops)
        assert lab.pid(es.PROGRAM, node)
        eventually(lambda: shards_on(lab, node), 120)

    for done in cut_off(lab, home, bdops, ("es", "drain", node, "--stop", "--yes"), again):
        assert eventually(lambda: settings(lab) == {}, 60)
        assert "" not in {where for _, _, where in places(lab)}, "every copy has a node"
        assert lab.pid(es.PROGRAM, node) is None or not done


def test_a_rebalance_that_is_cut_off_leaves_no_setting_and_can_be_undone(lab: Lab, home: Path, bdops: Bdops) -> None:
    set_settings(lab, STILL)
    moving.make_uneven(lab)
    before, ends = places(lab), set[frozenset[Any]]()

    def again() -> None:
        undo(lab, bdops)
        moving.await_settled(lab)
        assert places(lab) == before

    for done in cut_off(lab, home, bdops, (*REBALANCE, "--yes"), again):
        assert settings(lab) == STILL
        if done and frozenset(places(lab)) not in ends:
            ends.add(frozenset(places(lab)))
            assert planned_copies(bdops) == 0


@pytest.mark.parametrize("command", ["drain", "rebalance"])
def test_a_node_that_dies_in_the_middle_pauses_the_job_which_leaves_nothing_and_goes_on_later(
    lab: Lab, home: Path, bdops: Bdops, eventually: Callable[..., Any], command: str
) -> None:
    """It has the only copies of what is being moved."""
    node, slow = es.HOSTS[0], {**STILL, PACE: "100kb"}
    set_settings(lab, STILL)
    moving.make_uneven(lab)
    set_settings(lab, slow)
    argv = ("es", "drain", node, "--stop") if command == "drain" else REBALANCE
    with job_control.running(lab, home, *argv, "--yes") as (process, _):
        eventually(lambda: moving.in_flight(lab, "large-*"), 180)
        lab.kill(es.PROGRAM, node)
        _, output = process.communicate(timeout=500)
    print(output)
    assert process.returncode == 7, output
    assert "not in the cluster" in output
    assert settings(lab) == slow
    assert not job_control.remains(lab)
    set_settings(lab, {PACE: None})
    moving.start_all(lab)
    moving.await_settled(lab)
    succeeds(bdops, "jobs", "resume")
    assert settings(lab) == STILL
    assert {where for _, _, where in places(lab, "large-*")} - {node}
    assert "" not in {where for _, _, where in places(lab)}, "every copy has a node"
