"""The output of `bdops why`."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from bdops.collect.state_file import save_state
from tests.support.cli import Ran, bdops
from tests.support.yarn.builders import HEALTHY

KAFKA = Path(__file__).parents[1] / "unit/components/kafka/data/two_brokers_down.json"


@pytest.fixture
def hosts(tmp_path: Path) -> Path:
    """Node3's disk is full, and its Kafka is stopped."""
    path = tmp_path / "hosts.json"
    disk = {
        "path": "/data/kafka", "exists": True, "mount": "/data", "size_bytes": 100, "used_bytes": 100,
        "available_bytes": 0, "inodes": 10, "inodes_used": 1,
    }  # fmt: skip
    service = {"instance": "prod/kafka/node3", "state": "failed", "detail": "FATAL exited too quickly"}
    path.write_text(
        json.dumps(
            {
                "component": "host",
                "version": 1,
                "cluster": "prod",
                "taken_at": "2026-11-23T12:00:00Z",
                "expected": [{"name": "node3", "address": "10.0.0.3", "data_dirs": ["/data/kafka"]}],
                "hosts": [{"name": "node3", "data_dirs": [disk], "services": [service]}],
                "serving": {"prod/kafka/node3": False},
            }
        )
    )
    return path


def why(home: Path, hosts: Path, *argv: str) -> Ran:
    return bdops("why", "--state", str(KAFKA), "--state", str(hosts), *argv, home=home)


def test_the_answer_is_short_and_names_the_root_cause(tmp_path: Path, hosts: Path) -> None:
    done = why(tmp_path, hosts, "orders-0")
    assert done.returncode == 0, done.stderr
    lines = {line.split()[0]: line for line in reversed(done.stdout.splitlines())}
    assert "KAFKA_SERVER_UNREACHABLE" in lines["CRITICAL"]
    assert "node3:/data" in lines["Cause"]
    assert "12:00" in lines["Evidence"]
    assert lines.keys() >= {"Effect", "Action"}
    assert len(done.stdout.split()) < 160


def test_verbose_output_has_every_link(tmp_path: Path, hosts: Path) -> None:
    lines = [line.strip() for line in why(tmp_path, hosts, "orders-0", "-v").stdout.splitlines()]
    under = next(i for i, line in enumerate(lines) if "KAFKA_UNDER_REPLICATED orders-0" in line)
    codes = [line.split()[3] for line in lines[under + 1 : under + 5]]
    assert codes == ["KAFKA_BROKER_FENCED", "KAFKA_SERVER_UNREACHABLE", "HOST_SERVICE", "HOST_DISK_USE"]
    assert "(both: prod/node3)" in lines[under + 4]


def test_the_same_chain_in_json(tmp_path: Path, hosts: Path) -> None:
    data = why(tmp_path, hosts, "KAFKA_UNDER_REPLICATED", "-o", "json").json["data"]
    chain = next(e for e in data["why"] if "orders-0" in e["objects"])
    codes = []
    while True:
        codes.append(chain["code"])
        if not chain["because"]:
            break
        (chain,) = chain["because"]
    assert codes[-1] == "HOST_DISK_USE"
    assert chain["hint"]


def test_check_and_why_begin_with_the_same_problem(tmp_path: Path, hosts: Path) -> None:
    checked = bdops("check", "--state", str(KAFKA), "--state", str(hosts), home=tmp_path)
    assert why(tmp_path, hosts, "prod").stdout.splitlines()[0] == checked.stdout.splitlines()[0]


def test_a_healthy_target_is_ok_and_a_misspelled_one_is_a_usage_error(tmp_path: Path, hosts: Path) -> None:
    healthy = why(tmp_path, hosts, "KAFKA_OFFLINE_PARTITIONS", "-o", "json")
    assert (healthy.returncode, healthy.json["status"], healthy.json["data"]["why"]) == (0, "ok", [])
    misspelled = why(tmp_path, hosts, "KAFKA_UNDER_REPLICATD")
    assert misspelled.returncode == 2
    assert "KAFKA_UNDER_REPLICATED" in misspelled.stderr


def test_a_live_cluster_is_checked_whole(tmp_path: Path) -> None:
    inventory = tmp_path / "inventory.yaml"
    inventory.write_text(
        "version: 1\nclusters:\n  prod:\n    hosts:\n      node1: {address: 127.0.0.1, ssh: {port: 1}}\n"
        "    components:\n      zk: {hosts: node1, client_port: 1, admin_port: 2}\n"
    )
    done = bdops("why", "ZK_QUORUM", "-i", str(inventory), "--timeout", "3", "-v", home=tmp_path)
    assert "ZK_SERVER_DOWN" in done.stdout
    assert "HOST_REACHABLE" in done.stdout


def test_check_takes_several_saved_states_as_why_does(tmp_path: Path) -> None:
    data = Path(__file__).parents[1] / "unit/components"
    files = (data / "es/data/no_master.json", data / "hdfs/data/healthy.json")
    checks = bdops("check", *(f"--state={file}" for file in files), "-o", "json", home=tmp_path).json["data"]["checks"]
    assert {check["subject"].partition("/")[2] for check in checks} == {"es", "hdfs"}


def two_clusters(folder: Path, uses: str) -> str:
    """HDFS in one cluster and its ZooKeeper in another, which use each other. Nothing listens."""
    host = "    hosts:\n      node1: {address: 127.0.0.1, ssh: none}\n"
    (folder / "inventory.yaml").write_text(
        f"version: 1\nclusters:\n  lake:\n    uses: [{uses}]\n{host}"
        "    components:\n      hdfs: {roles: {namenode: {hosts: node1, http_port: 3, rpc_port: 4}}}\n"
        f"  base:\n    uses: [lake]\n{host}"
        "    components:\n      zk: {hosts: node1, client_port: 1, admin_port: 2}\n"
    )
    return str(folder / "inventory.yaml")


def test_a_dependency_is_checked_but_reported_only_on_request(tmp_path: Path) -> None:
    arguments = ("why", "-c", "lake", "--timeout", "3", "-o", "json", "-i", two_clusters(tmp_path, "base"))
    assert {chain["subject"] for chain in bdops(*arguments, home=tmp_path).json["data"]["why"]} == {"lake/hdfs"}
    assert {chain["subject"] for chain in bdops(*arguments, "ZK_QUORUM", home=tmp_path).json["data"]["why"]} == {
        "base/zk"
    }


def test_a_used_cluster_that_is_not_there_is_an_error_of_the_inventory(tmp_path: Path) -> None:
    done = bdops("why", "-i", two_clusters(tmp_path, "bsae"), home=tmp_path)
    assert done.returncode == 3
    assert "inventory.yaml:4" in done.stderr
    assert "mean base" in done.stderr


def test_a_system_without_data_is_unknown(tmp_path: Path) -> None:
    state = {"component": "yarn", "version": 1, "cluster": "prod", "taken_at": "2026-03-01T12:00:00Z"}
    (tmp_path / "yarn.json").write_text(json.dumps(state | {"unread": {"managers": "HTTP 401"}}))
    done = bdops("why", "--state", str(tmp_path / "yarn.json"), home=tmp_path)
    assert done.returncode == 3
    assert "HTTP 401" in done.stdout


def test_a_healthy_host_of_a_saved_state_is_a_valid_target(tmp_path: Path) -> None:
    save_state(HEALTHY, tmp_path / "yarn.json")
    assert bdops("why", "node3", "--state", str(tmp_path / "yarn.json"), home=tmp_path).returncode == 0
    assert bdops("why", "node33", "--state", str(tmp_path / "yarn.json"), home=tmp_path).returncode == 2


@pytest.mark.parametrize("target", ["KAFKA_UNDER_REPLICATED", "node4"])
def test_the_status_is_the_worst_severity_in_the_chain(target: str, tmp_path: Path) -> None:
    done = bdops("why", target, "--state", str(KAFKA.with_name("broker_down.json")), "-o", "json", home=tmp_path)
    assert done.json["status"] == "critical"
    assert [chain for chain in done.json["data"]["why"] if chain["severity"] == "warning"]
