"""What operators of HDFS meet most often, and what is right to say; what a case leaves out is healthy."""

from __future__ import annotations

import json
from dataclasses import fields, replace
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.collect.active_namenode import ActiveSource, quota_use
from bdops.components.hdfs.collect.collector import read_router
from bdops.components.hdfs.component import COMPONENT
from bdops.components.hdfs.facts.placement import places
from bdops.components.hdfs.gates.stop import gate_facts
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.settings import Settings
from bdops.components.hdfs.state import HdfsState, Leaving, Pending, SlowServer, VolumeState
from bdops.components.hdfs.views.lists import datanodes
from bdops.core.gate import Permission, evaluate
from bdops.errors import Unreachable
from bdops.transport.hadoop.http import HttpServer
from tests.field.test_reports_hdfs_datanodes import TB, WHOLE, cluster, with_datanode
from tests.field.test_reports_hdfs_namenodes import NOBODY_ACTIVE, can_stop, gone, state_of
from tests.support.answers import check_of, checks_of
from tests.support.servers import answers, serving

UNFORMATTED = "JournalNotFormattedException: Journal Storage Directory /jn/prod not formatted"


def hint(state: HdfsState, code: str) -> str:
    return check_of(state, code).hint or ""


def disk(name: str) -> VolumeState:
    return VolumeState(uuid=name, kind="DISK", capacity_bytes=5 * TB, used_bytes=2 * TB, remaining_bytes=3 * TB)


def empty_journals(*numbers: int) -> dict[str, Any]:
    said = {f"journalnodes.{n}.error": UNFORMATTED for n in numbers}
    return {**said, **{f"journalnodes.{n}.error_kind": "answered" for n in numbers}}


class TestNameNodes:
    def test_a_stuck_failover_controller_may_be_restarted(self, tmp_path: Path) -> None:
        """Both NameNodes were standby, for the controllers' sessions were lost. The gate said to wait, for ever.

        https://support.huaweicloud.com/intl/en-us/cmpntguide-mrs/mrs_01_1706.html
        """
        state = state_of(NOBODY_ACTIVE, tmp_path)
        assert can_stop(state, "node1/zkfc").verdict is Permission.OK
        assert can_stop(state, "node1/zkfc", "node2/zkfc").verdict is not Permission.OK
        assert can_stop(state, "node1/namenode").verdict is Permission.WAIT
        during_a_job = gate_facts(state, {"last_txid": 81235})
        assert evaluate(during_a_job, ["prod/hdfs/node1/zkfc"]).verdict is Permission.WAIT

    def test_no_namenode_that_ended_is_formatted(self, tmp_path: Path) -> None:
        """`NameNode is not formatted`, said its log: a volume was not there.

        https://github.com/apache-spark-on-k8s/kubernetes-HDFS/issues/49
        """
        ended = {**NOBODY_ACTIVE, "namenodes.0": gone(1), "namenodes.1": gone(2)}
        assert "Format no NameNode" in hint(state_of(ended, tmp_path), "HDFS_NAMENODE_DOWN")

    def test_a_namenode_that_ended_for_a_pause_is_just_started(self, tmp_path: Path) -> None:
        """https://learnerkb.com/post/ipcs-epoch-x-is-less-than-the-last-promised-epoch-y/"""
        said = hint(state_of({"namenodes.1": gone(2)}, tmp_path), "HDFS_NAMENODE_DOWN")
        assert said.startswith("read its log, then start it: an old `epoch`")

    def test_a_controller_that_ends_for_want_of_its_znode(self, tmp_path: Path) -> None:
        """`Parent znode does not exist`: to start it again does not help."""
        down = {f"zkfcs.{n}.error": "nothing listens on port 8019" for n in (0, 1)}
        assert "hdfs zkfc -formatZK" in hint(state_of({**NOBODY_ACTIVE, **down}, tmp_path), "HDFS_ACTIVE_NAMENODE")

    def test_namenodes_that_fail_over_several_times_a_week(self, tmp_path: Path) -> None:
        """They stood still for garbage collection. All checks were OK.

        https://phabricator.wikimedia.org/T193257
        http://people.apache.org/~liuml07/2017/06/26/My-HA-HDFS-cluster-NameNodes-are-failing-over-too-frequently/
        """
        since = {"namenodes.0.started_at": "2026-10-24T12:00:00Z"}
        state = state_of({**since, "namenodes.0.long_pauses": 19}, tmp_path)
        found = check_of(state, "HDFS_NAMENODE_PAUSES")
        assert found.severity is Severity.WARNING
        assert "garbage collection log" in (found.hint or "")
        just_started = {"namenodes.0.started_at": "2026-11-23T11:00:00Z", "namenodes.0.long_pauses": 4}
        assert check_of(state_of(just_started, tmp_path), "HDFS_NAMENODE_PAUSES").severity is Severity.OK

    @pytest.mark.parametrize(
        ("standby", "wanted"),
        [
            ({"checkpoint_txid": 81000}, "does not get them"),
            ({"safe_mode": True}, "see HDFS_SAFE_MODE"),
            ({}, "`StandbyCheckpointer`"),
        ],
    )
    def test_no_checkpoint_comes_though_the_standby_runs(
        self, standby: dict[str, Any], wanted: str, tmp_path: Path
    ) -> None:
        """The advice was to see that the standby runs: it did.

        https://community.cloudera.com/t5/Support-Questions/Checkpoint-Status-on-name-node/td-p/19918/page/2
        """
        old = {f"namenodes.{n}.checkpoint_at": "2026-11-22T12:00:00Z" for n in (0, 1)}
        state = state_of({**old, **{f"namenodes.1.{k}": v for k, v in standby.items()}}, tmp_path)
        assert wanted in hint(state, "HDFS_CHECKPOINT_AGE")

    def test_an_upgrade_that_was_not_finalised_holds_room_and_the_balancer(self) -> None:
        """Ambari warns of it; nothing was said here.

        https://docs.cloudera.com/HDPDocuments/HDP2/HDP-2.6.0/bk_ambari-upgrade-best-practices/content/finalize_upgrade.html
        https://docs.cloudera.com/runtime/7.2.16/scaling-namespaces/topics/hdfs-exit-statuses-for-the-hdfs-balancer.html
        """
        healthy = cluster(4)
        state = replace(
            with_datanode(healthy, 1, used_bytes=9 * TB, remaining_bytes=TB),
            namenodes=tuple(replace(n, upgrade_finalized=False) for n in healthy.namenodes or ()),
        )
        assert "-finalizeUpgrade" in hint(state, "HDFS_UPGRADE")
        assert hint(state, "HDFS_SKEW").startswith("wait with the balancer")
        full = tuple(replace(d, used_bytes=9 * TB, remaining_bytes=TB) for d in state.datanodes or ())
        assert "see HDFS_UPGRADE" in hint(replace(state, datanodes=full), "HDFS_CAPACITY")

    def test_versions_may_differ_while_servers_are_being_restarted(self, tmp_path: Path) -> None:
        old = {"datanodes.2.version": "3.4.1"}
        recent = {**old, "namenodes.1.started_at": "2026-11-23T08:00:00Z"}
        assert check_of(state_of(recent, tmp_path), "HDFS_VERSIONS").severity is Severity.OK
        assert check_of(state_of(old, tmp_path), "HDFS_VERSIONS").severity is Severity.WARNING


class TestJournalNodes:
    def test_one_that_is_empty_is_filled_from_another(self, tmp_path: Path) -> None:
        assert "copy `current/VERSION`" in hint(state_of(empty_journals(2), tmp_path), "HDFS_JOURNAL_QUORUM")

    def test_a_majority_of_empty_ones_would_forget_edits(self, tmp_path: Path) -> None:
        """The advice was to copy VERSION alone. Two of three without edits are a majority that has none.

        https://github.com/mattshma/bigdata/issues/45
        """
        ended = {**NOBODY_ACTIVE, "namenodes.0": gone(1), "namenodes.1": gone(2)}
        said = hint(state_of({**ended, **empty_journals(1, 2)}, tmp_path), "HDFS_JOURNAL_QUORUM")
        assert "copy the whole edits directory of prod/hdfs/node1/journalnode" in said

    def test_when_all_are_empty_there_is_none_to_copy_from(self, tmp_path: Path) -> None:
        """https://github.com/apache/ambari/pull/1302"""
        ended = {**NOBODY_ACTIVE, "namenodes.0": gone(1), "namenodes.1": gone(2)}
        said = hint(state_of({**ended, **empty_journals(0, 1, 2)}, tmp_path), "HDFS_JOURNAL_QUORUM")
        assert "-initializeSharedEdits" in said
        assert "Format no NameNode" in said

    def test_one_that_runs_is_not_to_be_started(self, tmp_path: Path) -> None:
        """https://support.huaweicloud.com/intl/en-us/usermanual-mrs/ALM-14012.html"""
        left = state_of({"journal_streams.2.out_of_sync": True}, tmp_path)
        assert hint(left, "HDFS_JOURNAL_QUORUM").startswith("it runs, and was left behind: `hdfs dfsadmin -rollEdits`")


class TestDataNodes:
    def test_none_has_registered(self) -> None:
        """The NameNode's name led to 127.0.0.1, or it had been formatted. Many delete all data directories then.

        https://openillumi.com/en/en-hadoop-datanode-not-starting-troubleshooting
        """
        said = hint(replace(cluster(4), datanodes=()), "HDFS_DATANODE_MISSING")
        assert "format" in said
        assert "delete nothing" in said

    def test_no_place_for_the_copies_of_one_that_leaves(self) -> None:
        """Three DataNodes, three copies: it never ended, and the advice was to give up, or nothing."""
        left = Leaving(low_redundancy=500, only_copies=0, open_files=0)
        state = with_datanode(cluster(3), 1, admin_state="decommissioning", leaving=left)
        said = hint(state, "HDFS_DATANODE_LEAVING")
        assert said.startswith("2 DataNodes would stay, and files want 3 copies")
        assert "`hdfs dfs -setrep 2 PATH`" in said
        last = hint(with_datanode(cluster(2), 1, admin_state="decommissioning", leaving=left), "HDFS_DATANODE_LEAVING")
        assert last.startswith("1 DataNode would stay")
        assert "setrep" not in last

    def test_ports_of_an_older_hadoop_are_no_lost_datanodes(self) -> None:
        """Hadoop 2, CDH 5 and HDP have 50010. All DataNodes were said to be unknown, and were to be started.

        https://issues.apache.org/jira/browse/HDFS-9427
        """
        healthy = cluster(4)
        state = replace(healthy, datanodes=tuple(replace(d, port=50010) for d in healthy.datanodes or ()))
        found = check_of(state, "HDFS_DATANODE_MISSING")
        assert (found.severity, len(found.objects)) == (Severity.WARNING, 4)
        assert "data_port: 50010" in (found.hint or "")
        assert hint(state, "HDFS_DATANODE_UNKNOWN").startswith("see HDFS_DATANODE_MISSING")
        listed = [row["problem"] for row in datanodes(state).tables[0].rows if row["state"] == "missing"]
        assert listed == ["serves at port 50010, and the inventory says 9866"] * 4
        lost = replace(state, replicated_blocks=replace(WHOLE, low_redundancy=5, missing=2))
        assert hint(lost, "HDFS_MISSING_BLOCKS").startswith("no DataNode is away")
        assert "look at" not in check_of(lost, "HDFS_UNDER_REPLICATED").summary
        assert places(state) == 4
        begun = {"safe_mode": True, "safe_mode_reason": "The reported blocks 0 needs additional 9 blocks"}
        nodes = (replace(n, live_datanodes=4, reported_datanodes=2, **begun) for n in state.namenodes or ())
        assert hint(replace(state, namenodes=tuple(nodes)), "HDFS_SAFE_MODE").startswith("wait: DataNodes are still")
        really = replace(state, datanodes=(state.datanodes or ())[1:])
        assert [f.object for f in check_of(really, "HDFS_DATANODE_MISSING").objects] == ["batch/hdfs/dn-1/datanode"]

    def test_a_web_port_that_refuses_may_be_that_of_another_version(self) -> None:
        # Nobody listens at this address of the loopback.
        with HttpServer("127.255.1.7", 9870, user="hdfs", timeout_s=5) as http, pytest.raises(Unreachable) as raised:
            http.ask("/jmx")
        assert "50070" in raised.value.message

    def test_a_data_disk_that_is_not_mounted(self) -> None:
        """After a reboot its folder was on the system's disk, which filled up. Ambari has an alert for it."""
        disks = (disk("a"), disk("b"))
        base = cluster(6)
        healthy = replace(base, datanodes=tuple(replace(d, volumes=disks) for d in base.datanodes or ()))
        small = replace(disk("c"), capacity_bytes=TB // 20, mount="/")
        state = with_datanode(healthy, 1, volumes=(*disks, small))
        found = check_of(state, "HDFS_VOLUME_FAILED")
        assert [f.object for f in found.objects] == ["batch/hdfs/dn-1/datanode"]
        assert "not mounted" in (found.hint or "")
        tiny = with_datanode(healthy, 1, volumes=(*disks, replace(small, capacity_bytes=TB // 10_000, mount="/x")))
        assert check_of(tiny, "HDFS_VOLUME_FAILED").severity is Severity.OK
        everywhere = tuple(replace(d, volumes=(*disks, small)) for d in healthy.datanodes or ())
        assert check_of(replace(healthy, datanodes=everywhere), "HDFS_VOLUME_FAILED").severity is Severity.OK

    def test_a_whole_rack_that_is_dead_is_its_switch(self) -> None:
        state = cluster(6, racks=3)
        for number, d in enumerate(state.datanodes or (), 1):
            if d.rack == "/r2":
                state = with_datanode(state, number, live=False, contact_age_s=900.0)
        assert "the switch and the power of rack /r2" in hint(state, "HDFS_DATANODE_DEAD")

    @pytest.mark.parametrize(
        "peer",
        [
            {"SlowNode": "10.0.3.2:50075", "ReportingNodes": ["10.0.3.1:50075", "10.0.3.4:50075"]},
            {
                "SlowNode": "10.0.3.2:9864",
                "SlowPeerLatencyWithReportingNodes": [
                    {"ReportingNode": "10.0.3.1:9864", "ReportedLatency": 812.5, "MedianLatency": 1.8},
                    {"ReportingNode": "10.0.3.4:9864", "ReportedLatency": 640.0, "MedianLatency": 1.7},
                ],
            },
        ],
        ids=["2.9 to 3.3", "3.4"],
    )
    def test_one_slow_datanode_slows_all_writers(self, peer: dict[str, Any]) -> None:
        """It sends its heartbeats, and everybody is still sent to it. HDFS told it, and nobody asked.

        https://docs.cloudera.com/cdp-private-cloud-base/7.1.7/scaling-namespaces/topics/hdfs-enable-detection-of-slow-datanodes.html
        """
        disk = {"SlowDiskID": "10.0.3.4:9867:/data3/dfs/dn", "Latencies": {"READ": None, "WRITE": 350.0}}
        status = {"SlowPeersReport": json.dumps([peer]), "SlowDisksReport": json.dumps([disk])}
        slow = parse.slow_servers(status)
        found = check_of(replace(cluster(4), slow_servers=slow), "HDFS_DATANODE_SLOW")
        assert [f.object for f in found.objects] == [
            "batch/hdfs/dn-2/datanode",
            "batch/hdfs/dn-4/datanode /data3/dfs/dn",
        ]
        assert parse.slow_servers({"SlowPeersReport": None}) is None
        assert parse.slow_servers({"SlowPeersReport": "[]", "SlowDisksReport": None}) == ()
        one = replace(cluster(4), slow_servers=(SlowServer(address="10.0.3.2"),))
        assert check_of(one, "HDFS_DATANODE_SLOW").severity is Severity.OK

    def test_hadoop_2_has_no_disk_balancer(self) -> None:
        healthy = cluster(4)
        volumes = (replace(disk("full"), remaining_bytes=0), disk("other"))
        old = with_datanode(healthy, 1, volumes=volumes, version="2.7.3")
        assert "volume.choosing.policy" in hint(old, "HDFS_DATANODE_FULL")
        new = with_datanode(healthy, 1, volumes=volumes, version="3.3.6")
        assert hint(new, "HDFS_DATANODE_FULL").startswith("`bdops hdfs disks")


class TestBlocksAndRoom:
    def test_files_of_one_copy_may_be_deleted_when_their_disk_is_lost(self, tmp_path: Path) -> None:
        """https://docs.cloudera.com/HDPDocuments/Ambari-2.7.4.0/managing-and-monitoring-ambari/content/amb_hdfs_service_alerts.html"""
        counts = {"replicated_blocks.missing": 12, "replicated_blocks.missing_rf1": 12}
        said = hint(state_of(counts, tmp_path), "HDFS_MISSING_BLOCKS")
        assert said.index("Delete no files before that") < said.index("`hdfs fsck FILE -delete`")

    def test_deleted_blocks_go_in_their_own_time(self) -> None:
        """The advice was about the speed of copying."""
        state = replace(cluster(4), pending=Pending(reconstruction=0, deletion=30_000_000, total_blocks=50_000_000))
        assert "dfs.block.invalidate.limit" in hint(state, "HDFS_PENDING")
        full = tuple(replace(d, used_bytes=9 * TB, remaining_bytes=TB) for d in state.datanodes or ())
        assert "30000000 deleted blocks are still on the disks" in hint(replace(state, datanodes=full), "HDFS_CAPACITY")

    def test_blocks_that_only_change_their_racks(self, tmp_path: Path) -> None:
        """After racks were named all blocks counted as under-replicated. The advice spoke of missing copies."""
        counts = {"replicated_blocks.low_redundancy": 90000, "replicated_blocks.badly_distributed": 90000}
        found = check_of(state_of(counts, tmp_path), "HDFS_UNDER_REPLICATED")
        assert "with all copies, on too few racks" in found.summary
        assert (found.hint or "").startswith("nothing is lost")

    def test_a_directory_without_quota_left(self) -> None:
        """Writers failed, and HDFS was half empty. A quota of -1 is none, and travels as a large number.

        https://hadoop.apache.org/docs/r2.7.6/hadoop-project-dist/hadoop-hdfs/HdfsQuotaAdminGuide.html
        """
        told = pb.QuotaUsageProto(fileAndDirectoryCount=12, quota=2**64 - 1, spaceConsumed=99 * TB, spaceQuota=100 * TB)
        use = quota_use("/data/etl", told)
        assert (use.names_quota, use.space_quota_bytes) == (None, 100 * TB)
        found = check_of(replace(cluster(4), quotas=(use,)), "HDFS_QUOTA")
        assert found.severity is Severity.CRITICAL
        assert "-setSpaceQuota" in (found.hint or "")


def test_a_router_that_knows_no_active_namenode() -> None:
    """Clients of one nameservice failed, whose NameNodes were well: no router had heard of them.

    https://github.com/apache/hadoop/pull/5138
    """
    nodes = {
        "ns1-nn1": {"nameserviceId": "ns1", "state": "ACTIVE"},
        "ns1-nn2": {"nameserviceId": "ns1", "state": "STANDBY"},
        "ns2-nn1": {"nameserviceId": "ns2", "state": "EXPIRED"},
    }
    body = json.dumps({"beans": [{"RouterStatus": "RUNNING", "Namenodes": json.dumps(nodes)}]})
    page = f"HTTP/1.1 200 OK\r\nContent-Length: {len(body)}\r\nConnection: close\r\n\r\n{body}"
    with serving(answers(page)) as port:
        router = read_router(f"127.0.0.1:{port}", Settings(), 5)
    assert (router.status, router.without_active) == ("RUNNING", ("ns2",))
    found = check_of(replace(cluster(4), routers=(router,)), "HDFS_ROUTER")
    assert found.severity is Severity.CRITICAL
    assert "no active NameNode of ns2" in found.objects[0].detail


def test_what_was_not_read_of_quotas_is_not_taken_for_none() -> None:
    codes = checks_of(cluster(4))
    assert "HDFS_QUOTA" not in codes
    state = replace(cluster(4), unread={"quotas": "no NameNode is active"})
    assert check_of(state, "HDFS_QUOTA").severity is Severity.UNKNOWN
    assert {"quotas", "slow_servers"} <= set(dir(ActiveSource))


def test_checks_name_all_readings_that_their_advice_needs(tmp_path: Path) -> None:
    """A live run reads for a check what it names, and no more; the NameNodes are there in any case."""
    apart = {"expected", "unread", "cluster", "taken_at", "component", "version", "nameservice", "beside"}
    readings = {f.name for f in fields(HdfsState)} - apart - {"namenodes", "backup_policy"}
    cases = json.loads((Path(__file__).parents[1] / "unit/components/hdfs/data/cases.json").read_text())
    for case in cases:
        state = replace(state_of(case["set"], tmp_path), datanode_probes=None)
        for one in COMPONENT.checks:
            less = replace(state, **dict.fromkeys(readings - {*one.needs, *one.uses}, None))
            assert run_checks([one], less, component="hdfs") == run_checks([one], state, component="hdfs"), (
                case["name"],
                one.code,
            )
