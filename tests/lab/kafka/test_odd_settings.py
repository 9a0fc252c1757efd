"""Settings of real clusters: fewer replicas than min.insync.replicas, a default throttle, cordoned directories."""

from __future__ import annotations

import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from bdops.components.kafka.client import alter
from bdops.components.kafka.lab import client, load
from bdops.components.kafka.lab import servers as kafka
from bdops.components.kafka.operations.reassign.throttle import FOLLOWER_RATE, LEADER_RATE, RATES
from bdops.components.kafka.snapshots.collect import opened_brokers, read_metadata
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control

pytestmark = pytest.mark.lab("kafka")
TOPIC, DOOMED = "test-odd-kept", "test-odd-doomed"
BROKER = 4
"""The protocol's resource type."""


@pytest.fixture(autouse=True)
def cleaned(lab: Lab, bdops: Bdops) -> Iterator[None]:
    yield
    job_control.abort_open(lab, bdops)
    client.delete_topics(lab, [TOPIC, DOOMED])


def set_broker(lab: Lab, broker: int | None, configs: dict[str, str | None]) -> None:
    with opened_brokers(lab.deployment("kafka"), 10) as brokers:
        alter.set_configs(brokers.connections[broker or 1], BROKER, str(broker or ""), configs, time.monotonic() + 20)


def dynamic_rates(lab: Lab) -> dict[tuple[str, str], str]:
    brokers = read_metadata(lab.deployment("kafka"), timestamps=False).part("brokers")
    return {(name, k): v for name, body in brokers.items() for k, v in body["configs"].items() if k in RATES}


def test_fewer_replicas_than_the_minimum_take_writes_and_are_not_critical(lab: Lab, bdops: Bdops) -> None:
    client.create_topic(lab, TOPIC, [[1]], {"min.insync.replicas": "2"})
    with client.producer(lab, acks="all", enable_idempotence=False) as producer:
        assert producer.send(TOPIC, value=b"x").get(timeout=30).offset == 0
    checked = bdops("kafka", "check", "-v")
    assert "writes with acks=all are rejected" not in checked.stdout
    assert bdops("kafka", "partitions", "--under-min-isr", "-o", "json").json["data"]["partitions"] == []


@pytest.mark.thorough  # waits for a refused write
def test_fewer_replicas_than_the_minimum_refuse_writes_during_a_move(lab: Lab, bdops: Bdops) -> None:
    client.create_topic(lab, TOPIC, [[1]], {"min.insync.replicas": "2"})
    load.fill(lab, TOPIC, [0], 100, 100_000)
    planned = bdops("kafka", "drain", "1", "--topic", TOPIC, "--dry-run")
    assert "writes with acks=all fail while" in " ".join((planned.stdout + planned.stderr).split())
    client.set_configs(lab, "topic", TOPIC, {"follower.replication.throttled.replicas": "*"})
    set_broker(lab, 2, {FOLLOWER_RATE: "1"})
    try:
        client.reassign(lab, {f"{TOPIC}-0": [2]})
        client.wait_state(lab, "the move", ["reassignments"], lambda state: bool(state.reassignments))
        listed = bdops("kafka", "partitions", "--under-min-isr", "-o", "json").json["data"]["partitions"]
        assert [row["partition"] for row in listed] == [f"{TOPIC}-0"]
        with client.producer(lab, acks="all", enable_idempotence=False, retries=0) as producer:
            sent = producer.send(TOPIC, value=b"x")
        assert type(sent.exception).__name__ == "NotEnoughReplicasError"
    finally:
        set_broker(lab, 2, {FOLLOWER_RATE: None})


def test_a_move_overrides_inherited_and_own_rates_and_restores_them(lab: Lab, bdops: Bdops, home: Path) -> None:
    client.create_topic(lab, TOPIC, [[1, 2]])
    load.fill(lab, TOPIC, [0], 80, 100_000)
    set_broker(lab, None, dict.fromkeys(RATES, "900000000"))
    set_broker(lab, 1, {LEADER_RATE: "800000000"})
    before = {("default", key): "900000000" for key in RATES} | {("1", LEADER_RATE): "800000000"}
    try:
        lab.wait("the rates", lambda: dynamic_rates(lab) == before, 30)
        move = ("kafka", "set-replication", "3", "--topic", "test-odd-*", "--to", "3", "--throttle", "150KB/s", "--yes")
        with job_control.running(lab, home, *move) as (process, await_event):
            await_event("act_announced", act="move")
            during = {("1", LEADER_RATE): "150000", ("2", LEADER_RATE): "150000", ("3", FOLLOWER_RATE): "150000"}
            lab.wait("the job's rates", lambda: dynamic_rates(lab) == before | during, 30)
            process.kill()
            process.wait()
        assert bdops("jobs", "throttle", job_control.job_folders(lab)[0].name, "100MB/s").returncode == 0
        resumed = bdops("jobs", "resume", timeout_s=180)
        assert resumed.returncode == 0, resumed.stderr
        lab.wait("the previous rates", lambda: dynamic_rates(lab) == before, 30)
    finally:
        job_control.abort_open(lab, bdops)
        set_broker(lab, None, dict.fromkeys(RATES))
        set_broker(lab, 1, {LEADER_RATE: None})


def test_a_move_skips_a_topic_that_is_deleted_before_its_throttle_is_set(lab: Lab, bdops: Bdops, home: Path) -> None:
    for name in (TOPIC, DOOMED):
        client.create_topic(lab, name, [[1, 2]])
        load.fill(lab, name, [0], 10)
    move = ("kafka", "set-replication", "3", "--topic", "test-odd-*", "--to", "3", "--yes")
    job_control.killed(lab, home, "after", "act_announced", *move)
    client.delete_topics(lab, [DOOMED])
    resumed = bdops("jobs", "resume", timeout_s=180)
    assert resumed.returncode == 0, resumed.stderr
    replicas = [set(p.replicas) for t, p in client.state_of(lab, "topics").partitions() if t.name == TOPIC]
    assert replicas == [{1, 2, 3}]


def test_cordoned_brokers_and_directories_receive_nothing(lab: Lab, bdops: Bdops) -> None:
    client.create_topic(lab, TOPIC, [[1, 2]] * 4)
    closed, opened = map(str, kafka.data_dirs(lab, "node3"))
    set_broker(lab, 4, {"cordoned.log.dirs": "*"})
    set_broker(lab, 3, {"cordoned.log.dirs": closed})
    try:
        client.wait_state(lab, "the cordons", ["log_dirs"], lambda s: sum(d.cordoned for d in s.log_dirs or ()) == 3)
        done = bdops("kafka", "set-replication", "3", "--topic", TOPIC, "--yes", timeout_s=180)
        assert done.returncode == 0, done.stderr
        dirs = client.state_of(lab, "log_dirs").log_dirs or ()
        assert {(d.broker, d.path) for d in dirs if d.broker > 2 and TOPIC in str(d.replicas)} == {(3, opened)}
    finally:
        for broker in (3, 4):
            set_broker(lab, broker, {"cordoned.log.dirs": None})
