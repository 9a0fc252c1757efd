"""Start-up stays fast: `--help`, `--version`, completion and checks import only what they need."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from bdops.registry import COMPONENTS
from tests.support.startup import BASE_MODULES, bdops_modules, heavy, loaded


@pytest.mark.parametrize("argv", [("--help",), ("--version",), ()])
def test_help_and_version_load_only_the_base_modules(argv: tuple[str, ...]) -> None:
    modules = loaded(*argv)
    assert bdops_modules(modules) <= BASE_MODULES
    assert not heavy(modules)


@pytest.mark.parametrize(
    "command", ["inventory", "lab", "check", "watch", "changes", "logs", "ssh", "exec", "push", "pull", *COMPONENTS]
)
def test_the_help_of_a_command_loads_its_own_modules_and_nothing_heavy(command: str) -> None:
    modules = loaded(command, "--help")
    its_own = f"bdops.components.{command}.commands" if command in COMPONENTS else f"bdops.commands.{command}"
    packages = {its_own.rsplit(".", 1)[0], "bdops.components"}
    more = bdops_modules(modules) - BASE_MODULES - packages
    assert {m for m in more if not m.startswith((its_own, "bdops.cli."))} <= {"bdops.commands.push"}
    assert not heavy(modules)


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("bdops ka", "kafka"),
        ("bdops kafka ch", "check"),
        ("bdops check --sta", "--state"),
        ("bdops exec --ba", "--batch"),
    ],
)
def test_completion_loads_nothing_heavy_and_completes(words: str, expected: str) -> None:
    env = {"_BDOPS_COMPLETE": "bash", "COMP_LINE": words, "COMP_POINT": str(len(words))}
    modules = loaded(**env)
    assert not heavy(modules)
    shown = subprocess.run(
        [sys.executable, "-m", "bdops"], capture_output=True, text=True, env={**os.environ, **env}, timeout=60
    )
    assert expected in shown.stdout.split()


@pytest.mark.parametrize("component", ["hdfs", "zk"])
def test_a_saved_state_is_checked_without_an_http_client(component: str, tmp_path: Path) -> None:
    state = {"component": component, "version": 1, "cluster": "prod", "taken_at": "2026-03-01T12:00:00Z"}
    file = tmp_path / "state.json"
    file.write_text(json.dumps(state))
    modules = loaded(component, "check", "--state", str(file))
    assert f"bdops.components.{component}.checks" in modules
    assert "urllib3" not in modules


def test_the_elasticsearch_client_is_imported_only_for_changes() -> None:
    code = (
        "import sys, bdops.components.es.collect.collector, bdops.components.es.operations.driver; "
        "print('elasticsearch' in sys.modules)"
    )
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, timeout=60, check=True)
    assert done.stdout.strip() == "False"


def test_a_saved_elasticsearch_state_is_checked_without_its_client() -> None:
    state = Path(__file__).parents[1] / "unit/components/es/data/red.json"
    modules = loaded("es", "check", "--state", str(state))
    assert "bdops.components.es.checks" in modules
    assert "elastic_transport" not in modules


@pytest.mark.parametrize("argv", [("zk", "check"), ("check", "zk"), ("why", "prod/zk")])
def test_a_component_that_the_inventory_does_not_have_is_not_loaded(argv: tuple[str, ...], tmp_path: Path) -> None:
    file = tmp_path / "inventory.yaml"
    zk = {"hosts": "node1", "client_port": 1, "admin_port": 2}
    cluster = {"ssh": "none", "hosts": {"node1": {"address": "127.0.0.1"}}, "components": {"zk": zk}}
    file.write_text(json.dumps({"version": 1, "clusters": {"prod": cluster}}))
    modules = loaded("-i", str(file), *argv, BDOPS_STATE_DIR=str(tmp_path))
    assert "bdops.components.zk.checks" in modules
    assert {name for name in COMPONENTS if f"bdops.components.{name}" in modules} == {"zk"}


def test_a_saved_state_loads_its_own_component_alone() -> None:
    modules = loaded("check", "--state", str(Path(__file__).parents[1] / "unit/components/es/data/red.json"))
    assert {name for name in COMPONENTS if f"bdops.components.{name}" in modules} == {"es"}


@pytest.mark.parametrize("engine", ["yarn", "flink", "trino"])
def test_a_check_without_ssh_loads_neither_protobuf_nor_the_host_checks(engine: str, tmp_path: Path) -> None:
    file = tmp_path / "inventory.yaml"
    role = {"yarn": "resourcemanager", "flink": "jobmanager", "trino": "coordinator"}[engine]
    hosts = {"node1": {"address": "127.0.0.1"}}
    cluster = {"ssh": "none", "hosts": hosts, "components": {engine: {"roles": {role: {"hosts": "node1"}}}}}
    file.write_text(json.dumps({"version": 1, "clusters": {"prod": cluster}}))
    argv = (engine, "check", "prod", "-i", str(file), "--timeout", "1s", "-o", "nagios", "-v")
    modules = loaded(*argv, BDOPS_STATE_DIR=str(tmp_path))
    assert "urllib3" in modules
    assert not {"google", "paramiko", "bdops.components.host"} & modules
