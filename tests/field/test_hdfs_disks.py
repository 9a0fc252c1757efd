"""Disks, units and copies that are counted wrong, and DataNodes that leave, as operators described them in public."""

from __future__ import annotations

from dataclasses import replace

from bdops.checks.model import Severity
from bdops.components.hdfs.client.blocks import block_state
from bdops.components.hdfs.facts.volumes import on_one_disk
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.state import BlockState, HdfsState, Leaving, VolumeState
from bdops.core.gate import Permission
from tests.field.test_reports_hdfs_datanodes import TB, WHOLE, at, can_stop, cluster, with_block, with_datanode
from tests.support.answers import check_of


def hint(state: HdfsState, code: str) -> str:
    return check_of(state, code).hint or ""


def folders(count: int, used: int, remaining: int) -> tuple[VolumeState, ...]:
    """Of 40 TB each."""
    one = VolumeState(uuid="", kind="DISK", capacity_bytes=40 * TB, used_bytes=used, remaining_bytes=remaining)
    return tuple(replace(one, uuid=f"v{n}", remaining_bytes=remaining - n * 4096) for n in range(count))


def with_folders(volumes: tuple[VolumeState, ...]) -> HdfsState:
    """24 DataNodes of 40 TB, three quarters full, one of them with these."""
    state = cluster(24)
    usual = (
        replace(d, capacity_bytes=40 * TB, used_bytes=30 * TB, remaining_bytes=10 * TB) for d in state.datanodes or ()
    )
    return with_datanode(
        replace(state, datanodes=tuple(usual)),
        1,
        volumes=volumes,
        capacity_bytes=sum(v.capacity_bytes for v in volumes),
        used_bytes=sum(v.used_bytes for v in volumes),
        remaining_bytes=sum(v.remaining_bytes for v in volumes),
    )


class TestOneDiskCountedTwelveTimes:
    """Twelve folders on one array of 40 TB. HDFS saw 480 TB, nearly empty, and the balancer filled it to the last byte.

    https://github.com/mattshma/bigdata/issues/4
    """

    state = with_folders(folders(12, 3 * TB, 4 * TB))

    def test_it_is_found(self) -> None:
        found = check_of(self.state, "HDFS_VOLUME_FAILED")
        assert (found.severity, found.objects[0].object) == (Severity.WARNING, "batch/hdfs/dn-1/datanode")
        assert "12 data folders are on one disk" in found.objects[0].detail

    def test_nobody_is_told_to_run_the_balancer(self) -> None:
        assert check_of(self.state, "HDFS_SKEW").severity is Severity.OK
        full = with_folders(folders(12, int(3.3 * TB), TB // 2))
        assert hint(full, "HDFS_DATANODE_FULL").startswith("see HDFS_VOLUME_FAILED first")

    def test_its_room_counts_once(self) -> None:
        assert "240.0 TiB" not in check_of(self.state, "HDFS_CAPACITY").summary
        assert "960.0 TiB" in check_of(self.state, "HDFS_CAPACITY").summary

    def test_disks_of_one_make_are_not_one(self) -> None:
        for used in (0, 12 * TB):
            state = with_folders(folders(12, used, 40 * TB - used))
            assert check_of(state, "HDFS_VOLUME_FAILED").severity is Severity.OK

    def test_new_disks_with_room_for_root(self) -> None:
        """ext4 keeps 5% of each: that is not what the other disks have, be they two or twenty."""
        datanode = (self.state.datanodes or ())[0]
        for count in (2, 12, 20):
            for used in range(TB // 25, 38 * TB, TB // 25):
                volumes = folders(count, used, 38 * TB - used)
                assert not on_one_disk(replace(datanode, volumes=volumes)), (count, used)


def test_a_unit_that_is_there_twice_makes_up_for_no_other() -> None:
    """RS-3-2: the unit of a busy DataNode was made again, in place of the one that was missing.

    https://github.com/apache/hadoop/pull/4252
    """
    block = pb.LocatedBlockProto(corrupt=False, offset=0, blockIndices=bytes([0, 2, 3, 4, 0]))
    block.b.numBytes = 6 << 20
    for number in range(5):
        node = block.locs.add(adminState=1 if number == 0 else 0)  # type: ignore[arg-type]
        node.id.ipAddr, node.id.xferPort = f"10.0.3.{number + 1}", 9866
    blocks = pb.LocatedBlocksProto(fileLength=6 << 20, underConstruction=False, isLastBlockComplete=True)
    blocks.ecPolicy.id = 2
    found = block_state("/ec/f", 1, blocks, block)
    assert (found.wanted, found.live, found.leaving, found.under_replicated) == (5, 4, 0, True)
    assert set(found.locations) == set(at(2, 3, 4, 5))


def test_room_that_is_kept_for_nobody() -> None:
    """Too much was reserved on a small disk. One check said to reserve more, and another one less.

    https://github.com/randerzander/docker-hdp/issues/3
    """
    state = with_datanode(cluster(1), 1, capacity_bytes=5 * TB, used_bytes=TB // 4, remaining_bytes=TB // 20)
    assert "lower dfs.datanode.du.reserved" in hint(state, "HDFS_NON_DFS_USE")
    assert "Raise" not in hint(state, "HDFS_DATANODE_FULL")
    assert "HDFS_NON_DFS_USE" in hint(state, "HDFS_DATANODE_FULL")


def test_copies_that_count_as_corrupt_are_looked_at_where_they_are() -> None:
    """The third copy was never reported, the two others under an old stamp. All DataNodes ran, and were to be started.

    https://github.com/apache/hadoop/pull/5398
    """
    counts = replace(WHOLE, low_redundancy=1, missing=1, corrupt=1)

    def of(wanted: int, *numbers: int) -> str:
        where = at(*numbers)
        block = BlockState(
            file="/f", block="b", length_bytes=1, wanted=wanted, live=0, corrupt=True, locations=where, corrupt_on=where
        )
        return hint(with_block(cluster(5, replicated_blocks=counts), block), "HDFS_MISSING_BLOCKS")

    assert "-triggerBlockReport" in of(3, 2, 3)
    assert of(1, 2).startswith("its only copy is there, and counts as corrupt")


def test_a_datanode_that_cannot_leave_though_all_is_there() -> None:
    """After a failover its blocks lacked copies to the new NameNode alone, and none was made, for ever.

    https://github.com/apache/hadoop/pull/8295
    """
    left = Leaving(low_redundancy=2, only_copies=0, open_files=0, for_s=90000)
    state = with_datanode(cluster(6), 2, admin_state="decommissioning", leaving=left)
    assert "-metasave" in hint(state, "HDFS_DATANODE_LEAVING")
    assert can_stop(state, "dn-2").verdict is Permission.REFUSE


def test_a_rack_in_maintenance_is_switched_off_together() -> None:
    """That is what it is for: each block has a copy elsewhere. One held up the next.

    https://blog.cloudera.com/hdfs-maintenance-state/
    """
    state = cluster(9, racks=3)
    for number in (3, 6, 9):
        state = with_datanode(state, number, admin_state="in_maintenance")
    assert can_stop(state, "dn-3", "dn-6", "dn-9").verdict is Permission.OK
    assert can_stop(state, "dn-1").verdict is Permission.REFUSE


def test_copies_on_datanodes_in_maintenance_alone() -> None:
    """With dfs.namenode.maintenance.replication.min 0, or when the DataNode with the other copy has died.

    The NameNode then names no place at all (BlockManager.createLocatedBlock), and counts no block as missing.
    """
    state = cluster(9, racks=3)
    for number in (3, 6, 9):
        state = with_datanode(state, number, admin_state="in_maintenance")
    only_there = BlockState(file="/f", block="b", length_bytes=1, wanted=3, live=0)
    for counts in (WHOLE, replace(WHOLE, low_redundancy=1, highest_priority=1)):
        found = can_stop(with_block(replace(state, replicated_blocks=counts), only_there), "dn-3", "dn-6", "dn-9")
        assert (found.verdict, found.reasons[0].objects) == (Permission.REFUSE, ("/f",))
        told = check_of(with_block(replace(state, replicated_blocks=counts), only_there), "HDFS_MISSING_BLOCKS")
        assert (told.severity, told.objects[0].object) == (Severity.CRITICAL, "/f")
        assert "out of maintenance" in (told.hint or "")


def test_datanodes_that_leave_are_not_why_blocks_are_missing() -> None:
    """Five of eight left, for a week, and a few blocks had been lost long before. All ran, and were to be brought back.

    https://github.com/apache/hadoop/pull/6924
    """
    state = cluster(8, replicated_blocks=replace(WHOLE, missing=40, low_redundancy=30000))
    for number in range(1, 6):
        state = with_datanode(state, number, admin_state="decommissioning")
    assert hint(state, "HDFS_MISSING_BLOCKS").startswith("no DataNode is away")
    off = with_datanode(state, 1, admin_state="in_maintenance", live=False)
    assert hint(off, "HDFS_MISSING_BLOCKS").startswith("bring back the DataNodes")
