"""Trino on real servers, in short: it comes up, is green, and restarts a worker."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from tests.support import job_control
from tests.support.labs import UP_TIMEOUT_S, against, own_lab


@pytest.mark.timeout(UP_TIMEOUT_S)
def test_it_comes_up_is_green_and_restarts_a_worker(home: Path, new_state_dir: Callable[[], Path]) -> None:
    with own_lab("trino", ["trino"], ["trino"], home=home, state_dir=new_state_dir()) as lab:
        checked = against(lab, "trino", "check", "--timeout", "30s", home=home)
        assert checked.returncode == 0, checked.stdout
        before = job_control.spawns(lab, "trino")
        done = against(lab, "trino", "restart", "node4", "--yes", home=home, timeout_s=600)
        assert done.returncode == 0, done.stderr
        assert job_control.restarts(lab, "trino", before) == {"node1": 0, "node2": 0, "node3": 0, "node4": 1}
        # At a wrong port all seem down, and no gate has anything to keep.
        inventory = yaml.safe_load(lab.inventory.read_text())
        trino = inventory["clusters"][lab.name]["components"]["trino"]
        trino["port"] = trino["roles"]["worker"]["port"] = 1
        wrong = home / "wrong-port.yaml"
        wrong.write_text(yaml.safe_dump(inventory))
        refused = against(lab, "trino", "restart", "--dry-run", home=home, BDOPS_INVENTORY=str(wrong))
        assert (refused.returncode, "SERVER_RUNS" in refused.stderr) == (5, True), refused.stdout + refused.stderr
