"""Public reports on NameNodes that end, snapshots that wait for their deletion, and servers that may stop or not.

What a report leaves out is healthy. Where it does not show a log, the lines are those that the server writes then.
"""

from __future__ import annotations

import time
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bdops.checks.model import CheckResult, Severity
from bdops.components.es.gates import gate_facts as es_facts
from bdops.components.es.state import Decision, Explanation, Index, Unassigned
from bdops.components.hdfs.log_lines import LOG_RULES
from bdops.components.hdfs.state import NameNodeState
from bdops.components.kafka.gates.stop import gate_facts as kafka_facts
from bdops.components.zk.state import DataDirectory, ServerFiles
from bdops.core.gate import Permission, evaluate
from bdops.logs.matcher import ServerLog, explain, relevant_log_lines
from tests.field.test_everyday_limits_and_copies import advice
from tests.field.test_reports_hdfs_datanodes import cluster
from tests.field.test_snapshot_upkeep import RUNS, asked
from tests.support.answers import check_of
from tests.support.es import states as es
from tests.support.kafka import builders as kafka
from tests.support.zk import builders as zk

# HDFS

FENCED = """\
2021-06-08 08:57:10,100 FATAL namenode.FSEditLog: Error: flush failed for required journal (JournalAndStream(mgr=QJM))
org.apache.hadoop.hdfs.qjournal.client.QuorumException: Got too many exceptions to achieve quorum size 2/3.
10.0.2.1:8485: IPC's epoch 2 is less than the last promised epoch 3"""
LOCK = "2021-06-08 08:57:10,000 INFO namenode.FSNamesystem: FSNamesystem write lock held for 70112 ms via"
NEWER_LOCK = "\tLongest read-lock held at 2021-06-08 08:56:00,000+0000 for 170112ms via java.lang.Thread.getStackTrace"
PAUSE = "2021-06-08 08:57:10,000 WARN Detected pause in JVM or host machine (eg GC): pause of approximately 69000ms"


def ended_with(*lines: str) -> CheckResult:
    """What is said of a NameNode with this log, while the other one is active."""
    state = cluster(4)
    first, second = state.namenodes or ()
    down = NameNodeState(instance=first.instance, error="connection refused", error_kind="not_running")
    log = ServerLog(name=first.instance, lines=tuple(relevant_log_lines("\n".join(lines).splitlines(), LOG_RULES)))
    return check_of(replace(state, namenodes=(down, replace(second, state="active")), logs=(log,)), "HDFS_SERVER_LOG")


@pytest.mark.parametrize("lock", [LOCK, NEWER_LOCK])
def test_a_call_that_held_the_lock_is_why_the_other_namenode_took_over(lock: str) -> None:
    """Garbage collection and ZooKeeper were blamed. https://issues.apache.org/jira/browse/HDFS-11225"""
    said = ended_with(lock, FENCED)
    assert "one call" in said.objects[0].detail
    assert "70112" in said.objects[0].detail
    assert "Start it" in (said.hint or "")
    assert "snapshot" in (said.hint or "")


@pytest.mark.parametrize("lines", [(PAUSE,), (PAUSE, LOCK), (LOCK, PAUSE)])
def test_a_pause_comes_before_the_lock_that_it_made_long(lines: tuple[str, ...]) -> None:
    assert "stood still" in ended_with(*lines, FENCED).objects[0].detail


@pytest.mark.parametrize(
    "line", [LOCK.replace("70112", "7011"), LOCK.replace("06-08", "06-07"), PAUSE.replace(" 08:", " 03:")]
)
def test_what_was_short_or_long_ago_is_not_blamed(line: str) -> None:
    assert ended_with(line, FENCED).objects[0].detail.startswith("another NameNode had taken over")


def test_one_very_long_lock_is_told_in_a_long_log() -> None:
    ((trouble, *_),) = explain([LOCK, *["INFO all is well"] * 100], LOG_RULES)
    assert "failover" in trouble.means


def test_a_standby_that_cannot_apply_an_edit_gets_a_new_image() -> None:
    """https://www.besthub.dev/articles/why-did-our-hdfs-standby-namenode-crash-a-deep-dive-into-block-recovery-bugs-39e3bf1922fc"""
    said = ended_with(
        "ERROR ha.EditLogTailer: Unknown error encountered while tailing edits. Shutting down standby NN.",
        "java.io.IOException: Mismatched block IDs or generation stamps",
    )
    assert "-bootstrapStandby" in (said.hint or "")


def test_an_old_checkpoint_leads_to_the_log_of_the_secondary() -> None:
    """http://topic.alibabacloud.com/a/checkpoint-checkpoint-problem-in-hdfs_8_8_31389836.html"""
    state = cluster(4, zkfcs=(), journalnodes=(), journal_streams=())
    assert state.namenodes
    only = replace(state.namenodes[0], checkpoint_at=state.taken_at - timedelta(hours=4, minutes=1))
    expected = tuple(e for e in state.expected or () if e.role == "datanode" or e.name == only.instance)
    said = check_of(replace(state, expected=expected, namenodes=(only,)), "HDFS_CHECKPOINT_AGE")
    assert "SecondaryNameNode runs, and read its log" in (said.hint or "")


# Elasticsearch


def each_half_hour(count: int, **retention: Any) -> CheckResult:
    policy = {"policy": {"repository": "s3", "retention": retention}}
    metadata = {"index_lifecycle": RUNS, "snapshot_lifecycle": {**RUNS, "policies": {"often": policy}}}
    starts = (int(time.time() - 1800 * n) * 1000 for n in range(count))
    taken = [{"snapshot": f"s-{ms}", "state": "SUCCESS", "start_time_in_millis": ms} for ms in starts]
    return check_of(asked(metadata, {"*": {"snapshots": taken}}), "ES_LIFECYCLE")


@pytest.mark.parametrize("retention", [{"max_count": 100}, {"expire_after": "2d"}])
def test_more_snapshots_than_a_policy_keeps_are_explained_without_alarm(retention: dict[str, Any]) -> None:
    """Nothing was said. https://github.com/elastic/elasticsearch/issues/129011"""
    said = each_half_hour(123, **retention)
    assert said.severity is Severity.OK
    assert "often" in said.summary
    assert "`slm.retention_schedule`" in said.summary
    assert "retention_schedule" not in each_half_hour(90, **retention).summary


def test_a_shard_that_is_not_tried_again_once_there_is_room() -> None:
    """https://github.com/elastic/elasticsearch/issues/12422"""
    told = Explanation(index="a", shard=0, primary=True, can_allocate="yes", summary="can allocate the shard")
    shards = es.copies("a", 0, [None], unassigned=Unassigned(reason="INDEX_CREATED"))
    assert "reroute" in (check_of(es.cluster(shards=shards, explanations=(told,)), "ES_UNASSIGNED_SHARDS").hint or "")


def test_the_last_replica_finds_all_other_nodes_at_their_limit() -> None:
    """https://github.com/elastic/elasticsearch/issues/12273"""
    limit = "too many shards [2], index setting [index.routing.allocation.total_shards_per_node=2]"
    decisions = (
        Decision(node="node1", decider="same_shard", decision="NO", explanation="a copy is already allocated"),
        *(Decision(node=n, decider="shards_limit", decision="NO", explanation=limit) for n in ("node2", "node3")),
    )
    told = Explanation(index="a", shard=0, primary=False, can_allocate="no", summary="no", decisions=decisions)
    state = es.cluster(shards=es.copies("a", 0, ["node1", None]), explanations=(told,))
    assert "raise `total_shards_per_node`" in (check_of(state, "ES_UNASSIGNED_SHARDS").hint or "")


def test_the_stop_of_a_cold_node_has_its_shards_mounted_anew() -> None:
    """https://github.com/elastic/elasticsearch/issues/93114"""
    index = Index(name="a", replicas=0, from_snapshot=True, mounted_from="s3")
    answer = evaluate(es_facts(es.cluster(shards=es.copies("a", 0, ["node3"]), indices=[index])), ["prod/es/node3"])
    assert "mounted again" in answer.reasons[0].harm


# Kafka and ZooKeeper


def test_one_broker_may_stop_where_just_enough_stay_in_sync() -> None:
    """https://github.com/strimzi/strimzi-kafka-operator/issues/13031"""
    facts = kafka_facts(kafka.cluster(4, kafka.topic("t", (1, 2, 3), (3, 4, 1))))
    assert evaluate(facts, [kafka.name(4)]).verdict is Permission.OK
    assert evaluate(facts, [kafka.name(4), kafka.name(1)]).verdict is Permission.REFUSE


def test_a_broker_whose_connections_to_zookeeper_are_cut() -> None:
    """https://github.com/strimzi/strimzi-kafka-operator/issues/3703"""
    line = (
        "kafka.zookeeper.ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: CONNECTING"
    )
    assert "`bdops zk check`" in advice("kafka", line)


def test_a_disk_that_grows_as_nothing_is_purged() -> None:
    """https://github.com/sentry-kubernetes/charts/issues/626"""
    folder = DataDirectory(path="/zk", mount="/zk", used_bytes=6 << 30, available_bytes=2 << 30, held_bytes=6 << 30)
    files = (ServerFiles(name=zk.name_of(1), purge_interval_h=0, folders=(folder,)),)
    assert "autopurge.purgeInterval" in (
        check_of(replace(zk.state_of("leader"), files=files), "ZK_AUTOPURGE").hint or ""
    )
