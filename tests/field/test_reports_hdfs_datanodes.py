"""DataNodes and blocks as operators described them in public; what a report leaves out is healthy."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from bdops.checks.model import Severity
from bdops.components.hdfs.collect.collector import read_exactly
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.gates.stop import gate_facts
from bdops.components.hdfs.operations.progress import baseline, datanode_is_whole
from bdops.components.hdfs.operations.restart import consequences
from bdops.components.hdfs.settings import Settings
from bdops.components.hdfs.state import (
    RUNS,
    BlockCounts,
    BlockState,
    BlockSurvey,
    CorruptFiles,
    DataNodeProbe,
    DataNodeState,
    DegradedBlocks,
    ExpectedInstance,
    HdfsState,
    JournalStream,
    Leaving,
    Pending,
    SingleCopies,
    VolumeState,
)
from bdops.core.gate import GateResult, Permission, evaluate
from bdops.core.model import Deployment, Host, Instance
from bdops.snapshots.status import SnapshotStatus
from tests.field.test_reports import load
from tests.support.answers import check_of

TB = 1 << 40
WHOLE = BlockCounts(low_redundancy=0, missing=0, corrupt=0, highest_priority=0, badly_distributed=0, total=0)


def cluster(count: int, racks: int = 1, **fields: Any) -> HdfsState:
    """Two NameNodes, three JournalNodes and `count` DataNodes dn-1, dn-2 ..., one after the other on `racks`."""
    base: HdfsState = load("hdfs-ten-copies-on-six-datanodes")
    numbers = range(1, count + 1)
    names = {n: f"batch/hdfs/dn-{n}/datanode" for n in numbers}
    others = tuple(e for e in base.expected or () if e.role != "datanode")
    mine = tuple(
        ExpectedInstance(name=names[n], role="datanode", host=f"dn-{n}", address=f"10.0.3.{n}", port=9866)
        for n in numbers
    )
    state = replace(
        base,
        expected=(*others, *mine),
        namenodes=tuple(replace(n, live_datanodes=count, reported_datanodes=count) for n in base.namenodes or ()),
        datanodes=tuple(
            DataNodeState(
                hostname=f"dn-{n}", address=f"10.0.3.{n}", port=9866, live=True, uuid=f"u-{n}",
                rack=f"/r{n % racks + 1}" if racks > 1 else "/default-rack", contact_age_s=1.0,
                block_report_age_s=3000.0, capacity_bytes=10 * TB, used_bytes=4 * TB, remaining_bytes=6 * TB,
                blocks=90000,
            )
            for n in numbers
        ),
        datanode_probes=tuple(DataNodeProbe(instance=names[n], uptime_s=900000) for n in numbers),
        replicated_blocks=WHOLE,
        ec_groups=WHOLE,
        backups=(),
        images=SnapshotStatus(),
        pending=Pending(reconstruction=0, total_blocks=30000 * count),
        degraded_blocks=DegradedBlocks(blocks=(), scanned_files=0, complete=True),
        survey=BlockSurvey(scanned_files=900, complete=True, lowest_copies=3, on_one_rack=0),
    )  # fmt: skip
    return replace(state, **fields)


def with_datanode(state: HdfsState, number: int, **fields: Any) -> HdfsState:
    changed = (replace(d, **fields) if n == number else d for n, d in enumerate(state.datanodes or (), 1))
    return replace(state, datanodes=tuple(changed))


def with_block(state: HdfsState, *blocks: BlockState) -> HdfsState:
    assert state.survey
    return replace(
        state,
        degraded_blocks=DegradedBlocks(blocks=blocks, scanned_files=900, complete=True),
        survey=replace(state.survey, degraded=blocks),
    )


def at(*numbers: int) -> tuple[str, ...]:
    return tuple(f"10.0.3.{n}:9866" for n in numbers)


def can_stop(state: HdfsState, *datanodes: str, before: dict[str, Any] | None = None) -> GateResult:
    return evaluate(gate_facts(state, before), [f"batch/hdfs/{d}/datanode" for d in datanodes])


def test_a_corrupt_copy_stays_where_every_datanode_has_one() -> None:
    """Three DataNodes, three copies, one of them corrupt: it was to be replaced, and a restart waited for that.

    https://github.com/apache/hadoop/pull/7749
    """
    block = BlockState(file="/f", block="b", length_bytes=1, wanted=3, live=2, locations=at(1, 2), corrupt_on=at(3))
    counts = replace(WHOLE, low_redundancy=1, corrupt=1)
    state = with_block(cluster(3, replicated_blocks=counts), block)
    assert "add a DataNode, or write the files anew" in (check_of(state, "HDFS_CORRUPT_REPLICAS").hint or "")
    assert "not where every DataNode has a copy" in can_stop(state, "dn-1").reasons[0].harm
    assert "anew" not in (
        check_of(with_block(cluster(4, replicated_blocks=counts), block), "HDFS_CORRUPT_REPLICAS").hint or ""
    )


def test_blocks_are_not_lost_of_which_a_datanode_told_half() -> None:
    """The NameNode was restarted, and took one of twelve volumes of a DataNode: it stays in safe mode.

    The advice was to leave that, and to delete the files.
    https://github.com/apache/hadoop/pull/5855
    """
    state = with_datanode(cluster(8, racks=2), 7, blocks=7500)
    why = "The reported blocks 158000 needs additional 82000 blocks to reach the threshold 0.9990."
    starting = replace(state, namenodes=(replace((state.namenodes or ())[0], safe_mode=True, safe_mode_reason=why),))
    assert (check_of(starting, "HDFS_SAFE_MODE").hint or "").startswith("restart batch/hdfs/dn-7/datanode")
    counts = replace(WHOLE, low_redundancy=900, missing=900)
    after = replace(state, replicated_blocks=counts, corrupt_files=CorruptFiles(paths=("/a",)))
    found = check_of(after, "HDFS_MISSING_BLOCKS")
    assert found.objects[0].blames == ("batch/hdfs/dn-7/datanode",)
    assert "Delete no files before that" in (found.hint or "")


def volumes(*used: int, **kinds: int) -> tuple[VolumeState, ...]:
    """Volumes of a hundred bytes with so many used: DISK, and those of other storage types."""
    every = [("DISK", u) for u in used] + list(kinds.items())
    return tuple(
        VolumeState(
            uuid=f"DS-{n}", kind=kind, mount=f"/data{n}", capacity_bytes=100, used_bytes=u, remaining_bytes=100 - u
        )
        for n, (kind, u) in enumerate(every)
    )


def with_volumes(state: HdfsState, mine: tuple[VolumeState, ...]) -> HdfsState:
    sizes = ("capacity_bytes", "used_bytes", "remaining_bytes")
    sums: dict[str, Any] = {size: sum(getattr(v, size) for v in mine) for size in sizes}
    return replace(state, datanodes=tuple(replace(d, volumes=mine, **sums) for d in state.datanodes or ()))


def test_new_disks_beside_full_ones() -> None:
    """Three disks were added to three that were nearly full: weeks later jobs fail for want of room.

    https://hadoopsters.com/2017/05/11/dont-just-plug-that-disk-in/
    """
    found = check_of(with_volumes(cluster(3), volumes(99, 99, 99, 45, 45, 45)), "HDFS_DATANODE_FULL")
    assert (found.severity, len(found.objects)) == (Severity.CRITICAL, 9)
    assert found.objects[0].detail.startswith("volume /data0: 99% used")
    assert "`bdops hdfs rebalance` does not" in (found.hint or "")


def test_a_storage_type_that_is_full_while_others_have_room() -> None:
    """Writes to some directories fail: their policy wants SSD, and the SSDs are full. The disks are half empty.

    The advice was to run the balancers, which move nothing from one type to another.
    https://openillumi.com/en/en-hdfs-no-required-storage-type-error-solution
    """
    state = with_volumes(cluster(6, racks=2), volumes(25, 25, 25, 25, SSD=100))
    capacity = check_of(state, "HDFS_CAPACITY")
    assert (capacity.severity, capacity.objects[0].object) == (Severity.WARNING, "storage type SSD")
    assert "storagepolicies" in (capacity.hint or "")
    assert "HDFS_CAPACITY" in (check_of(state, "HDFS_DATANODE_FULL").hint or "")
    # The other way round new files find no place at all.
    assert check_of(with_volumes(state, volumes(96, 96, ARCHIVE=5)), "HDFS_CAPACITY").severity is Severity.CRITICAL
    assert check_of(with_volumes(state, volumes(50, SSD=85)), "HDFS_CAPACITY").severity is Severity.OK
    assert check_of(with_volumes(state, volumes(50, PROVIDED=100)), "HDFS_DATANODE_FULL").severity is Severity.OK


def test_the_balancer_does_not_help_where_others_fill_the_disks() -> None:
    """HDFS has as much on that DataNode as on the others: the balancer leaves it. It was the first advice.

    https://github.com/apache/hadoop/pull/5715
    """
    state = with_datanode(cluster(6, racks=2), 2, remaining_bytes=TB // 5)
    assert "HDFS_NON_DFS_USE" in (check_of(state, "HDFS_DATANODE_FULL").hint or "")
    assert "`bdops hdfs rebalance`" in (
        check_of(with_datanode(state, 2, used_bytes=9 * TB), "HDFS_DATANODE_FULL").hint or ""
    )


def test_in_a_small_cluster_writers_that_sync_fail() -> None:
    """Four DataNodes, one down: with another one restarted, HBase's logs find no third. They were said to wait for it.

    https://community.cloudera.com/t5/Community-Articles/Write-or-Append-failures-in-very-small-Clusters-under-heavy/ta-p/245446
    """
    four = cluster(4)
    state = with_datanode(four, 4, live=False, contact_age_s=900.0)
    name = "batch/hdfs/dn-1/datanode"
    assert any("best-effort" in line for line in consequences(HdfsView(state), [name], "restart"))
    assert not any("best-effort" in line for line in consequences(HdfsView(four), [name], "restart"))


GROUP = BlockState(
    file="/ec/f", block="blk_-9_1", length_bytes=6 << 27, wanted=9, needed=6, striped=True, live=7, leaving=2, racks=6,
    locations=at(1, 2, 3, 4, 5, 6, 7, 8, 9),
)  # fmt: skip


def test_a_decommission_of_a_whole_rack_finds_no_place() -> None:
    """Nine units on six racks; both DataNodes of one rack leave, and never end. The advice was to bring DataNodes back.

    https://github.com/apache/hadoop/pull/4078
    """
    state = cluster(12, racks=6, ec_groups=replace(WHOLE, low_redundancy=3000, total=20000))
    for n in (1, 7):
        state = with_datanode(state, n, admin_state="decommissioning", leaving=Leaving(low_redundancy=1500))
    state = with_block(state, GROUP)
    assert "no DataNode stays on /r2" in (check_of(state, "HDFS_DATANODE_LEAVING").hint or "")
    groups = check_of(state, "HDFS_EC_GROUPS")
    assert "all units are there" in groups.summary
    assert "HDFS_DATANODE_LEAVING" in (groups.hint or "")


def test_datanodes_that_enter_maintenance_together_hold_each_other_up() -> None:
    """A group has six of nine units on the others, and needs them: two DataNodes enter maintenance for ever.

    https://github.com/apache/hadoop/pull/6964
    """
    state = cluster(12, racks=3, ec_groups=replace(WHOLE, low_redundancy=2, total=20000))
    for n in (4, 8):
        state = with_datanode(state, n, admin_state="entering_maintenance", leaving=Leaving(low_redundancy=2))
    state = with_block(state, replace(GROUP, live=5))
    assert "take all but one out" in (check_of(state, "HDFS_DATANODE_LEAVING").hint or "")
    forgotten = with_datanode(cluster(4), 1, live=False, admin_state="in_maintenance", contact_age_s=864000.0)
    assert (
        check_of(forgotten, "HDFS_DATANODE_LEAVING")
        .objects[0]
        .detail.startswith("is in maintenance, and down for 10 d;")
    )


def test_nearly_empty_datanodes_are_even_enough() -> None:
    """Four DataNodes with 1.8 to 2.1 percent used: another tool cried several times a day that they are uneven.

    https://github.com/HariSekhon/Nagios-Plugins/issues/162
    """
    state = cluster(4)
    for n, gib in enumerate((3.45, 3.94, 4.13, 4.14), 1):
        sizes = {"capacity_bytes": 196 << 30, "used_bytes": int(gib * (1 << 30)), "remaining_bytes": 150 << 30}
        state = with_datanode(state, n, blocks=70, **sizes)
    assert check_of(state, "HDFS_SKEW").severity is Severity.OK


def test_missing_blocks_come_back_with_their_datanodes() -> None:
    """Most blocks of a data set are missing, and wanted one copy alone: four of six DataNodes are down.

    https://github.com/uwescience/myria/issues/681
    """
    counts = BlockCounts(low_redundancy=66863, missing=66863, corrupt=0, missing_rf1=66863)
    state = cluster(6, replicated_blocks=counts, corrupt_files=CorruptFiles(paths=("/datasets/a",), complete=False))
    for n in (1, 2, 3, 4):
        state = with_datanode(state, n, live=False, contact_age_s=9e5)
    found = check_of(state, "HDFS_MISSING_BLOCKS")
    assert len(found.objects[0].blames) == 4
    assert (found.hint or "").startswith("bring back the DataNodes")
    assert can_stop(state, "dn-5").verdict is not Permission.OK


def test_room_that_is_kept_free_on_a_small_disk() -> None:
    """One DataNode with next to no data is 99% full: more is reserved for others than the disk can spare.

    https://github.com/randerzander/docker-hdp/issues/3
    """
    state = with_datanode(cluster(1), 1, capacity_bytes=27 << 27, used_bytes=1 << 20, remaining_bytes=0)
    assert "HDFS_NON_DFS_USE" in (check_of(state, "HDFS_CAPACITY").hint or "")
    assert "dfs.datanode.du.reserved" in (check_of(state, "HDFS_NON_DFS_USE").hint or "")


def test_live_datanodes_without_capacity_are_not_to_be_brought_back() -> None:
    """The data is elsewhere, and HDFS has no room for a few kilobytes: one DataNode cannot be decommissioned.

    https://github.com/hortonworks/cloudbreak/issues/3091
    """
    state = cluster(3)
    for n in (1, 2, 3):
        state = with_datanode(state, n, capacity_bytes=0, used_bytes=131072, remaining_bytes=0)
    found = check_of(state, "HDFS_CAPACITY")
    assert (found.severity, "dfs.datanode.data.dir" in (found.hint or "")) == (Severity.CRITICAL, True)


def test_a_namenode_that_was_formatted_anew_is_why_no_datanode_comes() -> None:
    """Its directory was empty after a restart: the DataNodes have another cluster's id, and all the data.

    https://github.com/helm/charts/issues/19499
    """
    state = replace(cluster(3), datanodes=(), pending=Pending(reconstruction=0, total_blocks=0))
    assert "delete nothing on the DataNodes" in (check_of(state, "HDFS_DATANODE_MISSING").hint or "")


def test_a_datanode_with_a_new_address_keeps_its_blocks() -> None:
    """Its pod came back with another IP address: blocks are there, and the inventory has the old one, or a name.

    It was let stop with the only copies.
    https://github.com/apache/hadoop/pull/4170
    """
    state = with_datanode(cluster(4), 1, address="10.0.9.9")
    assert state.survey
    single = SingleCopies(address="10.0.9.9:9866", blocks=5, files=("/a",))
    alone = replace(state, survey=replace(state.survey, single=(single,)))
    assert [r.rule for r in can_stop(alone, "dn-1").reasons] == ["HDFS_SINGLE_COPY"]
    last = BlockState(file="/b", block="blk_1_1", length_bytes=1, wanted=3, live=1, locations=("10.0.9.9:9866",))
    counts = replace(WHOLE, low_redundancy=1, highest_priority=1)
    state = with_block(replace(state, replicated_blocks=counts), last)
    assert [r.rule for r in can_stop(state, "dn-1").reasons] == ["HDFS_BLOCK"]


def test_names_in_the_inventory_are_the_addresses_that_hdfs_tells() -> None:
    """The same with names alone: the active NameNode writes to JournalNodes that nobody seemed to know."""
    settings = Settings(user="tester", rpc_port=1, http_port=1)
    journalnode = Instance(
        cluster="batch", component="hdfs", host=Host(name="jn", address="localhost"), settings=settings,
        roles=frozenset({"journalnode"}), process="journalnode",
    )  # fmt: skip
    deployment = Deployment(cluster="batch", component="hdfs", instances=(journalnode,), settings=settings)
    state = read_exactly(deployment, frozenset({"journalnodes"}), timeout_s=2)
    stream = JournalStream(address="127.0.0.1:1", written_txid=7)
    view = HdfsView(replace(state, journal_streams=(stream,)))
    assert (view.streams, view.strangers) == ({journalnode.name: stream}, ())


def test_blocks_are_missing_and_no_datanode_is_away() -> None:
    """One DataNode, live, with some of its data left behind by a copy of its container: nobody is to be brought back.

    https://github.com/sequenceiq/docker-ambari/issues/60
    """
    lost = BlockState(file="/app-logs/x", block="blk_1_1", length_bytes=7080, wanted=3, live=0)
    state = with_block(cluster(1, replicated_blocks=replace(WHOLE, missing=1, low_redundancy=1)), lost)
    assert "a data disk that is not mounted" in (check_of(state, "HDFS_MISSING_BLOCKS").hint or "")


def test_a_datanode_without_its_disk_has_not_told_of_too_few_blocks() -> None:
    """The folder below the mount point is empty, and takes some KB: a restart would bring no block back."""
    state = cluster(4, replicated_blocks=replace(WHOLE, missing=1, low_redundancy=1))
    empty = with_datanode(state, 1, blocks=0, used_bytes=28672)
    assert "a data disk that is not mounted" in (check_of(empty, "HDFS_MISSING_BLOCKS").hint or "")
    half = with_datanode(state, 1, blocks=9000)
    assert (check_of(half, "HDFS_MISSING_BLOCKS").hint or "").startswith("first restart batch/hdfs/dn-1/datanode")


def test_more_copies_that_somebody_asked_for_are_nobodys_loss() -> None:
    """A petabyte was set from two copies to three: millions of blocks lack one, and nobody is gone.

    https://github.com/apache/hadoop/pull/5593
    """
    counts = replace(WHOLE, low_redundancy=4_000_000)
    state = cluster(40, racks=4, replicated_blocks=counts, pending=Pending(reconstruction=60000))
    found = check_of(state, "HDFS_UNDER_REPLICATED")
    assert (found.severity, "-setrep" in (found.hint or "")) == (Severity.WARNING, True)
    assert can_stop(state, "dn-1").verdict is Permission.OK


def test_blocks_that_are_on_leaving_datanodes_alone_are_told() -> None:
    """Three DataNodes leave and have all copies of some blocks: the end of it takes longest, and none may be cut off.

    https://issues.apache.org/jira/browse/HDFS-7128
    """
    state = cluster(12, racks=3, pending=Pending(reconstruction=20))
    left = Leaving(low_redundancy=4000, only_copies=3900)
    for n in (1, 2, 3):
        state = with_datanode(state, n, admin_state="decommissioning", leaving=left)
    detail = check_of(state, "HDFS_DATANODE_LEAVING").objects[0].detail
    assert "3900 with no copy on a DataNode that stays" in detail
    assert can_stop(state, "dn-1").verdict is Permission.REFUSE


def test_a_writer_of_one_copy_fails_with_its_datanode() -> None:
    """A connector's log has one copy, and is open: after the stop of that DataNode the connector never came back.

    https://github.com/confluentinc/kafka-connect-hdfs/issues/431
    """
    state = cluster(3)
    assert state.survey
    single = SingleCopies(address=at(1)[0], blocks=2, files=("/logs/6/log",), being_written=1)
    state = replace(state, survey=replace(state.survey, single=(single,)))
    assert "the writers fail" in can_stop(state, "dn-1").reasons[0].harm
    assert can_stop(state, "dn-2").verdict is Permission.OK


def test_datanodes_that_run_and_are_not_heard_of_are_restarted() -> None:
    """The NameNode came back at another address, and the DataNodes look for it at the old one. They were to be started.

    https://github.com/apache-spark-on-k8s/kubernetes-HDFS/issues/48
    """
    state = cluster(3)
    for n in (1, 2):
        state = with_datanode(state, n, live=False, contact_age_s=900.0, probe=f"{RUNS} (up for 900000 s)")
    hint = check_of(state, "HDFS_DATANODE_DEAD").hint or ""
    assert hint.startswith("restart batch/hdfs/dn-1/datanode, batch/hdfs/dn-2/datanode")


def test_a_datanode_that_came_back_empty_ends_a_rolling_restart() -> None:
    """Its data was in the container: the next one is not restarted before the copies are made again.

    https://github.com/Comcast/kube-yarn/issues/14
    """
    state = cluster(3)
    before = baseline(HdfsView(state))
    name = "batch/hdfs/dn-1/datanode"
    probes = (DataNodeProbe(instance=name, uptime_s=20), *(state.datanode_probes or ())[1:])
    state = with_datanode(state, 1, blocks=0, used_bytes=0, uuid="new", block_report_age_s=5.0)
    state = replace(state, datanode_probes=probes, replicated_blocks=replace(WHOLE, low_redundancy=90000))
    assert datanode_is_whole(HdfsView(state), name, before).waiting_for == "0 of 89100 blocks are reported"
    assert can_stop(state, "dn-2", before=before).verdict is Permission.WAIT
