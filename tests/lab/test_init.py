"""The first inventory of a cluster that nobody prepared: one server of each system is named, and all is found."""

from __future__ import annotations

from pathlib import Path

import pytest

from bdops.lab.lab import Lab
from tests.conftest import Bdops

pytestmark = pytest.mark.lab()


def test_one_server_tells_of_its_cluster_and_the_inventory_serves(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    first = lab.host("node1").address
    named = [f"--{component}={first}" for component in lab.components]
    done = bdops("inventory", "init", *named)
    assert done.returncode == 0, done.stderr
    inventory = tmp_path / "inventory.yaml"
    inventory.write_text(done.stdout)
    for component in lab.components:
        shown = bdops(component, "status", "-o", "json", BDOPS_INVENTORY=str(inventory))
        assert shown.returncode == 0, shown.stdout
