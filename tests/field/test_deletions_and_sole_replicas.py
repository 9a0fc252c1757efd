"""Public reports on copies without a place, deletions that go on, and groups that hang on one broker.

What a report leaves out is healthy, or is what the servers tell in that case.
"""

from __future__ import annotations

import subprocess
import sys
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.collect.state_file import save_state
from bdops.components.es.state import Decision, EsState, Explanation, Index, Repository, SnapshotDeletion
from bdops.components.hdfs.gates.stop import gate_facts as hdfs_facts
from bdops.components.hdfs.state import JournalNodeState, NameNodeState
from bdops.components.kafka.gates.stop import gate_facts as kafka_facts
from bdops.components.kafka.state import Group, GroupSample
from bdops.components.zk.state import DataDirectory, ServerFiles, ZkState
from bdops.core.gate import Permission, evaluate
from tests.field import test_reports_hdfs_datanodes as hdfs
from tests.support.answers import check_of
from tests.support.es import states as es
from tests.support.kafka import builders as kafka
from tests.support.zk import builders as zk

HAS_ONE = Decision(node="node1", decider="same_shard", decision="NO", explanation="a copy is already on this node")


def refused(*decisions: Decision) -> tuple[Explanation, ...]:
    return (Explanation(index="a", shard=0, primary=False, can_allocate="no", summary="", decisions=decisions),)


def deleting() -> EsState:
    since = es.cluster().taken_at - timedelta(minutes=6)
    deletion = SnapshotDeletion(repository="s3", snapshots=("old",), started_at=since)
    return es.cluster(snapshot_deletions=(deletion,), repositories=(Repository(name="s3", type="s3"),))


def commits_nothing() -> ZkState:
    state = zk.state_of("follower", "follower", "follower", "leader")
    for number in (1, 2, 3, 4):
        state = zk.change(state, number, session=False, session_error="no answer", version="3.5.6", zxid="0x200000000")
    return state


def test_a_limit_of_shards_leaves_the_last_replica_no_node() -> None:
    """https://github.com/elastic/elasticsearch/issues/92121"""
    why = "too many shards [2], index setting [index.routing.allocation.total_shards_per_node=2]"
    full = (Decision(node=f"node{n}", decider="shards_limit", decision="NO", explanation=why) for n in (2, 3))
    state = es.cluster(
        shards=es.copies("a", 0, ["node1", None]),
        indices=[Index(name="a", replicas=1, allocation={"total_shards_per_node": "2"})],
        explanations=refused(HAS_ONE, *full),
    )
    assert "raise `total_shards_per_node`" in (check_of(state, "ES_UNASSIGNED_SHARDS").hint or "")


def test_of_two_nodes_only_one_holds_data() -> None:
    """https://github.com/deviantony/docker-elk/issues/16"""
    shards = es.copies("a", 0, ["node1", None])
    state = es.cluster(("node1", "node2"), shards, roles={"node2": ()}, voting=["node1"], explanations=refused(HAS_ONE))
    assert "number_of_replicas" in (check_of(state, "ES_UNASSIGNED_SHARDS").hint or "")


def test_a_deletion_goes_on_after_its_client_gave_up() -> None:
    """https://github.com/elastic/curator/issues/1600"""
    found = check_of(deleting(), "ES_SNAPSHOT_RUNNING")
    assert found.severity is Severity.OK
    assert found.summary.startswith("s3 has been deleting old for 6 m")
    assert "timed out" in found.summary


def test_a_deletion_holds_up_snapshots_in_old_releases() -> None:
    state = deleting()
    state = replace(
        state,
        members=tuple(replace(m, version="6.8.1") for m in state.members or ()),
        servers=tuple(replace(s, version="6.8.1") for s in state.servers or ()),
    )
    assert "begun meanwhile" in check_of(state, "ES_SNAPSHOT_RUNNING").summary


def test_one_broker_coordinates_all_groups() -> None:
    """One replica is the usual cause, and not in the report. https://github.com/bitnami/charts/issues/12815"""
    state = kafka.cluster(3, kafka.topic("t", (1, 2, 3)), kafka.topic("__consumer_offsets", *[(1,)] * 50), minimum=1)
    assert "set-replication 3" in (check_of(state, "KAFKA_RF_LOW").hint or "")
    assert evaluate(kafka_facts(state), [kafka.name(1)]).verdict is Permission.REFUSE
    said = check_of(state, "KAFKA_LEADER_SKEW").hint or ""
    assert "only replica of 50 partitions" in said
    assert "leaders balance" not in said


@pytest.mark.parametrize(
    ("replicas", "step"),
    [([(1, 2), (2, 1)] * 30 + [(3, 1)], "`bdops kafka rebalance`"), ([(1, 2, 3)] * 60, "leaders balance")],
)
def test_a_broker_leads_no_more_than_it_holds(replicas: list[tuple[int, ...]], step: str) -> None:
    assert step in (check_of(kafka.cluster(3, kafka.topic("t", *replicas)), "KAFKA_LEADER_SKEW").hint or "")


def test_the_marker_of_a_transaction_is_no_stall() -> None:
    """https://github.com/kafbat/kafka-ui/issues/1039"""
    now = kafka.cluster().taken_at
    samples = tuple(GroupSample(at=now - timedelta(minutes=m), offsets={"g": {"t-0": (500, 501)}}) for m in (20, 10, 0))
    groups = (Group(name="g", state="Stable", protocol="consumer", coordinator=1),)
    state = kafka.cluster(3, kafka.topic("t", (1, 2, 3)), groups=groups, group_samples=samples)
    assert check_of(state, "KAFKA_GROUP_STALLED").severity is Severity.OK


def test_one_broker_cannot_make_the_topic_of_offsets() -> None:
    """https://github.com/confluentinc/librdkafka/issues/1195"""
    settings = {"1": {"offsets.topic.replication.factor": "3"}}
    state = kafka.cluster(1, kafka.topic("t", (1,)), controllers=(1,), minimum=1, broker_configs=settings)
    assert "offsets.topic.replication.factor=1" in (check_of(state, "KAFKA_OFFSETS_TOPIC").hint or "")


def test_the_standby_has_been_down_for_weeks() -> None:
    """https://support.huaweicloud.com/intl/es-us/trouble-mrs/mrs_03_0078.html"""
    state = hdfs.cluster(4)
    active, standby = state.namenodes or ()
    active = replace(active, checkpoint_at=state.taken_at - timedelta(days=40), last_txid=90_000_000)
    down = NameNodeState(instance=standby.instance, error="refused", error_kind="not_running")
    state = replace(state, namenodes=(active, down))
    assert "-saveNamespace" in (check_of(state, "HDFS_CHECKPOINT_AGE").hint or "")
    assert evaluate(hdfs_facts(state), [active.instance]).verdict is Permission.REFUSE


def test_a_journalnode_comes_back_on_a_new_machine() -> None:
    """https://github.com/mesosphere-backup/hdfs-deprecated/issues/91"""
    state = hdfs.cluster(4)
    *old, last = state.journalnodes or ()
    error = "JournalNotFormattedException: Journal Storage Directory /jn/batch not formatted"
    state = replace(
        state, journalnodes=(*old, JournalNodeState(instance=last.instance, error=error, error_kind="answered"))
    )
    assert "current/VERSION" in (check_of(state, "HDFS_JOURNAL_QUORUM").hint or "")


def test_a_fourth_server_leads_and_commits_nothing() -> None:
    """https://github.com/apache/zookeeper/pull/1370"""
    assert "Restart the leader" in (check_of(commits_nothing(), "ZK_LEADER").hint or "")


def test_why_ends_with_the_gravest_cause_where_another_is_more_frequent(tmp_path: Path) -> None:
    save_state(commits_nothing(), tmp_path / "zk.json")
    command = [sys.executable, "-m", "bdops", "why", "--state", str(tmp_path / "zk.json")]
    said = subprocess.run(command, capture_output=True, text=True, check=False)
    assert "; the gravest: ZK_LEADER node4" in said.stdout + said.stderr


def test_old_logs_of_zookeeper_are_never_removed() -> None:
    """https://github.com/dCache/dcache/issues/2442"""
    folder = DataDirectory(path="/zk", mount="/", used_bytes=45 << 30, available_bytes=5 << 30, held_bytes=38 << 30)
    files = (ServerFiles(name=zk.name_of(1), purge_interval_h=0, folders=(folder,)),)
    state = replace(zk.state_of("leader", "follower", "follower"), files=files)
    assert "autopurge.purgeInterval" in (check_of(state, "ZK_AUTOPURGE").hint or "")
