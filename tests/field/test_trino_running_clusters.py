"""Trino while it runs: what is worth a look within the limits, and what a stop or a kill costs."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.trino.collect import parse
from bdops.components.trino.component import COMPONENT
from bdops.components.trino.gates import gate_facts
from bdops.components.trino.operations import restart
from bdops.components.trino.operations.kill import kill_targets
from bdops.components.trino.state import Ended, Failure, Group, Memory, Query, TrinoState
from bdops.render.why import worth_a_look
from tests.support.trino.builders import GIB, LAKE, name_of, results, state_of, with_server, wrong
from tests.unit.components.trino.test_restart import against

FOUR = ("active",) * 4
FIRST = "20260301_110000_00001_abcde"
FULL = Group(name="all", admits=False, running=5, most_running=5, memory_bytes=0, most_memory_bytes=GIB)


def queries(count: int = 1, state: str = "RUNNING", age_s: float = 600, **more: Any) -> tuple[Query, ...]:
    usual = {"user": "anna", "group": "all", "catalog": "lake", "kind": "SELECT", "cpu_s": 3 * age_s}
    return tuple(
        Query(id=f"20260301_110000_{n + 1:05}_abcde", state=state, elapsed_s=age_s, **{"sql": f"q{n}"} | usual | more)
        for n in range(count)
    )


def cluster(*numbers: int, running: tuple[Query, ...] = (), **changes: Any) -> TrinoState:
    """Four workers at an easy load; the servers with these numbers are changed."""
    state = state_of(*FOUR, queries=running)
    for n in range(5):
        state = with_server(state, n, uptime_s=900000, cores=16, cpu_percent=30, host_cpu_percent=35)
    for n in numbers:
        state = with_server(state, n, **changes)
    return state


def holding(gib: float, **more: Any) -> Memory:
    return Memory(max_bytes=10 * GIB, reserved_bytes=int(gib * GIB), by_query={FIRST: int(gib * GIB)}, **more)


def looks(state: TrinoState) -> str:
    return "\n".join(worth_a_look(results(state).values()))


@pytest.mark.parametrize(
    ("state", "words"),
    [
        (replace(cluster(running=queries(3, "QUEUED", 200)), groups=(FULL,)), "all runs 5 of 5"),
        (cluster(running=queries(30, "QUEUED", 200, user="bot")), "30 of them of bot"),
        (cluster(running=queries(2, "WAITING_FOR_RESOURCES", 100)), "required-workers"),
        (cluster(0, uptime_s=240), "node0 started 4 m ago, long after its workers"),
        (cluster(0, cpu_percent=98, memory=holding(5), running=queries()), "include-coordinator=false"),
        (cluster(1, 2, 3, 4, cpu_percent=97, running=queries(9)), "the CPU of 4 of 4 workers"),
        (cluster(2, cpu_percent=99, running=queries()), "the CPU of node2, and 30 % on other workers"),
        (cluster(2, cpu_percent=99), "no query runs"),
        (cluster(3, host_cpu_percent=100), "other programs take the CPU of node3"),
        (cluster(3, memory=Memory(max_bytes=3 * GIB, reserved_bytes=0)), "node3: 3.0 GiB for queries"),
        (cluster(3, cores=1), "CPU limits"),
        (cluster(2, memory=holding(6), running=queries()), "skewed"),
        (cluster(2, memory=holding(1, revocable_bytes=9 * GIB), running=queries()), "what can be spilled"),
        (cluster(running=queries(running_drivers=1, queued_drivers=0)), "runs on 1 thread"),
        (cluster(running=queries(running_drivers=0, queued_drivers=0)), "none of its work runs"),
        (cluster(running=queries(cpu_s=9, running_drivers=2, queued_drivers=400)), "waits for threads"),
        (cluster(running=queries(spilled_bytes=9 * GIB)), "spilled 9.0 GiB"),
        (cluster(running=queries(failed_tasks=40)), "40 of its tasks have failed"),
        (cluster(running=queries(cpu_s=90000, read_bytes=GIB)), "a join without a key"),
        (cluster(running=queries(read_bytes=9000 * GIB)), "reaches the partitions"),
        (cluster(running=queries(cpu_s=0, kind="DATA_DEFINITION")), "runs on the coordinator"),
        (cluster(running=queries(cpu_s=1, sql="SELECT * FROM system.jdbc.columns")), "reads metadata"),
        (cluster(running=queries(cpu_s=1, kind="INSERT")), "the scan or the writer"),
        (cluster(running=queries(1, "FINISHING", kind="INSERT", finishing_s=300)), "its commit has taken 5 m"),
        (cluster(running=queries(9, age_s=100, cpu_s=1)), "9 queries at the catalog lake"),
        (cluster(running=queries(20, "PLANNING", 30)), "most likely wait for a catalog"),
        (cluster(running=queries(20, age_s=100, sql="SELECT 1")), "begin with the same text"),
        (replace(cluster(), catalogs=()), "no catalog"),
        (replace(cluster(), catalogs=(replace(LAKE, schemas=1),)), "no schema in lake"),
        (replace(cluster(), catalogs=(replace(LAKE, seconds=4),)), "lake took up to 4 s"),
        (
            replace(
                cluster(), ended=Ended(total=50, failures=(Failure(name="USER_CANCELED", type="USER_ERROR", count=40),))
            ),
            "a timeout of the client",
        ),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_what_an_expert_would_notice_is_worth_a_look_and_no_alarm(state: TrinoState, words: str) -> None:
    assert words in looks(state)
    assert not wrong(state)


@pytest.mark.parametrize(
    "state",
    [
        cluster(),
        cluster(1, 2, 3, 4, cpu_percent=70, running=queries(50, age_s=40, running_drivers=1, queued_drivers=0)),
        cluster(running=queries(10, "QUEUED", 10)),
        cluster(running=queries(age_s=3000, read_bytes=900 * GIB, running_drivers=90, queued_drivers=400)),
        cluster(1, 2, 3, 4, memory=holding(6), running=queries()),
        cluster(0, 1, 2, 3, 4, cpu_percent=None, host_cpu_percent=None, cores=None),
    ],
)
def test_plain_work_is_not(state: TrinoState) -> None:
    assert (looks(state), wrong(state)) == ("", {})


@pytest.mark.parametrize(("load", "percent"), [(0.5, 50), (0, 0), (-1.0, None), ("NaN", None), (None, None)])
def test_a_load_that_java_does_not_know_is_not_told(load: Any, percent: float | None) -> None:
    assert parse.status_fields({"processCpuLoad": load})["cpu_percent"] == percent


@pytest.mark.parametrize("twin", [1, 4])
def test_of_two_workers_with_one_id_the_listed_one_counts(twin: int) -> None:
    state = cluster(twin, node_id="id3")
    state = replace(state, nodes=tuple(n for n in state.nodes or () if n.id != f"id{twin}"))
    (found,) = results(state)["WORKERS"].objects
    assert (found.object, found.detail) == (f"node{twin}", "its node.id is also that of node3")


def test_a_queue_names_who_has_the_places_of_the_group_above() -> None:
    running = (*queries(5, group="all.etl"), *queries(7, "QUEUED", 700, group="all.bi")[5:])
    assert "in all.etl" in results(replace(cluster(running=running), groups=(FULL,)))["QUEUED"].objects[0].detail


def test_a_higher_limit_is_no_advice_where_the_cpu_is_full() -> None:
    state = replace(cluster(1, 2, 3, 4, cpu_percent=97, running=queries(3, "QUEUED", 700)), groups=(FULL,))
    assert "would only slow each query" in results(state)["QUEUED"].hint


def test_the_plan_of_a_stop_says_that_the_cpu_is_full() -> None:
    state = cluster(1, 2, 3, 4, cpu_percent=97)
    assert any("CPU is full" in said for said in restart.consequences(state, [name_of(2)], "stop"))


def test_a_drain_that_is_over_or_may_wait_for_a_query_without_memory() -> None:
    state = with_server(state_of("active", "draining", queries=queries(age_s=3300)), 2, draining_s=3000)
    assert FIRST in results(state)["NODE_DRAINING"].hint
    drained = replace(
        state, servers=tuple(replace(s, state="DRAINED") if s.draining_s else s for s in state.servers or ())
    )
    assert "stays so until somebody acts" in results(drained)["NODE_DRAINING"].hint


def test_a_stop_names_the_query_that_it_would_wait_for() -> None:
    state = cluster(2, memory=holding(1), running=queries(age_s=7000))
    notes = gate_facts(state).notes
    assert (FIRST in notes[name_of(2)], FIRST in notes[name_of(1)]) == (True, False)
    assert any(FIRST in said for said in restart.consequences(state, [name_of(2)], "stop"))


def test_leaked_memory_does_not_hold_up_the_restart_that_frees_it() -> None:
    state = with_server(state_of(*FOUR, used_gib=7), 2, memory=holding(9.5))
    assert against(state, 2) == {}
    assert against(replace(state, queries=queries()), 2) == {"MEMORY_ROOM": "wait"}


@pytest.mark.parametrize(("state", "words"), [("QUEUED", "nothing is lost"), ("FINISHING", "at its commit")])
def test_a_kill_says_what_it_costs(state: str, words: str) -> None:
    assert words in kill_targets(cluster(running=queries(1, state, kind="INSERT")), [FIRST], "")[0].note


@pytest.mark.parametrize("word", ["anna", "all", "lake", name_of(2)])
def test_why_takes_a_user_a_group_a_catalog_and_a_server(word: str) -> None:
    (found,) = COMPONENT.work(cluster(2, memory=holding(1), running=queries()), word)
    assert FIRST in found.said
