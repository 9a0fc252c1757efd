"""Public reports on servers that are slow to come back, and on a repository that lists nothing.

What a report leaves out is healthy. Where it does not show a log, the lines are those that the server writes then.
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.components.es.gates import gate_facts
from bdops.components.es.state import Index, Repository, Snapshot
from bdops.components.hdfs.state import DataNodeProbe
from bdops.components.kafka.state import LargeLog, LogDir
from bdops.components.zk.state import ServerFiles
from bdops.core.gate import Permission, evaluate
from bdops.logs.matcher import ServerLog, explain, find_exit_cause
from bdops.registry import component
from tests.field import test_reports_hdfs_datanodes as hdfs
from tests.field.test_everyday_limits_and_copies import advice
from tests.support.answers import check_of
from tests.support.es import states as es
from tests.support.kafka import builders as kafka
from tests.support.zk import builders as zk

EMPTY = Repository(name="moved", type="fs", location="/backup")
REBUILDS = "WARN Found a corrupted index file due to requirement failed: Corrupt index found, rebuilding index..."
UNRESOLVED = "WARN hdfs.DFSUtilClient: Namenode for batch remains unresolved for ID nn0. Check your hdfs-site.xml file"
NO_WAY = "WARN datanode.DataNode: Problem connecting to server: nn-0.hdfs:8020"


def told(system: str, *lines: str) -> str:
    known = component(system).messages
    assert known
    return " ".join(trouble.advice for trouble, *_ in explain(lines, known))


def test_writes_wait_for_copies_after_a_restart() -> None:
    """https://github.com/elastic/elasticsearch/issues/11173"""
    index = Index(name="web", replicas=2, active_for_writes="2")
    state = es.cluster(shards=es.copies("web", 0, ["node1", None, None]), indices=[index])
    assert "wait_for_active_shards" in (check_of(state, "ES_STATUS").hint or "")


def test_a_node_with_the_only_copy_stays() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/6555"""
    state = es.cluster(shards=es.copies("bulk", 0, ["node2"]))
    assert evaluate(gate_facts(state), ["prod/es/node2"]).verdict is Permission.REFUSE


def test_a_repository_that_was_filled_after_it_was_registered_lists_nothing() -> None:
    """The master keeps what it read first. https://github.com/elastic/elasticsearch/issues/82102"""
    found = check_of(es.cluster(shards=es.copies("a", 0, ["node1"]), repositories=(EMPTY,)), "ES_BACKUP_AGE")
    said = found.hint or ""
    assert said.index("`DELETE _snapshot/moved`") < said.index("snapshot create")
    assert "base_path" in said


def test_a_new_cluster_is_told_so_too_and_is_well() -> None:
    found = check_of(es.cluster(repositories=(EMPTY,)), "ES_BACKUP_FAILED")
    assert (found.severity, found.summary) == (Severity.OK, "no snapshot is listed in moved")


def test_a_repository_with_snapshots_or_an_error_is_not_taken_for_empty() -> None:
    failed = Snapshot(name="s", state="FAILED", started_at=es.cluster().taken_at)
    for repository in (replace(EMPTY, snapshots=(failed,)), replace(EMPTY, error="denied")):
        state = es.cluster(shards=es.copies("a", 0, ["node1"]), repositories=(repository,))
        assert "DELETE" not in (check_of(state, "ES_BACKUP_AGE").hint or "")


@pytest.mark.parametrize("line", [REBUILDS, "INFO Recovering 90 logs from /d since no clean shutdown file was found"])
def test_a_broker_that_was_killed_in_its_stop_starts_slowly(line: str) -> None:
    """https://github.com/bitnami/bitnami-docker-kafka/issues/34"""
    state = kafka.cluster(3, refused=(3,), fenced=(3,), logs=(ServerLog(name=kafka.name(3), lines=(line,)),))
    said = check_of(state, "KAFKA_SERVER_UNREACHABLE").hint or ""
    assert said.startswith("node3: Wait")
    assert "terminationGracePeriodSeconds" in said


def test_indexes_that_were_made_anew_are_not_why_it_is_down_later() -> None:
    known = component("kafka").messages
    assert known
    assert find_exit_cause([REBUILDS, "INFO Starting log cleanup with a period of 300000 ms."], known) is None


def test_a_coordinator_loads_for_half_an_hour() -> None:
    """The size is the usual cause, and not in the report. https://github.com/bsm/sarama-cluster/issues/212"""
    large = LargeLog(
        broker=2, partition="__consumer_offsets-0", size_bytes=60 << 30, settings={"cleanup.policy": "compact"}
    )
    folder = LogDir(broker=2, path="/data", replicas={large.partition: large.size_bytes})
    state = kafka.cluster(4, kafka.topic("__consumer_offsets", (2, 3, 4)), largest_logs=(large,), log_dirs=(folder,))
    assert "log-cleaner.log" in (check_of(state, "KAFKA_COMPACTION").hint or "")


def test_one_dead_broker_stops_all_consumers() -> None:
    """https://www.besthub.dev/articles/why-does-a-single-kafka-broker-failure-break-all-consumers-4aace694f918"""
    offsets = kafka.topic("__consumer_offsets", kafka.partition(0, (3,), leader=None))
    state = kafka.cluster(3, offsets, minimum=1, refused=(3,), fenced=(3,))
    assert "set-replication 3" in (check_of(state, "KAFKA_RF_LOW").hint or "")


def test_a_namenode_does_not_start_without_the_name_of_a_journalnode() -> None:
    """https://github.com/mantl/mantl/issues/1726"""
    line = "java.lang.IllegalArgumentException: Unable to construct journal, qjournal://j1:8485;j2:8485;j3:8485/hdfs"
    assert "DNS" in told("hdfs", line, "Caused by: java.lang.NullPointerException")


def test_a_datanode_that_started_before_its_namenode_had_a_name_needs_a_restart() -> None:
    """https://github.com/apache-spark-on-k8s/kubernetes-HDFS/issues/42"""
    assert "getent hosts" in told("hdfs", UNRESOLVED, NO_WAY, NO_WAY)
    assert "getent hosts" not in advice("hdfs", NO_WAY)


def test_safe_mode_waits_for_datanodes_that_are_down() -> None:
    """https://www.systutorials.com/hdfs-stays-in-safe-mode-because-of-reported-blocks-not-reaching-0-9990-of-total-blocks/"""
    state = hdfs.cluster(4)
    why = "The reported blocks 1968810 needs additional 5071 blocks to reach the threshold 0.9990 of total blocks"
    *up, last = state.datanode_probes or ()
    state = replace(
        state,
        namenodes=tuple(replace(n, safe_mode=True, safe_mode_reason=why) for n in state.namenodes or ()),
        datanodes=(state.datanodes or ())[:3],
        datanode_probes=(*up, DataNodeProbe(instance=last.instance, error="refused", error_kind="not_running")),
    )
    assert "Not there: batch/hdfs/dn-4" in check_of(state, "HDFS_SAFE_MODE").objects[0].detail


@pytest.mark.parametrize(
    ("line", "step"),
    [
        # https://github.com/pravega/zookeeper-operator/issues/259
        ("java.lang.RuntimeException: My id 2 not in the peer list", "members add"),
        # https://github.com/apache/zookeeper/pull/1109
        ("java.io.IOException: The current epoch, 7, is older than the last zxid, 34359738370", "copies all"),
    ],
)
def test_a_zookeeper_server_does_not_come_back(line: str, step: str) -> None:
    files = (ServerFiles(name=zk.name_of(2), log=(line,)),)
    state = replace(zk.state_of("leader", "refused", "follower"), files=files)
    assert step in (check_of(state, "ZK_SERVER_LOG").hint or "")
