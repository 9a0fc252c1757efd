"""Every action of every system declares what it destroys."""

from __future__ import annotations

import pytest

from bdops.core.loss import Destroys, NoLoss
from bdops.core.plan import SERVICE_ACTIONS, Step
from bdops.inventory.load import load_inventory
from bdops.jobs.playbook import PlaybookDriver
from bdops.registry import COMPONENTS, READ_ONLY, component, settings
from bdops.transport.ssh.pool import SshPool

SYSTEMS = [name for name in COMPONENTS if name not in READ_ONLY]
INVENTORY = """\
version: 1
clusters:
  prod:
    hosts:
      node1: {address: 127.0.0.1}
    components:
"""


@pytest.fixture(params=[*SYSTEMS, "host", "playbook"])
def driver(request, tmp_path):
    name = request.param
    if name == "playbook":
        return PlaybookDriver("prod", None)
    path = tmp_path / "inventory.yaml"
    path.write_text(f"{INVENTORY}      {'zk' if name == 'host' else name}: {{hosts: node1}}\n")
    (cluster,) = load_inventory(path, {name: settings(name) for name in COMPONENTS}).clusters
    return component(name).driver(cluster if name == "host" else cluster.deployments[0], SshPool())


def test_each_action_has_exactly_one_declaration(driver):
    actions = driver.actions(Step(id="1", component=driver.component, name="x", acts=()))
    effects = driver.effects()
    assert actions
    assert effects.keys() - SERVICE_ACTIONS == actions.keys()
    for name, effect in effects.items():
        assert isinstance(effect, NoLoss | Destroys), name


def test_no_driver_runs_an_undeclared_action(driver):
    with pytest.raises(KeyError):
        driver.action(Step(id="1", component=driver.component, name="x", acts=()), "undeclared")
