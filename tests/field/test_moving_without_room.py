"""Moves that find no room or no place, as operators described them in public. What a report leaves out is healthy."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

from bdops.components.es.facts.drain_feasibility import drain_obstacles as against_drain
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.state import Disk, EsState, Recovery, Shard, Shutdown
from bdops.components.hdfs.operations.decommission.feasibility import obstacles
from bdops.components.hdfs.state import HdfsState, Leaving, Pending, SingleCopies, VolumeState
from tests.field.test_moving_data import GB, used
from tests.field.test_moving_uneven import having, plan_of
from tests.field.test_moving_unheeded import of_log, sized, spread
from tests.field.test_reports_hdfs_datanodes import at, with_datanode
from tests.support.answers import check_of
from tests.support.es.states import copies
from tests.unit.components.hdfs.test_decommission import THREE, wanting


def filled(disks: Mapping[str, int], shards: Sequence[Shard], gb: Mapping[str, float]) -> EsState:
    """Nodes with disks of so many GiB, and the GiB of a copy of each index."""
    state = sized(list(disks), shards, 0)
    sizes = tuple(replace(s, store_bytes=int(gb[s.index] * GB)) for s in state.sizes or ())
    free = {n: total * GB - sum(s.store_bytes for s in sizes if s.node == n) for n, total in disks.items()}
    servers = tuple(
        replace(s, disks=(Disk(path="/d", total_bytes=disks[s.name] * GB, available_bytes=free[s.name]),))
        for s in state.servers or ()
    )
    return replace(state, sizes=sizes, servers=servers)


def moving(state: EsState, moves: Mapping[tuple[str, int], str], *, still_s: int = 0) -> EsState:
    """The primaries of these shards are half way to these nodes."""
    shards = tuple(
        replace(s, state="RELOCATING", relocating_to=moves[s.index, s.shard])
        if s.primary and (s.index, s.shard) in moves
        else s
        for s in state.shards or ()
    )
    size = {(s.index, s.shard): s.store_bytes for s in state.sizes or ()}
    recoveries = tuple(
        Recovery(
            index=index, shard=n, node=to, stage="index", running_s=still_s + 40, still_s=still_s or None,
            total_bytes=size[index, n], copied_bytes=size[index, n] // 2,
        )
        for (index, n), to in moves.items()
    )  # fmt: skip
    assert state.health
    health = replace(state.health, relocating_shards=len(moves))
    return replace(state, shards=shards, recoveries=recoveries, health=health)


def always_yellow() -> EsState:
    nodes = ["n1", "n2", "n3"]
    return sized(nodes, [*copies("wide", 0, [*nodes, None]), *spread("logs", 9, nodes)])


def back_and_forth() -> EsState:
    nodes = ["web605", "web606", "web607"]
    state = filled(dict.fromkeys(nodes, 3570), spread("statistics", 1020, nodes), {"statistics": 4.6})
    return moving(state, {("statistics", 1): "web607", ("statistics", 2): "web606"})


def stuck_after_full_disks() -> EsState:
    nodes = ["n1", "n2", "n3"]
    return moving(sized(nodes, spread("logs", 60, nodes), 30), {("logs", 0): "n3", ("logs", 1): "n3"}, still_s=80_000)


def storm() -> EsState:
    """27 nodes with 13 to 15% free, but for one with less than 5%, from which 40 GiB shards are on their way."""
    nodes = [f"n{n:02d}" for n in range(27)]
    shards = [*spread("large", 27 * 34, nodes), *spread("small", 27 * 64, nodes), *spread("today", 4, nodes[:1])]
    state = filled(dict.fromkeys(nodes, 1700), shards, {"large": 40, "small": 1.6, "today": 40})
    marks = {"disk.watermark.low": "90%", "disk.watermark.high": "95%", "disk.watermark.flood_stage": "99%"}
    state = having(state, {"balance.shard": "0", **marks})
    return moving(state, {("today", n): "n01" for n in range(4)})


def unlike_disks() -> EsState:
    shards = [*spread("a", 1200, ["n1"]), *spread("b", 400, ["n2"]), *spread("c", 900, ["n3"])]
    return filled({"n1": 625, "n2": 2180, "n3": 1176}, shards, {"a": 0.479, "b": 2.45, "c": 1.084})


def seven_on_one_host() -> EsState:
    nodes = [f"n{n}" for n in range(1, 8)]
    state = sized(nodes, spread("journal", 30, nodes), 20)
    disk = (Disk(path="/d", mount="/ (/dev/sda1)", total_bytes=1000 * GB, available_bytes=400 * GB),)
    return replace(
        state,
        expected=tuple(replace(e, host="one") for e in state.expected or ()),
        members=tuple(replace(m, host="10.0.0.1", address="10.0.0.1") for m in state.members or ()),
        servers=tuple(replace(s, disks=(replace(disk[0], path=f"/d/{s.name}"),)) for s in state.servers or ()),
    )


def to_be_removed() -> EsState:
    nodes = ["n1", "n2", "n3"]
    state = sized(nodes, copies("logs", 0, ["n3", "n1", "n2"]))
    mark = Shutdown(id="id-n3", node="n3", type="REMOVE", reason="less", since=state.taken_at - timedelta(hours=5))
    return replace(state, shutdowns=(mark,))


def busy_with_stripes() -> HdfsState:
    state = used(*[[50]] * 12)
    assert state.ec_groups
    left = Leaving(for_s=200_000, low_redundancy=60_000, only_copies=0, open_files=0)
    state = with_datanode(state, 12, admin_state="decommissioning", leaving=left)
    groups = replace(state.ec_groups, total=120_000, low_redundancy=60_000)
    return replace(state, ec_groups=groups, pending=Pending(reconstruction=2400, total_blocks=120_000))


def of_sizes(*nodes: tuple[int, int]) -> HdfsState:
    """DataNodes with so many GiB used of so many, and three copies of each block."""
    state = used(*[[0]] * len(nodes))
    for n, (held, capacity) in enumerate(nodes, 1):
        sums = {"capacity_bytes": capacity * GB, "used_bytes": held * GB, "remaining_bytes": (capacity - held) * GB}
        state = with_datanode(state, n, volumes=(VolumeState(uuid=f"v{n}", kind="DISK", **sums),), **sums)
    return wanting(state, THREE)


def room_on_one() -> HdfsState:
    """All the room is on a large DataNode, which has a copy of every block already."""
    return of_sizes((80, 100), (80, 100), (120, 1000), (80, 100))


def against_leaving(state: HdfsState, number: int) -> str:
    return "; ".join(f"{r.rule}: {r.harm}" for r in obstacles(state, at(number), copies=3))


def test_the_only_room_is_on_a_datanode_that_has_the_blocks_already() -> None:
    """https://github.com/hortonworks/cloudbreak/pull/369"""
    said = against_leaving(room_on_one(), 4)
    assert said.startswith("HDFS_LEAVE_ROOM")
    assert "lack 60.0 GiB" in said
    assert "dn-3/datanode" in said


def test_a_large_datanode_may_take_what_it_does_not_have() -> None:
    assert against_leaving(of_sizes((85, 100), (85, 100), (85, 100), (5, 1000), (70, 100)), 5) == ""
    assert against_leaving(of_sizes((7, 100), (11, 100), (13, 100), (12, 100)), 4) == ""


def test_files_of_one_copy_may_all_go_to_the_large_datanode() -> None:
    state = room_on_one()
    assert state.survey
    for blocks, refused in ((90_000, False), (5, True)):
        single = (SingleCopies(address="10.0.3.4:9866", blocks=blocks, files=("/scratch",)),)
        assert bool(against_leaving(replace(state, survey=replace(state.survey, single=single)), 4)) == refused


def test_room_on_one_rack_takes_no_copies_that_must_be_on_another() -> None:
    state = of_sizes(*[(80, 1000)] * 4, (80, 100), (80, 100))
    assert against_leaving(state, 6) == ""
    for n in range(1, 7):
        state = with_datanode(state, n, rack="/new" if n <= 4 else "/old")
    assert "rack /new" in against_leaving(state, 6)
    assert against_leaving(state, 1) == ""


def test_a_busy_datanode_with_erasure_coded_units_leaves_slowly() -> None:
    """https://github.com/apache/hadoop/pull/6911"""
    assert "max-streams-hard-limit" in (check_of(busy_with_stripes(), "HDFS_DATANODE_LEAVING").hint or "")


def test_the_balancer_ends_when_a_datanode_dies(tmp_path: Path) -> None:
    """https://github.com/apache/hadoop/pull/71"""
    ended = "ERROR org.apache.hadoop.hdfs.server.balancer.Balancer: Exiting balancer due an exception"
    assert "NullPointerException" in of_log(tmp_path, ended, "java.lang.NullPointerException")


def test_even_nodes_send_each_other_shards() -> None:
    """https://github.com/elastic/elasticsearch/issues/8851"""
    said = why_uneven(back_and_forth(), None).facts["on their way"]
    assert "web606, web607 both give and take" in said
    assert "balance.threshold" in said
    assert "give and take" not in why_uneven(storm(), None).facts["on their way"]


def test_a_node_of_a_cluster_that_is_always_yellow_cannot_be_emptied() -> None:
    """https://github.com/cozystack/cozystack/pull/4323"""
    assert "every other node has a copy" in against_drain(always_yellow(), ["n3"])[0].harm


def test_moves_stand_for_a_day_after_disks_were_full() -> None:
    """https://github.com/elastic/elasticsearch/issues/9344"""
    assert "reroute cancel logs 0" in (check_of(stuck_after_full_disks(), "ES_RECOVERY_STALLED").hint or "")


def test_moves_off_a_full_node_fill_the_next() -> None:
    """https://discuss.elastic.co/t/shard-relocation-storms-when-cluster-disk-low/136385"""
    assert "will fill n01" in (check_of(storm(), "ES_DISK").hint or "")


def test_the_node_with_the_smallest_disk_is_full() -> None:
    """https://zhifeiya.cn/post/2025/3/29/58baed3bd1bc44ba91fff435e6b7f906"""
    state = unlike_disks()
    assert "size of disks" in why_uneven(state, None).tables[0].rows[0]["why"]
    assert max(row["disk_after"] for row in plan_of(state).tables[0].rows) < 70


def test_two_of_seven_nodes_on_one_host_can_be_emptied() -> None:
    """http://coloradmin.cn/o/2164576.html"""
    assert against_drain(seven_on_one_host(), ["n6", "n7"]) == ()


def test_a_node_that_is_marked_for_removal_keeps_a_shard_that_all_have() -> None:
    """https://github.com/elastic/elasticsearch/pull/78578"""
    assert "every other node has a copy" in check_of(to_be_removed(), "ES_ALLOCATION_EXCLUDES").summary
