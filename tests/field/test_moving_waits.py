"""Moves that wait for something else, or leave something behind, as operators described them in public."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

from bdops.collect.state_file import save_state
from bdops.components.es.facts.drain_feasibility import drain_obstacles as against_drain
from bdops.components.es.gates import gate_facts
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.state import Decision, EsState, Explanation, Index, RunningSnapshot, Shutdown
from bdops.components.hdfs.operations.disks.moves import moves
from bdops.components.hdfs.operations.rebalance.report import plan_report
from bdops.components.hdfs.state import BlockState, HdfsState, Leaving
from tests.field.test_moving_data import GB, TEN, used
from tests.field.test_moving_uneven import having, plan_of
from tests.field.test_moving_unheeded import sized, spread
from tests.field.test_reports_hdfs_datanodes import cluster as hdfs
from tests.field.test_reports_hdfs_datanodes import with_block, with_datanode
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es.states import copies

NODES = ["n1", "n2", "n3"]


def running(state: EsState, version: str) -> EsState:
    members = (replace(m, version=version, address=f"10.0.2.{n}") for n, m in enumerate(state.members or (), 1))
    return replace(state, members=tuple(members))


def being_saved(on_n1: int) -> EsState:
    """n1 has so many shards of 70 GiB, and has to write them all for a snapshot."""
    state = sized(NODES, [*spread("logs", on_n1, ["n1"]), *spread("old", 12, ["n2", "n3"])], 70)
    writing = {"n1": tuple(f"logs[{k}]" for k in range(on_n1))}
    snapshot = RunningSnapshot(repository="s3", name="nightly", writing=writing)
    return running(replace(state, running_snapshots=(snapshot,)), "8.9.0")


def marked_for_removal() -> EsState:
    state = being_saved(6)
    mark = Shutdown(node="n1", id="id-n1", type="REMOVE", since=state.taken_at - timedelta(hours=3))
    return replace(state, shutdowns=(mark,))


def with_closed_index(version: str = "6.8.5") -> EsState:
    """n3 is excluded and has no shard that is listed; those of the closed index are listed nowhere."""
    indices = [Index(name="logs", shards=4, replicas=0), Index(name="archive", shards=3, replicas=0, open=False)]
    state = sized(NODES, spread("logs", 4, ["n1", "n2"]), indices=indices)
    return running(having(state, {"exclude._name": "n3"}), version)


def everywhere() -> EsState:
    state = sized(NODES, [s for k in range(3) for s in copies("index1", k, NODES)])
    return running(having(state, {"balance.prefer_primary": "true"}), "2.8.0")


def replicas_in_the_middle() -> EsState:
    shards = [s for i, n in (("a", "n1"), ("b", "n3")) for k in range(3) for s in copies(i, k, [n, "n2"])]
    settings = {"balance.prefer_primary": "true", "rebalance.primary.enable": "true"}
    return running(having(sized(NODES, shards), settings), "3.3.0")


def few_left() -> HdfsState:
    """Four of twenty DataNodes have been leaving for two days; dn-1 has three blocks left, the others very many."""
    state = hdfs(20)
    for n, left in enumerate((3, 80_000, 80_000, 80_000), 1):
        leaving = Leaving(low_redundancy=left, only_copies=0, open_files=0, for_s=172_800)
        state = with_datanode(state, n, admin_state="decommissioning", leaving=leaving)
    at = tuple(f"10.0.3.{n}:9866" for n in (1, 7, 8))
    blocks = (
        BlockState(file=f"/d/{k}", block=f"blk_{k}", length_bytes=1 << 27, wanted=3, live=2, leaving=1, locations=at)
        for k in range(3)
    )
    state = with_block(state, *blocks)
    assert state.replicated_blocks
    assert state.pending
    return replace(
        state,
        replicated_blocks=replace(state.replicated_blocks, low_redundancy=240_003),
        pending=replace(state.pending, reconstruction=40),
    )


def old_and_new_volumes() -> HdfsState:
    return used([70, 70, 0, 0], *[[35] * 4] * 3, version="3.0.0")


def requiring_a_blank() -> EsState:
    state = sized(NODES, [s for k in range(6) for s in copies("logs", k, [NODES[k % 2], None])])
    return having(state, {"require.*": " ", "require. *": " ", "exclude._ip": "", "include._ip": ""})


def excluded_twice() -> EsState:
    nodes = [*NODES, "n4"]
    state = running(sized(nodes, spread("logs", 9, NODES)), "1.2.0")
    members = (replace(m, attributes={"zone": "a" if m.name == "n4" else "b"}) for m in state.members or ())
    return having(replace(state, members=tuple(members)), {"exclude._ip": "10.0.2.1", "exclude.zone": "a"})


def half_evened_out() -> HdfsState:
    return used([88, 80, 75, 30], *[[68] * 4] * 3, version="2.5.0")


def said(tmp_path: Path, state: EsState, *command: str) -> str:
    save_state(state, tmp_path / "state.json")
    return " ".join(bdops("es", *command, "--state", str(tmp_path / "state.json"), home=tmp_path).stdout.split())


def test_a_snapshot_keeps_shards_on_a_full_node() -> None:
    """https://github.com/elastic/elasticsearch/issues/119061"""
    state = being_saved(13)
    for text in (check_of(state, "ES_DISK").hint or "", why_uneven(state, None).summary, plan_of(state).summary):
        assert "s3/nightly" in text
    assert "snapshot s3" not in (check_of(replace(state, running_snapshots=()), "ES_DISK").hint or "")


def test_a_snapshot_is_not_blamed_for_a_node_whose_other_shards_could_move() -> None:
    one = RunningSnapshot(repository="s3", name="nightly", writing={"n1": ("logs[0]",)})
    state = replace(marked_for_removal(), running_snapshots=(one,))
    summary = check_of(state, "ES_ALLOCATION_EXCLUDES").summary
    assert "1 shard" in summary
    assert "retry-failed" in summary


def test_a_snapshot_holds_the_removal_of_a_node_up() -> None:
    """https://github.com/elastic/elasticsearch/issues/98081"""
    for state in (marked_for_removal(), having(being_saved(6), {"exclude._name": "n1"})):
        found = check_of(state, "ES_ALLOCATION_EXCLUDES")
        assert "s3/nightly" in found.summary
        assert "retry-failed" not in found.summary
        assert (found.hint or "").startswith("wait")


def test_closed_indices_stay_on_a_node_that_looks_empty(tmp_path: Path) -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/2213"""
    state = with_closed_index()
    assert [r.rule for r in against_drain(state, ["n3"])] == ["ES_DRAIN_LOST"]
    found = check_of(state, "ES_ALLOCATION_EXCLUDES")
    assert "archive (closed)" in found.summary
    assert (found.hint or "").startswith("keep the disks")
    assert "archive (closed)" in said(tmp_path, state, "can-stop", "n3")


def test_closed_indices_with_listed_shards_move_as_others_do() -> None:
    state = with_closed_index("7.17.0")
    state = replace(state, shards=(*(state.shards or ()), *spread("archive", 3, ["n1"])))
    assert "archive" not in check_of(state, "ES_ALLOCATION_EXCLUDES").summary
    assert not gate_facts(state).notes


def test_a_lost_shard_may_lie_on_a_node_that_looks_empty() -> None:
    state = having(sized(NODES, copies("logs", 0, [None])), {"exclude._name": "n3"})
    assert "logs[0]" in check_of(state, "ES_ALLOCATION_EXCLUDES").summary


def test_primaries_stay_on_one_node_as_every_node_has_every_shard() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/8060"""
    told = why_uneven(everywhere(), None).facts["primaries"]
    assert "n1 has 3 of 3" in told
    assert "have a copy of each already" in told
    assert "primaries" not in why_uneven(having(everywhere(), {}), None).facts


def test_replicas_are_in_the_way_of_primaries() -> None:
    """https://github.com/opensearch-project/OpenSearch/pull/22821"""
    state = replicas_in_the_middle()
    assert plan_of(state).summary.startswith("2 copies")
    assert "have a copy of each already" in why_uneven(state, None).facts["primaries"]


def test_a_few_blocks_are_left_behind_a_long_queue() -> None:
    """https://issues.apache.org/jira/browse/HDFS-14861"""
    assert "work.multiplier.per.iteration" in (check_of(few_left(), "HDFS_DATANODE_LEAVING").hint or "")


def test_blocks_go_from_two_old_volumes_to_two_new_ones() -> None:
    """https://github.com/apache/hadoop/pull/253"""
    state = old_and_new_volumes()
    assert [move.bytes for move in moves((state.datanodes or ())[0], 10)] == [35 * GB] * 2
    assert "bdops hdfs disks" in plan_report(state, TEN, None, brief=True).summary


def test_a_filter_of_blanks_keeps_shards_from_all_nodes(tmp_path: Path) -> None:
    """https://github.com/elastic/elasticsearch/issues/13378"""
    why = 'node does not match cluster setting [cluster.routing.allocation.require] filters [*:" "]'
    no = tuple(Decision(node=n, decider="filter", decision="NO", explanation=why) for n in NODES)
    told = Explanation(index="logs", shard=0, primary=False, can_allocate="no", summary="no node", decisions=no)
    state = replace(requiring_a_blank(), explanations=(told,))
    assert "cluster.routing.allocation.require" in said(tmp_path, state, "why", "logs")


def test_the_exclusion_of_a_zone_ends_that_of_an_address() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/1716"""
    assert "changed last" in check_of(excluded_twice(), "ES_ALLOCATION_EXCLUDES").summary


def test_volumes_are_still_uneven_on_hadoop_2() -> None:
    """https://github.com/killerwhile/volume-balancer/issues/1"""
    summary = plan_report(half_evened_out(), TEN, None, brief=True).summary
    assert "the volumes of dn-1" in summary
    assert "Hadoop 2 has no" in summary
    assert "volumes" not in plan_report(used(*[[60, 65]] * 3), TEN, None, brief=True).summary
