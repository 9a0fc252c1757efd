"""From symptom to cause on real servers, and what the recorded past says of it."""

from __future__ import annotations

import socket
import struct
from typing import Any

import pytest

from bdops.lab.lab import Lab
from tests.conftest import Bdops

pytestmark = pytest.mark.lab("zk")


@pytest.mark.thorough  # tests/unit/core has causes
def test_a_quorum_without_spare_is_explained_by_a_service_that_was_stopped(lab: Lab, bdops: Bdops, eventually) -> None:
    subject = f"{lab.name}/zk"
    assert bdops("check", subject, "--record").returncode == 0
    assert bdops("lab", "stop", "zk/node1", "--name", lab.name).returncode == 0
    try:
        chains = eventually(lambda: bdops("why", "ZK_QUORUM", "-c", lab.name, "-o", "json").json["data"]["why"], 20)
        (quorum,) = chains
        (down,) = quorum["because"]
        (service,) = down["because"]
        assert [e["code"] for e in (quorum, down, service)] == ["ZK_QUORUM", "ZK_SERVER_DOWN", "HOST_SERVICE"]
        assert (down["via"], service["via"]) == (f"{subject}/node1",) * 2
        assert service["because"] == []
        news = bdops("check", subject, "--record", "--only-changes")
        assert news.returncode == 2
        assert "ZK_SERVER_DOWN: was ok" in news.stdout
        assert bdops("check", subject, "--record", "--only-changes").stdout == ""
    finally:
        assert bdops("lab", "up", "zk", "--name", lab.name).returncode == 0
    eventually(lambda: bdops("check", subject).returncode == 0, 30)
    past = bdops("check", subject, "--since", "10m", "-o", "json").json["data"]
    assert "ZK_SERVER_DOWN" in {e["code"] for e in past["came_and_went"]}
    healthy = bdops("why", "ZK_QUORUM", "-c", lab.name, "--no-logs", "-o", "json").json
    assert (healthy["status"], healthy["data"]["why"]) == ("ok", [])


def test_the_log_of_a_serving_server_is_evidence_but_no_warning(lab: Lab, bdops: Bdops, eventually) -> None:
    """Many clients vanish without closing their sessions. Only the log shows that."""
    servers = lab.deployment("zk").instances
    # The length, the protocol, the last zxid seen, the shortest timeout, no session yet, and its password.
    new_session = struct.pack(">iiqiqi16x", 44, 0, 0, 1, 0, 16)
    for _ in range(40):
        with socket.create_connection((servers[0].host.address, servers[0].settings.client_port), timeout=10) as client:
            client.sendall(new_session)
            assert client.recv(64)
    arguments = ("why", f"{lab.name}/zk", "-o", "json")

    def logged() -> list[dict[str, Any]]:
        data = bdops(*arguments).json["data"]
        assert (sorted(data["logs"]["read"]), data["logs"]["unread"]) == ([server.name for server in servers], {})
        every = [*data["logs"]["logged"], *(log for chain in data["why"] for log in chain["logged"])]
        return [log for log in every if "Expiring session" in log["line"]]

    (evidence,) = eventually(logged, 60)
    assert evidence["rule"]
    assert evidence["age_s"] < 60
    with_logs, without = bdops(*arguments), bdops(*arguments, "--no-logs")
    assert (with_logs.returncode, with_logs.json["status"]) == (without.returncode, without.json["status"])
    assert without.json["data"]["logs"]["read"] == []
