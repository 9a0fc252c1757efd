"""Who was left out: racks by a plan, topics by a group, brokers by a migration, a server by an ensemble's votes."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import numpy as np
import pytest
from numpy.typing import NDArray

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.kafka.facts.lag import Condition, Rules, judged_groups
from bdops.components.kafka.gates.stop import gate_facts
from bdops.components.kafka.operations.planner.files import layout_of
from bdops.components.kafka.operations.planner.propose import propose
from bdops.components.kafka.state import Broker, Group, GroupSample, KafkaState, MetadataQuorum, Partition, Topic
from bdops.components.kafka.views.lists import groups
from bdops.components.zk.checks.quorum import GROW
from bdops.components.zk.component import COMPONENT as ZK
from bdops.core.gate import Permission, evaluate
from bdops.placement.model import Layout, Request
from tests.field.test_common_kafka import check, said
from tests.support.kafka.builders import cluster, name, topic
from tests.support.zk.builders import change, state_of

T0 = datetime(2026, 11, 23, 12, 0, tzinfo=UTC)


# Plans


def spread(new: str) -> Layout:
    """Copies in racks a, b and c. Broker 1 is to go; 7 and 8 are new and empty, in rack b and in the rack `new`."""
    racks = dict(enumerate([*"abcabc", "b", new], start=1))
    rows = [(1 + n % 2 * 3, 2 + n // 2 % 2 * 3, 3 + n // 4 % 2 * 3) for n in range(16)]
    return layout_of(cluster(8, topic("events", *rows), racks=racks, log_dirs=())).layout


def racks_of(layout: Layout, copies: NDArray[np.int16]) -> set[int]:
    """In how many racks the partitions have their copies."""
    return {len({int(layout.nodes.zone[b]) for b in row if b >= 0}) for row in copies}


@pytest.mark.parametrize("only", [{"to": frozenset({6, 7})}, {"exclude": frozenset(range(1, 6))}])
def test_the_copies_of_a_broker_that_goes_stay_in_its_rack_whoever_may_take_them(
    only: dict[str, frozenset[int]],
) -> None:
    """A host is replaced. With one or two to take its copies, racks were forgotten: two of three in one, untold.

    https://github.com/cruise-control-for-kafka/cruise-control/issues/2184
    """
    layout = spread("a")
    plan = propose(layout, Request(drain=frozenset({0}), repair_zones=False, **only))
    assert racks_of(layout, plan.copies) == {3}


def test_a_plan_tells_that_copies_must_share_a_rack() -> None:
    plan = propose(spread("b"), Request(drain=frozenset({0}), to=frozenset({6, 7}), repair_zones=False))
    assert any("8 partitions will have more copies in one rack" in told for told in plan.residual)
    assert any("no broker of rack a may take one" in told for told in plan.residual)


# Brokers


def test_a_server_that_came_back_under_a_new_number_is_named_after_new_topics_were_made() -> None:
    """One server, without `broker.id`, after its volume was new: "start broker 1003 again", and there is none.

    https://github.com/getsentry/self-hosted/issues/383
    """
    lost = tuple(Partition(id=n, leader=None, replicas=(1003,), isr=(1003,), offline=(1003,)) for n in range(3))
    state = replace(
        cluster(1, Topic(name="__consumer_offsets", partitions=lost), topic("outcomes", (1004,)), minimum=1),
        brokers=(Broker(id=1004),),
    )
    hint = said(state, "KAFKA_OFFLINE_PARTITIONS")
    assert "gone: broker 1003; new: 1004. Is it the same server" in hint
    assert "What broker 1004 has got since is offline then" in hint


def test_a_broker_that_recovers_its_logs_is_not_to_be_started() -> None:
    """Each start began its recovery of thousands of partitions anew. The last cause said "then start it".

    https://github.com/strimzi/proposals/pull/229
    """
    recovers = cluster(3, topic("t", ((1, 2, 3), (1, 2))), controllers=(4, 5, 6), apart=True, leader=4)
    recovers = replace(recovers, servers=cluster(3, refused=(3,)).servers, brokers=cluster(3, fenced=(3,)).brokers)
    assert "A restart begins its recovery anew" in said(recovers, "KAFKA_SERVER_UNREACHABLE")
    dead = cluster(3, refused=(3,), fenced=(3,))
    assert "its process runs" not in said(dead, "KAFKA_SERVER_UNREACHABLE")


def test_a_broker_that_hangs_is_not_said_to_fetch_metadata() -> None:
    """It froze in a rolling restart, and was fenced. https://github.com/apache/kafka/pull/20331"""
    frozen = cluster(3, controllers=(4, 5, 6), apart=True, leader=4, fenced=(3,), lags={3: 95_000})
    (reason,) = evaluate(gate_facts(frozen), [name(3)]).reasons
    assert "If not, it hangs: accept this" in reason.harm
    assert evaluate(gate_facts(frozen), [name(3)], ["KAFKA_RECOVERING"]).verdict is Permission.OK


def moved_alone() -> KafkaState:
    """Broker 1 follows controllers of KRaft, as 2 and 3 see it, which have ZooKeeper."""
    state = cluster(3, topic("t", ((1, 2, 3), (2, 3))), controllers=(4, 5, 6), apart=True, leader=4, unregistered=(1,))
    by_zookeeper = {name(2), name(3)}
    return replace(state, servers=tuple(replace(s, by_zookeeper=s.name in by_zookeeper) for s in state.servers or ()))


def test_a_broker_that_went_to_controllers_without_metadata_stays_the_only_one() -> None:
    """Controllers were made beside ZooKeeper, and no migration begun. "2 brokers to go" was the way to lose all topics.

    https://github.com/strimzi/strimzi-kafka-operator/issues/9108
    """
    state = moved_alone()
    assert check(state, "KAFKA_UPGRADE_UNFINISHED").severity is Severity.CRITICAL
    assert "restart no other broker" in said(state, "KAFKA_UPGRADE_UNFINISHED")
    assert "it may be in a cluster of its own" in said(state, "KAFKA_BROKER_MISSING")
    stops = {n: {r.rule for r in evaluate(gate_facts(state), [name(n)]).reasons} for n in (1, 2)}
    assert ["KAFKA_METADATA_LOST" in stops[n] for n in (1, 2)] == [False, True]
    # In a migration all see each other.
    together = replace(state, brokers=(Broker(id=1), *(state.brokers or ())))
    assert "2 brokers to go" in said(together, "KAFKA_UPGRADE_UNFINISHED")


def test_one_broker_is_told_what_transactions_need() -> None:
    factors = {"1": {"transaction.state.log.replication.factor": "3"}}
    state = cluster(1, topic("t", (1,)), controllers=(1,), minimum=1, broker_configs=factors)
    assert "transaction.state.log.replication.factor=1" in said(state, "KAFKA_RF_LOW")
    with_zookeeper = replace(state, broker_configs={}, quorum=MetadataQuorum(leader_id=1, by_zookeeper=True))
    assert "transaction" not in said(with_zookeeper, "KAFKA_RF_LOW")


# Groups


def looks(*offsets: dict[str, tuple[int, int]], every: int = 60) -> tuple[GroupSample, ...]:
    return tuple(GroupSample(at=T0 + timedelta(seconds=n * every), offsets={"g": o}) for n, o in enumerate(offsets))


def test_a_topic_that_no_member_reads_is_told_and_is_no_alarm() -> None:
    """Two applications share a group, and one of them is down: "ok, lag 0".

    https://github.com/seglo/kafka-lag-exporter/issues/290
    """
    samples = looks(*({"a-0": (50 * n, 50 * n), "b-0": (100, 100 + 500 * n)} for n in range(12)))
    group = Group(name="g", state="Stable", protocol="consumer", left=("b",))
    state = replace(cluster(3), groups=(group,), group_samples=samples)
    (row,) = groups(state, lagging=True).tables[0].rows
    assert (row["condition"], row["why"]) == ("ok", "lag 0; b is not consumed any more, 5500 behind")
    stopped = check(state, "KAFKA_GROUP_STOPPED")
    assert (stopped.severity, "not consumed any more: b (g)" in stopped.summary) == (Severity.OK, True)


@pytest.mark.parametrize(("lags", "condition"), [((3, 9, 20), Condition.OK), ((90, 200, 400), Condition.LAGGING)])
def test_what_a_group_reads_in_seconds_is_no_lag(lags: tuple[int, ...], condition: Condition) -> None:
    """A busy group is always some records behind, and three looks in a row may find more each time.

    https://github.com/linkedin/Burrow/issues/223
    """
    rate = 1000
    samples = looks(
        *({"a-0": (300 * n * rate, 300 * n * rate + lag * rate // 3)} for n, lag in enumerate(lags)), every=300
    )
    (judged,) = judged_groups([Group(name="g", state="Stable", protocol="consumer", left=())], samples, Rules())
    assert judged.condition is condition


# ZooKeeper


def test_a_server_that_was_never_given_a_vote_is_missing() -> None:
    """It was started, and adding it failed. "No server is missing: mute this".

    https://github.com/pravega/zookeeper-operator/issues/552
    """
    state = state_of("leader", "follower", "follower")
    members = tuple(m for m in (state.servers or ())[0].members or () if m.id != 2)
    for number in (1, 2, 3):
        state = change(state, number, members=members)
    state = change(state, 2, mode="observer", peer_state="observing - broadcast")
    found = {r.code: r.hint or "" for r in run_checks(ZK.checks, state, component="zk")}
    assert "node2: in the inventory, and without a vote" in found["ZK_QUORUM"]
    assert "Give node2 a vote" in found["ZK_CONFIG"]
    two = state_of("leader", "follower")
    assert {r.hint for r in run_checks(ZK.checks, two, component="zk") if r.code == "ZK_QUORUM"} == {GROW}


def test_two_servers_without_a_vote_get_theirs_one_at_a_time() -> None:
    """With two new lines at once the old servers and the new ones can each elect a leader."""
    state = state_of("leader", "follower", "follower", "observer", "observer")
    members = tuple(m for m in (state.servers or ())[0].members or () if m.id < 4)
    for number in range(1, 6):
        state = change(state, number, members=members)
    state = replace(state, expected=tuple(replace(e, role="participant") for e in state.expected or ()))
    found = {r.code: r.hint or "" for r in run_checks(ZK.checks, state, component="zk")}
    assert "Give node4, node5 a vote, one server at a time" in found["ZK_CONFIG"]


def test_an_observer_by_the_configuration_is_not_to_be_made_a_voter() -> None:
    """The inventory did not say what it is: a participant, unless told otherwise."""
    state = state_of("leader", "follower", "observer")
    state = replace(state, expected=tuple(replace(e, role="participant") for e in state.expected or ()))
    found = {r.code: r for r in run_checks(ZK.checks, state, component="zk")}
    assert "observer in the configuration" in found["ZK_CONFIG"].objects[0].detail
    assert not [r.code for r in found.values() if "a vote" in (r.hint or "")]
