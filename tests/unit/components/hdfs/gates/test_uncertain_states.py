"""The stop safety checks where counters and ports mislead: open blocks, snapshots, wrong ports and failovers."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.hdfs.client.blocks import Scanned, blocks_under
from bdops.components.hdfs.client.namenode import FileEntry
from bdops.components.hdfs.collect.namespace_walk import survey
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.gates.stop import gate_facts
from bdops.components.hdfs.operations.progress import baseline, datanode_recovered, shut_down
from bdops.components.hdfs.operations.restart import targets
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.state import BlockState, DataNodeProbe, HdfsState
from bdops.core.gate import Permission, evaluate
from tests.support.hdfs.states import addresses, cluster, datanode, healthy, with_datanode, with_namenodes

NOT_RUNNING: dict[str, Any] = {"error": "Connection refused", "error_kind": "not_running"}


def verdict(state: HdfsState, names: Iterable[str], before: dict[str, Any] | None = None) -> Permission:
    return evaluate(gate_facts(state, before), list(names)).verdict


def names_of(state: HdfsState, role: Any) -> list[str]:
    return [instance.name for instance in state.expected_of(role)]


def surveyed(blocks: Iterable[BlockState], scanned: Scanned) -> HdfsState:
    return replace(
        healthy(), survey=survey(iter(blocks), scanned, named_blocks=10, files_limit=100, until=float("inf"))
    )


def located(block_id: int, *numbers: int) -> pb.LocatedBlockProto:
    block = pb.LocatedBlockProto(corrupt=False, offset=0)
    block.b.poolId, block.b.blockId, block.b.generationStamp, block.b.numBytes = "BP", block_id, 1, 10
    for number in numbers:
        node = block.locs.add(location="/r1" if number <= 2 else "/r2")
        node.id.ipAddr, node.id.xferPort = f"10.0.{number}.1", 9866
    return block


class TestBlocks:
    @pytest.mark.parametrize(
        ("replication", "pipeline", "stop", "rules"),
        [
            (1, (3,), (3,), {"HDFS_SINGLE_COPY"}),
            (3, (3,), (3,), {"HDFS_BLOCK"}),
            (3, (3,), (4,), set()),
            (2, (3, 4), (3,), set()),
            (2, (3, 4), (3, 4), {"HDFS_BLOCK"}),
            (2, (1, 3), (3, 4), set()),
        ],
    )
    def test_the_last_replica_of_an_open_block_stays(
        self, replication: int, pipeline: tuple[int, ...], stop: tuple[int, ...], rules: set[str]
    ) -> None:
        blocks = pb.LocatedBlocksProto(
            fileLength=10,
            blocks=[located(1, 1, 3)],
            underConstruction=True,
            lastBlock=located(2, *pipeline),
            isLastBlockComplete=False,
        )
        file = FileEntry(name="log", kind="file", length_bytes=10, replication=replication, located=blocks)
        namenode: Any = SimpleNamespace(listing=lambda *_, **__: iter([file]))
        scanned = Scanned()
        state = surveyed(blocks_under(namenode, "/", scanned), scanned)
        assert {reason.rule for reason in evaluate(gate_facts(state), list(map(datanode, stop))).reasons} == rules

    def test_a_single_replica_in_a_snapshot_counts(self) -> None:
        path = "/data/.snapshot/2025/only"
        block = BlockState(file=path, block="blk_1_1", length_bytes=1, wanted=1, live=1, locations=addresses(3))
        answer = evaluate(gate_facts(surveyed([block], Scanned())), [datanode(3)])
        assert [(reason.rule, reason.objects) for reason in answer.reasons] == [("HDFS_SINGLE_COPY", (path,))]

    def test_unreadable_snapshots_make_the_answer_unknown(self) -> None:
        state = surveyed([], Scanned(files=3, unseen=["snapshots of /data: permission denied"]))
        answer = evaluate(gate_facts(state), [datanode(3)])
        assert (answer.verdict, answer.reasons[0].rule) == (Permission.UNKNOWN, "HDFS_SURVEY")

    def test_maintenance_does_not_allow_more_stops_than_parity_units(self) -> None:
        state = cluster(12)
        assert state.survey
        assert state.ec_groups
        state = replace(
            state, survey=replace(state.survey, lowest_parity=3), ec_groups=replace(state.ec_groups, total=4000)
        )
        for number in range(1, 5):
            state = with_datanode(state, number, admin_state="in_maintenance")
        answer = evaluate(gate_facts(state, baseline(HdfsView(state))), [datanode(n) for n in range(1, 5)])
        assert "HDFS_EC_PARITY" in {reason.rule for reason in answer.reasons}

    def test_a_datanode_that_restarted_empty_blocks_the_next_restart(self) -> None:
        state = cluster(3)
        assert state.replicated_blocks
        before = baseline(HdfsView(state))
        state = replace(
            with_datanode(state, 1, blocks=0, used_bytes=0, uuid="new", block_report_age_s=5.0),
            datanode_probes=(DataNodeProbe(instance=datanode(1), uptime_s=20), *(state.datanode_probes or ())[1:]),
            replicated_blocks=replace(state.replicated_blocks, low_redundancy=90_000),
        )
        assert not datanode_recovered(HdfsView(state), datanode(1), before).done
        assert verdict(state, [datanode(2)], before) is Permission.WAIT


class TestWrongPortsInTheInventory:
    """A refused connection does not prove that a server is down, and so may be stopped."""

    @pytest.mark.parametrize("fields", [{}, {"port": 50010}, {"contact_age_s": None}])
    def test_datanodes_that_send_heartbeats_are_not_down(self, fields: dict[str, Any]) -> None:
        state = cluster(4)
        names = names_of(state, "datanode")
        state = replace(
            state,
            datanode_probes=tuple(DataNodeProbe(instance=name, **NOT_RUNNING) for name in names),
            datanodes=tuple(replace(d, **fields) for d in state.datanodes or ()),
        )
        assert verdict(state, names) is not Permission.OK
        assert not HdfsView(state).down

    def test_a_stopped_datanode_is_down_once_it_misses_a_heartbeat(self) -> None:
        state = replace(cluster(4), datanode_probes=(DataNodeProbe(instance=datanode(4), **NOT_RUNNING),))
        assert shut_down(HdfsView(state), datanode(4), {}).done
        assert datanode(4) not in HdfsView(state).down
        assert datanode(4) in HdfsView(with_datanode(state, 4, contact_age_s=5.0)).down

    def test_journalnodes_that_receive_edits_on_another_port(self) -> None:
        state = healthy()
        state = replace(
            state,
            journalnodes=tuple(replace(node, **NOT_RUNNING) for node in state.journalnodes or ()),
            journal_streams=tuple(
                replace(s, address=s.address.replace("8485", "8486")) for s in state.journal_streams or ()
            ),
        )
        assert verdict(state, names_of(state, "journalnode")) is not Permission.OK


class TestFailoverControllersWithoutAnActiveNameNode:
    @pytest.fixture
    def standbys(self) -> HdfsState:
        return with_namenodes(cluster(4), state="standby")

    @pytest.mark.parametrize(("ago_s", "expected"), [(10_000, Permission.OK), (2, Permission.WAIT)])
    def test_one_may_stop_unless_a_failover_is_in_progress(
        self, standbys: HdfsState, ago_s: int, expected: Permission
    ) -> None:
        state = with_namenodes(standbys, state_since=standbys.taken_at - timedelta(seconds=ago_s))
        assert verdict(state, names_of(state, "zkfc")[:1]) is expected

    @pytest.mark.parametrize(
        "fields", [{"state": None, "error": "Access denied", "error_kind": "answered"}, {"http_error": "timed out"}]
    )
    def test_none_may_stop_while_the_ha_state_is_unknown(self, standbys: HdfsState, fields: dict[str, Any]) -> None:
        assert verdict(with_namenodes(standbys, **fields), names_of(standbys, "zkfc")[:1]) is Permission.WAIT

    def test_the_first_restart_needs_no_failover(self, standbys: HdfsState) -> None:
        planned = targets(HdfsView(standbys), names_of(standbys, "zkfc"), "restart")
        assert [target.acts for target in planned] == [("restart",), ("failover", "restart")]
