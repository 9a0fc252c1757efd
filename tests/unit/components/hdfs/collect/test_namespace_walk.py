"""The namespace walk: single replicas, the lowest redundancy, and its limits."""

from __future__ import annotations

from collections.abc import Iterator

from hypothesis import given
from hypothesis import strategies as st

from bdops.components.hdfs.client.blocks import Scanned
from bdops.components.hdfs.collect.namespace_walk import NAMED_FILES, survey
from bdops.components.hdfs.state import BlockState, BlockSurvey

NEVER = float("inf")


def block(file: str, wanted: int, live: int, *, needed: int = 1, striped: bool = False) -> BlockState:
    return BlockState(
        file=file,
        block=f"blk_{file}",
        length_bytes=1,
        wanted=wanted,
        live=live,
        needed=needed,
        striped=striped,
        locations=tuple(f"10.0.0.{n}:9866" for n in range(live)),
    )


def files_of(blocks: list[BlockState], scanned: Scanned) -> Iterator[BlockState]:
    for block in blocks:
        scanned.files += 1
        yield block


def surveyed(blocks: list[BlockState], *, named: int = 10, files: int = 1000, until: float = NEVER) -> BlockSurvey:
    scanned = Scanned()
    return survey(files_of(blocks, scanned), scanned, named_blocks=named, files_limit=files, until=until)


def test_single_replicas_are_counted_by_datanode_and_named_up_to_a_limit() -> None:
    result = surveyed([block(f"/f{n}", 1, 1) for n in range(NAMED_FILES + 50)])
    (single,) = result.single
    assert (single.address, single.blocks, len(single.files)) == ("10.0.0.0:9866", NAMED_FILES + 50, NAMED_FILES)


def test_the_lowest_replication_and_parity_are_found() -> None:
    result = surveyed(
        [block("/a", 3, 3), block("/b", 2, 2), block("/c", 1, 1), block("/e", 9, 9, needed=6, striped=True)]
    )
    assert (result.lowest_copies, result.lowest_parity) == (2, 3)


def test_a_truncated_list_of_degraded_blocks_is_marked_incomplete() -> None:
    result = surveyed([block(f"/f{n}", 3, 2) for n in range(5)], named=3)
    assert (len(result.degraded), result.degraded_complete, result.complete) == (3, False, True)


def test_missing_blocks_take_priority_over_under_replicated_ones() -> None:
    result = surveyed([*(block(f"/{n}", 3, 2) for n in range(5)), block("/gone", 3, 0)], named=3)
    assert "/gone" in {b.file for b in result.degraded}


def test_a_walk_that_reaches_a_limit_is_incomplete() -> None:
    blocks = [block(f"/f{n}", 3, 3) for n in range(100)]
    result = surveyed(blocks, files=10)
    assert (result.scanned_files, result.complete) == (10, False)
    late = surveyed(blocks, until=0.0)
    assert (late.scanned_files, late.complete) == (1, False)


@given(st.lists(st.tuples(st.integers(1, 4), st.integers(0, 4)), max_size=30))
def test_every_block_is_counted_where_it_belongs(replicas: list[tuple[int, int]]) -> None:
    blocks = [block(f"/f{n}", wanted, min(wanted, live)) for n, (wanted, live) in enumerate(replicas)]
    result = surveyed(blocks, named=100)
    assert len(result.degraded) == sum(1 for wanted, live in replicas if live < wanted)
    singles = sum(s.blocks for s in result.single)
    assert singles == sum(1 for wanted, live in replicas if wanted == 1 and live >= 1)
