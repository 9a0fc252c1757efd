"""Find under-replicated and missing blocks in the NameNode's reconstruction queues, without walking the namespace."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from itertools import islice

from bdops.components.hdfs.client import metasave
from bdops.components.hdfs.client.blocks import Scanned, block_id, blocks_of_files
from bdops.components.hdfs.client.fsck import block_owners
from bdops.components.hdfs.client.namenode import ActiveNameNode, NameNode
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.snapshots.deleted_files import resolve_snapshot_paths, snapshot_only_blocks
from bdops.components.hdfs.state import BlockState, DegradedBlocks
from bdops.errors import StateUnknown

LISTED_BLOCKS = 500_000
"""The longest queue that a command requests. Writers wait while the NameNode writes the list."""
CHECKED_BLOCKS = 20_000
"""The longest queue that a check requests."""


def degraded_under(active: ActiveNameNode, path: str, namesystem: parse.Bean, timeout_s: float) -> Iterator[BlockState]:
    """Return the blocks of all files under a path that may have an under-replicated or missing block.

    Raises BdopsError before the first block if the queues are unavailable, or are known to lack such blocks.
    """
    if active.rpc.in_safe_mode():
        raise StateUnknown("the NameNode is in safe mode, so its queues are empty")
    if parse.nodes_out_of_service(namesystem):
        raise StateUnknown("the NameNode does not queue all blocks of DataNodes that are leaving or in maintenance")
    counts = [c for c in (active.rpc.replicated_blocks(), active.rpc.ec_block_groups()) if c]
    has_queue = parse.pending(namesystem).reconstruction or any(c.low_redundancy or c.missing for c in counts)
    queued = _queued(active, LISTED_BLOCKS, timeout_s) if has_queue else {}
    prefix = path.rstrip("/") + "/"
    inside = {block: file for block, file in queued.items() if f"{file}/".startswith(prefix)}
    open_files = [file for file in active.rpc.open_files() if f"{file}/".startswith(prefix)]
    return _resolved(active.rpc, path, inside, open_files)


def _resolved(namenode: NameNode, path: str, queued: dict[int, str], others: Iterable[str]) -> Iterator[BlockState]:
    """List the files in the order of a walk. A block that is not at its path belongs to a file in a snapshot."""
    files = sorted({*queued.values(), *others}, key=lambda file: file.split("/"))
    for block in blocks_of_files(namenode, files):
        queued.pop(block_id(block), None)
        yield block
    if queued:
        held = snapshot_only_blocks(namenode, path, Scanned(skip_healthy=True), float("inf"))
        yield from (block for block in held if block_id(block) in queued)


def most_urgent(active: ActiveNameNode, namesystem: parse.Bean, *, limit: int, timeout_s: float) -> DegradedBlocks:
    """Name up to `limit` blocks for a check. Raises BdopsError if the queues are unavailable."""
    queued = _queued(active, CHECKED_BLOCKS, timeout_s)
    first = dict(islice(queued.items(), limit))
    blocks = _listed(active.rpc, first, first.values())
    if deleted := [file for block, file in first.items() if block not in blocks]:
        blocks |= _listed(active.rpc, first, resolve_snapshot_paths(active.rpc, list(dict.fromkeys(deleted))))
    return DegradedBlocks(
        blocks=tuple(b for b in blocks.values() if b.missing or b.under_replicated),
        scanned_files=len(set(first.values())),
        complete=len(blocks) == len(queued) and not parse.nodes_out_of_service(namesystem),
    )


def _listed(namenode: NameNode, wanted: Mapping[int, str], files: Iterable[str]) -> dict[int, BlockState]:
    blocks = blocks_of_files(namenode, dict.fromkeys(files))
    return {number: block for block in blocks if (number := block_id(block)) in wanted}


def _queued(active: ActiveNameNode, max_blocks: int, timeout_s: float) -> dict[int, str]:
    """Map the blocks to their files. A block leaves the queue when its reconstruction starts, and has no name then."""
    saved = metasave.fetch(active, max_blocks=max_blocks, timeout_s=timeout_s)
    owners = block_owners(active.http, [block for block in saved.pending if block not in saved.queued])
    return saved.queued | {block: owner.file for block, owner in owners.items()}
