"""Where HDFS puts blocks, and servers that are not what they seem, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

import os
import subprocess
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.hdfs.collect.collector import starting_state
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.gates.stop import gate_facts
from bdops.components.hdfs.operations.progress import shut_down
from bdops.components.hdfs.operations.restart import targets
from bdops.components.hdfs.state import (
    DataNodeProbe,
    HdfsState,
    Leaving,
    NameNodeState,
    Pending,
    RollingUpgrade,
    VolumeState,
)
from bdops.components.hdfs.views.lists import datanodes
from bdops.core.gate import Permission, evaluate
from bdops.transport.hadoop.http import HttpServer
from bdops.transport.services.managers import own_log_argv
from tests.field.test_common_hdfs import UNFORMATTED, hint
from tests.field.test_hdfs_racks_and_upgrades import with_namenode
from tests.field.test_logs_hdfs import told
from tests.field.test_reports_hdfs_datanodes import TB, WHOLE, can_stop, cluster, with_datanode
from tests.support.answers import check_of
from tests.support.servers import answers, serving


def volume(used: float, kind: str | None = "DISK", **fields: Any) -> VolumeState:
    """One of a TB, with such a part used."""
    room = {"capacity_bytes": TB, "used_bytes": int(used * TB), "remaining_bytes": int((1 - used) * TB)}
    return VolumeState(**{"uuid": f"DS-{kind}-{used}", "kind": kind, **room, **fields})


def loaded(*groups: tuple[int, int, VolumeState], version: str = "3.3.4") -> HdfsState:
    """Groups of DataNodes: how many, with so many threads each, and such a volume."""
    state = cluster(sum(count for count, _, _ in groups), racks=2)
    state = replace(state, namenodes=tuple(replace(n, version=version) for n in state.namenodes or ()))
    number = 0
    for count, threads, disk in groups:
        for _ in range(count):
            number += 1
            state = with_datanode(state, number, transfers=threads, volumes=(disk,), version=version)
    return state


class TestNewBlocksAvoidBusyDataNodes:
    """Writing to some directories failed, and all DataNodes were well and had room. All checks were OK.

    The NameNode gives no new block to a DataNode with more than twice the average of threads. All that had the storage
    type of these directories were such.
    https://www.gresearch.com/news/hdfs-troubleshooting-what-causes-a-storage-type-to-be-blocked/
    """

    def test_all_of_one_storage_type(self) -> None:
        found = check_of(loaded((4, 900, volume(0.4, "ARCHIVE")), (20, 60, volume(0.4))), "HDFS_DATANODE_BUSY")
        assert [(f.object, f.severity) for f in found.objects] == [("storage type ARCHIVE", Severity.WARNING)]
        assert "dfs.namenode.redundancy.considerLoad.factor" in (found.hint or "")

    def test_hadoop_2_has_another_setting(self) -> None:
        state = loaded((4, 900, volume(0.4, "ARCHIVE")), (20, 60, volume(0.4)), version="2.7.3")
        assert "dfs.namenode.replication.considerLoad" in hint(state, "HDFS_DATANODE_BUSY")

    def test_few_new_datanodes_beside_full_ones(self) -> None:
        """All writers go to those with room, until these count as too busy."""
        found = check_of(loaded((6, 400, volume(0.1)), (24, 20, volume(0.9999))), "HDFS_DATANODE_BUSY")
        assert [f.object for f in found.objects] == ["storage type DISK"]

    def test_a_saved_state_without_volumes(self) -> None:
        state = loaded((2, 400, volume(0.1)), (10, 20, volume(0.9999)))
        bare = (replace(d, volumes=(), remaining_bytes=d.volumes[0].remaining_bytes) for d in state.datanodes or ())
        state = replace(state, datanodes=tuple(bare))
        assert check_of(state, "HDFS_DATANODE_BUSY").severity is Severity.WARNING

    def test_one_that_leaves_takes_no_blocks_anyway(self) -> None:
        state = loaded((2, 400, volume(0.1)), (1, 20, volume(0.1)), (20, 20, volume(0.9999)))
        assert check_of(state, "HDFS_DATANODE_BUSY").severity is Severity.OK
        leaving = with_datanode(state, 3, admin_state="decommissioning")
        assert check_of(leaving, "HDFS_DATANODE_BUSY").severity is Severity.WARNING

    @pytest.mark.parametrize(
        "groups",
        [
            ((3, 900, volume(0.4, "ARCHIVE")), (1, 90, volume(0.4, "ARCHIVE")), (20, 60, volume(0.4))),
            ((4, 900, volume(0.4, "SSD")), (20, 60, volume(0.4))),  # new files go to DISK then
            ((4, 30, volume(0.4, "ARCHIVE")), (20, 2, volume(0.4))),  # a moment of a quiet night
            ((4, 900, volume(0.4)), (20, 60, volume(0.4))),
            ((1, 900, volume(0.4)),),
            ((3, 900, volume(0.4)),),
            ((12, 20, volume(0.9999)),),
        ],
    )
    def test_others_take_the_blocks(self, groups: tuple[tuple[int, int, VolumeState], ...]) -> None:
        assert check_of(loaded(*groups), "HDFS_DATANODE_BUSY").severity is Severity.OK

    def test_nothing_is_said_of_what_is_not_told(self) -> None:
        state = loaded((4, 900, volume(0.4, "ARCHIVE")), (20, 60, volume(0.4)))
        assert check_of(with_datanode(state, 9, transfers=None), "HDFS_DATANODE_BUSY").severity is Severity.OK

    def test_the_namenode_writes_it_too(self) -> None:
        """Now and then that is harmless (BlockPlacementPolicyDefault, since Hadoop 3.1)."""
        line = "INFO blockmanagement.BlockPlacementPolicy: Not enough replicas was chosen. Reason: {NODE_TOO_BUSY=4}\n"
        ((_, advice),) = told(line * 30)
        assert "HDFS_DATANODE_BUSY" in advice
        # Of a whole log: who copies three lines wants to know what they mean.
        assert told("INFO namenode.FSNamesystem: all is well\n" * 100 + line * 3) == []


class TestUnevenDisks:
    """Four disks of a DataNode were at 78%, and a new one at 2%. No list told of disks before one was full.

    https://cloud.ru/docs/en/usermanual/mrs/mrs_03_0093
    """

    def use(self, *volumes: VolumeState) -> Any:
        state = with_datanode(cluster(4), 1, volumes=volumes)
        return next(iter(datanodes(state).tables[0].rows))["volume_use"]

    def test_the_list_shows_how_far_they_are_apart(self) -> None:
        assert self.use(*[volume(0.78)] * 4, volume(0.02)) == "2-78%"
        assert self.use(volume(0.5), volume(0.5)) == "50%"

    def test_each_storage_type_is_apart_on_purpose(self) -> None:
        assert self.use(volume(0.1, "SSD"), volume(0.6), volume(0.7)) == "DISK 60-70%, SSD 10%"

    def test_what_holds_no_blocks_does_not_count(self) -> None:
        assert self.use(volume(0.5), volume(0.0, failed=True), volume(0.0, "RAM_DISK")) == "50%"
        assert self.use(volume(0.5), volume(0.0, capacity_bytes=0)) == "50%"
        assert self.use(volume(0.5, None), volume(0.7, None)) == "50-70%"
        assert self.use() is None


def leaving(low: int, copied: int, **fields: Any) -> HdfsState:
    told = {"admin_state": "decommissioning", "leaving": Leaving(low_redundancy=low), **fields}
    state = with_datanode(cluster(20, racks=2), 20, **told)
    counts = replace(WHOLE, low_redundancy=low)
    return replace(state, replicated_blocks=counts, pending=Pending(reconstruction=copied, total_blocks=600000))


class TestSlowDecommission:
    def test_what_makes_it_faster(self) -> None:
        """The advice was to give it up.

        https://github.com/mattshma/bigdata/issues/68
        """
        said = hint(leaving(610000, 76), "HDFS_DATANODE_LEAVING")
        assert said.startswith("wait")
        assert "dfs.namenode.replication.max-streams" in said

    def test_no_datanode_is_gone(self) -> None:
        assert hint(leaving(610000, 76), "HDFS_UNDER_REPLICATED").startswith("see HDFS_DATANODE_LEAVING")
        lost = with_datanode(leaving(610000, 76), 2, live=False)
        assert "LEAVING" not in hint(lost, "HDFS_UNDER_REPLICATED")
        broken = with_datanode(leaving(610000, 76), 2, failed_volume_count=1)
        assert "LEAVING" not in hint(broken, "HDFS_UNDER_REPLICATED")

    def test_maintenance_is_waited_for_too(self) -> None:
        state = leaving(900, 76, admin_state="entering_maintenance")
        assert hint(state, "HDFS_DATANODE_LEAVING").startswith("wait")

    def test_one_that_is_done_may_go(self) -> None:
        state = leaving(0, 0, admin_state="decommissioned")
        assert "bdops hdfs can-stop" in hint(state, "HDFS_DATANODE_LEAVING")

    def test_one_that_finds_no_place_is_not_waited_for(self) -> None:
        assert not hint(leaving(900, 0), "HDFS_DATANODE_LEAVING").startswith("wait")


class TestManyBlocks:
    """Small files: four million blocks on each DataNode. The advice was the same as with few.

    https://docs.otc.t-systems.com/mapreduce-service/umn/fusioninsight_manager_operation_guide_applicable_to_3.x/alarm_reference_applicable_to_mrs_3.x/alm-14026_blocks_on_datanode_exceed_the_threshold.html
    """

    def test_one_that_falls_silent_may_lack_memory(self) -> None:
        state = with_datanode(cluster(6), 2, blocks=4_200_000, contact_age_s=95.0)
        assert "5 GB of heap" in hint(state, "HDFS_DATANODE_STALE")
        assert "heap" not in hint(with_datanode(state, 2, blocks=90000), "HDFS_DATANODE_STALE")
        assert "heap" not in hint(with_datanode(state, 3, contact_age_s=95.0), "HDFS_DATANODE_STALE")

    def test_many_blocks_alone_are_no_trouble(self) -> None:
        assert check_of(with_datanode(cluster(6), 2, blocks=4_200_000), "HDFS_DATANODE_STALE").severity is Severity.OK


class TestVersions:
    """No report: a cluster of the tests was told to go back to an old version on all its DataNodes."""

    def of(self, namenodes: str, *versions: str) -> HdfsState:
        state = cluster(len(versions))
        for number, version in enumerate(versions, 1):
            state = with_datanode(state, number, version=version)
        return replace(state, namenodes=tuple(replace(n, version=namenodes) for n in state.namenodes or ()))

    def test_most_servers_are_newer_than_the_namenodes(self) -> None:
        state = self.of("3.1.1", *["3.3.4"] * 6)
        assert "do not go back" in hint(state, "HDFS_VERSIONS")
        assert "others" not in check_of(state, "HDFS_VERSIONS").objects[0].detail

    def test_most_datanodes_were_left_behind(self) -> None:
        assert hint(self.of("3.3.4", *["3.1.1"] * 6), "HDFS_VERSIONS").startswith("install 3.3.4 there")

    def test_one_new_host_has_other_packages(self) -> None:
        assert hint(self.of("3.3.4", *["3.3.4"] * 6, "3.3.6"), "HDFS_VERSIONS").startswith("install 3.3.4 there")

    def test_datanodes_that_were_upgraded_first(self) -> None:
        """Some had 3.1.2 already, with the old NameNodes; an old DataNode does not start with their folders.

        https://besthub.dev/articles/hdfs-upgrade-from-2-6-0-cdh-to-3-1-2-with-datanode-federation-and-mixed-deployment-21cec0670207
        """
        said = hint(self.of("2.6.0-cdh5.7.0", *["2.6.0-cdh5.7.0"] * 6, "3.1.2"), "HDFS_VERSIONS")
        assert said.startswith("do not install an older version where 3.1.2 runs")

    def test_builds_of_a_vendor(self) -> None:
        assert "do not go back" in hint(self.of("3.0.0-cdh6.2.1", *["3.0.0-cdh6.3.2"] * 6), "HDFS_VERSIONS")
        assert "do not go back" in hint(self.of("2.7.3.2.6.4.0-91", *["2.7.3.2.6.5.0-292"] * 6), "HDFS_VERSIONS")


REFUSED = {"error": "nothing listens on its port", "error_kind": "not_running"}


def verdict(state: HdfsState, role: str, count: int | None = None) -> Permission:
    """Whether the first of a role may be stopped, so many together; all of them where no number is given."""
    return evaluate(gate_facts(state), [e.name for e in state.expected_of(role)][:count]).verdict  # type: ignore[arg-type]


class TestWrongPortsInTheInventory:
    """HDP and Hadoop 2 have other ports. Each server refused at the wrong one, and all could be stopped at once."""

    def refusing(self, **fields: Any) -> HdfsState:
        state = cluster(4)
        probes = tuple(DataNodeProbe(instance=e.name, **REFUSED) for e in state.expected_of("datanode"))  # type: ignore[arg-type]
        served = tuple(replace(d, **fields) for d in state.datanodes or ())
        return replace(state, datanode_probes=probes, datanodes=served)

    @pytest.mark.parametrize("fields", [{}, {"port": 50010}, {"contact_age_s": None}])
    def test_datanodes_that_the_namenode_hears_from_are_not_down(self, fields: dict[str, Any]) -> None:
        state = self.refusing(**fields)
        assert verdict(state, "datanode") is not Permission.OK
        assert not HdfsView(state).down
        assert not HdfsView(state).missed

    def test_one_that_has_ended_is_down_some_seconds_later(self) -> None:
        state = cluster(4)
        name = state.expected_of("datanode")[3].name
        state = replace(state, datanode_probes=(DataNodeProbe(instance=name, **REFUSED),))  # type: ignore[arg-type]
        assert shut_down(HdfsView(state), name, {}).done
        assert can_stop(state, "dn-1").verdict is Permission.WAIT
        # It had answered at that port when the job began.
        assert can_stop(state, "dn-1", before={"started_at": {name: 1.0}}).verdict is Permission.OK
        assert can_stop(with_datanode(state, 4, contact_age_s=5.0), "dn-1").verdict is Permission.OK

    def test_journalnodes_that_get_edits_at_another_port(self) -> None:
        state = cluster(4)
        down = replace(state, journalnodes=tuple(replace(j, **REFUSED) for j in state.journalnodes or ()))
        streams = tuple(replace(s, address=s.address.replace("8485", "8486")) for s in state.journal_streams or ())
        assert verdict(replace(down, journal_streams=streams), "journalnode") is not Permission.OK
        assert HdfsView(down).down

    def test_a_namenode_whose_web_server_answers_runs(self) -> None:
        body = '{"beans": [{"LoadingEditsPercentComplete": 1.0, "HeapMemoryUsage": {"used": 1, "max": 9}}]}'
        page = f"HTTP/1.1 200 OK\r\nContent-Length: {len(body)}\r\nConnection: close\r\n\r\n{body}"
        with serving(answers(page)) as port, HttpServer("127.0.0.1", port, user="hdfs", timeout_s=5) as http:
            found = starting_state(NameNodeState(instance="nn1"), http)
        assert found is not None
        assert (found.error_kind, "rpc_port" in (found.error or "")) == ("silent", True)


class TestFailoverControllers:
    """They may go where no NameNode is active. That none was seen to be was taken for that."""

    def standbys(self, **fields: Any) -> HdfsState:
        return with_namenode(cluster(4), 0, **{"state": "standby", **fields})

    def test_where_surely_none_is_active(self) -> None:
        assert verdict(self.standbys(), "zkfc", 1) is Permission.OK
        long_ago = self.standbys().taken_at - timedelta(hours=3)
        assert verdict(self.standbys(state_since=long_ago), "zkfc", 1) is Permission.OK

    def test_where_the_namenodes_do_not_say(self) -> None:
        denied = {"state": None, "error": "access denied", "error_kind": "answered"}
        state = with_namenode(self.standbys(**denied), 1, **denied)
        assert verdict(state, "zkfc", 1) is Permission.WAIT
        assert verdict(self.standbys(http_error="no answer"), "zkfc", 1) is Permission.WAIT

    def test_during_a_failover(self) -> None:
        just_now = self.standbys().taken_at - timedelta(seconds=2)
        assert verdict(self.standbys(state_since=just_now), "zkfc", 1) is Permission.WAIT

    def test_the_restart_of_the_first_needs_no_failover(self) -> None:
        """Nobody could take over, and the job waited for that."""
        state = self.standbys()
        found = targets(HdfsView(state), [e.name for e in state.expected_of("zkfc")], "restart")
        assert [t.acts for t in found] == [("restart",), ("failover", "restart")]


class TestEmptyJournalNodes:
    """With `VERSION` alone an empty one votes. With one that was behind it is a majority without the last edits."""

    def one_empty(self, **second: Any) -> HdfsState:
        state = cluster(4)
        first, other, third = state.journalnodes or ()
        third = replace(third, error=UNFORMATTED, error_kind="answered", last_txid=None)
        return replace(state, journalnodes=(first, replace(other, **second), third))

    def test_another_one_is_down(self) -> None:
        said = hint(self.one_empty(**REFUSED), "HDFS_JOURNAL_QUORUM")
        assert said.startswith("start batch/hdfs/jn-1/journalnode first")

    def test_another_one_has_fewer_edits(self) -> None:
        state = with_namenode(self.one_empty(last_txid=81000), 0, state="standby")
        assert "copy the whole edits directory of batch/hdfs/jn-0" in hint(state, "HDFS_JOURNAL_QUORUM")

    def test_all_others_are_whole(self) -> None:
        assert "copy `current/VERSION`" in hint(self.one_empty(), "HDFS_JOURNAL_QUORUM")


class TestTheWayBackFromAnUpgrade:
    """One hour after it began the advice was to finalise it: then nobody can go back."""

    def test_the_balancer_waits(self) -> None:
        state = with_datanode(cluster(4), 1, used_bytes=9 * TB, remaining_bytes=TB)
        upgrade = RollingUpgrade(under_way=True, rollback_image=True, started_at=state.taken_at - timedelta(hours=1))
        said = hint(replace(state, rolling_upgrade=upgrade), "HDFS_SKEW")
        assert said.startswith("wait with the balancer")
        assert said.endswith("See HDFS_ROLLING_UPGRADE")

    def test_no_warning_in_the_first_days(self) -> None:
        state = with_namenode(cluster(4), 0, upgrade_finalized=False)
        assert check_of(state, "HDFS_UPGRADE").severity is Severity.WARNING
        began = with_namenode(state, 0, started_at=state.taken_at - timedelta(hours=1))
        assert check_of(began, "HDFS_UPGRADE").severity is Severity.OK
        assert "not known" in hint(replace(state, replicated_blocks=None), "HDFS_UPGRADE")


def test_an_older_host_has_smaller_disks() -> None:
    """Each was told to be perhaps not mounted."""
    state = cluster(6)
    large = (volume(0.4, capacity_bytes=10 * TB),) * 2
    state = replace(state, datanodes=tuple(replace(d, volumes=large) for d in state.datanodes or ()))
    old = volume(0.4, capacity_bytes=2 * TB)
    assert check_of(with_datanode(state, 1, volumes=(old, old)), "HDFS_VOLUME_FAILED").severity is Severity.OK
    for volumes in ((*large, old), (replace(old, mount="/"),)):
        assert check_of(with_datanode(state, 1, volumes=volumes), "HDFS_VOLUME_FAILED").severity is Severity.WARNING


def test_no_journalnodes_are_not_slow_ones() -> None:
    state = replace(cluster(4), journalnodes=(), journal_streams=())
    state = with_namenode(state, 0, rpc_wait_ms=9000.0, rpc_waiting=900)
    assert check_of(state, "HDFS_RPC_QUEUE").severity is not Severity.OK
    assert "JOURNAL" not in hint(state, "HDFS_RPC_QUEUE")


def test_a_host_that_is_off_is_not_asked_for_a_log() -> None:
    state = cluster(4)
    name = state.expected_of("datanode")[3].name
    state = replace(state, datanodes=(state.datanodes or ())[:3])
    off = DataNodeProbe(instance=name, error="no answer within 3 s", error_kind="silent")
    assert HdfsView(replace(state, datanode_probes=(off,))).missed == frozenset()
    assert HdfsView(replace(state, datanode_probes=(replace(off, error_kind="not_running"),))).missed == {name}


def test_an_old_log_tells_nothing_of_today(tmp_path: Path) -> None:
    for folder, text in (("old", "of last year"), ("new", "of today")):
        (tmp_path / folder).mkdir()
        (tmp_path / folder / "hadoop-hdfs-datanode-a.log").write_text(f"{text}\n")
    os.utime(tmp_path / "old" / "hadoop-hdfs-datanode-a.log", (1e9, 1e9))
    argv = own_log_argv([str(tmp_path / "old"), str(tmp_path / "new")], "datanode", 10, 0)
    assert subprocess.run(argv, capture_output=True, text=True, check=False).stdout == "of today\n"
