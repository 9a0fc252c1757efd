"""No plan may fill a disk beyond the watermark."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path

import pytest

from bdops.components.kafka.operations.planner.files import layout_from_state
from bdops.components.kafka.operations.planner.plan_file import write_reassignment
from bdops.components.kafka.operations.planner.propose import propose, validate_request
from bdops.components.kafka.operations.planner.report import plan_report
from bdops.components.kafka.state import Broker, KafkaState, LogDir, Partition, Topic
from bdops.errors import Refused
from bdops.placement.figures import PlanFigures, peak_bytes, plan_figures
from bdops.placement.model import Request

GB = 1_000_000_000

Disk = tuple[int, int]
"""Total and free space, in GB."""


def cluster(
    rows: Sequence[Sequence[int]], size: int, disks: Mapping[int, Sequence[Disk]], racks: Mapping[int, str] = {}
) -> KafkaState:
    """Return one topic with replicas of `size` GB, all in their broker's first directory."""
    return KafkaState(
        cluster="c",
        taken_at=datetime(2026, 12, 1, tzinfo=UTC),
        brokers=tuple(Broker(id=b, rack=racks.get(b)) for b in disks),
        reassignments=(),
        topic_configs={},
        topics=(
            Topic(
                name="t",
                partitions=tuple(
                    Partition(id=n, leader=row[0], replicas=tuple(row), isr=tuple(row)) for n, row in enumerate(rows)
                ),
            ),
        ),
        log_dirs=tuple(
            LogDir(
                broker=b,
                path=f"/d{n}",
                total_bytes=total * GB,
                usable_bytes=free * GB,
                replicas={f"t-{p}": size * GB for p, row in enumerate(rows) if b in row and not n},
            )
            for b, own in disks.items()
            for n, (total, free) in enumerate(own)
        ),
    )


def planned(state: KafkaState, request: Request) -> PlanFigures:
    layout = layout_from_state(state).layout
    request, _ = validate_request(layout, request)
    return plan_figures(layout, request, propose(layout, request))


def peaks(plan: PlanFigures) -> list[float]:
    """Return each broker's peak disk usage."""
    return [float(p) for p in peak_bytes(plan.layout, plan.change) / plan.layout.nodes.total_bytes]


@pytest.mark.parametrize("watermark", [0.85, 0.5])
def test_a_new_broker_with_a_small_disk_gets_only_what_fits(watermark: float) -> None:
    state = cluster([[1, 2], [2, 1]] * 8, 50, {1: [(2000, 1200)], 2: [(2000, 1200)], 3: [(300, 299)]})
    plan = planned(state, Request(balance=("bytes",), watermark=watermark))
    assert plan.change.in_bytes[2] > 0
    assert max(peaks(plan)) <= watermark


def test_a_drain_without_room_in_the_rack_is_refused() -> None:
    disks = {1: [(1000, 500)], 2: [(1000, 160)], 3: [(1000, 500)], 4: [(1000, 500)], 5: [(1000, 500)]}
    state = cluster([[1, 3]], 20, disks, {1: "a", 2: "a", 3: "b", 4: "b", 5: "b"})
    with pytest.raises(Refused, match=r"broker 2 can take 9\.3 GiB more") as caught:
        planned(state, Request(drain=frozenset({0})))
    assert caught.value.exit_code == 5
    fuller = planned(state, Request(drain=frozenset({0}), watermark=0.95))
    assert set(fuller.solution.copies[0].tolist()) == {1, 2}


@pytest.mark.parametrize("balance", [(), ("count",), ("bytes",)])
def test_a_drain_that_exceeds_the_free_space_is_refused(balance: tuple[str, ...]) -> None:
    disks = {b: [(1000, 400)] for b in range(1, 6)}
    rows = [[1 + n % 5, 1 + (n + 1 + n // 5 % 4) % 5] for n in range(60)]
    with pytest.raises(Refused, match=r"1\.1 TiB must be copied, .*broker 3, 4, 5 can take 698\.5 GiB"):
        planned(cluster(rows, 25, disks), Request(drain=frozenset({0, 1}), balance=balance))  # type: ignore[arg-type]


def test_a_higher_factor_that_exceeds_the_free_space_is_refused() -> None:
    state = cluster([[1], [2], [3]], 100, {b: [(1000, 200)] for b in (1, 2, 3)})
    with pytest.raises(Refused, match="the disks have no space for 3 partitions"):
        planned(state, Request(factors={0: 2}))


def test_a_full_broker_that_prevents_even_counts_is_named() -> None:
    state = cluster([[1], [2], [3]] * 8, 10, {1: [(100, 10)], 2: [(400, 320)], 3: [(400, 320)]})
    (note,) = planned(state, Request(balance=("bytes", "count"), tolerance={"bytes": 0.2})).solution.residual[-1:]
    assert "The watermark of 85% leaves no room for more on broker 1: plan again" in note


def test_count_balancing_stops_at_a_full_disk() -> None:
    state = cluster([[1, 2]] * 12, 50, {1: [(2000, 1200)], 2: [(2000, 1200)], 3: [(300, 299)]})
    plan = planned(state, Request(balance=("count",)))
    assert plan.after["count"][2] == 5
    assert not plan.solution.optimal
    assert any("broker 3" in note for note in plan.solution.residual)
    assert max(peaks(plan)) <= 0.85


def test_the_reassignment_file_names_the_disk_with_room(tmp_path: Path) -> None:
    """Reported in cruise-control#1590."""
    disks = {1: [(4000, 3000)], 2: [(4000, 3000)], 3: [(1000, 60), (4000, 3990)]}
    plan = planned(cluster([[1, 2], [2, 1]] * 2, 200, disks), Request(drain=frozenset({0})))
    write_reassignment(plan, tmp_path / "moves.json")
    moves = json.loads((tmp_path / "moves.json").read_text())["partitions"]
    assert len(moves) == 4
    for move in moves:
        assert move["log_dirs"] == ["/d1" if broker == 3 else "any" for broker in move["replicas"]]
    rows = plan_report(plan).tables[0].rows
    assert [row["peak_used"] for row in rows] == [25.0, 25.0, 94.0]


@pytest.mark.parametrize(("free", "expected"), [(60, True), (160, False)])
def test_a_disk_already_over_the_watermark_gets_a_note(free: int, expected: bool) -> None:
    disks = {1: [(4000, 3000)], 2: [(4000, 3000)], 3: [(1000, free), (4000, 3990)]}
    report = plan_report(planned(cluster([[1, 2], [2, 1]] * 2, 200, disks), Request(drain=frozenset({0}))))
    notes = [row["note"] for table in report.tables if table.name == "notes" for row in table.rows]
    assert ["broker 3" in n and "94%" in n for n in notes if "watermark" in n] == ([True] if expected else [])
