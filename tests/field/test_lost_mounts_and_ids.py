"""Shares that are not mounted, servers that lost their id, and restarts, as operators told of them in public.

What a report leaves out is healthy. Lines of logs are shortened.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from bdops.components.es.client.snapshot_errors import DAMAGED, mended_by
from bdops.components.es.collect.schedules import retentions, undeleted
from bdops.components.es.gates import gate_facts
from bdops.components.es.state import (
    Lifecycle,
    Repository,
    Shutdown,
    Snapshot,
    SnapshotPolicy,
    SnapshotSchedule,
)
from bdops.components.hdfs.state import DataNodeProbe
from bdops.components.kafka.state import Group, GroupSample
from bdops.core.gate import Permission, evaluate
from bdops.logs.matcher import ServerLog, explain, relevant_log_lines
from bdops.registry import component
from tests.field import test_reports_hdfs_datanodes as hdfs
from tests.field.test_common_zk import HEALTHY, ensemble, with_log
from tests.field.test_logs_kafka import down
from tests.field.test_reports_hdfs_namenodes import can_stop, state_of
from tests.field.test_zk_causes import LEADS_ONE
from tests.field.test_zk_ensembles import NO_QUORUM, server
from tests.support.answers import check_of
from tests.support.es import states as es
from tests.support.kafka import builders as kafka

NOW = datetime(2026, 11, 25, tzinfo=UTC)
NOT_WRITABLE = (
    "IndexShardSnapshotFailedException[Failed to snapshot]; nested: ElasticsearchException[failed to create blob "
    "container]; nested: AccessDeniedException[/mount/backups/indices]"
)
NO_MYID = "Caused by: java.lang.IllegalArgumentException: /data/zookeeper/myid file is missing"


def advice_on(system: str, line: str) -> str:
    known = component(system).messages
    assert known
    return next(iter(explain([line], known)))[0].advice


def hint_of_partial(reason: str) -> str:
    last = Snapshot(name="s", state="PARTIAL", started_at=NOW, failed_shards=2, total_shards=5, reason=reason)
    state = es.cluster(repositories=(Repository(name="r", snapshots=(last,)),), snapshot_policy=SnapshotPolicy())
    return check_of(state, "ES_BACKUP_FAILED").hint or ""


def test_a_node_that_is_being_emptied_does_not_stop() -> None:
    """It was restarted with the only copy of a shard, and never came back.

    https://github.com/elastic/cloud-on-k8s/issues/9732
    """
    shards = es.copies("a", 0, ["node2"], state="RELOCATING", relocating_to="node3")
    state = es.cluster(shards=shards, shutdowns=(Shutdown(node="node2", id="id-node2", type="REMOVE"),))
    assert evaluate(gate_facts(state), [es.instance("node2")]).verdict is Permission.REFUSE
    assert "stop no node before it is empty" in (check_of(state, "ES_ALLOCATION_EXCLUDES").hint or "")


def test_snapshots_that_stay_for_days_after_their_time() -> None:
    """https://github.com/elastic/kibana/issues/66798"""
    (kept,) = retentions({"daily": {"policy": {"repository": "r", "retention": {"expire_after": "1d"}}}})
    taken = {f"d-{h}": (NOW - timedelta(hours=h)).timestamp() * 1000 for h in (98, 74, 50, 26, 2)}
    every = [{"snapshot": name, "state": "SUCCESS", "start_time_in_millis": ms} for name, ms in taken.items()]
    policy = SnapshotSchedule(name="daily", undeleted=undeleted(kept, every, NOW))
    found = check_of(es.cluster(lifecycle=Lifecycle(snapshots="RUNNING", schedules=(policy,))), "ES_LIFECYCLE")
    assert "slm.retention_schedule" in (found.hint or "")


def test_the_mount_is_looked_at_before_the_owner_of_a_folder() -> None:
    """The share was not mounted. With another owner of the bare folder, snapshots go to the node's own disk.

    The innermost exception is made up. https://github.com/elastic/elasticsearch/issues/19967
    """
    for said in (hint_of_partial(NOT_WRITABLE), advice_on("es", NOT_WRITABLE)):
        assert "findmnt" in said.partition("user")[0]


@pytest.mark.parametrize(
    "why", ["Stale file handle", "Stale NFS file handle", "Transport endpoint is not connected", "Host is down"]
)
def test_a_share_that_broke_away_is_mounted_again(why: str) -> None:
    failure = f"FileSystemException[/mount/backups/index-7: {why}]"
    assert "mount it again" in hint_of_partial(failure)
    assert (mended_by(f"{DAMAGED}: {failure}") or "").startswith("the snapshot may be whole")


def test_a_repository_is_not_given_up_for_files_that_a_node_does_not_see() -> None:
    assert "findmnt" in hint_of_partial("NoSuchFileException[/mount/backups/index-7]").partition("new repository")[0]
    assert "findmnt" not in hint_of_partial("Error Code: NoSuchKey")


def test_a_broker_that_is_ended_while_it_recovers_gets_more_time() -> None:
    """https://github.com/united-manufacturing-hub/united-manufacturing-hub/issues/877"""
    log = (
        "INFO Terminating process due to signal SIGTERM\nERROR Fatal error during KafkaServer shutdown.\n"
        "java.lang.IllegalStateException: Kafka server is still starting up, cannot shut down!"
    )
    assert "startupProbe" in (check_of(down(log), "KAFKA_SERVER_LOG").hint or "")


def test_a_broker_that_came_back_without_voters() -> None:
    """The exception is Kafka's for an empty setting. https://github.com/apecloud/kubeblocks/issues/9938"""
    log = (
        "ERROR Exiting Kafka due to fatal exception\norg.apache.kafka.common.config.ConfigException: If using "
        "process.roles, controller.quorum.voters must contain a parseable set of voters."
    )
    assert "controller.quorum.voters" in check_of(down(log), "KAFKA_SERVER_LOG").objects[0].detail


@pytest.mark.parametrize("configs", [None, {1: {"offsets.retention.minutes": "10080"}}])
def test_an_application_may_run_though_its_group_is_empty(configs: dict[int, dict[str, str]] | None) -> None:
    """Its consumers hung. https://github.com/dpkp/kafka-python/issues/1554"""
    seen = tuple(
        GroupSample(at=NOW - timedelta(minutes=m), offsets={"g": {"t-0": (4393, 7717 - 20 * m)}}) for m in (10, 5, 0)
    )
    groups = (Group(name="g", state="Empty", protocol="consumer"),)
    state = kafka.cluster(3, kafka.topic("t", (1, 2, 3)), groups=groups, group_samples=seen, broker_configs=configs)
    assert "max.poll.interval.ms" in (check_of(state, "KAFKA_GROUP_STOPPED").hint or "")


def test_the_next_journalnode_waits_for_a_roll(tmp_path: Path) -> None:
    """https://github.com/bloomberg/chef-bach/issues/127"""
    state = state_of({"journal_streams.0.out_of_sync": True, "journal_streams.0.written_txid": 81195}, tmp_path)
    assert can_stop(state, "node2/journalnode").verdict is Permission.WAIT
    assert "-rollEdits" in (check_of(state, "HDFS_JOURNAL_QUORUM").hint or "")


def test_a_datanode_whose_own_name_does_not_resolve() -> None:
    """https://github.com/apache-spark-on-k8s/kubernetes-HDFS/issues/62"""
    name, known = "batch/hdfs/dn-3/datanode", component("hdfs").messages
    assert known
    lines = (
        "FATAL datanode.DataNode: Exception in secureMain",
        "java.net.UnknownHostException: dn-3.local: dn-3.local: Name or service not known",
        "        at java.net.InetAddress.getLocalHost(InetAddress.java:1505)",
    )
    state = replace(
        hdfs.cluster(3),
        datanode_probes=(DataNodeProbe(instance=name, error="nothing listens", error_kind="not_running"),),
        logs=(ServerLog(name=name, lines=tuple(relevant_log_lines(lines, known))),),
    )
    assert "hostname -f" in (check_of(state, "HDFS_SERVER_LOG").hint or "")


def test_a_client_that_remembers_other_data_is_restarted() -> None:
    """https://github.com/apache/pulsar/issues/18557"""
    line = "INFO Refusing session request for client /127.0.0.1:55675 as it has seen zxid 0x3528 our last zxid is 0xba"
    found = with_log(ensemble(server("standalone", 1, "", zxid="0xba")), *[line] * 6)
    assert "restart that client" in (found["ZK_SERVER_LOG"].hint or "")


def test_an_old_server_gets_its_myid_back() -> None:
    """The file was gone after a restart, and the advice was to write one only for a new server.

    https://github.com/zookeeper-user-group/zookeeper/issues/25
    """
    said = with_log(ensemble(None, HEALTHY[2], LEADS_ONE), NO_MYID)["ZK_SERVER_LOG"].hint or ""
    assert "has its data" in said
    assert "only for a server that is new" not in said


def test_empty_servers_get_no_myid_before_those_with_data_serve() -> None:
    """Two empty ones of three are a quorum, and the third then drops what it has."""
    said = with_log(ensemble(None, None, NO_QUORUM), NO_MYID)["ZK_SERVER_LOG"].hint or ""
    assert "has its data" in said
    assert "quorum without data" in said


def test_a_broker_that_has_its_data_gets_its_meta_properties_back() -> None:
    assert "folders of partitions" in advice_on("kafka", "RuntimeException: No readable meta.properties files found.")
