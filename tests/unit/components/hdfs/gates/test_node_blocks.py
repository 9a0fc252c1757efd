"""The safety check on the block lists of single DataNodes, compared with an independent model."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from bdops.components.hdfs.client.fsck import BlockOwner
from bdops.components.hdfs.collect.node_survey import require_listable
from bdops.components.hdfs.gates import node_blocks
from bdops.components.hdfs.gates.node_blocks import NodeBlocks, covers_all_volumes
from bdops.components.hdfs.gates.stop import gate_facts
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.state import BlockState, HdfsState
from bdops.core.gate import Permission, evaluate
from bdops.errors import StateUnknown
from tests.support.hdfs import model
from tests.support.hdfs.states import state_of
from tests.support.sampling import examples

NODE1 = "prod/hdfs/node1/datanode"
ONE_SHORT = {"replicated_blocks.low_redundancy": 1, "replicated_blocks.highest_priority": 1}


def listed(number: int, *holders: int, data_units: int = 0, volume: str = "") -> pb.BlockWithLocationsProto:
    block = pb.BlockWithLocationsProto(datanodeUuids=[f"dn-{n}" for n in holders], storageUuids=[volume])
    block.block.blockId, block.block.genStamp, block.block.numBytes = number, 1, 1000
    if data_units:
        block.indices, block.dataBlockNum, block.cellSize = bytes(range(len(holders))), data_units, 10
    return block


def surveyed(
    state: HdfsState,
    uuids: Collection[str],
    blocks: Sequence[pb.BlockWithLocationsProto],
    replicas: Mapping[int, int] | None,
    *,
    corrupt: Mapping[int, Collection[str]] | None = None,
    open_blocks: Sequence[BlockState] = (),
) -> HdfsState:
    summary = NodeBlocks(state, open_blocks, corrupt or {})
    for datanode in state.datanodes or ():
        if datanode.uuid in uuids:
            summary.add(datanode, [b for b in blocks if datanode.uuid in b.datanodeUuids])
    owners = replicas and {n: BlockOwner(f"/f{n}", replicas[n]) for n in summary.lookups(1000)}
    return replace(state, survey=summary.survey(owners, named_blocks=1000))


def rules(state: HdfsState, *accepted: str) -> dict[str, tuple[str, ...]]:
    return {r.rule: r.objects for r in evaluate(gate_facts(state), [NODE1], accepted).reasons}


@settings(max_examples=examples(300), deadline=None, suppress_health_check=[HealthCheck.too_slow])
@given(world=model.worlds(), data=st.data())
def test_a_stop_that_passes_loses_no_block(world: model.World, data: st.DataObject) -> None:
    numbers = data.draw(st.sets(st.sampled_from(range(len(world.racks))), min_size=1, max_size=3))
    walked = model.state_of(replace(world, survey_complete=True, all_named=True))
    datanodes = tuple(replace(d, uuid=f"dn-{n}") for n, d in enumerate(walked.datanodes or ()))
    blocks = [
        listed(n, *model.counted(world, b), data_units=b.needed if b.striped else 0)
        for n, b in enumerate(world.blocks)
        if not b.striped or len(b.holders) <= b.wanted
    ]
    world = replace(world, blocks=tuple(b for b in world.blocks if not b.striped or len(b.holders) <= b.wanted))
    wanted = {block.block.blockId: b.wanted for block, b in zip(blocks, world.blocks, strict=True)}
    state = surveyed(replace(walked, datanodes=datanodes), {f"dn-{n}" for n in numbers}, blocks, wanted)
    stopping, facts = {world.datanode(n) for n in numbers}, gate_facts(state)
    if evaluate(facts, stopping, ["HDFS_SILENT", "HDFS_MISSING"]).verdict is Permission.OK:
        assert model.harm(world, stopping, single_too=True) == []
    if evaluate(facts, stopping, ["HDFS_SILENT", "HDFS_MISSING", "HDFS_SINGLE_COPY"]).verdict is Permission.OK:
        assert model.harm(world, stopping, single_too=False) == []


def test_a_datanode_with_healthy_blocks_may_stop_and_an_unexamined_one_may_not(tmp_path: Path) -> None:
    state = surveyed(state_of({}, tmp_path), {"dn-1"}, [listed(1, 1, 2, 3), listed(2, 1, 4)], {})
    other = ["prod/hdfs/node2/datanode"]
    assert rules(state) == {}
    assert evaluate(gate_facts(state), other, ["HDFS_SURVEY"]).verdict is Permission.UNKNOWN
    assert evaluate(gate_facts(state, {}), other).verdict is Permission.WAIT


def test_single_replicas_are_all_counted_and_the_first_are_named(tmp_path: Path) -> None:
    state = surveyed(state_of({}, tmp_path), {"dn-1"}, [listed(n, 1) for n in range(500)], dict.fromkeys(range(500), 1))
    assert state.survey
    assert [(s.blocks, len(s.files)) for s in state.survey.single] == [(500, 100)]
    assert rules(state, "HDFS_SINGLE_COPY") == {}


def test_a_last_replica_among_many_single_ones_cannot_be_accepted(tmp_path: Path) -> None:
    replicas = dict.fromkeys(range(500), 1) | {499: 3}
    state = surveyed(state_of(ONE_SHORT, tmp_path), {"dn-1"}, [listed(n, 1) for n in range(500)], replicas)
    assert rules(state, "HDFS_SINGLE_COPY") == {"HDFS_BLOCK": ("/f499 blk_499_1",)}


@pytest.mark.parametrize("replicas", [None, dict.fromkeys(range(500), 1)], ids=["lookup fails", "too many"])
def test_single_replicas_that_are_not_looked_up_are_unknown(
    replicas: Mapping[int, int] | None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(node_blocks, "CLASSIFIED_BLOCKS", 200)
    state = surveyed(state_of(ONE_SHORT, tmp_path), {"dn-1"}, [listed(n, 1) for n in range(500)], replicas)
    assert "HDFS_SURVEY" in rules(state, "HDFS_SINGLE_COPY")


def test_corrupt_replicas_do_not_count(tmp_path: Path) -> None:
    state = state_of(ONE_SHORT | {"replicated_blocks.corrupt": 1}, tmp_path)
    corrupt = {2: {"10.0.2.1:9866", "10.0.3.1:9866"}}
    state = surveyed(state, {"dn-1"}, [listed(1, 1, 2, 3), listed(2, 1, 2, 3)], {2: 3}, corrupt=corrupt)
    assert rules(state, "HDFS_CORRUPT") == {"HDFS_BLOCK": ("/f2 blk_2_1",)}


def test_a_replica_in_maintenance_does_not_count(tmp_path: Path) -> None:
    state = state_of({"datanodes.2.admin_state": "in_maintenance"}, tmp_path)
    state = surveyed(state, {"dn-1"}, [listed(1, 1, 3)], {1: 2})
    assert rules(state, "HDFS_DRAIN") == {"HDFS_BLOCK": ("/f1 blk_1_1",)}


def test_an_erasure_coded_unit_that_exists_twice_counts_once(tmp_path: Path) -> None:
    group = listed(1, 1, 2, 3, data_units=2)
    group.indices = bytes([0, 1, 1])
    state = state_of({"ec_groups.total": 1, "ec_groups.low_redundancy": 1}, tmp_path)
    assert rules(surveyed(state, {"dn-1"}, [group], {1: 3})) == {"HDFS_BLOCK": ("/f1 blk_1_1",)}


def test_a_block_of_an_open_file_counts_once(tmp_path: Path) -> None:
    block = BlockState(file="/log", block="blk_1_1", length_bytes=1, wanted=1, live=1, locations=("10.0.1.1:9866",))
    last = replace(block, block="blk_2_1", being_written=True)
    survey = surveyed(state_of({}, tmp_path), {"dn-1"}, [listed(1, 1)], {}, open_blocks=[block, last]).survey
    assert survey
    assert [(s.blocks, s.being_written, s.files) for s in survey.single] == [(2, 1, ("/log",))]


@pytest.mark.parametrize(
    ("volumes", "counted", "omitted", "covered"),
    [
        (["DS-1a", "DS-1a", "DS-1b"], 4, 0, True),
        (["DS-1a", "DS-1a"], 2, 0, True),
        (["DS-1a", "DS-1a"], 3, 1, True),
        (["DS-1a", "DS-1a"], 3, 0, False),
        ([], 3, 0, False),
    ],
)
def test_a_skipped_volume_is_detected(
    volumes: list[str], counted: int, omitted: int, covered: bool, tmp_path: Path
) -> None:
    datanodes = state_of({"datanodes.0.blocks": counted}, tmp_path).datanodes
    assert datanodes
    blocks = [listed(n, 1, volume=volume) for n, volume in enumerate(volumes)]
    assert covers_all_volumes(blocks, datanodes[0], omitted=omitted) is covered


@pytest.mark.parametrize(
    ("changes", "blocks", "why"),
    [
        ({"namenodes.0.version": "2.10.2"}, 10, "3.1 or later"),
        ({"namenodes.0.version": "3.0.0-cdh6.3.2"}, 10, "3.1 or later"),
        ({"namenodes.0.heap_max_bytes": 1 << 30}, 1_000_000, "free heap"),
        ({}, 5_000_000, "one response"),
    ],
)
def test_a_list_that_would_be_partial_or_harmful_is_not_requested(
    changes: dict[str, object], blocks: int, why: str, tmp_path: Path
) -> None:
    state = state_of(changes, tmp_path)
    assert state.namenodes
    with pytest.raises(StateUnknown, match=why):
        require_listable(state.namenodes[0], state, blocks)
