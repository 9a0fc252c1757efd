"""The order of a rolling restart, its effects on clients, and the verification of each action."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.gates.stop import gate_facts
from bdops.components.hdfs.operations import restart as order
from bdops.components.hdfs.operations.driver import HdfsDriver
from bdops.components.hdfs.operations.progress import (
    baseline,
    failed_over,
    journalnode_in_sync,
    shut_down,
    verify_started,
)
from bdops.components.hdfs.settings import HdfsRules, Settings
from bdops.core.model import Deployment
from bdops.core.plan import Step, steps_in_waves
from bdops.errors import Refused, UsageError
from bdops.transport.ssh.pool import SshPool
from tests.support.hdfs.states import state_of

GONE = {"error": "Connection refused", "error_kind": "not_running"}


def view_of(changes: dict[str, Any], folder: Path) -> HdfsView:
    return HdfsView(state_of(changes, folder))


def name_of(short: str) -> str:
    return f"prod/hdfs/{short}"


def short(name: str) -> str:
    return name.removeprefix("prod/hdfs/")


def step_of(view: HdfsView, name: str, verb: str = "restart") -> Step:
    (target,) = order.targets(view, [name_of(name)], verb)
    return Step(id="0001", component="hdfs", name=target.name, acts=target.acts, instance=target.name, role=target.role)


def waiting(view: HdfsView, name: str, action: str, before: dict[str, Any] | None = None) -> str:
    """Return what the action waits for, or "" when it is done."""
    step, before = step_of(view, name), before or {}
    actions = {"shutdown-upgrade": shut_down, "roll-edits": journalnode_in_sync}
    if action == "failover":
        result = failed_over(view, step)
    else:
        result = actions.get(action, verify_started)(view, step.name, before)
    assert result.done == (not result.waiting_for)
    return result.waiting_for


class TestOrder:
    def test_journals_standby_failover_former_active_datanodes_by_rack(self, tmp_path: Path) -> None:
        view = view_of({}, tmp_path)
        targets = order.targets(view, sorted(view.names), "restart")
        waves = steps_in_waves("hdfs", targets, gate_facts(view.state))
        assert [[short(s.name) for s in wave] for wave in waves] == [
            ["node1/journalnode"],
            ["node2/journalnode"],
            ["node3/journalnode"],
            ["node2/zkfc"],
            ["node2/namenode"],
            ["node1/namenode"],  # it leads
            ["node1/zkfc"],
            ["node1/datanode", "node2/datanode"],
            ["node3/datanode", "node4/datanode"],
        ]
        assert {s.name: s.leader_last for w in waves for s in w if s.role == "namenode"} == {
            name_of("node1/namenode"): True,
            name_of("node2/namenode"): True,
        }

    def test_a_namenode_and_a_controller_fail_over_before_they_stop(self, tmp_path: Path) -> None:
        view = view_of({}, tmp_path)
        actions = {short(t.name): t.acts for t in order.targets(view, sorted(view.names), "restart")}
        assert actions["node1/namenode"] == actions["node2/zkfc"] == ("failover", "restart")
        assert actions["node1/journalnode"] == ("restart", "roll-edits")
        assert actions["node1/datanode"] == ("shutdown-upgrade", "restart")

    def test_stopped_servers_start_first_in_dependency_order(self, tmp_path: Path) -> None:
        view = view_of(
            {
                "journalnodes.2": {"instance": name_of("node3/journalnode"), **GONE},
                "namenodes.1": {"instance": name_of("node2/namenode"), **GONE},
                "datanode_probes": [{"instance": name_of("node4/datanode"), **GONE}],
                "datanodes.3.contact_age_s": 6.0,
            },
            tmp_path,
        )
        names = [short(t.name) for t in order.targets(view, sorted(view.names), "restart")]
        assert names[:4] == ["node3/journalnode", "node2/namenode", "node4/datanode", "node1/journalnode"]

    def test_a_journalnode_that_was_left_behind_goes_before_the_others(self, tmp_path: Path) -> None:
        view = view_of({"journal_streams.2.out_of_sync": True}, tmp_path)
        first = order.targets(view, sorted(view.names), "restart")[0]
        assert short(first.name) == "node3/journalnode"

    def test_a_start_follows_the_dependency_order(self, tmp_path: Path) -> None:
        view = view_of({}, tmp_path)
        roles = [t.role for t in order.targets(view, sorted(view.names), "start")]
        assert list(dict.fromkeys(roles)) == ["journalnode", "namenode", "zkfc", "datanode"]

    def test_a_namenode_without_another_has_nobody_to_fail_over_to(self, tmp_path: Path) -> None:
        view = view_of({"expected.4": "remove", "namenodes.1": "remove"}, tmp_path)
        assert step_of(view, "node1/namenode").acts == ("restart",)

    def test_the_active_namenode_is_identified(self, tmp_path: Path) -> None:
        view = view_of({"namenodes.1": {"instance": name_of("node2/namenode"), **GONE}}, tmp_path)
        result = {n: order.is_active(view, name_of(n)) for n in ("node1/namenode", "node1/zkfc", "node1/datanode")}
        assert result == {"node1/namenode": True, "node1/zkfc": True, "node1/datanode": False}
        assert order.is_active(view, name_of("node2/namenode")) is None

    def test_the_only_spare_datanode_may_be_too_busy(self, tmp_path: Path) -> None:
        assert order.ONE_REPLACEMENT_WARNING in order.consequences(
            view_of({}, tmp_path), ["prod/hdfs/node1/datanode"], "restart"
        )

    def test_the_effects_on_clients_are_quantified(self, tmp_path: Path) -> None:
        single = [{"address": "10.0.4.1:9866", "blocks": 2, "files": ["/tmp/x", "/tmp/y"]}]
        view = view_of({"survey.single": single}, tmp_path)
        lines = order.consequences(view, sorted(view.names), "restart")
        assert len(lines) == 5
        assert "3 of 3 accept edits now, and 2 must" in lines[0]
        assert "one failover, away from prod/hdfs/node1/namenode" in lines[1]
        assert "4 DataNodes on 2 racks with 360000 replicas" in lines[2]
        assert lines[3] == order.EXCLUDED_NODES_WARNING
        assert "2 blocks with one replica cannot be read meanwhile: /tmp/x, /tmp/y" in lines[4]
        assert order.EXCLUDED_NODES_WARNING not in order.consequences(view, [name_of("node3/datanode")], "restart")
        assert order.consequences(view, [name_of("node2/namenode")], "restart") == ()


class TestFailover:
    def test_a_failover_is_done_when_only_another_namenode_is_active(self, tmp_path: Path) -> None:
        view = view_of({}, tmp_path)
        assert waiting(view, "node2/namenode", "failover") == ""
        assert waiting(view, "node2/zkfc", "failover") == ""
        assert "a NameNode other than prod/hdfs/node1/namenode" in waiting(view, "node1/zkfc", "failover")
        nobody = view_of({"namenodes.0.state": "standby"}, tmp_path)
        assert waiting(nobody, "node1/namenode", "failover") == "one active NameNode (0 are)"

    def test_the_target_is_a_ready_standby_with_a_running_controller(self, tmp_path: Path) -> None:
        assert order.choose_standby(view_of({}, tmp_path)) == (name_of("node2/namenode"), "")
        name, why = order.choose_standby(view_of({"zkfcs.1": {"instance": name_of("node2/zkfc"), **GONE}}, tmp_path))
        assert name is None
        assert "its failover controller does not respond" in why

    def test_the_target_is_selected_by_host_id_or_name(self, tmp_path: Path) -> None:
        view = view_of({}, tmp_path)
        for to in (None, "node2", "nn2", "10.0.2.1", name_of("node2/namenode")):
            (target,) = order.failover_targets(view, to)
            assert target.args["to"] == name_of("node2/namenode")
        assert order.failover_targets(view, "nn1") == ()
        with pytest.raises(UsageError, match="node4"):
            order.failover_targets(view, "node4")

    @pytest.mark.parametrize(
        ("changes", "code"),
        [
            ({"namenodes.0.state": "standby"}, "HDFS_ACTIVE"),
            ({"namenodes.1.state": "active"}, "HDFS_ACTIVE"),
            ({"namenodes.1.safe_mode": True}, "HDFS_STANDBY"),
            ({"namenodes.1.ready": False}, "HDFS_STANDBY"),
            ({"namenodes.1.last_txid": None}, "HDFS_STANDBY"),
            ({"namenodes.0.last_txid": 9_000_000}, "HDFS_STANDBY"),
        ],
    )
    def test_a_failover_is_refused_without_a_ready_standby(
        self, changes: dict[str, Any], code: str, tmp_path: Path
    ) -> None:
        with pytest.raises(Refused) as refused:
            order.failover_targets(view_of(changes, tmp_path), None)
        assert refused.value.code == code


class TestJournalNode:
    def test_a_journalnode_is_in_sync_after_a_new_segment(self, tmp_path: Path) -> None:
        fresh = {"journalnodes.2.txns_written": 0}
        assert waiting(view_of(fresh, tmp_path), "node3/journalnode", "restart") == ""
        assert "during the current edit log segment" in waiting(
            view_of(fresh, tmp_path), "node3/journalnode", "roll-edits"
        )
        rolled = {"journalnodes.2.txns_written": 1}
        before = {"last_txid": 81235}
        assert waiting(view_of(rolled, tmp_path), "node3/journalnode", "roll-edits", before) == ""

    def test_missing_earlier_edits(self, tmp_path: Path) -> None:
        view = view_of({"journalnodes.2.txns_written": 1, "journalnodes.2.last_txid": 80000}, tmp_path)
        assert "81235; it has 80000" in waiting(view, "node3/journalnode", "roll-edits", {"last_txid": 81235})

    def test_unknown_progress(self, tmp_path: Path) -> None:
        view = view_of({"journalnodes.2.http_error": "HTTP 500"}, tmp_path)
        assert "HTTP 500" in waiting(view, "node3/journalnode", "roll-edits")


class TestNameNode:
    @pytest.mark.parametrize(
        ("changes", "words"),
        [
            ({}, ""),
            ({"namenodes.1": {"instance": "prod/hdfs/node2/namenode", **GONE}}, "report its HA state"),
            ({"namenodes.1.state": "initializing"}, "report its HA state"),
            ({"namenodes.1.safe_mode": True}, "it is in safe mode"),
            ({"namenodes.0.last_txid": 9_000_000}, "transactions behind"),
            ({"namenodes.0.live_datanodes": 4, "namenodes.1.reported_datanodes": 3}, "3 of 4 live DataNodes"),
        ],
    )
    def test_recovery(self, changes: dict[str, Any], words: str, tmp_path: Path) -> None:
        result = waiting(view_of(changes, tmp_path), "node2/namenode", "restart")
        assert words in result
        assert bool(words) == bool(result)


def running(uptime_s: int = 30, **record: Any) -> dict[str, Any]:
    """Return the changes for node4's DataNode after a restart and a block report."""
    probes = [{"instance": name_of("node4/datanode"), "uptime_s": uptime_s}]
    changes = {"block_report_age_s": 20.0, **record}
    return {"datanode_probes": probes, **{f"datanodes.3.{key}": value for key, value in changes.items()}}


class TestDataNode:
    BEFORE = {  # noqa: RUF012
        "blocks": {name_of("node4/datanode"): 90000},
        "total_blocks": 120000,
        "low_redundancy": 0,
        "missing": 0,
        "failed_volumes": {name_of("node4/datanode"): 0},
    }

    @pytest.mark.parametrize(
        ("changes", "words"),
        [
            (running(), ""),
            (running(block_report_age_s=40.0), "a full block report since its start"),
            (running(block_report_age_s=None), "none yet"),
            (running(blocks=80000) | {"pending.reconstruction": 900}, "89100 blocks to be reported; 80000 are"),
            (running(blocks=80000) | {"replicated_blocks.low_redundancy": 4}, "89100 blocks to be reported; 80000 are"),
            (running(blocks=80000), ""),  # They were excess replicas.
            (
                running(blocks=80000) | {"namenodes.0.safe_mode": True},
                "89100 blocks to be reported; 80000 are",
            ),  # The NameNode does not count yet.
            (running(blocks=89200), ""),
            (running(blocks=80000) | {"pending.total_blocks": 60000}, ""),  # half of the files were deleted
            (running(contact_age_s=12.0), "last heartbeat"),
            (running(live=False), "to register"),
            (running(failed_volume_count=1), "1 volume that failed"),
            (running() | {"replicated_blocks.missing": 1}, "1 missing blocks"),
            (running() | {"replicated_blocks.low_redundancy": 4}, "4 under-replicated blocks"),
            (running() | {"ec_groups.low_redundancy": 4}, "4 under-replicated erasure-coded groups"),
            (running() | {"ec_groups": None}, "unknown"),
            ({}, "report its uptime"),
            ({"datanode_probes": [{"instance": name_of("node4/datanode"), **GONE}]}, "Connection refused"),
        ],
    )
    def test_recovery(self, changes: dict[str, Any], words: str, tmp_path: Path) -> None:
        result = waiting(view_of(changes, tmp_path), "node4/datanode", "restart", self.BEFORE)
        assert words in result
        assert bool(words) == bool(result)

    @pytest.mark.parametrize(("copying", "words"), [(900, "89100 blocks to be reported; 80000 are"), (0, "")])
    def test_repaired_old_blocks_do_not_hide_newly_under_replicated_ones(
        self, copying: int, words: str, tmp_path: Path
    ) -> None:
        before = self.BEFORE | {"low_redundancy": 50000, "pending": 900}
        changes = {"replicated_blocks.low_redundancy": 40000, "pending.reconstruction": copying}
        result = waiting(view_of(running(blocks=80000) | changes, tmp_path), "node4/datanode", "restart", before)
        assert result == words

    def test_a_datanode_is_shut_down_when_it_does_not_run(self, tmp_path: Path) -> None:
        gone = {"datanode_probes": [{"instance": name_of("node4/datanode"), **GONE}]}
        assert waiting(view_of(gone, tmp_path), "node4/datanode", "shutdown-upgrade") == ""
        assert waiting(view_of(running(), tmp_path), "node4/datanode", "shutdown-upgrade") != ""

    def test_an_automatically_restarted_datanode_is_not_shut_down_twice(self, tmp_path: Path) -> None:
        before = self.BEFORE | baseline(view_of(running(uptime_s=9000), tmp_path))
        assert waiting(view_of(running(), tmp_path), "node4/datanode", "shutdown-upgrade", before) == ""
        unwell = waiting(
            view_of(running(blocks=1) | {"pending.reconstruction": 900}, tmp_path),
            "node4/datanode",
            "shutdown-upgrade",
            before,
        )
        assert "89100 blocks to be reported; 1 are" in unwell


class TestDriver:
    def driver(self) -> HdfsDriver:
        settings = Settings(restart=HdfsRules(standby_lag_txns=5))
        return HdfsDriver(Deployment(cluster="prod", component="hdfs", instances=(), settings=settings), SshPool())

    def test_the_limits_come_from_the_inventory(self, tmp_path: Path) -> None:
        state = state_of({"namenodes.1.last_txid": 81000}, tmp_path)
        view = self.driver().view(state)
        assert "235 transactions behind, of 5 allowed" in (view.why_not_ready(name_of("node2/namenode")) or "")

    def test_the_cluster_is_known_by_its_id_and_two_ids_are_another_cluster(self, tmp_path: Path) -> None:
        driver = self.driver()
        assert driver.identity(state_of({}, tmp_path)) is None
        same = {"namenodes.0.cluster_id": "CID-1", "namenodes.1.cluster_id": "CID-1"}
        assert driver.identity(state_of(same, tmp_path)) == "lab CID-1"
        two = {**same, "namenodes.1.cluster_id": "CID-2"}
        assert driver.identity(state_of(two, tmp_path)) == "lab CID-1 CID-2"

    def test_down_instances_and_their_reasons(self, tmp_path: Path) -> None:
        driver = self.driver()
        assert driver.down(state_of({}, tmp_path)) == {}
        changes = {
            "namenodes.1.state": "initializing",
            "zkfcs.0": {"instance": name_of("node1/zkfc"), **GONE},
            "datanodes.2.contact_age_s": 20.0,
        }
        assert {short(n): why for n, why in driver.down(state_of(changes, tmp_path)).items()} == {
            "node2/namenode": "it is starting",
            "node1/zkfc": "Connection refused",
            "node3/datanode": "last heartbeat 20 s ago",
        }
        unread = driver.down(state_of({"datanodes": None, "unread": {"datanodes": "no answer"}}, tmp_path))
        assert {short(n) for n in unread} == {f"node{n}/datanode" for n in (1, 2, 3, 4)}

    def test_the_baseline_is_json_serializable(self, tmp_path: Path) -> None:
        import json

        result = self.driver().baseline(state_of(running(), tmp_path))
        assert json.loads(json.dumps(result)) == result
        assert result["blocks"][name_of("node1/datanode")] == 90000
        assert result["last_txid"] == 81235
