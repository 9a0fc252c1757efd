"""What a survey adds to the checks: hints that can be followed where the servers are."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

import pytest

from bdops.collect.survey import Subject, survey
from bdops.inventory.load import load_inventory
from bdops.registry import component, settings

INVENTORY = """
version: 1
clusters:
  managed:
    {ssh}
    hosts: {{k1: {{address: 127.0.0.1}}}}
    components:
      kafka: {{hosts: "*", port: 1}}
      zk: {{hosts: "*", client_port: 2}}
      es: {{hosts: "*", port: 3}}
      hdfs: {{roles: {{namenode: {{hosts: k1, rpc_port: 4, http_port: 5}}, datanode: {{hosts: k1}}}}}}
"""
DOWN = ("KAFKA_SERVER_UNREACHABLE", "ZK_SERVER_DOWN", "ES_NODES", "HDFS_NAMENODE_DOWN")


@pytest.mark.parametrize(("ssh", "by_provider"), [("ssh: none", True), ("", False)])
def test_advice_needs_no_ssh_for_hosts_without_it(tmp_path: Path, ssh: str, by_provider: bool) -> None:
    file = tmp_path / "inventory.yaml"
    file.write_text(INVENTORY.format(ssh=ssh))
    names = ("kafka", "zk", "es", "hdfs")
    (cluster,) = load_inventory(file, {name: settings(name) for name in names}).clusters
    subjects = [Subject(component=component(d.component), target=d) for d in cluster.deployments]
    results = survey(subjects, timeout_s=5, now=datetime.now(UTC))
    down = [result for result in results.results if result.code in DOWN]
    assert {result.code: "check.no_ssh" in result.causes for result in down} == dict.fromkeys(DOWN, by_provider)
    assert any(hint.command[:2] == ("bdops", "logs") for result in down for hint in result.advice) is not by_provider


def test_advice_for_a_pod_keeps_only_the_commands_that_work(tmp_path: Path) -> None:
    file = tmp_path / "inventory.yaml"
    pods = "ssh: none\n    service: {manager: kubernetes, pod: '{component}-{process}', namespace: n, context: c}"
    file.write_text(INVENTORY.format(ssh=pods))
    (cluster,) = load_inventory(file, {name: settings(name) for name in ("kafka", "zk", "es", "hdfs")}).clusters
    subjects = [Subject(component=component(d.component), target=d) for d in cluster.deployments]
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PATH", str(tmp_path))
        results = survey(subjects, timeout_s=5, now=datetime.now(UTC)).results
    words = {word for result in results if result.code in DOWN for hint in result.advice for word in hint.command}
    assert words & {"logs", "start", "ssh"} == {"logs"}
