"""The state of replicated and erasure-coded blocks, and the paging of a namespace walk."""

from __future__ import annotations

import time
from collections.abc import Iterator
from dataclasses import replace
from itertools import count
from types import SimpleNamespace
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bdops.components.hdfs.client.blocks import (
    BUILT_IN_POLICIES,
    EcPolicy,
    block_state,
    blocks_being_written,
    striped_width,
    walk,
)
from bdops.components.hdfs.client.namenode import FileEntry
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.transport.hadoop.rpc import RemoteError

MIB = 1 << 20


def located(states: list[int], *, corrupt: bool = False, policy_id: int | None = None, size: int = 10) -> tuple:  # type: ignore[type-arg]
    block = pb.LocatedBlockProto(corrupt=corrupt, offset=0)
    block.b.poolId, block.b.blockId, block.b.generationStamp, block.b.numBytes = "BP", (1 << 64) - 16, 7, size
    for number, admin in enumerate(states):
        node = block.locs.add(adminState=admin)  # type: ignore[arg-type]
        node.id.ipAddr, node.id.xferPort = f"10.0.0.{number}", 9866
    blocks = pb.LocatedBlocksProto(fileLength=size, underConstruction=False, isLastBlockComplete=True)
    if policy_id is not None:
        blocks.ecPolicy.id = policy_id
    return blocks, block


@pytest.mark.parametrize(
    ("states", "corrupt", "word"),
    [
        ([0, 0, 0], False, (3, 0, False, False)),
        ([0, 0], False, (2, 0, True, False)),
        ([0, 0, 1], False, (2, 1, True, False)),  # one is being decommissioned
        ([2], False, (0, 1, True, False)),  # the last copy is on one that leaves: not missing
        ([], False, (0, 0, True, True)),
        ([0], True, (0, 0, True, True)),  # the location that is given is that of a corrupt copy
    ],
)
def test_a_replicated_block(states: list[int], corrupt: bool, word: tuple[int, int, bool, bool]) -> None:
    blocks, block = located(states, corrupt=corrupt)
    b = block_state("/f", 3, blocks, block)
    assert (b.live, b.leaving, b.under_replicated, b.missing) == word
    assert b.block == "blk_-16_7"


@pytest.mark.parametrize(
    ("states", "size", "wanted", "missing"),
    [
        ([0] * 9, 6 * MIB, 9, False),
        ([0] * 6, 6 * MIB, 9, False),  # three may go
        ([0] * 5, 6 * MIB, 9, True),
        ([0] * 4, MIB, 4, False),  # one cell of data, three of parity
        ([0] * 1, MIB, 4, False),
    ],
)
def test_an_erasure_coded_group_of_rs_6_3(states: list[int], size: int, wanted: int, missing: bool) -> None:
    blocks, block = located(states, policy_id=1, size=size)
    b = block_state("/f", 1, blocks, block)
    assert (b.striped, b.wanted, b.missing) == (True, wanted, missing)


def test_a_custom_policy_is_read_from_the_response() -> None:
    blocks, block = located([0] * 4, policy_id=64, size=10 * MIB)
    blocks.ecPolicy.cellSize = 4 * MIB
    blocks.ecPolicy.schema.codecName, blocks.ecPolicy.schema.dataUnits, blocks.ecPolicy.schema.parityUnits = "rs", 4, 1
    assert block_state("/f", 1, blocks, block).wanted == 4  # three cells of data, one of parity


@given(st.integers(1, 10**9), st.sampled_from(sorted(BUILT_IN_POLICIES)))
def test_a_group_is_never_narrower_than_parity_and_one_nor_wider_than_its_policy(length: int, policy_id: int) -> None:
    policy: EcPolicy = BUILT_IN_POLICIES[policy_id]
    width = striped_width(length, policy)
    assert policy.parity_units < width <= policy.data_units + policy.parity_units


def entry(name: str, kind: str) -> FileEntry:
    return FileEntry(name=name, kind=kind, length_bytes=0, replication=1)  # type: ignore[arg-type]


TREE = st.recursive(st.none(), lambda t: st.dictionaries(st.text("abc", min_size=1, max_size=3), t, max_size=4))


@given(st.dictionaries(st.text("abc", min_size=1, max_size=3), TREE, max_size=4))
def test_a_walk_finds_every_file_once_by_its_full_path(tree: dict[str, object]) -> None:
    def place(path: str) -> dict[str, object]:
        node: object = tree
        for part in path.split("/"):
            if part:
                assert isinstance(node, dict)
                node = node[part]
        assert isinstance(node, dict)
        return node

    def listing(path: str) -> Iterator[FileEntry]:
        for name, node in place(path).items():
            yield entry(name, "dir" if isinstance(node, dict) else "file")

    def files(node: dict[str, object], prefix: str) -> set[str]:
        walked: set[str] = set()
        for name, below in node.items():
            walked |= files(below, f"{prefix}/{name}") if isinstance(below, dict) else {f"{prefix}/{name}"}
        return walked

    paths = [path for path, _ in walk(listing, "/")]
    assert len(paths) == len(set(paths))
    assert set(paths) == files(tree, "")


def test_a_walk_of_one_file_returns_its_path() -> None:
    assert [p for p, _ in walk(lambda _: iter([entry("", "file")]), "/data/x")] == ["/data/x"]


def test_a_walk_asks_for_no_page_before_it_is_needed() -> None:
    asked = 0

    def listing(_: str) -> Iterator[FileEntry]:
        nonlocal asked
        while True:
            asked += 1
            yield entry(f"f{asked}", "file")

    walked = walk(listing, "/")
    assert [next(walked)[0] for _ in range(3)] == ["/f1", "/f2", "/f3"]
    assert asked == 3


def test_the_walk_of_an_old_namenode_has_a_deadline() -> None:
    """Hadoop 2.8 cannot list open files, and a decommission repeats this safety check."""

    def unknown() -> Any:
        raise RemoteError("org.apache.hadoop.ipc.RpcNoSuchMethodException", "Unknown method listOpenFiles", where="nn")

    blocks, block = located([0])
    blocks.blocks.append(block)
    endless = (replace(entry(str(n), "file"), located=blocks) for n in count())
    namenode: Any = SimpleNamespace(open_file_entries=unknown, listing=lambda path, **_: endless)
    with pytest.raises(TimeoutError):
        list(blocks_being_written(namenode, time.monotonic() - 1))


def test_a_duplicate_unit_does_not_replace_a_missing_one() -> None:
    block = pb.LocatedBlockProto(corrupt=False, offset=0, blockIndices=bytes([0, 2, 3, 4, 0]))
    block.b.numBytes = 6 << 20
    for number in range(1, 6):
        node = block.locs.add(adminState="DECOMMISSION_INPROGRESS" if number == 1 else "NORMAL")
        node.id.ipAddr, node.id.xferPort = f"10.0.{number}.1", 9866
    blocks = pb.LocatedBlocksProto(fileLength=6 << 20, underConstruction=False, isLastBlockComplete=True)
    blocks.ecPolicy.id = 2  # RS-3-2
    group = block_state("/ec/file", 1, blocks, block)
    assert (group.wanted, group.live, group.leaving, group.under_replicated) == (5, 4, 0, True)
