"""`bdops changes`, `bdops logs` and the rights of a playbook's dry run, on real servers."""

from __future__ import annotations

import os
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest
import yaml
from kazoo.security import make_acl

from bdops.components.kafka.lab import client as kafka_client
from bdops.components.zk.client.permissions import missing_permission
from bdops.components.zk.client.session import session
from bdops.inventory.load import load_inventory
from bdops.lab.lab import Lab
from bdops.registry import COMPONENTS, settings
from tests.support.cli import bdops

pytestmark = pytest.mark.lab("zk", "kafka")


@pytest.mark.thorough  # tests/unit/diagnosis/test_timeline.py has the same on states
def test_a_new_topic_a_retention_and_each_start_are_on_the_time_line(
    lab: Lab, tmp_path: Path, eventually: Callable[..., object]
) -> None:
    old, new = (f"changes-{os.getpid()}-{word}" for word in ("old", "new"))
    common = ("kafka", "-i", str(lab.inventory), "--timeout", "30s")

    def is_recorded() -> bool:
        changes = bdops("changes", *common, "--since", "30d", "-o", "json", home=tmp_path).json["data"]["changes"]
        events = [(name, event["what"]) for event in changes for name in event["objects"]]
        assert (new, "created: 1 partition, 1 replica") in events
        assert any(name == f"topic {old}" and what.endswith("-> 123456") for name, what in events)
        assert (f"{lab.name}/kafka/node4", "started") in events
        return True

    try:
        kafka_client.create_topic(lab, old, [[1]])
        bdops("check", *common, "--record", home=tmp_path)
        kafka_client.create_topic(lab, new, [[1]])
        kafka_client.set_configs(lab, "topic", old, {"retention.ms": "123456"})
        eventually(is_recorded, 30)
    finally:
        kafka_client.delete_topics(lab, [old, new])


def test_the_service_managers_log_is_the_servers_own_in_the_lab(lab: Lab, tmp_path: Path) -> None:
    done = bdops("logs", "zk/node1", "--service", "-n", "3", "-i", str(lab.inventory), home=tmp_path)
    lines = done.stdout.splitlines()
    assert len(lines) == 3, done.stderr
    assert set(lines) <= set((lab.host("node1").logs / "zookeeper.log").read_text().splitlines())


def test_a_dry_run_of_nightly_finds_that_zookeeper_has_no_login(lab: Lab, tmp_path: Path) -> None:
    inventory = yaml.safe_load(lab.inventory.read_text())
    cluster = inventory["clusters"][lab.name]
    zk = {key: value for key, value in cluster["components"]["zk"].items() if key not in ("user", "password")}
    cluster["components"] = {"zk": zk}
    (tmp_path / "inventory.yaml").write_text(yaml.safe_dump(inventory))
    done = bdops("run", "nightly", "--dry-run", "-i", str(tmp_path / "inventory.yaml"), home=tmp_path)
    assert done.returncode == 4, (done.stdout, done.stderr)
    assert "set `user` and `password` of zk in the inventory\n  needed for: snapshot of ZooKeeper" in done.stdout


def test_the_right_to_create_a_znode_is_found_out_without_creating_one(lab: Lab) -> None:
    (cluster,) = load_inventory(lab.inventory, {name: settings(name) for name in COMPONENTS}).clusters
    zk = next(d for d in cluster.deployments if d.component == "zk")
    under = f"/rights-{os.getpid()}"
    anonymous = replace(zk.settings, user=None, password=None, restart=replace(zk.settings.restart, probe_under=under))
    unauthenticated = replace(
        zk, settings=anonymous, instances=tuple(replace(i, settings=anonymous) for i in zk.instances)
    )
    with session(zk.instances, timeout_s=20) as client:
        client.create(under)
        try:
            assert missing_permission(unauthenticated, "restart", 20) is None
            client.sync(under)
            assert client.exists(under).cversion == 0
            client.set_acls(under, [make_acl("world", "anyone", read=True)])
            assert f"CREATE on {under}" in (missing_permission(unauthenticated, "restart", 20) or "")
        finally:
            client.delete(under)
