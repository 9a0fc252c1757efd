"""Ten clusters as operators described them in public, each written down as a saved state, with what is right to say.

The states have the nodes, copies and settings of the reports; what a report leaves out is made up, and healthy.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult, Severity
from bdops.collect.state_file import load_state
from bdops.components.es.component import COMPONENT as ES
from bdops.components.es.gates import gate_facts as es_gate
from bdops.components.es.state import EsState
from bdops.components.hdfs.component import COMPONENT as HDFS
from bdops.components.hdfs.gates.stop import gate_facts as hdfs_gate
from bdops.components.hdfs.state import HdfsState
from bdops.components.kafka.component import COMPONENT as KAFKA
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.gates.stop import gate_facts as kafka_gate
from bdops.components.kafka.operations.reassign.targets import decommission_target
from bdops.components.kafka.state import KafkaState
from bdops.components.zk.component import COMPONENT as ZK
from bdops.components.zk.gates.rules import gate_facts as zk_gate
from bdops.components.zk.state import ZkState
from bdops.components.zk.views import reports
from bdops.core.gate import GateResult, Permission, evaluate

DATA = Path(__file__).parent / "data"
KINDS: dict[str, tuple[Any, Any, Any]] = {
    "es": (EsState, ES, es_gate),
    "hdfs": (HdfsState, HDFS, hdfs_gate),
    "kafka": (KafkaState, KAFKA, kafka_gate),
    "zk": (ZkState, ZK, zk_gate),
}


def load(name: str) -> Any:
    kind = name.partition("-")[0]
    return load_state(DATA / f"{name}.json", {kind: KINDS[kind][0]})


def check(name: str, code: str) -> CheckResult:
    kind = name.partition("-")[0]
    (found,) = (r for r in run_checks(KINDS[kind][1].checks, load(name), component=kind) if r.code == code)
    return found


def can_stop(name: str, *instances: str, accept: tuple[str, ...] = ()) -> GateResult:
    """`instances` without cluster and component."""
    kind = name.partition("-")[0]
    state = load(name)
    return evaluate(KINDS[kind][2](state), [f"{state.cluster}/{kind}/{i}" for i in instances], accept)


# Kafka


def test_the_old_registration_of_a_controller_is_removed_without_stopping_it() -> None:
    """Three nodes were broker and controller, and are controllers alone now; as brokers they stay registered, fenced.

    `decommission 0` is what removes the registration. The process on that node is one of three voters.
    https://github.com/strimzi/strimzi-kafka-operator/issues/11477
    """
    cluster = KafkaView(load("kafka-controllers-still-brokers"))
    target = decommission_target(cluster, "0", rank=1, why_no_service=lambda name: None)
    assert "unregister" in target.acts
    assert "stop" not in target.acts


def test_a_controller_that_was_a_broker_once_is_no_broker_that_is_down() -> None:
    """The same cluster: nothing is to be started there, something is to be forgotten."""
    assert check("kafka-controllers-still-brokers", "KAFKA_BROKER_FENCED").severity is not Severity.CRITICAL


def test_a_lag_of_one_that_no_consumer_can_commit_is_no_alarm() -> None:
    """After a transaction the log ends with its marker, which is delivered to nobody: the lag stays 1 for ever.

    https://github.com/spring-projects/spring-kafka/issues/1587
    """
    for code in ("KAFKA_GROUP_STALLED", "KAFKA_GROUP_LAGGING", "KAFKA_GROUP_STOPPED"):
        assert check("kafka-lag-of-one-marker", code).severity is Severity.OK


# Elasticsearch


def test_an_upgrade_goes_on_while_replicas_wait_for_newer_nodes() -> None:
    """One of three nodes is new, and has the primary of an index made since: no older node may have its replica.

    Whoever waits for green waits for ever. The next old node may go; the new one has the only copy.
    https://github.com/elastic/elasticsearch/issues/127845
    """
    assert can_stop("es-upgrade-stuck-yellow", "es-0").verdict is Permission.OK
    assert can_stop("es-upgrade-stuck-yellow", "es-1").verdict is Permission.OK
    answer = can_stop("es-upgrade-stuck-yellow", "es-2")
    assert (answer.verdict, [r.rule for r in answer.reasons]) == (Permission.REFUSE, ["ES_LAST_COPY"])


def test_a_snapshot_that_never_ends_can_be_given_up_for_the_restart_that_ends_it() -> None:
    """Aborted and still there after days: no other can be made, none deleted; restarting its node is the way out.

    https://github.com/elastic/elasticsearch/issues/29118
    """
    assert check("es-snapshot-that-never-ends", "ES_SNAPSHOT_RUNNING").severity is Severity.CRITICAL
    assert check("es-snapshot-that-never-ends", "ES_BACKUP_AGE").severity is Severity.CRITICAL
    assert can_stop("es-snapshot-that-never-ends", "data-1").verdict is Permission.WAIT
    assert can_stop("es-snapshot-that-never-ends", "data-1", accept=("ES_SNAPSHOT",)).verdict is Permission.OK


# HDFS


def test_datanodes_that_all_call_themselves_localhost_are_told_apart() -> None:
    """All six are dead at once, and all blocks missing; each is registered as `localhost`, with an address of its own.

    https://github.com/AtlasOfLivingAustralia/data-management/issues/859
    """
    dead = check("hdfs-all-datanodes-dead-localhost", "HDFS_DATANODE_DEAD")
    assert {f.object for f in dead.objects} == {f"quoll/hdfs/quoll-{n}/datanode" for n in range(1, 7)}


def test_nobody_is_told_to_delete_data_because_all_datanodes_are_dead() -> None:
    """The same cluster: its disks are two thirds full, and nothing can be read."""
    assert "delete" not in (check("hdfs-all-datanodes-dead-localhost", "HDFS_CAPACITY").hint or "")


def test_a_datanode_that_lives_is_not_dead_under_its_former_identities() -> None:
    """Its only disk was changed, twice: each time it came back with a new identity, and the old ones stay listed.

    No block is missing anything; they go when the NameNode is restarted.
    https://github.com/stackabletech/hdfs-operator/issues/285
    """
    dead = check("hdfs-dead-identities-of-a-live-datanode", "HDFS_DATANODE_DEAD")
    assert dead.severity is not Severity.CRITICAL


def test_the_one_good_copy_stays_though_its_datanode_is_leaving() -> None:
    """Three DataNodes: two have a corrupt copy, the third is being decommissioned, which can never end.

    https://github.com/apache/hadoop/pull/4410
    """
    answer = can_stop("hdfs-last-good-copy-is-leaving", "dn-0/datanode", accept=("HDFS_CORRUPT", "HDFS_DRAIN"))
    assert answer.verdict is Permission.REFUSE
    assert "HDFS_BLOCK" in {r.rule for r in answer.reasons}


def test_writers_need_a_datanode_to_take_the_place_of_one_that_goes() -> None:
    """Three DataNodes, and a file being written to all three: with two of them gone its writer fails, not waits.

    A client (policy DEFAULT) that is left with one DataNode of three wants another, and there is none.
    https://github.com/microsoft/pai/pull/2895
    """
    assert can_stop("hdfs-writers-on-all-datanodes", "dn-0/datanode", "dn-1/datanode").verdict is not Permission.OK


# ZooKeeper


def test_voters_that_were_switched_off_count_until_the_others_are_restarted() -> None:
    """Five voters; two were taken away, and out of the files of the three others, which still run with five.

    The first of these restarts was an outage of four minutes.
    https://aijjj.com/IT/20221229/124135.html
    """
    name = "zk-two-voters-gone-for-good"
    assert check(name, "ZK_QUORUM").severity is Severity.WARNING
    assert can_stop(name, "zk1").verdict is not Permission.OK
    assert can_stop(name, "zk1", accept=("ZK_STRANGER",)).verdict is Permission.REFUSE
    assert can_stop(f"{name}-3.4", "zk1", accept=("ZK_WEIGHTED",)).verdict is not Permission.OK


def test_followers_that_follow_are_not_blamed_for_those_that_are_gone() -> None:
    """The same ensemble: zk0 and zk1 are in step, server.3 and server.4 are missing."""
    blamed = {f.object for f in check("zk-two-voters-gone-for-good", "ZK_SYNCED_FOLLOWERS").objects}
    assert not blamed & {"zk0", "zk1"}


def test_where_no_server_tells_the_voters_no_majority_is_reckoned() -> None:
    """The same ensemble as ZooKeeper 3.4, which tells no configuration: 3 are needed, not 2."""
    assert "2 needed" not in check("zk-two-voters-gone-for-good-3.4", "ZK_QUORUM").summary


def test_the_server_that_has_all_the_data_is_not_restarted_into_an_empty_ensemble() -> None:
    """One server became three at once: the two new ones elected a leader among themselves, with nothing in it.

    When the old one joins them, it takes over their tree, and its own is gone.
    https://github.com/bitnami/charts/issues/32542
    """
    assert can_stop("zk-grown-from-one-to-three", "zk-0").verdict is Permission.REFUSE
    assert check("zk-grown-from-one-to-three", "ZK_LEADER").severity is Severity.CRITICAL


def test_a_server_that_stands_alone_has_not_caught_up_with_an_ensemble() -> None:
    """The same three: `status` has the old one among those that are in step, 0 transactions behind."""
    assert "zk-0" not in reports.status(load("zk-grown-from-one-to-three")).facts["caught_up"]
