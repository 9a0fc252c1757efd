"""Silent DataNodes, hosts installed anew, copies that count as corrupt, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

import json
from dataclasses import replace

from bdops.checks.model import Severity
from bdops.components.hdfs.log_lines import LOG_RULES
from bdops.components.hdfs.state import BlockState, CorruptFiles, DegradedBlocks, HdfsState, Pending
from bdops.logs.matcher import explain
from tests.field.test_common_hdfs import hint
from tests.field.test_logs_hdfs import told
from tests.field.test_reports_hdfs_datanodes import TB, WHOLE, cluster, with_datanode
from tests.support.answers import check_of

START = "2024-01-01 00:00:00,000 ERROR namenode.NameNode: Failed to start namenode.\n"
JOURNALS = (
    "FATAL namenode.FSEditLog: Error: recoverUnfinalizedSegments failed for required journal (JournalAndStream)\n"
    "org.apache.hadoop.hdfs.qjournal.client.QuorumException: Got too many exceptions to achieve quorum size 2/3.\n"
)


def test_the_line_with_the_cause_is_shown() -> None:
    text = START + "java.lang.InternalError\n\tat sun.security.ec.SunEC.initialize(Native Method)"
    assert [line for _, _, line in explain(text.splitlines(), LOG_RULES)] == ["java.lang.InternalError"]


def test_what_is_no_trouble_of_a_server() -> None:
    """One DataNode that has moved; a user who asks for what only admins may."""
    usual = "INFO all is well\n" * 100
    moved = (
        "ERROR BLOCK* NameSystem.getDatanode: Data node D is attempting to report. Node E is expected to serve this "
    )
    assert told(usual + moved + "storage.") == []
    assert "one identity" in told(usual + (moved + "storage.\n") * 6)[0][0]
    assert told("WARN ha.BootstrapStandby: Unable to fetch namespace information from remote NN at nn2/10.0.0.2") == []
    user = "User joe is not authorized for protocol interface org.apache.hadoop.hdfs.protocol.ClientDatanodeProtocol"
    assert told(user) == []


def test_new_copies_find_no_place_though_all_is_well() -> None:
    """After Kerberos was switched on, HBase could not write.

    https://github.com/iflytek/datasophon/issues/445
    """
    line = "WARN blockmanagement.BlockPlacementPolicy: Failed to place enough replicas, still in need of 3 to reach 3"
    assert "clients do not reach them" in told(line)[0][1]


class TestHostsThatWereInstalledAnew:
    """They came back empty, and some blocks had all copies there. Nothing named them, and a balancer was advised.

    https://engineering.linkedin.com/blog/2020/learnings-from-a-recent-hadoop-incident
    """

    def state(self, missing: int = 240) -> HdfsState:
        state = cluster(40, racks=8)
        for number in (3, 11, 19):
            state = with_datanode(state, number, used_bytes=10**6, remaining_bytes=10 * TB - 10**6, blocks=12)
        counts = replace(WHOLE, low_redundancy=90000, missing=missing, total=1200000)
        return replace(state, replicated_blocks=counts, corrupt_files=CorruptFiles(paths=("/a",) if missing else ()))

    def test_they_are_named(self) -> None:
        assert hint(self.state(), "HDFS_MISSING_BLOCKS").startswith("look at batch/hdfs/dn-11/datanode")
        assert "dn-19" in hint(self.state(), "HDFS_UNDER_REPLICATED")

    def test_the_balancer_waits(self) -> None:
        assert hint(self.state(), "HDFS_SKEW").startswith("see HDFS_MISSING_BLOCKS")
        assert hint(self.state(missing=0), "HDFS_SKEW").startswith("run the balancer")

    def test_a_cluster_that_is_new_has_none(self) -> None:
        state = replace(cluster(6), replicated_blocks=replace(WHOLE, missing=1))
        young = tuple(replace(d, used_bytes=10**6 * n) for n, d in enumerate(state.datanodes or ()))
        assert "next to no data" not in hint(replace(state, datanodes=young), "HDFS_MISSING_BLOCKS")


def test_datanodes_behind_one_address_where_the_inventory_has_names() -> None:
    """Beside https://github.com/Gradiant/bigdata-charts/issues/3, where it has numbers."""
    state = cluster(3)
    named = (replace(e, address=f"{e.host}.svc", ips=(e.address,)) for e in state.expected or ())
    one = replace((state.datanodes or ())[1], address="10.1.96.1")
    state = replace(state, expected=tuple(named), datanodes=(one,))
    found = check_of(state, "HDFS_DATANODE_MISSING")
    assert found.severity is Severity.CRITICAL
    assert "take each other's place" in (found.hint or "")


def test_servers_with_a_network_of_their_own_take_nobodys_place() -> None:
    """All register under other addresses than those that their names lead to here, and one has never started."""
    state = cluster(5)
    named = (replace(e, address=f"{e.host}.svc", ips=(f"192.168.0.{n}",)) for n, e in enumerate(state.expected or ()))
    state = replace(state, expected=tuple(named), datanodes=(state.datanodes or ())[:4])
    found = check_of(state, "HDFS_DATANODE_MISSING")
    assert len(found.objects) == 1
    assert "take each other's place" not in (found.hint or "")


def test_a_log_in_json_has_its_exceptions_in_a_list() -> None:
    """Only `Failed to start namenode` was seen of it.

    https://github.com/apache-spark-on-k8s/kubernetes-HDFS/issues/93
    """
    entry = {
        "name": "org.apache.hadoop.hdfs.server.namenode.NameNode",
        "level": "ERROR",
        "message": "Failed to start namenode.",
        "exceptionclass": "java.io.IOException",
        "stack": ["java.io.IOException: Port in use: 0.0.0.0:9870", "\tat org.apache.hadoop.http.HttpServer2.bind(1)"],
    }
    assert told(json.dumps(entry)) == told(json.dumps(entry, separators=(",", ":")))
    assert told(json.dumps(entry))[0][0] == "one of its ports is taken"
    entry["stack"] = [
        "java.io.IOException: java.lang.NullPointerException",
        "Caused by: java.lang.NullPointerException",
    ]
    assert [line for _, _, line in explain([json.dumps(entry)], LOG_RULES)] == [
        "Caused by: java.lang.NullPointerException"
    ]


class TestSilentDataNodes:
    def silent(self, *numbers: int) -> HdfsState:
        state = cluster(12, racks=3)
        for number in numbers:
            state = with_datanode(state, number, contact_age_s=50.0)
        return state

    def test_those_of_one_site_alone(self) -> None:
        """The line to it lost packets.

        https://www.a5idc.com/article/17253.html
        """
        assert hint(self.silent(3, 6, 9), "HDFS_DATANODE_STALE").startswith("look at the network of rack /r1")
        with_a_dead_one = with_datanode(self.silent(3), 6, live=False, contact_age_s=900.0)
        assert "rack /r1" in hint(with_a_dead_one, "HDFS_DATANODE_STALE")

    def test_others_are_silent_too_or_most_of_the_rack_is_heard(self) -> None:
        for numbers in ((3,), (3, 6, 9, 1), (3, 1)):
            assert "rack" not in hint(self.silent(*numbers), "HDFS_DATANODE_STALE")
        one_rack = with_datanode(with_datanode(cluster(3), 1, contact_age_s=50.0), 2, contact_age_s=50.0)
        assert "rack" not in hint(one_rack, "HDFS_DATANODE_STALE")

    def test_millions_of_blocks_are_deleted(self) -> None:
        """Heartbeats waited for that, and the DataNodes were taken for dead.

        https://github.com/apache/hadoop/pull/5330
        """
        state = replace(self.silent(2, 4, 6), pending=Pending(reconstruction=0, deletion=3_400_000))
        assert hint(state, "HDFS_DATANODE_STALE").startswith("wait, and do not restart them")
        few_for_each = replace(state, pending=Pending(reconstruction=0, deletion=1_100_000))
        assert "wait" not in hint(few_for_each, "HDFS_DATANODE_STALE")


class TestAllCopiesCountAsCorrupt:
    """After a failover the new NameNode took the newest copies for old ones. The advice was to bring back DataNodes.

    https://github.com/apache/hadoop/pull/5583
    """

    def state(self, *corrupt_on: str) -> HdfsState:
        block = BlockState(file="/a", block="b", length_bytes=9, wanted=3, live=0, corrupt=True, corrupt_on=corrupt_on)
        named = DegradedBlocks(blocks=(block,), scanned_files=1, complete=True)
        return cluster(6, replicated_blocks=replace(WHOLE, missing=1, corrupt=1), degraded_blocks=named)

    def test_the_namenode_may_be_wrong(self) -> None:
        state = self.state("10.0.3.1:9866", "10.0.3.2:9866", "10.0.3.3:9866")
        assert "hdfs debug verifyMeta" in hint(state, "HDFS_MISSING_BLOCKS")
        assert "verifyMeta" not in hint(with_datanode(state, 5, live=False), "HDFS_MISSING_BLOCKS")

    def test_the_good_copy_may_be_elsewhere(self) -> None:
        assert "verifyMeta" not in hint(self.state("10.0.3.1:9866", "10.0.3.2:9866"), "HDFS_MISSING_BLOCKS")


def test_a_datanode_forgot_blocks_while_its_disk_was_away() -> None:
    """https://github.com/apache/hadoop/pull/6464"""
    said = hint(cluster(6, replicated_blocks=replace(WHOLE, missing=12)), "HDFS_MISSING_BLOCKS")
    assert "again when it is restarted" in said
    assert "Delete no files" in said
