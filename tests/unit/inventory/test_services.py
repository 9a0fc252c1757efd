"""Services that are controlled from this machine: their keys, names and inheritance."""

from __future__ import annotations

from pathlib import Path

import pytest

from bdops.core.model import Service
from bdops.errors import ConfigError
from bdops.inventory.load import load_inventory
from bdops.registry import settings

HERE = "manager: commands, run_on: here"
POD = "manager: kubernetes, namespace: data, context: prod"


def service(folder: Path, own: str, cluster: str = "") -> Service | None:
    """Return the service of the first of two ZooKeeper servers."""
    file = folder / "inventory.yaml"
    file.write_text(
        f"clusters:\n  prod:\n    ssh: none\n    hosts: {{a: , b: }}\n    service: {{{cluster}}}\n"
        f"    components:\n      zk: {{hosts: '*', service: {{{own}}}}}\n"
    )
    return load_inventory(file, {"zk": settings("zk")}).clusters[0].deployments[0].instances[0].service


@pytest.mark.parametrize(
    ("own", "key"),
    [
        ("manager: docker", "manager"),
        ("manager: docker, container: '--all{host}'", "container"),
        ("manager: docker, container: '{host}', context: '-H x'", "context"),
        ("manager: docker, container: '{host}', unit: zk", "unit"),
        ("manager: docker, container: '{host}', files: /etc/zoo.cfg", "files"),
        ("manager: docker, container: '{host}', sudo: true", "sudo"),
        ("manager: docker, container: '{host}', run_on: host", "run_on"),
        ("manager: kubernetes, pod: '{host}', namespace: data", "manager"),
        (f"{POD}, pod: '{{host}}/../x'", "pod"),
        (f"{POD}, pod: '{{host}}', stop: [x]", "stop"),
        ("pod: '{host}'", "pod"),
        ("run_on: here", "run_on"),
        ("manager: commands, restart: [x, '{host}']", "restart"),
        (f"{HERE}, restart: [x, '{{host}}']", "manager"),
        (f"{HERE}, identity: [x]", "run_on"),
        (f"{HERE}, identity: [x], restart: [x, '{{host}}'], stop: [x]", "run_on"),
        (f"{HERE}, identity: [x], restart: ['podman restart {{host}}']", "restart"),
        (f"{HERE}, identity: [x], restart: [./restart, '{{host}}']", "restart"),
        (f"{HERE}, identity: [x], restart: [x, '{{hots}}']", "restart"),
        (f"{HERE}, identity: [x, '--password=hunter22'], restart: [x, '{{host}}']", "identity"),
    ],
)
def test_a_wrong_service_is_reported_at_its_key(tmp_path: Path, own: str, key: str) -> None:
    with pytest.raises(ConfigError) as raised:
        service(tmp_path, own)
    assert raised.value.message.startswith(f"clusters.prod.components.zk.service.{key}: ")
    assert raised.value.where == f"{tmp_path}/inventory.yaml:7"
    assert "hunter22" not in raised.value.message


@pytest.mark.parametrize(
    "own",
    [
        "manager: docker, container: zk",
        f"{POD}, pod: zk-0",
        f"{HERE}, identity: [x, '{{host}}'], restart: [x]",
        f"{HERE}, identity: [x, a], restart: [x, '{{host}}']",
        f"{HERE}, identity: [x, '{{host}}'], restart: [x, '{{host}}'], stop: [x], start: [y, '{{host}}']",
    ],
)
def test_two_servers_cannot_have_one_service(tmp_path: Path, own: str) -> None:
    with pytest.raises(ConfigError, match="prod/zk/a and prod/zk/b"):
        service(tmp_path, own)


def test_containers_of_one_name_may_be_on_different_engines(tmp_path: Path) -> None:
    own = "manager: docker, container: zk, context: '{host}'"
    assert service(tmp_path, own) == Service(manager="docker", container="zk", context="a")


@pytest.mark.parametrize("word", ["{{.State.StartedAt}}", "{{json .}}", "jsonpath={.metadata.uid}", "${HOME}"])
def test_the_braces_of_other_programs_stay(tmp_path: Path, word: str) -> None:
    resolved = service(tmp_path, f"{HERE}, restart: [x, '{{host}}'], identity: [x, '{word}', 'zk-{{host}}']")
    assert resolved is not None
    assert resolved.identity == ("x", word, "zk-a")


def test_commands_for_a_host_are_not_inherited_by_this_machine(tmp_path: Path) -> None:
    remote = "manager: commands, stop: [halt], start: [boot], pid: [x], sudo: true"
    assert service(tmp_path, "run_on: here, restart: [x, '{host}'], identity: [y, '{host}']", remote) == Service(
        manager="commands", run_on="here", restart=("x", "a"), identity=("y", "a")
    )


def test_a_component_keeps_the_inherited_keys_that_fit_its_manager(tmp_path: Path) -> None:
    assert service(tmp_path, "manager: systemd, unit: zk", f"{POD}, pod: '{{host}}'") == Service(unit="zk")
    assert service(tmp_path, "manager: kubernetes, pod: '{host}'", "unit: zk, namespace: n, context: c") == Service(
        manager="kubernetes", pod="a", namespace="n", context="c"
    )
