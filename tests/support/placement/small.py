"""Small clusters: those that a test writes down, and tiny ones at random, where all that bends a plan is frequent."""

from __future__ import annotations

import numpy as np
from hypothesis import strategies as st

from bdops.placement.model import Layout, NodeColumns, Request


def make(
    zones: list[int],
    rows: list[list[int]],
    sizes: list[int] | None = None,
    *,
    groups: int = 1,
    update: list[int] | None = None,
    live: list[bool] | None = None,
    total_bytes: list[int] | None = None,
    rates: list[float] | None = None,
) -> Layout:
    """A layout of rows of node indexes; -1 as a zone for none. Free disk is what the rows leave of `total_bytes`."""
    count, width = len(zones), max(len(row) for row in rows)
    sizes = sizes or [1] * len(rows)
    copies = np.full((len(rows), width), -1, dtype=np.int16)
    used = np.zeros(count, dtype=np.int64)
    for number, row in enumerate(rows):
        copies[number, : len(row)] = row
        used[row] += sizes[number]
    total = np.array(total_bytes or [0] * count, dtype=np.int64)
    return Layout(
        nodes=NodeColumns(
            ids=np.arange(count, dtype=np.int32) + 1,
            live=np.array(live or [True] * count),
            zone=np.array(zones, dtype=np.int16),
            update_domain=np.array(update or [-1] * count, dtype=np.int16),
            total_bytes=total,
            usable_bytes=np.maximum(total - used, 0),
            zones=tuple(f"r{number}" for number in range(max(zones) + 1)),
            update_domains=tuple(f"u{number}" for number in range(max(update or [-1]) + 1)),
        ),
        groups=tuple(f"t{number}" for number in range(groups)),
        first=np.linspace(0, len(rows), groups + 1).astype(np.int64),
        numbers=np.arange(len(rows), dtype=np.int32),
        copies=copies,
        leader=copies[:, 0].copy(),
        size_bytes=np.array(sizes, dtype=np.int64),
        bytes_in=None if rates is None else np.array(rates),
    )


@st.composite
def layouts(draw: st.DrawFn, *, update_domains: bool = False, disks: bool = False, most_rows: int = 6) -> Layout:
    count = draw(st.integers(3, 5))
    zones = draw(st.integers(1, 3))
    zone = draw(st.lists(st.integers(-1 if draw(st.booleans()) else 0, zones - 1), min_size=count, max_size=count))
    update = [-1] * count
    if update_domains:
        update = draw(st.lists(st.integers(0, 2), min_size=count, max_size=count))
    live = [draw(st.integers(0, 9)) > 0 for _ in range(count)]
    rows = draw(st.integers(2, most_rows))
    groups = draw(st.integers(1, 2))
    split = draw(st.integers(1, rows - 1)) if groups == 2 else rows
    copies = np.full((rows, 3), -1, dtype=np.int16)
    for start, end in ((0, split), (split, rows)):
        factor = draw(st.integers(1, 3))
        for row in range(start, end):
            copies[row, :factor] = draw(st.permutations(range(count)))[:factor]
    sizes = draw(st.lists(st.sampled_from([0, 1, 2, 3, 5, 10, 50]), min_size=rows, max_size=rows))
    leader = [int(draw(st.sampled_from([b for b in row if b >= 0]))) for row in copies]
    total = np.zeros(count, dtype=np.int64)
    usable = np.zeros(count, dtype=np.int64)
    if disks:
        total[:] = 1000
        usable[:] = draw(st.lists(st.integers(140, 260), min_size=count, max_size=count))
    busy = np.array([draw(st.integers(0, 9)) == 0 for _ in range(rows)])
    return Layout(
        nodes=NodeColumns(
            ids=np.arange(count, dtype=np.int32) * 10,
            live=np.array(live),
            zone=np.array(zone, dtype=np.int16),
            update_domain=np.array(update, dtype=np.int16),
            total_bytes=total,
            usable_bytes=usable,
            zones=tuple(f"r{n}" for n in range(zones)),
            update_domains=("u0", "u1", "u2") if update_domains else (),
        ),
        groups=("a", "b")[:groups],
        first=np.array([0, split, rows][: groups + 1]),
        numbers=np.concatenate([np.arange(split), np.arange(rows - split)]).astype(np.int32),
        copies=copies,
        leader=np.array(leader, dtype=np.int16),
        size_bytes=np.array(sizes, dtype=np.int64),
        busy=busy,
    )


@st.composite
def requests(draw: st.DrawFn, layout: Layout, *, pins: bool = True) -> Request:
    count, rows = len(layout.nodes), len(layout)
    some = st.frozensets(st.integers(0, count - 1), max_size=1)
    factors = {}
    for group in range(len(layout.groups)):
        if draw(st.integers(0, 3)) == 0:
            factors[group] = draw(st.integers(1, 3))
    pinned = np.array([draw(st.integers(0, 7)) == 0 for _ in range(rows)]) if pins else None
    return Request(
        balance=draw(st.sampled_from([(), ("count",), ("count",)])),
        drain=draw(some) if draw(st.booleans()) else frozenset(),
        exclude=draw(some) if draw(st.integers(0, 3)) == 0 else frozenset(),
        factors=factors,
        pinned=pinned,
    )


@st.composite
def cases(
    draw: st.DrawFn, *, update_domains: bool = False, disks: bool = False, pins: bool = True, most_rows: int = 6
) -> tuple[Layout, Request]:
    layout = draw(layouts(update_domains=update_domains, disks=disks, most_rows=most_rows))
    return layout, draw(requests(layout, pins=pins))
