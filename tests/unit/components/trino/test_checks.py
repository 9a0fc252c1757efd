"""What the checks, the lists and `why` say of states."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.collect.state_file import load_state
from bdops.components.trino.state import Catalog, Ended, Failure, Memory, Query, TrinoState
from bdops.components.trino.views import lists
from bdops.diagnosis.causes import CauseGraph, Problem, find_problems
from bdops.registry import causation
from tests.support.trino.builders import GIB, results, state_of, with_server, wrong

DATA = Path(__file__).parent / "data"
NINE = ("active",) * 9
OLD = Query(id="20260301_080000_00001_abcde", state="RUNNING", user="anna", group="etl", elapsed_s=14400, queued_s=0)


def chain(state: TrinoState) -> list[str]:
    """From the one symptom to its last cause."""
    causes = CauseGraph(find_problems(results(state).values()), causation())
    result = causes.explain(causes.symptoms())
    codes = []
    while result:
        (explanation,) = result
        codes.append(explanation.code.removeprefix("TRINO_"))
        result = explanation.because
    return codes


def saved(name: str) -> TrinoState:
    return load_state(DATA / f"{name}.json", {"trino": TrinoState})


def test_the_states_of_real_servers() -> None:
    assert wrong(saved("quiet")) == {}
    assert chain(saved("metastore-down")) == ["FAILURES", "CATALOG"]
    state = saved("hangs-and-drains")
    assert wrong(state) == {"WORKERS": "critical"}
    assert [f.object for f in results(state)["WORKERS"].objects] == ["node2", "node4"]


@pytest.mark.parametrize("condition", ["down", "just killed", "silent", "just told", "unlisted"])
def test_an_inactive_worker_is_reported_by_itself_or_by_the_coordinator(condition: str) -> None:
    result = results(state_of(*NINE, condition))["WORKERS"]
    assert [(f.object, f.severity.value) for f in result.objects] == [("node10", "warning")]


def test_it_is_critical_below_four_fifths() -> None:
    assert wrong(state_of(*NINE[:8], "down", "down"))["WORKERS"] == "warning"
    assert wrong(state_of(*NINE[:7], "down", "down", "down"))["WORKERS"] == "critical"


def test_workers_behind_a_firewall_are_evaluated_through_the_coordinator() -> None:
    state = state_of("firewalled", "firewalled", memory=Memory(max_bytes=20 * GIB, reserved_bytes=GIB, blocked=0))
    assert wrong(state) == {}
    assert wrong(replace(state, memory=replace(state.memory, blocked=1))) == {"MEMORY": "critical"}
    assert wrong(replace(state, memory=None)) == {"MEMORY": "unknown"}


def test_a_worker_that_may_be_listed_under_another_name_is_unknown() -> None:
    state = with_server(state_of("active", "firewalled"), 2, addresses=())
    assert wrong(state)["WORKERS"] == "unknown"


def test_workers_outside_of_the_inventory_are_counted_and_may_leave() -> None:
    memory = Memory(max_bytes=GIB, reserved_bytes=0, blocked=0)
    state = state_of("stranger", "stranger", "stranger", memory=memory)
    assert wrong(replace(state, workers=3)) == {}
    assert wrong(replace(state, workers=6)) == {"WORKERS": "critical"}
    leaving = (*state.nodes[:-1], replace(state.nodes[-1], state="shutting_down"))
    assert wrong(replace(state, nodes=leaving)) == {}
    assert wrong(state_of(memory=memory)) == {"WORKERS": "critical"}


def test_without_a_coordinator_the_workers_are_not_blamed() -> None:
    result = wrong(state_of("active", "active", coordinator="down"))
    assert {code for code, severity in result.items() if severity != "unknown"} == {"COORDINATOR"}
    assert wrong(state_of("active", coordinator="firewalled"))["COORDINATOR"] == "unknown"


def test_an_old_worker_is_missing_because_of_its_version() -> None:
    assert chain(state_of(*NINE, "old")) == ["WORKERS", "VERSION_SKEW"]


def test_a_drain_is_late_only_beyond_both_grace_periods_and_unknown_without_its_time() -> None:
    state = state_of(*NINE, "draining")
    assert wrong(state)["NODE_DRAINING"] == "unknown"
    assert "NODE_DRAINING" not in wrong(with_server(state, 10, draining_s=2030))
    held = Memory(max_bytes=GIB, reserved_bytes=1, by_query={OLD.id: 1})
    late = with_server(state, 10, draining_s=2050, memory=held)
    assert "have ended" in results(late)["NODE_DRAINING"].objects[0].detail
    assert chain(replace(late, queries=(OLD,))) == ["WORKERS", "NODE_DRAINING", "QUERY_RUNAWAY"]


def test_a_full_queue_leads_to_the_query_that_holds_it() -> None:
    waiting = tuple(Query(id=f"q{n}", state="QUEUED", group="etl", elapsed_s=5) for n in range(50))
    assert chain(state_of("active", queries=(OLD, *waiting))) == ["QUEUED", "QUERY_RUNAWAY"]
    assert wrong(state_of("active", queries=waiting[1:])) == {}


def test_the_time_in_the_queue_makes_no_runaway() -> None:
    assert wrong(state_of("active", queries=(replace(OLD, queued_s=14000),))) == {}


def test_full_memory_leads_to_the_query_that_has_it() -> None:
    big = replace(OLD, elapsed_s=10, memory_bytes=9 * GIB)
    memory = Memory(max_bytes=10 * GIB, reserved_bytes=9 * GIB, by_query={big.id: 9 * GIB})
    assert chain(with_server(state_of("active", queries=(big,)), 1, memory=memory)) == ["MEMORY", "QUERY_RUNAWAY"]


def test_long_planning_leads_to_its_catalog_and_long_running_does_not() -> None:
    catalogs = (Catalog(name="hive", probe="silent", seconds=9),)
    query = replace(OLD, sql="select * from hive.web.clicks")
    planning = state_of("active", catalogs=catalogs, queries=(replace(query, state="PLANNING"),))
    assert chain(planning) == ["QUERY_RUNAWAY", "CATALOG"]
    assert "hive" not in results(replace(planning, queries=(query,)))["QUERY_RUNAWAY"].objects[0].detail


def test_failures_count_from_three_and_never_those_of_users() -> None:
    def failing(kind: str, count: int, total: int) -> TrinoState:
        return state_of("active", ended=Ended(total=total, failures=(Failure(name="X", type=kind, count=count),)))

    assert wrong(failing("USER_ERROR", 90, 100)) == wrong(failing("INTERNAL_ERROR", 2, 2)) == {}
    assert wrong(failing("INSUFFICIENT_RESOURCES", 10, 100)) == {"FAILURES": "warning"}


def test_failures_lead_to_the_worker_that_they_name() -> None:
    message = "Encountered too many errors talking to a worker node (http://10.0.0.2:8080/v1/task/x)"
    failure = Failure(name="TOO_MANY_REQUESTS_FAILED", type="INTERNAL_ERROR", count=9, message=message)
    assert chain(state_of("active", "down", ended=Ended(total=9, failures=(failure,)))) == ["FAILURES", "WORKERS"]


def test_queries_that_may_be_hidden_are_unknown() -> None:
    state = state_of("active", hidden="no right")
    assert wrong(state) == dict.fromkeys(("QUEUED", "QUERY_RUNAWAY", "FAILURES"), "unknown")
    assert lists.queries(state).status == "unknown"


@pytest.mark.parametrize(
    ("probe", "seconds", "severity"),
    [("ok", 6, "warning"), ("silent", 8, "critical"), ("silent", 1, "unknown"), ("skipped", None, None)],
)
def test_a_catalog_by_its_probe(probe, seconds: float | None, severity: str | None) -> None:
    state = state_of("active", catalogs=(Catalog(name="hive", probe=probe, seconds=seconds),))
    assert wrong(state).get("CATALOG") == severity


def test_the_heavy_queries_are_those_with_memory_or_cpu() -> None:
    small = [Query(id=f"q{n}", state="RUNNING", memory_bytes=10, cpu_s=1, elapsed_s=99) for n in range(20)]
    heavy = [replace(small[0], id="memory", memory_bytes=GIB), replace(small[0], id="cpu", cpu_s=50)]
    rows = list(lists.queries(state_of(queries=(*small, *heavy)), heavy=True).tables[0].rows)
    assert ([row["query"] for row in rows[:2]], len(rows)) == (["memory", "cpu"], 10)


@pytest.mark.parametrize(
    ("connector", "probe", "error", "cause"),
    [
        ("hive", "failed", "Failed connecting to Hive metastore: [sql1:9083]", "HIVE_METASTORE_DOWN"),
        ("iceberg", "failed", "HIVE_METASTORE_ERROR: Read timed out", "HIVE_DATABASE"),
        ("hive", "ok", None, "HIVE_METASTORE_SLOW"),
        ("hive", "silent", "no answer within 10 s", "HIVE_METASTORE_DOWN"),
        ("postgresql", "ok", None, None),
        ("hive", "failed", "PERMISSION_DENIED: Access Denied", None),
    ],
)
def test_why_goes_from_a_catalog_to_the_metastore_of_a_cluster_that_is_used(
    connector: str, probe: Any, error: str | None, cause: str | None
) -> None:
    state = state_of(
        "active", catalogs=(Catalog(name="shop", connector=connector, probe=probe, seconds=9, error=error),)
    )
    (symptom,) = find_problems([results(state)["CATALOG"]])
    there = Problem("lake/hive", cause or "HIVE_METASTORE_DOWN", "sql1", Severity.CRITICAL, "it is wrong")
    result = CauseGraph([symptom, there], causation(), {"prod": ("lake",)}).of(symptom)
    assert [link.cause.code for link in result] == ([cause] if cause else [])
    assert CauseGraph([symptom, there], causation()).of(symptom) == ()
