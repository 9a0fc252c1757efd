"""Broker settings: their levels and units, the steps of thread pools, and the harm to topics that inherit them."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.kafka.collect.certificates import listener_address
from bdops.components.kafka.collect.server_settings import SUPPORT, running_settings
from bdops.components.kafka.facts.configs import ConfigEntry, Configs, Listener, listeners, resolve, with_values
from bdops.components.kafka.operations.settings import inherited
from bdops.components.kafka.operations.settings.reload_tls import keystore_paths
from bdops.components.kafka.operations.settings.rollout import expired_offsets, voter_changes
from bdops.components.kafka.operations.settings.steps import split_into_steps
from bdops.components.kafka.operations.settings.store import is_in_effect, lockouts, require_dynamic
from bdops.components.kafka.state import Partition, Topic
from bdops.core.server_settings import ServerSettings
from bdops.errors import Refused
from bdops.server_settings.compare import disagreements
from bdops.server_settings.store import CLUSTER, Change

MS, HOURS, THREADS = "log.retention.ms", "log.retention.hours", "num.io.threads"


def entry(**levels: Any) -> ConfigEntry:
    made = ConfigEntry(**levels)
    return replace(made, value=made.configured)


BROKER: Configs = {
    MS: entry(),
    "log.retention.minutes": entry(read_only=True),
    HOURS: entry(default="168", read_only=True),
    "log.retention.bytes": entry(default="-1"),
    "log.cleanup.policy": entry(default="delete"),
    "min.insync.replicas": entry(static="2", default="1"),
    "unclean.leader.election.enable": entry(default="false"),
    "offsets.retention.minutes": entry(default="10080", read_only=True),
    THREADS: entry(static="2", default="8"),
    "listeners": entry(static="in://:9092, OUT://[fd00::1]:9094,SSL://0.0.0.0:9095,CTL://localhost:9093"),
    "listener.security.protocol.map": entry(static="IN:PLAINTEXT,out:sasl_ssl,CTL:SSL"),
    "controller.listener.names": entry(static="CTL"),
    "ssl.keystore.location": entry(static="/all.jks"),
    "listener.name.out.ssl.keystore.location": entry(static="/out.jks"),
    "ssl.key.password": entry(sensitive=True),
    "log.retension.ms": entry(own="", sensitive=True, known=False),
}


@pytest.mark.parametrize(
    ("static", "expected"),
    [
        ({}, "604800000"),
        ({HOURS: "-1"}, "-1"),
        ({HOURS: "1", "log.retention.minutes": "2"}, "120000"),
        ({HOURS: "1", MS: "5"}, "5"),
        ({HOURS: "many"}, None),
    ],
)
def test_the_three_units_of_retention_are_one_setting(static: dict[str, str], expected: str | None) -> None:
    assert resolve(with_values(BROKER, "static", static), MS) == expected


@pytest.mark.parametrize(("static", "differing"), [({MS: "86400000"}, []), ({HOURS: "1"}, [MS]), ({}, [MS])])
def test_brokers_differ_in_retention_only_if_its_length_differs(static: dict[str, str], differing: list[str]) -> None:
    servers = [
        ServerSettings(name=str(n), settings=running_settings(with_values(BROKER, "static", values)))
        for n, values in enumerate(({HOURS: "24"}, static))
    ]
    assert [item.key for item in disagreements(SUPPORT, servers)] == differing


@pytest.mark.parametrize(
    ("key", "code", "suggestion"),
    [
        ("log.retension.ms", "SETTING_UNKNOWN", MS),
        ("retention.ms", "SETTING_UNKNOWN", MS),
        ("listener.name.nobody.num.io.threads", "SETTING_UNKNOWN", None),
        (HOURS, "SETTING_STATIC", None),
        ("listener.name.out.ssl.key.password", "SETTING_SECRET", None),
        ("leader.replication.throttled.rate", "SETTING_MANAGED", None),
    ],
)
def test_a_key_that_cannot_be_set_is_refused(key: str, code: str, suggestion: str | None) -> None:
    with pytest.raises(Refused) as raised:
        require_dynamic(BROKER, key)
    assert (raised.value.code, raised.value.data.get("suggestion")) == (code, suggestion)


def test_a_value_that_is_stored_but_not_applied_is_not_in_effect() -> None:
    stored = entry(cluster="16", static="2")
    assert is_in_effect(stored, CLUSTER, "16")
    assert not is_in_effect(replace(stored, value="2"), CLUSTER, "16")
    assert not is_in_effect(stored, "node1", "16")


@pytest.mark.parametrize(
    ("key", "previous", "value", "is_refused"),
    [
        ("max.connections.per.ip", None, "1", True),
        ("listener.name.out.max.connections", "100", "0", True),
        ("max.connections", "100", "200", False),
        ("max.connections", "100", None, False),
        ("listener.name.out.ssl.client.auth", None, "required", True),
        ("sasl.enabled.mechanisms", "PLAIN", None, True),
        (THREADS, "8", "4", False),
    ],
)
def test_a_change_that_can_lock_clients_out_is_refused(key, previous, value, is_refused) -> None:
    change = Change(scope=CLUSTER, values={key: value}, previous={key: previous})
    assert [reason.objects for reason in lockouts([change])] == ([(key,)] if is_refused else [])


def sizes(brokers: list[ConfigEntry], value: str | None) -> list[tuple[str | None, str | None]]:
    nodes = {f"node{n}": {THREADS: threads} for n, threads in enumerate(brokers)}
    change = Change(scope=CLUSTER, values={THREADS: value}, previous={THREADS: brokers[0].cluster})
    return [(step.previous[THREADS], step.values[THREADS]) for step in split_into_steps(nodes, [change])]


@pytest.mark.parametrize(
    ("brokers", "value", "expected"),
    [
        ([entry(static="2")], "16", [(None, "4"), ("4", "8"), ("8", "16")]),
        ([entry(static="2"), entry(static="8")], "9", [(None, "4"), ("4", "8"), ("8", "9")]),
        ([entry(static="8"), entry(static="8", own="1")], "16", [(None, "16")]),
        ([entry(static="2", cluster="16")], None, [("16", "8"), ("8", "4"), ("4", None)]),
        ([replace(entry(static="2", cluster="16"), value="2")], "4", [("16", "4")]),
        ([entry(static="2")], "many", [(None, "many")]),
    ],
)
def test_a_thread_pool_at_most_doubles_or_halves_in_each_step(brokers, value, expected) -> None:
    assert sizes(brokers, value) == expected


@pytest.mark.parametrize(
    ("brokers", "value"),
    [
        ([entry(static="2")], "1600"),
        ([entry(static="2"), entry(static="16")], "8"),
        ([entry(static="1", cluster="8"), entry(static="64", cluster="8")], None),
    ],
)
def test_a_size_that_no_few_steps_reach_is_refused(brokers, value) -> None:
    with pytest.raises(Refused):
        sizes(brokers, value)


TOPIC = Topic(
    name="t",
    partitions=(
        Partition(id=0, leader=1, replicas=(1, 2, 3), isr=(1, 2)),
        Partition(id=1, leader=None, replicas=(2,), isr=(2,)),
    ),
)


def rules(before: Configs, after: Configs, own: dict[str, str] | None = None, broker: int = 2) -> set[str]:
    harm = inherited.harm_to_topic(TOPIC, own or {}, {broker: inherited.changed_defaults(before, after)}, capped=True)
    lost = {loss.rule for loss in inherited.losses({"t": harm}, counted=True)}
    assert {reason.rule for reason in inherited.reasons({"t": harm})} == lost - {"DATA_LOSS"}
    return lost


@pytest.mark.parametrize(
    ("values", "own", "expected"),
    [
        ({MS: "3600000"}, {}, {"KAFKA_TOPIC_RETENTION"}),
        ({MS: "3600000"}, {"retention.ms": "5"}, set()),
        ({MS: "3600000"}, {"cleanup.policy": "compact"}, set()),
        ({MS: "-1"}, {}, set()),
        ({"log.retention.bytes": "1000"}, {"retention.ms": "-1"}, {"KAFKA_TOPIC_RETENTION"}),
        ({"log.cleanup.policy": "compact"}, {}, {"KAFKA_TOPIC_RETENTION"}),
        ({"min.insync.replicas": "3"}, {}, {"KAFKA_TOPIC_MIN_ISR"}),
        ({"min.insync.replicas": "3"}, {"min.insync.replicas": "1"}, set()),
        ({"min.insync.replicas": "1"}, {}, set()),
        ({"unclean.leader.election.enable": "TRUE"}, {}, {"DATA_LOSS"}),
    ],
)
def test_a_new_default_harms_only_topics_that_inherit_it(values, own, expected) -> None:
    assert rules(BROKER, with_values(BROKER, "cluster", values), own) == expected


def test_a_broker_without_a_replica_does_not_harm_a_topic() -> None:
    assert rules(BROKER, with_values(BROKER, "own", {MS: "1"}), broker=4) == set()


def test_a_removal_keeps_less_if_the_level_below_does() -> None:
    longer = with_values(BROKER, "cluster", {MS: "-1"})
    assert rules(longer, with_values(longer, "cluster", {MS: None})) == {"KAFKA_TOPIC_RETENTION"}


def test_a_shorter_value_in_the_file_keeps_less_unless_a_dynamic_one_hides_it() -> None:
    assert rules(BROKER, with_values(BROKER, "static", {HOURS: "1"})) == {"KAFKA_TOPIC_RETENTION"}
    hiding = with_values(BROKER, "cluster", {MS: "-1"})
    assert rules(hiding, with_values(hiding, "static", {HOURS: "1"})) == set()


@pytest.mark.parametrize(("minutes", "count"), [("60", 1), ("20000", 0), (None, 0)])
def test_a_shorter_retention_of_offsets_is_a_loss(minutes: str | None, count: int) -> None:
    after = with_values(BROKER, "static", {"offsets.retention.minutes": minutes})
    assert len(expired_offsets({"node1": BROKER}, {"node1": after})) == count


def test_a_rollout_of_other_static_voters_is_refused() -> None:
    assert [r.rule for r in voter_changes({"controller.quorum.voters": "1@a:9093"})] == ["KAFKA_SETTINGS_VOTERS"]
    assert voter_changes({THREADS: "4"}) == []


def test_listeners_are_reached_at_their_own_address_unless_that_is_local() -> None:
    assert [(x.name, listener_address(x, "10.0.0.1"), x.port, x.uses_tls) for x in listeners(BROKER)] == [
        ("IN", "10.0.0.1", 9092, False),
        ("OUT", "fd00::1", 9094, True),
        ("SSL", "10.0.0.1", 9095, True),
        ("CTL", "10.0.0.1", 9093, True),
    ]


def test_each_tls_listener_of_a_broker_reloads_its_own_keystore() -> None:
    paths: dict[Listener, str] = keystore_paths(BROKER)
    assert {listener.name: path for listener, path in paths.items()} == {"OUT": "/out.jks", "SSL": "/all.jks"}
