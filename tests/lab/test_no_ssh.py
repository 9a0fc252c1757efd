"""`ssh: none` on real servers: API operations work, and the others explain why they cannot."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from pathlib import Path

import pytest
import yaml

from bdops.inventory.load import load_inventory
from bdops.lab.lab import Lab
from bdops.lab.recipes import default_components
from bdops.plugin.job_marker import LeaseOwner
from bdops.registry import COMPONENTS, component, settings
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.cli import Ran

pytestmark = [pytest.mark.lab("zk", "kafka", "hdfs", "es"), pytest.mark.timeout(600)]
ANN, BOB = (LeaseOwner(job=job, command="snapshot", by=job) for job in ("ann", "bob"))


@pytest.fixture
def inventory(lab: Lab, tmp_path: Path) -> Path:
    data = yaml.safe_load(lab.inventory.read_text())
    data["clusters"][lab.name]["ssh"] = "none"
    file = tmp_path / "inventory.yaml"
    file.write_text(yaml.safe_dump(data))
    return file


@pytest.fixture
def managed(bdops: Bdops, inventory: Path) -> Callable[..., Ran]:
    return partial(bdops, BDOPS_INVENTORY=str(inventory))


def test_no_check_misses_a_host(managed: Callable[..., Ran], eventually: Callable[..., object]) -> None:
    eventually(lambda: managed("check").returncode == 0, 120)
    checks = managed("check", "-o", "json").json["data"]["checks"]
    assert {c["subject"].split("/")[1] for c in checks} == set(default_components())
    assert managed("doctor").returncode == 0


@pytest.mark.parametrize("name", default_components())
def test_a_restart_is_refused_but_can_stop_works(name: str, managed: Callable[..., Ran]) -> None:
    refused = managed(name, "restart", "node3", "--yes")
    assert refused.returncode == 3, refused.stderr
    assert "`ssh: none`" in refused.stderr
    assert "can-stop" in refused.stderr
    assert managed(name, "can-stop", "node3").returncode == 0


@pytest.mark.parametrize("name", default_components())
def test_each_system_keeps_the_lease_itself(name: str, inventory: Path) -> None:
    (cluster,) = load_inventory(inventory, {name: settings(name) for name in COMPONENTS}).clusters
    (deployment,) = (d for d in cluster.deployments if d.component == name)
    make = component(name).driver
    assert make is not None
    actors = [make(deployment, None) for _ in range(2)]  # type: ignore[arg-type]
    first, other = (driver.job_marker() for driver in actors)
    assert first is not None
    assert other is not None
    try:
        assert first.post(ANN, must=True) is None
        assert (other.post(BOB, must=True), other.holder(), first.post(ANN, must=True)) == (ANN, ANN, None)
        first.clear()
        assert (other.holder(), other.post(BOB, must=True)) == (None, None)
    finally:
        other.clear()
        for driver in actors:
            driver.close()


@pytest.mark.thorough
def test_the_nightly_snapshots_are_created_and_tested(lab: Lab, managed: Callable[..., Ran]) -> None:
    done = managed("run", "nightly", "-e", "drill=true", "--yes", timeout_s=500)
    assert done.returncode == 0, (done.stdout, done.stderr)
    assert not job_control.remains(lab)
