"""Public reports on four systems: servers that something kills, threads that end, and what ends any Java server.

What a thread leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.components.es.state import PendingTask, PendingTasks, Repository, Snapshot
from bdops.components.hdfs.collect.collector import _unheard
from bdops.components.hdfs.state import DataNodeProbe, HdfsState
from bdops.components.zk.state import ServerFiles
from bdops.logs.matcher import ServerLog, explain, relevant_log_lines
from bdops.registry import component
from tests.field.test_common_zk import NO_QUORUM, ensemble
from tests.field.test_kafka_advice import stopped
from tests.field.test_reports_hdfs_datanodes import cluster, with_datanode
from tests.field.test_unreadable_and_unresolved import KAFKA_ENDS, ZK_ENDS, ended
from tests.support.answers import check_of
from tests.support.es import states as es

ENDS = {
    "es": "[ERROR][o.e.b.Elasticsearch] [node1] fatal exception while booting Elasticsearch\n",
    "kafka": KAFKA_ENDS,
    "hdfs": "ERROR namenode.NameNode: Failed to start namenode.\n",
    "zk": ZK_ENDS,
}
CGROUPS = "java.lang.NullPointerException\n\tat jdk.internal.platform.cgroupv2.CgroupV2Subsystem.getInstance(Unknown)"
THREAD_ENDS = "WARN [ZooKeeperThread@55] - Exception occurred from thread QuorumPeer[myid=1]\n"
SIGTERM = "11:04:48,433 | ERROR | SIGTERM handler | RECEIVED SIGNAL 15: SIGTERM | LogAdapter.java:69"
DATANODE = "batch/hdfs/dn-2/datanode"


def test_an_old_elasticsearch_does_not_understand_the_cgroups() -> None:
    """https://github.com/elastic/elasticsearch/issues/55281"""
    stack = "\tat org.elasticsearch.monitor.os.OsProbe.readSysFsCgroupCpuAcctCpuAcctUsage(OsProbe.java:277)"
    assert "cgroups" in ended("es", f"[ERROR][o.e.b.Bootstrap] Exception\njava.lang.NullPointerException\n{stack}")


def test_replicas_wait_for_one_slow_task_of_the_master() -> None:
    """https://github.com/elastic/elasticsearch/issues/9602"""
    task = PendingTask(source="reroute_after_cluster_update_settings", executing=True, waited_ms=7_000_000)
    state = es.cluster(pending_tasks=PendingTasks(count=1, oldest=(task,)))
    assert "master's disk and heap" in (check_of(state, "ES_PENDING_TASKS").hint or "")


@pytest.mark.parametrize(("version", "waits"), [("6.8.23", True), ("8.15.0", False)])
def test_an_old_cluster_deletes_no_snapshot_while_one_runs(version: str, waits: bool) -> None:
    """https://github.com/elastic/curator/issues/582"""
    running = Snapshot(name="new", state="IN_PROGRESS", started_at=es.cluster().taken_at - timedelta(minutes=20))
    state = es.cluster(repositories=(Repository(name="r", snapshots=(running,)),))
    state = replace(
        state,
        members=tuple(replace(m, version=version) for m in state.members or ()),
        servers=tuple(replace(s, version=version) for s in state.servers or ()),
    )
    assert ("none can be deleted" in check_of(state, "ES_SNAPSHOT_RUNNING").summary) is waits


def test_a_probe_kills_a_broker_that_reads_its_logs() -> None:
    """https://github.com/strimzi/strimzi-kafka-operator/issues/7802"""
    assert "probe" in ended("kafka", "INFO [LogLoader partition=t-0] Recovering unflushed segment 0")


def test_a_fetcher_cannot_resolve_its_leader() -> None:
    """https://github.com/Yolean/kubernetes-kafka/issues/238"""
    log = [
        "WARN [ReplicaFetcher replicaId=1, leaderId=0, fetcherId=0] Error when sending leader epoch request",
        "java.lang.IllegalStateException: No entry found for connection 0",
    ]
    known = component("kafka").messages
    assert known is not None
    assert any("getent hosts" in trouble.advice for trouble, _, _ in explain(log * 3, known))


def test_offsets_of_one_day_are_told() -> None:
    """https://github.com/RADAR-base/RADAR-Docker/issues/142"""
    assert "forgotten after 1 d" in check_of(stopped(1440), "KAFKA_OFFSETS_TOPIC").summary
    assert "forgotten" not in check_of(stopped(10080), "KAFKA_OFFSETS_TOPIC").summary


def ended_datanode(age_s: float, *log: str) -> HdfsState:
    state = with_datanode(cluster(5), 2, live=age_s < 630, contact_age_s=age_s)
    probe = DataNodeProbe(instance=DATANODE, error="connection refused", error_kind="not_running")
    return replace(state, datanode_probes=(probe,), logs=(ServerLog(name=DATANODE, lines=log),))


@pytest.mark.parametrize(("age_s", "code"), [(90, "HDFS_DATANODE_STALE"), (4000, "HDFS_DATANODE_DEAD")])
def test_a_datanode_that_was_told_to_stop_has_no_hung_disk(age_s: float, code: str) -> None:
    """https://support.huaweicloud.com/intl/en-us/eu-west-0-usermanual-mrs/mrs_03_0137.html"""
    assert "told to stop" in (check_of(ended_datanode(age_s, SIGTERM), code).hint or "")
    started_again = ended_datanode(age_s, SIGTERM, "STARTUP_MSG: Starting DataNode")
    assert "told to stop" not in (check_of(started_again, code).hint or "")


def test_a_late_datanode_is_asked_whether_it_runs() -> None:
    assert (_unheard(ended_datanode(90)), _unheard(ended_datanode(5))) == ({DATANODE}, set())
    assert "nothing listens" in (check_of(ended_datanode(90), "HDFS_DATANODE_STALE").hint or "")


def test_a_datanode_ends_as_the_namenode_was_formatted_again() -> None:
    """https://github.com/apache/hadoop/pull/6387"""
    line = "java.io.IOException: Incompatible clusterIDs in /data: namenode clusterID = A; datanode clusterID = B"
    assert "Delete nothing" in (check_of(ended_datanode(90, line), "HDFS_DATANODE_STALE").hint or "")


@pytest.mark.parametrize("system", ["zk", "kafka", "hdfs"])
def test_an_old_java_does_not_understand_the_cgroups(system: str) -> None:
    """https://github.com/thingsboard/thingsboard/issues/12773"""
    assert "UseContainerSupport" in ended(system, ENDS[system] + CGROUPS)


@pytest.mark.parametrize(
    ("cause", "said"),
    [
        (CGROUPS, "UseContainerSupport"),  # https://github.com/naver/arcus/pull/71
        ("java.lang.NoClassDefFoundError: a/B", "jars"),
        ("java.lang.IllegalStateException: odd", "restart"),
    ],
)
def test_the_thread_that_votes_ends_and_the_process_lives(cause: str, said: str) -> None:
    known = component("zk").messages
    assert known is not None
    log = f"{THREAD_ENDS}java.lang.ExceptionInInitializerError\nCaused by: {cause}"
    files = ServerFiles(name="meta/zk/node1", log=tuple(relevant_log_lines(log.splitlines(), known)))
    state = replace(ensemble(NO_QUORUM, NO_QUORUM, NO_QUORUM), files=(files,))
    assert said in (check_of(state, "ZK_SERVER_LOG").hint or "")


@pytest.mark.parametrize(
    ("system", "error", "said"),
    [
        ("es", "java.io.IOException: Input/output error", "dmesg"),
        ("es", "java.io.FileNotFoundException: /data/x (Permission denied)", "namei"),
        ("kafka", "java.lang.NoSuchMethodError: a.B", "jars"),
        ("kafka", "java.net.BindException: Cannot assign requested address", "ip address"),
        ("hdfs", "java.nio.file.FileSystemException: /name: Read-only file system", "Delete none"),
        ("hdfs", "java.nio.file.AccessDeniedException: /name", "namei"),
        ("zk", "java.lang.NoClassDefFoundError: a/B", "jars"),
    ],
)
def test_what_ends_any_java_server_is_known(system: str, error: str, said: str) -> None:
    assert said in ended(system, ENDS[system] + error)


@pytest.mark.parametrize(
    ("system", "error"),
    [
        ("hdfs", "org.apache.hadoop.ipc.StandbyException: Operation category READ is not supported in state standby"),
        ("zk", "org.apache.zookeeper.KeeperException$NoAuthException: KeeperErrorCode = NoAuth for /a"),
    ],
)
def test_no_system_is_a_service_beneath_itself(system: str, error: str) -> None:
    assert "bdops does not know" in ended(system, ENDS[system] + error)
