"""What a planner works on: a cluster's layout as columns, what is asked of it, and the solution that comes out.

A copy is a number in an array, not an object: 2.8 million of them fit in tens of megabytes, and loads are bincounts.
Nodes are known by their *index* (position in `NodeColumns.ids`) everywhere inside the planner; their numbers appear at
the edges (files, reports) alone. -1 stands for none: an empty place in a row of copies, no leader, no zone.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Literal

import numpy as np
from numpy.typing import NDArray

from bdops.placement.rows import count_in

Measure = Literal["count", "bytes", "leaders", "bytes-in"]
"""What is made even over the nodes: copies, bytes of copies, leaders, bytes written per second to copies."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Terms:
    """What a system calls the planner's things, for the sentences that its users read."""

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
    """The nodes, in the order of their numbers.

    `zone` is an index into `zones`, `update_domain` one into `update_domains`; -1 when not known, in which case a node
    is a domain of its own. `live`: it is up and serves. `total_bytes` is of all data directories together, 0 when
    unknown; `usable_bytes` what is free now, less what copies under way take.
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
        """A node as its system calls it: by its name, where nodes have names, else by its number."""
        return self.names[index] if self.names else str(self.ids[index])


@dataclass(frozen=True, slots=True, kw_only=True)
class DataDirs:
    """Data directories of all nodes: of the node with an index, where, how large, and whether it is offline.

    Those with the same `volume` share a disk, and have its figures; -1 when that is not known.
    """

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
    """Which node has a copy of what, now.

    Rows are sorted by group (as in `groups`), then by number. `first[t]` is the first row of group t, `first[-1]` the
    number of rows. `copies` is [rows, most copies of a row] of node indexes, the one that should lead first, padded
    with -1; `leader` the current leader's index; `size_bytes` of one copy; `bytes_in` written per second; `dirs` [rows,
    width] the data directory (index into `data_dirs`) of each copy, -1 when unknown. `busy`: a move of this row is
    under way, and it is left alone. `late` [rows, width]: 0 for a copy in sync, 1 for one that is not, 2 for one that
    is offline; None when not known. `min_in_sync` [groups]: each group's fewest copies in sync with which it takes
    writes, 0 when not known. `promised` [nodes]: bytes that were given to each node's disks already, by a plan that
    this layout is the end of.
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
        """How many copies every row has."""
        return count_in(self.copies >= 0).astype(np.int16)

    def group_of(self) -> NDArray[np.int32]:
        """The group's index of every row."""
        return np.repeat(np.arange(len(self.groups), dtype=np.int32), np.diff(self.first))

    def row_name(self, row: int) -> str:
        """`orders-3`, of a row."""
        group = int(np.searchsorted(self.first, row, side="right")) - 1
        return f"{self.groups[group]}-{self.numbers[row]}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Request:
    """What is asked for. Without `balance` only violations and what is demanded (drains, factors) are carried out.

    `tolerance` maps each measure of `balance` to how far from the even share a node may be, as a fraction (0.05); for
    counts and leaders 0 means to plus or minus one. `drain` are node indexes to be emptied, `exclude` ones that receive
    nothing and keep what they have; where `to` is given, only these receive. `factors` is how many copies the rows of a
    group are to have, by its index; `pinned` rows are not touched; `watermark` is the part of a node's disk that may be
    full *during* the move, when old and new copies coexist. `max_moves` and `max_move_bytes` bound the plan.
    `group_spread` also evens each group's copies. `survive_loss`: leaders are to be even after the loss of any one node
    too. Without `repair_zones` rows that have too many copies in a domain may keep them there; what moves makes it no
    worse. `most_held` [groups, nodes]: how many copies of a group each node may have, None: any number. `keep_spread`:
    groups are not to be crowded together. With one of these two all is done by exchanges: other ways know them not.
    `most_bytes` [nodes] makes the aim of bytes one-sided: no node is to hold more, any may hold less, and the tolerance
    of bytes is not looked at (`room.bytes_until` gives it for "no disk over 80 %"). `ceiling_bytes` [nodes]: no
    node grows to more bytes than this, whatever the aims. Only exchanges know it.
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
        """Whether a node, though it may be well, gets no copies."""
        return node in self.exclude or (bool(self.to) and node not in self.to)


@dataclass(frozen=True, slots=True, kw_only=True)
class Bound:
    """A proved floor of what any plan that does what is asked must move. `why` says how it was proved."""

    moved_copies: int
    moved_bytes: int
    why: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Solution:
    """The new copies of every row (same rows as the layout; as wide as the widest wanted factor).

    The first of a row is its preferred leader. `optimal`: proved to be the best by the order of goals of `Request`.
    `residual`: what of the request cannot be had, or was not reached, one sentence each, with numbers.
    """

    copies: NDArray[np.int16]
    bound: Bound
    optimal: bool
    method: str
    residual: tuple[str, ...] = ()
