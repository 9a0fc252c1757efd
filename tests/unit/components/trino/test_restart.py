"""What may go down, in which order, and when a server is back."""

from __future__ import annotations

import json
from dataclasses import replace

import pytest

from bdops.components.trino.facts.servers import serving
from bdops.components.trino.gates import gate_facts
from bdops.components.trino.operations import restart
from bdops.components.trino.operations.driver import TrinoDriver
from bdops.components.trino.operations.kill import kill_targets
from bdops.components.trino.state import Query, TrinoState
from bdops.core.gate import evaluate
from bdops.core.plan import Step, steps_in_waves
from bdops.errors import UsageError
from tests.support import servers
from tests.support.answers import deployment_of
from tests.support.trino.builders import name_of, state_of

THREE = ("active",) * 3
QUERY = Query(id="q1", state="RUNNING", user="anna", kind="INSERT", elapsed_s=60)


def against(state: TrinoState, *numbers: int) -> dict[str, str]:
    reasons = evaluate(gate_facts(state), [name_of(n) for n in numbers]).reasons
    return {r.rule.removeprefix("TRINO_"): r.verdict.value for r in reasons}


def waves(state: TrinoState, verb: str = "restart") -> list[list[int]]:
    targets = restart.targets(state, serving(state), verb)
    planned = steps_in_waves("trino", targets, gate_facts(state))
    return [[int(step.name.rpartition("node")[2]) for step in wave] for wave in planned]


def test_one_of_few_workers_may_stop_but_never_the_last() -> None:
    assert against(state_of(*THREE), 1) == {}
    assert against(state_of(*THREE), 1, 2) == {"WORKERS_STAY": "refuse"}
    assert against(state_of("active"), 1)["WORKERS_STAY"] == "refuse"


@pytest.mark.parametrize("condition", ["down", "just told", "draining", "old"])
def test_an_inactive_worker_may_stop_but_no_other_with_it(condition: str) -> None:
    state = state_of("active", "active", condition, used_gib=8.9)
    assert against(state, 3) == {}
    assert against(state, 1)["WORKERS_STAY"] == "refuse"


def test_the_other_workers_need_memory_for_its_load() -> None:
    assert against(state_of(*THREE, used_gib=5), 1) == {}
    assert against(state_of(*THREE, used_gib=7), 1) == {"MEMORY_ROOM": "wait"}


@pytest.mark.parametrize(
    ("condition", "verdict"), [("silent", "refuse"), ("firewalled", "refuse"), ("just killed", "wait")]
)
def test_an_active_worker_that_cannot_be_drained_is_not_stopped(condition: str, verdict: str) -> None:
    assert against(state_of("active", "active", condition), 3)["NO_DRAIN"] == verdict


def test_no_worker_stops_while_the_node_list_is_unknown() -> None:
    assert against(state_of(*THREE, nodes=None), 1) == {"UNREAD": "unknown"}


def test_the_coordinator_needs_consent_and_waits_for_the_last_query() -> None:
    assert against(state_of(*THREE), 0) == {"OUTAGE": "refuse"}
    assert against(state_of(*THREE, queries=(QUERY,)), 0) == {"OUTAGE": "refuse", "QUERIES_RUNNING": "wait"}
    assert against(state_of(*THREE, hidden="no right"), 0)["QUERIES_RUNNING"] == "unknown"
    assert against(state_of(*THREE, coordinator="down"), 0) == {}


def test_waves_are_a_fifth_with_the_broken_first_and_the_coordinator_last() -> None:
    assert waves(state_of(*("active",) * 10)) == [[1, 2], [3, 4], [5, 6], [7, 8], [9, 10], [0]]
    assert waves(state_of("active", "down", "active")) == [[2], [1], [3], [0]]
    assert waves(state_of(*THREE, coordinator="down")) == [[0], [1], [2], [3]]
    assert waves(state_of("down", "down", coordinator="down"), "start") == [[0], [1, 2]]


def test_a_server_is_back_when_the_coordinator_gives_work() -> None:
    before = restart.baseline(state_of("active", "active", "old"))
    assert not restart.verify_started(state_of("active", "unlisted", "old"), name_of(2), before).done
    assert not restart.verify_started(state_of("active", "unlisted", "old"), name_of(0), before).done
    assert restart.verify_started(state_of("active", "active", "old"), name_of(0), before).done


def test_the_stop_of_the_coordinator_takes_no_worker_down() -> None:
    assert list(restart.down(state_of(*THREE, coordinator="down"))) == [name_of(0)]


def test_a_kill_shows_the_owner_and_refuses_an_id_that_does_not_run() -> None:
    state = state_of(queries=(QUERY, replace(QUERY, id="q2", kind="SELECT")))
    writing, reading = kill_targets(state, ["q1", "q2", "q1"], "why")
    assert "of anna, running for 1 m" in writing.note
    assert ("It writes" in writing.note, "It writes" in reading.note) == (True, False)
    with pytest.raises(UsageError, match="q3"):
        kill_targets(state, ["q1", "q3"], "why")


@pytest.mark.parametrize(
    ("verb", "reported", "starting", "again"),
    [
        ("stop", "ACTIVE", False, True),
        ("stop", "ACTIVE", True, False),
        ("stop", "SHUTTING_DOWN", False, False),
        ("restart", "ACTIVE", False, False),
    ],
)
def test_a_worker_that_takes_work_again_is_drained_again_before_its_stop(
    verb: str, reported: str, starting: bool, again: bool
) -> None:
    info = json.dumps({"nodeVersion": {"version": "476"}, "starting": starting})
    with servers.serving(servers.http({"info": info, "state": json.dumps(reported)})) as port:
        deployment = deployment_of("trino", {"port": port, "hosts": ["node1"]})
        name = deployment.instances[0].name
        step = Step(id="1", component="trino", name=name, instance=name, acts=(restart.DRAIN, verb))
        undone = TrinoDriver(deployment).action(step, restart.DRAIN).undone
        assert bool(undone and undone(step)) is again
