"""The HDFS checks and lists on hand-written states. Each case of cases.json changes the healthy state."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.collect.state_file import load_state
from bdops.components.hdfs.client.connect import saved_blocks
from bdops.components.hdfs.component import COMPONENT, serving
from bdops.components.hdfs.state import HdfsState
from bdops.components.hdfs.views import lists
from bdops.errors import ConfigError, StateUnknown
from tests.support.answers import checks_of
from tests.support.hdfs.states import CASES, state_of


@pytest.mark.parametrize("case", CASES, ids=lambda c: c["name"])
def test_check_results(case: dict[str, Any], tmp_path: Path) -> None:
    results = checks_of(state_of(case["set"], tmp_path))
    assert {code: r.severity.value for code, r in results.items() if r.severity.value != "ok"} == case["expect"]
    for code, objects in case.get("objects", {}).items():
        assert [f.object for f in results[code].objects] == objects
    for code, blames in case.get("blames", {}).items():
        assert {b for f in results[code].objects for b in f.blames} == set(blames)


def test_every_check_is_shown_non_ok_by_some_case() -> None:
    shown = {code for case in CASES for code, severity in case["expect"].items() if severity != "unknown"}
    assert {check.code for check in COMPONENT.checks} == shown


def test_an_empty_state_is_unknown_throughout(tmp_path: Path) -> None:
    file = tmp_path / "bare.json"
    file.write_text('{"component": "hdfs", "cluster": "prod", "taken_at": "2026-11-23T12:00:00Z"}')
    results = checks_of(load_state(file, {"hdfs": HdfsState}))
    assert {r.severity.value for r in results.values()} == {"unknown"}


def test_a_misspelled_field_is_an_error(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match="data_nodes"):
        state_of({"data_nodes": []}, tmp_path)


class TestServing:
    def test_each_instance_of_a_healthy_cluster_serves(self, tmp_path: Path) -> None:
        state = state_of({}, tmp_path)
        assert serving(state) == {e.name: True for e in state.expected or ()}

    def test_a_dead_datanode_and_an_unreachable_namenode_do_not_serve(self, tmp_path: Path) -> None:
        down = {"instance": "prod/hdfs/node2/namenode", "error": "Connection refused"}
        answers = serving(state_of({"datanodes.3.live": False, "namenodes.1": down}, tmp_path))
        assert {name for name, ok in answers.items() if not ok} == {
            "prod/hdfs/node2/namenode",
            "prod/hdfs/node4/datanode",
        }

    def test_datanodes_are_unknown_without_a_namenode(self, tmp_path: Path) -> None:
        answers = serving(state_of({"datanodes": None}, tmp_path))
        assert answers["prod/hdfs/node1/datanode"] is None


class TestLists:
    def test_status_names_the_active_namenode(self, tmp_path: Path) -> None:
        report = lists.status(state_of({}, tmp_path))
        assert (report.status, report.facts["active"]) == ("ok", "prod/hdfs/node1/namenode")

    def test_status_without_an_active_namenode_is_critical(self, tmp_path: Path) -> None:
        assert lists.status(state_of({"namenodes.0.state": "standby"}, tmp_path)).status == "critical"

    def test_datanodes_of_the_inventory_that_nobody_knows_are_listed_as_missing(self, tmp_path: Path) -> None:
        report = lists.datanodes(state_of({"datanodes.3": "remove"}, tmp_path), with_problems=True)
        assert [(r["datanode"], r["state"]) for r in report.tables[0].rows] == [("node4", "missing")]

    def test_blocks_of_a_saved_state_can_be_narrowed(self, tmp_path: Path) -> None:
        block = {"block": "blk_1_1", "length_bytes": 10, "wanted": 3}
        blocks = [
            {**block, "file": "/data/short", "live": 2},
            {**block, "file": "/data/gone", "live": 0},
            {**block, "file": "/database/gone", "live": 0},
        ]
        state = state_of({"degraded_blocks.blocks": blocks}, tmp_path)

        def files(**only: bool) -> list[str]:
            table = lists.blocks(saved_blocks(state, "/data"), lists.BlockFilter(**only)).tables[0]
            return [row["file"] for row in table.rows]

        assert files() == ["/data/short", "/data/gone"]
        assert files(missing=True) == ["/data/gone"]
        assert files(under_replicated=True) == ["/data/short"]

    def test_blocks_of_a_state_without_them_are_unknown(self, tmp_path: Path) -> None:
        with pytest.raises(StateUnknown):
            saved_blocks(state_of({"degraded_blocks": None}, tmp_path), "/")


def test_a_metric_that_is_not_reported_is_not_blamed_on_the_connection(tmp_path: Path) -> None:
    state = state_of({"namenodes.0.heap_used_bytes": None}, tmp_path)
    results = run_checks(COMPONENT.checks, state, component="hdfs", advise_unknown=COMPONENT.advise_unknown)
    (heap,) = (result for result in results if result.severity.value == "unknown")
    assert (heap.code, heap.cause) == ("HDFS_NAMENODE_HEAP", "check.not_reported")
