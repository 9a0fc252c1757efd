"""The check explains why a real server is down, from the end of its log over SSH."""

from __future__ import annotations

import socket
from collections.abc import Callable
from contextlib import suppress
from typing import Any

import pytest

from bdops.errors import BdopsError
from bdops.lab.lab import Lab
from bdops.lab.supervision import Supervisor
from tests.conftest import Bdops

pytestmark = pytest.mark.lab("zk", "kafka", "hdfs", "es")

# Each server, and the port that is already taken when it starts.
SERVERS = {
    "kafka/node4": "port",
    "zk/node3": "client_port",
    "es/node3": "port",
    "hdfs/node4/datanode": "data_port",
}


@pytest.mark.thorough  # tests/faults/test_jobs.py has the log of a server that does not come back
@pytest.mark.parametrize("server", SERVERS)
def test_a_taken_port_is_found_in_the_servers_log(
    server: str, lab: Lab, bdops: Bdops, eventually: Callable[..., Any]
) -> None:
    component = server.partition("/")[0]
    instance = next(i for i in lab.deployment(component).instances if i.name == f"{lab.name}/{server}")
    taken = (instance.host.address, getattr(instance.settings, SERVERS[server]))

    def told() -> str:
        checks = bdops(component, "check", "-o", "json").json["data"]["checks"]
        found = next((c for c in checks if c["code"] == f"{component.upper()}_SERVER_LOG"), None)
        return " ".join(o["detail"] for o in found["objects"]) if found else ""

    assert bdops("lab", "stop", server, "--name", lab.name).returncode == 0
    try:
        with socket.create_server(taken):
            with suppress(BdopsError):  # `bdops lab start` would wait for it
                Supervisor(lab.host(instance.host.name)).start(instance.service.unit)
            eventually(lambda: "port" in told() and "already" in told(), 120)
    finally:
        started = bdops("lab", "start", server, "--name", lab.name)
        assert started.returncode == 0, started.stderr
    eventually(lambda: bdops(component, "check").returncode == 0, 120)
