"""Detection of data directories that share one disk."""

from __future__ import annotations

from bdops.components.hdfs.facts.volumes import shared_disk_groups
from bdops.components.hdfs.state import VolumeState
from tests.support.hdfs.states import cluster_with_volumes, volume


def group_sizes(volumes: list[VolumeState]) -> list[int]:
    (datanode,) = cluster_with_volumes(volumes).datanodes or ()
    return [len(group) for group in shared_disk_groups(datanode)]


def test_directories_that_see_each_other_as_non_dfs_use_share_a_disk() -> None:
    assert group_sizes([volume(3000, 40_000, other_gb=33_000)] * 12) == [12]


def test_equally_filled_disks_with_reserved_space_are_separate() -> None:
    for count in (2, 12, 20):
        for used_gb in range(0, 38_000, 400):
            assert group_sizes([volume(used_gb, 40_000, other_gb=2000)] * count) == [], (count, used_gb)
