"""Plans for clusters that grew by hand: racks that were set late, update domains, budgets, copies that lag."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from pathlib import Path

import numpy as np
import pytest
from numpy.typing import NDArray

from bdops.components.kafka.operations.planner import propose as propose_module
from bdops.components.kafka.operations.planner.compact import write_compact
from bdops.components.kafka.operations.planner.files import Loaded, layout_of, read_layout
from bdops.components.kafka.operations.planner.propose import EXACT_PAIRS_APART, propose
from bdops.components.kafka.operations.planner.request import Asked, request_of
from bdops.placement.model import Layout, Measure, Request
from bdops.placement.rows import added
from tests.support.kafka.builders import cluster, partition, topic
from tests.support.kafka.layouts import layout, replicas_of


def _most_in_a_rack(found: Layout, rows: list[list[int]]) -> int:
    rack = {int(b): int(r) for b, r in zip(found.nodes.ids, found.nodes.zone, strict=True)}
    return max(max(Counter(rack[b] for b in row).values()) for row in rows)


def test_update_domains_do_not_cost_partitions_their_racks() -> None:
    """Azure HDInsight: fault domains and update domains cross. There are three racks, and each copy has its own."""
    found = layout(
        {"t": [[3, 2, 4], [3, 6, 5], [4, 3, 2], [6, 4, 3], [4, 2, 6]]},
        leaders={"t": [3, 3, 4, 6, 4]},
        brokers=range(1, 7),
        racks={1: "f1", 2: "f2", 3: "f2", 4: "f1", 5: "f1", 6: "f0"},
        domains={1: "u2", 2: "u0", 3: "u2", 4: "u2", 5: "u2", 6: "u1"},
    )
    plan = propose(found, Request(factors={0: 3}))
    assert _most_in_a_rack(found, replicas_of(found, plan.copies)) == 1
    assert plan.optimal


@pytest.mark.parametrize(
    ("replicas", "in_sync", "offline", "factor", "stay"),
    [
        # mesos/kafka#20: the disk of broker 4 is gone. Kafka never completes a move that keeps its copy.
        ([4, 2, 3], [2, 3], [4], 2, {2, 3}),
        ([1, 2, 3], [1, 3], [], 2, {1, 3}),
        ([1, 2, 3, 4], [1, 4], [3], 3, {1, 2, 4}),
        ([1, 2, 3, 4], [1, 4], [3], 2, {1, 4}),
        ([1, 2, 3], [1], [], 2, {1, 2}),
    ],
)
def test_of_too_many_copies_the_offline_ones_go_first_then_those_that_lag(
    replicas: list[int],
    in_sync: list[int],
    offline: list[int],
    factor: int,
    stay: set[int],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    found = partition(0, replicas, in_sync, offline=tuple(offline))
    state = cluster(4, topic("t", found, partition(1, [1, 2])), minimum=1)
    lay = layout_of(state).layout
    with (tmp_path / "layout.json").open("wb") as file:
        write_compact(lay, file)
    for given in (lay, read_layout(tmp_path / "layout.json").layout):
        for exact_pairs in (EXACT_PAIRS_APART, 0):
            monkeypatch.setattr(propose_module, "EXACT_PAIRS_APART", exact_pairs)
            plan = propose(given, Request(factors={0: factor}))
            assert set(replicas_of(given, plan.copies)[0]) == stay


@pytest.mark.parametrize(
    ("minimum", "factor", "told"),
    [(2, 2, "when any broker with one stops"), (2, 1, "writes with acks=all will fail"), (1, 2, None)],
)
def test_no_more_copies_than_writes_need_is_told(minimum: int, factor: int, told: str | None) -> None:
    """`set-replication 2 --topic '*'` with min.insync.replicas 2: from then on each restart ends all writes."""
    state = cluster(4, topic("t", [1, 2, 3], [2, 3, 4]), topic("u", [1, 2]), minimum=minimum)
    plan = propose(layout_of(state).layout, Request(factors={0: factor}))
    said = [x for x in plan.residual if "min.insync.replicas" in x]
    assert len(said) == (told is not None)
    assert told is None or told in said[0]


def _without_regard_to_racks(*, rows: int, factor: int = 3) -> Layout:
    """Nine brokers in three racks, each rack's brokers side by side, as when `broker.rack` is set after years."""
    return layout(
        {"t": [[1 + (n + k) % 9 for k in range(factor)] for n in range(rows)]},
        sizes={"t": [100 + n for n in range(rows)]},
        racks={b: f"r{(b - 1) // 3}" for b in range(1, 10)},
    )


@pytest.mark.parametrize("balance", [(), ("bytes",), ("count",)])
def test_a_drain_moves_what_it_must_where_racks_were_set_late(balance: tuple[Measure, ...]) -> None:
    """topicctl#35, cruise-control#603: nine tenths of what moved was not asked for, and nothing said so."""
    found = _without_regard_to_racks(rows=90)
    before = _crowding(found, found.copies)
    mine = int((found.copies == 0).sum())
    request = Request(drain=frozenset({0}), balance=balance, tolerance=dict.fromkeys(balance, 0.25), repair_zones=False)
    plan = propose(found, request)
    moved = int(added(found.copies, plan.copies).sum())
    assert mine <= moved <= 1.3 * mine
    assert (_crowding(found, plan.copies) <= before).all()
    assert any("--repair-racks" in said for said in plan.residual)
    repaired = propose(found, replace(request, repair_zones=True))
    assert not _crowding(found, repaired.copies).any()
    assert any("only spread partitions over racks" in said for said in repaired.residual)


@pytest.mark.parametrize("repair", [False, True])
def test_a_budget_is_spent_on_what_was_asked_for(repair: bool) -> None:
    """`drain --max-moves N` left the broker as full as it was: repairs of racks came first."""
    found = _without_regard_to_racks(rows=90)
    mine = int((found.copies == 0).sum())
    plan = propose(found, Request(drain=frozenset({0}), max_moves=mine // 2, repair_zones=repair))
    assert 0 < int((plan.copies == 0).sum()) <= mine - mine // 4


def test_new_copies_go_to_the_brokers_that_are_named_and_nobody_else_changes() -> None:
    found = _without_regard_to_racks(rows=18)
    plan = propose(found, Request(drain=frozenset({0}), to=frozenset({4, 6}), repair_zones=False))
    came = plan.copies[added(found.copies, plan.copies)]
    assert set(came.tolist()) <= {4, 6}
    led = found.leader != 0
    assert (plan.copies[led, 0] == found.leader[led]).all()


def _crowding(found: Layout, replicas: NDArray[np.int16]) -> NDArray[np.int64]:
    """Of each partition, how many copies are in a rack that has one already."""
    return np.array([len(row) - len(set(found.nodes.zone[row].tolist())) for row in replicas])


def test_the_text_of_kafka_topics_tells_who_is_offline_and_who_lags(tmp_path: Path) -> None:
    """Confluent's tools print `Offline: 4`: broker 4 was taken for live, and got replicas."""
    line = "\tTopic: t\tPartition: {}\tLeader: {}\tReplicas: {}\tIsr: {}\tOffline: {}\n"
    text = (
        line.format(0, 1, "4,1,2", "1", "4") + line.format(1, 2, "2,3,4", "2,3", "4") + line.format(2, 3, "3", "3", "")
    )
    (tmp_path / "topics.txt").write_text(f"Topic: t\tPartitionCount: 3\n{text}")
    found = read_layout(tmp_path / "topics.txt").layout
    assert found.nodes.live.tolist() == [True, True, True, False]
    assert found.late is not None
    assert found.late.tolist() == [[2, 0, 1], [0, 0, 2], [0, 0, 0]]


def test_a_reassignment_without_a_version_is_one_of_version_1(tmp_path: Path) -> None:
    """Kafka's own tool takes 1 for granted."""
    (tmp_path / "moves.json").write_text('{"partitions": [{"topic": "t", "partition": 0, "replicas": [1, 2]}]}')
    assert replicas_of(read_layout(tmp_path / "moves.json").layout) == [[1, 2]]


def test_brokers_with_larger_disks_get_more() -> None:
    """Clusters of mixed hardware: equal bytes are 34 % of one disk and 76 % of another."""
    disks = {b: (10_000 if b < 4 else 20_000, 10_000 if b < 4 else 20_000) for b in range(1, 7)}
    rows = [[1 + n % 6, 1 + (n + 1 + n // 6 % 5) % 6] for n in range(300)]
    found = layout({"t": rows}, sizes={"t": [50] * 300}, disks=disks)
    plan = propose(found, Request(balance=("bytes",), tolerance={"bytes": 0.05}))
    held = np.bincount(plan.copies.ravel(), minlength=6) * 50
    full = held / found.nodes.total_bytes
    assert full.max() <= 1.12 * full.min()


def test_a_replacement_that_would_lead_nothing_is_told() -> None:
    found = layout({"t": [[1, 2], [2, 1], [3, 1], [3, 2]] * 3}, leaders={"t": [1, 2, 1, 2] * 3}, brokers=[4], dead=[3])
    plan = propose(found, Request(drain=frozenset({2})))
    assert "broker 4 will lead nothing: bdops kafka leaders balance evens that out" in plan.residual


def test_new_brokers_get_leaders_and_nearly_empty_topics_are_counted_not_weighed() -> None:
    """`add`: leaders ended 16/16/16/0, and 214 replicas moved to even out 1 MiB."""
    found = Loaded(layout=layout({"t": [[1, 2, 3], [2, 3, 1], [3, 1, 2]] * 8}, sizes={"t": [900] * 24}, brokers=[4]))
    request = request_of(found, Asked(add=("4",)))
    assert request.balance == ("count", "leaders")
    plan = propose(found.layout, request)
    assert np.bincount(plan.copies[:, 0]).tolist() == [6, 6, 6, 6]
    assert np.bincount(plan.copies.ravel()).tolist() == [18, 18, 18, 18]
