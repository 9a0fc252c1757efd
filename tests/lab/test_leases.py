"""Without SSH, a cluster stores the lease in its own job markers, and jobs on it need no SSH."""

from __future__ import annotations

import socket
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.checks.planned_work import PlannedWork
from bdops.components.es.operations.driver import EsDriver
from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.operations.driver import KafkaDriver
from bdops.components.kafka.operations.job_marker import GroupJobMarker
from bdops.inventory.load import load_inventory
from bdops.jobs.lease import Lease, LeaseHeld
from bdops.lab.lab import Lab
from bdops.plugin.job_marker import JobMarker, LeaseOwner
from bdops.registry import COMPONENTS, settings
from bdops.transport.ssh.pool import SshPool
from tests.conftest import Bdops

pytestmark = pytest.mark.lab("kafka", "es", "zk")
ANN = LeaseOwner(job="ann-1", command="kafka rebalance", by="ann@laptop (pid 1)")
BOB = LeaseOwner(job="bob-1", command="kafka drain", by="bob@laptop (pid 2)")


@pytest.fixture
def no_ssh(lab: Lab, tmp_path: Path) -> Path:
    """The lab's inventory with a closed SSH port."""
    inventory = yaml.safe_load(lab.inventory.read_text())
    for host in inventory["clusters"][lab.name]["hosts"].values():
        host["ssh"] = {**host.get("ssh", {}), "port": 1}
    path = tmp_path / "inventory.yaml"
    path.write_text(yaml.safe_dump(inventory))
    return path


@pytest.fixture(params=["kafka", "es"])
def new_marker(request: pytest.FixtureRequest, lab: Lab) -> Iterator[Callable[[], JobMarker]]:
    """A factory for one operator's job marker."""
    made = []

    def new() -> JobMarker:
        kind = KafkaDriver if request.param == "kafka" else EsDriver
        made.append(kind(lab.deployment(request.param)))
        return made[-1].job_marker()

    yield new
    for driver in made:
        driver.close()


def test_two_operators_without_ssh_do_not_work_at_the_same_time(
    new_marker: Callable[[], JobMarker], no_ssh: Path
) -> None:
    (cluster,) = load_inventory(no_ssh, {name: settings(name) for name in COMPONENTS}).clusters
    with SshPool(cluster.hosts) as pool:
        first, second = (
            Lease(pool, cluster.name, cluster.hosts, owner, [new_marker()], systems=1) for owner in (ANN, BOB)
        )
        first.take()
        try:
            with pytest.raises(LeaseHeld, match="ann-1"):
                second.take()
            first.check()
        finally:
            first.drop()
        assert new_marker().holder() is None
        second.take()
        second.drop()


def test_a_marker_shows_the_current_work_of_its_job(new_marker: Callable[[], JobMarker]) -> None:
    ours, until = new_marker(), datetime(2027, 1, 1, tzinfo=UTC)
    work = PlannedWork(job=ANN.job, by=ANN.by, until=until, cluster="test", instances=frozenset({"test/kafka/node1"}))
    try:
        for owner in (ANN, replace(ANN, work=(work,)), ANN):
            assert ours.post(owner, must=True) is None
            assert new_marker().holder() == owner
    finally:
        ours.clear()


@pytest.mark.thorough
def test_a_killed_jobs_marker_expires_within_a_minute(
    new_marker: Callable[[], JobMarker], eventually: Callable[..., Any]
) -> None:
    assert new_marker().post(ANN, must=True) is None
    other = new_marker()
    assert other.post(BOB, must=True) == ANN
    eventually(lambda: other.post(BOB, must=True) is None, 120)
    other.clear()


def test_a_job_runs_without_ssh_but_not_beside_another(lab: Lab, bdops: Bdops, no_ssh: Path) -> None:
    here = {"BDOPS_INVENTORY": str(no_ssh)}
    kafka_client.create_topic(lab, "leased", [[1, 2], [2, 3]])
    change = ("kafka", "set-replication", "1", "--topic", "leased", "--yes")
    marker = KafkaDriver(lab.deployment("kafka")).job_marker()
    assert marker.post(ANN, must=True) is None
    refused = bdops(*change, **here)
    assert refused.returncode == 75, refused.stderr
    assert "ann@laptop" in refused.stderr
    marker.clear()
    done = bdops(*change, **here)
    assert done.returncode == 0, done.stderr
    kafka_client.delete_topics(lab, ["leased"])


def test_alone_overrides_an_unavailable_lease(lab: Lab, bdops: Bdops, no_ssh: Path) -> None:
    """ZooKeeper has no job marker, so a restart is refused first for the lease, and then for SSH."""
    refused = bdops("zk", "snapshot", "create", "--yes", BDOPS_INVENTORY=str(no_ssh))
    assert refused.returncode == 3, refused.stderr
    assert "--alone" in refused.stderr


def test_a_broker_that_hangs_leaves_time_for_the_others(lab: Lab) -> None:
    brokers = [instance for instance in lab.deployment("kafka").instances if "broker" in instance.roles]
    with socket.create_server((brokers[0].host.address, 0)) as silent:
        hung = replace(brokers[0], settings=replace(brokers[0].settings, port=silent.getsockname()[1]))
        marker = GroupJobMarker([replace(hung, host=replace(hung.host, name="hung")), *brokers])
        try:
            assert marker.post(ANN, must=True) is None
        finally:
            marker.clear()
