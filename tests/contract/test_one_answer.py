"""Status, checks, gates and plans agree on which servers are up and caught up, and on free disk space."""

from __future__ import annotations

import json
from copy import deepcopy
from dataclasses import replace
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pytest

from bdops.checks.model import CheckResult, Severity
from bdops.collect.state_file import load_state
from bdops.components.es.facts.nodes import NodeStatus
from bdops.components.es.operations import restart as es_order
from bdops.components.es.views import tables as es_lists
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.operations import restart as hdfs_order
from bdops.components.hdfs.views import lists as hdfs_lists
from bdops.components.kafka.facts.cluster import short_name
from bdops.components.kafka.facts.servers import KafkaView, ServerStatus
from bdops.components.kafka.facts.volumes import pending_replicas, state_volumes
from bdops.components.kafka.operations import restart as kafka_order
from bdops.components.kafka.operations.planner.files import layout_from_state
from bdops.components.kafka.views import lists as kafka_lists
from bdops.components.zk.operations import restart as zk_order
from bdops.core.gate import Budget
from bdops.core.report import Report
from bdops.placement.capacity import room_under
from bdops.registry import component
from tests.support.answers import checks_of
from tests.support.hdfs.states import CASES, DATA, changed, state_of

TESTS = Path(__file__).parents[1]


@cache
def saved_states() -> list[tuple[str, Path]]:
    item = []
    for path in sorted(TESTS.rglob("*.json")):
        try:
            content = json.loads(path.read_text())
            name = None if "bdops_backup" in content else content.get("component")  # A snapshot's record is no state.
        except (ValueError, AttributeError, TypeError):
            continue
        if name in ("zk", "kafka", "hdfs", "es"):
            item.append((name, path))
    return item


def down(name: str, state: Any) -> Any:
    if name == "kafka":
        return kafka_order.down(KafkaView(state))
    if name == "hdfs":
        return hdfs_order.down(HdfsView(state))
    return {"zk": zk_order.down, "es": es_order.down}[name](state)


@pytest.mark.parametrize(("name", "path"), saved_states(), ids=lambda v: v.stem if isinstance(v, Path) else v)
def test_who_serves_is_not_down_and_who_does_not_is(name: str, path: Path) -> None:
    state = load_state(path, {name: component(name).state})
    serving, gone = component(name).serving(state), down(name, state)
    assert {n for n, up in serving.items() if up} & set(gone) == set()
    if any(serving.values()):  # Without a leader nobody serves, and who answers is not down for that.
        assert {n for n, up in serving.items() if up is False} - set(gone) == set()


HDFS_CASES = {DATA / case["name"].replace("/", " "): case["set"] for case in CASES}
"""States that are saved as what differs from a healthy one, under a path that no file has."""


def content(path: Path) -> Any:
    if path in HDFS_CASES:
        return changed(content(DATA / "healthy.json"), deepcopy(HDFS_CASES[path]))
    return json.loads(path.read_text())


def every(name: str, *readings: str) -> pytest.MarkDecorator:
    """For each saved state of a system that has these readings."""
    saved = [path for n, path in saved_states() if n == name] + (list(HDFS_CASES) if name == "hdfs" else [])
    paths = [path for path in saved if all(map(content(path).get, readings))]
    assert paths
    return pytest.mark.parametrize("path", paths, ids=lambda path: path.stem)


@cache
def checked_state(name: str, path: Path) -> tuple[Any, dict[str, CheckResult]]:
    if path in HDFS_CASES:
        with TemporaryDirectory() as folder:
            state = state_of(deepcopy(HDFS_CASES[path]), Path(folder))
    else:
        state = load_state(path, {name: component(name).state})
    return state, checks_of(state)


def blamed(checks: dict[str, CheckResult], *codes: str) -> set[str]:
    return {name for code in codes if code in checks for item in checks[code].objects for name in item.blames}


def figures(check: CheckResult) -> dict[str, float]:
    return {m.name: m.value for m in check.metrics}


def rows(report: Report, table: str) -> list[Any]:
    return [row for item in report.tables if item.name == table for row in item.rows]


def budgets(state: Any, *rules: str) -> list[Budget]:
    gate = component(state.component).gate
    assert gate
    return [budget for budget in gate(state).budgets if budget.rule in rules]


@every("kafka", "expected", "servers", "brokers")
def test_kafka_status_check_and_gate_agree_on_who_is_up(path: Path) -> None:
    state, checks = checked_state("kafka", path)
    view = KafkaView(state)
    up = view.with_status(ServerStatus.UP)
    shown = {row["server"] for row in rows(kafka_lists.status(state), "servers") if row["state"].startswith("up")}
    assert shown == set(map(short_name, up))
    assert (
        view.servers.keys() - blamed(checks, "KAFKA_SERVER_UNREACHABLE", "KAFKA_BROKER_MISSING", "KAFKA_BROKER_FENCED")
        == up
    )


@every("kafka", "expected", "servers", "quorum")
def test_kafka_status_check_and_gate_agree_on_which_voters_are_caught_up(path: Path) -> None:
    state, checks = checked_state("kafka", path)
    view, metrics = KafkaView(state), figures(checks["KAFKA_QUORUM"])
    voters = [v.id for v in state.quorum.voters]
    following = {n for n in voters if view.follows(n)} - view.voteless
    assert len(following) == metrics.get("voters_caught_up", 0)
    if not metrics:
        return
    lags = {row["id"]: row.get("lag_ms") for row in rows(kafka_lists.status(state), "servers")}
    assert all((lags.get(n) or 0) < view.max_behind_ms for n in following)
    # The leader may still count one that does not answer us. The gate does not, and another check names it.
    unheard = {view.name(n) for n in following} & blamed(checks, "KAFKA_SERVER_UNREACHABLE")
    for budget in budgets(state, "KAFKA_QUORUM", "KAFKA_NO_SPARE_VOTER")[:1]:
        assert metrics["spare"] - len(unheard) <= budget.spare <= metrics["spare"]
        if budget.spare >= 0:
            assert budget.members | unheard == {view.name(n) for n in following}


@every("es", "expected", "servers", "members")
def test_es_status_check_and_gate_agree_on_who_is_up(path: Path) -> None:
    state, checks = checked_state("es", path)
    nodes = NodeStatus.of(state)
    up = {instance for name, instance in nodes.instances.items() if name in nodes.up}
    assert {row["instance"] for row in rows(es_lists.nodes(state), "nodes") if not row["problem"]} == up
    assert set(nodes.instances.values()) - blamed(checks, "ES_NODES") == up


@every("es", "expected", "servers", "members", "coordination")
def test_es_check_and_gate_agree_on_how_many_voters_may_stop(path: Path) -> None:
    state, checks = checked_state("es", path)
    metrics = figures(checks["ES_MASTER_QUORUM"])
    for budget in budgets(state, "ES_QUORUM", "ES_ONLY_MASTER"):
        assert budget.spare == metrics.get("voters_spare", 0)


@every("hdfs", "expected", "namenodes")
def test_hdfs_status_check_and_gate_agree_on_which_namenodes_are_up_and_caught_up(path: Path) -> None:
    state, checks = checked_state("hdfs", path)
    view = HdfsView(state)
    gone = down("hdfs", state).keys() & view.namenodes.keys()
    shown = dict(zip(view.namenodes, rows(hdfs_lists.status(state), "namenodes"), strict=True))
    assert {name for name, row in shown.items() if row["state"] in ("down", "unknown", "initializing")} == gone
    assert blamed(checks, "HDFS_NAMENODE_DOWN") == gone
    assert blamed(checks, "HDFS_STANDBY_LAG").isdisjoint(view.ready_standbys)


def test_hdfs_servers_that_reject_the_credentials_are_not_down() -> None:
    states = (checked_state(name, path)[0] for name, path in saved_states() if name == "hdfs")
    state = next(s for s in states if s.expected and s.namenodes and s.zkfcs)
    refusal = {"error": "access denied", "error_kind": "refused"}
    state = replace(
        state,
        namenodes=tuple(replace(n, state=None, **refusal) for n in state.namenodes),
        zkfcs=tuple(replace(z, **refusal) for z in state.zkfcs),
    )
    view, checks = HdfsView(state), checks_of(state)
    assert view.down.isdisjoint({*view.namenodes, *view.zkfcs})
    assert {checks[code].severity for code in ("HDFS_NAMENODE_DOWN", "HDFS_ZKFC_DOWN")} == {Severity.UNKNOWN}
    assert {(row["state"], row["zkfc"]) for row in rows(hdfs_lists.status(state), "namenodes")} == {
        ("unknown", "unknown")
    }


@every("hdfs", "expected", "datanodes")
def test_hdfs_status_check_and_gate_agree_on_which_datanodes_are_up(path: Path) -> None:
    state, checks = checked_state("hdfs", path)
    view = HdfsView(state)
    gone = set(view.names_by_role("datanode")) - view.up_datanodes
    named = blamed(checks, "HDFS_DATANODE_DEAD", "HDFS_DATANODE_STALE", "HDFS_DATANODE_MISSING") & view.names
    # Those that were taken out of service are meant to be down.
    left = {name for name, node in view.datanodes.items() if node.admin_state != "normal"}
    assert named - left == gone - left
    listed = rows(hdfs_lists.datanodes(state), "datanodes")
    live = {row["instance"] for row in listed if row["state"].endswith("live") and not row["problem"]}
    assert live == view.up_datanodes


@every("hdfs", "expected", "journalnodes", "journal_streams")
def test_hdfs_status_check_and_gate_agree_on_which_journalnodes_take_edits(path: Path) -> None:
    state, checks = checked_state("hdfs", path)
    view = HdfsView(state)
    (budget,) = budgets(state, "HDFS_JOURNAL_QUORUM")
    # One may be written to under an address that the inventory lacks: the check warns, the gate does not count it.
    unsure = view.journalnodes.keys() - view.streams.keys() if view.unknown_streams else set()
    assert not unsure or checks["HDFS_JOURNAL_LAG"].severity is not Severity.OK
    named = blamed(checks, "HDFS_JOURNAL_QUORUM", "HDFS_JOURNAL_LAG")
    assert view.journalnodes.keys() - named - unsure == budget.members
    shown = dict(zip(view.journalnodes, rows(hdfs_lists.status(state), "journalnodes"), strict=True))
    assert {name for name, row in shown.items() if row["out_of_sync"] is False and not row["problem"]} == budget.members


@every("kafka", "topics", "brokers", "log_dirs")
def test_check_and_plan_agree_on_free_disk_space(path: Path) -> None:
    state, checks = checked_state("kafka", path)
    used = figures(checks["KAFKA_DISK_USE"])
    planned = layout_from_state(state).layout.data_dirs
    filling = {copy.broker for copy in pending_replicas(state)}
    rooms = room_under(0.85, planned.total_bytes, planned.usable_bytes)
    of_moves = [(v.total_bytes, v.room_bytes(0.85)) for v in state_volumes(state) for _ in v.dirs]
    assert sorted((total, room) for total, room in zip(planned.total_bytes, rooms, strict=True) if total) == sorted(
        of_moves
    )
    for volume in state_volumes(state):
        fullest = max(used[f"used_{volume.broker}_{state.log_dirs[n].path}"] for n in volume.dirs)
        by_plan = 100 * (1 - volume.usable_bytes / volume.total_bytes)
        # A plan also counts what copies under way will still take.
        assert by_plan >= fullest - 0.1 if volume.broker in filling else by_plan == pytest.approx(fullest, abs=0.1)
