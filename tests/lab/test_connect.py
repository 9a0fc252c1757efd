"""`bdops doctor connect` on real servers: every way in is open, and a port of another system is told by its name."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from bdops.lab.lab import Lab
from tests.conftest import Bdops

pytestmark = pytest.mark.lab("kafka", "zk")


def test_every_endpoint_of_a_healthy_lab_is_reachable(lab: Lab, bdops: Bdops) -> None:
    done = bdops("doctor", "connect", "-o", "json")
    probes = done.json["data"]["doors"]
    assert [d for d in probes if d["state"] != "open"] == []
    assert done.returncode == 0
    assert {d["subject"].partition("/")[2] for d in probes} == {"host", *lab.components}


def test_kafka_at_zookeepers_port_is_reported_by_name(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    """And the other way round: each server says whose port it is."""
    probes = bdops("doctor", "connect", "-o", "json").json["data"]["doors"]
    port = {d["subject"].partition("/")[2]: d["port"] for d in probes if d["door"] == "clients"}
    address = lab.host("node1").address
    body = {
        "hosts": {"node1": {"address": address, "ssh": "none"}},
        "components": {
            "kafka": {"roles": {"broker": {"hosts": "node1", "port": port["zk"]}}},
            "zk": {"hosts": "node1", "client_port": port["kafka"], "admin_port": None, "four_letter_words": False},
        },
    }
    inventory = tmp_path / "inventory.yaml"
    inventory.write_text(yaml.safe_dump({"version": 1, "clusters": {"wrong": body}}))
    done = bdops("doctor", "connect", "-o", "json", BDOPS_INVENTORY=str(inventory))
    assert done.returncode == 4
    messages = {d["subject"]: d["said"] for d in done.json["data"]["doors"]}
    assert messages["wrong/kafka"] == "this is ZooKeeper's client port"
    assert messages["wrong/zk"] == "this is the listener of a Kafka broker"
