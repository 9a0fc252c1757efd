"""Public reports on four systems: stores and files that cannot be read, and names that do not resolve.

Where a thread shows no log, the lines are those that the server writes for its cause. What it leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.collect.state_file import save_state
from bdops.components.es.state import ClusterSettings, Repository, RunningSnapshot, SnapshotDeletion
from bdops.logs.matcher import ServerLog, find_exit_cause, relevant_log_lines
from bdops.registry import component
from tests.field.test_reports_hdfs_namenodes import NOBODY_ACTIVE, gone
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es import states as es
from tests.support.kafka import builders as kafka
from tests.unit.components.es.test_es_states import assert_live_run_tells_as_much
from tests.unit.components.hdfs.test_states import state_of

NO_BUCKET = "The specified bucket does not exist (Status Code: 404; Error Code: NoSuchBucket)"
NAMENODE_FAILS = "ERROR namenode.NameNode: Failed to start namenode.\njava.io.IOException: "
NOT_FORMATTED = f"{NAMENODE_FAILS}NameNode is not formatted."
NO_OWN_ID = f"{NAMENODE_FAILS}java.lang.IllegalStateException: Could not determine own NN ID in namespace 'k8s'."
KAFKA_ENDS = "ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)\n"
ZK_ENDS = "ERROR [main:QuorumPeerMain@89] - Unexpected exception, exiting abnormally\n"


def ended(system: str, log: str) -> str:
    known = component(system).messages
    assert known is not None
    found = find_exit_cause(relevant_log_lines(log.splitlines(), known), known)
    assert found is not None
    return f"{found[0].means}: {found[0].advice_in_both_cases}"


def unreadable(error: str, **fields: Any) -> Any:
    return es.cluster(repositories=(Repository(name="s3", type="s3", error=error),), **fields)


def why_namenodes_are_down(folder: Path, *logs: str) -> str:
    state = state_of({**NOBODY_ACTIVE, "namenodes": [gone(1), gone(2)], "datanodes": None}, folder)
    read = tuple(ServerLog(name=gone(n)["instance"], lines=tuple(log.splitlines())) for n, log in enumerate(logs, 1))
    save_state(replace(state, logs=read), folder / "saved.json")
    return str(bdops("why", "--state", str(folder / "saved.json"), home=folder).stdout)


def test_a_rule_of_the_bucket_has_archived_the_repository() -> None:
    """https://github.com/elastic/curator/issues/374"""
    state = unreadable("The operation is not valid for the object's storage class (Error Code: InvalidObjectState)")
    assert "Glacier" in (check_of(state, "ES_BACKUP_FAILED").hint or "")


def test_a_repository_is_not_changed_while_a_snapshot_hangs_in_it() -> None:
    """The advice was the request that the cluster refused. https://github.com/elastic/elasticsearch/issues/8887"""
    state = unreadable(NO_BUCKET, running_snapshots=(RunningSnapshot(name="old", repository="s3"),))
    assert "`DELETE _snapshot/s3/old`" in (check_of(state, "ES_BACKUP_FAILED").hint or "")
    assert check_of(state, "ES_SNAPSHOT_RUNNING").summary == "1 snapshot running"
    assert_live_run_tells_as_much(state)


def test_nor_while_a_deletion_does() -> None:
    deletion = SnapshotDeletion(repository="s3", snapshots=("old",), started_at=es.cluster().taken_at)
    assert "a deletion" in (
        check_of(unreadable(NO_BUCKET, snapshot_deletions=(deletion,)), "ES_BACKUP_FAILED").hint or ""
    )
    assert_live_run_tells_as_much(unreadable(NO_BUCKET, snapshot_deletions=(deletion,)))
    elsewhere = unreadable(NO_BUCKET, running_snapshots=(RunningSnapshot(name="old", repository="fs"),))
    assert "under way" not in (check_of(elsewhere, "ES_BACKUP_FAILED").hint or "")


def test_an_upgrade_left_replicas_switched_off() -> None:
    """https://github.com/osism/testbed/issues/2883"""
    settings = ClusterSettings(defaults=es.WATERMARKS, persistent={"cluster.routing.allocation.enable": "primaries"})
    assert "put it back" in (check_of(es.cluster(settings=settings), "ES_ALLOCATION_SETTINGS").hint or "")


@pytest.mark.parametrize(
    ("topic", "said"),
    [
        ("test_dash", "no leader"),  # https://github.com/redpanda-data/console/issues/2573
        ("__consumer_offsets", "cannot join or commit"),  # https://github.com/confluentinc/librdkafka/issues/2086
    ],
)
def test_the_only_replica_is_on_a_dead_broker(topic: str, said: str) -> None:
    offline = kafka.topic(topic, kafka.partition(0, (3,), [3], leader=None))
    result = check_of(kafka.cluster(3, offline, minimum=1, refused=(3,), fenced=(3,)), "KAFKA_OFFLINE_PARTITIONS")
    assert said in result.objects[0].detail


@pytest.mark.parametrize(
    "error",
    [
        # https://github.com/openimsdk/open-im-server/issues/2903
        "Could not read file /kafka/data/__cluster_metadata-0/00000000000006012624-0000000019.checkpoint",
        "/kafka/data is not a readable log directory.",
    ],
)
def test_a_broker_may_not_read_its_files(error: str) -> None:
    assert "chown" in ended("kafka", f"{KAFKA_ENDS}java.io.IOException: {error}")


def test_both_namenodes_were_never_formatted(tmp_path: Path) -> None:
    """https://github.com/hortonworks/ansible-hortonworks/issues/60"""
    said = why_namenodes_are_down(tmp_path, NOT_FORMATTED, NOT_FORMATTED)
    assert "never had a file" in said
    assert "common cause: rack" not in said


def test_a_namenode_does_not_find_itself_as_the_names_do_not_resolve() -> None:
    """https://github.com/apache-spark-on-k8s/kubernetes-HDFS/issues/84"""
    unresolved = "WARN hdfs.DFSUtil: Namenode for k8s remains unresolved for ID nn0.  Check your hdfs-site.xml file\n"
    assert "DNS" in ended("hdfs", unresolved + NO_OWN_ID)
    assert "DNS" not in ended("hdfs", NO_OWN_ID)
    assert "DNS" not in ended("hdfs", unresolved + NOT_FORMATTED)


def test_a_script_could_not_write_myid() -> None:
    """https://github.com/helm/charts/issues/13183"""
    missing = "java.lang.IllegalArgumentException: /zk/data/myid file is missing"
    assert "fsGroup" in ended("zk", f"zkGenConfig.sh: line 130: /zk/data/myid: Permission denied\n{missing}")
    assert "fsGroup" not in ended("zk", missing)


@pytest.mark.parametrize(
    ("system", "log"),
    [
        # https://github.com/miguno/wirbelsturm/issues/37
        ("zk", f"{ZK_ENDS}java.net.UnknownHostException: zk1: zk1: Name or service not known"),
        ("zk", f"{ZK_ENDS}java.net.SocketException: Unresolved address"),
        ("kafka", f"{KAFKA_ENDS}java.net.UnknownHostException: k1: k1: Name or service not known"),
    ],
)
def test_a_server_ends_as_a_name_does_not_resolve(system: str, log: str) -> None:
    assert "getent hosts" in ended(system, log)


def test_a_server_without_a_log_does_not_get_the_advice_for_another(tmp_path: Path) -> None:
    said = why_namenodes_are_down(tmp_path, NOT_FORMATTED)
    assert (said.count("Format nothing"), said.count("read its own log")) == (1, 1)
    assert "common cause: rack" not in said


def test_two_servers_that_ended_for_two_reasons_get_an_advice_each(tmp_path: Path) -> None:
    said = why_namenodes_are_down(tmp_path, NOT_FORMATTED, NO_OWN_ID)
    assert (said.count("node1/namenode: Format nothing"), said.count("node2/namenode: `dfs.ha.namenodes")) == (1, 1)


def test_a_broker_with_the_last_copy_keeps_its_warning_beside_the_log_of_another(tmp_path: Path) -> None:
    log = ServerLog(name=kafka.name(4), lines=("java.nio.file.AccessDeniedException: /kafka/data",))
    offline = kafka.topic("t", kafka.partition(0, (5,), [5], leader=None))
    save_state(kafka.cluster(5, offline, refused=(4, 5), fenced=(4, 5), logs=(log,)), tmp_path / "saved.json")
    said = bdops("why", "--state", str(tmp_path / "saved.json"), home=tmp_path).stdout
    assert (said.count("chown"), "only with its old disks" in said) == (1, True)
