"""What bdops says of Trino clusters that operators have described in public."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.trino.client import Result
from bdops.components.trino.collect import parse
from bdops.components.trino.state import Ended, Failure, Memory, Query
from tests.support.trino.builders import GIB, results, state_of, with_server, wrong
from tests.unit.components.trino.test_checks import chain
from tests.unit.components.trino.test_restart import against

QUERY = Query(id="q1", state="RUNNING", elapsed_s=200, memory_bytes=GIB)


def failed(name: str, message: str) -> Ended:
    return Ended(total=40, failures=(Failure(name=name, type="INTERNAL_ERROR", count=12, message=message),))


def test_without_workers_even_the_list_of_nodes_waits() -> None:
    """https://github.com/trinodb/trino/issues/11999"""

    def after(seconds: float):
        why = parse.system_trouble(Result(seconds=seconds, unfinished="WAITING_FOR_RESOURCES"))
        return results(state_of("unlisted", nodes=None, catalogs=None, unread={"nodes": why, "catalogs": why}))

    assert after(9)["WORKERS"].severity.value == "critical"
    assert "discovery.uri" in after(9)["WORKERS"].hint
    assert "way in" not in after(9)["CATALOG"].hint
    assert after(0.5)["WORKERS"].severity.value == "unknown"


def test_a_shutdown_that_waits_for_no_query() -> None:
    """https://github.com/trinodb/trino/issues/18329"""
    state = with_server(state_of("active", "draining"), 2, draining_s=25200)
    assert "DRAIN_DEADLINE" in results(state)["NODE_DRAINING"].hint
    assert "DRAIN_DEADLINE" not in results(replace(state, hidden="no right"))["NODE_DRAINING"].hint


def test_memory_of_queries_that_have_ended() -> None:
    """https://github.com/trinodb/trino/issues/11030"""
    held = {"q1": GIB, **{f"old{n}": GIB // 2 for n in range(16)}}
    memory = Memory(max_bytes=10 * GIB, reserved_bytes=9 * GIB, by_query=held)
    state = with_server(state_of("active", queries=(QUERY,)), 1, memory=memory)
    found = results(state)["MEMORY"]
    assert "8.0 GiB by 16 queries that have ended" in found.objects[0].detail
    assert "trino restart" in found.hint
    assert "have ended" not in results(replace(state, hidden="no right"))["MEMORY"].objects[0].detail


@pytest.mark.parametrize(
    ("name", "message", "advice"),
    [
        # https://github.com/trinodb/trino/issues/12902
        ("REMOTE_TASK_ERROR", "Max requests queued per destination 1024 exceeded", "scheduler.http-client"),
        # https://github.com/trinodb/trino/issues/17138
        ("EXCEEDED_LOCAL_MEMORY_LIMIT", "Query exceeded per-node memory limit of 24GB", "query.max-memory-per-node"),
    ],
)
def test_a_failure_at_a_limit_names_the_limit(name: str, message: str, advice: str) -> None:
    assert advice in results(state_of("active", ended=failed(name, message)))["FAILURES"].hint


def test_a_version_whose_shutdown_fails_queries() -> None:
    """https://github.com/trinodb/trino/issues/25690"""
    state = state_of("active", "active", queries=(QUERY,))
    assert not against(state, 1)
    assert "NO_DRAIN" in against(with_server(state, 1, version="474"), 1)


def test_a_worker_in_a_long_collection() -> None:
    """https://github.com/prestodb/presto/issues/1704"""
    ended = failed("PAGE_TRANSPORT_TIMEOUT", "too many errors talking to a worker node (http://10.0.0.2:8080/v1/task)")
    state = state_of("active", "silent", ended=ended)
    assert chain(state) == ["FAILURES", "WORKERS"]
    assert "garbage" in results(state)["WORKERS"].hint


def test_one_query_has_all_the_memory() -> None:
    """https://github.com/trinodb/trino/issues/1638"""
    memory = Memory(max_bytes=10 * GIB, reserved_bytes=10 * GIB, by_query={"q1": 9 * GIB})
    state = with_server(state_of("active", queries=(replace(QUERY, memory_bytes=9 * GIB),)), 1, memory=memory)
    assert wrong(state)["MEMORY"] == "critical"
    assert chain(state) == ["MEMORY", "QUERY_RUNAWAY"]
