"""Copies that no count of the NameNode tells of: of blocks being written, and of files that only a snapshot has.

A DataNode with the only copy of an open file was let go, and the writer died with it.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.hdfs.client.blocks import Scanned, block_state, blocks_under
from bdops.components.hdfs.client.connect import saved_blocks
from bdops.components.hdfs.client.namenode import FileEntry
from bdops.components.hdfs.collect.namespace_walk import survey
from bdops.components.hdfs.gates.stop import gate_facts
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.state import BlockState, BlockSurvey
from bdops.components.hdfs.views import lists
from bdops.core.gate import GateResult, evaluate
from tests.support.answers import check_of
from tests.unit.components.hdfs.test_states import state_of

RACKS = {"10.0.1.1": "/r1", "10.0.2.1": "/r1", "10.0.3.1": "/r2", "10.0.4.1": "/r2"}


def block(number: int, hosts: tuple[str, ...]) -> pb.LocatedBlockProto:
    found = pb.LocatedBlockProto(corrupt=False, offset=0)
    found.b.poolId, found.b.blockId, found.b.generationStamp, found.b.numBytes = "BP", number, 1, 10
    for host in hosts:
        node = found.locs.add(location=RACKS[host])
        node.id.ipAddr, node.id.xferPort = host, 9866
    return found


def open_file(replication: int, *hosts: str) -> FileEntry:
    """A file with one whole block on two racks, and one that is being written on these hosts."""
    whole, last = block(1, ("10.0.1.1", "10.0.3.1")), block(2, hosts)
    located = pb.LocatedBlocksProto(
        fileLength=10, blocks=[whole], underConstruction=True, lastBlock=last, isLastBlockComplete=False
    )
    return FileEntry(name="log", kind="file", length_bytes=10, replication=replication, located=located)


class Folder:
    """A NameNode with one folder."""

    def __init__(self, *entries: FileEntry) -> None:
        self.entries = entries

    def listing(self, _: str, *, with_blocks: bool) -> object:
        return iter(self.entries)


def surveyed(*entries: FileEntry) -> BlockSurvey:
    scanned = Scanned()
    found = blocks_under(Folder(*entries), "/", scanned)  # type: ignore[arg-type]
    return survey(found, scanned, named_blocks=10, files_limit=100, until=float("inf"))


def judged(found: BlockSurvey, tmp_path: Path, *hosts: str) -> GateResult:
    state = replace(state_of({}, tmp_path), survey=found)
    return evaluate(gate_facts(state), [f"prod/hdfs/{host}/datanode" for host in hosts])


@pytest.mark.parametrize(
    ("replication", "where", "stop", "rules"),
    [
        (1, ("10.0.3.1",), ("node3",), ["HDFS_SINGLE_COPY"]),
        (3, ("10.0.3.1",), ("node3",), ["HDFS_BLOCK"]),  # its writer has lost the other two
        (3, ("10.0.3.1",), ("node4",), []),
        (2, ("10.0.3.1", "10.0.4.1"), ("node3",), []),
        (2, ("10.0.3.1", "10.0.4.1"), ("node3", "node4"), ["HDFS_BLOCK"]),  # both on one rack
        (2, ("10.0.1.1", "10.0.3.1"), ("node3", "node4"), []),
    ],
)
def test_the_last_copy_of_a_block_that_is_being_written_stays(
    replication: int, where: tuple[str, ...], stop: tuple[str, ...], rules: list[str], tmp_path: Path
) -> None:
    answer = judged(surveyed(open_file(replication, *where)), tmp_path, *stop)
    assert sorted({r.rule for r in answer.reasons}) == rules
    if rules:
        assert "/log" in answer.reasons[0].objects[0]
        assert "written" in f"{answer.reasons[0].harm} {answer.reasons[0].objects}"


def test_a_block_that_is_being_written_is_not_called_under_replicated() -> None:
    """The NameNode does not count it either."""
    file = open_file(3, "10.0.3.1")
    assert file.located is not None
    found = replace(block_state("/log", 3, file.located, file.located.lastBlock), being_written=True)
    assert (found.under_replicated, found.missing) == (False, False)


def test_snapshots_that_could_not_be_looked_at_are_named(tmp_path: Path) -> None:
    scanned = Scanned(files=3, unseen=["snapshots of /data: no permission"])
    found = survey(iter([]), scanned, named_blocks=10, files_limit=100, until=float("inf"))
    answer = judged(found, tmp_path, "node3")
    assert (answer.verdict.value, answer.reasons[0].rule) == ("unknown", "HDFS_SURVEY")
    assert "snapshots of /data: no permission" in answer.reasons[0].harm


def test_blocks_of_files_in_snapshots_count_as_any_other(tmp_path: Path) -> None:
    path = "/data/.snapshot/y2025/only"
    only = BlockState(file=path, block="blk_1_1", length_bytes=1, wanted=1, live=1, locations=("10.0.3.1:9866",))
    found = survey(iter([only]), Scanned(), named_blocks=10, files_limit=100, until=float("inf"))
    answer = judged(found, tmp_path, "node3")
    assert [(r.rule, r.objects) for r in answer.reasons] == [("HDFS_SINGLE_COPY", (path,))]


def test_a_missing_block_that_only_a_snapshot_has_is_listed_and_has_its_cause(tmp_path: Path) -> None:
    path = "/data/.snapshot/y2025/only"
    lost = {"file": path, "block": "blk_1_1", "length_bytes": 1, "wanted": 1, "live": 0}
    told = {"replicated_blocks.missing": 1, "corrupt_files.paths": [path], "degraded_blocks.blocks": [lost]}
    state = state_of({**told, "datanodes.3.live": False}, tmp_path)
    only = lists.BlockFilter(under_replicated=False, missing=True, corrupt=False)
    rows = lists.blocks(saved_blocks(state, "/data"), only).tables[0].rows
    assert [(r["file"], r["state"]) for r in rows] == [(path, "missing")]
    found = check_of(state, "HDFS_MISSING_BLOCKS").objects
    assert [(f.object, f.blames) for f in found] == [(path, ("prod/hdfs/node4/datanode",))]
