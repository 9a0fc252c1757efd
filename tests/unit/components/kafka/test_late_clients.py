"""kafka-python works without its `__init__`, whichever of its modules bdops imports first."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

import bdops.components.kafka

SOURCES = Path(bdops.components.kafka.__path__[0]).rglob("*.py")
USED = sorted({name for path in SOURCES for name in re.findall(r"from (kafka\.[\w.]+) import", path.read_text())})


@pytest.mark.parametrize("first", USED)
def test_any_module_may_come_first_and_the_clients_after_it(first: str) -> None:
    late = "from bdops.components.kafka.late_clients import import_clients_late; import_clients_late()"
    code = f"{late}; import {first}; from kafka import KafkaConsumer, __version__, errors"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, timeout=120)
    assert done.returncode == 0, done.stderr


def test_a_check_imports_the_protocol_and_no_client(tmp_path: Path) -> None:
    inventory = tmp_path / "inventory.yaml"
    inventory.write_text(
        "clusters: {a: {hosts: {h: {address: 127.0.0.1}}, components: {kafka: {roles: {broker: {hosts: h, port: 1}}}}}}"
    )
    argv = [sys.executable, "-X", "importtime", "-m", "bdops", "kafka", "check", "-i", str(inventory)]
    env = {**os.environ, "BDOPS_STATE_DIR": str(tmp_path)}
    said = subprocess.run(argv, env=env, capture_output=True, text=True, timeout=120).stderr
    imported = {line.rpartition("|")[2].strip() for line in said.splitlines()}
    assert imported & {"kafka.protocol", "kafka.producer", "kafka.admin"} == {"kafka.protocol"}
