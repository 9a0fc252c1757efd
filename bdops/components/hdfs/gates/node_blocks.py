"""Evaluate the blocks that `getBlocks` returns for DataNodes.

The response has neither file names nor replication factors, so blocks are grouped by the DataNodes that hold them.
Most groups only contribute their number of replicas. Those that the placement rules do not protect are kept.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import chain
from typing import NamedTuple

from bdops.components.hdfs.client.blocks import Scanned, block_id, signed
from bdops.components.hdfs.client.fsck import BlockOwner
from bdops.components.hdfs.collect.namespace_walk import NAMED_FILES, survey
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.state import BlockState, BlockSurvey, DataNodeState, HdfsState, SingleCopies
from bdops.core.units import plural

Blocks = Sequence[pb.BlockWithLocationsProto]
USUAL_REPLICAS = 3
CLASSIFIED_BLOCKS = 30_000
"""How many blocks with one replica are looked up, to tell a replication factor of 1 from a last replica."""
UNNAMED = "(file not looked up)"


class Layout(NamedTuple):
    """Where the replicas of a block are. `units` are the indices of an erasure-coded group, by DataNode."""

    uuids: tuple[str, ...]
    units: bytes = b""
    data_units: int = 0
    needed: int = 1
    corrupt_on: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Group:
    """Blocks on the same DataNodes: their number, and the first of them. `certain`: their replication factor is 1."""

    count: int
    first: tuple[BlockState, ...]
    certain: bool = False


def covers_all_volumes(blocks: Blocks, datanode: DataNodeState, *, omitted: int = 0) -> bool:
    """Return whether the NameNode skipped no volume. It skips a volume whole, until its first report after a failover.

    A volume without a block in the response is empty if the response has as many blocks as the NameNode counts.
    The response omits blocks under construction, of which `omitted` may be in that count.
    """
    if len(blocks) + omitted >= datanode.blocks:
        return True
    unseen = {volume.uuid for volume in datanode.volumes if not volume.failed}
    # The blocks come volume by volume, so a sparse pass usually ends the search.
    for position in chain(range(0, len(blocks), 101), range(len(blocks))):
        unseen.difference_update(blocks[position].storageUuids)
        if not unseen:
            return bool(datanode.volumes)
    return False


class NodeBlocks:
    """The blocks of several DataNodes, added node by node.

    `open_blocks` are all blocks of open files, from a listing. `corrupt` has the corrupt replicas (host:port) by block
    ID, which `getBlocks` returns like good ones.
    """

    def __init__(
        self, state: HdfsState, open_blocks: Sequence[BlockState], corrupt: Mapping[int, Collection[str]]
    ) -> None:
        datanodes = state.datanodes or ()
        # Clients get no location on a DataNode in maintenance (BlockManager.createLocatedBlock).
        self._readable = {d.uuid: d for d in datanodes if d.live and d.admin_state != "in_maintenance"}
        self._has_racks = len({d.rack for d in datanodes if d.live}) > 1
        counts = [c for c in (state.replicated_blocks, state.ec_groups) if c]
        unqueued = state.pending is None or state.pending.reconstruction > 0 or len(counts) < 2
        self._is_degraded = unqueued or any(c.low_redundancy or c.corrupt for c in counts)
        self._has_last_replicas = unqueued or any(c.low_redundancy and c.highest_priority != 0 for c in counts)
        self._open_blocks, self._open_ids = open_blocks, frozenset(map(block_id, open_blocks))
        self._corrupt = corrupt
        self._addresses: list[str] = []
        self._copies: set[int] = set()
        self._parity: set[int] = set()
        self._on_one_rack = 0
        self._single: dict[tuple[frozenset[str], tuple[str, ...]], Group] = {}
        self._exposed: dict[tuple[frozenset[str], int], BlockState] = {}
        self._lookups_left = CLASSIFIED_BLOCKS

    def add(self, datanode: DataNodeState, blocks: Blocks) -> None:
        """Add all complete blocks of a DataNode."""
        self._addresses.append(_address(datanode))
        striped = []
        for layout, positions in self._grouped(blocks).items():
            holders = self._holders(layout)
            if layout.data_units:
                striped.append((layout, holders, positions[0]))
            else:
                self._add_replicated(layout, holders, blocks, positions)
        self._add_striped(striped, blocks)

    def _grouped(self, blocks: Blocks) -> dict[Layout, list[int]]:
        """Return the positions of the blocks by layout. This loop runs once per block."""
        plain: defaultdict[tuple[str, ...], list[int]] = defaultdict(list)
        others: defaultdict[Layout, list[int]] = defaultdict(list)
        corrupt = self._corrupt
        for position, block in enumerate(blocks):
            if block.dataBlockNum or (corrupt and signed(block.block.blockId) in corrupt):
                others[self._layout(block)].append(position)
            else:
                plain[tuple(block.datanodeUuids[:])].append(position)  # The slice is faster than iteration.
        return {Layout(uuids): positions for uuids, positions in plain.items()} | others

    def _layout(self, block: pb.BlockWithLocationsProto) -> Layout:
        corrupt_on = tuple(sorted(self._corrupt.get(signed(block.block.blockId), ())))
        needed = min(-(-block.block.numBytes // block.cellSize), block.dataBlockNum) if block.dataBlockNum else 1
        return Layout(tuple(block.datanodeUuids), block.indices, block.dataBlockNum, needed, corrupt_on)

    def _holders(self, layout: Layout) -> list[DataNodeState]:
        """Return the DataNodes with a readable replica. An erasure-coded unit counts once, wherever else it is."""
        holders: dict[int, DataNodeState] = {}
        for unit, uuid in zip(layout.units or range(len(layout.uuids)), layout.uuids, strict=True):
            datanode = self._readable.get(uuid)
            if datanode is None or (layout.corrupt_on and _address(datanode) in layout.corrupt_on):
                continue
            is_empty = layout.needed <= unit < layout.data_units
            if not is_empty and (unit not in holders or datanode.admin_state == "normal"):
                holders[unit] = datanode
        return list(holders.values())

    def _add_replicated(
        self, layout: Layout, holders: Sequence[DataNodeState], blocks: Blocks, positions: Sequence[int]
    ) -> None:
        serving = [d for d in holders if d.admin_state == "normal"]
        if len(serving) <= 1:
            self._add_single(layout, holders, blocks, positions)
            return
        if len({d.rack for d in holders}) == 1:
            self._on_one_rack += len(positions)
        is_short = len(serving) < USUAL_REPLICAS and (self._is_degraded or len(serving) < len(layout.uuids))
        if is_short or (self._has_racks and len({d.rack for d in serving}) == 1):
            self._expose(_block_state(blocks[positions[0]], layout, holders, max(len(serving), USUAL_REPLICAS)))
        if not is_short:
            self._copies.add(len(serving))

    def _add_single(
        self, layout: Layout, holders: Sequence[DataNodeState], blocks: Blocks, positions: Sequence[int]
    ) -> None:
        key = frozenset(layout.uuids), layout.corrupt_on
        if self._open_ids:
            positions = [p for p in positions if signed(blocks[p].block.blockId) not in self._open_ids]
        if key in self._single or not positions:
            return
        alone = len(layout.uuids) == 1 and [d.admin_state for d in holders] == ["normal"]
        certain = alone and not self._has_last_replicas
        named = positions[: NAMED_FILES if certain else max(NAMED_FILES, self._lookups_left)]
        self._lookups_left -= 0 if certain else len(named)
        first = tuple(_block_state(blocks[position], layout, holders, 1) for position in named)
        self._single[key] = Group(len(positions), first, certain)

    def _add_striped(self, groups: Sequence[tuple[Layout, list[DataNodeState], int]], blocks: Blocks) -> None:
        """The response does not name the policy. The fullest group with as many data units shows its parity."""
        spares = [sum(d.admin_state == "normal" for d in holders) - layout.needed for layout, holders, _ in groups]
        parity: dict[int, int] = {}
        for (layout, _, _), spare in zip(groups, spares, strict=True):
            parity[layout.data_units] = max(spare, parity.get(layout.data_units, 1))
        self._parity.update(parity.values())
        for (layout, holders, position), spare in zip(groups, spares, strict=True):
            if spare < parity[layout.data_units]:
                self._expose(_block_state(blocks[position], layout, holders, layout.needed + parity[layout.data_units]))

    def _expose(self, block: BlockState) -> None:
        """Keep one block of a group that needs a rule of its own."""
        self._exposed.setdefault((frozenset(block.locations), block.needed), block)

    def lookups(self, limit: int) -> list[int]:
        """Return the blocks whose files `survey` needs: those with one replica, and up to `limit` others."""
        exposed = sorted(self._exposed.values(), key=lambda b: len(b.locations) - b.needed)[:limit]
        return [block_id(b) for b in chain(*(group.first for group in self._single.values()), exposed)]

    def survey(self, owners: Mapping[int, BlockOwner] | None, *, named_blocks: int) -> BlockSurvey:
        """Summarize the blocks. `owners` lacks blocks that were deleted meanwhile, and is None if the lookup failed."""
        single = (_owned(b, owners) for g in self._single.values() for b in g.first if block_id(b) in (owners or ()))
        scanned = Scanned(files=len({b.file for b in self._open_blocks}))
        rest = [
            (g, count) for g in self._single.values() if (count := g.count - (0 if owners is None else len(g.first)))
        ]
        if unclassified := sum(count for group, count in rest if not group.certain):
            scanned.unseen.append(f"{plural(unclassified, 'block')} with one replica could not be looked up")
        base = survey(chain(self._open_blocks, single), scanned, named_blocks=named_blocks)
        exposed = [_owned(block, owners) for block in self._exposed.values()]
        copies = {*self._copies, *(b.wanted for b in exposed if not b.striped and b.wanted > 1), base.lowest_copies}
        return replace(
            base,
            datanodes=tuple(self._addresses),
            lowest_copies=min(filter(None, copies), default=None),
            lowest_parity=min(filter(None, {*self._parity, base.lowest_parity}), default=None),
            single=tuple(_with_unnamed(base.single, rest)),
            degraded=(*base.degraded, *exposed),
            on_one_rack=self._on_one_rack,
            wanted=None,
        )


def _address(datanode: DataNodeState) -> str:
    return f"{datanode.address}:{datanode.port}"


def _block_state(
    block: pb.BlockWithLocationsProto, layout: Layout, holders: Sequence[DataNodeState], wanted: int
) -> BlockState:
    live = sum(d.admin_state == "normal" for d in holders)
    return BlockState(
        file=UNNAMED,
        block=f"blk_{signed(block.block.blockId)}_{block.block.genStamp}",
        length_bytes=block.block.numBytes,
        wanted=wanted,
        live=live,
        leaving=len(holders) - live,
        corrupt=len(holders) < layout.needed and bool(layout.data_units or layout.corrupt_on),
        striped=bool(layout.data_units),
        needed=layout.needed,
        locations=tuple(map(_address, holders)),
        corrupt_on=layout.corrupt_on,
    )


def _owned(block: BlockState, owners: Mapping[int, BlockOwner] | None) -> BlockState:
    owner = (owners or {}).get(block_id(block))
    return replace(block, file=owner.file, wanted=owner.replicas) if owner else block


def _with_unnamed(named: Iterable[SingleCopies], rest: Iterable[tuple[Group, int]]) -> Iterator[SingleCopies]:
    """Add the blocks with one replica that were counted but not looked up."""
    by_address = {single.address: single for single in named}
    for group, count in rest:
        for address in group.first[0].locations:
            single = by_address.get(address) or SingleCopies(address=address, blocks=0)
            by_address[address] = replace(single, blocks=single.blocks + count)
    return (by_address[address] for address in sorted(by_address))
