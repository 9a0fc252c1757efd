"""Nearly full disks: what was asked for is done where there is any way, and refused where there is none."""

from __future__ import annotations

import numpy as np
import pytest

from bdops.components.kafka.operations.planner.propose import propose
from bdops.errors import Refused
from bdops.placement.model import Measure, Request
from tests.support.kafka.layouts import layout, replicas_of

WATERMARK, DISK = 0.85, 1000

Rows = list[list[int]]


def _case(seed: int) -> tuple[Rows, list[int], dict[int, int], dict[int, int]]:
    """Partitions with two copies in two racks, their sizes, the room on each broker, the racks."""
    rng = np.random.default_rng(seed)
    brokers = int(rng.integers(4, 8))
    racks = {b: b % (2 + seed % 3) for b in range(1, brokers + 1)}
    rows: Rows = []
    for _ in range(int(rng.integers(4, 14))):
        row = [1, 1]
        while racks[row[0]] == racks[row[1]]:
            row = [int(b) + 1 for b in rng.permutation(brokers)[:2]]
        rows.append(row)
    sizes = [int(size) for size in rng.integers(5, 40, len(rows))]
    return rows, sizes, {b: int(rng.integers(0, 90)) for b in racks}, racks


def _any_way(copies: list[tuple[int, int]], room: dict[int, int], racks: dict[int, int]) -> bool:
    """Whether copies, as (size, who has the other one), fit the brokers but 1, no two in one rack. All are tried."""
    if not copies:
        return True
    (size, other), *rest = copies
    return any(
        _any_way(rest, room | {broker: free - size}, racks)
        for broker, free in room.items()
        if broker != 1 and free >= size and racks[broker] != racks[other]
    )


@pytest.mark.parametrize("balance", [(), ("count",), ("bytes",)])
def test_a_drain_is_refused_only_where_there_is_no_way(balance: tuple[Measure, ...]) -> None:
    refused = 0
    for seed in range(60, 112):
        rows, sizes, room, racks = _case(seed)
        cluster = layout(
            {"t": rows},
            sizes={"t": sizes},
            racks={b: f"r{rack}" for b, rack in racks.items()},
            disks={b: (DISK, round(DISK * (1 - WATERMARK)) + free) for b, free in room.items()},
            brokers=list(racks),
        )
        leaving = sorted(((s, sum(row) - 1) for row, s in zip(rows, sizes, strict=True) if 1 in row), reverse=True)
        request = Request(drain=frozenset({0}), balance=balance, tolerance=dict.fromkeys(balance, 0.3))
        try:
            plan = propose(cluster, request)
        except Refused:
            assert not _any_way(leaving, room, racks), f"seed {seed}"
            refused += 1
            continue
        new = replicas_of(cluster, plan.copies)
        came = dict.fromkeys(racks, 0)
        for old, row, size in zip(rows, new, sizes, strict=True):
            assert 1 not in row
            assert racks[row[0]] != racks[row[1]], f"seed {seed}"
            for broker in set(row) - set(old):
                came[broker] += size
        assert all(came[b] <= room[b] for b in racks)
    assert 5 < refused < 30
