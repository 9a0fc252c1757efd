"""YARN with Kerberos for RPC and HTTP."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

import pytest
import yaml

from bdops.components.yarn.lab import applications
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.labs import UP_TIMEOUT_S, against, own_lab
from tests.support.yarn import lab

# A lab of its own: two minutes.
pytestmark = [pytest.mark.thorough, pytest.mark.timeout(UP_TIMEOUT_S)]


@pytest.fixture(scope="module")
def realm(home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Lab]:
    if attach := os.environ.get("BDOPS_TEST_LAB"):
        yield Lab.open(attach)
        return
    with own_lab("realm", ["yarn", "--kerberos"], ["yarn"], home=home, state_dir=new_state_dir()) as lab:
        yield lab


@pytest.fixture
def operator(realm: Lab, home: Path) -> Bdops:
    return partial(against, realm, home=home)


def test_with_a_keytab_all_endpoints_are_reachable_and_all_checks_pass(realm: Lab, operator: Bdops) -> None:
    connected = operator("doctor", "connect", f"{realm.name}/yarn")
    assert connected.returncode == 0, connected.stdout
    assert lab.not_ok(operator) == {}


def test_without_a_ticket_nothing_is_down_and_nothing_may_stop(realm: Lab, operator: Bdops, tmp_path: Path) -> None:
    inventory = yaml.safe_load(realm.inventory.read_text())
    for key in ("security", "kerberos"):
        del inventory["clusters"][realm.name]["components"]["yarn"][key]
    (file := tmp_path / "inventory.yaml").write_text(yaml.safe_dump(inventory))
    anonymous = partial(operator, BDOPS_INVENTORY=str(file), KRB5CCNAME=f"FILE:{tmp_path}/none")
    assert set(lab.not_ok(anonymous).values()) == {"unknown"}
    assert "Kerberos" in anonymous("yarn", "check").stdout
    assert anonymous("yarn", "can-stop", "node3").returncode != 0


def test_a_restart_of_all_servers_loses_no_container(realm: Lab, operator: Bdops, eventually) -> None:
    before = eventually(lambda: len(running := lab.containers(realm)) == 15 and running, 120)
    lab.done(operator, "yarn", "restart")
    assert lab.containers(realm) == before


def test_applications_are_killed_and_a_node_is_drained_and_comes_back(realm: Lab, operator: Bdops) -> None:
    lab.done(operator, "yarn", "kill", ",".join(lab.running(realm)))
    assert applications.find_applications(lab.active(realm), "") == []
    lab.done(operator, "yarn", "drain", "node4")
    assert lab.node_states(operator)["node4"] == "drained"
    lab.done(operator, "yarn", "undrain", "node4")
    assert (lab.excluded(realm), lab.node_states(operator)["node4"]) == (["", ""], "running")
