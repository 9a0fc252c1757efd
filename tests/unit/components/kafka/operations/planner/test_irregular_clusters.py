"""Plans for irregular clusters: racks set late, update domains, budgets and lagging replicas."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from pathlib import Path

import numpy as np
import pytest
from numpy.typing import NDArray

from bdops.components.kafka.operations.planner import propose as propose_module
from bdops.components.kafka.operations.planner.compact import write_compact
from bdops.components.kafka.operations.planner.files import LoadedLayout, layout_from_state, read_layout
from bdops.components.kafka.operations.planner.propose import EXACT_PAIRS_INDEPENDENT, propose
from bdops.components.kafka.operations.planner.request import PlanOptions, build_request
from bdops.placement.model import Layout, Measure, Request
from bdops.placement.rows import added
from tests.support.kafka.builders import cluster, partition, topic
from tests.support.kafka.layouts import layout, replicas_of


def _most_in_a_rack(cluster: Layout, rows: list[list[int]]) -> int:
    rack = {int(b): int(r) for b, r in zip(cluster.nodes.ids, cluster.nodes.zone, strict=True)}
    return max(max(Counter(rack[b] for b in row).values()) for row in rows)


def test_racks_take_priority_over_update_domains() -> None:
    cluster = layout(
        {"t": [[3, 2, 4], [3, 6, 5], [4, 3, 2], [6, 4, 3], [4, 2, 6]]},
        leaders={"t": [3, 3, 4, 6, 4]},
        brokers=range(1, 7),
        racks={1: "f1", 2: "f2", 3: "f2", 4: "f1", 5: "f1", 6: "f0"},
        domains={1: "u2", 2: "u0", 3: "u2", 4: "u2", 5: "u2", 6: "u1"},
    )
    plan = propose(cluster, Request(factors={0: 3}))
    assert _most_in_a_rack(cluster, replicas_of(cluster, plan.copies)) == 1
    assert plan.optimal


@pytest.mark.parametrize(
    ("replicas", "in_sync", "offline", "factor", "stay"),
    [
        # Kafka never completes a move that keeps an offline replica (mesos/kafka#20).
        ([4, 2, 3], [2, 3], [4], 2, {2, 3}),
        ([1, 2, 3], [1, 3], [], 2, {1, 3}),
        ([1, 2, 3, 4], [1, 4], [3], 3, {1, 2, 4}),
        ([1, 2, 3, 4], [1, 4], [3], 2, {1, 4}),
        ([1, 2, 3], [1], [], 2, {1, 2}),
    ],
)
def test_a_lower_factor_drops_offline_then_lagging_replicas(
    replicas: list[int],
    in_sync: list[int],
    offline: list[int],
    factor: int,
    stay: set[int],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    first = partition(0, replicas, in_sync, offline=tuple(offline))
    state = cluster(4, topic("t", first, partition(1, [1, 2])), minimum=1)
    original = layout_from_state(state).layout
    with (tmp_path / "layout.json").open("wb") as file:
        write_compact(original, file)
    for given in (original, read_layout(tmp_path / "layout.json").layout):
        for exact_pairs in (EXACT_PAIRS_INDEPENDENT, 0):
            monkeypatch.setattr(propose_module, "EXACT_PAIRS_INDEPENDENT", exact_pairs)
            plan = propose(given, Request(factors={0: factor}))
            assert set(replicas_of(given, plan.copies)[0]) == stay


@pytest.mark.parametrize(
    ("minimum", "factor", "expected"),
    [(2, 2, "when any of their brokers stops"), (2, 1, "writes with acks=all will fail"), (1, 2, None)],
)
def test_a_factor_at_min_isr_gets_a_warning(minimum: int, factor: int, expected: str | None) -> None:
    state = cluster(4, topic("t", [1, 2, 3], [2, 3, 4]), topic("u", [1, 2]), minimum=minimum)
    plan = propose(layout_from_state(state).layout, Request(factors={0: factor}))
    notes = [x for x in plan.residual if "min.insync.replicas" in x]
    assert len(notes) == (expected is not None)
    assert expected is None or expected in notes[0]


def _rack_unaware_layout(*, rows: int, factor: int = 3) -> Layout:
    """Return nine brokers in three racks, with replicas assigned before `broker.rack` was set."""
    return layout(
        {"t": [[1 + (n + k) % 9 for k in range(factor)] for n in range(rows)]},
        sizes={"t": [100 + n for n in range(rows)]},
        racks={b: f"r{(b - 1) // 3}" for b in range(1, 10)},
    )


@pytest.mark.parametrize("balance", [(), ("bytes",), ("count",)])
def test_a_drain_does_not_repair_racks_unless_asked(balance: tuple[Measure, ...]) -> None:
    """Reported in topicctl#35."""
    cluster = _rack_unaware_layout(rows=90)
    before = _crowding(cluster, cluster.copies)
    own = int((cluster.copies == 0).sum())
    request = Request(drain=frozenset({0}), balance=balance, tolerance=dict.fromkeys(balance, 0.25), repair_zones=False)
    plan = propose(cluster, request)
    moved = int(added(cluster.copies, plan.copies).sum())
    assert own <= moved <= 1.3 * own
    assert (_crowding(cluster, plan.copies) <= before).all()
    assert any("--repair-racks" in note for note in plan.residual)
    repaired = propose(cluster, replace(request, repair_zones=True))
    assert not _crowding(cluster, repaired.copies).any()
    assert any("rack" in note for note in repaired.residual)


@pytest.mark.parametrize("repair", [False, True])
def test_a_budget_goes_to_the_drain_before_rack_repairs(repair: bool) -> None:
    cluster = _rack_unaware_layout(rows=90)
    own = int((cluster.copies == 0).sum())
    plan = propose(cluster, Request(drain=frozenset({0}), max_moves=own // 2, repair_zones=repair))
    assert 0 < int((plan.copies == 0).sum()) <= own - own // 4


def test_new_replicas_go_only_to_the_named_brokers() -> None:
    cluster = _rack_unaware_layout(rows=18)
    plan = propose(cluster, Request(drain=frozenset({0}), to=frozenset({4, 6}), repair_zones=False))
    came = plan.copies[added(cluster.copies, plan.copies)]
    assert set(came.tolist()) <= {4, 6}
    led = cluster.leader != 0
    assert (plan.copies[led, 0] == cluster.leader[led]).all()


def _crowding(cluster: Layout, replicas: NDArray[np.int16]) -> NDArray[np.int64]:
    """Count each partition's replicas that share a rack with an earlier one."""
    return np.array([len(row) - len(set(cluster.nodes.zone[row].tolist())) for row in replicas])


def test_describe_output_marks_offline_and_lagging_replicas(tmp_path: Path) -> None:
    line = "\tTopic: t\tPartition: {}\tLeader: {}\tReplicas: {}\tIsr: {}\tOffline: {}\n"
    text = (
        line.format(0, 1, "4,1,2", "1", "4") + line.format(1, 2, "2,3,4", "2,3", "4") + line.format(2, 3, "3", "3", "")
    )
    (tmp_path / "topics.txt").write_text(f"Topic: t\tPartitionCount: 3\n{text}")
    cluster = read_layout(tmp_path / "topics.txt").layout
    assert cluster.nodes.live.tolist() == [True, True, True, False]
    assert cluster.late is not None
    assert cluster.late.tolist() == [[2, 0, 1], [0, 0, 2], [0, 0, 0]]


def test_a_reassignment_without_a_version_is_version_1(tmp_path: Path) -> None:
    (tmp_path / "moves.json").write_text('{"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2]}]}')
    assert replicas_of(read_layout(tmp_path / "moves.json").layout) == [[1, 2]]


def test_brokers_with_larger_disks_get_more_bytes() -> None:
    disks = {b: (10_000 if b < 4 else 20_000, 10_000 if b < 4 else 20_000) for b in range(1, 7)}
    rows = [[1 + n % 6, 1 + (n + 1 + n // 6 % 5) % 6] for n in range(300)]
    cluster = layout({"t": rows}, sizes={"t": [50] * 300}, disks=disks)
    plan = propose(cluster, Request(balance=("bytes",), tolerance={"bytes": 0.05}))
    held = np.bincount(plan.copies.ravel(), minlength=6) * 50
    full = held / cluster.nodes.total_bytes
    assert full.max() <= 1.12 * full.min()


def test_a_replacement_broker_without_leaders_gets_a_note() -> None:
    cluster = layout(
        {"t": [[1, 2], [2, 1], [3, 1], [3, 2]] * 3}, leaders={"t": [1, 2, 1, 2] * 3}, brokers=[4], dead=[3]
    )
    plan = propose(cluster, Request(drain=frozenset({2})))
    assert any("broker 4" in note and "bdops kafka leaders balance" in note for note in plan.residual)


def test_adding_a_broker_to_a_nearly_empty_cluster_balances_counts_and_leaders() -> None:
    loaded = LoadedLayout(
        layout=layout({"t": [[1, 2, 3], [2, 3, 1], [3, 1, 2]] * 8}, sizes={"t": [900] * 24}, brokers=[4])
    )
    request = build_request(loaded, PlanOptions(add=("4",)))
    assert request.balance == ("count", "leaders")
    plan = propose(loaded.layout, request)
    assert np.bincount(plan.copies[:, 0]).tolist() == [6, 6, 6, 6]
    assert np.bincount(plan.copies.ravel()).tolist() == [18, 18, 18, 18]
