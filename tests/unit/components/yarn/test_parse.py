"""Parsing responses of real Hadoop 3.5 servers, and the formats of other versions and schedulers."""

from __future__ import annotations

import json
from typing import Any

import pytest

from bdops.components.yarn.checks.app_failures import failure_cause
from bdops.components.yarn.collect import parse
from bdops.components.yarn.operations.exclude_files import parse_exclude_file
from bdops.components.yarn.state import App
from tests.support.yarn.builders import DATA


def recorded_response(name: str) -> Any:
    return json.loads((DATA / "server" / f"{name}.json").read_text())


def test_server_identities_are_parsed() -> None:
    manager, node = (
        parse.manager("a", recorded_response("info")),
        parse.nodemanager("b", recorded_response("node-info")),
    )
    assert (manager.ha_state, manager.version, node.node_id) == ("active", "3.5.0", "node4.lab.test:8041")
    assert parse.totals(recorded_response("metrics")).total_mb == 8192


def test_nodes_come_in_order_with_their_health() -> None:
    nodes = parse.nodes(recorded_response("nodes"))
    assert [n.state for n in nodes] == ["RUNNING", "RUNNING", "RUNNING", "DECOMMISSIONING"]
    assert nodes[2].health.startswith("1/2 local-dirs have errors: [ /data/local1")


@pytest.mark.parametrize("page", [recorded_response("no-nodes"), {"nodes": None}, {"nodes": {"node": []}}])
def test_every_form_of_an_empty_node_list_is_parsed(page: Any) -> None:
    assert parse.nodes(page) == ()


def test_what_an_old_version_lacks_is_not_zero() -> None:
    (node,) = parse.nodes({"nodes": {"node": {"id": "a:1", "state": "LOST"}}})
    assert (node.containers, node.used_mb, node.free_mb) == (None, None, None)
    assert parse.totals({"clusterMetrics": {"totalMB": 1}}).events is None
    assert parse.app({"id": "a", "state": "ACCEPTED", "runningContainers": -1}).containers is None


def test_the_leaves_of_the_capacity_scheduler_have_their_limits() -> None:
    queues = {q.path: q for q in parse.queues(recorded_response("scheduler"))}
    assert sorted(queues) == ["root.batch", "root.default", "root.small"]
    assert (queues["root.small"].masters_mb, queues["root.small"].masters_limit_mb) == (256, 128)


@pytest.mark.parametrize("wrapped", [lambda leaf: {"queue": [leaf]}, lambda leaf: [leaf], lambda leaf: leaf])
def test_all_three_child_formats_of_the_fair_scheduler_are_parsed(wrapped: Any) -> None:
    leaf = {"queueName": "root.etl", "clusterResources": {"memory": 1000}, "usedResources": {"memory": 250}}
    root = {"queueName": "root", "childQueues": wrapped(leaf)}
    (queue,) = parse.queues({"scheduler": {"schedulerInfo": {"type": "fairScheduler", "rootQueue": root}}})
    assert (queue.path, queue.used_percent, queue.most_percent) == ("root.etl", 25, None)


def test_a_second_attempt_has_an_age_of_its_own() -> None:
    app, attempts = {"startedTime": 1000, "elapsedTime": 9_000_000}, [{"startTime": 1000}, {"startTime": 8_971_000}]
    assert parse.attempt_age_s(app, {"appAttempts": {"appAttempt": attempts}}) == 30
    assert parse.attempt_age_s(app, {"appAttempts": {"appAttempt": attempts[:1]}}) is None


def test_garbage_does_not_count_as_heap() -> None:
    old = {"Name": "PS Old Gen", "Usage": {"used": 99, "max": 100}, "CollectionUsage": {"used": 30}}
    assert parse.heap_percent([{"Name": "PS Eden Space"}, old]) == 30
    assert parse.heap_percent([]) is None


def test_a_failed_master_is_identified_by_its_exit_code() -> None:
    (failed,) = (parse.app(a) for a in parse.items(recorded_response("apps"), "apps", "app") if a["state"] == "FAILED")
    assert failure_cause(failed) == "exited with exitCode: 3"


@pytest.mark.parametrize(
    ("diagnostics", "cause"),
    [
        ("exitCode: -104 Container [pid=7] is running 51B beyond the 'PHYSICAL' memory limit. Current", "'PHYSICAL'"),
        ("exited with exitCode: -1000 Diagnostics: main : user is etl User etl not found", "User etl not found"),
        (
            "User class threw exception: a.SafeModeException: Cannot create /x/job_17_0003 at a.B.c(B.java:1)",
            "/x/job_*",
        ),
        ("", "no diagnostics"),
    ],
)
def test_failures_are_grouped_by_their_cause(diagnostics: str, cause: str) -> None:
    assert cause in failure_cause(App(id="a", state="FAILED", diagnostics=diagnostics))


def test_an_exclude_file_is_plain_or_xml() -> None:
    assert parse_exclude_file("A.example b # c\n") == ("a.example", "b")
    assert parse_exclude_file("<hosts><!-- <name>x</name> --><host><name>a, b</name></host></hosts>") == ("a", "b")
