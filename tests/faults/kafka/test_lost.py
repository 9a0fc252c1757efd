"""Partitions whose in-sync replicas died: led again by one that lags, or given up."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.lab import load as kafka_load
from bdops.components.kafka.lab.faults import break_quorum, settle_and_delete
from bdops.components.kafka.lab.servers import PROGRAM, data_dirs, metadata_dir
from bdops.components.kafka.state import Partition
from bdops.lab.lab import Lab
from tests.conftest import Bdops

pytestmark = pytest.mark.lab("kafka")
STALE, GONE = "test-stale", "test-gone"


def partition(lab: Lab, topic: str) -> Partition:
    return next(p for t, p in kafka_client.state_of(lab, "topics").partitions() if t.name == topic)


@pytest.fixture
def lost(lab: Lab, eventually) -> Iterator[None]:
    """Broker 3 is dead with 30 records of each topic. Of STALE broker 4 has 10 and broker 2 has 20; a group read 25."""
    try:
        kafka_client.create_topic(lab, STALE, [[3, 4, 2]], {"min.insync.replicas": "1"})
        kafka_client.create_topic(lab, GONE, [[3]], {"min.insync.replicas": "1"})
        kafka_load.fill(lab, GONE, [0], 30)
        kafka_client.commit(lab, STALE, STALE, {0: 25})
        for number, end in ((4, 10), (2, 20)):
            kafka_load.fill(lab, STALE, [0], 10)
            eventually(lambda end=end: kafka_client.log_ends(lab, STALE) == {0: end}, 60)
            lab.stop(PROGRAM, f"node{number}")
            eventually(lambda number=number: number not in partition(lab, STALE).isr, 60)
        kafka_load.fill(lab, STALE, [0], 10)
        lab.kill(PROGRAM, "node3")
        for host in ("node2", "node4"):
            lab.start(PROGRAM, host)
        eventually(lambda: partition(lab, STALE).offline == (3,) and not partition(lab, STALE).has_leader, 180)
        yield
    finally:
        settle_and_delete(STALE, GONE)(lab, None)
        kafka_client.delete_group(lab, STALE)


@pytest.mark.thorough  # three brokers are stopped and started
@pytest.mark.timeout(900)
def test_the_longest_log_leads_and_a_partition_without_one_begins_empty(
    lab: Lab, bdops: Bdops, lost: None, eventually
) -> None:
    def leaders(*words: str):
        return bdops("kafka", "leaders", *words)

    assert leaders("elect-empty", f"{STALE}-0", "--yes").returncode == 5
    assert leaders("elect-stale", f"{GONE}-0", "--yes").returncode == 5
    planned = eventually(lambda: leaders("elect-stale", f"{STALE}-0", "--dry-run").stdout, 60)
    assert "node2 will lead. All records from offset 20 on will be lost" in planned
    assert "node4 ends at 10" in planned
    assert "at least 5 records" in planned or "Some groups could not be checked" in planned
    assert leaders("elect-stale", f"{STALE}-0").returncode == 2, "nobody has typed its name"
    assert not partition(lab, STALE).has_leader

    done = leaders("elect-stale", f"{STALE}-0", "--yes")
    assert done.returncode == 0, done.stderr
    assert partition(lab, STALE).has_leader
    eventually(lambda: partition(lab, STALE).replicas == (3, 4, 2), 30)
    assert leaders("elect-stale", f"{STALE}-0", "--yes").returncode == 5

    done = leaders("elect-empty", f"{GONE}-0", "--yes")
    assert done.returncode == 0, done.stderr
    assert 3 not in partition(lab, GONE).replicas
    kafka_load.fill(lab, GONE, [0], 2)

    lab.start(PROGRAM, "node3")
    kafka_client.await_in_sync(lab, 240)
    eventually(lambda: (kafka_client.log_ends(lab, STALE), kafka_client.log_ends(lab, GONE)) == ({0: 20}, {0: 2}), 30)


@pytest.mark.thorough  # a broker dies twice
@pytest.mark.timeout(900)
def test_a_saved_election_is_not_for_a_later_loss(lab: Lab, bdops: Bdops, tmp_path: Path, eventually) -> None:
    file = str(tmp_path / "plan.json")
    start = ("jobs", "start", file, "--dry-run")

    def lose() -> None:
        lab.kill(PROGRAM, "node3")
        eventually(lambda: not partition(lab, GONE).has_leader, 180)

    try:
        kafka_client.create_topic(lab, GONE, [[3]], {"min.insync.replicas": "1"})
        lose()
        planning = ("kafka", "leaders", "elect-empty", f"{GONE}-0", "--dry-run", "--plan-out", file)
        eventually(lambda: bdops(*planning).returncode == 0, 60)
        held = bdops(*start)
        assert held.returncode == 0, held.stderr
        lab.start(PROGRAM, "node3")
        kafka_client.await_in_sync(lab, 240)
        lose()
        refused = bdops(*start)
        assert (refused.returncode, "KAFKA_ELECTION_EPOCH" in refused.stderr) == (5, True), refused.stderr
    finally:
        settle_and_delete(GONE)(lab, None)


@pytest.mark.thorough  # two brokers are stopped and started
@pytest.mark.timeout(900)
def test_the_last_in_sync_broker_is_not_started_without_its_log(
    lab: Lab, bdops: Bdops, tmp_path: Path, eventually
) -> None:
    try:
        kafka_client.create_topic(lab, STALE, [[4, 3]], {"min.insync.replicas": "1"})
        kafka_load.fill(lab, STALE, [0], 10)
        lab.stop(PROGRAM, "node3")
        eventually(lambda: partition(lab, STALE).isr == (4,), 60)
        lab.kill(PROGRAM, "node4")
        eventually(lambda: not partition(lab, STALE).has_leader, 180)
        (log,) = (path for folder in data_dirs(lab, "node4") for path in folder.glob(f"{STALE}-0"))
        aside = shutil.move(log, tmp_path)
        refused = bdops("kafka", "start", "node4", "--yes")
        assert (refused.returncode, "KAFKA_EMPTY_DISK" in refused.stderr) == (5, True), refused.stderr
        assert lab.pid(PROGRAM, "node4") is None
        shutil.move(aside, log)
        done = bdops("kafka", "start", "node4", "--yes", timeout_s=240)
        assert done.returncode == 0, done.stderr
        eventually(lambda: kafka_client.log_ends(lab, STALE) == {0: 10}, 60)
    finally:
        settle_and_delete(STALE)(lab, None)


@pytest.mark.thorough  # two controllers die
@pytest.mark.timeout(900)
def test_a_controller_of_a_lost_quorum_is_started_only_with_its_log(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    empty = tmp_path / "inventory.yaml"
    empty.write_text(lab.inventory.read_text().replace(str(metadata_dir(lab, "node2")), str(tmp_path)))
    try:
        break_quorum(lab, None)
        refused = bdops("kafka", "start", "node2", "--yes", "-i", str(empty), timeout_s=120)
        assert (refused.returncode, "the metadata log" in refused.stderr) == (5, True), refused.stderr
        planned = bdops("kafka", "start", "node2", "--dry-run", timeout_s=120)
        assert planned.returncode == 0, planned.stderr
    finally:
        settle_and_delete()(lab, None)
