"""The planner's input (`Layout`, `Request`) and output (`Solution`).

Copies are numbers in arrays, so that millions of them fit in tens of megabytes. Inside the planner a node is always its
index in `NodeColumns.ids`. Node IDs appear only in files and reports. -1 means none: no copy, no leader or no zone.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Literal

import numpy as np
from numpy.typing import NDArray

from bdops.placement.rows import count_in

Measure = Literal["count", "bytes", "leaders", "bytes-in"]
"""What can be balanced: copies, their bytes, leaders, or bytes written per second."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Terms:
    """A system's names for the planner's concepts, used in messages."""

    node: str = "node"
    nodes: str = "nodes"
    copies: str = "copies"
    row: str = "row"
    rows: str = "rows"
    group: str = "group"
    groups: str = "groups"
    zone: str = "zone"
    zones: str = "zones"


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeColumns:
    """The nodes, sorted by ID.

    `zone` and `update_domain` index into `zones` and `update_domains`, with -1 for unknown. `total_bytes` covers all
    data directories, and is 0 if unknown. `usable_bytes` is the free space minus what running moves will use.
    """

    ids: NDArray[np.int32]
    live: NDArray[np.bool_]
    zone: NDArray[np.int16]
    update_domain: NDArray[np.int16]
    total_bytes: NDArray[np.int64]
    usable_bytes: NDArray[np.int64]
    zones: tuple[str, ...] = ()
    update_domains: tuple[str, ...] = ()
    names: tuple[str, ...] = ()

    def __len__(self) -> int:
        return len(self.ids)

    def name(self, index: int) -> str:
        """Return a node's name, or its ID if nodes have no names."""
        return self.names[index] if self.names else str(self.ids[index])


@dataclass(frozen=True, slots=True, kw_only=True)
class DataDirs:
    """The data directories of all nodes. Those with the same `volume` share a disk, and -1 means unknown."""

    node: NDArray[np.int16]
    paths: tuple[str, ...]
    total_bytes: NDArray[np.int64]
    usable_bytes: NDArray[np.int64]
    offline: NDArray[np.bool_]
    volume: NDArray[np.int32]

    def __len__(self) -> int:
        return len(self.node)


@dataclass(frozen=True, slots=True, kw_only=True)
class Layout:
    """The current placement of all copies. Rows are sorted by group, then by number.

    - `first`: each group's first row, followed by the number of rows
    - `copies` [rows, width]: node indexes with the preferred leader first, padded with -1
    - `leader`: the index of the current leader
    - `size_bytes`, `bytes_in`: the size and the write rate per second of one copy
    - `busy`: the row is already moving and must be left alone
    - `dirs` [rows, width]: each copy's index into `data_dirs`, or -1 if unknown
    - `late` [rows, width]: 0 for a copy in sync, 1 for out of sync, 2 for offline
    - `min_in_sync` [groups]: the in-sync copies required for writes, or 0 if unknown
    - `promised` [nodes]: disk space already claimed by the plan that led to this layout
    """

    nodes: NodeColumns
    groups: tuple[str, ...]
    first: NDArray[np.int64]
    numbers: NDArray[np.int32]
    copies: NDArray[np.int16]
    leader: NDArray[np.int16]
    size_bytes: NDArray[np.int64]
    bytes_in: NDArray[np.float64] | None = None
    busy: NDArray[np.bool_] | None = None
    data_dirs: DataDirs | None = None
    dirs: NDArray[np.int32] | None = None
    late: NDArray[np.int8] | None = None
    min_in_sync: NDArray[np.int64] | None = None
    promised: NDArray[np.int64] | None = None
    cluster: str = ""
    words: Terms = Terms()

    def __len__(self) -> int:
        return len(self.numbers)

    @property
    def factors(self) -> NDArray[np.int16]:
        """The number of copies of each row."""
        return count_in(self.copies >= 0).astype(np.int16)

    def group_of(self) -> NDArray[np.int32]:
        """Return the group index of each row."""
        return np.repeat(np.arange(len(self.groups), dtype=np.int32), np.diff(self.first))

    def row_name(self, row: int) -> str:
        """Return a row's name, such as `orders-3`."""
        group = int(np.searchsorted(self.first, row, side="right")) - 1
        return f"{self.groups[group]}-{self.numbers[row]}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Request:
    """What a plan should achieve. Without `balance`, it only drains, changes factors and repairs violations.

    - `tolerance`: per measure, the allowed deviation from the share (0.05). For counts, 0 means within one
    - `drain`: nodes to empty
    - `exclude`: nodes that keep their copies and receive none
    - `to`: if set, the only nodes that receive copies
    - `factors`: the new number of copies, by group index
    - `pinned`: rows that must not change
    - `watermark`: the highest disk usage during the move, when old and new copies coexist
    - `max_moves`, `max_move_bytes`: limits on the size of the plan
    - `group_spread`: also balance each group's copies
    - `survive_loss`: keep leaders balanced after the loss of any one node
    - `repair_zones`: if False, existing zone violations may remain but never get worse
    - `most_held` [groups, nodes]: the most copies of a group per node. Forces planning by exchanges
    - `keep_spread`: do not concentrate a group on fewer nodes. Forces planning by exchanges
    - `most_bytes` [nodes]: an upper limit that replaces the band of bytes (see `capacity.bytes_until`)
    - `ceiling_bytes` [nodes]: a size that no node may grow beyond. Only exchanges respect it
    """

    balance: tuple[Measure, ...] = ()
    tolerance: Mapping[Measure, float] = field(default_factory=dict)
    drain: frozenset[int] = frozenset()
    exclude: frozenset[int] = frozenset()
    to: frozenset[int] = frozenset()
    factors: Mapping[int, int] = field(default_factory=dict)
    pinned: NDArray[np.bool_] | None = None
    watermark: float = 0.85
    max_moves: int | None = None
    max_move_bytes: int | None = None
    group_spread: bool = False
    survive_loss: bool = False
    repair_zones: bool = True
    avoid_crowded_zones: bool = False
    """Without `repair_zones`, exchanges move no copy into, or within, a zone that holds too many copies of its row."""
    most_held: NDArray[np.integer] | None = None
    keep_spread: bool = False
    most_bytes: NDArray[np.int64] | None = None
    ceiling_bytes: NDArray[np.int64] | None = None

    def gives_nothing_to(self, node: int) -> bool:
        """Return whether the request forbids giving copies to a node."""
        return node in self.exclude or (bool(self.to) and node not in self.to)


@dataclass(frozen=True, slots=True, kw_only=True)
class Bound:
    """A proven lower bound on what any plan for the request must move. `why` names the proof."""

    moved_copies: int
    moved_bytes: int
    why: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Solution:
    """The new copies of every row of the layout, with the preferred leader first.

    `optimal` means that the plan is proven to be the best. `residual` has one message for each part of the request that
    was not achieved.
    """

    copies: NDArray[np.int16]
    bound: Bound
    optimal: bool
    method: str
    residual: tuple[str, ...] = ()
