"""The requests of one check, against a server with recorded responses."""

from __future__ import annotations

import json
from pathlib import Path
from socket import socket

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.yarn.collect.collector import MAX_REQUEST_LOOKUPS, read_state
from bdops.components.yarn.component import COMPONENT
from tests.support.answers import deployment_of
from tests.support.servers import serving

RECORDED = Path(__file__).parent / "data" / "server"


@pytest.mark.parametrize(
    ("status", "requests", "severity"),
    [("404 Not Found", MAX_REQUEST_LOOKUPS, Severity.OK), ("503 Service Unavailable", 1, Severity.UNKNOWN)],
)
def test_an_overloaded_resourcemanager_gets_no_more_requests_about_single_applications(
    status: str, requests: int, severity: Severity
) -> None:
    waiting = [
        {"id": f"application_{n}", "state": "ACCEPTED", "launchTime": 0, "elapsedTime": 10**7} for n in range(500)
    ]
    pages = {"info": (RECORDED / "info.json").read_text(), "apps": json.dumps({"apps": {"app": waiting}})}
    seen: list[str] = []

    def respond(connection: socket) -> None:
        while request := connection.recv(65536):
            seen.append(page := request.split()[1].decode().partition("?")[0].rpartition("/")[2])
            body, head = (pages[page], "200 OK") if page in pages else ("", status)
            connection.sendall(f"HTTP/1.1 {head}\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())

    with serving(respond) as port:
        yarn = deployment_of("yarn", {"roles": {"resourcemanager": {"hosts": ["node1"], "http_port": port}}})
        state = read_state(yarn, timeout_s=60, readings=frozenset({"apps"}))
    assert len(state.apps or ()) == len(waiting)
    assert sum(page.startswith("application_") for page in seen) == requests
    results = {result.code: result.severity for result in run_checks(COMPONENT.checks, state, component="yarn")}
    assert (results["YARN_APPS_RESTARTING"], results["YARN_APPS_STARVED"]) == (severity, severity)
