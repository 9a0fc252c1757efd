"""Whether the data of a DataNode fits on the remaining ones."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.hdfs.operations.decommission.feasibility import diagnose_space
from bdops.components.hdfs.state import HdfsState, SingleCopies
from tests.support.hdfs.states import addresses, cluster_with_volumes, volume, with_datanode


def of_sizes(*nodes: tuple[int, int]) -> HdfsState:
    """Return a cluster with these used and total gigabytes per DataNode, and three replicas of every block."""
    state = cluster_with_volumes(*([volume(*node)] for node in nodes))
    assert state.survey
    return replace(state, survey=replace(state.survey, lowest_copies=3))


def cause(state: HdfsState, number: int) -> str | None:
    advice = diagnose_space(state, addresses(number), 3)
    return advice.id if advice else None


ONE_LARGE = ((80, 100), (80, 100), (120, 1000), (80, 100))


@pytest.mark.parametrize(
    ("sizes", "expected"),
    [
        (((7, 100), (11, 100), (13, 100), (12, 100)), None),
        (((85, 100), (85, 100), (85, 100), (5, 1000), (70, 100)), None),
        (((80, 100),) * 4, "hdfs.leaving.no_space"),
        (ONE_LARGE, "hdfs.leaving.no_space_on_other_datanodes"),
    ],
)
def test_the_last_datanode_leaves(sizes: tuple[tuple[int, int], ...], expected: str | None) -> None:
    assert cause(of_sizes(*sizes), len(sizes)) == expected


@pytest.mark.parametrize(("blocks", "fits"), [(90_000, True), (5, False)])
def test_single_replicas_may_all_go_to_the_large_datanode(blocks: int, fits: bool) -> None:
    state = of_sizes(*ONE_LARGE)
    assert state.survey
    single = (SingleCopies(address=addresses(4)[0], blocks=blocks, files=("/scratch",)),)
    assert (cause(replace(state, survey=replace(state.survey, single=single)), 4) is None) is fits


def test_space_on_one_rack_takes_no_replicas_that_need_another_rack() -> None:
    state = of_sizes(*[(80, 1000)] * 4, (80, 100), (80, 100))
    assert cause(state, 6) is None
    for number in (5, 6):
        state = with_datanode(state, number, rack="/old")
    assert (cause(state, 6), cause(state, 1)) == ("hdfs.leaving.no_space_on_other_racks", None)


def test_archived_data_does_not_fall_back_to_disks() -> None:
    state = cluster_with_volumes(*[[volume(10)]] * 3, [volume(50, kind="ARCHIVE")])
    assert cause(state, 4) == "hdfs.leaving.no_space_of_type"
