"""Summarize a walk through all files: single replicas, the lowest replication factor, and degraded blocks.

The NameNode counts only under-replicated blocks. A block with replication factor 1 is in none of its counts, yet
stopping its DataNode makes it unreadable.
"""

from __future__ import annotations

import math
import time
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable

from bdops.components.hdfs.client.blocks import NAMED_HEALTHY, Scanned
from bdops.components.hdfs.state import BlockState, BlockSurvey, SingleCopies, WantedCopies

NAMED_FILES = 100
"""This many files with one replica are named per DataNode. All of them are counted."""


def survey(
    blocks: Iterable[BlockState],
    scanned: Scanned,
    *,
    named_blocks: int,
    files_limit: float = math.inf,
    until: float = math.inf,
    clock: Callable[[], float] = time.monotonic,
) -> BlockSurvey:
    """Summarize the blocks. The survey is incomplete if it stops after `files_limit` files or at `until`.

    The producer of the blocks updates `scanned`. Up to `named_blocks` under-replicated blocks are kept, and as many
    missing ones, so that a rack in maintenance cannot crowd out the missing blocks.
    """
    tally, finished = _Tally(named_blocks), True
    for block in blocks:
        tally.add(block)
        if scanned.files >= files_limit or clock() > until:
            finished = False
            break
    return tally.summarize(scanned, complete=finished and not scanned.unseen)


class _Tally:
    """The running counts of a survey. Dictionaries with None values serve as ordered sets of file names."""

    def __init__(self, named_blocks: int) -> None:
        self._named_blocks = named_blocks
        self._degraded: list[BlockState] = []
        self._degraded_counts: Counter[bool] = Counter()
        self._on_one_rack = 0
        self._open: dict[frozenset[str], BlockState] = {}
        self._lowest_parity: int | None = None
        self._single_blocks: Counter[str] = Counter()
        self._single_open: Counter[str] = Counter()
        self._single_files: defaultdict[str, dict[str, None]] = defaultdict(dict)
        self._blocks_by_factor: Counter[tuple[int, bool]] = Counter()
        self._files_by_factor: defaultdict[tuple[int, bool], dict[str, None]] = defaultdict(dict)

    def add(self, block: BlockState) -> None:
        factor = block.wanted, block.striped
        self._blocks_by_factor[factor] += 1
        if len(files := self._files_by_factor[factor]) < NAMED_HEALTHY:
            files[block.file] = None
        if block.missing or block.under_replicated:
            self._degraded_counts[block.missing] += 1
            if self._degraded_counts[block.missing] <= self._named_blocks:
                self._degraded.append(block)
        if block.wanted > 1:
            self._add_placement(block)
        if block.striped:
            parity = block.wanted - block.needed
            self._lowest_parity = parity if self._lowest_parity is None else min(self._lowest_parity, parity)
        elif block.wanted == 1:
            self._add_single(block)

    def _add_placement(self, block: BlockState) -> None:
        if not block.being_written:
            self._on_one_rack += block.racks == 1 and not block.under_replicated and not block.striped
        elif block.live < block.wanted or block.racks == 1:
            self._open.setdefault(frozenset(block.locations), block)

    def _add_single(self, block: BlockState) -> None:
        for address in block.locations:
            self._single_blocks[address] += 1
            self._single_open[address] += block.being_written
            if len(files := self._single_files[address]) < NAMED_FILES:
                files[block.file] = None

    def summarize(self, scanned: Scanned, *, complete: bool) -> BlockSurvey:
        by_factor = self._blocks_by_factor + Counter(
            {(factor, False): count for factor, count in scanned.skipped.items()}
        )
        return BlockSurvey(
            scanned_files=scanned.files,
            complete=complete,
            unseen=tuple(scanned.unseen),
            lowest_copies=min((copies for copies, striped in by_factor if copies > 1 and not striped), default=None),
            lowest_parity=self._lowest_parity,
            single=tuple(
                SingleCopies(
                    address=address,
                    blocks=count,
                    files=tuple(self._single_files[address]),
                    being_written=self._single_open[address],
                )
                for address, count in sorted(self._single_blocks.items())
            ),
            degraded=tuple(self._degraded),
            degraded_complete=len(self._degraded) == self._degraded_counts.total(),
            on_one_rack=self._on_one_rack + scanned.skipped_on_one_rack,
            being_written=tuple(block for locations, block in self._open.items() if locations),
            wanted=tuple(
                WantedCopies(
                    copies=copies, striped=striped, blocks=count, files=tuple(self._files_by_factor[copies, striped])
                )
                for (copies, striped), count in sorted(by_factor.items())
            ),
        )
