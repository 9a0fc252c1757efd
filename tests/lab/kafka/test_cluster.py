"""Kafka's reader, checks, lists and faults, on the lab's real servers."""

from __future__ import annotations

import json
import socket
import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.components.kafka.collect.collector import connect_instance
from bdops.components.kafka.component import COMPONENT
from bdops.components.kafka.facts.identity import identify_brokers
from bdops.components.kafka.lab import load as kafka_load
from bdops.components.kafka.lab import servers as kafka
from bdops.components.kafka.lab.recipe import RECIPE
from bdops.components.kafka.settings import Sasl, Security
from bdops.components.kafka.state import KafkaState
from bdops.core.model import Deployment, Instance, SecretRef
from bdops.lab.lab import Lab
from bdops.lab.recipe import Fault
from tests.support import requirements
from tests.support.kafka.lab_states import read, run_check
from tests.support.sampling import faults
from tests.support.servers import serving, silent

pytestmark = pytest.mark.lab("kafka")

ENV = "BDOPS_TEST_WRONG_PASSWORD"


def severities(bdops: Any) -> dict[str, str]:
    return {r["code"]: r["severity"] for r in bdops("kafka", "check", "-o", "json").json["data"]["checks"]}


def all_ok(bdops: Any) -> Callable[[], bool]:
    return lambda: set(severities(bdops).values()) == {"ok"}


def elsewhere(deployment: Deployment, **settings: Any) -> Deployment:
    """The deployment with other settings on every instance."""
    instances = (replace(i, settings=replace(i.settings, **settings)) for i in deployment.instances)
    return replace(deployment, instances=tuple(instances))


# The healthy cluster


def test_a_healthy_cluster_is_ok_in_every_check(bdops, eventually) -> None:
    eventually(all_ok(bdops), 120)
    # Nothing is down, and nothing has a certificate.
    assert {c.code for c in COMPONENT.checks} - set(severities(bdops)) == {"KAFKA_SERVER_LOG", "KAFKA_CERTIFICATE"}


def test_everything_is_read_and_quickly(lab: Lab) -> None:
    started = time.monotonic()
    state = read(lab.deployment("kafka"))
    taken_s = time.monotonic() - started
    assert state.unread == {}
    # The directories' errors are in `log_dirs`, and asked for by themselves only where those are not wanted; logs are
    # read where a server is down; `deleting` only saved descriptions tell.
    assert {f for f in KafkaState.__dataclass_fields__ if getattr(state, f) is None} == {
        "deleting",
        "logs",
        "volumes",
    }
    assert state.quorum is not None
    assert {v.id for v in state.quorum.voters} == {1, 2, 3}
    assert len(state.log_dirs or ()) == 8
    assert all(d.total_bytes for d in state.log_dirs or ())
    # It takes a tenth of a second; this only catches a wait that should not be there.
    assert taken_s < 3


def test_only_what_is_asked_for_is_read(lab: Lab) -> None:
    state = read(lab.deployment("kafka"), "servers", "topics")
    assert state.topics
    assert state.servers
    assert (state.quorum, state.log_dirs, state.groups, state.broker_configs) == (None, None, None, None)


def test_a_saved_state_gives_the_same_answers_as_the_cluster(bdops, tmp_path: Path, eventually) -> None:
    eventually(all_ok(bdops), 120)
    file = tmp_path / "kafka.json"
    assert bdops("kafka", "state", "save", str(file)).returncode == 0
    saved = bdops("kafka", "check", "--state", str(file), "-o", "json")
    assert {r["code"]: r["severity"] for r in saved.json["data"]["checks"]} == severities(bdops)
    for words in (("topics",), ("partitions", "--topic", "orders")):
        live = bdops("kafka", *words, "-o", "json").json["data"]
        assert bdops("kafka", *words, "--state", str(file), "-o", "json").json["data"] == live


def test_the_load_is_listed(bdops) -> None:
    topics = {row["topic"]: row for row in bdops("kafka", "topics", "-o", "json").json["data"]["topics"]}
    for topic in kafka_load.TOPICS:
        assert (topics[topic.name]["partitions"], topics[topic.name]["replicas"]) == (topic.partitions, 3)
    groups = {row["group"]: row for row in bdops("kafka", "groups", "--lagging", "-o", "json").json["data"]["groups"]}
    assert set(groups) == {"shipping", "analytics"}
    assert groups["shipping"]["lag"] == 12 * 20
    status = bdops("kafka", "status", "-o", "json").json["data"]
    assert [row["state"] for row in status["servers"]] == ["up"] * 4
    assert len(bdops("kafka", "log-dirs", "-o", "json").json["data"]["log_dirs"]) == 8


# Faults


SLOW = {
    "kafka-quorum-lost", "kafka-fenced", "kafka-leaderless", "kafka-under-replicated", "kafka-stuck-reassignment",
    "kafka-replica-removed", "kafka-under-min-isr",
}  # fmt: skip


@pytest.mark.parametrize("fault", faults(RECIPE, thorough=SLOW))
def test_a_fault_is_shown_by_the_checks_it_names_and_by_none_after_healing(
    fault: Fault, bdops, eventually, lab: Lab
) -> None:
    if fault.name == "kafka-disk-full" and not lab.has_small_volume("kafka", kafka.SMALL_VOLUME_HOST):
        requirements.root("mounting a small volume")
    try:
        put_in = bdops("lab", "fault", fault.name, "--name", lab.name)
        assert put_in.returncode == 0, put_in.stderr
        findings = severities(bdops)
        assert {code for code in fault.shows if findings[code] in ("ok", "unknown")} == set(), findings
    finally:
        healed = bdops("lab", "fault", fault.name, "--heal", "--name", lab.name)
    assert healed.returncode == 0, healed.stderr
    eventually(all_ok(bdops), 120)


@pytest.mark.thorough
def test_a_killed_broker_is_named_by_the_lists_and_blamed(bdops, eventually, lab: Lab) -> None:
    lab.kill(kafka.PROGRAM, "node4")
    try:
        eventually(lambda: severities(bdops)["KAFKA_BROKER_FENCED"] == "critical", 120)
        rows = bdops("kafka", "partitions", "--under-replicated", "-o", "json").json["data"]["partitions"]
        assert rows
        assert all(row["missing"] == [4] for row in rows)
        status = {row["server"]: row for row in bdops("kafka", "status", "-o", "json").json["data"]["servers"]}
        assert status["node4"]["state"] == "fenced, no answer"
        findings = {r["code"]: r for r in bdops("kafka", "check", "-o", "json").json["data"]["checks"]}
        blamed = {b for f in findings["KAFKA_UNDER_REPLICATED"]["objects"] for b in f["blames"]}
        assert blamed == {f"{lab.name}/kafka/node4"}
        # What only the dead broker knows is unknown, and what the others know is not.
        assert findings["KAFKA_LOG_DIR_OFFLINE"]["severity"] == "unknown"
        assert findings["KAFKA_GROUP_STOPPED"]["severity"] == "ok"
    finally:
        lab.start(kafka.PROGRAM, "node4")
    eventually(all_ok(bdops), 120)


def test_a_paused_broker_does_not_block_the_others(lab: Lab, eventually, bdops) -> None:
    lab.pause(kafka.PROGRAM, "node4")
    try:
        started = time.monotonic()
        state = read(lab.deployment("kafka"), timeout_s=4)
        assert time.monotonic() - started < 4.5
        errors = {s.name.rsplit("/", 1)[-1]: s.error for s in state.servers or ()}
        assert "no answer to ApiVersions" in str(errors.pop("node4"))
        assert set(errors.values()) == {None}
        assert state.topics is not None
        assert state.quorum is not None
    finally:
        lab.resume(kafka.PROGRAM, "node4")
    eventually(all_ok(bdops), 120)


def test_an_inventory_that_differs_from_the_cluster_is_noticed(lab: Lab) -> None:
    whole = lab.deployment("kafka")
    three = replace(whole, instances=whole.instances[:3])
    unknown = run_check(read(three, "brokers"), "KAFKA_BROKER_UNKNOWN")
    assert [f.object for f in unknown.objects] == ["broker 4"]
    last = whole.instances[3]
    other = replace(last, host=replace(last.host, name="node9"), settings=replace(last.settings, node_id=9))
    missing = run_check(read(replace(whole, instances=(*whole.instances, other)), "brokers"), "KAFKA_BROKER_MISSING")
    assert [f.object for f in missing.objects] == [f"{lab.name}/kafka/node9"]


def test_instances_without_a_node_id_are_known_by_their_address(lab: Lab) -> None:
    state = read(elsewhere(lab.deployment("kafka"), node_id=None), "brokers", "log_dirs")
    assert run_check(state, "KAFKA_BROKER_MISSING").severity.value == "ok"
    assert {d.broker for d in state.log_dirs or ()} == {1, 2, 3, 4}


def test_a_broker_is_asked_who_it_is_where_it_advertises_another_name(lab: Lab) -> None:
    """kafka-ui#3344 and many more: names are advertised, and the inventory has addresses."""
    deployment = elsewhere(lab.deployment("kafka"), node_id=None)
    state = read(deployment, "brokers")
    advertised = tuple(replace(b, host=f"broker-{b.id}.internal") for b in state.brokers or ())
    deadline = time.monotonic() + 20
    connections = {i.name: connect_instance(i, deadline) for i in deployment.instances if "broker" in i.roles}
    try:
        result = identify_brokers(deployment.instances, connections, advertised, "", deadline)
    finally:
        for connection in connections.values():
            connection.close()
    assert {name.rpartition("/")[2]: number for name, number in result.items()} == {f"node{n}": n for n in (1, 2, 3, 4)}


# TLS and SASL to plaintext (test_secure.py has the rest), and servers that are none


def login(protocol: Any) -> Security:
    return Security(protocol=protocol, sasl=Sasl(user="operator", password=SecretRef(env=ENV)))


MISMATCHES: dict[str, tuple[int, Security, str, str]] = {
    "TLS to plaintext": (kafka.PORT, login("SASL_SSL"), "UNREACHABLE", "TLS handshake failed"),
    "SASL to plaintext": (kafka.PORT, login("SASL_PLAINTEXT"), "NOT_AUTHORISED", "does not use SASL"),
    "nothing listens": (9999, Security(), "UNREACHABLE", "Connection refused"),
}


@pytest.mark.parametrize("name", MISMATCHES)
def test_a_mismatched_connection_reports_the_reason(name: str, lab: Lab, monkeypatch) -> None:
    port, security, code, words = MISMATCHES[name]
    monkeypatch.setenv(ENV, "wrong")
    started = time.monotonic()
    state = read(elsewhere(lab.deployment("kafka"), port=port, security=security), "servers", "topics")
    assert time.monotonic() - started < 4
    assert {s.error_code for s in state.servers or ()} == {code}
    assert all(words in str(s.error) for s in state.servers or ())
    assert words in state.unread["topics"]


def http(connection: socket.socket) -> None:
    connection.recv(1000)
    connection.sendall(b"HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n")


def wrong_correlation(connection: socket.socket) -> None:
    connection.recv(1000)
    connection.sendall(b"\x00\x00\x00\x08\x7f\x7f\x7f\x7fabcd")


def rubbish_in_a_frame(connection: socket.socket) -> None:
    connection.recv(1000)
    connection.sendall(b"\x00\x00\x00\x0a\x00\x00\x00\x01\x00\x00\xff\xff\xff\xff")


def closes(connection: socket.socket) -> None:
    connection.recv(1000)


def half_an_answer(connection: socket.socket) -> None:
    connection.recv(1000)
    connection.sendall(b"\x00\x00\x01\x00\x00\x00\x00\x01")
    silent(connection)


IMPOSTORS = {
    http: "does not use the Kafka protocol",
    wrong_correlation: "does not use the Kafka protocol",
    rubbish_in_a_frame: "cannot decode",
    closes: "closed the connection",
    silent: "no answer to ApiVersions",
    half_an_answer: "no answer to ApiVersions",
}


def impostor(instance: Instance, port: int) -> Instance:
    """The instance, as an inventory with a wrong address has it."""
    host = replace(instance.host, address="127.0.0.1")
    return replace(instance, host=host, settings=replace(instance.settings, port=port))


@pytest.mark.parametrize("behaviour", IMPOSTORS, ids=lambda f: f.__name__)
def test_a_port_that_is_no_kafka_is_named_in_time(behaviour: Callable[..., None], lab: Lab) -> None:
    with serving(behaviour) as port:
        started = time.monotonic()
        whole = lab.deployment("kafka")
        state = read(replace(whole, instances=tuple(impostor(i, port) for i in whole.instances)), timeout_s=2)
        assert time.monotonic() - started < 2.5
    assert all(IMPOSTORS[behaviour] in str(s.error) for s in state.servers or ())
    assert {s.error_code for s in state.servers or ()} == {"UNREACHABLE"}
    assert state.topics is None
    assert "cannot query any broker" in state.unread["topics"]


def test_one_impostor_does_not_affect_the_other_servers(lab: Lab) -> None:
    whole = lab.deployment("kafka")
    with serving(silent) as port:
        first = whole.instances[0]
        state = read(replace(whole, instances=(impostor(first, port), *whole.instances[1:])))
    assert [s.error is None for s in state.servers or ()] == [False, True, True, True]
    assert state.topics
    assert {d.broker for d in state.log_dirs or ()} == {2, 3, 4}
    assert set(state.unread) == {f"{reading}/{first.name}" for reading in ("log_dirs", "broker_configs", "groups")}


def test_the_history_has_no_secrets_and_is_private(lab: Lab, tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path))
    read(lab.deployment("kafka"))
    (file,) = (tmp_path / "kafka").iterdir()
    assert file.stat().st_mode & 0o077 == 0
    assert set(json.loads(file.read_text().splitlines()[-1])) == {
        "version",
        "at",
        "committed",
        "ends",
        "copied_bytes",
        "controller",
    }
