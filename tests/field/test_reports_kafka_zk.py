"""Clusters of Kafka and ZooKeeper as operators described them in public, with what is right to say of each.

The states have the servers, copies and settings of the reports; what a report leaves out is made up, and healthy.
"""

from __future__ import annotations

from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.zk.collect.collector import read_state
from bdops.components.zk.component import COMPONENT as ZK
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short_name
from bdops.components.zk.facts.servers import znodes_missing
from bdops.components.zk.gates.rules import gate_facts as zk_gate
from bdops.components.zk.settings import Settings
from bdops.components.zk.snapshots.repository import in_order
from bdops.components.zk.state import ZkState
from bdops.core.gate import Permission, evaluate
from bdops.core.model import Deployment, Host, Instance
from tests.field.test_reports import can_stop, check, load
from tests.support.servers import http, serving
from tests.support.zk.builders import change, state_of
from tests.support.zk.servers import words
from tests.unit.components.zk.test_client import admin_json

# Kafka


def test_a_move_that_waits_for_a_dead_broker_to_catch_up_is_stuck() -> None:
    """Two copies were to become one, and a tool chose the one on the broker that is down: nothing is being added.

    Kafka keeps the other, the only good one, and the move stays in flight.
    https://github.com/deviceinsight/kafkactl/issues/256
    """
    stuck = check("kafka-reassigned-to-the-copy-that-is-down", "KAFKA_REASSIGNMENT_STUCK")
    assert (stuck.severity, [f.blames for f in stuck.objects]) == (Severity.CRITICAL, [("shop/kafka/node3",)])
    answer = can_stop("kafka-reassigned-to-the-copy-that-is-down", "node1", accept=("KAFKA_REASSIGNMENT",))
    assert "KAFKA_LAST_IN_SYNC" in {r.rule for r in answer.reasons}


def test_where_no_replica_is_missing_none_is_to_be_brought_back() -> None:
    """A topic with one copy; then the whole cluster got min.insync.replicas 2. No restart makes that better.

    An operator waited for it to get well before each restart, which never ended.
    https://github.com/strimzi/strimzi-kafka-operator/issues/2964
    """
    name = "kafka-one-copy-where-two-must-be-in-sync"
    refused = check(name, "KAFKA_UNDER_MIN_ISR")
    assert refused.severity is Severity.CRITICAL
    assert "set-replication" in (refused.hint or "")
    assert can_stop(name, "node1").verdict is Permission.REFUSE
    assert can_stop(name, "node1", accept=("KAFKA_SINGLE_REPLICA",)).verdict is Permission.OK


def test_copies_on_a_broker_that_was_removed_are_given_to_others() -> None:
    """Three brokers became two, and the third was not emptied before: there is none to look at, or to wait for.

    https://github.com/strimzi/strimzi-kafka-operator/issues/4090
    """
    name = "kafka-scaled-down-with-copies-left"
    for code in ("KAFKA_UNDER_REPLICATED", "KAFKA_AT_MIN_ISR"):
        assert "bdops kafka drain 3" in (check(name, code).hint or "")
    answer = can_stop(name, "node1", accept=("KAFKA_NO_SPARE_VOTER",))
    assert (answer.verdict, {r.rule for r in answer.reasons} >= {"KAFKA_LAST_IN_SYNC"}) == (Permission.REFUSE, True)


def test_a_controller_with_a_new_disk_has_lost_its_vote() -> None:
    """It has caught up, under the directory id of the new disk; the one of the old disk is what votes.

    Nothing to start, and nothing to wait for: its vote must be taken away and given again.
    https://github.com/apache/kafka/pull/19589
    """
    name = "kafka-controller-with-a-new-disk"
    quorum = check(name, "KAFKA_QUORUM")
    assert (quorum.severity, "add-controller" in (quorum.hint or "")) == (Severity.WARNING, True)
    assert check(name, "KAFKA_VOTER_LAG").severity is Severity.OK
    assert can_stop(name, "node1").verdict is Permission.REFUSE
    assert can_stop(name, "node3").verdict is Permission.OK


def test_records_that_are_gone_are_no_lag() -> None:
    """A log that retention has emptied, and an offset far before its start: five million, and nothing to read.

    https://github.com/redpanda-data/redpanda/issues/30624
    """
    name = "kafka-offset-before-an-empty-log"
    for code in ("KAFKA_GROUP_STALLED", "KAFKA_GROUP_LAGGING", "KAFKA_GROUP_STOPPED"):
        assert check(name, code).severity is Severity.OK
    assert check(name, "KAFKA_GROUP_OUTSIDE_LOG").severity is Severity.WARNING


def test_the_next_broker_waits_until_the_last_one_is_in_sync_again() -> None:
    """Broker 1 is back from its restart and catches up: 6 and 8 are not refused for good, their turn comes.

    https://github.com/strimzi/strimzi-kafka-operator/issues/12649
    """
    name = "kafka-next-broker-before-the-last-caught-up"
    assert [can_stop(name, n).verdict for n in ("node6", "node8", "node7")] == [
        Permission.WAIT,
        Permission.WAIT,
        Permission.OK,
    ]


# ZooKeeper


def test_a_follower_without_a_vote_does_not_stand_for_a_voter_that_is_down() -> None:
    """Three servers become four by restarts: the fourth runs already, and the first is down for its own restart.

    The leader counts two followers in step, and one of them has no vote. The first may be started all the same.
    https://github.com/apache/zookeeper/pull/1356
    """
    name = "zk-fourth-server-joins-by-restarts"
    assert check(name, "ZK_SYNCED_FOLLOWERS").severity is Severity.WARNING
    assert can_stop(name, "node1").verdict is Permission.OK
    assert can_stop(name, "node3", accept=("ZK_CONFIG_DIFFERS",)).verdict is Permission.REFUSE


MEMBERS = "".join(f"server.{n}=127.0.0.1:288{n}:388{n}:participant;127.0.0.1:2181\n" for n in (1, 2, 3))
NOT_SERVING = "This ZooKeeper instance is not currently serving requests\n"


def follower(number: int) -> Any:
    """The client port of a follower with all words open."""
    return words(
        {
            "srvr": "Zookeeper version: 3.8.4-x\nZxid: 0x300000007\nMode: follower\nNode count: 5\n",
            "mntr": "zk_version\t3.8.4-x\nzk_server_state\tfollower\nzk_znode_count\t5\n",
            "conf": f"clientPort=2181\nserverId={number}\nmembership: \n{MEMBERS}version=0",
            "isro": "rw",
        }
    )


def leader_apart(with_admin_server: bool) -> ZkState:
    """Three servers as bdops reads them, with `leaderServes=no` in their files; the second leads."""
    view = {
        str(n): {"server_addresses": [f"127.0.0.1:288{n}"], "election_addresses": [f"127.0.0.1:388{n}"]}
        for n in (1, 2, 3)
    }
    counts = {"synced_followers": 2, "pending_syncs": 0}
    admin = {
        "server_stats": admin_json("server_stats", {"server_stats": {"last_processed_zxid": 0x300000007}}),
        "monitor": admin_json("monitor", {"version": "3.8.4-x", "server_state": "leader", "znode_count": 5, **counts}),
        "voting_view": admin_json("voting_view", {"current_config": view}),
        "leader": admin_json("leader", {"leader_id": 2}),
        "configuration": admin_json("configuration", {"server_id": 2}),
    }
    apart = words(dict.fromkeys(("srvr", "mntr", "conf", "isro"), NOT_SERVING))
    with (
        serving(follower(1)) as one,
        serving(apart) as two,
        serving(follower(3)) as three,
        serving(http(admin)) as web,
    ):
        instances = tuple(
            Instance(
                cluster="meta",
                component="zk",
                host=Host(name=f"node{n}", address="127.0.0.1"),
                roles=frozenset({"participant"}),
                settings=Settings(client_port=p, admin_port=web if n == 2 and with_admin_server else None, myid=n),
            )
            for n, p in enumerate((one, two, three), start=1)
        )
        deployment = Deployment(cluster="meta", component="zk", instances=instances, settings=Settings())
        return read_state(deployment, timeout_s=3)


@pytest.mark.parametrize("with_admin_server", [True, False])
def test_a_leader_that_serves_no_clients_is_not_down(with_admin_server: bool) -> None:
    """`leaderServes=no`: its client port says what one without a quorum says. A tool restarted it for that, for ever.

    https://github.com/soabase/exhibitor/issues/209
    """
    state = leader_apart(with_admin_server)
    found = {r.code: r.severity for r in run_checks(ZK.checks, state, component="zk")}
    quorum = ("ZK_QUORUM", "ZK_LEADER", "ZK_SYNCED_FOLLOWERS", "ZK_SERVER_DOWN", "ZK_INTERFACES", "ZK_CONFIG")
    assert {found[code] for code in quorum} == {Severity.OK}
    accept = () if with_admin_server else ("ZK_LEADER_UNTOLD",)
    assert evaluate(zk_gate(state), ["meta/zk/node1"], accept).verdict is Permission.OK
    assert evaluate(zk_gate(state), ["meta/zk/node1", "meta/zk/node2"], accept).verdict is Permission.REFUSE


def test_a_server_that_looks_for_a_leader_is_not_taken_for_one() -> None:
    """With one follower of three the others may have any of them."""
    state = ensemble.with_non_serving_leader(state_of("follower", "looking", "looking"))
    assert ensemble.leader(state) is None
    assert ensemble.leader(ensemble.with_non_serving_leader(state_of("follower", "looking", "silent"))) is None


def test_a_server_that_came_back_with_less_data_is_named() -> None:
    """Each of three servers was restarted; one has five znodes now, where there were seven, and serves all the same.

    No snapshot is taken of that one while another can be had, and it is no stand-in for the others.

    https://github.com/pravega/zookeeper-operator/issues/577
    """
    found = check("zk-restarted-with-less-data", "ZK_DATA_DIFFERS")
    assert (found.severity, [f.object for f in found.objects]) == (Severity.WARNING, ["node1"])
    assert [short_name(s.name) for s in in_order(load("zk-restarted-with-less-data"))] == ["node2", "node3", "node1"]
    assert can_stop("zk-restarted-with-less-data", "node3").verdict is Permission.REFUSE
    assert can_stop("zk-restarted-with-less-data", "node1").verdict is Permission.OK


def test_znodes_that_were_made_between_two_readings_are_no_loss() -> None:
    """A small tree that grows fast: what the second server lacks are the writes that it had not seen yet."""
    state = change(state_of("leader", "behind", "follower", missing=30), 1, znodes=100)
    assert set(znodes_missing(change(state, 2, znodes=75)).values()) == {0}
    assert znodes_missing(change(state, 2, znodes=65))["prod/zk/node2"] == 35


def test_an_election_that_the_count_of_writes_will_force_is_told_before() -> None:
    """A thousand writes a second: after fifty days the leader steps down, in the middle of the day or of the night.

    https://github.com/apache/zookeeper/pull/262
    """
    found = check("zk-counter-nearly-used-up", "ZK_ZXID_ROLLOVER")
    assert (found.severity, [f.object for f in found.objects]) == (Severity.WARNING, ["node2"])
