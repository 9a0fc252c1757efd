"""A walk through all files for what no count of the NameNode tells: what has one copy, and how few copies there are.

The NameNode counts blocks that have less than they want. One that wants a single copy, and has it, is in none of
its counts, and its DataNode cannot be stopped unnoticed all the same.
"""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Iterable

from bdops.components.hdfs.client.blocks import NAMED_HEALTHY, Scanned
from bdops.components.hdfs.state import BlockState, BlockSurvey, SingleCopies, WantedCopies

NAMED_FILES = 100
"""How many files of one copy are named for each DataNode; all of them are counted."""
NAMED_WANTED = NAMED_HEALTHY
"""How many files are named that want the same number of copies."""


def survey(
    blocks: Iterable[BlockState],
    scanned: Scanned,
    *,
    named_blocks: int,
    files_limit: float = math.inf,
    until: float = math.inf,
    clock: Callable[[], float] = time.monotonic,
) -> BlockSurvey:
    """What the blocks tell. Ends early, incomplete, after `files_limit` files or at `until` (of `clock`).

    `scanned` is counted up by whoever makes the blocks. Of degraded blocks `named_blocks` at most are kept, and as many
    of those that are missing: a rack in maintenance makes more of the others than can be named.
    """
    lowest_copies: int | None = None
    lowest_parity: int | None = None
    counts: dict[str, int] = {}
    writers: dict[str, int] = {}
    files: dict[str, dict[str, None]] = {}
    degraded: list[BlockState] = []
    named = {False: 0, True: 0}
    degraded_complete = complete = True
    on_one_rack = 0
    written: dict[frozenset[str], BlockState] = {}
    wanted: dict[tuple[int, bool], int] = {}
    wanting: dict[tuple[int, bool], dict[str, None]] = {}
    for block in blocks:
        kind = block.wanted, block.striped
        wanted[kind] = wanted.get(kind, 0) + 1
        if len(named_files := wanting.setdefault(kind, {})) < NAMED_WANTED:
            named_files[block.file] = None
        whole = not block.being_written and not block.under_replicated and not block.striped
        on_one_rack += whole and block.wanted > 1 and block.racks == 1
        if block.being_written and block.wanted > 1 and (block.live < block.wanted or block.racks == 1):
            written.setdefault(frozenset(block.locations), block)
        if block.missing or block.under_replicated:
            if named[block.missing] < named_blocks:
                named[block.missing] += 1
                degraded.append(block)
            else:
                degraded_complete = False
        if block.striped:
            parity = block.wanted - block.needed
            lowest_parity = parity if lowest_parity is None else min(lowest_parity, parity)
        elif block.wanted == 1:
            for address in block.locations:
                counts[address] = counts.get(address, 0) + 1
                writers[address] = writers.get(address, 0) + block.being_written
                theirs = files.setdefault(address, {})
                if len(theirs) < NAMED_FILES:
                    theirs[block.file] = None
        elif block.wanted > 1:
            lowest_copies = block.wanted if lowest_copies is None else min(lowest_copies, block.wanted)
        if scanned.files >= files_limit or clock() > until:
            complete = False
            break
    if scanned.unseen:
        complete = False
    for copies, count in scanned.skipped.items():
        wanted[copies, False] += count
    return BlockSurvey(
        scanned_files=scanned.files,
        complete=complete,
        unseen=tuple(scanned.unseen),
        lowest_copies=lowest_copies,
        lowest_parity=lowest_parity,
        single=tuple(
            SingleCopies(
                address=address,
                blocks=counts[address],
                files=tuple(files[address]),
                being_written=writers[address],
            )
            for address in sorted(counts)
        ),
        degraded=tuple(degraded),
        degraded_complete=degraded_complete,
        on_one_rack=on_one_rack + scanned.skipped_on_one_rack,
        being_written=tuple(b for where, b in written.items() if where),
        wanted=tuple(
            WantedCopies(copies=copies, striped=striped, blocks=count, files=tuple(wanting[copies, striped]))
            for (copies, striped), count in sorted(wanted.items())
        ),
    )
