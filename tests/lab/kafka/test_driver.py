"""The Kafka driver on a real cluster: leadership moves, replica order overrides, stale throttles and reads."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

import pytest

from bdops.components.kafka.facts.cluster import partition_key
from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.lab import servers as kafka
from bdops.components.kafka.operations import restart
from bdops.components.kafka.operations.driver import KafkaDriver
from bdops.components.kafka.operations.reassign.delay import MAX_DELAY_S, replication_delay_s, sample_partitions
from bdops.components.kafka.state import Partition
from bdops.core.plan import Step
from bdops.lab.lab import Lab
from bdops.plugin.driver import Override
from tests.conftest import Bdops

pytestmark = pytest.mark.lab("kafka")
CALL_S = 30.0
TOPIC = "borrowed"
LISTS = [[4, 1, 2], [4, 2, 1], [1, 4, 3], [1, 4, 2], [3, 2, 4]]

Ledger = dict[tuple[str, str], tuple[Override, set[str]]]


@dataclass
class Context:
    """One step's view of a ledger in memory that does what the engine's does: core.driver.ActContext."""

    driver: KafkaDriver
    ledger: Ledger
    holder: str
    timeout_s: float = CALL_S
    action_id: str = "test"
    said: list[str] = field(default_factory=list)

    def say(self, text: str) -> None:
        self.said.append(text)

    def record_override(self, object: str, key: str, *, previous: str | None, value: str | None) -> None:
        new = Override(component="kafka", object=object, key=key, previous=previous, value=value)
        self.ledger.setdefault((object, key), (new, set()))[1].add(self.holder)

    def override(self, object: str, key: str) -> Override | None:
        return self.ledger[object, key][0] if (object, key) in self.ledger else None

    def pause_if_due(self) -> None: ...

    def release_override(self, object: str, key: str) -> None:
        borrowed, holders = self.ledger[object, key]
        holders.discard(self.holder)
        if not holders:
            self.driver.restore(borrowed)
            del self.ledger[object, key]


def step(lab: Lab, host: str) -> Step:
    name = f"{lab.name}/kafka/{host}"
    return Step(
        id=host, component="kafka", name=name, instance=name, acts=(restart.MOVE_LEADERS, restart.ELECT_PREFERRED)
    )


def done(driver: KafkaDriver, of: Step, action: str) -> bool:
    progress = driver.action(of, action).progress
    assert progress is not None
    return progress(driver.read(timeout_s=CALL_S), of, {}).done


@pytest.fixture
def driver(lab: Lab) -> KafkaDriver:
    return KafkaDriver(lab.deployment("kafka"))


@pytest.fixture
def topic(lab: Lab) -> Iterator[str]:
    """A topic of which node4 leads two partitions and node1 two."""
    kafka_client.await_in_sync(lab)
    kafka_client.create_topic(lab, TOPIC, LISTS)
    yield TOPIC
    kafka_client.delete_topics(lab, [TOPIC])


def partitions(lab: Lab) -> dict[str, Partition]:
    return {partition_key(t, p): p for t, p in kafka_client.state_of(lab, "topics").partitions()}


def layout(lab: Lab) -> dict[str, tuple[tuple[int, ...], int | None]]:
    return {name: (p.replicas, p.leader) for name, p in partitions(lab).items()}


def test_leaderships_leave_a_broker_and_come_back_with_the_order_of_replicas(
    lab: Lab, driver: KafkaDriver, topic: str, eventually: Callable[..., Any]
) -> None:
    before, ledger, move_step = layout(lab), dict[Any, Any](), step(lab, "node4")
    context = Context(driver, ledger, move_step.id)
    driver.action(move_step, restart.MOVE_LEADERS).perform(move_step, context)
    eventually(lambda: done(driver, move_step, restart.MOVE_LEADERS), 10)
    moved = partitions(lab)
    assert all(p.leader != 4 for p in moved.values())
    for name, p in moved.items():
        assert sorted(p.replicas) == sorted(before[name][0]), name
        assert sorted(p.isr) == sorted(p.replicas), "nothing was copied, nothing left the in-sync set"
    ((override, _),) = ledger.values()
    assert json.loads(override.previous)[f"{topic}-0"] == LISTS[0]
    # Repeat the step, as a job killed here would. Nothing is overridden twice.
    driver.action(move_step, restart.MOVE_LEADERS).perform(move_step, context)
    assert len(ledger) == 1
    # Another process takes over.
    other = KafkaDriver(lab.deployment("kafka"))
    assert other.action(move_step, restart.ELECT_PREFERRED).once_per_run, (
        "a state does not tell that elections were held"
    )
    other.action(move_step, restart.ELECT_PREFERRED).perform(move_step, Context(other, ledger, move_step.id))
    eventually(lambda: done(other, move_step, restart.ELECT_PREFERRED), 10)
    assert ledger == {}
    eventually(lambda: layout(lab) == before, 10)


@pytest.mark.parametrize("first_back", [0, 1])
def test_overlapping_replica_order_overrides_are_restored_in_any_order(
    lab: Lab, driver: KafkaDriver, topic: str, first_back: int, eventually: Callable[..., Any]
) -> None:
    before, ledger = layout(lab), dict[Any, Any]()
    steps = [step(lab, "node4"), step(lab, "node1")]
    contexts = [Context(driver, ledger, s.id) for s in steps]
    for move_step, context in zip(steps, contexts, strict=True):
        driver.action(move_step, restart.MOVE_LEADERS).perform(move_step, context)
        eventually(lambda s=move_step: done(driver, s, restart.MOVE_LEADERS), 10)
    leading = {p.leader for p in partitions(lab).values()}
    assert not leading & {1, 4}
    lent = [set(json.loads(override.previous)) for override, _ in ledger.values()]
    assert not lent[0] & lent[1], "a partition is borrowed once"
    for n in (first_back, 1 - first_back):
        driver.action(steps[n], restart.ELECT_PREFERRED).perform(steps[n], contexts[n])
    assert ledger == {}
    kafka_client.elect_preferred(lab)
    eventually(lambda: layout(lab) == before, 10)


def test_what_somebody_moved_or_deleted_meanwhile_is_left_alone(lab: Lab, driver: KafkaDriver, topic: str) -> None:
    kafka_client.reassign(lab, {f"{topic}-0": [4, 1, 3]})
    kafka_client.wait_state(lab, "it to be moved", ["reassignments"], lambda s: s.reassignments == ())
    orders = {f"{topic}-0": LISTS[0], f"{topic}-1": [1, 2, 4], "gone-0": [1, 2, 3]}
    borrowed = Override(component="kafka", object="x", key="replicas/0", previous=json.dumps(orders), value="{}")
    driver.restore(borrowed)
    driver.restore(borrowed)
    result = partitions(lab)
    assert result[f"{topic}-0"].replicas == (4, 1, 3)
    assert result[f"{topic}-1"].replicas == (1, 2, 4)


def test_leaders_are_elected_where_they_are_off_their_preferred_replica(
    lab: Lab, bdops: Bdops, topic: str, eventually: Callable[..., Any]
) -> None:
    assert "nothing to do" in bdops("kafka", "leaders", "elect", "--topic", topic, "--yes").stdout
    # The lab's controller rebalances leaders itself every few seconds: it may be the first.
    kafka_client.reassign(lab, {f"{topic}-0": [1, 4, 2], f"{topic}-2": [3, 1, 4]})
    elected = bdops("kafka", "leaders", "elect", "--topic", topic, "--yes")
    assert elected.returncode == 0, elected.stderr
    eventually(lambda: partitions(lab)[f"{topic}-0"].leader == 1, 10)
    eventually(lambda: partitions(lab)[f"{topic}-2"].leader == 3, 10)


def test_a_broker_gives_all_its_leaderships_away_permanently(
    lab: Lab, bdops: Bdops, topic: str, eventually: Callable[..., Any]
) -> None:
    before = layout(lab)
    shown = bdops("kafka", "leaders", "move-away", "node4", "--dry-run")
    assert shown.returncode == 0, shown.stderr
    assert "change permanently" in shown.stdout
    assert layout(lab) == before
    try:
        moved = bdops("kafka", "leaders", "move-away", "node4", "--yes")
        assert moved.returncode == 0, moved.stderr
        assert all(p.leader != 4 for p in partitions(lab).values())
        assert "nothing to do" in bdops("kafka", "leaders", "move-away", "node4", "--yes").stdout
        assert not bdops("doctor", "-o", "json").json["data"].get("open_jobs")
    finally:
        orders = {n: [*replicas] for n, (replicas, _) in before.items()}
        KafkaDriver(lab.deployment("kafka")).restore(
            Override(component="kafka", object="x", key="replicas/0", previous=json.dumps(orders), value=None)
        )
        kafka_client.elect_preferred(lab)
    eventually(lambda: layout(lab) == before, 15)


def test_throttles_that_somebody_left_are_found_and_removed(lab: Lab, driver: KafkaDriver) -> None:
    rate, replicas = "leader.replication.throttled.rate", "leader.replication.throttled.replicas"
    kafka_client.set_configs(lab, "broker", "4", {rate: "1000000"})
    kafka_client.set_configs(lab, "topic", "orders", {replicas: "*"})
    try:
        parsed = {(x.object, x.key): x for x in driver.stale_settings(driver.read(timeout_s=CALL_S))}
        assert set(parsed) == {("broker 4 (node4)", rate), ("topic orders", replicas)}
        assert all(x.fixable for x in parsed.values())
        for stale in parsed.values():
            driver.clear(stale)
        assert driver.stale_settings(driver.read(timeout_s=CALL_S)) == ()
    finally:
        kafka_client.set_configs(lab, "broker", "4", {rate: None})
        kafka_client.set_configs(lab, "topic", "orders", {replicas: None})


def test_a_jobs_state_read_is_fast_and_has_the_gates_fields(lab: Lab, driver: KafkaDriver) -> None:
    kafka_client.await_in_sync(lab)
    began = time.monotonic()
    state = driver.read(timeout_s=CALL_S)
    took_s = time.monotonic() - began
    assert state.unread == {}
    assert [(v.broker, v.error) for v in state.volumes or ()] == [(n, None) for n in (1, 2, 3, 4) for _ in range(2)]
    assert took_s < 5
    assert driver.down(state) == {}


@pytest.mark.thorough  # tests/faults/test_kill.py does both to a broker
def test_a_closed_port_differs_from_a_server_that_is_silent(lab: Lab, driver: KafkaDriver) -> None:
    name = f"{lab.name}/kafka/node4"
    kafka_client.await_in_sync(lab)
    lab.pause(kafka.PROGRAM, "node4")
    try:
        paused = driver.read(timeout_s=CALL_S)
    finally:
        lab.resume(kafka.PROGRAM, "node4")
    lab.kill(kafka.PROGRAM, "node4")
    try:
        dead = driver.read(timeout_s=CALL_S)
    finally:
        lab.start(kafka.PROGRAM, "node4")
        kafka_client.await_in_sync(lab, 120)
    for state, refused in ((paused, False), (dead, True)):
        (server,) = (s for s in state.servers or () if s.name == name)
        assert server.error
        assert server.refused is refused
        assert set(driver.down(state)) == {name}


def test_how_long_records_wait_for_a_follower_is_seen_without_producing(
    lab: Lab, driver: KafkaDriver, topic: str
) -> None:
    led = sample_partitions(kafka_client.state_of(lab, "topics"), [1])
    own = {1: tuple(n for n in led[1] if n.startswith(topic))}
    assert own[1]

    def delay_s() -> float:
        result = replication_delay_s(driver._with_connection, own)
        assert result is not None
        return result

    usual_s = delay_s()
    assert usual_s < MAX_DELAY_S / 2
    with kafka_client.producer(lab, acks=1) as client:
        # Asked for only now, the paused broker might be asked, and be out of sync when another answers.
        client.partitions_for(topic)
        lab.pause(kafka.PROGRAM, "node4")
        try:
            for name in own[1]:
                client.send(topic, b"x", partition=int(name.rpartition("-")[2]))
            client.flush(timeout=20)
            # It is in sync for two rounds of the three, or nearly.
            assert delay_s() >= MAX_DELAY_S / 2, "the paused follower has not got it, and is in sync still"
        finally:
            lab.resume(kafka.PROGRAM, "node4")
    kafka_client.await_in_sync(lab)
    kafka_client.elect_preferred(lab)
    assert delay_s() < MAX_DELAY_S / 2
