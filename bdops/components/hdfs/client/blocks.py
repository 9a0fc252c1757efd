"""Convert the NameNode's listings to blocks, lazily, so that any namespace fits in little memory."""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, field, replace

from bdops.components.hdfs.client.namenode import ADMIN_STATES, FileEntry, NameNode
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.state import BlockState
from bdops.transport.hadoop.rpc import RemoteError


@dataclass(frozen=True, slots=True)
class EcPolicy:
    """The layout of an erasure-coded group: its data units, parity units and cell size."""

    data_units: int
    parity_units: int
    cell_bytes: int = 1 << 20


BUILT_IN_POLICIES = {1: EcPolicy(6, 3), 2: EcPolicy(3, 2), 3: EcPolicy(6, 3), 4: EcPolicy(2, 1), 5: EcPolicy(10, 4)}
"""These are RS-6-3, RS-3-2, RS-LEGACY-6-3, XOR-2-1 and RS-10-4. The NameNode sends only their IDs
(SystemErasureCodingPolicies, PBHelperClient).
"""


NAMED_HEALTHY = 5
SKIPPED_RUN = 256


@dataclass
class Scanned:
    """The number of files that a walk has seen, and the reasons for what it could not examine.

    With `skip_healthy`, the walk leaves out most closed files whose blocks have all of their two or more replicas.
    `skipped` counts these blocks by replication factor, and `skipped_on_one_rack` those that are on a single rack.
    """

    files: int = 0
    unseen: list[str] = field(default_factory=list)
    skip_healthy: bool = False
    skipped: Counter[int] = field(default_factory=Counter)
    skipped_on_one_rack: int = 0
    _healthy_files: Counter[int] = field(default_factory=Counter)

    def skips(self, replication: int, located: pb.LocatedBlocksProto) -> bool:
        """Count a healthy file directly from its protobuf message, and return whether the walk leaves it out.

        The first files of each replication factor stay, to be named. So do a few others, which lets the consumer check
        its deadline.
        """
        if replication < 2 or located.underConstruction or located.HasField("ecPolicy"):
            return False
        blocks, on_one_rack = located.blocks[:], 0
        for block in blocks:
            racks = [d.location for d in block.locs[:] if not d.adminState]
            if block.corrupt or len(racks) < replication or len(racks) != len(block.locs):
                return False
            on_one_rack += racks.count(racks[0]) == len(racks) and bool(racks[0])
        if not blocks:
            return True
        self._healthy_files[replication] = seen = self._healthy_files[replication] + 1
        if seen <= NAMED_HEALTHY or seen % SKIPPED_RUN == 0:
            return False
        self.skipped[replication] += len(blocks)
        self.skipped_on_one_rack += on_one_rack
        return True


def walk(
    listing: Callable[[str], Iterator[FileEntry]], path: str, *, directories: bool = False
) -> Iterator[tuple[str, FileEntry]]:
    """Yield every file under a path, depth first, with its full path. With `directories`, each precedes its content.

    `listing` returns a directory's entries page by page, so only one page per level is in memory.
    """
    base = path.rstrip("/")
    levels: list[tuple[str, Iterator[FileEntry]]] = [(base, listing(path))]
    while levels:
        folder, entries = levels[-1]
        entry = next(entries, None)
        if entry is None:
            levels.pop()
            continue
        full = f"{folder}/{entry.name}" if entry.name else folder
        if entry.kind == "dir":
            levels.append((full, listing(full)))
        if entry.kind == "file" or (directories and entry.kind == "dir"):
            yield full, entry


def blocks_under(namenode: NameNode, path: str, scanned: Scanned | None = None) -> Iterator[BlockState]:
    """Yield the blocks of all files under a path."""
    for full, entry in walk(lambda folder: namenode.listing(folder, with_blocks=True), path):
        if scanned is not None:
            scanned.files += 1
            if scanned.skip_healthy and entry.located is not None and scanned.skips(entry.replication, entry.located):
                continue
        yield from file_blocks(full, entry)


def blocks_of_files(namenode: NameNode, paths: Iterable[str]) -> Iterator[BlockState]:
    """Return the blocks of these files. Files that no longer exist are left out."""
    for path, entry in namenode.located_files(paths):
        yield from file_blocks(path, entry)


def blocks_of_open_files(namenode: NameNode) -> Iterator[BlockState]:
    """Return all blocks of the open files. They are listed by inode ID, so a renamed file is not missed."""
    paths = {f"/.reserved/.inodes/{entry.id}": entry.path for entry in namenode.open_file_entries()}
    for inode, entry in namenode.located_files(paths):
        yield from file_blocks(paths[inode], entry)


def file_blocks(path: str, entry: FileEntry) -> Iterator[BlockState]:
    """Return the blocks of a listed file."""
    located = entry.located
    if located is None:
        return
    written = last_if_written(located)
    for block in located.blocks[:]:
        if written is None or block.b.blockId != written.b.blockId:
            yield block_state(path, entry.replication, located, block)
    if written is not None:  # `blocks` includes it only after its first sync.
        yield replace(block_state(path, entry.replication, located, written), being_written=True)


def last_if_written(located: pb.LocatedBlocksProto) -> pb.LocatedBlockProto | None:
    """Return the last block of an open file if it is still being written."""
    if not located.underConstruction or located.isLastBlockComplete or not located.HasField("lastBlock"):
        return None
    return located.lastBlock


def block_being_written(namenode: NameNode, path: str) -> BlockState | None:
    """Return the last block of an open file with its pipeline, or None if it has none or is closed.

    This uses a listing, because `getBlockLocations` would update the access time.
    """
    for entry in namenode.listing(path, with_blocks=True):
        located = entry.located
        if located is not None and located.underConstruction and located.HasField("lastBlock"):
            block = block_state(path, entry.replication, located, located.lastBlock)
            return replace(block, being_written=not located.isLastBlockComplete)
    return None


def blocks_being_written(namenode: NameNode, until: float) -> Iterator[BlockState]:
    """Yield the last blocks of all open files.

    Before Hadoop 2.9 this walks all files, and raises TimeoutError at the monotonic time `until`.
    """
    try:
        blocks = [block for block in blocks_of_open_files(namenode) if block.being_written]
    except RemoteError as e:
        if not e.is_unknown_method:
            raise
        for candidate in blocks_under(namenode, "/", Scanned(skip_healthy=True)):
            if time.monotonic() > until:
                raise TimeoutError from None
            if candidate.being_written:
                yield candidate
        return
    yield from blocks


def block_state(file: str, replication: int, located: pb.LocatedBlocksProto, block: pb.LocatedBlockProto) -> BlockState:
    """Convert a located block: its replication factor, its live replicas, and those on leaving DataNodes."""
    policy = ec_policy(located.ecPolicy) if located.HasField("ecPolicy") else None
    live, leaving, where = 0, 0, []
    kept = _holders(block)
    holders = [block.locs[n] for n in kept]
    for datanode in holders:
        where.append(f"{datanode.id.ipAddr}:{datanode.id.xferPort}")
        if ADMIN_STATES[datanode.adminState] == "normal":
            live += 1
        else:
            leaving += 1
    if policy is not None:
        wanted = striped_width(block.b.numBytes, policy)
        # A group cannot be reconstructed from fewer units than it has data units.
        needed = wanted - policy.parity_units
        corrupt = block.corrupt or live + leaving < needed
    else:
        wanted, needed, corrupt = replication, 1, block.corrupt
    if block.corrupt:  # The locations are then those of the corrupt replicas.
        live, leaving = 0, 0
    return BlockState(
        file=file,
        block=f"blk_{signed(block.b.blockId)}_{block.b.generationStamp}",
        length_bytes=block.b.numBytes,
        wanted=wanted,
        live=live,
        leaving=leaving,
        corrupt=corrupt,
        striped=policy is not None,
        needed=needed,
        locations=tuple(where),
        corrupt_on=tuple(where) if block.corrupt else (),
        racks=len({d.location for d in holders}) if all(d.location for d in holders) else None,
        volumes=tuple(block.storageIDs[n] for n in kept) if len(block.storageIDs) == len(block.locs) else (),
    )


def _holders(block: pb.LocatedBlockProto) -> Collection[int]:
    """Return the indices of the locations that count.

    An erasure-coded unit counts once, even if it exists twice, as during a decommission (HDFS-16566).
    """
    if block.corrupt or len(block.blockIndices) != len(block.locs):
        return range(len(block.locs))
    by_unit: dict[int, int] = {}
    for number, (index, datanode) in enumerate(zip(block.blockIndices, block.locs, strict=True)):
        if index not in by_unit or ADMIN_STATES[datanode.adminState] == "normal":
            by_unit[index] = number
    return list(by_unit.values())


def ec_policy(policy: pb.ErasureCodingPolicyProto) -> EcPolicy:
    """Return a file's custom or built-in policy."""
    if policy.HasField("schema"):
        return EcPolicy(policy.schema.dataUnits, policy.schema.parityUnits, policy.cellSize or 1 << 20)
    return BUILT_IN_POLICIES.get(policy.id, EcPolicy(1, 0))


def striped_width(length_bytes: int, policy: EcPolicy) -> int:
    """Return the number of units of a group of this length. A short group omits the data units that it cannot fill."""
    return min(-(-length_bytes // policy.cell_bytes), policy.data_units) + policy.parity_units


def signed(number: int) -> int:
    """Return a block ID as Hadoop prints it. Erasure-coded groups have negative IDs, which are sent as unsigned."""
    return number - (1 << 64) if number >= 1 << 63 else number


def block_id(block: BlockState) -> int:
    """Return the ID in a name such as `blk_1073741825_1001`."""
    return int(block.block.split("_")[1])
