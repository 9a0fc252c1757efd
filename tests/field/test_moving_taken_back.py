"""Drains that are undone, full nodes and a new disk, as operators described them in public."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

from bdops.checks.engine import WORTH_A_LOOK
from bdops.checks.model import Severity
from bdops.collect.state_file import save_state
from bdops.components.es.facts.drain_feasibility import drain_obstacles as against_drain
from bdops.components.es.facts.stale_settings import stale_settings
from bdops.components.es.operations.drain.exclusion import DRAIN, taken_back, target
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.state import Disk, EsState, Index, Unassigned
from bdops.components.hdfs.state import HdfsState
from tests.field.test_moving_data import GB, used
from tests.field.test_moving_unheeded import of_log, sized, spread
from tests.field.test_moving_zones_and_turns import NODES, refused, set_to
from tests.field.test_reports_hdfs_datanodes import with_datanode
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es.states import GONE, UP, cluster, copies

THREE = NODES[:3]
PAIRS = [s for k in range(12) for s in copies("logs", k, [THREE[k % 3], THREE[(k + 1) % 3]])]


def told(tmp_path: Path, state: EsState | HdfsState, *words: str) -> str:
    save_state(state, file := tmp_path / "s.json")
    said = bdops(*words, "--state", str(file), home=tmp_path)
    return " ".join((said.stdout + said.stderr).split())


def with_disks(state: EsState, total_gb: int, free_gb: int) -> EsState:
    disks = (Disk(path="/d", total_bytes=total_gb * GB, available_bytes=free_gb * GB),)
    return replace(state, servers=tuple(replace(s, disks=disks) for s in state.servers or ()))


def test_many_moves_at_once_never_end() -> None:
    """https://github.com/elastic/elasticsearch/issues/88876"""
    moves = [s for k in range(4) for s in copies("a", k, [NODES[k]], state="RELOCATING", relocating_to=NODES[k - 1])]
    state = set_to(sized(NODES, moves), {"cluster_concurrent_rebalance": "20", "balance.threshold": "6"})
    assert "needless moves" in why_uneven(state, None).facts["on their way"]


def test_a_node_without_data_to_speak_of_is_full() -> None:
    """https://github.com/Graylog2/docker-compose/issues/77"""
    state = with_disks(sized(["node1"], copies("metrics", 0, ["node1"]), gb=1), 30, 1)
    assert "what else is on the disk" in (check_of(state, "ES_DISK").hint or "")


def test_replicas_get_no_node_though_terabytes_are_free() -> None:
    """https://github.com/elastic/elasticsearch-dsl-py/issues/223"""
    state = with_disks(sized(THREE, copies("logs", 0, ["node1", None])), 9900, 1400)
    state = refused(state, "disk_threshold", *THREE)
    assert "make room" in (check_of(state, "ES_UNASSIGNED_SHARDS").hint or "")
    assert "watermarks in bytes" in (check_of(state, "ES_DISK").hint or "")


def test_a_new_index_failed_on_a_full_disk() -> None:
    """https://github.com/Graylog2/graylog2-server/issues/4892"""
    failed = Unassigned(reason="ALLOCATION_FAILED", failed_attempts=5, details="IOException[No space left on device]")
    state = with_disks(sized(THREE, copies("bro_9", 0, [None, None], unassigned=failed)), 1000, 4)
    assert "its disk was full" in (check_of(refused(state, "max_retry", *THREE), "ES_UNASSIGNED_SHARDS").hint or "")


def test_a_drained_node_has_got_a_primary_again(tmp_path: Path) -> None:
    """https://github.com/apecloud/kubeblocks-addons/pull/2685"""
    assert "ES_NO_REPLICA" in told(tmp_path, sized(THREE, copies("logs", 0, ["node3"])), "es", "can-stop", "node3")


def test_no_node_is_taken_away_while_another_restarts() -> None:
    """https://github.com/opensearch-project/opensearch-k8s-operator/issues/1590"""
    state = cluster({"node1": GONE, "node2": UP, "node3": UP}, copies("logs", 0, ["node2", "node3"]))
    assert [r.rule for r in against_drain(state, ["node3"])] == ["ES_DRAIN_NO_NODE"]


def test_an_operator_of_kubernetes_overwrites_the_exclusion() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/1522"""
    state = set_to(sized(THREE, PAIRS), {"exclude._name": "none_excluded"})
    found = check_of(state, "ES_ALLOCATION_EXCLUDES")
    assert found.severity is Severity.OK
    assert "ECK" in found.summary
    assert not stale_settings(state)
    assert "managed=false" in target(state, ["node3"], DRAIN).note
    assert "managed=false" in (taken_back(state, ["node3"]) or "")


def test_a_drain_that_stands_still_says_whether_its_exclusion_is_gone() -> None:
    plain = sized(THREE, PAIRS)
    assert "node3 is not excluded any more" in (taken_back(plain, ["node3"]) or "")
    assert "ECK" not in target(plain, ["node3"], DRAIN).note
    assert taken_back(replace(plain, settings=None), ["node3"]) is None
    both = set_to(plain, {"exclude._name": "none_excluded,node3"})
    assert taken_back(both, ["node3"]) is None
    assert check_of(both, "ES_ALLOCATION_EXCLUDES").severity is Severity.WARNING


def test_the_mover_asks_for_the_wrong_unit_during_maintenance(tmp_path: Path) -> None:
    """https://github.com/apache/hadoop/pull/6979"""
    said = of_log(
        tmp_path,
        "WARN org.apache.hadoop.hdfs.server.balancer.Dispatcher: Failed to move blk_-92_1 with size=134217728",
        "java.io.IOException: Got error, status=ERROR, status message opReplaceBlock BP-1:blk_-92_1 received exception "
        "org.apache.hadoop.hdfs.server.datanode.ReplicaNotFoundException: Replica does not exist BP-1:blk_-92_1",
    )
    assert "maintenance" in said
    assert "HDFS-17599" in said


def test_the_shards_that_are_written_to_lie_on_one_node() -> None:
    """https://www.alibabacloud.com/help/ja/es/support/uneven-distribution-of-hot-data-on-nodes"""
    state = sized(NODES, [s for n, node in enumerate(NODES) for s in spread(f"logs-{n}", 6, [node])])
    days = (Index(name=f"logs-{n}", replicas=0, created_at=state.taken_at - timedelta(days=n)) for n in range(4))
    loads = (replace(s, load=2.0 if s.name == "node1" else 0.2) for s in state.servers or ())
    state = replace(state, indices=tuple(days), servers=tuple(loads))
    assert "6 of the 6 shards of logs-0" in why_uneven(state, None).facts["new shards"]
    assert "reroute move" in (check_of(state, "ES_HOT_SPOT").hint or "")


def test_a_new_node_stays_empty_as_rebalancing_is_off() -> None:
    """https://ctyun.cn/document/10717870/10768940"""
    state = sized(NODES, PAIRS)
    assert state.settings is not None
    state = replace(state, settings=replace(state.settings, persistent={"cluster.routing.rebalance.enable": "none"}))
    assert "rebalance.enable is none" in why_uneven(state, None).summary


def replaced(*percent: int, version: str = "3.3.6") -> HdfsState:
    return used(list(percent), *[[65] * len(percent)] * 3, version=version)


def test_an_empty_disk_beside_full_ones_is_worth_a_look(tmp_path: Path) -> None:
    state = replaced(80, 80, 80, 80, 0)
    assert check_of(state, "HDFS_DATANODE_FULL").severity is Severity.OK
    said = told(tmp_path, state, "why")
    assert "worth a look" in said
    assert "dn-1 (0-80%)" in said
    assert "bdops hdfs disks" in said
    assert "AvailableSpace" in check_of(replaced(80, 80, 0, version="2.10.2"), "HDFS_DATANODE_FULL").summary


def test_volumes_that_are_apart_for_a_reason_or_have_room_are_not() -> None:
    state = replaced(80, 0)
    full, empty = (state.datanodes or ())[0].volumes
    for quiet in (
        replaced(80, 60),
        replaced(55, 0),
        with_datanode(state, 1, admin_state="decommissioning"),
        with_datanode(state, 1, volumes=(full, replace(empty, kind="SSD"))),
        with_datanode(state, 1, volumes=(full, replace(empty, failed=True))),
        with_datanode(state, 1, volumes=(replace(full, used_bytes=GB), empty)),
        with_datanode(state, 1, volumes=(full, replace(empty, capacity_bytes=5 * GB, remaining_bytes=5 * GB))),
    ):
        assert WORTH_A_LOOK not in check_of(quiet, "HDFS_DATANODE_FULL").summary
