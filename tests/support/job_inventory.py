"""The simulated cluster with an inventory, for tests that run jobs through a session."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from bdops.plugin.job_marker import LeaseOwner
from tests.support.job_simulation import World, simulated_services

NAMES = [f"sim/zk/node{n}" for n in (1, 2, 3)]


@pytest.fixture
def world(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[World]:
    """Three servers on hosts at whose SSH port nothing listens."""
    hosts = {f"node{n}": {"address": f"127.0.0.{n}"} for n in (1, 2, 3)}
    sim = {"ssh": {"port": 1}, "hosts": hosts, "components": {"zk": {"hosts": "*", "service": {"unit": "zk"}}}}
    (tmp_path / "inventory.yaml").write_text(json.dumps({"version": 1, "clusters": {"sim": sim}}))
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path / "state"))
    monkeypatch.setenv("BDOPS_INVENTORY", str(tmp_path / "inventory.yaml"))
    with simulated_services(simulated := World(NAMES)):
        yield simulated


class Taken:
    """A job marker that another job holds."""

    def holder(self) -> LeaseOwner:
        return LeaseOwner(job="other", command="zk restart", by="bob")

    def post(self, owner: LeaseOwner, *, must: bool) -> LeaseOwner:
        return self.holder()

    def clear(self) -> None:
        return None
