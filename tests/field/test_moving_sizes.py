"""Disks of different size, and several of them a server, as operators described them in public."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.es.facts.drain_feasibility import drain_obstacles
from bdops.components.es.operations.rebalance.goals import Goal
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.operations.rebalance.plan import plan_rebalance
from bdops.components.es.operations.rebalance.report import plan_report
from bdops.components.es.state import EsState, Index
from bdops.components.kafka.operations.planner.disks import propose_disks
from bdops.components.kafka.operations.planner.files import layout_of
from bdops.components.kafka.operations.planner.report import disks_report
from bdops.components.kafka.state import KafkaState
from bdops.errors import Refused
from bdops.placement.capacity import new_dirs
from bdops.placement.model import Request
from tests.field import test_kafka_disk_room as kafka
from tests.field.test_moving_data import holding
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es.states import cluster, copies


def nodes_after(state: EsState) -> dict[str, tuple[float, float]]:
    """How full each node's disks are before and after a rebalance, in percent."""
    rows = plan_report(plan_rebalance(state, Goal()), state, keep=True).tables[0].rows
    return {row["node"]: (row["disk_before"], row["disk_after"]) for row in rows}


def test_a_node_with_one_disk_among_nodes_with_three_is_not_filled_further() -> None:
    """https://github.com/elastic/elasticsearch/issues/33695"""
    counts = {"node1": 30, "node2": 30, "node3": 14}
    indices = {f"{node}-{n}": (60, node) for node, count in counts.items() for n in range(count)}
    state = holding(indices, [600] * 3, [600] * 3, [840])
    assert nodes_after(state)["node3"] == (84, 66)
    assert "size of disks" in why_uneven(state, None).tables[0].rows[0]["why"]


def test_a_new_data_path_stays_empty() -> None:
    """https://github.com/elastic/elasticsearch/issues/21396"""
    state = holding({f"logs{n}": (920, f"node{n}") for n in (1, 2, 3)}, [870, 50], [460, 460], [460, 460])
    assert "nothing moves shards between them" in why_uneven(state, None).summary


def test_an_index_with_a_copy_on_every_node_does_not_hold_a_drain_up() -> None:
    """https://github.com/elastic/elasticsearch/issues/119843"""
    index = Index(name="all", replicas=2, auto_expand="0-all")
    assert (
        drain_obstacles(cluster(shards=copies("all", 0, ["node1", "node2", "node3"]), indices=[index]), ["node3"]) == ()
    )


def test_moves_that_run_count_on_the_disks_and_are_named_where_they_hold_a_plan_back() -> None:
    quiet = holding({f"logs{n}": (100, "node1") for n in range(9)}, [900], [0], [0])
    shards = quiet.shards or ()
    moving = [replace(s, state="RELOCATING", relocating_to="node2") for s in shards[:4]]
    busy = replace(quiet, shards=(*moving, *shards[4:]))
    assert nodes_after(busy) == {"node1": (50, 30), "node2": (40, 40), "node3": (0, 20)}
    assert "moves of 4 shards are under way" in plan_rebalance(busy, Goal()).notes[0]
    assert not plan_rebalance(replace(quiet, shards=(*moving[:3], *shards[3:])), Goal()).notes


def lopsided() -> KafkaState:
    """Three even brokers, each with all that it has on the first of two disks."""
    return kafka.cluster([[1, 2, 3]] * 8, 110, {b: [(1000, 120), (1000, 1000)] for b in (1, 2, 3)})


def test_even_brokers_with_uneven_directories() -> None:
    """https://github.com/cruise-control-for-kafka/cruise-control/issues/971"""
    assert "bdops kafka disks" in (check_of(lopsided(), "KAFKA_DISK_SKEW").hint or "")
    assert propose_disks(layout_of(lopsided()).layout, Request()).imbalance(after=True) == 0


def test_directories_are_evened_out_broker_by_broker_which_takes_the_time_of_all() -> None:
    """https://github.com/cruise-control-for-kafka/cruise-control/issues/2237"""
    plan = propose_disks(layout_of(lopsided()).layout, Request())
    assert disks_report(plan, rate_bytes_per_s=kafka.GB).facts["_expected_s"] == 3 * 440


def test_the_way_to_take_a_disk_out_is_told(tmp_path: Path) -> None:
    """https://github.com/cruise-control-for-kafka/cruise-control/issues/1907"""
    assert "To take a disk out" in " ".join(bdops("kafka", "disks", "--help", home=tmp_path).stdout.split())


def test_small_disks_are_full_and_large_ones_have_room() -> None:
    """https://github.com/cruise-control-for-kafka/cruise-control/issues/2334"""
    state = kafka.cluster([[1], [2]] * 40, 21, {1: [(1000, 160)], 2: [(4000, 3160)]})
    assert "bdops kafka rebalance" in (check_of(state, "KAFKA_DISK_USE").hint or "")
    assert kafka.planned(state, Request(balance=("bytes",), tolerance={"bytes": 0.05})).imbalance(after=True) <= 0.05


def test_an_empty_broker_is_to_replace_another() -> None:
    """https://github.com/DataDog/kafka-kit/issues/149"""
    state = kafka.cluster([[1, 3]] * 6 + [[1, 2]] * 4, 30, {b: [(1000, 600)] for b in (1, 2, 3, 4)})
    drain = Request(balance=(), drain=frozenset({2}))
    assert "--to 4" in " ".join(kafka.planned(state, drain).solution.residual)
    told = kafka.planned(state, replace(drain, to=frozenset({3})))
    assert told.after["count"].tolist() == [10, 4, 0, 6]
    assert "--to" not in " ".join(told.solution.residual)


def test_a_drain_without_room_says_that_it_is_the_room() -> None:
    """https://github.com/DataDog/kafka-kit/issues/178"""
    rows = [[(n + k) % 4 + 1 for k in range(3)] for n in range(20)]
    with pytest.raises(Refused, match="no room"):
        kafka.planned(kafka.cluster(rows, 50, {b: [(1000, 250)] for b in (1, 2, 3, 4)}), Request(drain=frozenset({3})))


def test_one_plan_also_spreads_what_a_broker_gets_over_its_disks() -> None:
    """https://github.com/cruise-control-for-kafka/cruise-control/issues/2234"""
    state = kafka.cluster([[1]] * 8, 50, {1: [(2000, 1600)], 2: [(1000, 1000), (1000, 999)]})
    found = kafka.planned(state, Request(balance=("bytes",), tolerance={"bytes": 0.05}))
    dirs = new_dirs(found.layout, found.request, found.solution.copies)
    assert sorted(dirs[dirs >= 0].tolist()) == [1, 1, 2, 2]
