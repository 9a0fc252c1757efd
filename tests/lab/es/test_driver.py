"""Elasticsearch's side of a job on a real cluster: the borrowed setting, leftovers, and what it reads once a second."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

import pytest

from bdops.components.es.facts.stale_settings import ENABLE
from bdops.components.es.gates import gate_facts
from bdops.components.es.lab import load as es_load
from bdops.components.es.lab import servers as es
from bdops.components.es.lab.api import any_node
from bdops.components.es.lab.servers import is_settled
from bdops.components.es.operations.driver import EsDriver
from bdops.core.gate import Permission, evaluate
from bdops.core.plan import Step
from bdops.lab.lab import Lab
from bdops.plugin.driver import Override

pytestmark = pytest.mark.lab("es")
CALL_S = 30.0
PERSISTENT = f"persistent/{ENABLE}"
TRANSIENT = f"transient/{ENABLE}"


@dataclass
class Ledger:
    """What the engine's ledger does, in memory: the first `previous` is kept, the last holder's return restores."""

    actor: EsDriver
    loans: dict[str, tuple[Override, set[str]]] = field(default_factory=dict)
    said: list[str] = field(default_factory=list)

    def step(self, lab: Lab, host: str) -> tuple[Step, Context]:
        name = f"{lab.name}/es/{host}"
        step = Step(id=host, component="es", name=name, instance=name, acts=("allocation-primaries", "allocation-back"))
        return step, Context(self, host)


@dataclass
class Context:
    """One step's view of it: core.actor.ActContext."""

    ledger: Ledger
    holder: str
    timeout_s: float = CALL_S
    action_id: str = "test"

    def say(self, text: str) -> None:
        self.ledger.said.append(text)

    def record_override(self, object: str, key: str, *, previous: str | None, value: str | None) -> None:
        new = Override(component="es", object=object, key=key, previous=previous, value=value), set()
        self.ledger.loans.setdefault(key, new)[1].add(self.holder)

    def override(self, object: str, key: str) -> Override | None:
        return self.ledger.loans[key][0] if key in self.ledger.loans else None

    def pause_if_due(self) -> None: ...

    def release_override(self, object: str, key: str) -> None:
        borrowed, holders = self.ledger.loans[key]
        holders.discard(self.holder)
        if not holders:
            self.ledger.actor.restore(borrowed)
            del self.ledger.loans[key]


@pytest.fixture
def driver(lab: Lab) -> Iterator[EsDriver]:
    made = EsDriver(lab.deployment("es"))
    yield made
    made.close()
    for level in ("persistent", "transient"):
        any_node(lab).put("_cluster/settings", {level: {ENABLE: None}}, timeout_s=CALL_S)


@pytest.fixture
def ledger(driver: EsDriver) -> Ledger:
    return Ledger(driver)


def settings(lab: Lab) -> dict[str, Any]:
    response = any_node(lab).get("_cluster/settings", {"flat_settings": "true"}, timeout_s=CALL_S)
    return {level: response[level] for level in ("persistent", "transient") if response[level]}


def set_enable(lab: Lab, level: str, value: str | None) -> None:
    any_node(lab).put("_cluster/settings", {level: {ENABLE: value}}, timeout_s=CALL_S)


def test_nodes_of_one_wave_share_the_override_and_the_last_removes_it(
    lab: Lab, driver: EsDriver, ledger: Ledger
) -> None:
    set_enable(lab, "persistent", "all")
    first, second = ledger.step(lab, "node1"), ledger.step(lab, "node2")
    driver.action(first[0], "allocation-primaries").perform(first[0], first[1])
    driver.action(second[0], "allocation-primaries").perform(second[0], second[1])
    assert settings(lab) == {"persistent": {ENABLE: "primaries"}}
    assert ledger.loans[PERSISTENT][0].previous == "all"
    driver.action(first[0], "allocation-back").perform(first[0], first[1])
    assert settings(lab) == {"persistent": {ENABLE: "primaries"}}
    driver.action(second[0], "allocation-back").perform(second[0], second[1])
    assert settings(lab) == {"persistent": {ENABLE: "all"}}
    assert ledger.loans == {}


def test_a_transient_value_goes_before_the_persistent_one_so_it_is_overridden(
    lab: Lab, driver: EsDriver, ledger: Ledger
) -> None:
    set_enable(lab, "persistent", "none")
    set_enable(lab, "transient", "all")
    step, context = ledger.step(lab, "node1")
    driver.action(step, "allocation-primaries").perform(step, context)
    assert settings(lab) == {"persistent": {ENABLE: "none"}, "transient": {ENABLE: "primaries"}}
    driver.action(step, "allocation-back").perform(step, context)
    assert settings(lab) == {"persistent": {ENABLE: "none"}, "transient": {ENABLE: "all"}}


def test_a_job_that_was_killed_after_it_recorded_its_override_sets_it_then(
    lab: Lab, driver: EsDriver, ledger: Ledger
) -> None:
    step, context = ledger.step(lab, "node1")
    context.record_override("cluster", PERSISTENT, previous=None, value="primaries")
    driver.action(step, "allocation-primaries").perform(step, context)
    assert settings(lab) == {"persistent": {ENABLE: "primaries"}}
    driver.action(step, "allocation-primaries").perform(step, context)
    driver.action(step, "allocation-back").perform(step, context)
    assert settings(lab) == {}


def test_a_value_of_someone_elses_is_left_and_named_and_a_second_return_does_nothing(
    lab: Lab, driver: EsDriver, ledger: Ledger
) -> None:
    step, context = ledger.step(lab, "node1")
    driver.action(step, "allocation-primaries").perform(step, context)
    borrowed = ledger.loans[PERSISTENT][0]
    set_enable(lab, "persistent", "new_primaries")
    driver.action(step, "allocation-back").perform(step, context)
    assert settings(lab) == {"persistent": {ENABLE: "new_primaries"}}
    assert "somebody else changed it" in " ".join(ledger.said)
    set_enable(lab, "persistent", None)
    driver.restore(borrowed)
    assert settings(lab) == {}


def test_a_stricter_value_of_someone_elses_is_not_loosened(lab: Lab, driver: EsDriver, ledger: Ledger) -> None:
    set_enable(lab, "transient", "none")
    step, context = ledger.step(lab, "node1")
    driver.action(step, "allocation-primaries").perform(step, context)
    assert settings(lab) == {"transient": {ENABLE: "none"}}
    assert ledger.loans == {}
    assert "left unchanged" in " ".join(ledger.said)


def test_stale_settings_of_every_kind_are_found_and_cleared(
    lab: Lab, driver: EsDriver, eventually: Callable[..., Any]
) -> None:
    node = any_node(lab)
    exclude, rebalance = "cluster.routing.allocation.exclude._name", "cluster.routing.rebalance.enable"
    node.put("_cluster/settings", {"persistent": {exclude: "gone", ENABLE: "primaries"}}, timeout_s=CALL_S)
    node.put("_cluster/settings", {"transient": {rebalance: "none"}}, timeout_s=CALL_S)
    node.put("customers/_settings", {"index.routing.allocation.enable": "none"}, timeout_s=CALL_S)
    node.post("_cluster/voting_config_exclusions", None, {"node_names": "node3"}, timeout_s=CALL_S)
    wanted = {
        *(PERSISTENT, f"persistent/{exclude}", f"transient/{rebalance}"),
        *("index.routing.allocation.enable", "voting_config_exclusions"),
    }
    try:
        collected = driver.stale_settings(driver.read(timeout_s=10))
        assert {x.key for x in collected} == wanted
        for setting in collected:
            driver.clear(setting)
        assert driver.stale_settings(driver.read(timeout_s=10)) == ()
        assert settings(lab) == {}
    finally:
        node.put("customers/_settings", {"index.routing.allocation.enable": None}, timeout_s=CALL_S)
        node.delete("_cluster/voting_config_exclusions", {"wait_for_removal": "false"}, timeout_s=CALL_S)
        for level, name in (("persistent", exclude), ("transient", rebalance)):
            node.put("_cluster/settings", {level: {name: None}}, timeout_s=CALL_S)
    eventually(lambda: len((driver.read(timeout_s=10).coordination or pytest.fail("unread")).voting) == 3, 30)


@pytest.mark.thorough
def test_a_node_that_is_down_is_distinguished_from_one_that_hangs(
    lab: Lab, driver: EsDriver, eventually: Callable[..., Any]
) -> None:
    master = driver.read(timeout_s=10).master
    victim = next(h for h in es.HOSTS if h != master)

    def seen() -> Any:
        return next(s for s in driver.read(timeout_s=4).servers or () if s.name == victim)

    lab.pause(es.PROGRAM, victim)
    try:
        hung = seen()
    finally:
        lab.resume(es.PROGRAM, victim)
    assert (hung.error_kind, hung.refused) == ("unreachable", False)
    lab.kill(es.PROGRAM, victim)
    dead = seen()
    assert (dead.error_kind, dead.refused) == ("unreachable", True)
    lab.start(es.PROGRAM, victim)
    eventually(lambda: es.serves(lab, victim) and is_settled(lab), 180)


def test_a_snapshot_that_is_being_written_makes_its_nodes_wait(
    lab: Lab, driver: EsDriver, eventually: Callable[..., Any]
) -> None:
    node = any_node(lab)
    where = str(es_load.repository_dir(lab) / "slow")
    slow = {"location": where, "max_snapshot_bytes_per_sec": "20kb", "compress": False}
    lines = "".join(f'{{"index":{{}}}}\n{json.dumps({"t": os.urandom(2000).hex()})}\n' for _ in range(200))
    node.put("big", {"settings": {"number_of_shards": 1}}, {"wait_for_active_shards": "all"}, timeout_s=CALL_S)
    try:
        node.post("big/_bulk", lines, {"refresh": "true"}, timeout_s=CALL_S)
        node.put("_snapshot/slow", {"type": "fs", "settings": slow}, timeout_s=CALL_S)
        node.put("_snapshot/slow/s1", {"indices": "big"}, {"wait_for_completion": "false"}, timeout_s=CALL_S)

        def running() -> Any:
            collected = driver.read(timeout_s=10)
            return collected if any(s.writing for s in collected.running_snapshots or ()) else None

        state = eventually(running, 20)
        (writer,) = state.running_snapshots[0].writing
        facts = gate_facts(state)
        for host in es.HOSTS:
            answer = evaluate(facts, [f"{lab.name}/es/{host}"])
            rules = {r.rule for r in answer.reasons}
            assert (answer.verdict is Permission.WAIT) == (host == writer), (host, writer, answer.reasons)
            assert rules == ({"ES_SNAPSHOT"} if host == writer else set())
    finally:
        node.delete("_snapshot/slow/s1", timeout_s=60)
        node.delete("_snapshot/slow", timeout_s=CALL_S)
        node.delete("big", timeout_s=CALL_S)


def test_a_reading_is_cheap(driver: EsDriver) -> None:
    """It is made once a second on clusters of hundreds of nodes."""
    driver.read(timeout_s=10)
    began = time.process_time()
    for _ in range(10):
        state = driver.read(timeout_s=10)
    each_s = (time.process_time() - began) / 10
    assert state.unread == {}
    assert all(s.disks is not None for s in state.servers or ())
    assert each_s < 0.1, f"{each_s * 1000:.0f} ms of CPU"
